//! Reply types of the credit calls.

pub use systems::credit::report::{CreditReport, CreditRole};

use serde::{Deserialize, Serialize};
use systems::credit::deposit_model::{DepositPoint, DepositProposal};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// A credit report, calculated here or attested by the validators.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct CreditPage {
    /// The report.
    pub report: CreditReport,
    /// Number of other firms' credit files and contracts that it depends on and that are not held locally. The first
    /// ones are requested, and the report changes when they arrive.
    pub missing: u32,
    /// Our check of the report that answered the inquiry; null if there is none that we can read.
    pub answer: Option<ReportCheck>,
    /// Present if the validators calculated the report.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub attested: Option<ReportAttestation>,
}

/// How validators with more than a third of the weight vouch for a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ReportAttestation {
    /// The number of validators that signed it.
    pub signers: u32,
    /// False if they give no report now, and this is the last one that they gave.
    pub current: bool,
}

/// Result of comparing a received report with our own records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReportCheck {
    /// Our records give the same report.
    Same,
    /// Our records give a different report.
    Differs,
    /// It is not calculated at the block of the inquiry, so records may be omitted.
    OtherBlock,
    /// Some records that it depends on are not held locally.
    Unsure,
}

/// Result of the deposit model: whether a party will perform, and with which deposit.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DepositModelPage {
    /// The deposit proposed for these parameters.
    pub proposal: DepositProposal,
    /// The deposit as a function of one parameter, with the others fixed.
    pub curve: Vec<DepositPoint>,
    /// A note for readers of the original publication, which gives different thresholds.
    pub note: LocalText,
}
