// Parses form input into a record body. Nothing is guessed: invalid input becomes an error on its field.

import type { JsonValue, LocalText, UserError } from "../../api/generated";
import { type MoneyInput, parseMinorUnits } from "../format/money";
import type { Body } from "../records/payload";
import { currentTime } from "../time/clock";
import { DAY_MS } from "../time/day";
import { asDateOnly, END_OF_DAY, utcOffset } from "../time/zones";
import { localiseDateInput, parseDate } from "./dates";
import { ambiguousNumberError, parseAmount, parseDecimal, parseWholeNumber } from "./numbers";
import { parsePrices, pricedLines } from "./prices";
import type { Field, FormValues, ParsedField } from "./spec";

interface AssembledBody {
  body: Body;
  problems: UserError[];
}

/**
 * Parses a local time such as `2026-11-03 14:02`, in any format `parseDate` accepts, at an offset such as `+08:00`.
 * An offset in the text comes first. Returns UTC with milliseconds, or null if invalid.
 */
export function parseInstant(text: string, zone: string, defaultTime = "00:00:00.000"): string | null {
  const input = parseDate(text);
  if (!input || !/^[+-]\d\d:\d\d$/.test(zone)) return null;
  const date = new Date(`${input.day}T${input.clock ? `${input.clock}:00.000` : defaultTime}${input.zone ?? zone}`);
  return Number.isNaN(date.getTime()) ? null : date.toISOString();
}

/** Whether two inputs differ by more than the offsets at which they state their times. */
export function isEdited(before: FormValues, after: FormValues): boolean {
  const asInstant = (_key: string, value: { text?: string; zone?: string } | null) =>
    (value?.text && value.zone && parseInstant(value.text, value.zone)) || value;
  return JSON.stringify(before, asInstant) !== JSON.stringify(after, asInstant);
}

/** `2026-11-03 14:02`: the local time at `zone`. */
function localTimeAt(iso: string, zone: string): string {
  const match = /^([+-])(\d\d):(\d\d)$/.exec(zone);
  const minutes = match ? (Number(match[2]) * 60 + Number(match[3])) * (match[1] === "-" ? -1 : 1) : 0;
  return new Date(new Date(iso).getTime() + minutes * 60_000).toISOString().slice(0, 16).replace("T", " ");
}

/** Formats a timestamp as input text, in local time at `zone`. */
export const formatTimeInput = (iso: string, zone: string): string => localiseDateInput(localTimeAt(iso, zone));

/** The local date and minute as digits, for generated numbers: `202611031402`. */
export const localMinuteDigits = (): string =>
  localTimeAt(currentTime().toISOString(), utcOffset(new Date())).replace(/\D/g, "");

/** The start of a generated number, which no other computer of the firm uses. */
export const ownPrefix = (prefix: string, letter?: string): string => (letter ? `${prefix}-${letter}` : prefix);

/** Generates a document number from the local date and time. Users with their own numbering overwrite it. */
export function generateNumber(prefix: string, letter?: string): string {
  const minute = localMinuteDigits();
  const second = currentTime().toISOString().slice(17, 19);
  return `${ownPrefix(prefix, letter)}-${minute.slice(2, 8)}-${minute.slice(8)}${second}`;
}

export function nowInput(): { text: string; zone: string } {
  const zone = utcOffset(new Date());
  return { text: formatTimeInput(currentTime().toISOString(), zone), zone };
}

/** Converts a record's timestamp to a field value. A date-only timestamp gives only the date. */
export function toTimeInput(iso: string): { text: string; zone: string } {
  const dateOnly = asDateOnly(iso);
  const zone = dateOnly?.zone ?? utcOffset(new Date(iso));
  return { text: dateOnly ? localiseDateInput(dateOnly.day) : formatTimeInput(iso, zone), zone };
}

/** The field value for the date `days` from now. */
export function dateInputInDays(days: number): { text: string; zone: string } {
  const { text, zone } = toTimeInput(new Date(currentTime().getTime() + days * DAY_MS).toISOString());
  return { text: text.slice(0, 10), zone };
}

/** A record's text has no line breaks or tabs. */
const joinLines = (text: string): string =>
  text
    .split(/[\t\n\v\f\r\u0085\u2028\u2029]/)
    .map((line) => line.trim())
    .filter(Boolean)
    .join(" ");

function parseLocalText(value: unknown): ParsedField {
  const input = (value ?? {}) as LocalText;
  const nonEmpty = Object.entries(input).flatMap(([tag, text]) => (text?.trim() ? [[tag, joinLines(text)]] : []));
  return nonEmpty.length ? { value: Object.fromEntries(nonEmpty) } : {};
}

function parseQuantity(value: unknown): ParsedField {
  const input = (value ?? {}) as { text?: string; unit?: string };
  if (!input.text?.trim()) return {};
  const number = parseAmount(input.text, input.unit);
  if (number === "ambiguous") return ambiguousNumberError(input.text);
  if (!number) return { problem: "not-a-number" };
  return input.unit ? { value: { ...number, unit: input.unit } } : { problem: "no-unit" };
}

function parseTime(value: unknown, withZone: boolean, defaultTime?: string): ParsedField {
  const input = (value ?? {}) as { text?: string; zone?: string };
  if (!input.text?.trim()) return {};
  const zone = parseDate(input.text)?.zone ?? input.zone ?? utcOffset(new Date());
  const time = parseInstant(input.text, zone, defaultTime);
  if (!time) return { problem: "not-a-time" };
  return { value: withZone ? { time, zone } : time };
}

function parseParty(value: unknown): ParsedField {
  const id = String(value ?? "");
  if (!id) return {};
  return { value: id.startsWith("did:") ? { party: id } : { partner: id } };
}

function parseMass(value: unknown): ParsedField {
  const text = String(value ?? "").trim();
  if (!text) return {};
  const kilograms = parseAmount(text);
  if (kilograms === "ambiguous") return ambiguousNumberError(text);
  if (!kilograms || kilograms.scale > 3) return { problem: "not-a-mass" };
  return { value: kilograms.value * 10 ** (3 - kilograms.scale) };
}

/** A number as an import stores it: a text with a decimal point. */
function parseDecimalText(value: unknown): ParsedField {
  const text = String(value ?? "").trim();
  if (!text) return {};
  const amount = parseAmount(text);
  if (amount === "ambiguous") return ambiguousNumberError(text);
  return amount ? { value: (amount.value / 10 ** amount.scale).toFixed(amount.scale) } : { problem: "not-a-number" };
}

function parseCount(value: unknown): ParsedField {
  const text = String(value ?? "").trim();
  if (!text) return {};
  const count = parseWholeNumber(text);
  return count === null ? { problem: "not-a-count" } : { value: count };
}

/** Parses a percentage into basis points. */
function parseShare(value: unknown): ParsedField {
  const text = String(value ?? "")
    .replace(/[%％]/, "")
    .trim();
  if (!text) return {};
  const percent = parseDecimal(text);
  if (!percent || percent.scale > 2) return { problem: "not-a-share" };
  return { value: percent.value * 10 ** (2 - percent.scale) };
}

function parseMoney(value: unknown): ParsedField {
  const input = value as MoneyInput | undefined;
  if (!input?.text?.trim()) return {};
  const amount = parseMinorUnits(input.text, input.currency);
  return typeof amount === "number" ? { value: { amount, currency: input.currency } } : { problem: amount };
}

/** Parses an HS code, which may contain dots or spaces: `6912.00`. */
function parseHsCode(field: Field, value: unknown): ParsedField {
  const text = String(value ?? "").trim();
  if (!text) return {};
  const digits = text.normalize("NFKC").replace(/[\s.]/g, "");
  if (!/^\d+$/.test(digits)) return { value: text };
  return field.nationalPath && digits.length > 6
    ? { value: digits.slice(0, 6), nationalCode: digits }
    : { value: digits };
}

function parseDay(field: Field, value: unknown): ParsedField {
  const text = String(value ?? "").trim();
  if (!text) return {};
  // A certificate is valid until the end of its last day.
  const day = parseDate(text)?.day;
  const time = day ? parseInstant(`${day} ${field.path.includes("until") ? "23:59" : "00:00"}`, "+00:00") : null;
  return time ? { value: time } : { problem: "not-a-day" };
}

function parseSelection(field: Field, value: unknown): ParsedField {
  const input = (value ?? []) as string[];
  const order = field.options;
  const list = order ? order.filter((option) => input.includes(option)) : [...new Set(input)].sort();
  // An empty selection is omitted unless the field asks for an empty list.
  return list.length || field.empty ? { value: [...list] } : {};
}

function parseStringList(field: Field, value: unknown): ParsedField {
  const list = String(value ?? "")
    .split(/[,;，、\n]/)
    .map((word) => word.trim())
    .filter(Boolean);
  return list.length || (field.empty ?? field.optional) ? { value: list } : {};
}

function parseList(field: Field, value: unknown, path: string): ParsedField {
  const input = (value ?? []) as FormValues[];
  const parts = input.map((entry, n) => assembleBody(field.fields ?? [], entry, `${path}.${n}.`));
  const inner = parts.flatMap((part) => part.problems);
  if (parts.length < (field.minEntries ?? 0)) return { problem: "required" };
  if (parts.length === 0 && field.empty === false) return {};
  return { value: parts.map((part) => part.body) as JsonValue, inner };
}

function parseGroup(field: Field, value: unknown, path: string): ParsedField {
  if (field.optional && !value) return {};
  const part = assembleBody(field.fields ?? [], (value ?? {}) as FormValues, `${path}.`);
  return { value: { ...part.body, ...field.constants } as JsonValue, inner: part.problems };
}

/**
 * Route times must ascend, so a date-only time whose end of day is after the next time becomes the start of that day.
 */
function ensureAscendingTimes(legs: Array<{ [key in "departs" | "arrives"]: JsonValue | undefined }>): void {
  let next: string | undefined;
  for (const leg of [...legs].reverse())
    for (const name of ["arrives", "departs"] as const) {
      const time = leg[name];
      if (typeof time !== "string") continue;
      const dateOnly = next !== undefined && time > next && asDateOnly(time);
      next = (dateOnly && parseInstant(dateOnly.day, dateOnly.zone)) || time;
      leg[name] = next;
    }
}

/** Builds legs from stops, so that each leg starts where the previous one ends. */
function parseRoute(value: unknown, path: string): ParsedField {
  const stops = (value ?? []) as FormValues[];
  if (stops.length < 2) return { problem: "required" };
  const inner: UserError[] = [];
  const legs = stops.slice(1).map((stop, n) => {
    const previous = stops[n] as FormValues;
    const mode: Field = { path: "mode", type: "select" };
    const departs: Field = { path: "departs", type: "time", optional: true, endOfDay: true };
    const arrives: Field = { path: "arrives", type: "time", optional: true, endOfDay: true };
    const from = assembleBody([{ path: "place", type: "place" }, departs], previous, `${path}.${n}.`);
    const to = assembleBody([{ path: "place", type: "place" }, mode, arrives], stop, `${path}.${n + 1}.`);
    inner.push(
      ...from.problems,
      ...(n === stops.length - 2 ? to.problems : to.problems.filter((p) => !p.field?.endsWith("place"))),
    );
    return {
      from: from.body.place,
      to: to.body.place,
      mode: to.body.mode,
      departs: from.body.departs,
      arrives: to.body.arrives,
    };
  });
  ensureAscendingTimes(legs);
  return { value: legs as JsonValue, inner };
}

function parseField(field: Field, value: unknown, path: string): ParsedField {
  switch (field.type) {
    case "local":
      return parseLocalText(value);
    case "quantity":
      return parseQuantity(value);
    case "when":
      return parseTime(value, true);
    case "time":
      return parseTime(value, false, field.endOfDay ? END_OF_DAY : undefined);
    case "day":
      return parseDay(field, value);
    case "who":
      return parseParty(value);
    case "yes-no":
      return value ? { value: value === field.options?.[0] } : {};
    case "grams":
      return parseMass(value);
    case "decimal":
      return parseDecimalText(value);
    case "count":
      return parseCount(value);
    case "hs":
      return parseHsCode(field, value);
    case "share":
      return parseShare(value);
    case "money":
      return parseMoney(value);
    case "many":
    case "parties":
    case "subjects":
      return parseSelection(field, value);
    case "texts":
      return parseStringList(field, value);
    case "list":
      return parseList(field, value, path);
    case "group":
      return parseGroup(field, value, path);
    case "flow":
      return parseRoute(value, path);
    case "custom":
      return field.custom?.parse(value, path) ?? {};
    case "place":
      return value ? { value: value as JsonValue } : {};
    default: {
      const text = String(value ?? "").trim();
      return text ? { value: field.keepsLines ? text : joinLines(text) } : {};
    }
  }
}

/** Builds a record body from a form's values and collects the parse errors. */
export function assembleBody(fields: Field[], values: FormValues, prefix = ""): AssembledBody {
  return collectFields(fields, prefix, (field, path) => parseField(field, values[field.path], path));
}

/** Builds the private fields that accompany `publicBody`, whose lines the prices refer to. */
export function assemblePrivate(fields: Field[], values: FormValues, publicBody: Body): AssembledBody {
  const lines = (field: Field) => (field.type === "prices" ? pricedLines(field, publicBody) : null);
  const applicable = fields.filter((field) => lines(field)?.length !== 0);
  return collectFields(applicable, "", (field, path) => {
    const priced = lines(field);
    return priced ? parsePrices(values[field.path], priced, path) : parseField(field, values[field.path], path);
  });
}

function collectFields(
  fields: Field[],
  prefix: string,
  parse: (field: Field, path: string) => ParsedField,
): AssembledBody {
  const body: Body = {};
  const problems: UserError[] = [];
  for (const field of fields) {
    const path = `${prefix}${field.path}`;
    const parsed = parse(field, path);
    if (parsed.inner) problems.push(...parsed.inner);
    const problem = parsed.problem ?? (parsed.value === undefined && !field.optional ? "required" : undefined);
    if (problem) problems.push({ code: problem, field: path, values: parsed.values ?? {}, retry: false });
    if (parsed.value !== undefined) body[field.path] = parsed.value;
    if (field.nationalPath && parsed.nationalCode) body[field.nationalPath] = parsed.nationalCode;
  }
  return { body, problems };
}
