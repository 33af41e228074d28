//! Tests that the fast parser reads exactly what serde reads.

use super::parse_wire;
use crate::testing::alliance;
use crate::{Record, canonical, limits};

fn origin_record() -> Record {
    let sample = alliance();
    let shown = sample.ledger.evidence(&sample.lot).records;
    let origin = shown.into_iter().find(|one| one.record.id() == sample.origin);
    origin.unwrap().record
}

fn record_texts() -> Vec<String> {
    let sample = alliance();
    let shown = sample.ledger.evidence(&sample.lot).records;
    let whole: Vec<String> = shown.iter().map(|one| one.record.text().to_owned()).collect();
    let edits = [
        (r#""reads":["#, r#""reads":["x","#),
        (r#""seen":{"#, r#""seen":{"a":1,"#),
        (r#""until":""#, r#""until":"\\"#),
        (r#""commits":[{"hash":""#, r#""commits":[{"hash":"0"#),
        (r#""}],"kind""#, r#"","other":""}],"kind""#),
        (r#","type""#, r#","typ""#),
        (r#":1"#, r#":"1""#),
        (r##"#did:"##, "#"),
    ];
    let edited = whole
        .iter()
        .flat_map(|text| edits.map(|(from, to)| text.replacen(from, to, 1)));
    let canonical = |text: &String| canonical::check(text.as_bytes(), limits::DEPTH).is_ok();
    whole.iter().cloned().chain(edited).filter(canonical).collect()
}

/// Returns whether the fast parser accepts the text, and asserts that the slow one then reads the same.
fn compare_parsers(text: &str) -> bool {
    let Some((wire, proof)) = parse_wire(text) else {
        return false;
    };
    assert_eq!(canonical::check(text.as_bytes(), limits::DEPTH), Ok(()), "{text}");
    assert_eq!(Some(proof), serde_json::from_str(wire.proof).ok(), "{text}");
    assert_eq!(Some(wire), serde_json::from_str(text).ok(), "{text}");
    true
}

#[test]
fn fast_parser_agrees_with_serde() {
    let texts = record_texts();
    let accepted = texts.iter().filter(|text| compare_parsers(text)).count();
    assert!(accepted > 2 && texts.len() - accepted > 2, "{accepted} accepted");
}

#[test]
fn fast_parser_agrees_after_an_edit_at_any_position() {
    let record = origin_record();
    let text = record.text();
    assert!(compare_parsers(text) && !record.commits().is_empty());
    for (at, character) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        let after = &rest[character.len_utf8()..];
        for edit in ["", " ", "0", ",", "}", "\"", "\\", "\n", "\u{7F}", "\u{200B}"] {
            compare_parsers(&[before, edit, rest].concat());
            compare_parsers(&[before, edit, after].concat());
        }
    }
}

#[test]
fn fast_parser_checks_order_numbers_and_depth() {
    let record = origin_record();
    let members = canonical::members(record.text()).unwrap();
    let accepts = |key: &str, value: &str| {
        let member = members.iter().find(|member| member.key == key).unwrap();
        let mut text = record.text().to_owned();
        text.replace_range(member.value.clone(), value);
        compare_parsers(&text)
    };
    assert!(accepts("seen", r#"{"gs1:1":0,"gs1:2":9007199254740991}"#));
    for seen in [
        r#"{"gs1:2":1,"gs1:1":1}"#,
        r#"{"gs1:1":1,"gs1:1":1}"#,
        r#"{"gs1:1":1,}"#,
        r#"{"gs1:1":01}"#,
        r#"{"gs1:1":+1}"#,
        r#"{"gs1:1":9007199254740992}"#,
    ] {
        assert!(!accepts("seen", seen), "{seen}");
    }
    let nested = |depth: usize| ["[".repeat(depth), "]".repeat(depth)].concat();
    assert!(accepts("body", &nested(limits::DEPTH - 1)));
    assert!(!accepts("body", &nested(limits::DEPTH)));
}
