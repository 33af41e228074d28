//! Folds a shipment's records into what its row shows of the journey. The fold is stored, so each record is read once.

use crate::calendar::{day_of, day_of_event};
use ledger::{Hash, Record, Time};
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{CorrectionReason, Leg, ShipmentPlanned};
use systems::logistics::state::{ShipmentState, Stage};
use systems::shared::goods::{EventTime, LocalText, Mode, PartyRef};
use systems::view::RowTransport;

/// What the state of a shipment does not keep of its records.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Journey {
    /// How many of the shipment's records are folded.
    pub records: u64,
    /// The keys under which its row is indexed.
    pub keys: Vec<String>,
    /// Whether a void is among them, which no fold can subtract.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_voids: bool,
    /// When it was entered.
    entered: Option<Time>,
    /// The conveyance in the current plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    assigned: Option<String>,
    /// The time of the latest departure when the plan began to name that conveyance.
    #[serde(skip_serializing_if = "Option::is_none")]
    assigned_after: Option<Time>,
    /// In the order of their times.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    departures: Vec<Departure>,
    /// The plan with which it was created again after a void.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replanned: Option<Hash>,
    /// The latest change of custody.
    #[serde(skip_serializing_if = "Option::is_none")]
    taken_over: Option<Time>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Departure {
    record: Hash,
    at: EventTime,
    mode: Mode,
    conveyance: Option<String>,
}

/// A number as it is compared: in capitals and without spaces.
pub fn normal(number: &str) -> String {
    number.split_whitespace().collect::<String>().to_uppercase()
}

fn key_of(who: &PartyRef) -> Option<String> {
    match who {
        PartyRef::Party(party) => Some(party.to_string()),
        PartyRef::Partner(_) => None,
    }
}

impl Journey {
    /// An empty fold that takes the place of this one.
    pub fn restarted(&self) -> Self {
        Self {
            records: self.records,
            keys: self.keys.clone(),
            has_voids: self.has_voids,
            ..Self::default()
        }
    }

    /// Adds the shipment's next record.
    pub fn add(&mut self, record: &Record, payload: &Payload) {
        self.entered.get_or_insert(record.claimed());
        if let Some(plan) = plan_of(payload).filter(|plan| plan.conveyance != self.assigned) {
            self.assigned.clone_from(&plan.conveyance);
            self.assigned_after = self.last_departure();
        }
        match payload {
            Payload::Departed(departed) => self.departures.push(Departure {
                record: record.id(),
                at: departed.at.clone(),
                mode: departed.mode,
                conveyance: departed.conveyance.clone(),
            }),
            Payload::ShipmentCorrected(corrected) if corrected.reason == CorrectionReason::DidNotOccur => {
                self.departures.retain(|one| one.record != corrected.record);
            }
            Payload::ShipmentCorrected(corrected) => {
                let wrong = self.departures.iter_mut().find(|one| one.record == corrected.record);
                if let Some((wrong, at)) = wrong.zip(corrected.at.clone()) {
                    wrong.at = at;
                }
            }
            Payload::ShipmentPlanned(_) if self.has_voids => self.replanned = Some(record.id()),
            Payload::LogisticsVoided(_) => self.has_voids = true,
            Payload::HandoverAccepted(accepted) => self.taken_over = Some(accepted.at.time),
            Payload::CustodyStated(stated) => self.taken_over = Some(stated.at.time),
            _ => {}
        }
        self.departures.sort_by_key(|one| one.at.time);
    }

    fn last_departure(&self) -> Option<Time> {
        self.departures.last().map(|one| one.at.time)
    }

    /// That of the latest departure that names one, unless the plan has named another since.
    fn conveyance(&self) -> Option<&String> {
        let since = self.departures.iter().rev();
        let mut since = since.take_while(|one| Some(one.at.time) > self.assigned_after);
        since.find_map(|one| one.conveyance.as_ref()).or(self.assigned.as_ref())
    }

    /// The day on which the shipment first left with this conveyance, or is planned to.
    fn run(&self, conveyance: &str, main: &Leg) -> Option<String> {
        let is_other = |one: &Departure| {
            one.conveyance
                .as_ref()
                .is_some_and(|name| normal(name) != normal(conveyance))
        };
        let since = self.departures.rsplit(is_other).next().unwrap_or_default();
        let first = since
            .iter()
            .find(|one| one.conveyance.is_some() || one.mode == main.mode);
        let planned = main.departs.filter(|_| since.len() == self.departures.len());
        let day = first.map(|one| day_of_event(&one.at)).or(planned.map(day_of));
        day.map(|day| day.to_string())
    }

    /// The row's member `transport`; `names` are those of consignor and consignee.
    pub fn transport(
        &self,
        state: &ShipmentState,
        plan: &ShipmentPlanned,
        [consignor, consignee]: [LocalText; 2],
        held: bool,
    ) -> Option<RowTransport> {
        let first = plan.legs.first()?;
        let last = plan.legs.last()?;
        // A lorry usually only brings the goods to the train or vessel.
        let main = plan.legs.iter().find(|leg| leg.mode != Mode::Truck).unwrap_or(first);
        let at_destination = state.stage == Stage::AtPlace && state.is_at_destination();
        let is_standing = matches!(state.stage, Stage::Packed | Stage::AtPlace);
        let is_kept = at_destination || is_standing && self.taken_over > self.last_departure();
        let departed = self.departures.first().map(|one| day_of_event(&one.at));
        let planned = first.departs.map(day_of);
        Some(RowTransport {
            consignor,
            consignee,
            origin: first.from.clone(),
            destination: last.to.clone(),
            mode: main.mode,
            carrier: plan.carrier.clone(),
            conveyance: self.conveyance().cloned(),
            run: self.conveyance().and_then(|name| self.run(name, main)),
            more_containers: plan.more_containers.clone(),
            orders: plan.orders.clone(),
            date: departed.or(planned).or(self.entered.map(day_of))?.to_string(),
            planned: planned.map(|day| day.to_string()),
            departed: departed.map(|day| day.to_string()),
            held,
            at_destination,
            keeper: key_of(&state.holder).filter(|_| is_kept),
            recipient: state.offer.as_ref().and_then(|offer| key_of(&offer.to)),
            working: None,
        })
    }
}
