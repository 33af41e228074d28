// The checks of evidence verification after the first (protocol, sections 10 and 25), from signatures to openings.

import { bytesEqual, hash, toHex } from "./bytes";
import { checkCertificate, checkQuorumSigned, type Genesis } from "./commit";
import { checkOpening } from "./commitment";
import { attestationBytes, type Disclosure } from "./disclosure";
import { type Evidence, type EvidenceRecord, type EvidenceSubject, headerAt, recordsOf } from "./evidence-parser";
import { historyRoot, isInHistory } from "./history";
import { checkIndex } from "./index-proof";
import { checkMandate } from "./mandate";
import { checkInclusion, leafHash } from "./merkle";
import { checkSignature } from "./record";
import { ensure } from "./refusal";
import { partySubject } from "./schema";
import { checkNamedSet, validatorSetAt, verifySetChanges } from "./set-change";

/** The verifier's options besides the file. */
export type VerifyOptions = {
  /** The network the evidence must come from, from an independently obtained anchor. */
  readonly expected?: Genesis | undefined;
  /** Networks the verifier knows but does not require. */
  readonly trusted?: readonly Genesis[] | undefined;
  /** The minimum height of the head. */
  readonly notBefore?: number | undefined;
};

/** A check of the parsed file. Throws a `Refusal` on failure. */
type EvidenceCheck = (evidence: Evidence, options: VerifyOptions) => void;

/** Checks 2 to 12 of section 10, in order. Check 7 runs only where an anchor is expected. */
export const CHECKS: readonly (readonly [string, EvidenceCheck])[] = [
  ["signature", checkSignatures],
  ["mandate", checkMandates],
  ["inclusion", checkInclusions],
  ["history", checkHistory],
  ["quorum", checkQuorum],
  ["network", checkNetwork],
  ["completeness", checkCompleteness],
  ["closure", checkClosure],
  ["state", checkStates],
  ["freshness", checkFreshness],
  ["openings", checkOpenings],
];

/** The checks of form 3 after the first (section 25), in order. */
export const DISCLOSURE_CHECKS: readonly (readonly [string, EvidenceCheck])[] = [
  ["signature", checkSignatures],
  ["mandate", checkMandates],
  ["inclusion", checkInclusions],
  ["history", checkHistory],
  ["quorum", checkQuorum],
  ["network", checkNetwork],
  ["attestation", checkAttestation],
  ["completeness", checkStatedRecords],
  ["freshness", checkFreshness],
  ["openings", checkOpenings],
];

/** The checks of a file's form; those of forms 1 and 2 if it could not be parsed. */
export function checksOf(evidence: Evidence | null): readonly (readonly [string, EvidenceCheck])[] {
  return evidence?.disclosure === undefined ? CHECKS : DISCLOSURE_CHECKS;
}

function recordPath(i: number): string {
  return `records[${i}]`;
}

function checkSignatures(evidence: Evidence): void {
  evidence.records.forEach((entry, i) => {
    checkSignature(entry.record, recordPath(i));
  });
}

function checkMandates(evidence: Evidence): void {
  const states = new Map(evidence.subjects.map((one) => [one.subject, one.present?.state]));
  evidence.records.forEach(({ record, height }, i) => {
    const header = headerAt(evidence, height);
    ensure(header !== null, "no-header", recordPath(i));
    const state = evidence.disclosure?.mandates.get(record.party) ?? states.get(partySubject(record.party));
    ensure(state !== undefined, "no-party-state", recordPath(i));
    checkMandate(record, state, height, header.time, recordPath(i));
  });
}

function checkInclusions(evidence: Evidence): void {
  evidence.records.forEach(({ record, height, index, path }, i) => {
    const header = headerAt(evidence, height);
    ensure(header !== null, "no-header", recordPath(i));
    checkInclusion(
      leafHash(record.leaf),
      { index, count: header.recordsCount, path },
      header.recordsRoot,
      recordPath(i),
    );
  });
}

function checkHistory(evidence: Evidence): void {
  const { head } = evidence;
  evidence.blocks.forEach(({ header, path }, i) => {
    const where = `blocks[${i}]`;
    ensure(header.height < head.height, "not-below-head", where);
    const included = isInHistory(header.id, header.height - 1, head.height - 1, path, head.historyRoot);
    ensure(included, "history", where);
  });
}

function checkQuorum(evidence: Evidence): void {
  const { genesis, head, sets } = evidence;
  ensure(genesis.network === head.network, "genesis-hash", "genesis");
  evidence.blocks.forEach(({ header }, i) => {
    ensure(header.network === head.network, "other-network", `blocks[${i}]`);
  });
  evidence.records.forEach(({ record }, i) => {
    ensure(record.network === head.network, "other-network", recordPath(i));
  });
  sets.forEach(({ header }, i) => {
    ensure(header.network === head.network, "other-network", `sets[${i}]`);
  });
  checkCertificate(evidence.commit, head, verifySetChanges(genesis, sets, head), "commit");
  evidence.blocks.forEach(({ header }, i) => {
    checkNamedSet(genesis, sets, header, `blocks[${i}]`);
  });
}

function checkNetwork(evidence: Evidence, { expected }: VerifyOptions): void {
  ensure(expected?.network === evidence.head.network, "anchor", "genesis");
}

function checkCompleteness(evidence: Evidence): void {
  const listed = new Set(evidence.subjects.map((one) => one.subject));
  for (const entry of evidence.subjects) {
    checkIndex(entry.subject, entry.present?.bytes ?? null, entry.proof, evidence.head.indexRoot);
  }
  for (const entry of evidence.subjects) checkCount(entry, recordsOf(evidence, entry.subject));
  evidence.records.forEach(({ record }, i) => {
    ensure(
      record.subjects.some((one) => listed.has(one)),
      "unlisted-record",
      recordPath(i),
    );
  });
  checkNoEmptyBlock(evidence);
  const ids = new Set<string>();
  for (const { record } of evidence.records) {
    ensure(!ids.has(record.id), "record-twice", record.id);
    ids.add(record.id);
  }
}

function checkNoEmptyBlock(evidence: Evidence): void {
  const heights = new Set(evidence.records.map((one) => one.height));
  evidence.blocks.forEach(({ header }, i) => {
    ensure(heights.has(header.height), "empty-block", `blocks[${i}]`);
  });
}

function disclosureOf({ disclosure }: Evidence): Disclosure {
  ensure(disclosure !== undefined, "members", "file.statement");
  return disclosure;
}

function checkAttestation(evidence: Evidence): void {
  const { genesis, head, sets } = evidence;
  const disclosure = disclosureOf(evidence);
  const { block, signatures } = disclosure.attestation;
  ensure(block === toHex(head.id), "attestation-block", "attestation");
  const set = validatorSetAt(genesis, sets, head.height);
  checkQuorumSigned(signatures, attestationBytes(disclosure, head.network), set, "attestation");
}

function checkStatedRecords(evidence: Evidence): void {
  const ids = evidence.records.map((one) => one.record.id).sort();
  ensure(ids.join() === disclosureOf(evidence).records.join(), "stated-records", "records");
  checkNoEmptyBlock(evidence);
}

function checkCount({ subject, present }: EvidenceSubject, records: readonly EvidenceRecord[]): void {
  if (present === null) {
    ensure(records.length === 0, "absent-with-records", subject);
    return;
  }
  ensure(records.length === present.count, "count", subject);
  const root = historyRoot(records.map((one) => one.record.idBytes));
  ensure(bytesEqual(root, present.records), "records-root", subject);
  ensure(records.at(-1)?.height === present.changed, "changed", subject);
}

/** The dependency closure of `about`: itself and the subjects reachable through links and authors. */
function dependencyClosure(evidence: Evidence): ReadonlySet<string> {
  const bySubject = new Map(evidence.subjects.map((one) => [one.subject, one]));
  const found = new Set([evidence.about]);
  // Iterating a Set also visits the elements added meanwhile.
  for (const subject of found) {
    const present = bySubject.get(subject)?.present;
    if (!present) continue;
    for (const link of present.links) found.add(link);
    for (const { record } of recordsOf(evidence, subject)) found.add(partySubject(record.party));
  }
  return found;
}

function checkClosure(evidence: Evidence): void {
  const required = dependencyClosure(evidence);
  const bySubject = new Map(evidence.subjects.map((one) => [one.subject, one]));
  for (const subject of required) ensure(bySubject.has(subject), "missing-subject", subject);
  for (const { subject, present } of evidence.subjects) {
    ensure(required.has(subject), "surplus-subject", subject);
    ensure(present !== null || subject === evidence.about, "absent-subject", subject);
  }
}

function checkStates(evidence: Evidence): void {
  for (const { subject, present } of evidence.subjects) {
    ensure(present === null || bytesEqual(hash(present.stateBytes), present.stateHash), "state-hash", subject);
  }
}

function checkFreshness(evidence: Evidence, { notBefore }: VerifyOptions): void {
  const { head } = evidence;
  ensure(notBefore === undefined || head.height >= notBefore, "too-old", `height ${head.height}`);
  evidence.blocks.forEach(({ header }, i) => {
    ensure(header.time <= head.time, "time-order", `blocks[${i}]`);
  });
  ensure((evidence.disclosure?.changed ?? 0) <= head.height, "stated-later", "statement.changed");
}

function checkOpenings(evidence: Evidence): void {
  const records = new Map(evidence.records.map((one) => [one.record.id, one.record]));
  evidence.openings.forEach((opening, i) => {
    const record = records.get(opening.record);
    ensure(record !== undefined, "opening-record", `openings[${i}]`);
    checkOpening(opening, record.commits, `openings[${i}]`);
  });
}
