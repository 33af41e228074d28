//! Sends the data sheets of a shipment's lots to its consignee, and takes those of a supplier. A data sheet holds
//! values of a lot and of its *units*, the single items with serial numbers. It travels in the *advice*, the content of
//! a partner file.

use super::advice::Advice;
use super::intake::Intake;
use base::error::Result;
use formats::serial_ranges::expand;
use goods::concerns::read_lot_details;
use goods::data_sheets::travel::{self, Delivery};
use goods::passport::partners::Permissions;
use goods::passport::witnesses::lots_in;
use goods::supply_chain::suppliers::delivered_lot;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::read_model::Derivation;

/// The space for the values of single units in one advice. A private field holds at most one megabyte.
const UNIT_BYTES: usize = 600_000;

pub(super) fn add_to_advice(workspace: &Workspace, advice: &mut Advice, partner: &Subject) -> Result<()> {
    if advice.lots.is_empty() || !travel::is_used(workspace)? {
        return Ok(());
    }
    let permissions = Permissions::read(workspace)?.of(workspace, &PartyRef::Partner(partner.clone()))?;
    let mut room = UNIT_BYTES;
    // Goods that go back to their maker need no sheet.
    for lot in advice.lots.iter().filter(|lot| lot.yours.is_none()) {
        let shipped = BTreeSet::from_iter(lot.serials.iter().flat_map(expand));
        let state = workspace.pending().state(&lot.id)?;
        let is_whole =
            matches!(state.as_deref(), Some(State::Lot(all)) if all.made == lot.quantity.millionths_in(all.unit));
        let delivery = Delivery {
            lot: &lot.id,
            with_restricted: permissions.restricted_values == Some(true),
            // If only part of a lot is shipped, the customer gets the values of just the units entered as shipped.
            serials: (!is_whole).then_some(&shipped),
        };
        advice
            .sheets
            .extend(travel::for_customer(workspace, &delivery, &mut room)?);
    }
    Ok(())
}

/// Reads what [`add_to_advice`] depends on, so that a corrected sheet is sent again.
pub(super) fn watch(derivation: &Derivation<'_>) -> Result<()> {
    if travel::is_used(derivation.workspace)? {
        for lot in lots_in(derivation.pending, derivation.subject)? {
            read_lot_details(derivation.pending, &lot, || travel::watch(derivation.workspace, &lot))?;
        }
    }
    Ok(())
}

pub(super) fn import_sheets(intake: &mut Intake<'_>) -> Result<()> {
    let advice = &intake.file.advice;
    for sheet in &advice.sheets {
        let bought = intake.bought.iter().find(|lot| lot.id == sheet.lot);
        let ours = bought.map(|lot| delivered_lot(intake.plan.after(), &intake.partner, &lot.id, &lot.shipment));
        if let Some(ours) = ours.transpose()?.flatten() {
            let steps = intake.plan.added.len();
            let taken = travel::take(intake.plan, &ours, sheet);
            if intake.or_warn(&ours, taken)? && intake.plan.added.len() > steps {
                intake.report_change(&ours);
            }
        }
    }
    Ok(())
}
