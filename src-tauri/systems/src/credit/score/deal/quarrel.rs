//! Where the two sides of a deal say different things, and where they have made good what went wrong.

use super::super::{DAY, Side};
use super::bill::Bill;
use super::verdict::Proof;
use super::{Deal, Said, Voice, Word};
use ledger::Time;
use std::collections::BTreeMap;

/// How long the other side may take to say that money or goods have come, before it seems that they have not.
const SILENCE: i64 = 30 * DAY;
/// The longest time that a contract gives to dispute a claim; a refund may take as long.
const DISPUTE: i64 = 60 * DAY;

#[derive(Default)]
pub(super) struct Quarrel {
    /// What the firm owed because something went wrong, and has settled.
    pub(super) made_good: Proof,
    /// It says that it has refunded, and the buyer that no money came.
    pub(super) unpaid: bool,
    /// What stands open between the two.
    pub(super) open: Proof,
}

/// What a clause of the contract has come to.
#[derive(Default)]
struct Claim {
    /// Who is owed it.
    creditor: Option<Voice>,
    claimed: Proof,
    disputed: Proof,
    /// Both have agreed: on something, or on nothing.
    agreed: Option<bool>,
    met: bool,
}

impl Quarrel {
    /// Seen from this side.
    pub(super) fn of(deal: &Deal, side: Side, now: Time) -> Self {
        let mut quarrel = Self::default();
        let past = |since: Option<Time>, days: i64| since.is_some_and(|since| now > since.plus_millis(days));
        quarrel.claims(deal, side, &past);
        quarrel.returns(deal, side, &past);
        // Who has goods and says nothing to their invoice stands no better than who denies it. The seller has done nothing wrong by that. Who says that
        // nothing came has them if somebody who is neither side says so.
        let others = |said: &Said| matches!((said.voice, &said.word), (Voice::Other(_), Word::There { .. }));
        let has_goods = side == Side::Buyer && (!deal.arrivals().is_empty() || deal.said.values().any(others));
        for bill in deal.bills().into_values().filter(Bill::is_open) {
            let unheard = past(bill.paid.time, SILENCE);
            let ignored = has_goods && bill.is_ignored() && past(bill.due, SILENCE);
            let said = [
                (bill.is_denied(), bill.denied),
                (unheard, bill.paid),
                (ignored, bill.made),
            ];
            said.into_iter()
                .filter(|(open, _)| *open)
                .for_each(|(_, proof)| quarrel.open.join(proof));
        }
        if side == Side::Seller {
            quarrel.arrivals(deal, past(Some(deal.due(Some(now))), SILENCE));
        }
        quarrel
    }

    /// Goods came late, as the buyer alone says, or not at all.
    fn arrivals(&mut self, deal: &Deal, overdue: bool) {
        let arrivals = deal.arrivals();
        // What no file tells the buyer does: it lets such an order go.
        let let_go = |said: &Said| said.voice == Voice::Side(Side::Buyer) && said.word == Word::InVain;
        let known = !deal.entered || deal.said.values().any(let_go);
        if overdue && known && arrivals.is_empty() {
            let (time, records) = (Some(deal.by), vec![deal.record]);
            self.open.join(Proof { time, records });
        }
        let blamed = arrivals
            .into_values()
            .filter(|arrival| arrival.is_blamed(deal.due(arrival.came())));
        blamed.for_each(|arrival| self.open.join(arrival.proof));
    }

    fn claims(&mut self, deal: &Deal, side: Side, past: &dyn Fn(Option<Time>, i64) -> bool) {
        let us = Voice::Side(side);
        for claim in deal.claims().into_values() {
            let (we_owe, disputed) = (claim.creditor != Some(us), claim.disputed.time.is_some());
            match claim.agreed {
                Some(true) if we_owe => self.made_good.join(claim.claimed),
                None if claim.met && !disputed && we_owe => self.made_good.join(claim.claimed),
                // Who says of a disputed claim that it is met lets it go.
                Some(_) => {}
                None if claim.met => {}
                None if disputed => self.open.join(claim.disputed),
                None if we_owe && past(claim.claimed.time, DISPUTE) => self.open.join(claim.claimed),
                None => {}
            }
        }
    }

    fn returns(&mut self, deal: &Deal, side: Side, past: &dyn Fn(Option<Time>, i64) -> bool) {
        for (record, asked) in &deal.said {
            let Word::Return { withdrawn } = asked.word else {
                continue;
            };
            let (request, agreed) = (*record, false);
            let said = |voice, word: Word| {
                let mut said = deal.said.values();
                said.any(|said| said.voice == Voice::Side(voice) && said.word == word)
            };
            let refunded = said(Side::Seller, Word::Refunded { request });
            let declined = |voice| said(voice, Word::ReturnAnswered { request, agreed });
            let came = |came| said(Side::Buyer, Word::RefundAnswered { request, came });
            let unpaid = refunded && came(false) && !came(true);
            let mut proof = Proof::default();
            proof.add(record, asked);
            if unpaid {
                self.unpaid |= !withdrawn && side == Side::Seller;
                self.open.join(proof);
            } else if withdrawn {
                // Nobody has done wrong.
            } else if refunded && side == Side::Seller {
                self.made_good.join(proof);
            } else if !refunded && !declined(Side::Buyer) && (declined(Side::Seller) || past(proof.time, DISPUTE)) {
                self.open.join(proof);
            }
        }
    }
}

impl Deal {
    /// Claims by their clause.
    fn claims(&self) -> BTreeMap<u8, Claim> {
        let mut claims: BTreeMap<u8, Claim> = BTreeMap::new();
        for (record, said) in &self.said {
            let clause = match &said.word {
                Word::Claimed { clause } | Word::Met { clause } => *clause,
                Word::Disputed { claim } | Word::Agreed { claim, .. } => {
                    match self.said.get(claim).map(|said| &said.word) {
                        Some(Word::Claimed { clause }) => *clause,
                        _ => continue,
                    }
                }
                _ => continue,
            };
            let claim = claims.entry(clause).or_default();
            match &said.word {
                Word::Claimed { .. } => {
                    claim.creditor = Some(said.voice);
                    claim.claimed.add(record, said);
                }
                Word::Disputed { .. } => claim.disputed.add(record, said),
                Word::Agreed { something, .. } => claim.agreed = Some(*something || claim.agreed == Some(true)),
                _ => claim.met = true,
            }
        }
        // A deposit that was met without ever having been claimed is no quarrel.
        claims.retain(|_, claim| claim.creditor.is_some());
        claims
    }
}
