//! What stands beside a score, or in its place: why a firm is not rated, and what it has left unpaid.

use super::deal::{Mark, MarkEffect};
use super::weighing::ReasonTotal;
use super::{CreditFacts, Model, Reason, Score, count_of, wording};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use ts_rs::TS;

/// Why a firm cannot be rated in a role. Its score is then the floor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Unrated {
    /// It has no delivery or payment with another member that counts either way.
    NoTrade,
    /// No operator but itself vouches for one of its partners or is linked to one by trade.
    NoVouchedPartner,
    /// The first model, which knows no vouching, found no partner that trade links to another operator.
    NoOperatorTrade,
}

/// What a reader must know besides the number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ScoreSummary {
    /// Why the number says nothing about the firm; null if it is rated.
    pub unrated: Option<Unrated>,
    /// Loans declared in default.
    pub defaults: u32,
    /// Acknowledged invoices that are overdue.
    pub overdue_invoices: u32,
    /// Orders with an award that is overdue, or that a guarantor paid and has not recovered.
    pub overdue_awards: u32,
    /// Orders with an award that is unpaid and not yet overdue.
    pub open_awards: u32,
    /// From `score-3` on: accepted orders whose quantity has not arrived 30 days after the deadline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub overdue_orders: Option<u32>,
    /// From `score-3` on: entries that the firm contests, and that nobody has decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub contested: Option<u32>,
    /// From `score-3` on: the different operators that stand behind the partners that count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub operators: Option<u32>,
    /// From `score-3` on: the statistics of the partners that count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub counted: Option<CreditFacts>,
}

impl ScoreSummary {
    fn counting(unrated: Option<Unrated>, times: impl Fn(Mark) -> u32) -> Self {
        Self {
            unrated,
            defaults: times(Mark::Defaulted),
            overdue_invoices: times(Mark::Overdue),
            overdue_awards: times(Mark::AwardOverdue),
            open_awards: times(Mark::AwardOpen),
            ..Self::default()
        }
    }

    /// A firm is rated once a promise to a corroborated partner weighs for or against it.
    pub(super) fn from_totals(totals: &BTreeMap<Reason, ReasonTotal>) -> Self {
        let is_promise = |reason: &Reason| match reason {
            Reason::Mark(mark) => mark.effect() == MarkEffect::Broken,
            Reason::Uncorroborated => true,
        };
        let unrated = if totals.values().any(|total| total.is_corroborated && total.weight > 0) {
            None
        } else if totals.keys().any(is_promise) {
            Some(Unrated::NoVouchedPartner)
        } else {
            Some(Unrated::NoTrade)
        };
        Self::counting(unrated, |mark| {
            totals.get(&Reason::Mark(mark)).map_or(0, |total| total.times)
        })
    }

    /// Like [`Self::from_totals`], with the members of `score-3`.
    pub(super) fn with_backing(
        totals: &BTreeMap<Reason, ReasonTotal>,
        contests: usize,
        operators: usize,
        counted: CreditFacts,
    ) -> Self {
        let undelivered = totals.get(&Reason::Mark(Mark::Undelivered));
        Self {
            overdue_orders: Some(undelivered.map_or(0, |total| total.times)),
            contested: Some(count_of(contests)),
            operators: Some(count_of(operators)),
            counted: Some(counted),
            ..Self::from_totals(totals)
        }
    }
}

impl Score {
    /// For display: a score of the first model with a summary, and with plain reasons that claim no more than that
    /// model checked. The points stay as they are. Other scores are unchanged.
    #[must_use]
    pub fn reworded(mut self) -> Self {
        if self.model != Model::One.name() || self.summary.is_some() {
            return self;
        }
        let stated = |reason: Reason| {
            let mut parts = self.parts.iter();
            parts.find_map(|part| wording::stated_times(&part.reason, reason))
        };
        let honoured = [
            Mark::Delivered,
            Mark::InTime,
            Mark::Paid,
            Mark::PaidInTime,
            Mark::Repaid,
        ];
        let is_above_floor = self.score > super::score_from_weights(0, 0);
        let unrated = if is_above_floor || honoured.iter().any(|mark| stated(Reason::Mark(*mark)).is_some()) {
            None
        } else if stated(Reason::Uncorroborated).is_some() {
            Some(Unrated::NoOperatorTrade)
        } else {
            (self.faults == 0).then_some(Unrated::NoTrade)
        };
        let summary = ScoreSummary::counting(unrated, |mark| stated(Reason::Mark(mark)).unwrap_or(0));
        self.summary = Some(summary);
        for part in &mut self.parts {
            if let Some(reason) = wording::reworded(&part.reason) {
                part.reason = reason;
            }
        }
        self
    }
}
