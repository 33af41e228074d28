//! Puts the reports of a bulk action into a shipment's log, lets the ledger follow them, and takes them back. The *log*
//! holds, in sealed details, the statuses of single containers, while the ledger moves only whole shipments.

use super::shipment::Shipment;
use super::types::BulkValue;
use super::{Step, time_at};
use crate::journey::Journey;
use crate::journey::log::Report;
use crate::journey::types::ShipmentStatus;
use crate::tracking::intake::{CLOCK_SLACK_MILLIS, Intake, OnConflict, Sink};
use crate::tracking::judge::Setting;
use base::error::{ErrorCode, Result};
use formats::status_words::StatusKind;
use ledger::Hash;
use systems::shared::goods::{EventTime, Place};
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change};

/// Collects the records instead of signing them, since the rules check a step as a whole. A placeholder serves as each
/// record's id, which is safe because none of the records refers to another.
impl Sink for &mut Step {
    fn sign(&mut self, (payload, _): Change) -> Result<Hash> {
        let stand_in = Hash::of(payload.body().to_string().as_bytes());
        self.payloads.push(payload);
        Ok(stand_in)
    }

    fn try_sign(&mut self, change: Change) -> Result<Option<Hash>> {
        self.sign(change).map(Some)
    }
}

/// A report entered by hand. It is noted at the time of the newest report or ETA so far, because the present time would
/// differ between preview and signing, and so change the fingerprint.
pub(super) fn newest_report(journey: &Journey, kind: StatusKind, place: &Place, at: EventTime) -> Report {
    let logged = journey.logged().filter_map(|report| report.noted);
    let status = ShipmentStatus {
        kind,
        place: Some(place.clone()),
        at,
        text: None,
    };
    Report {
        noted: logged
            .chain(journey.eta_changes.iter().map(|change| change.noted))
            .max(),
        by_hand: true,
        ..Report::of(status)
    }
}

pub(super) fn log(
    workspace: &Workspace,
    journey: &Journey,
    reports: impl IntoIterator<Item = Report>,
) -> Result<Change> {
    let mut log = journey.log.clone();
    log.entries.extend(reports);
    details::change(workspace, &journey.subject, &log.stored())
}

/// Logs the reports in a step, and adds the ledger's records that follow from them, as for a carrier's reports.
pub(super) fn take_in(workspace: &Workspace, journey: &Journey, reports: Vec<Report>, step: &mut Step) -> Result<()> {
    let setting = Setting::of(workspace)?;
    let before = journey.clone().with_origins(workspace)?;
    let own_records = std::mem::take(&mut step.payloads);
    let mut intake = Intake::new(&setting, &mut *step, &before, OnConflict::Refuse);
    // A source may not repeat what was taken back, but a person may enter it again.
    intake.forget_taken_back();
    intake.journey.undone.clear();
    for report in reports {
        if report.time() > setting.now.plus_millis(CLOCK_SLACK_MILLIS) {
            return Err(ErrorCode::StatusFuture.into());
        }
        // A movement signed at the same time for the other containers is logged first. Otherwise it would be taken for
        // the movement of this container alone.
        let mut simultaneous = before.movements.iter().filter(|signed| signed.is_told_by(&report));
        if let Some(signed) = simultaneous.find(|signed| !intake.journey.is_logged(signed)) {
            intake.log(signed.report())?;
        }
        intake.log(report)?;
    }
    own_records.into_iter().try_for_each(|payload| intake.sign(payload))?;
    // Signs the movements that the ledger lacks, and the delivery once every container is delivered.
    intake.fill_gaps()?;
    intake.deliver_if_complete()?;
    let log = intake.journey.log.stored();
    step.log = Some(details::change(workspace, &journey.subject, &log)?);
    Ok(())
}

/// What the preview shows of one movement of several containers.
pub(super) fn describe(reports: &[Report]) -> Vec<(&'static str, BulkValue)> {
    let Some((first, place)) = reports.first().and_then(|first| Some((first, first.place()?))) else {
        return Vec::new();
    };
    let event = match first.kind() {
        StatusKind::Departed => "departed",
        _ => "arrived",
    };
    let numbers = Vec::from_iter(reports.iter().filter_map(|report| report.container.as_deref()));
    let mut values = vec![
        (event, BulkValue::Places(vec![place.clone()])),
        ("at", time_at(first.time(), place)),
    ];
    if !numbers.is_empty() {
        values.push(("container", BulkValue::Text(numbers.join(", "))));
    }
    values
}

/// Takes back the latest movement if it is only in the log: entered by hand, and later than all signed movements.
pub(super) fn undo(workspace: &Workspace, shipment: &Shipment) -> Result<Option<Step>> {
    let journey = shipment.journey()?;
    let signed = journey.movements.last().map(|step| step.status.at.time);
    let is_later = |report: &Report| {
        report.by_hand
            && matches!(report.kind(), StatusKind::Departed | StatusKind::Arrived)
            && Some(report.time()) > signed
            && !journey.is_taken_back(report)
    };
    let later = journey.log.entries.iter().filter(|report| is_later(report));
    let Some(latest) = later.max_by_key(|report| report.time()) else {
        return Ok(None);
    };
    // One movement has an entry for each container, and all of them go.
    let (undone, kept): (Vec<Report>, Vec<Report>) = journey
        .log
        .entries
        .iter()
        .cloned()
        .partition(|report| is_later(report) && report.status == latest.status);
    let mut log = journey.log.clone();
    log.entries = kept;
    let mut step = Step {
        log: Some(details::change(workspace, &journey.subject, &log.stored())?),
        ..Step::default()
    };
    for (field, value) in describe(&undone) {
        step.show(field, Some(value), None);
    }
    Ok(Some(step))
}
