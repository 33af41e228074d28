//! Tests that a row of materials takes the lot that it means, and invents none.

use crate::testing::trade::pieces;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign};
use app::App;
use serde_json::{Value, json};

fn making(app: &App, number: &str, materials: &[Value]) -> Value {
    let workspace = app.workspace().unwrap();
    let lot = json!({ "number": number, "product": format!("product:{}:LAMP", workspace.party()), "quantity": pieces(5),
        "origin": "CN", "place": { "name": "Ningbo" }, "at": { "time": workspace.clock.now(), "zone": "+08:00" } });
    json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": [] })
}

fn make(app: &App, number: &str, materials: &[Value]) -> Value {
    let review = call_ok(app, making(app, number, materials));
    assert_eq!(review["problems"], json!([]));
    call_ok(app, json!({ "call": "sign", "review": review["review"] }));
    review
}

fn material(name: &str, number: &str, supplier: &str, origin: &str) -> Value {
    json!({ "material": name, "number": number, "quantity": pieces(5), "supplier": supplier, "origin": origin })
}

/// A firm that has 95 left of the German lot PC-7731.
fn firm(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    sign(&app, product_payload("LAMP"));
    let mut bought = material("Shade", "PC-7731", "Rhein Chemie", "DE");
    bought["received"] = pieces(100);
    make(&app, "L1", &[bought]);
    app
}

#[test]
fn clues_that_contradict_a_stored_lot_are_refused() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    for (number, supplier, origin, code) in [
        ("PC-7731", "Osaka Resin", "JP", "material.source"),
        ("PC-7731", "Osaka Resin", "DE", "material.source"),
        ("PC-7731", "", "JP", "material.source"),
        ("PC-7737", "", "DE", "material.unknown-lot"),
        ("pc-7731", "", "DE", "material.similar"),
        ("PC 7731", "Rhein Chemie", "DE", "material.similar"),
    ] {
        let row = material("Shade", number, supplier, origin);
        assert_eq!(call_error_code(&app, making(&app, "L2", &[row])), code, "{number}");
    }
    let agreeing = make(&app, "L2", &[material("Shade", "PC-7731", "rhein chemie", "DE")]);
    assert_eq!(agreeing["records"].as_array().unwrap().len(), 1);
}

#[test]
fn two_suppliers_may_use_one_lot_number() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let rows = [
        material("Cable", "2611", "Cixi Cable", "CN"),
        material("Driver", "2611", "Osaka Power", "JP"),
    ];
    let review = make(&app, "L2", &rows);
    let mut bodies = review["records"]
        .as_array()
        .unwrap()
        .iter()
        .map(|record| &record["payload"]["body"]);
    let inputs = bodies.find_map(|body| body["inputs"].as_array()).unwrap();
    assert_ne!(inputs[0]["lot"], inputs[1]["lot"]);
}

#[test]
fn the_last_lot_proposes_its_place_and_materials() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let product = format!("product:{}:LAMP", app.workspace().unwrap().party());
    let last = || call_ok(&app, json!({ "call": "last-lot", "product": product }));
    assert_eq!(last()["place"]["name"], "Ningbo");
    assert_eq!(last()["materials"][0]["supplier"], "Rhein Chemie");
    make(&app, "L2", &[material("Cable", "2611", "Cixi Cable", "CN")]);
    let proposed = last();
    assert_eq!(proposed["number"], "L2");
    assert_eq!(proposed["materials"][0]["origin"], "CN");
    let row = material(
        proposed["materials"][0]["material"].as_str().unwrap(),
        "2612",
        "Cixi Cable",
        "CN",
    );
    make(&app, "L3", &[row]);
    assert_eq!(last()["materials"], proposed["materials"]);
}
