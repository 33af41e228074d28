// Tests how the imported private fields of a shipment appear on its page and in its forms.

import { act, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { errorMessage } from "../../../api/errors";
import type { Detail, Payload, TimelineEntry } from "../../../api/generated";
import { i18next, loadLanguage } from "../../../app/i18n";
import { assembleBody } from "../../../shared/form/assemble";
import type { FormContext } from "../../../shared/form/spec";
import { latenessOf } from "../../../shared/subject/State";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { forms } from "./forms";

const SUBJECT = `shipment:${ME}:S-1`;
const ROW = { ...lotRow(0), subject: SUBJECT, type: "shipment", status: "packed", due: null };

function shipmentDetail(): Detail {
  const lot = lotDetail(SUBJECT);
  const we = { party: ME };
  const legs = [{ from: { name: "Ningbo" }, to: { name: "Bremen" }, mode: "vessel" as const }];
  const plan = { number: "S-1", consignor: we, consignee: we, legs };
  const version = (revision: number, fields: TimelineEntry["private"]): TimelineEntry => ({
    ...(lot.timeline[0] as TimelineEntry),
    id: String(revision).repeat(64),
    payload: (revision
      ? {
          kind: "logistics.shipment-amended.1",
          body: { revision, details: plan, lifecycle: "active", former_codes: [] },
        }
      : { kind: "logistics.shipment-planned.1", body: plan }) as Payload,
    private: fields,
  });
  const empty = { movements: [], custody: [], packages: [], filings: [], exceptions: [], offer: null };
  const unknown = { container: null, tracking: null, due: null, expected: null };
  return {
    ...lot,
    row: ROW,
    view: { type: "shipment", subject: SUBJECT, owner: ME, holder: we, stage: "packed", ...plan, ...empty, ...unknown },
    timeline: [
      version(0, {
        seal: "SL123",
        booking: "BK-7",
        goods: "Lamps",
        weight: "4200.5",
        freight: "1800",
        volume: "12.345",
      }),
      version(1, { seal: "SL456" }),
      version(2, {}),
    ],
    actions: [],
  };
}

describe("an imported shipment", () => {
  it("shows the latest value of each private field with its unit", async () => {
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: shipmentDetail });
    const top = (await screen.findByTestId(`detail-${SUBJECT}`)).querySelector(".sr-detail-top");
    expect(top).toHaveTextContent(/Seal number\s*SL456\s*Booking number\s*BK-7/);
    expect(screen.getAllByTestId("changes").map((one) => one.textContent)).toEqual(["", "Seal numberSL123SL456"]);
    const entry = screen.getByTestId("entry-logistics.shipment-planned");
    await userEvent.click(within(entry).getAllByRole("button")[0] as HTMLElement);
    expect(await within(entry).findByTestId("confided")).toHaveTextContent(
      /Goods\s*Lamps\s*Gross weight\s*4,200.5 kg\s*Freight cost\s*1,800/,
    );
  });

  it("does not lead with a departure once it is discharged", async () => {
    const detail = shipmentDetail();
    const working = { code: "discharged", label: "containers.status.discharged", count: 1, total: 1, lateness: null };
    const actions = ["logistics.departed", "logistics.exception-raised"].map((kind) => ({ kind, refused: null }));
    Object.assign(detail, { actions, row: { ...ROW, transport: { working } } });
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: () => detail });
    const [first] = await screen.findAllByTestId(/^action-logistics/);
    expect(first).toHaveAttribute("data-testid", "action-logistics.exception-raised");
    await userEvent.click(screen.getByTestId("action-more"));
    expect(await screen.findByRole("menuitem", { name: "Record departure" })).toBeVisible();
  });

  it("shows its volume with the reader's decimal sign", async () => {
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: shipmentDetail });
    const top = (await screen.findByTestId(`detail-${SUBJECT}`)).querySelector(".sr-detail-top");
    await loadLanguage("de");
    await act(() => i18next.changeLanguage("de"));
    expect(top).toHaveTextContent(/\(m³\)\s*12,345/);
    await act(() => i18next.changeLanguage("en"));
  });

  it("credits each edit to the firm that made it", async () => {
    const detail = shipmentDetail();
    const [, ofForwarder, ours] = detail.timeline as [TimelineEntry, TimelineEntry, TimelineEntry];
    const amend = (entry: TimelineEntry, members: object, details: object) => {
      const body = entry.payload.body as { details: object };
      Object.assign(body, members, { details: { ...body.details, ...details } });
    };
    ofForwarder.party = "did:key:forwarder";
    amend(ofForwarder, { owner: ours.party }, { bill_of_lading: "COSU1" });
    amend(ours, {}, { bill_of_lading: "COSU1", reference: "TN-5" });
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: () => detail });
    const [ourChanges, theirs] = await screen.findAllByTestId("changes");
    expect(ourChanges).toHaveTextContent(/^Customer's referenceTN-5$/);
    expect(theirs).toHaveTextContent(/COSU1.*SL123SL456/);
  });

  it("does not copy its sealed seal number into the departure, which validators read", () => {
    const form = forms.find((one) => one.kind === "logistics.departed");
    expect(form?.start?.({ detail: shipmentDetail(), me: ME } as FormContext).seals).toBeUndefined();
  });

  it("departs from where it was last reported", () => {
    const form = forms.find((one) => one.kind === "logistics.departed");
    const from = { detail: { ...shipmentDetail(), reported_place: { name: "Dostyk" } }, me: ME };
    expect(form?.start?.(from).place).toEqual({ name: "Dostyk" });
    expect(form?.fixed?.(from, {})).toEqual({ shipment: SUBJECT, reported: true });
  });

  it("goes on along its route after a port that was not planned", () => {
    const [yiwu, ningbo, singapore, bremen] = ["Yiwu", "Ningbo", "Singapore", "Bremen"].map((name) => ({ name }));
    const legs = [
      { from: yiwu, to: ningbo, mode: "truck" },
      { from: ningbo, to: bremen, mode: "vessel" },
    ];
    const start = (kind: string, places: unknown[]) => {
      const detail = shipmentDetail();
      Object.assign(detail.view, {
        legs,
        plan: { conveyance: "MOON 1W" },
        movements: places.map((place) => ({ place })),
      });
      return forms.find((form) => form.kind === kind)?.start?.({ detail, me: ME });
    };
    expect(start("logistics.departed", [])).toMatchObject({ mode: "truck", conveyance: undefined });
    expect(start("logistics.departed", [ningbo])).toMatchObject({ mode: "vessel", conveyance: "MOON 1W" });
    expect(start("logistics.arrived", [ningbo, singapore])).toEqual({ mode: "vessel", at: expect.anything() });
  });

  it.each([
    ["10", [10], []],
    ["8", [0, 8], []],
    ["", [10], [{ code: "shortage" }]],
  ])("is proposed as delivered with '%s' packages after the counts %j", (packages, counts, exceptions) => {
    const detail = shipmentDetail();
    const custody = counts.map((count) => ({ packages: count }));
    Object.assign(detail.view, { packages: [], plan: { cargo: { packages: 10 } }, custody, exceptions });
    const form = forms.find(({ kind }) => kind === "logistics.delivered");
    expect(form?.start?.({ detail, me: ME })).toMatchObject({ packages });
  });

  it("is edited with an empty mode while that is unknown", () => {
    const form = forms.find((one) => one.kind === "logistics.shipment-amended");
    const details = { number: "S-1", legs: [{ from: { name: "China" }, to: { name: "Hamburg" }, mode: "truck" }] };
    const amendment = { kind: "logistics.shipment-amended.1", body: { details } } as unknown as Payload;
    const modes = [undefined, true].map((is_mode_unknown) => {
      const values = form?.start?.({ detail: { ...shipmentDetail(), amendment, is_mode_unknown }, me: ME });
      return (values as { details: { legs: Array<{ mode?: string }> } }).details.legs[1]?.mode;
    });
    expect(modes).toEqual(["truck", undefined]);
  });

  it("is edited by signing only the private fields that were changed or cleared", () => {
    const form = forms.find((one) => one.kind === "logistics.shipment-amended");
    const opened = form?.start?.({ detail: shipmentDetail(), me: ME }) ?? {};
    expect(opened).toMatchObject({ seal: "SL456", booking: "BK-7" });
    expect(form?.signedPrivate?.({ seal: "SL456", booking: "BK-7" }, opened)).toEqual({});
    const edited = { ...opened, seal: " SL9", booking: "" };
    expect(form?.signedPrivate?.({ seal: "SL9" }, edited)).toEqual({ seal: "SL9", booking: "" });
    expect(assembleBody(form?.private ?? [], opened).body.volume).toBe("12.345");
    expect(assembleBody(form?.private ?? [], { volume: "8,5" }).body.volume).toBe("8.5");
  });

  it("says how to change a consignee that an order has fixed", () => {
    const refusal = { code: "shared.amendment-fixed", field: "details.consignee" };
    expect(errorMessage(i18next.t, refusal)).toContain("change its customer");
  });

  it("signs free days and rates as an import writes them", () => {
    const form = forms.find(({ kind }) => kind === "logistics.shipment-planned");
    const entered = { free_days: 7, demurrage_rate: { amount: 7250, currency: "EUR" } };
    expect(form?.signedPrivate?.(entered, {})).toEqual({ free_days: "7", demurrage_rate: "EUR 72.5" });
  });

  it("is late without an agreed date only once its ETA is past", () => {
    expect(latenessOf({ ...ROW, expected: "2020-01-01T00:00:00.000Z" })).toBe("late");
    expect(latenessOf({ ...ROW, expected: "2090-01-01T00:00:00.000Z" })).toBeNull();
  });
});

it("adds a forwarder while the shipment is sent to it", async () => {
  const partner = `partner:${ME}:F`;
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    "sender-code": () => "AB12",
    review: () =>
      ({ review: "r", problems: [], records: [{ subjects: [{ subject: partner, type: "partner" }] }] }) as never,
    "partner-file": () => new Promise(() => undefined),
  });
  await userEvent.click(await screen.findByTestId("export"));
  await userEvent.click(await screen.findByTestId("send-to-partner"));
  await userEvent.clear(await screen.findByTestId("file-partner"));
  await userEvent.paste("Silk");
  await userEvent.click(await screen.findByText("Add “Silk” as a partner"));
  const dialog = within(await screen.findByTestId("new-partner"));
  await userEvent.type(dialog.getByTestId("field-number"), "F");
  await userEvent.type(dialog.getByTestId("field-profile.country"), "(DE)");
  await userEvent.click(await screen.findByText("Germany (DE)"));
  await userEvent.click(dialog.getByTestId("save-partner"));
  await expect.poll(() => screen.queryByTestId("new-partner")).toBeNull();
  await userEvent.click(screen.getByTestId("partner-file-save"));
  expect(requestsOf(transport, "review")).toMatchObject([
    { payloads: [{ body: { profile: { roles: ["forwarder"] } } }] },
  ]);
  await expect.poll(() => requestsOf(transport, "partner-file")).toMatchObject([{ partner }]);
});

it("sends a shipment by a partner's connection, and says that it is under way", async () => {
  const partner = `partner:${ME}:F`;
  const name = { en: "Silk" };
  const detail = shipmentDetail();
  const letters: object[] = [];
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({
      ...detail,
      view: { ...detail.view, consignee: { partner } },
      copies: [{ partner, name, number: null, as_of: null, is_member: false }],
    }),
    "sender-code": () => "AB12",
    "partner-connections": () => ({ connections: [{ partner, name, stage: "connected", problem: null }] }),
    "partner-deliveries": () => [...letters],
    "partner-send": () => letters.push({ partner, name, state: "under-way", written: "2027-01-05T10:00:00.000Z" }),
  });
  await userEvent.click(await screen.findByTestId("export"));
  await userEvent.click(await screen.findByTestId("send-to-partner"));
  expect(screen.getByTestId("partner-file-save")).toBeEnabled();
  await userEvent.click(await screen.findByTestId("partner-send"));
  expect(await screen.findByTestId("partner-delivery")).toHaveTextContent("Our latest version is on its way to Silk.");
  expect(screen.queryByTestId("partner-copy")).toBeNull();
});
