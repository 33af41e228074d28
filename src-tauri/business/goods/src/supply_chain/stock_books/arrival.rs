//! Derives the moves by which bought goods enter our stock: sent, arrived, missing and rejected. The rules are the same
//! for a bought-in lot of ours and for a lot that a member has packed for us.
//!
//! Two sources tell that goods have arrived: the *hand-over* on the ledger, and our own goods receipt, whose *finding*
//! says what was missing or rejected. Either may come first. Moves are ordered by their business `day`, and within it
//! by `signed`, the time of entry.

use super::loss::lost_on;
use super::overdrawn;
use super::stock::or_incomplete;
use crate::supply_chain::booking::booking_day;
use crate::supply_chain::receiving::receipts::{Finding, Receipts};
use crate::supply_chain::receiving::rejected;
use crate::supply_chain::stocks::Stock;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Hash, Record, Subject, Time};
use node::model::{StockMove, StockPlace};
use systems::shared::corrections::Corrections;
use systems::view::Stage;
use systems::{Payload, State};
use workspace::query::days::{day_of, signed_at};
use workspace::query::pending::PendingSubject;
use workspace::read_model::Derivation;

/// When something happened to a shipment.
#[derive(Clone, Copy)]
struct Event {
    /// `None` for a goods receipt.
    record: Option<Hash>,
    day: NaiveDate,
    signed: Time,
}

/// A shipment to us.
pub(crate) struct Delivery<'a> {
    shipment: &'a Subject,
    departed: Option<NaiveDate>,
    /// The delivery or hand-over on the ledger, from which on the rules let us take the goods.
    handed_over: Option<Event>,
    is_cancelled: bool,
    lost: Option<NaiveDate>,
    receipts: Receipts,
}

/// How a stock has entered the books.
pub(crate) struct Entered {
    /// The day of its first move.
    pub day: NaiveDate,
    pub place: StockPlace,
}

impl<'a> Delivery<'a> {
    pub(crate) fn read(derivation: &Derivation<'_>, shipment: &'a Subject, found: &PendingSubject) -> Result<Self> {
        let receipts = or_incomplete(derivation, Receipts::read(derivation.pending, shipment))?;
        let mut delivery = Self {
            shipment,
            departed: None,
            handed_over: None,
            is_cancelled: false,
            lost: or_incomplete(derivation, lost_on(derivation.pending, shipment))?.flatten(),
            receipts: receipts.unwrap_or_default(),
        };
        let corrections = Corrections::among(found.records.iter().map(|decoded| &decoded.payload));
        for decoded in &found.records {
            let record = &decoded.stored.record;
            let day = |place, at| {
                let (_, corrected_at) = corrections.place_and_time(&record.id(), place, at);
                booking_day(&corrected_at)
            };
            match &decoded.payload {
                Payload::Departed(departed) if delivery.departed.is_none() => {
                    delivery.departed = Some(day(&departed.place, &departed.at));
                }
                Payload::Delivered(delivered) => {
                    delivery.note_hand_over(record, day(&delivered.place, &delivered.at));
                }
                Payload::ShipmentReceived(_) => delivery.note_hand_over(record, day_of(signed_at(&decoded.stored))),
                _ => {}
            }
        }
        if let State::Shipment(state) = &*found.entry.state {
            delivery.is_cancelled = state.stage == Stage::Cancelled;
        }
        let workspace = derivation.workspace;
        // A member's shipment may repeat a goods receipt that we have already booked, and must not add the goods twice.
        if delivery.handed_over.is_some() && shipment.owner() != Some(workspace.party()) {
            let may_repeat = (workspace.systems.questions.may_repeat_receipt)(workspace, shipment);
            if derivation.or_mark_unreadable(may_repeat)?.unwrap_or(false) {
                delivery.handed_over = None;
            }
        }
        Ok(delivery)
    }

    /// A shipment may be both received by us and delivered; the earlier counts.
    fn note_hand_over(&mut self, record: &Record, day: NaiveDate) {
        if self.handed_over.is_none_or(|known| day < known.day) {
            self.handed_over = Some(Event {
                record: Some(record.id()),
                day,
                signed: record.claimed(),
            });
        }
    }

    /// The earlier of the delivery and our receipt.
    fn arrival(&self, finding: Option<&Finding>) -> Option<Event> {
        let received = finding.map(|finding| Event {
            record: None,
            day: booking_day(&finding.at),
            signed: finding.entered,
        });
        let events = self.handed_over.into_iter().chain(received);
        events.min_by_key(|event| (event.day, event.signed))
    }

    fn place_of(&self, stock: &Stock, arrival: Option<Event>) -> StockPlace {
        match arrival {
            None => StockPlace::InTransit,
            // A member's lot is here by our receipt, but the rules let us take it only after the hand-over.
            Some(_) if stock.received_in.is_some() && self.handed_over.is_none() => StockPlace::AwaitingDelivery,
            Some(_) => StockPlace::OnHand,
        }
    }

    /// Adds the moves of a stock. `opening` are the moves with which the ledger opens it; they get their place and day
    /// here. Goods that were `sold_afloat` have left our books, so they are not lost with the shipment. `None` if
    /// nothing enters, as when the shipment was cancelled before it arrived.
    pub(crate) fn enter(
        &self,
        derivation: &Derivation<'_>,
        opening: &[StockMove],
        sold_afloat: i64,
    ) -> Result<Option<Entered>> {
        let Some(first) = opening.first() else { return Ok(None) };
        let Some((stock, unit)) = Stock::of_move(first).zip(first.unit) else {
            return Ok(None);
        };
        let sent = opening
            .iter()
            .map(|moved| moved.millionths)
            .fold(0, i64::saturating_add);
        let finding = self.receipts.finding(derivation.pending, &stock, sent, unit)?;
        let arrival = self.arrival(finding.as_ref());
        if arrival.is_none() && self.is_cancelled {
            return Ok(None);
        }
        let place = self.place_of(&stock, arrival);
        let sent_on = self.departed.unwrap_or(first.day);
        // Goods that were not under way overnight are booked straight to their place, without a move in transit.
        let direct_arrival = arrival.filter(|arrival| self.departed.is_none_or(|day| day >= arrival.day));
        let day = direct_arrival.map_or(sent_on, |arrival| arrival.day);
        for moved in opening {
            let mut moved = StockMove {
                place: if direct_arrival.is_some() {
                    place
                } else {
                    StockPlace::InTransit
                },
                day,
                ..moved.clone()
            };
            if let Some(arrival) = direct_arrival
                && stock.received_in.is_some()
            {
                // A member's packing is no event in our books, so the move is shown as our receiving.
                moved.kind = "received".into();
                moved.record = arrival.record;
                moved.signed = arrival.signed;
            } else if let Some(arrival) =
                direct_arrival.filter(|arrival| finding.is_none() && day_of(arrival.signed) > day)
            {
                // A count before the late report did not have these goods in its books.
                moved.signed = moved.signed.max(arrival.signed);
            }
            derivation.add_stock(moved);
        }
        if let Some(arrival) = arrival {
            let arrived = StockMove {
                record: arrival.record,
                product: None,
                supplier_product: None,
                place,
                counterpart: StockPlace::InTransit,
                kind: "received".into(),
                day: arrival.day,
                signed: arrival.signed,
                millionths: sent,
                ..first.clone()
            };
            if let Some(finding) = &finding {
                self.add_finding(derivation, &stock, finding, &arrived)?;
            }
            if direct_arrival.is_none() {
                derivation.add_stock(arrived);
            }
        } else {
            self.add_loss(derivation, first, day, sent - sold_afloat);
        }
        // The rules ignore receipts, so a computer that lacked ours may have taken more than it accepts.
        let is_reduced = finding.is_some_and(|finding| finding.missing > 0 || finding.rejected > 0);
        if is_reduced && matches!(place, StockPlace::OnHand) {
            derivation.or_mark_unreadable(overdrawn::derive(derivation, &stock, self.shipment, unit))?;
        }
        Ok(Some(Entered { day, place }))
    }

    /// Writes off goods in transit if the cargo is lost. The move is placed after the opening move that it undoes.
    fn add_loss(&self, derivation: &Derivation<'_>, opening: &StockMove, sent_on: NaiveDate, millionths: i64) {
        if let Some(day) = self.lost
            && millionths > 0
        {
            let day = day.max(sent_on);
            let signed = opening.signed.plus_millis(1);
            derivation.add_stock(StockMove {
                lot: opening.lot.clone(),
                received_in: opening.received_in.clone(),
                ..StockMove::new(
                    "lost",
                    StockPlace::InTransit,
                    StockPlace::Lost,
                    day,
                    signed,
                    -millionths,
                )
            });
        }
    }

    /// Adds the moves of what the goods receipt found missing or rejected.
    fn add_finding(
        &self,
        derivation: &Derivation<'_>,
        stock: &Stock,
        finding: &Finding,
        arrived: &StockMove,
    ) -> Result<()> {
        let new_move = |kind: &'static str, counterpart, millionths| StockMove {
            record: None,
            kind: kind.into(),
            counterpart,
            signed: arrived.signed.max(finding.entered),
            millionths,
            ..arrived.clone()
        };
        if finding.missing > 0 {
            derivation.add_stock(new_move("missing", StockPlace::Origin, -finding.missing));
        }
        if finding.rejected > 0 {
            derivation.add_stock(new_move("rejected", StockPlace::Blocked, -finding.rejected));
        }
        let departures = rejected::departures(derivation.pending, self.shipment, stock, finding.rejected);
        // A return or scrapping takes goods from those on hand, so rejected goods are unblocked for it first.
        for departure in derivation.or_mark_unreadable(departures)?.unwrap_or_default() {
            derivation.add_stock(StockMove {
                day: booking_day(&departure.at),
                signed: departure.signed,
                ..new_move("unblocked", StockPlace::Blocked, departure.millionths)
            });
        }
        Ok(())
    }
}
