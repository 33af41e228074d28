//! The calls of `concurrent_edits`.

use super::notices;
use base::error::Result;
use workspace::calls;
use workspace::firm_data::replaced;
use workspace::open_ledger::Workspace;

calls!(
    /// Remove a conflict between two edits from Home on this computer.
    fn edit_conflict_seen(
        workspace: &Workspace,
        /// The `id` of its entry.
        id: String,
    ) -> Result<()> {
        notices::mark_seen(workspace, &id)
    }

    /// Remove from Home the notice that a colleague has replaced a change of the firm's shared data.
    fn firm_data_replaced_seen(
        workspace: &Workspace,
        /// The `id` of its entry.
        id: String,
    ) -> Result<()> {
        replaced::mark_seen(workspace, &id)
    }
);
