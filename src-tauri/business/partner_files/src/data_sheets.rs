//! Sends the data sheets of a shipment's lots to its consignee, and takes those of a supplier. A data sheet holds
//! values of a lot and of its *units*, the single items with serial numbers. It travels in the *advice*, the content of
//! a partner file.

use super::advice::{Advice, Lot};
use super::intake::Intake;
use super::packed;
use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result};
use formats::serial_ranges::expand;
use goods::concerns::read_lot_details;
use goods::data_sheets::travel::{self, DeliveredSheet, Delivery};
use goods::passport::partners::Permissions;
use goods::passport::witnesses::lots_in;
use goods::supply_chain::suppliers::delivered_lot;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model::Derivation;

/// The space for the values of single units in one advice. A private field holds at most one megabyte.
const UNIT_BYTES: usize = 600_000;
const MAX_PLAIN_BYTES: usize = 1_000_000;
/// Base64 enlarges them by a third.
const MAX_PACKED_BYTES: usize = MAX_PLAIN_BYTES / 4 * 3;

pub(super) fn json_bytes(sheets: &[DeliveredSheet]) -> usize {
    serde_json::to_vec(sheets).map_or(0, |json| json.len())
}

/// The lots of a product share most of their sheets, so packed they take little more room than one.
pub(super) fn pack(sheets: &[DeliveredSheet], most: usize) -> Result<Vec<u8>> {
    let frame = packed::pack(&sheets)?;
    if frame.len() <= most && json_bytes(sheets) <= packed::MAX_JSON_BYTES {
        return Ok(frame);
    }
    let largest = sheets
        .iter()
        .max_by_key(|sheet| json_bytes(std::slice::from_ref(sheet)));
    let number = largest.map(|sheet| number_of(&sheet.lot)).unwrap_or_default();
    Err(ErrorCode::PartnerFileSheetsTooLarge.with("number", number))
}

pub(super) fn add_to_advice(workspace: &Workspace, advice: &mut Advice, partner: &Subject) -> Result<()> {
    let sheets = of_lots(workspace, &advice.lots, partner, UNIT_BYTES)?;
    if json_bytes(&sheets) <= MAX_PLAIN_BYTES {
        advice.sheets = sheets;
    } else {
        advice.packed_sheets = vec![encode_base64(&pack(&sheets, MAX_PACKED_BYTES)?)];
    }
    Ok(())
}

/// Moves the packed sheets of a partner's advice to its others.
pub(super) fn unpack(advice: &mut Advice) -> Result<()> {
    let text = std::mem::take(&mut advice.packed_sheets).concat();
    if !text.is_empty() {
        advice.sheets = packed::unpack(&decode_base64(&text, "advice_packed_sheets")?)?;
    }
    Ok(())
}

/// The sheets that a partner gets with these lots. `room` is the space for the values of single units.
pub(super) fn of_lots(
    workspace: &Workspace,
    lots: &[Lot],
    partner: &Subject,
    mut room: usize,
) -> Result<Vec<DeliveredSheet>> {
    let mut sheets = Vec::new();
    if lots.is_empty() || !travel::is_used(workspace)? {
        return Ok(sheets);
    }
    let permissions = Permissions::read(workspace)?.of(workspace, &PartyRef::Partner(partner.clone()))?;
    // Goods that go back to their maker need no sheet.
    for lot in lots.iter().filter(|lot| lot.yours.is_none()) {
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
        sheets.extend(travel::for_customer(workspace, &delivery, &mut room)?);
    }
    Ok(sheets)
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
