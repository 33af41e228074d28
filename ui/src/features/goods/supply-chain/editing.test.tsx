// Tests editing products and shipments, and how edits appear in the history.

import { act, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, onTestFinished } from "vitest";
import type { Call, Detail, Payload, TimelineEntry } from "../../../api/generated";
import { i18next, loadLanguage } from "../../../app/i18n";
import { diffVersions, previousVersions, titleKey } from "../../../shared/records/versions";
import { findAction } from "../../../test/actions";
import { ENTRY, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const SUBJECT = `product:${ME}:A-1`;
const lamp = { number: "A-1", name: { en: "Lamp" }, unit: "H87", hs: "853952", tariff: "8539521000" };
const definitionPayload = { kind: "supply-chain.product-defined.1", body: lamp } as Payload;
const amendmentPayload = (details: object, more = {}) =>
  ({
    kind: "supply-chain.product-amended.1",
    body: { revision: 1, lifecycle: "active", former_codes: [], details, ...more },
  }) as Payload;
const timelineEntry = (payload: Payload, n: number): TimelineEntry => ({ ...ENTRY, id: String(n).repeat(64), payload });

function productDetail(history: Payload[] = [definitionPayload]): Detail {
  return {
    row: { ...lotRow(0), subject: SUBJECT, type: "product", number: "A-1", name: lamp.name },
    view: { ...lamp, type: "product", subject: SUBJECT, owner: ME, net_grams: null, inspections: [], recalls: [] },
    names: {},
    timeline: history.map(timelineEntry),
    actions: [{ kind: "supply-chain.product-amended", refused: null }],
    inherited_recalls: [],
    amendment: amendmentPayload(lamp),
  } as unknown as Detail;
}

const PAGE_URL = `#/subject/${encodeURIComponent(SUBJECT)}`;
const reviewedPayload = (transport: ReturnType<typeof renderPage>) =>
  requestsOf(transport, "review").at(-1)?.payloads[0];

async function retype(testid: string, text: string) {
  const field = await screen.findByTestId(testid);
  await userEvent.clear(field);
  await userEvent.type(field, text);
}

it.each([
  ["9405 21 00 90", { hs: "940521", tariff: "9405210090" }],
  ["9405.21", { hs: "940521", tariff: undefined }],
])("saves the tariff code %s in one step without a draft", async (code, expected) => {
  const transport = renderPage(READY_SESSION, PAGE_URL, { open: () => productDetail() });
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  expect(await screen.findByTestId("field-details.hs")).toHaveValue("8539 52 10 00");
  await retype("field-details.hs", code);
  await userEvent.dblClick(screen.getByTestId("save"));
  await screen.findByTestId(`detail-${SUBJECT}`);
  expect(reviewedPayload(transport)).toEqual(amendmentPayload({ ...lamp, ...expected }));
  const order = transport.requests.map((one) => one.call).filter((name) => name === "sign" || name === "save-draft");
  expect(order.slice(order.indexOf("sign"))).toEqual(["sign"]);
});

it("edits an imported gross weight and signs only that private field", async () => {
  const imported = { ...timelineEntry(definitionPayload, 0), private: { gross_kg: "1.2", origin: "CN" } };
  const transport = renderPage(READY_SESSION, PAGE_URL, { open: () => ({ ...productDetail(), timeline: [imported] }) });
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  expect(await screen.findByTestId("field-gross_kg")).toHaveValue("1.2");
  await retype("field-gross_kg", "0.15");
  await userEvent.click(screen.getByTestId("save"));
  await expect.poll(() => requestsOf(transport, "review").at(-1)?.private).toEqual([{ gross_kg: "0.15" }]);
});

it("stays in the form when saving fails", async () => {
  const sign = () => Promise.reject({ code: "locked", field: null, values: {}, retry: false });
  const transport = renderPage(READY_SESSION, PAGE_URL, { open: () => productDetail(), sign });
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  await retype("field-details.name", "Desk lamp");
  await userEvent.click(screen.getByTestId("save"));
  await expect.poll(() => requestsOf(transport, "sign").length).toBe(1);
  await userEvent.type(screen.getByTestId("field-details.name"), "s");
  const expectedDraft = { form: { values: { details: { name: { en: "Desk lamps" } } } } };
  await expect.poll(() => requestsOf(transport, "save-draft").at(-1)).toMatchObject(expectedDraft);
});

it("does not resave a discarded draft", async () => {
  const transport = renderPage(READY_SESSION, "#/form/supply-chain.product-defined", { "discard-draft": () => null });
  await userEvent.type(await screen.findByTestId("field-number"), "A");
  await userEvent.click(await screen.findByTestId("discard"));
  await userEvent.click(screen.getByTestId("discard-sure"));
  await screen.findByTestId("table-products");
  const order = transport.requests.map((one) => one.call).filter((name) => name.endsWith("-draft"));
  expect(order.at(-1)).toBe("discard-draft");
});

it("archives a product without changing other fields", async () => {
  const transport = renderPage(READY_SESSION, PAGE_URL, { open: () => productDetail() });
  await userEvent.click(await findAction("action-archived"));
  expect(await screen.findByTestId("save")).toHaveTextContent("Archive product");
  expect(screen.queryByTestId("field-details.name")).toBeNull();
  await userEvent.click(screen.getByTestId("save"));
  await expect.poll(() => reviewedPayload(transport)).toEqual(amendmentPayload(lamp, { lifecycle: "archived" }));
});

it("shows only the changed fields in the history", async () => {
  const renamed = { ...lamp, name: { en: "Desk lamp" } };
  const history = [
    definitionPayload,
    amendmentPayload(renamed),
    amendmentPayload(renamed, { lifecycle: "archived", reason: "Sold out" }),
  ];
  renderPage(READY_SESSION, PAGE_URL, { open: () => productDetail(history) });
  const [archived, edited] = await screen.findAllByTestId("entry-supply-chain.product-amended");
  expect(archived).toHaveTextContent("Product archived");
  expect(within(archived as HTMLElement).getByTestId("changes")).toHaveTextContent(/^ReasonSold out$/);
  expect(within(edited as HTMLElement).getByTestId("changes")).toHaveTextContent(/^NameLampDesk lamp$/);
  expect(await axeViolations()).toEqual([]);
});

it("compares versions by value and per subject", () => {
  const reordered = Object.fromEntries(Object.entries({ ...lamp, name: { zh: "灯", en: "Lamp" } }).reverse());
  expect(
    diffVersions(amendmentPayload({ ...lamp, name: { en: "Lamp", zh: "灯" } }), amendmentPayload(reordered)),
  ).toEqual([]);
  const other = { ...definitionPayload, body: { ...lamp, number: "A-2" } } as Payload;
  expect([...previousVersions([definitionPayload, other, amendmentPayload(lamp)].map(timelineEntry)).values()]).toEqual(
    [definitionPayload],
  );
  expect(titleKey(amendmentPayload(lamp), amendmentPayload(lamp, { lifecycle: "archived" }))).toEqual([
    "kinds.supply-chain.product-amended.active",
  ]);
});

const legs = [{ from: { name: "Xian" }, to: { name: "Duisburg" }, mode: "truck" }];
const planFormUrl = (body: object) =>
  `#/form/logistics.shipment-planned?said=${encodeURIComponent(JSON.stringify({ number: "S-1", legs, ...body }))}`;

it("reroutes a shipment through a typed stop", async () => {
  const transport = renderPage(READY_SESSION, planFormUrl({ consignee: { party: ME } }));
  await userEvent.type(await screen.findByTestId("field-legs.via.place"), "Gate 7");
  await userEvent.click(screen.getByTestId("save"));
  const via = { name: "Gate 7" };
  const expected = [
    { ...legs[0], to: via },
    { ...legs[0], from: via },
  ];
  await expect.poll(() => reviewedPayload(transport)).toMatchObject({ body: { legs: expected } });
});

it("adds a consignee without leaving the shipment", async () => {
  const partner = `partner:${ME}:K-1`;
  const review = ({ payloads }: Extract<Call, { call: "review" }>) => ({
    review: "r",
    problems: [],
    records: payloads.map((payload) => ({ payload, subjects: [{ subject: partner, type: "partner" }] })),
  });
  const transport = renderPage(READY_SESSION, planFormUrl({}), { review });
  await userEvent.type(await screen.findByTestId("field-consignee"), "Nordlicht");
  await userEvent.click(await screen.findByText("Add “Nordlicht” as a partner"));
  const dialog = within(await screen.findByTestId("new-partner"));
  await userEvent.type(dialog.getByTestId("field-number"), "K-1");
  await userEvent.type(dialog.getByTestId("field-profile.country"), "(DE)");
  await userEvent.click(await screen.findByText("Germany (DE)"));
  await userEvent.click(dialog.getByTestId("save-partner"));
  await expect.poll(() => screen.getByTestId<HTMLInputElement>("field-consignee").value).toBe("Nordlicht");
  expect(reviewedPayload(transport)).toMatchObject({
    body: { profile: { name: { en: "Nordlicht" }, country: "DE", visibility: "unlisted" } },
  });
  await userEvent.click(screen.getByTestId("save"));
  await expect
    .poll(() => reviewedPayload(transport))
    .toMatchObject({ body: { number: "S-1", consignee: { partner } } });
});

it("fills in a new partner's Latin name under both languages of a Chinese window", async () => {
  renderPage(READY_SESSION, planFormUrl({}));
  await screen.findByTestId("field-consignee");
  await loadLanguage("zh");
  await act(() => i18next.changeLanguage("zh"));
  onTestFinished(async () => void (await i18next.changeLanguage("en")));
  await userEvent.type(screen.getByTestId("field-consignee"), "Nordlicht");
  await userEvent.click(await screen.findByText("将“Nordlicht”添加为往来单位"));
  const dialog = within(await screen.findByTestId("new-partner"));
  for (const id of ["field-profile.name", "field-profile.name.en"])
    expect(dialog.getByTestId(id)).toHaveValue("Nordlicht");
});

it("saves a lot with its materials in one step", async () => {
  const lot = {
    number: "L1",
    product: SUBJECT,
    quantity: { value: 5, scale: 0, unit: "H87" },
    origin: "CN",
    place: { name: "Works" },
  };
  const url = `#/form/supply-chain.lot-made?said=${encodeURIComponent(JSON.stringify(lot))}`;
  const prepared = { review: "r1", records: [], fingerprint: "", problems: [] };
  const transport = renderPage(READY_SESSION, url, { "review-lot": () => prepared });
  await userEvent.click(await screen.findByTestId("add-materials"));
  await retype("field-materials.0.number", "Yarn");
  const number = screen.getByTestId<HTMLInputElement>("field-materials.0.number");
  const offered = () => document.getElementById(number.getAttribute("aria-controls") ?? "") as HTMLElement;
  await expect.poll(offered).not.toBeNull();
  await userEvent.click(await within(offered()).findByText(/L-1 · Yarn 1 /));
  expect(number.value).toBe("L-1");
  await retype("field-materials.0.number", "B9");
  await userEvent.click(screen.getByTestId("save"));
  await expect.poll(() => requestsOf(transport, "sign")).toMatchObject([{ review: "r1" }]);
  expect(requestsOf(transport, "review-lot")).toMatchObject([{ lot, materials: [{ number: "B9" }] }]);
});

it("adds a product without leaving the lot, which takes its unit", async () => {
  const product = { subject: `product:${ME}:WL-9`, type: "product", number: "WL-9", name: { en: "Lamp" } };
  const review = () => ({ review: "r", problems: [], records: [{ subjects: [product] }] });
  const list = () => ({ rows: [], total: 0 });
  const transport = renderPage(READY_SESSION, "#/form/supply-chain.lot-made", { review, list });
  await userEvent.type(await screen.findByTestId("field-product"), "WL-9{Tab}");
  await userEvent.click(await screen.findByRole("button", { name: "Add “WL-9” as a product" }));
  const dialog = within(await screen.findByTestId("new-product"));
  await userEvent.type(dialog.getByTestId("field-name"), "Lamp");
  expect(dialog.getByTestId("field-unit")).toHaveValue("");
  await userEvent.click(dialog.getByTestId("field-unit"));
  await userEvent.click(await screen.findByRole("option", { name: "pcs" }));
  await userEvent.click(dialog.getByTestId("save-product"));
  await expect.poll(() => screen.getByTestId<HTMLInputElement>("field-product").value).toBe("WL-9 · Lamp");
  expect(reviewedPayload(transport)).toMatchObject({ body: { number: "WL-9", name: { en: "Lamp" }, unit: "H87" } });
  expect(screen.getAllByRole("combobox", { name: "Quantity: Unit" })[0]).toHaveValue("pcs");
});

it("shows a field that a colleague changed too, and saves it only through the review", async () => {
  let newest = { ...lamp, net_grams: 1000 };
  const timeline = [{ ...productDetail().timeline[0], payload: amendmentPayload(lamp), clerk: "Li Na" }];
  const open = () => ({ ...productDetail(), timeline, amendment: amendmentPayload(newest) });
  const transport = renderPage(READY_SESSION, PAGE_URL, { open });
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  await retype("field-details.net_grams", "2");
  newest = { ...lamp, net_grams: 3000 };
  act(() => transport.emit({ event: "touched", subjects: [SUBJECT] }));
  expect(await screen.findByTestId("changed-meanwhile")).toHaveTextContent(/Net weight.*3/);
  await userEvent.click(screen.getByTestId("save"));
  expect(await screen.findByTestId("changes")).toHaveTextContent(/3.*2/);
  expect(screen.getByTestId("changed-meanwhile")).toHaveTextContent("Just saved by Li Na");
  expect(requestsOf(transport, "sign")).toEqual([]);
});

it("starts a second edit from the first, even if that is slow to load", async () => {
  const transport = renderPage(READY_SESSION, PAGE_URL, { open: () => productDetail() });
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  await retype("field-details.net_grams", "2");
  let reply = (_detail: Detail) => {};
  const slowReply = new Promise<Detail>((resolve) => {
    reply = resolve;
  });
  transport.overrides.open = () => slowReply;
  await userEvent.click(screen.getByTestId("save"));
  await userEvent.click(await screen.findByTestId("action-supply-chain.product-amended"));
  await expect.poll(() => screen.queryByTestId("action-supply-chain.product-amended")).toBeNull();
  reply({ ...productDetail(), amendment: amendmentPayload({ ...lamp, net_grams: 2000 }) });
  await retype("field-details.net_grams", "3");
  expect(screen.queryByTestId("changed-meanwhile")).toBeNull();
  await userEvent.click(screen.getByTestId("save"));
  await expect.poll(() => requestsOf(transport, "sign")).toHaveLength(2);
});

it("proposes the place of making as a lot's origin, and never our own country", async () => {
  const lot = { place: { name: "Duisburg", country: "DE" } };
  renderPage(READY_SESSION, `#/form/supply-chain.lot-made?said=${encodeURIComponent(JSON.stringify(lot))}`);
  const origin = await screen.findByTestId<HTMLInputElement>("field-origin");
  await expect.poll(() => origin.value).toMatch(/Germany/);
});
