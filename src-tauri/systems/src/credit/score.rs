//! How far a firm is to be trusted with money: 0 to 1,000, reckoned from its credit file by anybody who has it, to the same point.
//!
//! **What counts.** A credit file hears of all that happens to its party's orders. From that the [`Profile`] keeps *deals*, and a deal says
//! what was promised in it and what became of it. Nobody's word counts for himself: goods came in time if the buyer says so or counts them soon
//! after, money if who got it says so; they were late if the debtor says so, or somebody who is neither side. All else is a dispute.
//! What the two make good between them, a refund or a penalty, counts neither way, so that it never pays to deny it.
//!
//! **Who counts.** Firms could trade with themselves as long as they like. So a partner counts only if an *outsider* bears it out: settled trade leads
//! from it, past the firm that is scored, to one of those who govern the ledger and are known to all ([`Around`]), and no two partners by the
//! same firms (`outsiders.rs`). Each then counts for at most four promises.
//!
//! **How it adds up.** `1000 × (4 + kept) ÷ (20 + kept + 3 × broken)`: who is new stands as if it had kept 4 of 20 promises (Beta prior), at
//! 200. Every two years a promise counts half (evenly in between), and after 1,825 days nothing speaks against anybody.
//!
//! | who tries | gets |
//! |---|---|
//! | a ring of firms that trades with nobody else | 200, as a stranger |
//! | a ring that traded with *g* outsiders | what *g* partners bring, however large it is: 333 for one, 428 for two |
//! | who comes back under a new name | 200: nobody stands below that, so there is nothing to flee from |
//! | a partner that disputes, denies and rejects everything | nothing: the loudest of those with whom a firm is at odds is not counted |
//! | *k* such partners, all borne out | what *k* − 1 broken promises cost |
//!
//! A firm is scored apart as a seller and as a buyer: who pays well need not deliver well. Prices are private, so every deal counts alike; what keeps
//! small deals from being worth making for the score is that they need partners, not that they need money.
//!
//! Sources: Jøsang and Ismail, *The Beta Reputation System* (2002); Menger's theorem (1927) for the bound on rings; Cheng and Friedman, *Sybilproof
//! Reputation Mechanisms* (2005); Credit Reporting Regulation of China (2013), Article 16, for the five years; Court of Justice of the EU, C-634/21
//! (SCHUFA) and C-203/22, for explaining each point; requirements R17, R20, R21, R25, R26.

mod deal;
mod outsiders;
mod profile;
#[cfg(test)]
mod tests;
mod weighing;
mod wording;

pub use profile::{Facts, Missing, Profile, code};

use crate::contracts::records::Side;
use crate::shared::goods::LocalText;
use deal::{Mark, Says};
use ledger::{Hash, Party, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The model described above. Another way to reckon has another name.
pub const MODEL: &str = "score-1";

/// A promise that counts in full.
const ONE: i64 = 1_000_000;
/// With how many promises, kept and all, everybody begins.
const PRIOR: [i64; 2] = [4 * ONE, 20 * ONE];
/// Promises for which one partner can count.
const CAP: i64 = 4 * ONE;
/// How much more a broken promise counts than a kept one.
const WORSE: i64 = 3;
/// A day in milliseconds.
const DAY: i64 = 24 * 60 * 60 * 1000;
/// Until a promise counts half.
const HALF_LIFE: i64 = 730 * DAY;
/// Five years, however the leap days fall: longer than that nothing speaks against anybody.
const FORGIVEN: i64 = 1_825 * DAY;

/// The block as of which is scored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AsOf {
    /// Its height. The file, and those of the others, hold what was said up to it and nothing else.
    pub height: u64,
    /// Its witnessed time.
    pub time: Time,
}

/// What must be known of other firms.
#[derive(Clone, Copy)]
pub struct Around<'a> {
    /// Whether a party governs the ledger: it runs a validator, and everybody knows who it is.
    pub governs: &'a dyn Fn(&Party) -> bool,
    /// With whom a party has settled trade, by its own file: [`Profile::partners`].
    pub partners: &'a dyn Fn(&Party) -> Vec<Party>,
}

/// A score with its reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditScore")]
pub struct Score {
    /// 200 to 1,000.
    pub score: i32,
    /// By which model.
    pub model: String,
    /// As of which height.
    #[ts(type = "number")]
    pub as_of: u64,
    /// As what.
    pub side: Side,
    /// How many orders and invoices speak against the firm. Nobody falls below 200, so the number above does not always show it.
    #[ts(type = "number")]
    pub faults: u32,
    /// What it is made of; the points add up to the score.
    pub parts: Vec<Part>,
}

/// A reason for some of the points.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditPart")]
pub struct Part {
    /// How many; below 0 for what speaks against the firm.
    pub points: i32,
    /// Why.
    pub reason: LocalText,
    /// The records that say so, in the order of their hashes.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
}

/// What a part is about, in the order in which points are added up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    Mark(Mark),
    /// Kept towards partners that no outsider bears out.
    Unborne,
}

/// Scores a firm as a seller or as a buyer.
#[must_use]
pub fn score(profile: &Profile, side: Side, around: &Around<'_>, as_of: AsOf) -> Score {
    let sums = weighing::sums(profile, side, around, as_of.time);
    let (mut kept, mut broken, mut faults, mut before) = (0, 0, 0, points(0, 0));
    let mut parts = vec![Part {
        points: before,
        reason: wording::start(),
        records: Vec::new(),
    }];
    for (reason, mut sum) in sums {
        match reason {
            Reason::Mark(mark) if mark.says() == Says::Kept => kept += sum.weight,
            Reason::Mark(_) if sum.weight > 0 => (broken, faults) = (broken + sum.weight, faults + sum.times),
            _ => {}
        }
        let after = points(kept, broken);
        sum.records.sort_unstable();
        sum.records.dedup();
        parts.push(Part {
            points: after - before,
            reason: wording::reason(reason, sum.times),
            records: sum.records,
        });
        before = after;
    }
    Score {
        score: before,
        model: MODEL.to_owned(),
        as_of: as_of.height,
        side,
        faults,
        parts,
    }
}

/// As what a firm is scored where only one number is asked for: as that on which something speaks against it, else as the better one. So good
/// payments do not make up for bad deliveries, and nobody loses by trying something new.
#[must_use]
pub const fn overall(merchant: &Score, buyer: &Score) -> Side {
    let buyer_first = match (merchant.faults > 0, buyer.faults > 0) {
        (true, true) => buyer.score < merchant.score,
        (false, false) => buyer.score > merchant.score,
        (_, buyer) => buyer,
    };
    if buyer_first { Side::Buyer } else { Side::Seller }
}

/// The score of so many kept and broken promises, in [`ONE`]s.
fn points(kept: i64, broken: i64) -> i32 {
    let [good, all] = PRIOR.map(i128::from);
    let (kept, broken) = (i128::from(kept), i128::from(broken));
    let start = 1000 * good / all;
    let points = 1000 * (good + kept) / (all + kept + i128::from(WORSE) * broken);
    i32::try_from(points.max(start)).unwrap_or(1000)
}

/// How much of a promise is left after this time.
fn left(said: Time, now: Time) -> i64 {
    let age = now.millis().saturating_sub(said.millis()).max(0);
    let halved = ONE >> (age / HALF_LIFE).min(62);
    halved - halved / 2 * (age % HALF_LIFE / DAY) / (HALF_LIFE / DAY)
}
