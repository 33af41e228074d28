//! Implements `SubjectState` for contracts: the transitions for offers, claims, disputes and settlements.

use super::evaluate::{Outcome, outcome};
use super::records::{ClauseAmount, Condition, ContractClaimed};
use super::state::{Claim, ContractState, SettlementProposal, Stage, Term};
use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::ContractFacts;
use crate::shared::money::Bps;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Subject, Time};

const DAY: i64 = 24 * 60 * 60 * 1000;

impl ContractState {
    fn term_mut(&mut self, clause: u8) -> Option<&mut Term> {
        self.terms.get_mut(usize::from(clause))
    }

    fn claim_mut(&mut self, found: impl Fn(&Claim) -> bool) -> Option<&mut Claim> {
        let mut claims = self.terms.iter_mut().filter_map(|term| term.claim.as_mut());
        claims.find(|claim| found(claim))
    }

    /// The end of the dispute period for a claim made now.
    fn dispute_deadline(&self, now: Time) -> Time {
        now.plus_millis(i64::from(self.dispute_days) * DAY)
    }

    /// Re-evaluates claims that can still be disputed. If the uncontested value rises, the dispute period restarts;
    /// otherwise a creditor could hide a claim behind a goods receipt until the period ends.
    fn reevaluate_claims(&mut self, now: Time) {
        let until = self.dispute_deadline(now);
        let values: Vec<_> = self.terms.iter().map(|term| self.reevaluate_claim(term, now)).collect();
        for (term, values) in self.terms.iter_mut().zip(values) {
            let Some((claim, [independent, all])) = term.claim.as_mut().zip(values) else {
                continue;
            };
            if all > claim.granted.max(claim.before) {
                claim.until = until;
            }
            if now <= claim.until {
                (claim.worth, claim.granted) = (independent, all);
            }
        }
    }

    /// The total that has become due on a clause, including the part already met.
    fn total_due(&self, clause: u8, now: Time) -> Option<Bps> {
        let due = self.contract()?.due(clause, now)?;
        Some(Bps(due.met.0 + due.share.0))
    }

    /// Applies a claim. An earlier dispute carries over, so daily new claims cannot clear it. So does the amount
    /// already due, so claiming the rest does not forfeit it.
    fn apply_claim(&mut self, meta: &RecordMeta<'_>, record: &ContractClaimed, now: Time) {
        let until = self.dispute_deadline(now);
        let before = self.total_due(record.clause, now).unwrap_or_default();
        if let Some(term) = self.term_mut(record.clause) {
            term.claim = Some(Claim {
                as_of: record.as_of,
                before: before.min(record.share),
                disputed: term.claim.as_ref().is_some_and(|before| before.disputed),
                granted: record.share,
                offer: None,
                record: meta.id,
                settled: None,
                share: record.share,
                until,
                worth: record.share,
            });
        }
        self.reevaluate_claims(now);
    }

    fn apply_settlement(&mut self, offer: &Hash) {
        let on_offer = |claim: &Claim| claim.offer.as_ref().is_some_and(|open| open.record == *offer);
        if let Some(claim) = self.claim_mut(on_offer) {
            claim.settled = claim.offer.take().map(|offer| offer.share);
            claim.disputed = false;
        }
    }

    /// Marks the amount due as met, or the whole claim if nothing is due yet. A fully met claim ends, and so does its
    /// dispute; otherwise the creditor could later make the rest due with no chance of dispute.
    fn apply_obligation_met(&mut self, clause: u8, now: Time) {
        let worth = self
            .terms
            .get(usize::from(clause))
            .and_then(|term| self.claim_value(term));
        let worth = worth.map(|worth| worth.share);
        let Some(met) = self.met_if_confirmed(clause, now) else {
            return;
        };
        let Some(term) = self.term_mut(clause) else { return };
        term.met = met;
        if let Some(claim) = term.claim.as_mut().filter(|_| worth <= Some(met)) {
            (claim.disputed, claim.share, claim.worth) = (false, met, met);
        }
    }

    /// The total met on a clause if the creditor confirms it at this time.
    #[must_use]
    pub fn met_if_confirmed(&self, clause: u8, now: Time) -> Option<Bps> {
        let term = self.terms.get(usize::from(clause))?;
        let worth = || self.claim_value(term).map(|worth| worth.share);
        Some(match (&term.clause.when, &term.clause.owes) {
            (Condition::Due { .. }, ClauseAmount::Once { share }) => *share,
            _ => self.total_due(clause, now).or_else(worth).unwrap_or(term.met),
        })
    }
}

impl SubjectState for ContractState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ContractOffered(record) if type_of(subject) == "contract" => Some(Self::from_offer(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::ContractAccepted(_) => next.stage = Stage::Binding,
            Payload::ContractDeclined(_) => next.stage = Stage::Declined,
            Payload::CertificateShown(record) => {
                if let Some(term) = next.term_mut(record.clause) {
                    term.shown = Some(meta.id);
                }
            }
            Payload::ContractClaimed(record) => next.apply_claim(meta, record, at.time),
            Payload::ClaimDisputed(record) => {
                if let Some(claim) = next.claim_mut(|claim| claim.record == record.claim) {
                    claim.disputed = true;
                }
            }
            Payload::SettlementOffered(record) => {
                let by = self.side(meta.party);
                let claim = next.claim_mut(|claim| claim.record == record.claim);
                if let Some((claim, by)) = claim.zip(by) {
                    let (record, share) = (meta.id, record.share);
                    claim.offer = Some(SettlementProposal { by, record, share });
                }
            }
            Payload::SettlementAccepted(record) => next.apply_settlement(&record.offer),
            Payload::ObligationMet(record) => next.apply_obligation_met(record.clause, at.time),
            _ => {
                next.observe(meta, payload, at.time, at.alliance.rules);
                next.reevaluate_claims(at.time);
            }
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        match self.stage {
            Stage::Binding => self.order().map(std::slice::from_ref).unwrap_or_default(),
            Stage::Offered | Stage::Declined => &[],
        }
    }

    /// The total accrued under its clauses, in basis points of its value.
    fn summary(&self, now: Time) -> Option<(&'static str, i64)> {
        let outcomes = self.terms.iter().map(|term| outcome(term, self, now));
        let add = |(owed, grows): (i64, bool), one: Outcome| (owed + i64::from(one.share.0), grows || one.grows);
        let summary = match outcomes.fold((0, false), add) {
            (0, _) => ("nothing-owed", 0),
            (owed, true) => ("owed-growing", owed),
            (owed, false) => ("owed", owed),
        };
        (self.stage == Stage::Binding).then_some(summary)
    }

    fn contract(&self) -> Option<ContractFacts<'_>> {
        Some(ContractFacts {
            order: self.order()?,
            buyer: self.buyer,
            seller: self.seller,
            binding: self.stage == Stage::Binding,
            due: self.terms.iter().map(|term| self.due(term)).collect(),
        })
    }
}
