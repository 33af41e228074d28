//! The calls of `grants`.

use super::types::{GrantsPage, SubjectReaders};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The grants that our firm gave and received.
    fn grants(workspace: &Workspace) -> Result<GrantsPage> {
        super::grants_page(workspace)
    }

    /// The other firms that read a subject, and why.
    fn readers(
        workspace: &Workspace,
        /// A subject that we read.
        subject: Subject,
    ) -> Result<SubjectReaders> {
        super::readers::of_subject(workspace, &subject)
    }
);
