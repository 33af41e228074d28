//! The calls of `split`.

use super::types::SplitInput;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// Review moving containers or packages to a new shipment.
    fn review_split(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// What goes.
        input: Box<SplitInput>,
    ) -> Result<Review> {
        super::review(workspace, &shipment, &input)
    }

    /// Review taking back a split.
    fn review_split_undo(
        workspace: &Workspace,
        /// The shipment that was split off.
        shipment: Subject,
    ) -> Result<Review> {
        super::review_join(workspace, &shipment)
    }
);
