//! Derives our stock of lots as signed moves.
//!
//! A move belongs to the subject that takes the goods: a shipment, a reservation, or the first output of a processing.
//! None of them reads the lot, so its 3,000th packing derives one shipment and costs what the first did. Items are not
//! derived; they leave their lot in one move.

use super::lot_records::LotRecords;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{LotStock, StockMove};
use std::collections::BTreeMap;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::stock::uses;
use systems::supply_chain::records::CorrectionReason;
use systems::supply_chain::state::LotState;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, day_of_event, signed_at};
use workspace::query::names;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{self, Derivation};

/// What we have left of these products, made or received, with unconfirmed records applied.
pub fn on_hand<'a>(workspace: &Workspace, products: impl IntoIterator<Item = &'a Subject>) -> Result<Vec<LotStock>> {
    let (model, mut found) = (
        read_model::current(workspace, &["lot", "shipment", "reservation"])?,
        Vec::new(),
    );
    for product in products {
        found.extend(model.stock(product)?);
    }
    Ok(found)
}

pub(super) fn product_of(lot: &LotState) -> Option<&Subject> {
    lot.links.iter().find(|link| link.type_name() == "product")
}

/// Adds what a record takes from each stock, or gives back.
fn add_uses(derivation: &Derivation<'_>, decoded: &DecodedRecord, kind: &'static str, day: NaiveDate) {
    let (record, us, mut sums) = (&decoded.stored.record, derivation.workspace.party(), BTreeMap::new());
    for taken in uses(&decoded.payload) {
        let keeper = taken
            .received_in
            .map_or_else(|| taken.goods.owner(), |_| Some(*record.party()));
        if taken.goods.type_name() == "lot" && keeper == Some(us) {
            let sum = sums.entry((taken.goods, taken.received_in)).or_insert(0_i64);
            *sum = sum.saturating_sub(taken.amount);
        }
    }
    for ((lot, received_in), millionths) in sums {
        derivation.add_stock(StockMove {
            record: Some(record.id()),
            lot: lot.clone(),
            received_in: received_in.cloned(),
            product: None,
            kind,
            day,
            millionths,
        });
    }
}

/// The quantity with which a lot was first recorded.
fn first_quantity(number: &str, founding: &Payload) -> Option<i64> {
    match founding {
        Payload::LotMade(made) => made.quantity.millionths(),
        Payload::Processed(step) => step
            .outputs
            .iter()
            .find(|output| output.number == number)?
            .quantity
            .millionths(),
        _ => None,
    }
}

/// The moves of one of our lots. If its records cannot be read, its state still gives their sum.
pub(super) fn derive_lot(derivation: &Derivation<'_>, lot: &LotState, records: Option<&LotRecords>) {
    let number = &derivation.row.number;
    let made_on = records.map_or_else(|| day_of(lot.at), |records| day_of_event(&records.at));
    let new_move = |record, kind, day, millionths| StockMove {
        record,
        lot: derivation.subject.clone(),
        received_in: None,
        product: None,
        kind,
        day,
        millionths,
    };
    let mut made = records
        .and_then(|records| first_quantity(number, &records.founding.payload))
        .unwrap_or(lot.made);
    derivation.add_stock(StockMove {
        product: product_of(lot).cloned(),
        ..new_move(Some(lot.founded), "made", made_on, made)
    });
    if lot.singled > 0 {
        derivation.add_stock(new_move(None, "serialised", made_on, -lot.singled));
    }
    let Some(records) = records else { return };
    for DecodedRecord { stored, payload } in &records.later {
        let Payload::GoodsCorrected(correction) = payload else {
            continue;
        };
        let stated = match correction.reason {
            CorrectionReason::DidNotOccur => Some(0),
            _ => correction.quantity.as_ref().and_then(Quantity::millionths),
        };
        if let Some(stated) = stated.filter(|stated| correction.record == lot.founded && *stated != made) {
            let day = day_of(signed_at(stored));
            derivation.add_stock(new_move(Some(stored.record.id()), "corrected", day, stated - made));
            made = stated;
        }
    }
    if let Payload::Processed(step) = &records.founding.payload
        && step.outputs.first().is_some_and(|output| output.number == *number)
    {
        add_uses(derivation, &records.founding, "processed", made_on);
    }
}

/// The moves of a reservation, until a packing or processing takes them over.
pub(super) fn derive_reservation(derivation: &Derivation<'_>) -> Result<()> {
    let state = derivation.pending.signed_state(derivation.subject)?;
    if !matches!(state.as_deref(), Some(State::Reservation(reservation)) if reservation.closed.is_none()) {
        return Ok(());
    }
    for decoded in derivation.found()?.iter().flat_map(|found| &found.records) {
        let kind = if decoded.payload.reservation().is_some() {
            "reserved"
        } else {
            "released"
        };
        add_uses(derivation, decoded, kind, day_of(signed_at(&decoded.stored)));
    }
    Ok(())
}

/// What we have packed into a shipment, and what it has delivered to us.
pub(super) fn derive_shipment(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation {
        workspace,
        pending,
        subject,
        ..
    } = *derivation;
    let state = pending.signed_state(subject)?;
    let Some(State::Shipment(shipment)) = state.as_deref() else {
        return Ok(());
    };
    if shipment.amounts.is_empty() && shipment.newest_reservation().is_none() {
        return Ok(());
    }
    let Some(found) = derivation.found()? else {
        return Ok(());
    };
    let corrections = Corrections::among(found.records.iter().map(|decoded| &decoded.payload));
    let (mut packings, mut delivery) = (Vec::new(), None);
    for decoded in &found.records {
        let id = decoded.stored.record.id();
        let day = |place, at| day_of_event(&corrections.place_and_time(&id, place, at).1);
        match &decoded.payload {
            Payload::Packed(packed) if packed.shipment == *subject => {
                add_uses(derivation, decoded, "packed", day(&packed.place, &packed.at));
                packings.push(&decoded.payload);
            }
            Payload::Delivered(delivered) => delivery = Some((id, day(&delivered.place, &delivered.at))),
            _ => {}
        }
    }
    let Some((record, day)) = delivery else { return Ok(()) };
    // Only another firm's partner can be linked to us.
    let consignee = match derivation.is_ours() {
        true => shipment.consignee.clone(),
        false => names::resolve(workspace, &shipment.consignee)?,
    };
    if consignee != PartyRef::Party(workspace.party()) {
        return Ok(());
    }
    let mut received = BTreeMap::<&Subject, i64>::new();
    for packed in packings
        .into_iter()
        .flat_map(uses)
        .filter(|packed| packed.goods.type_name() == "lot")
    {
        let sum = received.entry(packed.goods).or_default();
        *sum = sum.saturating_add(packed.amount);
    }
    for (lot, millionths) in received {
        let product = match pending.try_state(lot)?.as_deref() {
            Some(State::Lot(lot)) => product_of(lot).cloned(),
            _ => None,
        };
        derivation.add_stock(StockMove {
            record: Some(record),
            lot: lot.clone(),
            received_in: Some(subject.clone()),
            // A lot whose product is withheld stands for it.
            product: product.or_else(|| Some(lot.clone())),
            kind: "received",
            day,
            millionths,
        });
    }
    Ok(())
}
