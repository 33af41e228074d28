//! Derives the moves of our lots and reservations, and reads what is left of each stock.
//!
//! A move belongs to the subject that takes the goods: a shipment, a reservation, or the first output of a processing.
//! None of these reads the lot, so a lot's 3,000th packing costs no more than its first. Single items are not derived
//! one by one; they leave the loose goods of their lot in one move.
//!
//! A *move* changes the amount at one place, such as `OnHand`, against another, such as `Origin` for goods that enter
//! the books. Moves are ordered by their business `day`, and within it by `signed`. Amounts are millionths of a unit.

use super::arrival::Delivery;
use super::items::{PIECE, WITH_ITEMS};
use crate::supply_chain::booking::{booking_day, closes_day, entry_order};
use crate::supply_chain::lots::lot_records::{LotRecords, first_booked, product_of};
use crate::supply_chain::products::articles::stock_product;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stocks::Stock;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Hash, Party, Record, Subject, Time};
use node::model::StockPlace::{Items, Lost, OnHand, Origin, Processed, Reserved};
use node::model::{LotStock, StockBalance, StockMove};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::shared::stock::uses;
use systems::supply_chain::records::{AdjustmentReason, CorrectionReason, StockAdjusted};
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, signed_at};
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{self, Derivation, Role};

/// Our own lots and products, under the name of their type.
pub(crate) const OWN: Role = Role::new("own-goods", &[SubjectType::Lot, SubjectType::Product]);
/// The shipments that brought a lot or product to us, returns included.
pub(crate) const RECEIVED: Role = Role::new("received-goods", &[SubjectType::Shipment]);
/// The lots and shipments of which some records or sealed details have not reached this computer.
pub const INCOMPLETE: Role = Role::new("moves-incomplete", &[SubjectType::Lot, SubjectType::Shipment]);

/// The stocks of these products for which `amount` is positive, with unconfirmed records applied.
fn stocks_with<'a>(
    workspace: &Workspace,
    products: impl IntoIterator<Item = &'a Subject>,
    amount: fn(&StockBalance) -> i64,
) -> Result<Vec<LotStock>> {
    let model = read_model::current(workspace, read_model::STOCK_TYPES)?;
    let mut found = Vec::new();
    // A member's lot is found under its product and under our article.
    let mut seen = BTreeSet::new();
    for product in products {
        for stock in model.stock_balances(product, false)? {
            if amount(&stock) > 0 && seen.insert(Stock::new(&stock.lot, stock.received_in.as_ref())) {
                found.push(LotStock {
                    millionths: amount(&stock),
                    lot: stock.lot,
                    received_in: stock.received_in,
                });
            }
        }
    }
    Ok(found)
}

/// What we have left of these products, made or accepted. Recalls are not considered.
pub fn on_hand<'a>(workspace: &Workspace, products: impl IntoIterator<Item = &'a Subject>) -> Result<Vec<LotStock>> {
    stocks_with(workspace, products, |stock| stock.millionths)
}

/// Like [`on_hand`], with our bought-in lots that are in transit: those can be sold afloat.
pub fn packable<'a>(workspace: &Workspace, products: impl IntoIterator<Item = &'a Subject>) -> Result<Vec<LotStock>> {
    stocks_with(workspace, products, packable_amount)
}

/// The rules let us take a member's lot only once it is delivered, but a lot of our own even in transit.
pub(crate) fn packable_amount(stock: &StockBalance) -> i64 {
    match stock.received_in {
        Some(_) => stock.millionths,
        None => stock.millionths + stock.in_transit,
    }
}

/// Other firms' lots that are or were stock of these products.
pub fn bought_lots(workspace: &Workspace, products: &BTreeSet<Subject>) -> Result<BTreeSet<Subject>> {
    let model = read_model::current(workspace, read_model::STOCK_TYPES)?;
    let mut lots = BTreeSet::new();
    for product in products {
        lots.extend(model.stock_balances(product, true)?.into_iter().map(|stock| stock.lot));
    }
    lots.retain(|lot| lot.owner() != Some(workspace.party()));
    Ok(lots)
}

/// Adds what a reservation or processing takes from each of our stocks.
fn add_uses(derivation: &Derivation<'_>, decoded: &DecodedRecord, taking: &StockMove) {
    let record = &decoded.stored.record;
    let us = derivation.workspace.party();
    let mut sums = BTreeMap::new();
    for taken in uses(&decoded.payload) {
        if taken.goods.is_a(SubjectType::Lot) && keeper(record, taken.goods, taken.received_in) == Some(us) {
            let sum = sums.entry((taken.goods, taken.received_in)).or_insert(0_i64);
            *sum = sum.saturating_sub(taken.amount);
        }
    }
    for ((lot, received_in), millionths) in sums {
        derivation.add_stock(StockMove {
            record: Some(record.id()),
            lot: Some(lot.clone()),
            received_in: received_in.cloned(),
            millionths,
            ..taking.clone()
        });
    }
}

/// The firm from whose stock a record takes goods: the record's author if they were received, otherwise their owner.
pub(super) fn keeper(record: &Record, goods: &Subject, received_in: Option<&Subject>) -> Option<Party> {
    received_in.map_or_else(|| goods.owner(), |_| Some(*record.party()))
}

/// Adds the move of a count or scrapping. It is not dated before the day on which the stock was `opened`, which may lie
/// ahead of ours in another time zone.
pub(super) fn add_entry(derivation: &Derivation<'_>, record: Hash, entry: &StockAdjusted, opened: NaiveDate) {
    let day = booking_day(&entry.at);
    // A share in the count of a whole lot has the day of that count, even if this delivery came later.
    let is_share = entry.counted.is_none() && closes_day(&entry.at);
    let day = if is_share { day } else { day.max(opened) };
    let kind = match entry.reason {
        AdjustmentReason::Count => "counted",
        AdjustmentReason::Scrap => "scrapped",
    };
    derivation.add_stock(StockMove {
        record: Some(record),
        lot: Some(entry.lot.clone()),
        received_in: entry.received_in.clone(),
        counted: entry.counted.as_ref().and_then(Quantity::millionths),
        ..StockMove::new(kind, OnHand, Lost, day, entry_order(&entry.at), -entry.taken())
    });
}

/// Passes on what was read, or notes that the subject's moves may be incomplete.
pub(crate) fn or_incomplete<T>(derivation: &Derivation<'_>, read: Result<T>) -> Result<Option<T>> {
    let read = derivation.or_mark_unreadable(read)?;
    if read.is_none() {
        mark_incomplete(derivation);
    }
    Ok(read)
}

/// Whether this computer lacks something that the figures of its stock depend on.
pub(crate) fn has_incomplete_moves(workspace: &Workspace) -> Result<bool> {
    Ok(INCOMPLETE.first(workspace, "")?.is_some())
}

pub(super) fn mark_incomplete(derivation: &Derivation<'_>) {
    derivation.relate_ranked(INCOMPLETE, "", 0, None);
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

/// The making of a lot, and a move for each correction of its quantity.
fn with_corrections(making: StockMove, lot: &LotState, later: &[DecodedRecord]) -> Vec<StockMove> {
    let mut made = making.millionths;
    let mut signed = making.signed;
    let mut moves = Vec::new();
    for DecodedRecord { stored, payload } in later {
        let Payload::GoodsCorrected(correction) = payload else {
            continue;
        };
        let stated = match correction.reason {
            CorrectionReason::DidNotOccur => Some(0),
            _ => correction.quantity.as_ref().and_then(Quantity::millionths),
        };
        if let Some(stated) = stated.filter(|stated| correction.record == lot.founded && *stated != made) {
            // It changes what was made, so it stands before all counts.
            signed = signed.plus_millis(1);
            moves.push(StockMove {
                record: Some(stored.record.id()),
                product: None,
                kind: "corrected".into(),
                signed,
                millionths: stated - made,
                ..making.clone()
            });
            made = stated;
        }
    }
    moves.insert(0, making);
    moves
}

/// Adds the moves that open one of our lots. Returns their day, if a shipment brings the lot and decides that.
fn open_lot(derivation: &Derivation<'_>, lot: &LotState, opening: Vec<StockMove>) -> Result<Option<NaiveDate>> {
    let delivery = receipts::delivery_of(derivation.pending, &Stock::new(derivation.subject, None));
    // This matters only while the lot is in transit, when all that was taken from it was sold afloat.
    let sold_afloat = lot.made - lot.left;
    if let Some(shipment) = or_incomplete(derivation, delivery)?.flatten()
        && let Some(found) = or_incomplete(derivation, derivation.pending.find(&shipment))?.flatten()
        && let Some(entered) =
            Delivery::read(derivation, &shipment, &found)?.enter(derivation, &opening, sold_afloat)?
    {
        return Ok(Some(entered.day));
    }
    for moved in opening {
        derivation.add_stock(moved);
    }
    Ok(None)
}

/// Adjusts the making of a surplus lot: it enters the books with the count that found it, under the counted stock's
/// article. The making of any other lot is returned as it is.
fn as_surplus(derivation: &Derivation<'_>, mut making: StockMove, later: &[DecodedRecord]) -> Result<StockMove> {
    let count = later.iter().find_map(|decoded| match &decoded.payload {
        // A count of another lot appears in this lot's history only if it found this lot as its surplus.
        Payload::StockAdjusted(entry) if entry.lot != *derivation.subject => Some((&decoded.stored.record, entry)),
        _ => None,
    });
    let Some((record, entry)) = count else {
        return Ok(making);
    };
    making.record = Some(record.id());
    making.kind = "surplus".into();
    making.day = booking_day(&entry.at);
    making.signed = record.claimed().min(entry.at.time);
    if let Some(shipment) = &entry.received_in
        && let Some(named) = making.product.clone()
    {
        let product = stock_product(derivation.pending, shipment, &entry.lot, &named)?;
        making.supplier_product = (named != product).then_some(named);
        making.product = Some(product);
    }
    Ok(making)
}

/// Takes the single items out of a lot's loose goods. As in the rules, a void item does not return to them.
fn add_items(derivation: &Derivation<'_>, lot: &LotState, day: NaiveDate, signed: Time) -> Result<()> {
    if let Some(product) = product_of(lot) {
        derivation.relate_ranked(WITH_ITEMS, product.as_str(), lot.at.millis(), None);
    }
    let new_move = |kind, place, counterpart, millionths| StockMove {
        lot: Some(derivation.subject.clone()),
        ..StockMove::new(kind, place, counterpart, day, signed, millionths)
    };
    derivation.add_stock(new_move("serialised", OnHand, Items, -lot.singled));
    let Some(State::Lot(confirmed)) = derivation
        .workspace
        .confirmed_state(derivation.subject)?
        .as_deref()
        .cloned()
    else {
        return Ok(());
    };
    // `singled` includes void items. Both figures are confirmed ones, so an item in the outbox is not taken as void.
    let void = confirmed.singled - derivation.workspace.node.count_items(derivation.subject)? * PIECE;
    if void > 0 {
        derivation.add_stock(new_move("corrected", Items, Origin, -void));
    }
    Ok(())
}

/// The moves of one of our lots. If its records cannot be read, its state still gives their sum.
pub(crate) fn derive_lot(derivation: &Derivation<'_>, lot: &LotState, records: Option<&LotRecords>) -> Result<()> {
    if lot.undone {
        return Ok(());
    }
    let number = &derivation.row.number;
    // A lot that was made again still comes before its counts.
    let signed = records.map_or(lot.at, |records| records.founding.stored.record.claimed().min(lot.at));
    let made_on = records.map_or_else(|| day_of(lot.at), |records| booking_day(&records.making.booked));
    let made = records
        .and_then(|records| first_quantity(number, &records.founding.payload))
        .unwrap_or(lot.made - lot.missing - lot.scrapped);
    let later = records.map_or(&[][..], |records| &records.later);
    let making = StockMove {
        record: Some(lot.founded),
        lot: Some(derivation.subject.clone()),
        product: product_of(lot).cloned(),
        unit: Some(lot.unit),
        ..StockMove::new("made", OnHand, Origin, made_on, signed, made)
    };
    let making = as_surplus(derivation, making, later)?;
    let opened_on = open_lot(derivation, lot, with_corrections(making, lot, later))?.unwrap_or(made_on);
    if lot.singled > 0 {
        add_items(derivation, lot, opened_on, signed)?;
    }
    for DecodedRecord { stored, payload } in later {
        if let Payload::StockAdjusted(entry) = payload
            && Stock::of(entry) == Stock::new(derivation.subject, None)
        {
            add_entry(derivation, stored.record.id(), entry, opened_on);
        }
    }
    let Some(records) = records else {
        mark_incomplete(derivation);
        return Ok(());
    };
    add_inputs(derivation, records, made_on)
}

/// Adds what the processing that made a lot has used up. Only its first output does so, or inputs would count twice.
fn add_inputs(derivation: &Derivation<'_>, records: &LotRecords, made_on: NaiveDate) -> Result<()> {
    let number = &derivation.row.number;
    if let Payload::Processed(step) = &records.founding.payload
        && step.outputs.first().is_some_and(|output| output.number == *number)
    {
        let claimed = records.founding.stored.record.claimed();
        let booked = first_booked(derivation.pending, derivation.subject, claimed, step.at.time);
        let booked = derivation.or_mark_unreadable(booked)?.unwrap_or(claimed);
        let taking = StockMove::new("processed", OnHand, Processed, made_on, booked, 0);
        add_uses(derivation, &records.founding, &taking);
        // The inputs are listed in further records, which could not be joined to this one.
        if step.reservations.is_some() {
            mark_incomplete(derivation);
        }
    }
    Ok(())
}

/// The moves of a reservation, until a packing or processing takes them over.
pub(crate) fn derive_reservation(derivation: &Derivation<'_>) -> Result<()> {
    let state = derivation.pending.state(derivation.subject)?;
    if !matches!(state.as_deref(), Some(State::Reservation(reservation)) if reservation.is_open()) {
        return Ok(());
    }
    for decoded in derivation.found()?.iter().flat_map(|found| &found.records) {
        if decoded.payload.reservation().is_some() {
            let day = day_of(signed_at(&decoded.stored));
            let taking = StockMove::new("reserved", OnHand, Reserved, day, decoded.stored.record.claimed(), 0);
            add_uses(derivation, decoded, &taking);
        }
    }
    Ok(())
}
