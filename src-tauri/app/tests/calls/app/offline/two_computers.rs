//! A firm's second computer works offline while the first, the only validator, uses the same numbers and details.

use super::{column, connect_on_day, invoice, rejected, review_and_sign, sell};
use crate::testing::network::{Machine, PASSPHRASE, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_error_code, call_ok, product_payload, test_profile};
use base::convert::encode_base64;
use serde_json::{Value, json};
use systems::SubjectType;
use workspace::query::numbering;
use workspace::roles::ColleagueRole;
use workspace::signing::plan::Plan;

/// The first computer works and is stopped; then the second works, without having heard of it.
pub(super) fn work_apart(online: impl FnOnce(&Machine), offline: impl FnOnce(&Machine)) -> (Machine, Machine) {
    work_apart_as(ColleagueRole::All, online, offline)
}

fn work_apart_as(
    role: ColleagueRole,
    online: impl FnOnce(&Machine),
    offline: impl FnOnce(&Machine),
) -> (Machine, Machine) {
    let mut network = TestNetwork::new(1);
    let mut first = network.validators.remove(0);
    let folder = TestFolder::new();
    let app = folder.open();
    let invitation = encode_base64(network.invitation.to_text().as_bytes());
    let join = json!({ "call": "join-firm", "invitation": invitation, "party": first.party, "passphrase": PASSPHRASE });
    let mandate = json!({ "key": call_ok(&app, join)["key"], "label": "B", "holder": "clerk", "kinds": role.kinds() });
    first.sign("parties.mandate-granted.1", mandate, json!({}));
    let mut second = Machine::new(app, folder);
    first.sign(
        "supply-chain.product-defined.1",
        product_payload("P-0")["body"].take(),
        json!({}),
    );
    for number in ["C-1", "C-2"] {
        first.sign(
            "parties.partner-named.1",
            json!({ "number": number, "profile": test_profile() }),
            json!({}),
        );
    }
    for (subject_type, number) in [("product", "P-0"), ("partner", "C-1"), ("partner", "C-2")] {
        let subject = first.subject(subject_type, number);
        second.wait_until(&json!({ "call": "open", "subject": subject }), &subject, |_| true);
    }
    second.stop();
    online(&first);
    first.wait_until_sent();
    first.stop();
    second.start();
    offline(&second);
    (first, second)
}

fn sell_apart() -> (Machine, Machine) {
    let sell_to = |clerk: &Machine, number| sell(clerk, &json!({ "partner": clerk.subject("partner", number) }));
    work_apart(|clerk| sell_to(clerk, "C-1"), |clerk| sell_to(clerk, "C-2"))
}

fn open_amount(clerk: &Machine, number: &str) -> Value {
    let mut page = clerk.call(json!({ "call": "billing", "subject": clerk.subject("invoice", number) }));
    page["invoices"][0]["balance"]["open"].take()
}

#[test]
fn work_whose_numbers_were_taken_is_signed_under_new_ones() {
    let (mut first, mut second) = sell_apart();
    second.start_on_day(35);
    review_and_sign(
        &second,
        "payment-review",
        json!({ "about": invoice(&second), "amount": 50_000 }),
    );
    connect_on_day(&mut first, &mut second, 35);
    assert_eq!(open_amount(&first, "RE-001"), 50_000);
    assert_eq!(
        rejected(&second)[0]["subject"]["status"],
        "",
        "not the row of the namesake"
    );
    for subject in [
        ("order", "SO-1"),
        ("order", "SO-2"),
        ("invoice", "RE-001"),
        ("invoice", "RE-002"),
    ] {
        let open = json!({ "call": "open", "subject": second.subject(subject.0, subject.1) });
        second.wait_until(&open, "the namesake", |_| true);
    }
    let account =
        |number| second.call(json!({ "call": "customer-account", "subject": second.subject("partner", number) }));
    assert_eq!(
        ["C-1", "C-2"].map(|number| account(number)["rejected"].is_number()),
        [false, true]
    );
    let lines = second.call(json!({ "call": "sign-again", "renumber": true }))["records"].take();
    assert!(column(&lines, "/problem").iter().all(Value::is_null), "{lines}");
    let numbers = column(&lines, "/new_number").into_iter().filter(Value::is_string);
    assert_eq!(
        numbers.collect::<Vec<_>>(),
        ["SO-B-1", "RE-B-001", "SO-B-2", "RE-B-002"]
    );
    second.wait_until_sent();
    assert_eq!(rejected(&second), json!([]));
    assert_eq!(
        [open_amount(&first, "RE-001"), open_amount(&second, "RE-B-001")],
        [50_000, 0]
    );
}

/// Enters an order and its invoice under the proposed numbers, and returns that of the invoice.
fn sell_as_proposed(clerk: &Machine) -> Value {
    let workspace = clerk.app().workspace().unwrap();
    let number = numbering::next_number(&workspace, SubjectType::Order, "SO").unwrap();
    let order = json!({ "number": number, "seller": { "party": clerk.party },
        "buyer": { "partner": clerk.subject("partner", "C-1") },
        "lines": [{ "product": clerk.subject("product", "P-0"), "quantity": pieces(1) }],
        "periods": { "payment": 30, "withdrawal": 0 },
        "delivery": { "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": super::in_days(clerk, 60) } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [100] } });
    clerk.sign("marketplace.order-entered.1", order, prices);
    let input = json!({ "about": clerk.subject("order", &number) });
    workspace.node.wait_for_views();
    let mut draft = clerk.call(json!({ "call": "billing-draft", "input": input }));
    review_and_sign(clerk, "billing-review", input);
    draft["number"].take()
}

#[test]
fn proposed_numbers_do_not_collide() {
    let (mut first, second) = work_apart(
        |clerk| {
            sell(clerk, &json!({ "partner": clerk.subject("partner", "C-1") }));
            assert_eq!(sell_as_proposed(clerk), "RE-003");
        },
        |clerk| assert!(sell_as_proposed(clerk).as_str().unwrap().ends_with("-B-0001")),
    );
    first.start();
    second.wait_until_sent();
    assert_eq!(rejected(&second), json!([]));
    assert_eq!(sell_as_proposed(&first), "RE-004");
    let open = json!({ "call": "open", "subject": first.subject("invoice", "RE-004") });
    second.wait_until(&open, "the firm's series", |_| true);
    assert_eq!(sell_as_proposed(&second), "RE-B-001");
    assert_eq!(sell_as_proposed(&second), "RE-B-002");
}

#[test]
fn payments_never_reach_a_namesake() {
    let (mut first, second) = sell_apart();
    let signed = super::outbox(&second).len();
    first.start();
    second.wait_until_sent();
    let ids = column(&rejected(&second), "/id");
    assert_eq!(ids.len(), signed);
    assert_eq!(second.call(json!({ "call": "session" }))["rejected"], signed);
    // The quotation, the order and the invoice; the deposit and the payment stay.
    for at in [0, 1, 3] {
        second.call(json!({ "call": "aside-done", "id": ids[at] }));
    }
    let lines = second.call(json!({ "call": "sign-again" }))["records"].take();
    assert_eq!(column(&lines, "/problem/code")[..2], ["rejected.namesake"; 2]);
    assert_eq!(open_amount(&first, "RE-001"), 50_000);
}

#[test]
fn copy_of_an_edit_keeps_what_a_colleague_saved() {
    let save = |clerk: &Machine, letterhead: Value| {
        clerk.call(json!({ "call": "letterhead-save", "letterhead": letterhead }));
    };
    let (mut first, mut second) = work_apart(
        |clerk| save(clerk, json!({ "signatory": "Li" })),
        |clerk| save(clerk, json!({ "contact": ["123456"] })),
    );
    connect_on_day(&mut first, &mut second, 31);
    let letterhead = json!({ "call": "letterhead" });
    second.wait_until(&letterhead, "their version", |page| page["signatory"] == "Li");
    assert_eq!(
        column(&second.call(json!({ "call": "sign-again" }))["records"], "/problem"),
        [Value::Null]
    );
    second.wait_until(&letterhead, "both", |page| {
        page["signatory"] == "Li" && page["contact"][0] == "123456"
    });
}

#[test]
fn a_receipt_that_both_have_entered_is_pointed_out() {
    // One takes the day of the value, the other that of the statement.
    let receive = |clerk: &Machine, day: &str| {
        let input = json!({ "about": clerk.subject("partner", "C-1"), "amount": 700, "currency": "USD", "day": day,
            "reference": "TT 4711" });
        review_and_sign(clerk, "receipt-review", input);
    };
    let (mut first, second) = work_apart(
        |clerk| receive(clerk, "2025-01-06"),
        |clerk| receive(clerk, "2025-01-07"),
    );
    first.start();
    second.wait_until(&json!({ "call": "home" }), "the warning", |home| {
        column(&home["watch"], "/code").contains(&json!("payment-repeated"))
    });
}

mod network {
    use super::*;

    /// Replaces the first payment on the invoice.
    fn correct_payment(clerk: &Machine, amount: i64) {
        let page = clerk.call(json!({ "call": "open", "subject": invoice(clerk) }));
        let mut entries = page["timeline"].as_array().unwrap().iter();
        let payment = entries.find(|entry| entry["payload"]["kind"] == "marketplace.payment-confirmed.1");
        let review = clerk.call(
            json!({ "call": "payment-review", "corrects": { "record": payment.unwrap()["id"] },
            "input": { "about": invoice(clerk), "amount": amount } }),
        );
        clerk.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    #[test]
    fn only_one_of_two_corrections_counts() {
        let sell_once = |clerk: &Machine| sell(clerk, &json!({ "partner": clerk.subject("partner", "C-1") }));
        let (mut first, mut second) = work_apart(|_| {}, sell_once);
        let billing = json!({ "call": "billing", "subject": invoice(&second) });
        first.start();
        second.wait_until_sent();
        let sheets = second.call(billing.clone())["invoices"].take();
        first.wait_until(&billing, "the amounts", |page| page["invoices"] == sheets);
        second.stop();
        correct_payment(&first, 1_000);
        first.wait_until_sent();
        let open = open_amount(&first, "RE-001");
        first.stop();
        second.start();
        correct_payment(&second, 2_000);
        first.start();
        second.wait_until_sent();
        let ids = column(&rejected(&second), "/id");
        assert_eq!(ids.len(), 2);
        let home = second.call(json!({ "call": "home" }));
        assert!(column(&home["now"], "/code").contains(&json!("aside")), "{home:#}");
        second.wait_until(&billing, "the first correction", |page| {
            page["invoices"][0]["balance"]["open"] == open
        });
        let problems = || {
            column(
                &second.call(json!({ "call": "sign-again" }))["records"],
                "/problem/code",
            )
        };
        assert!(problems().iter().all(Value::is_string));
        second.call(json!({ "call": "aside-done", "id": ids[0] }));
        assert_eq!(problems(), ["shared.no-such-record"]);
        assert_eq!(open_amount(&first, "RE-001"), open);
    }
}

#[test]
fn documents_issued_apart_keep_their_content_until_one_revises() {
    let (mut first, mut second) = work_apart(
        |clerk| sell(clerk, &json!({ "partner": clerk.subject("partner", "C-1") })),
        |_| {},
    );
    let subject = invoice(&first);
    let print = |revision: Option<&str>| json!({ "call": "paper", "paper": "invoice", "subject": subject, "language": "en", "format": "xlsx", "revision": revision });
    first.start();
    let is_priced = |page: &Value| page["order"].is_object() && page["invoices"][0]["balance"].is_object();
    second.wait_until(
        &json!({ "call": "billing", "subject": first.subject("order", "SO-1") }),
        "the prices",
        is_priced,
    );
    second.stop();
    first.call(json!({ "call": "letterhead-save", "letterhead": { "signatory": "Li Wei" } }));
    first.call(print(None));
    first.wait_until_sent();
    first.stop();
    second.start();
    assert_eq!(second.call(print(None))["revision"], "1");
    first.start();
    for clerk in [&first, &second] {
        let is_told = |reply: &Value| reply["warnings"][0]["code"] == "issued-twice";
        clerk.wait_until(&print(None), "the warning", is_told);
        assert_eq!(clerk.call(print(Some("1b")))["revision"], "1b");
    }
    second.call(print(Some("next")));
    first.wait_until(&print(None), "the revision", |reply| {
        reply["revision"] == "2" && reply["warnings"].is_null()
    });
}

fn sell_to_first_customer(clerk: &Machine) {
    sell(clerk, &json!({ "partner": clerk.subject("partner", "C-1") }));
}

/// Plans the void of the unpaid invoice, and returns the code that refuses it.
fn refusal_of_void(clerk: &Machine) -> Option<Value> {
    let open = json!({ "call": "open", "subject": clerk.subject("invoice", "RE-002") });
    let page = clerk.wait_until(&open, "the invoice", |page| {
        page["timeline"][0]["private"]["amount"].is_object()
    });
    let corrects = serde_json::from_value(json!({ "record": page["timeline"][0]["id"], "reason": "twice" })).unwrap();
    let workspace = clerk.app().workspace().unwrap();
    Plan::voiding(&workspace, &corrects)
        .err()
        .map(|error| json!(error)["code"].take())
}

#[test]
fn role_of_sales_covers_a_day_from_quotation_to_payment() {
    let mut network = TestNetwork::new(1);
    let main = network.validators.remove(0);
    let (mut clerk, _) = network.add_device(&main, "Sales", &ColleagueRole::Sales.kinds().join(" "));
    clerk.start();
    clerk.wait_until(&json!({ "call": "session" }), "the mandate", |session| {
        session["key_standing"] == "granted"
    });
    let clerk = super::do_routine_work(clerk, 2);
    clerk.wait_until_sent();
    assert_eq!(rejected(&clerk), json!([]));
    assert_eq!(open_amount(&clerk, "RE-001"), 50_000);
    assert_eq!(refusal_of_void(&clerk), None);
}

#[test]
fn role_of_logistics_books_and_voids_no_money() {
    let (mut first, second) = work_apart_as(ColleagueRole::Logistics, sell_to_first_customer, |_| ());
    first.start();
    assert_eq!(refusal_of_void(&second), Some(json!("shared.mandate")));
    let keep_zone = json!({ "call": "change-time-zone", "zone": node::time_zone::firm_zone().name() });
    assert_eq!(call_error_code(second.app(), keep_zone.clone()), "time-zone-role");
    assert_eq!(second.call(json!({ "call": "session" }))["time_zone_fixed"], true);
    first.call(keep_zone);

    let partner = first.subject("partner", "C-2");
    let bill = json!({ "number": "R-1", "day": "2020-01-01", "due": "2020-02-01",
        "total": { "amount": 900, "currency": "USD" } });
    let list = json!({ "name": "Retail", "currency": "EUR", "prices": [{ "number": "P-0", "from": 0, "price": 1 }] });
    for booking in [
        json!({ "call": "supplier-invoice-save", "order": partner, "invoice": bill }),
        json!({ "call": "price-list-save", "list": list }),
    ] {
        assert_eq!(call_error_code(second.app(), booking), "shared.mandate");
    }
}

#[test]
fn proposed_serials_differ_and_typed_duplicates_are_reported() {
    let issue = |clerk: &Machine, lot: &str, first: Value| {
        let source = json!({ "range": { "first": first, "count": 3 } });
        clerk.call(json!({ "call": "serials-issue", "subject": lot, "source": source }))["first"].take()
    };
    let make = |clerk: &Machine, lot: &str, proposed: &str, typed: &str| {
        let made = json!({ "number": lot, "product": clerk.subject("product", "P-0"), "quantity": pieces(20),
            "origin": "AT", "place": place("Wien", "ATVIE"),
            "at": { "time": super::in_days(clerk, -1), "zone": "+01:00" } });
        clerk.sign("supply-chain.lot-made.1", made, json!({}));
        assert_eq!(issue(clerk, lot, Value::Null), proposed);
        issue(clerk, lot, json!(typed));
    };
    let (mut first, second) = work_apart(
        |clerk| make(clerk, "L1", "SN000001", "X1"),
        |clerk| make(clerk, "L2", "SN-B-000001", "X3"),
    );
    first.start();
    second.wait_until(&json!({ "call": "home" }), "the duplicate", |home| {
        column(&home["now"], "/values").contains(&json!({ "serial": "X3", "other": "L1" }))
    });
    second.wait_until_sent();
    assert_eq!(issue(&second, "L2", Value::Null), "X-B-1");
    second.wait_until_sent();
    assert_eq!(issue(&first, "L2", Value::Null), "X6");
}

#[test]
fn a_colleague_counts_under_a_letter() {
    let (_first, second) = work_apart(|_| (), |_| ());
    let workspace = second.app().workspace().unwrap();
    assert_eq!(
        numbering::next_after(&workspace, SubjectType::Invoice, "RE-007").unwrap(),
        "RE-B-001"
    );
}

#[test]
fn a_partners_file_that_both_import_is_entered_once() {
    let folder = TestFolder::new();
    let app = folder.open();
    let profile = crate::testing::network::profile("Keqiao Mill", "CN", "exporter");
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE }),
    );
    let mill = Machine::new(app, folder);
    mill.sign(
        "parties.partner-named.1",
        json!({ "number": "B", "profile": test_profile() }),
        json!({}),
    );
    let to = mill.subject("partner", "B");
    let plan = json!({ "number": "S-1", "consignor": { "party": mill.party }, "consignee": { "partner": to },
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Wien", "ATVIE"), "mode": "rail" }] });
    mill.sign("logistics.shipment-planned.1", plan, json!({}));
    let file = mill
        .call(json!({ "call": "partner-file", "about": mill.subject("shipment", "S-1"), "partner": to, "bare": true }));
    let request = json!({ "call": "partner-file-import", "name": "mail", "file": file["content"],
        "choices": { "code": mill.call(json!({ "call": "sender-code" })) } });
    let take = |clerk: &Machine| drop(clerk.call(request.clone()));
    let (mut first, mut second) = work_apart(take, take);
    connect_on_day(&mut first, &mut second, 1);
    for (table, text) in [("shipments", ""), ("parties", "Keqiao")] {
        let list = first.call(
            json!({ "call": "list", "table": table, "text": text, "chip": "all", "sort": "at",
            "descending": true, "offset": 0, "limit": 9 }),
        );
        assert_eq!(list["total"], 1, "{table}");
    }
    second.wait_until(&json!({ "call": "session" }), "the copy to go", |_| {
        rejected(&second) == json!([])
    });
    assert_eq!(first.call(request)["entries"][0]["outcome"], "same");
}
