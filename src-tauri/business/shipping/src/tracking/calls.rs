//! The calls of `tracking`.

use super::types::{StatusEntry, StatusProblems, StatusResolution};
use super::{by_hand, problems};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Review, SignResult};

calls!(
    /// Status events that conflict with what is signed or have no shipment.
    fn status_problems(
        workspace: &Workspace,
        /// The first of a page of 500, from 0.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<StatusProblems> {
        problems::list(workspace, offset.unwrap_or(0))
    }

    /// Deal with such events.
    fn status_resolve(
        workspace: &Workspace,
        /// The ids of their lines.
        ids: Vec<String>,
        /// What to do.
        resolution: StatusResolution,
    ) -> Result<StatusProblems> {
        problems::resolve(workspace, &ids, &resolution)
    }

    /// Review entering a status, vessel or ETA by hand, removing a wrong one, or both.
    fn review_status(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// What to enter.
        #[ts(optional)]
        entry: Option<Box<StatusEntry>>,
        /// The id of a line of its history. No source brings it back.
        #[ts(optional)]
        removes: Option<String>,
    ) -> Result<Review> {
        by_hand::review(workspace, &shipment, entry.as_deref(), removes.as_deref())
    }

    /// End the alert about the rolled containers of a shipment.
    fn rollovers_settle(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<SignResult> {
        by_hand::settle_rollovers(workspace, &shipment)
    }
);
