//! The calls of `trace`.

use super::types::Trace;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Where a lot or item comes from and where it went.
    fn trace(
        workspace: &Workspace,
        /// The subject.
        subject: String,
        /// True for all nodes, however many.
        #[ts(optional)]
        whole: Option<bool>,
    ) -> Result<Trace> {
        super::trace(workspace, &subject, whole == Some(true))
    }
);
