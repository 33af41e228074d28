//! The one file that each side of a connection keeps in the storage (protocol, "Letters between connected firms").
//!
//! Other programs read this form: rename no member, and make a new one optional.

use super::types::DeliveryState;
use ledger::{Hash, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The topic of a recall is `recall:<id>`.
pub(super) const RECALL_PREFIX: &str = "recall:";
/// The topic of a note is `note:<id>:<document>`.
pub(super) const NOTE_PREFIX: &str = "note:";
/// No letter is added to a mailbag of this size, so that a slow line uploads it within the time limit of a request.
pub(super) const FULL_BYTES: usize = 2 << 20;
pub(super) const MAX_LETTER_BYTES: usize = 8 << 20;
/// Of a sealed mailbag: a full one with a largest letter, and receipts for 50,000 documents.
pub(super) const MAX_SEALED_BYTES: usize = 16 << 20;
pub(super) const MAX_LETTERS: usize = 500;
const MAX_TOPIC_BYTES: usize = 400;
const MAX_UPLOADS: usize = 32;
const ID_DIGITS: usize = 16;

/// All that one side has to say at present. A lost or repeated one therefore does no harm.
#[derive(Serialize, Deserialize)]
pub(super) struct Mailbag {
    /// Above that of every mailbag which its writer has written or read.
    pub serial: u64,
    pub written: Time,
    /// The letters that the reader has not yet acknowledged, recalls first.
    pub letters: Vec<Letter>,
    /// By letter id, the state of the newest letter of each topic that the writer has received. A receipt that is
    /// missing after a restore makes the reader send that letter again.
    pub receipts: BTreeMap<String, DeliveryState>,
    /// The writer has found no usable mailbag of the reader.
    pub is_yours_missing: bool,
    /// From the inviter: where the reader puts its mailbag.
    pub uploads: Vec<Upload>,
    /// The writer has disconnected.
    pub is_last: bool,
}

impl Mailbag {
    pub fn is_within_limits(&self) -> bool {
        self.letters.len() <= MAX_LETTERS
            && self.uploads.len() <= MAX_UPLOADS
            && self.letters.iter().all(|letter| letter.topic.len() <= MAX_TOPIC_BYTES)
    }
}

/// The present state of one document or recall.
#[derive(Serialize, Deserialize)]
pub(super) struct Letter {
    /// The writer's order or shipment, or what begins with [`RECALL_PREFIX`] or [`NOTE_PREFIX`].
    pub topic: String,
    /// The partner file, base64. Without it and a note, the document is no longer for the reader.
    pub file: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<SharedNote>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedNote {
    pub text: String,
    pub files: Vec<NoteFile>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct NoteFile {
    pub name: String,
    pub media_type: String,
    /// Base64.
    pub content: String,
}

impl Letter {
    /// A note never changes, so its topic identifies it.
    pub fn id(&self) -> String {
        let file = self.file.as_deref().unwrap_or_default();
        let mut id = Hash::of_parts(&[self.topic.as_bytes(), file.as_bytes()]).to_string();
        id.truncate(ID_DIGITS);
        id
    }

    pub fn size(&self) -> usize {
        let attached = self.note.iter().flat_map(|note| &note.files);
        self.file
            .iter()
            .chain(attached.map(|file| &file.content))
            .map(String::len)
            .sum()
    }
}

/// A presigned address, which takes uploads for a week.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Upload {
    pub from: Time,
    pub url: String,
}

pub(super) fn is_recall(topic: &str) -> bool {
    topic.starts_with(RECALL_PREFIX)
}

/// Sorts recalls first and notes last, and orders before the shipments that refer to them.
pub(super) fn priority(topic: &str) -> (bool, bool, String) {
    (!is_recall(topic), topic.starts_with(NOTE_PREFIX), topic.to_owned())
}
