//! Previews what an amendment changes, and what naming a third party means. The third party is a mediator or arbitrator
//! to whom either side can refer a disputed claim.

use super::sign_preview::ContractPerspective;
use base::error::Result;
use systems::contracts::records::{AmendmentAnswered, AmendmentOffered, ThirdParty, ThirdPartyRole};
use systems::contracts::wording;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SigningEffect;

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let third_party = match signing.payload {
        Payload::AmendmentOffered(amendment)
        | Payload::AmendmentAnswered(AmendmentAnswered {
            agreed: Some(amendment),
            ..
        }) => return amendment_effects(signing, amendment),
        Payload::ContractOffered(offer) => offer.third_party,
        Payload::ContractAccepted(accepted) => match workspace.pending().state(&accepted.contract)?.as_deref() {
            Some(State::Contract(contract)) => contract.third_party,
            _ => None,
        },
        _ => None,
    };
    match third_party {
        Some(third) => Ok(vec![third_party_effect(workspace, &third)?]),
        None => Ok(Vec::new()),
    }
}

fn third_party_effect(workspace: &Workspace, third: &ThirdParty) -> Result<SigningEffect> {
    let code = match third.role {
        ThirdPartyRole::Mediator => "consequence.mediator-named",
        ThirdPartyRole::Arbitrator => "consequence.arbitrator-named",
    };
    party_effect(workspace, code, &PartyRef::Party(third.party))
}

fn amendment_effects(signing: &SigningContext<'_>, amendment: &AmendmentOffered) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let now = signing.workspace.clock.now();
    let state = workspace.pending().state(&amendment.contract)?;
    let Some(State::Contract(contract)) = state.as_deref() else {
        return Ok(Vec::new());
    };
    let Some(order) = contract.order() else {
        return Ok(Vec::new());
    };
    let perspective = ContractPerspective::new(workspace, signing.us, order, [&contract.buyer, &contract.seller])?;
    let next = contract.amended(amendment, now);
    let mut effects = Vec::new();
    for term in (amendment.ended.iter()).filter_map(|index| next.terms.get(usize::from(*index))) {
        let amount = ("amount", perspective.amount_of(term.limit.unwrap_or_default()));
        let title = ("clause", wording::clause_title(&term.clause.when));
        effects.push(effect_message("consequence.clause-ends", [title, amount]));
    }
    if !amendment.clauses.is_empty() {
        effects.push(effect_message("consequence.clauses-added", []));
        effects.extend(perspective.obligations(amendment.clauses.iter(), contract.by));
        let added = next.terms.get(contract.terms.len()..).unwrap_or_default();
        effects.extend(perspective.accrued(&next, added, now));
    }
    match (contract.third_party, next.third_party) {
        (before, Some(third)) if before != Some(third) => effects.push(third_party_effect(workspace, &third)?),
        (Some(third), None) => {
            let removed = PartyRef::Party(third.party);
            effects.push(party_effect(workspace, "consequence.third-party-removed", &removed)?);
        }
        _ => {}
    }
    Ok(effects)
}
