//! Signs the events of several shipments. A *line* is one event of a file or feed, with its outcome. In each *round*
//! the records are drafted and checked against the rules. A refused line becomes a conflict, and its shipment is
//! drafted again without it, so that it does not hold up the others.

use super::intake::{Intake, OnConflict, Sink, Taken};
use super::judge::Setting;
use super::matching::{Lines, Matched};
use super::part_deliveries::PackagesSent;
use super::types::{StatusLine, StatusOutcome};
use crate::journey::log::{Report, signable};
use crate::journey::origin::SOURCE_FIELD;
use crate::journey::types::ShipmentStatus;
use crate::journey::{Journey, times};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use ledger::{Hash, Record, Time};
use node::Outcome;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use systems::{KindId, Payload};
use workspace::open_ledger::{Identity, Workspace};
use workspace::records::compose::{Composer, SaltedFields, Signer};
use workspace::records::details::{self, Change};
use workspace::records::private;
use workspace::records::submit::submit_with_timeout;
use workspace::roles::guard::check_with_role;

/// The rules that refuse an event for its own time or place. A refusal by any other rule applies to the shipment's
/// later records of the same kind too.
const OWN_FAULTS: [&str; 3] = ["logistics.time-order", "logistics.elsewhere", "logistics.destination"];
const MAX_SOURCE_CHARS: usize = 100;

/// A record with the indexes of the lines that it stands for.
struct Drafted {
    record: Record,
    salted: SaltedFields,
    /// Empty if the record is only inferred from the lines.
    lines: Vec<usize>,
    /// Identifies the record across rounds, in which its id changes.
    key: String,
}

/// The events of one shipment.
struct Work {
    journey: Journey,
    /// Some of its events are those of other shipments too.
    is_consolidated: bool,
    /// The keys of refused records that no line needs.
    declined: BTreeSet<String>,
    lines: Lines,
    /// By index of the line.
    refusals: BTreeMap<usize, UserError>,
    drafted: Vec<Drafted>,
    /// The rules accept all of `drafted`, so it needs no further round.
    is_valid: bool,
}

/// Composes and signs the records of one round.
struct Round<'a> {
    workspace: &'a Workspace,
    identity: &'a Identity,
    setting: &'a Setting,
    sent: &'a PackagesSent,
    composer: Composer<'a>,
    overwrite: bool,
    source: Option<String>,
}

/// Decides each line, and submits the records if it is given their source.
pub(super) fn run(
    workspace: &Workspace,
    shipments: Vec<Matched>,
    overwrite: bool,
    source: Option<&str>,
) -> Result<Lines> {
    let identity = workspace.identity();
    // A missing key is an error of the run, not of its events.
    Signer::new(workspace, &identity).key()?;
    let setting = Setting::of(workspace)?;
    let sent = PackagesSent::of(&shipments);
    let mut works: Vec<Work> = shipments.into_iter().map(Work::new).collect();
    // A record depends on those before it, so a shipment is drafted again without the first one that is refused.
    while works.iter().any(|work| !work.is_valid) {
        let mut round = Round {
            workspace,
            identity: &identity,
            setting: &setting,
            sent: &sent,
            composer: Composer::new(workspace),
            overwrite,
            source: source.and_then(|name| signable(name, MAX_SOURCE_CHARS)),
        };
        let mut open: Vec<&mut Work> = works.iter_mut().filter(|work| !work.is_valid).collect();
        open.iter_mut().try_for_each(|work| work.draft(&mut round))?;
        let drafted = open.iter().flat_map(|work| &work.drafted);
        let records: Vec<Record> = drafted.map(|draft| draft.record.clone()).collect();
        let mut outcomes = check_with_role(workspace, &records)?.into_iter();
        for work in open {
            let own: Vec<_> = outcomes.by_ref().take(work.drafted.len()).collect();
            let refused = own
                .into_iter()
                .enumerate()
                .find_map(|(index, outcome)| Some((index, outcome.err()?)));
            work.is_valid = refused.is_none();
            if let Some((index, violation)) = refused {
                work.refuse(index, &violation.into());
            }
        }
    }
    if source.is_some() {
        submit(workspace, &mut works)?;
    }
    Ok(works.into_iter().flat_map(|work| work.lines).collect())
}

fn submit(workspace: &Workspace, works: &mut [Work]) -> Result<()> {
    let drafted = works.iter().flat_map(|work| &work.drafted);
    let (records, salted): (Vec<Record>, Vec<SaltedFields>) = drafted
        .map(|draft| (draft.record.clone(), draft.salted.clone()))
        .unzip();
    if records.is_empty() {
        return Ok(());
    }
    private::store_openings(workspace, &records, salted)?;
    let receipts = submit_with_timeout(workspace, records)?;
    private::discard_refused(workspace, &receipts)?;
    let mut receipts = receipts.into_iter();
    for work in works {
        for (drafted, receipt) in work.drafted.iter().zip(receipts.by_ref()) {
            if let Outcome::Refused(violation) = receipt.outcome {
                let reason = UserError::from(violation);
                for index in &drafted.lines {
                    let (_, line) = &mut work.lines[*index];
                    mark_refused(line, reason.clone());
                }
            }
        }
    }
    Ok(())
}

fn mark_refused(line: &mut StatusLine, reason: UserError) {
    (line.outcome, line.reason, line.can_overwrite) = (StatusOutcome::Conflict, Some(reason), false);
}

/// The records of one shipment in one round.
struct Drafts<'a, 'r> {
    round: &'a mut Round<'r>,
    declined: &'a BTreeSet<String>,
    drafted: Vec<Drafted>,
    /// The indexes of the lines that the next record stands for.
    lines: Vec<usize>,
}

fn key_of(payload: &Payload) -> String {
    format!("{} {}", payload.kind_id().text(), payload.body()["at"])
}

impl Drafts<'_, '_> {
    fn push(&mut self, (mut payload, mut private): Change, lines: Vec<usize>) -> Result<Hash> {
        let round = &mut *self.round;
        let is_status = matches!(
            payload,
            Payload::Departed(_)
                | Payload::Arrived(_)
                | Payload::Delivered(_)
                | Payload::ExceptionRaised(_)
                | Payload::ExceptionResolved(_)
        );
        // What is caught up before the first line follows from the reports of other sources.
        if let Some(source) = round.source.as_deref().filter(|_| is_status && !self.lines.is_empty()) {
            private.insert(SOURCE_FIELD.to_owned(), source.into());
        }
        if let Payload::ShipmentCorrected(corrected) = &mut payload {
            let referred = self.drafted.iter().flat_map(|draft| draft.record.refers());
            let changed = BTreeSet::from_iter(referred.copied());
            crate::corrections::cited::complete_correction(round.workspace, corrected, &changed)?;
        }
        let (draft, salted) =
            round
                .composer
                .draft_with_private(&round.identity.party, &payload, &private, round.setting.now)?;
        let record = Signer::new(round.workspace, round.identity).sign(draft)?;
        let id = record.id();
        let key = key_of(&payload);
        self.drafted.push(Drafted {
            record,
            salted,
            lines,
            key,
        });
        Ok(id)
    }
}

impl Sink for Drafts<'_, '_> {
    fn sign(&mut self, change: Change) -> Result<Hash> {
        self.push(change, self.lines.clone())
    }

    fn try_sign(&mut self, change: Change) -> Result<Option<Hash>> {
        let (payload, _) = &change;
        let is_wanted = !self.declined.contains(&key_of(payload));
        is_wanted.then(|| self.push(change, Vec::new())).transpose()
    }
}

/// The time of a line that says what has happened.
fn actual_time(line: &StatusLine) -> Option<Time> {
    let status = line
        .reported
        .as_ref()
        .filter(|status| !status.kind.is_forecast() && status.kind != StatusKind::Other);
    status.map(|status| status.at.time)
}

/// The groups in which the lines of a shipment are taken in. Of two lines in an impossible order, the later one becomes
/// the conflict, so the lines that would end a charge come after the other events.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Turn {
    Event,
    DeliveryOrEarlyGateOut,
    EmptyReturn,
    ForecastBesideEvent,
    ForecastAlone,
}

/// Sorts by [`Turn`], then by time. The last forecast counts, so forecasts go by the time of the event in their row,
/// or else stay in the order of the source.
fn order_for_intake(lines: &mut Lines) {
    let event_times = BTreeMap::from_iter(
        lines
            .iter()
            .filter_map(|(_, line)| Some((line.event.row, actual_time(line)?))),
    );
    let discharges = lines
        .iter()
        .filter(|(_, line)| line.event.kind == StatusKind::Discharged);
    let discharged = discharges.filter_map(|(_, line)| actual_time(line)).max();
    lines.order_by_key(|(_, line)| {
        let kind = line.event.kind;
        if kind.is_forecast() {
            return match event_times.get(&line.event.row) {
                Some(time) => (Turn::ForecastBesideEvent, Some(*time), false),
                None => (Turn::ForecastAlone, None, false),
            };
        }
        let time = line.reported.as_ref().map(|status| status.at.time);
        let turn = match kind {
            StatusKind::EmptyReturned => Turn::EmptyReturn,
            StatusKind::Delivered => Turn::DeliveryOrEarlyGateOut,
            StatusKind::GateOut if time < discharged => Turn::DeliveryOrEarlyGateOut,
            _ => Turn::Event,
        };
        // A release follows its hold, and a departure follows the loading, even if both have the same time.
        let is_last_of_its_moment = matches!(kind, StatusKind::Released | StatusKind::Departed);
        (turn, time, is_last_of_its_moment)
    });
}

impl Work {
    fn new(
        Matched {
            journey,
            mut lines,
            is_consolidated,
        }: Matched,
    ) -> Self {
        super::truck_departures::read_as_gate_outs(&journey, &mut lines);
        order_for_intake(&mut lines);
        Self {
            journey,
            is_consolidated,
            declined: BTreeSet::new(),
            lines,
            refusals: BTreeMap::new(),
            drafted: Vec::new(),
            is_valid: false,
        }
    }

    fn line(&self, index: usize) -> &StatusLine {
        let (_, line) = &self.lines[index];
        line
    }

    /// Whether a line is a forecast that a later one of the same source replaces, or an event that the source takes back.
    fn is_replaced(&self, index: usize) -> bool {
        let own = self.line(index);
        let event = &own.event;
        let place = own.reported.as_ref().map(|status| &status.place);
        let replaces = |(other, (_, line)): (usize, &(usize, StatusLine))| match &line.event {
            later if later.kind != event.kind || event.withdrawn => false,
            later if later.container != event.container && later.container.is_some() && event.container.is_some() => {
                false
            }
            // A retraction names its event by place and time, wherever in the source it stands.
            later if later.withdrawn => later.place == event.place && later.time == event.time,
            _ => {
                other > index && event.kind.is_forecast() && line.reported.as_ref().map(|status| &status.place) == place
            }
        };
        self.lines.iter().enumerate().any(replaces)
    }

    /// How old an ETA's source is, judged by its newest event: `Less` if a later event was known when the current ETA
    /// was noted, `Greater` if no known event is as recent, and otherwise `Equal`.
    fn age_of_source(&self, eta: &Report) -> Ordering {
        if eta.kind() != StatusKind::Eta {
            return Ordering::Equal;
        }
        let own = self
            .lines
            .iter()
            .filter(|(_, line)| line.event.container_number() == eta.container);
        let Some(newest) = own.filter_map(|(_, line)| actual_time(line)).max() else {
            return Ordering::Equal;
        };
        // A source that lags behind the known events must not replace a newer ETA.
        let mut known = self.journey.reports();
        known.retain(|report| report.concerns(eta.container.as_ref().or(self.journey.plan.container.as_ref())));
        let logged = known
            .iter()
            .filter(|report| report.kind() == StatusKind::Eta)
            .filter_map(|report| report.noted);
        let in_force = logged
            .chain(self.journey.eta_changes.iter().map(|change| change.noted))
            .max();
        known.retain(|report| report.is_actual() && report.kind() != StatusKind::Other && report.time() >= newest);
        let was_known_before_eta = |report: &Report| in_force.is_some() && report.noted <= in_force;
        if known
            .iter()
            .any(|report| report.time() > newest && was_known_before_eta(report))
        {
            Ordering::Less
        } else if known.is_empty() {
            Ordering::Greater
        } else {
            Ordering::Equal
        }
    }

    /// Turns a line into a report, with its outcome if that is already decided, and adds its container if the plan
    /// lacks it. All lines are admitted before any is taken in, since the shipment's delivery must wait for every
    /// container.
    fn admit(
        &self,
        intake: &mut Intake<'_, Drafts<'_, '_>>,
        index: usize,
        named_containers: &BTreeSet<String>,
    ) -> Result<(Report, Option<Taken>)> {
        let line = self.line(index);
        if let Some(reason) = self.refusals.get(&index) {
            return Err(reason.clone());
        }
        let status = line
            .reported
            .clone()
            .ok_or_else(|| ErrorCode::StatusTime.with("value", &line.event.time))?;
        let mut report = Report::of_event(&line.event, status, intake.setting.now);
        report.source.clone_from(&intake.sink.round.source);
        // A container that the plan lacks is added only if the plan began without any, or the source names all planned
        // ones too. One that is logged but not planned was dropped from the plan. In a consolidation it may be another
        // shipment's.
        let is_listed = self.journey.is_booking
            || self
                .journey
                .plan
                .containers()
                .all(|known| named_containers.contains(known));
        let was_dropped = self
            .journey
            .log
            .entries
            .iter()
            .any(|known| known.container == report.container);
        intake.sink.lines = vec![index];
        let may_add_container = is_listed && !was_dropped && !self.is_consolidated && !line.event.withdrawn;
        let refusal = intake.admit(&mut report, may_add_container)?;
        // A delivery of only some packages waits for a person, unless the user has chosen to overwrite.
        let part = intake.sink.round.sent.hold_back(&self.journey, &self.lines, line);
        Ok((report, refusal.or(part.filter(|_| !intake.overwrite))))
    }

    /// Decides every line from the signed state, and drafts the records.
    fn draft(&mut self, round: &mut Round<'_>) -> Result<()> {
        let workspace = round.workspace;
        let setting = round.setting;
        let on_conflict = if round.overwrite {
            OnConflict::Overwrite
        } else {
            OnConflict::Refuse
        };
        let sink = Drafts {
            round,
            declined: &self.declined,
            drafted: Vec::new(),
            lines: Vec::new(),
        };
        let mut intake = Intake::new(setting, sink, &self.journey, on_conflict);
        // Movements that waited for cargo go on waiting after an inferred record was refused, as it may be one of them.
        if self.declined.is_empty() {
            intake.catch_up()?;
        }
        let named_containers =
            BTreeSet::from_iter(self.lines.iter().filter_map(|(_, line)| line.event.container_number()));
        let admitted =
            Vec::from_iter((0..self.lines.len()).map(|index| self.admit(&mut intake, index, &named_containers)));
        intake.listed = admitted.iter().flatten().map(|(report, _)| report.clone()).collect();
        let mut outcomes = Vec::new();
        let mut logged = Vec::new();
        for (index, admitted) in admitted.into_iter().enumerate() {
            let event = &self.line(index).event;
            let drafted_before = intake.sink.drafted.len();
            intake.sink.lines = vec![index];
            intake.is_day = times::is_day(&event.time);
            let taken = admitted.and_then(|(report, refusal)| match refusal {
                Some(refusal) => Ok(refusal),
                None if self.is_replaced(index) => Ok(Taken::Repeat(None)),
                None if event.withdrawn => intake.withdraw(report),
                None => intake.take(report.clone(), self.age_of_source(&report)),
            });
            let is_only_logged = matches!(taken, Ok(Taken::New(_))) && drafted_before == intake.sink.drafted.len();
            if is_only_logged {
                logged.push(index);
            }
            outcomes.push(taken);
        }
        intake.finish()?;
        let Intake {
            mut sink,
            journey,
            inferred,
            ..
        } = intake;
        if journey.log != self.journey.log {
            let change = details::change(workspace, &journey.subject, &journey.log.stored())?;
            // If lines exist only in the log, its refusal must make them conflicts. Otherwise the log is optional.
            let signed = if logged.is_empty() {
                sink.try_sign(change).map(drop)
            } else {
                sink.push(change, logged.clone()).map(drop)
            };
            if let Err(reason) = signed {
                for index in logged {
                    outcomes[index] = Err(reason.clone());
                }
            }
        }
        self.drafted = sink.drafted;
        for ((_, line), taken) in self.lines.iter_mut().zip(outcomes) {
            write_outcome(line, taken);
        }
        inferred.into_iter().for_each(|status| self.show_inferred(status));
        self.show_eta_slips(setting.now);
        Ok(())
    }

    fn show_eta_slips(&mut self, now: ledger::Time) {
        for (_, line) in &mut self.lines {
            let eta = line.reported.as_ref().filter(|status| status.kind == StatusKind::Eta);
            let report = eta.map(|eta| Report::of_event(&line.event, eta.clone(), now));
            line.eta_slip = report.and_then(|report| self.journey.slip_by(&report));
        }
    }

    /// Shows an inferred status beside a new line with the same time, or else beside the last line that is no problem.
    fn show_inferred(&mut self, status: ShipmentStatus) {
        let lines = self
            .lines
            .iter_mut()
            .map(|(_, line)| line)
            .filter(|line| !line.is_problem());
        if let Some(line) = lines.max_by_key(|line| {
            (
                line.outcome == StatusOutcome::New,
                actual_time(line) == Some(status.at.time),
            )
        }) {
            line.outcome = StatusOutcome::New;
            line.inferred.get_or_insert_default().push(status);
        }
    }

    /// Notes that the rules refuse the drafted record at this index, so that the next round leaves it out.
    fn refuse(&mut self, record: usize, reason: &UserError) {
        let failed = &self.drafted[record];
        let is_own_fault = OWN_FAULTS.contains(&reason.code.as_str());
        if failed.lines.is_empty() {
            self.declined.insert(failed.key.clone());
            return;
        }
        let alike = self.drafted[record..]
            .iter()
            .filter(|draft| draft.record.kind() == failed.record.kind());
        let is_correction = failed.record.kind().as_str() == KindId::ShipmentCorrected.text();
        let refused = alike.take(if is_own_fault || is_correction { 1 } else { usize::MAX });
        self.refusals.extend(
            refused
                .flat_map(|draft| &draft.lines)
                .map(|index| (*index, reason.clone())),
        );
    }
}

fn write_outcome(line: &mut StatusLine, taken: Result<Taken>) {
    (line.signed, line.can_overwrite, line.inferred) = (None, false, None);
    match taken {
        Ok(Taken::New(remark)) => (line.outcome, line.reason) = (StatusOutcome::New, remark.map(Into::into)),
        Ok(Taken::Repeat(remark)) => (line.outcome, line.reason) = (StatusOutcome::Repeat, remark.map(Into::into)),
        Ok(Taken::Conflict {
            reason,
            signed,
            can_overwrite,
        }) => {
            mark_refused(line, *reason);
            (line.signed, line.can_overwrite) = (signed.map(|signed| *signed), can_overwrite);
        }
        Err(reason) => mark_refused(line, reason),
    }
}
