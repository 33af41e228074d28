//! Tests two computers of one firm that edit the same data without having heard of each other.

use crate::core::convert::encode_base64;
use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::place;
use crate::testing::{TestFolder, call_ok};
use serde_json::{Value, json};

/// The firm's first computer is the only validator, so the second is offline while that is stopped.
struct Office {
    first: Machine,
    second: Machine,
    shipment: String,
    partner: String,
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn details(page: &Value) -> &Value {
    &page["amendment"]["body"]["details"]
}

/// Amends a subject as its form does. `path` leads to the member, with dots.
fn amend(clerk: &Machine, subject: &str, path: &str, value: Value, private: Value) {
    let mut payload = clerk.call(open(subject))["amendment"].take();
    *path
        .split('.')
        .fold(&mut payload["body"]["details"], |outer, name| &mut outer[name]) = value;
    clerk.sign(payload["kind"].as_str().unwrap(), payload["body"].clone(), private);
}

fn entries<'a>(home: &'a Value, code: &str) -> Vec<&'a Value> {
    let all = home["now"].as_array().unwrap().iter();
    all.filter(|entry| entry["code"] == code).collect()
}

impl Office {
    fn new() -> Self {
        let mut network = TestNetwork::new(1);
        let (first, folder) = (network.validators.remove(0), TestFolder::new());
        let (app, invitation) = (folder.open(), encode_base64(network.invitation.to_text().as_bytes()));
        let join =
            json!({ "call": "join-firm", "invitation": invitation, "party": first.party, "passphrase": PASSPHRASE });
        let mandate = json!({ "key": call_ok(&app, join)["key"], "label": "B", "holder": "clerk", "kinds": ["*"] });
        first.sign("parties.mandate-granted.1", mandate, json!({}));
        let second = Machine::new(app, folder);
        let mut buyer = profile("Rhine Home", "DE", "buyer");
        buyer["visibility"] = json!("unlisted");
        let id = first.sign(
            "parties.partner-named.1",
            json!({ "number": "K", "profile": buyer }),
            json!({}),
        );
        first.wait_until_sent();
        let named = first.app().workspace().unwrap().node.record(&id.parse().unwrap());
        let partner = named.unwrap().unwrap().record.subjects()[0].to_string();
        let legs = json!([{ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
        let plan = json!({ "number": "S", "consignor": { "party": first.party }, "consignee": { "partner": partner },
            "legs": legs, "reference": "old", "cargo": { "description": "Lamps", "packages": 410 } });
        first.sign("logistics.shipment-planned.1", plan, json!({}));
        let shipment = first.subject("shipment", "S");
        second.wait_until(&open(&shipment), "the shipment", |_| true);
        second.wait_until(&open(&partner), "the partner", |page| details(page)["number"] == "K");
        Self {
            first,
            second,
            shipment,
            partner,
        }
    }

    /// The second computer works offline; then the first works, before the second is back.
    fn work_apart(&mut self, offline: impl FnOnce(&Machine), online: impl FnOnce(&Machine)) {
        self.first.stop();
        offline(&self.second);
        self.second.stop();
        self.first.start();
        online(&self.first);
        self.first.wait_until_sent();
        self.second.start();
    }
}

#[test]
fn offline_edits_of_different_fields_all_count() {
    let mut office = Office::new();
    let (shipment, partner, eta) = (
        office.shipment.clone(),
        office.partner.clone(),
        "2031-05-04T00:00:00.000Z",
    );
    office.work_apart(
        |clerk| {
            amend(clerk, &shipment, "carrier", json!("Rail Co"), json!({ "seal": "Z-1" }));
            let input = json!({ "shipments": [shipment], "action": { "edit": { "eta": eta } } });
            let preview = clerk.call(json!({ "call": "bulk-preview", "input": input }));
            clerk.call(json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] }));
            amend(clerk, &partner, "profile.name.zh", json!("莱茵家居"), json!({}));
        },
        |clerk| {
            amend(clerk, &shipment, "reference", json!("new"), json!({}));
            amend(clerk, &partner, "profile.name.en", json!("Rhine Living"), json!({}));
        },
    );
    let page = (office.first).wait_until(&open(&shipment), "the ETA", |page| details(page)["eta"] == eta);
    assert_eq!(details(&page)["carrier"], "Rail Co");
    let versions = page["timeline"].as_array().unwrap()[1..].iter();
    let references: Vec<&Value> = versions
        .map(|entry| &entry["payload"]["body"]["details"]["reference"])
        .collect();
    assert_eq!(references, ["new", "new"]);
    (office.first).wait_until(&open(&shipment), "the seal", |page| {
        page["timeline"][2]["private"]["seal"] == "Z-1"
    });
    office.first.wait_until(&open(&partner), "both names", |page| {
        details(page)["profile"]["name"] == json!({ "en": "Rhine Living", "zh": "莱茵家居" })
    });
    let home = json!({ "call": "home" });
    let home = office
        .second
        .wait_until(&home, "no rejection", |home| entries(home, "aside").is_empty());
    assert!(entries(&home, "edit-conflict").is_empty());
}

#[test]
fn both_clerks_are_shown_a_field_that_both_changed() {
    let mut office = Office::new();
    let shipment = office.shipment.clone();
    office.work_apart(
        |clerk| {
            amend(clerk, &shipment, "cargo.packages", json!(222), json!({}));
            amend(clerk, &shipment, "cargo.gross_grams", json!(9000), json!({}));
        },
        |clerk| amend(clerk, &shipment, "cargo.packages", json!(111), json!({})),
    );
    let has_weight = |page: &Value| details(page)["cargo"]["gross_grams"] == 9000;
    let page = office.first.wait_until(&open(&shipment), "the weight", has_weight);
    assert_eq!(details(&page)["cargo"]["packages"], 111);
    let call = json!({ "call": "home" });
    for clerk in [&office.first, &office.second] {
        let home = clerk.wait_until(&call, "the conflict", |home| entries(home, "edit-conflict").len() == 1);
        let entry = entries(&home, "edit-conflict")[0];
        let fields: Value = serde_json::from_str(entry["values"]["fields"].as_str().unwrap()).unwrap();
        assert_eq!(entry["subject"], shipment);
        assert_eq!(
            fields,
            json!([{ "name": "packages", "rows": [], "kept": 111, "dropped": 222 }])
        );
        clerk.call(json!({ "call": "edit-conflict-seen", "id": entry["values"]["id"] }));
        assert!(entries(&clerk.call(call.clone()), "edit-conflict").is_empty());
    }
}

#[test]
fn offline_edits_of_sealed_details_are_merged_row_by_row() {
    let mut office = Office::new();
    let list = |lamp: i64, shade: i64| {
        let prices = [("LAMP", lamp), ("SHADE", shade)]
            .map(|(number, price)| json!({ "number": number, "from": 0, "price": price }));
        json!({ "name": "Retail", "currency": "EUR", "prices": prices })
    };
    let (read, shows) = (json!({ "call": "price-lists" }), |reply: &Value, list: Value| {
        reply["lists"] == json!([list])
    });
    office
        .first
        .call(json!({ "call": "price-list-save", "list": list(10, 20) }));
    office
        .second
        .wait_until(&read, "the list", |reply| shows(reply, list(10, 20)));
    let save = |clerk: &Machine, list: Value| {
        clerk.call(json!({ "call": "price-list-save", "replaces": "Retail", "list": list }));
    };
    office.work_apart(|clerk| save(clerk, list(11, 20)), |clerk| save(clerk, list(10, 22)));
    for clerk in [&office.first, &office.second] {
        clerk.wait_until(&read, "both prices", |reply| shows(reply, list(11, 22)));
    }
}
