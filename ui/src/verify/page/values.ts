// Extracts typed values from record bodies and states. A ledger's founder controls these, so malformed input gives null
// and never throws.

import { isToken } from "../../shared/format/sealed";
import { isArray, isObject, type Json } from "../canonical";
import { isTime } from "../schema";

/** A text by language. */
export type LocalText = Readonly<Record<string, string>>;
export type Place = { readonly name: string; readonly country: string | null; readonly locode: string | null };
/** A UTC time with the local offset in minutes. */
export type Moment = { readonly time: string; readonly offset: number };
export type Quantity = { readonly millionths: bigint; readonly unit: string };

/** The member at the end of a path of names. */
export function valueAt(value: Json | undefined, ...path: readonly string[]): Json {
  return path.reduce<Json>((inner, name) => (isObject(inner) ? (inner.get(name) ?? null) : null), value ?? null);
}

/** Plain data in the form in which evidence is parsed. */
export function toJson(value: unknown): Json {
  if (Array.isArray(value)) return value.map(toJson);
  if (typeof value !== "object" || value === null || value instanceof Map) return (value ?? null) as Json;
  return new Map(Object.entries(value).map(([name, member]) => [name, toJson(member)]));
}

/** A text that the file does not open is as good as none. */
export const asText = (value: Json): string | null =>
  typeof value === "string" && value !== "" && !isToken(value) ? value : null;
export const asList = (value: Json): readonly Json[] => (isArray(value) ? value : []);

export function asLocalText(value: Json): LocalText | null {
  const texts = ["en", "de", "zh"].flatMap((language) => {
    const text = asText(valueAt(value, language));
    return text === null ? [] : [[language, text] as const];
  });
  return texts.length === 0 ? null : Object.fromEntries(texts);
}

export function asCountry(value: Json): string | null {
  return typeof value === "string" && /^[A-Z]{2}$/.test(value) ? value : null;
}

/** For the public a place has only its code. */
export function asPlace(value: Json): Place | null {
  const locode = asText(valueAt(value, "locode"));
  const name = asText(valueAt(value, "name")) ?? locode;
  const country = asCountry(valueAt(value, "country") ?? locode?.slice(0, 2) ?? null);
  return name === null ? null : { name, country, locode };
}

export function asMoment(value: Json): Moment | null {
  const time = asText(valueAt(value, "time"));
  if (time === null || !isTime(time)) return null;
  const [, sign = "+", hours = 0, minutes = 0] =
    /^([+-])(\d\d):(\d\d)$/.exec(asText(valueAt(value, "zone")) ?? "") ?? [];
  return { time, offset: (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) };
}

export function asQuantity(digits: Json, scale: Json, unit: Json): Quantity | null {
  if (typeof digits !== "number" || typeof scale !== "number" || typeof unit !== "string") return null;
  if (digits < 0 || scale < 0 || scale > 6) return null;
  return { millionths: BigInt(digits) * 10n ** BigInt(6 - scale), unit };
}
