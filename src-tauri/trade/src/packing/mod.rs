//! Ships an order: plans the shipment, allocates lots and packs them with one signature. The same input corrects a
//! shipment afterwards.

pub mod calls;
mod changes;
mod checks;
mod derive;
mod draft;
pub mod query;
mod rows;
pub mod stated;
mod stock;
mod target;
pub mod types;
mod usual;

pub use derive::Packings;
pub use draft::next_number;

use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use changes::Planned;
use checks::Packing;
use target::Target;
use types::{PackingDraft, PackingInput, PackingList, PackingPreview, PackingReview, Shipped};
use usual::{set_usual, usual};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;
use workspace::signing::review::review_changes;

/// The prefilled input for shipping an order, or for packing or correcting a shipment.
pub fn draft(workspace: &Workspace, subject: &str) -> Result<PackingDraft> {
    draft::prefill(workspace, &parse_subject(subject)?)
}

/// The packing list of a shipment.
pub(crate) fn list(workspace: &Workspace, shipment: &str) -> Result<PackingList> {
    query::packing_list(workspace, &parse_subject(shipment)?)
}

/// How much of an order is shipped.
pub(crate) fn shipped(workspace: &Workspace, order: &str) -> Result<Shipped> {
    query::shipped(workspace, &parse_subject(order)?)
}

fn read(workspace: &Workspace, input: &PackingInput) -> Result<(Target, Packing)> {
    let (mut target, pending) = (Target::load(workspace, &input.subject)?, PendingView::new(workspace));
    if target.orders.is_empty() {
        for row in input.rows.iter().take(checks::MAX_ROWS) {
            target.catalogue.add_product(&pending, &row.product)?;
        }
    }
    let packing = checks::read_packing(&pending, &target, input)?;
    Ok((target, packing))
}

fn plan(workspace: &Workspace, input: &PackingInput) -> Result<Planned> {
    let (mut target, packing) = read(workspace, input)?;
    match packing.problems.first() {
        Some(problem) => Err(problem.clone()),
        None => changes::plan(workspace, &mut target, input, &packing),
    }
}

/// The packing list that an input would give, and all its problems. It reads no stock, so it can follow the typing.
pub fn preview(workspace: &Workspace, input: &PackingInput) -> Result<PackingPreview> {
    let (_, Packing { list, problems, .. }) = read(workspace, input)?;
    Ok(PackingPreview { list, problems })
}

/// The records for an input; none if it changes nothing. [`draft`] gives an input to start from. An error about a row
/// has the field `rows.INDEX.MEMBER`.
pub fn packing_changes(workspace: &Workspace, input: &PackingInput) -> Result<Vec<Change>> {
    Ok(plan(workspace, input)?.changes)
}

/// The review of the records for an input.
pub(crate) fn review(workspace: &Workspace, input: &PackingInput) -> Result<PackingReview> {
    let planned = plan(workspace, input)?;
    if planned.changes.is_empty() {
        return Err(ErrorCode::PackingUnchanged.into());
    }
    Ok(PackingReview {
        review: review_changes(workspace, planned.changes)?,
        shipment: planned.shipment,
        list: planned.list,
        made: planned.made,
    })
}
