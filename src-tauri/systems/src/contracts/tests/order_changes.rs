//! Scenarios for agreed changes to an order that has a contract.

use super::lifecycle::{accepted_contract, one_off_clause, scenario_from_parts, step};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, DEADLINE, ORDER};
use crate::testing::{Scenario, Step, amount};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![too_many_lines()]
}

/// B offers a change with `prices` line prices, and M accepts unless `rule` rejects it.
fn order_change_steps(change: &Value, prices: usize, rule: &'static str) -> Vec<Step> {
    let prices = json!({"currency": "EUR", "freight": 0, "lines": vec![100; prices]});
    let offered = json!({"order": ORDER, "change": change, "~": {"prices": prices}});
    let answered = json!({"order": ORDER, "offer": "#change", "agreed": change});
    vec![
        step("change", "B", "marketplace.change-offered", offered, ""),
        step("", "M", "marketplace.change-answered", answered, rule),
    ]
}

/// An order change that would not fit in the contract is rejected.
fn too_many_lines() -> Scenario {
    let products = |many: usize| {
        let line = |n| json!({"product": format!("product:@M:P{n}"), "quantity": amount(1, "H87")});
        json!({"lines": (0..many).map(line).collect::<Vec<_>>()})
    };
    let defined = (0..20).map(|n| {
        let body = json!({"number": format!("P{n}"), "name": {"en": "Cover"}, "unit": "H87"});
        step("", "M", "supply-chain.product-defined", body, "")
    });
    let later = json!({"delivery": with_field(trade::delivery_terms(), "by", json!("2026-03-20T12:00:00.000Z"))});
    let certified = one_off_clause(
        json!({"uncertified": {"standard": "x".repeat(100), "by": DEADLINE}}),
        100,
    );
    scenario_from_parts(
        "agreed line changes must fit in the contract",
        vec![
            accepted_contract(json!(vec![certified; 8])),
            defined.collect(),
            order_change_steps(&later, 0, ""),
            order_change_steps(&products(20), 20, "contracts.full"),
            order_change_steps(&products(2), 2, ""),
        ],
    )
}
