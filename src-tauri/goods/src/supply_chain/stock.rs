//! Derives our stock of lots as signed moves.
//!
//! A move belongs to the subject that takes the goods: a shipment, a reservation, or the first output of a processing.
//! None of them reads the lot, so its 3,000th packing derives one shipment and costs what the first did. Items are not
//! derived; they leave their lot in one move.

use super::counts::Stock;
use super::lot_records::{LotRecords, first_booked};
use base::convert::parse_subject;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Hash, Record, Subject, Time};
use node::model::{LotStock, StockMove};
use node::{RowPage, RowQuery};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Packed;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::shared::stock::uses;
use systems::supply_chain::records::{AdjustmentReason, CorrectionReason, StockAdjusted};
use systems::supply_chain::state::LotState;
use systems::view::Row;
use systems::{Payload, State};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, day_of_event, signed_at};
use workspace::query::names;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{self, Derivation, Role};

/// Our own lots and products, under the name of their type.
pub(super) const OWN: Role = Role::new("own-goods", &["lot", "product"]);
/// The shipments that delivered a lot or product to us, returns included.
const RECEIVED: Role = Role::new("received-goods", &["shipment"]);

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

/// Widens a query for our own goods to those that were delivered to us.
fn include_received(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let Some(kind) = query.type_filter.first() else {
        return Ok(());
    };
    let (mut received, ours) = (
        RECEIVED.targets(workspace, kind)?,
        format!("{kind}:{}:", workspace.party()),
    );
    received.retain(|(goods, _)| !goods.starts_with(&ours));
    if !received.is_empty() {
        let own = OWN.subjects(workspace, kind)?;
        let received = received.into_iter().map(|(goods, _)| goods);
        query.among = Some(own.iter().map(Subject::to_string).chain(received).collect());
        query.by.clear();
    }
    Ok(())
}

/// Adds what shipments brought to us, which a lot's own state does not count.
fn add_received(workspace: &Workspace, lot: &Subject, row: &mut Row) -> Result<()> {
    for stock in workspace
        .node
        .read_model()
        .stock_balances(lot, row.quantity.is_none())?
    {
        if stock.lot == *lot && stock.received_in.is_some() {
            let before = row.quantity.as_ref().map_or(0, |left| left.millionths_in(stock.unit));
            row.quantity = Some(Quantity::from_millionths(
                before.saturating_add(stock.millionths),
                stock.unit,
            ));
        }
    }
    Ok(())
}

/// Brings the stocks up to date, unless that is a rebuild, for which no page waits.
fn catch_up(workspace: &Workspace) -> Result<bool> {
    let types = ["lot", "shipment", "reservation"];
    match read_model::is_far_behind(workspace, &types)? {
        true => Ok(false),
        false => read_model::current(workspace, &types).map(|_| true),
    }
}

/// A page of goods, with the quantities that we hold.
pub fn rows(workspace: &Workspace, mut query: RowQuery, our_stock: bool) -> Result<RowPage> {
    let (is_current, us) = (catch_up(workspace)?, workspace.party());
    let is_only_ours = query.by == us.to_string();
    if our_stock && is_current && is_only_ours {
        include_received(workspace, &mut query)?;
    }
    // The table sorts by the owners' balances. Where ours may differ, all rows are read and sorted here.
    let (mut received, mut window) = (BTreeSet::new(), None);
    if is_current && query.sort == "quantity" && query.type_filter == ["lot"] {
        received.extend(RECEIVED.targets(workspace, "lot")?.into_iter().map(|(lot, _)| lot));
        if !received.is_empty() || (our_stock && !is_only_ours && workspace.is_alliance()) {
            window = Some((query.offset as usize, query.limit as usize));
            (query.offset, query.limit) = (0, u32::MAX);
        }
    }
    let mut page = read_model::rows(workspace, &query)?;
    for row in page.rows.iter_mut().filter(|row| row.r#type == "lot") {
        let lot = parse_subject(&row.subject)?;
        if lot.owner() != Some(us) {
            if !our_stock {
                continue;
            }
            // The owner's balance is not our stock, and lacks the sales that it finished before it joined.
            row.quantity = None;
        }
        if window.is_none() || received.contains(&row.subject) {
            add_received(workspace, &lot, row)?;
        }
    }
    if let Some((offset, limit)) = window {
        let sign = if query.descending { -1 } else { 1 };
        page.rows
            .sort_by_key(|row| sign * row.quantity.as_ref().and_then(Quantity::millionths).unwrap_or(-1));
        page.rows = page.rows.into_iter().skip(offset).take(limit).collect();
    }
    Ok(page)
}

/// What we have left of one delivery of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReceivedStock {
    /// The shipment that brought it.
    pub shipment: String,
    /// How much.
    pub left: Quantity,
}

/// The first delivery of a lot of which something is left, unless the lot is ours and has stock of its own.
pub fn first_received(workspace: &Workspace, lot: &Subject) -> Result<Option<ReceivedStock>> {
    if lot.type_name() != "lot" {
        return Ok(None);
    }
    let has_own = lot.owner() == Some(workspace.party())
        && matches!(workspace.pending_state(lot)?.as_deref(), Some(State::Lot(state)) if state.left > 0);
    if has_own || !catch_up(workspace)? {
        return Ok(None);
    }
    let stocks = workspace.node.read_model().stock_balances(lot, false)?;
    Ok(stocks.into_iter().filter(|stock| stock.lot == *lot).find_map(|stock| {
        Some(ReceivedStock {
            shipment: stock.received_in?.to_string(),
            left: Quantity::from_millionths(stock.millionths, stock.unit),
        })
    }))
}

pub(super) fn product_of(lot: &LotState) -> Option<&Subject> {
    lot.links.iter().find(|link| link.type_name() == "product")
}

/// Moves are ordered by day, so all times count in this computer's zone. A date without a time stays as it is.
fn booking_day(at: &EventTime) -> NaiveDate {
    let just_before = EventTime {
        time: at.time.plus_millis(-1),
        zone: at.zone.clone(),
    };
    match day_of_event(&just_before) == day_of_event(at) {
        true => day_of(at.time),
        false => day_of_event(at),
    }
}

/// Adds what a record takes from each stock, or gives back.
fn add_uses(
    derivation: &Derivation<'_>,
    decoded: &DecodedRecord,
    kind: &'static str,
    day: NaiveDate,
    booked: Option<Time>,
) {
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
            signed: booked.unwrap_or_else(|| record.claimed()),
            millionths,
        });
    }
}

/// The stock may have been `opened` on a date that has not yet begun here.
fn add_entry(derivation: &Derivation<'_>, record: Hash, entry: &StockAdjusted, opened: NaiveDate) {
    derivation.add_stock(StockMove {
        record: Some(record),
        lot: entry.lot.clone(),
        received_in: entry.received_in.clone(),
        product: None,
        kind: match entry.reason {
            AdjustmentReason::Count => "counted",
            AdjustmentReason::Scrap => "scrapped",
        },
        day: booking_day(&entry.at).max(opened),
        signed: entry.at.time,
        millionths: -entry.taken(),
    });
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
pub(super) fn derive_lot(derivation: &Derivation<'_>, lot: &LotState, records: Option<&LotRecords>) -> Result<()> {
    if lot.undone {
        return Ok(());
    }
    let number = &derivation.row.number;
    // A lot that was made again still comes before its counts.
    let signed = records.map_or(lot.at, |records| records.founding.stored.record.claimed().min(lot.at));
    let made_on = records.map_or_else(|| day_of(lot.at), |records| booking_day(&records.at));
    let new_move = |record, kind, day, millionths| StockMove {
        record,
        lot: derivation.subject.clone(),
        received_in: None,
        product: None,
        kind,
        day,
        signed,
        millionths,
    };
    let mut made = records
        .and_then(|records| first_quantity(number, &records.founding.payload))
        .unwrap_or(lot.made - lot.missing - lot.scrapped);
    let mut later = records.into_iter().flat_map(|records| &records.later);
    let count = later
        .find(|decoded| matches!(&decoded.payload, Payload::StockAdjusted(entry) if entry.lot != *derivation.subject));
    let (record, kind) = count.map_or((lot.founded, "made"), |count| (count.stored.record.id(), "surplus"));
    derivation.add_stock(StockMove {
        product: product_of(lot).map(|product| (product.clone(), lot.unit)),
        ..new_move(Some(record), kind, made_on, made)
    });
    if lot.singled > 0 {
        derivation.add_stock(new_move(None, "serialised", made_on, -lot.singled));
    }
    let Some(records) = records else { return Ok(()) };
    let mut signed = signed;
    for DecodedRecord { stored, payload } in &records.later {
        if let Payload::StockAdjusted(entry) = payload
            && Stock::of(entry) == Stock::new(derivation.subject, None)
        {
            add_entry(derivation, stored.record.id(), entry, made_on);
        }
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
            let corrected = new_move(Some(stored.record.id()), "corrected", made_on, stated - made);
            derivation.add_stock(StockMove { signed, ..corrected });
            made = stated;
        }
    }
    if let Payload::Processed(step) = &records.founding.payload
        && step.outputs.first().is_some_and(|output| output.number == *number)
    {
        let claimed = records.founding.stored.record.claimed();
        let booked = first_booked(derivation.pending, derivation.subject, claimed, step.at.time);
        add_uses(
            derivation,
            &records.founding,
            "processed",
            made_on,
            derivation.or_mark(booked)?,
        );
    }
    Ok(())
}

/// The moves of a reservation, until a packing or processing takes them over.
pub(super) fn derive_reservation(derivation: &Derivation<'_>) -> Result<()> {
    let state = derivation.pending.signed_state(derivation.subject)?;
    if !matches!(state.as_deref(), Some(State::Reservation(reservation)) if reservation.is_open()) {
        return Ok(());
    }
    for decoded in derivation.found()?.iter().flat_map(|found| &found.records) {
        if decoded.payload.reservation().is_some() {
            add_uses(
                derivation,
                decoded,
                "reserved",
                day_of(signed_at(&decoded.stored)),
                None,
            );
        }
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
        let day = |place, at| booking_day(&corrections.place_and_time(&id, place, at).1);
        match &decoded.payload {
            Payload::Packed(packed) if packed.shipment == *subject => {
                add_uses(derivation, decoded, "packed", day(&packed.place, &packed.at), None);
                packings.push(packed);
            }
            Payload::Delivered(delivered) => {
                delivery = Some((&decoded.stored.record, day(&delivered.place, &delivered.at)))
            }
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
    add_receipts(derivation, &packings, record, day)
}

/// Opens a stock for each lot that was delivered to us, with its counts and scrap.
fn add_receipts(derivation: &Derivation<'_>, packings: &[&Packed], delivery: &Record, day: NaiveDate) -> Result<()> {
    let mut received = BTreeMap::<Subject, (i64, Unit)>::new();
    let contents = packings.iter().flat_map(|packed| packed.total_contents());
    for content in contents.filter(|content| content.subject.type_name() == "lot") {
        let (sum, _) = received.entry(content.subject).or_insert((0, content.quantity.unit));
        *sum = sum.saturating_add(content.quantity.millionths().unwrap_or_default());
    }
    for (lot, (millionths, unit)) in received {
        let product = match derivation.pending.try_state(&lot)?.as_deref() {
            Some(State::Lot(lot)) => product_of(lot).cloned(),
            _ => None,
        };
        for goods in product.iter().chain([&lot]) {
            derivation.relate_ranked(RECEIVED, goods.as_str(), 0, None);
        }
        derivation.add_stock(StockMove {
            record: Some(delivery.id()),
            lot: lot.clone(),
            received_in: Some(derivation.subject.clone()),
            // A lot whose product is withheld stands for it.
            product: Some((product.unwrap_or_else(|| lot.clone()), unit)),
            kind: "received",
            day,
            signed: delivery.claimed(),
            millionths,
        });
        for (record, entry) in Stock::new(&lot, Some(derivation.subject)).entries(derivation.pending)? {
            add_entry(derivation, record, &entry, day);
        }
    }
    Ok(())
}
