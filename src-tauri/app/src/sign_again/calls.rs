//! The calls of `sign_again`.

use super::types::SignedAgain;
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
        /// Also those that replace details which were saved since, or build on a discarded record.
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
