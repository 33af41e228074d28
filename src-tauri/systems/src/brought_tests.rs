//! Tests when a party may bring records.

use crate::RuleSet;
use crate::supply_chain::tests::product_body;
use crate::testing::{World, party, profile};
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn refusal(world: &mut World, is_brought: bool, kind: &str, body: Value) -> Option<&'static str> {
    world.brings = is_brought;
    world.submit("", "N", kind, body).err().map(|violation| violation.rule)
}

/// Plays a move, and returns the rules that it has triggered.
pub(crate) fn triggered_rules() -> BTreeSet<&'static str> {
    let mut world = World::with_parties(&["M"]);
    let firm = json!({ "profile": profile("N") });
    let product = "supply-chain.product-defined";
    let shared = json!({ "about": ledger::Subject::party(&party("N")), "shared_with": [party("M")] });
    let own = json!({ "about": ledger::Subject::party(&party("N")) });
    for (is_brought, kind, body, expected) in [
        (true, "parties.registered", firm.clone(), None),
        (true, product, product_body("P", "H87"), None),
        (true, "parties.annotated", shared.clone(), Some("shared.brought-alone")),
        (false, "parties.annotated", shared.clone(), Some("shared.moving")),
        (false, "parties.updated", firm.clone(), None),
        (false, "parties.annotated", shared, None),
        (true, "parties.annotated", own.clone(), None),
        (true, "parties.annotated", own.clone(), None),
        (false, "parties.annotated", own.clone(), None),
        (true, "parties.annotated", own, Some("shared.brought-alone")),
        (true, product, product_body("Q", "H87"), Some("shared.brought-alone")),
        (true, "parties.registered", firm, Some("shared.already-exists")),
    ] {
        assert_eq!(refusal(&mut world, is_brought, kind, body), expected, "{kind}");
    }
    world.rules_seen
}

#[test]
fn the_mark_of_a_brought_record_means_nothing_under_set_2() {
    let mut world = World::with_rule_set(RuleSet::Two);
    let firm = json!({ "profile": profile("N") });
    let product = "supply-chain.product-defined";
    assert_eq!(refusal(&mut world, true, "parties.registered", firm), None);
    assert_eq!(refusal(&mut world, false, product, product_body("P", "H87")), None);
    assert_eq!(refusal(&mut world, true, product, product_body("Q", "H87")), None);
}
