// Validating readers for the protocol's JSON types: objects, integers, hashes, keys, subjects and times.

import { fromHex } from "./bytes";
import { isArray, isObject, type Json, type JsonObject } from "./canonical";
import { checkKey } from "./keys";
import { ensure } from "./refusal";

const OWNED_SUBJECT = /^[a-z][a-z-]{1,19}:(did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}):[A-Za-z0-9._~%/-]+$/;
const PUBLIC_SUBJECT = /^(?:gs1|container|tracking|alliance):[A-Za-z0-9._~%/-]+$/;
const TIME_PATTERN = /^([2-9][0-9]{3})-([0-9]{2})-([0-9]{2})T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]\.[0-9]{3}Z$/;

/** Reads a required member. */
export function member(object: JsonObject, key: string, where: string): Json {
  const value = object.get(key);
  ensure(value !== undefined, "members", `${where}.${key}`);
  return value;
}

/** Reads an object with exactly these members (those of `optional` may be absent). */
export function exactObject(
  value: Json,
  keys: readonly string[],
  where: string,
  optional: readonly string[] = [],
): JsonObject {
  const object = anyObject(value, where);
  for (const key of keys) ensure(object.has(key), "members", `${where}.${key}`);
  for (const key of object.keys()) ensure(keys.includes(key) || optional.includes(key), "members", `${where}.${key}`);
  return object;
}

/** Reads an object. */
export function anyObject(value: Json, where: string): JsonObject {
  ensure(isObject(value), "type", where);
  return value;
}

/** Reads an array of `min` to `max` elements. */
export function readArray(value: Json, min: number, max: number, where: string): readonly Json[] {
  ensure(isArray(value), "type", where);
  ensure(value.length >= min && value.length <= max, "range", where);
  return value;
}

/** Reads a string. */
export function readText(value: Json, where: string): string {
  ensure(typeof value === "string", "type", where);
  return value;
}

/** Reads a string that matches a pattern. */
export function textMatching(value: Json, pattern: RegExp, where: string): string {
  const found = readText(value, where);
  ensure(pattern.test(found), "form", where);
  return found;
}

/** Reads one of the allowed strings. */
export function readConstant<T extends string>(value: Json, allowed: readonly T[], where: string): T {
  const found = readText(value, where);
  const known = allowed.find((one) => one === found);
  ensure(known !== undefined, "form", where);
  return known;
}

/** Reads an integer of the given range. */
export function readInteger(value: Json, min: number, max: number, where: string): number {
  ensure(typeof value === "number", "type", where);
  ensure(value >= min && value <= max, "range", where);
  return value;
}

/** Reads lower-case hex of exactly `length` bytes. */
export function readHex(value: Json, length: number, where: string): Uint8Array {
  const bytes = fromHex(readText(value, where), length);
  ensure(bytes !== null, "hex", where);
  return bytes;
}

/** Reads hex32. */
export function readHex32(value: Json, where: string): Uint8Array {
  return readHex(value, 32, where);
}

/** Reads an array of hex32. */
export function readHashes(value: Json, max: number, where: string): readonly Uint8Array[] {
  return readArray(value, 0, max, where).map((one, i) => readHex32(one, `${where}[${i}]`));
}

/** Reads a did:key, point checks included. */
export function readKey(value: Json, where: string): string {
  const did = readText(value, where);
  checkKey(did, where);
  return did;
}

/** Reads a subject (protocol, section 2), the point checks of its party included. */
export function readSubjectId(value: Json, where: string): string {
  const found = readText(value, where);
  ensure(found.length >= 3 && found.length <= 200, "subject", where);
  if (PUBLIC_SUBJECT.test(found)) return found;
  const party = OWNED_SUBJECT.exec(found)?.[1];
  ensure(party !== undefined, "subject", where);
  checkKey(party, where);
  return found;
}

/** Reads a sorted array of distinct subjects. */
export function readSubjectIds(value: Json, min: number, max: number, where: string): readonly string[] {
  const found = readArray(value, min, max, where).map((one, i) => readSubjectId(one, `${where}[${i}]`));
  ensureAscending(found, where);
  return found;
}

/** Reads a time. */
export function readTime(value: Json, where: string): string {
  const found = readText(value, where);
  ensure(isTime(found), "time", where);
  return found;
}

/** Whether a string is a valid time (protocol, section 2): an existing day in the years 2000–9999. */
export function isTime(found: string): boolean {
  const parts = TIME_PATTERN.exec(found);
  if (parts === null) return false;
  const [year = 0, month = 0, day = 0] = parts.slice(1).map(Number);
  return month >= 1 && month <= 12 && day >= 1 && day <= daysInMonth(year, month);
}

function daysInMonth(year: number, month: number): number {
  if (month === 2) return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 29 : 28;
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31;
}

/** Refuses strings that are not strictly ascending as bytes. All of them are ASCII, so code units equal bytes. */
export function ensureAscending(texts: readonly string[], where: string): void {
  for (let i = 1; i < texts.length; i++) {
    ensure((texts[i - 1] ?? "") < (texts[i] ?? ""), "order", `${where}[${i}]`);
  }
}

/** The subject that holds a party's keys. */
export function partySubject(party: string): string {
  return `party:${party}:self`;
}
