// What the user has typed into an export declaration, and its conversion to the core's input.

import type { AssumedGoods, DeclarationInput, Regime, UserError } from "../../../api/generated";
import type { GridRow } from "../../../shared/grid/Grid";
import type { TypedQuantities } from "../cases/AssumedGoods";
import { formatDecimalInput, parseDecimalInput } from "../cases/amounts";

/** Only what was typed; all else comes from the core, so that an old draft never hides a newer record. */
export type Typed = {
  regime?: Regime;
  boxes: GridRow;
  /** Cells by product. */
  goods: Record<string, GridRow>;
  costs: GridRow;
  quantityTexts?: TypedQuantities;
  /** What those texts last meant. */
  quantities?: AssumedGoods[];
  authority?: string;
  reason?: string;
};

export const NOTHING_TYPED: Typed = { boxes: {}, goods: {}, costs: {} };

const DECIMALS = ["gross", "net", "first-factor", "second-factor"];
export const isDecimal = (name: string): boolean => DECIMALS.includes(name);

/** A value of the core as it is edited. */
export function forEditing(name: string, text = ""): string {
  // The form prints the mode with its code, as in 邮件运输(6).
  if (name === "transport") return /\((\d)\)$/.exec(text)?.[1] ?? "";
  return isDecimal(name) && /^\d+(\.\d+)?$/.test(text) ? formatDecimalInput(text) : text;
}

/** A number that cannot be read, such as an ambiguous `1,500`, is marked so that the core refuses it at its field. */
function toDecimal(text: string | undefined): string {
  const { value, problem } = parseDecimalInput(text);
  return problem ? `${text}?` : String(value ?? "");
}

export function convert(texts: GridRow, isNumber: (name: string) => boolean): Record<string, string> {
  const entries = Object.entries(texts).map(([name, text]) => [name, isNumber(name) ? toDecimal(text) : (text ?? "")]);
  return Object.fromEntries(entries);
}

export function toInput({ boxes, goods, costs, quantityTexts: _, ...rest }: Typed): DeclarationInput {
  return {
    ...rest,
    boxes: convert(boxes, isDecimal),
    goods: Object.fromEntries(Object.entries(goods).map(([product, cells]) => [product, convert(cells, isDecimal)])),
    costs: convert(costs, () => true),
  };
}

/** Whether the user has typed into the field of a problem. `products` are those of the rows. */
export function isTypedAt({ field }: UserError, typed: Typed, products: string[]): boolean {
  const [group, name = "", cell = ""] = field?.split(".") ?? [];
  if (group === "goods") return Boolean(typed.goods[products[Number(name)] ?? ""]?.[cell]);
  return (group === "boxes" || group === "costs") && Boolean(typed[group][name]);
}
