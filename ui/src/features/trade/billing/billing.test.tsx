// Tests the forms of invoices and payments, and the warnings about bank accounts.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type {
  BankNotice,
  Billed,
  BillingDraft,
  CashReceiptDraft,
  CashReceiptInput,
  CorrectionOptions,
  InvoiceSheet,
  Review,
  TimelineEntry,
} from "../../../api/generated";
import { rememberCurrency } from "../../../shared/format/money";
import { subjectUrl } from "../../../shared/navigation/route";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import * as M from "../sales/fixtures";
import { assembleReceipt } from "./receiptValues";

const formUrl = (kind: string, about: string) => `#/form/${kind}?about=${encodeURIComponent(about)}`;
const ACCOUNT = { holder: "Jilin", bank: "Harbour", address: "", number: "6222000011112222", bic: "", currency: null };
const BILLED: Billed = {
  day: "2026-11-03",
  currency: "EUR",
  shipment: null,
  lines: [{ product: M.TOWEL, quantity: M.pieces(10), price: 125_000, amount: 12_500 }],
  freight: 0,
  adjustment: 0,
  deposit: 2_500,
  reason: "",
};

function draft(): BillingDraft {
  const line = { product: M.TOWEL, number: "T", name: { en: "Towel" }, price: 125_000 };
  const sums = { value: 12_500, discount: 0, amount: 12_500, net: 12_500, tax: 0 };
  const billed = { ...line, ...sums, ordinal: 0, free: false, quantity: M.pieces(10) };
  return {
    ...{ target: M.orderDetail().row, customer: { en: "Rhine" }, sources: [], source: null, bank: null },
    ...{ number: "INV-1", due: "2026-12-03", billed: BILLED, total: 12_500, available: 2_500, earlier: [] },
    lines: [{ ...line, whole: M.pieces(20), before: M.pieces(0), key: "towel", order: "A1", billed }],
    ...{ fees: [], shipments: [], note: null, orders: [{ row: M.orderDetail().row, chosen: true }] },
    departure: { day: "2026-11-17", basis: "assumed" },
    deposit_open: 1_250,
    problems: [],
  };
}

function review(fields: Record<string, unknown>): Review {
  const body = { number: "INV-1", order: M.ORDER, due: M.INVOICE_VIEW.due };
  const record = { payload: { kind: "marketplace.invoiced.1", body } as const, text: "", subjects: [] };
  const rest = { consequences: [], documents: [], private: { fields, readers: [], unknown: [] } };
  return { review: "r1", records: [{ ...record, ...rest }], fingerprint: "", problems: [] };
}

function invoicePage(overrides: Partial<InvoiceSheet>, bank: BankNotice | null = null) {
  const sums = { total: 100_000, amount: 100_000, credited: 0, paid: 0, written_off: 0, open: 100_000, reported: 0 };
  const sheet: InvoiceSheet = {
    ...M.INVOICE_VIEW,
    ...{ day: "2026-11-03", due: "2026-12-03", billed: null, payments: [], credit_notes: [], bank },
    balance: { ...sums, currency: "EUR", paid_on: null, days_late: 0 },
    cancelled: false,
    ...overrides,
  };
  return () => ({ order: null, invoices: [sheet], bank });
}

describe("credit note form", () => {
  it("sends a new price, deducts earlier reductions, and asks whether the credit is final", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, formUrl("marketplace.credited", M.INVOICE), {
      "billing-draft": () => ({ ...draft(), deductible: 300 }),
      "billing-review": () => review({ credited: { ...BILLED, is_final: true } }),
    });
    await user.type(await screen.findByTestId("field-lines.0.new_price"), "11");
    expect(screen.getByTestId("field-deduct_reductions")).toBeChecked();
    await user.click(screen.getByTestId("review"));
    expect(requestsOf(transport, "billing-review")).toEqual([]);
    await user.click(screen.getByTestId("credit-final"));
    await user.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("review-private")).toHaveTextContent("Finally credited");
    expect(requestsOf(transport, "billing-review")[0]?.input).toMatchObject({
      new_prices: [{ product: M.TOWEL, key: "towel", price: 110_000 }],
      is_final: true,
    });
  });
});

describe("invoice form", () => {
  it("sends only what was changed, and reviews lines, deposit and account readably", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, formUrl("marketplace.invoiced", M.ORDER), {
      "billing-draft": draft,
      "bank-accounts": () => [],
      "billing-review": () => review({ billed: BILLED, bank: { account: ACCOUNT, proof: null } }),
    });
    const quantity = await screen.findByTestId("field-lines.0.quantity");
    expect(quantity).toHaveValue("10");
    expect(screen.getByTestId("due-basis")).toHaveTextContent("14 days");
    expect(screen.getByTestId("deposit-missing")).toHaveTextContent("12.50");
    expect(await axeViolations()).toEqual([]);
    await user.clear(quantity);
    await user.type(quantity, "8");
    await user.click(screen.getByTestId("review"));
    const shown = await screen.findByTestId("review-private");
    expect(shown).toHaveTextContent(/Towel.*12\.50.*Deposit set offEUR.-25\.00.*Amount payableEUR.100\.00/);
    expect(shown).toHaveTextContent("6222 0000 1111 2222");
    const lines = [{ product: M.TOWEL, quantity: M.pieces(8), key: "towel" }];
    expect(requestsOf(transport, "billing-review")[0]?.input).toEqual({
      about: M.ORDER,
      lines,
    });
  });

  it("asks whether the goods have left, and reviews the invoice with the answer", async () => {
    const user = userEvent.setup();
    const lines = [{ product: M.TOWEL, quantity: M.pieces(10) }];
    const question = JSON.stringify({ subject: M.INVOICE_VIEW.subject, lines, day: "2026-11-03", may_book: false });
    const transport = renderPage(READY_SESSION, formUrl("marketplace.invoiced", M.ORDER), {
      "billing-draft": draft,
      "bank-accounts": () => [],
      "billing-review": ({ goods }) =>
        goods ? review({ billed: BILLED }) : Promise.reject({ code: "goods-issue.unanswered", values: { question } }),
    });
    await user.click(await screen.findByTestId("review"));
    await user.click(await screen.findByTestId("issue-no"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "billing-review").map(({ goods }) => goods)).toEqual([undefined, { has_left: false }]);
  });

  it("replaces an invoice with another price, from its page", async () => {
    const user = userEvent.setup();
    const detail = M.invoiceDetail({ seller: ME });
    const { record } = M.INVOICE_VIEW;
    const entry = {
      ...detail.timeline[0],
      id: record,
      payload: review({}).records[0]?.payload,
      private: { billed: BILLED },
    };
    const transport = renderPage(READY_SESSION, subjectUrl(M.INVOICE), {
      open: () => detail,
      billing: invoicePage({}),
      correction: () => ({ entry, about: detail.row, remedy: "void", problem: null }) as CorrectionOptions,
      "billing-draft": draft,
      "bank-accounts": () => [],
      "billing-review": () => review({ billed: { ...BILLED, replaces: "INV-0" } }),
    });
    await user.click((await screen.findAllByTestId(`correct-${record}`))[0] as HTMLElement);
    await user.tripleClick(await screen.findByTestId("field-lines.0.price"));
    await user.paste("11.50");
    await user.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("review-private")).toHaveTextContent("Replaces INV-0");
    const input = { about: M.INVOICE, lines: [{ key: "towel", quantity: M.pieces(10), price: 115_000 }] };
    expect(requestsOf(transport, "billing-review")[0]).toMatchObject({ input, corrects: { record } });
  });

  it("names a missing rate and the duty to send an e-invoice, and adds the rate on request", async () => {
    const user = userEvent.setup();
    const domestic: BillingDraft = {
      ...draft(),
      billed: { ...BILLED, supply: { treatment: "taxed", case: "domestic", is_entered: false } },
      vat: {
        destination: "DE",
        proposed: "taxed",
        is_remembered: false,
        rate: 1_900,
        days: ["2026-11-02"],
        gaps: [{ code: "vat-rate", subject: M.ORDER }],
        e_invoice: { en: "Germany asks for one." },
      },
    };
    const transport = renderPage(READY_SESSION, formUrl("marketplace.invoiced", M.ORDER), {
      "billing-draft": () => domestic,
      "bank-accounts": () => [],
      "billing-review": () => review({ billed: domestic.billed }),
    });
    expect(await screen.findByTestId("vat-gap-vat-rate")).toHaveTextContent(/lacks the VAT rate.*Add 19/);
    expect(screen.getByTestId("e-invoice")).toHaveTextContent("Germany asks for one.");
    await user.click(screen.getByTestId("charge-vat"));
    await user.tripleClick(screen.getByTestId("field-supply_day"));
    await user.paste("2026-10-30");
    await user.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("review-private")).toHaveTextContent("VAT treatment: Taxed");
    const input = { vat_treatment: "taxed", supply_day: "2026-10-30" };
    expect(requestsOf(transport, "billing-review")[0]?.input).toMatchObject(input);
  });

  it("preselects no VAT treatment for goods that start abroad", async () => {
    const supply = { treatment: "outside-scope", case: "abroad", is_entered: false, route: "CN>DE" } as const;
    const asked: BillingDraft = {
      ...draft(),
      billed: { ...BILLED, supply: { ...supply, is_unknown: true } },
      vat: {
        destination: "DE",
        proposed: "outside-scope",
        is_remembered: false,
        rate: 1_900,
        days: ["2026-11-02"],
        gaps: [{ code: "vat-treatment", subject: M.ORDER }],
        e_invoice: null,
      },
    };
    renderPage(READY_SESSION, formUrl("marketplace.invoiced", M.ORDER), {
      "billing-draft": () => asked,
      "bank-accounts": () => [],
    });
    expect(await screen.findByTestId("field-vat_treatment")).toHaveValue("");
    expect(screen.getByTestId("vat-basis")).toHaveTextContent("remembered for this customer and route");
  });

  it.each([
    ["CNY", "CNY"],
    [undefined, "GBP"],
  ])("bills a service with VAT without an order, in the usual currency (%s) or the last", async (usual, currency) => {
    rememberCurrency("GBP");
    const user = userEvent.setup();
    const about = `partner:${ME}:K1`;
    const target = { ...draft().target, type: "partner", subject: about };
    const transport = renderPage(READY_SESSION, formUrl("marketplace.invoiced", about), {
      "billing-draft": () => ({ ...draft(), target, lines: [], orders: [] }),
      "order-draft": () => ({ number: "SO-1", usual: { currency: usual }, price_list: null }),
      "bank-accounts": () => [],
      "billing-review": () => review({}),
    });
    await user.type(await screen.findByTestId("field-fees.0.amount"), "80");
    await user.type(screen.getByTestId("field-vat"), "6");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    const input = { about, currency, fees: [{ kind: "other", amount: 8_000 }], vat: { rate: 600, included: false } };
    expect(requestsOf(transport, "billing-review")[0]?.input).toMatchObject(input);
  });
});

it.each([
  [true, "Cancelled", "sr-step-ahead"],
  [false, "Settled", "sr-step-done"],
])("an order is paid only if its settled invoice is not cancelled (%s)", async (cancelled, label, step) => {
  renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({ stage: "agreed", invoices: [{ ...M.INVOICE_VIEW, standing: "settled" }] }),
    billing: () => ({
      ...invoicePage({ standing: "settled", cancelled })(),
      settlement: { open: [], unpaid: [], is_overdue: false, uninvoiced: 0, is_paid: !cancelled },
    }),
  });
  expect(await screen.findByRole("rowheader", { name: new RegExp(M.INVOICE_VIEW.number) })).toHaveTextContent(label);
  expect(screen.getByTestId("order-steps").lastElementChild).toHaveClass(step);
});

it.each([
  [M.ORDER, M.orderDetail()],
  [M.INVOICE, M.invoiceDetail({})],
])("the page of %s says that rejected records are not counted", async (subject, detail) => {
  renderPage(READY_SESSION, subjectUrl(subject), {
    open: () => detail,
    billing: () => ({ ...invoicePage({})(), rejected: 2 }),
  });
  expect(await screen.findByText(/not counted here: 2/)).toHaveTextContent("Sign them again");
});

/** A receipt that pays R1 in full, beside the open invoice R2. */
function receiptDraft({ input: { charges = 0 } }: { input: CashReceiptInput }): CashReceiptDraft {
  const item = {
    subject: M.INVOICE,
    number: "R1",
    due: "2026-12-03",
    currency: "EUR",
    open: 100_000,
    most: 100_000,
    reports: [],
  };
  return {
    ...{ customer: `partner:${ME}:K1`, source: null, amount: 100_000 - charges, charges, currency: "EUR", worth: null },
    ...{ exchange_difference: false, difference: 0, day: "2026-11-03", reference: "", rest: 0, more: 0, repeats: null },
    allocations: [{ item, input: { subject: M.INVOICE }, amount: 100_000, confirms: null }],
    others: [{ ...item, subject: `invoice:${ME}:R2`, number: "R2" }],
    problems: [],
  };
}

describe("payment to a supplier", () => {
  const url = formUrl("billing.supplier-payment", `partner:${ME}:K1`);
  const line = { kind: "payment", currency: "EUR", transfer: { day: "2026-11-03", charges: 0, reference: "TT 7" } };
  const replies = (amount: number) => ({
    open: () => M.orderDetail(),
    "payable-book": () => null,
    "supplier-payment": () => [{ item: "I1", line: { ...line, amount } }],
    "receipt-draft": (request: { input: CashReceiptInput }) => ({ ...receiptDraft(request), side: "supplier" }),
    "receipt-review": () => review({}),
    "payment-review": () => review({}),
  });

  it("is saved in one step, with our bank's fee on top", async () => {
    const transport = renderPage(READY_SESSION, `${url}&item=I1`, replies(0));
    await userEvent.type(await screen.findByTestId("field-fee"), "25");
    await userEvent.click(screen.getByTestId("save"));
    await waitFor(() => expect(requestsOf(transport, "receipt-review")).toHaveLength(1));
    expect(requestsOf(transport, "receipt-review")[0]?.input).toMatchObject({
      side: "supplier",
      about: "I1",
      fee: 2_500,
    });
  });

  it.each([
    [500, "receipt-review", {}],
    [-500, "payment-review", { about: "I1", amount: -500 }],
  ] as const)("of %i is corrected by its id, which the draft keeps", async (amount, name, input) => {
    const transport = renderPage(READY_SESSION, `${url}&payment=p1`, replies(amount));
    await userEvent.type(await screen.findByTestId("field-reference"), "a");
    await userEvent.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, name)[0]).toMatchObject({
      input: { side: "supplier", ...input },
      corrects: { record: "p1" },
    });
    expect(requestsOf(transport, "save-draft").at(-1)).toMatchObject({ form: { values: { payment: "p1" } } });
  });
});

describe("payment form", () => {
  it("is the next step of an order that is invoiced in full", async () => {
    const sides = { seller: { party: ME }, buyer: { partner: `partner:${ME}:K1` } };
    const detail = M.orderDetail({ ...sides, stage: "agreed", invoices: [M.INVOICE_VIEW] });
    const order = { currency: "EUR", total: 100_000, invoiced: 100_000, uninvoiced: 0, deposits: [] };
    renderPage(READY_SESSION, subjectUrl(M.ORDER), {
      open: () => ({ ...detail, owed: [], actions: [{ kind: "marketplace.invoiced", refused: null }] }),
      billing: () => ({ ...invoicePage({})(), order }),
    });
    expect(await screen.findByTestId("next-payment")).toHaveTextContent(M.INVOICE_VIEW.number);
    expect(screen.queryByTestId("action-marketplace.invoiced")).toBeNull();
  });

  it("does not sign in one step what may repeat a rejected payment", async () => {
    const sides = { seller: ME, buyer: { partner: `partner:${ME}:K1` } };
    const consequences = [{ code: "consequence.billing-rejected", values: {}, names: {} }];
    const records = review({}).records.map((record) => ({ ...record, consequences }));
    const transport = renderPage(READY_SESSION, formUrl("marketplace.payment-confirmed", M.INVOICE), {
      open: () => M.invoiceDetail(sides),
      billing: invoicePage(sides),
      "receipt-draft": receiptDraft,
      "receipt-review": () => ({ ...review({}), records }),
    });
    await userEvent.click(await screen.findByTestId("save"));
    expect(await screen.findByTestId("review-screen")).toHaveTextContent("listed under Rejected");
    expect(requestsOf(transport, "sign")).toEqual([]);
  });

  it("does not sign in one step a payment whose year may be mistyped", async () => {
    const sides = { seller: ME, buyer: { partner: `partner:${ME}:K1` } };
    const correction = [{ code: "consequence.receipt-early", values: { day: "2025-11-03" }, names: {} }];
    const transport = renderPage(READY_SESSION, formUrl("marketplace.payment-confirmed", M.INVOICE), {
      open: () => M.invoiceDetail(sides),
      billing: invoicePage(sides),
      "receipt-draft": receiptDraft,
      "receipt-review": () => ({ ...review({}), correction }),
    });
    await userEvent.click(await screen.findByTestId("save"));
    expect(await screen.findByTestId("review-screen")).toHaveTextContent("Check the year");
    expect(requestsOf(transport, "sign")).toEqual([]);
  });

  it("gives no day to an imported payment that bears its invoice's", async () => {
    const payments = ["2026-11-03", "2026-11-20"].map((day) => ({
      ...{ record: day, amount: 100, confirmed: true },
      transfer: { day, charges: 0, reference: "" },
    }));
    renderPage(READY_SESSION, subjectUrl(M.INVOICE), {
      open: () => M.invoiceDetail({ seller: ME }),
      billing: invoicePage({ seller: ME, billed: { ...BILLED, opening: true }, payments }),
    });
    expect(await screen.findAllByRole("rowheader", { name: "Before the import" })).toHaveLength(1);
    expect(screen.getByRole("rowheader", { name: /20.*2026/ })).toBeVisible();
  });

  it("returns from a deposit to the invoice, with what was typed there", async () => {
    const transport = renderPage(READY_SESSION, formUrl("marketplace.invoiced", M.ORDER), {
      drafts: (): unknown =>
        requestsOf(transport, "save-draft")
          .slice(-1)
          .map((saved) => ({ ...saved, id: "d1" })),
      "billing-draft": draft,
      "bank-accounts": () => [],
      open: () => M.orderDetail(),
      billing: () => ({ order: { currency: "EUR", deposit_received: 0, deposit_used: 0 }, invoices: [], bank: null }),
      "receipt-draft": receiptDraft,
      "receipt-review": () => review({}),
    });
    await userEvent.type(await screen.findByTestId("field-number"), "7");
    await userEvent.click(screen.getByTestId("record-deposit"));
    await userEvent.click(await screen.findByTestId("save"));
    expect(await screen.findByTestId("field-number")).toHaveValue("INV-17");
  });

  it("signs a keyless customer's payment in one step, less the bank's charges", async () => {
    const user = userEvent.setup();
    const sides = { seller: ME, buyer: { partner: `partner:${ME}:K1` } };
    const transport = renderPage(READY_SESSION, formUrl("marketplace.payment-confirmed", M.INVOICE), {
      open: () => M.invoiceDetail(sides),
      billing: invoicePage(sides),
      "receipt-draft": receiptDraft,
      "receipt-review": () => review({}),
    });
    await user.type(await screen.findByTestId("field-charges"), "25");
    await waitFor(() => expect(screen.getByTestId("field-amount")).toHaveValue("975.00"));
    await user.click(screen.getByTestId("save"));
    await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(1));
    expect(requestsOf(transport, "receipt-review")[0]?.input).toMatchObject({
      about: M.INVOICE,
      currency: "EUR",
      charges: 2_500,
    });
  });

  it("shows the review instead of signing in one step if the customer has a sanctions hit", async () => {
    const sides = { seller: ME, buyer: { partner: `partner:${ME}:K1` } };
    const values = { screened: "Lanxiu", listed: "LANXIU", list: "EU" };
    const consequences = [{ code: "consequence.sanctions-hit", values, names: {} }];
    const records = review({}).records.flatMap((record) =>
      ["a", "b"].map((text) => ({ ...record, text, consequences })),
    );
    const transport = renderPage(READY_SESSION, formUrl("marketplace.payment-confirmed", M.INVOICE), {
      open: () => M.invoiceDetail(sides),
      billing: invoicePage(sides),
      "receipt-draft": receiptDraft,
      "receipt-review": () => ({ ...review({}), records }),
    });
    await userEvent.click(await screen.findByTestId("save"));
    expect(await screen.findByTestId("review-sanctions")).toHaveTextContent("Lanxiu resembles");
    expect(requestsOf(transport, "sign")).toEqual([]);
  });

  it("pays in full in another currency with a click that shows the rate", async () => {
    const transport = renderPage(READY_SESSION, formUrl("marketplace.payment-confirmed", M.INVOICE), {
      open: () => M.invoiceDetail({ seller: ME }),
      billing: invoicePage({ seller: ME }),
      "receipt-draft": ({ input }) => ({
        ...receiptDraft({ input }),
        amount: 125_000,
        currency: "USD",
        worth: { amount: input.worth ?? 0, currency: "EUR" },
      }),
    });
    const worth = () => requestsOf(transport, "receipt-draft").at(-1)?.input.worth;
    await userEvent.click(await screen.findByText(/in full: 1 USD = 0.8000 EUR/));
    await waitFor(() => expect(worth()).toBe(100_000));
    await userEvent.clear(screen.getByTestId("field-amount"));
    await waitFor(() => expect(worth()).toBeUndefined());
  });

  it("moves a corrected payment to another invoice with one click", async () => {
    const detail = M.invoiceDetail({ seller: ME });
    const body = { invoice: M.INVOICE, whole: true, at: { time: M.INVOICE_VIEW.made, zone: "+00:00" } };
    const entry = {
      ...detail.timeline[0],
      payload: { kind: "marketplace.payment-confirmed.1", body },
    } as TimelineEntry;
    const transport = renderPage(READY_SESSION, "#/correct/abc", {
      open: () => detail,
      correction: () => ({ entry, about: detail.row, remedy: "void", problem: null }),
      billing: invoicePage({ seller: ME }),
      "receipt-draft": receiptDraft,
      "receipt-review": () => review({}),
    });
    await userEvent.click(await screen.findByTestId("pay-R2"));
    expect(await axeViolations()).toEqual([]);
    await userEvent.click(screen.getByTestId("review"));
    await screen.findByTestId("sign");
    expect(requestsOf(transport, "receipt-review")[0]).toMatchObject({
      input: { allocations: [{ subject: `invoice:${ME}:R2` }] },
      corrects: { record: "abc" },
    });
  });

  it.each([
    ["rate", "1,087", "EUR", 108_700],
    ["inverse", "125", "JPY", 800],
    ["inverse", "0", "EUR", undefined],
  ] as const)("converts 1,000 at the %s %s from %s into dollars", (field, text, currency, worth) => {
    const typed = { amount: "1000", conversion: { field, text, currency: "USD" } };
    const { input, problems } = assembleReceipt(M.INVOICE, false, typed, currency);
    expect([input.worth, problems.length]).toEqual([worth, worth ? 0 : 1]);
  });

  it("warns the buyer of an unsigned and changed account up to the review", async () => {
    const user = userEvent.setup();
    const bank: BankNotice = { account: ACCOUNT, standing: "unsigned", changed_from: "DE89370400440532013000" };
    renderPage(READY_SESSION, formUrl("marketplace.paid", M.INVOICE), {
      open: () => M.invoiceDetail(),
      billing: invoicePage({}, bank),
      "receipt-draft": (request: { input: CashReceiptInput }) => ({
        ...receiptDraft(request),
        side: "supplier",
        documents: [M.INVOICE],
      }),
      "receipt-review": () => review({}),
    });
    await user.click(await screen.findByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(await screen.findByTestId("bank-unsigned")).toHaveTextContent("6222 0000 1111 2222");
    expect(screen.getByTestId("bank-changed")).toHaveTextContent("DE89 3704 0044 0532 0130 00");
  });
});

it("lists an invoice that came by file once, although the seller's own is read too", async () => {
  const invoice = {
    id: "item",
    subject: M.ORDER,
    number: "R-1",
    due: "2026-12-03",
    currency: "EUR",
    total: 9,
    credited: 0,
    open: 9,
    shares: [],
  };
  renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({ seller: { partner: "partner:S" } }),
    "payable-book": () => ({ supplier: "partner:S", invoices: [invoice], advances: [] }),
    billing: invoicePage({}),
  });
  await screen.findByTestId("supplier-invoices");
  expect(await screen.findAllByRole("rowheader", { name: /R-1/ })).toHaveLength(1);
});
