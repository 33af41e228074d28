//! Finds how far a container's ETA has slipped: the days by which it is later than the first ETA for the same place.

use super::types::ContainerProgress;
use crate::journey::Journey;
use crate::journey::log::{AcceptedSlip, Report, StatusLog};
use crate::journey::route::{Section, port_of_discharge};
use crate::journey::signed_etas::SignedEta;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::NaiveDate;
use formats::gazetteer::days::day_at;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::Subject;
use systems::shared::goods::{EventTime, Place};
use systems::shared::working_status::EtaSlip;
use workspace::open_ledger::Workspace;
use workspace::records::details;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// A few hours can move an ETA to the next day, so one day is shown but does not alert.
const ALERT_DAYS: u32 = 2;
/// An ETA more than this many days before the current one was entered with the wrong year, and is ignored.
const MAX_SLIP_DAYS: i64 = 300;

/// The largest slip; one that alerts comes first.
pub(crate) fn worst(slips: impl Iterator<Item = EtaSlip>) -> Option<EtaSlip> {
    slips.max_by_key(|slip| (slip.is_open, slip.days))
}

impl Journey {
    /// The days of a container's ETAs at a place, in the order in which we learnt of them.
    fn eta_days(&self, container: Option<&String>, section: Section, place: &Place) -> Vec<NaiveDate> {
        // A wrong report may have amended the plan before it was removed.
        let is_removed = |eta: &SignedEta| {
            let mut removed = self.log.removed_entries.iter();
            eta.noted.is_some() && removed.any(|report| report.kind() == StatusKind::Eta && report.time() == eta.time)
        };
        let signed = self
            .signed_etas
            .iter()
            .filter(|eta| is_same_place(&eta.place, place) && !is_removed(eta));
        let reported = self
            .logged_etas(section)
            .filter(|report| report.concerns(container) && (report.place().is_none() || report.is_at(Some(place))));
        let mut etas = Vec::from_iter(signed.map(|eta| (eta.noted, eta.time)));
        etas.extend(reported.map(|report| (report.noted, report.time())));
        etas.order_by_key(|(noted, _)| *noted);
        etas.into_iter().map(|(_, time)| day_at(time, place)).collect()
    }

    fn slip_to(&self, eta: &EventTime, container: Option<&String>, section: Section) -> Option<EtaSlip> {
        let place = match section {
            Section::Discharge => port_of_discharge(self.legs())?,
            Section::Beyond => &self.plan.legs.last()?.to,
            _ => return None,
        };
        let current = day_at(eta.time, place);
        let first = self.eta_days(container, section, place).into_iter().find(|day| {
            (current - *day).num_days() <= MAX_SLIP_DAYS && !self.log.mistaken_etas.contains(&day.to_string())
        })?;
        let days = u32::try_from((current - first).num_days())
            .ok()
            .filter(|days| *days > 0)?;
        let first = first.to_string();
        // An accepted slip alerts again once it has grown by `ALERT_DAYS`.
        let is_accepted = self.log.accepted_slips.iter().any(|slip| {
            slip.container.as_ref() == container && slip.first == first && days < slip.days.saturating_add(ALERT_DAYS)
        });
        Some(EtaSlip {
            first,
            current: current.to_string(),
            days,
            is_open: days >= ALERT_DAYS && !is_accepted,
        })
    }

    /// A container's slips at the port of discharge and at a destination beyond it.
    fn slips_of(&self, cargo: &ContainerProgress) -> Vec<EtaSlip> {
        let etas = [(&cargo.eta, Section::Discharge), (&cargo.final_eta, Section::Beyond)].into_iter();
        etas.filter_map(|(eta, section)| self.slip_to(eta.as_ref()?, cargo.container.as_ref(), section))
            .collect()
    }

    pub(super) fn eta_slip(&self, cargo: &ContainerProgress) -> Option<EtaSlip> {
        worst(self.slips_of(cargo).into_iter())
    }

    /// The slip that a reported ETA brings.
    pub(crate) fn slip_by(&self, report: &Report) -> Option<EtaSlip> {
        let section = self.section_of(report)?;
        if section == Section::Beyond && !self.is_destination(report.place()) {
            return None;
        }
        self.slip_to(&report.status.at, report.container.as_ref(), section)
    }
}

/// Accepts the present ETAs of a shipment, or notes that the first ETA of its worst slip was a mistake.
pub(super) fn settle(workspace: &Workspace, shipment: &Subject, is_mistake: bool) -> Result<SignResult> {
    let journey = Journey::load_for_change(workspace, shipment)?;
    let containers = super::summarise(&journey).containers;
    let mut log = journey.log.clone();
    let shown = worst(containers.iter().filter_map(|cargo| cargo.eta_slip.clone()));
    if is_mistake {
        log.mistaken_etas.extend(shown.map(|slip| slip.first));
    } else if shown.is_some_and(|slip| slip.is_open) {
        for cargo in &containers {
            let slips = journey.slips_of(cargo).into_iter();
            log.accepted_slips.extend(slips.map(|slip| AcceptedSlip {
                container: cargo.container.clone(),
                first: slip.first,
                days: slip.days,
            }));
        }
    }
    sign_log(workspace, &journey, log)
}

/// Takes back [`settle`]: the ETA of `day` counts again, or without a day, accepted slips alert again.
pub(super) fn reopen(workspace: &Workspace, shipment: &Subject, day: Option<&str>) -> Result<SignResult> {
    let journey = Journey::load_for_change(workspace, shipment)?;
    let mut log = journey.log.clone();
    match day {
        Some(day) => log.mistaken_etas.retain(|mistaken| mistaken != day),
        None => log.accepted_slips.clear(),
    }
    sign_log(workspace, &journey, log)
}

fn sign_log(workspace: &Workspace, journey: &Journey, log: StatusLog) -> Result<SignResult> {
    if log == journey.log {
        return Err(ErrorCode::BulkUnchanged.into());
    }
    sign_changes(
        workspace,
        vec![details::change(workspace, &journey.subject, &log.stored())?],
    )
}
