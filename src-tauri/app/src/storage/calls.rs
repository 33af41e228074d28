//! The calls of `storage`.

use super::damaged;
use crate::lists::types::LocalSettings;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::Table;

calls!(
    /// Deletes those of these settings that are damaged.
    fn reset_damaged(
        workspace: &Workspace,
        /// Which settings.
        settings: LocalSettings,
        /// For saved views: their table.
        #[ts(optional)]
        table: Option<Table>,
    ) -> Result<()> {
        damaged::reset(workspace, settings, table)
    }
);
