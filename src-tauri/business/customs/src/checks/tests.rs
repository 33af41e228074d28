//! Tests that truthful filings have no findings, however untidy, and that each defect is found by its check.

/// Builds test cases from `name: fixture {field overrides} => [expected message keys];`.
macro_rules! check_cases {
    ($($name:literal: $papers:ident { $($cell:literal: $value:tt),* $(,)? } => [$($sentence:literal),*];)*) => {
        vec![$(($name, stringify!($papers), vec![$(($cell, json!($value))),*], &[$($sentence),*][..])),*]
    };
}

mod defects;
mod filings;
mod honest;

use super::*;
use crate::packs;
use formats::decimal::Decimal;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Name, fixture name, field overrides, and the expected message keys.
type CheckCase = (
    &'static str,
    &'static str,
    Vec<(&'static str, Value)>,
    &'static [&'static str],
);

/// Loads one of three consistent fixtures: `parcel`, T-shirts and a watch for a consumer by post (H7 under IOSS);
/// `container`, toys for a shop by rail (H1); `retail`, silk scarves out of China (9610). `cells` overrides fields;
/// `null` removes one.
fn load_fixture(documents: &str, cells: &[(&str, Value)]) -> TradeDocuments {
    let mut all: Value = serde_json::from_str(include_str!("tests/papers.json")).unwrap();
    let mut documents = all[documents].take();
    for (path, value) in cells {
        let (parent, cell) = path.rsplit_once('.').unwrap_or(("", path));
        let parent = parent
            .split('.')
            .filter(|part| !part.is_empty())
            .map(|part| format!("/{part}"));
        match documents
            .pointer_mut(&parent.collect::<String>())
            .unwrap_or_else(|| panic!("{path}"))
        {
            Value::Array(list) if cell == "+" => list.push(value.clone()),
            Value::Array(list) => list[cell.parse::<usize>().unwrap()] = value.clone(),
            Value::Object(members) if value.is_null() => drop(members.remove(cell)),
            Value::Object(members) => drop(members.insert(cell.to_owned(), value.clone())),
            _ => panic!("{path}"),
        }
    }
    serde_json::from_value(documents).unwrap()
}

/// Runs a case and returns its message keys; mismatches are added to `failures`.
fn run_case(
    (name, documents, cells, sentences): &CheckCase,
    source: Source,
    failures: &mut Vec<String>,
) -> Vec<&'static str> {
    let documents = load_fixture(documents, cells);
    let codes: Vec<&str> = run_checks(&documents, Packs::bundled(), RequiredCertificates::default(), source)
        .iter()
        .map(|draft| draft.code)
        .collect();
    let findings = finish_findings(
        &documents,
        run_checks(&documents, Packs::bundled(), RequiredCertificates::default(), source),
    );
    let found: BTreeSet<&str> = codes.iter().copied().collect();
    let wanted: BTreeSet<&str> = sentences.iter().copied().collect();
    if found != wanted {
        let details = findings
            .iter()
            .map(|finding| format!("\n    {}: {:?}", finding.field, finding.reason.en));
        failures.push(format!(
            "{name}: {found:?}, not {wanted:?}{}",
            details.collect::<String>()
        ));
    }
    for finding in findings {
        let texts = [finding.reason.en, finding.reason.zh, finding.reason.de].map(Option::unwrap_or_default);
        let whole = |text: &String| !text.is_empty() && !text.contains('{') && !text.contains("  ");
        assert!(texts.iter().all(whole), "{name}: {texts:?}");
    }
    codes
}

#[test]
fn truthful_filings_have_no_findings() {
    let mut failures = Vec::new();
    honest::cases()
        .iter()
        .for_each(|case| drop(run_case(case, Source::Files, &mut failures)));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn each_defect_is_found_by_its_check() {
    let mut failures = Vec::new();
    let mut found = BTreeSet::new();
    for (cases, source) in [(defects::cases(), Source::Files), (filings::cases(), Source::Ledger)] {
        found.extend(cases.iter().flat_map(|case| run_case(case, source, &mut failures)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    let [sentences, _, _] = &*MESSAGES;
    assert!(
        found.iter().eq(sentences.keys()),
        "a message without a test case: {found:?}"
    );
    let checks: BTreeSet<&str> = found.iter().filter_map(|code| code.split('.').next()).collect();
    assert!(checks.iter().eq(CHECK_NAMES), "{checks:?}");
}

#[test]
fn only_compared_aspects_are_verified() {
    let agreeing = |cells: &[(&str, Value)]| {
        let documents = load_fixture("parcel", cells);
        verified_aspects(&documents, check_filing(&documents).iter()).join(" ")
    };
    assert_eq!(agreeing(&[]), "value quantity origin mass packages transport");
    assert_eq!(
        agreeing(&[("orders", json!([])), ("packed", json!([]))]),
        "mass packages transport"
    );
    assert_eq!(
        agreeing(&[("waybill", json!({})), ("packed.0.origin", json!("VN"))]),
        "value quantity"
    );
    assert_eq!(agreeing(&[("declaration.lines", json!([]))]), "");
}

#[test]
fn rule_packs_have_no_unknown_fields() {
    fn assert_round_trip<T: serde::de::DeserializeOwned + Serialize>(text: &str) {
        let rules: T = serde_json::from_str(text).unwrap();
        assert_eq!(
            serde_json::to_value(rules).unwrap(),
            serde_json::from_str::<Value>(text).unwrap()
        );
    }
    assert_round_trip::<packs::EuRules>(packs::EU_IMPORT_JSON);
    assert_round_trip::<Vec<packs::ExportMode>>(packs::CN_EXPORT_JSON);
    assert_round_trip::<Vec<packs::Basis>>(packs::LEGAL_BASES_JSON);
    assert_round_trip::<packs::KeywordRules>(packs::KEYWORDS_JSON);
}

#[test]
fn edition_is_named_after_last_rule_change() {
    let edition = |regime, day| Packs::bundled().edition(regime, Day::parse(day).unwrap());
    assert_eq!(edition(Regime::EuH7, "2026-10-31"), "eu-2026-07-01");
    assert_eq!(edition(Regime::EuH1, "2026-12-20"), "eu-2026-11-01");
    assert_eq!(edition(Regime::Cn9710, "2026-12-20"), "cn-2024-12-15");
}

#[test]
fn finding_names_its_records() {
    let order = Hash::of(b"order");
    let filing = Hash::of(b"filing");
    let cells = [
        ("orders.0.record", json!(order)),
        ("declaration.record", json!(filing)),
        ("declaration.lines.0.total", json!("6")),
    ];
    let findings = check(&load_fixture("parcel", &cells));
    let line = findings.iter().find(|finding| finding.check == "amount").unwrap();
    let mut records = vec![order, filing];
    records.sort();
    assert_eq!(
        (line.field.as_str(), &line.records),
        ("declaration.lines.0.total", &records)
    );
}

#[test]
fn messages_show_country_names() {
    let findings = check(&load_fixture(
        "container",
        &[("declaration.lines.0.origin", json!("VN"))],
    ));
    let reason = &findings
        .iter()
        .find(|finding| finding.check == "origin")
        .unwrap()
        .reason;
    let mentions =
        |text: &Option<String>, names: [&str; 2]| names.iter().all(|name| text.as_ref().unwrap().contains(name));
    assert!(
        mentions(&reason.en, ["Vietnam", "China"]) && mentions(&reason.zh, ["越南", "中国"]),
        "{reason:?}"
    );
}

#[test]
fn amounts_in_findings_name_their_currency() {
    let findings = check(&load_fixture("parcel", &[("payments.0.amount", json!("1250.5"))]));
    let reason = &findings.iter().find(|one| one.check == "amount").unwrap().reason;
    let expected = "EUR 1,250.50 was paid, but the order comes to EUR 106.00.";
    assert_eq!(reason.en.as_deref(), Some(expected));
    assert!(reason.de.as_ref().unwrap().contains("1.250,50 EUR"), "{reason:?}");
}

#[test]
fn long_filings_are_checked_line_by_line() {
    let mut documents = load_fixture("parcel", &[]);
    let grow = |documents: &mut TradeDocuments| {
        let order = &mut documents.orders[0];
        let declaration = documents.declaration.as_mut().unwrap();
        for at in 2..200 {
            let item = Some(format!("TS-{at}"));
            order.lines.push(crate::trade_documents::OrderLine {
                item: item.clone(),
                number: Some(at + 1),
                ..order.lines[0].clone()
            });
            declaration.lines.push(crate::trade_documents::DeclaredLine {
                item: item.clone(),
                number: Some(at + 1),
                ..declaration.lines[0].clone()
            });
            documents.packed.push(crate::trade_documents::PackedGoods {
                item,
                ..documents.packed[0].clone()
            });
        }
    };
    grow(&mut documents);
    let about_lines = |finding: &Finding| finding.field.contains("lines");
    assert!(!check(&documents).iter().any(about_lines));
    documents.declaration.as_mut().unwrap().lines[150].quantity = Some(4.into());
    assert!(
        check(&documents)
            .iter()
            .any(|finding| finding.field == "declaration.lines.150.quantity")
    );
}
/// The checks finish without panicking for any numbers in an untrusted file.
#[test]
fn extreme_numbers_do_not_panic() {
    fn collect_field_paths(path: &str, value: &Value, found: &mut Vec<String>) {
        let inner = |name: &str| {
            if path.is_empty() {
                name.to_owned()
            } else {
                format!("{path}.{name}")
            }
        };
        match value {
            Value::Object(members) => members
                .iter()
                .for_each(|(name, value)| collect_field_paths(&inner(name), value, found)),
            Value::Array(list) => (0..)
                .zip(list)
                .for_each(|(at, value)| collect_field_paths(&inner(&format!("{at}")), value, found)),
            Value::String(text) if Decimal::parse(text).is_ok() => found.push(path.to_owned()),
            _ => {}
        }
    }
    for documents in ["parcel", "container", "retail"] {
        let mut found = Vec::new();
        collect_field_paths(
            "",
            &serde_json::to_value(load_fixture(documents, &[])).unwrap(),
            &mut found,
        );
        for value in ["99999999999999.999999", "-99999999999999.999999", "-0.000001", "0"] {
            for cell in &found {
                drop(check(&load_fixture(documents, &[(cell, json!(value))])));
            }
            let all: Vec<(&str, Value)> = found.iter().map(|cell| (cell.as_str(), json!(value))).collect();
            drop(check(&load_fixture(documents, &all)));
        }
    }
}

#[test]
fn ledger_declaration_converts_to_document() {
    let product = "gs1:09506000134352";
    let declaration: systems::customs::records::Declaration = serde_json::from_value(json!({
        "regime": "eu-h7", "transport_document": "LX123456785CN", "packages": 1, "gross_grams": 1250,
            "rules": "eu-2026-11-01",
        "lines": [{"product": product, "tariff": "610910", "description": "T-shirt, cotton", "origin": "CN",
            "quantity": {"value": 50, "scale": 1, "unit": "H87"}, "net_grams": 1000, "gross_grams": 1250,
                "procedures": ["F48"],
            "identifiers": {"merchant": "T-9", "manufacturer": "8817"}, "certificates": []}]
    }))
    .unwrap();
    let document = serde_json::to_value(DeclarationDocument::from(&declaration)).unwrap();
    let wanted = json!({
        "regime": "eu-h7", "transport_document": "LX123456785CN", "packages": 1, "gross": "1.25", "procedures": [],
        "lines": [{"number": 1, "item": product, "tariff": "610910", "description": "T-shirt, cotton", "origin": "CN",
            "quantity": "5", "unit": "H87",
            "net": "1", "gross": "1.25", "merchant": "T-9", "manufacturer": "8817", "no_standard": true,
                "measures": [], "procedures": ["F48"],
            "certificates": []}]
    });
    assert_eq!(document, wanted);
}

/// The tariff's own descriptions never produce a tariff mismatch.
#[test]
fn tariff_descriptions_pass_keyword_rules() {
    let lexicon = lexicon::Lexicon::from_rules(&Packs::bundled().words);
    let english = include_str!("../../../../../assets/reference/hs2022.tsv");
    let chinese_and_german = include_str!("../../../../../assets/reference/hs2022-names.tsv");
    let mut names = 0;
    for line in english.lines().chain(chinese_and_german.lines()) {
        let (code, texts) = line.split_once('\t').unwrap();
        for text in texts.split('\t').filter(|text| !text.is_empty()) {
            names += 1;
            let found = lexicon.tariff_mismatch(text, code).map(|(_, rule)| rule);
            let found = found.or_else(|| {
                lexicon
                    .material_mismatch(code, &[], text)
                    .map(|other| &other.found.rule)
            });
            assert!(found.is_none(), "{code} {text}: {found:?}");
            assert!(code.len() < 6 || !lexicon.is_vague(text), "{code} {text}");
        }
    }
    assert!(names > 8_000, "{names}");
}
