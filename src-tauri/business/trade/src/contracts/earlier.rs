//! Handles a contract that is concluded after shipping has begun. Its offer is followed by a statement of what has
//! happened to the order so far, which the other side checks against its own records before it accepts.

use super::sign_preview::ContractPerspective;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use systems::contracts::earlier::replay;
use systems::contracts::records::{ContractAccepted, ContractOffered, EarlierFacts, FactsStated};
use systems::contracts::state::ContractState;
use systems::{CommittedRecord, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::Lookups;
use workspace::signing::types::SigningEffect;

const ALL_RECORDS: usize = usize::MAX;

/// Replays the first `count` records of an offer's order; `None` unless shipping has begun without a contract.
fn replay_order(
    workspace: &Workspace,
    offer: &ContractOffered,
    count: usize,
) -> Result<Option<(ContractState, EarlierFacts)>> {
    let pending = workspace.pending();
    let Some(found) = pending.find(&offer.order)? else {
        return Ok(None);
    };
    let whole = Lookups::run(|lookups| {
        systems::parts::whole_state(&found.entry.state, &|part: &Subject| lookups.value(pending.state(part)))
    })?;
    let order = whole.as_deref().and_then(State::order);
    let Some(order) = order.filter(|order| order.planned && order.contract.is_none()) else {
        return Ok(None);
    };
    // A large order keeps its lines in further subjects, its parts.
    let in_parts = found.entry.state.order().is_some_and(|order| order.parts.is_some());
    // The statement counts void records too.
    let signed = pending.signed_history(&offer.order)?;
    let history = signed.iter().take(count);
    let history: Vec<CommittedRecord<'_>> = history.map(DecodedRecord::as_committed).collect();
    let counted = [order.received_amounts, order.rejected_amounts];
    Ok(Some(replay(offer, counted, in_parts, &history)))
}

/// The payloads of a contract's records, oldest first.
fn payloads_of(workspace: &Workspace, contract: &Subject) -> Result<Vec<Payload>> {
    let records = workspace.pending().find(contract)?.map(|found| found.records);
    Ok(records.into_iter().flatten().map(|one| one.payload).collect())
}

/// Completes a payload with the order's earlier facts. For an offer it returns the further record that states them.
/// A statement gets the current facts, and an acceptance gets the id of the statement that it accepts.
pub(super) fn complete_payload(workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
    match payload {
        Payload::ContractOffered(offer) => {
            // The rules report a number that is too long.
            let contract = SubjectType::Contract.subject(&workspace.party(), &offer.number).ok();
            let replayed = replay_order(workspace, offer, ALL_RECORDS)?;
            if let (Some(contract), Some((_, facts))) = (contract, replayed) {
                return Ok(Some(Payload::FactsStated(FactsStated {
                    contract,
                    order: offer.order.clone(),
                    earlier: Box::new(facts),
                })));
            }
        }
        Payload::FactsStated(stated) => {
            if let Some(Payload::ContractOffered(offer)) = payloads_of(workspace, &stated.contract)?.first()
                && let Some((_, facts)) = replay_order(workspace, offer, ALL_RECORDS)?
            {
                *stated.earlier = facts;
            }
        }
        Payload::ContractAccepted(accepted) if accepted.facts.is_none() => {
            let order = workspace.pending().state(&accepted.order)?;
            accepted.facts = order.and_then(|order| Some(order.order()?.stated?.record));
        }
        _ => {}
    }
    Ok(None)
}

/// Refuses to accept facts that our own copy of the order's records does not give. No rule can check them.
pub(super) fn check_acceptance(workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
    let Payload::ContractAccepted(ContractAccepted {
        contract,
        facts: Some(_),
        ..
    }) = payload
    else {
        return Ok(None);
    };
    let payloads = payloads_of(workspace, contract)?;
    // The rules have checked that the acceptance names the newest statement.
    let stated = payloads.iter().rev().find_map(|payload| match payload {
        Payload::FactsStated(stated) => Some(&*stated.earlier),
        _ => None,
    });
    if let (Some(Payload::ContractOffered(offer)), Some(stated)) = (payloads.first(), stated)
        && let Some((_, replayed)) = replay_order(workspace, offer, stated.records as usize)?
        && replayed == *stated
    {
        return Ok(None);
    }
    Ok(Some(ErrorCode::ContractFactsDiffer.into()))
}

/// Says in the review what either side would owe as soon as the contract is concluded.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let offer = match signing.payload {
        Payload::ContractOffered(_) => Some(signing.payload.clone()),
        Payload::FactsStated(FactsStated { contract, .. })
        | Payload::ContractAccepted(ContractAccepted {
            contract,
            facts: Some(_),
            ..
        }) => payloads_of(workspace, contract)?.into_iter().next(),
        _ => None,
    };
    let Some(Payload::ContractOffered(offer)) = offer else {
        return Ok(Vec::new());
    };
    let Some((contract, _)) = replay_order(workspace, &offer, ALL_RECORDS)? else {
        return Ok(Vec::new());
    };
    let perspective = ContractPerspective::new(workspace, signing.us, &offer.order, [&offer.buyer, &offer.seller])?;
    let mut effects = perspective.accrued(&contract, &contract.terms, workspace.clock.now());
    let code = if effects.is_empty() {
        "consequence.accrued-nothing"
    } else {
        "consequence.shipping-begun"
    };
    effects.insert(0, effect_message(code, []));
    Ok(effects)
}
