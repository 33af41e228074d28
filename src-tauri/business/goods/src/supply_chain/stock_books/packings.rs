//! Derives the stock moves of a shipment that concerns us: what is packed into it, lost with it, or brought to us.
//!
//! A *packing* is the record that puts goods into a shipment. Its *moves* take them from a place (our loose goods
//! `OnHand`, our serialised `Items`, or `Origin` if they were never our stock) to `Consignee`. `received_in` names the
//! earlier shipment, the *delivery*, from which another firm's goods are taken.

use super::arrival::Delivery;
use super::loss::lost_on;
use super::stock::{self, RECEIVED, or_incomplete};
use crate::supply_chain::booking::booking_day;
use crate::supply_chain::lots::lot_records;
use crate::supply_chain::products::articles::stock_product;
use crate::supply_chain::stocks::Stock;
use base::convert::parse_subject;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Record, Subject};
use node::model::StockMove;
use node::model::StockPlace::{self, Consignee, InTransit, Items, Lost, OnHand, Origin};
use std::collections::{BTreeMap, HashMap};
use systems::logistics::records::{Content, Packed};
use systems::logistics::state::ShipmentState;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{PartyRef, Unit};
use systems::shared::reservation::bound_by;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::query::days::day_of;
use workspace::query::names;
use workspace::query::pending::PendingSubject;
use workspace::read_model::Derivation;
use workspace::records::parts;

/// What a packing takes of one lot from one delivery: loose goods, or single items.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Part {
    lot: Option<Subject>,
    are_items: bool,
    received_in: Option<Subject>,
    /// Of another firm's items: our article for them.
    product: Option<Subject>,
}

/// The quantity of a [`Part`].
struct Amount {
    millionths: i64,
    unit: Unit,
    items: Vec<Subject>,
    is_from_our_stock: bool,
}

/// All packings into one shipment.
struct Packings {
    moves: Vec<StockMove>,
    is_any_signed_by_us: bool,
}

/// The shipment that is being derived.
struct Cargo<'a> {
    derivation: &'a Derivation<'a>,
    state: &'a ShipmentState,
    is_for_us: bool,
    /// The lot of each of our items in the shipment, read when the first item is met.
    item_lots: Option<HashMap<String, String>>,
}

impl Cargo<'_> {
    /// The part to which a content belongs. The states of our own items are not read, since there may be a million.
    fn part_of(&mut self, content: &Content) -> Result<Part> {
        let Derivation { pending, subject, .. } = *self.derivation;
        let goods = &content.subject;
        let mut part = Part {
            lot: None,
            are_items: goods.is_a(SubjectType::Item),
            received_in: content.received_in.clone(),
            product: None,
        };
        if !part.are_items {
            part.lot = Some(goods.clone());
            return Ok(part);
        }
        if goods.owner() == Some(pending.workspace.party()) {
            if self.item_lots.is_none() {
                self.item_lots = Some(pending.workspace.node.lots_of_items(subject)?);
            }
            if let Some(lot) = self.item_lots.as_ref().and_then(|lots| lots.get(goods.as_str())) {
                part.lot = Some(parse_subject(lot)?);
                return Ok(part);
            }
        }
        let links = pending.state(goods)?.map(|state| state.links());
        let link = |subject_type| links.iter().flatten().find(|link| link.is_a(subject_type));
        part.lot = link(SubjectType::Lot).cloned();
        // Our article for an item is decided by the shipment that brings it to us: this one, or an earlier one.
        let delivery = if self.is_for_us {
            subject
        } else {
            content.received_in.as_ref().unwrap_or(subject)
        };
        let product = link(SubjectType::Product).map(|linked| stock_product(pending, delivery, goods, linked));
        part.product = product.transpose()?;
        Ok(part)
    }

    fn parts(&mut self, record: &Record, packed: &Packed) -> Result<BTreeMap<Part, Amount>> {
        let us = self.derivation.workspace.party();
        let mut parts = BTreeMap::new();
        for content in packed.total_contents() {
            let part = self.part_of(&content)?;
            let is_item = part.are_items;
            let amount = parts.entry(part).or_insert_with(|| Amount {
                millionths: 0,
                unit: content.quantity.unit,
                items: Vec::new(),
                is_from_our_stock: stock::keeper(record, &content.subject, content.received_in.as_ref()) == Some(us),
            });
            amount.millionths = amount
                .millionths
                .saturating_add(content.quantity.millionths().unwrap_or_default());
            if is_item {
                amount.items.push(content.subject);
            }
        }
        Ok(parts)
    }

    /// The kind of the move that takes a part, and the place that it leaves.
    fn source(&self, part: &Part, amount: &Amount) -> Result<(&'static str, StockPlace)> {
        let our_place = if part.are_items { Items } else { OnHand };
        let Some(delivery) = &part.received_in else {
            return Ok(("packed", if amount.is_from_our_stock { our_place } else { Origin }));
        };
        // The usual sale of loose goods does not read the delivery, whose state may change with each packing from it.
        if amount.is_from_our_stock && !part.are_items && !self.is_for_us {
            return Ok(("packed", our_place));
        }
        let us = PartyRef::Party(self.derivation.workspace.party());
        Ok(match self.derivation.pending.state(delivery)?.as_deref() {
            Some(State::Shipment(inbound)) if inbound.consignee == us => {
                // Items that return to their sender are told apart, so that rejected ones are not deducted twice.
                let is_return = part.are_items && inbound.consignor == self.state.consignee;
                (if is_return { "sent-back" } else { "packed" }, our_place)
            }
            // The goods were delivered to another firm, which ships them on or returns them.
            _ => ("packed", Consignee),
        })
    }

    /// The moves of one packing to the consignee.
    fn packing_moves(&mut self, record: &Record, packed: &Packed, day: NaiveDate) -> Result<Vec<StockMove>> {
        let has_order = self
            .state
            .tells
            .iter()
            .any(|follower| follower.is_a(SubjectType::Order));
        // The move names a customer only for a sale without an order.
        let is_sale = !has_order && !self.is_for_us;
        let mut moves = Vec::new();
        for (part, amount) in self.parts(record, packed)? {
            let (kind, place) = self.source(&part, &amount)?;
            moves.push(StockMove {
                record: Some(record.id()),
                lot: part.lot,
                received_in: part.received_in,
                product: part.product,
                unit: Some(amount.unit),
                items: part.are_items.then_some(amount.items),
                customer: (is_sale && amount.is_from_our_stock).then(|| names::subject_of(&self.state.consignee)),
                ..StockMove::new(kind, place, Consignee, day, record.claimed(), -amount.millionths)
            });
        }
        Ok(moves)
    }

    fn read_packings(&mut self, found: &PendingSubject) -> Result<Packings> {
        let Derivation { workspace, subject, .. } = *self.derivation;
        let corrections = Corrections::among(found.records.iter().map(|decoded| &decoded.payload));
        let mut is_any_signed_by_us = false;
        let mut moves = Vec::new();
        for decoded in &found.records {
            let record = &decoded.stored.record;
            // A large packing is spread over several records.
            let joined = if bound_by(&decoded.payload).is_empty() {
                None
            } else {
                Some(parts::join(workspace, decoded.payload.clone(), &[])?)
            };
            // The history also has the packings that took from this shipment.
            if let Payload::Packed(packed) = joined.as_ref().unwrap_or(&decoded.payload)
                && packed.shipment == *subject
            {
                // The contents are listed in further records, which could not be joined to this one.
                if packed.reserved.is_some() {
                    stock::mark_incomplete(self.derivation);
                }
                is_any_signed_by_us |= *record.party() == workspace.party();
                let (_, packed_at) = corrections.place_and_time(&record.id(), &packed.place, &packed.at);
                let day = booking_day(&packed_at);
                moves.extend(self.packing_moves(record, packed, day)?);
            }
        }
        Ok(Packings {
            moves,
            is_any_signed_by_us,
        })
    }

    /// Adds the moves of packed goods that are lost, or that reach us as items. Loose goods for us are left to
    /// [`Delivery`].
    fn add_outcome(&self, packed: &[StockMove]) -> Result<()> {
        let Derivation { pending, subject, .. } = *self.derivation;
        let lost = or_incomplete(self.derivation, lost_on(pending, subject))?.flatten();
        let has_arrived = self.is_for_us && self.state.is_with_consignee();
        for packed_move in packed
            .iter()
            .filter(|packed_move| packed_move.items.is_some() || !self.is_for_us)
        {
            let outcome = match lost {
                Some(day) => StockMove::new("lost", Consignee, Lost, day, packed_move.signed, packed_move.millionths),
                None if has_arrived => {
                    let day = self.state.last.map_or(packed_move.day, day_of);
                    StockMove::new(
                        "received",
                        Items,
                        Consignee,
                        day,
                        packed_move.signed,
                        -packed_move.millionths,
                    )
                }
                None => continue,
            };
            self.derivation.add_stock(StockMove {
                lot: packed_move.lot.clone(),
                received_in: Some(subject.clone()),
                product: packed_move.product.clone(),
                unit: packed_move.unit,
                items: packed_move.items.clone(),
                ..outcome
            });
        }
        Ok(())
    }
}

pub(crate) fn derive_shipment(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation {
        workspace,
        pending,
        subject,
        ..
    } = *derivation;
    let state = pending.state(subject)?;
    let Some(State::Shipment(shipment)) = state.as_deref() else {
        return Ok(());
    };
    // Nothing is packed, either directly or through the reservations of a large packing.
    if shipment.amounts.is_empty() && shipment.newest_reservation().is_none() {
        return Ok(());
    }
    let Some(found) = or_incomplete(derivation, derivation.found())?.flatten() else {
        return Ok(());
    };
    let us = PartyRef::Party(workspace.party());
    // Only another firm's partner can be linked to us.
    let is_for_us =
        shipment.consignee == us || (!derivation.is_ours() && names::resolve(workspace, &shipment.consignee)? == us);
    let mut cargo = Cargo {
        derivation,
        state: shipment,
        is_for_us,
        item_lots: None,
    };
    let Packings {
        mut moves,
        is_any_signed_by_us,
    } = cargo.read_packings(found)?;
    let is_involved = is_for_us || derivation.is_ours() || shipment.consignor == us || is_any_signed_by_us;
    // Of other firms' shipments, only what leaves our stock is kept.
    if !is_involved {
        moves.retain(|moved| moved.place.is_of_stock() || moved.place == Items);
    }
    cargo.add_outcome(&moves)?;
    let received = if is_for_us {
        received_lots(&moves)
    } else {
        BTreeMap::new()
    };
    moves.into_iter().for_each(|moved| derivation.add_stock(moved));
    if received.is_empty() {
        return Ok(());
    }
    open_received(derivation, found, received)
}

/// For each lot of loose goods, the move that sends all of them on their way to us with the first packing.
fn received_lots(packed: &[StockMove]) -> BTreeMap<Subject, StockMove> {
    let mut lots = BTreeMap::new();
    let Some(first) = packed.first() else { return lots };
    for packed_move in packed.iter().filter(|packed_move| packed_move.items.is_none()) {
        let Some(lot) = &packed_move.lot else { continue };
        let opening = lots.entry(lot.clone()).or_insert_with(|| StockMove {
            record: first.record,
            lot: Some(lot.clone()),
            unit: packed_move.unit,
            ..StockMove::new("sent", InTransit, Consignee, first.day, first.signed, 0)
        });
        opening.millionths = opening.millionths.saturating_sub(packed_move.millionths);
    }
    lots
}

/// Opens a stock for each lot that is packed for us, with its counts and scrap.
fn open_received(
    derivation: &Derivation<'_>,
    found: &PendingSubject,
    received: BTreeMap<Subject, StockMove>,
) -> Result<()> {
    let delivery = Delivery::read(derivation, derivation.subject, found)?;
    for (lot, sent) in received {
        let lots_product = match derivation.pending.state(&lot)?.as_deref() {
            Some(State::Lot(lot)) => lot_records::product_of(lot).cloned(),
            _ => None,
        };
        let product = lots_product
            .as_ref()
            .map(|lots_product| stock_product(derivation.pending, derivation.subject, &lot, lots_product));
        let product = product.transpose()?;
        let opening = StockMove {
            received_in: Some(derivation.subject.clone()),
            // If the product is withheld from us, the lot stands in for it.
            product: Some(product.clone().unwrap_or_else(|| lot.clone())),
            supplier_product: lots_product.filter(|lots_product| Some(lots_product) != product.as_ref()),
            ..sent
        };
        let sold_afloat = 0;
        let entered = delivery.enter(derivation, &[opening], sold_afloat)?;
        // Goods in transit are not received yet, and cannot have been counted.
        let Some(entered) = entered.filter(|entered| entered.place != InTransit) else {
            continue;
        };
        for goods in product.iter().chain([&lot]) {
            derivation.relate_ranked(RECEIVED, goods.as_str(), 0, None);
        }
        for (record, entry) in Stock::new(&lot, Some(derivation.subject)).entries(derivation.pending)? {
            stock::add_entry(derivation, record, &entry, entered.day);
        }
    }
    Ok(())
}
