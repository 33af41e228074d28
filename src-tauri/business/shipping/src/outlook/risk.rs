//! Finds where on a route the risk of loss or damage passes to the buyer under Incoterms 2020, and whether it has.

use super::contracts::agreed_orders;
use super::journey::place_key;
use super::types::RiskTransfer;
use base::error::Result;
use formats::incoterms::{names_origin, parse_with_place};
use ledger::Subject;
use systems::logistics::plan::plan_of;
use systems::logistics::view::MovementKind;
use systems::logistics::view::MovementView;
use systems::shared::goods::{Mode, Place};
use systems::shared::order_terms::Incoterm;
use systems::view::{ShipmentView, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::records::private::read_private_field;

/// A rule and its named place.
type Terms = (Incoterm, Option<Place>);

/// The transfers under the terms of a shipment's orders, or else under those that were imported with it.
pub(super) fn transfers(
    pending: &PendingView<'_>,
    subject: &Subject,
    view: &ShipmentView,
    records: &[DecodedRecord],
) -> Result<Vec<RiskTransfer>> {
    let orders = agreed_orders(pending, subject)?.into_iter();
    let deliveries = orders.filter_map(|order| order.delivery);
    let mut terms: Vec<Terms> = deliveries.map(|terms| (terms.incoterm, Some(terms.place))).collect();
    if terms.is_empty() {
        terms.extend(imported_terms(pending.workspace, records)?);
    }
    let mut found = Vec::new();
    for transfer in terms.into_iter().filter_map(|terms| transfer(view, terms)) {
        if view.stage != Stage::Cancelled && !found.contains(&transfer) {
            found.push(transfer);
        }
    }
    Ok(found)
}

/// From the newest version of the plan that has them, since an edit by hand carries none.
fn imported_terms(workspace: &Workspace, records: &[DecodedRecord]) -> Result<Option<Terms>> {
    let named = |name: &str| Place {
        name: name.to_owned(),
        country: None,
        locode: None,
        gln: None,
        point: None,
    };
    for record in records.iter().rev().filter(|record| plan_of(&record.payload).is_some()) {
        if let Some(text) = read_private_field::<String>(workspace, &record.stored.record.id(), "incoterm")? {
            return Ok(parse_with_place(&text).map(|(incoterm, place)| (incoterm, place.map(named))));
        }
    }
    Ok(None)
}

fn transfer(view: &ShipmentView, (incoterm, named): Terms) -> Option<RiskTransfer> {
    use Incoterm::{CFR, CIF, CIP, CPT, DAP, DDP, DPU, EXW, FAS, FCA, FOB};
    let origin = &view.legs.first()?.from;
    let stops: Vec<&Place> = [origin]
        .into_iter()
        .chain(view.legs.iter().map(|leg| &leg.to))
        .collect();
    let keys: Vec<String> = stops.iter().copied().map(place_key).collect();
    let index_of = |place: &Place| {
        let key = place_key(place);
        // A sheet may name the place by its code.
        keys.iter().position(|stop| *stop == key || *stop == place.name)
    };
    let is_at_end = matches!(incoterm, DAP | DPU | DDP);
    // The index of the stop at which the rule passes the risk, unless the terms name another place.
    let usual = match incoterm {
        EXW | FCA | CPT | CIP => Some(0),
        FAS | FOB | CFR | CIF => view
            .legs
            .iter()
            .position(|leg| matches!(leg.mode, Mode::Vessel | Mode::Barge)),
        DAP | DPU | DDP => Some(view.legs.len()),
    };
    // A rule for sea freight names no point on a route without a vessel or barge.
    let Some(usual) = usual else {
        return Some(RiskTransfer {
            incoterm,
            place: None,
            passed: None,
        });
    };
    // The place that a C rule names is where the seller's costs end, long after its risk.
    let named = named.filter(|_| is_at_end || names_origin(incoterm));
    let (place, index) = match named.map(|place| (index_of(&place), place)) {
        Some((Some(index), _)) => (stops[index].clone(), index),
        // A destination off the route lies beyond it.
        Some((None, place)) => (place, usual + usize::from(is_at_end)),
        None => (stops[usual].clone(), usual),
    };
    // Under DPU the seller also unloads, so the arrival alone does not pass the risk.
    let on_arrival = matches!(incoterm, DAP | DDP);
    // The risk has passed once the goods leave that stop, or under DAP and DDP once they arrive there.
    let proves_transfer = |moved: &&MovementView| match (moved.event, index_of(&moved.place)) {
        (MovementKind::Packed, _) => false,
        (MovementKind::Delivered, _) => true,
        (event, Some(at)) => at > index || (at == index && (on_arrival || event == MovementKind::Departed)),
        // A movement off the route shows that the goods have left the origin, and by vessel that they are on board.
        (_, None) => index == 0 || (!is_at_end && moved.mode == Some(Mode::Vessel)),
    };
    Some(RiskTransfer {
        incoterm,
        place: Some(place),
        passed: view.movements.iter().find(proves_transfer).map(|moved| moved.at.time),
    })
}
