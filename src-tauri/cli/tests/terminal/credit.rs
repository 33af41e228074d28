//! Tests the `credit` CLI commands: a company's score and the ranking of parties that rate each other.

use super::{object_keys, sealroad, stdout_json};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use test_support::TempFolder;

/// Generates ratings of companies `name0`, `name1`, … that trust their neighbours mutually.
fn mutual_ratings(name: &str, count: usize) -> String {
    let mut lines = String::new();
    for (from, step) in (0..count).flat_map(|from| [1, 2, 5].map(|step| (from, step))) {
        let to = (from + step) % count;
        writeln!(lines, "{name}{from},{name}{to},3,1\n{name}{to},{name}{from},3,2").unwrap();
    }
    lines
}

#[test]
fn collusion_ring_ranks_below_trusted_parties() {
    let folder = TempFolder::new("credit");
    let file = folder.path_of("ratings.csv");
    let bad = folder.path_of("bad.csv");
    let ratings = mutual_ratings("firm", 40) + &mutual_ratings("ring", 12) + "firm1,thief,-10,3\nfirm2,thief,-8,3.5\n";
    std::fs::write(&file, &ratings).unwrap();
    let ranked = sealroad(&["credit", "rank", &file]);
    assert!(ranked.status.success(), "{ranked:?}");
    let table = String::from_utf8(ranked.stdout).unwrap();
    let mut lines = table.lines();
    assert_eq!(lines.next(), Some("party,score"));
    let scores: Vec<(&str, f64)> = lines
        .map(|line| line.split_once(',').unwrap())
        .map(|(party, score)| (party, score.parse().unwrap()))
        .collect();
    assert!(scores.is_sorted_by(|one, next| one.1 >= next.1), "{table}");
    let by_party: BTreeMap<&str, f64> = scores.iter().copied().collect();
    assert_eq!(by_party.len(), 53);
    assert!(
        by_party["firm7"] > 0.0 && by_party["ring7"] <= 0.0 && by_party["thief"] < 0.0,
        "{table}"
    );
    std::fs::write(&bad, format!("source,target,rating,time\n{ratings}")).unwrap();
    let refused = sealroad(&["credit", "rank", &bad]);
    assert_eq!((refused.status.code(), refused.stdout.len()), (Some(2), 0));
    assert!(
        String::from_utf8_lossy(&refused.stderr).contains("Line 1"),
        "{refused:?}"
    );
}

#[test]
fn score_lists_its_reasons_in_stable_format() {
    let folder = TempFolder::new("credit");
    let data = folder.path_of("data");
    let demo = sealroad(&["demo", "--out", &folder.path_of("out"), "--data", &data]);
    assert!(demo.status.success(), "{demo:?}");
    let views = node::open_connection(std::path::Path::new(&data).join("sample/views.db")).unwrap();
    let party: String = views
        .query_row("SELECT number FROM rows WHERE type = 'party' LIMIT 1", [], |row| {
            row.get(0)
        })
        .unwrap();
    let scored = sealroad(&["credit", "score", &party, "--json", "--data", &data]);
    assert!(scored.status.success(), "{scored:?}");
    let score = stdout_json(&scored);
    assert_eq!(object_keys(&score), ["as_of", "model", "parts", "score"]);
    let parts = score["parts"].as_array().unwrap();
    assert_eq!(object_keys(&parts[0]), ["points", "reason", "records"]);
    let sum: i64 = parts.iter().map(|part| part["points"].as_i64().unwrap()).sum();
    assert_eq!(score["score"], Value::from(sum));
    let output = sealroad(&["credit", "score", &party, "--data", &data, "--lang", "de"]);
    let output = String::from_utf8(output.stdout).unwrap();
    assert!(
        output.contains("Als Verkäufer") && output.contains("Startwert jedes Unternehmens"),
        "{output}"
    );
    assert_eq!(
        sealroad(&["credit", "score", "nobody", "--data", &data]).status.code(),
        Some(2)
    );
}
