//! Finds the rows of shipments by number, conveyance or party. Unconfirmed records are included.

use super::pending::PendingView;
use super::view_types::View;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use node::{NumberKind, RowPage, RowQuery, Run};
use systems::view::{Row, RowFilter, ShipmentView};

/// For each text, the shipments of any stage whose number, container, B/L, tracking number or reference it is. Case and
/// spaces do not matter.
///
/// # Errors
/// On storage errors.
pub fn numbered(workspace: &Workspace, texts: &[String]) -> Result<Vec<Vec<(NumberKind, Row)>>> {
    let us = workspace.party();
    let found = workspace.node.with_outbox(|tables| {
        let found = texts.iter().map(|text| tables.shipments_numbered(text, &us));
        found.collect()
    });
    Ok(found?)
}

fn by_number(workspace: &Workspace, filter: RowFilter, chip: &str, limit: u32) -> RowQuery {
    RowQuery {
        type_filter: vec!["shipment".to_owned()],
        filter,
        chip: chip.to_owned(),
        reader: Some(workspace.party()),
        sort: "number".to_owned(),
        limit,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    }
}

/// The first shipments by number that pass a filter and a chip such as `open` or `all`.
///
/// # Errors
/// On storage errors.
pub fn matching(workspace: &Workspace, filter: RowFilter, chip: &str, limit: u32) -> Result<RowPage> {
    let query = by_number(workspace, filter, chip, limit);
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?)
}

/// The trains and voyages with open shipments, the latest first. Each has all its rows or, once `most_rows` are read,
/// none.
///
/// # Errors
/// On storage errors.
pub fn runs(workspace: &Workspace, limit: u32, most_rows: u32) -> Result<Vec<(Run, Vec<Row>)>> {
    let all = by_number(workspace, RowFilter::default(), "open", most_rows);
    let runs = workspace.node.with_outbox(|tables| {
        let (mut runs, mut left) = (Vec::new(), most_rows);
        for run in tables.runs(&all.now, limit)? {
            let mut rows = Vec::new();
            if let Some(transport) = run.first.transport.as_ref().filter(|_| run.shipments <= left) {
                let mut query = all.clone();
                query.filter.conveyance.clone_from(&transport.conveyance);
                query.filter.run = Some(transport.run.clone().unwrap_or_default());
                rows = tables.rows(&query)?.rows;
                left -= run.shipments;
            }
            runs.push((run, rows));
        }
        Ok(runs)
    });
    Ok(runs?)
}

/// A shipment with its unconfirmed records.
pub fn shipment_view(pending: &PendingView<'_>, shipment: &Subject) -> Result<ShipmentView> {
    match pending.view_with_outbox(shipment)? {
        Some(View::Shipment(view)) => Ok(view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", shipment)),
    }
}
