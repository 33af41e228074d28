//! Builds the initial amendment for an edit form, and views of a subject as it was before later amendments.

use super::timeline::DecodedRecord;
use super::view_types::View;
use super::views;
use crate::open_ledger::Workspace;
use crate::records::compose::PrivateValues;
use crate::records::private::readable_fields;
use base::error::Result;
use ledger::{Party, Subject, Time};
use systems::logistics::plan::plan_of;
use systems::shared::amendment::Amendment;
use systems::{KindId, Payload, State};

/// Like [`initial_amendment`], from the confirmed records of a subject.
pub fn after_confirmed(workspace: &Workspace, subject: &Subject) -> Result<Option<Payload>> {
    let Some(entry) = workspace.node.entry(subject)? else {
        return Ok(None);
    };
    let mut records = views::view_records(workspace, subject, &entry)?;
    super::voided::remove(subject, &mut records);
    let state = crate::records::texts::open_state(workspace, entry.state)?;
    Ok(initial_amendment(&state, &records))
}

/// The kind of record that amends a subject, if one does.
pub fn amendment_kind(state: &State) -> Option<KindId> {
    match state {
        State::Product(_) => Some(KindId::ProductAmended),
        State::Partner(_) => Some(KindId::PartnerAmended),
        State::Shipment(shipment) if !shipment.is_void() => Some(KindId::ShipmentAmended),
        _ => None,
    }
}

/// The newest value of each private field in the versions of a product or shipment.
pub fn private_fields(workspace: &Workspace, records: &[DecodedRecord]) -> Result<PrivateValues> {
    let is_version = |record: &&DecodedRecord| plan_of(&record.payload).is_some() || record.payload.product().is_some();
    let mut fields = PrivateValues::new();
    for record in records.iter().filter(is_version) {
        fields.extend(readable_fields(workspace, &record.stored.record.id())?);
    }
    fields.retain(|_, value| value.as_str() != Some(""));
    Ok(fields)
}

/// The owner of the shipment that has these records.
pub fn planner_of(records: &[DecodedRecord]) -> Option<Party> {
    let mut plans = records.iter().filter(|record| plan_of(&record.payload).is_some());
    plans.next().map(|first| *first.stored.record.party())
}

/// The next amendment of a subject with these records, changing nothing yet; none if it cannot be amended.
pub fn initial_amendment(state: &State, records: &[DecodedRecord]) -> Option<Payload> {
    let version = state.version();
    let mut newest_first = records.iter().rev().map(|record| &record.payload);
    match state {
        State::Product(_) => {
            let mut details = newest_first.find_map(Payload::product)?.clone();
            details.brought = None;
            Some(Payload::ProductAmended(Amendment::following(version, details)))
        }
        State::Partner(_) => {
            let mut details = newest_first.find_map(Payload::partner)?.clone();
            details.brought = None;
            Some(Payload::PartnerAmended(Amendment::following(version, details)))
        }
        State::Shipment(shipment) => {
            let mut details = newest_first.find_map(plan_of)?.clone();
            // An exception may have given a later ETA than the plan.
            details.eta = shipment.expected;
            Some(Payload::ShipmentAmended(Amendment::of_shipment(
                planner_of(records),
                version,
                details,
            )))
        }
        _ => None,
    }
}

/// A product, partner or party as a document issued at `time` shows it; without a time, as it is now.
pub fn view_at(workspace: &Workspace, subject: &Subject, time: Option<Time>) -> Result<Option<View>> {
    let Some(entry) = workspace.node.entry(subject)? else {
        return Ok(None);
    };
    let mut records = Vec::new();
    for record in views::view_records(workspace, subject, &entry)? {
        let edits = matches!(
            record.payload,
            Payload::ProductAmended(_) | Payload::PartnerAmended(_) | Payload::Updated(_)
        );
        if !edits || time.map_or(Ok(true), |time| workspace.node.existed_at(&record.stored, time))? {
            records.push(record);
        }
    }
    views::build_view(&workspace.pending(), subject, &entry, &records)
}
