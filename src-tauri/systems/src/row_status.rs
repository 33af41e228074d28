//! The status of a row. It is stored and sent as a name, and compared with the enum that the name comes from.

use crate::credit::state::{FinanceStage, InquiryStage};
use crate::marketplace::state::OrderStage;
use crate::marketplace::view::InvoiceStatus;
use crate::view::{Row, Stage};
use serde::Serialize;

/// The statuses that a row shows in place of its subject's stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RowStatus {
    /// A product or partner is out of use, or merged into another.
    Archived,
    /// The subject is cancelled or void, or an invoice is credited in full.
    Cancelled,
    /// Nothing more is to come of an order or invoice.
    Closed,
    /// An order's goods have all been delivered, and the buyer has yet to confirm their receipt.
    Delivered,
    /// A claim under a contract is disputed.
    Disputed,
    /// Goods may be under recall, since a disclosure is not current.
    RecallUnknown,
    /// The buyer has confirmed the receipt of a whole order.
    Received,
    /// The subject's data are damaged.
    Unreadable,
}

/// An enum whose names are statuses of rows.
pub trait Status: Serialize + Copy {
    /// The name in tables and calls.
    fn status_name(self) -> String {
        match serde_json::to_value(self) {
            Ok(serde_json::Value::String(name)) => name,
            _ => String::new(),
        }
    }
}

impl Status for RowStatus {}
impl Status for Stage {}
impl Status for OrderStage {}
impl Status for InvoiceStatus {}
impl Status for FinanceStage {}
impl Status for InquiryStage {}

impl Row {
    /// Whether the row shows this status.
    #[must_use]
    pub fn has_status(&self, status: impl Status) -> bool {
        self.status == status.status_name()
    }

    /// Makes the row show this status.
    pub fn set_status(&mut self, status: impl Status) {
        self.status = status.status_name();
    }

    /// Whether the subject is archived or cancelled, so that it needs no more care.
    #[must_use]
    pub fn is_out_of_use(&self) -> bool {
        self.has_status(RowStatus::Archived) || self.has_status(RowStatus::Cancelled)
    }
}
