//! Finds the open disputes of a deal, and the problems that its two sides have remedied.

use super::super::{Model, Side};
use super::award::Penalty;
use super::invoice::{CONFIRMATION_TIMEOUT, InvoiceHistory};
use super::verdict::SupportingRecords;
use super::{Deal, DealEvent, DealEventKind, Reporter};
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
        // A buyer that has the goods and ignores their invoice counts like one that denies it; this is not held against
        // the seller. A buyer that denies delivery has the goods if a third party reports their arrival.
        let others = |event: &DealEvent| {
            matches!(
                (event.voice, &event.word),
                (Reporter::Other(_), DealEventKind::There { .. })
            )
        };
        let has_goods = side == Side::Buyer && (!deal.arrivals().is_empty() || deal.said.values().any(others));
        for invoice in deal.invoices().into_values().filter(InvoiceHistory::is_open) {
            let unconfirmed = past(invoice.paid.time, CONFIRMATION_TIMEOUT);
            let ignored = has_goods && invoice.is_ignored() && past(invoice.due, CONFIRMATION_TIMEOUT);
            let event = [
                (invoice.is_denied(), invoice.denied),
                (unconfirmed, invoice.paid),
                (ignored, invoice.issued),
            ];
            event
                .into_iter()
                .filter(|(open, _)| *open)
                .for_each(|(_, proof)| disputes.open.merge(proof));
        }
        if side == Side::Seller {
            disputes.add_deliveries(
                deal,
                past(Some(deal.extended_deadline(Some(now))), CONFIRMATION_TIMEOUT),
            );
        }
        disputes
    }

    /// Adds deliveries that never arrived, or that only the buyer reports as late.
    fn add_deliveries(&mut self, deal: &Deal, overdue: bool) {
        let arrivals = deal.arrivals();
        // An entered order may have been delivered before any file tracked it, so it counts only if the buyer cancels
        // it.
        let cancelled_by_buyer =
            |event: &DealEvent| event.voice == Reporter::Side(Side::Buyer) && event.word == DealEventKind::InVain;
        let known = !deal.entered || deal.said.values().any(cancelled_by_buyer);
        if overdue && known && arrivals.is_empty() {
            let time = Some(deal.by);
            let records = vec![deal.record];
            self.open.merge(SupportingRecords { time, records });
        }
        let blamed = arrivals
            .into_values()
            .filter(|arrival| arrival.is_late_by_buyer_only(deal.extended_deadline(arrival.earliest())));
        blamed.for_each(|arrival| self.open.merge(arrival.proof));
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
