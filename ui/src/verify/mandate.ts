// Checks that a record's signing key held a mandate of its party (protocol, section 3).

import { isArray, isObject, type Json, type JsonObject } from "./canonical";
import type { LedgerRecord } from "./record";
import { ensure } from "./refusal";
import { isTime } from "./schema";

/** Refuses a record whose signing key holds no mandate in the party's state (protocol, section 3). */
export function checkMandate(
  record: LedgerRecord,
  state: JsonObject,
  height: number,
  time: string,
  where: string,
): void {
  const entries = state.get("keys") ?? null;
  const authorised = isArray(entries) && entries.some((entry) => authorises(entry, record, height, time));
  ensure(authorised, "no-mandate", where);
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
