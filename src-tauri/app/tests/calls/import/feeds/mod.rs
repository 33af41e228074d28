//! Tests DCSA and eFTI files, the watched folder and polling, for a forwarder whose partners have no keys.

mod carriers;
mod formats;
mod questions;
mod readings;
mod sources;
mod voyages;

use crate::testing::{TestFolder, app_with_firm, call_ok, sign};
use app::App;
use serde_json::{Value, json};

const FIRST: &str = "CSQU3054383";
const SECOND: &str = "MSKU9070323";

fn subject(app: &App, number: &str) -> String {
    format!("shipment:{}:{number}", app.workspace().unwrap().party())
}

/// The time so many days ago, at 08:00 in China.
fn days_ago(days: i64) -> String {
    let day = chrono::Utc::now() - chrono::TimeDelta::days(days);
    format!("{}T08:00:00+08:00", day.format("%Y-%m-%d"))
}

fn plan(app: &App, number: &str, container: &str, carrier: &str, to: &str) {
    let party = app.workspace().unwrap().party();
    let place = |name: &str, code: &str| json!({ "name": name, "locode": code, "country": &code[..2] });
    let departs = format!("{}T00:00:00.000Z", &days_ago(20)[..10]);
    let leg = json!({ "from": place("Xi'an", "CNXIA"), "to": place("Goal", to), "mode": "rail", "departs": departs });
    let body = json!({
        "number": number, "container": container, "bill_of_lading": format!("BL-{number}"), "carrier": carrier,
        "consignor": { "partner": format!("partner:{party}:A") },
        "consignee": { "partner": format!("partner:{party}:B") },
        "legs": [leg], "reference": "PO <7>", "conveyance": "X8153",
        "cargo": { "description": "Lamps & 灯具", "packages": 40, "gross_grams": 812_500 },
    });
    sign(app, json!({ "kind": "logistics.shipment-planned.1", "body": body }));
}

/// A firm with two shipments from Xi'an to Duisburg.
fn forwarder(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    for (number, name, country) in [("A", "西安灯具", "CN"), ("B", "Weber & Söhne", "DE")] {
        let address = "Gewerbegebiet am alten Rangierbahnhof 12, 47229 Duisburg";
        let profile = json!({ "name": { "en": name }, "country": country, "address": address, "identifiers": [], "roles": ["buyer"] });
        let body = json!({ "number": number, "profile": profile });
        sign(&app, json!({ "kind": "parties.partner-named.1", "body": body }));
    }
    plan(&app, "S1", FIRST, "Silk Rail", "DEDUI");
    plan(&app, "S2", SECOND, "Steppe Cargo", "DEDUI");
    app
}

/// An event of `FIRST`; `what` is its classifier, type and code: `ACT TRANSPORT DEPA`.
fn event(id: &str, what: &str, place: &str, days: i64) -> Value {
    let words: Vec<&str> = what.split(' ').collect();
    let mut classification = json!({ "eventClassifierCode": words[0], "eventTypeCode": words[1] });
    classification[format!("{}EventTypeCode", words[1].to_lowercase())] = json!(words[2]);
    json!({
        "eventID": id, "eventDateTime": days_ago(days), "eventUpdatedDateTime": days_ago(1),
        "eventClassification": classification, "eventLocation": { "UNLocationCode": place },
        "equipmentDetails": { "equipmentReference": FIRST },
    })
}

/// A trip with every kind of event that is exported.
fn trip() -> Vec<Value> {
    vec![
        event("a", "ACT EQUIPMENT GTIN", "CNXIA", 21),
        event("b", "ACT TRANSPORT DEPA", "CNXIA", 20),
        event("c", "ACT TRANSPORT ARRI", "PLMAA", 5),
        event("d", "ACT EQUIPMENT CUSI", "PLMAA", 4),
        event("e", "EST TRANSPORT ARRI", "DEDUI", -3),
    ]
}

fn view(app: &App, number: &str) -> Value {
    app.workspace().unwrap().node.wait_for_views();
    call_ok(app, json!({ "call": "open", "subject": subject(app, number) }))["view"].take()
}

fn moves(app: &App, number: &str) -> String {
    let view = view(app, number);
    let text = |moved: &Value| format!("{} {}", moved["event"], moved["place"]["locode"]).replace('"', "");
    view["movements"]
        .as_array()
        .unwrap()
        .iter()
        .map(text)
        .collect::<Vec<_>>()
        .join(", ")
}
