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

/// A run with the rows of its open shipments.
pub type LoadedRun = (Run, Vec<Row>);

/// A page of the trains and voyages with open shipments, the latest first, and the number of all.
///
/// # Errors
/// On storage errors.
pub fn runs(workspace: &Workspace, offset: u32, limit: u32) -> Result<(Vec<LoadedRun>, u32)> {
    let all = by_number(workspace, RowFilter::default(), "open", u32::MAX);
    let page = workspace.node.with_outbox(|tables| {
        let (runs, total) = tables.runs(&all.now, offset, limit)?;
        let mut loaded = Vec::new();
        for run in runs {
            let Some(transport) = &run.first.transport else {
                continue;
            };
            let mut query = all.clone();
            query.filter.conveyance.clone_from(&transport.conveyance);
            query.filter.run = Some(transport.run.clone().unwrap_or_default());
            loaded.push((run, tables.rows(&query)?.rows));
        }
        Ok((loaded, total))
    });
    Ok(page?)
}

/// A shipment with its unconfirmed records.
pub fn shipment_view(pending: &PendingView<'_>, shipment: &Subject) -> Result<ShipmentView> {
    match pending.view_with_outbox(shipment)? {
        Some(View::Shipment(view)) => Ok(view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", shipment)),
    }
}
