//! Who would lose by a correction, whichever way it takes (protocol section 44).
//!
//! These checks span the systems, and hold whatever the rules of the original's system allow. They bind the two sides
//! of a trade. A carrier or inspector gains nothing, and could not foresee a refusal, since it reads no order.
//!
//! Only a void can cite a consent. From rule set 4 on, any other correction with a loser is therefore refused.

mod restatement;
#[cfg(test)]
mod tests;
mod voids;

pub use restatement::{Loss, Restatement, may_restate};

use crate::contracts::evaluate::{TrustLevel, evaluate_clause};
use crate::contracts::records::Side;
use crate::contracts::state::{ContractState, Term};
use crate::shared::context::{BlockContext, Context, Result};
use crate::{Payload, RuleSet, State, is_sink};
use ledger::{Party, Record, Time};

/// Refuses a correction by which another firm would lose without having agreed.
pub(crate) fn check(record: &Record, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    voids::check(record, payload, ctx)?;
    if ctx.alliance.rules < RuleSet::Four || !may_restate(payload) {
        return Ok(());
    }
    let subjects = record.subjects().iter();
    let states = Vec::from_iter(subjects.filter_map(|subject| Some((subject, ctx.state(subject)?))));
    let restatement = Restatement {
        author: record.party(),
        payload,
        states: &states,
        referred: ctx.records,
        at: block_of(ctx),
    };
    restatement.loss().map_or(Ok(()), |loss| Err(loss.refusal()))
}

const fn block_of<'a>(ctx: &Context<'a>) -> BlockContext<'a> {
    BlockContext {
        height: ctx.height,
        time: ctx.time,
        alliance: ctx.alliance,
    }
}

/// Whether a score or, from rule set 4 on, a contract rests on the events of this order.
fn is_relied_on(order: &State, rules: RuleSet) -> bool {
    let has_contract = order.order().is_some_and(|order| order.contract.is_some());
    order.subscribers().iter().any(is_sink) || (has_contract && rules >= RuleSet::Four)
}

/// The other side, if a side's record lowers what it owes under a clause, or raises what it is owed.
fn penalty_loser(author: &Party, before: &ContractState, after: &ContractState, time: Time) -> Option<Party> {
    let side = before.side_of(author)?;
    let owed = |contract: &ContractState, term: &Term| {
        let accrued = |trust| evaluate_clause(term, contract, time, trust).share;
        [
            accrued(TrustLevel::All),
            accrued(TrustLevel::Independent),
            contract.outstanding_share(term),
        ]
    };
    let gains = before.terms.iter().zip(&after.terms).any(|(old, new)| {
        let is_debtor = old.clause.debtor() == side;
        let mut shares = owed(before, old).into_iter().zip(owed(after, new));
        shares.any(|(was, is)| if is_debtor { is < was } else { is > was })
    });
    gains.then_some(match side {
        Side::Buyer => before.seller,
        Side::Seller => before.buyer,
    })
}
