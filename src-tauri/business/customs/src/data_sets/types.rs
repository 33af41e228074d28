//! A reviewed data element, and a receipt of China's system.

use base::error::UserError;
use ledger::Time;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A data element with its value.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct DataElement {
    /// The item, from 1; null for the whole declaration.
    pub item: Option<u32>,
    /// Its name: `declarant_number`.
    pub name: String,
    /// Its number in Annex B; empty if it has none.
    pub number: String,
    /// Its value; empty if it has none.
    pub value: String,
    /// Whether this declaration needs it.
    pub required: bool,
    /// Whether it is a member of the private field `import_form`.
    pub entered: bool,
    /// The codes to choose from; empty for text.
    pub codes: Vec<String>,
    /// Whether its number agrees with a national guide or customs software. None was checked against Annex B itself.
    pub compared: bool,
    /// What is missing or wrong.
    pub problem: Option<UserError>,
}

/// The message that a receipt answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum AnsweredMessage {
    /// The order.
    Order,
    /// The payment.
    Payment,
    /// The waybill.
    Waybill,
    /// The declaration list.
    Declaration,
    /// Its withdrawal.
    Withdrawal,
    /// Arrival, departure, summary, return and the like.
    Other,
}

/// What a status code means for the goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CustomsOutcome {
    /// On its way, or accepted for processing.
    Pending,
    /// Not accepted; it must be corrected and sent again.
    Rejected,
    /// Inspected, detained or sent back.
    Held,
    /// Released or cleared.
    Released,
}

/// A receipt (回执) of China's cross-border e-commerce system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct CustomsReceipt {
    /// The message that it answers.
    pub answers: AnsweredMessage,
    /// The number in that message: of the order, the waybill or the declaration.
    pub number: String,
    /// The status code: `800`. A negative one is an error.
    pub status: String,
    /// Its meaning.
    pub outcome: CustomsOutcome,
    /// When it was issued.
    #[ts(type = "string")]
    pub at: Time,
    /// The system's remark, such as the reason for a rejection.
    pub info: String,
    /// The number that customs gave the declaration list.
    pub list_number: Option<String>,
}
