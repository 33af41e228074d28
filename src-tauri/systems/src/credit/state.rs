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
