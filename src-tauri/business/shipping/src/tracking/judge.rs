//! Compares a status event with what is signed, and builds its record.
//!
//! Each judgement returns a [`Verdict`] and changes nothing. The *journey* holds a shipment's signed records (*steps*)
//! and its private log, which keeps reports that have no record, such as those of single containers.

use super::unknown_ports;
use crate::journey::log::Report;
use crate::journey::route::Section;
use crate::journey::types::ShipmentStatus;
use crate::journey::{Journey, Step, times};
use base::error::{ErrorCode, Result};
use base::i18n;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{Party, Time};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::{
    Arrived, Corrected, CorrectionReason, Delivered, Departed, ExceptionCode, ExceptionRaised, ExceptionResolved,
    ShipmentPlanned,
};
use systems::shared::goods::{EventTime, Mode, Place};
use workspace::local::settings;
use workspace::open_ledger::Workspace;

/// What to do with an event.
pub(super) enum Verdict {
    Sign(Box<Payload>),
    /// Add it to the sealed status log.
    Log,
    Repeat,
    /// What it contradicts, and the record with which the source would win.
    Conflict(ErrorCode, Option<Box<ShipmentStatus>>, Option<Box<Payload>>),
}

/// What all events of a run share.
pub(crate) struct Setting {
    pub(super) us: Party,
    pub(crate) now: Time,
    /// The note of a record whose source gives no words.
    pub(super) note: String,
    /// See [`unknown_ports::remembered`].
    pub(super) discharge_places: BTreeMap<String, bool>,
}

impl Setting {
    pub(crate) fn of(workspace: &Workspace) -> Result<Self> {
        Ok(Self {
            us: workspace.party(),
            now: workspace.clock.now(),
            note: i18n::translate(settings::language(&workspace.local_store)?, "tracking.note", &[]),
            discharge_places: unknown_ports::remembered(workspace)?,
        })
    }
}

/// One event of one shipment.
pub(super) struct Case<'a> {
    pub(super) setting: &'a Setting,
    pub(super) journey: &'a Journey,
    pub(super) report: &'a Report,
    /// The source gives no time of day.
    pub(super) is_day: bool,
    pub(super) status: &'a ShipmentStatus,
}

fn sign(payload: Payload) -> Verdict {
    Verdict::Sign(Box::new(payload))
}

fn conflict(code: ErrorCode, signed: &ShipmentStatus, record: Option<Payload>) -> Verdict {
    Verdict::Conflict(code, Some(Box::new(signed.clone())), record.map(Box::new))
}

impl Case<'_> {
    fn is_at(&self, signed: &ShipmentStatus) -> bool {
        match (&signed.place, &self.status.place) {
            (Some(a), Some(b)) => is_same_place(a, b),
            (a, b) => a.is_none() && b.is_none(),
        }
    }

    fn is_then(&self, signed: &ShipmentStatus) -> bool {
        times::agree(&signed.at, &self.status.at, self.is_day)
    }

    fn repeats(&self, signed: &ShipmentStatus) -> bool {
        signed.kind == self.status.kind && self.is_at(signed) && self.is_then(signed)
    }

    fn note(&self) -> String {
        self.status.text.as_ref().unwrap_or(&self.setting.note).clone()
    }

    /// Corrects a movement to another time or place; with neither, undoes it.
    pub(super) fn correction(&self, step: &Step, at: Option<EventTime>, place: Option<Place>) -> Payload {
        let reason = if at.is_some() || place.is_some() {
            CorrectionReason::IncorrectEntry
        } else {
            CorrectionReason::DidNotOccur
        };
        Payload::ShipmentCorrected(Corrected {
            shipment: self.journey.subject.clone(),
            record: step.record,
            reason,
            place,
            at,
            note: self.setting.note.clone(),
            cites: None,
        })
    }

    /// The source retracts an event. Undoing its signed movement or open hold needs a person's consent.
    pub(super) fn withdrawal(&self) -> Verdict {
        let mut open_holds = self.journey.open_holds();
        if let Some(step) = self.journey.movements.iter().find(|step| self.repeats(&step.status)) {
            conflict(
                ErrorCode::StatusWithdrawn,
                &step.status,
                Some(self.correction(step, None, None)),
            )
        } else if let Some(hold) =
            open_holds.find(|hold| self.is_then(&hold.status) && self.status.kind == StatusKind::Held)
        {
            conflict(ErrorCode::StatusWithdrawn, &hold.status, Some(self.resolution(hold)))
        } else {
            Verdict::Repeat
        }
    }

    /// Judges a departure, arrival or delivery. It conflicts with the same movement at another time or place, with a
    /// movement that was undone, and with a movement whose time contradicts the order of the route.
    pub(super) fn movement(&self) -> Verdict {
        let journey = self.journey;
        let status = self.status;
        let Some(place) = &status.place else {
            return Verdict::Log;
        };
        let alike = || journey.movements.iter().filter(|step| step.status.kind == status.kind);
        let is_delivery = status.kind == StatusKind::Delivered;
        if alike().any(|step| self.is_then(&step.status) && (is_delivery || self.is_at(&step.status))) {
            return Verdict::Repeat;
        }
        if let Some(step) = alike().find(|step| is_delivery || self.is_at(&step.status)) {
            let correction = self.correction(step, Some(status.at.clone()), None);
            return conflict(ErrorCode::StatusOtherTime, &step.status, Some(correction));
        }
        // The same kind at the very same time is one event with another place. A shared day proves no such thing.
        let is_exact = !self.is_day;
        if let Some(step) = alike().find(|step| is_exact && step.status.at.time == status.at.time) {
            let correction = self.correction(step, None, Some(place.clone()));
            return conflict(ErrorCode::StatusOtherPlace, &step.status, Some(correction));
        }
        let mode = self.report.mode.unwrap_or_else(|| journey.mode_at(status));
        // Where the event lies on the route, relative to a step. A delivery's order is checked by the caller.
        let order = |step: &Step| journey.order(status, mode, step).filter(|_| !is_delivery);
        let mut at = status.at.clone();
        // Dates without a time of day produce equal times, and the rules would then order the events as they were
        // signed.
        if journey
            .movements
            .iter()
            .any(|step| step.status.at.time == at.time && order(step) == Some(Ordering::Less))
        {
            at.time = at.time.plus_millis(-1);
        }
        let record = self.movement_record(place.clone(), at, mode);
        if let Some(step) = journey.undone.iter().find(|step| self.repeats(&step.status)) {
            return conflict(ErrorCode::StatusUndone, &step.status, Some(record));
        }
        let contradicts = |step: &&Step| {
            let by_time = status.at.time.cmp(&step.status.at.time);
            !self.is_then(&step.status) && order(step) == Some(by_time.reverse())
        };
        match journey.movements.iter().find(contradicts) {
            Some(step) => {
                // No source can overrule these two: nothing moves before the packing or after the delivery.
                let is_fixed = matches!(step.status.kind, StatusKind::Packed | StatusKind::Delivered);
                conflict(ErrorCode::StatusOrder, &step.status, (!is_fixed).then_some(record))
            }
            None => sign(record),
        }
    }

    /// The record is marked as `reported`, so the rules accept it although the movement before it may be missing.
    pub(super) fn movement_record(&self, place: Place, at: EventTime, mode: Mode) -> Payload {
        let shipment = self.journey.subject.clone();
        let reported = Some(true);
        match self.status.kind {
            StatusKind::Departed => Payload::Departed(Departed {
                shipment,
                place,
                at,
                mode,
                conveyance: self.report.conveyance.clone(),
                seals: Vec::new(),
                reported,
            }),
            StatusKind::Arrived => Payload::Arrived(Arrived {
                shipment,
                place,
                at,
                mode,
                reported,
            }),
            _ => Payload::Delivered(Delivered {
                shipment,
                place,
                at,
                packages: self.journey.packages,
            }),
        }
    }

    /// Judges an ETA. `age` is `Less` if its source is older than that of the current ETA, and `Greater` if it is newer
    /// than all that is known. An old source must not bring back an outdated ETA.
    pub(super) fn eta(&self, age: Ordering) -> Verdict {
        let journey = self.journey;
        let status = self.status;
        // A shipment that has reached its end needs no ETA.
        if journey.end().is_some() {
            return Verdict::Repeat;
        }
        let Some(place) = &status.place else {
            return Verdict::Log;
        };
        let as_status = |eta: &Option<Time>| {
            let at = times::at_place((*eta)?, place);
            Some(ShipmentStatus {
                at,
                text: None,
                ..status.clone()
            })
        };
        let current = journey.etas.last().and_then(as_status);
        if current.as_ref().is_some_and(|current| self.is_then(current)) {
            return Verdict::Repeat;
        }
        let record = journey.amendment(ShipmentPlanned {
            eta: Some(status.at.time),
            ..journey.plan.clone()
        });
        let was_known = journey.etas.iter().filter_map(as_status).any(|old| self.is_then(&old));
        match (current, age, was_known) {
            // An older source repeats a former ETA.
            (Some(_), Ordering::Less, true) => Verdict::Repeat,
            // An older source with an unknown ETA, or a return to a former one by a source that is no newer.
            (Some(current), Ordering::Less, _) | (Some(current), Ordering::Equal, true) => {
                conflict(ErrorCode::StatusOldEta, &current, Some(record))
            }
            _ => sign(record),
        }
    }

    /// Judges a hold. It raises an exception, unless one is open already or a later event has ended the hold.
    pub(super) fn hold(&self) -> Verdict {
        let journey = self.journey;
        let at = self.status.at.time;
        // A signed hold that also has an entry in the log was reported for a single container.
        let is_others = |hold: &Step| journey.logged().any(|known| hold.is_told_by(known));
        if journey
            .holds
            .iter()
            .map(|hold| &hold.step)
            .any(|hold| !is_others(hold) && self.is_then(&hold.status) && self.status.has_authority_of(&hold.status))
        {
            return Verdict::Repeat;
        }
        if let Some(open) = journey.open_holds().next() {
            let is_lifted = |known: &Report| {
                known.kind() == StatusKind::Released && (open.status.at.time..at).contains(&known.time())
            };
            // It is a hold of its own if another authority imposed it, or a release lies between the two. It is then
            // only logged, since one open exception already shows the shipment as held.
            let is_further = !self.status.has_authority_of(&open.status) || journey.logged().any(is_lifted);
            return if is_others(open) || is_further {
                Verdict::Log
            } else {
                Verdict::Repeat
            };
        }
        // Customs may hold goods that are still at sea, and the vessel leaves their port without them.
        let has_left = |known: &Report| {
            journey.is_overland() || (self.is_at(&known.status) && journey.section_of(known) < Some(Section::Discharge))
        };
        let ends_it = |known: &Report| match known.kind() {
            _ if known.time() <= at => false,
            StatusKind::Departed => has_left(known),
            StatusKind::Released => known.status.releases(self.status.text.as_ref()),
            kind => kind == StatusKind::Delivered,
        };
        let container = self.report.container.as_ref().or(journey.plan.container.as_ref());
        let is_over = journey
            .reports()
            .iter()
            .any(|known| known.concerns(container) && ends_it(known));
        let place = self.status.place.as_ref().or_else(|| journey.last_place());
        let Some(place) = place.filter(|_| !is_over) else {
            return Verdict::Log;
        };
        sign(Payload::ExceptionRaised(ExceptionRaised {
            shipment: journey.subject.clone(),
            code: ExceptionCode::Held,
            packages: Vec::new(),
            place: place.clone(),
            at: self.status.at.clone(),
            note: self.note(),
            expected: None,
        }))
    }

    /// A release resolves the open hold that began before it.
    pub(super) fn release(&self) -> Verdict {
        let ends = |hold: &Step| hold.status.at.time <= self.status.at.time || self.is_then(&hold.status);
        match self.journey.open_holds().find(|hold| ends(hold)) {
            Some(hold) => sign(self.resolution(hold)),
            None => Verdict::Log,
        }
    }

    pub(super) fn resolution(&self, hold: &Step) -> Payload {
        Payload::ExceptionResolved(ExceptionResolved {
            shipment: self.journey.subject.clone(),
            exception: hold.record,
            note: self.note(),
        })
    }
}
