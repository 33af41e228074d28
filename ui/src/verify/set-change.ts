// Parses and verifies the chain of validator-set changes from genesis to the head (protocol, sections 6 and 10).

import type { Json } from "./canonical";
import {
  type CommitCertificate,
  checkCertificate,
  type Genesis,
  type Header,
  readCertificate,
  readHeader,
  readValidatorSet,
  type ValidatorSet,
} from "./commit";
import { ensure } from "./refusal";
import * as form from "./schema";

/** A header that names another set for the next height, with its certificate and that set: protocol, section 6. */
export type SetChange = {
  readonly header: Header;
  readonly commit: CommitCertificate;
  /** The set in force from the next height on. */
  readonly next: ValidatorSet;
};

/** Reads an evidence file's `sets`: at least one entry, strictly ascending by height, each a real change. */
export function readSetChanges(value: Json, where: string): readonly SetChange[] {
  let previous = 0;
  return form.readArray(value, 1, Number.MAX_SAFE_INTEGER, where).map((one, i) => {
    const change = readSetChange(one, `${where}[${i}]`);
    ensure(change.header.height > previous, "order", `${where}[${i}]`);
    previous = change.header.height;
    return change;
  });
}

function readSetChange(value: Json, where: string): SetChange {
  const object = form.exactObject(value, ["commit", "header", "validators"], where);
  const header = readHeader(form.member(object, "header", where), `${where}.header`);
  const next = readValidatorSet(form.member(object, "validators", where), `${where}.validators`);
  ensure(next.validatorsHash !== header.validators, "set-unchanged", where);
  return { header, commit: readCertificate(form.member(object, "commit", where), `${where}.commit`), next };
}

/**
 * Verifies the changes from the genesis set onwards (section 10, check 6) and returns the set that certifies the head.
 * Refuses a change that the previous set did not certify.
 */
export function verifySetChanges(genesis: Genesis, changes: readonly SetChange[], head: Header): ValidatorSet {
  let set: ValidatorSet = genesis;
  let time: string | null = null;
  changes.forEach(({ header, commit, next }, i) => {
    const where = `sets[${i}]`;
    ensure(header.height < head.height, "set-not-below-head", where);
    ensure(time === null || header.time > time, "set-time", where);
    checkCertificate(commit, header, set, `${where}.commit`);
    ensure(next.validatorsHash === header.nextValidators, "set-named", where);
    set = next;
    time = header.time;
  });
  const last = changes.at(-1)?.header;
  ensure(last === undefined || head.time > last.time, "time-order", `sets[${changes.length - 1}]`);
  return set;
}

/**
 * Refuses a header whose validator set differs from the one that the genesis and the changes give for its height.
 * Otherwise a file could omit a change together with the change back. Call `verifySetChanges` first.
 */
export function checkNamedSet(
  genesis: Genesis,
  changes: readonly SetChange[],
  { height, validators }: Header,
  where: string,
): void {
  ensure(validators === validatorSetAt(genesis, changes, height).validatorsHash, "validator-set", where);
}

/** The set that certifies the block of a height: the genesis's, or that of the last change below it. */
export function validatorSetAt(genesis: Genesis, changes: readonly SetChange[], height: number): ValidatorSet {
  return changes.findLast((one) => one.header.height < height)?.next ?? genesis;
}
