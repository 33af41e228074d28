//! Reply types of the calls that correct what was misread.

use crate::history::types::PastImport;
use ledger::Subject;
use serde::Serialize;
use systems::shared::goods::EventTime;
use ts_rs::TS;

/// What was signed under readings that have been changed since.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Misread {
    /// All shipments and consumers' orders with such a status.
    pub subjects: Vec<Subject>,
    /// The statuses of a page of them.
    pub statuses: Vec<MisreadStatus>,
    /// This computer's imports that used an earlier meaning of a column or an earlier answer, newest first.
    pub imports: Vec<PastImport>,
}

/// A signed or waiting status whose words mean something else now.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MisreadStatus {
    /// The shipment or the consumer's order.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// The container, if the status is logged for one.
    pub container: Option<String>,
    /// When it happened.
    pub at: EventTime,
    /// The carrier's words; empty once erased.
    pub text: String,
    /// The kind of freight status, or the status of the parcel, as signed.
    pub signed: String,
    /// Likewise under the present reading.
    pub meant: String,
}

/// A shipment or consumer's order that stays as it was signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Uncorrected {
    /// Its subject.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// Why, in the language of the settings.
    pub reason: String,
}
