//! Types of notes and attachments on a subject, and of a lot that is entered with its materials.

use crate::attachments::types::DocumentLine;
use serde::Serialize;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// The notes on a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NotesPage {
    /// Ours and those shared with us, oldest first.
    pub notes: Vec<NoteLine>,
    /// The firms with a key that a shared note reaches.
    pub readers: Vec<LocalText>,
}

/// A note with its files.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NoteLine {
    /// RecordId.
    pub id: String,
    /// The firm that wrote it.
    pub author: LocalText,
    /// Whether that is ours.
    pub mine: bool,
    /// The colleague or computer that signed it, if it is ours and our firm has several.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub clerk: Option<String>,
    /// When, by the author's clock.
    pub at: String,
    /// Its text; null if that has not reached this device or was erased.
    pub text: Option<String>,
    /// Whether it is for the subject's other parties too.
    pub shared: bool,
    /// Of our shared note: the present parties that it was not sealed for.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<LocalText>>", optional)]
    pub unreached: Vec<LocalText>,
    /// Its files.
    pub documents: Vec<DocumentLine>,
}
