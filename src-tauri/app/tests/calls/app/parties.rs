//! Tests finding a firm among many, and a partner that is linked to a member.

use crate::testing::trade::place;
use crate::testing::{TestFolder, app_with_firm, app_with_sample, call_ok, party_with_role, sign};
use app::App;
use serde_json::{Value, json};

fn partner(number: &str, name: &str) -> Value {
    let profile = json!({ "name": { "en": name }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    json!({ "kind": "parties.partner-named.1", "body": { "number": number, "profile": profile } })
}

fn find(app: &App, text: &str) -> Value {
    call_ok(app, json!({ "call": "party-choices", "text": text }))
}

fn column<'a>(rows: &'a Value, member: &str) -> Vec<&'a str> {
    let rows = rows.as_array().unwrap().iter();
    rows.map(|row| row[member].as_str().unwrap()).collect()
}

#[test]
fn every_one_of_503_partners_is_found() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut partners: Vec<Value> = (1..=501)
        .map(|n| partner(&format!("P-{n:04}"), &format!("Autohaus Zeller {n}")))
        .collect();
    partners.extend([partner("K-1", "Zeller"), partner("P-0504", "Zeller")]);
    for batch in partners.chunks(50) {
        let review = call_ok(&app, json!({ "call": "review", "payloads": batch }));
        call_ok(
            &app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
    }
    app.workspace().unwrap().node.wait_for_views();
    let count = |request: Value| call_ok(&app, request).as_array().unwrap().len();
    assert_eq!(count(json!({ "call": "parties" })), 504);
    assert_eq!(count(json!({ "call": "parties", "members": true })), 1);

    let found = find(&app, "zeller");
    assert_eq!(column(&found["choices"], "number")[..3], ["K-1", "P-0504", "P-0001"]);
    assert_eq!(
        (&found["more"], &found["next_number"]),
        (&json!(true), &json!("P-0505"))
    );
    let found = find(&app, "P-0499");
    assert_eq!(column(&found["choices"], "number"), ["P-0499"]);
    assert_eq!(found["more"], false);
    let with_key = call_ok(
        &app,
        json!({ "call": "party-choices", "text": "zeller", "with_key": true }),
    );
    assert_eq!(with_key["choices"], json!([]));
}

#[test]
fn linked_partner_and_its_member_are_one_firm() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let us = party_with_role(&app, "exporter");
    let member = party_with_role(&app, "buyer");
    call_ok(&app, json!({ "call": "step-into", "party": us }));
    let entry = format!("partner:{us}:K-77");
    let ship = |number: &str, consignee: Value| {
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
        let plan = json!({ "number": number, "consignor": { "party": us }, "consignee": consignee, "legs": [leg] });
        sign(&app, json!({ "kind": "logistics.shipment-planned.1", "body": plan }));
    };
    sign(&app, partner("K-77", "Old Quayside"));
    ship("LINKED-1", json!({ "partner": entry }));
    let link = json!({ "partner": entry, "party": member });
    sign(&app, json!({ "kind": "parties.partner-linked.1", "body": link }));
    ship("LINKED-2", json!({ "party": member }));
    app.workspace().unwrap().node.wait_for_views();

    let list = json!({ "call": "list", "table": "shipments", "text": "LINKED", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10, "filter": { "party": format!("party:{member}:self") } });
    assert_eq!(column(&call_ok(&app, list)["rows"], "number"), ["LINKED-1", "LINKED-2"]);
    for text in ["", "Quayside", "K-77", &entry, &member] {
        let found = find(&app, text);
        let mut ids = column(&found["choices"], "id");
        ids.retain(|id| *id == member || *id == entry);
        assert_eq!(ids, [&member], "{text}");
    }
    assert_eq!(
        find(&app, "Quayside")["choices"][0]["aliases"],
        json!(["Old Quayside", "K-77"])
    );
}

#[test]
fn a_link_keeps_the_terms_is_offered_once_and_takes_any_key() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let us = party_with_role(&app, "exporter");
    let member = party_with_role(&app, "buyer");
    call_ok(&app, json!({ "call": "step-into", "party": us }));
    let entry = format!("partner:{us}:K-77");
    sign(&app, partner("K-77", "Old Quayside"));
    let save =
        json!({ "call": "customer-terms-save", "customer": { "partner": entry }, "terms": { "currency": "CHF" } });
    call_ok(&app, save);
    let link = json!({ "partner": entry, "party": member });
    sign(&app, json!({ "kind": "parties.partner-linked.1", "body": link }));
    let terms = call_ok(
        &app,
        json!({ "call": "customer-terms", "customer": { "party": member } }),
    );
    let page = call_ok(&app, json!({ "call": "open", "subject": entry }));
    let unlisted = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";
    assert_eq!(
        json!([
            terms["currency"],
            page["actions"][0]["refused"],
            find(&app, unlisted)["choices"][0]["id"]
        ]),
        json!(["CHF", "parties.already-linked", unlisted])
    );
}
