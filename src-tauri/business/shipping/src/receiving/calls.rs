//! The calls of `receiving`.

use super::types::{CountChange, CountOf, CountSheet, ReceiptInput, ReceiptPreview, ReceivingPage, ScanAnswer};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Correcting, Review, SignResult};

calls!(
    /// Our count of a shipment's packages, as it was left.
    fn count(
        workspace: &Workspace,
        /// The count.
        of: CountOf,
    ) -> Result<CountSheet> {
        super::sheet(workspace, &of)
    }

    /// Add a scan to a count and store it.
    fn count_scan(
        workspace: &Workspace,
        /// The count.
        of: CountOf,
        /// What the scanner read.
        code: String,
    ) -> Result<ScanAnswer> {
        super::scan(workspace, &of, &code)
    }

    /// Change a count and store it.
    fn count_change(
        workspace: &Workspace,
        /// The count.
        of: CountOf,
        /// The change.
        change: CountChange,
    ) -> Result<CountSheet> {
        super::change(workspace, &of, change)
    }

    /// The receipt that a count would give.
    fn count_preview(
        workspace: &Workspace,
        /// The count.
        of: CountOf,
        /// What the receipt needs besides the scans.
        #[serde(default)]
        input: Box<ReceiptInput>,
    ) -> Result<ReceiptPreview> {
        super::preview(workspace, &of, &input)
    }

    /// Sign a count's receipt and pallets with the records that follow, and discard the count.
    fn count_sign(
        workspace: &Workspace,
        /// The count.
        of: CountOf,
        /// What the receipt needs besides the scans.
        #[serde(default)]
        input: Box<ReceiptInput>,
        /// Ids of photos and other files, from `document-attach`.
        #[serde(default)]
        attached: Vec<String>,
    ) -> Result<SignResult> {
        super::sign(workspace, &of, &input, attached)
    }

    /// Review replacing a signed receipt, with its exceptions and delivery.
    fn count_correct(
        workspace: &Workspace,
        /// The receipt's record.
        corrects: Correcting,
        /// The right figures; `unscanned` counts all packages. Place and time stay.
        input: Box<ReceiptInput>,
    ) -> Result<Review> {
        super::recount::review(workspace, &corrects, *input)
    }

    /// The receipts and pallets of a shipment.
    fn receipts(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<ReceivingPage> {
        super::page(workspace, shipment)
    }
);
