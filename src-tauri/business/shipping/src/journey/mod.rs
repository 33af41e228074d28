//! What is signed and logged about a shipment's journey. *Movements* (packing, departures, arrivals, delivery) are
//! records on the ledger. The *log* holds, in sealed details, the finer *reports* of *sources* such as carriers and
//! status sheets. [`Journey`] joins both with the plan, and fills in what a report leaves out. *Noted* is when
//! something was entered, as opposed to when it happened.

mod authorities;
mod estimates;
pub mod log;
pub mod origin;
mod places;
mod ports;
pub mod query;
mod reports;
pub mod route;
pub(crate) mod signed_etas;
pub mod times;
pub mod types;

use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::gazetteer::is_same_place;
use formats::status_words::{PlaceRole, StatusKind};
use goods::supply_chain::stock_books::loss::lost_on;
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use log::{Report, StatusLog, signable};
use origin::Origin;
use query::{reports_of_former_forwarders, shared_reports};
use route::{Section, port_of_discharge, port_of_loading};
use signed_etas::SignedEta;
use std::cmp::Ordering;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Corrected, CorrectionReason, ExceptionCode, Leg, ShipmentPlanned};
use systems::logistics::summary::package_count;
use systems::shared::amendment::{Amendment, Version};
use systems::shared::goods::{EventTime, Mode, PartyRef, Place};
use systems::view::Stage;
use systems::{Payload, State, SubjectType};
use types::{ShipmentStatus, StatusEvent};
use workspace::local::import_history::is_undone;
use workspace::open_ledger::Workspace;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::signed_history;
use workspace::reads::{Lookups, if_on_this_device};
use workspace::records::details::DetailsReader;

/// Characters kept of a source's own words.
const MAX_TEXT_CHARS: usize = 200;

/// A signed movement or hold.
#[derive(Clone)]
pub(crate) struct Step {
    pub(crate) record: Hash,
    pub(crate) status: ShipmentStatus,
    pub(crate) mode: Option<Mode>,
    pub(crate) conveyance: Option<String>,
    /// When it was signed.
    pub(crate) noted: Time,
    /// None until [`Journey::with_origins`] reads it.
    pub(crate) origin: Option<Box<Origin>>,
    /// None until [`Journey::with_sources`] reads it.
    pub(crate) source: Option<String>,
}

/// A signed exception that holds the goods.
#[derive(Clone)]
pub(crate) struct Hold {
    pub(crate) step: Step,
    pub(crate) is_open: bool,
}

/// A new ETA, with when it was signed.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct EtaChange {
    pub(crate) eta: Time,
    pub(crate) noted: Time,
}

/// The conveyance of a version of the plan, with when it was signed.
#[derive(Clone)]
pub(crate) struct PlannedConveyance {
    pub(crate) name: Option<String>,
    pub(crate) noted: Time,
}

/// A shipment with its unconfirmed records.
#[derive(Clone)]
pub(crate) struct Journey {
    pub(crate) subject: Subject,
    pub(crate) plan: ShipmentPlanned,
    pub(crate) version: Option<Version>,
    /// Sorted by time.
    pub(crate) movements: Vec<Step>,
    /// Movements that were corrected as not having occurred.
    pub(crate) undone: Vec<Step>,
    pub(crate) holds: Vec<Hold>,
    /// Every ETA so far; the last is in force.
    pub(crate) etas: Vec<Option<Time>>,
    /// The packages of the latest count, else all.
    pub(crate) packages: u32,
    /// Each ETA after the first.
    pub(crate) eta_changes: Vec<EtaChange>,
    /// The ETAs of its stored records with their places, oldest first.
    pub(crate) signed_etas: Vec<SignedEta>,
    /// Each conveyance that the plan has named.
    pub(crate) conveyances: Vec<PlannedConveyance>,
    /// It was planned without containers, so its carrier names them.
    pub(crate) is_booking: bool,
    /// Our own log, with all its reports in `entries`.
    pub(crate) log: StatusLog,
    /// Our log is still on its way from another device, and must not be overwritten.
    pub(crate) is_log_missing: bool,
    /// The reports of the other parties.
    pub(crate) shared: Vec<Report>,
    /// See [`Self::legs`].
    pub(crate) reported_legs: Option<Vec<Leg>>,
    /// False until [`Self::with_loss`] reads it. Reports are taken in all the same.
    pub(crate) is_lost: bool,
}

impl Journey {
    /// None for a cancelled shipment.
    pub(crate) fn load(
        pending: &PendingView<'_>,
        reader: &DetailsReader<'_>,
        subject: &Subject,
    ) -> Result<Option<Self>> {
        let found = pending.find(subject)?;
        found.map_or(Ok(None), |found| Self::of(pending, reader, subject, &found))
    }

    /// Loads a shipment in order to sign a new version of its log. Fails while the present log has not reached us.
    pub(crate) fn load_for_change(workspace: &Workspace, shipment: &Subject) -> Result<Self> {
        let pending = workspace.pending();
        match Self::load(&pending, &DetailsReader::sharing(&pending)?, shipment)? {
            None => Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment)),
            Some(journey) if journey.is_log_missing => Err(ErrorCode::DetailsNotHere.into()),
            Some(journey) => journey.with_origins(workspace),
        }
    }

    /// Like [`Self::load`], for a caller that has the records.
    pub(crate) fn of(
        pending: &PendingView<'_>,
        reader: &DetailsReader<'_>,
        subject: &Subject,
        found: &PendingSubject,
    ) -> Result<Option<Self>> {
        let plan = found.records.iter().find_map(|decoded| plan_of(&decoded.payload));
        let (State::Shipment(state), Some(plan)) = (&*found.entry.state, plan) else {
            return Ok(None);
        };
        let log = if_on_this_device(reader.read::<StatusLog>(subject))?;
        let mut others = Lookups::run(|lookups| {
            systems::access::participants(subject, &found.entry.state, &|other: &Subject| {
                lookups.value(pending.state(other))
            })
        })?;
        others.remove(&pending.workspace.party());
        let mut journey = Self {
            subject: subject.clone(),
            plan: plan.clone(),
            version: None,
            movements: Vec::new(),
            undone: Vec::new(),
            holds: Vec::new(),
            etas: vec![plan.eta],
            packages: state.packages,
            eta_changes: Vec::new(),
            signed_etas: Vec::new(),
            is_booking: plan.container.is_none(),
            conveyances: Vec::new(),
            is_log_missing: log.is_none(),
            log: log.flatten().unwrap_or_default().joined(),
            shared: shared_reports(reader, subject, others)?,
            reported_legs: None,
            is_lost: false,
        };
        journey
            .shared
            .extend(reports_of_former_forwarders(reader, subject, &found.records)?);
        journey.forget_cancelled_parts(pending)?;
        if found.has_voids {
            journey.undone = journey.voided_movements(pending)?;
        }
        journey.signed_etas.clone_from(&journey.log.inherited_etas);
        let mut is_eta_undone = false;
        for decoded in &found.records {
            // The ETA of an undone import is forgotten, since a source may not set an earlier ETA again.
            if plan_of(&decoded.payload).is_some() {
                journey.etas.pop_if(|_| is_eta_undone);
                is_eta_undone = is_undone(pending.workspace, &decoded.stored.record.id())?;
            }
            journey.add(
                decoded.stored.record.id(),
                &decoded.payload,
                decoded.stored.record.claimed(),
            );
            if !is_eta_undone {
                journey.note_etas(&decoded.payload, decoded.stored.record.claimed());
            }
            if let Some(count) = package_count(&decoded.payload).filter(|count| count.shipment == *subject) {
                journey.packages = count.packages.unwrap_or(state.packages);
            }
        }
        journey.follow_container_numbers(&Vec::from_iter(
            found.records.iter().filter_map(|decoded| plan_of(&decoded.payload)),
        ));
        journey.find_port();
        Ok((state.stage != Stage::Cancelled).then_some(journey))
    }

    /// Reads whether the goods were written off as lost. A delivered shipment never counts as lost.
    pub(crate) fn with_loss(mut self, pending: &PendingView<'_>) -> Result<Self> {
        self.is_lost = self.delivery().is_none() && lost_on(pending, &self.subject)?.is_some();
        Ok(self)
    }

    /// An amendment that replaces container numbers one for one corrects them, so their reports go along.
    fn follow_container_numbers(&mut self, plans: &[&ShipmentPlanned]) {
        let only_in = |plan: &ShipmentPlanned, other: &ShipmentPlanned| -> Vec<String> {
            let own = plan
                .containers()
                .filter(|number| other.containers().all(|known| known != *number));
            own.cloned().collect()
        };
        for (before, after) in plans.iter().zip(plans.iter().skip(1)) {
            let gone = only_in(before, after);
            let come = only_in(after, before);
            for (old, new) in gone.iter().zip(&come) {
                // Unequal counts are no correction of numbers, nor is a number that a later amendment has put back.
                if gone.len() != come.len() || self.plan.containers().any(|known| known == old) {
                    continue;
                }
                let reports = self
                    .log
                    .entries
                    .iter_mut()
                    .chain(&mut self.log.removed_entries)
                    .chain(&mut self.shared);
                let settled = self.log.settled_rollovers.iter_mut().map(|(container, _)| container);
                let accepted = self.log.accepted_slips.iter_mut().map(|slip| &mut slip.container);
                let reported = reports.map(|report| &mut report.container);
                for number in reported.chain(settled).chain(accepted).flatten() {
                    if *number == *old {
                        number.clone_from(new);
                    }
                }
            }
        }
    }

    /// A shipment of the same planner.
    pub(crate) fn sibling(&self, number: &str) -> Option<Subject> {
        SubjectType::Shipment.subject(&self.subject.owner()?, number).ok()
    }

    /// Drops from the log the split-off shipments that were cancelled or are unknown.
    fn forget_cancelled_parts(&mut self, pending: &PendingView<'_>) -> Result<()> {
        for split in std::mem::take(&mut self.log.split_into) {
            let Some(part) = self.sibling(&split.number) else {
                continue;
            };
            let Some(entry) = pending.entry(&part)? else { continue };
            if matches!(&*entry.state, State::Shipment(state) if state.stage != Stage::Cancelled) {
                self.log.split_into.push(split);
            }
        }
        Ok(())
    }

    /// The movements that were voided, which a source must not sign again by repeating them. Call it before any record
    /// is added, while `movements` is empty.
    fn voided_movements(&self, pending: &PendingView<'_>) -> Result<Vec<Step>> {
        let mut voided = self.clone();
        let mut records = pending.unconfirmed(&self.subject)?;
        records.extend(signed_history(pending.workspace, &self.subject)?);
        for decoded in &records {
            let Some(void) = decoded.payload.void() else { continue };
            // Movements of an undone import may come again, since the right file can share rows with the wrong one.
            if !is_undone(pending.workspace, &void.record)? {
                voided.add(void.record, &void.original, decoded.stored.record.claimed());
            }
        }
        Ok(voided.movements)
    }

    /// Takes in a record of the shipment.
    pub(crate) fn add(&mut self, record: Hash, payload: &Payload, noted: Time) {
        self.note_changes(payload, noted);
        let step = |kind: StatusKind, place: &Place, at: &EventTime, mode: Option<Mode>| {
            let place = Some(place.clone());
            let at = at.clone();
            let status = ShipmentStatus {
                kind,
                place,
                at,
                text: None,
            };
            Step {
                record,
                status,
                mode,
                conveyance: None,
                noted,
                origin: None,
                source: None,
            }
        };
        match payload {
            Payload::ShipmentAmended(body) => {
                let lifecycle = body.lifecycle;
                let revision = body.revision;
                self.version = Some(Version {
                    lifecycle,
                    record,
                    revision,
                });
                self.plan = body.details.clone();
                self.etas.push(body.details.eta);
            }
            Payload::Packed(body) if body.shipment == self.subject => {
                self.movements
                    .push(step(StatusKind::Packed, &body.place, &body.at, None));
            }
            Payload::Departed(body) => {
                let mut departure = step(StatusKind::Departed, &body.place, &body.at, Some(body.mode));
                departure.conveyance.clone_from(&body.conveyance);
                self.movements.push(departure);
            }
            Payload::Arrived(body) => {
                self.movements
                    .push(step(StatusKind::Arrived, &body.place, &body.at, Some(body.mode)))
            }
            Payload::Delivered(body) => self
                .movements
                .push(step(StatusKind::Delivered, &body.place, &body.at, None)),
            Payload::ShipmentCorrected(body) => self.correct(body),
            Payload::ExceptionRaised(body) => {
                self.etas.extend(body.expected.map(Some));
                if body.code == ExceptionCode::Held {
                    let mut hold = step(StatusKind::Held, &body.place, &body.at, None);
                    hold.status.text = Some(body.note.clone());
                    self.holds.push(Hold {
                        step: hold,
                        is_open: true,
                    });
                }
            }
            Payload::ExceptionResolved(body) => {
                for hold in &mut self.holds {
                    hold.is_open &= hold.step.record != body.exception;
                }
            }
            _ => {}
        }
        self.movements
            // Of movements at the same time, the packing comes first.
            .order_by_key(|step| (step.status.at.time, step.status.kind != StatusKind::Packed));
    }

    /// The ETAs of a first plan get no time of noting, unless the shipment was split off another.
    fn note_etas(&mut self, payload: &Payload, claimed: Time) {
        let noted = match payload {
            Payload::ShipmentPlanned(_) if self.log.split_from.is_none() => None,
            Payload::ShipmentPlanned(_) | Payload::ShipmentAmended(_) | Payload::ExceptionRaised(_) => Some(claimed),
            _ => return,
        };
        let etas = self.etas_in_force(noted);
        self.signed_etas.extend(etas);
    }

    /// Notes a changed ETA or conveyance. Call it before the record's ETA is added to `etas`.
    fn note_changes(&mut self, payload: &Payload, noted: Time) {
        let eta = match payload {
            Payload::ExceptionRaised(raised) => raised.expected,
            _ => plan_of(payload).and_then(|plan| plan.eta),
        };
        if let Some(changed) = eta.filter(|_| self.etas.last() != Some(&eta)) {
            self.eta_changes.push(EtaChange { eta: changed, noted });
        }
        if let Some(plan) = plan_of(payload)
            && self.conveyances.last().is_none_or(|last| last.name != plan.conveyance)
        {
            self.conveyances.push(PlannedConveyance {
                name: plan.conveyance.clone(),
                noted,
            });
        }
    }

    /// The plan with the ETA in force, which a delay may have set.
    pub(crate) fn current_plan(&self) -> ShipmentPlanned {
        ShipmentPlanned {
            eta: self.etas.last().copied().flatten(),
            ..self.plan.clone()
        }
    }

    pub(crate) fn amendment(&self, plan: ShipmentPlanned) -> Payload {
        Payload::ShipmentAmended(Amendment::of_shipment(self.subject.owner(), self.version, plan))
    }

    /// Whether a firm may change the plan: its planner, or its forwarder.
    pub(crate) fn is_planned_by(&self, firm: Party) -> bool {
        self.subject.owner() == Some(firm) || self.plan.forwarder == Some(PartyRef::Party(firm))
    }

    /// What is tracked: each container, or a single `None` for cargo without containers.
    pub(crate) fn units(&self) -> Vec<Option<&String>> {
        let containers = Vec::from_iter(self.plan.containers().map(Some));
        if containers.is_empty() { vec![None] } else { containers }
    }

    /// Whether two reports are of the same containers. The log also keeps those of containers that were split off.
    pub(crate) fn has_same_cargo(&self, known: &Report, report: &Report) -> bool {
        known.container == report.container || matches!(self.units()[..], [only] if known.concerns(only))
    }

    pub(crate) fn delivery(&self) -> Option<&Step> {
        self.movements
            .iter()
            .find(|step| step.status.kind == StatusKind::Delivered)
    }

    pub(crate) fn open_holds(&self) -> impl Iterator<Item = &Step> {
        self.holds.iter().filter(|hold| hold.is_open).map(|hold| &hold.step)
    }

    /// Whether a reported hold is still open. One signed exception stands for the holds of all containers, so resolving
    /// it ends all that were known by then.
    pub(crate) fn is_hold_open(&self, report: &Report) -> bool {
        let is_closed = self
            .holds
            .iter()
            .any(|hold| !hold.is_open && hold.step.report() == *report);
        let covers = |hold: &Step| report.time() >= hold.status.at.time || report.noted >= Some(hold.noted);
        !is_closed && self.holds.iter().any(|hold| hold.is_open && covers(&hold.step))
    }

    /// The place that an event without one must mean.
    fn implied_place(&self, event: &StatusEvent) -> Option<&Place> {
        let legs = self.legs();
        let stops = self.stops();
        match (event.role, event.kind) {
            // A transshipment may be anywhere. Otherwise the source's role for the place decides, else the kind:
            // overland it means an end of the route, and by sea or air a port.
            (Some(PlaceRole::Transshipment), _) => None,
            (Some(PlaceRole::Final), _) | (None, StatusKind::Delivered) => stops.last().copied(),
            (None, StatusKind::Departed) if self.is_overland() => stops.first().copied(),
            (None, StatusKind::Arrived) if self.is_overland() => stops.last().copied(),
            (None, StatusKind::Eta) if self.eta_section() == Section::Beyond => stops.last().copied(),
            (Some(PlaceRole::Loading), _) | (None, StatusKind::Departed | StatusKind::Etd) => port_of_loading(legs),
            (Some(PlaceRole::Discharge), _)
            | (None, StatusKind::Arrived | StatusKind::Eta | StatusKind::LastFreeDay) => port_of_discharge(legs),
            (None, _) => None,
        }
    }

    fn correct(&mut self, correction: &Corrected) {
        let Some(index) = self.movements.iter().position(|step| step.record == correction.record) else {
            return;
        };
        if correction.reason == CorrectionReason::DidNotOccur {
            self.undone.push(self.movements.remove(index));
            return;
        }
        let status = &mut self.movements[index].status;
        status.place = correction.place.clone().or_else(|| status.place.take());
        status.at = correction.at.clone().unwrap_or_else(|| status.at.clone());
    }

    /// The places of the route, from the origin to the destination.
    pub(crate) fn stops(&self) -> Vec<&Place> {
        let legs = self.legs();
        let origin = legs.first().map(|leg| &leg.from);
        origin.into_iter().chain(legs.iter().map(|leg| &leg.to)).collect()
    }

    pub(crate) fn is_destination(&self, place: Option<&Place>) -> bool {
        let pair = place.zip(self.plan.legs.last());
        pair.is_some_and(|(place, leg)| is_same_place(place, &leg.to))
    }

    /// The delivery, or else the arrival at the destination.
    pub(crate) fn end(&self) -> Option<&ShipmentStatus> {
        let mut statuses = self.movements.iter().map(|step| &step.status);
        statuses.rfind(|status| match status.kind {
            StatusKind::Arrived => self.is_destination(status.place.as_ref()),
            kind => kind == StatusKind::Delivered,
        })
    }

    /// The first movement or the planned departure, whichever is earlier.
    pub(crate) fn start(&self) -> Option<Time> {
        let planned = self.plan.legs.first().and_then(|leg| leg.departs);
        let moved = self.movements.first().map(|step| step.status.at.time);
        planned.into_iter().chain(moved).min()
    }

    /// The place of the newest movement, else the origin.
    pub(crate) fn last_place(&self) -> Option<&Place> {
        let moved = self.movements.last().and_then(|step| step.status.place.as_ref());
        moved.or_else(|| self.stops().first().copied())
    }

    /// An event with its place and time completed; none if its time cannot be read.
    pub(crate) fn complete(&self, event: &StatusEvent, now: Time) -> Option<ShipmentStatus> {
        let stops = self.stops();
        let named = event.place.as_ref().map(|place| places::on_route(place, &stops));
        let place = named.or_else(|| self.implied_place(event).cloned());
        // Without a place, the kind tells at which end of the route the clock is.
        let usual = match event.kind {
            StatusKind::Booked | StatusKind::EmptyPickedUp | StatusKind::Packed => stops.first().copied(),
            _ if self.is_overland() => self.last_place(),
            StatusKind::GateIn | StatusKind::Loaded | StatusKind::Rolled => stops.first().copied(),
            StatusKind::Discharged | StatusKind::Available | StatusKind::GateOut | StatusKind::EmptyReturned => {
                stops.last().copied()
            }
            _ => self.last_place(),
        };
        let zones: Vec<&Place> = place.iter().chain(usual).chain(stops).collect();
        let mut at = times::resolve(&event.time, &zones)?;
        // What happened today has happened by now.
        let is_today = times::is_day(&event.time) && (now..now.plus_millis(DAY_MILLIS)).contains(&at.time);
        if is_today && !event.kind.is_forecast() {
            at.time = now;
        }
        let kind = event.kind;
        let text = event.text.as_deref().and_then(|text| signable(text, MAX_TEXT_CHARS));
        Some(ShipmentStatus { kind, place, at, text })
    }

    /// The mode of the leg that begins or ends at the place, else of the latest movement, else of the main leg.
    /// No vessel or aircraft goes on from the port of discharge.
    pub(crate) fn mode_at(&self, status: &ShipmentStatus) -> Mode {
        let is_here = |place: &Place| status.place.as_ref().is_some_and(|here| is_same_place(here, place));
        let legs = self.legs();
        let departs = status.kind == StatusKind::Departed;
        let own = legs
            .iter()
            .find(|leg| is_here(if departs { &leg.from } else { &leg.to }));
        let modes = legs.iter().map(|leg| leg.mode);
        let latest = self.movements.last().and_then(|step| step.mode);
        let is_over = |mode: Mode| mode == self.main_mode() && self.is_after_discharge(status);
        let mut candidates = latest.into_iter().chain(modes);
        let long_haul = candidates.find(|mode| *mode != Mode::Truck && !is_over(*mode));
        own.map(|leg| leg.mode).or(long_haul).unwrap_or(Mode::Truck)
    }

    /// Whether a reported movement must come before or after a signed one, as far as the route tells.
    pub(crate) fn order(&self, reported: &ShipmentStatus, mode: Mode, signed: &Step) -> Option<Ordering> {
        match signed.status.kind {
            StatusKind::Packed => return Some(Ordering::Greater),
            StatusKind::Delivered => return Some(Ordering::Less),
            _ => {}
        }
        let a = reported.place.as_ref()?;
        let b = signed.status.place.as_ref()?;
        // At one place, the arrival comes before the departure.
        if is_same_place(a, b) {
            let departs = |status: &ShipmentStatus| status.kind == StatusKind::Departed;
            return Some(departs(reported).cmp(&departs(&signed.status)));
        }
        let stops = self.stops();
        let index = |place: &Place| stops.iter().position(|stop| is_same_place(stop, place));
        // An unplanned place lies between the ends of the route, unless a truck collects or delivers there.
        let end = |index: usize, mode: Option<Mode>| match index {
            _ if mode == Some(Mode::Truck) => None,
            0 => Some(Ordering::Less),
            _ => (index + 1 == stops.len()).then_some(Ordering::Greater),
        };
        match (index(a), index(b)) {
            (Some(a), Some(b)) => Some(a.cmp(&b)),
            (Some(a), None) => end(a, signed.mode),
            (None, Some(b)) => end(b, Some(mode)).map(Ordering::reverse),
            (None, None) => None,
        }
    }
}
