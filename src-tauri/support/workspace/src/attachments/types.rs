//! Reply types of the document calls.

use base::error::UserError;
use serde::Serialize;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// A file that was attached to a form.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AttachedFile {
    /// The id to pass to `review`.
    pub id: String,
    /// Its sanitised file name.
    pub name: String,
    /// Its media type, such as `application/pdf`.
    pub media_type: String,
    /// Bytes of its content.
    pub size: u32,
}

/// A document attached to a record under review.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReviewDocument {
    /// Its file name.
    pub name: String,
    /// Its media type, such as `application/pdf`.
    pub media_type: String,
    /// Bytes of its content.
    pub size: u32,
    /// The other firms that will be able to read it.
    pub readers: Vec<LocalText>,
}

/// The download status of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DownloadStatus {
    /// Fully downloaded.
    Here,
    /// Partly downloaded.
    Coming,
    /// Not downloaded yet.
    Awaited,
}

/// A document attached to a record.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DocumentLine {
    /// RecordId.
    pub record: String,
    /// The record's private field that refers to it: `document.1`.
    pub place: String,
    /// Its file name.
    pub name: String,
    /// Its media type, such as `application/pdf`.
    pub media_type: String,
    /// Bytes of its content.
    pub size: u32,
    /// The firm that attached it.
    pub author: LocalText,
    /// Whether we attached it.
    pub mine: bool,
    /// When we first learned of it.
    pub at: String,
    /// The other firms that can read it.
    pub readers: Vec<LocalText>,
    /// Its download status.
    pub standing: DownloadStatus,
    /// Encrypted bytes downloaded.
    pub have: u32,
    /// Encrypted bytes in total.
    pub of: u32,
    /// Why the last download failed; null if it did not, or the document is complete.
    pub failed: Option<UserError>,
    /// For our documents: true once enough validators have stored it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stored: Option<bool>,
    /// For our documents: firms that were notified and have not fetched it yet.
    pub shown_to: Vec<LocalText>,
    /// For our documents: firms that have fetched it.
    pub fetched_by: Vec<LocalText>,
    /// For our documents: why a peer rejected the proof that the record refers to it.
    pub refused: Option<UserError>,
}

/// The documents attached to records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DocumentsPage {
    /// The newest 200, newest first.
    pub documents: Vec<DocumentLine>,
}
