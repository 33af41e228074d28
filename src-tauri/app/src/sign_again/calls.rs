//! The calls of `sign_again`.

use super::returned;
use super::types::{ReturnedDocuments, SignedAgain};
use base::error::Result;
use membership::direct_exchange::calls::update_direct_exchange;
use membership::direct_exchange::types::{DirectExchangeOverview, ExchangePages};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Sign rejected records again, with their private fields and files.
    fn sign_again(
        workspace: &Workspace,
        /// Their RecordIds; none: all.
        #[ts(optional)]
        ids: Option<Vec<String>>,
        /// Also those that replace details which were saved since, build on a discarded record, or seem entered again.
        #[ts(optional)]
        overwrite: Option<bool>,
        /// Give documents whose numbers are taken the next free ones, with all that builds on them.
        #[ts(optional)]
        renumber: Option<bool>,
        /// Only report what would happen.
        #[ts(optional)]
        dry_run: Option<bool>,
    ) -> Result<SignedAgain> {
        super::sign(
            workspace,
            ids,
            super::Options {
                overwrite: overwrite == Some(true),
                renumber: renumber == Some(true),
                dry_run: dry_run == Some(true),
            },
        )
    }

    /// After a restore: our documents that connected partners have returned, and that await their review.
    fn returned_documents(workspace: &Workspace) -> Result<ReturnedDocuments> {
        returned::review(workspace)
    }

    /// End that review. The reply has the documents that could not be entered; they stay among the rejected records.
    fn returned_documents_answer(
        workspace: &Workspace,
        /// True enters them again under their numbers; false discards them.
        accept: bool,
    ) -> Result<ReturnedDocuments> {
        if accept {
            returned::accept(workspace)
        } else {
            returned::discard(workspace)
        }
    }

    /// Dismiss a rejected record.
    fn aside_done(
        workspace: &Workspace,
        /// RecordId.
        id: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        update_direct_exchange(workspace, pages, |workspace| super::dismiss_rejected(workspace, &id))
    }
);
