//! Adds to a void or correction of our movement the other movements that then count for its orders and contracts. Those
//! keep only the first report of the goods at their place, so the record must cite the reports that replace it. For
//! example, if we void our arrival in Hamburg and the carrier has reported one too, the void cites the carrier's.

use super::history::{History, stop_of};
use base::error::Result;
use ledger::Hash;
use std::collections::BTreeSet;
use systems::logistics::records::{CitedMovement, Corrected, place_of_movement};
use systems::logistics::state::ShipmentState;
use systems::shared::void::Void;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;

/// Citations are needed only if the shipment has an order and another firm has reported on it too.
fn is_needed(workspace: &Workspace, shipment: &ShipmentState) -> bool {
    shipment.tells.iter().any(|told| told.is_a(SubjectType::Order))
        && shipment.events.iter().any(|event| event.party != workspace.party())
}

/// The movements from `first` on, except those with a corrected place, which validators cannot check.
fn movements_from(history: &History, first: Hash) -> Result<Vec<CitedMovement>> {
    let events = &history.state.events;
    let start = events.iter().position(|event| event.record == first).unwrap_or(0);
    let mut movements = Vec::new();
    for event in &events[start..] {
        if let Some((record, corrected)) = history.find(&event.record) {
            let cited = CitedMovement::of(record, event.time)?;
            movements.extend(cited.filter(|cited| place_of_movement(corrected) == Some(&cited.place)));
        }
    }
    Ok(movements)
}

/// Cites only other firms' movements, because our own later ones are voided and entered again.
pub(super) fn complete_void(workspace: &Workspace, history: &History, void: &mut Void) -> Result<()> {
    if stop_of(&void.original).is_some() && is_needed(workspace, &history.state) {
        let mut cites = movements_from(history, void.record)?;
        cites.retain(|cited| cited.party != workspace.party());
        void.cites = (!cites.is_empty()).then_some(cites);
    }
    Ok(())
}

/// Cites the corrected movement, and the later ones too if its place changes, since only then can one of them replace
/// it. `changed` are left out: earlier records of the same batch may have corrected them.
pub(crate) fn complete_correction(
    workspace: &Workspace,
    corrected: &mut Corrected,
    changed: &BTreeSet<Hash>,
) -> Result<()> {
    corrected.cites = None;
    if let Some(State::Shipment(shipment)) = workspace.pending().state(&corrected.shipment)?.as_deref()
        && is_needed(workspace, shipment)
    {
        let history = History::load(workspace, &corrected.shipment)?;
        let mut cites = movements_from(&history, corrected.record)?;
        cites.retain(|cited| corrected.place.is_some() || cited.record == corrected.record);
        cites.retain(|cited| !changed.contains(&cited.record));
        corrected.cites = (!cites.is_empty()).then_some(cites);
    }
    Ok(())
}
