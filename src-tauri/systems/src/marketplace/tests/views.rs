//! Tests the views and list rows of orders, invoices and certificates.

use super::listing::{CERTIFICATE, certificate_body};
use super::settlement::{INVOICE, steps_to_loan};
use super::{override_step, receipt_body, step};
use crate::CommittedRecord;
use crate::marketplace::view::{self, InvoiceStatus, OrderView, ReturnStatus};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, party, place, run_scenario_in};
use crate::view::row;
use ledger::{DAY_MILLIS, Subject, Time};
use serde_json::json;

const LOAN: &str = "finance:@M:F1";

fn world_after(steps: Vec<Step>) -> World {
    run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        Scenario("a trade is looked at", steps),
    )
}

fn history_of<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let all = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(subject));
    let committed = all.map(|(record, payload, height)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: World::start_time(),
    });
    committed.collect()
}

fn order_view_at(world: &World, now: Time) -> OrderView {
    let subject = world.subject(ORDER);
    view::order_view(&subject, &world.entries[&subject], &history_of(world, &subject), now).unwrap()
}

#[test]
fn order_view_includes_shipments_returns_and_invoices() {
    let request = json!({"order": ORDER, "reason": "defect",
        "lines": [{"product": "product:@M:COVER", "quantity": amount(2, "H87")}]});
    let closed = json!({"order": ORDER, "request": "#asked", "refund": 10_000});
    let mut steps = steps_to_loan();
    steps.extend([
        step("asked", "B", "return-asked", request, ""),
        step("", "M", "return-closed", closed, ""),
        step("paid", "B", "paid", json!({"invoice": INVOICE, "at": day(30)}), ""),
    ]);
    let world = world_after(steps);
    let view = order_view_at(&world, World::start_time());
    assert!(view.complete && view.late && !view.single_sourced);
    let delivery = view.delivery.unwrap();
    assert_eq!(
        (delivery.by.to_string(), delivery.place.locode.as_deref()),
        (view.by, Some("DEDUI"))
    );
    assert_eq!(view.lines[0].returned.to_string(), "2 H87");
    assert_eq!(view.prices.as_deref(), world.labels.get("ordered").map(String::as_str));
    assert_eq!(view.shipments[0].arrived.as_deref(), Some("2026-01-25T04:00:00.000Z"));
    assert_eq!(view.returns[0].standing, ReturnStatus::Reported);
    let invoice = &view.invoices[0];
    assert_eq!((invoice.standing, invoice.overdue), (InvoiceStatus::Reported, false));
    assert_eq!(invoice.lender.as_deref(), Some(party("E").to_string().as_str()));
    assert_eq!(invoice.payments.len(), 1);
    let subject = world.subject(INVOICE);
    let later = World::start_time().plus_millis(60 * DAY_MILLIS);
    let alone = view::invoice_view(&subject, &history_of(&world, &subject), later).unwrap();
    assert!(alone.overdue);
    assert_eq!(
        (alone.payments, alone.lender),
        (invoice.payments.clone(), invoice.lender.clone())
    );
}

#[test]
fn refund_status_follows_buyer_answer() {
    let about =
        |path: &str, value: serde_json::Value| with_field(json!({"order": ORDER, "request": "#asked"}), path, value);
    let lines = json!([{"product": "product:@M:COVER", "quantity": amount(2, "H87")}]);
    for (came, status) in [(false, ReturnStatus::Unpaid), (true, ReturnStatus::Refunded)] {
        let request = json!({"order": ORDER, "reason": "defect", "lines": lines});
        let mut steps = super::steps_to_receipt();
        steps.extend([
            step("asked", "B", "return-asked", request, ""),
            step("", "M", "return-closed", about("refund", json!(10_000)), ""),
            step("", "B", "refund-answered", about("came", json!(came)), ""),
        ]);
        let view = order_view_at(&world_after(steps), World::start_time());
        assert_eq!(view.returns[0].standing, status);
    }
}

#[test]
fn view_flags_long_undelivered_order() {
    let world = world_after(trade::agreed_steps());
    let later = |days: i64| World::start_time().plus_millis(days * DAY_MILLIS);
    assert!(!order_view_at(&world, later(-40)).in_vain && order_view_at(&world, later(0)).in_vain);
    assert!(
        !order_view_at(&world_after(steps_to_loan()), later(0)).in_vain,
        "goods have come"
    );
}

#[test]
fn delivered_goods_need_count_despite_place_name() {
    let view = order_view_at(&world_after(super::order::delivered_at_gate()), World::start_time());
    let shipment = &view.shipments[0];
    assert_eq!((shipment.to_count, &shipment.arrived), (true, &None));
}

#[test]
fn rows_show_status_and_counterparty() {
    let mut steps = steps_to_loan();
    let certificate = certificate_body("7", &["product:@M:COVER"], &["safety"]);
    steps.push(step("", "T", "certified", certificate, ""));
    let world = world_after(steps);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let line = |subject: &str| {
        let subject = world.subject(subject);
        let last = history_of(&world, &subject).last().unwrap().record;
        row(&subject, &world.entries[&subject], last, &lookup)
    };
    let read = |subject: &str, by: &str| line(subject).for_reader(&party(by));
    let order = line(ORDER);
    let invoice = read(INVOICE, "M");
    assert_eq!(
        (order.status.name(), order.name.en.as_deref()),
        ("received", Some("Cover"))
    );
    assert_eq!(order.quantity.unwrap().to_string(), "20 H87");
    assert_eq!((invoice.status.name(), invoice.name.en.as_deref()), ("owed", Some("B")));
    let standard = "OEKO-TEX Standard 100";
    // B created the order, M the invoice and the loan from E. A row never shows the reader's own name, except that a
    // certificate always shows its holder.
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
        // Applying the reader's perspective twice changes nothing.
        let row = read(subject, by).for_reader(&party(by));
        let found = (row.other.and_then(|other| other.en), row.name.en);
        assert_eq!(
            found,
            (Some(other.to_owned()), Some(name.to_owned())),
            "{subject}, read by {by}"
        );
    }
}

#[test]
fn row_counts_additional_products() {
    let yarn = json!({"product": "product:@M:YARN", "quantity": amount(1, "KGM")});
    let lines = json!([trade::cover_lines(20)[0], yarn]);
    let world = world_after(override_step(trade::agreed_steps(), "ordered", "lines", lines));
    let subject = world.subject(ORDER);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let last = history_of(&world, &subject)[0].record;
    let row = row(&subject, &world.entries[&subject], last, &lookup);
    assert_eq!((row.name.en.as_deref(), row.quantity), (Some("Cover (+1)"), None));
}

#[test]
fn buyer_planned_shipment_does_not_qualify_for_review() {
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let plan = json!({"number": "IN", "consignor": {"party": "@M"}, "consignee": {"party": "@B"}, "orders": [ORDER],
        "legs": [leg]});
    let mut steps = trade::packed_steps();
    steps.push(Step("", "B", "logistics.shipment-planned", plan, ""));
    steps.push(step("", "B", "received", receipt_body("shipment:@B:IN", 1, 0), ""));
    let mut world = world_after(steps);
    let received = |world: &World| world.state(ORDER).order().unwrap().received;
    assert!(!received(&world));
    for Step(label, who, kind, body, _) in trade::transport_steps(25) {
        world.submit(label, who, kind, body).unwrap();
    }
    world
        .submit("", "B", "marketplace.received", receipt_body(SHIPMENT, 19, 0))
        .unwrap();
    assert!(received(&world));
}

#[test]
fn order_is_late_only_while_incomplete() {
    let late = |count: i64, more: Option<Step>| {
        let mut steps = trade::packed_steps();
        steps.extend(trade::transport_steps(19));
        steps.push(step("", "B", "received", receipt_body(SHIPMENT, count, 0), ""));
        steps.extend(more);
        order_view_at(&world_after(steps), World::start_time()).late
    };
    let another = || {
        let mut plan = trade::plan_and_pack().remove(0);
        plan.3["number"] = json!("S2");
        Some(plan)
    };
    assert_eq!((late(1, None), late(1, another())), (true, true));
    assert_eq!((late(20, None), late(20, another())), (false, false));
}
