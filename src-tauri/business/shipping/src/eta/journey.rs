//! Reduces a shipment to the places and times by which trips are compared.

use super::types::ArrivalEstimate;
use crate::tracking::positions::Position;
use base::error::Result;
use formats::gazetteer;
use formats::spelling::spelling_key;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::view::MovementView;
use systems::shared::goods::{Mode, Place};
use systems::view::{ShipmentView, Stage};
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::views;

/// Origin, destination and main mode. Places are given by [`place_key`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Lane {
    pub(super) origin: String,
    pub(super) destination: String,
    /// The destination's country.
    pub(super) country: Option<String>,
    pub(super) mode: Mode,
}

/// A departure or an arrival.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Milestone {
    pub(super) place: String,
    pub(super) is_departure: bool,
    pub(super) time: Time,
}

/// The plan and the movements of one shipment.
#[derive(Clone, Debug)]
pub(crate) struct Journey {
    pub(super) lane: Lane,
    /// Oldest first.
    pub(super) milestones: Vec<Milestone>,
    /// Where it last moved, and when the plan has it leave there.
    pub(super) position: Option<(Place, Option<Time>)>,
    /// When it reached its destination or was delivered.
    pub(crate) arrived: Option<Time>,
    /// The agreed delivery date.
    pub(crate) due: Option<Time>,
    pub(super) first_eta: Option<Time>,
    /// The last ETA that was stated before the arrival, or else the first.
    pub(crate) latest_eta: Option<Time>,
}

/// A planned arrival. Like is compared with like: an agreed date has slack, and a revised ETA is closer than the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum PlanKind {
    Due,
    FirstEta,
    RevisedEta,
}

/// All that an estimate takes from a shipment. Those that travel together share it.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Situation {
    pub(super) lane: Lane,
    pub(super) latest: Option<Milestone>,
    pub(super) plan: Option<(PlanKind, Time)>,
}

/// A text that is equal for all spellings and codes of a place.
pub(super) fn place_key(place: &Place) -> String {
    let code = gazetteer::main_code(place).or(place.locode.as_deref());
    code.map_or_else(|| spelling_key(&place.name), str::to_owned)
}

/// A shipment with its records, unconfirmed ones included.
pub(super) fn load(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<(ShipmentView, Vec<DecodedRecord>)>> {
    let Some(found) = pending.find_with_outbox(subject)? else {
        return Ok(None);
    };
    Ok(
        match views::build_view(pending, subject, &found.entry, &found.records)? {
            Some(View::Shipment(view)) => Some((view, found.records)),
            _ => None,
        },
    )
}

/// The ETA that a record states, and when it was stated.
fn stated_eta(record: &DecodedRecord) -> Option<(Time, Time)> {
    let eta = match &record.payload {
        Payload::ExceptionRaised(exception) => exception.expected,
        other => plan_of(other).and_then(|plan| plan.eta.or_else(|| plan.legs.last()?.arrives)),
    };
    Some((eta?, record.stored.record.claimed()))
}

impl Journey {
    /// The journey as if it had arrived where it was last reported. Only for the present stay: trips are compared by
    /// their movements.
    pub(crate) fn at_position(&self, position: Option<Position>) -> Self {
        let mut journey = self.clone();
        if let Some(Position { place, since }) = position {
            journey.milestones.push(Milestone {
                place: place_key(&place),
                is_departure: false,
                time: since,
            });
            journey.position = Some((place, None));
        }
        journey
    }

    /// None for a cancelled shipment.
    pub(super) fn new(view: &ShipmentView, records: &[DecodedRecord]) -> Option<Self> {
        let first = view.legs.first()?;
        let last = view.legs.last()?;
        let mut modes = [Mode::Vessel, Mode::Air, Mode::Rail].into_iter();
        let main_mode = modes.find(|mode| view.legs.iter().any(|leg| leg.mode == *mode));
        let lane = Lane {
            origin: place_key(&first.from),
            destination: place_key(&last.to),
            country: gazetteer::country_of(&last.to).map(str::to_owned),
            mode: main_mode.unwrap_or(first.mode),
        };
        let moves: Vec<&MovementView> = view.movements.iter().filter(|one| one.event != "packed").collect();
        let ends = |one: &MovementView| {
            one.event == "delivered" || (one.event == "arrived" && place_key(&one.place) == lane.destination)
        };
        let arrived = moves.iter().find(|one| ends(one)).map(|one| one.at.time);
        let position = moves.last().map(|one| {
            let here = place_key(&one.place);
            let leaving = view.legs.iter().find(|leg| place_key(&leg.from) == here);
            (one.place.clone(), leaving.and_then(|leg| leg.departs))
        });
        let milestones = moves.iter().map(|one| Milestone {
            place: place_key(&one.place),
            is_departure: one.event == "departed",
            time: one.at.time,
        });
        let etas: Vec<(Time, Time)> = records.iter().filter_map(stated_eta).collect();
        // An ETA that was set to the actual arrival afterwards would make the lane look punctual.
        let latest = etas.iter().rfind(|(_, at)| arrived.is_none_or(|arrived| *at < arrived));
        (view.stage != Stage::Cancelled).then(|| Self {
            lane,
            milestones: milestones.collect(),
            position,
            arrived,
            due: view.due.as_deref().and_then(|due| due.parse().ok()),
            first_eta: etas.first().map(|(eta, _)| *eta),
            latest_eta: latest.or(etas.first()).map(|(eta, _)| *eta),
        })
    }

    /// When it departed from or arrived at a place.
    pub(super) fn time_at(&self, place: &str, is_departure: bool) -> Option<Time> {
        let mut milestones = self.milestones.iter();
        let found = milestones.find(|one| one.is_departure == is_departure && one.place == place);
        found.map(|one| one.time)
    }

    pub(super) const fn planned(&self, kind: PlanKind) -> Option<Time> {
        match kind {
            PlanKind::Due => self.due,
            PlanKind::FirstEta => self.first_eta,
            PlanKind::RevisedEta => self.latest_eta,
        }
    }

    pub(super) fn situation(&self) -> Situation {
        let kind = match self.latest_eta {
            None => PlanKind::Due,
            latest if latest == self.first_eta => PlanKind::FirstEta,
            Some(_) => PlanKind::RevisedEta,
        };
        Situation {
            lane: self.lane.clone(),
            latest: self.milestones.last().cloned(),
            plan: self.planned(kind).map(|time| (kind, time)),
        }
    }
}

impl Situation {
    /// The arrival by which deadlines are judged: the ETA or the estimate, whichever is later, and not in the past.
    pub(super) fn cautious_arrival(&self, estimate: Option<&ArrivalEstimate>, now: Time) -> Time {
        let eta = self.plan.filter(|(kind, _)| *kind != PlanKind::Due).map(|(_, eta)| eta);
        let likely = estimate.map(|estimate| estimate.likely);
        eta.into_iter().chain(likely).fold(now, Ord::max)
    }
}
