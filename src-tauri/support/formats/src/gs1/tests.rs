//! Tests GS1 label parsing and compares the AI table with the GS1 syntax dictionary.

use super::ai::{self, Format};
use super::label::Label;
use std::collections::BTreeMap;
use std::path::Path;

fn parse_elements(text: &str) -> Option<String> {
    let elements = Label::parse(text)?.elements.into_iter();
    Some(
        elements
            .map(|(ai, value)| format!("{ai}={value}"))
            .collect::<Vec<_>>()
            .join(" "),
    )
}

#[test]
fn every_syntax_gives_the_same_elements() {
    for text in [
        "(01)09521000000018(10)A/1(17)271231",
        "(01) 0 9521000 00001 8 (10) A/1 (17) 271231",
        "（01）9521000000018（10）A/1（17）271231",
        "010952100000001810A/1\u{1d}17271231",
        "]d2\u{1d}0109521000000018\u{1d}10A/1<GS>17271231\u{1d}",
        "https://brand.example/shop/01/9521000000018/10/A%2F1?17=271231&utm=x#top",
        "]Q1HTTPS://BRAND.EXAMPLE/GTIN/09521000000018/LOT/A%2f1/?17=271231",
        "http://brand.example/01/09521000000018?10=A%2F1&17=271231",
    ] {
        assert_eq!(
            parse_elements(text).as_deref(),
            Some("01=09521000000018 10=A/1 17=271231"),
            "{text}"
        );
    }
    assert_eq!(parse_elements("(10)A(1)(21)b").as_deref(), Some("10=A(1) 21=b"));
    assert_eq!(
        parse_elements("urn:epc:id:sgtin:9521000.000001.S5").as_deref(),
        Some("01=09521000000018 21=S5")
    );
}

#[test]
fn rejects_text_that_is_not_a_label() {
    for text in [
        "",
        "10234",
        "(draft) 被套",
        "0109521000000019",
        "01095210000000被",
        "(01)09521000000018(10)",
        "(01)09521000000018(10)A(10)B",
        "https://brand.example/01/about",
        "https://brand.example/01/09521000000018/21",
    ] {
        assert_eq!(parse_elements(text), None, "{text}");
    }
}

/// The format that the components of a line of the syntax dictionary add up to.
fn dictionary_format(line: &str) -> Format {
    let mut format = Format {
        numeric: true,
        min: 0,
        max: 0,
    };
    let components = line.split('#').next().unwrap().split_whitespace();
    for component in components.filter(|word| word.starts_with(['N', 'X', 'Y', 'Z', '['])) {
        let shape = component.split(',').next().unwrap().trim_matches(['[', ']']);
        let length: usize = shape[1..].trim_start_matches('.').parse().unwrap();
        format.numeric &= shape.starts_with('N');
        format.max += length;
        if !component.starts_with('[') {
            format.min += if shape.contains("..") { 1 } else { length };
        }
    }
    format
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn ai_table_matches_gs1_syntax_dictionary() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let dictionary = std::fs::read_to_string(Path::new(&corpus).join("gs1/gs1-syntax-dictionary.txt")).unwrap();
    let mut expected = BTreeMap::new();
    for line in dictionary
        .lines()
        .filter(|line| line.starts_with(|c: char| c.is_ascii_digit()))
    {
        let range = line.split(' ').next().unwrap();
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        for ai in first.parse::<u32>().unwrap()..=last.parse().unwrap() {
            expected.insert(format!("{ai:0width$}", width = first.len()), dictionary_format(line));
        }
    }
    assert!(expected.len() > 500);
    for width in 2..=4_usize {
        for ai in (0..10_u32.pow(u32::try_from(width).unwrap())).map(|ai| format!("{ai:0width$}")) {
            assert_eq!(ai::format_of(&ai), expected.get(&ai).copied(), "({ai})");
        }
    }
    for (ai, format) in expected.iter().filter(|(ai, _)| *ai != "21") {
        let value = "7".repeat(format.max);
        let end = if format.min == format.max { "" } else { "\u{1d}" };
        let both = Some(format!("{ai}={value} 21=S"));
        assert_eq!(parse_elements(&format!("]C1{ai}{value}{end}21S")), both);
        assert_eq!(parse_elements(&format!("({ai}){value}(21)S")), both);
    }
}
