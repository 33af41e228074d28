//! Tests notes and files on subjects, and a lot entered with its materials.

use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, product_payload, sign};
use app::App;
use base::convert::encode_base64;
use serde_json::{Value, json};
use workspace::notes;

const REPORT: &[u8] = b"%PDF-1.7 test report";

fn attach_report(app: &App) -> Value {
    let call = json!({ "call": "document-attach", "name": "检测报告.pdf", "media_type": "application/pdf",
        "file": encode_base64(REPORT) });
    call_ok(app, call)["id"].clone()
}

fn saved_file(app: &App, note: &Value, folder: &TestFolder) -> Vec<u8> {
    std::fs::create_dir_all(&folder.0).unwrap();
    let call = json!({ "call": "document-save", "record": note["id"], "place": "document.1", "to": folder.0 });
    std::fs::read(call_ok(app, call)["path"].as_str().unwrap()).unwrap()
}

fn pieces(value: i64) -> Value {
    json!({ "value": value, "scale": 0, "unit": "H87" })
}

#[test]
fn firm_alone_makes_a_lot_from_bought_lots_with_its_report_in_one_signature() {
    let folder = TestFolder::new();
    let downloads = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    let own = |kind: &str, number: &str| format!("{kind}:{}:{number}", workspace.party());
    sign(&app, product_payload("LAMP"));
    let review = |number: &str, materials: Value, attached: Value| {
        let lot = json!({ "number": number, "product": own("product", "LAMP"), "quantity": pieces(500), "origin": "CN",
            "place": { "name": "Ningbo" }, "at": { "time": workspace.clock.now(), "zone": "+08:00" } });
        json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": attached })
    };
    let material = |name: &str, number: &str| json!({ "material": name, "number": number, "quantity": pieces(500), "supplier": "中山光电", "origin": "CN" });
    let materials = json!([material("LED 模组", "A7"), material("Driver", "B9")]);
    let prepared = call_ok(&app, review("L1", materials, json!([attach_report(&app)])));
    assert_eq!(prepared["problems"], json!([]));
    call_ok(
        &app,
        json!({ "call": "sign", "review": prepared["review"], "draft": null }),
    );
    let totals = || ["products", "lots"].map(|table| list_table(&app, table, "all")["total"].clone());
    assert_eq!(totals(), [3, 3]);
    let trace = call_ok(&app, json!({ "call": "trace", "subject": own("lot", "L1") })).to_string();
    assert!(trace.contains(&own("lot", "A7")) && trace.contains(&own("lot", "B9")));
    let place =
        |lot: &str| call_ok(&app, json!({ "call": "open", "subject": own("lot", lot) }))["view"]["place"].take();
    assert_eq!([&place("A7")["name"], &place("L1")["name"]], ["China", "Ningbo"]);

    let again = call_ok(&app, review("L2", json!([material("driver", "B10")]), json!([])));
    assert_eq!(
        again["records"].as_array().unwrap().len(),
        2,
        "product and supplier exist: {again}"
    );
    let other_goods = review("L2", json!([material("Driver", "A7")]), json!([]));
    assert_eq!(call_error_code(&app, other_goods), "material.differs");

    let lot = own("lot", "L1");
    let notes = || call_ok(&app, json!({ "call": "notes", "subject": lot }))["notes"].clone();
    assert_eq!(notes()[0]["shared"], false);
    call_ok(
        &app,
        json!({ "call": "note-share", "subject": lot, "note": notes()[0]["id"] }),
    );
    let shared = notes();
    assert_eq!(
        (shared.as_array().unwrap().len(), &shared[0]["shared"]),
        (1, &json!(true))
    );
    assert_eq!(saved_file(&app, &shared[0], &downloads), REPORT);
    call_ok(
        &app,
        json!({ "call": "note-remove", "subject": lot, "note": shared[0]["id"] }),
    );
    assert_eq!(notes(), json!([]));
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["faults"], json!([]));
}

#[test]
fn other_party_reads_shared_notes_and_files_but_no_internal_ones() {
    let network = TestNetwork::new(1);
    let [seller, buyer] = ["exporter", "buyer"].map(|role| network.join(role, "DE", role));
    let leg = json!({ "from": { "name": "Ningbo" }, "to": { "name": "Hamburg" }, "mode": "vessel" });
    let plan = json!({ "number": "S1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let shipment = seller.subject("shipment", "S1");
    for (text, shared) in [("margin is thin", false), ("report attached\n\nplease confirm", true)] {
        let attached = [attach_report(seller.app())];
        seller.call(
            json!({ "call": "note-add", "subject": shipment, "text": text, "attached": attached, "shared": shared }),
        );
    }
    seller.wait_until_sent();
    let page = buyer.wait_until(&json!({ "call": "notes", "subject": shipment }), "the note", |page| {
        page["notes"][0]["text"].is_string() && page["notes"][0]["documents"][0]["standing"] == "here"
    });
    assert_eq!(page["notes"].as_array().unwrap().len(), 1);
    assert_eq!(page["notes"][0]["text"], "report attached\n\nplease confirm");
    assert_eq!(saved_file(buyer.app(), &page["notes"][0], &TestFolder::new()), REPORT);
    let files = notes::shared_files(&seller.app().workspace().unwrap(), &shipment.parse().unwrap());
    assert_eq!(files.unwrap(), [("检测报告.pdf".to_owned(), REPORT.to_vec())]);
}

#[test]
fn suppliers_of_one_name_are_told_apart_by_country() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    let own = |kind: &str, number: &str| format!("{kind}:{}:{number}", workspace.party());
    sign(&app, product_payload("LAMP"));
    let makers = ["L1", "L2"].map(|number| {
        let lot = json!({ "number": number, "product": own("product", "LAMP"), "quantity": pieces(5), "origin": "CN",
            "place": { "name": "Ningbo" }, "at": { "time": workspace.clock.now(), "zone": "+08:00" } });
        let materials = ["DE", "PL"].map(|origin| {
            json!({ "material": origin, "number": format!("{number}{origin}"), "quantity": pieces(5),
                "supplier": "Nova", "origin": origin })
        });
        let review = call_ok(
            &app,
            json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": [] }),
        );
        call_ok(
            &app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        materials.map(|material| {
            let lot = own("lot", material["number"].as_str().unwrap());
            call_ok(&app, json!({ "call": "open", "subject": lot }))["view"]["maker"].take()
        })
    });
    assert_ne!(makers[0][0], makers[0][1]);
    assert_eq!(makers[0], makers[1]);
    let numbers = makers[0]
        .each_ref()
        .map(|maker| call_ok(&app, json!({ "call": "open", "subject": maker["partner"] }))["row"]["number"].take());
    assert_eq!(numbers, ["P-0001", "P-0002"]);
}
