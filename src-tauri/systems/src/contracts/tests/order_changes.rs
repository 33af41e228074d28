//! Scenarios for agreed changes to an order that has a contract.

use super::lifecycle::{accepted_contract, once, scenario_from_parts, step};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, DEADLINE, ORDER};
use crate::testing::{Scenario, Step, amount};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![too_many_lines()]
}

/// B offers a change with `prices` line prices, and M accepts unless `rule` rejects it.
fn change(change: &Value, prices: usize, rule: &'static str) -> Vec<Step> {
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
    let later = json!({"delivery": with_field(trade::delivery(), "by", json!("2026-03-20T12:00:00.000Z"))});
    let certified = once(
        json!({"uncertified": {"standard": "x".repeat(100), "by": DEADLINE}}),
        100,
    );
    scenario_from_parts(
        "agreed line changes must fit in the contract",
        vec![
            accepted_contract(json!(vec![certified; 8])),
            defined.collect(),
            change(&later, 0, ""),
            change(&products(20), 20, "contracts.full"),
            change(&products(2), 2, ""),
        ],
    )
}
