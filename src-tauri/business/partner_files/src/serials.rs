//! States the serial numbers in a shipment, and makes items of those that a supplier recalls.
//! An *advice* is the file that we send a partner. An *item* is one unit of a lot with a serial number of its own.

use super::advice::Lot;
use super::intake::Intake;
use base::error::Result;
use formats::serial_ranges::runs_of;
use goods::serials::shipped_query::shipped;
use goods::supply_chain::links::{product_of, unit_of};
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::lots::making::country_as_place;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use goods::supply_chain::recalls::supplier_notices::StatedRecall;
use goods::supply_chain::suppliers::{delivered_lot, item_in};
use ledger::Subject;
use systems::logistics::records::Package;
use systems::supply_chain::records::SerialMade;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;

/// The most ranges of serial numbers in one advice, so that it still fits into an email.
const MAX_RUNS: usize = 1_000;
/// Items made for one recall; each is a record.
const MAX_ITEMS: usize = 200;

/// Gives the lots the serial numbers of their packed items, and those that were entered for the shipment. A lot whose
/// ranges do not all fit states only how many numbers it omits.
pub(super) fn add_shipped(
    workspace: &Workspace,
    shipment: &Subject,
    packages: &[Package],
    lots: &mut [Lot],
) -> Result<()> {
    let mut by_lot = shipped(workspace, shipment)?;
    let mut room = MAX_RUNS;
    for content in packages.iter().flat_map(|package| &package.contents) {
        if content.subject.is_a(SubjectType::Item)
            && let Some((lot, serial)) = unit_of(workspace, &content.subject)?
        {
            by_lot.entry(lot).or_default().push(serial);
        }
    }
    for lot in lots {
        let runs = runs_of(by_lot.remove(&lot.id).unwrap_or_default());
        if let Some(rest) = room.checked_sub(runs.len()) {
            lot.serials = runs;
            room = rest;
        } else {
            lot.omitted_serials = Some(runs.iter().map(|(_, count)| count).sum());
        }
    }
    Ok(())
}

/// The records that create items for the serial numbers which our lot lacks. There are none once units have left the
/// lot without a serial number, because those may have been the recalled ones.
fn new_items(workspace: &Workspace, lot: &Subject, serials: &[String]) -> Result<Vec<Change>> {
    let records = LotRecords::read(&workspace.pending(), lot)?;
    let mut changes = Vec::new();
    let Some((records, product)) = records.zip(product_of(workspace, lot)?) else {
        return Ok(changes);
    };
    // All that was made is either still in the lot (`left`) or has become an item (`singled`).
    if let Some(State::Lot(state)) = workspace.pending().state(lot)?.as_deref()
        && state.left + state.singled == state.made
        && let Some(State::Product(defined)) = workspace.pending().state(&product)?.as_deref()
    {
        let origin = country_as_place(state.origin.as_deref().unwrap_or_default());
        let place = records.making.place.unwrap_or(origin);
        for serial in serials {
            if item_in(workspace, [lot], serial)?.is_none() {
                let item = SerialMade {
                    serial: serial.clone(),
                    product: product.clone(),
                    gtin: defined.gtin.clone(),
                    lot: lot.clone(),
                    place: place.clone(),
                    at: records.making.booked.clone(),
                };
                changes.push((Payload::SerialMade(item), PrivateValues::new()));
            }
        }
    }
    Ok(changes)
}

/// Takes recalled items out of our lots, so that the rest stays free. Where that cannot be done, the notice covers the
/// lot and says so.
pub(super) fn single_out(intake: &mut Intake<'_>, recall: &StatedRecall) -> Result<()> {
    let count: usize = recall.items.iter().map(|items| items.serials.len()).sum();
    if count > MAX_ITEMS || recall.status == RecallStatus::Withdrawn {
        return Ok(());
    }
    for items in &recall.items {
        if let Some(ours) = delivered_lot(intake.plan.after(), &intake.partner, &items.lot, &items.shipment)?
            && let Err(error) = intake.plan.add(new_items(intake.plan.after(), &ours, &items.serials)?)
            && error.is_storage_failure()
        {
            return Err(error);
        }
    }
    Ok(())
}
