// Form definitions for opinions, requests for quotation and group orders.

import { createElement } from "react";
import { dateInputInDays, localMinuteDigits, ownPrefix } from "../../../shared/form/assemble";
import { INCOTERMS, NUMBER, QUANTITY, UNTIL } from "../../../shared/form/commonFields";
import type { Form, FormContext, FormPageProps } from "../../../shared/form/spec";
import { lazyComponent } from "../../../shared/navigation/feature";
import { type Body, viewOf } from "../../../shared/records/payload";
import { OPINION_KIND } from "../marketplace/Opinions";

export const TENDER_KIND = "marketplace.tender-opened";
export const PLEDGE_KIND = "buyers.pledge";
export const PRICE_KIND = "buyers.price";

const TENDERS_PATH = ["market", "tenders"];
/** The days that a new tender proposes for its deadline and for delivery. */
const OPEN_DAYS = 14;
const LEAD_DAYS = 75;

const stanceIs =
  (...stances: string[]) =>
  (from: FormContext) =>
    stances.includes(String(from.prefill?.stance));

/** Opened with `about`, `stance` and `order` prefilled. */
const opinionForm: Form = {
  kind: OPINION_KIND,
  home: ["market"],
  fields: [
    { path: "text", type: "local", wide: true, when: stanceIs("flag", "reply") },
    { path: "text", type: "local", wide: true, optional: true, folds: "never", when: stanceIs("endorse") },
  ],
  step: (from) => (from.prefill?.stance ? `${OPINION_KIND}.${from.prefill.stance}` : undefined),
  startsWithReview: stanceIs("withdraw"),
};

const listingOf = (from: FormContext) => viewOf(from.detail, "listing");

/** On a listing it opens a group order, elsewhere a request for quotation. */
const tenderForm: Form = {
  kind: TENDER_KIND,
  home: TENDERS_PATH,
  creates: "tender",
  fields: [
    NUMBER,
    { path: "target", type: "quantity", when: (from) => !!listingOf(from) },
    {
      path: "lines",
      type: "list",
      minEntries: 1,
      fields: [{ path: "name", type: "local", abroad: true }, QUANTITY],
      when: (from) => !listingOf(from),
    },
    {
      path: "delivery",
      type: "group",
      fields: [
        { path: "incoterm", type: "select", options: INCOTERMS },
        { path: "place", type: "place" },
        { path: "by", type: "time", endOfDay: true },
      ],
    },
    UNTIL,
    { path: "text", type: "local", optional: true, folds: "never", wide: true },
  ],
  step: (from) => (listingOf(from) ? `${TENDER_KIND}.group` : undefined),
  start: (from) => ({
    number: `${ownPrefix(listingOf(from) ? "GO" : "RFQ", from.letter)}-${localMinuteDigits()}`,
    target: { unit: listingOf(from)?.unit },
    lines: [{}],
    delivery: { by: dateInputInDays(LEAD_DAYS) },
    until: dateInputInDays(OPEN_DAYS),
  }),
  fixed: (from): Body => {
    const listing = listingOf(from);
    return listing ? { listing: listing.subject } : {};
  },
};

const closeForm: Form = {
  kind: "marketplace.tender-closed",
  home: TENDERS_PATH,
  fields: [],
  fixed: (from) => ({ tender: from.detail?.row.subject }),
  reviewCall: (body) => ({ call: "tender-review", subject: String(body.tender), step: { close: {} } }),
  startsWithReview: () => true,
};

const TenderStepPage = lazyComponent(async () => (await import("./TenderStep")).TenderStepPage);
const Page = (props: FormPageProps) => createElement(TenderStepPage, props);

const pledgeForm: Form = { kind: PLEDGE_KIND, home: TENDERS_PATH, fields: [QUANTITY], Page };

const priceForm: Form = {
  kind: PRICE_KIND,
  home: TENDERS_PATH,
  fields: [
    { path: "price", type: "money", label: "buyers.column.price" },
    { path: "price_per", type: "count", optional: true },
    { path: "days", type: "count", label: "fields.marketplace.quoted.payment" },
    { ...UNTIL, label: "fields.marketplace.quoted.until" },
  ],
  Page,
};

export const buyerForms: Form[] = [opinionForm, tenderForm, closeForm, pledgeForm, priceForm];
