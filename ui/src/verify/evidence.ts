// Verifies an evidence file: runs the checks of protocol section 10 or 25 in order and builds the report.

import { checksOf, type VerifyOptions } from "./checks";
import { type Evidence, MAX_EVIDENCE_BYTES, readEvidence, recordsOf } from "./evidence-parser";
import { Refusal } from "./refusal";
import { validatorSetAt } from "./set-change";

/** The verifier's verdict: protocol, section 10. */
export type Verdict = "accepted" | "consistent" | "refused" | "unreadable";

/** The limits of what a valid file proves, in the protocol's order. */
export type ProofLimitation =
  | "signed-is-not-true"
  | "network-unknown"
  | "order-and-time-own-word"
  | "simulated-clock"
  | "later-than-as-of"
  | "not-recorded"
  | "details-withheld"
  | "attested-by-one";

/** One check that was run. */
type CheckReport = {
  readonly name: string;
  readonly passed: boolean;
  /** The error and its location; null if the check passed. */
  readonly reason: string | null;
};

/** The report, in the same shape as the command line's. */
export type Report = {
  readonly verdict: Verdict;
  readonly network: string | null;
  readonly as_of: { readonly height: number; readonly time: string } | null;
  readonly first_failed: string | null;
  readonly checks: readonly CheckReport[];
  readonly not_proved: readonly ProofLimitation[];
};

/** The report together with the parsed evidence and the refusal, for display. */
export type VerificationResult = {
  readonly report: Report;
  /** The file; null when it was unreadable or failed the first check. */
  readonly evidence: Evidence | null;
  readonly refusal: Refusal | null;
};

/** Name of the first check. */
export const FIRST_CHECK = "canonical bytes";

/** Exit code of each verdict. */
export const EXIT_CODES: Readonly<Record<Verdict, number>> = { accepted: 0, refused: 1, unreadable: 2, consistent: 3 };

const UNREADABLE_REPORT: Report = {
  verdict: "unreadable",
  network: null,
  as_of: null,
  first_failed: null,
  checks: [],
  not_proved: [],
};

/** The result for a file that cannot be read at all. */
export function unreadableResult(): VerificationResult {
  return { report: UNREADABLE_REPORT, evidence: null, refusal: null };
}

/** Runs the checks of section 10 in their order and stops at the first that fails. */
export function verifyEvidence(bytes: Uint8Array, options: VerifyOptions): VerificationResult {
  if (!isReadable(bytes)) return unreadableResult();
  const checks: CheckReport[] = [];
  let evidence: Evidence | null = null;
  const failed = runCheck(FIRST_CHECK, checks, () => {
    evidence = readEvidence(bytes);
  });
  if (evidence === null || failed !== null) return refusedResult(checks, null, failed);
  return runChecks(evidence, options, checks);
}

function runChecks(evidence: Evidence, options: VerifyOptions, checks: CheckReport[]): VerificationResult {
  for (const [name, check] of checksOf(evidence)) {
    if (name === "network" && options.expected === undefined) continue;
    const failed = runCheck(name, checks, () => {
      check(evidence, options);
    });
    if (failed !== null) return refusedResult(checks, evidence, failed);
  }
  const known = [options.expected, ...(options.trusted ?? [])];
  const isKnown = known.some((one) => one?.network === evidence.head.network);
  const report: Report = {
    verdict: isKnown ? "accepted" : "consistent",
    network: isKnown ? evidence.genesis.name : null,
    as_of: headPosition(evidence),
    first_failed: null,
    checks,
    not_proved: listLimitations(evidence, isKnown),
  };
  return { report, evidence, refusal: null };
}

/**
 * A leading `{` or trailing `}` marks an evidence file, so a truncated one is refused rather than reported as
 * unreadable.
 */
function isReadable(bytes: Uint8Array): boolean {
  if (bytes.length === 0 || bytes.length > MAX_EVIDENCE_BYTES) return false;
  return bytes[0] === 0x7b || bytes.at(-1) === 0x7d;
}

function runCheck(name: string, checks: CheckReport[], check: () => void): Refusal | null {
  try {
    check();
    checks.push({ name, passed: true, reason: null });
    return null;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    checks.push({ name, passed: false, reason: error.message });
    return error;
  }
}

function refusedResult(
  checks: readonly CheckReport[],
  evidence: Evidence | null,
  refusal: Refusal | null,
): VerificationResult {
  const isCertified = checks.some((one) => one.name === "quorum" && one.passed);
  const report: Report = {
    verdict: "refused",
    network: null,
    as_of: evidence !== null && isCertified ? headPosition(evidence) : null,
    first_failed: checks.at(-1)?.name ?? null,
    checks,
    not_proved: [],
  };
  return { report, evidence, refusal };
}

function headPosition({ head }: Evidence): { height: number; time: string } {
  return { height: head.height, time: head.time };
}

/** How the head of a file that passed `quorum` was certified, and how many set changes led to its validators. */
type Certification = {
  /** Validators of the head's set whose votes are in the certificate. */
  readonly votes: number;
  /** Validators of the head's set. */
  readonly validators: number;
  /** Changes of the set since genesis. */
  readonly changes: number;
};

/** The certification figures for display. */
export function certificationOf({ commit, genesis, head, sets }: Evidence): Certification {
  const { validators } = validatorSetAt(genesis, sets, head.height);
  return { votes: commit.signatures.length, validators: validators.length, changes: sets.length };
}

/** Whether a record of `about` is in a block certified only by the authors of its records. */
function isSelfCertified(evidence: Evidence): boolean {
  const about = recordsOf(evidence, evidence.about);
  const authors = new Set(about.map((one) => one.record.party));
  return about.some(({ height }) =>
    validatorSetAt(evidence.genesis, evidence.sets, height).validators.every((one) => authors.has(one.party)),
  );
}

/** The number of parties whose validators attested the statement; 0 in forms 1 and 2. */
function attesterCount({ disclosure, genesis, head, sets }: Evidence): number {
  const signers = new Set(disclosure?.attestation.signatures.map((one) => one.key));
  const { validators } = validatorSetAt(genesis, sets, head.height);
  return new Set(validators.filter((one) => signers.has(one.key)).map((one) => one.party)).size;
}

function listLimitations(evidence: Evidence, isKnown: boolean): readonly ProofLimitation[] {
  const isForAudience = evidence.disclosure !== undefined;
  const isAbsent = !isForAudience && recordsOf(evidence, evidence.about).length === 0;
  const applies: readonly (readonly [ProofLimitation, boolean])[] = [
    ["signed-is-not-true", true],
    ["network-unknown", !isKnown],
    ["order-and-time-own-word", isSelfCertified(evidence)],
    ["simulated-clock", evidence.genesis.clock === "simulated"],
    ["later-than-as-of", true],
    ["not-recorded", isAbsent],
    ["details-withheld", isForAudience],
    ["attested-by-one", attesterCount(evidence) === 1],
  ];
  return applies.filter(([, applicable]) => applicable).map(([code]) => code);
}
