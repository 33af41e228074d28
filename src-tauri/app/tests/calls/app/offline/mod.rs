//! A desktop signs routine work of every kind without a validator, and connects days later.

mod done_twice;
mod partners;
mod rejected_work;
mod two_computers;

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place, trade_document};
use crate::testing::volumes::Factory;
use crate::testing::{product_payload, test_profile};
use base::convert::encode_base64;
use goods::supply_chain::serial_numbers;
use ledger::{DAY_MILLIS, Record, Time};
use serde_json::{Value, json};
use systems::SubjectType;
use trade::papers::types::PdfKind;
use trade::sales::order::order_changes;
use workspace::attachments;
use workspace::query::{days, numbering};
use workspace::signing::review::sign_changes;

const REPORT: &[u8] = b"%PDF-1.7 test report";

fn in_days(firm: &Machine, days: i64) -> Time {
    firm.app()
        .workspace()
        .unwrap()
        .clock
        .now()
        .plus_millis(days * DAY_MILLIS)
}

fn outbox(firm: &Machine) -> Vec<Record> {
    firm.app().workspace().unwrap().node.outbox().unwrap()
}

fn rejected(firm: &Machine) -> Value {
    firm.call(json!({ "call": "desks" }))["aside"].take()
}

fn column(lines: &Value, pointer: &str) -> Vec<Value> {
    let cell = |line: &Value| line.pointer(pointer).cloned().unwrap_or_default();
    lines.as_array().unwrap().iter().map(cell).collect()
}

#[track_caller]
fn review_and_sign(firm: &Machine, call: &str, input: Value) {
    let mut request = json!({ "call": call, "input": input });
    // The amounts of these tests have no VAT, whichever country the firm is in.
    let is_invoice = call == "billing-review" && input["about"].as_str().unwrap().starts_with("order:");
    if is_invoice && firm.call(json!({ "call": "session" }))["party_view"]["profile"]["country"] == "DE" {
        request["input"]["vat_treatment"] = json!("outside-scope");
    }
    let review = firm.call(request);
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn invoice(firm: &Machine) -> String {
    firm.subject("invoice", "RE-001")
}

fn save_letterhead(firm: &Machine, signatory: &str) {
    firm.call(json!({ "call": "letterhead-save", "letterhead": { "signatory": signatory } }));
}

fn add_note(firm: &Machine, subject: &str, text: &str, attached: Value) -> Value {
    let note = json!({ "call": "note-add", "subject": subject, "text": text, "attached": attached, "shared": false });
    firm.call(note)["records"][0][0].take()
}

/// A quotation for a week and its order, net 30, with a deposit, an invoice and a part payment; and a second order.
fn sell(firm: &Machine, customer: &Value) {
    let workspace = firm.app().workspace().unwrap();
    let order = firm.subject("order", "SO-1");
    let product = firm.subject("product", "P-0");
    let delivery = json!({ "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": in_days(firm, 60) });
    let terms = json!({ "number": "SO-1", "buyer": customer, "lines": [{ "product": product, "quantity": pieces(10) }],
        "delivery": delivery, "periods": { "payment": 30, "withdrawal": 0 } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [100_000] } });
    let mut quoted = terms.clone();
    let mut entered = terms;
    quoted["until"] = json!(in_days(firm, 7));
    entered["quotation"] = json!(firm.sign("marketplace.quotation-issued.1", quoted, prices.clone()));
    entered["seller"] = json!({ "party": firm.party });
    firm.sign("marketplace.order-entered.1", entered, prices);
    review_and_sign(firm, "payment-review", json!({ "about": order, "amount": 30_000 }));
    review_and_sign(firm, "billing-review", json!({ "about": order, "number": "RE-001" }));
    review_and_sign(
        firm,
        "payment-review",
        json!({ "about": invoice(firm), "amount": 20_000 }),
    );
    let second = json!({ "purpose": "sale", "number": "SO-2", "party": customer, "currency": "EUR", "freight": 0,
        "terms": {}, "delivery": delivery,
        "lines": [{ "product": { "known": product }, "quantity": pieces(1), "price": 50_000 }] });
    sign_changes(
        &workspace,
        order_changes(&workspace, serde_json::from_value(second).unwrap()).unwrap(),
    )
    .unwrap();
    review_and_sign(
        firm,
        "billing-review",
        json!({ "about": firm.subject("order", "SO-2"), "number": "RE-002" }),
    );
}

fn labels(firm: &Machine) -> Value {
    let request =
        json!({ "subject": "L-000", "format": "csv", "hidden_code": true, "base_url": "https://id.example.com" });
    firm.call(json!({ "call": "labels", "request": request }))["file"]["content"].take()
}

fn do_routine_work(firm: Machine, lots: usize) -> Machine {
    let factory = Factory::new(firm, 1, lots);
    let firm = &factory.firm;
    let lot = &factory.lots[0];
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "C-1", "profile": test_profile() }),
        json!({}),
    );
    let customer = json!({ "partner": firm.subject("partner", "C-1") });
    sell(firm, &customer);
    for source in [
        json!({ "range": { "first": "SN01", "count": 3 } }),
        json!({ "random": 2 }),
    ] {
        firm.call(json!({ "call": "serials-issue", "subject": lot, "source": source }));
    }
    labels(firm);
    factory.plan(json!({ "consignee": customer, "orders": [firm.subject("order", "SO-1")] }));
    firm.sign(
        "logistics.packed.1",
        factory.packing(&factory.lots, 2)["body"].take(),
        json!({}),
    );
    let departed =
        json!({ "shipment": factory.shipment, "place": place("Changchun", "CNCGC"), "at": factory.at, "mode": "rail" });
    firm.sign("logistics.departed.1", departed, json!({}));
    let file = firm.call(
        json!({ "call": "document-attach", "name": "report.pdf", "media_type": "application/pdf",
        "file": encode_base64(REPORT) }),
    );
    add_note(firm, lot, "Tested", json!([file["id"]]));
    let mistake = add_note(firm, lot, "Wrong lot", json!([]));
    firm.call(json!({ "call": "note-remove", "subject": lot, "note": mistake }));
    save_letterhead(firm, "Draft");
    save_letterhead(firm, "Final");
    declare_and_deliver(&factory);
    let review_and_sign_call = |call: Value| {
        let reply = firm.call(call);
        let review = reply.pointer("/review/review").unwrap_or(&reply["review"]);
        firm.call(json!({ "call": "sign", "review": review, "draft": null }));
    };
    let account =
        json!({ "holder": "Jilin", "bank": "Bank", "address": "", "number": "DE89370400440532013000", "bic": "" });
    if firm.call(json!({ "call": "session" }))["key_standing"] == "root" {
        review_and_sign_call(json!({ "call": "bank-account-review", "account": account }));
    }
    review_and_sign(
        firm,
        "billing-review",
        json!({ "about": firm.subject("invoice", "RE-002"), "reduction": 100 }),
    );
    let terms = firm.call(json!({ "call": "recall-templates" }))[0]["terms"].take();
    review_and_sign_call(
        json!({ "call": "recall-review", "scope": { "subjects": [factory.lots[1]] }, "terms": terms }),
    );
    factory.firm
}

fn declare_and_deliver(Factory { firm, shipment, at, .. }: &Factory) {
    let product = firm.subject("product", "P-0");
    let edit = firm.call(json!({ "call": "edit-rows", "subjects": [product], "change": { "hs": "630231" } }));
    firm.call(json!({ "call": "sign", "review": edit["review"], "draft": null }));
    let line = json!({ "product": product, "tariff": "630231", "description": "Cover", "origin": "CN",
        "quantity": pieces(4), "net_grams": 800, "gross_grams": 900, "procedures": [], "identifiers": {},
        "certificates": [] });
    let declaration = json!({ "regime": "eu-h7", "transport_document": "CIM 1", "packages": 4, "gross_grams": 900,
        "lines": [line], "rules": "eu-2026-11-01" });
    let filing = json!({ "number": "F-1", "shipment": shipment, "declaration": declaration });
    firm.sign(
        "customs.filed.1",
        filing,
        json!({ "values": { "currency": "EUR", "lines": [900] } }),
    );
    let arrived = json!({ "shipment": shipment, "place": place("Wien", "ATVIE"), "at": at, "mode": "rail" });
    firm.sign("logistics.arrived.1", arrived, json!({}));
    let delivered = json!({ "shipment": shipment, "place": place("Wien", "ATVIE"), "at": at, "packages": 4 });
    firm.sign("logistics.delivered.1", delivered, json!({}));
}

/// Asserts what the user entered, and returns the labels with their hidden codes.
#[track_caller]
fn assert_work_is_whole(firm: &Machine) -> Value {
    let workspace = firm.app().workspace().unwrap();
    let sheet = firm.call(json!({ "call": "billing", "subject": invoice(firm) }))["invoices"][0].take();
    let figures = [
        &sheet["billed"]["lines"][0]["amount"],
        &sheet["billed"]["deposit"],
        &sheet["balance"]["open"],
    ];
    assert_eq!(json!(figures), json!([100_000, 30_000, 50_000]));
    let credited = firm.call(json!({ "call": "billing", "subject": firm.subject("invoice", "RE-002") }));
    assert_eq!(credited["invoices"][0]["balance"]["open"], 400);
    let notes = firm.call(json!({ "call": "notes", "subject": firm.subject("lot", "L-000") }))["notes"].take();
    assert_eq!(column(&notes, "/text"), ["Tested"]);
    let files = attachments::contents(&workspace, &notes[0]["id"].as_str().unwrap().parse().unwrap());
    assert_eq!(files.unwrap()[0].1, REPORT);
    assert_eq!(firm.call(json!({ "call": "letterhead" }))["signatory"], "Final");
    labels(firm)
}

#[track_caller]
fn assert_numbers_are_reserved(firm: &Machine) {
    let workspace = firm.app().workspace().unwrap();
    assert_eq!(
        numbering::next_after(&workspace, SubjectType::Invoice, "RE-000").unwrap(),
        "RE-003"
    );
    let product = firm.subject("product", "P-0").parse().unwrap();
    let taken = serial_numbers::require_unused(&workspace, &product, &["SN02"].into(), true);
    assert_eq!(taken.unwrap_err().values["lot"], "L-000");
}

fn go_offline() -> (Machine, Machine) {
    let (operator, firm, ()) = go_offline_after(|_, _| ());
    (operator, firm)
}

/// `prepare` gets the firm and the operator while they are connected.
fn go_offline_after<T>(prepare: impl FnOnce(&Machine, &Machine) -> T) -> (Machine, Machine, T) {
    let mut network = TestNetwork::new(1);
    let firm = network.join("Jilin Textiles", "CN", "exporter");
    let mut operator = network.validators.remove(0);
    let prepared = prepare(&firm, &operator);
    operator.stop();
    (operator, firm, prepared)
}

fn start_on_day(machine: &mut Machine, day: i64) {
    machine.start_on_day(day.try_into().unwrap());
}

fn connect_on_day(operator: &mut Machine, firm: &mut Machine, day: i64) {
    firm.stop();
    start_on_day(operator, day);
    operator.sign(
        "supply-chain.product-defined.1",
        product_payload("OTHER")["body"].take(),
        json!({}),
    );
    operator.wait_until_sent();
    start_on_day(firm, day);
    if day > 30 && firm.party != operator.party {
        let invitation = operator.call(json!({ "call": "invite" }))["file"]["content"].take();
        firm.call(json!({ "call": "trust", "invitation": invitation }));
    }
    drain_outbox(firm);
}

/// Only a standstill runs into the time limit, however large the outbox is.
fn drain_outbox(firm: &Machine) {
    let mut left = Some(u64::MAX);
    while left > Some(0) {
        let has_shrunk = |session: &Value| session["unsent"].as_u64() < left;
        left = firm.wait_until(&json!({ "call": "session" }), "more is sent", has_shrunk)["unsent"].as_u64();
    }
    firm.wait_until_sent();
}

/// The date of an order on its page and on its confirmation.
fn order_days(firm: &Machine) -> [chrono::NaiveDate; 2] {
    let order = firm.subject("order", "SO-2");
    let sheet = firm.call(json!({ "call": "order-sheet", "order": order }));
    let confirmation = trade_document(firm.app(), PdfKind::OrderConfirmation, &order);
    [days::day_of_text(sheet["date"].as_str().unwrap()), confirmation.date]
}

/// Works, stays offline for so many days, and signs again what comes back. Returns how many records were signed, the
/// lines of signing again, and by how many days the invoice's due date has moved.
fn stay_offline(days: i64) -> (usize, Value, i64) {
    let (mut operator, firm, custody_offer) = go_offline_after(partners::prepare);
    // Where all is signed again, so many that their packing is a document in parts.
    let lots = if days > 30 { 70 } else { 2 };
    let mut firm = do_routine_work(firm, lots);
    partners::work(&firm, &operator, &custody_offer);
    let due = |firm: &Machine| {
        let page = firm.call(json!({ "call": "billing", "subject": invoice(firm) }));
        days::parse_day(page["invoices"][0]["due"].as_str().unwrap(), "due").unwrap()
    };
    let printed = assert_work_is_whole(&firm);
    let first_due = due(&firm);
    let signed = outbox(&firm);
    assert!(printed.is_string());
    let dated = order_days(&firm);
    start_on_day(&mut firm, days);
    assert_numbers_are_reserved(&firm);
    assert_eq!(assert_work_is_whole(&firm), printed);
    let sign_again = json!({ "call": "sign-again" });
    assert_eq!(
        firm.call(sign_again.clone())["records"],
        json!([]),
        "nothing is proved uncommitted"
    );

    connect_on_day(&mut operator, &mut firm, days);
    assert_numbers_are_reserved(&firm);
    let returned = column(&rejected(&firm), "/id");
    let in_order = signed
        .iter()
        .map(|record| json!(record.id()))
        .filter(|id| returned.contains(id));
    assert_eq!(returned, in_order.collect::<Vec<_>>());
    let preview = firm.call(json!({ "call": "sign-again", "dry_run": true }));
    assert_eq!(column(&rejected(&firm), "/id"), returned);
    let lines = firm.call(sign_again.clone())["records"].take();
    assert!(column(&lines, "/problem").iter().all(Value::is_null), "{lines}");
    assert_eq!(column(&preview["records"], "/id"), column(&lines, "/id"));
    assert_eq!(
        firm.call(sign_again)["records"],
        json!([]),
        "a second click signs nothing"
    );
    firm.wait_until_sent();
    assert_eq!(rejected(&firm), json!([]));

    // Whoever kept the first signatures cannot make anything count twice.
    let node = &operator.app().workspace().unwrap().node;
    let unconfirmed = |record: &&Record| node.record(&record.id()).unwrap().is_none();
    let replaced: Vec<Record> = signed.iter().filter(unconfirmed).cloned().collect();
    assert!(node.check(&replaced).unwrap().iter().all(Result::is_err));
    let shipment = json!({ "call": "open", "subject": firm.subject("shipment", "S-1") });
    firm.wait_until(&shipment, "the shipment has left", |page| {
        page["view"]["movements"][1]["event"] == "departed" && page["view"]["packages"][lots - 1].is_object()
    });
    assert_eq!(assert_work_is_whole(&firm), printed);
    assert_eq!(order_days(&firm), dated);
    partners::assert_work_counts(&firm, &operator);
    (signed.len(), lines, (due(&firm) - first_due).num_days())
}

#[test]
fn customs_drafts_are_the_same_before_and_after_confirmation() {
    let (mut operator, firm) = go_offline();
    let firm = do_routine_work(firm, 2);
    let drafts = || {
        let shipment = firm.subject("shipment", "S-1");
        let import = firm.call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }));
        let export = firm.call(json!({ "call": "declaration-draft", "shipment": shipment, "input": {} }));
        json!([
            import["body"],
            import["cells"],
            import["private"]["values"],
            export["rows"],
            export["body"]
        ])
    };
    let offline = drafts();
    let line = &offline[0]["declaration"]["lines"][0];
    assert_eq!(json!([line["tariff"], line["quantity"]]), json!(["630231", pieces(4)]));
    assert!(
        offline.as_array().unwrap().iter().all(|part| !part.is_null()),
        "{offline}"
    );
    operator.start();
    firm.wait_until_sent();
    assert_eq!(drafts(), offline);
}

#[test]
fn work_of_yesterday_is_confirmed() {
    let (_, lines, moved) = stay_offline(1);
    assert_eq!((lines, moved), (json!([]), 0));
}

#[test]
fn work_that_waited_15_days_is_confirmed() {
    let (_, lines, moved) = stay_offline(15);
    assert_eq!((lines, moved), (json!([]), 0));
}

#[test]
#[ignore = "long: takes many steps"]
fn work_that_waited_35_days_is_signed_again_in_one_step() {
    let (signed, lines, moved) = stay_offline(35);
    assert_eq!((column(&lines, "/id").len(), moved), (signed, 0));
}

#[test]
fn signing_again_spares_what_was_entered_since() {
    let (mut operator, mut firm) = go_offline();
    let define = |firm: &Machine, number: &str| {
        firm.sign(
            "supply-chain.product-defined.1",
            product_payload(number)["body"].take(),
            json!({}),
        );
    };
    save_letterhead(&firm, "Old");
    define(&firm, "A");
    add_note(&firm, &firm.subject("product", "A"), "About the first A", json!([]));
    define(&firm, "B");
    connect_on_day(&mut operator, &mut firm, 35);
    save_letterhead(&firm, "New");
    define(&firm, "A");

    let lines = firm.call(json!({ "call": "sign-again" }))["records"].take();
    let problems = json!(["rejected.newer", "shared.already-exists", "rejected.depends", null]);
    assert_eq!(json!(column(&lines, "/problem/code")), problems);
    assert_eq!(column(&rejected(&firm), "/id"), column(&lines, "/id")[..3]);
    let signatory = || firm.call(json!({ "call": "letterhead" }))["signatory"].take();
    assert_eq!(signatory(), "New");
    let chosen = json!({ "call": "sign-again", "ids": [lines[0]["id"]], "overwrite": true });
    firm.call(chosen.clone());
    firm.wait_until_sent();
    assert_eq!(signatory(), "Old");
    assert_eq!(firm.app().call(chosen).unwrap_err()["code"], "rejected.gone");
}

#[test]
fn other_firm_reads_the_private_fields_of_a_copy() {
    let (mut operator, mut firm) = go_offline();
    let body = json!({ "about": firm.subject("order", "SO-1"), "shared_with": [operator.party] });
    firm.sign("marketplace.annotated.1", body, json!({ "text": "Deposit received" }));
    let notes = outbox(&firm).pop().unwrap().subjects()[0].clone();
    connect_on_day(&mut operator, &mut firm, 35);
    firm.call(json!({ "call": "sign-again" }));
    firm.wait_until_sent();
    let history = operator.app().workspace().unwrap().node.history(&notes, 0, 10).unwrap();
    assert_eq!(history.len(), 1);
    let copy = json!({ "call": "record", "id": history[0].record.id() });
    operator.wait_until(&copy, "the text arrives", |page| {
        page.to_string().contains("Deposit received")
    });
}
