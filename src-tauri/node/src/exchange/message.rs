//! The message that two desktops exchange, in both directions (section 16 of `docs/protocol.md`). The sender is not
//! trusted: records carry signatures and evidence carries proofs.

use crate::reading::WithheldSubject;
use ledger::{Hash, Opening, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// Maximum records per message.
pub const MAX_RECORDS: usize = 256;
/// Maximum evidence files per message.
pub const MAX_EVIDENCE_FILES: usize = 8;
/// Maximum total size of a message's evidence files, in bytes.
pub const MAX_EVIDENCE_BYTES: usize = 3 * 1024 * 1024;
/// Maximum total size of a message's records, in bytes.
pub const MAX_RECORD_BYTES: usize = 900 * 1024;
/// Maximum openings per message.
pub const MAX_OPENINGS: usize = 64;
/// Maximum ids or subjects in each list.
pub const MAX_LIST_ITEMS: usize = 1_024;
/// Maximum characters per string in a refusal, and maximum entries per list; the rest is truncated.
const MAX_REFUSAL_CHARS: usize = 200;
const MAX_REFUSAL_ITEMS: usize = 16;

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-exchange.1")]
    One,
}

/// A record that the receiver refused, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PeerRefusal {
    /// Records in the receiver's outbox that it conflicts with.
    pub against: Vec<Hash>,
    /// The invalid member of the record; may be empty.
    pub field: String,
    /// The record id.
    pub id: Hash,
    /// The code of the violated rule.
    pub rule: String,
    /// The values that the violation refers to.
    pub values: BTreeMap<String, String>,
}

impl PeerRefusal {
    /// Truncates the untrusted strings and lists for storage.
    fn truncated(mut self) -> Self {
        let short = |text: &str| text.chars().take(MAX_REFUSAL_CHARS).collect::<String>();
        self.against.truncate(MAX_REFUSAL_ITEMS);
        (self.field, self.rule) = (short(&self.field), short(&self.rule));
        let values = self.values.iter().take(MAX_REFUSAL_ITEMS);
        self.values = values.map(|(name, value)| (short(name), short(value))).collect();
        self
    }
}

/// The receiver's verdict on an opening.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpeningVerdict {
    /// The private field's name.
    pub name: String,
    /// The record id.
    pub record: Hash,
    /// The violated rule; `None` if the opening was accepted.
    pub rule: Option<String>,
}

/// A direct-exchange request or response.
#[derive(Clone, Debug, Default)]
pub struct ExchangeMessage {
    /// Requested evidence about the records' dependencies.
    pub evidence: Vec<Vec<u8>>,
    /// The peer's records that were validated and stored here.
    pub have: Vec<Hash>,
    /// The peer's records that were refused here.
    pub refused: Vec<PeerRefusal>,
    /// Verdicts on the openings that the peer sent.
    pub opened: Vec<OpeningVerdict>,
    /// Openings of private fields that the peer may read.
    pub openings: Vec<Opening>,
    /// Pending records that concern the peer, in signing order.
    pub records: Vec<Record>,
    /// When the sender's local store was last restored from a backup, if ever; it has lost what it received after that
    /// backup.
    pub restored: Option<Time>,
    /// Subjects needed before the peer's records can be validated.
    pub wanted: Vec<Subject>,
    /// The subjects that the peer wanted and may not read.
    pub withheld: Vec<WithheldSubject>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WireMessage {
    evidence: Vec<Box<RawValue>>,
    form: FormatTag,
    have: Vec<Hash>,
    not_kept: Vec<PeerRefusal>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    opened: Vec<OpeningVerdict>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    openings: Vec<Opening>,
    records: Vec<Box<RawValue>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    restored: Option<Time>,
    wanted: Vec<Subject>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    withheld: Vec<WithheldSubject>,
}

/// A malformed message, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not an exchange: {0}")]
pub struct MalformedExchange(pub String);

fn malformed_error(error: impl ToString) -> MalformedExchange {
    MalformedExchange(error.to_string())
}

fn to_raw_json(bytes: &[u8]) -> Result<Box<RawValue>, MalformedExchange> {
    let text = std::str::from_utf8(bytes).map_err(malformed_error)?;
    RawValue::from_string(text.to_owned()).map_err(malformed_error)
}

impl ExchangeMessage {
    /// Whether the message carries nothing new for the peer.
    pub const fn is_empty(&self) -> bool {
        self.evidence.is_empty()
            && self.have.is_empty()
            && self.refused.is_empty()
            && self.opened.is_empty()
            && self.openings.is_empty()
            && self.records.is_empty()
            && self.wanted.is_empty()
            && self.withheld.is_empty()
    }

    /// Encodes the message.
    ///
    /// # Errors
    /// If a record or evidence file is not JSON, which ours always are.
    pub fn to_bytes(&self) -> Result<Vec<u8>, MalformedExchange> {
        let wire = WireMessage {
            evidence: self
                .evidence
                .iter()
                .map(|file| to_raw_json(file))
                .collect::<Result<_, _>>()?,
            form: FormatTag::One,
            have: self.have.clone(),
            not_kept: self.refused.clone(),
            opened: self.opened.clone(),
            openings: self.openings.clone(),
            records: self
                .records
                .iter()
                .map(|record| to_raw_json(record.bytes()))
                .collect::<Result<_, _>>()?,
            restored: self.restored,
            wanted: self.wanted.clone(),
            withheld: self.withheld.clone(),
        };
        serde_json::to_vec(&wire).map_err(malformed_error)
    }

    /// Decodes a message and enforces its limits.
    ///
    /// # Errors
    /// If it is malformed or exceeds a limit.
    pub fn parse(bytes: &[u8]) -> Result<Self, MalformedExchange> {
        let wire: WireMessage = serde_json::from_slice(bytes).map_err(malformed_error)?;
        let listed = [
            wire.have.len(),
            wire.not_kept.len(),
            wire.wanted.len(),
            wire.opened.len(),
            wire.withheld.len(),
        ];
        if wire.records.len() > MAX_RECORDS
            || wire.evidence.len() > MAX_EVIDENCE_FILES
            || listed.iter().any(|length| *length > MAX_LIST_ITEMS)
            || wire.openings.len() > MAX_OPENINGS
            || !wire.withheld.iter().all(WithheldSubject::is_within_limits)
        {
            return Err(malformed_error("more than a message may hold"));
        }
        let records = wire
            .records
            .iter()
            .map(|one| Record::parse(one.get().as_bytes()).map_err(malformed_error));
        Ok(Self {
            records: records.collect::<Result<_, _>>()?,
            evidence: wire.evidence.iter().map(|one| one.get().as_bytes().to_vec()).collect(),
            have: wire.have,
            refused: wire.not_kept.into_iter().map(PeerRefusal::truncated).collect(),
            opened: wire.opened,
            openings: wire.openings,
            restored: wire.restored,
            wanted: wire.wanted,
            withheld: wire.withheld,
        })
    }
}
