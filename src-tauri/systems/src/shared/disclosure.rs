//! Determines which parties may read a record's private fields.
//!
//! Prices, amounts and notes are not in the body: the record commits to them and they are disclosed to its readers. The
//! readers are derived from the record and its subjects' states, so none is picked by hand or forgotten.

use super::context::Lookup;
use super::goods::PartyRef;
use crate::State;
use ledger::{Party, Subject};

/// Resolves a reference to a party: the party itself, or the one a partner is linked to.
pub(crate) fn resolve_party(who: &PartyRef, lookup: &Lookup<'_>) -> Option<Party> {
    match who {
        PartyRef::Party(party) => Some(*party),
        PartyRef::Partner(partner) => lookup(partner)?.linked_party(),
    }
}

/// The author's counterparty in an order.
pub(crate) fn order_counterparty(order: &Subject, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    let state = lookup(order);
    let Some(order) = state.as_deref().and_then(State::order) else {
        return Vec::new();
    };
    order.counterparty(author).cloned().into_iter().collect()
}

#[cfg(test)]
mod tests {
    use crate::testing::trade::{self, ORDER};
    use crate::testing::{Scenario, World, day, party, profile, run_scenario_in};
    use ledger::{Party, Subject};
    use serde_json::{Value, json};
    use std::collections::BTreeSet;
    use std::sync::Arc;

    fn readers_of(world: &World, author: &str, kind: &str, body: &Value) -> BTreeSet<Party> {
        let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| Arc::clone(&entry.state));
        let payload = world.payload(kind, body).unwrap();
        payload.readers(&party(author), &lookup)
    }

    #[test]
    fn order_fields_are_disclosed_to_both_sides() {
        let mut world = run_scenario_in(
            World::with_parties(&["M", "C", "B"]),
            Scenario("an order", trade::agreed_steps()),
        );
        let one = BTreeSet::from([party("M")]);
        let both = BTreeSet::from([party("M"), party("B")]);
        let cancel = json!({"order": ORDER, "change": {"cancel": {}}});
        let ordered = json!({"number": "A2", "seller": "@M", "lines": trade::cover_lines(1), "delivery": trade::delivery_terms()});
        let entered = json!({"number": "A3", "buyer": {"partner": "partner:@M:Y"}, "seller": {"party": "@M"},
            "lines": trade::cover_lines(1), "delivery": trade::delivery_terms()});
        for (author, kind, body, expected) in [
            ("M", "marketplace.change-offered", &cancel, &both),
            ("B", "marketplace.change-offered", &cancel, &both),
            ("B", "marketplace.ordered", &ordered, &both),
            // This partner is not linked to a key yet.
            ("M", "marketplace.order-entered", &entered, &one),
            ("M", "parties.updated", &json!({"profile": profile("M")}), &one),
        ] {
            assert_eq!(&readers_of(&world, author, kind, body), expected, "{author} {kind}");
        }
        let linked = json!({"partner": "partner:@M:Y", "party": "@B"});
        world.submit("", "M", "parties.partner-linked", linked).unwrap();
        assert_eq!(readers_of(&world, "M", "marketplace.order-entered", &entered), both);
        // The buyer reads the invoiced amount, and the seller the paid amount.
        let mut invoiced = json!({"number": "R1", "order": ORDER, "due": "2026-04-01T12:00:00.000Z"});
        assert_eq!(readers_of(&world, "M", "marketplace.invoiced", &invoiced), both);
        invoiced["~"] = json!({"amount": {"amount": 45_000, "currency": "EUR"}});
        world.submit("", "M", "marketplace.invoiced", invoiced).unwrap();
        let paid = json!({"invoice": "invoice:@M:R1", "at": day(30)});
        assert_eq!(readers_of(&world, "B", "marketplace.paid", &paid), both);
    }
}
