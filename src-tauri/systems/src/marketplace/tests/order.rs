//! Orders: how they come about, and change.

use super::{but_in, came, days_pass, is, received, step, story};
use crate::supply_chain::tests::{but, product};
use crate::testing::trade::{self, ORDER, SHIPMENT, covers, delivery};
use crate::testing::{Step, Story, amount, day, party, place, profile};
use serde_json::{Value, json};

pub(super) fn stories() -> Vec<Story> {
    vec![
        quoted(),
        quotation_runs_out(),
        order_runs_out(),
        counter_offer(),
        taken_back(),
        forms(),
        full(),
        changed(),
        changed_away(),
        cancelled_too_late(),
        late_by_change(),
        in_vain(),
        there(),
        renamed(),
        not_fetched(),
        partner(),
        partner_of_another(),
    ]
}

fn prices(line: i64) -> Value {
    json!({"prices": {"currency": "EUR", "freight": 0, "lines": [line]}})
}

fn enquired() -> Vec<Step> {
    let body = json!({"number": "A1", "seller": "@M", "lines": covers(20), "delivery": delivery()});
    let mut steps = trade::before();
    steps.push(step("enquired", "B", "enquired", body, ""));
    steps
}

fn quotation(many: i64) -> Value {
    json!({"order": ORDER, "lines": covers(many), "delivery": delivery(), "until": "2026-03-08T12:00:00.000Z",
        "periods": {"payment": 30, "withdrawal": 0}, "~": prices(many * 2_000)})
}

/// The order that takes a quotation.
fn taking(quotation: &str, many: i64) -> Value {
    json!({"number": "A1", "seller": "@M", "lines": covers(many), "delivery": delivery(),
        "periods": {"payment": 30, "withdrawal": 0}, "quotation": format!("#{quotation}")})
}

fn accepted(offer: &str, prices: &str) -> Value {
    json!({"order": ORDER, "offer": format!("#{offer}"), "prices": format!("%{prices}.prices")})
}

fn quoted() -> Story {
    let take = |path: &str, value: Value, rule| step("", "B", "ordered", but(taking("new", 18), path, value), rule);
    let more = vec![
        step("", "C", "quoted", quotation(20), "marketplace.not-seller"),
        step(
            "",
            "M",
            "quoted",
            but(quotation(20), "~", json!({})),
            "marketplace.prices",
        ),
        step("old", "M", "quoted", quotation(20), ""),
        step("new", "M", "quoted", quotation(18), ""),
        step("", "B", "ordered", taking("old", 20), "marketplace.offer-gone"),
        take("lines", covers(20), "marketplace.as-quoted"),
        take("seller", json!("@C"), "marketplace.as-quoted"),
        take("periods.payment", json!(60), "marketplace.as-quoted"),
        take("~", prices(1), "marketplace.as-quoted"),
        step("order", "B", "ordered", taking("new", 18), ""),
        step("", "M", "accepted", accepted("order", "old"), "marketplace.prices"),
        step("", "M", "accepted", accepted("new", "new"), "marketplace.offer-gone"),
        step("", "B", "accepted", accepted("order", "new"), "marketplace.not-seller"),
        step("", "M", "accepted", accepted("order", "new"), ""),
        is(ORDER, "/stage", json!("agreed")),
        is(ORDER, "/periods/payment", json!(30)),
        step("", "M", "quoted", quotation(20), "marketplace.stage"),
    ];
    story("a quotation is taken as it stands", enquired(), more)
}

fn quotation_runs_out() -> Story {
    let more = vec![
        step("old", "M", "quoted", quotation(20), ""),
        days_pass(8),
        step("", "B", "ordered", taking("old", 20), "marketplace.offer-over"),
        step("", "M", "quoted", quotation(20), "marketplace.offer-over"),
        step(
            "new",
            "M",
            "quoted",
            but(quotation(20), "until", json!("2026-03-20T12:00:00.000Z")),
            "",
        ),
        step("", "B", "ordered", taking("new", 20), ""),
    ];
    story("a quotation holds until the time it names", enquired(), more)
}

fn order_runs_out() -> Story {
    let until = json!("2026-03-03T12:00:00.000Z");
    let mut steps = but_in(trade::agreed(), "ordered", "until", until.clone());
    let (accepted, ordered) = (steps.pop().unwrap(), steps.last().unwrap().3.clone());
    let again = but(ordered, "number", json!("A2"));
    let more = vec![
        days_pass(3),
        Step("", "M", accepted.2, accepted.3, "marketplace.offer-over"),
        step("", "B", "ordered", again, "marketplace.offer-over"),
        step("", "B", "declined", json!({"order": ORDER}), ""),
    ];
    story("a seller that answers when it likes binds nobody", steps, more)
}

fn counter_offer() -> Story {
    let mut steps = trade::agreed();
    steps.pop();
    let more = vec![
        step("quoted", "M", "quoted", quotation(15), ""),
        step("", "M", "accepted", accepted("ordered", "ordered"), "marketplace.stage"),
        step("order", "B", "ordered", taking("quoted", 15), ""),
        step("", "M", "accepted", accepted("order", "quoted"), ""),
        is(ORDER, "/lines/0/quantity/value", json!(15)),
    ];
    story("who cannot deliver what was ordered offers what it can", steps, more)
}

fn taken_back() -> Story {
    let decline = |who, rule| step("", who, "declined", json!({"order": ORDER}), rule);
    let more = vec![
        decline("C", "marketplace.stranger"),
        decline("B", ""),
        step("", "M", "quoted", quotation(20), "marketplace.stage"),
        decline("M", "marketplace.stage"),
    ];
    story("an enquiry that nobody answers is taken back", enquired(), more)
}

fn forms() -> Story {
    let body = json!({"number": "A2", "seller": "@M", "lines": covers(20), "delivery": delivery()});
    let wrong = |path: &str, value: Value, rule| step("", "B", "ordered", but(body.clone(), path, value), rule);
    let line = |share: Option<u32>| but(covers(1)[0].clone(), "share", json!(share));
    let yarn = but(line(Some(5_000)), "product", json!("product:@M:YARN"));
    let more = vec![
        wrong("seller", json!("@B"), "marketplace.same-sides"),
        wrong("lines", json!([covers(1)[0], covers(2)[0]]), "marketplace.line-twice"),
        wrong("lines", json!([line(Some(4_000)), yarn]), "marketplace.shares"),
        wrong("lines.0.quantity.unit", json!("KGM"), "marketplace.unit-differs"),
        wrong("periods", json!({"payment": 181, "withdrawal": 0}), "shared.range"),
        wrong("periods", json!({"payment": 0, "withdrawal": 6}), "shared.range"),
        step("", "B", "received", came(SHIPMENT, 2, 3), "marketplace.rejected"),
    ];
    story("orders have a form that can be reckoned with", trade::before(), more)
}

/// Numbers so long that 15 products do not fit with all that may come of them.
fn full() -> Story {
    let name = |i: usize| "货".repeat(14) + &format!("{i:06}");
    let subject = |i| ledger::Subject::owned("product", &party("M"), &name(i)).unwrap();
    let line = |i| json!({"product": subject(i), "quantity": amount(1, "H87")});
    let lines = |many: usize| -> Value { (0..many).map(line).collect() };
    let order = |many| json!({"number": "A2", "seller": "@M", "lines": lines(many), "delivery": delivery()});
    let mut steps = trade::before();
    let defined = |i| Step("", "M", "supply-chain.product-defined", product(&name(i), "H87"), "");
    steps.extend((0..15).map(defined));
    let more = vec![
        step("", "B", "ordered", order(21), "shared.list-length"),
        step("", "B", "ordered", order(15), "marketplace.order-full"),
        step("", "B", "ordered", order(14), ""),
    ];
    story("an order says when it is full", steps, more)
}

fn change(change: Value) -> Value {
    json!({"order": ORDER, "change": change})
}

fn answer(offer: &str, agreed: Option<Value>) -> Value {
    let answer = json!({"order": ORDER, "offer": format!("#{offer}")});
    agreed.map_or(answer.clone(), |agreed| but(answer, "agreed", agreed))
}

fn changed() -> Story {
    let (fewer, more) = (json!({"lines": covers(10)}), json!({"lines": covers(30)}));
    let offered = but(change(fewer.clone()), "~", prices(20_000));
    let more = vec![
        step(
            "",
            "C",
            "change-offered",
            change(json!({"cancel": {}})),
            "marketplace.stranger",
        ),
        step("", "B", "change-offered", change(fewer.clone()), "marketplace.prices"),
        step("fewer", "B", "change-offered", offered, ""),
        step(
            "",
            "B",
            "change-answered",
            answer("fewer", Some(fewer.clone())),
            "marketplace.change-own",
        ),
        step(
            "",
            "M",
            "change-answered",
            answer("fewer", Some(more)),
            "marketplace.offer-gone",
        ),
        step(
            "",
            "M",
            "change-answered",
            answer("ordered", Some(fewer.clone())),
            "marketplace.offer-gone",
        ),
        step("", "M", "change-answered", answer("fewer", Some(fewer)), ""),
        is(ORDER, "/lines/0/quantity/value", json!(10)),
        is(ORDER, "/prices", json!("%fewer.prices")),
        step("cancel", "M", "change-offered", change(json!({"cancel": {}})), ""),
        step("", "M", "change-answered", answer("cancel", None), ""),
        step("cancel", "M", "change-offered", change(json!({"cancel": {}})), ""),
        step(
            "",
            "B",
            "change-answered",
            answer("cancel", Some(json!({"cancel": {}}))),
            "",
        ),
        is(ORDER, "/stage", json!("cancelled")),
    ];
    story("what binds both is changed by both", trade::agreed(), more)
}

fn changed_away() -> Story {
    let yarn = json!({"lines": [{"product": "product:@M:YARN", "quantity": amount(1, "KGM")}]});
    let offer = |body, rule| step("", "M", "change-offered", but(change(body), "~", prices(1)), rule);
    let more = vec![
        offer(yarn, "marketplace.came-already"),
        offer(json!({"cancel": {}}), "marketplace.came-already"),
        offer(json!({"lines": covers(18)}), ""),
    ];
    story("what has come cannot be changed away", received(), more)
}

fn cancelled_too_late() -> Story {
    let cancel = json!({"cancel": {}});
    let mut steps = trade::packed();
    steps.push(step("cancel", "M", "change-offered", change(cancel.clone()), ""));
    steps.extend(trade::carried(19));
    steps.push(step("", "B", "received", came(SHIPMENT, 20, 0), ""));
    let more = vec![
        step(
            "",
            "B",
            "change-answered",
            answer("cancel", Some(cancel)),
            "marketplace.came-already",
        ),
        step("", "B", "change-answered", answer("cancel", None), ""),
        is(ORDER, "/change", json!(null)),
    ];
    story("goods that came in the meantime stand against a change", steps, more)
}

/// All has come in time. A credit file and a contract would reckon the days since January for what is agreed on in March.
fn late_by_change() -> Story {
    let to = |incoterm: &str, to: &str, by: &str| json!({"delivery": {"incoterm": incoterm, "place": place(to), "by": format!("2026-{by}T12:00:00.000Z")}});
    let offer = |label, what: &Value, rule| step(label, "B", "change-offered", change(what.clone()), rule);
    let agree = |label: &str, what: Value| step("", "M", "change-answered", answer(label, Some(what)), "");
    let lines = |many, rule| {
        let lines = but(change(json!({"lines": covers(many)})), "~", prices(50_000));
        step("", "B", "change-offered", lines, rule)
    };
    let (fetched, later) = (to("FOB", "DEDUI", "01-25"), to("DAP", "DEHAM", "04-10"));
    let mut steps = trade::packed();
    steps.extend(trade::carried(19));
    steps.push(step("", "B", "received", came(SHIPMENT, 22, 0), ""));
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
    story("nobody is made late by a change", steps, more)
}

fn in_vain() -> Story {
    let by = json!("2026-03-10T12:00:00.000Z");
    let steps = but_in(trade::packed(), "ordered", "delivery.by", by);
    let decline = |who, rule| step("", who, "declined", json!({"order": ORDER}), rule);
    let mut more = vec![decline("B", "marketplace.bound"), days_pass(39)];
    more.push(decline("M", "marketplace.bound"));
    more.push(days_pass(1));
    more.push(decline("B", ""));
    more.push(is(ORDER, "/stage", json!("cancelled")));
    // The goods come after all, and can go back.
    more.extend(trade::carried(25));
    more.push(step("", "B", "received", came(SHIPMENT, 20, 0), ""));
    story("nobody waits for ever", steps, more)
}

/// Goods have come, and 30 days after the last moment nobody has counted them.
fn uncounted() -> Vec<Step> {
    let mut steps = trade::packed();
    steps.extend(trade::carried(19));
    steps
}

/// B lets the order go, once it has counted nothing.
fn let_go() -> Vec<Step> {
    let decline = |rule| step("", "B", "declined", json!({"order": ORDER}), rule);
    vec![
        decline("marketplace.uncounted"),
        step("", "B", "received", came(SHIPMENT, 0, 0), ""),
        decline(""),
    ]
}

fn there() -> Story {
    story(
        "who lets go in vain says first that nothing came",
        uncounted(),
        let_go(),
    )
}

/// C delivers the goods at the gate of the warehouse that the order names.
pub(super) fn at_the_gate() -> Vec<Step> {
    let gate = || json!({"name": "Duisburg, gate 3"});
    let steps = but_in(
        trade::packed(),
        "ordered",
        "delivery.place",
        json!({"name": "Warehouse 3"}),
    );
    let mut steps = but_in(steps, "planned", "legs.1.to", gate());
    let says = |label, who, kind, on, place: Value, more: Value| {
        let mut body = json!({"shipment": SHIPMENT, "place": place, "at": day(on)});
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        Step(label, who, kind, body, "")
    };
    let (rail, one) = (json!({"mode": "rail"}), json!({"packages": 1}));
    let to_c = json!({"to": {"party": "@C"}, "packages": 1});
    let taken = json!({"shipment": SHIPMENT, "offer": "#to-c", "at": day(10), "packages": 1});
    steps.extend([
        says("to-c", "M", "logistics.handover-offered", 10, place("CNXIA"), to_c),
        Step("", "C", "logistics.handover-accepted", taken, ""),
        says("", "C", "logistics.departed", 10, place("CNXIA"), rail.clone()),
        says("", "C", "logistics.arrived", 19, gate(), rail),
        says("", "C", "logistics.delivered", 19, gate(), one),
    ]);
    steps
}

fn renamed() -> Story {
    story(
        "goods that are delivered are there, whatever their place is called",
        at_the_gate(),
        let_go(),
    )
}

fn not_fetched() -> Story {
    let more = vec![step("", "M", "declined", json!({"order": ORDER}), "")];
    story(
        "a seller does not wait for ever that its goods are taken",
        uncounted(),
        more,
    )
}

/// M enters an order of the partner Y, whose firm has no key.
fn entered() -> Vec<Step> {
    let partner = json!({"partner": "partner:@M:Y"});
    let body = json!({"number": "E1", "buyer": partner, "seller": {"party": "@M"}, "lines": covers(20),
        "delivery": delivery()});
    let enter = |path: &str, value: Value, rule| step("", "M", "order-entered", but(body.clone(), path, value), rule);
    let mut steps = trade::before();
    steps.extend([
        enter("seller", partner.clone(), "marketplace.same-sides"),
        enter("seller", json!({"party": "@C"}), "marketplace.entered-for"),
        enter("buyer", json!({"party": "@B"}), "marketplace.entered-for"),
        step("entered", "M", "order-entered", body.clone(), ""),
    ]);
    steps
}

const ENTERED: &str = "order:@M:E1";

fn partner() -> Story {
    let about = |body: Value| but(body, "order", json!(ENTERED));
    let fewer = json!({"lines": covers(10)});
    let confirm = |rule| {
        let body = json!({"order": ENTERED, "record": "#entered", "partner": "partner:@M:Y"});
        step("", "B", "confirmed", body, rule)
    };
    let link = json!({"partner": "partner:@M:Y", "party": "@B"});
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let plan = json!({"number": "E1", "consignor": {"party": "@M"}, "consignee": {"partner": "partner:@M:Y"},
        "orders": [ENTERED], "legs": [leg]});
    let more = vec![
        is(ENTERED, "/tells", json!([])),
        step("fewer", "M", "change-offered", about(change(fewer.clone())), ""),
        step(
            "",
            "M",
            "change-answered",
            about(answer("fewer", Some(fewer.clone()))),
            "",
        ),
        Step("", "M", "logistics.shipment-planned", plan, ""),
        step("", "M", "received", about(came("shipment:@M:E1", 10, 0)), ""),
        confirm("marketplace.confirm-unknown"),
        Step("", "M", "parties.partner-linked", link, ""),
        confirm(""),
        confirm("marketplace.confirm-unknown"),
        is(ENTERED, "/buyer/party", json!("@B")),
        is(ENTERED, "/tells", json!(["credit:@M:self", "credit:@B:self"])),
        is("credit:@M:self", "/since", json!("2026-03-01T12:00:00.000Z")),
        step("more", "M", "change-offered", about(change(fewer.clone())), ""),
        step(
            "",
            "M",
            "change-answered",
            about(answer("more", Some(fewer.clone()))),
            "marketplace.change-own",
        ),
        step("", "B", "change-answered", about(answer("more", Some(fewer))), ""),
    ];
    story(
        "for a partner without a key the other side speaks, until it has one",
        entered(),
        more,
    )
}

fn partner_of_another() -> Story {
    let named = json!({"number": "X", "profile": profile("X")});
    let body = json!({"number": "E1", "buyer": {"partner": "partner:@B:X"}, "seller": {"party": "@M"},
        "lines": covers(20), "delivery": delivery()});
    let confirmed = json!({"order": ENTERED, "record": "#entered", "partner": "partner:@B:X"});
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
    story("nobody trades with itself under another name", trade::before(), more)
}
