//! Whether a promise will be kept, and the deposit that makes it worth keeping.
//!
//! Two firms trade again and again. A trade is worth `U` to who receives first and costs `C` to perform; by turns each is the one who could take
//! and not give. Keeping the promise brings ½(U − C) every period. Breaking it brings U − ½C once, and is the end of trade if it is found out.
//!
//! ```text
//! keep for ever     ½(U − C) · (1 + r) / r        r: a period later is worth 1 / (1 + r); with a discount rate δ and a chance q
//! break it now      ½(2U − C)                     to be in business next period 1 + r = (1 + δ) / q
//! kept if           r < 1 − C/U
//! ```
//!
//! Where a breach is found out with a chance p only, and a deposit P is lost with it, the promise is kept if **P > U/2p − (U − C)/2r**. Traceable
//! goods raise p, so they make deposits smaller; that is how credit, contracts and traces are tied together.
//!
//! Rates and chances are in millionths, amounts in any unit: cents, or basis points of a contract's value. All is reckoned exactly, in integers.
//!
//! The payoffs are those of the founding paper (section 2.4), and so is the idea. The thresholds that it prints, "δ < u/c" to keep and
//! "δ > 1 + u/c" to break, do not follow from them: [`note`] says so to those who have read it. Requirements R26, R28, R36 and 1.9.

use crate::shared::check::MOST;
use crate::shared::goods::LocalText;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

#[cfg(test)]
mod tests;
mod wording;

pub use wording::note;

/// All of it, or certainty.
pub const WHOLE: i64 = 1_000_000;
/// The greatest discount rate that makes sense: a hundredfold in a period.
const GREEDY: i64 = 100 * WHOLE;
/// Most points of a curve.
const POINTS: u16 = 1_000;

/// What a promise is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "PromisedTrade")]
pub struct Trade {
    /// What one trade is worth, above 0.
    #[ts(type = "number")]
    pub worth: i64,
    /// What it costs to perform.
    #[ts(type = "number")]
    pub cost: i64,
    /// How much less a period later is worth, in millionths, 1 – 100,000,000.
    #[ts(type = "number")]
    pub discount: i64,
    /// Chance to be in business next period, in millionths, 1 – 1,000,000.
    #[ts(type = "number")]
    pub survival: i64,
    /// Chance that a breach is found out, in millionths, 1 – 1,000,000.
    #[ts(type = "number")]
    pub detection: i64,
}

/// What follows from it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "DepositProposal")]
pub struct Proposal {
    /// It is kept without any deposit.
    pub keeps: bool,
    /// The discount rate below which it is, in millionths; none is where this is not above 0.
    #[ts(type = "number")]
    pub threshold: i64,
    /// The smallest deposit with which it is kept, in the unit of the trade; 0 if none is needed.
    #[ts(type = "number")]
    pub deposit: i64,
    /// Why, in words.
    pub explanation: LocalText,
}

impl Trade {
    /// Whether the numbers are in their ranges.
    fn is_sound(&self) -> bool {
        (1..=MOST).contains(&self.worth)
            && (0..=MOST).contains(&self.cost)
            && (1..=GREEDY).contains(&self.discount)
            && (1..=WHOLE).contains(&self.survival)
            && (1..=WHOLE).contains(&self.detection)
    }

    /// Later trade that a breach puts at risk, times its detection; and by what to divide it. With r = `rest` / q it is p(U − C) / 2r.
    fn risk(&self) -> (i128, i128) {
        let at_risk = i128::from(self.worth - self.cost) * i128::from(self.survival) * i128::from(self.detection);
        (at_risk, 2 * i128::from(WHOLE) * i128::from(self.rest()))
    }

    /// (1 + δ) − q: above 0, since the discount is.
    fn rest(&self) -> i64 {
        WHOLE + self.discount - self.survival
    }
}

/// Whether the promise is kept, and with which deposit; none if a number is out of its range.
#[must_use]
pub fn propose(trade: &Trade) -> Option<Proposal> {
    if !trade.is_sound() {
        return None;
    }
    let (risk, by) = trade.risk();
    // A breach wins U/2 more than keeping: what is missing to outweigh that, over the same divisor.
    let missing = i128::from(trade.worth) * by / 2 - risk;
    let detected = by * i128::from(trade.detection);
    let deposit = match missing {
        ..0 => 0,
        _ => missing * i128::from(WHOLE) / detected + 1,
    };
    let keeps = missing < 0;
    // Rounded up, so that whole numbers below it are those below the exact one.
    let patient = -(-risk).div_euclid(i128::from(trade.worth) * i128::from(WHOLE));
    let at_risk = risk * i128::from(WHOLE) / by / i128::from(trade.worth);
    Some(Proposal {
        keeps,
        threshold: within(patient) + trade.survival - WHOLE,
        deposit: within(deposit),
        explanation: wording::explanation(within(at_risk), keeps),
    })
}

/// Kept within what JSON can say.
fn within(amount: i128) -> i64 {
    let most = i128::from(MOST);
    i64::try_from(amount.clamp(-most, most)).unwrap_or(MOST)
}

/// What a person can drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Dragged {
    /// What it costs to perform.
    Cost,
    /// The discount rate.
    Discount,
    /// The chance to be in business next period.
    Survival,
    /// The chance that a breach is found out.
    Detection,
}

/// A point of the curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "DepositPoint")]
pub struct Point {
    /// What was dragged there.
    #[ts(type = "number")]
    pub at: i64,
    /// The smallest deposit with which the promise is kept.
    #[ts(type = "number")]
    pub deposit: i64,
}

/// The deposit over everything that one of the numbers can be between two values, in so many steps; the other numbers stay.
#[must_use]
pub fn curve(trade: &Trade, dragged: Dragged, (from, to): (i64, i64), steps: u16) -> Vec<Point> {
    let steps = i64::from(steps.clamp(1, POINTS));
    let point = |step: i64| {
        let way = (i128::from(to) - i128::from(from)) * i128::from(step) / i128::from(steps);
        let at = i64::try_from(i128::from(from) + way).ok()?;
        let mut there = *trade;
        *match dragged {
            Dragged::Cost => &mut there.cost,
            Dragged::Discount => &mut there.discount,
            Dragged::Survival => &mut there.survival,
            Dragged::Detection => &mut there.detection,
        } = at;
        propose(&there).map(|proposal| Point {
            at,
            deposit: proposal.deposit,
        })
    };
    (0..=steps).filter_map(point).collect()
}
