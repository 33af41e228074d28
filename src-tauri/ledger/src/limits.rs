//! Defines every limit of the protocol. Section numbers are those of `docs/protocol.md`.

use crate::DAY_MILLIS;

/// Maximum integer: 2^53 − 1, the largest that every JSON reader represents exactly (RFC 8785, 3.2.2.3; section 1).
pub const MAX_INTEGER: u64 = 9_007_199_254_740_991;
/// Levels of nesting in a record, header, certificate, genesis or state (section 1).
pub const DEPTH: usize = 16;
/// Levels of nesting in an evidence file, which wraps the others (section 1).
pub const EVIDENCE_DEPTH: usize = 24;
/// Levels of nesting in the value of an opening (section 11).
pub const OPENING_DEPTH: usize = 8;
/// Bytes of a record, its proof included (section 1).
pub const RECORD_BYTES: usize = 65_536;
/// Bytes of a subject's state in canonical form (section 1).
pub const STATE_BYTES: usize = 16_384;
/// Bytes of an evidence file (section 1).
pub const EVIDENCE_BYTES: usize = 16_777_216;
/// Bytes of an anchor (section 1).
pub const ANCHOR_BYTES: usize = 65_536;
/// Bytes of a checkpoint (section 12).
pub const CHECKPOINT_BYTES: usize = 65_536;
/// Minimum characters of a subject (section 2).
pub const SUBJECT_MIN: usize = 3;
/// Maximum characters of a subject (section 2).
pub const SUBJECT_MAX: usize = 200;
/// Maximum subjects that one record writes (section 3); the minimum is 1.
pub const SUBJECTS: usize = 64;
/// Subjects one record may read (section 3).
pub const READS: usize = 64;
/// Records one record may refer to (section 3).
pub const REFERS: usize = 64;
/// Commitments one record may carry (section 3).
pub const COMMITS: usize = 32;
/// Milliseconds from `claimed` to the latest `until`: 30 days (section 3).
pub const UNTIL_MILLIS: i64 = 30 * DAY_MILLIS;
/// Subjects one state may link to (section 7).
pub const LINKS: usize = 128;
/// Validators of one set (section 6).
pub const VALIDATORS: usize = 100;
/// Maximum weight of one validator (section 6); the minimum is 1.
pub const WEIGHT: u64 = 1_000_000;
/// Maximum round of a commit certificate (section 6).
pub const ROUND: u32 = 1_000_000;
/// A light node's trusting period in milliseconds: 30 days (section 14). Holders of long-retired vote keys can sign an
/// alternative history at no cost (Buterin, "weak subjectivity", 2014); within the period they can still be held to
/// account, and after it the user supplies a new checkpoint. 30 days is also the longest that a record may wait to be
/// committed, so a node that waits for one can still follow.
pub const TRUSTING_MILLIS: i64 = 30 * DAY_MILLIS;
/// Milliseconds by which a header may be ahead of a light node's clock: 10 s (section 14), as the light client of CometBFT allows
/// (`defaultMaxClockDrift`); a desktop's clock set by NTP is off by far less.
pub const DRIFT_MILLIS: i64 = 10_000;
/// Maximum code points of a network's name (section 6); the minimum is 1.
pub const NAME: usize = 100;
/// Siblings of an index proof: one for each bit of the key at most (section 7).
pub const SIBLINGS: usize = 256;
/// Maximum characters of a commitment's name (section 11); the minimum is 1.
pub const COMMITMENT_NAME: usize = 60;
/// Maximum records per block (section 5).
pub const BLOCK_RECORDS: usize = 4096;
/// Maximum bytes of the records of one block (section 5).
pub const BLOCK_BYTES: usize = 8 << 20;
/// Bytes of a credit proof (section 38).
pub const CREDIT_PROOF_BYTES: usize = 4 << 20;
/// Milliseconds after its block's time for which a credit proof holds: 30 days (section 38).
pub const CREDIT_PROOF_MILLIS: i64 = 30 * DAY_MILLIS;
/// Milliseconds by which a credit proof's block may be ahead of the verifier's clock, which may be set by hand: 5 min
/// (section 38).
pub const CREDIT_PROOF_DRIFT_MILLIS: i64 = 5 * 60 * 1000;
/// Maximum code points of a credit proof's verifier, purpose and challenge (section 38).
pub const CREDIT_PROOF_TEXT: usize = 200;
/// The highest credit score and threshold (section 38).
pub const MAX_SCORE: u16 = 1_000;
