// Tests the customs pages: drafting a declaration from a shipment, live findings, and the case page.

import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Call, CustomsCase, DocumentLine, FilingView } from "../../../api/generated";
import { i18next, loadLanguage } from "../../../app/i18n";
import { findAction } from "../../../test/actions";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import {
  cebExport,
  customsCase,
  FILING,
  filingDetail,
  filingDraft,
  GROSS_MASS_FINDING,
  OFFICE,
  PACKING_RECORD,
  SHIPMENT,
} from "./fixtures";

type CheckCall = Extract<Call, { call: "customs-check" }>;

/** Mock check that reports a gross mass finding until the typed value matches the packed one. */
function mockCheck({ typed }: CheckCall): CustomsCase[] {
  const declaration = typed?.declaration as { gross_grams?: number } | undefined;
  return [customsCase(declaration?.gross_grams === 441_000 ? [] : [GROSS_MASS_FINDING])];
}

const openDeclarePage = () =>
  renderPage(READY_SESSION, `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`, {
    "filing-draft": ({ regime }) => filingDraft(regime ?? undefined),
    "customs-check": mockCheck,
  });

/** Opens the declaration form for the EU H1 regime. */
async function openDeclarationForm() {
  const transport = openDeclarePage();
  fireEvent.click(within(await screen.findByTestId("way-eu-h1")).getByRole("button"));
  await screen.findByTestId("review");
  return transport;
}

describe("declaring a shipment", () => {
  it("prefills the form, including the confidential fields", async () => {
    const transport = openDeclarePage();
    expect((await screen.findByTestId("drawn")).textContent).toContain("Manufacturer");
    fireEvent.click(within(screen.getByTestId("way-eu-h1")).getByRole("button"));
    fireEvent.change(await screen.findByTestId("rate-per-euro"), { target: { value: "1.25" } });
    fireEvent.click(await screen.findByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    const [review] = requestsOf(transport, "review");
    const { body, private: privateFields } = filingDraft();
    expect(review?.payloads).toEqual([{ kind: "customs.filed.1", body }]);
    expect(review?.private?.[0]).toMatchObject({
      ...privateFields,
      persons: { ...(privateFields.persons as object), euro: "0.8" },
    });
  });

  it("asks for the goods of a shipment that has none recorded", async () => {
    const ordered = { product: "product:did:key:z:HK-100", quantity: { value: 1_200, scale: 0, unit: "H87" } };
    const transport = renderPage(READY_SESSION, `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`, {
      "filing-draft": () => ({ ...filingDraft(), assumed: [ordered] }),
      "customs-check": mockCheck,
    });
    fireEvent.change(await screen.findByLabelText(/HK-100/), { target: { value: "700" } });
    fireEvent.click(within(screen.getByTestId("way-eu-h1")).getByRole("button"));
    await screen.findByTestId("review");
    const stated = requestsOf(transport, "filing-draft").flatMap(({ goods }) => goods ?? []);
    expect(stated).toEqual([{ ...ordered, quantity: { ...ordered.quantity, value: 700 } }]);
  });

  it("links to the declarations that it already has", async () => {
    const detail = filingDetail("eu-h1");
    const view = { type: "shipment", filings: [{ filing: FILING }] } as never;
    renderPage(READY_SESSION, `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`, {
      "filing-draft": () => filingDraft(),
      open: () => ({ ...detail, view, names: { [FILING]: detail.row } }),
    });
    expect(await screen.findByTestId("already-declared")).toHaveTextContent(detail.row.number);
  });

  it("shows a live finding at its field, linked to the source", async () => {
    await openDeclarationForm();
    const finding = within(await screen.findByTestId("finding-declaration.gross"));
    expect(finding.getByText(/441 kg were packed/)).toBeTruthy();
    expect(finding.getByRole("link", { name: "See: Shipment" }).getAttribute("href")).toContain(PACKING_RECORD);
    const gross = screen.getByTestId("field-declaration.gross_grams");
    fireEvent.change(gross.matches("input") ? gross : within(gross).getByRole("textbox"), { target: { value: "441" } });
    await waitFor(() => expect(screen.queryByTestId("finding-declaration.gross")).toBeNull());
  });

  it("shows known values as text and flagged values as fields", async () => {
    renderPage(READY_SESSION, `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`, {
      "filing-draft": ({ regime }) => filingDraft(regime ?? undefined),
      "customs-check": () => [customsCase()],
    });
    fireEvent.click(within(await screen.findByTestId("way-eu-h1")).getByRole("button"));
    const line = (name: string) => `field-declaration.lines.0.${name}`;
    expect(await screen.findByTestId(line("description")), "a finding refers to this field").toBeTruthy();
    expect(screen.getByText("320 kg")).toBeTruthy();
    expect(screen.queryByTestId(line("gross_grams"))).toBeNull();
    fireEvent.click(screen.getByRole("button", { name: "Change 1" }));
    expect(screen.getByTestId(line("gross_grams"))).toBeTruthy();
    expect(screen.queryByText("320 kg")).toBeNull();
  });

  it("calculates the landed cost with the entered rate", async () => {
    const transport = await openDeclarationForm();
    expect((await screen.findByTestId("landed-total")).textContent).toContain("4,447.60");
    expect(screen.getByTestId("charge-eu-tariff").textContent).toContain("Rate needed");
    fireEvent.change(screen.getByTestId("landed-rate-6302310090"), { target: { value: "12" } });
    const rates = () => requestsOf(transport, "customs-check").at(-1)?.typed?.landing?.rates;
    await waitFor(() => expect(rates()).toEqual({ "6302310090": 1_200 }));
  });

  it("requests the Incoterm's costs and signs them as exact decimals", async () => {
    const transport = await openDeclarationForm();
    expect((await screen.findByTestId("step-on-carriage")).textContent).toContain("− not entered");
    const cost = screen.getByTestId("field-valuation.costs.on-carriage");
    fireEvent.change(cost, { target: { value: "1.250" } });
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(cost.getAttribute("aria-invalid")).toBe("true"));
    fireEvent.change(cost, { target: { value: "1.250,05" } });
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    expect(requestsOf(transport, "review")[0]?.private?.[0]?.valuation).toEqual({
      costs: { "on-carriage": "1250.05" },
    });
  });

  it("has no violations with findings (axe)", async () => {
    await openDeclarationForm();
    await screen.findByTestId("finding-declaration.gross");
    expect(await axeViolations()).toEqual([]);
  });
});

const OFFICER_SESSION = { ...READY_SESSION, party: OFFICE };

/** Opens the case page. The declarant sees it but cannot decide. */
function openCase({ as = OFFICER_SESSION, regime = "eu-h1" as "eu-h1" | "cn9710", more = {} } = {}) {
  return renderPage(as, `#/subject/${encodeURIComponent(FILING)}`, {
    open: () => filingDetail(regime),
    "officer-case": () => null,
    "filing-mrn": () => null,
    "customs-check": () => [customsCase()],
    ...more,
  });
}

describe("a declaration that no authority received", () => {
  it("is shown as prepared, and as not submitted", async () => {
    const detail = JSON.parse(JSON.stringify(filingDetail("cn0110")).replaceAll('"waiting"', '"declared"'));
    openCase({ as: { ...READY_SESSION, party: ME }, more: { open: () => ({ ...detail, actions: [] }) } });
    expect((await screen.findByTestId("not-submitted")).textContent).toMatch(/submitted nothing to customs/);
    expect(screen.getByTestId("declaration-xlsx")).toHaveAttribute("data-variant", "filled");
    expect(screen.getByText("Prepared")).toBeTruthy();
    expect(screen.queryByText("Declared")).toBeNull();
  });
});

it("lists the values that an amendment has changed", async () => {
  const detail = filingDetail();
  const values = (amount: number) => ({ values: { currency: "EUR", freight: 500, lines: [amount] } });
  const timeline = detail.timeline.flatMap((entry) => [
    { ...entry, private: values(10_000) },
    { ...entry, id: "b".repeat(64), private: values(12_000) },
  ]);
  const versions = timeline.map(({ id, claimed }) => ({ record: id, at: claimed, reason: null, changes: [] }));
  openCase({ more: { open: () => ({ ...detail, timeline, view: { ...detail.view, versions } }) } });
  expect(await screen.findByTestId("version")).toHaveTextContent(/Line 1.*Value \D+100\.00 \D+120\.00$/);
});

it("records the MRN from the form of a decision", async () => {
  const transport = renderPage(OFFICER_SESSION, `#/form/customs.decided?about=${encodeURIComponent(FILING)}`, {
    open: () => filingDetail("eu-h1"),
    "filing-mrn": () => null,
    "mrn-save": () => ({}),
  });
  const field = await screen.findByTestId("field-mrn");
  const mrn = "24GB1FR25DIMDJF1M4";
  fireEvent.change(field, { target: { value: mrn } });
  fireEvent.blur(field);
  await expect.poll(() => requestsOf(transport, "mrn-save")).toEqual([{ call: "mrn-save", id: FILING, mrn }]);
});

describe("the case page", () => {
  it("highlights mismatched cells and totals the risk points", async () => {
    openCase();
    const [declared, carried] = ["declaration.gross", "waybill.gross"].map((cell) => `cell-${cell}`);
    expect((await screen.findByTestId(declared ?? "")).querySelector("mark")?.textContent).toBe("414");
    expect(screen.getByTestId(carried ?? "").querySelector("mark")?.textContent).toBe("441");
    expect(screen.getByTestId("cell-declaration.packages").querySelector("mark")).toBeNull();
    expect(screen.getByTestId("points").textContent).toBe("These findings: 33 points");
    expect(screen.getByTestId("badge-revoked")).toBeTruthy();
    expect(screen.getByText("not named in the declaration · valid when declared")).toBeTruthy();
    expect(await axeViolations()).toEqual([]);
  });

  it("shows matching checks, valuation steps and missing export fields", async () => {
    const port = { ...GROSS_MASS_FINDING, check: "form", field: "particulars.port", against: undefined };
    openCase({ more: { "customs-check": () => [customsCase([port])] } });
    expect((await screen.findByTestId("agreed")).textContent).toBe(
      "Compared and in agreement: quantities and packages.",
    );
    expect(screen.getByTestId("reasons").textContent).toContain("Port of destination");
    expect(screen.getByTestId("step-goods").textContent).toMatch(/DAP.*4,061\.20/);
    expect(screen.getByTestId("step-value").textContent).toContain("Cannot be calculated yet");
    expect(screen.queryByTestId("step-additions")).toBeNull();
  });

  it("does not request a rate without a field for it", async () => {
    openCase();
    expect((await screen.findByTestId("charge-eu-tariff")).textContent).toContain("Not included");
  });

  it("prefills a decision with its legal basis and main reason", async () => {
    openCase();
    fireEvent.click(await screen.findByTestId("decide-hold"));
    expect(screen.queryByTestId("decide-refuse"), "no law allows it").toBeNull();
    fireEvent.click(await screen.findByTestId("basis-eu-hold"));
    await screen.findByTestId("review");
    const prefill = JSON.parse(new URLSearchParams(window.location.hash.split("?")[1]).get("said") ?? "{}");
    expect(prefill).toEqual({
      decision: "hold",
      basis: "Regulation (EU) No 952/2013, Article 188",
      reason: GROSS_MASS_FINDING.reason,
    });
  });
});

describe("the decision form", () => {
  async function openDecision(decision: string, basis: string) {
    const transport = openCase();
    fireEvent.click(await screen.findByTestId(`decide-${decision}`));
    fireEvent.click(await screen.findByTestId(`basis-${basis}`));
    await screen.findByTestId("review");
    return transport;
  }

  it("asks who is at fault, and signs a rewritten reason without the suggested translations", async () => {
    const transport = await openDecision("hold", "eu-hold");
    expect(screen.getByTestId("field-at_fault")).toHaveValue("");
    expect(screen.getByTestId("field-reason.de")).not.toHaveValue("");
    fireEvent.change(screen.getByTestId("field-reason"), { target: { value: "Undervalued" } });
    fireEvent.change(screen.getByTestId("field-reason.zh"), { target: { value: "低报价格" } });
    fireEvent.click(screen.getByTestId("field-at_fault"));
    fireEvent.click(await screen.findByText("Yes"));
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    const body = requestsOf(transport, "review")[0]?.payloads[0]?.body;
    expect(body).toMatchObject({ at_fault: true, basis: "Regulation (EU) No 952/2013, Article 188" });
    expect(body).toHaveProperty("reason", { en: "Undervalued", zh: "低报价格" });
  });

  it("shows the legal basis in the officer's language", async () => {
    await openDecision("hold", "eu-hold");
    await loadLanguage("de");
    await act(() => i18next.changeLanguage("de"));
    expect(screen.getByTestId("field-basis")).toHaveValue("Verordnung (EU) Nr. 952/2013, Artikel 188");
    await act(() => i18next.changeLanguage("en"));
  });

  it("is announced by what is left to decide, and by the lock", async () => {
    const detail = filingDetail("eu-h1");
    const owed = [{ kind: "customs.decided", by: { party: OFFICE }, to: { party: ME }, until: null }];
    const open = () => ({ ...detail, row: { ...detail.row, status: "held" }, owed });
    openCase({ as: { ...OFFICER_SESSION, locked: true }, more: { open } });
    expect(await screen.findByTestId("turn")).toHaveTextContent("Release or refuse the held goods · unlock first");
  });
});

describe("messages for China's customs", () => {
  it("request statutory units and, where needed, a conversion factor", async () => {
    const transport = openCase({
      as: { ...READY_SESSION, party: ME },
      regime: "cn9710",
      more: { "ceb-export": () => cebExport("") },
    });
    fireEvent.click(await findAction("ceb-open"));
    for (const [place, name] of [
      ["first", "032 平方米"],
      ["second", "035 千克"],
    ] as const) {
      const select = await screen.findByTestId(`field-units.0.${place}.code`);
      fireEvent.click(select);
      const list = document.getElementById(select.getAttribute("aria-controls") ?? "") as HTMLElement;
      fireEvent.click(within(list).getByText(name));
    }
    expect(screen.queryByTestId("field-units.0.second.factor")).toBeNull();
    fireEvent.change(screen.getByTestId("field-units.0.first.factor"), { target: { value: "3,41" } });
    fireEvent.click(screen.getByTestId("ceb-make"));
    await waitFor(() => expect(requestsOf(transport, "ceb-export")).toHaveLength(2));
    expect(requestsOf(transport, "ceb-export")[1]?.particulars?.units).toMatchObject([
      { first: { code: "032", factor: "3.41" }, second: { code: "035", factor: null } },
    ]);
  });

  it("flag missing fields and are saved once complete", async () => {
    const saved: string[] = [];
    URL.createObjectURL = () => "blob:x";
    URL.revokeObjectURL = () => undefined;
    HTMLAnchorElement.prototype.click = function save() {
      saved.push(this.download);
    };
    const answer = ({ particulars }: Extract<Call, { call: "ceb-export" }>) => cebExport(particulars?.port ?? "");
    openCase({ as: { ...READY_SESSION, party: ME }, regime: "cn9710", more: { "ceb-export": answer } });
    fireEvent.click(await findAction("ceb-open"));
    const sheet = within(await screen.findByTestId("ceb"));
    expect(sheet.queryByText("Customs require this field. Fill it in."), "nothing was tried yet").toBeNull();
    expect(sheet.getByLabelText("Line 1 · Duvet covers of cotton")).toHaveProperty("value", "无品牌");
    fireEvent.click(sheet.getByTestId("ceb-make"));
    expect(await sheet.findByText("Customs require this field. Fill it in.")).toBeTruthy();
    expect(sheet.getByText(/Nothing saved/)).toBeTruthy();
    fireEvent.change(sheet.getByLabelText(/Port of destination/), { target: { value: "2314" } });
    fireEvent.click(sheet.getByTestId("ceb-make"));
    expect(await sheet.findByText(/1 message made/)).toBeTruthy();
    expect(saved).toEqual(["CEB603-S-7-unsigned.xml"]);
    expect(sheet.queryByText("Customs require this field. Fill it in.")).toBeNull();
  });
});

it("amends an outdated filing with the present quantities and values", async () => {
  const drafted = structuredClone(filingDraft("eu-h1"));
  const { declaration } = drafted.body as unknown as FilingView;
  for (const line of declaration.lines) Object.assign(line, { quantity: { ...line.quantity, value: 190 }, tariff: "" });
  const values = { currency: "EUR", freight: 0, lines: declaration.lines.map(() => 19_000) };
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(FILING)}`, {
    open: () => ({ ...filingDetail(), actions: [{ kind: "customs.amended", refused: null }] }),
    "filing-draft": () => ({ ...drafted, private: { values } }),
    "customs-check": () => [{ ...customsCase([]), outdated: { en: "declared 200, now 190" } }],
  });
  expect(await screen.findByTestId("filing-outdated")).toHaveTextContent("declared 200, now 190");
  fireEvent.click(screen.getByTestId("filing-amend"));
  const lines = declaration.lines.map(() => ({ quantity: { value: 190 }, tariff: expect.stringMatching(/^\d{6}/) }));
  const typed = { declaration: { lines }, private: { values } };
  await waitFor(() => expect(requestsOf(transport, "customs-check").at(-1)).toMatchObject({ typed }));
});

it("dates a lot in the zone where it was made", async () => {
  const found = structuredClone(customsCase([]));
  const at = { time: "2026-11-02T16:00:00.000Z", zone: "+08:00" };
  if (found.file)
    found.file.origins = [{ lot: `lot:${ME}:A1`, record: "", place: { name: "Ningbo" }, at, origin: "CN" }];
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(FILING)}`, {
    open: () => filingDetail(),
    "customs-check": () => [found],
  });
  expect(await screen.findByTestId("case-origins")).toHaveTextContent(/3 Nov|Nov 3/);
});

const pdfNamed = (name: string, record: string) =>
  ({
    name,
    record,
    place: "document.1",
    media_type: "application/pdf",
    size: 20,
    author: {},
    standing: "here",
  }) as DocumentLine;

it("encloses the certificates' files that stay ticked", async () => {
  const draft = structuredClone(filingDraft("eu-h1"));
  (draft.body as unknown as FilingView).declaration.authority = OFFICE;
  const files = ["safety", "emc", "scan-kept", "scan-chosen"].map((id) => ({
    id,
    document: pdfNamed(`${id}.pdf`, id),
    sent: true,
    internal: id.startsWith("scan"),
  }));
  const address = `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`;
  const transport = renderPage({ ...READY_SESSION, shared: true }, address, {
    "filing-draft": () => draft,
    "customs-check": mockCheck,
    "certificate-files": () => ({ files, readers: [] }),
  });
  fireEvent.click(within(await screen.findByTestId("way-eu-h1")).getByRole("button"));
  fireEvent.click(within(await screen.findByTestId("proposed-files")).getByLabelText(/emc\.pdf/));
  fireEvent.click(screen.getByLabelText(/scan-chosen\.pdf/));
  fireEvent.click(screen.getByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")[0]?.attached).toEqual(["safety", "scan-chosen"]));
});

it("shows a request with its answer and file, and marks a recalled lot", async () => {
  const detail = filingDetail();
  const at = "2026-11-20T08:00:00.000Z";
  const answer = { record: "answer", at, certificates: [] };
  (detail.view as FilingView).requests = [
    { record: "request", what: { en: "Photos?" }, until: at, open: false, answer },
  ];
  const recall = { subject: `lot:${ME}:L-0`, number: "L-0", what: { en: "Fire" }, by: null, since: null, hazard: null };
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(FILING)}`, {
    open: () => detail,
    "customs-check": () => [customsCase([])],
    "filing-documents": () => ({
      documents: [pdfNamed("photos.pdf", "answer")],
      awaited: 0,
      answers: { answer: "Enclosed" },
    }),
    concerns: () => ({ found: [{ kind: "recall", ...recall }], unknown: [], clear: [] }),
    "filing-concerns": () => ({ filings: 3 }),
    "filing-concerns-settle": () => ({}),
  });
  await waitFor(() => expect(screen.getByTestId("case-request")).toHaveTextContent(/Photos\?.*Enclosed.*photos\.pdf/));
  expect(await screen.findByTestId("marked-recall")).toHaveTextContent("Recall");
  fireEvent.click(await screen.findByTestId("concerns-settle-all"));
  await waitFor(() =>
    expect(requestsOf(transport, "filing-concerns-settle")).toMatchObject([{ filing: FILING, alike: true }]),
  );
});
