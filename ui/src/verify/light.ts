// Light client verification: advances a trusted header across validator-set changes, from an anchor or checkpoint
// (protocol, section 14).

import { toHex } from "./bytes";
import { type Json, type JsonObject, MAX_DEPTH, parseCanonical } from "./canonical";
import {
  type CommitCertificate,
  checkCertificate,
  type Genesis,
  type Header,
  readCertificate,
  readGenesis,
  readHeader,
  readValidatorSet,
  type ValidatorSet,
} from "./commit";
import { DAY_MS } from "./day";
import { ensure, Refusal } from "./refusal";
import * as form from "./schema";

/** How far a header's time may be ahead of the node's clock, in milliseconds. */
export const MAX_CLOCK_DRIFT_MS = 10_000;
/** The maximum age of the trusted state, in milliseconds: 30 days. */
export const TRUSTING_PERIOD_MS = 30 * DAY_MS;

/** Maximum size of a checkpoint in bytes. */
export const MAX_CHECKPOINT_BYTES = 65_536;

/** A light node's trusted state: protocol, section 14. */
export type TrustedState = {
  readonly network: string;
  /** The validator set that must certify the next header. */
  readonly set: ValidatorSet;
  /** The time of the newest trusted header, or the genesis time for an anchor. */
  readonly asOf: string;
  /** The newest trusted header with the set that certified it; null if only an anchor is trusted. */
  readonly newest: { readonly header: Header; readonly by: ValidatorSet } | null;
};

/** One light client step: a validator-set change if `next` is set, otherwise the newest header. */
type LightStep = {
  readonly header: Header;
  readonly commit: CommitCertificate;
  /** The set that the header's `next_validators` names. */
  readonly next: ValidatorSet | null;
};

/** The initial trusted state for an anchor. */
export function trustAnchor(genesis: Genesis): TrustedState {
  return { network: genesis.network, set: genesis, asOf: genesis.created, newest: null };
}

/** Reads a checkpoint. Accepting it means trusting its source. */
export function readCheckpoint(bytes: Uint8Array): TrustedState {
  ensure(bytes.length <= MAX_CHECKPOINT_BYTES, "size", "checkpoint");
  const members = ["commit", "form", "genesis", "header", "validators"];
  const object = form.exactObject(parseCanonical(bytes, MAX_DEPTH), members, "checkpoint");
  const field = (key: string): Json => form.member(object, key, "checkpoint");
  form.readConstant(field("form"), ["sealroad-checkpoint.1"], "form");
  const genesis = readGenesis(field("genesis"), "genesis");
  const header = readHeader(field("header"), "header");
  const set = readValidatorSet(field("validators"), "validators");
  ensure(genesis.network === header.network, "genesis-hash", "genesis");
  checkCertified(readCertificate(field("commit"), "commit"), header, set);
  ensureSetUnchanged(header);
  return { network: genesis.network, set, asOf: header.time, newest: { header, by: set } };
}

/** Reads a step: `{change}`, of `commit`, `header` and `validators`, or `{commit, header}`. */
export function readStep(value: Json): LightStep {
  const object = form.anyObject(value, "step");
  return object.has("change") ? readChange(object) : readHeadStep(object);
}

function readChange(step: JsonObject): LightStep {
  const change = form.member(form.exactObject(step, ["change"], "step"), "change", "step");
  const object = form.exactObject(change, ["commit", "header", "validators"], "change");
  const next = readValidatorSet(form.member(object, "validators", "change"), "validators");
  return { ...readHeaderAndCommit(object), next };
}

function readHeadStep(step: JsonObject): LightStep {
  return { ...readHeaderAndCommit(form.exactObject(step, ["commit", "header"], "step")), next: null };
}

function readHeaderAndCommit(object: JsonObject): Pick<LightStep, "header" | "commit"> {
  return {
    header: readHeader(form.member(object, "header", "step"), "header"),
    commit: readCertificate(form.member(object, "commit", "step"), "commit"),
  };
}

/**
 * Verifies a step and returns the new trusted state, checking in the order of section 14. `now` is the node's clock in
 * milliseconds.
 */
export function applyStep(trust: TrustedState, step: LightStep, now: number): TrustedState {
  const { header, commit, next } = step;
  ensure(header.network === trust.network, "other-network", "header");
  if (trust.newest !== null) checkHeaderAdvances(trust.newest, step);
  ensure(header.time > trust.asOf, "not-later", "header");
  ensure(Date.parse(header.time) <= now + MAX_CLOCK_DRIFT_MS, "ahead-of-clock", "header");
  ensure(now - Date.parse(trust.asOf) <= TRUSTING_PERIOD_MS, "trust-expired", "trusted header");
  checkCertified(commit, header, trust.set);
  const after = { ...trust, asOf: header.time, newest: { header, by: trust.set } };
  if (next === null) {
    ensureSetUnchanged(header);
    return after;
  }
  ensure(next.validatorsHash !== header.validators, "set-unchanged", "validators");
  ensure(next.validatorsHash === header.nextValidators, "set-named", "validators");
  return { ...after, set: next };
}

/** Refuses a header that is not above the trusted one. */
function checkHeaderAdvances(
  { header: trusted, by }: NonNullable<TrustedState["newest"]>,
  { header, commit }: LightStep,
): void {
  if (header.height === trusted.height && toHex(header.id) !== toHex(trusted.id)) {
    // An uncertified header is no evidence of a fork and must not halt a node.
    ensure(!isCertified(commit, header, by), "fork", "header");
  }
  ensure(header.height > trusted.height, "not-forward", "header");
}

function isCertified(commit: CommitCertificate, header: Header, set: ValidatorSet): boolean {
  try {
    checkCertified(commit, header, set);
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

/** Checks that the header names this set, and only then the certificate. */
function checkCertified(commit: CommitCertificate, header: Header, set: ValidatorSet): void {
  ensure(set.validatorsHash === header.validators, "validator-set", "header");
  checkCertificate(commit, header, set, "commit");
}

/** Refuses a set change that comes without the new set, since nothing after it could be verified. */
function ensureSetUnchanged(header: Header): void {
  ensure(header.nextValidators === header.validators, "set-missing", "header");
}
