//! Tests that the customs check reports everything it compared and everything an export needs.

use super::BorderFixture;
use crate::testing::trade::{TradeFixture, create_goods, pieces, place};
use crate::testing::{call_ok, party_with_role};
use base::convert::decode_base64;
use customs::{checks, messages};
use serde_json::{Value, json};

/// Findings as `check field`.
fn finding_names(case: &Value) -> Vec<String> {
    let name = |one: &Value| format!("{} {}", one["check"].as_str().unwrap(), one["field"].as_str().unwrap());
    case["findings"].as_array().unwrap().iter().map(name).collect()
}

fn customs_case(trade: &TradeFixture, filing: &str) -> Value {
    call_ok(&trade.app, json!({ "call": "customs-check", "filing": filing }))[0].clone()
}

fn ceb_export(trade: &TradeFixture, filing: &str, particulars: &Value) -> Value {
    let call = json!({ "call": "ceb-export", "filing": filing, "particulars": particulars });
    call_ok(&trade.app, call)
}

/// Packs 20 pieces, sold for EUR 400 under an Incoterm or without an order, and returns their draft declaration.
fn ship_and_draft(
    trade: &TradeFixture,
    number: &str,
    (product, lot): &(String, String),
    incoterm: Option<&str>,
    regime: &str,
) -> Value {
    let sign_as_seller = |kind: &str, body: Value, private: Value| trade.submit(&trade.seller, kind, body, private);
    let own = |kind: &str| TradeFixture::subject(kind, &trade.seller, number);
    let profile = json!({ "name": { "en": "Anna Berg" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign_as_seller(
        "parties.partner-named",
        json!({ "number": number, "profile": profile }),
        json!({}),
    );
    let us = json!({ "party": trade.seller });
    let buyer = json!({ "partner": own("partner") });
    let from = place("Changchun", "CNCGC");
    let to = place("Duisburg", "DEDUI");
    let mut plan = json!({ "number": number, "consignor": us, "consignee": buyer,
        "legs": [{ "from": from, "to": to, "mode": "rail", "departs": trade.days_from_now(2) }] });
    if let Some(incoterm) = incoterm {
        let order = json!({ "number": number, "buyer": buyer, "seller": us,
            "lines": [{ "product": product, "quantity": pieces(20) }],
            "delivery": { "incoterm": incoterm, "place": to, "by": trade.days_from_now(30) } });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [40_000] } });
        sign_as_seller("marketplace.order-entered", order, prices);
        plan["orders"] = json!([own("order")]);
    }
    sign_as_seller("logistics.shipment-planned", plan, json!({}));
    let contents = json!([{ "subject": lot, "quantity": pieces(20) }]);
    let package = json!({ "mark": number, "kind": "CT", "contents": contents, "gross_grams": 19_000 });
    let packed = json!({ "shipment": own("shipment"), "packages": [package], "place": from, "at": trade.now() });
    sign_as_seller("logistics.packed", packed, json!({}));
    let draft = json!({ "call": "filing-draft", "shipment": own("shipment"), "regime": regime });
    let mut draft = call_ok(&trade.app, draft);
    draft["body"]["number"] = json!(number);
    draft["body"]["declaration"]["transport_document"] = json!(format!("CIM-{number}"));
    draft["body"]["declaration"]["lines"][0]["tariff"] = json!("6302319900");
    draft
}

fn printed_customs_value(trade: &TradeFixture, filing: &str) -> i64 {
    use workspace::query::{view_types::View, views::confirmed_view};
    let firm = trade.app.workspace().unwrap();
    let Some(View::Filing(view)) = confirmed_view(&firm, &filing.parse().unwrap()).unwrap() else {
        panic!("no filing")
    };
    let case = customs::report::pdf::case_pdf(&firm, &view).unwrap().content;
    case.customs_value.unwrap().1.amount
}

fn submit_filing(trade: &TradeFixture, draft: &Value) -> String {
    trade.submit(
        &trade.seller,
        "customs.filed",
        draft["body"].clone(),
        draft["private"].clone(),
    );
    TradeFixture::subject("filing", &trade.seller, draft["body"]["number"].as_str().unwrap())
}

#[test]
fn value_without_order_and_revoked_certificate_are_findings() {
    let trade = TradeFixture::new();
    let goods = create_goods(&trade);
    let certifier = json!(party_with_role(&trade.app, "inspector"));
    let certified = json!({ "number": "C-1", "standard": "GB 18401", "holder": trade.seller, "about": ["safety"],
        "scope": [goods.0], "valid_from": trade.days_from_now(-1), "valid_until": trade.days_from_now(300) });
    trade.submit(&certifier, "marketplace.certified", certified, json!({}));
    let revoked = json!({ "certificate": TradeFixture::subject("certificate", &certifier, "C-1"), "reason": "Dyes" });
    trade.submit(&certifier, "marketplace.certificate-revoked", revoked, json!({}));
    let mut draft = ship_and_draft(&trade, "CHEAP", &goods, None, "eu-h1");
    draft["private"]["values"] = json!({ "currency": "EUR", "freight": 0, "lines": [1_000] });
    let case = customs_case(&trade, &submit_filing(&trade, &draft));
    let wanted = [
        "certificate declaration.lines.0.certificates",
        "amount declaration.goods",
        "valuation declaration.incoterm",
        "number declaration.transport_document",
    ];
    assert_eq!(finding_names(&case), wanted);
    assert_eq!(case["points"], 27);
    assert_eq!(case["agreed"], json!(["quantity", "origin", "mass", "packages"]));
}

#[test]
fn customs_require_the_certificates_that_conformity_does() {
    let trade = TradeFixture::new();
    let goods = create_goods(&trade);
    let change = |change: Value| call_ok(&trade.app, json!({ "call": "conformity-change", "input": change }));
    let enter = |standard: &str| {
        let terms = json!({ "standard": standard, "number": "R-7", "issuer": "Lab" });
        change(json!({ "change": "certificate", "goods": [goods.0], "terms": terms, "attached": [] }));
    };
    enter("EN 60335-2-15");
    let mut draft = ship_and_draft(&trade, "KETTLE", &goods, Some("DAP"), "eu-h1");
    draft["body"]["declaration"]["lines"][0]["tariff"] = json!("8516797000");
    let filing = submit_filing(&trade, &draft);
    let missing = || {
        let case = customs_case(&trade, &filing);
        let findings = case["findings"].as_array().unwrap().iter();
        let of_certificates = findings.filter(|one| one["check"] == "certificate");
        Vec::from_iter(of_certificates.map(|one| one["rule"].clone()))
    };
    assert_eq!(missing(), ["eu-emc", "eu-rohs"]);
    // One report has one number for all its standards.
    enter("EN 55014-1");
    assert_eq!(missing(), ["eu-rohs"]);
    change(json!({ "change": "exempt", "product": goods.0, "rule": "eu-rohs", "reason": "Fixed installation" }));
    assert_eq!(missing(), Vec::<Value>::new());
    let authority = party_with_role(&trade.app, "authority");
    call_ok(&trade.app, json!({ "call": "step-into", "party": authority }));
    assert_eq!(
        missing(),
        ["eu-rohs"],
        "the declarant's exemption does not bind the officer"
    );
}

#[test]
fn recalled_goods_head_the_desk_before_and_after_their_release() {
    let trade = TradeFixture::new();
    let goods = create_goods(&trade);
    let authority = json!(party_with_role(&trade.app, "authority"));
    let filings = ["OPEN", "GONE", "GONE-2"].map(|number| {
        let mut lot = goods.clone();
        if number == "OPEN" {
            let made = json!({ "number": "TL-2", "product": goods.0, "quantity": pieces(20),
                "place": place("Changchun", "CNCGC"), "at": trade.now(), "origin": "CN" });
            trade.submit(&trade.seller, "supply-chain.lot-made", made, json!({}));
            lot.1 = TradeFixture::subject("lot", &trade.seller, "TL-2");
        }
        let mut draft = ship_and_draft(&trade, number, &lot, Some("DAP"), "eu-h1");
        draft["body"]["declaration"]["authority"] = authority.clone();
        submit_filing(&trade, &draft)
    });
    for filing in &filings[1..] {
        let version = trade.open(&authority, filing)["view"]["versions"][0].clone();
        let released = json!({ "filing": filing, "declaration": version["record"], "decision": "release",
            "basis": "Article 194", "reason": { "en": "Examined" }, "at_fault": false, "at": trade.now() });
        trade.submit(&authority, "customs.decided", released, json!({}));
    }
    let call = |call: Value| call_ok(&trade.app, call);
    let recall = |lot: &str, reason: &str| {
        let body = json!({ "about": [TradeFixture::subject("lot", &trade.seller, lot)], "hazard": "serious",
            "reason": { "en": reason }, "instruction": { "en": "Return it" } });
        trade.submit(&trade.seller, "supply-chain.recalled", body, json!({}));
        call(json!({ "call": "step-into", "party": authority }));
    };
    // The cases that head the desk for a recall, the closed ones, and the entries on Home.
    let counts = || {
        let desk = call(json!({ "call": "worklist", "query": {}, "limit": 10 }));
        let cases = desk["cases"].as_array().unwrap().iter();
        let first = cases.take_while(|case| case["reasons"][0]["text"]["en"].to_string().contains("Fire"));
        let home = call(json!({ "call": "home" }));
        let entries = home["now"].as_array().unwrap().iter();
        let entries = entries.filter(|entry| entry["code"] == "concern-recall");
        json!([first.count(), desk["closed"], entries.count()])
    };
    let settle =
        |filing: &str, alike: bool| call(json!({ "call": "filing-concerns-settle", "filing": filing, "alike": alike }));
    assert_eq!(counts(), json!([0, 2, 0]));
    recall("TL-2", "Fire");
    assert_eq!(counts(), json!([1, 2, 1]));
    recall("TL-1", "Fire");
    assert_eq!(counts(), json!([3, 0, 3]));
    assert_eq!(
        call(json!({ "call": "filing-concerns", "filing": filings[1] }))["filings"],
        2
    );
    settle(&filings[1], true);
    assert_eq!(counts(), json!([1, 2, 1]));
    settle(&filings[0], false);
    assert_eq!(counts(), json!([1, 2, 0]), "an undecided case keeps its reason");
    recall("TL-1", "Fire, also when unplugged");
    settle(&filings[1], false);
    assert_eq!(counts(), json!([2, 1, 1]));
    crate::testing::read_model::assert_equals_rebuilt(&trade.app);
}

#[test]
fn hold_overturned_on_appeal_does_not_count_against_declarant() {
    let trade = TradeFixture::new();
    let authority = json!(party_with_role(&trade.app, "authority"));
    let held = TradeFixture::subject("filing", &trade.buyer, "RB-0117");
    let decision = trade.open(&trade.buyer, &held)["view"]["decisions"][0].clone();
    let shipment = TradeFixture::subject("shipment", &trade.seller, "JL-0117");
    let draft = call_ok(
        &trade.app,
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }),
    );
    trade.submit(
        &trade.buyer,
        "customs.filed",
        draft["body"].clone(),
        draft["private"].clone(),
    );
    let next = TradeFixture::subject("filing", &trade.buyer, draft["body"]["number"].as_str().unwrap());
    assert_eq!(customs_case(&trade, &next)["holds"][0]["record"], decision["record"]);
    let answer = json!({ "filing": held, "appeal": decision["appeal"]["record"], "decision": decision["record"],
        "upheld": true, "reason": { "en": "The certificate was named." } });
    trade.submit(&authority, "customs.appeal-answered", answer, json!({}));
    assert_eq!(customs_case(&trade, &next)["holds"], json!([]));

    // A hold gives points only once its case is closed.
    let version = trade.open(&trade.buyer, &next)["view"]["versions"][0].clone();
    for (decision, at_fault, points) in [("hold", true, 0), ("release", false, 10)] {
        let decided = json!({ "filing": next, "declaration": version["record"], "decision": decision,
            "basis": "Article 198", "reason": { "en": "Value" }, "at_fault": at_fault,
            "at": { "time": version["at"], "zone": "+00:00" } });
        trade.submit(&authority, "customs.decided", decided, json!({}));
        assert_eq!(customs_case(&trade, &held)["holds"][0]["points"], points, "{decision}");
    }
}

#[test]
fn the_check_names_every_field_that_stops_the_export() {
    let trade = TradeFixture::new();
    let mut draft = ship_and_draft(&trade, "P-1", &create_goods(&trade), Some("CIF"), "cn9610");
    draft["body"]["declaration"]["transport_document"] = json!("X".repeat(33));
    draft["body"]["declaration"]["lines"][0]["tariff"] = json!("630231");
    let typed = json!({ "shipment": draft["body"]["shipment"], "number": "P-1",
        "declaration": draft["body"]["declaration"], "private": draft["private"] });
    let typed = call_ok(&trade.app, json!({ "call": "customs-check", "typed": typed }))[0].clone();
    let filing = submit_filing(&trade, &draft);
    let exported = ceb_export(&trade, &filing, &Value::Null);
    let problems = exported["problems"].as_array().unwrap().iter();
    let fields: Vec<&str> = problems.map(|problem| problem["field"].as_str().unwrap()).collect();
    let wanted = [
        "declaration.costs.freight",
        "declaration.costs.insurance",
        "particulars.units.0.first.code",
        "waybill.number",
        "declaration.transport_document",
        "declaration.lines.0.tariff",
    ];
    assert_eq!((fields, &exported["files"]), (wanted.to_vec(), &json!([])));
    for case in [typed, customs_case(&trade, &filing)] {
        let found = finding_names(&case);
        for field in wanted {
            let named = |check: &str| found.contains(&format!("{check} {field}"));
            assert!(named("form") || named("valuation"), "{field}: {found:?}");
        }
    }
}

#[test]
fn messages_have_statutory_units_and_fob_values() {
    let trade = TradeFixture::new();
    let goods = create_goods(&trade);
    let mut draft = ship_and_draft(&trade, "P-1", &goods, Some("CIF"), "cn9610");
    draft["private"]["valuation"]["costs"] = json!({ "freight": "31.50", "insurance": "1.17" });
    let filing = submit_filing(&trade, &draft);
    let mut particulars = ceb_export(&trade, &filing, &Value::Null)["particulars"].clone();
    assert_eq!(particulars["units"][0]["first"]["code"], "", "never guessed");
    particulars["units"][0]["first"] = json!({ "code": "015" });
    particulars["units"][0]["second"] = json!({ "code": "035" });
    let mut undated = particulars.clone();
    undated["leaves"].take();
    assert_eq!(
        ceb_export(&trade, &filing, &undated)["problems"][0]["field"],
        "particulars.leaves"
    );
    let exported = ceb_export(&trade, &filing, &particulars);
    assert_eq!(exported["problems"], json!([]));
    assert_eq!(
        finding_names(&customs_case(&trade, &filing)),
        ["number declaration.transport_document"]
    );
    let content = |file: &Value| decode_base64(file["content"].as_str().unwrap(), "content").unwrap();
    let files: Vec<Vec<u8>> = exported["files"].as_array().unwrap().iter().map(content).collect();
    for (message, elements) in [
        (0, "goodsValue>367.33< freight>32.67< totalPrice>367.33<"),
        (1, "freight>31.5< insuredFee>1.17<"),
        (
            2,
            "unit>011< qty1>20< unit1>015< qty2>18< unit2>035< price>18.3665< totalPrice>367.33< freight>31.5<",
        ),
    ] {
        let text = String::from_utf8_lossy(&files[message]);
        assert!(elements.split(' ').all(|element| text.contains(element)), "{text}");
    }
    let named: Vec<(&str, &[u8])> = files.iter().map(|file| ("", file.as_slice())).collect();
    let read = messages::read(&named).unwrap();
    assert_eq!(
        (read.deviations, checks::check(&read.consignments[0])),
        (vec![], vec![])
    );

    assert_eq!(printed_customs_value(&trade, &filing), 36_733);

    // The product's next consignment reuses the saved units, even if the caller sends none.
    let next = submit_filing(&trade, &ship_and_draft(&trade, "P-2", &goods, Some("FOB"), "cn9610"));
    particulars.as_object_mut().unwrap().remove("units");
    let exported = ceb_export(&trade, &next, &particulars);
    assert_eq!(exported["problems"], json!([]));
    let measures = json!([[{ "quantity": "20", "unit": "015" }, { "quantity": "18", "unit": "035" }]]);
    assert_eq!(exported["measures"], measures);
}

#[test]
fn duty_and_data_elements_use_value_at_border() {
    let border = BorderFixture::open();
    border.act_as(&border.importer);
    let shipment = format!("shipment:{}:JL-0117", border.exporter);
    let mut draft = call_ok(
        &border.app,
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }),
    );
    let file = |draft: &Value| {
        let typed = json!({ "shipment": shipment, "declaration": draft["body"]["declaration"],
            "private": draft["private"], "landing": { "rates": { "630231": 1_200 } } });
        call_ok(&border.app, json!({ "call": "customs-check", "typed": typed }))[0]["file"].clone()
    };
    let open = file(&draft);
    assert_eq!(
        (&open["valuation"]["value"], &open["landed"]["complete"]),
        (&Value::Null, &json!(false))
    );
    draft["private"]["valuation"]["costs"] = json!({ "on-carriage": "95.60" });
    let file = file(&draft);
    // DAP: 5,809.20 for the goods and 386.40 of freight, less the part inside the EU.
    assert_eq!(file["valuation"]["value"], "6100");
    let charges = &file["landed"]["charges"];
    assert_eq!(charges[0]["amount"], 73_200);
    // 19 % of the value, the duty and the transport inside the EU.
    assert_eq!(charges[1]["amount"], 131_624);
    let elements = messages::eu::write(&serde_json::from_value(file["papers"].clone()).unwrap()).unwrap();
    let element = |name: &str| {
        elements
            .elements
            .iter()
            .find(|one| one.name == name)
            .unwrap()
            .value
            .clone()
    };
    let wanted = json!(["DAP", [{ "cost": "on-carriage", "amount": "-95.6" }], "6100"]);
    assert_eq!(json!(["incoterm", "adjustments", "customs_value"].map(element)), wanted);
}

#[test]
fn customs_accept_the_discount_of_an_enclosed_invoice() {
    let trade = TradeFixture::new();
    let authority = party_with_role(&trade.app, "authority");
    let mut draft = ship_and_draft(&trade, "LESS", &create_goods(&trade), Some("FOB"), "eu-h1");
    let input = json!({ "about": draft["body"]["shipment"], "number": "LESS", "reduction": 8_000, "reason": "Late" });
    let review = call_ok(&trade.app, json!({ "call": "billing-review", "input": input }));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    draft["body"]["declaration"]["authority"] = json!(authority);
    for (value, is_found) in [(32_000, false), (20_000, true)] {
        draft["body"]["number"] = json!(format!("LESS-{value}"));
        draft["private"]["values"]["lines"][0] = json!(value);
        let filing = submit_filing(&trade, &draft);
        call_ok(&trade.app, json!({ "call": "step-into", "party": authority }));
        let found = finding_names(&customs_case(&trade, &filing)).join(", ");
        assert_eq!(found.contains("amount declaration.lines.0.total"), is_found, "{found}");
    }
}

#[test]
fn the_review_names_an_invoice_that_customs_do_not_get() {
    let trade = TradeFixture::new();
    let goods = create_goods(&trade);
    let mut draft = ship_and_draft(&trade, "SAMPLES", &goods, None, "eu-h1");
    let input = json!({ "about": draft["body"]["shipment"], "number": "INV-S", "currency": "EUR",
        "lines": [{ "product": goods.0, "quantity": pieces(20), "price": 10_000 }] });
    let invoice = call_ok(&trade.app, json!({ "call": "billing-review", "input": input }));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": invoice["review"], "draft": null }),
    );
    draft["body"]["declaration"]["authority"] = json!(party_with_role(&trade.app, "authority"));
    draft["private"]["values"] = json!({ "currency": "EUR", "freight": 0, "lines": [2_000] });
    let payload = json!({ "kind": "customs.filed.1", "body": draft["body"] });
    let review = call_ok(
        &trade.app,
        json!({ "call": "review", "payloads": [payload], "private": [draft["private"]] }),
    );
    let mut effects = review["records"][0]["consequences"].as_array().unwrap().iter();
    let warning = effects.find(|effect| effect["code"] == "consequence.not-enclosed");
    assert_eq!(warning.unwrap()["values"]["numbers"], "INV-S");
}
