// Checks that a record's signing key held a mandate of its party (protocol, section 3).

import { isArray, isObject, type Json, type JsonObject } from "./canonical";
import type { LedgerRecord } from "./record";
import { ensure } from "./refusal";
import { isTime } from "./schema";

const LAST_MILLISECOND = Date.parse("9999-12-31T23:59:59.999Z");

/** Refuses a record whose signing key holds no mandate in the party's state (protocol, section 3). */
export function checkMandate(
  record: LedgerRecord,
  state: JsonObject,
  height: number,
  time: string,
  where: string,
): void {
  const entries = entriesOf(state.get("keys") ?? null);
  const authorised = entries.some((entry) => authorises(entry, record, height, time));
  ensure(authorised, "no-mandate", where);
}

/** The entries of a list or a table of mandates. */
function entriesOf(keys: Json): readonly Json[] {
  if (!isObject(keys)) return isArray(keys) ? keys : [];
  const rows = keys.get("rows") ?? null;
  const scopes = keys.get("scopes") ?? null;
  return isArray(rows) && isArray(scopes) ? rows.map((row) => entryOfRow(row, scopes)) : [];
}

/** The entry that a row stands for, or null. */
function entryOfRow(row: Json, scopes: readonly Json[]): Json {
  if (!isArray(row) || row.length < 5) return null;
  const [key, position = null, from = null, revoked = null, until = null] = row;
  const scope = isCount(position) ? (scopes[position] ?? null) : null;
  if (typeof key !== "string" || !isObject(scope)) return null;
  const expiry = isCount(until) && until <= LAST_MILLISECOND ? new Date(until).toISOString() : null;
  if (until !== null && expiry === null) return null;
  return new Map<string, Json>([
    ["from", from],
    ["key", `did:key:${key}`],
    ["kinds", scope.get("kinds") ?? null],
    ["revoked", revoked],
    ["until", expiry],
  ]);
}

/** Whether a mandate entry authorises the record. An entry with a missing or mistyped member authorises nothing. */
function authorises(entry: Json, record: LedgerRecord, height: number, time: string): boolean {
  if (!isObject(entry) || entry.get("key") !== record.signer) return false;
  const from = entry.get("from") ?? null;
  if (!isCount(from)) return false;
  // A party's root key registers it in the same block that records its mandate.
  if (!(from < height || (from === height && record.signer === record.party))) return false;
  const revoked = entry.get("revoked");
  if (revoked === undefined || !(revoked === null || (isCount(revoked) && height <= revoked))) return false;
  const until = entry.get("until");
  if (!(until === null || (typeof until === "string" && isTime(until) && time <= until))) return false;
  const kinds = entry.get("kinds") ?? null;
  if (!isArray(kinds) || !kinds.every((kind) => typeof kind === "string")) return false;
  return kinds.some((kind) => coversKind(kind, record.kind));
}

/** Whether a value is an integer of 0 or more. */
function isCount(value: Json): value is number {
  return typeof value === "number" && value >= 0;
}

function coversKind(mandated: string, kind: string): boolean {
  const [system, name] = kind.split(".");
  return mandated === "*" || mandated === `${system}.${name}` || mandated === `${system}.*`;
}
