//! Previews the effects of signing a vote or a change of the validator set.

use super::stamps::millis_per_record;
use super::validators::{concentrates_weight, current_validators, endangers_quorum};
use base::error::Result;
use ledger::Validator;
use systems::Payload;
use systems::alliance::records::{MemberVouched, ValidatorChange};
use systems::shared::goods::LocalText;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SigningEffect;

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    match signing.payload {
        Payload::ValidatorsProposed(proposed) => proposal_effects(signing.workspace, &proposed.changes),
        Payload::DifficultyVoted(vote) => {
            let millis = LocalText::in_all_languages(&millis_per_record(vote.difficulty).to_string());
            Ok(vec![effect_message("consequence.difficulty", [("millis", millis)])])
        }
        Payload::MemberVouched(record) => Ok(vouching_effects(record)),
        _ => Ok(Vec::new()),
    }
}

fn proposal_effects(workspace: &Workspace, changes: &[ValidatorChange]) -> Result<Vec<SigningEffect>> {
    let mut effects = Vec::new();
    if quorum_needs_new_validators(workspace, changes)? {
        effects.push(effect_message("consequence.new-needed", []));
    }
    let set = current_validators(&workspace.node)?;
    if concentrates_weight(&set, changes) {
        effects.push(effect_message("consequence.weight-concentrated", []));
    }
    if endangers_quorum(workspace, &set, changes) {
        effects.push(effect_message("consequence.quorum-endangered", []));
    }
    Ok(effects)
}

/// A statement replaces the one before it, so the review names both roles.
fn vouching_effects(record: &MemberVouched) -> Vec<SigningEffect> {
    let trader = if record.trader {
        "consequence.vouched-trader"
    } else {
        "consequence.unvouched-trader"
    };
    let inspector = if record.inspector {
        "consequence.vouched-inspector"
    } else {
        "consequence.unvouched-inspector"
    };
    vec![effect_message(trader, []), effect_message(inspector, [])]
}

/// Whether a quorum after these changes would need the added validators. If one of those never runs, it could not be
/// voted out again.
fn quorum_needs_new_validators(workspace: &Workspace, changes: &[ValidatorChange]) -> Result<bool> {
    let set = current_validators(&workspace.node)?;
    let new = changes.iter().filter(|change| set.get(&change.key).is_none());
    let new: u64 = new.map(|change| change.weight).sum();
    let weight = |one: &Validator| {
        let change = changes.iter().find(|change| change.key == one.key);
        change.map_or(one.weight, |change| change.weight)
    };
    let remaining: u64 = set.validators().iter().map(weight).sum();
    // A quorum is more than two thirds of the weight.
    Ok(remaining * 3 <= (remaining + new) * 2)
}
