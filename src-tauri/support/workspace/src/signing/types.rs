//! Reply types for reviewing records, browsing blocks and histories, and showing proofs and effects.

use super::late_entry::LaterCount;
use crate::attachments::types::{DocumentLine, ReviewDocument};
use base::error::UserError;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::goods::LocalText;
use systems::view::Row;
use ts_rs::TS;

/// The result of validating a payload.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CheckResult {
    /// Empty when allowed.
    pub problems: Vec<UserError>,
    /// Its private fields and their readers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub private: Option<ReviewPrivateFields>,
}

/// The records to be signed, derived from their exact bytes.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Review {
    /// The id to pass to `sign`.
    pub review: String,
    /// One per record.
    pub records: Vec<ReviewRecord>,
    /// Short fingerprint of all of them that a second person can compare: 4 groups of 4 hex digits.
    pub fingerprint: String,
    /// Broken rules, if any; then it cannot be signed.
    pub problems: Vec<UserError>,
    /// Of a correction: what follows from all its steps.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub correction: Option<Vec<SigningEffect>>,
    /// The stock counts that follow the date of this entry. Repeat the call with `in_count` to say whether they included it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub later_counts: Option<Vec<LaterCount>>,
}

impl Review {
    /// Adds warnings about the whole to the effects of its last record.
    pub fn warn(&mut self, warnings: impl IntoIterator<Item = SigningEffect>) {
        if let Some(record) = self.records.last_mut() {
            record.consequences.extend(warnings);
        }
    }
}

/// The record that an input replaces.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Correcting {
    /// RecordId.
    pub record: String,
    /// Why it was wrong; at most 1,000 characters, sealed for the readers of that record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reason: Option<String>,
}

/// One record of a review.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReviewRecord {
    /// Its payload, parsed back from the bytes.
    pub payload: Payload,
    /// The canonical bytes without the proof, as text.
    pub text: String,
    /// Rows of the subjects it writes.
    pub subjects: Vec<Row>,
    /// The effects of signing it, as message codes with values.
    pub consequences: Vec<SigningEffect>,
    /// Its attached documents; the record holds only commitments, opened to their readers.
    pub documents: Vec<ReviewDocument>,
    /// Its private fields, which are also commitments.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub private: Option<ReviewPrivateFields>,
}

/// The private fields of a record that will be signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReviewPrivateFields {
    /// Name → value.
    #[ts(type = "Record<string, unknown>")]
    pub fields: BTreeMap<String, Value>,
    /// The other firms that will be able to read them.
    pub readers: Vec<LocalText>,
    /// Those readers of which no device is known yet; they receive the fields once one is.
    pub unknown: Vec<LocalText>,
    /// Names of the fields that are not for `readers`: only we read them, and no PDF or export holds them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub internal: Option<Vec<String>>,
}

/// An effect of signing a record, shown in its review.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SigningEffect {
    /// Message code.
    pub code: String,
    /// Placeholder values; `by` and `until` are RFC 3339 times.
    pub values: BTreeMap<String, String>,
    /// Localised placeholder values.
    pub names: BTreeMap<String, LocalText>,
}

/// How far a record has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RecordStatus {
    /// It waits in the outbox.
    Signed,
    /// A block holds it.
    Confirmed,
}

/// The result of signing a review.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SignResult {
    /// RecordIds in order with their status (`signed` or `confirmed`).
    #[ts(as = "Vec<(String, String)>")]
    pub records: Vec<(String, RecordStatus)>,
}

/// A record in a subject's history.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TimelineEntry {
    /// RecordId.
    pub id: String,
    /// Its payload.
    pub payload: Payload,
    /// did:key of its author.
    pub party: String,
    /// The author's name.
    pub party_name: LocalText,
    /// The colleague or computer that signed it, if it is ours and our firm has several.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub clerk: Option<String>,
    /// Author's clock.
    pub claimed: String,
    /// Block time; null while only signed.
    pub witnessed: Option<String>,
    /// True if it counts at `claimed`, because the block time of its solo ledger lay in the future.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub self_dated: Option<bool>,
    /// Block.
    pub height: Option<u32>,
    /// `signed`, `confirmed`, `refused`.
    #[ts(as = "String")]
    pub status: RecordStatus,
    /// The did:key or partner subject on whose behalf it was entered; null if none.
    pub on_behalf: Option<String>,
    /// Its name.
    pub on_behalf_name: Option<LocalText>,
    /// How many parties state it (1: single-sourced).
    pub sources: u32,
    /// RecordId of the correction, if corrected.
    pub corrected_by: Option<String>,
    /// RecordId of the void that has taken it back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub voided_by: Option<String>,
    /// Whether its key was reported stolen as of an earlier time.
    pub suspected: bool,
    /// The private fields disclosed to us: name → value (`prices`, `amount`, `note` …).
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
    /// Names of the other private fields, which are for other readers or have not arrived yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub private_closed: Vec<String>,
    /// Those of `private_closed` that this device may read, and that are on their way.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub private_awaited: Vec<String>,
    /// The commitment of each private field: name → hash. A record that accepts a field repeats its hash.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(type = "Record<string, string>")]
    pub committed: BTreeMap<String, String>,
}

/// A record with its proof.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RecordDetail {
    /// Its history entry.
    pub entry: TimelineEntry,
    /// The record, canonical text.
    pub text: String,
    /// Rows of the subjects it writes.
    pub subjects: Vec<Row>,
    /// The proof, step by step: name of the step, what was compared.
    pub proof: Vec<ProofStep>,
    /// Its attached documents, as far as they are disclosed to us.
    pub documents: Vec<DocumentLine>,
    /// Why it was rejected after signing, if it was.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected: Option<UserError>,
}

/// One step of a proof: a message code, its values and the raw data.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ProofStep {
    /// `signature`, `mandate`, `inclusion`, `quorum`, `completeness`.
    pub code: String,
    /// Whether the check passed.
    pub passed: bool,
    /// Placeholder values.
    pub values: BTreeMap<String, String>,
    /// Localised placeholder values.
    pub names: BTreeMap<String, LocalText>,
    /// The raw values, for those who want them.
    pub detail: String,
}

/// The effects of a record in all systems.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct RecordEffects {
    /// Its effect on each subject it writes; empty while it is unconfirmed.
    pub moved: Vec<SubjectEffect>,
    /// Its responses and their responses, nearest first.
    pub followed: Vec<ResponseRecord>,
    /// Whether the list was truncated.
    pub cut: bool,
}

/// A record that responds to another.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ResponseRecord {
    /// The responding record.
    pub record: TimelineEntry,
    /// RecordId of the record it responds to.
    pub answers: String,
    /// Its effect on each subject it writes.
    pub moved: Vec<SubjectEffect>,
}

/// A record's effect on one subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SubjectEffect {
    /// The subject's current row.
    pub row: Row,
    /// The kind of effect.
    pub took: SubjectEffectKind,
    /// Whether the subject is a file of all its party's activity, where a record counts by notification alone.
    pub collects: bool,
    /// The visible fields that changed; all fields of a created subject.
    pub changes: Vec<RowFieldChange>,
}

/// The kind of effect that a record had on a subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SubjectEffectKind {
    /// The subject was created.
    Began,
    /// Visible fields changed.
    Changed,
    /// Its state changed, but no visible field.
    Noted,
    /// It was only notified.
    Heard,
    /// Its history is too long to replay.
    Unread,
}

/// A change of one visible field.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RowFieldChange {
    /// A member of [`Row`], or `gist` for the subject's summary, given as a message code and a number.
    pub what: String,
    /// Before.
    #[ts(type = "unknown")]
    pub before: Value,
    /// After.
    #[ts(type = "unknown")]
    pub after: Value,
}

/// A page of blocks.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Blocks {
    /// Newest first.
    pub blocks: Vec<BlockRow>,
    /// Height of the newest.
    pub height: u32,
}

/// A block.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BlockRow {
    /// Height.
    pub height: u32,
    /// BlockId.
    pub id: String,
    /// Witnessed time.
    pub time: String,
    /// Records.
    pub records: u32,
    /// The header, canonical text.
    pub header: String,
    /// The number of signers, and of validators.
    pub signers: (u32, u32),
}

/// A page of records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Records {
    /// Newest first.
    pub records: Vec<TimelineEntry>,
    /// How many in all.
    pub total: u32,
}
