//! The fuzz target for other firms' recall notices and their answers, and its seeds.

use app::fuzzing::parse_recall_mail;
use ledger::{Party, SecretKey};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;

/// Reads the input as both. What is kept is within the protocol's limits, and is kept unchanged when read again.
pub fn fuzz_recall(bytes: &[u8]) {
    let Ok(body) = serde_json::from_slice::<Value>(bytes) else {
        return;
    };
    let [notice, answer] = parse_recall_mail(&body);
    if let Some(notice) = notice {
        assert!(notice["lines"].as_array().unwrap().len() <= 80);
        assert!(
            ["recall", "number"]
                .iter()
                .all(|name| notice[*name].as_str().unwrap().len() <= 64)
        );
        assert_ne!(notice["status"], "received");
        assert_eq!(parse_recall_mail(&notice)[0].as_ref(), Some(&notice));
    }
    if let Some(answer) = answer {
        let totals = &answer["totals"];
        assert!(totals["acknowledged"].as_u64() <= totals["firms"].as_u64());
        for name in ["in_stock", "sent_on", "recovered"] {
            let sums: Vec<Quantity> = serde_json::from_value(totals[name].clone()).unwrap();
            assert!(
                sums.iter().all(|sum| sum.millionths() > Some(0)),
                "{name}: an invalid quantity"
            );
            let units: BTreeSet<_> = sums.iter().map(|sum| sum.unit).collect();
            assert_eq!(units.len(), sums.len(), "{name}: a unit twice");
        }
        assert_eq!(parse_recall_mail(&answer)[1].as_ref(), Some(&answer));
    }
}

/// A notice and an answer, and each beyond its limits.
pub fn seeds() -> Vec<Vec<u8>> {
    let party = Party::of(SecretKey::from_seed(&[1; 32]).public());
    let line = json!([format!("lot:{party}:7"), format!("shipment:{party}:1")]);
    let terms = json!({ "hazard": "serious", "reason": { "en": "It melts", "zh": "过热" },
        "instruction": { "de": "Nicht verwenden" }, "remedies": ["refund"], "contact": "0800 1" });
    let notice = |recall: &str, lines: usize| {
        let lines = vec![&line; lines];
        json!({ "recall": recall, "number": "RC-2026-01", "status": "open", "terms": terms, "lines": lines })
    };
    let answer = |value: i64, scale: u8, acknowledged: u32| {
        let one = json!({ "value": value, "scale": scale, "unit": "KGM" });
        json!({ "recall": "ab", "totals": { "closed": false, "in_stock": [one, one], "sent_on": [one], "firms": 2,
            "acknowledged": acknowledged, "recovered": [] } })
    };
    let mut seeds = vec![
        notice("ab", 1),
        notice("ab", 81),
        answer(15, 1, 1),
        answer(i64::MAX, 255, 3),
    ];
    seeds.push(answer(9_000_000_000, 0, 0));
    for seed in &seeds {
        assert!(parse_recall_mail(seed).iter().any(Option::is_some), "{seed}");
    }
    seeds.push(notice(&"a".repeat(65), 1));
    seeds.iter().map(|seed| seed.to_string().into_bytes()).collect()
}
