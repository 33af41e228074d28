//! What people see of a trade.

use super::listing::{CERTIFICATE, certified};
use super::settling::{INVOICE, lent};
use super::{but_in, came, step};
use crate::Told;
use crate::marketplace::view::{self, InvoiceStanding, OrderView, ReturnStanding};
use crate::supply_chain::tests::but;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Step, Story, World, amount, day, party, place, tell_in};
use crate::view::row;
use ledger::{Subject, Time};
use serde_json::json;

const LOAN: &str = "finance:@M:F1";

fn told(steps: Vec<Step>) -> World {
    tell_in(World::with(&["M", "C", "B"]), Story("a trade is looked at", steps))
}

fn about<'a>(world: &'a World, subject: &Subject) -> Vec<Told<'a>> {
    let all = world
        .told
        .iter()
        .filter(|(record, ..)| record.subjects().contains(subject));
    let told = all.map(|(record, payload, height)| Told {
        record,
        payload,
        height: *height,
        time: World::now(),
    });
    told.collect()
}

fn order(world: &World, now: Time) -> OrderView {
    let subject = world.subject(ORDER);
    view::order(&subject, &world.entries[&subject], &about(world, &subject), now).unwrap()
}

#[test]
fn an_order_tells_all_that_came_of_it() {
    let asked = json!({"order": ORDER, "reason": "defect",
        "lines": [{"product": "product:@M:COVER", "quantity": amount(2, "H87")}]});
    let closed = json!({"order": ORDER, "request": "#asked", "refund": 10_000});
    let mut steps = lent();
    steps.extend([
        step("asked", "B", "return-asked", asked, ""),
        step("", "M", "return-closed", closed, ""),
        step("paid", "B", "paid", json!({"invoice": INVOICE, "at": day(30)}), ""),
    ]);
    let world = told(steps);
    let view = order(&world, World::now());
    assert!(view.complete && view.late && !view.single_sourced);
    let said = view.delivery.unwrap();
    assert_eq!(
        (said.by.to_string(), said.place.locode.as_deref()),
        (view.by, Some("DEDUI"))
    );
    assert_eq!(view.lines[0].returned.to_string(), "2 H87");
    assert_eq!(view.prices.as_deref(), world.labels.get("ordered").map(String::as_str));
    assert_eq!(view.shipments[0].arrived.as_deref(), Some("2026-01-25T04:00:00.000Z"));
    assert_eq!(view.returns[0].standing, ReturnStanding::Reported);
    let invoice = &view.invoices[0];
    assert_eq!((invoice.standing, invoice.overdue), (InvoiceStanding::Reported, false));
    assert_eq!(invoice.lender.as_deref(), Some(party("E").to_string().as_str()));
    assert_eq!(invoice.payments.len(), 1);
    let subject = world.subject(INVOICE);
    let later = World::now().plus_millis(60 * 24 * 60 * 60 * 1000);
    let alone = view::invoice(&subject, &about(&world, &subject), later).unwrap();
    assert!(alone.overdue);
    assert_eq!(
        (alone.payments, alone.lender),
        (invoice.payments.clone(), invoice.lender.clone())
    );
}

#[test]
fn a_refund_stands_as_the_buyer_says() {
    let about = |path: &str, value: serde_json::Value| but(json!({"order": ORDER, "request": "#asked"}), path, value);
    let lines = json!([{"product": "product:@M:COVER", "quantity": amount(2, "H87")}]);
    for (came, standing) in [(false, ReturnStanding::Unpaid), (true, ReturnStanding::Refunded)] {
        let asked = json!({"order": ORDER, "reason": "defect", "lines": lines});
        let mut steps = super::received();
        steps.extend([
            step("asked", "B", "return-asked", asked, ""),
            step("", "M", "return-closed", about("refund", json!(10_000)), ""),
            step("", "B", "refund-answered", about("came", json!(came)), ""),
        ]);
        let view = order(&told(steps), World::now());
        assert_eq!(view.returns[0].standing, standing);
    }
}

#[test]
fn who_waits_in_vain_is_told_that_it_may_let_go() {
    let world = told(trade::agreed());
    let later = |days: i64| World::now().plus_millis(days * 24 * 60 * 60 * 1000);
    assert!(!order(&world, later(-40)).in_vain && order(&world, later(0)).in_vain);
    assert!(!order(&told(lent()), later(0)).in_vain, "goods have come");
}

#[test]
fn goods_are_to_be_counted_whatever_their_place_is_called() {
    let view = order(&told(super::order::at_the_gate()), World::now());
    let shipment = &view.shipments[0];
    assert_eq!((shipment.to_count, &shipment.arrived), (true, &None));
}

#[test]
fn orders_invoices_and_certificates_have_lines_in_tables() {
    let mut steps = lent();
    let certificate = certified("7", &["product:@M:COVER"], &["safety"]);
    steps.push(step("", "T", "certified", certificate, ""));
    let world = told(steps);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let line = |subject: &str| {
        let subject = world.subject(subject);
        let last = about(&world, &subject).last().unwrap().record;
        row(&subject, &world.entries[&subject], last, &lookup)
    };
    let read = |subject: &str, by: &str| line(subject).read_by(&party(by));
    let (order, invoice) = (line(ORDER), read(INVOICE, "M"));
    assert_eq!(
        (order.status.as_str(), order.name.en.as_deref()),
        ("received", Some("Cover"))
    );
    assert_eq!(order.quantity.unwrap().to_string(), "20 H87");
    assert_eq!(
        (invoice.status.as_str(), invoice.name.en.as_deref()),
        ("owed", Some("B"))
    );
    let standard = "OEKO-TEX Standard 100";
    // B founded the order, M the invoice and the loan that E gives on it: nobody reads its own name. Whose goods T certified all read.
    let seen = [
        (ORDER, "B", "M", "Cover"),
        (ORDER, "M", "B", "Cover"),
        (INVOICE, "B", "M", "M"),
        (LOAN, "M", "B", "B"),
        (LOAN, "B", "M", "M"),
        (LOAN, "E", "M", "M"),
        (CERTIFICATE, "T", "M", standard),
        (CERTIFICATE, "M", "M", standard),
        (CERTIFICATE, "B", "M", standard),
    ];
    for (subject, by, other, name) in seen {
        // Whoever has been read once is read alike again.
        let row = read(subject, by).read_by(&party(by));
        let found = (row.other.and_then(|other| other.en), row.name.en);
        assert_eq!(
            found,
            (Some(other.to_owned()), Some(name.to_owned())),
            "{subject}, read by {by}"
        );
    }
}

#[test]
fn an_order_of_several_products_says_so() {
    let yarn = json!({"product": "product:@M:YARN", "quantity": amount(1, "KGM")});
    let lines = json!([trade::covers(20)[0], yarn]);
    let world = told(but_in(trade::agreed(), "ordered", "lines", lines));
    let subject = world.subject(ORDER);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let last = about(&world, &subject)[0].record;
    let row = row(&subject, &world.entries[&subject], last, &lookup);
    assert_eq!((row.name.en.as_deref(), row.quantity), (Some("Cover (+1)"), None));
}

#[test]
fn goods_that_the_buyer_sent_itself_count_for_no_review() {
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let plan = json!({"number": "IN", "consignor": {"party": "@M"}, "consignee": {"party": "@B"}, "orders": [ORDER],
        "legs": [leg]});
    let mut steps = trade::packed();
    steps.push(Step("", "B", "logistics.shipment-planned", plan, ""));
    steps.push(step("", "B", "received", came("shipment:@B:IN", 1, 0), ""));
    let mut world = told(steps);
    let received = |world: &World| world.state(ORDER).order().unwrap().received;
    assert!(!received(&world));
    for Step(label, who, kind, body, _) in trade::carried(25) {
        world.say(label, who, kind, body).unwrap();
    }
    world
        .say("", "B", "marketplace.received", came(SHIPMENT, 19, 0))
        .unwrap();
    assert!(received(&world));
}

#[test]
fn an_order_is_late_while_some_of_it_is_missing_and_awaits_no_more_than_all() {
    let late = |many: i64, more: Option<Step>| {
        let mut steps = trade::packed();
        steps.extend(trade::carried(19));
        steps.push(step("", "B", "received", came(SHIPMENT, many, 0), ""));
        steps.extend(more);
        order(&told(steps), World::now()).late
    };
    let another = || {
        let mut plan = trade::plan_and_pack().remove(0);
        plan.3["number"] = json!("S2");
        Some(plan)
    };
    assert_eq!((late(1, None), late(1, another())), (true, true));
    assert_eq!((late(20, None), late(20, another())), (false, false));
}
