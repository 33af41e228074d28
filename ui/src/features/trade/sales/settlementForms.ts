// Form definitions for invoices, payments and returns.

import type { Detail, Money, OrderView, ReturnView } from "../../../api/generated";
import { awaitsSupplierAnswer } from "../../../shared/actions/actionLabel";
import { assembleBody, dateInputInDays, formatTimeInput, nowInput } from "../../../shared/form/assemble";
import { AT, NUMBER } from "../../../shared/form/commonFields";
import { NOTE_FIELD, PRINTED_NOTE_FIELD } from "../../../shared/form/notes";
import { subtractQuantity } from "../../../shared/form/numbers";
import type { Field, Form, FormContext, FormValues } from "../../../shared/form/spec";
import { customField } from "../../../shared/form/spec";
import { applyBasisPoints, toMoneyInput } from "../../../shared/format/money";
import { lazyComponent } from "../../../shared/navigation/feature";
import type { Body } from "../../../shared/records/payload";
import { viewOf } from "../../../shared/records/payload";
import { currentTime } from "../../../shared/time/clock";
import {
  DEPOSIT_KIND,
  MOVE_KIND,
  PAYMENT_KIND,
  RECEIPT_KIND,
  REFUND_KIND,
  SUPPLIER_MOVE_KIND,
  SUPPLIER_REFUND_KIND,
} from "../billing/kinds";
import { amountText, type LineQuantities, returnField } from "./LineQuantities";
import { fieldCommitment, invoiceOf, orderOf, partyKeyOf, pricesOf, proRataPrice, quantityToNumber } from "./prefill";
import { InvoiceFormLayout, ReturnFormLayout } from "./Terms";

const ORDERS_PATH = ["orders"];
const INVOICES_PATH = ["orders", "invoices"];
const AMOUNT_FIELD: Field = { path: "amount", type: "money" };
const YES_NO = { type: "yes-no", options: ["yes", "no"] } as const;
const orderRef = (from: FormContext): Body => ({ order: orderOf(from)?.subject });
const invoiceRef = (from: FormContext): Body => ({ invoice: invoiceOf(from)?.subject });
const moneyInput = (amount: Money | undefined) => (amount ? toMoneyInput(amount) : undefined);
const formatLocalDay = (iso: string) => formatTimeInput(iso, nowInput().zone).slice(0, 10);

const BillingPage = lazyComponent(async () => (await import("../billing/BillingForm")).BillingPage);
const ReceiptPage = lazyComponent(async () => (await import("../billing/ReceiptForm")).ReceiptPage);
const SupplierMoneyPage = lazyComponent(async () => (await import("../billing/SupplierMoney")).SupplierMoneyPage);
const PaymentPage = lazyComponent(async () => (await import("../billing/PaymentForm")).PaymentPage);

// The declared fields serve prefilled records, orders without prices, and lenders.
const invoiceForm: Form = {
  kind: "marketplace.invoiced",
  Page: BillingPage,
  home: INVOICES_PATH,
  fields: [NUMBER, { path: "due", type: "time", endOfDay: true }],
  private: [AMOUNT_FIELD, PRINTED_NOTE_FIELD],
  start(from) {
    const view = orderOf(from);
    return {
      due: dateInputInDays(view?.periods?.payment ?? 0),
    };
  },
  fixed(from) {
    const view = orderOf(from);
    // If omitted, the buyer defaults to the party that created the order.
    const buyerIsCreator = view && partyKeyOf(view.buyer) === view.owner;
    return { ...orderRef(from), buyer: buyerIsCreator ? undefined : (view?.buyer as unknown as Body) } as Body;
  },
};

const answerInvoiceForm: Form = {
  kind: "marketplace.invoice-answered",
  home: INVOICES_PATH,
  fields: [{ path: "owed", ...YES_NO }],
  private: [NOTE_FIELD],
  fixed: (from) => ({ ...invoiceRef(from), amount: fieldCommitment(from, invoiceOf(from)?.record, "amount") }),
  Layout: InvoiceFormLayout,
};

const paymentForm: Form = {
  kind: "marketplace.paid",
  Page: PaymentPage,
  home: INVOICES_PATH,
  fields: [AT],
  private: [AMOUNT_FIELD],
  start: () => ({ at: nowInput() }),
  fixed: invoiceRef,
  Layout: InvoiceFormLayout,
};

/** Payments that the buyer has reported and the payee has not confirmed. */
function unconfirmedPayments(detail: Detail) {
  const payments = viewOf(detail, "invoice")?.payments ?? [];
  const open = payments.filter((payment) => payment.record !== null && payment.came === null);
  return open.map((payment) => ({
    id: payment.record as string,
    kind: "marketplace.paid",
    note: payment.paid ? formatLocalDay(payment.paid.time) : "",
  }));
}

const confirmPaymentForm: Form = {
  kind: "marketplace.payment-confirmed",
  Page: PaymentPage,
  home: INVOICES_PATH,
  fields: [
    { path: "payment", type: "record", candidates: unconfirmedPayments, optional: true, folds: "never" },
    AT,
    { path: "whole", ...YES_NO },
  ],
  // A lender's balance rests on this wherever no report states what arrived.
  private: [{ ...AMOUNT_FIELD, optional: true, folds: "never" }],
  relatedSubject: (detail) => viewOf(detail, "invoice")?.pledged,
  start(from) {
    // A lender learns the invoice's currency from the request for financing.
    const invoiced = from.related?.timeline[0]?.private?.amount as Money | undefined;
    return {
      payment: from.detail ? unconfirmedPayments(from.detail)[0]?.id : undefined,
      at: nowInput(),
      amount: invoiced && { text: "", currency: invoiced.currency },
    };
  },
  fixed: invoiceRef,
  Layout: InvoiceFormLayout,
};

/** Whether the withdrawal period, in which the buyer needs no reason, is still running. */
const withinWithdrawalPeriod = (view: OrderView | null): boolean =>
  !!view?.withdrawal_until && Date.parse(view.withdrawal_until) > currentTime().getTime();

const requestReturnForm: Form = {
  kind: "marketplace.return-asked",
  home: ORDERS_PATH,
  fields: [
    { path: "reason", type: "select", options: ["withdrawal", "defect", "wrong", "description", "recall"] },
    customField("lines", returnField),
  ],
  private: [NOTE_FIELD],
  start(from) {
    const view = orderOf(from);
    // Prefill the rejected quantities; the user enters any others.
    const rows = (view?.lines ?? []).map((line) => {
      const onHand = subtractQuantity(line.received, line.returned);
      const rejected = subtractQuantity(line.rejected, line.returned);
      return { product: line.product, unit: line.ordered.unit, known: onHand, amounts: [amountText(rejected)] };
    });
    const hasRejected = rows.some((row) => row.amounts[0]);
    const lines: LineQuantities = { rows: rows.filter((row) => quantityToNumber(row.known) > 0) };
    return { reason: hasRejected ? "defect" : withinWithdrawalPeriod(view) ? "withdrawal" : undefined, lines };
  },
  fixed: orderRef,
};

const isOpenReturn = (goodsReturn: ReturnView): boolean => ["asked", "agreed"].includes(goodsReturn.standing);
const hasOpenRefund = (goodsReturn: ReturnView): boolean => ["reported", "unpaid"].includes(goodsReturn.standing);

function returnOptions(detail: Detail, predicate = isOpenReturn) {
  const returns = viewOf(detail, "order")?.returns ?? [];
  return returns.filter(predicate).map((goodsReturn) => ({
    id: goodsReturn.record,
    kind: "marketplace.return-asked",
    note: formatLocalDay(goodsReturn.asked),
  }));
}
/** The field that selects the return. It is hidden when there is exactly one. */
const returnRequestField = (predicate = isOpenReturn): Field => ({
  path: "request",
  type: "record",
  candidates: (detail) => returnOptions(detail, predicate),
  when: ({ detail }) => !detail || returnOptions(detail, predicate).length !== 1,
});
const firstReturnId = (from: FormContext, predicate = isOpenReturn) =>
  from.detail ? returnOptions(from.detail, predicate)[0]?.id : undefined;
const returnRef = (from: FormContext, values: FormValues): Body => ({
  ...orderRef(from),
  request: values.request as string | undefined,
});
/** Whether we buy and record no answer for the seller, so that we can only keep the goods after all. */
const onlyWithdraws = (from: FormContext): boolean => {
  const view = orderOf(from);
  return !!view && partyKeyOf(view.buyer) === from.me && !awaitsSupplierAnswer(view);
};

const answerReturnForm: Form = {
  kind: "marketplace.return-answered",
  home: ORDERS_PATH,
  fields: [
    returnRequestField(),
    { path: "agreed", ...YES_NO, optionPrefix: "values.may-return", when: (from) => !onlyWithdraws(from) },
  ],
  private: [NOTE_FIELD],
  start: (from) => ({ request: firstReturnId(from) }),
  fixed: (from, values) => ({ ...returnRef(from, values), ...(onlyWithdraws(from) && { agreed: false }) }),
  Layout: ReturnFormLayout,
};

const REFUND_FIELD: Field = { path: "refund", type: "share" };

/** The refund amount: the chosen share of the price of the returned goods. */
function refundAmount(from: FormContext, values: FormValues): Money | undefined {
  const view = orderOf(from);
  const goodsReturn = view?.returns.find((one) => one.record === values.request);
  const share = assembleBody([REFUND_FIELD], values).body.refund;
  const prices = pricesOf(from.detail, view);
  if (!view || !goodsReturn || !prices || typeof share !== "number") return undefined;
  // A credit note settles the return of goods that were never paid for.
  if (view.invoices.length > 0 && view.invoices.every(({ payments }) => !payments.length)) return undefined;
  const part = (line: OrderView["lines"][number]) => {
    const one = goodsReturn.lines.find((returned) => returned.product === line.product);
    return one ? quantityToNumber(one.quantity) : 0;
  };
  return applyBasisPoints({ amount: proRataPrice(view, prices, part), currency: prices.currency }, share);
}

const withRefund = (from: FormContext, values: FormValues): FormValues => ({
  ...values,
  amount: moneyInput(refundAmount(from, values)),
});

const closeReturnForm: Form = {
  kind: "marketplace.return-closed",
  home: ORDERS_PATH,
  fields: [
    returnRequestField(),
    REFUND_FIELD,
    { path: "shipment", type: "subject", from: ["shipments"], optional: true },
  ],
  private: [{ ...AMOUNT_FIELD, optional: true, folds: "never" }],
  start: (from) => withRefund(from, { request: firstReturnId(from), refund: "100" }),
  deriveValues: (from, before, next) =>
    before.request === next.request && before.refund === next.refund ? next : withRefund(from, next),
  fixed: returnRef,
  Layout: ReturnFormLayout,
};

const answerRefundForm: Form = {
  kind: "marketplace.refund-answered",
  home: ORDERS_PATH,
  fields: [returnRequestField(hasOpenRefund), { path: "came", ...YES_NO }],
  private: [NOTE_FIELD],
  start: (from) => ({ request: firstReturnId(from, hasOpenRefund) }),
  fixed: returnRef,
  Layout: ReturnFormLayout,
};

const supplierMoneyForm = (kind: string): Form => ({
  kind,
  Page: SupplierMoneyPage,
  home: ["orders", "supplier-invoices"],
  fields: [],
});

export const settlementForms: Form[] = [
  invoiceForm,
  answerInvoiceForm,
  paymentForm,
  confirmPaymentForm,
  { kind: "marketplace.credited", Page: BillingPage, home: INVOICES_PATH, fields: [NUMBER] },
  ...[RECEIPT_KIND, MOVE_KIND].map((kind) => ({ kind, Page: ReceiptPage, home: INVOICES_PATH, fields: [] })),
  ...[DEPOSIT_KIND, REFUND_KIND].map((kind) => ({ kind, Page: PaymentPage, home: ORDERS_PATH, fields: [] })),
  { ...supplierMoneyForm(PAYMENT_KIND), standalone: "everyone" },
  ...[SUPPLIER_MOVE_KIND, SUPPLIER_REFUND_KIND].map(supplierMoneyForm),
  requestReturnForm,
  answerReturnForm,
  closeReturnForm,
  answerRefundForm,
];
