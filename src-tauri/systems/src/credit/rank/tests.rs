//! Tests the trust ranking on small synthetic graphs; `tests/corpus/trust.rs` uses real data.

use super::{Rating, parse_ratings, rank};
use std::collections::BTreeMap;

/// A community in which each member has mutual trust with the members 1, 2 and 5 positions on.
fn community_edges(name: &'static str, size: usize) -> Vec<(String, String, i64)> {
    let member = |number: usize| format!("{name}{}", number % size);
    let steps = [1, 2, 5];
    let pairs = (0..size).flat_map(|from| steps.map(|step| (member(from), member(from + step))));
    pairs
        .flat_map(|(a, b)| [(a.clone(), b.clone(), 3), (b, a, 3)])
        .collect()
}

/// Scores by name, in thousandths.
fn scores_by_name(edges: &[(String, String, i64)]) -> BTreeMap<String, i64> {
    let ratings: Vec<Rating<'_>> = edges
        .iter()
        .enumerate()
        .map(|(time, (source, target, rating))| Rating {
            source,
            target,
            rating: rating * 1_000_000,
            time: i64::try_from(time).unwrap(),
        })
        .collect();
    let ranked = rank(&ratings);
    ranked
        .into_iter()
        .map(|(name, score)| (name.to_owned(), score / 1_000))
        .collect()
}

fn add_rating(edges: &mut Vec<(String, String, i64)>, source: &str, target: &str, rating: i64) {
    edges.push((source.to_owned(), target.to_owned(), rating));
}

#[test]
fn trusted_parties_rank_above_unknown_and_distrusted() {
    let mut edges = community_edges("h", 40);
    add_rating(&mut edges, "stranger", "h0", 10);
    add_rating(&mut edges, "h1", "thief", -10);
    add_rating(&mut edges, "h2", "thief", -1);
    let scores = scores_by_name(&edges);
    assert!(scores["h7"] > 500, "{scores:?}");
    assert_eq!(scores["stranger"], 0);
    assert!(scores["thief"] < -500, "{scores:?}");
}

#[test]
fn isolated_ring_scores_zero_in_any_topology() {
    let honest = scores_by_name(&community_edges("h", 60));
    let mut rings = vec![community_edges("ring", 29), Vec::new(), Vec::new()];
    for a in 0..29 {
        (0..29)
            .filter(|b| *b != a)
            .for_each(|b| add_rating(&mut rings[1], &format!("ring{a}"), &format!("ring{b}"), 10));
        add_rating(&mut rings[2], &format!("ring{a}"), "ring", 10);
        add_rating(&mut rings[2], "ring", &format!("ring{a}"), 10);
    }
    for ring in rings {
        let mut edges = community_edges("h", 60);
        // Ring members rate honest parties at will.
        ring.iter()
            .for_each(|(member, ..)| add_rating(&mut edges, member, "h3", -10));
        ring.iter()
            .for_each(|(member, ..)| add_rating(&mut edges, member, "h4", 10));
        edges.extend(ring);
        for (name, score) in scores_by_name(&edges) {
            let expected = honest.get(&name).copied().unwrap_or_default();
            assert_eq!(score, expected, "{name}");
        }
    }
}

#[test]
fn bribed_link_lifts_ring_no_higher_than_newcomer() {
    let mut edges = community_edges("h", 60);
    add_rating(&mut edges, "h9", "newcomer", 3);
    add_rating(&mut edges, "newcomer", "h9", 3);
    edges.extend(community_edges("ring", 40));
    add_rating(&mut edges, "h3", "ring0", 10);
    add_rating(&mut edges, "ring0", "h3", 10);
    let scores = scores_by_name(&edges);
    let ring = || scores.iter().filter(|(name, _)| name.starts_with("ring"));
    let best = ring().map(|(_, score)| *score).max().unwrap();
    assert!(best <= scores["newcomer"] + 50, "{scores:?}");
    let sum: i64 = ring().map(|(_, score)| score).sum();
    assert!(sum < 2 * scores["h7"], "{sum}: {scores:?}");
}

#[test]
fn new_identity_scores_zero() {
    let mut edges = community_edges("h", 40);
    ["h1", "h2", "h3"]
        .iter()
        .for_each(|from| add_rating(&mut edges, from, "thief", -10));
    add_rating(&mut edges, "thief", "thief2", 10);
    add_rating(&mut edges, "thief2", "thief", 10);
    let scores = scores_by_name(&edges);
    assert_eq!(scores["thief2"], 0);
}

#[test]
fn latest_rating_counts_regardless_of_line_order() {
    let text = "a,b,10,1\nb,a,10,1\na,b,-10,2.5\nc,a,1,1\na,c,1,1\nc,b,1,1\nb,c,1,1\na,a,10,9\n";
    let ratings = parse_ratings(text).unwrap();
    let mut turned = ratings.clone();
    turned.reverse();
    let ranked = rank(&ratings);
    assert_eq!(ranked, rank(&turned));
    assert_eq!(ranked.last().unwrap().0, "b");
    assert!(rank(&[]).is_empty());
}

#[test]
fn parses_csv_variants_and_rejects_bad_lines() {
    let read_one =
        |line: &str| parse_ratings(line).map(|ratings| ratings.first().map(|found| (found.rating, found.time)));
    assert_eq!(
        read_one("6,2,4,1289241911.72836\r\n"),
        Ok(Some((4_000_000, 1_289_241_911_728_360)))
    );
    assert_eq!(read_one("\u{feff}\"6\", 2 ,-10.0,0"), Ok(Some((-10_000_000, 0))));
    assert_eq!(read_one("\n"), Ok(None));
    for bad in [
        "source,target,rating,time",
        "1,2,11,0",
        "1,2,3",
        "1,2,3,4,5",
        ",2,3,4",
        "1,2,x,4",
        "1,2,3,-",
        "1,2,--3,4",
    ] {
        assert_eq!(
            parse_ratings(&format!("1,2,3,4\n{bad}")).map_err(|bad| bad.line),
            Err(2),
            "{bad}"
        );
    }
}
