// Maps the cell paths of trade documents, as findings use them, to the fields of the declaration form.

import type { Papers } from "../../../api/generated";

/** Cell names whose member in the record has another name. */
export const MEMBER_NAMES: Record<string, string> = {
  gross: "gross_grams",
  net: "net_grams",
  item: "product",
  measures: "quantity",
  unit: "quantity",
  merchant: "identifiers.merchant",
  manufacturer: "identifiers.manufacturer",
  standard: "identifiers.standard",
  no_standard: "identifiers.standard",
};
const VALUE_CELLS = ["total", "price", "currency", "goods", "freight", "insurance", "rate"];
const PERSON_CELLS = ["exporter", "consignee", "consumer", "ioss", "euro"];
const EDITABLE_CELLS = ["regime", "transport_document", "packages", "gross", "lines"];

/** The form field of a cell; null for cells of other documents and for derived values. */
export function fieldForCell(cell: string): string | null {
  const [kind, head = "", at, name] = cell.split(".");
  if (kind !== "declaration") return null;
  if (head === "incoterm" || head === "costs") return "valuation";
  if (VALUE_CELLS.includes(name ?? head)) return "values";
  if (head === "lines" && name) return `declaration.lines.${at}.${MEMBER_NAMES[name] ?? name}`;
  if (PERSON_CELLS.includes(head)) return ["persons", ...cell.split(".").slice(1)].join(".");
  if (head === "procedures") return "declaration.lines.0.procedures";
  if (head === "number") return "number";
  return EDITABLE_CELLS.includes(head) ? `declaration.${MEMBER_NAMES[head] ?? head}` : null;
}

export type TradeDocumentKind = keyof Papers;
export const documentKindOf = (cell: string): TradeDocumentKind => cell.split(".")[0] as TradeDocumentKind;

/** The record that a cell comes from. */
export function recordForCell(documents: Papers, cell: string): string | undefined {
  const [, at] = cell.split(".");
  const source = documents[documentKindOf(cell)];
  return Array.isArray(source) ? source[Number(at) || 0]?.record : source?.record;
}

/** The value at a dotted path. */
export function valueAt(documents: unknown, cell: string): unknown {
  return cell
    .split(".")
    .reduce<unknown>((value, name) => (value as Record<string, unknown> | null | undefined)?.[name], documents);
}
