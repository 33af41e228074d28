//! Tests that a firm keeps its dates, labels, documents and colleagues when it moves, and what stops it.

mod archive;
mod root_key;

use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table, product_payload};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};
use systems::RuleSet;
use workspace::signing::outdated_rules::OLDEST_FOR_BUSINESS;

pub(super) fn solo_firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

pub(super) fn define(firm: &Machine, number: &str) {
    let product = json!({ "number": number, "name": { "en": "Lamp" }, "unit": "H87" });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
}

fn note(firm: &Machine, text: &str) {
    let file = firm.call(
        json!({ "call": "document-attach", "name": "a.txt", "media_type": "", "file": encode_base64(text.as_bytes()) }),
    );
    let subject = firm.subject("product", "P");
    firm.call(
        json!({ "call": "note-add", "subject": subject, "text": text, "attached": [file["id"]], "shared": false }),
    );
}

/// Waits for a note, checks its file, and returns it.
#[track_caller]
pub(super) fn read_note(firm: &Machine, text: &str) -> Value {
    let find = |page: &Value| {
        page["notes"]
            .as_array()?
            .iter()
            .find(|note| note["text"] == text && note["documents"][0].is_object())
            .cloned()
    };
    let notes = json!({ "call": "notes", "subject": firm.subject("product", "P") });
    let note = find(&firm.wait_until(&notes, text, |page| find(page).is_some())).unwrap();
    let to = firm.folder.0.join("saved.txt");
    let save =
        json!({ "call": "document-save", "record": note["id"], "place": note["documents"][0]["place"], "to": to });
    firm.wait_until(&save, "the file", |_| true);
    assert_eq!(std::fs::read_to_string(&to).unwrap(), text);
    node::fs::remove_file(&to).unwrap();
    note
}

#[track_caller]
pub(crate) fn wait_for(firm: &Machine, stage: &str) -> Value {
    firm.wait_until(&json!({ "call": "move-status" }), stage, |status| {
        assert_eq!(status["obstacle"], Value::Null);
        status["stage"] == stage
    })
}

pub(crate) fn start(firm: &Machine, network: &TestNetwork) -> Value {
    let invitation = network.validators[0].call(json!({ "call": "invite" }))["file"]["content"].take();
    firm.call(json!({ "call": "move-start", "invitation": invitation }))
}

pub(super) fn labels(firm: &Machine) -> Value {
    let request = json!({ "subject": "A", "base_url": "https://lamps.example", "format": "csv", "hidden_code": true });
    firm.call(json!({ "call": "labels", "request": request }))["file"]["content"].take()
}

pub(super) fn fill(firm: &Machine) {
    let product = firm.subject("product", "P");
    let now = SystemClock.now();
    let sign = |kind: &str, body| firm.sign(kind, body, json!({}));
    define(firm, "P");
    for lot in ["A", "B"] {
        let made = json!({ "number": lot, "product": product, "quantity": pieces(10), "origin": "CN",
            "place": place("Ningbo", "CNNBO"), "at": { "time": now, "zone": "+08:00" } });
        sign("supply-chain.lot-made.1", made);
    }
    firm.call(json!({ "call": "serials-issue", "subject": "A", "source": { "random": 5 } }));
    sign(
        "parties.partner-named.1",
        json!({ "number": "K", "profile": profile("Rhine Home", "DE", "buyer") }),
    );
    let order = json!({ "number": "O", "seller": { "party": firm.party }, "buyer": { "partner": firm.subject("partner", "K") },
        "lines": [{ "product": product, "quantity": pieces(5) }],
        "delivery": { "by": now.plus_millis(9 * DAY_MILLIS), "place": place("Hamburg", "DEHAM"), "incoterm": "DAP" } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [5_000] } });
    firm.sign("marketplace.order-entered.1", order, prices);
    let invoice = json!({ "number": "I", "buyer": { "partner": firm.subject("partner", "K") },
        "order": firm.subject("order", "O"), "due": now.plus_millis(99 * DAY_MILLIS) });
    firm.sign(
        "marketplace.invoiced.1",
        invoice,
        json!({ "amount": { "amount": 5_000, "currency": "EUR" } }),
    );
    let text = json!({ "en": "Overheats" });
    sign(
        "supply-chain.recalled.1",
        json!({ "about": [firm.subject("lot", "B")], "hazard": "serious", "reason": text, "instruction": text }),
    );
    note(firm, "test report");
}

pub(super) fn lists(firm: &Machine) -> Vec<Value> {
    firm.app().workspace().unwrap().node.wait_for_views();
    let tables = ["products", "lots", "orders", "invoices"].map(|table| list_table(firm.app(), table, "all"));
    let mut rows: Vec<Value> = tables
        .iter()
        .flat_map(|page| page["rows"].as_array().unwrap().clone())
        .collect();
    rows.sort_by_key(|row| row["subject"].to_string());
    rows
}

#[test]
fn a_year_later_the_firm_moves_with_its_dates_labels_and_documents() {
    let mut firm = solo_firm();
    let mut network = TestNetwork::new(1);
    fill(&firm);
    let printed = labels(&firm);
    firm.start_on_day(365);
    network.validators[0].start_on_day(365);
    for machine in [&firm, &network.validators[0]] {
        machine.call(json!({ "call": "confirm-clock" }));
    }
    network.vote(&firm.party, "admitted");
    network.validators[0].wait_until_sent();
    let before = lists(&firm);
    let written = read_note(&firm, "test report")["at"].take();
    start(&firm, &network);
    wait_for(&firm, "done");
    firm.wait_until_sent();
    assert_eq!(before.len(), 5);
    assert_eq!((lists(&firm), labels(&firm)), (before, printed));
    assert_eq!(read_note(&firm, "test report")["at"], written);
    for name in ["ledger.db", "desk.db"] {
        let without_key = node::open_connection(format!("file:{}?immutable=1", firm.folder.0.join(name).display()));
        assert!(
            without_key.unwrap().execute_batch("PRAGMA schema_version").is_err(),
            "{name}"
        );
    }
    let operator = &network.validators[0];
    let credit = operator.state(&firm.subject("credit", "self"));
    assert!(matches!(&*credit, systems::State::Credit(file) if file.settled == 0 && file.since.is_none()));
    crate::testing::sign(firm.app(), product_payload("Q"));
    firm.wait_until_sent();
    assert!(
        operator
            .app()
            .workspace()
            .unwrap()
            .node
            .fsck()
            .unwrap()
            .faults
            .is_empty()
    );
    assert!(matches!(
        &*operator.state(&firm.subject("product", "Q")),
        systems::State::Product(_)
    ));

    let backup = firm.call(json!({ "call": "backup" }));
    let restored = TestFolder::new();
    call_ok(
        &restored.open(),
        json!({ "call": "restore", "folder": backup["path"], "passphrase": PASSPHRASE }),
    );
    let former = |folder: &TestFolder| node::hash_file(&folder.0.join(node::FORMER_LEDGER_FILE)).unwrap();
    assert_eq!(former(&restored), former(&firm.folder));
}

#[test]
fn a_colleague_follows_with_unsent_work() {
    move_with_colleague(|main| main.party.clone());
}

#[test]
fn a_colleague_follows_to_the_party_of_a_new_root_key() {
    move_with_colleague(|main| root_key::replace_root(main, false));
}

fn move_with_colleague(new_party: impl Fn(&Machine) -> String) {
    let mut main = solo_firm();
    let mut network = TestNetwork::new(1);
    define(&main, "P");
    let mut clerk = main.add_colleague("Wang Fang");
    define(&clerk, "Q");
    clerk.wait_until(
        &json!({ "call": "open", "subject": main.subject("product", "P") }),
        "P",
        |_| true,
    );
    note(&clerk, "before");
    read_note(&main, "before");

    let party = new_party(&main);
    let code = start(&main, &network)["code"].take();
    network.validators[0].wait_until(&json!({ "call": "applications" }), "the application", |page| {
        page.to_string().contains(code.as_str().unwrap())
    });
    wait_for(&clerk, "following");
    clerk.stop();
    note(&main, "meanwhile");
    main.party = party;
    network.vote(&main.party, "admitted");
    wait_for(&main, "done");
    main.wait_until_sent();
    assert_eq!(read_note(&main, "before")["clerk"], "Wang Fang");

    network.validators[0].stop();
    clerk.start();
    note(&clerk, "unsent");
    network.validators[0].start();
    wait_for(&clerk, "done");
    clerk.party.clone_from(&main.party);
    read_note(&clerk, "meanwhile");
    assert_eq!(read_note(&main, "unsent")["clerk"], "Wang Fang");
}

#[test]
fn what_cannot_move_is_named_and_nothing_starts() {
    let network = TestNetwork::new(1);
    let firm = solo_firm();
    let elsewhere = TestNetwork::new(1);
    let invitation = encode_base64(elsewhere.invitation.to_text().as_bytes());
    let call = |name: &str| json!({ "call": name, "invitation": invitation });
    let _member = network.join("Rhine Home", "DE", "buyer");
    let why = network.validators[0].call(call("move-preview"))["obstacles"][0]["why"].take();
    assert_eq!(
        (&why["code"], &why["values"]["value"]),
        (&json!("move.shared"), &json!("Rhine Home"))
    );

    firm.call(call("move-start"));
    wait_for(&firm, "applying");
    assert_eq!(firm.call(json!({ "call": "home" }))["waiting"][0]["code"], "move-waits");
    assert_eq!(firm.call(json!({ "call": "move-cancel" }))["stage"], "none");
    wait_for(&firm, "none");
}

fn rule_set(firm: &Machine) -> RuleSet {
    firm.app().workspace().unwrap().node.rule_status().current
}

#[test]
fn firm_on_the_newest_set_moves_into_an_alliance_on_the_previous_one() {
    let rules = OLDEST_FOR_BUSINESS;
    let firm = solo_firm();
    fill(&firm);
    let network = TestNetwork::under(1, rules);
    let before = lists(&firm);
    assert_eq!(rule_set(&firm), RuleSet::NEWEST);
    start(&firm, &network);
    network.vote(&firm.party, "admitted");
    wait_for(&firm, "done");
    firm.wait_until_sent();
    assert_eq!(lists(&firm), before);
    assert_eq!(rule_set(&firm), rules);
}

#[test]
fn firm_moves_into_an_alliance_on_an_outdated_set_once_that_has_approved() {
    let firm = solo_firm();
    let sign = |kind: &str, body| firm.sign(kind, body, json!({}));
    let shipment = firm.subject("shipment", "S-9");
    let origin = place("Ningbo", "CNNBO");
    let supplier = json!({ "number": "K", "profile": profile("Rhine Home", "DE", "buyer") });
    sign("parties.partner-named.1", supplier);
    let plan = json!({ "number": "S-9", "consignor": { "partner": firm.subject("partner", "K") },
        "consignee": { "party": firm.party }, "cargo": { "description": "Lamps", "packages": 1 },
        "legs": [{ "from": origin, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
    sign("logistics.shipment-planned.1", plan);
    let departure = json!({ "shipment": shipment, "place": origin, "mode": "vessel",
        "at": { "time": SystemClock.now(), "zone": "+08:00" } });
    sign("logistics.departed.1", departure);
    sign("logistics.received.1", json!({ "shipment": shipment }));

    let network = TestNetwork::under(1, RuleSet::Four);
    let operator = &network.validators[0];
    let invitation = operator.call(json!({ "call": "invite" }))["file"]["content"].take();
    let preview = firm
        .app()
        .call(json!({ "call": "move-preview", "invitation": invitation }));
    assert_eq!(preview.unwrap_err()["code"], "move.rules");

    operator.call(json!({ "call": "approve-rules" }));
    operator.wait_until(&json!({ "call": "network" }), "the switch", |page| {
        page["rules"]["current"] == RuleSet::NEWEST.number()
    });
    start(&firm, &network);
    network.vote(&firm.party, "admitted");
    wait_for(&firm, "done");
    assert!(operator.state(&shipment).shipment().unwrap().with_consignee);
}
