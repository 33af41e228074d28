//! Scenarios for creating, changing and cancelling orders.

use super::{advance_days, expect_state, override_step, receipt_body, scenario, step, steps_to_receipt};
use crate::supply_chain::tests::{product_body, with_field};
use crate::testing::trade::{self, ORDER, SHIPMENT, cover_lines, delivery_terms};
use crate::testing::{Scenario, Step, amount, day, party, place, profile};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        quotation_accepted(),
        quotation_expires(),
        order_expires(),
        counter_offer(),
        enquiry_withdrawn(),
        malformed_orders(),
        order_size_limit(),
        agreed_changes(),
        change_after_receipt(),
        cancelled_too_late(),
        retroactive_change(),
        cancelled_for_non_delivery(),
        cancellation_needs_count(),
        delivered_under_other_name(),
        goods_never_collected(),
        keyless_partner(),
        partner_resolves_to_author(),
    ]
}

fn private_prices(line: i64) -> Value {
    json!({"prices": {"currency": "EUR", "freight": 0, "lines": [line]}})
}

fn enquiry_steps() -> Vec<Step> {
    let body = json!({"number": "A1", "seller": "@M", "lines": cover_lines(20), "delivery": delivery_terms()});
    let mut steps = trade::setup();
    steps.push(step("enquired", "B", "enquired", body, ""));
    steps
}

fn quotation_body(count: i64) -> Value {
    json!({"order": ORDER, "lines": cover_lines(count), "delivery": delivery_terms(), "until": "2026-03-08T12:00:00.000Z",
        "periods": {"payment": 30, "withdrawal": 0}, "~": private_prices(count * 2_000)})
}

/// An order body that accepts a quotation.
fn order_on_quotation(quotation: &str, count: i64) -> Value {
    json!({"number": "A1", "seller": "@M", "lines": cover_lines(count), "delivery": delivery_terms(),
        "periods": {"payment": 30, "withdrawal": 0}, "quotation": format!("#{quotation}")})
}

fn acceptance_body(offer: &str, prices: &str) -> Value {
    json!({"order": ORDER, "offer": format!("#{offer}"), "prices": format!("%{prices}.prices")})
}

fn quotation_accepted() -> Scenario {
    let take = |path: &str, value: Value, rule| {
        step(
            "",
            "B",
            "ordered",
            with_field(order_on_quotation("new", 18), path, value),
            rule,
        )
    };
    let more = vec![
        step("", "C", "quoted", quotation_body(20), "marketplace.not-seller"),
        step(
            "",
            "M",
            "quoted",
            with_field(quotation_body(20), "~", json!({})),
            "marketplace.prices",
        ),
        step("old", "M", "quoted", quotation_body(20), ""),
        step("new", "M", "quoted", quotation_body(18), ""),
        step(
            "",
            "B",
            "ordered",
            order_on_quotation("old", 20),
            "marketplace.offer-gone",
        ),
        take("lines", cover_lines(20), "marketplace.as-quoted"),
        take("seller", json!("@C"), "marketplace.as-quoted"),
        take("periods.payment", json!(60), "marketplace.as-quoted"),
        take("~", private_prices(1), "marketplace.as-quoted"),
        step("order", "B", "ordered", order_on_quotation("new", 18), ""),
        step(
            "",
            "M",
            "accepted",
            acceptance_body("order", "old"),
            "marketplace.prices",
        ),
        step(
            "",
            "M",
            "accepted",
            acceptance_body("new", "new"),
            "marketplace.offer-gone",
        ),
        step(
            "",
            "B",
            "accepted",
            acceptance_body("order", "new"),
            "marketplace.not-seller",
        ),
        step("", "M", "accepted", acceptance_body("order", "new"), ""),
        expect_state(ORDER, "/stage", json!("agreed")),
        expect_state(ORDER, "/periods/payment", json!(30)),
        step("", "M", "quoted", quotation_body(20), "marketplace.stage"),
    ];
    scenario("a quotation must be accepted unchanged", enquiry_steps(), more)
}

fn quotation_expires() -> Scenario {
    let more = vec![
        step("old", "M", "quoted", quotation_body(20), ""),
        advance_days(8),
        step(
            "",
            "B",
            "ordered",
            order_on_quotation("old", 20),
            "marketplace.offer-over",
        ),
        step("", "M", "quoted", quotation_body(20), "marketplace.offer-over"),
        step(
            "new",
            "M",
            "quoted",
            with_field(quotation_body(20), "until", json!("2026-03-20T12:00:00.000Z")),
            "",
        ),
        step("", "B", "ordered", order_on_quotation("new", 20), ""),
    ];
    scenario("a quotation expires at its stated time", enquiry_steps(), more)
}

fn order_expires() -> Scenario {
    let until = json!("2026-03-03T12:00:00.000Z");
    let mut steps = override_step(trade::agreed_steps(), "ordered", "until", until.clone());
    let accepted = steps.pop().unwrap();
    let ordered = steps.last().unwrap().3.clone();
    let again = with_field(ordered, "number", json!("A2"));
    let more = vec![
        advance_days(3),
        Step("", "M", accepted.2, accepted.3, "marketplace.offer-over"),
        step("", "B", "ordered", again, "marketplace.offer-over"),
        step("", "B", "declined", json!({"order": ORDER}), ""),
    ];
    scenario("a late acceptance does not bind", steps, more)
}

fn counter_offer() -> Scenario {
    let mut steps = trade::agreed_steps();
    steps.pop();
    let more = vec![
        step("quoted", "M", "quoted", quotation_body(15), ""),
        step(
            "",
            "M",
            "accepted",
            acceptance_body("ordered", "ordered"),
            "marketplace.stage",
        ),
        step("order", "B", "ordered", order_on_quotation("quoted", 15), ""),
        step("", "M", "accepted", acceptance_body("order", "quoted"), ""),
        expect_state(ORDER, "/lines/0/quantity/value", json!(15)),
    ];
    scenario("a seller can answer an order with a counter-offer", steps, more)
}

fn enquiry_withdrawn() -> Scenario {
    let decline = |who, rule| step("", who, "declined", json!({"order": ORDER}), rule);
    let more = vec![
        decline("C", "marketplace.stranger"),
        decline("B", ""),
        step("", "M", "quoted", quotation_body(20), "marketplace.stage"),
        decline("M", "marketplace.stage"),
    ];
    scenario("an unanswered enquiry can be withdrawn", enquiry_steps(), more)
}

fn malformed_orders() -> Scenario {
    let body = json!({"number": "A2", "seller": "@M", "lines": cover_lines(20), "delivery": delivery_terms()});
    let wrong = |path: &str, value: Value, rule| step("", "B", "ordered", with_field(body.clone(), path, value), rule);
    let line = |share: Option<u32>| with_field(cover_lines(1)[0].clone(), "share", json!(share));
    let yarn = with_field(line(Some(5_000)), "product", json!("product:@M:YARN"));
    let more = vec![
        wrong("seller", json!("@B"), "marketplace.same-sides"),
        wrong(
            "lines",
            json!([cover_lines(1)[0], cover_lines(2)[0]]),
            "marketplace.line-twice",
        ),
        wrong("lines", json!([line(Some(4_000)), yarn]), "marketplace.shares"),
        wrong("lines.0.quantity.unit", json!("KGM"), "marketplace.unit-differs"),
        wrong("periods", json!({"payment": 181, "withdrawal": 0}), "shared.range"),
        wrong("periods", json!({"payment": 0, "withdrawal": 6}), "shared.range"),
        step(
            "",
            "B",
            "received",
            receipt_body(SHIPMENT, 2, 3),
            "marketplace.rejected",
        ),
    ];
    scenario("orders must be well-formed", trade::setup(), more)
}

/// Product numbers so long that 15 lines exceed the order's byte budget.
fn order_size_limit() -> Scenario {
    let name = |i: usize| "货".repeat(14) + &format!("{i:06}");
    let subject = |i| ledger::Subject::owned("product", &party("M"), &name(i)).unwrap();
    let line = |i| json!({"product": subject(i), "quantity": amount(1, "H87")});
    let lines = |count: usize| -> Value { (0..count).map(line).collect() };
    let order = |count| json!({"number": "A2", "seller": "@M", "lines": lines(count), "delivery": delivery_terms()});
    let mut steps = trade::setup();
    let defined = |i| {
        Step(
            "",
            "M",
            "supply-chain.product-defined",
            product_body(&name(i), "H87"),
            "",
        )
    };
    steps.extend((0..15).map(defined));
    let more = vec![
        step("", "B", "ordered", order(21), "shared.list-length"),
        step("", "B", "ordered", order(15), "marketplace.order-full"),
        step("", "B", "ordered", order(14), ""),
    ];
    scenario("a full order is rejected", steps, more)
}

fn change_body(change: Value) -> Value {
    json!({"order": ORDER, "change": change})
}

fn answer_body(offer: &str, agreed: Option<Value>) -> Value {
    let answer = json!({"order": ORDER, "offer": format!("#{offer}")});
    agreed.map_or(answer.clone(), |agreed| with_field(answer, "agreed", agreed))
}

fn agreed_changes() -> Scenario {
    let fewer = json!({"lines": cover_lines(10)});
    let more = json!({"lines": cover_lines(30)});
    let offered = with_field(change_body(fewer.clone()), "~", private_prices(20_000));
    let more = vec![
        step(
            "",
            "C",
            "change-offered",
            change_body(json!({"cancel": {}})),
            "marketplace.stranger",
        ),
        step(
            "",
            "B",
            "change-offered",
            change_body(fewer.clone()),
            "marketplace.prices",
        ),
        step("fewer", "B", "change-offered", offered, ""),
        step(
            "",
            "B",
            "change-answered",
            answer_body("fewer", Some(fewer.clone())),
            "marketplace.change-own",
        ),
        step(
            "",
            "M",
            "change-answered",
            answer_body("fewer", Some(more)),
            "marketplace.offer-gone",
        ),
        step(
            "",
            "M",
            "change-answered",
            answer_body("ordered", Some(fewer.clone())),
            "marketplace.offer-gone",
        ),
        step("", "M", "change-answered", answer_body("fewer", Some(fewer)), ""),
        expect_state(ORDER, "/lines/0/quantity/value", json!(10)),
        expect_state(ORDER, "/prices", json!("%fewer.prices")),
        step("cancel", "M", "change-offered", change_body(json!({"cancel": {}})), ""),
        step("", "M", "change-answered", answer_body("cancel", None), ""),
        step("cancel", "M", "change-offered", change_body(json!({"cancel": {}})), ""),
        step(
            "",
            "B",
            "change-answered",
            answer_body("cancel", Some(json!({"cancel": {}}))),
            "",
        ),
        expect_state(ORDER, "/stage", json!("cancelled")),
    ];
    scenario("changing a binding order needs both sides", trade::agreed_steps(), more)
}

fn change_after_receipt() -> Scenario {
    let yarn = json!({"lines": [{"product": "product:@M:YARN", "quantity": amount(1, "KGM")}]});
    let offer = |body, rule| {
        step(
            "",
            "M",
            "change-offered",
            with_field(change_body(body), "~", private_prices(1)),
            rule,
        )
    };
    let more = vec![
        offer(yarn, "marketplace.came-already"),
        offer(json!({"cancel": {}}), "marketplace.came-already"),
        offer(json!({"lines": cover_lines(18)}), ""),
    ];
    scenario("a change cannot remove received goods", steps_to_receipt(), more)
}

fn cancelled_too_late() -> Scenario {
    let cancel = json!({"cancel": {}});
    let mut steps = trade::packed_steps();
    steps.push(step("cancel", "M", "change-offered", change_body(cancel.clone()), ""));
    steps.extend(trade::transport_steps(19));
    steps.push(step("", "B", "received", receipt_body(SHIPMENT, 20, 0), ""));
    let more = vec![
        step(
            "",
            "B",
            "change-answered",
            answer_body("cancel", Some(cancel)),
            "marketplace.came-already",
        ),
        step("", "B", "change-answered", answer_body("cancel", None), ""),
        expect_state(ORDER, "/change", json!(null)),
    ];
    scenario("goods received in the meantime block a change", steps, more)
}

/// Everything arrived on time. A change agreed in March must not make credit file and contract count days late since
/// January.
fn retroactive_change() -> Scenario {
    let to = |incoterm: &str, to: &str, by: &str| json!({"delivery": {"incoterm": incoterm, "place": place(to), "by": format!("2026-{by}T12:00:00.000Z")}});
    let offer = |label, what: &Value, rule| step(label, "B", "change-offered", change_body(what.clone()), rule);
    let agree = |label: &str, what: Value| step("", "M", "change-answered", answer_body(label, Some(what)), "");
    let lines = |count, rule| {
        let lines = with_field(
            change_body(json!({"lines": cover_lines(count)})),
            "~",
            private_prices(50_000),
        );
        step("", "B", "change-offered", lines, rule)
    };
    let fetched = to("FOB", "DEDUI", "01-25");
    let later = to("DAP", "DEHAM", "04-10");
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    steps.push(step("", "B", "received", receipt_body(SHIPMENT, 22, 0), ""));
    let more = vec![
        lines(23, "marketplace.day-passed"),
        lines(22, ""),
        offer("", &to("DAP", "DEDUI", "01-10"), "marketplace.day-passed"),
        offer("", &to("DAP", "DEHAM", "01-25"), "marketplace.day-passed"),
        offer("fetched", &fetched, ""),
        agree("fetched", fetched),
        offer("", &to("DAP", "DEDUI", "01-25"), "marketplace.day-passed"),
        offer("later", &later, ""),
        agree("later", later),
        lines(23, ""),
    ];
    scenario("a change cannot make a party late retroactively", steps, more)
}

fn cancelled_for_non_delivery() -> Scenario {
    let by = json!("2026-03-10T12:00:00.000Z");
    let steps = override_step(trade::packed_steps(), "ordered", "delivery.by", by);
    let decline = |who, rule| step("", who, "declined", json!({"order": ORDER}), rule);
    let mut more = vec![decline("B", "marketplace.bound"), advance_days(39)];
    more.push(decline("M", "marketplace.bound"));
    more.push(advance_days(1));
    more.push(decline("B", ""));
    more.push(expect_state(ORDER, "/stage", json!("cancelled")));
    // The goods still arrive after the cancellation and can be returned.
    more.extend(trade::transport_steps(25));
    more.push(step("", "B", "received", receipt_body(SHIPMENT, 20, 0), ""));
    scenario("the buyer can cancel an overdue order", steps, more)
}

/// The goods have arrived but are still uncounted 30 days after the deadline.
fn uncounted_goods_steps() -> Vec<Step> {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    steps
}

/// B can cancel only after recording a receipt of zero.
fn buyer_cancels() -> Vec<Step> {
    let decline = |rule| step("", "B", "declined", json!({"order": ORDER}), rule);
    vec![
        decline("marketplace.uncounted"),
        step("", "B", "received", receipt_body(SHIPMENT, 0, 0), ""),
        decline(""),
    ]
}

fn cancellation_needs_count() -> Scenario {
    scenario(
        "cancelling for non-delivery needs an empty goods receipt first",
        uncounted_goods_steps(),
        buyer_cancels(),
    )
}

/// C delivers the goods to the ordered warehouse under a different place name.
pub(super) fn delivered_at_gate() -> Vec<Step> {
    let gate = || json!({"name": "Duisburg, gate 3"});
    let steps = override_step(
        trade::packed_steps(),
        "ordered",
        "delivery.place",
        json!({"name": "Warehouse 3"}),
    );
    let mut steps = override_step(steps, "planned", "legs.1.to", gate());
    let event_step = |label, who, kind, on, place: Value, more: Value| {
        let mut body = json!({"shipment": SHIPMENT, "place": place, "at": day(on)});
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        Step(label, who, kind, body, "")
    };
    let rail = json!({"mode": "rail"});
    let one = json!({"packages": 1});
    let to_c = json!({"to": {"party": "@C"}, "packages": 1});
    let taken = json!({"shipment": SHIPMENT, "offer": "#to-c", "at": day(10), "packages": 1});
    steps.extend([
        event_step("to-c", "M", "logistics.handover-offered", 10, place("CNXIA"), to_c),
        Step("", "C", "logistics.handover-accepted", taken, ""),
        event_step("", "C", "logistics.departed", 10, place("CNXIA"), rail.clone()),
        event_step("", "C", "logistics.arrived", 19, gate(), rail),
        event_step("", "C", "logistics.delivered", 19, gate(), one),
    ]);
    steps
}

fn delivered_under_other_name() -> Scenario {
    scenario(
        "delivery counts regardless of the place name",
        delivered_at_gate(),
        buyer_cancels(),
    )
}

fn goods_never_collected() -> Scenario {
    let more = vec![step("", "M", "declined", json!({"order": ORDER}), "")];
    scenario(
        "the seller can cancel if the goods are not collected",
        uncounted_goods_steps(),
        more,
    )
}

/// M enters an order of the partner Y, whose firm has no key.
pub(super) fn entered_order_steps() -> Vec<Step> {
    let partner = json!({"partner": "partner:@M:Y"});
    let body = json!({"number": "E1", "buyer": partner, "seller": {"party": "@M"}, "lines": cover_lines(20),
        "delivery": delivery_terms()});
    let enter =
        |path: &str, value: Value, rule| step("", "M", "order-entered", with_field(body.clone(), path, value), rule);
    let mut steps = trade::setup();
    steps.extend([
        enter("seller", partner.clone(), "marketplace.same-sides"),
        enter("seller", json!({"party": "@C"}), "marketplace.entered-for"),
        enter("buyer", json!({"party": "@B"}), "marketplace.entered-for"),
        step("entered", "M", "order-entered", body.clone(), ""),
    ]);
    steps
}

pub(super) const ENTERED_ORDER: &str = "order:@M:E1";

fn keyless_partner() -> Scenario {
    let about = |body: Value| with_field(body, "order", json!(ENTERED_ORDER));
    let fewer = json!({"lines": cover_lines(10)});
    let confirm = |rule| {
        let body = json!({"order": ENTERED_ORDER, "record": "#entered", "partner": "partner:@M:Y"});
        step("", "B", "confirmed", body, rule)
    };
    let link = json!({"partner": "partner:@M:Y", "party": "@B"});
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let plan = json!({"number": "E1", "consignor": {"party": "@M"}, "consignee": {"partner": "partner:@M:Y"},
        "orders": [ENTERED_ORDER], "legs": [leg]});
    let more = vec![
        expect_state(ENTERED_ORDER, "/tells", json!([])),
        step("fewer", "M", "change-offered", about(change_body(fewer.clone())), ""),
        step(
            "",
            "M",
            "change-answered",
            about(answer_body("fewer", Some(fewer.clone()))),
            "",
        ),
        Step("", "M", "logistics.shipment-planned", plan, ""),
        step("", "M", "received", about(receipt_body("shipment:@M:E1", 10, 0)), ""),
        confirm("marketplace.confirm-unknown"),
        Step("", "M", "parties.partner-linked", link, ""),
        confirm(""),
        confirm("marketplace.confirm-unknown"),
        expect_state(ENTERED_ORDER, "/buyer/party", json!("@B")),
        expect_state(ENTERED_ORDER, "/tells", json!(["credit:@M:self", "credit:@B:self"])),
        expect_state("credit:@M:self", "/since", json!("2026-03-01T12:00:00.000Z")),
        step("more", "M", "change-offered", about(change_body(fewer.clone())), ""),
        step(
            "",
            "M",
            "change-answered",
            about(answer_body("more", Some(fewer.clone()))),
            "marketplace.change-own",
        ),
        step("", "B", "change-answered", about(answer_body("more", Some(fewer))), ""),
    ];
    scenario(
        "the other side acts for a partner until it has a key",
        entered_order_steps(),
        more,
    )
}

fn partner_resolves_to_author() -> Scenario {
    let named = json!({"number": "X", "profile": profile("X")});
    let body = json!({"number": "E1", "buyer": {"partner": "partner:@B:X"}, "seller": {"party": "@M"},
        "lines": cover_lines(20), "delivery": delivery_terms()});
    let confirmed = json!({"order": ENTERED_ORDER, "record": "#entered", "partner": "partner:@B:X"});
    let more = vec![
        Step("", "B", "parties.partner-named", named, ""),
        step("entered", "M", "order-entered", body, ""),
        Step(
            "",
            "B",
            "parties.partner-linked",
            json!({"partner": "partner:@B:X", "party": "@M"}),
            "",
        ),
        step("", "M", "confirmed", confirmed, "marketplace.same-sides"),
    ];
    scenario("a party cannot trade with its own partner alias", trade::setup(), more)
}
