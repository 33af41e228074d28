//! The reply of signing rejected records again.

use base::error::UserError;
use serde::{Deserialize, Serialize};
use systems::shared::money::Money;
use systems::view::Row;
use ts_rs::TS;

/// What signing rejected records again did, or would do.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SignedAgain {
    /// The records in signing order.
    pub records: Vec<SignedAgainLine>,
}

/// The outcome for one rejected record.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SignedAgainLine {
    /// RecordId of the rejected record.
    pub id: String,
    /// Its kind, without the version.
    pub kind: String,
    /// Table row of what it is about.
    pub subject: Row,
    /// Its new number, if its own was taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub new_number: Option<String>,
    /// Why it stays rejected; null if it is signed.
    pub problem: Option<UserError>,
}

/// Our documents that partners have returned after a restore.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ReturnedDocuments {
    /// In the order in which they were first signed.
    pub documents: Vec<ReturnedDocument>,
}

/// An order, shipment, invoice or recall, or goods or a firm that one names.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ReturnedDocument {
    /// Its table row.
    pub subject: Row,
    /// Whether the books lack all of it, and not only these entries.
    pub is_new: bool,
    /// Its records, without sealed details.
    pub entries: Vec<ReturnedEntry>,
    /// Why it cannot be entered whole.
    pub problem: Option<UserError>,
}

/// One returned record.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ReturnedEntry {
    /// Its kind, without the version.
    pub kind: String,
    /// When it was first signed.
    pub signed: String,
    /// That of an invoice, credit note or payment.
    pub amount: Option<Money>,
}
