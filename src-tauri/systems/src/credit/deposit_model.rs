//! Models trade as a repeated game, and computes the smallest deposit that makes keeping a promise pay.
//!
//! Two firms trade repeatedly. A trade is worth `U` to the side that receives first and costs `C` to perform; the sides
//! take turns at being able to defect. Keeping the promise yields ½(U − C) every period. Breaking it yields U − ½C
//! once, and ends the trade if detected.
//!
//! ```text
//! always honour     ½(U − C) · (1 + r) / r        r: a period later is worth 1 / (1 + r); with a discount rate δ and a chance q
//! breach now        ½(2U − C)                     to be in business next period 1 + r = (1 + δ) / q
//! honoured if       r < 1 − C/U
//! ```
//!
//! If a breach is detected with probability p and then forfeits a deposit P, the promise is honoured if **P > U/2p − (U
//! − C)/2r**. Traceable goods raise p and so lower the deposit; this links credit, contracts and traceability.
//!
//! Rates and probabilities are in millionths, amounts in any unit: cents, or basis points of a contract's value. All
//! arithmetic is exact, in integers.
//!
//! The idea and the payoffs come from Meng 2.4 (`docs/papers.md`). Its printed thresholds, "δ < u/c" to keep and
//! "δ > 1 + u/c" to break, do not follow from those payoffs; [`threshold_note`] explains this to its readers.

use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::goods::LocalText;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

#[cfg(test)]
mod tests;
mod wording;

pub use wording::threshold_note;

/// 100 % in millionths.
pub const WHOLE: i64 = 1_000_000;
/// The maximum discount rate: a hundredfold per period.
const MAX_DISCOUNT: i64 = 100 * WHOLE;
/// Maximum number of steps of a curve.
const MAX_CURVE_STEPS: u16 = 1_000;

/// The parameters of the repeated game.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "PromisedTrade")]
pub struct Trade {
    /// The value of one trade, above 0.
    pub worth: i64,
    /// The cost of performing.
    pub cost: i64,
    /// The discount rate per period, in millionths, 1 – 100,000,000.
    pub discount: i64,
    /// Chance to be in business next period, in millionths, 1 – 1,000,000.
    pub survival: i64,
    /// Chance that a breach is detected, in millionths, 1 – 1,000,000.
    pub detection: i64,
}

/// The deposit that the model recommends for a trade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DepositProposal {
    /// Whether the promise is honoured without a deposit.
    pub keeps: bool,
    /// The discount rate below which no deposit is needed, in millionths; there is no such rate if this is not above 0.
    pub threshold: i64,
    /// The smallest sufficient deposit, in the unit of the trade; 0 if none is needed.
    pub deposit: i64,
    /// The later trade that a breach puts at risk, in millionths of the value of one trade. A breach gains half of that
    /// value.
    pub at_risk: i64,
    /// An explanation for the user.
    pub explanation: LocalText,
}

impl Trade {
    /// Whether the numbers are in their ranges.
    fn is_valid(&self) -> bool {
        (1..=MAX_MILLIONTHS).contains(&self.worth)
            && (0..=MAX_MILLIONTHS).contains(&self.cost)
            && (1..=MAX_DISCOUNT).contains(&self.discount)
            && (1..=WHOLE).contains(&self.survival)
            && (1..=WHOLE).contains(&self.detection)
    }

    /// The expected future trade lost by a breach, as numerator and denominator. With r = `rate_numerator` / q it is
    /// p(U − C) / 2r.
    fn expected_loss(&self) -> (i128, i128) {
        let at_risk = i128::from(self.worth - self.cost) * i128::from(self.survival) * i128::from(self.detection);
        (at_risk, 2 * i128::from(WHOLE) * i128::from(self.rate_numerator()))
    }

    /// (1 + δ) − q: above 0, since the discount is.
    fn rate_numerator(&self) -> i64 {
        WHOLE + self.discount - self.survival
    }
}

/// Computes whether a deposit is needed and how large; `None` if a parameter is out of range.
#[must_use]
pub fn propose_deposit(trade: &Trade) -> Option<DepositProposal> {
    if !trade.is_valid() {
        return None;
    }
    let (risk, by) = trade.expected_loss();
    // A breach gains U/2 more than performing; this is the part that the risk does not outweigh, over the same
    // denominator.
    let missing = i128::from(trade.worth) * by / 2 - risk;
    let detected = by * i128::from(trade.detection);
    let deposit = match missing {
        ..0 => 0,
        _ => missing * i128::from(WHOLE) / detected + 1,
    };
    let keeps = missing < 0;
    // Rounded up, so that integer comparisons agree with the exact threshold.
    let patient = -(-risk).div_euclid(i128::from(trade.worth) * i128::from(WHOLE));
    let at_risk = risk * i128::from(WHOLE) / by / i128::from(trade.worth);
    Some(DepositProposal {
        keeps,
        threshold: clamp_to_json(patient) + trade.survival - WHOLE,
        deposit: clamp_to_json(deposit),
        at_risk: clamp_to_json(at_risk),
        explanation: wording::explanation(clamp_to_json(at_risk), keeps),
    })
}

/// Clamps to the range of JSON-safe integers.
fn clamp_to_json(amount: i128) -> i64 {
    let most = i128::from(MAX_MILLIONTHS);
    i64::try_from(amount.clamp(-most, most)).unwrap_or(MAX_MILLIONTHS)
}

/// The parameter that a deposit curve varies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CurveParameter {
    /// The cost of performing.
    Cost,
    /// The discount rate.
    Discount,
    /// The chance to be in business next period.
    Survival,
    /// The chance that a breach is detected.
    Detection,
}

/// A point of the curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DepositPoint {
    /// The value of the varied parameter.
    pub at: i64,
    /// The smallest sufficient deposit.
    pub deposit: i64,
}

/// Samples the deposit while one parameter goes from one value to another in `steps` steps.
#[must_use]
pub fn deposit_curve(
    trade: &Trade,
    parameter: CurveParameter,
    (from, to): (i64, i64),
    steps: u16,
) -> Vec<DepositPoint> {
    let steps = i64::from(steps.clamp(1, MAX_CURVE_STEPS));
    let point = |step: i64| {
        let way = (i128::from(to) - i128::from(from)) * i128::from(step) / i128::from(steps);
        let at = i64::try_from(i128::from(from) + way).ok()?;
        let mut varied = *trade;
        *match parameter {
            CurveParameter::Cost => &mut varied.cost,
            CurveParameter::Discount => &mut varied.discount,
            CurveParameter::Survival => &mut varied.survival,
            CurveParameter::Detection => &mut varied.detection,
        } = at;
        propose_deposit(&varied).map(|proposal| DepositPoint {
            at,
            deposit: proposal.deposit,
        })
    };
    (0..=steps).filter_map(point).collect()
}
