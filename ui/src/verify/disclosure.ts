// Parses the statement and the attestation of evidence for an audience (protocol, section 25).

import { hash, toHex } from "./bytes";
import { canonicalBytes, type Json, type JsonObject } from "./canonical";
import { readSignatures, type Signature } from "./commit";
import * as form from "./schema";

const MAX_INTEGER = Number.MAX_SAFE_INTEGER;

/** What a file of form 3 has in place of `subjects`. */
export type Disclosure = {
  /** The statement's subject. */
  readonly about: string;
  /** `public`, a party, or a partner's subject. */
  readonly audience: string;
  /** Height of the newest record that the statement reflects. */
  readonly changed: number;
  /** The business facts, which no check interprets. */
  readonly facts: JsonObject;
  /** For each author, an object whose `keys` are its mandates. */
  readonly mandates: ReadonlyMap<string, JsonObject>;
  /** The RecordIds that the file must hold, hex, sorted. */
  readonly records: readonly string[];
  /** Hash of the statement, hex. */
  readonly statementHash: string;
  readonly attestation: { readonly block: string; readonly signatures: readonly Signature[] };
};

/** Reads the members `statement` and `attestation` of a file. */
export function readDisclosure(statement: Json, attestation: Json): Disclosure {
  const keys = ["about", "audience", "changed", "facts", "form", "mandates", "records"];
  const object = form.exactObject(statement, keys, "statement");
  const field = (key: string): Json => form.member(object, key, "statement");
  form.readConstant(field("form"), ["sealroad-statement.1"], "statement.form");
  const records = form.readHashes(field("records"), MAX_INTEGER, "statement.records").map(toHex);
  form.ensureAscending(records, "statement.records");
  const signed = form.exactObject(attestation, ["block", "signatures"], "attestation");
  return {
    about: form.readSubjectId(field("about"), "statement.about"),
    audience: readAudience(field("audience"), "statement.audience"),
    changed: form.readInteger(field("changed"), 1, MAX_INTEGER, "statement.changed"),
    facts: form.anyObject(field("facts"), "statement.facts"),
    mandates: readMandates(field("mandates"), "statement.mandates"),
    records,
    statementHash: toHex(hash(canonicalBytes(object))),
    attestation: {
      block: toHex(form.readHex32(form.member(signed, "block", "attestation"), "attestation.block")),
      signatures: readSignatures(form.member(signed, "signatures", "attestation"), "attestation.signatures"),
    },
  };
}

function readAudience(value: Json, where: string): string {
  const text = form.readText(value, where);
  if (text === "public") return text;
  return text.startsWith("partner:") ? form.readSubjectId(text, where) : form.readKey(text, where);
}

function readMandates(value: Json, where: string): ReadonlyMap<string, JsonObject> {
  const found = form.readArray(value, 0, MAX_INTEGER, where).map((one, i) => {
    const path = `${where}[${i}]`;
    const object = form.exactObject(one, ["keys", "party"], path);
    form.readArray(form.member(object, "keys", path), 0, MAX_INTEGER, `${path}.keys`);
    return [form.readKey(form.member(object, "party", path), `${path}.party`), object] as const;
  });
  form.ensureAscending(
    found.map(([party]) => party),
    where,
  );
  return new Map(found);
}

/** The bytes a validator signs to attest the statement. */
export function attestationBytes({ attestation, statementHash }: Disclosure, network: string): Uint8Array {
  return canonicalBytes(
    new Map<string, Json>([
      ["block", attestation.block],
      ["domain", "sealroad-attestation.1"],
      ["network", network],
      ["statement", statementHash],
    ]),
  );
}
