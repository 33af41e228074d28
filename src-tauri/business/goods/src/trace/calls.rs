//! The calls of `trace`.

use super::types::Trace;
use crate::supply_chain::lot_identity::{self, NumberedLot};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Where a lot or item comes from and where it went.
    fn trace(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
        /// True for all nodes, however many.
        #[ts(optional)]
        whole: Option<bool>,
        /// Further subjects to start from, such as the other deliveries of a lot.
        #[ts(optional)]
        also: Option<Vec<Subject>>,
    ) -> Result<Trace> {
        super::trace(workspace, &subject, &also.unwrap_or_default(), whole == Some(true))
    }

    /// Our lots that bear a number. Where a call takes a number, it means the first.
    fn lots_numbered(
        workspace: &Workspace,
        /// The number on the cartons.
        number: String,
    ) -> Result<Vec<NumberedLot>> {
        lot_identity::lots_numbered(workspace, &number)
    }
);
