//! The calls of `members`.

use super::{Progress, inbox, meeting};
use base::error::{ErrorCode, Result};
use parking_lot::Mutex;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Decide on an entry `partner-mail-link` or `partner-mail-change` of Home; signs at once.
    fn partner_mail_answer(
        workspace: &Workspace,
        /// The entry's value `id`.
        id: String,
        /// False leaves our data as it is.
        accept: bool,
        /// As in the choices of `partner-file-import`.
        #[ts(optional)]
        shipment: Option<String>,
    ) -> Result<()> {
        if workspace.is_locked() {
            return Err(ErrorCode::Locked.into());
        }
        let progress = workspace.extension::<Mutex<Progress>>();
        let _between_rounds = progress.lock();
        match meeting::answer(workspace, &id, accept)? || inbox::answer(workspace, &id, accept, shipment)? {
            true => Ok(()),
            false => Err(ErrorCode::PartnerMailGone.at("id")),
        }
    }
);
