//! Sybil-resistant trust ranking of parties that rate each other.
//!
//! A rating is weighted by how widely its author is trusted, which no party can raise on its own:
//!
//! 1. **Mutual trust.** Only parties that trust each other are neighbours. Rating a thousand unrelated parties
//!    changes nothing.
//! 2. **Hubs.** The 63 parties that random walks between neighbours visit most. Walks start uniformly, so a ring of
//!    new parties gets no more than its share of them.
//! 3. **Weights.** Trust spreads a few steps from each hub, split among neighbours. A party's weight is the *median*
//!    over the hubs of the trust it receives per neighbour, so it takes half of the hubs to raise or lower it. A ring
//!    receives only what its bribed links carry, diluted by its size. A party with few neighbours has a low weight.
//! 4. **Scores.** A party's score is the weighted balance of its ratings. Only the sign counts, since +10 costs no
//!    more than +1; a negative rating is ten times as rare and counts ten times as much. The heaviest positive rating
//!    counts a quarter, so one friend does not make a reputation.
//!
//! Unknown parties score 0, as do a ring that no outsider trusts and a party that returns under a new name. Time only
//! decides which of two ratings of the same party is the later, so backdating gains nothing.
//!
//! Measured on Bitcoin OTC (35,592 ratings, 2010–2016), here and with the founder left out: `tests/corpus/trust.rs`.
//!
//! Sources: Kamvar, Schlosser, Garcia-Molina, *The EigenTrust Algorithm* (WWW 2003); Cao, Sirivianos, Yang, Pregueiro,
//! *Aiding the Detection of Fake Accounts* (SybilRank, NSDI 2012); Cheng and Friedman, *Sybilproof Reputation
//! Mechanisms* (2005), for why trusted seeds are needed; Kumar, Spezzano, Subrahmanian, Faloutsos, *Edge Weight
//! Prediction in Weighted Signed Networks* (ICDM 2016), for the data; `docs/papers.md`.

use super::mul_div;
use std::collections::BTreeMap;

mod read;
#[cfg(test)]
mod tests;

pub use read::{BadLine, parse_ratings};

/// One party's rating of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rating<'a> {
    /// The rating party.
    pub source: &'a str,
    /// The rated party.
    pub target: &'a str,
    /// In millionths, −10,000,000 (total distrust) to 10,000,000.
    pub rating: i64,
    /// When, in millionths of a second.
    pub time: i64,
}

/// Number of hubs that seed trust; odd, so that the median is one of them.
const HUB_COUNT: usize = 63;
/// Iterations of the hub search.
const HUB_SEARCH_ROUNDS: usize = 20;
/// Iterations of trust propagation: enough to reach every party, too few to saturate a ring.
const PROPAGATION_ROUNDS: usize = 12;
/// Each party's initial mass in the hub search, and a hub's initial trust. With a million parties no sum comes near
/// 2^63.
const INITIAL_MASS: i64 = 1 << 32;
const HUB_TRUST: i64 = 1 << 56;
/// The maximum weight of a rater.
const FULL_WEIGHT: i64 = 1 << 20;
/// The number of neighbours at which a weight is half its maximum, before it is squared.
const HALF_WEIGHT_DEGREE: i64 = 3;
/// The weight of a negative rating relative to a positive one.
const NEGATIVE_FACTOR: i64 = 10;
/// A score of 1.
const MAX_SCORE: i64 = 1_000_000;

/// Ranks all parties, best first, with scores from −1,000,000 (distrusted by all) to 1,000,000. The order of the
/// ratings does not matter.
#[must_use]
pub fn rank<'a>(ratings: &[Rating<'a>]) -> Vec<(&'a str, i64)> {
    let latest = latest_ratings(ratings);
    let mut names: Vec<&str> = latest.keys().flat_map(|(source, target)| [*source, *target]).collect();
    names.sort_unstable();
    names.dedup();
    let place = |name: &str| names.binary_search(&name).unwrap_or_default();
    let edges: Vec<(usize, usize, bool)> = latest
        .iter()
        .map(|((source, target), rating)| (place(source), place(target), *rating > 0))
        .collect();
    let weights = rater_weights(&adjacency_lists(names.len(), &edges));
    let scores = weighted_scores(names.len(), &edges, &weights);
    let mut ranked: Vec<(&str, i64)> = names.into_iter().zip(scores).collect();
    ranked.sort_by_key(|(name, score)| (-score, *name));
    ranked
}

/// The latest rating for each pair; on a tie the lower one. Self-ratings and ratings of 0 are dropped.
fn latest_ratings<'a>(ratings: &[Rating<'a>]) -> BTreeMap<(&'a str, &'a str), i64> {
    let mut last: BTreeMap<(&str, &str), (i64, i64)> = BTreeMap::new();
    for entry in ratings.iter().filter(|entry| entry.source != entry.target) {
        let new = (entry.time, -entry.rating);
        let known = last.entry((entry.source, entry.target)).or_insert(new);
        *known = new.max(*known);
    }
    let ratings = last.into_iter().map(|(who, (_, rating))| (who, -rating));
    ratings.filter(|(_, rating)| *rating != 0).collect()
}

/// The adjacency lists of mutual trust.
fn adjacency_lists(parties: usize, edges: &[(usize, usize, bool)]) -> Vec<Vec<usize>> {
    let mut adjacency = vec![Vec::new(); parties];
    // The edges are sorted by party name, and so by index.
    let trusts = |from: usize, to: usize| {
        let found = edges.binary_search_by_key(&(from, to), |(source, target, _)| (*source, *target));
        found.is_ok_and(|at| edges[at].2)
    };
    for (source, target, good) in edges {
        if *good && trusts(*target, *source) {
            adjacency[*source].push(*target);
        }
    }
    adjacency
}

/// One propagation step: returns what each party receives when all split part of their mass evenly among their
/// neighbours.
fn propagate(adjacency: &[Vec<usize>], mass: &[i64], gives: impl Fn(i64) -> i64) -> Vec<i64> {
    let parts: Vec<i64> = adjacency
        .iter()
        .zip(mass)
        .map(|(adjacency, mass)| gives(*mass) / degree(adjacency))
        .collect();
    let got = |adjacency: &Vec<usize>| adjacency.iter().map(|neighbour| parts[*neighbour]).sum();
    adjacency.iter().map(got).collect()
}

/// The number of neighbours as a divisor: at least 1.
fn degree(adjacency: &[usize]) -> i64 {
    i64::try_from(adjacency.len()).unwrap_or(i64::MAX).max(1)
}

/// The parties with the highest PageRank; each round 15 % of the walks restart at random.
fn find_hubs(adjacency: &[Vec<usize>]) -> Vec<usize> {
    let mut mass = vec![INITIAL_MASS; adjacency.len()];
    for _ in 0..HUB_SEARCH_ROUNDS {
        mass = propagate(adjacency, &mass, |mass| mass / 20 * 17);
        mass.iter_mut().for_each(|mass| *mass += INITIAL_MASS / 20 * 3);
    }
    let mut order: Vec<usize> = (0..adjacency.len())
        .filter(|party| !adjacency[*party].is_empty())
        .collect();
    order.sort_by_key(|party| (-mass[*party], *party));
    order.truncate(HUB_COUNT);
    order
}

/// The weight of each party's ratings, at most [`FULL_WEIGHT`].
fn rater_weights(adjacency: &[Vec<usize>]) -> Vec<i64> {
    let hubs = find_hubs(adjacency);
    let mut sent = vec![Vec::with_capacity(hubs.len()); adjacency.len()];
    for hub in &hubs {
        let mut mass = vec![0; adjacency.len()];
        mass[*hub] = HUB_TRUST;
        for _ in 0..PROPAGATION_ROUNDS {
            // Half the mass stays, or an isolated pair would oscillate.
            let got = propagate(adjacency, &mass, |mass| mass / 2);
            mass = mass.iter().zip(got).map(|(mass, got)| mass - mass / 2 + got).collect();
        }
        for ((sent, mass), adjacency) in sent.iter_mut().zip(mass).zip(adjacency) {
            sent.push(mass / degree(adjacency));
        }
    }
    let median_trust: Vec<i64> = sent.into_iter().map(median).collect();
    let usual = median(hubs.iter().map(|hub| median_trust[*hub]).collect());
    let weight = |(median_trust, adjacency): (i64, &Vec<usize>)| {
        let trusted = mul_div(FULL_WEIGHT, median_trust.min(usual), usual);
        let weight = mul_div(trusted, degree(adjacency), degree(adjacency) + HALF_WEIGHT_DEGREE);
        mul_div(weight, weight, FULL_WEIGHT)
    };
    median_trust.into_iter().zip(adjacency).map(weight).collect()
}

/// The lower median; 0 for an empty list.
fn median(mut values: Vec<i64>) -> i64 {
    values.sort_unstable();
    let at = values.len().saturating_sub(1) / 2;
    values.get(at).copied().unwrap_or_default()
}

/// Each party's score from its weighted ratings.
fn weighted_scores(parties: usize, edges: &[(usize, usize, bool)], weights: &[i64]) -> Vec<i64> {
    let mut tallies = vec![(0, 0, 0); parties];
    for (source, target, good) in edges {
        let weight = weights[*source];
        let (positive, heaviest, negative) = &mut tallies[*target];
        if *good {
            (*positive, *heaviest) = (*positive + weight, weight.max(*heaviest));
        } else {
            *negative += NEGATIVE_FACTOR * weight;
        }
    }
    let score = |(positive, heaviest, negative): (i64, i64, i64)| {
        let positive = positive - heaviest / 4 * 3;
        // Half a weight in the denominator pulls scores with few ratings towards 0.
        mul_div(MAX_SCORE, positive - negative, positive + negative + FULL_WEIGHT / 2)
    };
    tallies.into_iter().map(score).collect()
}
