//! Tests the conversion of invoice prices to customs values under each Incoterm.

use super::*;
use serde_json::{Value, json};

fn valuation_for(regime: &str, incoterm: &str, lines: &[&str], freight: &str, costs: &Value) -> Valuation {
    let lines: Vec<Value> = lines.iter().map(|total| json!({ "total": total })).collect();
    let declared = json!({ "regime": regime, "incoterm": incoterm, "currency": "EUR", "freight": freight,
        "costs": costs, "lines": lines });
    Valuation::from_declared(&serde_json::from_value(declared).unwrap()).unwrap()
}

fn value_text(valuation: &Valuation) -> Option<String> {
    valuation.value.map(String::from)
}

/// The same sale priced under each Incoterm yields the same customs value.
#[test]
fn every_incoterm_leads_to_the_same_value() {
    let costs = json!({ "pre-carriage": "200.10", "loading": "50.20", "freight": "1000.30", "insurance": "30.40",
        "on-carriage": "400.50", "unloading": "60.60", "duties": "1500.70" });
    for (incoterm, price) in [
        ("EXW", "10000"),
        ("FCA", "10000"),
        ("FAS", "10200.10"),
        ("FOB", "10250.30"),
        ("CFR", "11651.10"),
        ("CPT", "11651.10"),
        ("CIF", "11681.50"),
        ("CIP", "11681.50"),
        ("DAP", "11681.50"),
        ("DPU", "11742.10"),
        ("DDP", "13182.20"),
    ] {
        let values = ["cn9710", "eu-h1"]
            .map(|regime| value_text(&valuation_for(regime, incoterm, &[price], "0", &costs)).unwrap());
        assert_eq!(values, ["10250.3", "11281"], "{incoterm}");
    }
}

#[test]
fn implied_cost_is_never_assumed_zero() {
    use Cost::{Duties, Freight, Insurance, Loading, OnCarriage, PreCarriage, Unloading};
    let table: [(&str, &[Cost], &[Cost]); 11] = [
        (
            "EXW",
            &[PreCarriage, Loading],
            &[PreCarriage, Loading, Freight, Insurance],
        ),
        (
            "FCA",
            &[PreCarriage, Loading],
            &[PreCarriage, Loading, Freight, Insurance],
        ),
        ("FAS", &[Loading], &[Loading, Freight, Insurance]),
        ("FOB", &[], &[Freight, Insurance]),
        ("CFR", &[Freight], &[Insurance]),
        ("CIF", &[Freight, Insurance], &[]),
        ("CPT", &[Freight], &[Insurance, OnCarriage]),
        ("CIP", &[Freight, Insurance], &[OnCarriage]),
        ("DAP", &[Freight, Insurance], &[OnCarriage]),
        ("DPU", &[Freight, Insurance, Unloading], &[OnCarriage, Unloading]),
        ("DDP", &[Freight, Insurance, Duties], &[OnCarriage, Duties]),
    ];
    for (incoterm, china, europe) in table {
        for (regime, expected) in [("cn9610", china), ("eu-h1", europe)] {
            let valuation = valuation_for(regime, incoterm, &["100"], "0", &json!({}));
            assert_eq!(
                valuation.missing_costs().collect::<Vec<_>>(),
                expected,
                "{regime} {incoterm}"
            );
            assert_eq!(valuation.value.is_some(), expected.is_empty(), "{regime} {incoterm}");
        }
    }
}

#[test]
fn invoiced_freight_counts_once() {
    for (regime, incoterm, costs, expected) in [
        ("cn9610", "DAP", json!({}), Some("100")),
        (
            "cn9610",
            "DAP",
            json!({ "freight": "25", "insurance": "1" }),
            Some("84"),
        ),
        ("cn9610", "DAP", json!({ "insurance": "1" }), None),
        ("cn9610", "DDP", json!({}), None),
        ("cn9610", "FOB", json!({ "freight": "25" }), Some("100")),
        ("eu-h1", "FOB", json!({ "freight": "8", "insurance": "0" }), Some("108")),
        ("eu-h1", "DAP", json!({ "on-carriage": "2" }), Some("108")),
        (
            "eu-h1",
            "CIF",
            json!({ "additions": "7", "deductions": "3" }),
            Some("114"),
        ),
    ] {
        let found = value_text(&valuation_for(regime, incoterm, &["100"], "10", &costs));
        assert_eq!(found.as_deref(), expected, "{regime} {incoterm} {costs}");
    }
}

#[test]
fn line_values_sum_exactly_to_total() {
    let valuation = valuation_for("cn9710", "CFR", &["10", "10", "10"], "0", &json!({ "freight": "10" }));
    assert_eq!(json!(valuation.lines), json!(["6.67", "6.66", "6.67"]));
}

#[test]
fn invalid_costs_yield_no_value() {
    for freight in ["-1", "0.001", "100", "99999999999999"] {
        let valuation = valuation_for("cn9710", "CFR", &["100"], "0", &json!({ "freight": freight }));
        assert_eq!((valuation.value, valuation.lines.len()), (None, 0), "{freight}");
    }
}
