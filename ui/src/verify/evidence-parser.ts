// Parses an evidence file and validates its structure, which is check 1 of protocol section 10.

import {
  canonicalBytes,
  depthOf,
  type Json,
  type JsonObject,
  MAX_DEPTH,
  MAX_EVIDENCE_DEPTH,
  parseCanonical,
} from "./canonical";
import { type CommitCertificate, type Genesis, type Header, readCertificate, readGenesis, readHeader } from "./commit";
import { type Opening, readOpenings } from "./commitment";
import { type Disclosure, readDisclosure } from "./disclosure";
import type { IndexProof } from "./index-proof";
import { type LedgerRecord, readRecord } from "./record";
import { ensure } from "./refusal";
import * as form from "./schema";
import { readSetChanges, type SetChange } from "./set-change";

const MAX_INTEGER = Number.MAX_SAFE_INTEGER;
const STATE_FORM_PATTERN = /^[a-z-]{2,20}\.[1-9][0-9]{0,2}$/;
/** Maximum size of an evidence file in bytes. */
export const MAX_EVIDENCE_BYTES = 16_777_216;
/** Maximum size of a state in bytes. */
const MAX_STATE_BYTES = 16_384;

/** A block other than the head, with its audit path in the history tree. */
type EvidenceBlock = { readonly header: Header; readonly path: readonly Uint8Array[] };

/** A record with its inclusion proof in its block. */
export type EvidenceRecord = {
  readonly height: number;
  readonly index: number;
  readonly path: readonly Uint8Array[];
  readonly record: LedgerRecord;
};

/** A subject's index entry, with the state it commits to. */
export type IndexedState = {
  readonly changed: number;
  readonly count: number;
  readonly records: Uint8Array;
  readonly stateHash: Uint8Array;
  /** Canonical bytes of the value. */
  readonly bytes: Uint8Array;
  readonly state: JsonObject;
  readonly stateBytes: Uint8Array;
  readonly links: readonly string[];
};

/** A subject in the file; `present` is null if the proof shows that nothing was recorded. */
export type EvidenceSubject = {
  readonly subject: string;
  readonly proof: IndexProof;
  readonly present: IndexedState | null;
};

/** A structurally valid evidence file: protocol, section 10. */
export type Evidence = {
  readonly about: string;
  readonly blocks: readonly EvidenceBlock[];
  readonly commit: CommitCertificate;
  readonly genesis: Genesis;
  readonly head: Header;
  readonly openings: readonly Opening[];
  readonly records: readonly EvidenceRecord[];
  /** Every change of the validator set since genesis; none in form 1. */
  readonly sets: readonly SetChange[];
  /** None in form 3. */
  readonly subjects: readonly EvidenceSubject[];
  /** The statement and its attestation; only in form 3 (protocol, section 25). */
  readonly disclosure?: Disclosure;
};

const SHARED_MEMBERS = ["blocks", "commit", "form", "genesis", "head", "openings", "records"];

/** Check 1: the bytes are canonical and every part has the structure its section requires. */
export function readEvidence(bytes: Uint8Array): Evidence {
  ensure(bytes.length <= MAX_EVIDENCE_BYTES, "size", "file");
  const object = form.anyObject(parseCanonical(bytes, MAX_EVIDENCE_DEPTH), "file");
  return object.has("attestation") ? readForAudience(object) : readFull(object);
}

/** Forms 1 and 2. */
function readFull(object: JsonObject): Evidence {
  form.exactObject(object, ["about", ...SHARED_MEMBERS, "subjects"], "file", ["sets"]);
  const field = (key: string): Json => form.member(object, key, "file");
  const version = form.readConstant(field("form"), ["sealroad-evidence.1", "sealroad-evidence.2"], "form");
  ensure(object.has("sets") === (version === "sealroad-evidence.2"), "members", "file.sets");
  return {
    about: form.readSubjectId(field("about"), "about"),
    ...readProofs(field),
    sets: object.has("sets") ? readSetChanges(field("sets"), "sets") : [],
    subjects: readSubjects(field("subjects")),
  };
}

/** Form 3. */
function readForAudience(object: JsonObject): Evidence {
  form.exactObject(object, ["attestation", ...SHARED_MEMBERS, "sets", "statement"], "file");
  const field = (key: string): Json => form.member(object, key, "file");
  form.readConstant(field("form"), ["sealroad-evidence.3"], "form");
  const disclosure = readDisclosure(field("statement"), field("attestation"));
  const hasChanges = form.readArray(field("sets"), 0, MAX_INTEGER, "sets").length > 0;
  return {
    about: disclosure.about,
    ...readProofs(field),
    sets: hasChanges ? readSetChanges(field("sets"), "sets") : [],
    subjects: [],
    disclosure,
  };
}

/** The members that all forms share. */
function readProofs(field: (key: string) => Json): Omit<Evidence, "about" | "sets" | "subjects" | "disclosure"> {
  ensure(depthOf(field("commit")) <= MAX_DEPTH, "depth", "commit");
  return {
    blocks: readBlocks(field("blocks")),
    commit: readCertificate(field("commit"), "commit"),
    genesis: readGenesis(field("genesis"), "genesis"),
    head: readHeader(field("head"), "head"),
    openings: readOpenings(field("openings"), "openings"),
    records: readRecords(field("records")),
  };
}

function readBlocks(value: Json): readonly EvidenceBlock[] {
  let previous = 0;
  return form.readArray(value, 0, MAX_INTEGER, "blocks").map((one, i) => {
    const where = `blocks[${i}]`;
    const object = form.exactObject(one, ["header", "path"], where);
    const header = readHeader(form.member(object, "header", where), `${where}.header`);
    ensure(header.height > previous, "order", where);
    previous = header.height;
    return { header, path: form.readHashes(form.member(object, "path", where), MAX_INTEGER, `${where}.path`) };
  });
}

function readRecords(value: Json): readonly EvidenceRecord[] {
  let height = 0;
  let index = -1;
  return form.readArray(value, 0, MAX_INTEGER, "records").map((one, i) => {
    const where = `records[${i}]`;
    const object = form.exactObject(one, ["height", "index", "path", "record"], where);
    const entry = {
      height: form.readInteger(form.member(object, "height", where), 1, MAX_INTEGER, `${where}.height`),
      index: form.readInteger(form.member(object, "index", where), 0, MAX_INTEGER, `${where}.index`),
      path: form.readHashes(form.member(object, "path", where), MAX_INTEGER, `${where}.path`),
      record: readRecord(form.member(object, "record", where), `${where}.record`),
    };
    ensure(entry.height > height || (entry.height === height && entry.index > index), "order", where);
    height = entry.height;
    index = entry.index;
    return entry;
  });
}

function readSubjects(value: Json): readonly EvidenceSubject[] {
  const found = form.readArray(value, 0, MAX_INTEGER, "subjects").map((one, i) => readSubject(one, `subjects[${i}]`));
  form.ensureAscending(
    found.map((one) => one.subject),
    "subjects",
  );
  return found;
}

function readSubject(value: Json, where: string): EvidenceSubject {
  const object = form.exactObject(value, ["proof", "state", "subject", "value"], where);
  const proof = readIndexProof(form.member(object, "proof", where), `${where}.proof`);
  const indexed = form.member(object, "value", where);
  const state = form.member(object, "state", where);
  ensure((indexed === null) === (state === null), "presence", where);
  ensure(indexed === null || proof.leaf === null, "presence", `${where}.proof.leaf`);
  return {
    subject: form.readSubjectId(form.member(object, "subject", where), `${where}.subject`),
    proof,
    present: indexed === null ? null : readIndexedState(indexed, state, where),
  };
}

function readIndexedState(value: Json, state: Json, where: string): IndexedState {
  const object = form.exactObject(value, ["changed", "count", "records", "state", "turn"], `${where}.value`);
  const field = (key: string): Json => form.member(object, key, `${where}.value`);
  form.readInteger(field("turn"), 0, MAX_INTEGER, `${where}.value.turn`);
  const stateObject = form.anyObject(state, `${where}.state`);
  return {
    changed: form.readInteger(field("changed"), 0, MAX_INTEGER, `${where}.value.changed`),
    count: form.readInteger(field("count"), 1, MAX_INTEGER, `${where}.value.count`),
    records: form.readHex32(field("records"), `${where}.value.records`),
    stateHash: form.readHex32(field("state"), `${where}.value.state`),
    bytes: canonicalBytes(object),
    state: stateObject,
    stateBytes: encodeState(stateObject, `${where}.state`),
    links: readLinks(stateObject, `${where}.state`),
  };
}

function encodeState(state: JsonObject, where: string): Uint8Array {
  const bytes = canonicalBytes(state);
  ensure(bytes.length <= MAX_STATE_BYTES, "size", where);
  ensure(depthOf(state) <= MAX_DEPTH, "depth", where);
  return bytes;
}

function readLinks(state: JsonObject, where: string): readonly string[] {
  form.textMatching(form.member(state, "form", where), STATE_FORM_PATTERN, `${where}.form`);
  return form.readSubjectIds(form.member(state, "links", where), 0, 128, `${where}.links`);
}

function readIndexProof(value: Json, where: string): IndexProof {
  const object = form.exactObject(value, ["leaf", "siblings"], where);
  const siblings = form.readHashes(form.member(object, "siblings", where), 256, `${where}.siblings`);
  const leaf = form.member(object, "leaf", where);
  if (leaf === null) return { leaf: null, siblings };
  const other = form.exactObject(leaf, ["key", "value"], `${where}.leaf`);
  return {
    leaf: {
      key: form.readHex32(form.member(other, "key", `${where}.leaf`), `${where}.leaf.key`),
      value: form.readHex32(form.member(other, "value", `${where}.leaf`), `${where}.leaf.value`),
    },
    siblings,
  };
}

/** The records of a subject, in file order. */
export function recordsOf(evidence: Evidence, subject: string): readonly EvidenceRecord[] {
  return evidence.records.filter((one) => one.record.subjects.includes(subject));
}

/** The header at a height: the head or one of the included blocks. */
export function headerAt(evidence: Evidence, height: number): Header | null {
  if (evidence.head.height === height) return evidence.head;
  return evidence.blocks.find((one) => one.header.height === height)?.header ?? null;
}
