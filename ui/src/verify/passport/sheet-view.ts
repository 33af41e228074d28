// Renders the public values of the data sheet: those of the product, overlaid by its lot's and by one unit's.

import { hash, toHex, utf8 } from "../bytes";
import { isObject, type Json } from "../canonical";
import { element } from "../page/dom";
import { asLocalText, asText, toJson, valueAt } from "../page/values";
import type { FetchFile } from "./data";
import { link } from "./details-view";
import { textAt, type VerifiedGoods } from "./goods";
import { card, foldedCard, paragraph, type View } from "./parts";

/** The files over which a lot's units are spread. */
const UNIT_FILES = 64;
/** A longer sheet is folded. */
const MAX_OPEN_ROWS = 8;
const NOT_APPLICABLE = "-";

const membersOf = (value: Json) => (isObject(value) ? [...value] : []);

/** The number of the file that would hold a unit, and its hash if the owner has published such a file. */
function unitFileOf(goods: VerifiedGoods, serial: string) {
  const number = (hash(utf8(serial))[0] ?? 0) % UNIT_FILES;
  return { number, sha256: textAt(goods.published("unit-sheets")[0], String(number)) };
}

/** The site's file with a unit's values; null if there is none to be had. */
export async function fetchUnitSheets(goods: VerifiedGoods, serial: string, fetchFile: FetchFile) {
  const { number, sha256 } = unitFileOf(goods, serial);
  return sha256 === null ? null : fetchFile(`sheets/${number}.json`).catch(() => null);
}

/** A unit's rows by key; null if the file is not the one that the owner has signed. */
function unitRows({ goods, data }: View, serial: string): (readonly [string, Json])[] | null {
  const { sha256 } = unitFileOf(goods, serial);
  if (sha256 === null) return [];
  if (typeof data.unit_sheets !== "string" || toHex(hash(utf8(data.unit_sheets))) !== sha256) return null;
  let file: Json;
  try {
    file = toJson(JSON.parse(data.unit_sheets));
  } catch {
    return null;
  }
  const id = toHex(hash(utf8(`${textAt(goods.lot, "subject")}\n${serial}`))).slice(0, 16);
  return membersOf(valueAt(file, "units", id)).map(([key, value]) => [
    key,
    new Map([...membersOf(valueAt(file, "rows", key)), ["value", value]]),
  ]);
}

function labelText({ translator, names }: View, label: Json): string | null {
  const signed = asLocalText(label);
  return translator.local({ ...names?.labels?.[signed?.en ?? ""], ...signed });
}

/** Addresses are links only if the source is confirmed, as with contacts. */
function valueView(view: View, row: Json): (HTMLElement | string | null)[] {
  const { translator, isConfirmed } = view;
  const value = textAt(row, "value") ?? "";
  switch (textAt(row, "type")) {
    case "number":
      return [`${translator.decimal(value)} ${textAt(row, "unit") ?? ""}`.trim()];
    case "day":
      return [translator.day(value)];
    case "url":
      return [isConfirmed ? link(value) : value];
    case "choice":
      return [labelText(view, valueAt(row, "choices", value)) ?? value];
    case "list":
      return value.split(" | ").map((entry) => paragraph(entry));
    default:
      return [translator.local({ en: value })];
  }
}

export function dataSheetView(view: View, serial: string | null): HTMLElement | null {
  const { translator, goods } = view;
  const ofUnit = serial === null ? [] : unitRows(view, serial);
  const published = [...goods.publishedByKey("data-sheet").values()].flatMap(membersOf);
  const rows = [...new Map([...published, ...(ofUnit ?? [])]).values()]
    .filter((row) => asText(valueAt(row, "value")) !== NOT_APPLICABLE)
    .sort((one, other) => Number(valueAt(one, "position")) - Number(valueAt(other, "position")));
  if (rows.length === 0 && ofUnit !== null) return null;
  const lines = rows.map((row) =>
    element(
      "div",
      {},
      element("dt", {}, labelText(view, valueAt(row, "label"))),
      element("dd", {}, ...valueView(view, row)),
    ),
  );
  const content = [
    paragraph(ofUnit === null && translator.text("sheet.unit-missing"), "bad"),
    element("dl", {}, ...lines),
    paragraph(translator.text("sheet.stated"), "soft"),
  ];
  return rows.length > MAX_OPEN_ROWS
    ? foldedCard("data-sheet", translator.text("section.data-sheet"), ...content)
    : card(translator, "data-sheet", ...content);
}
