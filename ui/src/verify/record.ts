// Parses a ledger record and verifies its signature (protocol, section 3).

import { concatBytes, hash, toHex } from "./bytes";
import { canonicalBytes, depthOf, type Json, type JsonObject, MAX_DEPTH, omitMember } from "./canonical";
import { type Commitment, readCommitments } from "./commitment";
import { DAY_MS } from "./day";
import { fromBase58, isSignedBy } from "./keys";
import { ensure } from "./refusal";
import * as form from "./schema";

const KIND_PATTERN = /^[a-z-]{2,24}\.[a-z-]{2,40}\.[1-9][0-9]{0,2}$/;
const RECORD_MEMBERS = [
  "body",
  "claimed",
  "kind",
  "network",
  "nonce",
  "party",
  "proof",
  "reads",
  "refers",
  "seen",
  "subjects",
  "until",
];
const PROOF_MEMBERS = ["cryptosuite", "proofPurpose", "proofValue", "type", "verificationMethod"];
/** Maximum size of a record in bytes, including its proof. */
const MAX_RECORD_BYTES = 65_536;
/** The maximum time from `claimed` to `until`: thirty days, in milliseconds. */
const MAX_VALIDITY_MS = 30 * DAY_MS;

/** A structurally valid record. Its signature and inclusion are not checked yet. */
export type LedgerRecord = {
  /** RecordId, hex. */
  readonly id: string;
  readonly idBytes: Uint8Array;
  readonly body: JsonObject;
  readonly claimed: string;
  readonly commits: readonly Commitment[];
  readonly kind: string;
  readonly network: string;
  readonly party: string;
  readonly refers: readonly string[];
  readonly subjects: readonly string[];
  /** The did:key that signs. */
  readonly signer: string;
  readonly signature: Uint8Array;
  /** The 64 bytes signed. */
  readonly signed: Uint8Array;
  /** Canonical bytes of the whole record. */
  readonly leaf: Uint8Array;
};

/** Reads a record as specified in section 3. */
export function readRecord(value: Json, where: string): LedgerRecord {
  const object = form.exactObject(value, RECORD_MEMBERS, where, ["commits"]);
  const leaf = canonicalBytes(object);
  ensure(leaf.length <= MAX_RECORD_BYTES, "size", where);
  ensure(depthOf(object) <= MAX_DEPTH, "depth", where);
  const field = (key: string): Json => form.member(object, key, where);
  const claimed = form.readTime(field("claimed"), `${where}.claimed`);
  checkValidityPeriod(claimed, form.readTime(field("until"), `${where}.until`), `${where}.until`);
  form.readHex(field("nonce"), 16, `${where}.nonce`);
  const subjects = form.readSubjectIds(field("subjects"), 1, 64, `${where}.subjects`);
  checkReadSubjects(field("reads"), subjects, `${where}.reads`);
  checkSeenTurns(field("seen"), subjects, `${where}.seen`);
  const commits = object.get("commits");
  const proof = readProof(field("proof"), `${where}.proof`);
  const idBytes = hash(canonicalBytes(omitMember(object, "proof")));
  return {
    id: toHex(idBytes),
    idBytes,
    body: form.anyObject(field("body"), `${where}.body`),
    claimed,
    commits: commits === undefined ? [] : readCommitments(commits, `${where}.commits`),
    kind: form.textMatching(field("kind"), KIND_PATTERN, `${where}.kind`),
    network: toHex(form.readHex32(field("network"), `${where}.network`)),
    party: form.readKey(field("party"), `${where}.party`),
    refers: readReferencedIds(field("refers"), `${where}.refers`),
    subjects,
    signer: proof.signer,
    signature: proof.signature,
    signed: concatBytes(proof.hash, idBytes),
    leaf,
  };
}

function readReferencedIds(value: Json, where: string): readonly string[] {
  const refers = form.readHashes(value, 64, where).map(toHex);
  form.ensureAscending(refers, where);
  return refers;
}

function checkValidityPeriod(claimed: string, until: string, where: string): void {
  const length = Date.parse(until) - Date.parse(claimed);
  ensure(length > 0 && length <= MAX_VALIDITY_MS, "range", where);
}

function checkReadSubjects(value: Json, written: readonly string[], where: string): void {
  for (const read of form.readSubjectIds(value, 0, 64, where)) ensure(!written.includes(read), "order", where);
}

function checkSeenTurns(value: Json, written: readonly string[], where: string): void {
  for (const [subject, turn] of form.anyObject(value, where)) {
    ensure(written.includes(subject), "subject", where);
    form.readInteger(turn, 0, Number.MAX_SAFE_INTEGER, where);
  }
}

type Proof = { readonly signer: string; readonly signature: Uint8Array; readonly hash: Uint8Array };

function readProof(value: Json, where: string): Proof {
  const object = form.exactObject(value, PROOF_MEMBERS, where);
  const field = (key: string): Json => form.member(object, key, where);
  form.readConstant(field("type"), ["DataIntegrityProof"], `${where}.type`);
  form.readConstant(field("cryptosuite"), ["eddsa-jcs-2022"], `${where}.cryptosuite`);
  form.readConstant(field("proofPurpose"), ["assertionMethod"], `${where}.proofPurpose`);
  const method = form.readText(field("verificationMethod"), `${where}.verificationMethod`);
  const signer = form.readKey(method.split("#", 1)[0] ?? "", `${where}.verificationMethod`);
  ensure(method === `${signer}#${signer.slice("did:key:".length)}`, "form", `${where}.verificationMethod`);
  const value58 = form.readText(field("proofValue"), `${where}.proofValue`);
  const signature = value58.startsWith("z") ? fromBase58(value58.slice(1), 64) : null;
  ensure(signature !== null, "form", `${where}.proofValue`);
  return { signer, signature, hash: hash(canonicalBytes(omitMember(object, "proofValue"))) };
}

/** Refuses a record whose signature does not verify (ZIP-215). */
export function checkSignature(record: LedgerRecord, where: string): void {
  ensure(isSignedBy(record.signer, record.signature, record.signed), "signature", where);
}
