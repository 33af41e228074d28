// Reads a firm's own packing sheet, pasted with its headings, into the rows of the grid.

import { parseAmount, parseWholeNumber } from "../../../shared/form/numbers";
import { type GridRow, splitBlock } from "../../../shared/grid/block";
import { CellError, gramsText } from "./cartonCells";
import { readRange, sharedGramsText } from "./values";

const CARTON = "(?:ctns?|cartons?|kartons?|box(?:es)?|pkgs?|packages?|colli)";
const PER_CARTON = new RegExp(`(?:/|per |je |pro )\\s*(?:${CARTON}|箱)|每箱|单箱`);
const TOTAL = /total|ttl|gesamt|summe|总|合计/;

/** The first pattern that a heading matches decides. Headings that match none, such as CBM, are left out. */
const HEADINGS: Array<[string, RegExp]> = [
  ["container", /container|cntr|集装箱|柜号/],
  ["pallet", /pallet|palette|\bplt|托盘|栈板/],
  ["lot", /\b(?:lot|batch)\b|\bcharge(?:$|n)|losnummer|批号|批次/],
  ["net_grams", /\bn\.? ?w\b|\bnet|净重/],
  ["gross_grams", /\bg\.? ?w\b|gross|brutto|毛重/],
  ["from", /\b(?:from|von)\b|起始|起号/],
  ["to", /\b(?:to|bis)\b|结束|截止|止号/],
  ["range", new RegExp(`^c/?no|^c/n\\b|^${CARTON}[ .-]*(?:no|nr|num|#)|箱号`)],
  ["size", /size|dimension|meas|maße|abmessung|l ?[x×*] ?[wb]|尺寸|箱规|长.?宽.?高/],
  ["length", /^(?:l|length|länge)\b|^长/],
  ["width", /^(?:w|b|width|breite)\b|^宽/],
  ["height", /^(?:h|height|höhe)\b|^高/],
  ["", /cbm|volum|体积/],
  ["per_carton", new RegExp(`${PER_CARTON.source}|装箱数|装箱量|装量|入数`)],
  ["cartons", new RegExp(`\\b${CARTON}\\b|箱数|件数`)],
  ["quantity", /q'?ty|quantity|pcs|menge|stück|数量/],
  ["product", /item|artic|artikel|\bart\b|model|sku|style|product|produkt|货号|型号|编号|料号|款号/],
  ["name", /descr|goods|bezeichnung|品名|名称|产品/],
];
/** Title rows above the headings. */
const MAX_TITLE_ROWS = 20;

interface Column {
  key: string;
  heading: string;
  at: number;
}

function columnsOf(headings: string[]): Column[] {
  return headings.flatMap((text, at) => {
    const heading = text.normalize("NFKC").toLowerCase().trim();
    const key = HEADINGS.find(([, pattern]) => pattern.test(heading))?.[0];
    return key ? [{ key, heading, at }] : [];
  });
}

const hasDigit = (cells: string[]) => cells.some((cell) => /^\d/.test(cell));
const isHeadingRow = (cells: string[]) => {
  const keys = new Set(columnsOf(cells).map(({ key }) => key));
  return !hasDigit(cells) && keys.size >= 3 && (keys.has("product") || keys.has("name"));
};

/** Puts a second row of headings, such as a translation or `L W H`, together with the first. */
function joinHeadings(first: string[], second: string[]): string[] {
  const isSide = (text: string) => ["length", "width", "height"].includes(columnsOf([text])[0]?.key ?? "");
  return Array.from({ length: Math.max(first.length, second.length) }, (_, at) => {
    const [above = "", below = ""] = [first[at], second[at]];
    return isSide(below) ? below : `${above} ${below}`;
  });
}

function cartonCount(row: GridRow): number | null {
  const range = readRange(row.range ?? "");
  return range instanceof CellError ? parseWholeNumber(row.cartons ?? "") : (range.to ?? range.from) - range.from + 1;
}

/** Divides weights that are totals of their row by its cartons. */
export function weightsPerCarton(row: GridRow, keys: readonly string[]): GridRow {
  const count = cartonCount(row);
  const divided = keys.flatMap((key) => {
    const total = parseAmount(row[key] ?? "");
    if (total === "ambiguous" && count && count > 1) return [[key, `${row[key]}/${count}`]];
    if (!count || count < 1 || !total || total === "ambiguous" || total.scale > 3) return [];
    return [[key, sharedGramsText(total.value * 10 ** (3 - total.scale), count)]];
  });
  return { ...row, ...Object.fromEntries(divided) };
}

/** One column for each key: of several, the one that is per carton, or else the first that is no total. */
function chooseColumns(columns: Column[], rows: string[][]): Map<string, Column> {
  const rank = ({ heading }: Column) => (PER_CARTON.test(heading) ? 0 : TOTAL.test(heading) ? 2 : 1);
  // A column of "measurements" often holds CBM.
  const fits = ({ key, at }: Column) =>
    key !== "size" || rows.some((cells) => /\d\s*\D{0,2}[x×*].+[x×*]/i.test(cells[at] ?? ""));
  const ranked = columns.filter(fits).sort((one, other) => rank(other) - rank(one) || other.at - one.at);
  return new Map(ranked.map((column) => [column.key, column]));
}

/** In kilograms. What cannot be read keeps its unit, so that the form refuses it. */
function fromPounds(text: string): string {
  const pounds = parseAmount(text);
  if (!pounds || pounds === "ambiguous") return text && `${text} lb`;
  return gramsText(Math.round((pounds.value * 453.59237) / 10 ** pounds.scale));
}

function sheetRow(cells: string[], columns: Map<string, Column>): GridRow {
  const cell = (key: string) => cells[columns.get(key)?.at ?? -1] ?? "";
  const sides = ["length", "width", "height"].map(cell);
  const size = sides.every(Boolean) ? sides.join("×") : cell("size");
  const heading = (columns.get("length") ?? columns.get("size"))?.heading ?? "";
  const unit = /inch|\bin\b(?! ?[cm])|zoll|英寸/.test(heading) ? "in" : (/\b(mm|m)\b/.exec(heading)?.[1] ?? "");
  const direct = ["cartons", "quantity", "per_carton", "net_grams", "gross_grams", "pallet", "container", "lot"];
  return {
    ...Object.fromEntries(
      direct.map((key) => [
        key,
        /\blbs?\b|pound|磅/.test(columns.get(key)?.heading ?? "") ? fromPounds(cell(key)) : cell(key),
      ]),
    ),
    range: cell("range") || [cell("from"), cell("to")].filter(Boolean).join("-"),
    product: cell("product") || cell("name"),
    size: /\d$/.test(size) ? `${size}${unit}` : size,
  };
}

/** The rows of a sheet, or null if the text has no headings. */
export function readSheet(text: string): GridRow[] | null {
  const block = splitBlock(text);
  const top = block.slice(0, MAX_TITLE_ROWS).findIndex(isHeadingRow);
  const [first, second = []] = block.slice(top);
  if (top < 0 || !first) return null;
  const hasTwoRows = !hasDigit(second) && columnsOf(second).length > 0;
  const body = block.slice(top + (hasTwoRows ? 2 : 1));
  const columns = chooseColumns(columnsOf(hasTwoRows ? joinHeadings(first, second) : first), body);
  const totals = ["net_grams", "gross_grams"].filter((key) => TOTAL.test(columns.get(key)?.heading ?? ""));
  const rows: GridRow[] = [];
  for (const cells of body) {
    if (/^(?:(?:sub|grand )?total|summe|gesamt)\b|^(?:[合总小]计)/i.test(cells.find(Boolean) ?? "")) continue;
    const row = sheetRow(cells, columns);
    const above = rows.at(-1);
    if (!row.quantity && !row.per_carton) continue;
    // Merged cells reach the clipboard empty: the row shares the cartons, pallet or container of the one above.
    if (!row.range && !row.cartons) row.range = above?.range;
    for (const key of ["pallet", "container"]) row[key] ||= above?.[key];
    rows.push(weightsPerCarton(row, totals));
  }
  return rows;
}
