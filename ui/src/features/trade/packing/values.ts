// Converts between the input of the packing calls and what the user types.

import type { GoodsToShip, PackingDraft, PackingInput, PackingRow, Pallets, UserError } from "../../../api/generated";
import { assembleBody, nowInput } from "../../../shared/form/assemble";
import { FORWARDER_FIELD } from "../../../shared/form/commonFields";
import { toFormValues } from "../../../shared/form/fill";
import { decimalToInput, parseDecimal, parseWholeNumber, sizeText } from "../../../shared/form/numbers";
import type { Field, FormValues } from "../../../shared/form/spec";
import type { GridRow } from "../../../shared/grid/block";
import type { Body } from "../../../shared/records/payload";
import { CellError, cellReader, decimalText, gramsText, readAmount, readGrams, readSize } from "./cartonCells";

/** The typed form. A route of one leg is `from`, `to` and `mode`; any other is `legs`. */
export interface ShipValues extends FormValues {
  rows: GridRow[];
  orders?: string[];
  /** The numbers of the orders that the rows are for, once others were chosen. */
  rowOrders?: string[];
  /** The marks that were proposed for those orders. */
  proposedMarks?: string;
  containers: GridRow[];
  pallets: FormValues;
  /** The measures that fill the empty cells of rows without carton numbers. */
  carton: GridRow;
  /** The stored values that the form has seen. */
  opened?: object;
}

export const NUMBER_FIELD: Field = { path: "number", type: "text", label: "packing.number" };
export const ORDERS_FIELD: Field = { path: "orders", type: "subjects", from: ["orders"], optional: true, wide: false };
export const ONE_LEG_FIELDS: Field[] = [
  { path: "from", type: "place", label: "packing.from" },
  { path: "to", type: "place", label: "packing.to" },
  { path: "mode", type: "select", options: ["vessel", "rail", "truck", "air", "barge"] },
];
export const STOPS_FIELD: Field = { path: "legs", type: "flow", folds: "never" };
export const TRANSPORT_FIELDS: Field[] = [
  { path: "conveyance", type: "text", optional: true },
  { path: "bill_of_lading", type: "text", optional: true },
  { path: "eta", type: "time", optional: true, endOfDay: true },
];
export const OTHER_FIELDS: Field[] = [
  { path: "at", type: "when", optional: true, label: "packing.at" },
  { path: "origin", type: "country", optional: true, label: "packing.origin" },
];
export const MARKS_FIELD: Field = {
  path: "marks",
  type: "long",
  optional: true,
  label: "packing.marks",
  keepsLines: true,
};
export const PALLET_FIELDS: Field[] = ["count", "tare_grams", "size"].map((path) => ({
  path,
  type: "text",
  optional: true,
  label: `packing.pallet.${path}`,
}));

function amountText(decimal: string | null | undefined): string {
  const amount = parseDecimal(decimal ?? "");
  return amount ? decimalToInput(amount.value, amount.scale) : "";
}

/** A mass that does not divide among its cartons is written as `100/3`. */
export const sharedGramsText = (total: number, cartons: number): string =>
  total % cartons ? `${gramsText(total)}/${cartons}` : gramsText(total / cartons);

function readSharedGrams(text: string): { each: number; total?: number } | CellError {
  const [, mass = text, cartons] = /^(.+?)\s*\/\s*([1-9]\d{0,5})$/.exec(text) ?? [];
  const total = readGrams(mass);
  if (total instanceof CellError) return total;
  return cartons ? { each: Math.round(total / Number(cartons)), total } : { each: total };
}

function gridRow(row: PackingRow, numbers: Map<string, string>): GridRow {
  const mass = (each?: number | null, total?: number) =>
    total && row.from && row.to ? sharedGramsText(total, row.to - row.from + 1) : gramsText(each);
  return {
    range: [...new Set([row.from, row.to])].filter(Boolean).join("-") + (row.mark ? ` (${row.mark})` : ""),
    product: numbers.get(row.product) ?? row.product,
    quantity: amountText(row.quantity),
    per_carton: amountText(row.per_carton),
    net_grams: mass(row.net_grams, row.net_total_grams),
    gross_grams: mass(row.gross_grams, row.gross_total_grams),
    size: sizeText(row.size),
    pallet: String(row.pallet ?? ""),
    container: row.container ?? "",
    lot: row.lot ?? "",
    order: row.order ?? "",
  };
}

export const ordersOf = ({ subject, orders }: PackingInput): string[] =>
  orders ?? (subject.startsWith("order:") ? [subject] : []);

export function initialValues({ input, from, to, mode, goods }: PackingDraft): ShipValues {
  const numbers = new Map(goods.map((one) => [one.product, one.number]));
  const [leg, further] = input.legs;
  const body = input as unknown as Body;
  const isSimple = !further && !leg?.departs && !leg?.arrives;
  return {
    ...toFormValues([NUMBER_FIELD, FORWARDER_FIELD, ...TRANSPORT_FIELDS, MARKS_FIELD], body),
    ...(isSimple ? { from, to, mode: leg?.mode ?? mode } : toFormValues([STOPS_FIELD], body)),
    orders: ordersOf(input),
    rows: input.rows.map((row) => gridRow(row, numbers)),
    containers: input.containers.map((one) => ({
      number: one.number ?? "",
      kind: one.kind ?? "",
      seal: one.seal ?? "",
    })),
    pallets: {
      count: String(input.pallets?.count || ""),
      tare_grams: gramsText(input.pallets?.tare_grams),
      size: sizeText(input.pallets?.size),
    },
    carton: {},
  };
}

const searchKey = (text: string) => text.normalize("NFKC").trim().toLowerCase();

/** Finds a product by its article number, or by a name that only it has. */
export function productFinder(goods: GoodsToShip[]): (text: string | undefined) => GoodsToShip | undefined {
  const known = new Map<string, GoodsToShip | undefined>();
  for (const one of goods)
    for (const name of new Set(Object.values(one.name).map(searchKey)))
      known.set(name, known.has(name) ? undefined : one);
  for (const one of goods) known.set(searchKey(one.number), one);
  const exact = new Map(goods.map((one) => [one.number, one]));
  return (text = "") => exact.get(text) ?? known.get(searchKey(text));
}

/** `7`, `1-10`, `C1~C10`, or `11-20 (B1)` with what is written on the first carton. */
export function readRange(text: string): { from: number; to?: number; mark?: string } | CellError {
  const [, numbers = text, written] = /^(.*?\d)\s*\((.*\d.*)\)$/.exec(text) ?? [];
  const [, prefix, from, to] = /^(\D*)(\d{1,7})(?:\D*[-~–—至到]\D*(\d{1,7}))?\D*$/.exec(numbers) ?? [];
  if (!from) return new CellError("packing.carton-number");
  return { from: Number(from), ...(to && { to: Number(to) }), mark: written ?? (prefix ? prefix + from : undefined) };
}

const readCount = (text: string) => parseWholeNumber(text) ?? new CellError("not-a-count");

/** What an empty cell of a row stands for. */
export function defaultCell(row: GridRow, key: string, carton: GridRow): string | undefined {
  const isCounted = row.range?.trim() || (key === "per_carton" && row.cartons?.trim() && row.quantity?.trim());
  return row.product && !isCounted ? carton[key] : undefined;
}

function readRow(row: GridRow, path: string, values: ShipValues, one: GoodsToShip, problems: UserError[]): PackingRow {
  const read = <T>(key: string, parse: (text: string) => T | CellError) =>
    cellReader(problems)(`${path}.${key}`, row[key]?.trim() || defaultCell(row, key, values.carton), parse);
  const amount = (key: string) => {
    const number = read(key, (text) => readAmount(text, one.unit));
    return number && decimalText(number);
  };
  const goods = {
    ...read("range", readRange),
    cartons: read("cartons", readCount),
    product: one.product,
    quantity: amount("quantity"),
    per_carton: amount("per_carton"),
  };
  const [net, gross] = ["net_grams", "gross_grams"].map((key) => read(key, readSharedGrams));
  return {
    ...goods,
    net_grams: net?.each,
    net_total_grams: net?.total,
    gross_grams: gross?.each,
    gross_total_grams: gross?.total,
    size: read("size", readSize),
    pallet: read("pallet", readCount),
    container: read("container", String),
    lot: read("lot", String),
    order: read("order", String),
  };
}

function readPallets(values: FormValues, problems: UserError[]): Pallets {
  const read = cellReader(problems);
  return {
    count: read("pallets.count", values.count, readCount) ?? 0,
    tare_grams: read("pallets.tare_grams", values.tare_grams, readGrams),
    size: read("pallets.size", values.size, readSize),
  };
}

interface Assembled {
  /** Without the rows that cannot be read, and without a route if it is incomplete. */
  input: PackingInput;
  problems: UserError[];
  /** Moves the error of a call to its cell. */
  locate(problem: UserError): UserError;
}

const isFilled = (row: GridRow) => Object.entries(row).some(([key, cell]) => key !== "order" && cell?.trim());

export function assemble(
  subject: string,
  values: ShipValues,
  find: ReturnType<typeof productFinder>,
  keepsTime = false,
): Assembled {
  const route = values.legs ? [STOPS_FIELD] : ONE_LEG_FIELDS;
  const fields = [NUMBER_FIELD, ...route, FORWARDER_FIELD, ...TRANSPORT_FIELDS, ...OTHER_FIELDS, MARKS_FIELD];
  const typedAt = (values.at as { text?: string } | undefined)?.text?.trim();
  // A packing that replaces another keeps its time.
  const { body, problems } = assembleBody(fields, typedAt || keepsTime ? values : { ...values, at: nowInput() });
  const { from, to, mode, legs = [{ from, to, mode }], ...others } = body;
  const header = { number: "", ...others, legs: problems.length > 0 ? [] : legs };
  const [rows, positions]: [PackingRow[], number[]] = [[], []];
  values.rows.forEach((row, at) => {
    const one = find(row.product);
    const before = problems.length;
    if (one) {
      const read = readRow(row, `rows.${at}`, values, one, problems);
      if (problems.length > before) return;
      rows.push(read);
      positions.push(at);
    } else if (isFilled(row)) {
      const code = row.product?.trim() ? "packing.product" : "required";
      problems.push({ code, field: `rows.${at}.product`, values: { value: row.product ?? "" }, retry: false });
    }
  });
  const containers = values.containers.slice(0, values.containers.map(isFilled).lastIndexOf(true) + 1);
  const input = {
    subject,
    ...header,
    orders: values.orders,
    rows,
    containers,
    pallets: readPallets(values.pallets, problems),
  };
  const locate = (problem: UserError) => {
    const [, row, key] = /^rows\.(\d+)\.(\w+)/.exec(problem.field ?? "") ?? [];
    const cell = key === "from" || key === "to" ? "range" : key;
    return row ? { ...problem, field: `rows.${positions[Number(row)]}.${cell}` } : problem;
  };
  return { input: input as unknown as PackingInput, problems, locate };
}
