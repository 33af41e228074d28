//! Computes the current value of a contract claim and the amounts due.
//!
//! A claim names a time and an amount. While it can be disputed, its value follows the underlying records, up to the
//! amount claimed; a statement by the debtor alone disputes it instead of lowering it. Once it is due, only the
//! claimant can report an earlier arrival. A later, higher claim preserves the amount already due.

use super::evaluate::{TrustLevel, evaluate_clause};
use super::state::{ContractState, Term};
use crate::shared::facts::Due;
use crate::shared::money::Bps;
use ledger::Time;

/// The current value of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClaimValue {
    /// Share of the contract's value.
    pub share: Bps,
    /// Whether the debtor disputes it, explicitly or by an unconfirmed statement about goods or payment.
    pub disputed: bool,
    /// Last witnessed time to dispute it; then it is due.
    pub until: Time,
}

impl ContractState {
    /// The current value of the claim on a clause, if there is one.
    #[must_use]
    pub fn claim_value(&self, term: &Term) -> Option<ClaimValue> {
        let claim = term.claim.as_ref()?;
        if let Some(share) = claim.settled {
            let disputed = false;
            let until = Time::MIN;
            return Some(ClaimValue { share, disputed, until });
        }
        let cap = evaluate_clause(term, self, claim.as_of, TrustLevel::BuyerOnly).share;
        let share = claim.worth.max(claim.before).min(cap);
        let more = share > claim.before;
        let disputed = more && (claim.disputed || claim.granted < share);
        let until = if more { claim.until } else { Time::MIN };
        Some(ClaimValue { share, disputed, until })
    }

    /// The claim's value at [`TrustLevel::Independent`] and at [`TrustLevel::All`]. It does not grow after the dispute
    /// period.
    pub(super) fn reevaluate_claim(&self, term: &Term, now: Time) -> Option<[Bps; 2]> {
        let claim = term.claim.as_ref()?;
        let cap = if now <= claim.until {
            claim.share
        } else {
            self.claim_value(term)?.share
        };
        let by = |trust| cap.min(evaluate_clause(term, self, claim.as_of, trust).share);
        Some([TrustLevel::Independent, TrustLevel::All].map(by))
    }

    /// The amount claimed on a clause and not yet met.
    #[must_use]
    pub fn outstanding_share(&self, term: &Term) -> Bps {
        let worth = self.claim_value(term).map_or(0, |worth| worth.share.0);
        Bps(worth.saturating_sub(term.met.0))
    }

    /// The unmet amounts due on a clause: the part due before the newest claim, and the whole claim once it can no
    /// longer be disputed.
    #[must_use]
    pub fn amounts_due(&self, term: &Term) -> [Option<Due>; 2] {
        let Some((claim, worth)) = term.claim.as_ref().zip(self.claim_value(term)) else {
            return [None; 2];
        };
        let due = |share: Bps, from| {
            let debtor = *self.party(term.clause.debtor());
            let met = term.met;
            let share = Bps(share.0.saturating_sub(met.0));
            (share > Bps(0)).then_some(Due {
                debtor,
                share,
                met,
                guaranteed: term.guaranteed.unwrap_or_default(),
                from,
            })
        };
        let all = due(worth.share, worth.until).filter(|_| !worth.disputed);
        [due(claim.before.min(worth.share), Time::MIN), all]
    }
}
