//! Tests counting, receipts, pallets and returns, for a firm alone and between two firms.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code};
use serde_json::{Value, json};

const GTIN: &str = "4006381333931";

fn at(day: u32) -> Value {
    json!({ "time": format!("2025-03-{day:02}T08:00:00.000Z"), "zone": "+08:00" })
}

fn alone() -> (Machine, Value) {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "R", "profile": profile }),
        json!({}),
    );
    let partner = json!({ "partner": firm.subject("partner", "R") });
    (firm, partner)
}

/// Plans a shipment from Xi'an to Duisburg, with cargo of 400 kg if it has packages.
fn plan(firm: &Machine, number: &str, [consignor, consignee]: [&Value; 2], packages: Option<u32>) -> String {
    let leg = json!({ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let mut body = json!({ "number": number, "consignor": consignor, "consignee": consignee, "legs": [leg] });
    if let Some(packages) = packages {
        body["cargo"] = json!({ "description": "Lamps", "packages": packages, "gross_grams": 400_000 });
    }
    firm.sign("logistics.shipment-planned.1", body, json!({ "seal": "CN 778899" }));
    firm.subject("shipment", number)
}

/// Signs an event in Xi'an, or from day 20 on in Duisburg.
fn event(firm: &Machine, kind: &str, day: u32, mut body: Value) {
    body["place"] = if day < 20 {
        place("Xi'an", "CNXIA")
    } else {
        place("Duisburg", "DEDUI")
    };
    body["at"] = at(day);
    firm.sign(&format!("{kind}.1"), body, json!({}));
}

fn scan(firm: &Machine, of: &Value, code: &str) -> Value {
    firm.call(json!({ "call": "count-scan", "of": of, "code": code }))
}

fn change(firm: &Machine, of: &Value, change: Value) -> Value {
    firm.call(json!({ "call": "count-change", "of": of, "change": change }))
}

fn view(firm: &Machine, subject: &str) -> Value {
    firm.call(json!({ "call": "open", "subject": subject }))["view"].clone()
}

fn members(value: &Value, names: &str) -> Value {
    names.split(' ').map(|name| value[name].clone()).collect()
}

fn each(list: &Value, name: &str) -> Value {
    list.as_array().unwrap().iter().map(|one| one[name].clone()).collect()
}

fn assert_one_shortage_on_home(firm: &Machine) {
    let home = firm.call(json!({ "call": "home" }));
    let mut watched = home["watch"].as_array().unwrap().clone();
    watched.retain(|entry| entry["code"] == "shortage" || entry["values"]["exception"] == "shortage");
    assert_eq!(watched.len(), 1, "{home}");
}

#[test]
fn nothing_is_short_before_anything_is_counted() {
    let (firm, partner) = alone();
    let shipment = plan(&firm, "S1", [&json!({ "party": firm.party }), &partner], Some(134));
    let departed = json!({ "shipment": shipment, "mode": "rail" });
    event(&firm, "logistics.departed", 2, departed);
    let preview = |input: Value| json!({ "call": "count-preview", "of": { "shipment": shipment }, "input": input });
    let uncounted = call_error_code(firm.app(), preview(json!({ "seals": "CN 778899" })));
    assert_eq!(uncounted, "receipt.nothing-counted");
    assert_eq!(firm.call(preview(json!({ "unscanned": 0 })))["receipt"]["short"], 134);
}

#[test]
fn a_count_outlasts_a_restart_and_ends_in_a_receipt_with_its_findings() {
    let (mut firm, partner) = alone();
    let shipment = plan(&firm, "S1", [&json!({ "party": firm.party }), &partner], Some(40));
    event(
        &firm,
        "logistics.departed",
        2,
        json!({ "shipment": shipment, "mode": "rail" }),
    );
    let of = json!({ "shipment": shipment });
    let marks: Vec<String> = (1..=40).map(|n| format!("C{n:02}")).collect();
    assert_eq!(scan(&firm, &of, "X9")["result"], "counted", "no mark is known yet");
    change(&firm, &of, json!({ "change": "expect", "text": marks.join("\r\n") }));
    for mark in &marks[..38] {
        assert_eq!(scan(&firm, &of, mark)["result"], "counted");
    }
    for (code, result) in [("c07", "repeated"), ("X9", "foreign"), ("Y1", "foreign")] {
        assert_eq!(scan(&firm, &of, code)["result"], result, "{code}");
    }
    assert_eq!(scan(&firm, &of, "C07")["progress"]["entries"][0]["mark"], "C07");
    change(&firm, &of, json!({ "change": "undo" }));
    change(
        &firm,
        &of,
        json!({ "change": "condition", "mark": "C07", "condition": "damaged" }),
    );
    let photo = firm
        .call(json!({ "call": "document-attach", "name": "dent.jpg", "media_type": "image/jpeg", "file": "ZGVudA==" }));
    let form = json!({ "change": "form", "values": { "seals": "cn778899" }, "attached": [photo] });
    change(&firm, &of, form);

    firm.start();
    let sheet = firm.call(json!({ "call": "count", "of": of }));
    assert_eq!(
        members(&sheet["progress"], "counted missing_marks"),
        json!([38, ["C39", "C40"]])
    );
    assert_eq!(sheet["values"]["seals"], "cn778899");
    let input = json!({ "seals": "cn778899", "gross_grams": 390_000, "remarks": "Wet floor\nDriver informed" });
    let preview = firm.call(json!({ "call": "count-preview", "of": of, "input": input }));
    assert_eq!(
        preview["records"],
        json!(["logistics.arrived.1", "logistics.delivered.1"])
    );
    firm.call(json!({ "call": "count-sign", "of": of, "input": input, "attached": [photo["id"]] }));

    let page = firm.call(json!({ "call": "receipts", "shipment": shipment }));
    let receipt = &page["receipts"][0]["receipt"];
    assert_eq!(
        members(receipt, "expected counted short damaged surplus"),
        json!([40, 38, 2, 1, 1])
    );
    let named = members(receipt, "missing_marks damaged_marks surplus_marks");
    assert_eq!(named, json!([["C39", "C40"], ["C07"], ["X9"]]));
    assert_eq!(
        members(receipt, "seal grams_sent weight_differs"),
        json!(["intact", 400_000, true])
    );
    assert_eq!(each(&page["receipts"][0]["documents"], "name"), json!(["dent.jpg"]));
    assert_eq!(page["is_counting"], false);
    let view = view(&firm, &shipment);
    assert_eq!(view["stage"], "delivered");
    assert_eq!(
        each(&view["exceptions"], "code"),
        json!(["shortage", "damage", "other"])
    );
    assert_eq!(
        each(&view["exceptions"], "packages"),
        json!([["C39", "C40"], ["C07"], []])
    );
    resolve_the_shortage(&firm, &view);
}

fn resolve_the_shortage(firm: &Machine, view: &Value) {
    assert_one_shortage_on_home(firm);
    let resolved =
        json!({ "shipment": view["subject"], "exception": view["exceptions"][0]["record"], "note": "Found" });
    firm.sign("logistics.exception-resolved.1", resolved, json!({}));
    firm.wait_until(&json!({ "call": "home" }), "the end of the shortage", |home| {
        home["watch"]
            .as_array()
            .unwrap()
            .iter()
            .all(|entry| entry["code"] != "shortage")
    });
}

#[test]
fn goods_that_are_due_are_received_at_their_destination_and_a_hold_names_its_place() {
    let (firm, partner) = alone();
    for (number, due, town) in [("LATER", "2099", "Xi'an"), ("DUE", "2025", "Duisburg")] {
        let leg = json!({ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
        let body = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": partner, "legs": [leg],
            "cargo": { "description": "Lamps", "packages": 4 }, "due": format!("{due}-03-20T08:00:00.000Z") });
        firm.sign("logistics.shipment-planned.1", body, json!({}));
        let sheet = firm.call(json!({ "call": "count", "of": { "shipment": firm.subject("shipment", number) } }));
        assert_eq!(sheet["place"]["name"], town);
    }
    let hold = json!({ "shipment": firm.subject("shipment", "LATER"), "code": "held", "packages": [], "note": "Scan" });
    event(&firm, "logistics.exception-raised", 21, hold);
    firm.wait_until(&json!({ "call": "home" }), "the place of the hold", |home| {
        let mut entries = home["watch"].as_array().unwrap().iter();
        entries.any(|entry| entry["values"]["place"] == "Duisburg")
    });
}

#[test]
fn cargo_is_received_by_count_and_repacked() {
    let (firm, partner) = alone();
    let shipment = plan(&firm, "S2", [&json!({ "party": firm.party }), &partner], Some(4));
    let of = json!({ "shipment": shipment });
    let sign = |of: &Value, input: Value| json!({ "call": "count-sign", "of": of, "input": input });
    for (call, code) in [
        (sign(&of, json!({})), "receipt.nothing-counted"),
        (
            sign(&of, json!({ "unscanned": 1, "unscanned_damaged": 2 })),
            "receipt.number",
        ),
        (
            json!({ "call": "count-scan", "of": of, "code": "x".repeat(201) }),
            "receipt.mark",
        ),
    ] {
        assert_eq!(call_error_code(firm.app(), call), code);
    }
    // At the origin nothing has moved. At the destination the departure is not invented.
    firm.call(sign(&of, json!({ "unscanned": 4, "gross_grams": 404_000 })));
    assert_eq!(
        members(&view(&firm, &shipment), "stage exceptions"),
        json!(["packed", []])
    );
    let there = json!({ "unscanned": 4, "place": place("Duisburg", "DEDUI"), "delivers": false, "seals": "1", "gross_grams": 404_001 });
    firm.call(sign(&of, there));
    let arrived = view(&firm, &shipment);
    assert_eq!(each(&arrived["movements"], "event"), json!(["arrived"]));
    assert_eq!(each(&arrived["exceptions"], "code"), json!(["seal", "other"]));

    let of = json!({ "shipment": shipment, "repack": true });
    for code in ["S2-1", "S2-2", "S2-3"] {
        scan(&firm, &of, code);
    }
    change(&firm, &of, json!({ "change": "next-pallet" }));
    for (code, result) in [("S2-4", "counted"), ("S2-3", "moved"), ("S9-1", "foreign")] {
        assert_eq!(scan(&firm, &of, code)["result"], result, "{code}");
    }
    firm.call(sign(&of, json!({})));
    assert_eq!(
        scan(&firm, &of, "S2-P2")["progress"]["counted"],
        2,
        "the label of a pallet"
    );
    change(&firm, &of, json!({ "change": "undo" }));
    scan(&firm, &of, "S2-1");
    firm.call(sign(&of, json!({})));
    let page = firm.call(json!({ "call": "receipts", "shipment": shipment }));
    assert_eq!(
        each(&page["pallets"], "marks"),
        json!([["S2-2"], ["S2-3", "S2-4"], ["S2-1"]])
    );
    assert_eq!(page["receipts"].as_array().unwrap().len(), 2);
}

#[test]
fn a_returned_item_keeps_its_serial_and_can_be_shipped_again() {
    let (firm, customer) = alone();
    let us = json!({ "party": firm.party });
    let product = firm.subject("product", "P");
    let defined = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87", "gtin": GTIN });
    firm.sign("supply-chain.product-defined.1", defined, json!({}));
    let lot = json!({ "number": "L", "product": product, "quantity": pieces(5), "origin": "CN" });
    event(&firm, "supply-chain.lot-made", 1, lot);
    for serial in ["SN1", "SN2"] {
        let made = json!({ "serial": serial, "product": product, "gtin": GTIN, "lot": firm.subject("lot", "L") });
        event(&firm, "supply-chain.serial-made", 1, made);
    }
    let item = firm.subject("item", "P.SN1");
    let packing = |shipment: &str, content: Value| json!({ "shipment": shipment, "packages": [{ "mark": "A", "kind": "CT", "contents": [content] }] });
    let sold = plan(&firm, "OUT", [&us, &customer], None);
    event(
        &firm,
        "logistics.packed",
        2,
        packing(&sold, json!({ "subject": item, "quantity": pieces(1) })),
    );
    event(
        &firm,
        "logistics.departed",
        3,
        json!({ "shipment": sold, "mode": "rail" }),
    );
    let of = json!({ "shipment": sold });
    let progress = scan(&firm, &of, "SN1")["progress"].clone();
    assert_eq!(
        members(&progress, "counted items"),
        json!([1, 1]),
        "an item stands for its package"
    );
    firm.call(json!({ "call": "count-sign", "of": of }));

    let back = plan(&firm, "BACK", [&customer, &us], None);
    let of = json!({ "shipment": back });
    assert_eq!(scan(&firm, &of, &format!("(01)0{GTIN}(21)SN1"))["result"], "counted");
    assert_eq!(
        scan(&firm, &of, "SN2")["result"],
        "foreign",
        "it was never sold to them"
    );
    firm.call(json!({ "call": "count-sign", "of": of }));
    assert_eq!(view(&firm, &back)["stage"], "delivered");
    assert_eq!(view(&firm, &item)["shipment"], back);
    let again = plan(&firm, "AGAIN", [&us, &customer], None);
    let content = json!({ "subject": item, "quantity": pieces(1), "received_in": back });
    event(&firm, "logistics.packed", 25, packing(&again, content));
    assert_eq!(view(&firm, &item)["shipment"], again);
}

#[test]
fn a_consignee_receives_offline_and_the_shipper_reads_the_receipt() {
    let mut network = TestNetwork::new(1);
    let seller = network.join("Seller", "CN", "exporter");
    let buyer = network.join("Buyer", "DE", "buyer");
    let to = json!({ "party": buyer.party });
    let shipment = plan(&seller, "S3", [&json!({ "party": seller.party }), &to], Some(3));
    event(
        &seller,
        "logistics.departed",
        2,
        json!({ "shipment": shipment, "mode": "rail", "seals": ["A1"] }),
    );
    event(
        &seller,
        "logistics.arrived",
        20,
        json!({ "shipment": shipment, "mode": "rail" }),
    );
    event(
        &seller,
        "logistics.handover-offered",
        21,
        json!({ "shipment": shipment, "to": to, "packages": 3 }),
    );
    let open = json!({ "call": "open", "subject": shipment });
    buyer.wait_until(&open, "the offer arrives", |page| page["view"]["offer"].is_object());
    seller.wait_until_sent();

    network.validators[0].stop();
    let of = json!({ "shipment": shipment });
    scan(&buyer, &of, "K1");
    buyer.call(json!({ "call": "count-sign", "of": of, "input": { "unscanned": 1, "seals": "B2" } }));
    let receipts = json!({ "call": "receipts", "shipment": shipment });
    let signed = buyer.call(receipts.clone())["receipts"][0]["receipt"].clone();
    assert_eq!(members(&signed, "short seal seals_sent"), json!([1, "differs", ["A1"]]));

    network.validators[0].start();
    seller.wait_until(&receipts, "the receipt arrives", |page| {
        page["receipts"][0]["receipt"] == signed
    });
    let page = seller.wait_until(&open, "it is delivered", |page| page["view"]["stage"] == "delivered");
    assert_eq!(each(&page["view"]["exceptions"], "code"), json!(["shortage", "seal"]));
    assert_eq!(each(&page["view"]["custody"], "packages"), json!([0, 2]));
}

#[test]
fn goods_that_a_member_sends_back_are_ours_again_once_we_have_counted_them() {
    let network = TestNetwork::new(1);
    let seller = network.join("Seller", "CN", "exporter");
    let buyer = network.join("Buyer", "DE", "buyer");
    let [of_seller, of_buyer] = [&seller, &buyer].map(|firm| json!({ "party": firm.party }));
    let defined = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87" });
    seller.sign("supply-chain.product-defined.1", defined, json!({}));
    let made =
        json!({ "number": "L", "product": seller.subject("product", "P"), "quantity": pieces(5), "origin": "CN" });
    event(&seller, "supply-chain.lot-made", 1, made);
    let mut content = json!({ "subject": seller.subject("lot", "L"), "quantity": pieces(5) });
    let send = |firm: &Machine, shipment: &str, day: u32, content: &Value| {
        let packages = json!([{ "mark": "A", "kind": "CT", "contents": [content] }]);
        event(
            firm,
            "logistics.packed",
            day,
            json!({ "shipment": shipment, "packages": packages }),
        );
        event(
            firm,
            "logistics.departed",
            day,
            json!({ "shipment": shipment, "mode": "rail" }),
        );
    };
    let await_stage = |firm: &Machine, shipment: &str, stage: &str| {
        let open = json!({ "call": "open", "subject": shipment });
        firm.wait_until(&open, stage, |page| page["view"]["stage"] == stage);
    };
    let signed_with_count = |firm: &Machine, shipment: &str, packages: u32| {
        let input = json!({ "unscanned": packages });
        firm.call(json!({ "call": "count-preview", "of": { "shipment": shipment }, "input": input }))["records"].take()
    };

    let sold = plan(&seller, "OUT", [&of_seller, &of_buyer], None);
    send(&seller, &sold, 2, &content);
    await_stage(&buyer, &sold, "under-way");
    assert_eq!(
        signed_with_count(&buyer, &sold, 1),
        json!([]),
        "a purchase has its goods receipt"
    );
    event(
        &seller,
        "logistics.arrived",
        20,
        json!({ "shipment": sold, "mode": "rail" }),
    );
    event(
        &seller,
        "logistics.delivered",
        21,
        json!({ "shipment": sold, "packages": 1 }),
    );
    await_stage(&buyer, &sold, "delivered");

    let back = plan(&buyer, "BACK", [&of_buyer, &of_seller], None);
    content["received_in"] = json!(sold);
    send(&buyer, &back, 22, &content);
    await_stage(&seller, &back, "under-way");
    assert_eq!(signed_with_count(&seller, &back, 0), json!([]), "nothing has come");
    assert_eq!(signed_with_count(&seller, &back, 1), json!(["logistics.received.1"]));
    seller.call(json!({ "call": "count-sign", "of": { "shipment": back }, "input": { "unscanned": 1 } }));
    content["received_in"] = json!(back);
    let again = plan(&seller, "AGAIN", [&of_seller, &of_buyer], None);
    send(&seller, &again, 23, &content);
    await_stage(&buyer, &again, "under-way");
}
