//! Tests the grammar with the texts of `tests/fixtures/import/parcel-phrases.tsv`.

use super::read;

fn samples() -> impl Iterator<Item = (&'static str, &'static str)> {
    let list = include_str!("../../../../../../tests/fixtures/import/parcel-phrases.tsv");
    let lines = list.lines().filter_map(|line| line.split_once('\t'));
    lines.flat_map(|(meaning, texts)| texts.split('|').map(move |text| (text, meaning)))
}

#[test]
fn a_phrase_is_understood_whole_or_not_at_all() {
    let found = samples().map(|(text, expected)| (text, read(text, &[]).meaning.unwrap_or("?"), expected));
    assert_eq!(
        Vec::from_iter(found.filter(|(_, found, expected)| found != expected)),
        []
    );
}

#[test]
fn no_journey_ends_beside_a_denial_condition_or_request() {
    let ends = |meaning: &str| matches!(meaning, "delivered" | "returned" | "lost");
    for (text, _) in samples().filter(|(_, meaning)| ends(meaning)) {
        for word in ["not", "if", "requested", "cancelled", "nicht", "sobald", "取消", "预计"] {
            for changed in [format!("{word} {text}"), format!("{text}, {word}")] {
                assert!(!read(&changed, &[]).meaning.is_some_and(ends), "{changed}");
            }
        }
    }
}

#[test]
fn a_pattern_has_no_name_place_or_number() {
    for (text, pattern) in [
        ("In transit to Hamburg, Germany", "In transit to ..."),
        ("Delivered to neighbour Mark Long", "Delivered to neighbour ..."),
        ("An Herrn Okafor zugestellt", "An Herrn ... zugestellt"),
        ("Left with Ngozi Okafor", "Left with N.N."),
        ("已签收，签收人：王中华", "已签收,签收人:..."),
        ("快件已到达【深圳福永营业点】", "快件已到达【...】"),
        ("Zugestellt an Packstation 142", "Zugestellt an Packstation ..."),
    ] {
        assert_eq!(read(text, &[]).pattern, pattern);
    }
}

#[test]
fn a_name_that_stays_in_a_pattern_is_noticed() {
    for text in [
        "Left with Okafor",
        "left with ngozi okafor",
        "LEFT WITH NGOZI OKAFOR",
        "Okafor refused the parcel",
        "Remis à Jean Dupont",
        "Bei Frau Winter abgegeben",
        "已交给欧阳娜",
        "王小明拿走了",
    ] {
        assert!(read(text, &[]).may_name_person, "{text}");
    }
    for text in [
        "Colis en instance",
        "Zurück im Depot",
        "退回网点",
        "Left with Ngozi Okafor",
    ] {
        assert!(!read(text, &[]).may_name_person, "{text}");
    }
}

#[test]
fn an_answer_is_suggested_unless_the_journey_may_have_ended() {
    for (text, suggestion) in [
        ("Arrived at the automated facility", Some("in-transit")),
        ("Zustellung fehlgeschlagen, bissiger Hund", Some("attempt-failed")),
        ("Delivery changed to a parcel shop", Some("needs-attention")),
        (
            "Handover to the airline failed because of a battery",
            Some("needs-attention"),
        ),
        ("Delivered to depot", None),
        ("Abholung aus dem Paketshop", None),
        ("退回网点", None),
        ("Livré", None),
    ] {
        assert_eq!(read(text, &[]).suggestion, suggestion, "{text}");
    }
}
