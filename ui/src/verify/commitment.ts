// Parses and verifies salted commitments to private fields and their openings (protocol, section 11).

import { bytesEqual, hash, toHex, utf8 } from "./bytes";
import { canonicalBytes, depthOf, type Json } from "./canonical";
import { ensure } from "./refusal";
import { ensureAscending, exactObject, member, readArray, readHex32, textMatching } from "./schema";

const FIELD_NAME_PATTERN = /^[a-z0-9_.-]{1,60}$/;
const COMMITMENT_DOMAIN = utf8("sealroad-commitment.1");
const ZERO_BYTE = Uint8Array.of(0);
/** Maximum nesting depth of an opened value. */
const MAX_OPENING_DEPTH = 8;

/** A salted commitment to a private field: protocol, section 11. */
export type Commitment = { readonly name: string; readonly hash: Uint8Array };

/** A private field disclosed to every reader of the file. `record` is a RecordId in hex. */
export type Opening = {
  readonly name: string;
  readonly record: string;
  readonly salt: Uint8Array;
  readonly value: Json;
};

/** Reads a record's `commits`. */
export function readCommitments(value: Json, where: string): readonly Commitment[] {
  const found = readArray(value, 1, 32, where).map((one, i) => {
    const path = `${where}[${i}]`;
    const object = exactObject(one, ["hash", "name"], path);
    return {
      hash: readHex32(member(object, "hash", path), `${path}.hash`),
      name: textMatching(member(object, "name", path), FIELD_NAME_PATTERN, `${path}.name`),
    };
  });
  ensureAscending(
    found.map((one) => one.name),
    where,
  );
  return found;
}

/** Reads an evidence file's `openings`. */
export function readOpenings(value: Json, where: string): readonly Opening[] {
  const found = readArray(value, 0, Number.POSITIVE_INFINITY, where).map((one, i) =>
    readOpening(one, `${where}[${i}]`),
  );
  // All RecordIds have the same length, so comparing the concatenation compares the pair.
  ensureAscending(
    found.map((one) => one.record + one.name),
    where,
  );
  return found;
}

function readOpening(value: Json, where: string): Opening {
  const object = exactObject(value, ["name", "record", "salt", "value"], where);
  const opened = member(object, "value", where);
  ensure(depthOf(opened) <= MAX_OPENING_DEPTH, "depth", `${where}.value`);
  return {
    name: textMatching(member(object, "name", where), FIELD_NAME_PATTERN, `${where}.name`),
    record: toHex(readHex32(member(object, "record", where), `${where}.record`)),
    salt: readHex32(member(object, "salt", where), `${where}.salt`),
    value: opened,
  };
}

/** The hash a record carries for a private field. */
export function commitmentHash(name: string, salt: Uint8Array, value: Json): Uint8Array {
  const content = canonicalBytes(
    new Map<string, Json>([
      ["name", name],
      ["value", value],
    ]),
  );
  return hash(COMMITMENT_DOMAIN, ZERO_BYTE, salt, ZERO_BYTE, content);
}

/** Refuses an opening that matches no commitment of the record. */
export function checkOpening(opening: Opening, commits: readonly Commitment[], where: string): void {
  const commitment = commits.find((one) => one.name === opening.name);
  ensure(commitment !== undefined, "opening-name", where);
  ensure(bytesEqual(commitment.hash, commitmentHash(opening.name, opening.salt, opening.value)), "opening-hash", where);
}
