// Tests the order form: pasted and typed lines, a customer's terms, drafts, and the review of private terms.

import { act, cleanup, fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { CatalogProduct, OrderInput, PastedLine } from "../../../../api/generated";
import { splitBlock } from "../../../../shared/grid/block";
import { findAction } from "../../../../test/actions";
import { ME, type MockTransport, READY_SESSION } from "../../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../../test/render";
import { PRICE_LIST_KIND } from "../fields";
import * as M from "../fixtures";

const CUSTOMER = `partner:${ME}:C-1`;
const LAMP: CatalogProduct = {
  subject: `product:${ME}:LT-100`,
  number: "LT-100",
  gtin: null,
  name: { en: "Lamp" },
  unit: "H87",
};
const SCHEDULE = [
  { share: 3_000, due: "deposit", days: 0 },
  { share: 7_000, due: "bl-copy", days: 0 },
];
const USUAL = { currency: "EUR", incoterm: "CIF", place: { name: "Hamburg" }, schedule: SCHEDULE };
const PRICES = [
  { number: "LT-100", from: 0, price: 38_500 },
  { number: "LT-100", from: 1_000, price: 36_000 },
];
const REVIEWED = {
  payload: {
    kind: "marketplace.order-entered.1",
    body: { number: "SO-2026-0007", lines: [{ product: LAMP.subject, quantity: M.pieces(333) }] },
  },
  text: "",
  subjects: [],
  consequences: [],
  documents: [],
  private: {
    fields: {
      prices: { currency: "USD", freight: 0, lines: [1_282] },
      terms: { schedule: SCHEDULE, reference: "4500123", unit_prices: [385], notify: 7 },
      partner_note: "Thanks",
      internal_note: "Slow",
    },
    readers: [{ en: "Nordhaus" }],
    unknown: [{ en: "Nordhaus" }],
    internal: ["internal_note"],
  },
};

const CORE: MockTransport["overrides"] = {
  "order-draft": ({ party }) => ({
    survivor: party && "partner" in party && party.partner.endsWith("-duplicate") ? { partner: CUSTOMER } : undefined,
    number: "SO-2026-0007",
    usual: party ? USUAL : {},
    price_list: party ? { name: "Europe", currency: "EUR", prices: PRICES } : null,
  }),
  "order-products": () => [LAMP],
  "order-correction-review": () => ({ review: "r1", records: [REVIEWED], fingerprint: "1732", problems: [] }),
  "order-review": () => ({ review: "r1", records: [REVIEWED], fingerprint: "1732", problems: [] }),
};
const SALE_URL = `#/form/marketplace.order-entered?said=${encodeURIComponent(JSON.stringify({ buyer: { partner: CUSTOMER } }))}`;

const type = (field: string, value: string) =>
  fireEvent.change(screen.getByTestId(`field-${field}`), { target: { value } });

async function reviewedInput(transport: MockTransport): Promise<OrderInput | undefined> {
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("review-screen");
  return [...requestsOf(transport, "order-review"), ...requestsOf(transport, "order-correction-review")].at(-1)?.input;
}

async function openSale(overrides: MockTransport["overrides"] = {}) {
  const transport = renderPage(READY_SESSION, SALE_URL, { ...CORE, ...overrides });
  await waitFor(() => expect(screen.getByTestId("field-currency")).toHaveValue("EUR"));
  type("delivery.by", "2099-01-20");
  return transport;
}

describe("a new order", () => {
  it("sells by the usual carton, under the customer's number", async () => {
    const customer_articles = [{ number: "K-77", product: LAMP.subject }];
    const transport = await openSale({
      "order-draft": () => ({ number: "SO-2026-0007", usual: USUAL, price_list: null, customer_articles }),
      "usual-packing": () => ({ per_carton: M.pieces(12) }),
    });
    type("lines.0.product", "k-77");
    type("lines.0.quantity", "200");
    type("lines.0.unit", "carton");
    type("lines.0.price", "14.50");
    await waitFor(() => expect(screen.getByTestId("field-lines.0.content")).toHaveValue("12"));
    expect(screen.getByTestId("prices-sum")).toHaveTextContent("EUR 2,900.00");
    const selling_unit = { kind: "carton", ...M.pieces(12), price: 145_000 };
    expect((await reviewedInput(transport))?.lines).toEqual([
      { product: { known: LAMP.subject }, quantity: M.pieces(2_400), selling_unit, customer_article: "K-77" },
    ]);
  });

  it("takes its number, terms and prices from the customer, and reviews them readably", async () => {
    const transport = await openSale();
    type("lines.0.product", "lt-100");
    type("lines.0.quantity", "1200");
    expect(screen.getByTestId("field-lines.0.price")).toHaveAttribute("placeholder", "3.60");
    expect(screen.getByTestId("prices-sum")).toHaveTextContent("EUR 4,320.00");
    type("partner_note", "Thanks");
    type("internal_note", "Slow");
    expect(await axeViolations()).toEqual([]);
    expect(await reviewedInput(transport)).toMatchObject({
      purpose: "sale",
      party: { partner: CUSTOMER },
      currency: "EUR",
      lines: [{ product: { known: LAMP.subject }, quantity: M.pieces(1200), price: 36_000 }],
      delivery: { incoterm: "CIF", place: USUAL.place },
      terms: { schedule: SCHEDULE },
      note: "Thanks",
      internal_note: "Slow",
    });
    expect(requestsOf(transport, "save-draft").at(-1)?.form).toMatchObject({ values: { currency: "EUR" } });
    const shared = screen.getByTestId("review-private");
    expect(within(shared).getByTestId("prices")).toHaveTextContent(/Lamp.*333 pcs × 0.0385/);
    expect(shared).toHaveTextContent(/30% deposit with the orderUSD.3.85.*70% against B\/L copyUSD.8.97.*4500123/);
    expect(within(shared).getByTestId("review-unknown")).toHaveTextContent("No computer of Nordhaus is known yet");
    expect(shared).not.toHaveTextContent("Slow");
    expect(screen.getByTestId("review-internal")).toHaveTextContent(/^Only we can read this.*Internal noteSlow$/);
  });

  it("finds a product at the end of a long catalogue", async () => {
    const others = Array.from({ length: 2000 }, (_, n) => ({ ...LAMP, subject: `product:${n}`, number: `A-${n}` }));
    await openSale({ "order-products": () => [...others, LAMP] });
    type("lines.0.product", "lt-1");
    expect(document.querySelector("datalist option")).toHaveValue(LAMP.number);
  });

  it("creates a company's first product without asking", async () => {
    const transport = await openSale({ "order-products": () => [] });
    type("lines.0.product", "L-1");
    type("lines.0.name", "Lamp");
    type("lines.0.quantity", "5");
    type("lines.0.unit", "H87");
    type("lines.0.price", "2");
    expect((await reviewedInput(transport))?.lines).toMatchObject([{ product: { new: { number: "L-1" } } }]);
  });

  it("asks about every pasted cell that is not certain", async () => {
    const line = (more: Partial<PastedLine>) => ({
      product: null,
      suggestion: null,
      number: "",
      name: "",
      unit: "",
      amount: "",
      ...more,
    });
    const lines = [
      line({ number: "K-77", name: "Lamp", suggestion: LAMP, quantity: "1,000", price: "3.85" }),
      line({ number: "NEW-1", name: "壁灯", quantity: "5", price: "0.0385" }),
    ];
    const read = { lines, columns: [], skipped: ["Dear Ms Li"], currencies: ["USD"], total: "3850.19" };
    const transport = await openSale({ "order-lines": () => read });
    fireEvent.paste(screen.getByTestId("field-lines.0.product"), { clipboardData: { getData: () => "a\tb" } });
    expect(await screen.findByTestId("pasted-skipped")).toHaveTextContent("Dear Ms Li");
    expect(screen.getByTestId("note-lines.0")).toHaveTextContent(/No product has this number.*1000/);
    expect(screen.getByTestId("pasted-total")).toHaveTextContent("3,850.19");
    await userEvent.click(screen.getByTestId("review"));
    expect(requestsOf(transport, "order-review")).toEqual([]);
    for (const id of ["use-suggestions", "create-products", "pasted-currency"]) fireEvent.click(screen.getByTestId(id));
    type("lines.0.quantity", "1000");
    type("lines.1.unit", "H87");
    expect(screen.queryByTestId("pasted-total")).toBeNull();
    expect(await reviewedInput(transport)).toMatchObject({
      currency: "USD",
      lines: [
        { product: { known: LAMP.subject }, price: 38_500 },
        { product: { new: { number: "NEW-1", name: { zh: "壁灯" } } }, price: 385 },
      ],
    });
  });

  it("opens a draft with lines and prices apart, in its own currency", async () => {
    const values = {
      buyer: CUSTOMER,
      number: "SO-1",
      lines: [{ product: LAMP.subject, quantity: { text: "10", unit: "H87" } }],
      delivery: { incoterm: "DAP", place: { name: "Wien" }, by: { text: "2099-01-20", zone: "+01:00" } },
      periods: { payment: "45" },
      prices: { currency: "CNY", lines: { [LAMP.subject]: { each: "9.99" } } },
    };
    const draft = { id: "d1", kind: "marketplace.order-entered", form: { about: null, values }, changed: "" };
    const transport = renderPage(READY_SESSION, "#/draft/d1", { ...CORE, drafts: () => [draft] });
    expect(await screen.findByTestId("prices-sum")).toHaveTextContent("CNY 99.90");
    expect(await reviewedInput(transport)).toMatchObject({
      number: "SO-1",
      currency: "CNY",
      delivery: { incoterm: "DAP" },
      terms: { schedule: [{ share: 10_000, due: "net", days: 45 }] },
    });
  });
});

describe("an existing order", () => {
  const url = (kind: string) => `#/form/marketplace.${kind}?about=${encodeURIComponent(M.ORDER)}`;

  it("is quoted from its enquiry, by unit price or by amount", async () => {
    const sold = { buyer: { party: M.SELLER }, seller: { party: ME } };
    const asking = M.orderDetail({ ...sold, stage: "enquired", prices: null, periods: null });
    const transport = renderPage(READY_SESSION, url("quoted"), { ...CORE, open: () => asking });
    await screen.findByTestId("field-lines.0.amount");
    type("lines.0.amount", "2100");
    type("lines.1.price", "5.10");
    expect(await reviewedInput(transport)).toMatchObject({
      purpose: "quotation",
      order: M.ORDER,
      lines: [
        { product: { known: M.COVER }, quantity: M.pieces(20), amount: 210_000 },
        { product: { known: M.TOWEL }, quantity: M.pieces(100), price: 51_000 },
      ],
      delivery: M.DELIVERY,
    });
  });

  it.each([
    [undefined, "CNY"],
    ["EUR", "EUR"],
  ])("is quoted in its listing's currency, or warns of the usual one (%s)", async (currency, proposed) => {
    const offer = { picture: null, price: { amount: 950, currency: "CNY" }, price_per: 1 };
    renderPage(READY_SESSION, url("quoted"), {
      ...CORE,
      open: () => M.orderDetail({ buyer: { party: M.SELLER }, seller: { party: ME }, stage: "enquired", prices: null }),
      "order-draft": () => ({ number: "Q-1", usual: { currency }, price_list: null }),
      list: () => ({ rows: [{ subject: M.COVER.replace("product", "listing"), offer }], total: 1 }),
    });
    await waitFor(() => {
      expect(screen.getByTestId("field-currency")).toHaveValue(proposed);
      expect(screen.queryAllByText(/listed in CNY/)).toHaveLength(currency ? 1 : 0);
    });
  });

  it("takes a colleague's change into the open form of another", async () => {
    const detail = structuredClone(M.orderDetail());
    const transport = renderPage(READY_SESSION, url("change-offered"), {
      ...CORE,
      open: () => structuredClone(detail),
    });
    await screen.findByTestId("field-lines.0.quantity");
    type("lines.0.quantity", "30");
    if (detail.view.type === "order") Object.assign(detail.view.lines[1]?.ordered ?? {}, { value: 5, scale: 0 });
    act(() => transport.emit({ event: "touched", subjects: [M.ORDER] }));
    await waitFor(() => expect(screen.getByTestId("field-lines.1.quantity")).toHaveValue("5"));
    expect(screen.getByTestId("field-lines.0.quantity")).toHaveValue("30");
  });

  it("is changed from its lines, and keeps a unit price when the quantity changes", async () => {
    const transport = renderPage(READY_SESSION, url("change-offered"), { ...CORE, open: () => M.orderDetail() });
    await screen.findByTestId("field-lines.0.quantity");
    type("lines.0.quantity", "30");
    const input = await reviewedInput(transport);
    expect(input).toMatchObject({
      purpose: "change",
      freight: 8_000,
      lines: [{ price: 1_000_000 }, { price: 50_000 }],
    });
    await userEvent.click(screen.getByTestId("edit"));
    await userEvent.click(screen.getByTestId("change-cancel"));
    await screen.findByTestId("field-change");
    await userEvent.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review")[0]?.payloads[0]?.body).toEqual({ order: M.ORDER, change: { cancel: {} } });
  });
});

describe("commercial lines", () => {
  const charges = { discount: { rate: 300 }, fees: [{ kind: "mould", amount: 80_000 }] };
  const line = { product: M.COVER, quantity: M.pieces(18), price: 1_000_000, discount: { amount: 500 } };
  const spares = { product: M.COVER, quantity: M.pieces(2), price: 1_000_000, free: true, text: "Spares" };
  const sums = { currency: "EUR", subtotal: 432_000, discount_rate: 300, discount: 12_960, total: 499_040 };
  const amounts = { ...sums, lines: [{ ...spares, discount: 0 }], fees: charges.fees, taxes: [] };
  const vat = { rate: 1_900, included: true };
  const repeated = {
    ...charges,
    vat,
    lines: [line, spares].map((stated) => ({ ...stated, product: { known: M.COVER } })),
  };

  function openOrder(partner = CUSTOMER) {
    const detail = structuredClone(M.orderDetail({ buyer: { partner }, seller: { party: ME } }));
    const entry = detail.timeline.find((record) => record.private?.prices);
    const pricing = { currency: "EUR", lines: [line, spares], ...charges, vat };
    Object.assign(entry ?? {}, {
      party: ME,
      private: { ...entry?.private, terms: { pricing, letter_of_credit: "LC-7" } },
    });
    const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(M.ORDER)}`, {
      ...CORE,
      open: () => detail,
      correction: () => ({ entry, about: detail.row, remedy: "order", problem: null }),
      "order-amounts": () => amounts,
      "pricing-amounts": () => amounts,
      "order-step-review": CORE["order-review"] as never,
    });
    return { transport, entry };
  }

  it("take six inputs for free spares, a discount and a mould fee", async () => {
    const transport = await openSale({ "order-amounts": () => amounts });
    type("lines.0.product", "LT-100");
    type("lines.0.quantity", "1200");
    const inputs = {
      "lines.1.product": "LT-100",
      "lines.1.quantity": "20",
      "lines.1.price": "0",
      discount: "3",
      "fees.0.kind": "mould",
      "fees.0.amount": "800",
    };
    for (const [field, text] of Object.entries(inputs)) type(field, text);
    expect(await screen.findByTestId("calculation")).toHaveTextContent(
      /Discount 3.?%.*129.60Mould fee.*TotalEUR.4,990.40/,
    );
    expect(await reviewedInput(transport)).toMatchObject({ ...charges, lines: [{ price: 36_000 }, { free: true }] });
  });

  it("are repeated under a new number for a duplicate's survivor, without the letter of credit", async () => {
    const { transport } = openOrder(`${CUSTOMER}-duplicate`);
    expect(await screen.findByTestId("calculation", {}, { timeout: 10_000 })).toHaveTextContent(
      /Spares.*Free of charge/,
    );
    fireEvent.click(await findAction("order-repeat"));
    await screen.findByTestId("field-number");
    await expect
      .poll(() => requestsOf(transport, "order-draft").at(-1)?.party, { timeout: 10_000 })
      .toEqual({ partner: CUSTOMER });
    const input = await reviewedInput(transport);
    expect(input).toMatchObject({ ...repeated, purpose: "sale", party: { partner: CUSTOMER } });
    expect(input).toBeDefined();
    expect(input?.number).toBeUndefined();
    expect([input?.order, input?.freight, input?.terms?.letter_of_credit]).toEqual([undefined, undefined, undefined]);
  });

  it("are kept by a correction", async () => {
    const { transport, entry } = openOrder();
    fireEvent.click((await screen.findAllByTestId(`correct-${entry?.id}`))[0] as HTMLElement);
    await screen.findByTestId("field-consignee");
    type("consignee", "TO ORDER");
    const terms = { consignee: "TO ORDER", letter_of_credit: "LC-7" };
    expect(await reviewedInput(transport)).toMatchObject({ ...repeated, order: M.ORDER, delivery: M.DELIVERY, terms });
  });

  it("need no form to close their order", async () => {
    const { transport } = openOrder();
    fireEvent.click(await findAction("order-close"));
    await screen.findByTestId("review-screen");
    expect(screen.getByTestId("review-screen")).toHaveTextContent("You can reopen");
    expect(screen.queryByTestId("review-record")).toBeNull();
    expect(requestsOf(transport, "order-step-review")).toMatchObject([{ step: "close", orders: [M.ORDER] }]);
  });
});

it("splits a block with quoted cells and inch marks", () => {
  expect(splitBlock('a\t"two\r\nlines"\t5" lamp\r\n\t\t\r\nb\t\t"say ""x"""\r\n')).toEqual([
    ["a", "two lines", '5" lamp'],
    ["b", "", 'say "x"'],
  ]);
});

it.each([
  [10, "9.50"],
  [3, ""],
])("starts a purchase from a listing's currency and its exact price for %i units", async (price_per, price) => {
  const subject = M.COVER.replace("product", "listing");
  const page = { price: { amount: 9_500, currency: "CNY" }, price_per };
  const view = { type: "listing", subject, product: M.COVER, seller: M.SELLER, unit: "H87", page };
  const transport = renderPage(READY_SESSION, `#/form/marketplace.ordered?about=${encodeURIComponent(subject)}`, {
    ...CORE,
    open: () => ({ ...M.orderDetail(), row: M.namedRow(subject, "listing", "Cover"), view }),
  });
  await waitFor(() => expect(requestsOf(transport, "order-draft").some(({ party }) => party)).toBe(true));
  expect(await screen.findByTestId("field-lines.0.price")).toHaveValue(price);
  expect(screen.getByTestId("field-currency")).toHaveValue("CNY");
});

it("starts a quotation from the list price of our listing, if that is in its currency", async () => {
  const offer = { picture: null, price: { amount: 3_850, currency: "USD" }, price_per: 10 };
  renderPage(READY_SESSION, "#/form/marketplace.quotation-issued", {
    ...CORE,
    "order-draft": () => ({ number: "Q-1", usual: { currency: "USD" }, price_list: null }),
    list: () => ({ rows: [{ subject: LAMP.subject.replace("product", "listing"), offer }], total: 1 }),
  });
  await screen.findByText(/our list prices in the marketplace/, {}, { timeout: 10_000 });
  type("lines.0.product", "LT-100");
  expect(screen.getByTestId("field-lines.0.price")).toHaveAttribute("placeholder", "3.85");
  await userEvent.clear(screen.getByTestId("field-currency"));
  await userEvent.keyboard("eur{Tab}");
  expect(screen.getByTestId("field-lines.0.price")).not.toHaveAttribute("placeholder", "3.85");
});

it.each([
  ["a new customer, after a sale in euros", { usual: { currency: "EUR" }, is_new_customer: true, price_list: null }],
  [
    "a customer whose list lacks it",
    { usual: { currency: "USD" }, price_list: { name: "A", currency: "USD", prices: [] } },
  ],
])("quotes the list price of a product to %s", async (_, draft) => {
  const offer = { picture: null, price: { amount: 385, currency: "USD" }, price_per: 1 };
  const transport = renderPage(READY_SESSION, "#/form/marketplace.quotation-issued", {
    ...CORE,
    "order-draft": () => ({ number: "Q-1", ...draft }),
    list: () => ({ rows: [{ subject: LAMP.subject.replace("product", "listing"), offer }], total: 1 }),
  });
  await waitFor(() => expect(requestsOf(transport, "list").map(({ table }) => table)).toContain("listings"));
  await waitFor(() => expect(screen.getByTestId("field-currency")).toHaveValue(draft.usual.currency));
  type("lines.0.product", "LT-100");
  await waitFor(() => expect(screen.getByTestId("field-lines.0.price")).toHaveAttribute("placeholder", "3.85"));
  expect(screen.getByTestId("field-currency")).toHaveValue("USD");
});

it("proposes the standard list of the document's currency", async () => {
  const standard_lists = [
    { name: "EUR", currency: "EUR", prices: [] },
    { name: "USD", currency: "USD", prices: PRICES },
  ];
  renderPage(READY_SESSION, "#/form/marketplace.quotation-issued", {
    ...CORE,
    "order-draft": () => ({ number: "Q-1", usual: { currency: "USD" }, price_list: null, standard_lists }),
  });
  await screen.findByText(/price list.*USD/, {}, { timeout: 10_000 });
  // The products may arrive after the draft.
  await waitFor(() => {
    type("lines.0.product", "");
    type("lines.0.product", "LT-100");
    expect(screen.getByTestId("field-lines.0.price")).toHaveAttribute("placeholder", "3.85");
  });
});

it("keeps later changes of a price list when an old draft of it is resumed", async () => {
  const lists = (prices: typeof PRICES) => () => ({ lists: [{ name: "Europe", currency: "EUR", prices }] });
  const first = renderPage(READY_SESSION, `#/form/${PRICE_LIST_KIND}?about=Europe`, {
    ...CORE,
    "price-lists": lists(PRICES),
  });
  await screen.findByTestId("field-prices.0.price", {}, { timeout: 10_000 });
  type("prices.0.price", "3.99");
  cleanup();
  await waitFor(() => expect(requestsOf(first, "save-draft")).toHaveLength(1));
  const draft = { ...requestsOf(first, "save-draft")[0], id: "d1", changed: "" };
  const later = [0, 1_000, 5_000].map((from) => ({ number: "LT-100", from, price: 35_000 - from }));
  renderPage(READY_SESSION, "#/draft/d1", { ...CORE, "price-lists": lists(later), drafts: () => [draft] });
  const prices = await screen.findAllByTestId<HTMLInputElement>(/^field-prices\.[012]\.price$/);
  expect(prices.map((input) => input.value)).toEqual(["3.99", "3.40", "3.00"]);
  expect(screen.getByTestId("changed-meanwhile")).toHaveTextContent("3.50");
});

it("reviews no order while a picker holds the earlier choice instead of the typed text", async () => {
  const transport = await openSale();
  for (const [cell, text] of Object.entries({ product: "LT-100", quantity: "1", price: "4" }))
    type(`lines.0.${cell}`, text);
  await userEvent.clear(screen.getByTestId("field-currency"));
  await userEvent.keyboard("Taler");
  await userEvent.click(screen.getByTestId("review"));
  expect(screen.getByText(/“Taler” matches no entry/)).toBeInTheDocument();
  await userEvent.clear(screen.getByTestId("field-currency"));
  await userEvent.keyboard("美元");
  expect(await reviewedInput(transport)).toMatchObject({ currency: "USD" });
  expect(requestsOf(transport, "order-review")).toHaveLength(1);
});

it("names an enquiry as such, and does not offer to repeat it", async () => {
  const open = () => M.orderDetail({ stage: "enquired", prices: null });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(M.ORDER)}`, { open });
  await screen.findByTestId("order-steps");
  expect(screen.queryByTestId("order-repeat")).toBeNull();
  expect(screen.getByRole("heading", { name: /^Enquiry / })).toBeInTheDocument();
});

describe("a purchase from a member", () => {
  it("asks for the supplier's article of ours", async () => {
    const seller = "did:key:zSupplier";
    const theirs = { ...LAMP, subject: `product:${seller}:YK-28`, number: "YK-28", name: { en: "Light" } };
    const delivery = { incoterm: "FOB", place: { name: "Ningbo" }, by: "2099-01-20T00:00:00.000Z" };
    const said = encodeURIComponent(JSON.stringify({ seller, delivery }));
    const transport = renderPage(READY_SESSION, `#/form/marketplace.ordered?said=${said}`, {
      ...CORE,
      "order-products": () => [theirs, LAMP],
      "supplier-articles": ({ numbers }) => numbers.map((ours) => ({ ours, theirs: null, is_remembered: false })),
    });
    await waitFor(() => expect(screen.getByTestId("field-currency")).toHaveValue("EUR"));
    type("lines.0.product", "LT-100");
    type("lines.0.quantity", "5");
    await userEvent.click(await screen.findByTestId("supplier-article-LT-100"));
    await userEvent.keyboard("YK{ArrowDown}{Enter}");
    await reviewedInput(transport);
    expect(requestsOf(transport, "order-review").at(-1)?.articles).toEqual({ "LT-100": theirs.subject });
  });
});
