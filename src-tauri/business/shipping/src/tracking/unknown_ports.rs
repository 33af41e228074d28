//! Finds events at a place that neither the gazetteer nor the route knows, and that may be a terminal of the port of
//! discharge. Taken for a stop on the way, it would start no free time.

use super::intake::{Intake, Sink, Taken};
use super::matching::match_events;
use super::types::StatusProblem;
use crate::containers::types::CargoStatus;
use crate::journey::Journey;
use crate::journey::log::Report;
use crate::journey::route::port_of_discharge;
use crate::journey::types::StatusEvent;
use base::error::{ErrorCode, Result};
use formats::answers::{StoredAnswer, question_id};
use formats::gazetteer::is_same_place;
use formats::status_words::{PlaceRole, StatusKind};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::goods::{Mode, Place};
use workspace::local::import_history::ANSWERS_NAMESPACE;
use workspace::open_ledger::Workspace;
use workspace::reads::preference;

/// The topic of the question, whose answers sheets and feeds share.
pub const DISCHARGE_PLACE: &str = "discharge-place";
/// The answer that the place lies in the port.
pub const SAME: &str = "same";
pub const CHOICES: [&str; 2] = [SAME, "elsewhere"];

pub struct UnknownPort {
    /// The index of the event in its list.
    pub position: usize,
    pub name: String,
    /// The planned port of discharge.
    pub port: Place,
    /// The event ends the carriage if it happened there.
    pub is_decisive: bool,
}

/// What the user is asked about. It includes the port, since an operator has terminals of one name in several ports.
pub fn question_value(place: &str, port: &str) -> String {
    format!("{place} → {port}")
}

/// Whether each place that was asked about lies in its port, by the id of the question.
pub(super) fn remembered(workspace: &Workspace) -> Result<BTreeMap<String, bool>> {
    let mut answers = BTreeMap::new();
    for id in workspace.local_store.newest_keys(ANSWERS_NAMESPACE, u32::MAX)? {
        if id.starts_with(DISCHARGE_PLACE)
            && let Some(stored) = preference::<StoredAnswer>(&workspace.local_store, ANSWERS_NAMESPACE, &id)?
        {
            answers.insert(id, stored.answer == SAME);
        }
    }
    Ok(answers)
}

/// Stores the answer that a place lies in the port, which a person gives by signing a discharge at that place.
pub(super) fn remember(workspace: &Workspace, signed: &StatusProblem) -> Result<()> {
    if let Some(reason) = &signed.line.reason
        && reason.code == ErrorCode::StatusUnknownPort
        && let Some((place, port)) = reason.values.get("value").zip(reason.values.get("known"))
    {
        let answer = StoredAnswer {
            topic: DISCHARGE_PLACE.to_owned(),
            value: question_value(place, port),
            column: String::new(),
            answer: SAME.to_owned(),
            file: signed.source.clone(),
            import: None,
            choices: CHOICES.map(str::to_owned).to_vec(),
            accepts_text: false,
        };
        let id = question_id(DISCHARGE_PLACE, &answer.value);
        workspace.local_store.put(ANSWERS_NAMESPACE, &id, &json!(answer))?;
    }
    Ok(())
}

const fn is_unlisted(place: &Place) -> bool {
    place.locode.is_none() && place.point.is_none()
}

/// The planned port of discharge, if this place is unknown and may lie in it.
fn possible_port<'a>(journey: &'a Journey, place: &Place) -> Option<&'a Place> {
    let is_unknown = is_unlisted(place) && journey.stops().iter().all(|stop| !is_same_place(stop, place));
    port_of_discharge(journey.legs())
        .filter(|port| is_unknown && (place.country.is_none() || place.country == port.country))
}

impl<S: Sink> Intake<'_, S> {
    /// Makes a discharge at an unknown place a conflict, unless a person overwrites it or has answered for that place
    /// before. Reports from a sheet pass, because its import has already asked about its places.
    pub(super) fn check_port(&self, report: &mut Report) -> Option<Taken> {
        let is_settled = report.by_hand || report.origin.is_some() || report.role.is_some();
        if is_settled || report.kind() != StatusKind::Discharged || self.journey.is_haulage(report) {
            return None;
        }
        let place = report.place()?;
        let port = possible_port(&self.journey, place)?;
        // After the discharge, free time has begun and the place does not matter.
        if self.progress_until(report).status >= CargoStatus::Discharged {
            return None;
        }
        let id = question_id(DISCHARGE_PLACE, &question_value(&place.name, &port.name));
        let answer = self.setting.discharge_places.get(&id).copied();
        if let Some(is_in_port) = answer.or(self.overwrite.then_some(true)) {
            report.role = is_in_port.then_some(PlaceRole::Discharge);
            return None;
        }
        let reason = ErrorCode::StatusUnknownPort
            .with("value", &place.name)
            .with("known", &port.name);
        Some(Taken::conflict(reason, None, true))
    }
}

/// The events whose unknown place may lie in their shipment's port of discharge.
pub fn find(workspace: &Workspace, events: &[StatusEvent]) -> Result<Vec<UnknownPort>> {
    let is_candidate = |event: &StatusEvent| event.role.is_none() && event.place.as_ref().is_some_and(is_unlisted);
    let positions = Vec::from_iter((0..events.len()).filter(|position| is_candidate(&events[*position])));
    let candidates = Vec::from_iter(positions.iter().map(|position| events[*position].clone()));
    let mut found = Vec::new();
    if candidates.is_empty() {
        return Ok(found);
    }
    for matched in match_events(workspace, &candidates)?.0 {
        let journey = &matched.journey;
        for (index, line) in matched.lines {
            let Some(place) = line.reported.and_then(|status| status.place) else {
                continue;
            };
            let Some(port) = possible_port(journey, &place) else {
                continue;
            };
            // Trains and trucks arrive at many small places.
            let is_by_sea = line.event.mode.unwrap_or_else(|| journey.main_mode()) == Mode::Vessel;
            let kind = line.event.kind;
            found.push(UnknownPort {
                position: positions[index],
                name: place.name,
                port: port.clone(),
                is_decisive: kind == StatusKind::Discharged || (kind == StatusKind::Arrived && is_by_sea),
            });
        }
    }
    Ok(found)
}
