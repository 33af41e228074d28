//! Tests the grammar with the phrases of `tests/fixtures/import/status-phrases.tsv`.

use super::*;
use crate::spelling::spelling_key;
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestRunner};
use std::collections::BTreeMap;

/// Each phrase with its expected summary.
fn samples() -> Vec<(String, String)> {
    let folder = std::env::var("CARGO_MANIFEST_DIR").unwrap_or_else(|_| env!("CARGO_MANIFEST_DIR").to_owned());
    let list = std::fs::read_to_string(format!("{folder}/../../../tests/fixtures/import/status-phrases.tsv")).unwrap();
    let lines = list.lines().filter_map(|line| line.split_once('\t'));
    lines
        .flat_map(|(expected, texts)| texts.split('|').map(move |text| (text.to_owned(), expected.to_owned())))
        .collect()
}

fn summary(phrase: &Phrase) -> String {
    let describe = |said: &Statement| {
        let kind = serde_json::json!(said.kind).as_str().unwrap().to_owned();
        let parts = [("@", &said.place), ("#", &said.date), ("~", &said.conveyance)]
            .into_iter()
            .filter(|_| said.kind != StatusKind::Other);
        parts.fold(kind, |all, (mark, part)| {
            part.iter().fold(all, |all, part| all + mark + part)
        })
    };
    phrase
        .statements
        .iter()
        .map(describe)
        .reduce(|all, next| all + "+" + &next)
        .unwrap_or_else(|| "?".to_owned())
}

#[test]
fn every_word_has_one_entry_with_known_senses() {
    let mut seen = BTreeMap::new();
    let mut wrong = Vec::new();
    for (word, senses) in entries() {
        if senses.has(UNKNOWN)
            || seen
                .insert(spelling_key(word), senses | GERMAN)
                .is_some_and(|other| other != senses | GERMAN)
        {
            wrong.push(word);
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn reads_whole_phrases_in_three_languages() {
    let samples = samples();
    let mut wrong = Vec::new();
    for (text, expected) in &samples {
        let phrase = read(text, &Context::default());
        if summary(&phrase) != *expected {
            let words = phrase
                .tokens
                .iter()
                .map(|token| [if token.has(UNKNOWN) { "?" } else { "" }, token.text(&phrase.text)].concat());
            wrong.push(format!(
                "{}: {}, not {expected}",
                words.collect::<Vec<_>>().join("·"),
                summary(&phrase)
            ));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} of {}:\n{}",
        wrong.len(),
        samples.len(),
        wrong.join("\n")
    );
}

#[test]
fn the_row_supplies_codes_and_places() {
    for (text, code, code_list, expected) in [
        ("Vessel departure", "VD", None, "departed"),
        ("Vessel arrival", "VD", None, "?"),
        ("Not delivered", "DLV", None, "?"),
        ("Empty to shipper", "GTOT", None, "empty-picked-up"),
        ("Cargo released", "CR", None, "carrier-released"),
        ("Прибыл", "ARRI", None, "arrived"),
        ("Arrived", "21", None, "arrived"),
        ("21", "", Some("iftsta"), "delivered"),
        ("D", "", Some("x12"), "delivered"),
        ("D", "", Some("fsu"), "?"),
        ("Arrived Zhetygen-2", "", None, "arrived@Zhetygen-2"),
        ("Arrived Mobile", "", None, "?"),
    ] {
        let context = Context {
            places: &["Zhetygen-2"],
            code,
            code_list,
            ..Context::default()
        };
        assert_eq!(summary(&read(text, &context)), expected, "{code} {text}");
    }
    let pattern = |text: &str| read(text, &Context::default()).pattern;
    assert_eq!(
        pattern("kedged at Hamburg on 20 Dec"),
        pattern("kedged at Le Havre on 2027-01-03")
    );
    assert_ne!(pattern("21"), pattern("24"));
}

#[test]
fn an_unknown_word_never_passes_without_a_remark() {
    let samples = samples();
    let config = ProptestConfig {
        cases: 800,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let inputs = (
        0..samples.len(),
        0..100_usize,
        "[qQ]x[a-z]{1,7}|QX[A-Z]{2,6}|[魑魅魍魉]{1,3}",
    );
    let outcome = TestRunner::new(config).run(&inputs, |(sample, gap, word)| {
        let mut text = samples[sample].0.clone();
        let gaps: Vec<usize> = lexer::units(&text)
            .into_iter()
            .flat_map(|unit| [unit.start, unit.end])
            .collect();
        text.insert_str(gaps[gap % gaps.len()], &format!(" {word} "));
        let phrase = read(&text, &Context::default());
        prop_assert!(
            phrase.kind().is_none() || phrase.assumed.iter().any(|name| name.contains(&word)),
            "{}",
            text
        );
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn the_label_of_a_time_does_not_say_that_it_has_come() {
    let is_label = |text: &str| read(text, &Context::default()).is_time_label();
    for text in ["Arrival date", "Date of departure", "Ankunftsdatum", "到港时间"] {
        assert!(is_label(text), "{text}");
    }
    for text in [
        "Vessel arrival",
        "Actual arrival date",
        "Arrival on time",
        "预计到港时间",
    ] {
        assert!(!is_label(text), "{text}");
    }
}

#[test]
fn a_cancellation_names_the_event_that_it_takes_back() {
    use super::StatusKind::{Discharged, GateOut};
    let texts = ["Gate out (cancelled)", "Storno: Entladung", "取消提柜", "Gate out"];
    assert_eq!(
        texts.map(super::cancelled_kind),
        [Some(GateOut), Some(Discharged), Some(GateOut), None]
    );
}
