//! Replaces the packings of a shipment by one that agrees with the sheet. An unchanged carton keeps its lots.
//!
//! A shipment's orders are fixed by its plan, so other orders take a new shipment, and the old one is cancelled.

use super::changes::{self, Planned};
use super::checks::Packing;
use super::matching::{Matched, match_cartons};
use super::target::{Former, Target};
use super::types::PackingInput;
use crate::billing::query::invoices_of_shipment;
use crate::shipments::details::{InheritedMarks, read_packing};
use base::error::{ErrorCode, Result};
use goods::serials::shipped_query::ShippedSerials;
use workspace::open_ledger::Workspace;
use workspace::records::details;
use workspace::signing::plan::Plan;
use workspace::signing::types::{Correcting, Review};

/// Whether the signed packings must be voided and replaced. They need not be if the input changes only measures or
/// transport details, or adds cartons before the shipment is invoiced or has departed.
pub(super) fn is_needed(
    workspace: &Workspace,
    target: &Target,
    input: &PackingInput,
    packing: &Packing,
) -> Result<bool> {
    let Some(existing) = &target.existing else {
        return Ok(false);
    };
    let Matched { added, is_whole, .. } = match_cartons(target.packages(), &target.catalogue, &packing.cartons);
    // A packing's time is part of its record, and cartons added after departure belong in the packing before it.
    let is_repacked = existing.last_packing().is_some_and(|last| {
        if added.is_empty() {
            input.at.as_ref().is_some_and(|at| at.time != last.at.time)
        } else {
            existing.has_departed()
        }
    });
    // More cartons outdate an invoice for the shipment, and only a correction revises the invoice with them.
    let outdates_invoice = !added.is_empty()
        && existing.last_packing().is_some()
        && !invoices_of_shipment(workspace, &target.subject)?.is_empty();
    Ok(target.is_moved || !is_whole || is_repacked || outdates_invoice)
}

/// Plans and reviews the correction: the voids, then the new packing.
pub(super) fn review(
    workspace: &Workspace,
    mut target: Target,
    (input, packing): (&PackingInput, &Packing),
    corrects: &Correcting,
) -> Result<(Planned, Review)> {
    let existing = target.existing.take().ok_or(ErrorCode::PackingUnchanged)?;
    // The user corrects the shipment's plan or one of its packings. Any other record is taken to be void already.
    let known = [&existing.packings[..], &[existing.plan]].concat();
    let chosen = known.iter().find(|id| id.to_string() == corrects.record.trim());
    let former_marks = read_packing(workspace, &target.subject, &existing.view)?.marks;
    let mut correction = Plan::with_reason(workspace, corrects.reason.as_deref())?;
    correction.target = Some(*chosen.ok_or(ErrorCode::SharedVoidAgain)?);
    correction.is_replaced = true;
    let mut input = input.clone();
    if target.is_moved {
        correction.take_back(&existing.plan)?;
        // The cancelled shipment keeps its number.
        if input.number.trim() == existing.view.number {
            input.number = super::next_number(correction.after())?;
        }
    } else {
        for id in existing.packings.iter().rev() {
            correction.take_back(id)?;
        }
        target.existing = Target::load(correction.after(), &target.subject, None)?.existing;
    }
    // The packages that the voids set free. The new packing prefers their lots.
    let mut packages = existing.view.packages.clone();
    packages.retain(|package| !target.packages().contains(package));
    target.former = Some(Former {
        shipment: existing,
        packages,
    });
    // Plan the new packing. A new shipment then takes over the serial numbers and notes the marks that it inherits.
    let mut planned = changes::plan(correction.after(), &mut target, &input, packing)?;
    if target.is_moved
        && let Some(serials) = details::read::<ShippedSerials>(correction.after(), &target.subject)?
    {
        planned
            .changes
            .push(details::change(correction.after(), &planned.shipment, &serials)?);
    }
    if target.is_moved && !former_marks.is_empty() {
        let inherited = details::change(correction.after(), &planned.shipment, &InheritedMarks(former_marks))?;
        planned.changes.push(inherited);
    }
    correction.add(std::mem::take(&mut planned.changes))?;
    Ok((planned, correction.review()?))
}
