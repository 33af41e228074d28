//! Warns when an amendment replaces a container that has statuses. The statuses pass to the new number, which is right
//! only if the old number was mistyped.

use base::error::Result;
use systems::{Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::pending::PendingView;
use workspace::signing::types::SigningEffect;

/// The replaced container numbers and the new ones, each separated by commas.
pub struct Replacement {
    pub old: String,
    pub new: String,
}

/// `None` unless an amendment both drops a container that has statuses and adds a new number.
pub fn find(pending: &PendingView<'_>, payload: &Payload) -> Result<Option<Replacement>> {
    let Payload::ShipmentAmended(amendment) = payload else {
        return Ok(None);
    };
    let plan = &amendment.details;
    let Ok(shipment) = SubjectType::Shipment.subject(&pending.workspace.party(), &plan.number) else {
        return Ok(None);
    };
    let progress = super::progress(pending, &shipment)?;
    let mut added = Vec::from_iter(plan.containers().cloned());
    let mut replaced = Vec::new();
    for cargo in progress.into_iter().flat_map(|progress| progress.containers) {
        // Only events that we can correct have an id; the packing and other firms' reports have none.
        let has_statuses = cargo.history.iter().any(|event| event.id.is_some());
        match cargo.container {
            Some(number) if added.contains(&number) => added.retain(|other| *other != number),
            Some(number) if has_statuses => replaced.push(number),
            _ => {}
        }
    }
    Ok((!added.is_empty() && !replaced.is_empty()).then(|| Replacement {
        old: replaced.join(", "),
        new: added.join(", "),
    }))
}

pub(crate) fn warning(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let found = find(&signing.workspace.pending(), signing.payload)?;
    Ok(found.map(|numbers| {
        effect_message("consequence.container-replaced", [])
            .with_value("old", numbers.old)
            .with_value("new", numbers.new)
    }))
}
