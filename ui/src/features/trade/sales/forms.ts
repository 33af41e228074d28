// Form definitions for orders, from enquiry to goods receipt. Invoices, payments and returns are in
// `settlementForms.ts`. Those with lines share one page; their fields order the members of a shown record.

import type { Quantity } from "../../../api/generated";
import { nowInput } from "../../../shared/form/assemble";
import { AT, NUMBER, UNTIL } from "../../../shared/form/commonFields";
import { NOTE_FIELD, PRINTED_NOTE_FIELD } from "../../../shared/form/notes";
import { asStandalone, customField, type Field, type Form, type FormContext } from "../../../shared/form/spec";
import { lazyComponent } from "../../../shared/navigation/feature";
import type { Body } from "../../../shared/records/payload";
import { DELIVERY_FIELD, LINES_FIELD, PERIODS_FIELD, PRICE_LIST_KIND, PRICES_FIELD } from "./fields";
import { amountText, countedProducts, type LineQuantities, receiptField } from "./LineQuantities";
import { answerField, changeField, hasKeylessSide, initialAnswer } from "./OrderChange";
import { fieldCommitment, orderOf, partyKeyOf, pricesOf, quantityToNumber } from "./prefill";
import { settlementForms } from "./settlementForms";
import { TermsFormLayout } from "./Terms";
import { CUSTOMER_TERMS_KIND } from "./TermsFacts";

const LIST_PATH = ["orders"];
const orderRef = (from: FormContext): Body => ({ order: orderOf(from)?.subject });

const OrderFormPage = lazyComponent(async () => (await import("./entry/OrderForm")).OrderFormPage);
const CustomerTermsPage = lazyComponent(async () => (await import("./entry/CustomerTermsForm")).CustomerTermsPage);
const ReceiptFormPage = lazyComponent(async () => (await import("../purchases/ReceiptForm")).ReceiptFormPage);
const PriceListPage = lazyComponent(async () => (await import("./entry/PriceLists")).PriceListPage);

/** The order's current terms as a record body. */
function currentTerms(from: FormContext): Body {
  const view = orderOf(from);
  if (!view) return {};
  const lines = view.lines.map(({ product, ordered, share }) => ({
    product,
    quantity: ordered,
    share: share ?? undefined,
  }));
  return { lines, delivery: view.delivery, periods: view.periods ?? undefined } as unknown as Body;
}

const enquiryForm: Form = {
  kind: "marketplace.enquired",
  home: LIST_PATH,
  fields: [{ path: "seller", type: "party" }, NUMBER, LINES_FIELD, DELIVERY_FIELD],
  private: [NOTE_FIELD],
  Page: OrderFormPage,
};

const newQuotationForm: Form = {
  kind: "marketplace.quotation-issued",
  home: LIST_PATH,
  fields: [{ path: "buyer", type: "who" }, NUMBER, LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD, UNTIL],
  private: [PRICES_FIELD, PRINTED_NOTE_FIELD],
  Page: OrderFormPage,
};

const quotationForm: Form = {
  kind: "marketplace.quoted",
  home: LIST_PATH,
  fields: [LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD, UNTIL],
  private: [PRICES_FIELD, NOTE_FIELD],
  Page: OrderFormPage,
};

/** An order on a quotation takes all terms from the seller, so those fields are hidden. */
const isQuoted = (from: FormContext): boolean => orderOf(from)?.stage === "quoted";
const hiddenIfQuoted = (field: Field): Field => ({ ...field, when: (from) => !isQuoted(from) });

const orderForm: Form = {
  kind: "marketplace.ordered",
  home: LIST_PATH,
  fields: [
    ...[{ path: "seller", type: "party" } satisfies Field, NUMBER, LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD].map(
      hiddenIfQuoted,
    ),
    { path: "until", type: "time", optional: true, endOfDay: true },
  ],
  private: [hiddenIfQuoted(PRICES_FIELD), NOTE_FIELD],
  Page: OrderFormPage,
  fixed(from) {
    const view = orderOf(from);
    if (!view || !isQuoted(from)) return {};
    const quotation = view.offer ?? undefined;
    // A quotation that no enquiry preceded belongs to the seller.
    const theirs = view.owner !== from.me && orderRef(from);
    return { ...currentTerms(from), number: view.number, seller: partyKeyOf(view.seller), quotation, ...theirs };
  },
  startsWithReview: (from) => isQuoted(from) && pricesOf(from.detail, orderOf(from)) !== undefined,
  Layout: (props) => (isQuoted(props.from) ? TermsFormLayout(props) : props.children),
};

const acceptForm: Form = {
  kind: "marketplace.accepted",
  home: LIST_PATH,
  fields: [],
  fixed: (from) => ({
    ...orderRef(from),
    offer: orderOf(from)?.offer ?? undefined,
    prices: fieldCommitment(from, orderOf(from)?.prices, "prices"),
  }),
  Layout: TermsFormLayout,
};

const declineForm: Form = {
  kind: "marketplace.declined",
  home: LIST_PATH,
  fields: [],
  private: [NOTE_FIELD],
  fixed: orderRef,
};

const enterOrderForm: Form = {
  kind: "marketplace.order-entered",
  home: LIST_PATH,
  fields: [
    { path: "buyer", type: "who" },
    { path: "seller", type: "who" },
    NUMBER,
    LINES_FIELD,
    DELIVERY_FIELD,
    PERIODS_FIELD,
  ],
  private: [PRICES_FIELD, PRINTED_NOTE_FIELD],
  Page: OrderFormPage,
  step: (from) => (isQuoted(from) ? "marketplace.order-entered.quoted" : undefined),
};

const confirmOrderForm: Form = {
  kind: "marketplace.confirmed",
  home: LIST_PATH,
  fields: [],
  fixed(from) {
    const view = orderOf(from);
    const sides = view ? [view.buyer, view.seller] : [];
    const record = from.detail?.timeline.find(
      (entry) => entry.payload.kind === "marketplace.order-entered.1" && !entry.voided_by,
    );
    return {
      ...orderRef(from),
      record: record?.id,
      partner: sides.flatMap((who) => ("partner" in who ? [who.partner] : []))[0],
    };
  },
  Layout: TermsFormLayout,
};

const offerChangeForm: Form = {
  kind: "marketplace.change-offered",
  home: LIST_PATH,
  fields: [customField("change", changeField)],
  private: [NOTE_FIELD],
  Page: OrderFormPage,
  fixed: orderRef,
};

const answerChangeForm: Form = {
  kind: "marketplace.change-answered",
  home: LIST_PATH,
  fields: [{ path: "agreed", type: "custom", custom: answerField, optional: true }],
  start(from) {
    const view = orderOf(from);
    return { agreed: view ? initialAnswer(view, from.me) : undefined };
  },
  fixed: (from) => ({ ...orderRef(from), offer: orderOf(from)?.change?.record }),
  startsWithReview: (from) => hasKeylessSide(orderOf(from)),
};

/** The shipment to count: the chosen one, else an arrived one, else one in transit, else the last. */
function shipmentToCount(from: FormContext) {
  const shipments = orderOf(from)?.shipments ?? [];
  const chosen = shipments.find((one) => one.subject === from.prefill?.shipment);
  const open = shipments.filter((one) => !one.counted);
  return chosen ?? open.find((one) => one.arrived) ?? open[0] ?? shipments.at(-1);
}

/** Prefills a customer's goods receipt with the shipment's contents, or with the previous count on a recount. */
function initialReceipt(from: FormContext): LineQuantities {
  const view = orderOf(from);
  const shipment = shipmentToCount(from);
  const packed = shipment?.holds.some((amount) => amount.value > 0);
  const rows = (view?.lines ?? []).map((line, n) => {
    const held: Quantity | null = (packed && shipment?.holds[n]) || null;
    const known = shipment?.counted ? line.received : held;
    const amounts = [amountText(known), shipment?.counted ? amountText(line.rejected) : ""];
    return { product: line.product, unit: line.ordered.unit, known, amounts };
  });
  return { shipment: shipment?.subject, isRecount: shipment?.counted, rows };
}

/** On a recount, the previous quantities of the products being counted. */
function previousCounts(from: FormContext, quantities: LineQuantities): Body[] | undefined {
  if (!quantities.isRecount) return undefined;
  return countedProducts(quantities).map((product) => {
    const line = orderOf(from)?.lines.find((one) => one.product === product);
    const rejected = line && quantityToNumber(line.rejected) > 0 ? line.rejected : undefined;
    return { product, received: line?.received, rejected } as unknown as Body;
  });
}

const receiptForm: Form = {
  kind: "marketplace.received",
  home: LIST_PATH,
  fields: [customField("lines", receiptField), AT],
  private: [NOTE_FIELD],
  start: (from) => ({ lines: initialReceipt(from), at: nowInput() }),
  fixed(from, values) {
    const quantities = values.lines as LineQuantities;
    return { ...orderRef(from), shipment: quantities.shipment, instead: previousCounts(from, quantities) as never };
  },
  Page: ReceiptFormPage,
};

export const forms: Form[] = [
  asStandalone(enquiryForm),
  asStandalone(newQuotationForm),
  quotationForm,
  asStandalone(orderForm),
  acceptForm,
  declineForm,
  asStandalone(enterOrderForm),
  confirmOrderForm,
  offerChangeForm,
  answerChangeForm,
  receiptForm,
  { kind: CUSTOMER_TERMS_KIND, home: ["parties"], fields: [], Page: CustomerTermsPage },
  { kind: PRICE_LIST_KIND, home: ["orders", "price-lists"], fields: [], Page: PriceListPage },
  ...settlementForms,
];
