// Parses block headers, validator sets, genesis documents and anchors, and verifies commit certificates (protocol,
// sections 5, 6 and 9).

import { hash, toHex } from "./bytes";
import { canonicalBytes, depthOf, type Json, MAX_DEPTH, parseCanonical } from "./canonical";
import { isSignedBy } from "./keys";
import { ensure } from "./refusal";
import * as form from "./schema";

const MAX_INTEGER = Number.MAX_SAFE_INTEGER;
const HEADER_HASHES = [
  "history_root",
  "index_root",
  "network",
  "next_validators",
  "previous",
  "records_root",
  "rules",
  "validators",
];
/** Maximum size of an anchor file in bytes. */
const MAX_ANCHOR_BYTES = 65_536;

/** A block header: protocol, section 5. Hashes that are only compared are hex. */
export type Header = {
  /** BlockId. */
  readonly id: Uint8Array;
  readonly height: number;
  readonly historyRoot: Uint8Array;
  readonly indexRoot: Uint8Array;
  readonly network: string;
  /** Hash of the set of the next height, hex. */
  readonly nextValidators: string;
  readonly recordsCount: number;
  readonly recordsRoot: Uint8Array;
  readonly time: string;
  /** Hash of the set of this height, hex. */
  readonly validators: string;
};

/** Reads a header. */
export function readHeader(value: Json, where: string): Header {
  const object = form.exactObject(value, [...HEADER_HASHES, "height", "records_count", "time"], where);
  ensure(depthOf(object) <= MAX_DEPTH, "depth", where);
  const hex = (key: string): Uint8Array => form.readHex32(form.member(object, key, where), `${where}.${key}`);
  for (const key of HEADER_HASHES) hex(key);
  return {
    id: hash(canonicalBytes(object)),
    height: form.readInteger(form.member(object, "height", where), 1, MAX_INTEGER, `${where}.height`),
    historyRoot: hex("history_root"),
    indexRoot: hex("index_root"),
    network: toHex(hex("network")),
    nextValidators: toHex(hex("next_validators")),
    recordsCount: form.readInteger(
      form.member(object, "records_count", where),
      0,
      MAX_INTEGER,
      `${where}.records_count`,
    ),
    recordsRoot: hex("records_root"),
    time: form.readTime(form.member(object, "time", where), `${where}.time`),
    validators: toHex(hex("validators")),
  };
}

/** One validator of the set. */
type Validator = { readonly key: string; readonly party: string; readonly weight: number };

/** A validator set with its hash. */
export type ValidatorSet = {
  readonly validators: readonly Validator[];
  /** Hash of the validator set, hex. */
  readonly validatorsHash: string;
};

/** The genesis document of a network, with its first validator set: protocol, section 6. */
export type Genesis = ValidatorSet & {
  /** Network: the hash of the document, hex. */
  readonly network: string;
  readonly clock: "system" | "simulated";
  readonly created: string;
  readonly name: string;
  readonly profile: "solo" | "alliance";
};

/** Reads a genesis document. */
export function readGenesis(value: Json, where: string): Genesis {
  const keys = ["clock", "created", "form", "name", "nonce", "profile", "validators"];
  const object = form.exactObject(value, keys, where);
  const field = (key: string): Json => form.member(object, key, where);
  form.readConstant(field("form"), ["sealroad-genesis.1"], `${where}.form`);
  form.readHex(field("nonce"), 16, `${where}.nonce`);
  const name = form.readText(field("name"), `${where}.name`);
  const length = [...name].length;
  ensure(length >= 1 && length <= 100, "range", `${where}.name`);
  return {
    network: toHex(hash(canonicalBytes(object))),
    clock: form.readConstant(field("clock"), ["system", "simulated"], `${where}.clock`),
    created: form.readTime(field("created"), `${where}.created`),
    name,
    profile: form.readConstant(field("profile"), ["solo", "alliance"], `${where}.profile`),
    ...readValidatorSet(field("validators"), `${where}.validators`),
  };
}

/** Reads a validator set. */
export function readValidatorSet(value: Json, where: string): ValidatorSet {
  const validators = form.readArray(value, 1, 100, where).map((one, i) => {
    const path = `${where}[${i}]`;
    const object = form.exactObject(one, ["key", "party", "weight"], path);
    return {
      key: form.readKey(form.member(object, "key", path), `${path}.key`),
      party: form.readKey(form.member(object, "party", path), `${path}.party`),
      weight: form.readInteger(form.member(object, "weight", path), 1, 1_000_000, `${path}.weight`),
    };
  });
  form.ensureAscending(
    validators.map((one) => one.key),
    where,
  );
  return { validators, validatorsHash: toHex(hash(canonicalBytes(value))) };
}

/** Reads an anchor file (protocol, section 9). */
export function readAnchor(bytes: Uint8Array): Genesis {
  ensure(bytes.length <= MAX_ANCHOR_BYTES, "size", "anchor");
  const object = form.exactObject(parseCanonical(bytes, MAX_DEPTH), ["form", "genesis"], "anchor");
  form.readConstant(form.member(object, "form", "anchor"), ["sealroad-anchor.1"], "anchor.form");
  return readGenesis(form.member(object, "genesis", "anchor"), "anchor.genesis");
}

/** One validator's signature. */
export type Signature = { readonly key: string; readonly signature: Uint8Array };

/** The validators' precommit signatures for a block: protocol, section 6. */
export type CommitCertificate = {
  readonly block: string;
  readonly height: number;
  readonly round: number;
  readonly signatures: readonly Signature[];
};

/** Reads at least one signature, sorted by key. */
export function readSignatures(value: Json, where: string): readonly Signature[] {
  const signatures = form.readArray(value, 1, MAX_INTEGER, where).map((one, i) => {
    const path = `${where}[${i}]`;
    const vote = form.exactObject(one, ["key", "signature"], path);
    return {
      key: form.readKey(form.member(vote, "key", path), `${path}.key`),
      signature: form.readHex(form.member(vote, "signature", path), 64, `${path}.signature`),
    };
  });
  form.ensureAscending(
    signatures.map((one) => one.key),
    where,
  );
  return signatures;
}

/** Reads a commit certificate. */
export function readCertificate(value: Json, where: string): CommitCertificate {
  const object = form.exactObject(value, ["block", "height", "round", "signatures"], where);
  const field = (key: string): Json => form.member(object, key, where);
  const signatures = readSignatures(field("signatures"), `${where}.signatures`);
  return {
    block: toHex(form.readHex32(field("block"), `${where}.block`)),
    height: form.readInteger(field("height"), 1, MAX_INTEGER, `${where}.height`),
    round: form.readInteger(field("round"), 0, 1_000_000, `${where}.round`),
    signatures,
  };
}

/** The bytes a validator signs for a block. */
function precommitBytes(certificate: CommitCertificate, network: string): Uint8Array {
  return canonicalBytes(
    new Map<string, Json>([
      ["block", certificate.block],
      ["domain", "sealroad-precommit.1"],
      ["height", certificate.height],
      ["network", network],
      ["round", certificate.round],
    ]),
  );
}

/** Refuses a certificate that is not valid for this header and validator set. */
export function checkCertificate(
  certificate: CommitCertificate,
  header: Header,
  set: ValidatorSet,
  where: string,
): void {
  const isOfHeader = certificate.block === toHex(header.id) && certificate.height === header.height;
  ensure(isOfHeader, "certificate-block", where);
  ensure(set.validatorsHash === header.validators, "validator-set", where);
  checkQuorumSigned(certificate.signatures, precommitBytes(certificate, header.network), set, where);
}

/** Refuses signatures unless all verify and their signers have more than two thirds of the set's weight. */
export function checkQuorumSigned(
  signatures: readonly Signature[],
  message: Uint8Array,
  set: ValidatorSet,
  where: string,
): void {
  const weights = new Map(set.validators.map((one) => [one.key, one.weight]));
  let signedWeight = 0;
  for (const { key, signature } of signatures) {
    const weight = weights.get(key);
    ensure(weight !== undefined, "certificate-stranger", key);
    ensure(isSignedBy(key, signature, message), "certificate-signature", key);
    signedWeight += weight;
  }
  const totalWeight = set.validators.reduce((sum, one) => sum + one.weight, 0);
  ensure(3 * signedWeight > 2 * totalWeight, "certificate-weight", where);
}
