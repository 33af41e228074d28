// What can be said about goods on offer, certificates and reviews, as forms.

import type { Certified, ClaimAbout, JsonValue, LocalText } from "../../api/generated";
import { nowHere } from "../../shared/form/assemble";
import { fill } from "../../shared/form/fill";
import type { Field, Form, Start, Values } from "../../shared/form/spec";
import { type Body, bodyOf, kindOf } from "../../shared/payload";
import { document } from "./Document";
import { pictures } from "./Pictures";
import { Replying } from "./Reviews";
import { stars } from "./Stars";

const HOME = ["market"];
export const MATTERS = ["origin", "quality", "safety", "material", "environment"] as const satisfies ClaimAbout[];

const OPERATOR: Field[] = [
  { path: "name", type: "text" },
  { path: "country", type: "country" },
  { path: "address", type: "text" },
  { path: "contact", type: "text" },
];

const PAGE: Field = {
  path: "page",
  type: "group",
  of: [
    { path: "origin", type: "country" },
    { path: "brand", type: "text", optional: true },
    { path: "text", type: "local", optional: true, wide: true },
    { path: "pictures", type: "own", own: pictures },
    {
      path: "claims",
      type: "list",
      of: [
        { path: "about", type: "select", options: MATTERS },
        { path: "evidence", type: "subject", from: ["certificates", "lots"], optional: true, wide: true },
        { path: "text", type: "local", wide: true },
      ],
    },
    {
      path: "materials",
      type: "list",
      of: [
        { path: "name", type: "local" },
        { path: "percent", type: "count" },
      ],
    },
    { path: "warnings", type: "local", optional: true, wide: true },
    { path: "manufacturer", type: "group", optional: true, of: OPERATOR },
    { path: "responsible", type: "group", optional: true, of: OPERATOR },
    { path: "gross_grams", type: "grams", optional: true },
    { path: "brand_owner", type: "text", optional: true },
    {
      path: "identifiers",
      type: "group",
      of: [
        { path: "manufacturer", type: "text", optional: true },
        { path: "merchant", type: "text", optional: true },
        { path: "standard", type: "text", optional: true },
      ],
    },
  ],
};

const subjectOf = (from: Start, type: string): string | undefined =>
  from.detail?.view.type === type ? from.detail.row.subject : undefined;

/** `certificate:did:key:…:7`: what a subject cannot hold is written as in an address. */
const certificateOf = (issuer: string, number: string): string =>
  `certificate:${issuer}:${encodeURIComponent(number).replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`)}`;

/** What others certified of a product and have not taken back: claims that are borne out at once. */
function certified(from: Start): Values[] {
  const entries = from.detail?.timeline ?? [];
  const said = (kind: string) => entries.filter((entry) => kindOf(entry.payload) === `marketplace.${kind}`);
  const revoked = said("certificate-revoked").map((entry) => bodyOf(entry.payload).certificate);
  return said("certified").flatMap((entry) => {
    const { about = [], number, standard } = entry.payload.body as Certified;
    const evidence = certificateOf(entry.party, number);
    if (revoked.includes(evidence)) return [];
    const text: LocalText = { en: standard, zh: standard, de: standard };
    return about.map((matter) => ({ about: matter, evidence, text }));
  });
}

const listed: Form = {
  kind: "marketplace.listed",
  home: HOME,
  fields: [{ path: "product", type: "subject", from: ["products"] }, PAGE],
  start: (from) => ({ product: subjectOf(from, "product"), page: { claims: certified(from) } }),
};

const listingChanged: Form = {
  kind: "marketplace.listing-changed",
  home: HOME,
  fields: [PAGE],
  start: (from) =>
    from.detail?.view.type === "listing" ? fill([PAGE], { page: from.detail.view.page as unknown as JsonValue }) : {},
  fixed: (from) => ({ listing: subjectOf(from, "listing") }),
};

const listingEnded: Form = {
  kind: "marketplace.listing-ended",
  home: HOME,
  fields: [],
  fixed: (from) => ({ listing: subjectOf(from, "listing") }),
};

/** Goods that a certificate is to cover, from the page that is looked at. */
function covered(from: Start): string[] {
  const view = from.detail?.view;
  if (view?.type === "listing") return [view.product];
  return view?.type === "product" || view?.type === "lot" ? [view.subject] : [];
}

const certificate: Form = {
  kind: "marketplace.certified",
  home: ["market", "certificates"],
  fields: [
    { path: "scope", type: "subjects", from: ["products", "lots"] },
    { path: "standard", type: "text" },
    { path: "number", type: "text" },
    { path: "valid_from", type: "day" },
    { path: "valid_until", type: "day" },
    { path: "about", type: "many", options: MATTERS, optional: true, wide: true },
    { path: "document", type: "own", own: document, optional: true },
  ],
  start: (from) => ({ scope: covered(from), valid_from: nowHere().text.slice(0, 10) }),
  // Whose goods they are stands in their subjects.
  fixed: (_, values) => ({ holder: /did:key:[^:]+/.exec((values.scope as string[] | undefined)?.[0] ?? "")?.[0] }),
};

const revoked: Form = {
  kind: "marketplace.certificate-revoked",
  home: ["market", "certificates"],
  fields: [{ path: "reason", type: "long" }],
  fixed: (from) => ({ certificate: subjectOf(from, "certificate") }),
};

/** Page of the first product of an order that has come: it is under the product's number. */
function bought(from: Start): string | undefined {
  const lines = from.detail?.view.type === "order" ? from.detail.view.lines : [];
  const came = lines.find((line) => line.received.value > 0);
  return came?.product.replace(/^product:/, "listing:");
}

const reviewed: Form = {
  kind: "marketplace.reviewed",
  home: HOME,
  fields: [
    { path: "listing", type: "subject", from: ["listings"], when: (from) => !subjectOf(from, "listing") },
    { path: "order", type: "subject", from: ["orders"], when: (from) => !subjectOf(from, "order") },
    { path: "stars", type: "own", own: stars },
    { path: "text", type: "local", wide: true },
  ],
  start: (from) => ({ listing: bought(from) }),
  fixed: (from): Body => ({
    ...(subjectOf(from, "listing") && { listing: subjectOf(from, "listing") }),
    ...(subjectOf(from, "order") && { order: subjectOf(from, "order") }),
  }),
};

const replied: Form = {
  kind: "marketplace.review-answered",
  home: HOME,
  fields: [{ path: "text", type: "local", wide: true }],
  Around: Replying,
  fixed: (from) => ({ review: subjectOf(from, "review") }),
};

export const forms: Form[] = [listed, listingChanged, listingEnded, certificate, revoked, reviewed, replied];
