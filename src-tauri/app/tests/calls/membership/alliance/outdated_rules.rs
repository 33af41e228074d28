//! Tests that an alliance on an outdated rule set manages its members and keys, and records business once it approves.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use serde_json::{Value, json};
use systems::RuleSet;
use workspace::signing::outdated_rules::OLDEST_FOR_BUSINESS;

fn notice(firm: &Machine) -> Option<Value> {
    let home = firm.call(json!({ "call": "home" }));
    let mut entries = home["now"].as_array().unwrap().iter();
    entries.find(|entry| entry["code"] == "rules-outdated").cloned()
}

fn define_product(firm: &Machine) {
    let body = product_payload("P-1")["body"].take();
    firm.sign("supply-chain.product-defined.1", body, json!({}));
    firm.wait_until_sent();
    assert!(firm.state(&firm.subject("product", "P-1")).product().is_some());
}

#[test]
fn business_waits_for_the_approval_while_votes_and_keys_go_on() {
    for rules in RuleSet::ALL.into_iter().filter(|rules| *rules < OLDEST_FOR_BUSINESS) {
        let network = TestNetwork::under(1, rules);
        let operator = &network.validators[0];
        let firm = network.join("Jilin Textiles", "CN", "exporter");
        network.add_device(&firm, "Gate", "logistics.*");
        let values = json!({ "current": rules.number().to_string(), "newest": RuleSet::NEWEST.number().to_string(),
            "validators": "Operator 1" });
        for machine in [operator, &firm] {
            let review = json!({ "call": "review", "payloads": [product_payload("P-1")] });
            let refusal = machine.app().call(review).unwrap_err();
            assert_eq!(refusal["code"], "rules-outdated");
            assert_eq!(refusal["values"], values);
            assert_eq!(notice(machine).unwrap()["values"], values);
        }

        operator.call(json!({ "call": "approve-rules" }));
        firm.wait_until(&json!({ "call": "network" }), "the switch", |page| {
            page["rules"]["current"] == RuleSet::NEWEST.number()
        });
        assert_eq!(notice(&firm), None);
        define_product(&firm);
    }
}

#[test]
fn business_goes_on_under_the_previous_rule_set() {
    let network = TestNetwork::under(1, OLDEST_FOR_BUSINESS);
    let firm = network.join("Jilin Textiles", "CN", "exporter");
    assert_eq!(notice(&firm), None);
    define_product(&firm);
}
