//! The ledger states of credit files, inquiries, guarantees, invoice financing and loans.

mod file;
mod finance;
mod guarantee;
mod inquiry;
mod loan;

pub use file::{CreditState, OpenInquiry};
pub use finance::{FinanceOffer, FinanceStage, FinanceState};
pub use guarantee::{GuaranteeCall, GuaranteeStage, GuaranteeState};
pub use inquiry::{InquiryStage, InquiryState};
pub use loan::{LoanStage, LoanState};

/// The serialised name of a stage.
pub(super) fn stage_name(stage: impl serde::Serialize) -> String {
    let text = serde_json::to_value(stage).unwrap_or_default();
    text.as_str().unwrap_or_default().to_owned()
}
