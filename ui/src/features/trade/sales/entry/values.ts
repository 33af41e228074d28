// The values of the order form: where they start, and the call that they become.

import {
  type CustomerTerms,
  type Delivery,
  type Detail,
  type Line,
  type ListingView,
  type OrderInput,
  type OrderPurpose,
  type OrderTerms,
  type PartyRef,
  type Periods,
  PRICE_SCALE,
  type Prices,
  type TenderView,
  type UserError,
} from "../../../../api/generated";
import { assembleBody, dateInputInDays, toTimeInput } from "../../../../shared/form/assemble";
import { INTERNAL_NOTE, PRINTED_NOTE_FIELD } from "../../../../shared/form/notes";
import { decimalToInput } from "../../../../shared/form/numbers";
import type { PricesInput } from "../../../../shared/form/prices";
import type { Field, FormValues } from "../../../../shared/form/spec";
import { idOf, localText } from "../../../../shared/format/format";
import { toMoneyInput } from "../../../../shared/format/money";
import { type Body, viewOf } from "../../../../shared/records/payload";
import { DAY_MS } from "../../../../shared/time/day";
import { readTerms, shownPrice, statedPrice } from "../orderTerms";
import { orderOf, pricesOf, termsOf } from "../prefill";
import { type ChargeValues, parseCharges, pricingValues, withFreeGoods } from "./charges";
import { quantityCells } from "./lineDetails";
import { isBlank, type LineContext, type LineRow, parseLine, parseMoney, priceText, problem } from "./lines";
import { unitPrice } from "./listedPrices";
import { netDays, scheduleRows } from "./schedule";
import {
  ADDRESS_FIELDS,
  ConsigneeInput,
  currencyField,
  INCOTERM_FIELD,
  LANGUAGE_FIELD,
  PAYMENT_TEXT_FIELD,
  PLACE_FIELD,
  SCHEDULE_FIELD,
  textChoice,
} from "./termFields";

/** The days ahead that an enquiry proposes for delivery: production and rail freight from China. */
const USUAL_LEAD_DAYS = 60;
const QUOTATION_VALID_DAYS = 14;
const USUAL_PAYMENT_DAYS = 30;

export interface OrderValues extends FormValues, ChargeValues {
  rows: LineRow[];
  currency: string;
  buyer?: string;
  seller?: string;
  freight?: string;
  bank_account?: string;
  /** By supplier, its products for our article numbers. */
  articles?: Record<string, Record<string, string>>;
  /** The values that the user or an earlier record gave, which a customer's terms do not replace. */
  given: string[];
}

export const PURPOSES: Record<string, OrderPurpose> = {
  "marketplace.enquired": "enquiry",
  "marketplace.quotation-issued": "quotation",
  "marketplace.quoted": "quotation",
  "marketplace.ordered": "purchase",
  "marketplace.order-entered": "sale",
  "marketplace.change-offered": "change",
};

export const sideOf = (purpose: OrderPurpose) => (purpose === "enquiry" || purpose === "purchase" ? "seller" : "buyer");
export const partyRef = (id: string): PartyRef => (id.startsWith("did:") ? { party: id } : { partner: id });

/** The numbers and names of the products that a form starts with. */
export type ProductLabel = (subject: string) => { product: string; name: string };

function lineRows(lines: Line[], prices: Prices | undefined, terms: OrderTerms, label: ProductLabel): LineRow[] {
  return lines.map(({ product, quantity }, n) => {
    const details = prices ? undefined : terms.line_details?.[n];
    const counted = { ...label(product), subject: product, ...quantityCells(quantity, details) };
    if (prices?.lines[n] === undefined) return counted;
    const amount = { amount: prices.lines[n], currency: prices.currency };
    const shown = shownPrice(terms, n, quantity, amount);
    const derived = shown && shown.scale <= PRICE_SCALE ? [shown.value * 10 ** (PRICE_SCALE - shown.scale)] : [];
    // A rounded unit price would change the amount.
    const price = statedPrice({ unit_prices: derived }, 0, quantity, amount);
    if (price === undefined) return { ...counted, amount: toMoneyInput(amount).text };
    return { ...counted, price: priceText(price, prices.currency) };
  });
}

const withoutEmpty = (values: FormValues): FormValues =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));

/** Schedule and words are set together, so that neither is left from other terms. Words get no default period. */
function paymentValues({ schedule, payment_text }: OrderTerms | CustomerTerms, period: unknown): FormValues {
  const rows = schedule || payment_text ? scheduleRows(schedule ?? []) : period;
  return { schedule: rows, payment_text: rows ? (payment_text ?? "") : undefined };
}

/** The values of a record with its private fields: an order that is continued, or one that was rejected. */
export function recordValues(body: Body, hidden: Record<string, unknown>, label: ProductLabel): FormValues {
  const record = { ...body, ...(body.change as Body | undefined) } as Record<string, unknown>;
  const delivery = record.delivery as Delivery | undefined;
  const periods = record.periods as Periods | undefined;
  const prices = hidden.prices as Prices | undefined;
  const terms = readTerms(hidden.terms);
  const side = (who: unknown) => (typeof who === "object" && who ? idOf(who as PartyRef) : who);
  return withoutEmpty({
    ...terms,
    unit_prices: undefined,
    pricing: undefined,
    line_details: undefined,
    number: record.number,
    buyer: side(record.buyer),
    seller: side(record.seller),
    rows: record.lines ? lineRows(record.lines as Line[], prices, terms, label) : undefined,
    currency: prices?.currency,
    freight: prices?.freight ? toMoneyInput({ amount: prices.freight, currency: prices.currency }).text : undefined,
    incoterm: delivery?.incoterm,
    place: delivery?.place,
    by: delivery && toTimeInput(delivery.by),
    until: typeof record.until === "string" ? toTimeInput(record.until) : undefined,
    ...paymentValues(terms, periods ? netDays(periods.payment) : undefined),
    withdrawal: periods?.withdrawal ? String(periods.withdrawal) : undefined,
    partner_note: hidden.partner_note ?? hidden.note,
    internal_note: hidden.internal_note,
    ...(terms.pricing && pricingValues(terms.pricing, label)),
  });
}

/** A quotation answers a request by naming it as its reference. The seller puts its own products on the lines. */
function requestValues({ buyer, terms }: TenderView, label: ProductLabel): FormValues {
  const rows = terms.lines?.map(({ name, quantity }) => ({
    name: localText(name, document.documentElement.lang.slice(0, 2)),
    quantity: decimalToInput(quantity.value, quantity.scale),
    unit: quantity.unit,
  }));
  const body = { buyer, delivery: terms.delivery } as unknown as Body;
  return { ...recordValues(body, {}, label), reference: terms.number, rows };
}

/** A listing's product. A purchase also takes its currency and price. */
function listingValues({ product, unit, page }: ListingView, purpose: OrderPurpose, label: ProductLabel): FormValues {
  const row = { ...label(product), subject: product, unit };
  if (purpose !== "purchase" || !page.price) return { rows: [row] };
  const { currency } = page.price;
  const price = unitPrice(page.price, page.price_per);
  return { currency, rows: [{ ...row, price: price === undefined ? undefined : priceText(price, currency) }] };
}

/** The values that the subject on whose page the form was opened gives. */
export function subjectValues(detail: Detail | null, purpose: OrderPurpose, me: string, label: ProductLabel) {
  const order = orderOf({ detail });
  if (order) {
    const lines = order.lines.map(({ product, ordered }) => ({ product, quantity: ordered }));
    const { buyer, seller, delivery, periods } = order;
    const body = { buyer, seller, delivery, periods, lines } as unknown as Body;
    const ours = detail?.timeline.find((entry) => entry.id === order.prices && entry.party === me);
    const hidden = { prices: pricesOf(detail, order), terms: termsOf(detail, order) };
    return recordValues(body, { ...hidden, partner_note: ours?.private?.partner_note }, label);
  }
  const request = viewOf(detail, "tender");
  if (request) return requestValues(request, label);
  const listing = viewOf(detail, "listing");
  const other = listing?.seller ?? viewOf(detail, "party")?.party ?? viewOf(detail, "partner")?.subject;
  const listed = listing && listingValues(listing, purpose, label);
  return withoutEmpty({ [sideOf(purpose)]: other === me ? undefined : other, ...listed });
}

/** The values that repeat an order: all but its references, with as many days to deliver as it had. */
export function repeatedValues(detail: Detail, me: string, label: ProductLabel): FormValues {
  const due = orderOf({ detail })?.by;
  const placed = detail.timeline[0]?.claimed;
  const days = Math.floor((Date.parse(due ?? "") - Date.parse(placed ?? "")) / DAY_MS);
  const own = { reference: undefined, letter_of_credit: undefined, by: days > 0 ? dateInputInDays(days) : undefined };
  return withoutEmpty({ ...subjectValues(detail, "sale", me, label), ...own });
}

/** The values of a draft that an earlier version saved, with lines and prices apart. */
export function earlierDraftValues(saved: FormValues, label: ProductLabel): FormValues {
  const values = { ...saved, ...(saved.change as { values?: FormValues } | undefined)?.values };
  const prices = values.prices as Partial<PricesInput> | undefined;
  const periods = values.periods as { payment?: string; withdrawal?: string } | undefined;
  const lines = (values.lines ?? []) as Array<{ product?: string; quantity?: { text?: string; unit?: string } }>;
  const rows = lines.map(({ product, quantity }) => {
    const { each: price, whole: amount } = prices?.lines?.[product ?? ""] ?? {};
    return {
      ...(product && label(product)),
      subject: product,
      quantity: quantity?.text,
      unit: quantity?.unit,
      price,
      amount,
    };
  });
  return withoutEmpty({
    ...values,
    ...(values.delivery as FormValues | undefined),
    rows,
    currency: prices?.currency,
    freight: prices?.freight,
    schedule: periods?.payment ? [{ ...netDays(0)[0], days: periods.payment }] : undefined,
    withdrawal: periods?.withdrawal,
    partner_note: values.partner_note ?? values.note,
  });
}

/** The values that follow from a customer's terms, or from the lack of any. */
export function usualValues(usual: CustomerTerms, purpose: OrderPurpose, currency: string): FormValues {
  const period = purpose === "purchase" || purpose === "quotation" ? netDays(USUAL_PAYMENT_DAYS) : undefined;
  return {
    currency: usual.currency ?? currency,
    incoterm: usual.incoterm,
    place: usual.place,
    ...paymentValues(usual, period),
    language: usual.language,
    bank_account: usual.bank_account,
    ship_to: usual.ship_to?.[0],
    notify: usual.notify?.[0],
  };
}

export const datesOf = (purpose: OrderPurpose): FormValues => ({
  ...(purpose === "enquiry" && { by: dateInputInDays(USUAL_LEAD_DAYS) }),
  ...(sideOf(purpose) === "buyer" && { until: dateInputInDays(QUOTATION_VALID_DAYS) }),
});

const CURRENCY_FIELD = currencyField(false);
const addressField = (path: string): Field => ({
  path,
  label: `sales.${path}`,
  type: "group",
  optional: true,
  fields: ADDRESS_FIELDS,
});

type OrderFields = Record<"head" | "delivery" | "validity" | "payment" | "more", Field[]>;

/** The fields around the grid. A firm with a key answers one change at a time, so its delivery terms have their own form. */
export function orderFields(
  purpose: OrderPurpose,
  side: "buyer" | "seller",
  isNew: boolean,
  hasKey: boolean,
): OrderFields {
  const only = (fields: Array<Field | false>) => fields.filter((field) => field !== false);
  const isPriced = purpose !== "enquiry";
  const expires = purpose === "quotation" || (purpose === "purchase" && hasKey);
  const reference = side === "seller" ? "sales.supplier-reference" : "sales.reference";
  return {
    head: only([
      (isNew || !hasKey) && { path: side, type: isPriced ? "who" : "party", label: `sales.${side}` },
      isNew && { path: "number", type: "text" },
      isPriced && { path: "reference", type: "text", optional: true, folds: "never", label: reference },
      isPriced && CURRENCY_FIELD,
    ]),
    delivery:
      purpose === "change" && hasKey ? [] : [INCOTERM_FIELD, PLACE_FIELD, { path: "by", type: "time", endOfDay: true }],
    validity: only([
      expires && {
        path: "until",
        type: "time",
        endOfDay: true,
        optional: side === "seller",
        label: `sales.until-${side}`,
      },
    ]),
    payment: only([isPriced && SCHEDULE_FIELD]),
    more: only([
      isPriced && PAYMENT_TEXT_FIELD,
      isPriced && { path: "freight", type: "text", optional: true },
      isPriced && LANGUAGE_FIELD,
      isPriced && { path: "withdrawal", type: "count", optional: true },
      isPriced && { path: "letter_of_credit", type: "text", optional: true, label: "sales.letter-of-credit" },
      isPriced && textChoice("consignee", "sales.consignee", ConsigneeInput),
      isPriced && addressField("ship_to"),
      isPriced && addressField("notify"),
      PRINTED_NOTE_FIELD,
      INTERNAL_NOTE,
    ]),
  };
}

/** The input of the call with the sum of its lines; it is complete if there are no problems. */
export function assembleOrder(values: OrderValues, purpose: OrderPurpose, fields: OrderFields, context: LineContext) {
  const { body, problems } = assembleBody(
    [...fields.head, ...fields.validity, ...fields.payment, ...fields.more],
    values,
  );
  const delivery = assembleBody(fields.delivery, values, "delivery.");
  const found: UserError[] = [...problems, ...delivery.problems];
  const parsed = values.rows.flatMap((row, n) => (isBlank(row) ? [] : parseLine(row, `lines.${n}`, context, found)));
  if (!parsed.length) found.push(problem("required", "lines"));
  const amounts = parsed.flatMap(({ amount }) => amount ?? []);
  const { schedule, payment_text, reference, language, ship_to, notify, letter_of_credit, consignee } = body;
  const terms = { schedule, payment_text, reference, language, ship_to, notify, letter_of_credit, consignee };
  const party = body.buyer ? values.buyer : body.seller ? values.seller : undefined;
  const isPriced = purpose !== "enquiry";
  const input = {
    purpose,
    number: body.number,
    party: party ? partyRef(party) : undefined,
    lines: withFreeGoods(parsed.map(({ line }) => line)),
    ...(isPriced && parseCharges(values, context, found)),
    currency: body.currency,
    freight: isPriced ? parseMoney(values.freight, values.currency, "freight", found) : undefined,
    delivery: fields.delivery.length ? delivery.body : undefined,
    until: body.until,
    withdrawal: body.withdrawal === undefined ? undefined : Math.min(Number(body.withdrawal), 255),
    terms: isPriced ? { ...terms, bank_account: values.bank_account } : undefined,
    note: body.partner_note,
    internal_note: body.internal_note,
  } as unknown as OrderInput;
  return { input, problems: found, sum: amounts.length ? amounts.reduce((sum, one) => sum + one, 0) : undefined };
}
