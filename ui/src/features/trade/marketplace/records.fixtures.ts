// Test fixtures: one body for each record kind of this feature.

import {
  B,
  type Bodies,
  CERTIFICATE,
  HASH,
  IDENTIFIERS,
  LISTING,
  M,
  ORDER,
  PRODUCT,
  TEXT,
  TIME,
} from "../../../test/record-values";

const OPERATOR = { name: "Jilin Textiles", address: "1 Mill Road", country: "CN", contact: "jilin.example" };
const LISTING_PAGE: Bodies["marketplace.listed.1"]["page"] = {
  text: TEXT,
  brand: "Snow",
  price: { amount: 1_250, currency: "EUR" },
  price_per: 10,
  brand_owner: "Jilin Textiles",
  origin: "CN",
  materials: [{ name: { en: "Cotton" }, percent: 100 }],
  gross_grams: 1_250,
  pictures: [{ hash: HASH, shows: TEXT }],
  manufacturer: OPERATOR,
  responsible: OPERATOR,
  warnings: TEXT,
  identifiers: IDENTIFIERS,
  claims: [{ about: "material", text: TEXT, evidence: CERTIFICATE }],
};

export const MARKETPLACE_BODIES = {
  "marketplace.listed.1": { product: PRODUCT, page: LISTING_PAGE },
  "marketplace.listing-changed.1": { listing: LISTING, page: LISTING_PAGE },
  "marketplace.listing-ended.1": { listing: LISTING },
  "marketplace.certified.1": {
    number: "Z1",
    standard: "EN 71-3:2019",
    holder: M,
    about: ["safety"],
    scope: [PRODUCT],
    valid_from: TIME,
    valid_until: TIME,
    document: HASH,
  },
  "marketplace.certificate-revoked.1": { certificate: CERTIFICATE, reason: "Test was wrong" },
  "marketplace.reviewed.1": { listing: LISTING, order: ORDER, stars: 4, text: TEXT },
  "marketplace.review-answered.1": { review: `review:${B}:${HASH}`, text: TEXT },
  "marketplace.opinion-stated.1": { about: LISTING, stance: "flag", order: ORDER, text: TEXT },
  "marketplace.tender-opened.1": {
    number: "G1",
    listing: LISTING,
    target: { value: 500, scale: 0, unit: "H87" },
    delivery: { incoterm: "DAP", place: { name: "Duisburg" }, by: TIME },
    until: TIME,
  },
  "marketplace.tender-closed.1": { tender: `tender:${B}:G1` },
} satisfies Partial<Bodies>;
