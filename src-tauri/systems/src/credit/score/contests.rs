//! The entries of a credit file that its firm contests. A contest changes no score; an entry stops counting only when
//! the other side concedes it or the arbitrator strikes it.

use super::Model;
use super::deal::{DealMark, Mark};
use crate::Payload;
use crate::contracts::records::{DisputeAnswer, Fault, MAX_CONTESTED_RECORDS};
use crate::shared::context::CommittedRecord;
use crate::shared::record_body::own_subject;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use ts_rs::TS;

/// A firm's contests, by their subjects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Contests(BTreeMap<Subject, Contest>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Contest {
    about: Subject,
    against: Party,
    fault: Fault,
    /// The record that contests.
    record: Hash,
    /// The records behind the entry; sorted.
    records: Vec<Hash>,
    stage: ContestStage,
}

/// How far a contest has come. Of several about one entry, the last in this order counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ContestStage {
    /// Nobody has decided.
    Contested,
    /// The arbitrator lets the entry stand.
    Dismissed,
    /// The entry no longer counts.
    Struck,
}

/// An entry that counts against a firm and can be contested. Only the firm itself is shown these.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct AdverseEntry {
    /// The order.
    #[ts(type = "string")]
    pub about: Subject,
    /// Its other side.
    #[ts(type = "string")]
    pub against: Party,
    /// What the entry says.
    pub fault: Fault,
    /// Its witnessed time.
    #[ts(type = "string")]
    pub time: Time,
    /// The records behind it, as a contest names them.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
    /// Its contest, if any.
    #[ts(type = "string | null")]
    pub dispute: Option<Subject>,
    /// The stage of that contest.
    pub stage: Option<ContestStage>,
}

/// What a mark holds against the firm. A hold is appealed with its authority, and a default contested on its loan.
const fn fault_of(mark: Mark) -> Option<Fault> {
    match mark {
        Mark::Late | Mark::Undelivered => Some(Fault::Late),
        Mark::PaidLate => Some(Fault::PaidLate),
        Mark::Overdue | Mark::AwardOverdue => Some(Fault::Overdue),
        Mark::Disputed => Some(Fault::Disputed),
        _ => None,
    }
}

impl Contest {
    /// A further report does not revive an entry that was struck. But all disputes of an order share one mark, and
    /// striking it must not hide a later one.
    fn covers(&self, about: &Subject, mark: &DealMark, model: Model) -> bool {
        let is_named = |record: &Hash| self.records.binary_search(record).is_ok();
        let is_same = match (self.fault, fault_of(mark.mark)) {
            (Fault::Disputed, Some(Fault::Disputed)) => mark.records.iter().all(is_named),
            // Earlier models listed a missing or late delivery as a dispute, and what was struck stays struck.
            (Fault::Disputed, Some(Fault::Late)) => model >= Model::Three && mark.records.iter().any(is_named),
            (contested, fault) => Some(contested) == fault && mark.records.iter().any(is_named),
        };
        is_same && (&self.about, self.against) == (about, mark.counterparty)
    }
}

impl Contests {
    pub(super) const fn new() -> Self {
        Self(BTreeMap::new())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Applies a record of the firm's credit file.
    pub(super) fn add(&mut self, committed: &CommittedRecord<'_>) {
        match committed.payload {
            Payload::EntryContested(record) => {
                let contest = Contest {
                    about: record.about.clone(),
                    against: record.against,
                    fault: record.fault,
                    record: committed.record.id(),
                    records: record.records.clone(),
                    stage: ContestStage::Contested,
                };
                let subject = own_subject("dispute", committed.record.party(), &record.number);
                self.0.extend(subject.ok().map(|subject| (subject, contest)));
            }
            Payload::DisputeAnswered(record) => match (record.answer, self.0.get_mut(&record.dispute)) {
                (DisputeAnswer::Uphold | DisputeAnswer::Concede, Some(contest)) => contest.stage = ContestStage::Struck,
                (DisputeAnswer::Dismiss, Some(contest)) => contest.stage = ContestStage::Dismissed,
                (DisputeAnswer::Withdraw, _) => {
                    self.0.remove(&record.dispute);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn of(&self, about: &Subject, mark: &DealMark, model: Model) -> Option<(&Subject, &Contest)> {
        let covering = self.0.iter().filter(|(_, contest)| contest.covers(about, mark, model));
        covering.max_by_key(|(_, contest)| contest.stage)
    }

    /// The marks of one order without those that were struck.
    pub(super) fn standing(&self, about: &Subject, marks: Vec<DealMark>, model: Model) -> Vec<DealMark> {
        let is_struck = |mark: &DealMark| {
            let contest = self.of(about, mark, model);
            contest.is_some_and(|(_, contest)| contest.stage == ContestStage::Struck)
        };
        let (struck, mut standing): (Vec<DealMark>, Vec<DealMark>) = marks.into_iter().partition(is_struck);
        // The remaining faults share the weight that the struck ones had a part of.
        for _ in struck.iter().filter(|mark| mark.mark.shares_weight()) {
            let others = standing.iter_mut().filter(|mark| mark.mark.shares_weight());
            others.for_each(|mark| mark.shared_by = (mark.shared_by - 1).max(1));
        }
        standing
    }

    /// The record that contests a mark, while nobody has decided.
    pub(super) fn undecided(&self, about: &Subject, mark: &DealMark, model: Model) -> Option<Hash> {
        let (_, contest) = self.of(about, mark, model)?;
        (contest.stage == ContestStage::Contested).then_some(contest.record)
    }

    /// A mark as an entry that can be contested.
    pub(super) fn entry(&self, about: &Subject, mark: DealMark, model: Model) -> Option<AdverseEntry> {
        let fault = fault_of(mark.mark)?;
        let contest = self.of(about, &mark, model);
        let mut records = mark.records;
        records.sort_unstable();
        records.dedup();
        records.truncate(MAX_CONTESTED_RECORDS);
        Some(AdverseEntry {
            about: about.clone(),
            against: mark.counterparty,
            fault,
            time: mark.time,
            records,
            dispute: contest.map(|(subject, _)| subject.clone()),
            stage: contest.map(|(_, contest)| contest.stage),
        })
    }
}
