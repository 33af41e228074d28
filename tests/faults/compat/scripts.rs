//! Tests that an earlier release's folder behaves like a new one.

use super::{extract, open_workspace};
use app::App;
use serde_json::{Value, json};

fn sign(app: &App, request: Value) {
    let reply = app.call(request).unwrap();
    let review = if reply["review"].is_object() {
        &reply["review"]
    } else {
        &reply
    };
    assert_eq!(review["problems"], json!([]));
    app.call(json!({ "call": "sign", "review": review["review"], "draft": null }))
        .unwrap();
}

/// Packs the fixture's order, and returns the shipment.
fn pack(app: &App) -> String {
    let session = app.call(json!({ "call": "session" })).unwrap();
    let party = session["party"].as_str().unwrap();
    let input = json!({ "subject": format!("order:{party}:SO-7"), "number": "S-9", "containers": [],
        "legs": [{ "from": { "name": "Ningbo" }, "to": { "name": "Hamburg" }, "mode": "vessel" }],
        "rows": [{ "product": format!("product:{party}:LAMP"), "cartons": 1, "per_carton": "3" }] });
    sign(app, json!({ "call": "packing-review", "input": input }));
    format!("shipment:{party}:S-9")
}

fn enter(app: &App, shipment: &str, field: &str, value: &str) {
    let mut amendment = app.call(json!({ "call": "open", "subject": shipment })).unwrap()["amendment"].take();
    amendment["body"]["details"][field] = json!(value);
    sign(app, json!({ "call": "review", "payloads": [amendment] }));
}

/// The revision of the packing list, and its first warning.
fn print(app: &App, shipment: &str, revision: Option<&str>) -> Value {
    let request = json!({ "call": "paper", "paper": "packing-list", "subject": shipment, "language": "en",
        "format": "xlsx", "revision": revision });
    let reply = app.call(request).unwrap();
    json!([reply["revision"], reply["warnings"][0]["code"]])
}

#[test]
fn a_folder_of_the_second_release_reprints_what_was_issued() {
    let scratch = extract("5fc36cd6.zip", "reprint");
    let app = open_workspace(&scratch, "firm");
    let shipment = pack(&app);
    print(&app, &shipment, None);
    enter(&app, &shipment, "bill_of_lading", "COSU6271184520");
    assert_eq!(print(&app, &shipment, None), json!(["1", "outdated"]));
}
