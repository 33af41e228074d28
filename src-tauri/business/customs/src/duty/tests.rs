//! Worked examples of landed cost with the rule for each charge, and tests of export mode selection.

use super::modes::{Sale, choose_export_modes};
use super::*;
use crate::packs::Buyer;
use serde_json::{Value, json};

/// Name: day, consignment => goods + freight + charges in cents, each charge with its rule; `?` where a rate is missing.
macro_rules! cases {
    ($($name:literal: $day:literal $($cell:ident: $value:tt),* => $total:literal $charges:literal;)*) => {
        [$(($name, $day, json!({$(stringify!($cell): $value),*}), $total, $charges)),*]
    };
}

/// A parcel with one T-shirt for EUR 20 to Germany under IOSS, with the case's overrides.
fn consignment(cells: &Value) -> Consignment {
    let mut all = json!({"destination": "DE", "consumer": true, "vat": "F48", "freight": 0, "packages": 1,
        "goods": [["610910", 2000]]});
    all.as_object_mut().unwrap().extend(cells.as_object().unwrap().clone());
    for line in all["goods"].as_array_mut().unwrap() {
        *line = json!({"tariff": line[0], "value": line[1], "rate": line[2], "origin": line[3]});
    }
    serde_json::from_value(all).unwrap()
}

fn format_charges(landed: &LandedCost) -> String {
    let cents = |charge: &Charge| charge.amount.map_or("?".to_owned(), |cents| cents.to_string());
    let charge = |charge: &Charge| format!("{} {}", charge.rule, cents(charge));
    landed.charges.iter().map(charge).collect::<Vec<_>>().join(", ")
}

#[test]
fn each_charge_has_expected_amount_and_rule() {
    let cases = cases! {
        "a T-shirt on the last day of relief": "2026-06-30" => 2380 "eu-relief 0, eu-vat-ioss 380";
        "a T-shirt after relief ends": "2026-07-01" => 2737 "eu-item-duty 300, eu-vat-ioss 437";
        "a duty that is not charged bears no VAT": "2026-07-01" seller_bears_duty: true
            => 2680 "eu-item-duty 300, eu-vat-ioss 380";
        "import VAT is due on any duty": "2026-07-01" seller_bears_duty: true, vat: "F53"
            => 2737 "eu-item-duty 300, eu-vat-import 437";
        "Monaco has France's rate": "2026-07-01" destination: "MC" => 2760 "eu-item-duty 300, eu-vat-ioss 460";
        "five T-shirts are one item": "2026-10-31" goods: [["610910", 10000]]
            => 12257 "eu-item-duty 300, eu-vat-ioss 1957";
        "lines of one code are one item": "2026-10-31" goods: [["610910", 2000], ["610910", 2000], ["610910", 2000]]
            => 7497 "eu-item-duty 300, eu-vat-ioss 1197";
        "two codes are two items": "2026-10-31" goods: [["610910", 2000], ["910211", 4000]]
            => 7854 "eu-item-duty 600, eu-vat-ioss 1254";
        "two subheadings are two items": "2026-10-31" goods: [["620610", 5000], ["620620", 6000]]
            => 13804 "eu-item-duty 600, eu-vat-ioss 2204";
        "two origins are two items": "2026-10-31" goods: [["610910", 2000, null, "CN"], ["610910", 2000, null, "VN"]]
            => 5474 "eu-item-duty 600, eu-vat-ioss 874";
        "ten-digit items under H1": "2026-10-31" regime: "eu-h1", vat: "F49",
            goods: [["6109100010", 2000], ["6109100090", 2000]] => 5474 "eu-item-duty 600, eu-vat-special 874";
        "six-digit items under H7 without IOSS": "2026-10-31" regime: "eu-h7", vat: "F49",
            goods: [["6109100010", 2000], ["6109100090", 2000]] => 5117 "eu-item-duty 300, eu-vat-special 817";
        "six-digit items under IOSS": "2026-10-31" goods: [["6109100010", 2000], ["6109100090", 2000]]
            => 5117 "eu-item-duty 300, eu-vat-ioss 817";
        "import VAT without IOSS": "2026-10-31" vat: "F53" => 2737 "eu-item-duty 300, eu-vat-import 437";
        "EUR 150 is of low value": "2026-10-31" goods: [["610910", 15000]]
            => 18207 "eu-item-duty 300, eu-vat-ioss 2907";
        "over EUR 150, IOSS does not apply": "2026-10-31" goods: [["610910", 15001, 1200]]
            => 19993 "eu-tariff 1800, eu-vat-import 3192";
        "over EUR 150 with freight": "2026-10-31" freight: 1000, goods: [["610910", 20000, 1200], ["910211", 20000, 450]]
            => 52815 "eu-tariff 3382, eu-vat-import 8433";
        "missing tariff rate": "2026-10-31" goods: [["610910", 20000]] => 23800 "eu-tariff ?, eu-vat-import 3800";
        "a firm pays by tariff whatever the value": "2026-10-31" consumer: false, vat: "F53", goods: [["610910", 2000, 1200]]
            => 2666 "eu-tariff 240, eu-vat-import 426";
        "perfume is excluded from relief": "2026-06-30" goods: [["330300", 2000, 0]]
            => 2380 "eu-tariff 0, eu-vat-ioss 380";
        "perfume pays the item duty": "2026-10-31" goods: [["330300", 2000, 0]]
            => 2737 "eu-item-duty 300, eu-vat-ioss 437";
        "the last day of the item duty": "2028-06-30" => 2937 "eu-item-duty 300, eu-vat-ioss 437, eu-handling-fee 200";
        "tariff after the item duty ends": "2028-07-01" goods: [["610910", 2000, 1200]]
            => 2866 "eu-tariff-2027 240, eu-vat-ioss 426, eu-handling-fee 200";
        "freight is taxed too, in Finland at 25.5 percent": "2026-10-31" destination: "FI", freight: 500
            => 3514 "eu-item-duty 300, eu-vat-ioss 714";
        "Estonia before its rate rose": "2025-06-30" destination: "EE" => 2440 "eu-relief 0, eu-vat-ioss 440";
        "Estonia after its rate rose": "2025-07-01" destination: "EE" => 2480 "eu-relief 0, eu-vat-ioss 480";
        "two items to France": "2026-10-31" destination: "FR", goods: [["610910", 2000], ["910211", 4000]]
            => 7920 "eu-item-duty 600, eu-vat-ioss 1320";
        "the last day of the French tax": "2026-06-30" destination: "FR", goods: [["610910", 2000], ["910211", 4000]]
            => 7600 "eu-relief 0, eu-vat-ioss 1200, fr-small-parcels 400";
        "two packages to Romania": "2026-10-31" destination: "RO", packages: 2
            => 3763 "eu-item-duty 300, eu-vat-ioss 483, ro-parcel-fee 980";
        "the first day of the handling fee": "2026-11-01" freight: 500, goods: [["610910", 2000], ["910211", 1000]]
            => 5279 "eu-item-duty 600, eu-vat-ioss 779, eu-handling-fee 400";
        "the fee is due at any value, and bears import VAT": "2026-11-01" goods: [["610910", 20000, 1200]]
            => 26894 "eu-tariff 2400, eu-vat-import 4294, eu-handling-fee 200";
        "a firm pays no handling fee": "2026-11-01" consumer: false, vat: "F53", goods: [["610910", 2000, 1200]]
            => 2666 "eu-tariff 240, eu-vat-import 426";
    };
    for (name, day, cells, total, charges) in cases {
        let landed = landed_cost(&consignment(&cells), Day::parse(day).unwrap(), Packs::bundled());
        assert_eq!(
            (landed.total, format_charges(&landed).as_str(), landed.complete),
            (total, charges, !charges.contains('?')),
            "{name}"
        );
    }
}

#[test]
fn non_eu_destinations_are_recognised() {
    let enters = |country| consignment(&json!({"destination": country})).enters_eu(Packs::bundled());
    assert_eq!(["DE", "CH", "GB"].map(enters), [true, false, false]);
}

#[test]
fn eu_fee_replaces_french_fee() {
    let mut packs = Packs::bundled().clone();
    packs.eu.fees[1].rule.until = None;
    let landed = landed_cost(
        &consignment(&json!({"destination": "FR"})),
        Day::parse("2026-12-01").unwrap(),
        &packs,
    );
    assert_eq!(
        format_charges(&landed),
        "eu-item-duty 300, eu-vat-ioss 460, eu-handling-fee 200"
    );
}

#[test]
fn unconfirmed_fees_are_named_but_not_added() {
    let day = Day::parse("2026-12-01").unwrap();
    let landed = landed_cost(&consignment(&json!({"destination": "IT"})), day, Packs::bundled());
    let fees = landed.unconfirmed.iter().flatten();
    let fees: Vec<_> = fees.map(|fee| (fee.rule.as_str(), fee.amount)).collect();
    assert_eq!(fees, [("it-small-parcels", Some(200))]);
    assert_eq!(landed.total, 3006);
}

#[test]
fn each_member_state_has_exactly_one_vat_rate() {
    let packs = Packs::bundled();
    for day in [
        "2021-07-01",
        "2024-09-01",
        "2025-01-01",
        "2025-07-01",
        "2025-08-01",
        "2026-12-01",
    ] {
        let day = Day::parse(day).unwrap();
        let known: Vec<&str> = packs
            .eu
            .vat_rates
            .iter()
            .filter(|rate| rate.rule.is_in_force(day))
            .map(|rate| rate.country.as_str())
            .collect();
        let once: BTreeSet<&&str> = known.iter().collect();
        assert_eq!((known.len(), once.len()), (27, 27), "{day}");
    }
}

#[test]
fn selects_chinese_export_modes() {
    let ways = |buyer, online, fen, day: &str| {
        let way = |choice: modes::ExportChoice| format!("{} {:?}", choice.mode.code, choice.list);
        choose_export_modes(&Sale { buyer, online, fen }, Day::parse(day).unwrap(), Packs::bundled())
            .into_iter()
            .map(way)
            .collect::<Vec<_>>()
            .join(", ")
    };
    let now = "2026-12-01";
    assert_eq!(
        ways(Buyer::Consumer, true, Some(29_970), now),
        "9610 Some(true), 1210 Some(true)"
    );
    assert_eq!(
        ways(Buyer::Business, true, Some(500_000), now),
        "9710 Some(true), 0110 Some(false)"
    );
    assert_eq!(
        ways(Buyer::Business, true, Some(500_001), now),
        "9710 Some(false), 0110 Some(false)"
    );
    assert_eq!(ways(Buyer::Business, false, None, now), "0110 Some(false)");
    assert_eq!(ways(Buyer::Warehouse, true, None, now), "9810 None, 0110 Some(false)");
    assert_eq!(ways(Buyer::Business, true, None, "2020-06-30"), "0110 Some(false)");
    assert_eq!(ways(Buyer::Consumer, false, None, now), "");
}
