//! The reply of signing rejected records again.

use base::error::UserError;
use serde::{Deserialize, Serialize};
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
