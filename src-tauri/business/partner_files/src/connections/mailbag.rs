//! The one file that each side of a connection keeps in the storage (protocol, "Letters between connected firms").
//!
//! Other programs read this form: rename no member, and make a new one optional.

use super::types::DeliveryState;
use base::convert::saturating_u32;
use ledger::{Hash, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The topic of a recall is `recall:<id>`.
pub(super) const RECALL_PREFIX: &str = "recall:";
/// The topic of a note is `note:<id>:<document>`, and that of one of its files `note:<id>/<field>:<document>`.
pub(super) const NOTE_PREFIX: &str = "note:";
/// The topic of a shipment's large data sheets is `sheets:<shipment>`.
pub(super) const SHEETS_PREFIX: &str = "sheets:";
/// The topic of a carbon copy that has changed although its document's file has not is `copy:<document>`.
pub(super) const COPY_PREFIX: &str = "copy:";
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
    /// The ids of the writer's letters whose carbon copies it asks for, after a restore.
    #[serde(default)]
    pub wanted: BTreeSet<String>,
    /// By letter id, the carbon copies that the reader has asked for; null if the writer has none.
    #[serde(default)]
    pub returned: BTreeMap<String, Option<String>>,
    /// By the reader's topic, what its newest letter has shown that one of the firms has lost.
    #[serde(default)]
    pub gaps: BTreeMap<String, Gap>,
}

/// What one firm holds of an order or shipment, and the other has lost.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Gap {
    /// The seller's numbers of invoices, or of the shipment itself.
    pub documents: BTreeSet<String>,
    /// The buyer's goods receipt.
    pub is_receipt_lost: bool,
}

/// The computer that has written a mailbag.
#[derive(Serialize, Deserialize)]
pub(super) struct Writer {
    pub id: Hash,
    /// The highest serial of the reader's mailbags that it has seen.
    pub seen: u64,
    /// Above that of every computer which it has taken the place of.
    #[serde(default)]
    pub epoch: i64,
    /// The reader's computer whose mailbags it takes, and that one's epoch.
    pub follows: Option<Hash>,
    #[serde(default)]
    pub follows_epoch: i64,
    /// The serial of the last of those.
    #[serde(default)]
    pub taken: u64,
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
        self.letters.len().max(self.wanted.len()).max(self.gaps.len()) <= MAX_LETTERS
            && attachments.all(|attachment| attachment.pieces() <= MAX_PIECES)
            && addresses.max(self.requests.len()) <= MAX_PIECES as usize
            && self.uploads.len() <= MAX_UPLOADS
            && self.letters.iter().all(|letter| letter.topic.len() <= MAX_TOPIC_BYTES)
    }
}

/// The present state of one document or recall.
#[derive(Serialize, Deserialize)]
pub(super) struct Letter {
    /// The writer's order or shipment, or what begins with one of the prefixes above.
    pub topic: String,
    /// The partner file, base64. Without it, a note or an attachment, the document is no longer for the reader.
    pub file: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<SharedNote>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attachment: Option<Attachment>,
    /// The writer's records behind `file`, which only it can open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub carbon_copy: Option<String>,
    /// Tells apart the letters that have nothing but a carbon copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy_version: Option<Hash>,
}

/// A file of a shared note, or data sheets. Its content travels apart from the mailbag.
#[derive(Serialize, Deserialize)]
pub(super) struct Attachment {
    pub name: String,
    pub media_type: String,
    pub size: u32,
    /// Of a content that may change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hash: Option<Hash>,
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
            carbon_copy: None,
            copy_version: None,
        }
    }

    /// A note never changes, so its topic identifies it.
    pub fn id(&self) -> String {
        let file = self.file.as_deref().unwrap_or_default();
        let hash = self.attachment.as_ref().and_then(|attachment| attachment.hash.as_ref());
        let hash = hash.or(self.copy_version.as_ref());
        let content = hash.map_or(file.as_bytes(), |hash| hash.as_bytes());
        let mut id = Hash::of_parts(&[self.topic.as_bytes(), content]).to_string();
        id.truncate(ID_DIGITS);
        id
    }

    pub fn size(&self) -> usize {
        let attached = self.note.iter().flat_map(|note| &note.files);
        self.file
            .iter()
            .chain(&self.carbon_copy)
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

/// The shipment, if a topic is that of its data sheets.
pub(super) fn shipment_of_sheets(topic: &str) -> Option<&str> {
    topic.strip_prefix(SHEETS_PREFIX)
}

/// Sorts recalls first, notes, data sheets and copies last, and orders before the shipments that refer to them.
pub(super) fn priority(topic: &str) -> (bool, bool, String) {
    let follows_document = [NOTE_PREFIX, SHEETS_PREFIX, COPY_PREFIX]
        .iter()
        .any(|prefix| topic.starts_with(prefix));
    (!is_recall(topic), follows_document, topic.to_owned())
}
