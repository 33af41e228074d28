//! Tracks the periods in which customs held a contract's goods.
//!
//! An authority's decision is never rejected because of a contract, so a full list is condensed instead.

use super::evaluate::{Step, TrustLevel, evaluate_clause};
use super::observations::{fingerprint, is_same_record};
use super::state::ContractState;
use crate::RuleSet;
use crate::customs::records::{CustomsDecided, Decision};
use crate::shared::context::RecordMeta;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};

/// Maximum number of holds stored individually.
pub(super) const fn hold_limit(rules: RuleSet) -> usize {
    match rules {
        RuleSet::One => 6,
        _ => 24,
    }
}

/// A period in which customs held the goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hold {
    /// Whether it is excused: the seller was not at fault.
    pub apart: bool,
    /// Fingerprint of the filing, or of the buyer if its filing was refused through its own fault. Empty in a packed
    /// state once the hold has ended.
    pub filing: String,
    /// Start of the hold.
    pub from: Time,
    /// RecordId of the decision.
    pub record: Hash,
    /// End of the hold; `None` while it lasts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

impl Hold {
    /// Its end, if no later decision or appeal can change it.
    fn final_end(&self) -> Option<Time> {
        self.until.filter(|_| self.apart)
    }
}

impl ContractState {
    /// Applies a customs decision. Each holding decision starts its own hold, so that an appeal affects only that one.
    pub(super) fn apply_customs_decision(
        &mut self,
        meta: &RecordMeta<'_>,
        record: &CustomsDecided,
        now: Time,
        rules: RuleSet,
    ) {
        let filing = fingerprint(&record.filing);
        let at = record.at.time;
        if let Some(slip) = record.corrects {
            self.overturn_hold(slip, at);
        }
        let refused = record.decision == Decision::Refuse;
        // A refusal ends a filing. A hold caused by the buyer then lasts until customs decides on another of its
        // filings.
        let buyers = record.filing.owner().filter(|owner| *owner == self.buyer);
        let buyers = buyers.map(|buyer| fingerprint(&Subject::party(&buyer)));
        if record.decision.holds_goods() && self.holds.len() >= hold_limit(rules) {
            self.free_hold_slot(now, rules);
        }
        let full = self.holds.len() >= hold_limit(rules);
        // If the list is full, the previous hold stays open in place of the new one.
        if !full || refused || !record.decision.holds_goods() {
            let ends = |hold: &&mut Hold| hold.filing == filing || Some(&hold.filing) == buyers.as_ref();
            let open = self.holds.iter_mut().filter(|hold| hold.until.is_none());
            open.filter(ends).for_each(|hold| hold.until = Some(at));
        }
        if record.decision.holds_goods() && !full {
            // The declarant is the party at fault. If that is the buyer, the hold is excused.
            let by_buyer = buyers.filter(|_| record.at_fault);
            self.holds.push(Hold {
                // A refusal is not excused, since the seller can send other goods, unless an appeal overturns it.
                apart: by_buyer.is_some() || !(record.at_fault || refused),
                filing: by_buyer.filter(|_| refused).unwrap_or(filing),
                from: at,
                record: meta.id,
                until: None,
            });
            self.holds.sort_by_key(|hold| (hold.from, hold.record));
        }
    }

    /// Ends the hold of a decision that an appeal or a correction has overturned, and excuses it.
    pub(super) fn overturn_hold(&mut self, decision: Hash, at: Time) {
        if let Some(hold) = self.holds.iter_mut().find(|hold| is_same_record(hold.record, decision)) {
            hold.apart = true;
            hold.until.get_or_insert(at);
        }
    }

    fn free_hold_slot(&mut self, now: Time, rules: RuleSet) {
        if self.merge_overlapping() {
            return;
        }
        match rules {
            RuleSet::One => {
                let first = self.at_fault_indices().next();
                if let Some(place) = first {
                    self.holds.remove(place);
                }
            }
            _ => self.condense_holds(now),
        }
    }

    /// Merges two overlapping final holds, which loses nothing. Returns false if there are none.
    fn merge_overlapping(&mut self) -> bool {
        let holds = &self.holds;
        let joined = (1..holds.len()).find_map(|next| {
            let until = holds[next].final_end()?;
            let overlaps = |first: &Hold| first.final_end() >= Some(holds[next].from);
            Some((holds[..next].iter().position(overlaps)?, next, until))
        });
        let Some((first, next, until)) = joined else {
            return false;
        };
        self.holds[first].until = self.holds[first].until.max(Some(until));
        self.holds.remove(next);
        true
    }

    /// Indices of the holds that count against the seller unless an appeal is upheld; ended ones first.
    fn at_fault_indices(&self) -> impl Iterator<Item = usize> {
        let places = move |ended: bool| {
            let fits = move |place: &usize| !self.holds[*place].apart && self.holds[*place].until.is_some() == ended;
            (0..self.holds.len()).filter(fits)
        };
        places(true).chain(places(false))
    }

    /// Frees a slot by adding a final hold to the next one, or else by dropping one that counts against the seller.
    /// Takes the first option that changes no calculation, now or for a claim. Times between the two holds are no
    /// longer exact, so every calculation is flagged as condensed.
    fn condense_holds(&mut self, now: Time) {
        self.condensed = true;
        let without = |place: usize| {
            let mut next = self.clone();
            next.holds.remove(place);
            next
        };
        let lengths = self.holds.iter().enumerate();
        let lengths: Vec<(usize, i64)> = lengths
            .filter_map(|(place, hold)| Some((place, hold.final_end()?.millis() - hold.from.millis())))
            .collect();
        let added = lengths.windows(2).map(|pair| {
            let (first, length) = pair[0];
            let (second, _) = pair[1];
            let mut next = without(first);
            next.holds[second - 1].from = self.holds[second].from.plus_millis(-length.max(0));
            next.holds.sort_by_key(|hold| (hold.from, hold.record));
            next
        });
        let options = || added.clone().chain(self.at_fault_indices().map(without));
        let before = self.calculations(now);
        let exact = options().find(|next| next.calculations(now) == before);
        if let Some(next) = exact.or_else(|| options().next()) {
            *self = next;
        }
    }

    /// The calculation steps of every clause, now and as of its claim, at every trust level.
    fn calculations(&self, now: Time) -> Vec<Vec<Step>> {
        let mut all = Vec::new();
        for term in &self.terms {
            for at in term.claim.iter().map(|claim| claim.as_of).chain([now]) {
                let by = |trust| evaluate_clause(term, self, at, trust).steps;
                all.extend([TrustLevel::All, TrustLevel::Independent, TrustLevel::BuyerOnly].map(by));
            }
        }
        all
    }
}
