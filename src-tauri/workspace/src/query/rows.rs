//! Common queries on the table rows of subjects.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Party;
use node::{RowPage, RowQuery};
use systems::view::Row;

/// Waits until the tables show all that is confirmed now; false if they never will, as on a validator without views.
pub fn catch_up(workspace: &Workspace) -> bool {
    let (_, target) = workspace.node.views_progress();
    workspace.node.wait_for_views();
    workspace.node.views_progress().0 >= target
}

/// The most recently changed rows of these types.
pub fn newest_rows(workspace: &Workspace, types: &[&str], chip: &str, limit: u32) -> Result<Vec<Row>> {
    let query = RowQuery {
        chip: chip.to_owned(),
        ..newest_first(workspace, types, limit)
    };
    Ok(workspace.node.rows(&query)?.rows)
}

/// Like [`newest_rows`], with unconfirmed records applied.
pub fn newest_with_outbox(workspace: &Workspace, types: &[&str], chip: &str, limit: u32) -> Result<Vec<Row>> {
    let query = RowQuery {
        chip: chip.to_owned(),
        ..newest_first(workspace, types, limit)
    };
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?.rows)
}

/// Our open subjects of these types, most recently changed first. Filtered by party, since a full node holds every
/// firm's.
pub fn open(workspace: &Workspace, types: &[&str], limit: u32) -> Result<RowPage> {
    let query = RowQuery {
        open: true,
        ..newest_first(workspace, types, limit)
    };
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?)
}

/// Maximum number of rows scanned, newest first.
pub const MAX_ROWS_SCANNED: u32 = 200;

/// The subjects of one type that a party created, newest first.
pub fn newest_created_by(workspace: &Workspace, subject_type: &str, by: &Party) -> Result<Vec<Row>> {
    let query = RowQuery {
        type_filter: vec![subject_type.to_owned()],
        by: by.to_string(),
        sort: "at".to_owned(),
        descending: true,
        limit: MAX_ROWS_SCANNED,
        ..RowQuery::default()
    };
    Ok(workspace.node.rows(&query)?.rows)
}

fn newest_first(workspace: &Workspace, types: &[&str], limit: u32) -> RowQuery {
    RowQuery {
        type_filter: types.iter().map(|of| (*of).to_owned()).collect(),
        reader: Some(workspace.party()),
        sort: "at".to_owned(),
        descending: true,
        limit,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    }
}
