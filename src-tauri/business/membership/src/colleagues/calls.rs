//! The calls of `colleagues`. `colleague-invite` may reopen the ledger, so `app` declares it.

use super::invitations;
use crate::parties::mandates::keys_page;
use crate::parties::types::KeysPage;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::roles::ColleagueRole;

calls!(
    /// Name the person who works with one of our keys, and change its role. Needs the root key.
    fn colleague_save(
        workspace: &Workspace,
        /// did:key.
        key: String,
        /// At most 60 characters, which only our firm reads; empty: none.
        name: String,
        /// None: as before.
        #[ts(optional)]
        role: Option<ColleagueRole>,
    ) -> Result<KeysPage> {
        super::save(workspace, &key, &name, role)?;
        keys_page(workspace)
    }

    /// Withdraw a colleague's invitation that has not been used.
    fn colleague_withdraw(
        workspace: &Workspace,
        /// From `ColleagueInvitation`.
        label: String,
    ) -> Result<KeysPage> {
        invitations::withdraw(workspace, &label)?;
        keys_page(workspace)
    }
);
