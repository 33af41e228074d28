//! Tests how lists and Home show shortage, damage and recalls on a solo ledger.

use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table, product_payload, sign};
use app::App;
use serde_json::{Value, json};

fn january_time(day: u8) -> Value {
    json!({ "time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+08:00" })
}

fn sign_record(app: &App, kind: &str, body: Value) {
    sign(app, json!({ "kind": format!("{kind}.1"), "body": body }));
}

fn own_subject(app: &App, of: &str, number: &str) -> String {
    format!("{of}:{}:{number}", app.workspace().unwrap().identity().party)
}

fn open(app: &App, of: &str, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": own_subject(app, of, number) }))
}

fn newest_record(app: &App, of: &str, number: &str) -> Value {
    let page = open(app, of, number);
    page["timeline"].as_array().unwrap().last().unwrap()["id"].clone()
}

fn edit(app: &App, of: &str, number: &str, change: impl FnOnce(&mut Value)) {
    let mut amendment = open(app, of, number)["amendment"].take();
    change(&mut amendment["body"]);
    sign(app, amendment);
}

/// The numbers listed under a filter chip; asserts that the chip's count matches.
fn numbers_under_chip(app: &App, name: &str, chip: &str) -> String {
    let page = list_table(app, name, chip);
    let rows = page["rows"].as_array().unwrap();
    assert_eq!(page["chips"][chip].as_u64().unwrap_or(0), rows.len() as u64, "{chip}");
    let numbers: Vec<&str> = rows.iter().map(|row| row["number"].as_str().unwrap()).collect();
    numbers.join(" ")
}

/// Code and number of each entry in Home's watch column.
fn home_watch_entries(app: &App) -> Vec<String> {
    let home = call_ok(app, json!({ "call": "home" }));
    let lines = home["watch"].as_array().unwrap().iter();
    let line = |line: &Value| {
        Some(format!(
            "{} {}",
            line["code"].as_str()?,
            line["row"]["number"].as_str()?
        ))
    };
    let mut found: Vec<String> = lines.filter_map(line).collect();
    found.sort();
    found
}

#[test]
fn a_mistyped_chip_is_an_error_and_an_empty_one_is_not() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let query = |table: &str, chip: &str| json!({ "table": table, "text": "", "chip": chip, "sort": "number", "descending": false });
    for (table, chip) in [("lots", "recaled"), ("orders", "unshiped"), ("shipments", "Late")] {
        let mut list = query(table, chip);
        list["call"] = json!("list");
        list["offset"] = json!(0);
        list["limit"] = json!(10);
        let error = app.call(list).unwrap_err();
        assert_eq!(error["code"], "list.unknown-chip", "{chip}");
        assert_eq!(error["values"]["value"], chip);
        assert!(error["values"]["expected"].as_str().unwrap().contains("active"));
    }
    for (table, chips) in [
        (
            "products",
            "all active archived recalled own-recall pending single-sourced",
        ),
        (
            "orders",
            "sales purchases due-to-ship late unshipped uninvoiced unreceived enquired quoted ordered agreed",
        ),
        (
            "orders",
            "delivered received closed cancelled business consumer unpaid to-ship shipped",
        ),
        (
            "invoices",
            "unpaid late disputed reported open owed settled active cancelled",
        ),
        (
            "shipments",
            "open late held exception discrepancy departing in-transit arriving in-house delivered",
        ),
        (
            "shipments",
            "eta-slipped demurrage last-free-day rolled carrier-held back-in-terminal empty-to-return",
        ),
        (
            "shipments",
            "working-departing working-in-transit working-arriving working-in-house working-exception",
        ),
        ("filings", "waiting requested inspected held refused declared released"),
        ("contracts", "offered binding claimed disputed declined cancelled"),
        ("disputes", "referred contested awarded settled struck"),
        ("listings", "on-offer recalled ended"),
        ("tenders", "seeking gathering expired closed"),
        ("certificates", "expired revoked"),
        ("inquiries", "asked consented"),
        ("guarantees", "offered standing"),
        ("finance", "asked drawn"),
        ("loans", "proposed running late"),
    ] {
        for chip in chips.split(' ') {
            assert_eq!(list_table(&app, table, chip)["total"], 0, "{table} {chip}");
        }
    }
}

fn add_partner(app: &App, number: &str, name: &str) {
    let profile = json!({ "name": { "en": name }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign_record(
        app,
        "parties.partner-named",
        json!({ "number": number, "profile": profile }),
    );
}

/// A forwarder, with a shipper and a consignee that have no keys.
fn forwarder_app(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    add_partner(&app, "A", "Ningbo Lamps");
    add_partner(&app, "B", "Leuchten Weber");
    app
}

fn shipment_plan(app: &App, number: &str) -> Value {
    json!({ "number": number, "consignor": { "partner": own_subject(app, "partner", "A") },
        "consignee": { "partner": own_subject(app, "partner", "B") }, "due": january_time(20)["time"],
        "legs": [{ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }],
        "cargo": { "description": "Lamps", "packages": 40 } })
}

fn ship_until_arrival(app: &App, number: &str) {
    sign_record(app, "logistics.shipment-planned", shipment_plan(app, number));
    for (kind, place, day) in [
        ("logistics.departed", place("Xi'an", "CNXIA"), 2),
        ("logistics.arrived", place("Duisburg", "DEDUI"), 18),
    ] {
        let body = json!({ "shipment": own_subject(app, "shipment", number), "place": place, "at": january_time(day), "mode": "rail" });
        sign_record(app, kind, body);
    }
}

fn deliver(app: &App, number: &str, packages: u32) {
    let body = json!({ "shipment": own_subject(app, "shipment", number), "place": place("Duisburg", "DEDUI"), "at": january_time(19), "packages": packages });
    sign_record(app, "logistics.delivered", body);
}

fn raise_exception(app: &App, number: &str, code: &str) {
    let body = json!({ "shipment": own_subject(app, "shipment", number), "code": code, "packages": [],
        "place": place("Duisburg", "DEDUI"), "at": january_time(21), "note": "Seen when unpacking" });
    sign_record(app, "logistics.exception-raised", body);
}

/// Asserts that the tables pass `fsck` and are identical when rebuilt from the ledger.
fn assert_rebuild_is_identical(app: App, folder: &TestFolder) {
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["faults"], json!([]));
    let tables = |app: &App| {
        ["products", "lots", "items", "listings", "shipments", "parties"].map(|name| list_table(app, name, "all"))
    };
    let before = tables(&app);
    drop(app);
    std::fs::remove_file(folder.0.join("views.db")).unwrap();
    let app = folder.open();
    app.workspace().unwrap().node.wait_for_views();
    assert_eq!(tables(&app), before);
}

#[test]
fn a_delay_leaves_home_with_the_next_movement_and_a_hold_when_the_goods_leave_its_place() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    sign_record(&app, "logistics.shipment-planned", shipment_plan(&app, "S"));
    let shipment = own_subject(&app, "shipment", "S");
    let border = place("Alashankou", "CNAKL");
    let open_after = |kind: &str, place: &Value, day: u8| {
        let body = json!({ "shipment": shipment, "place": place, "at": january_time(day), "mode": "rail" });
        sign_record(&app, kind, body);
        let home = call_ok(&app, json!({ "call": "home" }));
        let entries = home["watch"].as_array().unwrap().iter();
        let mut codes = Vec::from_iter(entries.filter_map(|entry| entry["values"]["exception"].as_str()));
        codes.sort_unstable();
        codes.join(" ")
    };
    for code in ["damage", "delay", "held"] {
        let body = json!({ "shipment": shipment, "code": code, "packages": [], "place": border,
            "at": january_time(3), "note": "At the border" });
        sign_record(&app, "logistics.exception-raised", body);
    }
    assert_eq!(
        open_after("logistics.departed", &place("Xi'an", "CNXIA"), 2),
        "damage delay held"
    );
    assert_eq!(open_after("logistics.arrived", &border, 4), "damage held");
    assert_eq!(open_after("logistics.departed", &border, 5), "damage");
}

#[test]
fn a_delay_that_a_movement_has_overtaken_is_not_open_on_the_page_or_the_board() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    let border = place("Alashankou", "CNAKL");
    for (number, code, day) in [("DAMAGED", "damage", 3), ("MOVED", "delay", 3), ("STUCK", "delay", 5)] {
        sign_record(&app, "logistics.shipment-planned", shipment_plan(&app, number));
        let shipment = own_subject(&app, "shipment", number);
        let raised = json!({ "shipment": shipment, "code": code, "packages": [], "place": border,
            "at": january_time(day), "note": "At the border" });
        sign_record(&app, "logistics.exception-raised", raised);
        let left = json!({ "shipment": shipment, "place": place("Xi'an", "CNXIA"), "at": january_time(4),
            "mode": "rail" });
        sign_record(&app, "logistics.departed", left);
    }
    assert_eq!(
        numbers_under_chip(&app, "shipments", "working-exception"),
        "DAMAGED STUCK"
    );
    let page = open(&app, "shipment", "MOVED");
    assert_eq!(
        page["row"]["transport"]["working"]["exceptions"],
        json!({ "open": 0, "overtaken": [page["view"]["exceptions"][0]["record"]] })
    );
    // What scripts read still goes by the ledger.
    assert_eq!(page["row"]["exceptions"], 1);
    assert_eq!(
        numbers_under_chip(&app, "shipments", "exception"),
        "DAMAGED MOVED STUCK"
    );
}

#[test]
fn shortage_and_damage_show_on_page_list_and_home_after_delivery() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    for (number, packages) in [("DAMAGED", 40), ("FINE", 40), ("SHORT", 38)] {
        ship_until_arrival(&app, number);
        raise_exception(&app, number, "delay");
        deliver(&app, number, packages);
    }
    raise_exception(&app, "DAMAGED", "damage");
    let found = |number| open(&app, "shipment", number)["row"]["discrepancy"].clone();
    assert_eq!(
        found("SHORT"),
        json!({ "missing": 2, "shortage": true, "damage": false })
    );
    assert_eq!(
        found("DAMAGED"),
        json!({ "missing": 0, "shortage": false, "damage": true })
    );
    assert_eq!(found("FINE"), Value::Null);
    assert_eq!(numbers_under_chip(&app, "shipments", "discrepancy"), "DAMAGED SHORT");
    assert_eq!(numbers_under_chip(&app, "shipments", "exception"), "DAMAGED");
    assert_eq!(numbers_under_chip(&app, "shipments", "working-exception"), "DAMAGED");
    assert_eq!(home_watch_entries(&app), ["exception DAMAGED", "shortage SHORT"]);
    let home = call_ok(&app, json!({ "call": "home" }));
    let mut lines = home["watch"].as_array().unwrap().iter();
    let short = lines.find(|line| line["code"] == "shortage").unwrap();
    assert_eq!(short["values"], json!({ "counted": "38", "sent": "40" }));

    let resolved = json!({ "shipment": own_subject(&app, "shipment", "DAMAGED"),
        "exception": newest_record(&app, "shipment", "DAMAGED"), "note": "Insurer paid" });
    sign_record(&app, "logistics.exception-resolved", resolved);
    assert_eq!(numbers_under_chip(&app, "shipments", "discrepancy"), "SHORT");
    assert_eq!(home_watch_entries(&app), ["shortage SHORT"]);
    assert_rebuild_is_identical(app, &folder);
}

#[test]
fn a_short_handover_shows_until_a_later_count_is_complete() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    ship_until_arrival(&app, "S");
    let handover = json!({ "shipment": own_subject(&app, "shipment", "S"), "from": { "party": app.workspace().unwrap().identity().party },
        "to": { "partner": own_subject(&app, "partner", "A") }, "place": place("Duisburg", "DEDUI"), "at": january_time(18), "packages": 39 });
    sign_record(&app, "logistics.custody-stated", handover);
    assert_eq!(open(&app, "shipment", "S")["row"]["discrepancy"]["missing"], 1);
    deliver(&app, "S", 40);
    assert_eq!(numbers_under_chip(&app, "shipments", "discrepancy"), "");
}

#[test]
fn lists_show_trade_columns_and_hide_inactive_rows() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    for (number, bill) in [("S-1", "ZIM9"), ("S-2", "COSU6")] {
        let mut plan = shipment_plan(&app, number);
        (plan["bill_of_lading"], plan["reference"]) = (json!(bill), json!("PO-4711"));
        sign_record(&app, "logistics.shipment-planned", plan);
    }
    edit(&app, "shipment", "S-2", |body| {
        body["details"]["container"] = json!("TSTU1000019")
    });
    let list = |text: &str| {
        let call = json!({ "call": "list", "table": "shipments", "text": text, "chip": "active", "sort": "bill_of_lading",
            "descending": false, "offset": 0, "limit": 9 });
        call_ok(&app, call)
    };
    let row = &list("")["rows"][0];
    assert_eq!(
        [
            &row["other"]["en"],
            &row["code"],
            &row["bill_of_lading"],
            &row["reference"]
        ],
        ["Leuchten Weber", "TSTU1000019", "COSU6", "PO-4711"]
    );
    for (text, total) in [("weber", 2), ("Ningbo Lamps", 2), ("0001", 1), ("tstu 100001", 1)] {
        assert_eq!(list(text)["total"], total, "{text}");
    }
    edit(&app, "shipment", "S-1", |body| body["lifecycle"] = json!("cancelled"));
    let shipments = ["active", "cancelled", "all"].map(|chip| numbers_under_chip(&app, "shipments", chip));
    assert_eq!(shipments, ["S-2", "S-1", "S-1 S-2"]);

    sign(&app, product_payload("P"));
    edit(&app, "product", "P", |body| {
        (body["details"]["hs"], body["lifecycle"]) = (json!("940521"), json!("archived"));
    });
    assert_eq!(list_table(&app, "products", "archived")["rows"][0]["hs"], "940521");
    assert_eq!(numbers_under_chip(&app, "products", "active"), "");
    edit(&app, "product", "P", |body| {
        body["details"]["tariff"] = json!("9405210090")
    });
    assert_eq!(list_table(&app, "products", "archived")["rows"][0]["hs"], "9405210090");
}

#[test]
fn only_generated_partner_numbers_are_marked_even_after_rename() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let number = format!("Weber-GmbH-{}", &ledger::Hash::of(b"weber gmbh").to_string()[..8]);
    add_partner(&app, &number, "Weber GmbH");
    add_partner(&app, "K-20260101", "Meier KG");
    edit(&app, "partner", &number, |body| {
        body["details"]["profile"]["name"]["en"] = json!("Weber AG")
    });
    let marked =
        [number.as_str(), "K-20260101"].map(|number| open(&app, "partner", number)["row"]["generated_number"].clone());
    assert_eq!(marked, [json!(true), Value::Null]);
}

#[test]
fn a_new_name_reaches_the_rows_of_a_large_block() {
    let folder = TestFolder::new();
    let app = forwarder_app(&folder);
    let plan =
        |number| json!({ "kind": "logistics.shipment-planned.1", "body": shipment_plan(&app, &format!("S-{number}")) });
    let review = call_ok(
        &app,
        json!({ "call": "review", "payloads": Vec::from_iter((0..300).map(plan)) }),
    );
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    edit(&app, "partner", "B", |body| {
        body["details"]["profile"]["name"]["en"] = json!("Weber AG")
    });
    let page = list_table(&app, "shipments", "all");
    assert_eq!(page["total"], 300);
    assert_eq!(page["rows"][0]["transport"]["consignee"]["en"], "Weber AG");
    crate::testing::read_model::assert_equals_rebuilt(&app);
}

fn process(app: &App, input: &str, count: i64, product: &str, outputs: &[&str]) {
    let output = |number: &&str| json!({ "number": number, "product": own_subject(app, "product", product), "quantity": pieces(10) });
    let body = json!({ "inputs": [{ "lot": own_subject(app, "lot", input), "quantity": pieces(count) }],
        "outputs": outputs.iter().map(output).collect::<Vec<_>>(), "place": place("Ningbo", "CNNBO"), "at": january_time(1) });
    sign_record(app, "supply-chain.processed", body);
}

/// Wire `W-1` → cables `C-1`, `C-2` → lamps `L-1`, which are listed and packed into `S`; wire `W-2` → lamps `L-2`.
fn factory_app(folder: &TestFolder) -> App {
    let app = forwarder_app(folder);
    let ningbo = place("Ningbo", "CNNBO");
    let lamp = own_subject(&app, "product", "LAMP");
    for number in ["WIRE", "CABLE", "LAMP"] {
        sign(&app, product_payload(number));
    }
    for number in ["W-1", "W-2"] {
        let lot = json!({ "number": number, "product": own_subject(&app, "product", "WIRE"), "quantity": pieces(100), "origin": "CN",
            "place": ningbo, "at": january_time(1) });
        sign_record(&app, "supply-chain.lot-made", lot);
    }
    process(&app, "W-1", 20, "CABLE", &["C-1", "C-2"]);
    process(&app, "C-1", 10, "LAMP", &["L-1"]);
    process(&app, "W-2", 10, "LAMP", &["L-2"]);
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    sign_record(&app, "marketplace.listed", json!({ "product": lamp, "page": page }));
    sign_record(&app, "logistics.shipment-planned", shipment_plan(&app, "S"));
    edit(&app, "shipment", "S", |body| {
        body["details"]["due"] = json!("2099-01-01T00:00:00.000Z")
    });
    let contents = json!([{ "subject": own_subject(&app, "lot", "L-1"), "quantity": pieces(5) }]);
    let packed = json!({ "shipment": own_subject(&app, "shipment", "S"), "place": ningbo, "at": january_time(2),
        "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    sign_record(&app, "logistics.packed", packed);
    app
}

fn recall(app: &App, of: &str, number: &str) -> Value {
    let about = json!([own_subject(app, of, number)]);
    let body =
        json!({ "about": about, "hazard": "serious", "reason": { "en": "Lead" }, "instruction": { "en": "Return" } });
    sign_record(app, "supply-chain.recalled", body);
    json!({ "recall": newest_record(app, of, number), "about": about, "reason": "Retested" })
}

fn recalled_numbers(app: &App) -> [String; 4] {
    ["lots", "products", "listings", "shipments"].map(|name| numbers_under_chip(app, name, "recalled"))
}

#[test]
fn recall_propagates_to_derived_subjects_until_ended() {
    let folder = TestFolder::new();
    let app = factory_app(&folder);
    let end = recall(&app, "lot", "W-1");
    assert_eq!(
        recalled_numbers(&app),
        ["C-1 C-2 L-1 W-1", "CABLE LAMP WIRE", "LAMP", "S"]
    );
    assert_eq!(
        home_watch_entries(&app),
        [
            "recall W-1",
            "recall-inherited C-1",
            "recall-inherited C-2",
            "recall-inherited L-1"
        ]
    );
    assert_eq!(open(&app, "product", "CABLE")["row"]["recalled_lots"], 2);
    for of in ["product", "listing"] {
        let page = open(&app, of, "LAMP");
        assert_eq!(
            (&page["row"]["recalled_lots"], &page["row"]["recalled"]),
            (&json!(1), &json!(false))
        );
        let source = own_subject(&app, "lot", "W-1");
        assert_eq!(page["inherited_recalls"][0][0], source);
        assert_eq!(page["names"][&source]["number"], "W-1");
    }
    sign_record(&app, "supply-chain.recall-ended", end);
    assert_eq!(recalled_numbers(&app), [""; 4]);
    assert_eq!(home_watch_entries(&app), [""; 0]);

    recall(&app, "product", "CABLE");
    assert_eq!(recalled_numbers(&app), ["C-1 C-2 L-1", "CABLE LAMP", "LAMP", "S"]);
    assert_eq!(home_watch_entries(&app), ["recall CABLE", "recall-inherited L-1"]);
    assert_rebuild_is_identical(app, &folder);
}

#[test]
fn unsplit_input_is_shown_as_shared() {
    let folder = TestFolder::new();
    let app = factory_app(&folder);
    let edge = |lot: &str, side: &str| {
        let edge = &open(&app, "lot", lot)["view"][side][0];
        (edge["quantity"].clone(), edge["shared_by"].clone())
    };
    assert_eq!(edge("W-1", "outputs"), (pieces(20), json!(2)));
    assert_eq!(edge("C-2", "inputs"), (pieces(20), json!(2)));
    assert_eq!(edge("C-1", "outputs"), (pieces(10), Value::Null));
    assert_eq!(edge("L-1", "shipments"), (pieces(5), Value::Null));
}

#[test]
fn names_are_sorted_and_found_whatever_their_case_and_umlauts() {
    let folder = TestFolder::new();
    let firm = crate::testing::network::Machine::new(crate::testing::app_with_firm(&folder), folder);
    for (number, name) in [("3", "Zwölfer"), ("2", "beta"), ("1", "Ärger")] {
        let body = json!({ "number": number, "name": { "de": name }, "unit": "H87" });
        firm.sign("supply-chain.product-defined.1", body, json!({}));
    }
    let numbers = |text: &str| -> String {
        let page = firm.call(
            json!({ "call": "list", "table": "products", "text": text, "chip": "all", "sort": "name",
            "descending": false, "offset": 0, "limit": 9 }),
        );
        page["rows"]
            .as_array()
            .unwrap()
            .iter()
            .map(|row| row["number"].as_str().unwrap())
            .collect()
    };
    assert_eq!(
        ["", "zwolfer", "Zwoelfer", "ärger"].map(numbers),
        ["123", "3", "3", "1"]
    );
}
