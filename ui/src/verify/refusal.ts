// The verifier's error type, `Refusal`, with its stable codes.

/** The stable codes with which the verifier refuses a file. Each has a message in three languages. */
export type RefusalCode =
  | "utf8"
  | "syntax"
  | "white-space"
  | "escape"
  | "number"
  | "key-order"
  | "character"
  | "normal-form"
  | "depth"
  | "size"
  | "members"
  | "type"
  | "range"
  | "form"
  | "hex"
  | "key"
  | "subject"
  | "time"
  | "order"
  | "presence"
  | "signature"
  | "no-header"
  | "no-party-state"
  | "no-mandate"
  | "inclusion"
  | "not-below-head"
  | "history"
  | "genesis-hash"
  | "other-network"
  | "validator-set"
  | "set-unchanged"
  | "set-not-below-head"
  | "set-time"
  | "set-named"
  | "set-missing"
  | "certificate-block"
  | "certificate-stranger"
  | "certificate-signature"
  | "certificate-weight"
  | "vote-apart"
  | "vote-same"
  | "vote-signature"
  | "fork"
  | "not-forward"
  | "not-later"
  | "ahead-of-clock"
  | "trust-expired"
  | "anchor"
  | "index"
  | "count"
  | "records-root"
  | "changed"
  | "absent-with-records"
  | "unlisted-record"
  | "empty-block"
  | "record-twice"
  | "missing-subject"
  | "surplus-subject"
  | "absent-subject"
  | "attestation-block"
  | "stated-records"
  | "stated-later"
  | "state-hash"
  | "too-old"
  | "time-order"
  | "opening-record"
  | "opening-name"
  | "opening-hash";

/** Thrown by every reader and check; never escapes `verifyEvidence`. */
export class Refusal extends Error {
  /** The reason for the refusal. */
  readonly code: RefusalCode;
  /** The location: a path into the file such as `records[3].record.claimed`, or a subject or record id. */
  readonly where: string;

  constructor(code: RefusalCode, where: string) {
    super(`${code}: ${where}`);
    this.name = "Refusal";
    this.code = code;
    this.where = where;
  }
}

/** Throws a `Refusal` unless `condition` holds. */
export function ensure(condition: boolean, code: RefusalCode, where: string): asserts condition {
  if (!condition) throw new Refusal(code, where);
}
