//! Who loses by a record that overwrites an earlier statement without voiding it.

use super::{is_relied_on, penalty_loser};
use crate::contracts::observations::TrackedShipment;
use crate::contracts::state::ContractState;
use crate::logistics::state::{ShipmentState, Stage};
use crate::marketplace::state::OrderState;
use crate::shared::context::{BlockContext, Violation};
use crate::shared::goods::PartyRef;
use crate::shared::state_parts::is_party;
use crate::supply_chain::records::CorrectionReason;
use crate::supply_chain::state::GoodsStatus;
use crate::{Payload, State, preview};
use ledger::{Hash, Party, Record, Subject};

/// Whether a record of this sort can overwrite a statement on which another firm relies.
#[must_use]
pub fn may_restate(payload: &Payload) -> bool {
    match payload {
        Payload::ShipmentCorrected(_) => true,
        Payload::GoodsCorrected(corrected) => corrected.reason == CorrectionReason::DidNotOccur,
        Payload::GoodsReceived(receipt) => receipt.instead.is_some(),
        Payload::Inspected(inspection) => inspection.contract.is_some(),
        _ => payload.is_reported(),
    }
}

/// A right that a restatement takes from another firm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    /// The firm that loses.
    pub party: Party,
    /// The record to void instead, if the states name it.
    pub restated: Option<Hash>,
}

impl Loss {
    /// The refusal of the restatement.
    #[must_use]
    pub fn refusal(&self) -> Violation {
        let refusal = Violation::new("shared.void-consent", "").with("party", self.party);
        match self.restated {
            Some(record) => refusal.with("restated", record),
            None => refusal,
        }
    }
}

/// A record for which [`may_restate`] holds, with what it meets.
#[derive(Clone, Copy, Debug)]
pub struct Restatement<'a> {
    pub author: &'a Party,
    /// Its body.
    pub payload: &'a Payload,
    /// The subjects that it writes, with their states before it. A loss in one that is left out is not found.
    pub states: &'a [(&'a Subject, &'a State)],
    /// The records to which it refers.
    pub referred: &'a [Record],
    /// Its block.
    pub at: BlockContext<'a>,
}

impl Restatement<'_> {
    /// The first loss of another firm with a key.
    #[must_use]
    pub fn loss(&self) -> Option<Loss> {
        let losers = self.states.iter();
        let mut losers = losers.filter_map(|(subject, state)| self.loser_in(subject, state));
        let party = losers.find(|party| party != self.author)?;
        Some(Loss {
            party,
            restated: self.restated(),
        })
    }

    fn loser_in(&self, subject: &Subject, state: &State) -> Option<Party> {
        let next = || preview(Some(state), subject, self.author, self.payload, &self.at);
        match state {
            State::Contract(before) => match next() {
                State::Contract(after) if overwrites_report(before, &after) => {
                    penalty_loser(self.author, before, &after, self.at.time)
                }
                _ => None,
            },
            State::Order(before) if is_relied_on(state, self.at.alliance.rules) => {
                let other = key_of(state.order()?.counterparty(self.author)?)?;
                let State::Order(after) = next() else { return None };
                self.shifts_punctuality(before, &after).then_some(other)
            }
            State::Lot(lot) if self.withdrawn() == Some(lot.founded) && lot.confirmed_by.is_some() => lot.confirmed_by,
            State::Lot(lot) => self.confirmer(&lot.standing),
            State::Serial(item) => self.confirmer(&item.standing),
            _ => None,
        }
    }

    /// Whether the seller takes back a late arrival, or the buyer a timely one.
    fn shifts_punctuality(&self, before: &OrderState, after: &OrderState) -> bool {
        let is_seller = is_party(&before.seller, self.author);
        let counts_against_author = |arrival: ledger::Time| (arrival > before.delivery.by) == is_seller;
        let mut shipments = before.shipments.iter().zip(&after.shipments);
        let takes_back = shipments.any(|(old, new)| {
            old.arrived.is_some_and(counts_against_author) && !new.arrived.is_some_and(counts_against_author)
        });
        takes_back || (!is_seller && self.makes_delivery_late(before))
    }

    /// The order keeps only the first report of an arrival, but the seller's score also rests on the buyer's delivery.
    fn makes_delivery_late(&self, order: &OrderState) -> bool {
        let Payload::ShipmentCorrected(corrected) = self.payload else {
            return false;
        };
        let deadline = order.delivery.by;
        let delivered = self.shipment().filter(|shipment| shipment.stage == Stage::Delivered);
        let delivery = delivered.and_then(|shipment| shipment.events.last());
        delivery.is_some_and(|delivery| delivery.record == corrected.record && delivery.time <= deadline)
            && corrected.at.as_ref().is_some_and(|at| at.time > deadline)
            && order.shipment_index(&corrected.shipment).is_some()
    }

    /// The record about goods that is said not to have occurred.
    const fn withdrawn(&self) -> Option<Hash> {
        match self.payload {
            Payload::GoodsCorrected(corrected) => Some(corrected.record),
            _ => None,
        }
    }

    /// The inspector that has confirmed the withdrawn record.
    fn confirmer(&self, status: &GoodsStatus) -> Option<Party> {
        let id = self.withdrawn()?;
        let original = self.referred.iter().find(|record| record.id() == id)?;
        let Ok(Payload::Inspected(inspection)) = Payload::parse(original.kind(), original.body_json()) else {
            return None;
        };
        let is_confirmed = status.awaiting.iter().all(|open| open.record != id);
        key_of(inspection.inspector.as_ref()?).filter(|_| is_confirmed)
    }

    fn shipment(&self) -> Option<&ShipmentState> {
        self.states.iter().find_map(|(_, state)| {
            let State::Shipment(shipment) = state else { return None };
            let shipment: &ShipmentState = shipment;
            Some(shipment)
        })
    }

    fn restated(&self) -> Option<Hash> {
        match self.payload {
            Payload::ShipmentCorrected(corrected) => Some(corrected.record),
            Payload::Departed(_) | Payload::Arrived(_) => {
                let mut movements = self.shipment()?.events.iter().map(|event| event.record);
                movements.find(|record| {
                    let mut states = self.states.iter();
                    states.any(|(_, state)| matches!(state, State::Order(order) if order.is_late_by(*record)))
                })
            }
            _ => self.withdrawn(),
        }
    }
}

const fn key_of(firm: &PartyRef) -> Option<Party> {
    match firm {
        PartyRef::Party(party) => Some(*party),
        PartyRef::Partner(_) => None,
    }
}

/// Whether an arrival, a delivery, the date of a receipt or a failed inspection is changed or gone.
///
/// Any other recount is the buyer's notice of a shortage or defect (Vienna Convention, Article 39). The seller can
/// dispute the claim, but must not be able to veto the notice. The receipt of a contract in parts has no void.
fn overwrites_report(before: &ContractState, after: &ContractState) -> bool {
    let is_overwritten = |(old, new): (&TrackedShipment, &TrackedShipment)| {
        let changes_arrival = old.here && (!new.here || old.moved != new.moved);
        let changes_delivery = old.had.is_some() && old.had != new.had;
        let changes_confirmation = old.confirmed.is_some() && old.confirmed != new.confirmed;
        if old.found > 0 && new.found == 0 {
            return before.goods.parts.is_none();
        }
        changes_arrival || changes_delivery || changes_confirmation
    };
    before.shipments.iter().zip(&after.shipments).any(is_overwritten)
        || before.failed.iter().any(|failed| !after.failed.contains(failed))
}
