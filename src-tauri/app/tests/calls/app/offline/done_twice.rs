//! Two computers that are apart do the same work.

use super::two_computers::work_apart;
use super::{column, rejected, review_and_sign};
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};
use trade::billing::opening::OpeningInvoice;
use workspace::local::import_history;
use workspace::signing::review::sign_changes;

fn enter_order(clerk: &Machine, number: &str, reference: &str, count: i64) {
    let order = json!({ "number": number, "seller": { "party": clerk.party },
        "buyer": { "partner": clerk.subject("partner", "C-1") },
        "lines": [{ "product": clerk.subject("product", "P-0"), "quantity": pieces(count) }],
        "delivery": { "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": "2099-01-01T00:00:00.000Z" } });
    let private =
        json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [900] }, "terms": { "reference": reference } });
    clerk.sign("marketplace.order-entered.1", order, private);
}

fn import_invoice(clerk: &Machine) {
    let workspace = clerk.app().workspace().unwrap();
    let invoice = OpeningInvoice {
        number: "FV/080/2024".to_owned(),
        customer: serde_json::from_value(json!({ "partner": clerk.subject("partner", "C-1") })).unwrap(),
        day: "2024-03-01".parse().unwrap(),
        due: "2024-04-01".parse().unwrap(),
        currency: "EUR".to_owned(),
        total: 70_000,
        paid: 20_000,
        paid_on: None,
        note: None,
    };
    import_history::record(&workspace, "open.csv", "invoices", None, |workspace| {
        sign_changes(workspace, invoice.changes(&workspace.party())?)
    })
    .unwrap();
}

fn wait_for_notice(clerks: [&Machine; 2], code: &str) {
    for clerk in clerks {
        clerk.wait_until(&json!({ "call": "home" }), code, |home| {
            column(&home["watch"], "/code").contains(&json!(code))
        });
    }
}

#[test]
fn copies_are_dropped_or_held_back_and_repeated_work_is_named_on_both() {
    let work = |clerk: &Machine, desk: i64| {
        import_invoice(clerk);
        enter_order(clerk, "SAME", "4501", 5);
        enter_order(clerk, "DIFFERS", "4502", desk);
        enter_order(clerk, &format!("OWN-{desk}"), "4503", 5);
    };
    let (mut first, mut second) = work_apart(|clerk| work(clerk, 1), |clerk| work(clerk, 2));
    first.start();
    second.wait_until_sent();
    second.wait_until(&json!({ "call": "session" }), "the copies to go", |session| {
        session["rejected"] == 1
    });
    second.wait_until(
        &json!({ "call": "open", "subject": second.subject("order", "DIFFERS") }),
        "the order",
        |_| true,
    );
    let lines = second.call(json!({ "call": "sign-again", "renumber": true }))["records"].take();
    assert_eq!(column(&lines, "/problem/code"), ["rejected.copy"]);
    second.call(json!({ "call": "aside-done", "id": rejected(&second)[0]["id"] }));
    wait_for_notice([&first, &second], "order-repeated");
    let series = json!({ "call": "number-series", "series": "invoice", "day": "2024-12-31" });
    assert_eq!(first.call(series.clone())["next"], "FV/081/2024");
    assert_eq!(second.call(series)["next"], "FV/B-001/2024");

    let invoice = first.subject("invoice", "FV/080/2024");
    let credit_and_receive = |clerk: &Machine, paid: Value| {
        let credit = json!({ "about": invoice, "lines": [], "reduction": 100, "number": "GS-1" });
        review_and_sign(clerk, "billing-review", credit);
        review_and_sign(
            clerk,
            "payment-review",
            json!({ "about": paid, "amount": 700, "day": "2025-01-06" }),
        );
    };
    second.stop();
    credit_and_receive(&first, json!(invoice));
    first.wait_until_sent();
    first.stop();
    second.start();
    credit_and_receive(&second, json!(second.subject("order", "OWN-2")));
    first.start();
    for code in ["credit-repeated", "credit-number-repeated", "payment-repeated"] {
        wait_for_notice([&first, &second], code);
    }
}
