//! The calls of `serials`.

use super::shipped;
use super::types::{SerialCheck, SerialSource, SerialsPage, SeriesLine, ShippedSerialsLine};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// The serial numbers of a product, lot or item, and what its labels need.
    fn serials(
        workspace: &Workspace,
        /// The subject, or our lot or article number.
        subject: String,
        /// Also propose the first number of a new range.
        #[ts(optional)]
        draft: Option<bool>,
    ) -> Result<SerialsPage> {
        super::page(workspace, &subject, draft == Some(true))
    }

    /// Sign a series of serial numbers for our lot.
    fn serials_issue(
        workspace: &Workspace,
        /// The lot.
        subject: String,
        /// The numbers.
        source: SerialSource,
        /// Only check them.
        #[ts(optional)]
        dry_run: Option<bool>,
    ) -> Result<SeriesLine> {
        super::issue(workspace, &subject, &source, dry_run == Some(true))
    }

    /// Withdraw a series.
    fn serials_withdraw(
        workspace: &Workspace,
        /// The lot.
        subject: String,
        /// The record that made it.
        series: String,
        /// Why.
        reason: String,
    ) -> Result<SignResult> {
        super::withdraw(workspace, &subject, &series, &reason)
    }

    /// Whether a lot has a serial number.
    fn serial_check(
        workspace: &Workspace,
        /// The lot.
        subject: String,
        /// The serial number.
        serial: String,
    ) -> Result<SerialCheck> {
        super::check(workspace, &subject, &serial)
    }

    /// The serial numbers that we have entered for a shipment.
    fn shipment_serials(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<Vec<ShippedSerialsLine>> {
        shipped::lines(workspace, &shipment)
    }

    /// Replace them.
    fn shipment_serials_save(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// On each line a scanned label, a serial number or `FIRST..LAST`; the last two may follow `LOT: `.
        text: String,
    ) -> Result<Vec<ShippedSerialsLine>> {
        shipped::save(workspace, &shipment, &text)
    }
);
