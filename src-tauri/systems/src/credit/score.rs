//! Computes a firm's credit score, 0 to 1,000, deterministically from its credit file.
//!
//! **Evidence.** A credit file receives every event on its party's orders. The [`Profile`] groups them into *deals*,
//! each with its promises and their outcomes (`deal/delivery.rs`, `deal/payment.rs`). Only an order or invoice that the
//! firm has accepted can count against it. The creditor dates the outcome: the buyer by counting the ordered quantity,
//! the payee by confirming the payment. The debtor's own report earns nothing and costs nothing, but one that came in
//! time keeps a later date from counting against it. Refunds and penalties settled between the two count neither way
//! once paid, so that denying them never pays; an overdue award is a broken promise (`deal/award.rs`), and so is the
//! default of a loan (`loan.rs`).
//!
//! **Partners.** Firms could trade with their own shells without limit. So a partner counts only if an *outsider*
//! corroborates it (`outsiders.rs`), and then for at most four kept and four broken promises. The other partners
//! together count for at most four broken ones. A firm without a counting partner is [`Unrated`].
//!
//! **Formula.** `1000 × (4 + kept) ÷ (20 + kept + 3 × broken)`: a new firm starts as if it had honoured 4 of 20
//! promises (Beta prior), which gives a score of 200.
//! A promise's weight halves every two years (linearly in between), and negative marks expire after 1,825 days.
//!
//! | attack | result |
//! |---|---|
//! | a ring of firms that trades with nobody else | 200, like a new firm |
//! | a ring that trades with *g* outsiders or operators, or has *g* vouched members | the score of *g* partners, whatever its size: 333 for one, 428 for two |
//! | many small kept promises beside a broken one | no effect on its weight |
//! | a ring that lends among itself | no effect: a repaid loan counts neither way |
//! | returning under a new name | 200: no score is lower, so there is nothing to gain |
//! | a partner that disputes, denies and rejects everything | no effect: the partner with the most disputes is not counted |
//! | *k* such partners, all corroborated | the cost of *k* − 1 broken promises |
//!
//! A firm is scored separately as a seller and as a buyer, since paying well does not imply delivering well. Prices are
//! private, so all deals count alike; small deals cannot farm the score because they need partners, not because they
//! need money.
//!
//! Sources: Jøsang and Ismail, *The Beta Reputation System* (2002); Menger's theorem (1927) for the bound on rings; Cheng and Friedman, *Sybilproof
//! Reputation Mechanisms* (2005); Credit Reporting Regulation of China (2013), Article 16, for the five years; Court of Justice of the EU, C-634/21
//! (SCHUFA) and C-203/22, for explaining each point; `docs/papers.md`.

mod contests;
mod deal;
mod loan;
mod outsiders;
mod paths;
mod profile;
pub mod quorum;
mod set_3_wording;
mod set_4;
mod summary;
#[cfg(test)]
mod tests;
mod weighing;
mod wording;

pub use contests::{AdverseEntry, ContestStage};
pub use profile::{CreditFacts, MissingRecord, Profile, code_hash};
pub use summary::{ScoreSummary, Unrated};

use crate::RuleSet;
use crate::contracts::records::Side;
use crate::shared::goods::LocalText;
use deal::{Mark, MarkEffect};
use ledger::{DAY_MILLIS, Hash, Party, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A version of the calculation. The rule set of a report's block selects it, so that a report never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Model {
    /// Up to rule set 3, and frozen with it, wording included. It takes every award for paid.
    One,
    /// Rule set 4, and frozen with it (`set_4.rs`, `deal/set_4.rs`).
    Two,
    /// The model described above.
    Three,
}

impl Model {
    /// The model of blocks under a rule set.
    #[must_use]
    pub fn under(rules: RuleSet) -> Self {
        match rules {
            RuleSet::One | RuleSet::Two | RuleSet::Three => Self::One,
            RuleSet::Four => Self::Two,
            RuleSet::Five | RuleSet::Six => Self::Three,
        }
    }

    /// Its name in reports and proofs.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::One => "score-1",
            Self::Two => "score-2",
            Self::Three => "score-3",
        }
    }
}

/// The full weight of one promise.
const FULL_WEIGHT: i64 = 1_000_000;
/// The prior: promises honoured, and promises in total.
const PRIOR: [i64; 2] = [4 * FULL_WEIGHT, 20 * FULL_WEIGHT];
/// The maximum weight of the kept promises to one partner, and of the broken ones.
const MAX_PARTNER_WEIGHT: i64 = 4 * FULL_WEIGHT;
/// The weight of a broken promise relative to an honoured one.
const BROKEN_FACTOR: i64 = 3;
/// The age at which a promise counts half.
const HALF_LIFE: i64 = 730 * DAY_MILLIS;
/// The age at which negative marks expire: five years, ignoring leap days.
const FAULT_RETENTION: i64 = 1_825 * DAY_MILLIS;

/// The block as of which a score is computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AsOf {
    /// Its height. All credit files used must hold exactly the records up to it.
    pub height: u64,
    /// Its witnessed time.
    pub time: Time,
}

/// The trade relations of other firms, used to corroborate partners.
#[derive(Clone, Copy)]
pub struct TradeGraph<'a> {
    /// Whether a party runs a validator, and so is publicly known.
    pub is_operator: &'a dyn Fn(&Party) -> bool,
    /// A party's partners in settled trade, from its own file ([`Profile::partners`]).
    pub partners: &'a dyn Fn(&Party) -> Vec<Party>,
    /// The operators that vouch for a party as a trader; none before rule set 4.
    pub vouchers: &'a dyn Fn(&Party) -> Vec<Party>,
}

/// A score with its reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditScore")]
pub struct Score {
    /// 200 to 1,000.
    pub score: i32,
    /// The name of the model.
    pub model: String,
    /// The height as of which it was computed.
    #[ts(type = "number")]
    pub as_of: u64,
    /// The role scored: seller or buyer.
    pub side: Side,
    /// The number of orders and invoices that count against the firm. The score has a floor of 200, so it does not
    /// always show them.
    #[ts(type = "number")]
    pub faults: u32,
    /// Its components; their points add up to the score.
    pub parts: Vec<ScoreComponent>,
    /// What stands beside the number. The first model has none until it is reworded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub summary: Option<ScoreSummary>,
}

/// A reason for some of the points.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditPart")]
pub struct ScoreComponent {
    /// The points; negative if it counts against the firm.
    pub points: i32,
    /// The reason, for display.
    pub reason: LocalText,
    /// The supporting records, sorted by hash.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
}

/// The category of a score component, in the order of summation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    Mark(Mark),
    /// Promises honoured towards partners that no outsider corroborates.
    Uncorroborated,
}

/// Scores a firm as a seller or as a buyer.
#[must_use]
pub fn score(profile: &Profile, side: Side, graph: &TradeGraph<'_>, as_of: AsOf, model: Model) -> Score {
    let contests = profile.undecided_contests(side, as_of.time, model);
    let (sums, summary) = if model == Model::Three {
        let (sums, counted) = weighing::totals_by_reason(profile, side, graph, as_of.time);
        let facts = profile.facts_with(side, as_of.time, model, &|partner| counted.partners.contains(partner));
        let summary = ScoreSummary::with_backing(&sums, contests.len(), counted.operators.len(), facts);
        (sums, Some(summary))
    } else {
        let sums = set_4::totals_by_reason(profile, side, graph, as_of.time, model);
        let summary = (model == Model::Two).then(|| ScoreSummary::from_totals(&sums));
        (sums, summary)
    };
    let mut honoured = 0;
    let mut broken = 0;
    let mut faults = 0;
    let mut before = score_from_weights(0, 0);
    let mut parts = vec![ScoreComponent {
        points: before,
        reason: wording::base_reason(model),
        records: Vec::new(),
    }];
    for (reason, mut sum) in sums {
        match reason {
            Reason::Mark(mark) if mark.effect() == MarkEffect::Honoured => honoured += sum.weight,
            Reason::Mark(_) if sum.weight > 0 => (broken, faults) = (broken + sum.weight, faults + sum.times),
            _ => {}
        }
        let after = score_from_weights(honoured, broken);
        sum.records.sort_unstable();
        sum.records.dedup();
        parts.push(ScoreComponent {
            points: after - before,
            reason: wording::reason_text(reason, sum.times, model),
            records: sum.records,
        });
        before = after;
    }
    if !contests.is_empty() {
        parts.push(ScoreComponent {
            points: 0,
            reason: wording::contested_reason(contests.len(), model),
            records: contests,
        });
    }
    Score {
        score: before,
        model: model.name().to_owned(),
        as_of: as_of.height,
        side,
        faults,
        parts,
        summary,
    }
}

/// A number of things as a report states it.
fn count_of(things: usize) -> u32 {
    u32::try_from(things).unwrap_or(u32::MAX)
}

/// Chooses the role for a single overall score: the one with faults, else the better one. So good payments do not
/// offset bad deliveries, and trying a new role costs nothing.
#[must_use]
pub const fn overall_side(merchant: &Score, buyer: &Score) -> Side {
    let buyer_first = match (merchant.faults > 0, buyer.faults > 0) {
        (true, true) => buyer.score < merchant.score,
        (false, false) => buyer.score > merchant.score,
        (_, buyer) => buyer,
    };
    if buyer_first { Side::Buyer } else { Side::Seller }
}

/// The score for the given weights of honoured and broken promises, in [`FULL_WEIGHT`]s.
fn score_from_weights(honoured: i64, broken: i64) -> i32 {
    let [good, all] = PRIOR.map(i128::from);
    let honoured = i128::from(honoured);
    let broken = i128::from(broken);
    let start = 1000 * good / all;
    let points = 1000 * (good + honoured) / (all + honoured + i128::from(BROKEN_FACTOR) * broken);
    i32::try_from(points.max(start)).unwrap_or(1000)
}

/// The weight of a promise after decay.
fn decayed_weight(recorded_at: Time, now: Time) -> i64 {
    let age = now.millis().saturating_sub(recorded_at.millis()).max(0);
    let halved = FULL_WEIGHT >> (age / HALF_LIFE).min(62);
    halved - halved / 2 * (age % HALF_LIFE / DAY_MILLIS) / (HALF_LIFE / DAY_MILLIS)
}
