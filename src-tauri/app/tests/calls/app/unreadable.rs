//! Tests that what is locked, missing or damaged on this computer is never taken for nothing.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, effect_sentences};
use base::convert::{decode_base64, encode_base64};
use finance::lending::query::figures::mark_answered;
use goods::serials::series::issue_list;
use goods::supply_chain::events::resolver::Resolver;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use trade::sales::order::order_changes;
use workspace::local::{contacts, drafts};
use workspace::query::days;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::signing::review::sign_changes;

const GTIN: &str = "09521000000018";

/// A firm on its own with the product A and the customer K1.
fn firm() -> Machine {
    let folder = TestFolder::new();
    with_product_and_customer(Machine::new(app_with_firm(&folder), folder))
}

fn with_product_and_customer(firm: Machine) -> Machine {
    let product = json!({ "number": "A", "name": { "en": "Lamp" }, "unit": "H87", "gtin": GTIN });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K1", "profile": profile }),
        json!({}),
    );
    firm
}

fn customer(firm: &Machine) -> Value {
    json!({ "partner": firm.subject("partner", "K1") })
}

fn first_record(signed: &Value) -> String {
    signed["records"][0][0].as_str().unwrap().to_owned()
}

fn sign(firm: &Machine, call: &str, input: Value) -> String {
    let review = firm.call(json!({ "call": call, "input": input }));
    assert_eq!(review["problems"], json!([]));
    let signed = firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    firm.app().workspace().unwrap().node.wait_for_views();
    first_record(&signed)
}

/// An order for USD 1,000.00 with a deposit of 30 %.
fn sell(firm: &Machine, number: &str) -> String {
    let workspace = firm.app().workspace().unwrap();
    let schedule = json!([{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }]);
    let line =
        json!({ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(100), "price": 100_000 });
    let by = workspace.clock.now().plus_millis(60 * DAY_MILLIS);
    let input = json!({ "purpose": "sale", "number": number, "party": customer(firm), "currency": "USD", "freight": 0,
        "lines": [line], "terms": { "schedule": schedule },
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": by } });
    let changes = order_changes(&workspace, serde_json::from_value(input).unwrap()).unwrap();
    sign_changes(&workspace, changes).unwrap();
    workspace.node.wait_for_views();
    firm.subject("order", number)
}

/// Invoices a new order of the same number, and returns the invoice's record.
fn invoice(firm: &Machine, number: &str) -> String {
    let lines = json!([{ "product": firm.subject("product", "A"), "quantity": pieces(100) }]);
    sign(
        firm,
        "billing-review",
        json!({ "about": sell(firm, number), "number": number, "lines": lines, "vat_treatment": "outside-scope" }),
    )
}

fn change_row(firm: &Machine, file: &str, sql: &str, key: &str) {
    let database = node::open_connection(firm.app().workspace().unwrap().path.join(file)).unwrap();
    assert_eq!(database.execute(sql, [key]).unwrap(), 1);
}

/// Through the store, whose journal tells the read model.
fn lose_fields(firm: &Machine, record: &str) {
    let workspace = firm.app().workspace().unwrap();
    assert!(workspace.local_store.get("openings", record).unwrap().is_some());
    workspace.local_store.delete("openings", record).unwrap();
}

fn damage_fields(firm: &Machine, record: &str) {
    let sql = "UPDATE desk SET value = '{' WHERE space = 'openings' AND key = ?1";
    change_row(firm, "desk.db", sql, record);
}

fn damage_state(firm: &Machine, subject: &str) {
    change_row(
        firm,
        "ledger.db",
        "UPDATE subjects SET state = x'00' WHERE name = ?1",
        subject,
    );
}

fn invoice_facts(firm: &Machine) -> Value {
    let list = json!({ "call": "list", "table": "invoices", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10, "trade": true });
    firm.call(list)["trade"].take()
}

fn account_call(firm: &Machine) -> Value {
    json!({ "call": "customer-account", "subject": firm.subject("partner", "K1") })
}

/// The subjects of the entries on Home with this code.
fn on_home(firm: &Machine, code: &str) -> Value {
    let home = firm.call(json!({ "call": "home" }));
    let columns = ["now", "waiting", "watch"].map(|column| home[column].as_array().unwrap());
    let entries = columns.into_iter().flatten().filter(|entry| entry["code"] == code);
    entries.map(|entry| entry["subject"].clone()).collect()
}

#[test]
fn a_member_of_the_network_gets_what_was_entered_before_its_link() {
    let mut network = TestNetwork::new(1);
    let buyer = network.join("Rhine", "DE", "buyer");
    let seller = with_product_and_customer(network.validators.remove(0));
    invoice(&seller, "R1");
    sell(&seller, "SO-2");
    seller.wait_until_sent();
    let link = json!({ "partner": seller.subject("partner", "K1"), "party": buyer.party });
    seller.sign("parties.partner-linked.1", link, json!({}));
    for (table, count) in [("orders", 2), ("invoices", 1)] {
        let list = json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
            "descending": false, "offset": 0, "limit": 10 });
        buyer.wait_until(&list, table, |page| page["rows"].as_array().unwrap().len() == count);
    }
    let entry = json!({ "call": "open", "subject": seller.subject("partner", "K1") });
    buyer.wait_until(&entry, "the seller's entry", |page| page["view"].is_object());
    let firms = json!({ "call": "list", "table": "parties", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10 });
    buyer.wait_until(&firms, "only members", |page| {
        page["rows"]
            .as_array()
            .unwrap()
            .iter()
            .all(|row| row["type"] == "party")
    });
    // Earlier amounts were not opened to it.
    assert_eq!(invoice_facts(&buyer)[0]["balance"], Value::Null);
}

#[test]
fn invoices_are_marked_in_the_list_and_its_file() {
    let firm = firm();
    let [_, lost, damaged] = ["R1", "R2", "R3"].map(|number| invoice(&firm, number));
    let query = json!({ "table": "invoices", "text": "", "chip": "all", "sort": "number", "descending": false });
    let export = || {
        let file = firm.call(json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }));
        String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap()
    };
    assert!(!export().contains("Not readable"));
    lose_fields(&firm, &lost);
    damage_fields(&firm, &damaged);
    let facts = invoice_facts(&firm);
    let reasons = [0, 1, 2].map(|row| facts[row]["unreadable"]["code"].as_str());
    assert_eq!(reasons, [None, Some("details-not-here"), Some("node.damaged")]);
    assert_eq!(facts[0]["balance"]["amount"], 100_000);
    let file = export();
    let lines: Vec<&str> = file.lines().collect();
    assert!(
        lines[0].ends_with("\"Not readable\"") && lines[1].ends_with(','),
        "{file}"
    );
    assert!(
        lines[2].contains("have not reached") && lines[3].contains("damaged"),
        "{file}"
    );
}

#[test]
fn a_missing_payment_or_deposit_is_not_taken_for_zero() {
    let firm = firm();
    invoice(&firm, "R1");
    let subjects = [firm.subject("invoice", "R1"), sell(&firm, "SO-2")];
    let pay = |about: &String| sign(&firm, "payment-review", json!({ "about": about, "amount": 30_000 }));
    let payments = subjects.each_ref().map(pay);
    assert_eq!(firm.call(account_call(&firm))["incomplete"], Value::Null);
    for record in payments {
        lose_fields(&firm, &record);
    }
    let facts = &invoice_facts(&firm)[0];
    assert_eq!(
        json!([facts["amount"]["amount"], facts["balance"], facts["unreadable"]["code"]]),
        json!([100_000, null, "details-not-here"])
    );
    assert_eq!(firm.call(account_call(&firm))["incomplete"], 2);
    assert_eq!(on_home(&firm, "deposit-awaited"), json!([]));
    assert_eq!(on_home(&firm, "unreadable").as_array().unwrap().len(), 2);
    let lines = json!([{ "product": firm.subject("product", "A"), "quantity": pieces(100) }]);
    for call in [
        json!({ "call": "payment-review", "input": { "about": subjects[0], "amount": 100 } }),
        json!({ "call": "billing-review", "input": { "about": subjects[1], "lines": lines } }),
    ] {
        assert!(
            effect_sentences(&firm.call(call))
                .concat()
                .contains("is missing on this computer")
        );
    }
}

#[test]
fn one_damaged_invoice_does_not_take_down_home() {
    let firm = firm();
    let damaged = invoice(&firm, "R1");
    let sound = sell(&firm, "SO-2");
    damage_fields(&firm, &damaged);
    assert_eq!(on_home(&firm, "deposit-awaited"), json!([sound]));
    let mut marked: Vec<String> = serde_json::from_value(on_home(&firm, "unreadable")).unwrap();
    marked.sort();
    assert_eq!(marked, [firm.subject("invoice", "R1"), firm.subject("order", "R1")]);
}

#[test]
fn a_damaged_order_does_not_drop_out_of_the_balance() {
    let firm = firm();
    invoice(&firm, "R1");
    let unreadable_invoice = invoice(&firm, "R2");
    invoice(&firm, "R3");
    let profile = json!({ "name": { "en": "Hansa" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K2", "profile": profile }),
        json!({}),
    );
    damage_state(&firm, &firm.subject("order", "R1"));
    damage_fields(&firm, &unreadable_invoice);
    // Numbering has put the invoices into the read model, which does not notice such damage until it is rebuilt.
    change_row(&firm, "views.db", "UPDATE model_progress SET context = ?1", "outdated");
    let account = firm.call(account_call(&firm));
    assert_eq!(
        json!([account["incomplete"], account["balances"][0]["open"]]),
        json!([2, 200_000]),
        "the sound invoice of the damaged order counts"
    );
    assert_eq!(account["orders"].as_array().unwrap().len(), 3);
    damage_state(&firm, &firm.subject("partner", "K1"));
    let other = firm.call(json!({ "call": "customer-account", "subject": firm.subject("partner", "K2") }));
    assert_eq!(json!([other["incomplete"], other["orders"]]), json!([null, []]));
}

#[test]
fn missing_limits_are_said_on_home_and_in_the_review() {
    let firm = firm();
    let limit = json!({ "call": "lending-limit-save", "firm": customer(&firm), "currency": "EUR", "amount": 100 });
    let limit = first_record(&firm.call(limit));
    let start = days::today(&firm.app().workspace().unwrap());
    let terms = json!({ "rate": 600, "method": "equal-principal", "start": start.to_string(),
        "maturity": (start + chrono::Months::new(12)).to_string(), "interval_months": 3 });
    let loan = |number: &str| {
        json!({ "other": customer(&firm), "lends": true, "amount": { "amount": 1_200_000, "currency": "EUR" },
            "terms": terms, "grace_days": 10, "number": number })
    };
    let lent = sign(&firm, "loan-review", loan("L-1"));
    assert_eq!(on_home(&firm, "lending-limits-unchecked"), json!([]));
    for record in [lent, limit] {
        lose_fields(&firm, &record);
        assert_eq!(on_home(&firm, "lending-limits-unchecked"), json!([null]));
        let review = firm.call(json!({ "call": "loan-review", "input": loan("L-2") }));
        assert!(effect_sentences(&review).concat().contains("may exceed a limit"));
        assert_eq!(review["problems"], json!([]));
    }
}

fn make_lot(firm: &Machine) -> String {
    let lot = json!({ "number": "L7", "product": firm.subject("product", "A"), "quantity": pieces(50), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" } });
    firm.sign("supply-chain.lot-made.1", lot, json!({}));
    firm.subject("lot", "L7")
}

#[test]
fn a_random_serial_asks_to_unlock() {
    let mut firm = firm();
    let lot = make_lot(&firm).parse().unwrap();
    for list in ["Q7 X9K", "S1 S2 S3"] {
        let serials = list.split(' ').map(str::to_owned).collect();
        issue_list(&firm.app().workspace().unwrap(), &lot, serials).unwrap();
    }
    firm.stop();
    let app = firm.folder.open();
    app.workspace().unwrap().node.wait_for_views();
    let search = |code: &str| call_ok(&app, json!({ "call": "search", "text": code, "limit": 2 }));
    let codes = [format!("(01){GTIN}(10)L7(21)Q7"), format!("(01){GTIN}(21)Q7")];
    for code in &codes {
        let verify = json!({ "call": "verify-code", "code": code });
        assert_eq!(call_error_code(&app, verify), "serials.locked");
        let found = search(code);
        let answer = json!([found["label"]["needs_unlock"], found["unknown"], found["exact"]]);
        assert_eq!(answer, json!([true, null, null]));
    }
    // A range is on the ledger, and needs no key.
    assert_eq!(search(&format!("(01){GTIN}(10)L7(21)S2"))["label"]["state"], "genuine");
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    for code in &codes {
        assert_eq!(search(code)["label"]["state"], "genuine");
    }
}

#[test]
fn damaged_alarms_neither_clear_a_label_nor_are_overwritten() {
    let firm = firm();
    let key = format!("{} F1", make_lot(&firm));
    let workspace = firm.app().workspace().unwrap();
    let code = format!("(01){GTIN}(10)L7(21)F1");
    let scan = |country: &str| json!({ "call": "sighting-record", "code": code, "act": "scan", "country": country });
    firm.call(scan("DE"));
    let sql = "UPDATE desk SET value = '7' WHERE space = 'serial-alarms' AND key = ?1";
    change_row(&firm, "desk.db", sql, &key);
    for call in [json!({ "call": "search", "text": code, "limit": 2 }), scan("PL")] {
        assert_eq!(call_error_code(firm.app(), call), "node.damaged");
    }
    assert_eq!(
        workspace.local_store.get("serial-alarms", &key).unwrap(),
        Some(json!(7))
    );
    assert_eq!(on_home(&firm, "incomplete"), json!([null]));
}

#[test]
fn the_portfolio_opens_without_its_limits() {
    let firm = firm();
    let limit = json!({ "call": "lending-limit-save", "firm": customer(&firm), "currency": "EUR", "amount": 100 });
    let limit = first_record(&firm.call(limit));
    let lacks_limits = || firm.call(json!({ "call": "lending-book" }))["lacks_limits"].take();
    assert_eq!(lacks_limits(), Value::Null);
    lose_fields(&firm, &limit);
    assert_eq!(lacks_limits(), true);
}

fn store_malformed(firm: &Machine, space: &str, key: &str) {
    let workspace = firm.app().workspace().unwrap();
    workspace.local_store.put(space, key, &json!(7)).unwrap();
}

#[test]
fn malformed_settings_can_be_reset() {
    let firm = firm();
    let workspace = firm.app().workspace().unwrap();
    workspace.local_store.put("saved-views", "orders", &json!([])).unwrap();
    for (space, key, read) in [
        (
            "saved-views",
            "invoices",
            json!({ "call": "saved-views", "table": "invoices" }),
        ),
        ("feeds", "endpoints", json!({ "call": "feeds" })),
        (
            "sscc",
            workspace.party().to_string().as_str(),
            json!({ "call": "sscc-settings" }),
        ),
    ] {
        let before = firm.call(read.clone());
        store_malformed(&firm, space, key);
        assert_eq!(call_error_code(firm.app(), read.clone()), "node.damaged");
        firm.call(json!({ "call": "reset-damaged", "settings": space, "table": "invoices" }));
        assert_eq!(firm.call(read), before);
    }
    firm.call(json!({ "call": "reset-damaged", "settings": "saved-views", "table": "orders" }));
    assert_eq!(
        workspace.local_store.get("saved-views", "orders").unwrap(),
        Some(json!([]))
    );
}

#[test]
fn a_malformed_draft_or_card_is_said_on_home_and_can_be_discarded() {
    for space in [drafts::NAMESPACE, contacts::CONTACTS_NAMESPACE] {
        let mut firm = firm();
        let sound = save_draft(&firm);
        store_malformed(&firm, space, "a");
        assert_eq!(on_home(&firm, "entries-damaged"), json!([null]));
        store_malformed(&firm, space, "b");
        change_row(&firm, "desk.db", "UPDATE desk SET value = '{' WHERE key = ?1", "b");
        firm.start();
        assert_eq!(firm.call(json!({ "call": "session" }))["drafts"], 1);
        firm.call(json!({ "call": "reset-damaged", "settings": "entries" }));
        assert_eq!(on_home(&firm, "entries-damaged"), json!([]));
        assert_eq!(firm.call(json!({ "call": "drafts" })), json!([sound]));
    }
}

fn save_draft(firm: &Machine) -> Value {
    firm.call(json!({ "call": "save-draft", "id": null, "form": {}, "kind": "payment" }))
}

#[test]
fn a_draft_that_outlives_its_signing_is_not_signed_twice() {
    let mut firm = firm();
    invoice(&firm, "R1");
    let draft = save_draft(&firm);
    let store = node::open_connection(firm.folder.0.join("desk.db")).unwrap();
    let pay = |firm: &Machine| {
        let input = json!({ "about": firm.subject("invoice", "R1"), "amount": 100 });
        let review = firm.call(json!({ "call": "payment-review", "input": input }));
        firm.app()
            .call(json!({ "call": "sign", "review": review["review"], "draft": draft["id"] }))
    };
    let fail = |write: &str| {
        let trigger = format!("CREATE TRIGGER fault BEFORE {write} BEGIN SELECT RAISE(ABORT, 'full'); END");
        store
            .execute_batch(&format!("DROP TRIGGER IF EXISTS fault; {trigger}"))
            .unwrap();
    };
    fail("INSERT ON desk WHEN new.space = 'openings'");
    pay(&firm).unwrap_err();
    firm.start();
    assert_eq!(firm.call(json!({ "call": "drafts" })), json!([draft]));

    fail("DELETE ON desk WHEN old.space = 'drafts'");
    pay(&firm).unwrap();
    firm.start();
    assert_eq!(firm.call(json!({ "call": "drafts" })), json!([]));
    assert_eq!(pay(&firm).unwrap_err()["code"], "draft-signed");
    assert_eq!(invoice_facts(&firm)[0]["balance"]["amount"], 99_900);
    store.execute_batch("DROP TRIGGER fault").unwrap();
    firm.start();
    assert!(
        firm.app()
            .workspace()
            .unwrap()
            .local_store
            .list("drafts")
            .unwrap()
            .is_empty()
    );
}

#[test]
fn a_damaged_attachment_entry_is_an_error_until_it_is_repaired() {
    let mut firm = firm();
    let file = json!({ "call": "document-attach", "name": "a.pdf", "media_type": "application/pdf",
        "file": encode_base64(b"%PDF-1.7") });
    let subject = firm.subject("product", "A");
    let attached = [firm.call(file)["id"].take()];
    firm.call(json!({ "call": "note-add", "subject": subject, "text": "", "attached": attached, "shared": false }));
    firm.call(json!({ "call": "backup" }));
    let notes = json!({ "call": "notes", "subject": subject });
    for value in ["7", "{"] {
        change_row(
            &firm,
            "desk.db",
            "UPDATE desk SET value = ?1 WHERE space = 'documents'",
            value,
        );
        firm.start();
        assert_eq!(call_error_code(firm.app(), notes.clone()), "node.damaged");
        assert_eq!(on_home(&firm, "incomplete"), json!([null]));
    }
    firm.call(json!({ "call": "repair" }));
    assert_eq!(firm.call(notes)["notes"][0]["documents"][0]["name"], "a.pdf");
}

#[test]
fn malformed_fields_are_neither_passed_over_nor_called_erased() {
    let firm = firm();
    let record = invoice(&firm, "R1");
    let workspace = firm.app().workspace().unwrap();
    store_malformed(&firm, "openings", &record);
    let searched = workspace.private.find_own(&workspace.party(), |_| Some(())).map(drop);
    for outcome in [searched, workspace.private.erase(&record.parse().unwrap(), "amount")] {
        assert_eq!(outcome.unwrap_err().code(), "node.damaged");
    }
}

#[test]
fn no_record_is_composed_on_a_damaged_state() {
    let firm = firm();
    let order = sell(&firm, "SO-1");
    let workspace = firm.app().workspace().unwrap();
    let body = json!({ "number": "R1", "order": order, "due": workspace.clock.now().plus_millis(DAY_MILLIS) });
    let payload = serde_json::from_value(json!({ "kind": "marketplace.invoiced.1", "body": body })).unwrap();
    let private = PrivateValues::from([("amount".to_owned(), json!({ "amount": 1, "currency": "USD" }))]);
    // The partner's state says which firm may read the amount.
    damage_state(&firm, &firm.subject("partner", "K1"));
    let drafted =
        Composer::new(&workspace).draft_with_private(&workspace.party(), &payload, &private, workspace.clock.now());
    assert_eq!(drafted.map(drop).unwrap_err().code, "node.damaged");
}

#[test]
fn a_damaged_request_does_not_look_unanswered() {
    let firm = firm();
    let damaged = make_lot(&firm);
    let workspace = firm.app().workspace().unwrap();
    damage_state(&firm, &damaged);
    // A state that cannot be parsed has no type, so any subject serves.
    let mut row = systems::view::Row::from_subject(&damaged.parse().unwrap());
    row.r#type = systems::SubjectType::Finance;
    row.set_status(systems::credit::state::FinanceStage::Asked);
    mark_answered(&workspace.pending(), &mut row).unwrap();
    assert_eq!(row.status.name(), "unreadable");
}

#[test]
fn a_damaged_lot_is_not_absent_for_events() {
    let firm = firm();
    let lot = make_lot(&firm);
    let workspace = firm.app().workspace().unwrap();
    let resolver = Resolver::new(&workspace).unwrap();
    damage_state(&firm, &lot);
    assert_eq!(
        resolver.lot_state(&lot.parse().unwrap()).unwrap_err().code,
        "node.damaged"
    );
}

#[test]
fn a_shipment_whose_position_is_unreadable_shows_no_old_place() {
    let firm = firm();
    let shipment = firm.subject("shipment", "S1");
    let from = place("Ningbo", "CNNBO");
    let plan = json!({ "number": "S1", "consignor": { "party": firm.party }, "consignee": customer(&firm),
        "legs": [{ "from": from, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    let at = json!({ "time": "2026-01-06T08:00:00.000Z", "zone": "+08:00" });
    let contents = json!([{ "subject": make_lot(&firm), "quantity": pieces(20) }]);
    let packed = json!({ "shipment": shipment, "place": from, "at": at,
        "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    firm.sign("logistics.packed.1", packed, json!({}));
    let departed = json!({ "shipment": shipment, "place": from, "at": at, "mode": "vessel" });
    firm.sign("logistics.departed.1", departed, json!({}));
    damage_state(&firm, &shipment);
    let list = json!({ "call": "list", "table": "shipments", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10 });
    let row = firm.call(list)["rows"][0].take();
    assert_eq!(json!([row["status"], row["place"]]), json!(["unreadable", null]));
}

#[test]
fn a_malformed_erasure_is_said_on_home() {
    let firm = firm();
    store_malformed(&firm, "erasures-unfinished", "a");
    assert_eq!(on_home(&firm, "erasures-damaged"), json!([null]));
    firm.call(json!({ "call": "reset-damaged", "settings": "erasures" }));
    assert_eq!(on_home(&firm, "erasures-damaged"), json!([]));
}
