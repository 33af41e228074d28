// Form definitions for listings, certificates and reviews.

import type { Certified, ClaimAbout, JsonValue, LocalText } from "../../../api/generated";
import { nowInput } from "../../../shared/form/assemble";
import { NUMBER, REASON } from "../../../shared/form/commonFields";
import { toFormValues } from "../../../shared/form/fill";
import {
  asStandalone,
  customField,
  type Field,
  type Form,
  type FormContext,
  type FormValues,
} from "../../../shared/form/spec";
import { encodeNumber } from "../../../shared/navigation/route";
import { type Body, bodyOf, kindOf, viewOf } from "../../../shared/records/payload";
import { ReplyFormLayout } from "../buyers/Reviews";
import { documentField } from "./CertificateDocument";
import { picturesField } from "./Pictures";
import { starsField } from "./Stars";

const LIST_PATH = ["market"];
export const CLAIM_TOPICS = ["origin", "quality", "safety", "material", "environment"] as const satisfies ClaimAbout[];

const ECONOMIC_OPERATOR_FIELDS: Field[] = [
  { path: "name", type: "text" },
  { path: "country", type: "country" },
  { path: "address", type: "text" },
  { path: "contact", type: "text" },
];

const PAGE_FIELD: Field = {
  path: "page",
  type: "group",
  fields: [
    { path: "origin", type: "country" },
    { path: "brand", type: "text", optional: true },
    { path: "price", type: "money", optional: true, folds: "never" },
    { path: "price_per", type: "count", optional: true },
    { path: "text", type: "local", optional: true, folds: "never", wide: true },
    customField("pictures", picturesField),
    {
      path: "claims",
      type: "list",
      fields: [
        { path: "about", type: "select", options: CLAIM_TOPICS },
        { path: "evidence", type: "subject", from: ["certificates", "lots"], optional: true, wide: true },
        { path: "text", type: "local", wide: true },
      ],
    },
    {
      path: "materials",
      type: "list",
      fields: [
        { path: "name", type: "local" },
        { path: "percent", type: "count" },
      ],
    },
    { path: "warnings", type: "local", optional: true, wide: true },
    { path: "manufacturer", type: "group", optional: true, fields: ECONOMIC_OPERATOR_FIELDS },
    { path: "responsible", type: "group", optional: true, fields: ECONOMIC_OPERATOR_FIELDS },
    { path: "gross_grams", type: "grams", optional: true },
    { path: "brand_owner", type: "text", optional: true },
    {
      path: "identifiers",
      type: "group",
      fields: [
        { path: "manufacturer", type: "text", optional: true },
        { path: "merchant", type: "text", optional: true },
        { path: "standard", type: "text", optional: true },
      ],
    },
  ],
};

const subjectOf = (from: FormContext, type: string): string | undefined =>
  from.detail?.view.type === type ? from.detail.row.subject : undefined;

/** Builds a subject id such as `certificate:did:key:…:7`, percent-encoding the characters an id cannot contain. */
const certificateSubject = (issuer: string, number: string): string => `certificate:${issuer}:${encodeNumber(number)}`;

/** Prefills claims from the product's unrevoked certificates, in the words of their standards. */
function certifiedClaims(from: FormContext): FormValues[] {
  const entries = from.detail?.timeline ?? [];
  const entriesOfKind = (kind: string) => entries.filter((entry) => kindOf(entry.payload) === `marketplace.${kind}`);
  const revoked = entriesOfKind("certificate-revoked").map((entry) => bodyOf(entry.payload).certificate);
  return entriesOfKind("certified").flatMap((entry) => {
    const { about = [], number, standard } = entry.payload.body as Certified;
    const evidence = certificateSubject(entry.party, number);
    if (revoked.includes(evidence)) return [];
    const text: LocalText = { en: standard, zh: standard, de: standard };
    return about.map((topic) => ({ about: topic, evidence, text }));
  });
}

const listingForm: Form = {
  kind: "marketplace.listed",
  home: LIST_PATH,
  fields: [{ path: "product", type: "subject", from: ["products"], addsProduct: true }, PAGE_FIELD],
  start: (from) => ({ product: subjectOf(from, "product"), page: { claims: certifiedClaims(from) } }),
};

const changeListingForm: Form = {
  kind: "marketplace.listing-changed",
  home: LIST_PATH,
  fields: [PAGE_FIELD],
  start: (from) =>
    from.detail?.view.type === "listing"
      ? toFormValues([PAGE_FIELD], { page: from.detail.view.page as unknown as JsonValue })
      : {},
  fixed: (from) => ({ listing: subjectOf(from, "listing") }),
};

const endListingForm: Form = {
  kind: "marketplace.listing-ended",
  home: LIST_PATH,
  fields: [],
  fixed: (from) => ({ listing: subjectOf(from, "listing") }),
};

/** The default scope of a new certificate: the product or lot being viewed. */
function defaultScope(from: FormContext): string[] {
  const view = from.detail?.view;
  if (view?.type === "listing") return [view.product];
  return view?.type === "product" || view?.type === "lot" ? [view.subject] : [];
}

const certificateForm: Form = {
  kind: "marketplace.certified",
  documents: true,
  home: ["market", "certificates"],
  fields: [
    { path: "scope", type: "subjects", from: ["products", "lots"] },
    { path: "standard", type: "text" },
    NUMBER,
    { path: "valid_from", type: "day" },
    { path: "valid_until", type: "day" },
    { path: "about", type: "many", options: CLAIM_TOPICS, optional: true, wide: true },
    { path: "document", type: "custom", custom: documentField, optional: true },
  ],
  start: (from) => ({ scope: defaultScope(from), valid_from: nowInput().text.slice(0, 10) }),
  // The holder is the owner's key in the scope's subject ids.
  fixed: (_, values) => ({ holder: /did:key:[^:]+/.exec((values.scope as string[] | undefined)?.[0] ?? "")?.[0] }),
};

const revokeCertificateForm: Form = {
  kind: "marketplace.certificate-revoked",
  home: ["market", "certificates"],
  fields: [REASON],
  fixed: (from) => ({ certificate: subjectOf(from, "certificate") }),
};

/** The listing of the first product received on the order. It has the same number as the product. */
function purchasedListing(from: FormContext): string | undefined {
  const lines = viewOf(from.detail, "order")?.lines ?? [];
  const receivedLine = lines.find((line) => line.received.value > 0);
  return receivedLine?.product.replace(/^product:/, "listing:");
}

const reviewForm: Form = {
  kind: "marketplace.reviewed",
  home: LIST_PATH,
  fields: [
    { path: "listing", type: "subject", from: ["listings"], when: (from) => !subjectOf(from, "listing") },
    { path: "order", type: "subject", from: ["orders"], when: (from) => !subjectOf(from, "order") },
    customField("stars", starsField),
    { path: "text", type: "local", wide: true },
  ],
  start: (from) => ({ listing: purchasedListing(from) }),
  fixed: (from): Body => ({
    ...(subjectOf(from, "listing") && { listing: subjectOf(from, "listing") }),
    ...(subjectOf(from, "order") && { order: subjectOf(from, "order") }),
  }),
};

const replyForm: Form = {
  kind: "marketplace.review-answered",
  home: LIST_PATH,
  fields: [{ path: "text", type: "local", wide: true }],
  Layout: ReplyFormLayout,
  fixed: (from) => ({ review: subjectOf(from, "review") }),
};

export const forms: Form[] = [
  asStandalone(listingForm),
  changeListingForm,
  endListingForm,
  asStandalone(certificateForm),
  revokeCertificateForm,
  reviewForm,
  replyForm,
];
