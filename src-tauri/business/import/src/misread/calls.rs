//! The calls of `misread`.

use super::types::{Misread, Uncorrected};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What was signed under readings that have been changed since.
    fn import_misread(
        workspace: &Workspace,
        /// Subjects whose statuses to skip.
        offset: u32,
        /// Subjects whose statuses to return.
        limit: u32,
    ) -> Result<Misread> {
        super::list(workspace, offset, limit)
    }

    /// Replace misread statuses by what their words mean now. One that then conflicts joins the `status-problems`.
    fn import_misread_correct(
        workspace: &Workspace,
        /// Some of the `subjects` of `import-misread`.
        subjects: Vec<Subject>,
    ) -> Result<Vec<Uncorrected>> {
        super::correct(workspace, &subjects.into_iter().collect())
    }

    /// Leave all that `import-misread` lists as it was signed, until its reading changes again.
    fn import_misread_keep(workspace: &Workspace) -> Result<Misread> {
        super::keep(workspace)?;
        super::list(workspace, 0, 0)
    }
);
