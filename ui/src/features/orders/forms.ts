// Form definitions for orders, from enquiry to goods receipt. Invoices, payments and returns are in
// `settlementForms.ts`.

import type { Change, Prices, Quantity } from "../../api/generated";
import { assemblePrivate, dateInputInDays, nowInput } from "../../shared/form/assemble";
import { AT, NUMBER, UNTIL } from "../../shared/form/commonFields";
import { toFormValues } from "../../shared/form/fill";
import { NOTE_FIELD, PRINTED_NOTE_FIELD } from "../../shared/form/notes";
import {
  asStandalone,
  customField,
  type Field,
  type Form,
  type FormContext,
  type FormValues,
} from "../../shared/form/spec";
import { isProportional, withValueShares } from "../../shared/orderValue";
import type { Body } from "../../shared/payload";
import { viewOf } from "../../shared/payload";
import { DELIVERY_FIELD, LINES_FIELD, PERIODS_FIELD, PRICES_FIELD } from "./fields";
import { amountText, countedProducts, type LineQuantities, receiptField } from "./LineQuantities";
import { answerField, changeField, initialAnswer, initialChange } from "./OrderChange";
import { fieldCommitment, generateNumber, orderOf, partyKeyOf, pricesOf, quantityToNumber } from "./prefill";
import { settlementForms } from "./settlementForms";
import { TermsFormLayout } from "./Terms";

const LIST_PATH = ["orders"];
const orderRef = (from: FormContext): Body => ({ order: orderOf(from)?.subject });

/** The listing from whose page the form was opened, if any. */
const listingOf = (from: FormContext) => viewOf(from.detail, "listing");

/** The days ahead that an enquiry proposes for delivery: production and rail freight from China. */
const USUAL_LEAD_DAYS = 60;
const QUOTATION_VALID_DAYS = 14;

/** The other firm from whose page the form was opened, if any. */
function otherPartyOf(from: FormContext): string | undefined {
  const party = from.detail?.view.type === "party" ? (from.detail.view.party ?? undefined) : undefined;
  return party === from.me ? undefined : party;
}

/** Initial values of a new order, taken from the listing or party being viewed. */
function newOrderValues(from: FormContext): FormValues {
  const listing = listingOf(from);
  return {
    number: generateNumber("PO"),
    seller: listing?.seller ?? otherPartyOf(from),
    lines: [{ product: listing?.product, quantity: { text: "", unit: listing?.unit ?? "H87" } }],
    periods: { payment: "30", withdrawal: "0" },
  };
}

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
  // An enquiry binds nobody, and the quotation has the last word on its terms.
  routine: true,
  creates: "order",
  step: () => "marketplace.enquired",
  start: (from) => ({ ...newOrderValues(from), delivery: { incoterm: "DAP", by: dateInputInDays(USUAL_LEAD_DAYS) } }),
};

/** The order's current terms and prices as form values. */
function currentValues(from: FormContext): FormValues {
  const terms = currentTerms(from);
  const prices = pricesOf(from.detail, orderOf(from)) as unknown as Body | undefined;
  return {
    periods: { payment: "30", withdrawal: "0" },
    ...toFormValues([LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD], terms),
    ...(prices && toFormValues([PRICES_FIELD], { prices } as Body, terms)),
  };
}

const newQuotationForm: Form = {
  kind: "marketplace.quotation-issued",
  home: LIST_PATH,
  fields: [{ path: "buyer", type: "who" }, NUMBER, LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD, UNTIL],
  private: [PRICES_FIELD, PRINTED_NOTE_FIELD],
  start(from) {
    const { lines, periods } = newOrderValues(from);
    const buyer = viewOf(from.detail, "partner")?.subject ?? otherPartyOf(from);
    return { buyer, number: generateNumber("QT"), lines, periods, until: dateInputInDays(QUOTATION_VALID_DAYS) };
  },
};

const quotationForm: Form = {
  kind: "marketplace.quoted",
  home: LIST_PATH,
  fields: [LINES_FIELD, DELIVERY_FIELD, PERIODS_FIELD, UNTIL],
  private: [PRICES_FIELD, NOTE_FIELD],
  start: (from) => ({ ...currentValues(from), until: dateInputInDays(QUOTATION_VALID_DAYS) }),
  fixed: orderRef,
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
  start: (from) => (isQuoted(from) ? {} : newOrderValues(from)),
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
    hiddenIfQuoted({ path: "buyer", type: "who" }),
    hiddenIfQuoted({ path: "seller", type: "who" }),
    hiddenIfQuoted(NUMBER),
    LINES_FIELD,
    DELIVERY_FIELD,
    PERIODS_FIELD,
  ],
  private: [{ ...PRICES_FIELD, optional: true }, PRINTED_NOTE_FIELD],
  start(from) {
    if (isQuoted(from)) return currentValues(from);
    const partner = viewOf(from.detail, "partner")?.subject;
    return { ...newOrderValues(from), number: generateNumber("SO"), buyer: partner, seller: from.me };
  },
  // A generated number follows the side that we take: sales order or purchase order.
  deriveValues(from, before, next) {
    const buys = next.buyer === from.me;
    if (buys === (before.buyer === from.me) || typeof next.number !== "string") return next;
    return { ...next, number: next.number.replace(/^[SP]O(?=-\d{6}-\d{4}$)/, buys ? "PO" : "SO") };
  },
  fixed(from) {
    const view = orderOf(from);
    if (!view || !isQuoted(from)) return {};
    return { number: view.number, buyer: view.buyer, seller: view.seller, quotation: view.offer } as unknown as Body;
  },
  step: (from) => (isQuoted(from) ? "marketplace.order-entered.quoted" : undefined),
};

const confirmOrderForm: Form = {
  kind: "marketplace.confirmed",
  home: LIST_PATH,
  fields: [],
  fixed(from) {
    const view = orderOf(from);
    const sides = view ? [view.buyer, view.seller] : [];
    const record = from.detail?.timeline.find((entry) => entry.payload.kind === "marketplace.order-entered.1");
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
  private: [{ ...PRICES_FIELD, priced: (body) => (body.change as Body | undefined)?.lines }, NOTE_FIELD],
  relatedSubject: (detail) => orderOf({ detail })?.contract,
  start(from) {
    const view = orderOf(from);
    const prices = pricesOf(from.detail, view) as unknown as Body | undefined;
    if (!view) return {};
    const contract = from.related?.view;
    const weighs = contract?.type === "contract" && contract.clauses.some(({ clause }) => isProportional(clause));
    return {
      change: initialChange(view),
      weighs,
      ...(prices && toFormValues([PRICES_FIELD], { prices } as Body, currentTerms(from))),
    };
  },
  // If the contract calculates by the value of goods, the new lines must carry their share of it.
  fixed(from, values) {
    const next = changeField.parse(values.change, "change").value as unknown as Change | undefined;
    if (!values.weighs || !next || !("lines" in next)) return orderRef(from);
    const prices = assemblePrivate([PRICES_FIELD], values, next as unknown as Body).body.prices as unknown as Prices;
    return { ...orderRef(from), change: { lines: withValueShares(next.lines, prices) } } as unknown as Body;
  },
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
};

/** The shipment to count: the chosen one, else an arrived one, else one in transit, else the last. */
function shipmentToCount(from: FormContext) {
  const shipments = orderOf(from)?.shipments ?? [];
  const chosen = shipments.find((one) => one.subject === from.prefill?.shipment);
  const open = shipments.filter((one) => !one.counted);
  return chosen ?? open.find((one) => one.arrived) ?? open[0] ?? shipments.at(-1);
}

/** Prefills a goods receipt with the shipment's contents, or with the previous count on a recount. */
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
};

export const forms: Form[] = [
  asStandalone(enquiryForm),
  asStandalone(newQuotationForm),
  quotationForm,
  asStandalone(orderForm),
  acceptForm,
  declineForm,
  enterOrderForm,
  confirmOrderForm,
  offerChangeForm,
  answerChangeForm,
  receiptForm,
  ...settlementForms,
];
