//! The calls of `bulk`.

use super::types::{BulkDraft, BulkInput, BulkPreview, BulkResult, Train, TrainPage, TrainRun};
use base::convert::check_limit;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListQuery;

const MAX_PAGE_TRAINS: u32 = 500;

calls!(
    /// What several shipments have in common, to prefill an action on all of them.
    fn bulk_draft(
        workspace: &Workspace,
        /// The shipments.
        #[ts(optional)]
        shipments: Option<Vec<Subject>>,
        /// A train or voyage, whose open shipments are added.
        #[ts(optional)]
        train: Option<TrainRun>,
    ) -> Result<BulkDraft> {
        super::draft(workspace, shipments, train.as_ref())
    }

    /// The trains and voyages with open shipments, the latest first.
    fn trains(workspace: &Workspace) -> Result<Vec<Train>> {
        Ok(super::trains(workspace, None, 0, u32::MAX)?.trains)
    }

    /// A page of `trains`.
    fn train_page(
        workspace: &Workspace,
        /// First run, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
        /// Only the runs with a shipment in this list.
        #[ts(optional)]
        query: Option<Box<ListQuery>>,
    ) -> Result<TrainPage> {
        super::trains(
            workspace,
            query.as_deref(),
            offset,
            check_limit(limit, MAX_PAGE_TRAINS)?,
        )
    }

    /// What an action would do to each shipment.
    fn bulk_preview(
        workspace: &Workspace,
        /// The shipments and the action.
        input: Box<BulkInput>,
    ) -> Result<BulkPreview> {
        super::preview(workspace, &input)
    }

    /// Sign an action for each shipment that allows it.
    fn bulk_sign(
        workspace: &Workspace,
        /// The shipments and the action.
        input: Box<BulkInput>,
        /// That of a preview: nothing is signed if a shipment has changed since.
        #[ts(optional)]
        fingerprint: Option<String>,
        /// Sign although the preview warns of a sanctions hit.
        #[ts(optional)]
        despite_sanctions: Option<bool>,
    ) -> Result<BulkResult> {
        super::sign(
            workspace,
            &input,
            fingerprint.as_deref(),
            despite_sanctions == Some(true),
        )
    }
);
