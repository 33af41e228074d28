//! The calls of `concurrent_edits`.

use super::notices;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::firm_data::replaced;
use workspace::hooks::home_types::HomeEntry;
use workspace::open_ledger::Workspace;

calls!(
    /// The conflicts between our computers' edits of a subject, newest first, in the form that Home gives them.
    fn edit_conflicts(
        workspace: &Workspace,
        /// What was edited.
        subject: Subject,
    ) -> Result<Vec<HomeEntry>> {
        notices::entries(workspace, Some(&subject))
    }

    /// Sign the values that a conflict has dropped. False if later changes stand in the way; nothing is signed then.
    fn edit_conflict_take(
        workspace: &Workspace,
        /// The `id` of its entry.
        id: String,
    ) -> Result<bool> {
        notices::take_dropped(workspace, &id)
    }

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
