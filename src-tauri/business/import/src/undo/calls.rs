//! The calls of `undo`.

use crate::history::types::{ImportHistory, UndoReport};
use base::error::Result;
use std::sync::Arc;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The imports of this computer, newest first.
    fn import_history(
        workspace: &Workspace,
        /// How many to skip.
        offset: u32,
        /// The size of the page.
        limit: u32,
    ) -> Result<ImportHistory> {
        super::history(workspace, offset, limit)
    }

    /// What undoing an import would remove and restore, and what would stay.
    fn import_undo_preview(
        workspace: &Workspace,
        /// Its `id` in the history.
        import: u32,
    ) -> Result<UndoReport> {
        super::preview(workspace, import)
    }

    /// Undo an import in the background, or what is left of it.
    fn import_undo(
        workspace: &Arc<Workspace>,
        /// Its `id` in the history.
        import: u32,
    ) -> Result<UndoReport> {
        super::start(workspace, import)
    }

    /// The progress of undoing an import.
    fn import_undo_progress(
        workspace: &Workspace,
        /// Its `id` in the history.
        import: u32,
    ) -> Result<UndoReport> {
        super::progress(workspace, import)
    }
);
