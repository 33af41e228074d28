// Fields that the forms of several features have in common.

import { INCOTERM_GROUPS, type Incoterm } from "../../api/generated";
import type { Field } from "./spec";

export const NUMBER: Field = { path: "number", type: "text" };
export const REASON: Field = { path: "reason", type: "long" };
export const QUANTITY: Field = { path: "quantity", type: "quantity" };
export const AT: Field = { path: "at", type: "when" };
export const PRODUCT_WITH_UNIT: Field = {
  path: "product",
  type: "subject",
  from: ["products"],
  units: true,
  addsProduct: true,
};
export const UNTIL: Field = { path: "until", type: "time", endOfDay: true };

export const INCOTERMS: Incoterm[] = INCOTERM_GROUPS.map(({ code }) => code);

/** How much of our own profile stands on the ledger in clear. */
export const VISIBILITY: Field = {
  path: "visibility",
  type: "select",
  options: ["listed", "unlisted", "public"],
  wide: true,
};

export const FORWARDER_FIELD: Field = { path: "forwarder", type: "who", optional: true, folds: "never" };
