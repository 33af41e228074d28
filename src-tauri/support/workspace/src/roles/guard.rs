//! Refuses new records that their signer's role does not cover.
//!
//! The rules see one kind of annotation for a parcel's status and for a payment, so they cannot tell. Readers do not
//! ask: what is stored keeps counting.

use super::ColleagueRole;
use super::duties::Duty;
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Record, Subject};
use std::collections::BTreeMap;
use systems::shared::void::{is_void, voided_by};
use systems::{State, Violation};

fn is_annotation(record: &Record) -> bool {
    record.kind().as_str().ends_with(".annotated.1")
}

/// A key that was granted single kinds has no role, and may do all that these allow.
fn role_of_signer(workspace: &Workspace, record: &Record) -> Result<ColleagueRole> {
    let state = workspace.confirmed_state(&Subject::party(record.party()))?;
    let Some(State::Party(firm)) = state.as_deref() else {
        return Ok(ColleagueRole::All);
    };
    let newest = firm.keys.iter().rfind(|mandate| mandate.key == *record.key());
    let role = newest.and_then(|mandate| ColleagueRole::with_kinds(&mandate.kinds));
    Ok(role.unwrap_or(ColleagueRole::All))
}

/// A void takes the same role as its original.
fn is_covered(workspace: &Workspace, role: ColleagueRole, record: &Record) -> Result<bool> {
    let original = match voided_by(record) {
        Some(id) => workspace.node.known_record(&id)?,
        None => None,
    };
    let booking = original.as_ref().unwrap_or(record);
    let mut duties = booking.commits().iter().filter_map(|field| Duty::of_field(&field.name));
    Ok(!is_annotation(booking) || duties.all(|duty| role.covers(duty)))
}

/// The positions of the records that are not covered.
fn uncovered(workspace: &Workspace, records: &[Record]) -> Result<Vec<usize>> {
    let mut roles = BTreeMap::new();
    let mut positions = Vec::new();
    for (position, record) in records.iter().enumerate() {
        if !is_annotation(record) && !is_void(record) {
            continue;
        }
        let role = match roles.get(record.key()) {
            Some(known) => *known,
            None => role_of_signer(workspace, record)?,
        };
        roles.insert(*record.key(), role);
        if role != ColleagueRole::All && !is_covered(workspace, role, record)? {
            positions.push(position);
        }
    }
    Ok(positions)
}

fn refusal() -> Violation {
    Violation::new("shared.mandate", "proof")
}

/// Validates records in order, under the rules and their signer's role.
pub fn check_with_role(workspace: &Workspace, records: &[Record]) -> Result<Vec<std::result::Result<(), Violation>>> {
    let mut outcomes = workspace.node.check(records)?;
    for position in uncovered(workspace, records)? {
        outcomes[position] = Err(refusal());
    }
    Ok(outcomes)
}

/// The last check before the outbox, for work that has had no review.
pub(crate) fn require_role(workspace: &Workspace, records: &[Record]) -> Result<()> {
    if uncovered(workspace, records)?.is_empty() {
        Ok(())
    } else {
        Err(refusal().into())
    }
}
