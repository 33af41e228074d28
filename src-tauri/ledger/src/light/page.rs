//! The JSON requests and responses of the light-client protocol (section 15 of `docs/protocol.md`). A response is
//! untrusted until it is verified.

use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::Certified;
use crate::block::Header;
use crate::evidence::ShownBlock;
use crate::hash::Hash;
use crate::ids::{Party, Subject};
use crate::index::{IndexProof, IndexValue};
use crate::record::Record;
use crate::set_change::SetChange;
use crate::state::State;

mod checks;
pub use checks::{Follower, PageError, VerifiedSubject, verify};

/// Maximum set changes per response; a client that needs more asks again.
pub const CHANGES: u32 = 64;
/// Maximum subjects per request.
pub const SUBJECTS: usize = 256;
/// Maximum parties per request.
pub const PARTIES: usize = 8;
/// Maximum watched keys per request.
pub const KEYS: usize = 4_096;
/// Maximum touched subjects per response.
pub const TOUCHED: usize = 2_000;
/// Maximum offers per response.
pub const OFFERS: usize = 500;

/// A request for the headers above the client's trusted height.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HeadersRequest {
    /// The trusted height; 0 is the genesis.
    pub from: u64,
    /// The trusted BlockId at that height; `None` at 0.
    pub known: Option<Hash>,
}

/// The response to [`HeadersRequest`]: the path from the trusted height to the newest header.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HeadersResponse {
    /// Every change of the set above `from`, oldest first, at most [`CHANGES`].
    pub changes: Vec<SetChange>,
    /// The newest header; `None` if it is not above `from`, is itself the last change, or more changes come first.
    pub head: Option<Certified>,
    /// The server's block at `from`, if it differs from the one that the client trusts.
    pub rival: Option<Certified>,
}

/// A subject and the number of its records that the client has.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Known {
    /// The number of records that the client has.
    pub have: u64,
    /// The subject.
    pub subject: Subject,
}

/// A listing, a product or a certificate, and when it last changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Offer {
    /// The height of its last change.
    pub changed: u64,
    /// The subject.
    pub subject: Subject,
}

/// A request for changed offers of any party, newest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OffersRequest {
    /// Only offers that changed above this height are returned.
    pub above: u64,
    /// Pagination cursor: the last offer received; `None` starts at the newest.
    pub after: Option<Offer>,
}

/// A request for new records of the followed subjects, and for hints about other relevant subjects.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PageRequest {
    /// Cursor within the first scanned block, for a block with more hints than fit in one response: only subjects after
    /// this one are returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Subject>,
    /// Blocks above this height are scanned for relevant subjects; `None` disables the scan.
    pub from: Option<u64>,
    /// Whether to also return the network's governance subjects wherever they were written.
    pub governing: bool,
    /// The first four bytes of each watched index key, in hexadecimal, concatenated.
    pub keys: String,
    /// Response size in bytes after which nothing more is added, for slow links; `None` means as many as fit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub most: Option<u64>,
    /// Also requests offers; `None` requests none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offers: Option<OffersRequest>,
    /// Records that name these parties are relevant to the client.
    pub parties: Vec<Party>,
    /// The followed subjects, at most [`SUBJECTS`].
    pub subjects: Vec<Known>,
}

/// Unproved hints from the server's block scan.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hints {
    /// Changed offers, newest first; fewer than [`OFFERS`] means that the list is complete.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offers: Vec<Offer>,
    /// Subjects that may be relevant to the client, sorted.
    pub touched: Vec<Subject>,
    /// Blocks up to this height were scanned.
    pub until: u64,
}

/// A record with its position and inclusion path.
#[derive(Clone, Debug)]
pub struct PlacedRecord {
    /// Height of its block.
    pub height: u64,
    /// Index in its block, from 0.
    pub index: u64,
    /// Its inclusion path.
    pub path: Vec<Hash>,
    /// The record.
    pub record: Record,
}

/// A subject's new records and proof, as of the page's head.
#[derive(Clone, Debug)]
pub struct Shown {
    /// The subject.
    pub subject: Subject,
    /// Indices into the page's `records` of those that the client lacked, in order.
    pub records: Vec<usize>,
    /// The completeness proof; `None` if more records must be requested first.
    pub proved: Option<Proved>,
}

/// A subject's index entry with its proof.
#[derive(Clone, Debug)]
pub struct Proved {
    /// Its value and state; `None` if the subject has no records.
    pub present: Option<(IndexValue, State)>,
    /// The proof.
    pub proof: IndexProof,
}

/// The response to [`PageRequest`].
#[derive(Clone, Debug)]
pub struct Page {
    /// The records' blocks other than the head, each with its history proof.
    pub blocks: Vec<ShownBlock>,
    /// The header against which all proofs are checked.
    pub head: Certified,
    /// Hints about other subjects that may be relevant to the client.
    pub heard: Hints,
    /// The records of the subjects, each once.
    pub records: Vec<PlacedRecord>,
    /// As many of the requested subjects as fit in the page.
    pub subjects: Vec<Shown>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WireBlock {
    header: Header,
    path: Vec<Hash>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WireRecord {
    height: u64,
    index: u64,
    path: Vec<Hash>,
    record: Box<RawValue>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WireSubject {
    proof: Option<IndexProof>,
    records: Vec<usize>,
    state: Option<Box<RawValue>>,
    subject: Subject,
    value: Option<IndexValue>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct WirePage {
    blocks: Vec<WireBlock>,
    head: Certified,
    heard: Hints,
    /// A validator's unproved notices, which the node reads by itself.
    #[serde(default, skip_serializing, rename = "reading")]
    _reading: serde::de::IgnoredAny,
    records: Vec<WireRecord>,
    subjects: Vec<WireSubject>,
}

/// A malformed response, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a page of records: {0}")]
pub struct Malformed(pub String);

fn malformed_error(error: impl ToString) -> Malformed {
    Malformed(error.to_string())
}

impl Page {
    /// Serialises the page for the wire.
    ///
    /// # Errors
    /// If a record or state is not valid JSON, which cannot happen for parsed ones.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Malformed> {
        let raw = |text: &str| RawValue::from_string(text.to_owned()).map_err(malformed_error);
        let records = self.records.iter().map(|placed| {
            Ok(WireRecord {
                height: placed.height,
                index: placed.index,
                path: placed.path.clone(),
                record: raw(placed.record.text())?,
            })
        });
        let subjects = self.subjects.iter().map(|shown| {
            let present = shown.proved.as_ref().and_then(|proved| proved.present.as_ref());
            let state = present.map(|(_, state)| {
                std::str::from_utf8(state.bytes())
                    .map_err(malformed_error)
                    .and_then(raw)
            });
            Ok(WireSubject {
                proof: shown.proved.as_ref().map(|proved| proved.proof.clone()),
                records: shown.records.clone(),
                state: state.transpose()?,
                subject: shown.subject.clone(),
                value: present.map(|(value, _)| value.clone()),
            })
        });
        let blocks = self.blocks.iter().map(|block| WireBlock {
            header: block.header.clone(),
            path: block.path.clone(),
        });
        let wire = WirePage {
            blocks: blocks.collect(),
            head: self.head.clone(),
            heard: self.heard.clone(),
            _reading: serde::de::IgnoredAny,
            records: records.collect::<Result<_, _>>()?,
            subjects: subjects.collect::<Result<_, _>>()?,
        };
        serde_json::to_vec(&wire).map_err(malformed_error)
    }

    /// Parses a response. Use [`verify`] to check its proofs.
    ///
    /// # Errors
    /// If the response is malformed.
    pub fn parse(bytes: &[u8]) -> Result<Self, Malformed> {
        let wire: WirePage = serde_json::from_slice(bytes).map_err(malformed_error)?;
        let hints = [(wire.heard.touched.len(), TOUCHED), (wire.heard.offers.len(), OFFERS)];
        if let Some((count, limit)) = hints.into_iter().find(|(count, limit)| count > limit) {
            return Err(malformed_error(format!("{count} hints, at most {limit}")));
        }
        let blocks = wire.blocks.into_iter().map(|block| ShownBlock {
            header: block.header,
            path: block.path,
        });
        let records = wire.records.into_iter().map(|one| {
            Ok(PlacedRecord {
                height: one.height,
                index: one.index,
                path: one.path,
                record: Record::parse(one.record.get().as_bytes()).map_err(malformed_error)?,
            })
        });
        let subjects = wire.subjects.into_iter().map(subject_from_wire);
        Ok(Self {
            blocks: blocks.collect(),
            head: wire.head,
            heard: wire.heard,
            records: records.collect::<Result<_, _>>()?,
            subjects: subjects.collect::<Result<_, _>>()?,
        })
    }
}

fn subject_from_wire(wire: WireSubject) -> Result<Shown, Malformed> {
    let present = match (wire.value, wire.state) {
        (Some(value), Some(state)) => Some((value, State::parse(state.get().as_bytes()).map_err(malformed_error)?)),
        (None, None) => None,
        _ => return Err(malformed_error("a value without a state, or a state without a value")),
    };
    let proved = match (wire.proof, present) {
        (Some(proof), present) => Some(Proved { present, proof }),
        (None, None) => None,
        (None, Some(_)) => return Err(malformed_error("a value without a proof")),
    };
    Ok(Shown {
        subject: wire.subject,
        records: wire.records,
        proved,
    })
}
