//! Finds the open disputes of a deal, and the problems that its two sides have remedied.

use super::super::{Model, Side};
use super::award::Penalty;
use super::verdict::SupportingRecords;
use super::{Deal, DealEventKind, Reporter};
use ledger::{DAY_MILLIS, Time};
use std::collections::BTreeMap;

/// The longest dispute period that a contract allows; a refund may take as long.
const MAX_DISPUTE_PERIOD: i64 = 60 * DAY_MILLIS;

#[derive(Default)]
pub(super) struct Disputes {
    /// Refunds and penalties that the firm owed and has settled.
    pub(super) remedied: SupportingRecords,
    /// Whether the firm reported a refund that the buyer denies receiving.
    pub(super) refund_missing: bool,
    /// Awards against the firm that are unpaid and not yet overdue.
    pub(super) open_awards: SupportingRecords,
    /// Those that are overdue.
    pub(super) overdue_awards: SupportingRecords,
    /// The unresolved disputes.
    pub(super) open: SupportingRecords,
}

/// The claims on one contract clause, aggregated.
#[derive(Default)]
struct ClauseClaims {
    /// The claimant.
    creditor: Option<Reporter>,
    claimed: SupportingRecords,
    disputed: SupportingRecords,
    /// If settled: whether for an amount above zero.
    agreed: Option<bool>,
    met: bool,
}

impl Disputes {
    /// Collects the disputes of a deal from this side's point of view.
    pub(super) fn from_deal(deal: &Deal, side: Side, now: Time, model: Model) -> Self {
        let mut disputes = Self::default();
        let past = |since: Option<Time>, days: i64| since.is_some_and(|since| now > since.plus_millis(days));
        let mut claims = deal.claims();
        if model >= Model::Two {
            disputes.take_unpaid_awards(deal, &mut claims, side, now);
        }
        disputes.add_claims(claims, side, &past);
        disputes.add_returns(deal, side, &past);
        if model <= Model::Two {
            disputes.open.merge(deal.set_4_disputes(side, now));
        }
        disputes
    }

    /// Moves the awards that this side has not paid out of `claims`. Its other debts count as met only if paid in full.
    fn take_unpaid_awards(&mut self, deal: &Deal, claims: &mut BTreeMap<u8, ClauseClaims>, side: Side, now: Time) {
        claims.retain(|clause, claim| {
            if claim.creditor == Some(Reporter::Side(side)) {
                return true;
            }
            let penalty = deal.penalty(*clause, now);
            claim.met = matches!(penalty, Penalty::Met);
            match penalty {
                Penalty::Met | Penalty::Claimed => return true,
                Penalty::Open(proof) => self.open_awards.merge(proof),
                Penalty::Overdue(proof) => self.overdue_awards.merge(proof),
            }
            false
        });
    }

    fn add_claims(&mut self, claims: BTreeMap<u8, ClauseClaims>, side: Side, past: &dyn Fn(Option<Time>, i64) -> bool) {
        let us = Reporter::Side(side);
        for claim in claims.into_values() {
            let we_owe = claim.creditor != Some(us);
            let disputed = claim.disputed.time.is_some();
            match claim.agreed {
                Some(true) if we_owe => self.remedied.merge(claim.claimed),
                None if claim.met && !disputed && we_owe => self.remedied.merge(claim.claimed),
                // Marking a disputed claim as met waives it.
                Some(_) => {}
                None if claim.met => {}
                None if disputed => self.open.merge(claim.disputed),
                None if we_owe && past(claim.claimed.time, MAX_DISPUTE_PERIOD) => self.open.merge(claim.claimed),
                None => {}
            }
        }
    }

    fn add_returns(&mut self, deal: &Deal, side: Side, past: &dyn Fn(Option<Time>, i64) -> bool) {
        for (record, request_event) in &deal.said {
            let DealEventKind::Return { withdrawn } = request_event.word else {
                continue;
            };
            let request = *record;
            let agreed = false;
            let event = |reporter_side, kind: DealEventKind| {
                let mut event = deal.said.values();
                event.any(|event| event.voice == Reporter::Side(reporter_side) && event.word == kind)
            };
            let refunded = event(Side::Seller, DealEventKind::Refunded { request });
            let declined = |reporter_side| event(reporter_side, DealEventKind::ReturnAnswered { request, agreed });
            let came = |came| event(Side::Buyer, DealEventKind::RefundAnswered { request, came });
            let unpaid = refunded && came(false) && !came(true);
            let mut proof = SupportingRecords::default();
            proof.add(record, request_event);
            if unpaid {
                self.refund_missing |= !withdrawn && side == Side::Seller;
                self.open.merge(proof);
            } else if withdrawn {
                // A withdrawal is no party's fault.
            } else if refunded && side == Side::Seller {
                self.remedied.merge(proof);
            } else if !refunded
                && !declined(Side::Buyer)
                && (declined(Side::Seller) || past(proof.time, MAX_DISPUTE_PERIOD))
            {
                self.open.merge(proof);
            }
        }
    }
}

impl Deal {
    /// Claims by their clause.
    fn claims(&self) -> BTreeMap<u8, ClauseClaims> {
        let mut claims: BTreeMap<u8, ClauseClaims> = BTreeMap::new();
        for (record, event) in &self.said {
            let Some(clause) = self.clause_of(&event.word) else {
                continue;
            };
            let claim = claims.entry(clause).or_default();
            match &event.word {
                DealEventKind::Claimed { .. } => {
                    claim.creditor = Some(event.voice);
                    claim.claimed.add(record, event);
                }
                DealEventKind::Disputed { .. } => claim.disputed.add(record, event),
                DealEventKind::Agreed { share, .. } => claim.agreed = Some(*share > 0 || claim.agreed == Some(true)),
                DealEventKind::Met { .. } => claim.met = true,
                _ => {}
            }
        }
        // A deposit that was met without a claim is not a dispute.
        claims.retain(|_, claim| claim.creditor.is_some());
        claims
    }
}
