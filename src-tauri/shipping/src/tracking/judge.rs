//! Compares a status event with what is signed, and builds its record.

use super::journey::{Journey, Step};
use super::times;
use super::types::{ShipmentStatus, StatusEvent};
use base::error::ErrorCode;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{Party, Time};
use std::cmp::Ordering;
use systems::Payload;
use systems::logistics::records::{
    Arrived, Corrected, CorrectionReason, Delivered, Departed, ExceptionCode, ExceptionRaised, ExceptionResolved,
};
use systems::shared::amendment::Amendment;
use systems::shared::goods::{EventTime, Mode, Place};

/// Statuses kept for a shipment, the newest.
pub(super) const MAX_LOGGED: usize = 200;
/// How far a source's clock may be ahead: an hour.
const CLOCK_SLACK_MILLIS: i64 = 3_600_000;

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
pub(super) struct Setting {
    pub(super) us: Party,
    pub(super) now: Time,
    /// The rules know reported movements and sealed details.
    pub(super) has_set_2: bool,
    /// The note of a record whose source gives no words.
    pub(super) note: String,
}

/// One event of one shipment.
pub(super) struct Case<'a> {
    pub(super) setting: &'a Setting,
    pub(super) journey: &'a Journey,
    pub(super) log: &'a [ShipmentStatus],
    pub(super) event: &'a StatusEvent,
    pub(super) status: &'a ShipmentStatus,
}

fn sign(payload: Payload) -> Verdict {
    Verdict::Sign(Box::new(payload))
}

fn conflict(code: ErrorCode, signed: &ShipmentStatus, record: Option<Payload>) -> Verdict {
    Verdict::Conflict(code, Some(Box::new(signed.clone())), record.map(Box::new))
}

impl Case<'_> {
    pub(super) fn judge(&self) -> Verdict {
        let status = self.status;
        match (status.kind, &status.place) {
            _ if self.event.withdrawn => self.withdrawal(),
            (StatusKind::Eta, _) => self.eta(),
            _ if status.at.time > self.setting.now.plus_millis(CLOCK_SLACK_MILLIS) => {
                Verdict::Conflict(ErrorCode::StatusFuture, None, None)
            }
            (StatusKind::Departed | StatusKind::Arrived | StatusKind::Delivered, Some(place)) => self.movement(place),
            (StatusKind::Held, _) => self.hold(),
            (StatusKind::Released, _) => self.release(),
            _ => self.logged(),
        }
    }

    fn is_at(&self, signed: &ShipmentStatus) -> bool {
        match (&signed.place, &self.status.place) {
            (Some(a), Some(b)) => is_same_place(a, b),
            (a, b) => a.is_none() && b.is_none(),
        }
    }

    fn is_then(&self, signed: &ShipmentStatus) -> bool {
        // The containers of one shipment are handled one after another.
        let is_one_of_many = self.event.container.is_some() && self.journey.plan.more_containers.is_some();
        times::agree(
            &signed.at,
            &self.status.at,
            is_one_of_many || times::is_day(&self.event.time),
        )
    }

    fn repeats(&self, signed: &ShipmentStatus) -> bool {
        signed.kind == self.status.kind && self.is_at(signed) && self.is_then(signed)
    }

    fn note(&self) -> String {
        self.status.text.as_ref().unwrap_or(&self.setting.note).clone()
    }

    /// Corrects a movement to another time or place; with neither, undoes it.
    fn correction(&self, step: &Step, at: Option<EventTime>, place: Option<Place>) -> Payload {
        let reason = match at.is_some() || place.is_some() {
            true => CorrectionReason::IncorrectEntry,
            false => CorrectionReason::DidNotOccur,
        };
        Payload::ShipmentCorrected(Corrected {
            shipment: self.journey.subject.clone(),
            record: step.record,
            reason,
            place,
            at,
            note: self.setting.note.clone(),
        })
    }

    fn withdrawal(&self) -> Verdict {
        let mut open_holds = self.journey.holds.iter().filter(|(_, is_open)| *is_open);
        if let Some(step) = self.journey.movements.iter().find(|step| self.repeats(&step.status)) {
            conflict(
                ErrorCode::StatusWithdrawn,
                &step.status,
                Some(self.correction(step, None, None)),
            )
        } else if let Some((hold, _)) =
            open_holds.find(|(hold, _)| self.is_then(&hold.status) && self.status.kind == StatusKind::Held)
        {
            conflict(ErrorCode::StatusWithdrawn, &hold.status, Some(self.resolution(hold)))
        } else {
            Verdict::Repeat
        }
    }

    fn movement(&self, place: &Place) -> Verdict {
        let (journey, status) = (self.journey, self.status);
        if journey.packages == 0 && journey.movements.is_empty() {
            return Verdict::Conflict(ErrorCode::StatusNoCargo, None, None);
        }
        let alike = || journey.movements.iter().filter(|step| step.status.kind == status.kind);
        let is_delivery = status.kind == StatusKind::Delivered;
        if alike().any(|step| self.is_then(&step.status) && (is_delivery || self.is_at(&step.status))) {
            return Verdict::Repeat;
        }
        if let Some(step) = alike().find(|step| is_delivery || self.is_at(&step.status)) {
            let correction = self.correction(step, Some(status.at.clone()), None);
            return conflict(ErrorCode::StatusOtherTime, &step.status, Some(correction));
        }
        let is_exact = !times::is_day(&self.event.time);
        if let Some(step) = alike().find(|step| is_exact && step.status.at.time == status.at.time) {
            let correction = self.correction(step, None, Some(place.clone()));
            return conflict(ErrorCode::StatusOtherPlace, &step.status, Some(correction));
        }
        let mode = self.event.mode.unwrap_or_else(|| journey.mode_at(status));
        let order = |step: &Step| journey.order(status, mode, step).filter(|_| !is_delivery);
        let mut at = status.at.clone();
        // Days make ties, in which the rules would take the later record for the later event.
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
                let is_fixed = matches!(step.status.kind, StatusKind::Packed | StatusKind::Delivered);
                conflict(ErrorCode::StatusOrder, &step.status, (!is_fixed).then_some(record))
            }
            None => sign(record),
        }
    }

    fn movement_record(&self, place: Place, at: EventTime, mode: Mode) -> Payload {
        let (shipment, reported) = (self.journey.subject.clone(), self.setting.has_set_2.then_some(true));
        match self.status.kind {
            StatusKind::Departed => Payload::Departed(Departed {
                shipment,
                place,
                at,
                mode,
                conveyance: self.event.conveyance.clone(),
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

    fn eta(&self) -> Verdict {
        let (journey, status) = (self.journey, self.status);
        if journey.end().is_some() {
            return Verdict::Repeat;
        }
        let is_ours = journey.subject.owner() == Some(self.setting.us);
        let place = status
            .place
            .as_ref()
            .filter(|place| is_ours && journey.is_destination(Some(*place)));
        let Some(place) = place else { return self.logged() };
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
        let mut amendment = Amendment::following(journey.version, journey.plan.clone());
        amendment.details.eta = Some(status.at.time);
        let record = Payload::ShipmentAmended(amendment);
        match current.filter(|_| journey.etas.iter().filter_map(as_status).any(|old| self.is_then(&old))) {
            Some(current) => conflict(ErrorCode::StatusOldEta, &current, Some(record)),
            None => sign(record),
        }
    }

    fn hold(&self) -> Verdict {
        let (journey, at) = (self.journey, self.status.at.time);
        if journey
            .holds
            .iter()
            .any(|(hold, is_open)| *is_open || self.is_then(&hold.status))
        {
            return Verdict::Repeat;
        }
        let ends_it = |later: &ShipmentStatus| {
            later.at.time > at
                && matches!(
                    later.kind,
                    StatusKind::Released | StatusKind::Departed | StatusKind::Delivered
                )
        };
        let is_over = journey
            .movements
            .iter()
            .map(|step| &step.status)
            .chain(self.log)
            .any(ends_it);
        let place = self.status.place.as_ref().or_else(|| journey.last_place());
        let Some(place) = place.filter(|_| !is_over) else {
            return self.logged();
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

    fn release(&self) -> Verdict {
        let ends = |hold: &Step| hold.status.at.time <= self.status.at.time || self.is_then(&hold.status);
        match self.journey.holds.iter().find(|(hold, is_open)| *is_open && ends(hold)) {
            Some((hold, _)) => sign(self.resolution(hold)),
            None if !self.setting.has_set_2 && !self.journey.holds.is_empty() => Verdict::Repeat,
            None => self.logged(),
        }
    }

    fn resolution(&self, hold: &Step) -> Payload {
        Payload::ExceptionResolved(ExceptionResolved {
            shipment: self.journey.subject.clone(),
            exception: hold.record,
            note: self.note(),
        })
    }

    fn logged(&self) -> Verdict {
        let status = self.status;
        let is_known = |known: &ShipmentStatus| {
            self.repeats(known) && (status.kind != StatusKind::Other || known.text == status.text)
        };
        let is_too_old = self.log.len() >= MAX_LOGGED && self.log.iter().all(|known| known.at.time >= status.at.time);
        match is_too_old || self.log.iter().any(is_known) {
            true => Verdict::Repeat,
            false => Verdict::Log,
        }
    }
}
