//! The one file that each side of a connection keeps in the storage (protocol, "Letters between connected firms").
//!
//! Other programs read this form: rename no member, and make a new one optional.

use super::types::DeliveryState;
use base::convert::saturating_u32;
use ledger::{Hash, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The topic of a recall is `recall:<id>`.
pub(super) const RECALL_PREFIX: &str = "recall:";
/// The topic of a note is `note:<id>:<document>`, and that of one of its files `note:<id>/<field>:<document>`.
pub(super) const NOTE_PREFIX: &str = "note:";
/// No letter is added to a mailbag of this size, so that it holds up no recall for long on a slow line.
pub(super) const FULL_BYTES: usize = 2 << 20;
pub(super) const MAX_LETTER_BYTES: usize = 8 << 20;
/// Of a sealed mailbag: a full one with a largest letter, and receipts for 50,000 documents.
pub(super) const MAX_SEALED_BYTES: usize = 16 << 20;
pub(super) const MAX_LETTERS: usize = 500;
/// A line of 1 Mbit/s takes 11 seconds for a sealed piece of this size.
pub(super) const PIECE_BYTES: usize = 1 << 20;
/// Of one attachment, and of all that a mailbag requests.
pub(super) const MAX_PIECES: u32 = 64;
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
    /// Releases up to 0.5.0 name none.
    #[serde(default)]
    pub writer: Option<Writer>,
    /// By letter id, each attachment that the writer is sending, with the attempt whose pieces are all uploaded.
    #[serde(default)]
    pub offers: BTreeMap<String, Option<u32>>,
    /// By letter id, the pieces that the writer lacks.
    #[serde(default)]
    pub requests: BTreeMap<String, PieceRequest>,
}

/// The computer that has written a mailbag.
#[derive(Serialize, Deserialize)]
pub(super) struct Writer {
    pub id: Hash,
    /// The highest serial of the reader's mailbags that it has seen.
    pub seen: u64,
    /// The reader's computer whose mailbags it takes.
    pub follows: Option<Hash>,
    /// Another computer of its firm has taken its place. Nothing else in the mailbag counts.
    pub is_replaced: bool,
    /// A replaced computer of the reader is still in use.
    pub is_yours_doubled: bool,
}

#[derive(Serialize, Deserialize)]
pub(super) struct PieceRequest {
    pub attempt: u32,
    pub first: u32,
    /// From the inviter: where the reader puts each piece from `first` on.
    pub uploads: Vec<String>,
}

impl Mailbag {
    pub fn is_within_limits(&self) -> bool {
        let mut attachments = self.letters.iter().filter_map(|letter| letter.attachment.as_ref());
        let addresses: usize = self.requests.values().map(|request| request.uploads.len()).sum();
        self.letters.len() <= MAX_LETTERS
            && attachments.all(|attachment| attachment.pieces() <= MAX_PIECES)
            && addresses.max(self.requests.len()) <= MAX_PIECES as usize
            && self.uploads.len() <= MAX_UPLOADS
            && self.letters.iter().all(|letter| letter.topic.len() <= MAX_TOPIC_BYTES)
    }
}

/// The present state of one document or recall.
#[derive(Serialize, Deserialize)]
pub(super) struct Letter {
    /// The writer's order or shipment, or what begins with [`RECALL_PREFIX`] or [`NOTE_PREFIX`].
    pub topic: String,
    /// The partner file, base64. Without it, a note or an attachment, the document is no longer for the reader.
    pub file: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<SharedNote>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attachment: Option<Attachment>,
}

/// A file of a shared note. Its content travels apart from the mailbag.
#[derive(Serialize, Deserialize)]
pub(super) struct Attachment {
    pub name: String,
    pub media_type: String,
    pub size: u32,
}

impl Attachment {
    pub fn pieces(&self) -> u32 {
        self.size.div_ceil(saturating_u32(PIECE_BYTES as u64))
    }
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedNote {
    pub text: String,
    /// Only in letters of releases up to 0.5.0.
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
    pub const fn empty(topic: String) -> Self {
        Self {
            topic,
            file: None,
            note: None,
            attachment: None,
        }
    }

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
