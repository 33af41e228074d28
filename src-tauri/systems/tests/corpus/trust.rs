//! Tests the trust ranking on the Bitcoin OTC data set: how well it predicts later ratings and how it resists Sybil
//! rings.
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "tests read files and the clock; the crate does not"
)]
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::collections::{BTreeMap, BTreeSet};
use systems::credit::rank::{Rating, parse_ratings, rank};

/// The party that founded the market and rated most.
const FOUNDER: &str = "35";

fn read_corpus() -> String {
    let folder = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let file = std::path::Path::new(&folder).join("trust/soc-sign-bitcoinotc.csv");
    std::fs::read_to_string(file).unwrap()
}

/// The AUC in thousandths: how often a positive rating went to a higher-scored party than a negative one, with ties
/// counting half.
fn auc_permille(scores: &BTreeMap<&str, i64>, later: &[Rating<'_>]) -> u64 {
    let mut by_score: BTreeMap<i64, (u64, u64)> = BTreeMap::new();
    for rating in later {
        if let Some(score) = scores.get(rating.target) {
            let (good, bad) = by_score.entry(*score).or_default();
            *if rating.rating > 0 { good } else { bad } += 1;
        }
    }
    let mut bad_below = 0;
    let mut won = 0;
    let mut good_all = 0;
    for (good, bad) in by_score.into_values() {
        won += good * (2 * bad_below + bad);
        bad_below += bad;
        good_all += good;
    }
    won * 500 / (good_all * bad_below)
}

/// The mean rating of each party.
fn mean_ratings<'a>(ratings: &[Rating<'a>]) -> Vec<(&'a str, i64)> {
    let mut sums: BTreeMap<&str, (i64, i64)> = BTreeMap::new();
    for rating in ratings {
        let (sum, count) = sums.entry(rating.target).or_default();
        (*sum, *count) = (*sum + rating.rating, *count + 1);
    }
    sums.into_iter()
        .map(|(name, (sum, count))| (name, sum / count))
        .collect()
}

/// EigenTrust as published: trust flows along positive ratings from one pre-trusted party, or from all.
fn eigentrust<'a>(ratings: &[Rating<'a>], before: Option<&str>) -> Vec<(&'a str, i64)> {
    let names: BTreeSet<&str> = ratings
        .iter()
        .flat_map(|rating| [rating.source, rating.target])
        .collect();
    let places: BTreeMap<&str, usize> = names.iter().enumerate().map(|(place, name)| (*name, place)).collect();
    let good: Vec<_> = ratings.iter().filter(|rating| rating.rating > 0).collect();
    let mut out_weight = vec![0.0; names.len()];
    good.iter()
        .for_each(|rating| out_weight[places[rating.source]] += rating.rating as f64);
    let trusted = before.and_then(|name| places.get(name));
    let start: Vec<f64> = match trusted {
        Some(place) => (0..names.len())
            .map(|other| f64::from(u8::from(other == *place)))
            .collect(),
        None => vec![1.0 / names.len() as f64; names.len()],
    };
    let mut trust = start.clone();
    for _ in 0..30 {
        let mut next = vec![0.0; names.len()];
        for rating in &good {
            let from = places[rating.source];
            next[places[rating.target]] += 0.85 * trust[from] * rating.rating as f64 / out_weight[from];
        }
        let rest = 1.0 - next.iter().sum::<f64>();
        next.iter_mut()
            .zip(&start)
            .for_each(|(next, start)| *next += rest * start);
        trust = next;
    }
    names
        .into_iter()
        .zip(trust)
        .map(|(name, trust)| (name, (trust * 1e15) as i64))
        .collect()
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn ranking_predicts_better_than_mean_and_eigentrust() {
    let text = read_corpus();
    let mut all = parse_ratings(&text).unwrap();
    all.sort_by_key(|ratings| ratings.time);
    for without in [None, Some(FOUNDER)] {
        let ratings: Vec<Rating<'_>> = all
            .iter()
            .filter(|ratings| Some(ratings.source) != without)
            .copied()
            .collect();
        for percent in [50, 80] {
            let (past, later) = ratings.split_at(ratings.len() * percent / 100);
            let figure = |scores: Vec<(&str, i64)>| auc_permille(&scores.into_iter().collect(), later);
            let ours = figure(rank(past));
            let others = [
                mean_ratings(past),
                eigentrust(past, Some(FOUNDER)),
                eigentrust(past, None),
            ]
            .map(figure);
            println!(
                "without {without:?}, after {percent} %: {ours}; mean, EigenTrust of the founder, of all: {others:?}"
            );
            assert!(others.iter().all(|other| ours > other + 40), "{ours} {others:?}");
        }
    }
}

/// A Sybil ring of new parties, some of them rated by bribed honest ones. The generator has a fixed seed, so runs are
/// reproducible.
struct SybilRing {
    members: usize,
    /// Ratings that each member gives within the ring, at random times.
    inside: usize,
    bribed: usize,
}

impl SybilRing {
    fn ratings(&self, honest: &[Rating<'_>]) -> Vec<(String, String, i64)> {
        let mut seed = 7_u64;
        let mut draw = |below: usize| {
            seed = seed
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            usize::try_from(seed >> 33).unwrap() % below
        };
        let member = |number: usize| format!("ring{number}");
        let mut ratings = Vec::new();
        for from in 0..self.members {
            for _ in 0..self.inside {
                ratings.push((
                    member(from),
                    member(draw(self.members)),
                    honest[draw(honest.len())].time,
                ));
            }
            // Members also rate honest parties, to blend in.
            ratings.push((
                member(from),
                honest[draw(honest.len())].target.to_owned(),
                honest[draw(honest.len())].time,
            ));
        }
        for _ in 0..self.bribed {
            let friend = honest[draw(honest.len())].source.to_owned();
            let new = member(draw(self.members));
            let time = honest[draw(honest.len())].time;
            ratings.extend([(friend.clone(), new.clone(), time), (new, friend, time)]);
        }
        ratings
    }
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn sybil_rings_gain_negligible_trust() {
    let text = read_corpus();
    let honest = parse_ratings(&text).unwrap();
    let before: BTreeMap<&str, i64> = rank(&honest).into_iter().collect();
    // The last column is the ring's maximum share of all positive scores, in millionths.
    for (members, inside, bribed, max_share) in [
        (100, 100, 5, 1_000),
        (300, 300, 10, 1_500),
        (300, 8, 10, 5_000),
        (500, 10, 30, 15_000),
    ] {
        let ring = SybilRing {
            members,
            inside,
            bribed,
        }
        .ratings(&honest);
        let mut all = honest.clone();
        all.extend(ring.iter().map(|(source, target, time)| Rating {
            source,
            target,
            rating: 10_000_000,
            time: *time,
        }));
        let start = std::time::Instant::now();
        let after = rank(&all);
        let took = start.elapsed();
        let good = |of_ring: bool| -> i64 {
            let scores = after.iter().filter(|(name, _)| name.starts_with("ring") == of_ring);
            scores.map(|(_, score)| (*score).max(0)).sum()
        };
        let held = good(true) * 1_000_000 / (good(true) + good(false));
        let moved = after
            .iter()
            .filter_map(|(name, score)| Some((score - before.get(name)?).abs()));
        let moved = moved.max().unwrap();
        println!(
            "{members} members, {bribed} bribed: {held} millionths, the honest moved by {moved} at most, {took:?}"
        );
        assert!(held <= max_share, "{members} {bribed}: {held}");
    }
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn negative_ratings_from_new_accounts_have_no_effect() {
    let text = read_corpus();
    let mut ratings = parse_ratings(&text).unwrap();
    let before = rank(&ratings);
    let best = before[0].0;
    let names: Vec<String> = (0..300).map(|number| format!("new{number}")).collect();
    ratings.extend(names.iter().map(|source| Rating {
        source,
        target: best,
        rating: -10_000_000,
        time: i64::MAX,
    }));
    let after = rank(&ratings);
    assert_eq!(
        after
            .iter()
            .filter(|(name, _)| !name.starts_with("new"))
            .copied()
            .collect::<Vec<_>>(),
        before
    );
}
