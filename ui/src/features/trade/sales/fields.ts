// Field definitions shared by the order, invoice and return forms.

import { INCOTERMS, PRODUCT_WITH_UNIT, QUANTITY } from "../../../shared/form/commonFields";
import type { Field } from "../../../shared/form/spec";

export const LINES_FIELD: Field = {
  path: "lines",
  type: "list",
  minEntries: 1,
  fields: [PRODUCT_WITH_UNIT, QUANTITY],
};

export const DELIVERY_FIELD: Field = {
  path: "delivery",
  type: "group",
  fields: [
    { path: "incoterm", type: "select", options: INCOTERMS },
    { path: "place", type: "place" },
    { path: "by", type: "time", endOfDay: true },
  ],
};

export const PERIODS_FIELD: Field = {
  path: "periods",
  type: "group",
  fields: [
    { path: "payment", type: "count" },
    { path: "withdrawal", type: "count" },
  ],
};

export const PRICES_FIELD: Field = { path: "prices", type: "prices" };

export const PRICE_LIST_KIND = "sales.price-list";
