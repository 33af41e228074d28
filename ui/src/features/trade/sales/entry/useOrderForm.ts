// The state of the order form: its values with the customer's terms applied, its products and its review.

import { useEffect, useMemo, useRef, useState } from "react";
import type { CatalogProduct, Detail, OrderDraft, OrderPurpose, Review, UserError } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import { call } from "../../../../api/host";
import { useConcurrentEdits } from "../../../../shared/form/ConcurrentEdits";
import type { StoredDraft } from "../../../../shared/form/draft";
import { rowsBy } from "../../../../shared/form/merge";
import type { FormPageProps, FormValues } from "../../../../shared/form/spec";
import { useCallForm } from "../../../../shared/form/useCallForm";
import { idOf, useLocale } from "../../../../shared/format/format";
import { nationalCurrency, rememberCurrency } from "../../../../shared/format/money";
import { useSession } from "../../../../shared/session/session";
import { hasWarnings } from "../../../../shared/signing/signing";
import { orderOf } from "../prefill";
import { isBlankFee } from "./charges";
import { withoutKnownArticle } from "./lineDetails";
import { isBlank, type LineContext, type LineRow, listIn, listPrices } from "./lines";
import { useListedCurrency, useListedPrices } from "./listedPrices";
import { withOnePaymentTerm } from "./termFields";
import {
  assembleOrder,
  datesOf,
  earlierDraftValues,
  type OrderValues,
  orderFields,
  type ProductLabel,
  PURPOSES,
  partyRef,
  recordValues,
  repeatedValues,
  sideOf,
  subjectValues,
  usualValues,
} from "./values";

export interface OrderFormProps extends FormPageProps {
  detail: Detail | null;
  /** The order that a new one repeats. */
  repeats?: Detail;
  /** Everything but the values of its draft. */
  origin: Omit<StoredDraft, "values">;
  /** The proposed number of a new document. */
  number: string;
  /** The currency of a customer without terms. */
  currency: string;
}

/** What an earlier order does not pass on to another customer. */
const CUSTOMERS_OWN = ["ship_to", "notify", "language"];
const NO_PRODUCTS: CatalogProduct[] = [];

function parseJson(text: string | null | undefined) {
  try {
    return JSON.parse(text ?? "{}") ?? {};
  } catch {
    return {};
  }
}

function initialValues(props: OrderFormProps, purpose: OrderPurpose, me: string, label: ProductLabel): OrderValues {
  const saved = (props.savedDraft as StoredDraft | null)?.values;
  if (saved?.rows) return saved as OrderValues;
  const given = {
    ...subjectValues(props.detail, purpose, me, label),
    ...(props.repeats && repeatedValues(props.repeats, me, label)),
    ...recordValues(parseJson(props.prefill), parseJson(props.privatePrefill), label),
    ...(saved && earlierDraftValues(saved, label)),
  };
  const number = orderOf(props) ? undefined : props.number;
  const start = { ...usualValues({}, purpose, props.currency), ...datesOf(purpose), number, rows: [], ...given };
  return { currency: props.currency, ...start, given: Object.keys(given) };
}

/** A customer with a key signs its own order, so it gets a quotation; an order in which we buy is a purchase. */
function purposeOf(kind: string, values: OrderValues, me: string, isNew: boolean): OrderPurpose {
  const purpose = PURPOSES[kind] ?? "sale";
  if (purpose !== "sale" || !isNew) return purpose;
  if (values.buyer === me) return values.seller ? "purchase" : "sale";
  return values.buyer?.startsWith("did:") ? "quotation" : "sale";
}

/** Names the form's field for an error about the call or about the record. */
function atFormField(problem: UserError, side: string): UserError {
  const field =
    problem.field
      ?.replace(/^(change|periods)\./, "")
      .replace(/^party$/, side)
      .replace(/selling_unit$/, "content") ?? null;
  return { ...problem, field };
}

/** Loads the other side's terms and price list, and applies the terms whenever that side changes. */
function useUsualTerms(
  props: OrderFormProps,
  purpose: OrderPurpose,
  party: string | undefined,
  apply: (usual: FormValues) => void,
) {
  const request = {
    call: "order-draft",
    purpose,
    party: party ? partyRef(party) : undefined,
  } as const;
  const query = useCall(request);
  const national = nationalCurrency(useSession().party_view?.profile.country);
  const draft = query.isFetching ? undefined : query.data;
  // A draft and a change keep what they have.
  const appliedFor = useRef(props.savedDraft || purpose === "change" ? (party ?? "") : null);
  useEffect(() => {
    if (!draft || appliedFor.current === (party ?? "")) return;
    appliedFor.current = party ?? "";
    apply(usualValues(draft.usual, purpose, (draft.is_domestic_supplier && national) || props.currency));
  });
  return query.data;
}

/** The form's values as a draft. Those of a change follow what others change in the order meanwhile. */
function useOrderValues(props: OrderFormProps, me: string) {
  const { f } = useLocale();
  const purpose = PURPOSES[props.form.kind] ?? "sale";
  const label: ProductLabel = (subject) => ({
    product: decodeURIComponent(subject.slice(subject.lastIndexOf(":") + 1)),
    name: f.local((props.repeats ?? props.detail)?.names[subject]?.name),
  });
  const opened = purpose === "change" ? subjectValues(props.detail, purpose, me, label) : undefined;
  const start = (): OrderValues => ({ ...(opened && { opened }), ...initialValues(props, purpose, me, label) });
  const form = useCallForm(props.form.kind, props.origin, props.draft, start);
  // Until the prices of a new version arrive, it has no currency.
  const stored = opened?.currency ? opened : (form.values.opened ?? {});
  return { ...form, conflicts: useConcurrentEdits(stored, form, { members: { rows: rowsBy("product") } }) };
}

/** Loads our listings for a quotation. Their currency is proposed if the customer has none and nothing is priced yet. */
function useListed(form: ReturnType<typeof useOrderValues>, me: string, usual?: OrderDraft) {
  const { currency, given, rows } = form.values;
  const listedCurrency = useListedCurrency(me, rows, usual?.price_list === null);
  const isGuessed = !usual?.usual.currency || usual.is_new_customer;
  const isUnpriced = !listIn(usual, currency) && rows.every((row) => !row.price && !row.amount);
  const isOpen = isGuessed && isUnpriced && !given.includes("currency");
  useEffect(() => {
    if (isOpen && listedCurrency)
      form.setValues((now) => ({ ...now, currency: listedCurrency, given: [...now.given, "currency"] }));
  });
  return { listed: useListedPrices(me, currency, usual !== undefined), listedCurrency };
}

/** Until a number is typed the form shows the next one, also in a resumed draft. Returns whether one is typed. */
function useNextNumber({ values, setValues }: ReturnType<typeof useOrderValues>, next: string | undefined) {
  const isTyped = values.given.includes("number");
  useEffect(() => {
    if (!isTyped && next && next !== values.number) setValues((now) => ({ ...now, number: next }));
  });
  return isTyped;
}

/** What the lines have in common. Only a `sale` has a price list and a customer's numbers. */
function useLineContext(
  { currency, vat }: OrderValues,
  products: CatalogProduct[],
  listed: Map<string, number>,
  sale?: { party?: string; usual?: OrderDraft },
): LineContext {
  const isTaxed = Boolean(vat?.trim());
  const isSale = sale !== undefined;
  const party = sale?.party;
  const list = listIn(sale?.usual, currency);
  const articles = sale?.usual?.customer_articles;
  return useMemo(() => {
    const numbers = new Map(products.map(({ subject, number }) => [subject, number]));
    const listedPrice = listed.size > 0 ? (row: LineRow) => listed.get(row.subject ?? "") : undefined;
    const inList = list && listPrices(list, (row) => numbers.get(row.subject ?? ""));
    const listPrice = inList ? (row: LineRow) => inList(row) ?? listedPrice?.(row) : listedPrice;
    const customer = isSale ? { who: party ? partyRef(party) : undefined, articles: articles ?? [] } : undefined;
    return { currency, listPrice, isTaxed, customer };
  }, [currency, list, listed, products, isTaxed, isSale, party, articles]);
}

export function useOrderForm(props: OrderFormProps) {
  const me = useSession().party ?? "";
  const { kind } = props.form;
  const order = orderOf(props);
  const form = useOrderValues(props, me);
  const { values } = form;
  const purpose = purposeOf(kind, values, me, !order);
  const side = order ? (values.seller === me ? "buyer" : "seller") : sideOf(purpose);
  const party = values[side];
  const hasKey = party?.startsWith("did:") === true;
  const seller = side === "seller" && hasKey ? party : undefined;
  const products = useCall({ call: "order-products", seller }).data ?? NO_PRODUCTS;
  const usual = useUsualTerms(props, purpose, party, (terms) =>
    form.setValues((now) => ({ ...now, ...terms, ...Object.fromEntries(now.given.map((key) => [key, now[key]])) })),
  );
  const isNumberTyped = useNextNumber(form, order ? undefined : usual?.number);
  const survivor = !order && usual?.survivor && idOf(usual.survivor);
  useEffect(() => {
    if (survivor && survivor !== party) form.setValues((now) => ({ ...now, [side]: survivor }));
  });
  const { listed, listedCurrency } = useListed(form, me, purpose === "quotation" ? usual : undefined);
  const context = useLineContext(values, products, listed, side === "buyer" ? { party, usual } : undefined);
  const signsItself = order ? "party" in order[side] : hasKey;
  const fields = useMemo(() => orderFields(purpose, side, !order, signsItself), [purpose, side, order, signsItself]);
  const assembled = assembleOrder(values, purpose, fields, context);
  const [review, setReview] = useState<Review | null>(null);
  /** Takes the values of some inputs, and notes those that differ as given by the user. */
  const set = (typed: FormValues) =>
    form.change((now) => {
      const next = withOnePaymentTerm(values, typed);
      const changed = Object.keys(next).filter((key) => key !== "given" && next[key] !== values[key]);
      const taken = Object.fromEntries(changed.map((key) => [key, next[key]]));
      const isOtherFirm = changed.includes(side) && Boolean(order ?? props.repeats);
      const given = now.given.filter((key) => !isOtherFirm || !CUSTOMERS_OWN.includes(key));
      const outdated = changed.includes(side) ? (usual?.customer_articles ?? []) : [];
      const rows = now.rows.map((row) =>
        isOtherFirm && props.repeats ? { ...row, customer_article: undefined } : withoutKnownArticle(row, outdated),
      );
      return { ...now, rows, ...taken, given: [...new Set([...given, ...changed])] };
    });
  /** Requests the review, and shows it or passes it to `sign`. */
  const submit = (sign?: (review: Review) => Promise<void>) => {
    // The core counts lines without the empty rows.
    form.setValues((now) => ({
      ...now,
      rows: now.rows.filter((row) => !isBlank(row)),
      fees: now.fees?.filter((row) => !isBlankFee(row)),
    }));
    return form.submit(async () => {
      if (assembled.problems.length > 0) return [];
      const input = { ...assembled.input, order: order?.subject, ...(!isNumberTyped && { number: undefined }) };
      const corrects = purpose === "change" || (order !== null && party !== idOf(order[side]));
      const articles = values.articles?.[seller ?? ""];
      const reviewed = await call({ call: corrects ? "order-correction-review" : "order-review", input, articles });
      if (reviewed.problems.length > 0) return reviewed.problems;
      if (purpose !== "enquiry" && !usual?.is_domestic_supplier) rememberCurrency(values.currency, side === "seller");
      if (sign && !hasWarnings(reviewed)) await sign(reviewed);
      else setReview(reviewed);
      return [];
    });
  };
  const problems = form.shown(assembled.problems).map((problem) => atFormField(problem, side));
  const state = { purpose, side, seller, products, usual, context, fields, assembled, problems, review };
  return { ...form, ...state, listedCurrency, me, set, submit, setReview };
}

export type OrderFormState = ReturnType<typeof useOrderForm>;
