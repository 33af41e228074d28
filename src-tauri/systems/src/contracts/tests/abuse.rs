//! Scenarios of abuse: writing to another's contract, making a guarantor pay, or evading a debt.

use super::lifecycle::{
    CONTRACT, accept_settlement, accepted_contract, advance_days, arrival_correction, carried_by_c, claim_step,
    deposit_clause, dispute_step, late_delivery_clause, offer_settlement, one_off_clause, scenario_from_parts,
    shortage_clause, step,
};
use super::order_status;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, amount, day, place};
use serde_json::json;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        unnamed_inspector(),
        inflated_settlement(),
        cancelled_by_debtor(),
        cancelled_by_creditor(),
        hidden_claim(),
        colluding_carrier(),
        settlement_after_correction(),
        partly_met_dispute(),
        collected_by_buyer(),
    ]
}

fn unnamed_inspector() -> Scenario {
    let inspects = |who, rule| {
        let body = json!({"about": "lot:@M:COVERS", "outcome": "failed", "contract": CONTRACT, "at": day(12)});
        step("", who, "supply-chain.inspected", body, rule)
    };
    let failed = one_off_clause(json!({"failed": {"inspector": "@T"}}), 100);
    scenario_from_parts(
        "only the named inspector inspects for a contract",
        vec![
            accepted_contract(json!([failed])),
            vec![
                inspects("C", "contracts.inspector"),
                inspects("T", ""),
                inspects("B", ""),
            ],
        ],
    )
}

/// A guarantor would have to pay a settlement that both sides inflate.
fn inflated_settlement() -> Scenario {
    scenario_from_parts(
        "a settlement cannot exceed the accrued amount",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            carried_by_c(25),
            vec![
                claim_step("five", "B", (0, 250), ""),
                offer_settlement("", "M", ("five", 251), "contracts.settle-most"),
                offer_settlement("all", "M", ("five", 250), ""),
                arrival_correction("C", 23),
                accept_settlement("B", "all", "contracts.settle-most"),
            ],
        ],
    )
}

fn cancelled_by_debtor() -> Scenario {
    scenario_from_parts(
        "a party that cancels still owes its deposit",
        vec![
            accepted_contract(json!([deposit_clause()])),
            vec![
                step("", "B", "marketplace.declined", json!({ "order": ORDER }), ""),
                claim_step("", "M", (0, 2_000), ""),
            ],
        ],
    )
}

fn cancelled_by_creditor() -> Scenario {
    scenario_from_parts(
        "a party that cancels cannot claim a deposit",
        vec![
            accepted_contract(json!([deposit_clause()])),
            vec![
                step("", "M", "marketplace.declined", json!({ "order": ORDER }), ""),
                claim_step("", "M", (0, 2_000), "contracts.reckoned"),
            ],
        ],
    )
}

/// B's goods receipt for a number of covers on a day, optionally replacing an earlier count.
pub(super) fn goods_receipt(quantity: i64, instead: Option<i64>, on: u32) -> Step {
    let lines = |quantity| json!([{"product": "product:@M:COVER", "received": amount(quantity, "H87")}]);
    let mut body = json!({"order": ORDER, "shipment": SHIPMENT, "lines": lines(quantity), "at": day(on)});
    if let Some(before) = instead {
        body["instead"] = lines(before);
    }
    step("", "B", "marketplace.received", body, "")
}

/// B reports full receipt until M's dispute period is over, then corrects it.
fn hidden_claim() -> Scenario {
    let met = json!({"contract": CONTRACT, "clause": 0});
    scenario_from_parts(
        "a claim cannot be hidden until its dispute period ends",
        vec![
            accepted_contract(json!([shortage_clause()])),
            carried_by_c(19),
            vec![
                goods_receipt(18, None, 19),
                claim_step("hidden", "B", (0, 1_000), ""),
                goods_receipt(20, Some(18), 19),
                dispute_step("M", "hidden", "contracts.claim-gone"),
                advance_days(11),
                goods_receipt(18, Some(20), 19),
                step("", "B", "contracts.met", met, "contracts.nothing-due"),
                claim_step("anew", "B", (0, 1_000), ""),
                dispute_step("M", "anew", ""),
            ],
        ],
    )
}

/// C reports a timely arrival; B receives the goods two weeks later.
fn colluding_carrier() -> Scenario {
    scenario_from_parts(
        "a colluding carrier cannot prevent a claim",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            carried_by_c(11),
            vec![
                goods_receipt(20, None, 25),
                claim_step("", "B", (0, 200), "contracts.reckoned"),
                claim_step("", "B", (0, 250), ""),
            ],
        ],
    )
}

/// C corrects the arrival to a timely one after the penalty has become due.
fn settlement_after_correction() -> Scenario {
    scenario_from_parts(
        "an amount due can be settled despite later carrier reports",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            carried_by_c(25),
            vec![
                claim_step("five", "B", (0, 250), ""),
                advance_days(11),
                arrival_correction("C", 19),
                offer_settlement("", "M", ("five", 251), "contracts.settle-most"),
                offer_settlement("half", "M", ("five", 125), ""),
                accept_settlement("B", "half", ""),
            ],
        ],
    )
}

/// B reports that one of two missing covers arrived and marks the rest as met, then retracts the receipt.
fn partly_met_dispute() -> Scenario {
    let met = |rule| {
        let body = json!({"contract": CONTRACT, "clause": 0});
        step("", "B", "contracts.met", body, rule)
    };
    scenario_from_parts(
        "marking a part as met does not end a dispute",
        vec![
            accepted_contract(json!([shortage_clause()])),
            carried_by_c(19),
            vec![
                goods_receipt(18, None, 19),
                claim_step("missing", "B", (0, 1_000), ""),
                dispute_step("M", "missing", ""),
                advance_days(11),
                goods_receipt(19, Some(18), 19),
                met(""),
                goods_receipt(18, Some(19), 19),
                met("contracts.nothing-due"),
                claim_step("anew", "B", (0, 1_000), ""),
                dispute_step("M", "anew", ""),
            ],
        ],
    )
}

/// B collects the goods in two parts and has counted the first. The second leaves on the 25th.
fn collected_by_buyer() -> Scenario {
    let second = "shipment:@B:F2";
    let mut first = order_status::receipt_step("shipment:@B:F1", 10);
    first.3["at"] = day(15);
    let mut packed = trade::plan_and_pack().remove(1);
    for (member, value) in [("shipment", json!(second)), ("place", place("DEDUI")), ("at", day(25))] {
        packed.3[member] = value;
    }
    let left = json!({"shipment": second, "place": place("DEDUI"), "at": day(25), "mode": "rail"});
    scenario_from_parts(
        "a claim on collected goods can be disputed before the goods receipt",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            vec![
                order_status::plan_step("B", "F1"),
                order_status::plan_step("B", "F2"),
                first,
                packed,
                step("", "B", "logistics.departed", left, ""),
                claim_step("five", "B", (0, 250), ""),
                dispute_step("M", "five", ""),
            ],
        ],
    )
}
