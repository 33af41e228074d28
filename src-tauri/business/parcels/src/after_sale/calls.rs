//! The calls of `after_sale`.

use super::types::{ParcelErasure, ParcelRecall, ParcelRetention, ParcelReturnEntry, ParcelReturns};
use super::{erasure, persons, recalls, retention, returns};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// The returns of a consumer's order, and what the next one would book.
    fn parcel_return_preview(
        workspace: &Workspace,
        /// Its subject, number or tracking number.
        order: String,
        /// What differs from the proposal.
        entry: ParcelReturnEntry,
    ) -> Result<ParcelReturns> {
        returns::preview(workspace, &order, &entry)
    }

    /// Book returned goods and their refund.
    fn parcel_return(
        workspace: &Workspace,
        /// The order's subject, number or tracking number.
        order: String,
        /// What differs from the proposal.
        entry: ParcelReturnEntry,
        /// How many returns the preview showed, so that a colleague's is not booked again.
        booked: u32,
    ) -> Result<SignResult> {
        returns::book(workspace, &order, &entry, booked)
    }

    /// Change the refund of a return, or take the return back.
    fn parcel_return_correct(
        workspace: &Workspace,
        /// The order's subject, number or tracking number.
        order: String,
        /// The return's record.
        record: String,
        /// The right amount in minor units; without it and `day`, the return is taken back.
        #[ts(optional)]
        refund: Option<i64>,
        /// The right day of the refund.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<SignResult> {
        returns::correct(workspace, &order, &record, refund, day.as_deref())
    }

    /// How many consumers a recall reaches, and in which languages.
    fn parcels_recall(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
    ) -> Result<ParcelRecall> {
        recalls::summary(workspace, &id)
    }

    /// A ZIP file with the mailing list of a recall and the notice in each consumer's language.
    fn parcels_recall_mailing(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
        /// Of the list's headings: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        recalls::mailing(workspace, &id, &language)
    }

    /// The orders of one consumer.
    fn parcels_erase_preview(
        workspace: &Workspace,
        /// An e-mail address, or the subject, number or tracking number of one order.
        person: String,
    ) -> Result<ParcelErasure> {
        persons::find(workspace, person.trim())
    }

    /// Erase the personal data of consumers' orders for good, and count the orders that had any.
    fn parcels_erase(
        workspace: &Workspace,
        /// Their subjects.
        orders: Vec<Subject>,
    ) -> Result<u32> {
        erasure::erase_chosen(workspace, orders)
    }

    /// How long consumers' data is kept, and how many orders are older.
    fn parcels_retention(
        workspace: &Workspace,
        /// A period to try instead of the saved one.
        #[ts(optional)]
        days: Option<u32>,
    ) -> Result<ParcelRetention> {
        retention::preview(workspace, days)
    }

    /// Save the period, and erase the consumers of all older orders for good.
    fn parcels_retention_set(
        workspace: &Workspace,
        /// 30 to 7,300, or 0 to keep all.
        days: u32,
    ) -> Result<ParcelRetention> {
        retention::set(workspace, days)
    }
);
