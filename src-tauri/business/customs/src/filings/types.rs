//! Types of the calls about a declaration's data elements, China's receipts, and the user's customs rules.

use crate::messages::eu::DataSet;
use base::error::UserError;
use formats::day::Day;
use ledger::Time;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A declaration to the EU, compared with what its data sets require. Of the items only faulty elements are listed.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct FilingData {
    /// The data set of the declaration.
    pub data_set: DataSet,
    /// Its elements.
    pub elements: Vec<DataElement>,
    /// The elements of the entry summary declaration, at house level.
    pub summary: Vec<DataElement>,
}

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

/// A file of a declaration to the EU.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FilingFormat {
    /// XML of the WCO Data Model in the British layout.
    Wco,
    /// XML in Denmark's national profile, DMS.
    Dms,
    /// The data elements as a workbook.
    Sheet,
    /// The entry summary data as JSON.
    Ens,
    /// The entry summary data as a workbook.
    EnsSheet,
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

/// The receipts of a filing.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FilingReceipts {
    /// Oldest first.
    pub receipts: Vec<CustomsReceipt>,
    /// The rejections and holds that still stand.
    pub open: Vec<CustomsReceipt>,
}

/// A file of receipts.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CustomsReceiptFile {
    /// Its name.
    pub name: String,
    /// Its content, in base64.
    pub content: String,
}

/// The result of reading receipts.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct CustomsReceiptsRead {
    /// Receipts that were new.
    pub added: u32,
    /// Receipts that had been read before.
    pub known: u32,
    /// The filings that they belong to: subject, number and newest receipt. Of parcels, only the rejected and held.
    pub filings: Vec<(String, String, CustomsReceipt)>,
    /// Receipts that belong to none of our filings; they are not kept.
    pub unmatched: Vec<CustomsReceipt>,
    /// The files that could not be read, each named in the value `file`.
    pub problems: Vec<UserError>,
}

/// One of the two files that hold the customs rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CustomsRulesPart {
    /// The rule pack, as JSON.
    Pack,
    /// The duty rates, as a table.
    Rates,
}

/// The customs rules in use on this computer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomsRules {
    /// The date of the rule pack in use.
    pub edition: Day,
    /// Whether the user loaded it.
    pub custom: bool,
    /// The date of the built-in one.
    pub bundled: Day,
    /// The user's duty rates; none are built in.
    pub rates: Option<DutyRatesInfo>,
}

/// A table of duty rates.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct DutyRatesInfo {
    /// The day on which it was loaded.
    pub loaded: Day,
    /// Its rows.
    pub count: u32,
    /// Those of them whose duty is no plain percentage, and so is not calculated.
    pub specific: u32,
}
