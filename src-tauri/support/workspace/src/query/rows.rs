//! Waits for the table rows of subjects.

use crate::open_ledger::Workspace;

/// Waits until the tables show all that is confirmed now; false if they never will, as on a validator without views.
pub fn catch_up(workspace: &Workspace) -> bool {
    let (_, target) = workspace.node.views_progress();
    workspace.node.wait_for_views();
    workspace.node.views_progress().0 >= target
}
