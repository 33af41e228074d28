//! Tests bulk actions in an alliance: what consignees learn, and a shift without a validator.

use super::{apply, draft_of, hours_ago, import, import_sheet, runs, view};
use crate::testing::list_table;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::place;
use base::convert::decode_base64;
use serde_json::{Value, json};

/// Plans a shipment on the train X9001. Its number is also in its reference and cargo.
fn plan(planner: &Machine, number: &str, consignee: &Machine) -> Value {
    let legs = json!([{ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
    let body = json!({ "number": number, "consignor": { "party": planner.party }, "legs": legs,
        "consignee": { "party": consignee.party }, "conveyance": "X9001", "reference": format!("PO-{number}"),
        "cargo": { "description": format!("Goods {number}"), "packages": 4 } });
    planner.sign("logistics.shipment-planned.1", body, json!({}));
    json!(planner.subject("shipment", number))
}

#[test]
fn a_consignee_learns_nothing_of_the_others_on_its_train() {
    let network = TestNetwork::new(1);
    let forwarder = network.join("Silk Forwarding", "CN", "forwarder");
    let [ours, other] = ["Nordlicht", "Becker"].map(|name| network.join(name, "DE", "buyer"));
    let train = json!([plan(&forwarder, "OURS-1", &ours), plan(&forwarder, "SECRET-2", &other)]);
    for action in [
        json!({ "depart": { "at": hours_ago(5) } }),
        json!({ "edit": { "eta": "2099-01-05T22:59:59.999Z" } }),
        json!({ "delay": { "at": hours_ago(4), "note": "Queue at the border", "days": 1 } }),
    ] {
        assert_eq!(apply(forwarder.app(), &train, action), json!({ "changed": 2 }));
    }
    forwarder.wait_until_sent();

    let open = json!({ "call": "open", "subject": train[0] });
    ours.wait_until(&open, "the delay and the sealed reference", |page| {
        page["view"]["expected"] == "2099-01-06T22:59:59.999Z" && page.to_string().contains("PO-OURS-1")
    });
    let trains = json!({ "call": "trains" });
    ours.wait_until(&trains, "the train", |trains| {
        trains[0]["shipments"] == 1 && trains[0]["next"] == "arrive"
    });
    let workspace = ours.app().workspace().unwrap();
    let evidence = workspace
        .node
        .evidence(&train[0].as_str().unwrap().parse().unwrap(), Vec::new());
    let records = json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 500 });
    let mut learnt = [open, trains, records].map(|call| ours.call(call).to_string()).concat();
    learnt += &list_table(ours.app(), "shipments", "all").to_string();
    learnt += &String::from_utf8(evidence.unwrap()).unwrap();
    assert!(learnt.contains("PO-OURS-1") && !learnt.contains("SECRET-2"));
    let history = workspace
        .node
        .history(&train[0].as_str().unwrap().parse().unwrap(), 0, 10);
    let texts: Vec<String> = history
        .unwrap()
        .iter()
        .map(|one| one.record.text().to_owned())
        .collect();
    assert_eq!(texts.len(), 4);
    assert!(texts.iter().all(|text| !text.contains(&other.party)));

    // The consignee has a shipment of the same number, which an amendment of the forwarder's would hit.
    plan(&ours, "OURS-1", &forwarder);
    let edit = json!({ "edit": { "carrier": "Another" } });
    assert_eq!(
        apply(ours.app(), &train, edit),
        json!({ "bulk.not-ours": 1, "unknown-subject": 1 })
    );
}

/// Imports the operator's report that the shipments under way arrived at the border two days ago.
fn import_status(clerk: &Machine) {
    let time = hours_ago(48)["time"].as_str().unwrap()[..16].replace('T', " ");
    let line = |row: &Value| format!("{},Arrived,Khorgos,{time}\n", row["code"].as_str().unwrap());
    let list = list_table(clerk.app(), "shipments", "under-way");
    let lines: String = list["rows"].as_array().unwrap().iter().map(line).collect();
    let sheet = format!("Container No,Status,Location,Event time\n{lines}");
    let progress = import(clerk.app(), "status.csv", sheet.as_bytes());
    assert_eq!(
        list_table(clerk.app(), "shipments", "at-place")["total"],
        41,
        "{progress}"
    );
}

/// Counts 38 of 40 cartons at the destination and signs the receipt.
fn receive(clerk: &Machine, shipment: &Value) {
    let arrive = json!({ "arrive": { "at_next_stop": true, "at": hours_ago(2), "reported": true } });
    assert_eq!(apply(clerk.app(), &json!([shipment]), arrive), json!({ "changed": 1 }));
    let of = json!({ "shipment": shipment });
    for carton in 1..=38 {
        let answer = clerk.call(json!({ "call": "count-scan", "of": of, "code": format!("C{carton}") }));
        assert_eq!(answer["result"], "counted");
    }
    clerk.call(json!({ "call": "count-sign", "of": of, "input": { "delivers": true } }));
}

/// The customer's report and the documents of a received shipment show what is not confirmed yet.
fn print(clerk: &Machine, shipment: &Value) {
    let file = |request: Value| decode_base64(clerk.call(request)["content"].as_str().unwrap(), "content").unwrap();
    let report =
        json!({ "call": "status-report", "customer": "Müller Solartechnik GmbH", "language": "en", "format": "html" });
    let report = String::from_utf8(file(report)).unwrap();
    assert!(report.contains("SF26-1004") && report.contains("2099"), "{report}");
    for paper in ["cmr", "labels", "proof-of-delivery"] {
        let request = json!({ "call": "transport-paper", "paper": paper, "shipments": [shipment], "language": "en",
            "without_sscc": true });
        assert!(file(request).starts_with(b"%PDF"), "{paper}");
    }
}

#[test]
fn a_shift_without_a_validator_is_confirmed_afterwards() {
    let mut network = TestNetwork::new(1);
    let mut clerk = network.join("Silk Forwarding", "CN", "forwarder");
    network.validators[0].stop();

    import_sheet(clerk.app());
    let train = draft_of(clerk.app(), "X8153")["shipments"].take();
    for action in [
        json!({ "depart": { "at": hours_ago(90) } }),
        json!({ "edit": { "eta": "2099-01-05T22:59:59.999Z" } }),
        json!({ "reroute": { "stops": [{ "via": { "name": "Khorgos" } }] } }),
    ] {
        assert_eq!(apply(clerk.app(), &train, action), json!({ "changed": 41 }));
    }
    import_status(&clerk);
    receive(&clerk, &train[0]);
    print(&clerk, &train[0]);
    assert_eq!(runs(clerk.app(), "X8153")[0]["shipments"], 40);
    assert_eq!(list_table(clerk.app(), "shipments", "pending")["total"], 60);

    clerk.start();
    network.validators[0].start();
    clerk.wait_until_sent();
    assert_eq!(clerk.call(json!({ "call": "desks" }))["aside"], json!([]));
    let validator = network.validators[0].app();
    for shipment in train.as_array().unwrap() {
        let confirmed = view(validator, shipment);
        assert_eq!(confirmed["movements"][0]["conveyance"], "X8153");
        assert_eq!(confirmed["movements"][1]["place"]["locode"], "CNHRS");
        assert_eq!(confirmed["plan"]["eta"], "2099-01-05T22:59:59.999Z");
        assert_eq!(confirmed["legs"][0]["to"]["locode"], "CNHRS");
    }
    assert_eq!(view(validator, &train[0])["custody"][1]["packages"], 38);
    let receipts = clerk.call(json!({ "call": "receipts", "shipment": train[0] }));
    assert_eq!(receipts["receipts"][0]["receipt"]["short"], 2);
}
