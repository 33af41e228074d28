// The names of the columns and filters that the list of shipments has for containers.

export const FREIGHT_COLUMNS = [
  "last_free_day",
  "demurrage",
  "return_by",
  "detention",
  "master_bill",
  "booking",
  "load",
] as const;
export type FreightColumn = (typeof FREIGHT_COLUMNS)[number];

/** The board's filters by where a shipment's containers are. */
export const POSITION_CHIPS = ["working-departing", "working-in-transit", "working-arriving", "working-in-house"];

/** The board's filters by what goes wrong with containers, or soon costs money. */
export const FREIGHT_CHIPS = [
  "eta-slipped",
  "demurrage",
  "last-free-day",
  "rolled",
  "carrier-held",
  "back-in-terminal",
  "empty-to-return",
];
