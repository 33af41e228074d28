//! Tests tariff search: for typical queries the expected HS code must be among the first five results.

use super::*;
use base::i18n::Language::{De, En, Zh};
use serde_json::json;

#[rustfmt::skip]
const SEARCH_CASES: &[(Language, &str, &str)] = &[
    (En, "6302.21", "630221"),
    (En, "9503", "9503"),
    (Zh, "8507 60", "850760"),
    (De, "6302210000", "630221"),
    (En, "tee", "6109"),
    (De, "Tee", "0902"),
    (En, "cotton T-shirts", "610910"),
    (En, "men's cotton trousers", "620342"),
    (En, "duvet cover", "630221"),
    (En, "stainless steel kitchen sink", "732410"),
    (En, "sodium hydroxide", "2815"),
    (En, "bicycle tyres", "401150"),
    (En, "silk scarf", "621410"),
    (En, "power bank", "850760"),
    (En, "running shoes", "640411"),
    (En, "Bluetooth headphones", "851830"),
    (En, "LED desk lamp", "940521"),
    (En, "wooden toys", "950300"),
    (En, "thermos flask", "961700"),
    (En, "e-bikes", "871160"),
    (En, "garden parasol", "660110"),
    (En, "ball bearings", "8482"),
    (En, "solar panels", "854143"),
    (En, "plastic bags", "392321"),
    (En, "knitted baby clothes", "6111"),
    (Zh, "被套", "630221"),
    (Zh, "纯棉印花床单", "630221"),
    (Zh, "保温杯", "961700"),
    (Zh, "不锈钢保温杯", "961700"),
    (Zh, "充电宝", "850760"),
    (Zh, "蓝牙耳机", "851830"),
    (Zh, "智能手机", "851713"),
    (Zh, "女式羊毛衫", "611011"),
    (Zh, "木制玩具", "950300"),
    (Zh, "运动鞋", "640411"),
    (Zh, "真丝围巾", "621410"),
    (Zh, "自行车轮胎", "401150"),
    (Zh, "太阳能电池板", "854143"),
    (Zh, "电动滑板车", "871160"),
    (Zh, "陶瓷马克杯", "691200"),
    (Zh, "锂电池", "850760"),
    (Zh, "瑜伽裤", "610463"),
    (Zh, "儿童玩具", "950300"),
    (Zh, "LED台灯", "940521"),
    (Zh, "大蒜", "0703"),
    (De, "Bettwäsche", "630221"),
    (De, "Baumwollbettwäsche", "630221"),
    (De, "bettwaesche baumwolle bedruckt", "630221"),
    (De, "Powerbank", "850760"),
    (De, "Turnschuhe", "640411"),
    (De, "Thermoskanne", "961700"),
    (De, "Holzspielzeug", "950300"),
    (De, "Damenhandtaschen", "420221"),
    (De, "Fahrradreifen", "401150"),
    (De, "Kinderfahrrad", "871200"),
    (De, "Lederschuhe", "6403"),
    (De, "Geschirrtücher", "630291"),
    (De, "Schreibtischlampe LED", "940521"),
    (De, "Weihnachtsbaumschmuck", "950510"),
    (De, "Akkuschrauber", "846721"),
    (De, "Kugellager", "8482"),
    (De, "Kolbenpumpe", "8413"),
    (De, "Edelstahlspüle", "732410"),
    (De, "Seidenschal", "621410"),
    (De, "Kaffeevollautomaten", "851671"),
    (De, "Schuhe", "6402"),
    (De, "Natronlauge", "2815"),
    (En, "chair", "9401"),
    (Zh, "宠物玩具", "392690"),
];

#[test]
fn typical_queries_find_expected_code() {
    let mut missed = Vec::new();
    for (language, text, code) in SEARCH_CASES {
        let found: Vec<String> = search(text, *language, 5).into_iter().map(|line| line.code).collect();
        if !found.iter().any(|found| found.starts_with(code)) {
            missed.push(format!("{text}: {code} is not among {found:?}"));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn unknown_queries_return_nothing() {
    for text in ["", " . ", "Handtuchhalter", "999999", "007", "§"] {
        assert!(search(text, En, 5).is_empty(), "{text}");
    }
}

#[test]
fn line_has_text_in_available_languages() {
    let cover = lookup("6302210000").unwrap();
    assert_eq!(cover.code, "630221");
    assert_eq!(cover.chapter.zh.as_deref(), Some("其他纺织制品及旧衣物"));
    assert!(cover.heading.de.unwrap().starts_with("Bettwäsche"));
    assert_eq!(cover.subheading.unwrap().de, None);
    // Where a heading is not divided, its name is that of its one subheading.
    let flask = lookup("961700").unwrap();
    assert_eq!(flask.subheading.unwrap().zh, flask.heading.zh);
    assert!(lookup("9617").unwrap().subheading.is_none());
    assert!(lookup("96").is_none() && lookup("961799").is_none());
    // The matching trade term is returned with the line.
    assert_eq!(search("保温杯", Zh, 1)[0].word.as_deref(), Some("保温杯"));
}

#[test]
fn rules_accept_every_listed_code() {
    let kind = "supply-chain.product-defined.1".parse().unwrap();
    for line in NOMENCLATURE.lines.iter().filter(|line| line.code.len() == 6) {
        let product = json!({ "number": "P", "name": { "en": "Thing" }, "unit": "H87", "hs": line.code });
        assert!(
            systems::Payload::parse(&kind, &product.to_string()).is_ok(),
            "{}",
            line.code
        );
    }
}

#[test]
fn reference_files_are_consistent() {
    assert!(NOMENCLATURE.lines.is_sorted_by_key(|line| line.code));
    assert_eq!(NOMENCLATURE.lines.len(), 1_228 + 5_612);
    for name in &NOMENCLATURE.names {
        for code in &name.codes {
            let first = NOMENCLATURE.lines.partition_point(|line| line.code < *code);
            let known = NOMENCLATURE.lines.get(first).map(|line| line.code.starts_with(code));
            assert_eq!(known, Some(true), "{} leads to {code}, which is nowhere", name.whole);
        }
    }
    for line in &NOMENCLATURE.lines {
        let TariffLine { heading, chapter, .. } = NOMENCLATURE.to_tariff_line(line, None);
        for text in [heading, chapter] {
            assert!(
                text.en.is_some() && text.zh.is_some() && text.de.is_some(),
                "{}",
                line.code
            );
        }
    }
}
