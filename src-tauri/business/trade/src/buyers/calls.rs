//! The calls for buyers' opinions, requests for quotation and group orders.

use super::types::{OpinionsPage, TenderOrder, TenderStep};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use systems::marketplace::view::PledgeTotals;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// The flags and endorsements of a seller or a listing.
    fn opinions(
        workspace: &Workspace,
        /// A party or a listing.
        about: Subject,
    ) -> Result<OpinionsPage> {
        super::statements::opinions(workspace, &about)
    }

    /// The quotations or pledges of a tender of which we are a side.
    fn tender_orders(
        workspace: &Workspace,
        /// The tender.
        subject: Subject,
    ) -> Result<Vec<TenderOrder>> {
        super::tenders::orders(workspace, &subject)
    }

    /// The same side by side, as a workbook.
    fn tender_export(
        workspace: &Workspace,
        /// The tender.
        subject: Subject,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::comparison::export(workspace, &subject, &language)
    }

    /// The totals of a group order; null while the validators give none.
    fn pledge_totals(
        workspace: &Workspace,
        /// The tender.
        subject: Subject,
    ) -> Result<Option<PledgeTotals>> {
        super::statements::pledge_totals(workspace, &subject)
    }

    /// Prepare a pledge, the seller's price or the end of a tender for signing.
    fn tender_review(
        workspace: &Workspace,
        /// The tender.
        subject: Subject,
        /// What to do.
        step: TenderStep,
    ) -> Result<Review> {
        super::tenders::review(workspace, &subject, step)
    }
);
