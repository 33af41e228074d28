//! Folds a party's credit file into its deals, record by record. The result can be saved and resumed, so no record is
//! processed twice.

use super::contests::{AdverseEntry, Contests};
use super::deal::{Deal, DealMark, Mark, MarkEffect};
use super::loan::LoanHistory;
use super::{FAULT_RETENTION, Model, Side, count_of};
use crate::marketplace::records::PaymentConfirmed;
use crate::shared::context::{CommittedRecord, type_of};
use crate::shared::money::Bps;
use crate::{Payload, RuleSet};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use ts_rs::TS;

/// A party's deals and their events, as of the last record added.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    party: Party,
    deals: BTreeMap<Subject, Deal>,
    loans: BTreeMap<Subject, LoanHistory>,
    #[serde(default = "Contests::new", skip_serializing_if = "Contests::is_empty")]
    contests: Contests,
}

/// A referenced record is not available; without it the profile would differ from that of other nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("record {0} is needed and not at hand")]
pub struct MissingRecord(pub Hash);

/// Statistics of a firm as a seller or as a buyer. Negative events count for five years.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditFacts")]
pub struct CreditFacts {
    /// Orders that both sides signed and did not cancel.
    pub orders: u32,
    /// Those still open: not delivered by a seller, or not paid by a buyer. This is the firm's exposure.
    pub open: u32,
    /// Orders delivered or invoices paid, as confirmed by both sides.
    pub settled: u32,
    /// The on-time share of those known to be on time or late.
    pub in_time: Option<Bps>,
    /// Late and missing deliveries or payments.
    pub late: u32,
    /// Returns refunded and penalties paid.
    pub made_good: u32,
    /// Goods that an authority held because of the firm.
    pub held: u32,
    /// Orders over which both sides disagree.
    pub disputed: u32,
    /// Different partners.
    pub partners: u32,
}

/// A hash of the code that folds a [`Profile`]. Snapshots made by other code are discarded.
#[must_use]
pub fn code_hash() -> String {
    let code = concat!(
        env!("CARGO_PKG_VERSION"),
        include_str!("profile.rs"),
        include_str!("loan.rs"),
        include_str!("contests.rs"),
        include_str!("deal.rs"),
        include_str!("deal/award.rs"),
        include_str!("deal/invoice.rs"),
        include_str!("deal/customs_hold.rs"),
        include_str!("deal/arrivals.rs"),
        include_str!("deal/quantity.rs"),
        include_str!("deal/dispute.rs"),
        include_str!("deal/verdict.rs"),
    );
    Hash::of(code.as_bytes()).to_string()
}

/// Whether a mark still counts: a negative one does for five years.
fn is_kept(mark: &DealMark, now: Time) -> bool {
    mark.mark.effect() == MarkEffect::Honoured || now.millis() - mark.time.millis() < FAULT_RETENTION
}

impl Profile {
    /// An empty profile.
    #[must_use]
    pub const fn new(party: Party) -> Self {
        Self {
            party,
            deals: BTreeMap::new(),
            loans: BTreeMap::new(),
            contests: Contests::new(),
        }
    }

    /// The party that it describes.
    #[must_use]
    pub const fn party(&self) -> &Party {
        &self.party
    }

    /// Adds the next record of the subject `credit:PARTY:self`. `record` looks up a referenced payload: an acceptance
    /// does not repeat the offer, which need not be in the file.
    ///
    /// # Errors
    /// A referenced record is not available; the profile is then unchanged.
    pub fn add(
        &mut self,
        committed: &CommittedRecord<'_>,
        record: impl Fn(&Hash) -> Option<Payload>,
    ) -> Result<(), MissingRecord> {
        self.add_under(RuleSet::NEWEST, committed, record)
    }

    /// Whether the rule set of its block decides how a record counts, so that it needs [`Self::add_under`].
    #[must_use]
    pub const fn depends_on_rule_set(payload: &Payload) -> bool {
        matches!(payload, Payload::ShipmentCorrected(_))
    }

    /// Like [`Self::add`], for a record in a block of this set. Validators of all releases must attest the same score.
    ///
    /// # Errors
    /// As for [`Self::add`].
    pub fn add_under(
        &mut self,
        rules: RuleSet,
        committed: &CommittedRecord<'_>,
        record: impl Fn(&Hash) -> Option<Payload>,
    ) -> Result<(), MissingRecord> {
        // A lender's file holds no step but its acceptance, which leaves no mark.
        if let Payload::LoanUpdated(step) = committed.payload {
            self.loans.entry(step.loan.clone()).or_default().apply(committed, step);
        }
        let answers = match committed.payload {
            Payload::OrderAccepted(accepted) => Some(accepted.offer),
            Payload::OrderConfirmed(confirmed) => Some(confirmed.record),
            Payload::SettlementAccepted(accepted) => Some(accepted.offer),
            _ => None,
        };
        let answered = answers.map(|id| record(&id).ok_or(MissingRecord(id))).transpose()?;
        self.contests.add(committed);
        let orders = committed
            .record
            .subjects()
            .iter()
            .filter(|subject| type_of(subject) == "order");
        for order in orders {
            if let Some(deal) = self.deals.get_mut(order) {
                deal.apply(committed, answered.as_ref(), rules);
            } else if let Some(deal) = answered
                .as_ref()
                .and_then(|agreed| Deal::from_acceptance(order, committed, agreed))
            {
                let own_deal = deal.side_of(&self.party).map(|_| (order.clone(), deal));
                self.deals.extend(own_deal);
            }
        }
        Ok(())
    }

    /// The party's partners in settled trade: those that accepted its goods or confirmed the same payment.
    #[must_use]
    pub fn partners(&self) -> Vec<Party> {
        let settled = self.deals.values().flat_map(|deal| deal.settled_with(&self.party));
        settled.collect::<BTreeSet<Party>>().into_iter().collect()
    }

    /// The firms whose orders the party has accepted.
    #[must_use]
    pub fn customers(&self) -> BTreeSet<Party> {
        self.counterparties(Side::Seller)
    }

    /// The other firms of the deals in which the party is on this side.
    pub(super) fn counterparties(&self, side: Side) -> BTreeSet<Party> {
        self.deals_on(side).map(|(_, deal)| deal.counterparty(side)).collect()
    }

    fn deals_on(&self, side: Side) -> impl Iterator<Item = (&Subject, &Deal)> {
        let deals = self.deals.iter();
        deals.filter(move |(_, deal)| deal.side_of(&self.party) == Some(side))
    }

    /// The marks of its deals on one side that count, each with its order.
    fn marks_by_subject(&self, side: Side, now: Time, model: Model) -> Vec<(&Subject, DealMark)> {
        let deals = self.deals_on(side);
        let all = deals.map(|(subject, deal)| (subject, deal.marks(side, now, model)));
        let standing = all.flat_map(|(subject, marks)| {
            let marks = self.contests.standing(subject, marks, model).into_iter();
            marks.map(move |mark| (subject, mark))
        });
        standing.filter(|(_, mark)| is_kept(mark, now)).collect()
    }

    /// The marks that count on one side, each with its order or loan.
    pub(super) fn marks(&self, side: Side, now: Time, model: Model) -> Vec<(&Subject, DealMark)> {
        let mut marks = self.marks_by_subject(side, now, model);
        let loans = self.loans.iter().filter(|_| side == Side::Buyer);
        let defaults = loans.filter_map(|(subject, loan)| Some((subject, loan.mark()?)));
        marks.extend(defaults.filter(|(_, mark)| is_kept(mark, now)));
        marks
    }

    /// The records that contest entries of one side and are undecided; sorted.
    pub(super) fn undecided_contests(&self, side: Side, now: Time, model: Model) -> Vec<Hash> {
        let counts = |loan: &&LoanHistory| side == Side::Buyer && loan.mark().is_some_and(|mark| is_kept(&mark, now));
        let mut records: BTreeSet<Hash> = self
            .loans
            .values()
            .filter(counts)
            .filter_map(LoanHistory::contest)
            .collect();
        if !self.contests.is_empty() {
            let marks = self.marks_by_subject(side, now, model).into_iter();
            records.extend(marks.filter_map(|(about, mark)| self.contests.undecided(about, &mark, model)));
        }
        records.into_iter().collect()
    }

    /// The entries that count against the party and can be contested, newest first.
    #[must_use]
    pub fn adverse_entries(&self, now: Time, model: Model) -> Vec<AdverseEntry> {
        let marks = [Side::Seller, Side::Buyer].map(|side| self.marks_by_subject(side, now, model));
        let marks = marks.into_iter().flatten();
        let mut entries: Vec<_> = marks
            .filter_map(|(about, mark)| self.contests.entry(about, mark, model))
            .collect();
        entries.sort_by_key(|entry| std::cmp::Reverse(entry.time));
        entries
    }

    /// The entries about late deliveries and payments that arose, or gained a record, after `since`. Older deals are not
    /// judged, so this is quick for a long file.
    #[must_use]
    pub fn delays_after(&self, since: Time, now: Time, model: Model) -> Vec<AdverseEntry> {
        let mut entries = Vec::new();
        for (about, deal) in self.deals.iter().filter(|(_, deal)| deal.is_active_after(since)) {
            let Some(side) = deal.side_of(&self.party) else {
                continue;
            };
            let mut marks = self.contests.standing(about, deal.marks(side, now, model), model);
            marks.retain(|found| {
                let is_delay = matches!(found.mark, Mark::Late | Mark::Undelivered | Mark::PaidLate);
                let has_new_record = || deal.records_after(since).any(|record| found.records.contains(record));
                is_delay && is_kept(found, now) && (found.time > since || has_new_record())
            });
            entries.extend(
                marks
                    .into_iter()
                    .filter_map(|mark| self.contests.entry(about, mark, model)),
            );
        }
        entries
    }

    /// Whether a confirmation that the party is about to sign would mark the buyer of this order as a late payer under
    /// `score-3`.
    #[must_use]
    pub fn would_be_paid_late(
        &self,
        order: &Subject,
        record: &PaymentConfirmed,
        amount: Option<i64>,
        now: Time,
    ) -> bool {
        let deal = self.deals.get(order);
        deal.is_some_and(|deal| deal.would_be_paid_late(record, amount, now))
    }

    /// Computes the statistics for one side.
    #[must_use]
    pub fn facts(&self, side: Side, now: Time, model: Model) -> CreditFacts {
        self.facts_with(side, now, model, &|_| true)
    }

    /// The statistics of the business with some partners.
    pub(super) fn facts_with(
        &self,
        side: Side,
        now: Time,
        model: Model,
        is_included: &dyn Fn(&Party) -> bool,
    ) -> CreditFacts {
        let mut marks = self.marks(side, now, model);
        marks.retain(|(_, found)| is_included(&found.counterparty));
        let count = |wanted: &[Mark]| count_of(marks.iter().filter(|(_, found)| wanted.contains(&found.mark)).count());
        let mut deals = Vec::from_iter(self.deals_on(side).map(|(_, deal)| deal));
        deals.retain(|deal| !deal.is_cancelled() && is_included(&deal.counterparty(side)));
        let in_time = count(&[Mark::InTime, Mark::PaidInTime]);
        let late = count(&[
            Mark::Late,
            Mark::Undelivered,
            Mark::PaidLate,
            Mark::Overdue,
            Mark::Defaulted,
        ]);
        let share = (u64::from(in_time) * 10_000).checked_div(u64::from(in_time) + u64::from(late));
        let disputed = marks.iter().filter(|(about, found)| {
            let is_contested = || self.contests.undecided(about, found, model).is_some();
            found.mark == Mark::Disputed || (model >= Model::Three && is_contested())
        });
        CreditFacts {
            orders: count_of(deals.len()),
            open: count_of(deals.iter().filter(|deal| deal.is_open(side, model)).count()),
            settled: count(&[Mark::Delivered, Mark::Paid]),
            in_time: share.and_then(|share| u32::try_from(share).ok()).map(Bps),
            late,
            made_good: count(&[Mark::Remedied]),
            held: count(&[Mark::Held]),
            disputed: count_of(BTreeSet::from_iter(disputed.map(|(about, _)| about)).len()),
            partners: count_of(BTreeSet::from_iter(deals.iter().map(|deal| deal.counterparty(side))).len()),
        }
    }
}
