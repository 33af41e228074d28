//! The calls of `tracking`.

use super::problems;
use super::types::{StatusProblems, StatusResolution};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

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
);
