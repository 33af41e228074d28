//! Scenarios for returns, withdrawals and refunds.

use super::{advance_days, expect_state, override_step, scenario, step, steps_to_receipt};
use crate::RuleSet;
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, place, run_scenario_in};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        partial_return(),
        timely_withdrawal(),
        late_withdrawal(),
        no_withdrawal_right(),
        return_exceeds_receipt(),
        buyer_cancels_return(),
        price_reduction(),
        open_return_limit(),
        only_buyer_returns(),
        no_change_during_return(),
        one_return_per_shipment(),
        fake_return_shipment(),
        late_goods_receipt(),
        zero_receipt(),
        delivery_reported_by_seller(),
        unpaid_refund(),
    ]
}

fn request_return(label: &'static str, count: i64, reason: &str, rule: &'static str) -> Step {
    let lines = json!([{"product": "product:@M:COVER", "quantity": amount(count, "H87")}]);
    let body = json!({"order": ORDER, "lines": lines, "reason": reason});
    step(label, "B", "return-asked", body, rule)
}

fn answer_step(who: &'static str, request: &str, agreed: bool, rule: &'static str) -> Step {
    let body = json!({"order": ORDER, "request": format!("#{request}"), "agreed": agreed});
    step("", who, "return-answered", body, rule)
}

fn refund_step(request: &str, share: u32, shipment: Option<&str>, rule: &'static str) -> Step {
    let mut body = json!({"order": ORDER, "request": format!("#{request}"), "refund": share});
    if let Some(shipment) = shipment {
        body["shipment"] = json!(shipment);
    }
    step("", "M", "return-closed", body, rule)
}

/// A step that confirms or denies receiving the refund.
fn answer_refund(who: &'static str, received: bool, rule: &'static str) -> Step {
    let body = json!({"order": ORDER, "request": "#asked", "came": received});
    step("", who, "refund-answered", body, rule)
}

/// M reports a refund that it has not paid.
fn unpaid_refund() -> Scenario {
    let more = vec![
        request_return("asked", 2, "defect", ""),
        answer_refund("B", false, "marketplace.not-refunded"),
        refund_step("asked", 10_000, None, ""),
        answer_step("B", "asked", false, "marketplace.return-gone"),
        answer_refund("M", true, "marketplace.not-buyer"),
        answer_refund("B", false, ""),
        expect_state(ORDER, "/returns/0/stage", json!("unpaid")),
        answer_refund("B", true, ""),
        expect_state(ORDER, "/returns", json!([])),
        answer_refund("B", false, "marketplace.not-refunded"),
    ];
    scenario("the recipient confirms a refund", steps_to_receipt(), more)
}

const RETURN_SHIPMENT: &str = "shipment:@B:BACK";

/// Two returns of one cover each share one shipment.
fn one_return_per_shipment() -> Scenario {
    let mut more = vec![
        request_return("first", 1, "defect", ""),
        request_return("second", 1, "defect", ""),
    ];
    more.extend(return_delivery_steps(2));
    more.extend([
        refund_step("first", 5_000, Some(RETURN_SHIPMENT), ""),
        refund_step("second", 0, Some(RETURN_SHIPMENT), "marketplace.not-back"),
        refund_step("second", 10_000, None, ""),
    ]);
    scenario("a return shipment closes only one return", steps_to_receipt(), more)
}

/// M ships itself one of its own covers and passes it off as B's return.
fn fake_return_shipment() -> Scenario {
    let mut plan = trade::plan_and_pack().remove(0).3;
    (plan["number"], plan["consignor"], plan["consignee"]) =
        (json!("FAKE"), json!({"party": "@B"}), json!({"party": "@M"}));
    let contents = json!([{"subject": "lot:@M:COVERS", "quantity": amount(1, "H87")}]);
    let packages = json!([{"mark": "1", "kind": "CT", "contents": contents}]);
    let at = |path: &str, value: Value| {
        let body = json!({"shipment": "shipment:@M:FAKE", "place": place("DEDUI"), "at": day(27)});
        with_field(body, path, value)
    };
    let more = vec![
        request_return("asked", 1, "withdrawal", ""),
        Step("", "M", "logistics.shipment-planned", plan, ""),
        Step("", "M", "logistics.packed", at("packages", packages), ""),
        Step("", "M", "logistics.departed", at("mode", json!("rail")), ""),
        Step("", "M", "logistics.arrived", at("mode", json!("rail")), ""),
        Step("", "M", "logistics.delivered", at("packages", json!(1)), ""),
        refund_step("asked", 0, Some("shipment:@M:FAKE"), "marketplace.not-back"),
    ];
    scenario(
        "the holder of the goods returns them",
        steps_with_withdrawal_period(),
        more,
    )
}

/// The trade in which B counts the goods ten days after they were delivered.
fn counted_after_ten_days(mut steps: Vec<Step>) -> Vec<Step> {
    let counted = steps.pop();
    steps.push(advance_days(10));
    steps.extend(counted);
    steps
}

fn late_goods_receipt() -> Scenario {
    let more = vec![
        advance_days(5),
        request_return("in-time", 1, "withdrawal", ""),
        expect_state(ORDER, "/returns/0/stage", json!("agreed")),
        advance_days(1),
        request_return("late", 1, "withdrawal", ""),
        expect_state(ORDER, "/returns/1/stage", json!("asked")),
    ];
    let steps = counted_after_ten_days(steps_with_withdrawal_period());
    scenario(
        "a late goods receipt does not extend the withdrawal period",
        steps,
        more,
    )
}

/// M reports the arrival, but B finds no goods until two weeks later.
fn zero_receipt() -> Scenario {
    let mut steps = steps_with_withdrawal_period();
    let counted = steps.pop().unwrap();
    // Drop the handover to B.
    steps.truncate(steps.len() - 3);
    let none = with_field(counted.3.clone(), "lines", super::receipt_lines(0, 0));
    let found = with_field(counted.3, "instead", super::receipt_lines(0, 0));
    let more = vec![
        step("", "B", "received", none, ""),
        expect_state(ORDER, "/came", json!(null)),
        advance_days(15),
        step("", "B", "received", found, ""),
        expect_state(ORDER, "/came", json!("2026-03-16T12:00:00.000Z")),
    ];
    scenario("withdrawal requires delivered goods", steps, more)
}

fn delivery_reported_by_seller() -> Scenario {
    let delivered = json!({"shipment": SHIPMENT, "place": place("DEDUI"), "at": day(26), "packages": 1});
    let mut steps = steps_with_withdrawal_period();
    let counted = steps.pop();
    // Drop the handover to B.
    steps.truncate(steps.len() - 3);
    steps.push(Step("", "M", "logistics.delivered", delivered, ""));
    steps.extend(counted);
    let more = vec![
        advance_days(15),
        request_return("in-time", 1, "withdrawal", ""),
        expect_state(ORDER, "/returns/0/stage", json!("agreed")),
    ];
    let steps = counted_after_ten_days(steps);
    scenario(
        "the seller's report alone does not shorten the withdrawal period",
        steps,
        more,
    )
}

/// B ships `count` covers back, and M takes delivery.
fn return_delivery_steps(count: i64) -> Vec<Step> {
    let leg = json!({"from": place("DEDUI"), "to": place("CNXIA"), "mode": "rail"});
    let plan = json!({"number": "BACK", "consignor": {"party": "@B"}, "consignee": {"party": "@M"}, "orders": [ORDER],
        "legs": [leg]});
    let contents = json!([{"subject": "lot:@M:COVERS", "quantity": amount(count, "H87"), "received_in": SHIPMENT}]);
    let packages = json!([{"mark": "1", "kind": "CT", "contents": contents}]);
    let at = |locode: &str, on, path: &str, value: Value| {
        with_field(
            json!({"shipment": RETURN_SHIPMENT, "place": place(locode), "at": day(on)}),
            path,
            value,
        )
    };
    let offered = with_field(at("CNXIA", 30, "to", json!({"party": "@M"})), "packages", json!(1));
    let taken = json!({"shipment": RETURN_SHIPMENT, "offer": "#back", "at": day(30), "packages": 1});
    let rail = || json!("rail");
    vec![
        Step("", "B", "logistics.shipment-planned", plan, ""),
        Step("", "B", "logistics.packed", at("DEDUI", 27, "packages", packages), ""),
        Step("", "B", "logistics.departed", at("DEDUI", 27, "mode", rail()), ""),
        Step("", "B", "logistics.arrived", at("CNXIA", 30, "mode", rail()), ""),
        Step("back", "B", "logistics.handover-offered", offered, ""),
        Step("", "M", "logistics.handover-accepted", taken, ""),
        Step(
            "",
            "M",
            "logistics.delivered",
            at("CNXIA", 30, "packages", json!(1)),
            "",
        ),
    ]
}

fn partial_return() -> Scenario {
    let mut more = vec![
        request_return("asked", 2, "defect", ""),
        answer_step("B", "asked", true, "marketplace.not-seller"),
        answer_step("M", "asked", true, ""),
        answer_step("M", "asked", false, "marketplace.return-agreed"),
        refund_step("asked", 10_001, None, "shared.share"),
        refund_step("asked", 5_000, None, "marketplace.refund"),
        refund_step("asked", 5_000, Some(SHIPMENT), "marketplace.not-back"),
    ];
    more.extend(return_delivery_steps(2));
    more.extend([
        refund_step("asked", 5_000, Some(RETURN_SHIPMENT), ""),
        refund_step("asked", 10_000, None, "marketplace.return-gone"),
        expect_state(ORDER, "/returned", json!([2_000_000])),
        expect_state(ORDER, "/shipments/1", json!(null)),
    ]);
    scenario("a partial return is inspected and refunded", steps_to_receipt(), more)
}

/// The trade with a 14-day withdrawal period.
fn steps_with_withdrawal_period() -> Vec<Step> {
    override_step(
        steps_to_receipt(),
        "ordered",
        "periods",
        json!({"payment": 0, "withdrawal": 14}),
    )
}

fn timely_withdrawal() -> Scenario {
    let more = vec![
        advance_days(15),
        request_return("withdrawn", 20, "withdrawal", ""),
        answer_step("M", "withdrawn", false, "marketplace.return-agreed"),
        refund_step("withdrawn", 0, None, "marketplace.refund"),
        refund_step("withdrawn", 10_000, None, ""),
    ];
    scenario(
        "a timely withdrawal needs no approval",
        steps_with_withdrawal_period(),
        more,
    )
}

fn late_withdrawal() -> Scenario {
    let more = vec![
        advance_days(16),
        request_return("late", 20, "withdrawal", ""),
        answer_step("M", "late", false, ""),
        expect_state(ORDER, "/returned", json!([0])),
    ];
    scenario(
        "a late withdrawal is treated as a return request",
        steps_with_withdrawal_period(),
        more,
    )
}

fn no_withdrawal_right() -> Scenario {
    let more = vec![
        request_return("asked", 20, "withdrawal", ""),
        answer_step("M", "asked", false, ""),
        answer_step("M", "asked", false, "marketplace.return-gone"),
    ];
    scenario("a business buyer has no right of withdrawal", steps_to_receipt(), more)
}

fn return_exceeds_receipt() -> Scenario {
    let yarn = json!([{"product": "product:@M:YARN", "quantity": amount(1, "KGM")}]);
    let wrong = json!({"order": ORDER, "lines": yarn, "reason": "wrong"});
    let more = vec![
        step("", "B", "return-asked", wrong, "marketplace.not-ordered"),
        request_return("", 21, "defect", "marketplace.return-left"),
        request_return("some", 15, "defect", ""),
        request_return("", 6, "defect", "marketplace.return-left"),
        answer_step("M", "some", false, ""),
        request_return("all", 20, "defect", ""),
        refund_step("all", 10_000, None, ""),
        request_return("", 1, "defect", "marketplace.return-left"),
    ];
    scenario("returns cannot exceed the received quantity", steps_to_receipt(), more)
}

fn buyer_cancels_return() -> Scenario {
    let more = vec![
        request_return("withdrawn", 20, "withdrawal", ""),
        answer_step("C", "withdrawn", false, "marketplace.not-seller"),
        answer_step("B", "withdrawn", false, ""),
        expect_state(ORDER, "/returns", json!([])),
    ];
    scenario(
        "the buyer may keep the goods after all",
        steps_with_withdrawal_period(),
        more,
    )
}

fn price_reduction() -> Scenario {
    let more = vec![
        request_return("asked", 20, "description", ""),
        refund_step("asked", 3_000, None, ""),
        // They are still there, and can still go back.
        expect_state(ORDER, "/returned", json!([0])),
    ];
    scenario(
        "the seller may refund a part and leave the goods",
        steps_to_receipt(),
        more,
    )
}

fn open_return_limit() -> Scenario {
    let mut more: Vec<Step> = (0..8).map(|_| request_return("asked", 1, "defect", "")).collect();
    more.push(request_return("", 1, "defect", "marketplace.returns-full"));
    more.push(answer_step("B", "asked", false, ""));
    more.push(request_return("last", 2, "defect", ""));
    more.push(refund_step("last", 10_000, None, ""));
    more.push(request_return("", 1, "defect", "marketplace.returns-full"));
    let received = json!({"order": ORDER, "request": "#last", "came": true});
    more.push(step("", "B", "refund-answered", received, ""));
    more.push(request_return("", 1, "defect", ""));
    more.push(expect_state(ORDER, "/returns/8", json!(null)));
    scenario(
        "a seller that never answers does not end returns",
        steps_to_receipt(),
        more,
    )
}

#[test]
fn ninth_return_evicts_refund_under_set_1() {
    let mut more: Vec<Step> = (0..8).map(|_| request_return("asked", 1, "defect", "")).collect();
    more.extend([
        refund_step("asked", 10_000, None, ""),
        request_return("", 1, "defect", ""),
        answer_refund("B", false, "marketplace.not-refunded"),
    ]);
    run_scenario_in(
        World::with_rule_set(RuleSet::One),
        scenario("nine returns", steps_to_receipt(), more),
    );
}

fn only_buyer_returns() -> Scenario {
    let Step(_, _, kind, body, _) = request_return("", 1, "defect", "");
    let more = vec![Step("", "M", kind, body, "marketplace.not-buyer")];
    scenario("only the buyer returns goods", steps_to_receipt(), more)
}

fn no_change_during_return() -> Scenario {
    let fewer = json!({"order": ORDER, "change": {"lines": crate::testing::trade::cover_lines(18)},
        "~": {"prices": {"currency": "EUR", "freight": 0, "lines": [1]}}});
    let more = vec![
        request_return("asked", 2, "defect", ""),
        step("", "M", "change-offered", fewer, "marketplace.came-already"),
    ];
    scenario("order lines cannot change during a return", steps_to_receipt(), more)
}
