//! Reads the records of a shipment that are still in force while a correction is being planned. A shipment's state
//! keeps only current values, so this also finds the earlier ones that a void must restore.

use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Hash, Record, Subject, Time};
use std::collections::BTreeSet;
use systems::logistics::plan::plan_of;
use systems::logistics::records::Restored;
use systems::logistics::state::ShipmentState;
use systems::logistics::summary::shipment_of;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{PartyRef, Place};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::{Plan, Step};

pub(super) struct History {
    pub(super) subject: Subject,
    pub(super) state: ShipmentState,
    /// In the order of signing, with corrected places and times.
    pub(super) records: Vec<(Record, Payload)>,
}

/// The shipment that a step plans, packs or reports on.
pub(super) fn shipment_in(step: &Step) -> Option<Subject> {
    shipment_of(&step.payload, step.record.party())
}

/// The shipments of which a correction takes records back.
pub(super) fn corrected_shipments(correction: &Plan) -> BTreeSet<Subject> {
    correction.voided.iter().filter_map(shipment_in).collect()
}

/// The time of a movement or a change of custody.
pub(super) const fn journey_time(payload: &Payload) -> Option<Time> {
    match payload {
        Payload::Departed(record) => Some(record.at.time),
        Payload::Arrived(record) => Some(record.at.time),
        Payload::Delivered(record) => Some(record.at.time),
        Payload::CustodyStated(record) => Some(record.at.time),
        Payload::HandoverOffered(record) => Some(record.at.time),
        Payload::HandoverAccepted(record) => Some(record.at.time),
        _ => None,
    }
}

/// The place of a departure or arrival.
pub(super) const fn stop_of(payload: &Payload) -> Option<&Place> {
    match payload {
        Payload::Departed(record) => Some(&record.place),
        Payload::Arrived(record) => Some(&record.place),
        _ => None,
    }
}

pub(super) fn state_of(workspace: &Workspace, shipment: &Subject) -> Result<ShipmentState> {
    match workspace.pending().state(shipment)?.as_deref() {
        Some(State::Shipment(state)) => Ok(ShipmentState::clone(state)),
        _ => Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment)),
    }
}

impl History {
    pub(super) fn load(workspace: &Workspace, subject: &Subject) -> Result<Self> {
        let all = workspace.pending().history(subject)?;
        let corrections = Corrections::among(all.iter().map(|decoded| &decoded.payload));
        let records = all.iter().filter_map(|decoded| {
            let record = &decoded.stored.record;
            let payload = corrections.apply(&record.id(), &decoded.payload)?;
            // Packings of other shipments take from this one.
            let is_about = shipment_of(&payload, record.party()).is_none_or(|about| about == *subject);
            is_about.then(|| (record.clone(), payload.into_owned()))
        });
        Ok(Self {
            subject: subject.clone(),
            state: state_of(workspace, subject)?,
            records: records.collect(),
        })
    }

    pub(super) fn find(&self, id: &Hash) -> Option<&(Record, Payload)> {
        self.records.iter().find(|(record, _)| record.id() == *id)
    }

    /// The ids of some of the records, newest first.
    pub(super) fn newest(&self, is_wanted: impl Fn(&Record, &Payload) -> bool) -> Vec<Hash> {
        let wanted = self
            .records
            .iter()
            .filter(|(record, payload)| is_wanted(record, payload));
        wanted.rev().map(|(record, _)| record.id()).collect()
    }

    /// The movements and changes of custody in the order of their times.
    pub(super) fn journey(&self) -> Vec<(Hash, &Payload)> {
        let mut events = Vec::from_iter(self.records.iter().map(|(record, payload)| (record.id(), payload)));
        events.retain(|(_, payload)| journey_time(payload).is_some());
        events.order_by_key(|(_, payload)| journey_time(payload));
        events
    }

    /// The part of the journey after a record, newest first.
    pub(super) fn after(&self, id: &Hash) -> Vec<(Hash, &Payload)> {
        let mut later = Vec::from_iter(self.journey().into_iter().skip_while(|(other, _)| other != id).skip(1));
        later.reverse();
        later
    }

    /// Who had custody before a record: the planner, until a handover or a statement of custody passes it on.
    fn holder_before(&self, id: &Hash) -> Option<PartyRef> {
        let earlier = self.records.iter().take_while(|(record, _)| record.id() != *id);
        earlier.fold(None, |holder, (record, payload)| match payload {
            Payload::ShipmentPlanned(_) | Payload::HandoverAccepted(_) => Some(PartyRef::Party(*record.party())),
            Payload::CustodyStated(stated) => Some(stated.to.clone()),
            _ => holder,
        })
    }

    fn eta_before(&self, id: &Hash) -> Option<Time> {
        let earlier = self.records.iter().take_while(|(record, _)| record.id() != *id);
        earlier.fold(None, |eta, (_, payload)| match payload {
            Payload::ExceptionRaised(raised) => raised.expected.or(eta),
            other => plan_of(other).map_or(eta, |plan| plan.eta),
        })
    }

    /// The earlier values that the void of `original` must carry, so that the shipment's state can return to them.
    pub(super) fn restored(&self, original: &Step) -> Option<Restored> {
        let id = original.record.id();
        let mut restored = Restored::default();
        match &original.payload {
            Payload::Departed(_) | Payload::Arrived(_) => {
                let others = self.journey().into_iter().filter(|(other, _)| *other != id);
                restored.place = others.rev().find_map(|(_, payload)| stop_of(payload)).cloned();
            }
            Payload::Delivered(_) => {
                restored.party = self.holder_before(&id);
                restored.consignee = Some(self.state.consignee.clone());
            }
            Payload::HandoverAccepted(accepted) => {
                restored.party = self.holder_before(&id);
                if let Some((_, Payload::HandoverOffered(offer))) = self.find(&accepted.offer) {
                    restored.time = Some(offer.at.time);
                    restored.packages = Some(offer.packages);
                }
            }
            // Only an exception that has moved the ETA needs the earlier one back.
            Payload::ExceptionRaised(raised) => restored.time = raised.expected.and(self.eta_before(&id)),
            Payload::ExceptionResolved(resolved) => {
                restored.party = self
                    .find(&resolved.exception)
                    .map(|(raised, _)| PartyRef::Party(*raised.party()));
            }
            _ => {}
        }
        (restored != Restored::default()).then_some(restored)
    }
}
