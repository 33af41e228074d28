//! Applies an amendment to a contract. Clauses keep their indices: one that ends stays with what has accrued, and new
//! ones are appended.

use super::evaluate::{TrustLevel, count_so_far, evaluate_clause};
use super::records::AmendmentOffered;
use super::state::{Added, ContractState, Term};
use crate::shared::money::Bps;
use ledger::Time;

impl ContractState {
    /// The contract with this amendment in force from `now` on.
    #[must_use]
    pub fn amended(&self, amendment: &AmendmentOffered, now: Time) -> Self {
        let mut next = self.clone();
        for (index, term) in (0..).zip(&mut next.terms) {
            if amendment.ended.contains(&index) {
                term.limit = Some(self.accrued(term, now));
            }
        }
        for clause in &amendment.clauses {
            let mut term = Term::new(clause);
            let count = count_so_far(&term, self, now);
            term.added = Some(Added { at: now, count });
            next.terms.push(term);
        }
        (next.amendment, next.dispute_days, next.third_party) = (None, amendment.dispute_days, amendment.third_party);
        next
    }

    /// The most that the creditor could claim under a clause now, or has claimed.
    fn accrued(&self, term: &Term, now: Time) -> Bps {
        let by = |trust| evaluate_clause(term, self, now, trust).share;
        let claimed = self.claim_value(term).map_or(term.met, |worth| worth.share);
        claimed.max(by(TrustLevel::All)).max(by(TrustLevel::Independent))
    }
}
