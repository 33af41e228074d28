//! The calls of `migrate`.

use super::types::{MigrationPreview, MigrationResult};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// List what can be migrated from a solo ledger to this alliance.
    fn bring_look(
        workspace: &Workspace,
        /// Absolute path of the source ledger's folder, which must not be open elsewhere.
        folder: String,
        /// The source ledger's passphrase.
        #[ts(optional)]
        passphrase: Option<String>,
    ) -> Result<MigrationPreview> {
        super::preview(workspace, &folder, passphrase)
    }

    /// Migrate products and lots with their dependencies, skipping existing ones.
    fn bring(
        workspace: &Workspace,
        /// As in `bring-look`.
        folder: String,
        /// Subjects of the source ledger; empty: all eligible ones.
        subjects: Vec<Subject>,
        /// The source ledger's passphrase.
        #[ts(optional)]
        passphrase: Option<String>,
    ) -> Result<MigrationResult> {
        super::migrate(workspace, &folder, subjects, passphrase)
    }
);
