//! Tells the read model when to derive a contract or dispute again, because a deadline passes or a penalty grows
//! without any new record.

use base::error::Result;
use ledger::{DAY_MILLIS, Time};
use systems::State;
use systems::contracts::evaluate::clause_outcome;
use systems::contracts::records::Condition;
use systems::contracts::state::{ContractState, Term};
use workspace::read_model::Derivation;

/// A clause that stays the same for a hundred years is final.
const HORIZON_MILLIS: i64 = 100 * 365 * DAY_MILLIS;
/// How much older than this derivation the view may be, if another system has built it.
const VIEW_AGE_MILLIS: i64 = 60_000;

pub(super) fn declare_moments(derivation: &Derivation<'_>) -> Result<()> {
    if !derivation.is_open() {
        return Ok(());
    }
    let now = derivation.workspace.clock.now();
    let moments: Vec<Time> = match derivation.found()?.map(|found| &*found.entry.state) {
        Some(State::Contract(contract)) => {
            let terms = contract.terms.iter();
            terms
                .flat_map(|term| clause_moments(contract, term, now))
                .flatten()
                .collect()
        }
        Some(State::Dispute(dispute)) => Vec::from_iter(dispute.referral.map(|referral| referral.until)),
        _ => Vec::new(),
    };
    for moment in moments {
        derivation.expire_after(moment);
    }
    Ok(())
}

/// The moments after which a clause's entry on Home may change.
fn clause_moments(contract: &ContractState, term: &Term, now: Time) -> [Option<Time>; 5] {
    let deadline = match &term.clause.when {
        Condition::Uncertified { by, .. } | Condition::Due { by, .. } => Some(*by),
        _ => None,
    };
    [
        deadline,
        term.claim.as_ref().and_then(|claim| claim.referred),
        // A claim is due at this time, not after it.
        contract.claim_value(term).map(|claim| claim.until.plus_millis(-1)),
        unchanged_until(contract, term, now.plus_millis(-VIEW_AGE_MILLIS)),
        unchanged_until(contract, term, now),
    ]
}

/// The last moment at which a clause has the amount that it has at `start`. Amounts only grow with time, so bisection
/// finds it without a second calculation of grace days, holds and caps.
fn unchanged_until(contract: &ContractState, term: &Term, start: Time) -> Option<Time> {
    let amount_after = |millis: i64| {
        let outcome = clause_outcome(term, contract, start.plus_millis(millis));
        (outcome.share, outcome.grows)
    };
    let current = amount_after(0);
    let mut same = 0_i64;
    let mut changed = HORIZON_MILLIS;
    if amount_after(changed) == current {
        return None;
    }
    while changed - same > 1 {
        let middle = same.midpoint(changed);
        if amount_after(middle) == current {
            same = middle;
        } else {
            changed = middle;
        }
    }
    Some(start.plus_millis(same))
}
