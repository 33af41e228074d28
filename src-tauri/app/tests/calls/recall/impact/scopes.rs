//! Tests which goods a scope selects, and what the impact and the trace say of their holders.

use super::{Firm, US};
use crate::import::files::run::{import, look};
use crate::testing::call_error_code;
use crate::testing::trade::{pieces, place};
use recall::impact::types::{GapCode, HolderRole, ImpactStage};
use serde_json::{Value, json};

/// Lamps made from the wire of two suppliers, and the days 30, 20 and 10 days ago.
fn lamps() -> (Firm, [String; 3]) {
    let mut firm = Firm::new(&["Wire Co", "Trader", "Shop"]);
    let first = firm.go_back(30);
    firm.make("W1", 100, Some("Wire Co"));
    firm.make("W2", 100, None);
    let second = firm.go_back(20);
    let wire = firm.take("subject", &firm.own("lot", "W2"), 100, None);
    firm.ship("IN", ["Trader", US], &[wire], 3);
    let input = firm.take("lot", &firm.own("lot", "W1"), 40, None);
    firm.process(&[input], &[("批次7".to_owned(), 40)]);
    let third = firm.go_back(10);
    firm.site = place("Zhongshan", "CNZSN");
    let input = firm.take("lot", &firm.own("lot", "W2"), 30, Some("IN"));
    firm.process(&[input], &[("2026/11-A".to_owned(), 30)]);
    firm.sign();
    (firm, [first, second, third])
}

#[test]
fn scope_selects_goods_that_meet_all_its_conditions() {
    let (firm, [first, second, third]) = lamps();
    let [wire_co, trader] = ["Wire Co", "Trader"].map(|number| firm.own("partner", number));
    let product = firm.own("product", "P");
    for (scope, expected) in [
        (json!({ "supplier": wire_co }), "W1:0 批次7:1"),
        (json!({ "supplier": trader }), "W2:0 2026/11-A:1"),
        (json!({ "site": "zhongshan" }), "2026/11-A:0"),
        (json!({ "site": "CNNBO", "from": second }), "批次7:0"),
        (json!({ "from": second, "to": third }), "2026/11-A:0 批次7:0"),
        (json!({ "to": first, "received": true }), "W1:0 批次7:1"),
        (json!({ "from": second, "received": true }), "W2:0 2026/11-A:1"),
        (json!({ "supplier": trader, "from": second }), ""),
        (json!({ "subjects": [product], "from": third }), "2026/11-A:0"),
        (json!({ "subjects": [product] }), "2026/11-A:0 W1:0 W2:0 批次7:0"),
    ] {
        let lots = firm.impact(scope.clone()).lots;
        let found = Vec::from_iter(lots.iter().map(|lot| format!("{}:{}", lot.goods.number, lot.tier)));
        assert_eq!(found.join(" "), expected, "{scope}");
    }
    assert_eq!(
        json!(firm.impact(json!({ "supplier": wire_co })).about),
        json!([firm.own("lot", "W1")])
    );
    assert_eq!(
        json!(firm.impact(json!({ "subjects": [product] })).about),
        json!([product])
    );
    for (scope, code) in [
        (json!({ "site": " " }), "impact.no-scope"),
        (json!({ "from": "3.11.2026" }), "impact.day"),
        (json!({ "from": third, "to": first }), "impact.window"),
        (json!({ "subjects": [firm.own("shipment", "IN")] }), "impact.not-goods"),
        (json!({ "subjects": [firm.own("lot", "W3")] }), "unknown-subject"),
        (json!({ "supplier": firm.own("partner", "Nobody") }), "unknown-subject"),
    ] {
        let call = json!({ "call": "recall-impact", "scope": scope });
        assert_eq!(call_error_code(firm.machine.app(), call), code, "{scope}");
    }
}

#[test]
fn scope_follows_merged_suppliers_and_the_day_of_a_goods_receipt() {
    let mut firm = Firm::new(&["Old", "New"]);
    let [made, before, received, after] = [60, 12, 10, 8].map(|days| firm.go_back(days));
    firm.go_back(3);
    firm.make("TYPED", 10, Some("Old"));
    firm.make("AFLOAT", 10, None);
    let afloat = firm.take("subject", &firm.own("lot", "AFLOAT"), 10, None);
    firm.ship("IN", ["Old", US], &[afloat], 1);
    firm.sign();
    let [old, new] = ["Old", "New"].map(|number| firm.own("partner", number));
    firm.add("parties.partner-merged", json!({ "partner": old, "into": new }));
    firm.sign();
    let line = json!({ "product": firm.own("product", "P"), "number": "BOUGHT", "received": pieces(50),
        "rejected": pieces(0) });
    let input = json!({ "order": firm.order("purchase", "New", 50), "origin": "CN", "made_on": made, "day": received,
        "lines": [line] });
    firm.sign_call(json!({ "call": "review-goods-receipt", "input": input }));
    for (scope, expected) in [
        (json!({ "supplier": new }), "AFLOAT BOUGHT TYPED"),
        (json!({ "supplier": old }), "AFLOAT BOUGHT TYPED"),
        (json!({ "from": before, "to": after, "received": true }), "BOUGHT"),
        (json!({ "to": before, "received": true }), ""),
        (json!({ "from": after, "received": true }), "TYPED"),
    ] {
        let lots = firm.impact(scope.clone()).lots.into_iter();
        assert_eq!(
            Vec::from_iter(lots.map(|lot| lot.goods.number)).join(" "),
            expected,
            "{scope}"
        );
    }
}

#[test]
fn scope_asks_about_lots_whose_day_or_place_of_production_is_unknown() {
    let mut firm = Firm::new(&["Trader"]);
    let [first, made, last, counted, later] = [40, 30, 20, 10, 5].map(|days| firm.go_back(days));
    firm.go_back(30);
    firm.make("STATED", 10, None);
    firm.sign();
    let sheet = format!(
        "Item,Batch,Quantity,Origin,Production date,Count date\nP,FOUND,5,CN,,{counted}\nP,DATED,5,CN,{made},\n"
    );
    let app = firm.machine.app();
    let added = look(app, "lots", &sheet, json!({ "stock-list:all": "add" }));
    let progress = import(app, &added, json!([]));
    assert_eq!(progress["report"]["accepted"], 2, "{progress}");
    let [product, found] = [("product", "P"), ("lot", "FOUND")].map(|(kind, number)| firm.own(kind, number));
    let trader = firm.own("partner", "Trader");
    for (scope, listed, asked) in [
        (json!({ "from": first, "to": last }), "DATED STATED", "FOUND"),
        (json!({ "subjects": [product], "to": first }), "", "FOUND"),
        (json!({ "subjects": [found], "to": first }), "FOUND", ""),
        (json!({ "site": "CNNBO" }), "STATED", "DATED FOUND"),
        (json!({ "site": "CNNBO", "to": first }), "", "FOUND"),
        // Goods were made before they were counted.
        (json!({ "from": later }), "", ""),
        (json!({ "supplier": trader, "to": last }), "", ""),
    ] {
        let impact = firm.impact(scope.clone());
        let lots = Vec::from_iter(impact.lots.iter().map(|lot| lot.goods.number.as_str()));
        let gaps = impact.gaps.iter().filter(|gap| json!(gap.code) == "making-unknown");
        let gaps = Vec::from_iter(gaps.map(|gap| gap.number.as_str()));
        assert_eq!([lots.join(" "), gaps.join(" ")], [listed, asked], "{scope}");
    }
}

#[test]
fn holders_are_customers_or_suppliers_and_doubts_are_named() {
    let (mut firm, [_, received, made]) = lamps();
    let wire = firm.own("lot", "W2");
    let lamps = firm.own("lot", "2026/11-A");
    for serial in ["1", "2"] {
        let body = json!({ "serial": serial, "product": firm.own("product", "P"), "lot": lamps });
        firm.add_event("supply-chain.serial-made", body);
    }
    let series = json!({ "count": 20, "range": { "prefix": "SN", "first": 1, "digits": 4 } });
    firm.add("supply-chain.series-made", json!({ "lot": lamps, "series": series }));
    let item = firm.own("item", "P.1");
    let sold = [(&lamps, 12), (&item, 1)].map(|(goods, count)| firm.take("subject", goods, count, None));
    firm.ship("OUT", [US, "Shop"], &sold, 3);
    let back = firm.take("subject", &wire, 50, Some("IN"));
    firm.ship("BACK", [US, "Trader"], &[back], 3);
    let input = firm.take("lot", &wire, 5, Some("IN"));
    firm.process(&[input], &[("TYPO".to_owned(), 5)]);
    let record = firm.sign();
    firm.correct(&firm.own("lot", "TYPO"), &record, None);
    firm.sign();

    let entered =
        json!({ "call": "shipment-serials-save", "shipment": firm.own("shipment", "OUT"), "text": "SN0003..SN0004" });
    firm.machine.call(entered);
    let impact = firm.impact(json!({ "subjects": [wire] }));
    assert_eq!(impact.holders[1].lines[0].serials, ["1", "SN0003", "SN0004"]);
    let holders = impact
        .holders
        .iter()
        .map(|one| (one.role, one.totals[0].quantity.value));
    let expected = [
        (HolderRole::Own, 32),
        (HolderRole::Customer, 13),
        (HolderRole::Supplier, 50),
    ];
    assert_eq!(Vec::from_iter(holders), expected, "{impact:#?}");
    assert_eq!(impact.holders[2].lines[0].stage, ImpactStage::Returned);
    let shipment = impact.holders[1].lines[0].shipment.as_ref().unwrap();
    assert_eq!(
        (shipment.number.as_str(), shipment.delivered.as_ref()),
        ("OUT", Some(&made))
    );
    assert_eq!(
        (impact.lots[1].units, json!(impact.lots[1].series)),
        (22, json!([series]))
    );
    let gaps = impact.gaps.iter().map(|gap| (gap.code, gap.number.as_str()));
    assert_eq!(Vec::from_iter(gaps), [(GapCode::VoidedOutput, "TYPO")]);

    let single = firm.impact(json!({ "subjects": [item] }));
    let lot = &single.lots[0];
    let line = &single.holders[0].lines[0];
    assert_eq!((lot.whole, lot.quantity.value, lot.units), (false, 1, 1));
    assert_eq!((single.holders.len(), line.serials.concat().as_str()), (1, "1"));
    assert_eq!(json!(single.about), json!([item]));

    let trace = firm.machine.call(json!({ "call": "trace", "subject": wire }));
    let facts = |number: &str| -> Value {
        let mut nodes = trace["nodes"].as_array().unwrap().iter();
        let node = nodes.find(|node| node["row"]["number"] == number).unwrap();
        let [sender, firm] = ["sender", "firm"].map(|member| &node[member]["name"]["en"]);
        json!([sender, firm, node["country"], node["day"]])
    };
    assert_eq!(facts("IN"), json!(["Trader", "Test firm", "DE", received]));
    assert_eq!(facts("2026/11-A"), json!([null, "Test firm", "CN", made]));
    assert_eq!(facts("OUT"), json!(["Test firm", "Shop", "DE", made]));
}

#[test]
fn a_serial_number_that_is_entered_for_two_shipments_is_pointed_out() {
    let mut firm = Firm::new(&["Shop"]);
    firm.make("L1", 20, None);
    let lot = firm.own("lot", "L1");
    let series = json!({ "count": 20, "range": { "prefix": "SN", "first": 1, "digits": 2 } });
    firm.add("supply-chain.series-made", json!({ "lot": lot, "series": series }));
    let goods = [firm.take("subject", &lot, 5, None)];
    firm.ship("S1", [US, "Shop"], &goods, 0);
    firm.ship("S2", [US, "Shop"], &goods, 0);
    firm.sign();
    for (number, text, expected) in [
        ("S1", "SN01..SN05", Value::Null),
        ("S2", "SN05..SN09", json!([["S1", "SN05"]])),
        ("S2", "SN06..SN10", Value::Null),
    ] {
        let call = json!({ "call": "shipment-serials-save", "shipment": firm.own("shipment", number), "text": text });
        assert_eq!(firm.machine.call(call)[0]["also_in"], expected, "{text}");
    }
}
