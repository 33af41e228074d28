//! The status of a row. It is stored and sent as a name, and only set from and compared with the enum that the name
//! comes from.

use crate::alliance::state::MemberStatus;
use crate::contracts::view::{ContractStage, DisputeStage};
use crate::credit::state::{FinanceStage, GuaranteeStage, InquiryStage, LoanStage};
use crate::customs::state::FilingStatus;
use crate::marketplace::records::OpinionStance;
use crate::marketplace::state::OrderStage;
use crate::marketplace::view::InvoiceStatus;
use crate::view::{Row, Stage};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The statuses of subjects that have no stage, and those that a row shows in place of its subject's stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RowStatus {
    /// A product or partner is out of use, or merged into another.
    Archived,
    /// The subject is cancelled or void, or an invoice is credited in full.
    Cancelled,
    /// A claim under a contract is open.
    Claimed,
    /// Several subjects claim one public code.
    ClaimedTwice,
    /// Nothing more is to come of an order, invoice, tender or reservation.
    Closed,
    /// Every lender that was asked has declined.
    Declined,
    /// An order's goods have all been delivered, and the buyer has yet to confirm their receipt.
    Delivered,
    /// A claim under a contract is disputed.
    Disputed,
    /// A validator has voted for two blocks in one round.
    DoubleVoted,
    /// A listing is off the marketplace.
    Ended,
    /// The newest inspection of goods has failed.
    Failed,
    /// A group order takes pledges.
    Gathering,
    /// An invoice can no longer be financed.
    Lapsed,
    /// A lender has an open offer for an invoice.
    Offered,
    /// There is nothing to report.
    Ok,
    /// A listing is on the marketplace.
    OnOffer,
    /// A reservation holds its goods.
    Open,
    /// Goods may be under recall, since a disclosure is not current.
    RecallUnknown,
    /// Goods are under recall, or made of such goods.
    Recalled,
    /// The buyer has confirmed the receipt of a whole order.
    Received,
    /// A reservation has given its goods back.
    Released,
    /// The issuer has taken a certificate back.
    Revoked,
    /// A tender asks for offers.
    Seeking,
    /// Goods were entered on behalf of a party that has not confirmed them.
    SingleSourced,
    /// The subject's data are damaged.
    Unreadable,
    /// A captured event is declared erroneous.
    Withdrawn,
}

/// An enum whose names are statuses of rows.
pub trait Status: Serialize + DeserializeOwned + Copy {
    /// Whether one of its variants has this name.
    #[must_use]
    fn has_name(name: &str) -> bool {
        serde_json::from_value::<Self>(name.into()).is_ok()
    }

    /// The name in tables and calls.
    fn status_name(self) -> String {
        match serde_json::to_value(self) {
            Ok(serde_json::Value::String(name)) => name,
            _ => String::new(),
        }
    }
}

macro_rules! statuses {
    ($($status:ty),*) => {
        $(impl Status for $status {})*

        /// Whether the ledger gives any row a status of this name.
        #[must_use]
        pub fn is_status_name(name: &str) -> bool {
            $(<$status>::has_name(name))||*
        }
    };
}

statuses!(
    RowStatus,
    Stage,
    OrderStage,
    InvoiceStatus,
    ContractStage,
    DisputeStage,
    FilingStatus,
    FinanceStage,
    GuaranteeStage,
    InquiryStage,
    LoanStage,
    MemberStatus,
    OpinionStance
);

/// The status that a row shows. It cannot be compared with a text, so a mistyped name does not compile.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ShownStatus(String);

impl ShownStatus {
    /// A review shows its stars.
    pub(crate) fn stars(stars: u8) -> Self {
        Self(stars.to_string())
    }

    /// Its name in tables and message keys.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.0
    }
}

impl<S: Status> From<S> for ShownStatus {
    fn from(status: S) -> Self {
        Self(status.status_name())
    }
}

impl Row {
    /// Whether the row shows this status.
    #[must_use]
    pub fn has_status(&self, status: impl Status) -> bool {
        self.status == status.into()
    }

    /// Whether the row shows one of these statuses.
    #[must_use]
    pub fn has_any_status<S: Status>(&self, statuses: &[S]) -> bool {
        statuses.iter().any(|status| self.has_status(*status))
    }

    /// Makes the row show this status.
    pub fn set_status(&mut self, status: impl Status) {
        self.status = status.into();
    }

    /// Whether the subject is archived or cancelled, so that it needs no more care.
    #[must_use]
    pub fn is_out_of_use(&self) -> bool {
        self.has_status(RowStatus::Archived) || self.has_status(RowStatus::Cancelled)
    }
}
