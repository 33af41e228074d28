//! Finds the rows of shipments by number, conveyance or party. Unconfirmed records are included.

use super::list_types::ListQuery;
use super::parties::{SHOP_PREFIX, include_linked_partners};
use super::pending::PendingView;
use super::twins;
use super::view_types::View;
use crate::open_ledger::Workspace;
use crate::read_model::{self, Role};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Subject;
pub use node::number_key;
use node::{NumberKind, RowPage, RowQuery, Run, SealedIndex};
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::view::{Row, RowFilter, ShipmentView, Stage};

/// By the [`number_key`] of each of its numbers. The rank is the position of the kind in [`INDEXED_KINDS`].
pub const NUMBERED: Role = Role::new("shipment-number", &[SubjectType::Shipment]);
/// The kinds that name a shipment however they are punctuated. Numbers of a higher rank are only searched.
pub const INDEXED_KINDS: [NumberKind; 5] = [
    NumberKind::BillOfLading,
    NumberKind::MasterBill,
    NumberKind::Booking,
    NumberKind::Tracking,
    NumberKind::Number,
];

/// By each chip of the board that goes by containers or sealed details.
pub const FLAGGED: Role = Role::new("shipment-chip", &[SubjectType::Shipment]);
/// Flags a shipment whose packed or described cargo is recalled.
pub const RECALLED: &str = "recalled";
pub const LATE: &str = "late";
pub const DEPARTING: &str = "working-departing";
pub const IN_TRANSIT: &str = "working-in-transit";
pub const ARRIVING: &str = "working-arriving";
pub const IN_HOUSE: &str = "working-in-house";
pub const EXCEPTION: &str = "working-exception";
const SEALED: SealedIndex = SealedIndex {
    numbers: NUMBERED.name,
    chips: FLAGGED.name,
    fixed_chips: &[RECALLED, LATE, DEPARTING, IN_TRANSIT, ARRIVING, IN_HOUSE, EXCEPTION],
    sort_keys: &[
        "working_status",
        "master_bill",
        "booking",
        "load",
        "expected",
        "place",
        "last_free_day",
        "demurrage",
        "return_by",
        "detention",
    ],
};

/// Parcels to consumers have their own list, and show among shipments only when they are asked for.
fn hide_parcels(query: &mut RowQuery) {
    let filter = &query.filter;
    let names_some =
        filter.party.is_some() || filter.numbers.is_some() || filter.subjects.is_some() || query.among.is_some();
    query.hidden_partners = (query.text.is_empty() && !names_some).then_some(SHOP_PREFIX);
}

/// The subjects of those rows that have a chip of the board.
fn with_chip<'a>(workspace: &Workspace, rows: impl Iterator<Item = &'a Row>, chip: &str) -> Result<BTreeSet<Subject>> {
    let mut query = by_number(workspace, RowFilter::default(), chip, u32::MAX);
    query.among = Some(rows.map(|row| row.subject.clone()).collect());
    query.documents.sealed = Some(SEALED);
    let page = read_model::rows(workspace, &query)?;
    Ok(page.rows.into_iter().map(|row| row.subject).collect())
}

/// A page of shipments, with their sealed numbers and the chips of their containers.
pub fn board(workspace: &Workspace, mut query: RowQuery) -> Result<RowPage> {
    hide_parcels(&mut query);
    twins::hide(workspace, &mut query)?;
    query.documents.sealed = Some(SEALED);
    let mut page = read_model::rows(workspace, &query)?;
    if page.chips.get(RECALLED) > Some(&0) {
        let recalled = with_chip(workspace, page.rows.iter().filter(|row| !row.recalled), RECALLED)?;
        for row in &mut page.rows {
            row.recalled |= recalled.contains(&row.subject);
        }
    }
    Ok(page)
}

/// The first shipments by number that contain a text, also in a sealed number.
pub fn containing(workspace: &Workspace, text: &str, limit: u32) -> Result<RowPage> {
    let mut query = by_number(workspace, RowFilter::default(), "all", limit);
    text.clone_into(&mut query.text);
    board(workspace, query)
}

/// For each text, the shipments of any stage whose number, container, B/L, master B/L, booking, tracking number or
/// reference it is. Case and spaces do not matter.
pub fn numbered(workspace: &Workspace, texts: &[String]) -> Result<Vec<Vec<(NumberKind, Row)>>> {
    let us = workspace.party();
    let mut found: Vec<Vec<(NumberKind, Row)>> = workspace.node.with_outbox(|tables| {
        let found = texts.iter().map(|text| tables.shipments_numbered(text, &us));
        found.collect()
    })?;
    for rows in &mut found {
        twins::remove(workspace, rows, |(_, row)| row)?;
    }
    // A sheet of containers or of our own numbers does not wait for the read model.
    let mut open = Vec::from_iter(texts.iter().zip(&mut found));
    open.retain(|(_, rows)| {
        // The number of a cancelled job may have gone to the shipment into which it was merged.
        let mut standing = rows.iter().filter(|(_, row)| !row.has_status(Stage::Cancelled));
        standing.all(|(kind, _)| !matches!(kind, NumberKind::Container | NumberKind::Number))
    });
    if open.is_empty() {
        return Ok(found);
    }
    let model = read_model::current(workspace, NUMBERED.types)?;
    let mut related = Vec::new();
    for (text, _) in &open {
        related.push(model.related(NUMBERED.name, &number_key(text), 0, u32::MAX)?.rows);
    }
    workspace.node.with_outbox(|tables| {
        for ((_, rows), related) in open.into_iter().zip(related) {
            for shipment in related {
                let kind = usize::try_from(shipment.rank)
                    .ok()
                    .and_then(|rank| INDEXED_KINDS.get(rank));
                let is_new = rows.iter().all(|(_, row)| row.subject != shipment.subject);
                if let Some(kind) = kind.filter(|_| is_new) {
                    rows.extend(tables.row(&shipment.subject)?.map(|row| (*kind, row.for_reader(&us))));
                }
            }
        }
        Ok(())
    })?;
    Ok(found)
}

fn by_number(workspace: &Workspace, filter: RowFilter, chip: &str, limit: u32) -> RowQuery {
    RowQuery {
        type_filter: vec![SubjectType::Shipment],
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
pub fn matching(workspace: &Workspace, filter: RowFilter, chip: &str, limit: u32) -> Result<RowPage> {
    let mut query = by_number(workspace, filter, chip, limit);
    hide_parcels(&mut query);
    twins::hide(workspace, &mut query)?;
    if query.documents.unrelated.is_some() {
        return read_model::rows(workspace, &query);
    }
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?)
}

/// A shipment of each run that a list shows. Its own choice of a run is left out, so that another can be chosen.
fn one_per_run(workspace: &Workspace, list: &ListQuery) -> Result<Vec<Row>> {
    let mut filter = list.filter.as_deref().cloned().unwrap_or_default();
    (filter.conveyance, filter.run) = (None, None);
    let day =
        |day: &Option<String>, open: &str| day.as_deref().filter(|day| !day.is_empty()).unwrap_or(open).to_owned();
    let mut query = RowQuery {
        text: list.text.clone(),
        days: list
            .period
            .as_ref()
            .map(|period| [day(&period.from, "0000"), day(&period.to, "9999")]),
        one_per_run: true,
        ..by_number(workspace, filter, &list.chip, u32::MAX)
    };
    include_linked_partners(workspace, &mut query)?;
    Ok(board(workspace, query)?.rows)
}

/// A run with the rows of its open shipments.
pub type LoadedRun = (Run, Vec<Row>);

/// A page of the trains and voyages with open shipments, the latest first, and the number of all.
pub fn runs(workspace: &Workspace, list: Option<&ListQuery>, offset: u32, limit: u32) -> Result<(Vec<LoadedRun>, u32)> {
    let listed = list.map(|list| one_per_run(workspace, list)).transpose()?;
    let all = by_number(workspace, RowFilter::default(), "open", u32::MAX);
    let page = workspace.node.with_outbox(|tables| {
        let (runs, total) = tables.runs(listed.as_deref(), offset, limit)?;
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
    let (mut loaded, total): (Vec<LoadedRun>, u32) = page?;
    for (run, rows) in &mut loaded {
        let with_twins = rows.len();
        twins::remove(workspace, rows, |row| row)?;
        if rows.len() < with_twins {
            let held = rows
                .iter()
                .filter(|row| row.transport.as_ref().is_some_and(|one| one.held));
            [run.shipments, run.held] = [rows.len(), held.count()].map(|count| saturating_u32(count as u64));
        }
    }
    loaded.retain(|(run, _)| run.shipments > 0);
    let late = with_chip(workspace, loaded.iter().flat_map(|(_, rows)| rows), LATE)?;
    for (run, rows) in &mut loaded {
        let count = rows.iter().filter(|row| late.contains(&row.subject)).count();
        run.late = saturating_u32(count as u64);
    }
    Ok((loaded, total))
}

/// A shipment with its unconfirmed records.
pub fn shipment_view(pending: &PendingView<'_>, shipment: &Subject) -> Result<ShipmentView> {
    match pending.view(shipment)? {
        Some(View::Shipment(view)) => Ok(view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", shipment)),
    }
}
