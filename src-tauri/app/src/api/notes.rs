//! Types of notes and attachments on a subject, and of a lot that is entered with its materials.

use super::DocumentLine;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{LocalText, Quantity};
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
    /// When, by the author's clock.
    pub at: String,
    /// Its text; null if that has not reached this device or was erased.
    pub text: Option<String>,
    /// Whether it is for the subject's other parties too.
    pub shared: bool,
    /// Its files.
    pub documents: Vec<DocumentLine>,
}

/// A material of a new lot. Products, suppliers and lots that do not exist yet are created.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LotMaterial {
    /// The number or name of its product; not needed for a lot that exists.
    pub material: Option<String>,
    /// The number of its lot.
    pub number: Option<String>,
    /// How much was used.
    pub quantity: Option<Quantity>,
    /// How much of its lot was received in all, if that is more than is recorded.
    pub received: Option<Quantity>,
    /// The supplier's name.
    pub supplier: Option<String>,
    /// Its country of origin.
    pub origin: Option<String>,
}
