//! Warns of the deadlines that a new ETA misses, before it is signed.

use super::contracts::contracts_at_risk;
use super::types::ContractAtRisk;
use base::error::Result;
use ledger::{Subject, Time};
use print::values;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// The shipment and the ETA that a payload sets.
fn stated_eta(signing: &SigningContext<'_>) -> Option<(Subject, Time)> {
    match signing.payload {
        Payload::ExceptionRaised(exception) => Some((exception.shipment.clone(), exception.expected?)),
        Payload::ShipmentAmended(amendment) => Some((amendment.subject(signing.us).ok()?, amendment.details.eta?)),
        _ => None,
    }
}

/// The deadlines that a new ETA misses.
pub(crate) fn eta_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let Some((shipment, arrival)) = stated_eta(signing) else {
        return Ok(Vec::new());
    };
    let pending = signing.workspace.pending();
    if matches!(pending.state(&shipment)?.as_deref(), Some(State::Shipment(state)) if state.expected == Some(arrival)) {
        return Ok(Vec::new());
    }
    let effect = |risk: ContractAtRisk| {
        let effect = match &risk.penalty {
            _ if risk.lacks_eta_at.is_some() => effect_message("consequence.eta-stop-unknown", [("party", risk.party)]),
            Some(penalty) => {
                let amount = values::money(penalty);
                effect_message("consequence.eta-penalty", [("party", risk.party), ("amount", amount)])
            }
            None => effect_message("consequence.eta-late", [("party", risk.party)]),
        };
        effect.with_value("number", risk.number).with_value("by", risk.by)
    };
    let contracts = contracts_at_risk(&pending, &shipment, arrival)?;
    Ok(contracts.into_iter().map(effect).collect())
}
