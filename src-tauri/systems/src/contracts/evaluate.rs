//! Evaluates the amount owed under a clause, as a pure function of the contract's state and a time.

use super::holds::Hold;
use super::observations::TrackedShipment;
use super::records::{ClauseAmount, Condition};
use super::state::{Added, ContractState, Term};
use crate::shared::money::Bps;
use ledger::{DAY_MILLIS, Hash, Party, Time};
use serde::Serialize;
use ts_rs::TS;

const MINUTE_MILLIS: i64 = 60 * 1000;

/// Which parties' reports an evaluation trusts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TrustLevel {
    /// All reports.
    All,
    /// Excludes the debtor's own reports, and carrier reports that do not fit the buyer's receipt date.
    Independent,
    /// Only the buyer's reports of arrival, and no retraction by an inspector: an amount already due depends on neither
    /// carrier nor inspector.
    BuyerOnly,
}

/// The amount owed under a clause, with its calculation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "ClauseOutcome")]
pub struct Outcome {
    /// The amount owed, as a share of the contract's value.
    pub share: Bps,
    /// Whether it is still accruing.
    pub grows: bool,
    /// The calculation, step by step.
    pub steps: Vec<Step>,
    /// The records it is based on; sorted.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
    /// Fingerprint of the invoice it is based on, if the state does not name that invoice's records.
    #[serde(skip)]
    #[ts(skip)]
    pub invoice: Option<String>,
}

/// One step of the calculation. [`wording::step`](super::wording::step) renders it as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "ClauseStep")]
pub enum Step {
    /// The order was cancelled; later events do not count.
    Cancelled {
        /// The time of cancellation.
        #[ts(type = "string")]
        at: Time,
    },
    /// The order was closed; no further goods are awaited.
    Closed {
        /// The time of closing.
        #[ts(type = "string")]
        at: Time,
    },
    /// The deadline.
    By {
        /// Its time.
        #[ts(type = "string")]
        at: Time,
    },
    /// The event occurred: an arrival, a payment or a failed inspection.
    Came {
        /// The time of the event.
        #[ts(type = "string")]
        at: Time,
    },
    /// The awaited event had not occurred.
    Open {
        /// The time of evaluation.
        #[ts(type = "string")]
        at: Time,
    },
    /// Customs held the goods, and that time is excluded.
    Held {
        /// The duration of the holds.
        minutes: i64,
        /// The hold was still open at the time of evaluation, so the clock is paused.
        still: bool,
    },
    /// There were more holds than a contract stores individually.
    Condensed {},
    /// The delay in days.
    Days {
        /// Started days.
        started: u32,
        /// Days of grace among them.
        free: u32,
    },
    /// Not every shipment has arrived and been counted.
    Uncounted {},
    /// The part of the order that is missing or was rejected.
    Part {
        /// In basis points of its value.
        share: Bps,
    },
    /// A rate multiplied by a count.
    Each {
        /// Days, or basis points of the missing goods.
        count: u32,
        /// The rate per day, or per 10,000 basis points.
        share: Bps,
        /// The product of the two.
        makes: Bps,
    },
    /// The cap applies.
    Cap {
        /// Of the contract's value.
        share: Bps,
    },
    /// The creditor has confirmed that it is met.
    Met {},
    /// An amendment added the clause; what happened before does not count.
    Added {
        /// The time of the amendment.
        #[ts(type = "string")]
        at: Time,
    },
    /// An amendment ended the clause.
    Ended {
        /// What had accrued by then.
        share: Bps,
    },
}

/// Evaluates a clause at a time, trusting all reports.
#[must_use]
pub fn clause_outcome(term: &Term, contract: &ContractState, at: Time) -> Outcome {
    evaluate_clause(term, contract, at, TrustLevel::All)
}

/// Like [`outcome`], at the given trust level.
#[must_use]
pub fn evaluate_clause(term: &Term, contract: &ContractState, at: Time, trust: TrustLevel) -> Outcome {
    let mut outcome = Outcome::default();
    // A party that cancels an order releases the other side from its remaining obligations, but not itself (Vienna
    // Convention, Article 81).
    let owes_itself = contract.left == Some(term.clause.debtor());
    let released = matches!(term.clause.when, Condition::Due { .. }) && !owes_itself;
    let end = contract.ended.filter(|ended| released || *ended <= at);
    outcome.steps.extend(end.map(|at| Step::Cancelled { at }));
    let awaits_goods = matches!(term.clause.when, Condition::Late { .. });
    let closed = contract.closed.filter(|closed| awaits_goods && *closed <= at);
    outcome.steps.extend(closed.map(|at| Step::Closed { at }));
    let end = end.or(closed);
    let evaluator = Evaluator {
        contract,
        at: end.unwrap_or(at),
        trust,
    };
    let mut count = if released && end.is_some() {
        0
    } else {
        evaluator.count(term, &mut outcome)
    };
    if let Some(added) = term.added {
        count = evaluator.count_since(term, added, count, &mut outcome);
    }
    outcome.compute_share(&term.clause.owes, count);
    if let Some(share) = term.limit {
        outcome.steps.push(Step::Ended { share });
        (outcome.share, outcome.grows) = (outcome.share.min(share), false);
    }
    outcome.grows &= end.is_none();
    outcome.records.sort();
    outcome.records.dedup();
    outcome
}

/// What a clause's condition counts at a time, by the reports that count most.
pub(super) fn count_so_far(term: &Term, contract: &ContractState, at: Time) -> u32 {
    let by = |trust| Evaluator { contract, at, trust }.count(term, &mut Outcome::default());
    by(TrustLevel::All).max(by(TrustLevel::Independent))
}

impl Outcome {
    /// Computes the amount owed. `count` is days, basis points of the goods, or 1 for an event.
    fn compute_share(&mut self, owes: &ClauseAmount, count: u32) {
        let (share, cap, uncapped) = match *owes {
            ClauseAmount::Once { share } => (share, share, u64::from(share.0) * u64::from(count.min(1))),
            ClauseAmount::PerDay { share, cap } => (share, cap, u64::from(share.0) * u64::from(count)),
            ClauseAmount::InProportion { times, cap } => (times, cap, u64::from(times.0) * u64::from(count) / 10_000),
        };
        let uncapped = Bps(u32::try_from(uncapped).unwrap_or(u32::MAX));
        self.share = uncapped.min(cap);
        self.grows &= uncapped < cap;
        let plain = match owes {
            ClauseAmount::Once { .. } => true,
            ClauseAmount::InProportion { times, .. } => *times == Bps::WHOLE,
            ClauseAmount::PerDay { .. } => false,
        };
        let each = (count > 0 && !plain).then_some(Step::Each {
            count,
            share,
            makes: uncapped,
        });
        let cap = (uncapped > cap).then_some(Step::Cap { share: cap });
        self.steps.extend(each.into_iter().chain(cap));
    }
}

/// Evaluates conditions for a contract at one time and trust level.
struct Evaluator<'a> {
    contract: &'a ContractState,
    at: Time,
    trust: TrustLevel,
}

impl Evaluator<'_> {
    /// Days, basis points of the goods, or 1 for an event.
    fn count(&self, term: &Term, outcome: &mut Outcome) -> u32 {
        match &term.clause.when {
            Condition::Late { grace, held_apart } => self.days_late(*grace, *held_apart, outcome),
            Condition::Unpaid { grace } => self.days_unpaid(*grace, outcome),
            Condition::Short {} => self.shortage_bps(outcome),
            // An order can be cancelled only before any delivery; goods that arrive later need not be accepted.
            Condition::Rejected {} if self.contract.ended.is_some() => 0,
            Condition::Rejected {} => self.value_bps(self.contract.goods.defects().rejected, outcome),
            Condition::Failed { inspector } => self.inspection_failed(inspector, outcome),
            Condition::Uncertified { by, .. } => match term.shown {
                Some(shown) => {
                    outcome.records.push(shown);
                    0
                }
                None => self.missed_deadline(*by, outcome),
            },
            Condition::Due { .. } if term.is_discharged() => {
                outcome.steps.push(Step::Met {});
                0
            }
            Condition::Due { by, .. } => self.missed_deadline(*by, outcome),
        }
    }

    /// The part of `count` that came after an amendment added the clause. Days are counted again, since a correction or
    /// a new deadline changes those before it too.
    fn count_since(&self, term: &Term, added: Added, count: u32, outcome: &mut Outcome) -> u32 {
        let at = added.at.min(self.at);
        let before = match term.clause.when {
            Condition::Late { .. } | Condition::Unpaid { .. } => {
                Self { at, ..*self }.count(term, &mut Outcome::default())
            }
            // These have a deadline of their own.
            Condition::Uncertified { .. } | Condition::Due { .. } => 0,
            _ => added.count,
        };
        if before == 0 {
            return count;
        }
        outcome.steps.push(Step::Added { at: added.at });
        if matches!(term.clause.owes, ClauseAmount::Once { .. }) {
            outcome.grows = false;
            return 0;
        }
        count.saturating_sub(before)
    }

    /// When the last of the goods arrived, if all have.
    ///
    /// The delivered quantity is what the buyer has counted. Once it is complete, no other shipment is awaited. Goods
    /// still missing after all awaited shipments were counted have not arrived, and a shipment counted as empty is
    /// ignored. The buyer's own shipments count if the seller's fall short. They are awaited only once any party
    /// reports their arrival, so that trusting fewer reports never shortens a delay.
    fn complete_delivery_time(&self, outcome: &mut Outcome) -> Option<Time> {
        let goods = &self.contract.goods;
        let complete = goods.is_complete();
        let shipments = self.contract.shipments.iter();
        let shipments = shipments.filter(|sent| sent.found > 0 || (!complete && sent.counted.is_none()));
        let (mut awaited, own): (Vec<&TrackedShipment>, Vec<&TrackedShipment>) =
            shipments.partition(|sent| sent.planned);
        let counted = |awaited: &[&TrackedShipment]| awaited.iter().all(|sent| sent.counted.is_some());
        let delivered: i64 = awaited.iter().map(|sent| sent.found).sum();
        if counted(&awaited) && delivered < goods.total_ordered() {
            let known =
                |sent: &&TrackedShipment| sent.found > 0 || self.arrival_at_trust(sent, TrustLevel::All).is_some();
            awaited.extend(own.into_iter().filter(known));
        }
        if !complete && counted(&awaited) {
            outcome.records.extend(self.receipts());
            return None;
        }
        let arrived: Option<Vec<Time>> = awaited
            .into_iter()
            .map(|sent| self.arrival_time(sent, outcome))
            .collect();
        arrived?.into_iter().max()
    }

    /// The buyer's goods receipts.
    fn receipts(&self) -> impl Iterator<Item = Hash> {
        let shipments = self.contract.shipments.iter();
        shipments.filter_map(|sent| Some(sent.counted?.record))
    }

    /// A shipment's arrival at this trust level, with the record that reports it.
    fn arrival_at_trust(&self, sent: &TrackedShipment, trust: TrustLevel) -> Option<(Time, Option<Hash>)> {
        let arrived = sent.arrival(trust, self.contract.incoterm);
        arrived.filter(|(at, _)| *at <= self.at)
    }

    fn arrival_time(&self, sent: &TrackedShipment, outcome: &mut Outcome) -> Option<Time> {
        let (at, record) = self.arrival_at_trust(sent, self.trust)?;
        outcome.records.extend(record);
        Some(at)
    }

    /// Adds the deadline and event steps to the outcome; returns the time at which the clock stopped.
    fn stop_clock(&self, by: Time, arrived: Option<Time>, outcome: &mut Outcome) -> Time {
        outcome.steps.push(Step::By { at: by });
        outcome
            .steps
            .push(arrived.map_or(Step::Open { at: self.at }, |at| Step::Came { at }));
        outcome.grows = arrived.is_none() && self.at > by;
        arrived.unwrap_or(self.at)
    }

    fn days_late(&self, grace: u8, held_apart: bool, outcome: &mut Outcome) -> u32 {
        let by = self.contract.by;
        let delivered_at = self.complete_delivery_time(outcome);
        let end = self.stop_clock(by, delivered_at, outcome);
        let held = if held_apart {
            self.excused_hold_millis(end, delivered_at.is_none(), outcome)
        } else {
            0
        };
        chargeable_days(end.millis() - by.millis() - held, grace, outcome)
    }

    /// Milliseconds of excused customs holds before `end`; overlaps count once.
    fn excused_hold_millis(&self, end: Time, open: bool, outcome: &mut Outcome) -> i64 {
        let mut sum = 0;
        let mut until = Time::MIN;
        let mut still = false;
        let counts = |hold: &&Hold| hold.apart && hold.from < end;
        for hold in self.contract.holds.iter().filter(counts) {
            let released = hold.until.unwrap_or(end).min(end);
            sum += (released.millis() - hold.from.max(until).millis()).max(0);
            until = until.max(released);
            still |= open && hold.until.is_none_or(|until| until > end);
            outcome.records.push(hold.record);
        }
        if sum > 0 {
            let minutes = sum / MINUTE_MILLIS;
            outcome.steps.push(Step::Held { minutes, still });
            outcome.grows &= !still;
        }
        if self.contract.condensed {
            outcome.steps.push(Step::Condensed {});
        }
        sum
    }

    /// Days overdue of the invoice with the longest delay.
    fn days_unpaid(&self, grace: u8, outcome: &mut Outcome) -> u32 {
        let owed = self
            .contract
            .invoices
            .iter()
            .filter(|invoice| invoice.is_owed(self.trust));
        let late = owed.map(|invoice| {
            let paid = invoice
                .effective_payment(self.trust)
                .filter(|payment| payment.at <= self.at);
            let end = paid.map_or(self.at, |payment| payment.at);
            let late = end.millis() - invoice.due.millis();
            (late, invoice.due, paid, invoice.record, &invoice.invoice)
        });
        let Some((late, due, paid, record, digest)) = late.max() else {
            return 0;
        };
        outcome
            .records
            .extend(record.into_iter().chain(paid.and_then(|payment| payment.record)));
        outcome.invoice = record.is_none().then(|| digest.clone());
        self.stop_clock(due, paid.map(|payment| payment.at), outcome);
        chargeable_days(late, grace, outcome)
    }

    /// A shortage is known once the buyer has counted at least one shipment, and all that the seller planned. Until the
    /// deadline the seller may deliver the rest (Vienna Convention, Article 37).
    fn shortage_bps(&self, outcome: &mut Outcome) -> u32 {
        let goods = &self.contract.goods;
        let by = self.contract.by;
        if self.at <= by {
            outcome.steps.push(Step::By { at: by });
            return 0;
        }
        let sent = &self.contract.shipments;
        let awaited = |sent: &TrackedShipment| sent.counted.is_none() && sent.planned && self.trust == TrustLevel::All;
        let open = sent.iter().any(awaited);
        if open || sent.iter().all(|sent| sent.counted.is_none()) {
            outcome.steps.push(Step::Uncounted {});
            return 0;
        }
        self.value_bps(goods.defects().missing, outcome)
    }

    /// Adds a share of the goods' value to the outcome, and returns its basis points.
    fn value_bps(&self, share: Bps, outcome: &mut Outcome) -> u32 {
        outcome.records.extend(self.receipts());
        outcome.steps.push(Step::Part { share });
        share.0
    }

    fn inspection_failed(&self, inspector: &Party, outcome: &mut Outcome) -> u32 {
        if self.trust == TrustLevel::BuyerOnly {
            return 1;
        }
        let failed = self
            .contract
            .failed
            .iter()
            .filter(|failed| failed.by == *inspector && failed.at <= self.at);
        let Some(first) = failed.min_by_key(|failed| failed.at) else {
            return 0;
        };
        outcome.records.push(first.record);
        outcome.steps.push(Step::Came { at: first.at });
        1
    }

    /// Returns 1 if the deadline has passed, else 0.
    fn missed_deadline(&self, by: Time, outcome: &mut Outcome) -> u32 {
        outcome.steps.push(Step::By { at: by });
        if self.at <= by {
            return 0;
        }
        outcome.steps.push(Step::Open { at: self.at });
        1
    }
}

/// Counts started days, less the days of grace.
fn chargeable_days(late: i64, grace: u8, outcome: &mut Outcome) -> u32 {
    let started = u32::try_from((late.max(0) + DAY_MILLIS - 1) / DAY_MILLIS).unwrap_or(u32::MAX);
    let free = started.min(u32::from(grace));
    if started > 0 {
        outcome.steps.push(Step::Days { started, free });
    }
    started - free
}
