//! Tests that every export lists what it discloses to its reader.

use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{TestFolder, app_with_sample, call_error_code, call_ok, list_table, party_with_role};
use app::internals::DisclosureScan;
use serde_json::{Value, json};

/// One line for each firm and each type of subject, and for prices and notes.
fn disclosure_lines(disclosure: &Value) -> Vec<String> {
    let list = |value: &Value| value.as_array().unwrap().clone();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let firms = list(&disclosure["firms"]).into_iter().map(|entry| {
        let how = match (entry["named"] == true, entry["address"] == true) {
            (true, true) => "address",
            (true, false) => "name",
            (false, _) => "identifier",
        };
        format!("{} {how}", text(&entry["name"]["en"]).split(' ').next().unwrap())
    });
    let groups = list(&disclosure["groups"]).into_iter().map(|group| {
        let numbers: Vec<String> = list(&group["first"]).iter().map(|one| text(&one["number"])).collect();
        format!("{} {}", text(&group["type"]), numbers.join(" "))
    });
    let flags = ["prices", "confidential"].into_iter();
    let flags = flags.filter(|flag| disclosure[flag] == true).map(str::to_owned);
    firms.chain(groups).chain(flags).collect()
}

fn export_disclosure(trade: &TradeFixture, subject: &str, form: &str) -> Vec<String> {
    let call = json!({ "call": "export", "subject": subject, "as": form, "for": "full" });
    disclosure_lines(&call_ok(&trade.app, call)["disclosure"])
}

fn pdf_disclosure(trade: &TradeFixture, kind: &str, subject: &str, evidence: bool) -> Vec<String> {
    let call = json!({ "call": "paper", "paper": kind, "subject": subject, "language": "en", "evidence": evidence });
    disclosure_lines(&call_ok(&trade.app, call)["disclosure"])
}

/// Packs ten pieces of a lot for a customer.
fn ship(trade: &TradeFixture, lot: &str, number: &str, consignee: &Value) -> String {
    let seller = &trade.seller;
    let from = place("Changchun", "CNCGC");
    let plan = json!({ "number": number, "consignor": { "party": seller }, "consignee": consignee,
        "legs": [{ "from": from, "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
    trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
    let shipment = TradeFixture::subject("shipment", seller, number);
    let package = json!({ "mark": number, "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(10) }] });
    let packed = json!({ "shipment": shipment, "packages": [package], "place": from, "at": trade.now() });
    trade.submit(seller, "logistics.packed", packed, json!({}));
    shipment
}

#[test]
fn disclosure_matches_content_of_each_format() {
    let trade = TradeFixture::new();
    let (product, lot) = create_goods(&trade);
    let order = entered_order_body(&trade, &product);
    let ours = ship(&trade, &lot, "S-1", &order["buyer"]);
    ship(&trade, &lot, "S-2", &json!({ "party": trade.buyer }));
    let plain = [
        "Jilin address",
        "Rhine address",
        "lot TL-1",
        "product T-1",
        "shipment S-1",
    ];
    assert_eq!(pdf_disclosure(&trade, "packing-list", &ours, false), plain);
    assert_eq!(pdf_disclosure(&trade, "packing-list", &ours, true), plain);
    // Full evidence holds every record of the lot, and so the shipment to the other customer.
    let both = "shipment S-1 S-2".to_owned();
    let proof = ["Jilin address", "lot TL-1", "product T-1", &both];
    assert_eq!(export_disclosure(&trade, &lot, "evidence"), proof);
    let epcis = export_disclosure(&trade, &lot, "epcis");
    assert!(
        epcis.contains(&"Jilin identifier".to_owned()) && epcis.contains(&both),
        "{epcis:?}"
    );
    assert_eq!(
        export_disclosure(&trade, &product, "credential"),
        ["Jilin address", "product T-1"]
    );
    let private =
        json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [900] }, "internal_note": "Pays late." });
    let record = trade.submit(&trade.seller, "marketplace.order-entered", order, private);
    let order = TradeFixture::subject("order", &trade.seller, "T-E");
    let confirmation = ["Jilin address", "Rhine address", "order T-E", "product T-1", "prices"];
    assert_eq!(
        pdf_disclosure(&trade, "order-confirmation", &order, false),
        confirmation
    );
    assert!(!export_disclosure(&trade, &order, "evidence").contains(&"prices".to_owned()));
    for (audience, has_prices) in [("Rhine", true), ("public", false)] {
        let export = json!({ "call": "export", "record": record, "as": "evidence", "for": audience });
        let preview = call_ok(&trade.app, export)["disclosure"].clone();
        assert_eq!(
            (&preview["prices"], &preview["confidential"]),
            (&json!(has_prices), &json!(false)),
            "{audience}"
        );
    }
    let opened = json!({ "call": "export", "record": record, "as": "evidence", "for": "full" });
    assert_eq!(
        disclosure_lines(&call_ok(&trade.app, opened)["disclosure"])
            .last()
            .unwrap(),
        "prices"
    );
}

#[test]
fn export_for_an_audience_names_no_other_customer() {
    let trade = TradeFixture::new();
    let (product, lot) = create_goods(&trade);
    let partner = entered_order_body(&trade, &product)["buyer"].clone();
    let shipment = ship(&trade, &lot, "S-1", &partner);
    let choices = |subject: &str| call_ok(&trade.app, json!({ "call": "audiences", "subject": subject }));
    assert_eq!(choices(&lot)["suggested"], partner["partner"]);
    ship(&trade, &lot, "S-2", &json!({ "party": trade.buyer }));
    assert_eq!(choices(&shipment)["suggested"], partner["partner"]);
    let offered = choices(&lot);
    assert_eq!(offered["suggested"], "public");
    assert_eq!(offered["parties"].as_array().unwrap().len(), 2, "{offered:#}");
    let call = |form: &str, audience: &str| json!({ "call": "export", "subject": lot, "as": form, "for": audience });
    let customer = trade.buyer.as_str().unwrap();
    for form in ["evidence", "credential"] {
        for (audience, shipments) in [("public", None), ("rhine", Some("S-1")), (customer, Some("S-2"))] {
            let preview = call_ok(&trade.app, call(form, audience))["disclosure"].clone();
            let lines = disclosure_lines(&preview);
            let shown = lines.iter().find_map(|line| line.strip_prefix("shipment "));
            assert_eq!(shown, shipments, "{form} for {audience}: {lines:?}");
            let packed = shipments.map(|_| json!({ "number": "TL-1", "quantity": pieces(10) }));
            assert_eq!(preview["quantities"], json!(Vec::from_iter(packed)), "{audience}");
            assert_eq!(preview["places"][0]["zh"], "长春", "{audience}");
        }
    }
    let full = call_ok(&trade.app, call("evidence", "full"))["disclosure"].clone();
    assert_eq!(full["quantities"][1]["quantity"], pieces(50), "{full:#}");
    let file = call_ok(&trade.app, call("evidence", "public"))["content"].clone();
    let verdict = call_ok(&trade.app, json!({ "call": "verify", "file": file }));
    assert_eq!(verdict["name"]["en"], "Duvet cover", "{verdict:#}");
    assert_eq!(verdict["attested"]["goods"][0]["facts"]["origin"], "CN");
    let stranger = party_with_role(&trade.app, "authority");
    for (form, audience, code) in [
        ("evidence", stranger.as_str(), "export-audience-unrelated"),
        ("evidence", "Nobody Ltd.", "export-audience-unrelated"),
        ("dcsa", "public", "export-audience-format"),
    ] {
        assert_eq!(call_error_code(&trade.app, call(form, audience)), code);
    }
}

fn text_of(reply: &Value) -> String {
    let content = base::convert::decode_base64(reply["content"].as_str().unwrap(), "content");
    String::from_utf8(content.unwrap()).unwrap()
}

#[test]
fn by_default_no_format_names_a_supplier_or_another_customer() {
    let trade = TradeFixture::new();
    let (product, _) = create_goods(&trade);
    let seller = &trade.seller;
    let profile =
        json!({ "name": { "en": "Hidden Mill" }, "country": "CN", "identifiers": [], "roles": ["manufacturer"] });
    let mill = json!({ "number": "MILL", "profile": profile });
    trade.submit(seller, "parties.partner-named", mill, json!({}));
    let made = json!({ "number": "BOUGHT", "product": product, "quantity": pieces(4711), "origin": "CN", "at": trade.now(),
        "place": place("Nantong", "CNNTG"), "maker": { "partner": TradeFixture::subject("partner", seller, "MILL") } });
    let making = trade.submit(seller, "supply-chain.lot-made", made, json!({}));
    let lot = TradeFixture::subject("lot", seller, "BOUGHT");
    let customer = entered_order_body(&trade, &product)["buyer"].clone();
    let ours = ship(&trade, &lot, "OURS-1", &customer);
    ship(&trade, &lot, "OTHER-2", &json!({ "party": trade.buyer }));
    let secrets = [
        ":MILL",
        "OTHER-2",
        "CNNTG",
        "\"value\":4711",
        "\"quantity\":4711",
        ">4711<",
    ];
    let forms = ["evidence", "credential", "vc", "epcis", "epcis-xml", "epcis-xml-1.2"];
    let of_subjects = [(&ours, customer["partner"].clone()), (&lot, json!("public"))]
        .into_iter()
        .flat_map(|(subject, who)| forms.map(|form| (json!({ "subject": subject, "as": form }), who.clone())));
    let of_record = ["evidence", "epcis"].map(|form| (json!({ "record": making, "as": form }), json!("public")));
    for (mut call, audience) in of_subjects.chain(of_record) {
        call["call"] = json!("export");
        let reply = call_ok(&trade.app, call.clone());
        let text = text_of(&reply);
        assert!(text.contains("BOUGHT"), "{call}: {text}");
        assert_eq!(text.contains("OURS-1"), audience != "public", "{call}: {text}");
        assert_eq!(secrets.iter().find(|one| text.contains(**one)), None, "{call}: {text}");
        assert_eq!(reply["made_for"]["id"], audience, "{call}");
    }
    let events = |audience: &Value| {
        let call = json!({ "call": "export", "subject": lot, "as": "epcis", "for": audience });
        text_of(&call_ok(&trade.app, call))
    };
    let theirs = events(&customer["partner"]);
    assert!(
        theirs.contains("OURS-1") && theirs.contains("\"quantity\":10"),
        "{theirs}"
    );
    assert_eq!(secrets.iter().find(|one| theirs.contains(**one)), None, "{theirs}");
    let full = events(&json!("full"));
    assert!(
        ["OTHER-2", "CNNTG", "4711"].iter().all(|one| full.contains(one)),
        "{full}"
    );
}

#[test]
fn item_evidence_lists_every_firm_whose_address_it_contains() {
    use base64::Engine as _;
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let item = &list_table(&app, "items", "all")["rows"][0]["subject"];
    let exported = call_ok(
        &app,
        json!({ "call": "export", "subject": item, "as": "evidence", "for": "full" }),
    );
    let file = base64::engine::general_purpose::STANDARD.decode(exported["content"].as_str().unwrap());
    let file: Value = serde_json::from_slice(&file.unwrap()).unwrap();
    let records = file["records"].as_array().unwrap().iter();
    let profiles = records.map(|shown| &shown["record"]["body"]["profile"]);
    let profiles: Vec<&Value> = profiles.filter(|profile| profile["address"].is_string()).collect();
    assert!(profiles.len() > 1);
    let groups = disclosure_lines(&exported["disclosure"]);
    assert!(
        !groups.iter().any(|line| line.contains("01/")),
        "no raw GS1 code: {groups:?}"
    );
    for profile in profiles {
        let listed = json!({ "name": profile["name"], "named": true, "address": true });
        assert!(
            exported["disclosure"]["firms"].as_array().unwrap().contains(&listed),
            "{listed}"
        );
    }
    for form in ["anchor", "verifier"] {
        let exported = call_ok(
            &app,
            json!({ "call": "export", "subject": null, "record": null, "as": form }),
        );
        assert!(
            exported["size"].as_u64().unwrap() > 100 && exported["disclosure"].is_null(),
            "{form}"
        );
    }
    let element = |name: &str, value: Value| json!({ "name": name, "value": value });
    let declaration = json!({
        "elements": [element("consignee.name", json!("Rhine")), element("consignee.address", json!("Duisburg"))],
        "items": [[element("item", json!("T-1")), element("description", json!("Cover")), element("total", json!(900))]],
    });
    let mut findings = DisclosureScan::default();
    findings.scan_json(declaration.to_string().as_bytes());
    let found = json!(findings.finish(&app.workspace().unwrap()).unwrap());
    assert_eq!(disclosure_lines(&found), ["Rhine address", "product T-1", "prices"]);
}

#[test]
fn a_sealed_place_is_listed_only_for_the_file_that_opens_it() {
    let folder = TestFolder::new();
    let app = crate::testing::app_with_firm(&folder);
    let sheet = "Shipment;Shipper;Consignee;From;To;Mode\nS-1;Maker;Rhine;CNNBO;Rosenhof Tor 4;sea\n";
    crate::import::files::documents::run(&app, "shipments", sheet, json!({}));
    let shipment = list_table(&app, "shipments", "all")["rows"][0]["subject"].take();
    let places = |audience: &str| {
        let export = json!({ "call": "export", "subject": shipment, "as": "evidence", "for": audience });
        call_ok(&app, export)["disclosure"]["places"].to_string()
    };
    let [full, customers] = ["full", "rhine"].map(places);
    assert!(full.contains("Rosenhof Tor 4") && !full.contains("sealed:"), "{full}");
    assert!(
        !customers.contains("Rosenhof") && !customers.contains("sealed:"),
        "{customers}"
    );
}
