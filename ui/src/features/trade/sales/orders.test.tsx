// Tests the order and invoice pages: pending actions, prefilled forms, and acceptance of confidential prices.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Call, Detail, OrderView } from "../../../api/generated";
import { utcOffset } from "../../../shared/time/zones";
import { findAction } from "../../../test/actions";
import type { MockTransport } from "../../../test/mock-core";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import * as M from "./fixtures";

const allowedActions = (...kinds: string[]) => kinds.map((kind) => ({ kind, refused: null }));
const subjectUrl = (subject: string) => `#/subject/${encodeURIComponent(subject)}`;
const formUrl = (kind: string, about = M.ORDER) => `#/form/marketplace.${kind}?about=${encodeURIComponent(about)}`;
const SALE = { seller: { party: ME }, buyer: { partner: `partner:${ME}:B` } };
const withDetail = (detail: Detail) => ({ open: () => detail });

/** Opens the review and returns the public body and the private fields to be signed. */
async function reviewForm(transport: MockTransport) {
  const user = userEvent.setup();
  await user.click(await screen.findByTestId("review"));
  return reviewed(transport);
}

/** Waits for the review and returns what it was asked to show. */
async function reviewed(transport: MockTransport) {
  await screen.findByTestId("review-screen");
  const [request] = requestsOf(transport, "review") as [Extract<Call, { call: "review" }>];
  return { body: request.payloads[0]?.body, own: request.private?.[0] };
}

describe("order page", () => {
  it("links to the undelivered shipments of a cancelled order", async () => {
    const detail = M.orderDetail({ stage: "cancelled" });
    const names = { ...detail.names, [M.SECOND]: M.namedRow(M.SECOND, "shipment", "To Duisburg", "packed") };
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail({ ...detail, names }));
    const banner = await screen.findByTestId("leftover-shipments");
    expect(banner).toHaveTextContent("cancelled, but its goods are still packed");
    expect(within(banner).getByRole("link")).toHaveAttribute("href", subjectUrl(M.SECOND));
  });

  it("shows pending actions and highlights ours", async () => {
    const owed = [
      { kind: "marketplace.payment-confirmed", by: { party: M.SELLER }, to: { party: ME }, until: null },
      { kind: "marketplace.received", by: { party: ME }, to: { party: M.SELLER }, until: null },
    ];
    const actions = allowedActions("marketplace.change-offered", "marketplace.received");
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail({}, { owed, actions })));
    const turn = await screen.findByTestId("turn");
    expect(turn.children[0]).toHaveTextContent("Action required: Record goods receipt");
    expect(turn.children[1]).toHaveTextContent("Waiting for Rhine Home: Confirm payment received");
    expect(await screen.findByTestId("action-marketplace.received")).toHaveAttribute("data-variant", "filled");
    expect(await axeViolations()).toEqual([]);
  });

  it.each([
    ["Decline", ME],
    ["Withdraw", M.SELLER],
  ])("offers to %s depending on whose answer is pending", async (label, by) => {
    const owed = [{ kind: "marketplace.accepted", by: { party: by }, to: { party: ME }, until: null }];
    const actions = allowedActions("marketplace.declined");
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail({ stage: "ordered" }, { owed, actions })));
    expect(await screen.findByTestId("action-marketplace.declined")).toHaveTextContent(label);
  });

  it("totals ordered, in-transit and received quantities and prices", async () => {
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail()));
    const lines = within(await screen.findByTestId("order-lines"));
    const cells = (name: string) => {
      const row = lines.getByRole("row", { name: new RegExp(name) });
      return within(row)
        .getAllByRole("cell")
        .map((cell) => cell.textContent);
    };
    expect(lines.getAllByRole("columnheader").map((cell) => cell.textContent)).toEqual([
      "Goods",
      "Ordered",
      "Packed or in transit",
      "Received",
      "Rejected",
      "Unit price",
      "Line total",
    ]);
    expect(cells("Duvet cover")).toEqual(["20 pcs", "10 pcs", "10 pcs", "1 pc", "100.00", "EUR\u00a02,000.00"]);
    expect(cells("Bath towel")).toEqual(["100 pcs", "96 pcs", "–", "–", "5.00", "EUR\u00a0500.00"]);
    expect(lines.getByRole("row", { name: /Total/ })).toHaveTextContent("EUR 2,580.00");
  });

  it.each([
    ["at-place", "OrderedDeliveredReceived"],
    ["under-way", "OrderedPacked or in transitReceived"],
  ])("shows goods for a buyer without a key that are %s", async (status, columns) => {
    const detail = M.orderDetail();
    Object.assign(detail, { names: { ...detail.names, [M.SECOND]: { ...detail.names[M.SECOND], status } } });
    Object.assign(detail, { view: { ...detail.view, buyer: { partner: "partner:C-1" } } });
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(detail));
    expect(await screen.findByTestId("order-lines")).toHaveTextContent(columns);
    expect(screen.getByTestId("sent-S-2")).toHaveTextContent("Counts as delivered in");
  });

  it("offers shipping again, and expects nothing, when the cargo is lost", async () => {
    const { lines, shipments } = M.orderDetail().view as OrderView;
    const open = lines.slice(0, 1).map((line) => ({ ...line, received: { ...line.received, value: 0 } }));
    const lost = { ...shipments[0], counted: false, arrived: null, holds: open.map((line) => line.ordered) };
    const sold = { buyer: { party: M.SELLER }, seller: { party: ME }, invoices: [], lines: open, shipments: [lost] };
    const actions = allowedActions("logistics.shipment-planned", "marketplace.invoiced", "marketplace.received");
    const detail = M.orderDetail(sold as Partial<OrderView>, { actions });
    const working = { code: "lost", label: "containers.status.lost" };
    Object.assign(detail, {
      names: {
        ...detail.names,
        [lost.subject ?? ""]: { ...detail.row, expected: READY_SESSION.time, transport: { working } },
      },
    });
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(detail));
    await waitFor(() =>
      expect(screen.getByTestId("action-logistics.shipment-planned")).toHaveAttribute("data-variant", "filled"),
    );
    expect(screen.getByTestId("order-lines")).toHaveTextContent("Lost");
    expect(screen.getByTestId("order-shipments")).not.toHaveTextContent(/Expected|Record goods receipt/);
  });

  it("offers invoicing instead of shipping once all is packed", async () => {
    const lines = (M.orderDetail().view as OrderView).lines.slice(0, 1);
    const sold = { buyer: { party: M.SELLER }, seller: { party: ME }, invoices: [], lines };
    const actions = allowedActions("logistics.shipment-planned", "marketplace.invoiced");
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail(sold, { actions })));
    expect(await screen.findByTestId("action-marketplace.invoiced")).toHaveAttribute("data-variant", "filled");
    expect(screen.queryByTestId("action-logistics.shipment-planned")).toBeNull();
    fireEvent.click(screen.getByTestId("unfold-order-returns"));
    fireEvent.click(screen.getByTestId("book-return"));
    expect(screen.getByRole("link", { name: /Count stock/ }).getAttribute("href")).toContain("supply-chain.adjusted");
  });

  it("shows what came back, and leads to its credit note", async () => {
    const detail = M.orderDetail({ buyer: { partner: "partner:C-1" }, seller: { party: ME } });
    const quantities = [M.pieces(2), M.pieces(0)];
    const back = { subject: M.SECOND, number: "R-1", record: M.recordId(9), day: "2026-12-01", quantities };
    const returns = {
      quantities,
      shipments: [back],
      to_credit: (detail.view as OrderView).invoices.map((one) => one.subject),
    };
    const billing = () => ({ order: null, invoices: [], bank: null, returns });
    renderPage(READY_SESSION, subjectUrl(M.ORDER), { ...withDetail(detail), billing });
    expect(await screen.findByTestId("returned-R-1")).toHaveTextContent(/2 pcs Duvet cover.*Void return/);
    expect(screen.getByTestId("order-lines")).toHaveTextContent("Returned");
    fireEvent.click(await screen.findByTestId("next-credit"));
    expect(window.location.hash).toContain("marketplace.credited");
  });

  it("shows no button before it knows them all, and none to ship a purchase", async () => {
    let answer = () => {};
    const loaded = new Promise((resolve) => {
      answer = () => resolve({ order: null, invoices: [], bank: null });
    });
    const detail = M.orderDetail({ returns: [] }, { actions: allowedActions("logistics.shipment-planned") });
    renderPage(READY_SESSION, subjectUrl(M.ORDER), { ...withDetail(detail), billing: () => loaded });
    await screen.findByTestId("order-lines");
    expect(screen.queryByTestId("export")).toBeNull();
    answer();
    expect(await screen.findByTestId("action-logistics.shipment-planned")).toHaveTextContent("Enter incoming shipment");
  });

  it("books the returned quantity of a lot, but no number that reads in two ways", async () => {
    const goods = { subject: "lot:L-1", quantity: M.pieces(10), received_in: M.FIRST };
    const transport = renderPage(READY_SESSION, `#/orders/return?order=${encodeURIComponent(M.ORDER)}`, {
      ...withDetail(M.orderDetail()),
      "returnable-lots": () => [{ product: M.COVER, number: "L-1", goods }],
      "return-review": () => new Promise(() => undefined),
    });
    const input = await screen.findByLabelText(/Lot L-1/);
    fireEvent.change(input, { target: { value: "1,000" } });
    expect(screen.getByTestId("review")).toBeDisabled();
    fireEvent.change(input, { target: { value: "2" } });
    fireEvent.click(screen.getByTestId("review"));
    const expected = [{ goods: [{ ...goods, quantity: M.pieces(2) }] }];
    await waitFor(() => expect(requestsOf(transport, "return-review")).toMatchObject(expected));
  });

  it("compares a proposed change with the current order", async () => {
    const lines = [{ product: M.COVER, quantity: M.pieces(30) }];
    const change = { record: M.recordId(9), by: M.SELLER, change: { lines } };
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail({ change })));
    const compared = within(await screen.findByTestId("change-compared"));
    expect(compared.getByRole("row", { name: /Duvet cover/ })).toHaveTextContent(/20 pcs · EUR.2,000.00\s*30 pcs/);
    expect(compared.getByRole("row", { name: /Bath towel/ })).toHaveTextContent(/100 pcs · EUR.500.00\s*none/);
    expect(compared.queryByRole("row", { name: /Total/ }), "its prices have not come").toBeNull();
    expect(screen.getByTestId("order-change")).toHaveTextContent("Rhine Home proposes a change");
  });

  it("marks a directly exchanged agreement as not final", async () => {
    const { timeline } = M.orderDetail();
    const waiting = timeline.map((entry) => ({ ...entry, height: null, witnessed: null, status: "signed" }));
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(M.orderDetail({}, { timeline: waiting })));
    expect(await screen.findByTestId("not-final")).toBeVisible();
  });

  it("generates PDFs in the chosen language", async () => {
    const user = userEvent.setup();
    const file = { name: "order-confirmation-PO-1.pdf", content: btoa("%PDF"), path: null, size: 4 };
    URL.createObjectURL = () => "blob:x";
    URL.revokeObjectURL = () => undefined;
    const transport = renderPage(READY_SESSION, subjectUrl(M.ORDER), {
      ...withDetail(M.orderDetail()),
      paper: () => file,
    });
    await findAction("papers");
    await user.click(await screen.findByTestId("paper-language-zh"));
    await user.click(screen.getByTestId("paper-order-confirmation"));
    expect(await screen.findByTestId("exported")).toHaveTextContent(file.name);
    expect(requestsOf(transport, "paper")).toEqual([
      {
        call: "paper",
        paper: "order-confirmation",
        subject: M.ORDER,
        language: "zh",
        evidence: false,
        dry_run: true,
      },
    ]);
  });
});

describe("prefilled forms:", () => {
  it("an order copies its quotation", async () => {
    const quoted = M.orderDetail({ stage: "quoted", shipments: [], invoices: [], until: M.DELIVERY.by });
    const transport = renderPage(READY_SESSION, formUrl("ordered"), withDetail(quoted));
    const { body, own } = await reviewed(transport);
    expect(body).toEqual({
      number: "PO-1",
      seller: M.SELLER,
      lines: [
        { product: M.COVER, quantity: M.pieces(20) },
        { product: M.TOWEL, quantity: M.pieces(100) },
      ],
      delivery: M.DELIVERY,
      periods: { payment: 30, withdrawal: 0 },
      quotation: M.recordId(3),
    });
    expect(own).toBeUndefined();
    await userEvent.click(screen.getByTestId("edit"));
    expect(await screen.findByTestId("order-terms")).toHaveTextContent("EUR 2,580.00");
    expect(screen.queryByTestId("field-number")).toBeNull();
    expect(screen.queryByTestId("field-prices")).toBeNull();
  });

  it("one click on Home opens the review of an order on the seller's own quotation", async () => {
    const quoted = M.orderDetail({ stage: "quoted", owner: M.SELLER, shipments: [], invoices: [] });
    const values = { kind: "marketplace.ordered" };
    const entry = { code: "answer-owed", subject: M.ORDER, row: null, draft: null, time: null, values, names: {} };
    const home = () => ({ now: [entry], waiting: [], watch: [], thread: null });
    const transport = renderPage(READY_SESSION, "#/", { ...withDetail(quoted), home });
    await userEvent.click(await screen.findByTestId("home-order"));
    expect((await reviewed(transport)).body).toMatchObject({ order: M.ORDER, quotation: M.recordId(3) });
  });

  it("a customer's goods receipt starts from the shipment's contents", async () => {
    const user = userEvent.setup();
    const transport = renderPage(
      READY_SESSION,
      subjectUrl(M.ORDER),
      withDetail(M.orderDetail(SALE, { actions: allowedActions("marketplace.received") })),
    );
    await user.click(within(await screen.findByTestId("sent-S-2")).getByTestId("count"));
    const towels = await screen.findByTestId("field-lines.1.received");
    expect(towels).toHaveValue("96");
    await user.type(screen.getByTestId("field-lines.1.rejected"), "6");
    const { body } = await reviewForm(transport);
    expect(body).toMatchObject({
      shipment: M.SECOND,
      lines: [
        { product: M.COVER, received: M.pieces(10) },
        { product: M.TOWEL, received: M.pieces(96), rejected: M.pieces(6) },
      ],
    });
    expect(body).not.toHaveProperty("instead");
  });

  it("a prepared goods receipt also shows the shipment's contents", async () => {
    const prefill = { shipment: M.SECOND, lines: [{ product: M.TOWEL, received: M.pieces(90) }] };
    const transport = renderPage(
      READY_SESSION,
      `${formUrl("received")}&said=${encodeURIComponent(JSON.stringify(prefill))}`,
      withDetail(M.orderDetail(SALE)),
    );
    expect(await screen.findByTestId("field-lines.1.received")).toHaveValue("90");
    expect(screen.getByTestId("field-lines")).toHaveTextContent("96 pcs");
    expect((await reviewForm(transport)).body).toMatchObject(prefill);
  });

  it("a corrected receipt references the previous count", async () => {
    const user = userEvent.setup();
    const transport = renderPage(
      READY_SESSION,
      subjectUrl(M.ORDER),
      withDetail(M.orderDetail(SALE, { actions: allowedActions("marketplace.received") })),
    );
    await user.click(within(await screen.findByTestId("sent-S-1")).getByTestId("count"));
    const covers = await screen.findByTestId("field-lines.0.received");
    await user.clear(covers);
    await user.type(covers, "9");
    const { body } = await reviewForm(transport);
    expect(body).toMatchObject({
      shipment: M.FIRST,
      lines: [{ product: M.COVER, received: M.pieces(9), rejected: M.pieces(1) }],
      instead: [{ product: M.COVER, received: M.pieces(10), rejected: M.pieces(1) }],
    });
  });

  it("a refund is the chosen share of the goods' price", async () => {
    const lines = [{ product: M.TOWEL, quantity: M.pieces(10) }];
    const back = {
      record: M.recordId(9),
      asked: M.DELIVERY.by,
      reason: "defect",
      lines,
      standing: "asked",
      refund: null,
    };
    const returns = [back] as OrderView["returns"];
    renderPage(
      READY_SESSION,
      formUrl("return-closed"),
      withDetail(M.orderDetail({ buyer: { party: M.SELLER }, seller: { party: ME }, returns, invoices: [] })),
    );
    expect(await screen.findByTestId("field-amount")).toHaveValue("50.00");
    fireEvent.change(screen.getByTestId("field-refund"), { target: { value: "40" } });
    expect(screen.getByTestId("field-amount")).toHaveValue("20.00");
  });

  it("the return of unpaid goods proposes no money", async () => {
    const lines = [{ product: M.TOWEL, quantity: M.pieces(10) }];
    const back = { record: M.recordId(9), asked: M.DELIVERY.by, lines, refund: null, shipment: null };
    const returns: OrderView["returns"] = [{ ...back, reason: "defect", standing: "agreed" }];
    const invoices = [M.invoiceDetail({ payments: [] }).view].filter((view) => view.type === "invoice");
    const detail = M.orderDetail({ buyer: { party: M.SELLER }, seller: { party: ME }, returns, invoices });
    renderPage(READY_SESSION, formUrl("return-closed"), withDetail(detail));
    expect(await screen.findByTestId("field-amount")).toHaveValue("");
  });

  it("a refunded return leads to a count and a credit note", async () => {
    const lines = [{ product: M.TOWEL, quantity: M.pieces(10) }];
    const back = { record: M.recordId(9), asked: M.DELIVERY.by, lines, refund: 10_000, shipment: null };
    const returns: OrderView["returns"] = [{ ...back, reason: "defect", standing: "refunded" }];
    const invoices = [M.invoiceDetail().view].filter((view) => view.type === "invoice");
    const detail = M.orderDetail({ buyer: { party: M.SELLER }, seller: { party: ME }, returns, invoices });
    renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail(detail));
    expect(await screen.findByRole("link", { name: /Count stock/ })).toHaveAttribute(
      "href",
      expect.stringContaining(encodeURIComponent(M.TOWEL)),
    );
    expect(screen.getByRole("link", { name: /Issue credit note/ })).toHaveAttribute(
      "href",
      formUrl("credited", M.INVOICE),
    );
  });

  it("a shipment takes parties, place and date from its order", async () => {
    const transport = renderPage(
      READY_SESSION,
      `#/form/logistics.shipment-planned?about=${encodeURIComponent(M.ORDER)}`,
      withDetail(M.orderDetail()),
    );
    const user = userEvent.setup();
    await user.type(await screen.findByTestId("field-number"), "S-3");
    await user.type(screen.getByTestId("field-legs.0.place"), "Changchun");
    await user.click(screen.getByTestId("field-legs.1.mode"));
    await user.click(await screen.findByText("Rail"));
    const { body } = await reviewForm(transport);
    expect(body).toMatchObject({
      orders: [M.ORDER],
      consignor: { party: M.SELLER },
      consignee: { party: ME },
      due: M.DELIVERY.by,
      legs: [{ to: M.DELIVERY.place }],
    });
  });
});

describe("accepting an order:", () => {
  const sold = { buyer: { party: M.SELLER }, seller: { party: ME }, owner: M.SELLER };
  const ordered = (timeline?: Detail["timeline"]) =>
    M.orderDetail({ ...sold, stage: "ordered", shipments: [], invoices: [] }, timeline && { timeline });

  it("the acceptance repeats the price commitment", async () => {
    const transport = renderPage(READY_SESSION, formUrl("accepted"), withDetail(ordered()));
    expect(await screen.findByTestId("order-terms")).toHaveTextContent("Duvet cover");
    expect((await reviewForm(transport)).body).toEqual({
      order: M.ORDER,
      offer: M.recordId(3),
      prices: M.recordId(0xfe),
    });
  });

  it("the delivery deadline is shown in the reader's zone", async () => {
    const { by } = M.DELIVERY;
    const delivers = { code: "consequence.order-delivers", values: { by }, names: { place: { en: "Duisburg" } } };
    const record = { text: "", subjects: [], documents: [], consequences: [delivers] };
    const transport = renderPage(READY_SESSION, formUrl("accepted"), {
      ...withDetail(ordered()),
      review: ({ payloads }) => ({
        review: "r1",
        records: payloads.map((payload) => ({ ...record, payload })),
        fingerprint: "1732",
        problems: [],
      }),
    });
    await reviewForm(transport);
    const consequences = screen.getByTestId("consequences");
    expect(consequences).toHaveTextContent(`(${utcOffset(new Date(by))})`);
    expect(consequences).not.toHaveTextContent(by);
  });

  it("undisclosed prices are flagged and still referenced", async () => {
    const closed = ordered().timeline.map((entry) => ({ ...entry, private: undefined, private_closed: ["prices"] }));
    const transport = renderPage(READY_SESSION, formUrl("accepted"), withDetail(ordered(closed)));
    expect(await screen.findByTestId("prices-closed")).toHaveTextContent("Rhine Home");
    expect((await reviewForm(transport)).body).toEqual({
      order: M.ORDER,
      offer: M.recordId(3),
      prices: M.recordId(0xfe),
    });
  });
});

describe("answering a change", () => {
  const change = { record: M.recordId(9), by: M.SELLER, change: { cancel: {} } } as const;

  it("requires a choice and repeats the agreed change", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, formUrl("change-answered"), withDetail(M.orderDetail({ change })));
    await user.click(await screen.findByTestId("review"));
    expect(requestsOf(transport, "review")).toHaveLength(0);
    await user.click(screen.getByTestId("agree"));
    expect((await reviewForm(transport)).body).toEqual({
      order: M.ORDER,
      offer: M.recordId(9),
      agreed: { cancel: {} },
    });
  });

  it("agrees to our own proposal for a partner without a key", async () => {
    const order = { change: { ...change, by: ME }, seller: { partner: `partner:${ME}:P-1` } };
    const transport = renderPage(READY_SESSION, formUrl("change-answered"), withDetail(M.orderDetail(order)));
    expect((await reviewed(transport)).body).toEqual({ order: M.ORDER, offer: M.recordId(9), agreed: { cancel: {} } });
  });

  it("withdraws our own proposal", async () => {
    const transport = renderPage(
      READY_SESSION,
      formUrl("change-answered"),
      withDetail(M.orderDetail({ change: { ...change, by: ME } })),
    );
    expect(await screen.findByText(/You withdraw your proposal/)).toBeVisible();
    expect((await reviewForm(transport)).body).toEqual({ order: M.ORDER, offer: M.recordId(9) });
  });
});

describe("invoice page", () => {
  it("answers with the commitment of the displayed amount", async () => {
    const user = userEvent.setup();
    const transport = renderPage(
      READY_SESSION,
      formUrl("invoice-answered", M.INVOICE),
      withDetail(M.invoiceDetail({ standing: "open", owed: null })),
    );
    expect(await screen.findByTestId("invoice-asked")).toHaveTextContent("EUR 1,000.00");
    await user.click(await screen.findByTestId("field-owed"));
    await user.click(await screen.findByRole("option", { name: "Yes, we accept it" }));
    expect((await reviewForm(transport)).body).toEqual({ invoice: M.INVOICE, owed: true, amount: M.recordId(0xfe) });
  });

  it("shows the amount, the balance and the lender to pay", async () => {
    const lender = "did:key:z6MkleLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLeLe";
    const paid = { record: M.recordId(7), paid: { time: "2026-11-20T02:00:00.000Z", zone: "+08:00" }, came: null };
    const payment = M.timelineEntry(
      M.recordId(7),
      "marketplace.paid",
      { invoice: M.INVOICE },
      {
        private: { amount: { amount: 40_000, currency: "EUR" } },
      },
    );
    const detail = M.invoiceDetail({ lender, payments: [paid] });
    const transfer = { day: "2026-11-20", charges: 0, reference: "" };
    const payments = [{ record: paid.record, amount: 40_000, transfer, confirmed: false }];
    const balance = { currency: "EUR", open: 100_000, reported: 40_000, written_off: 0 };
    const sheet = { balance, buyer: { party: ME }, payments, credit_notes: [] };
    const names = { ...detail.names, [lender]: M.namedRow(`party:${lender}:self`, "party", "Harbour Bank") };
    renderPage(READY_SESSION, subjectUrl(M.INVOICE), {
      ...withDetail({ ...detail, names, timeline: [...detail.timeline, payment] }),
      billing: () => ({ invoices: [sheet] }),
    });
    const amount = await screen.findByTestId("invoice-open");
    await waitFor(() => expect(amount).toHaveTextContent(/Outstanding.*1,000.00.*400.00 reported as paid/));
    expect(screen.getByTestId("pledged")).toHaveTextContent("pay Harbour Bank, not the seller");
    expect(screen.getByTestId("pledged")).toHaveTextContent("Ask the lender for its account");
    expect(within(screen.getByTestId("pledged")).queryByRole("link")).toBeNull();
    await waitFor(() => expect(screen.getByTestId("payments")).toHaveTextContent("Not confirmed yet"));
    expect(await axeViolations()).toEqual([]);
  });
});

describe("lists", () => {
  it.each(["orders", "invoices"] as const)("of %s share a tab bar with the contracts", async (tab) => {
    const row = tab === "orders" ? M.orderDetail().row : M.invoiceDetail().row;
    const transport = renderPage(READY_SESSION, tab === "orders" ? "#/orders" : "#/orders/invoices", {
      list: () => ({ rows: [row], total: 1, chips: { all: 1 } }),
    });
    expect(await screen.findByTestId(`row-${row.subject}`)).toBeVisible();
    expect(requestsOf(transport, "list")[0]?.table).toBe(tab);
    for (const name of ["orders", "contracts", "invoices"]) expect(screen.getByTestId(`tab-${name}`)).toBeVisible();
    expect(await axeViolations()).toEqual([]);
  });
});

it("names an order's delivery date once, and any other deadline beside its step", async () => {
  const detail = M.orderDetail();
  const owed = [
    { by: { party: ME }, kind: "logistics.shipment-planned", until: (detail.view as OrderView).by },
    { by: { party: ME }, kind: "marketplace.accepted", until: "2026-03-02T10:00:00.000Z" },
  ].map((one) => ({ ...one, to: SALE.buyer }));
  renderPage(READY_SESSION, subjectUrl(M.ORDER), withDetail({ ...detail, owed }));
  expect(await screen.findByTestId("turn-logistics.shipment-planned")).not.toHaveTextContent("· by");
  expect(screen.getByTestId("turn-marketplace.accepted")).toHaveTextContent("· by");
});
