//! Tests opinions, tenders, pledges and list prices.

use super::{advance_days, expect_state, scenario, step, steps_to_receipt};
use crate::RuleSet;
use crate::marketplace::records::{opinion_subject, pledges_subject};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER};
use crate::testing::{Scenario, Step, World, amount, party, place, run_scenario_in};
use serde_json::{Value, json};

const LISTING: &str = "listing:@M:COVER";
const SELLER: &str = "party:@M:self";
const GROUP: &str = "tender:@B:G1";

fn listing(price: Option<i64>, rule: &'static str) -> Step {
    let mut page = json!({"origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": []});
    if let Some(amount) = price {
        page["price"] = json!({"amount": amount, "currency": "EUR"});
    }
    step(
        "",
        "M",
        "listed",
        json!({"product": "product:@M:COVER", "page": page}),
        rule,
    )
}

fn opinion(who: &'static str, about: &str, stance: &str, rule: &'static str) -> Step {
    let mut body = json!({"about": about, "stance": stance, "text": {"en": "Seams open."}});
    if matches!(stance, "flag" | "endorse") {
        body["order"] = json!(ORDER);
    }
    step("", who, "opinion-stated", body, rule)
}

fn group_body() -> Value {
    json!({"number": "G1", "listing": LISTING, "target": amount(500, "H87"), "until": "2026-03-10T00:00:00.000Z",
        "delivery": {"incoterm": "DAP", "place": place("DEDUI"), "by": "2026-05-01T00:00:00.000Z"}})
}

fn open_group(path: &str, value: Value, rule: &'static str) -> Step {
    step("", "B", "tender-opened", with_field(group_body(), path, value), rule)
}

fn pledge(number: &str, seller: &str, rule: &'static str) -> Step {
    let body = json!({"number": number, "seller": seller, "lines": trade::cover_lines(100),
        "delivery": trade::delivery_terms(), "group": GROUP});
    step("", "C", "enquired", body, rule)
}

fn close(who: &'static str, rule: &'static str) -> Step {
    step("", who, "tender-closed", json!({"tender": GROUP}), rule)
}

fn opinions() -> Scenario {
    let silent = json!({"about": SELLER, "stance": "flag", "order": ORDER});
    let steps = vec![
        listing(Some(0), "shared.range"),
        listing(Some(1_250), ""),
        opinion("C", SELLER, "flag", "marketplace.opinion-bought"),
        opinion("M", SELLER, "endorse", "marketplace.opinion-bought"),
        opinion("B", "party:@C:self", "flag", "marketplace.opinion-bought"),
        step("", "B", "opinion-stated", silent, "marketplace.opinion-text"),
        opinion("B", SELLER, "withdraw", "marketplace.already-ended"),
        opinion("B", SELLER, "endorse", ""),
        opinion("B", LISTING, "flag", ""),
        opinion("B", LISTING, "reply", "marketplace.opinion-reply"),
        opinion("M", LISTING, "reply", ""),
        opinion("B", SELLER, "withdraw", ""),
        opinion("B", SELLER, "withdraw", "marketplace.already-ended"),
    ];
    scenario("only verified buyers have a voice", steps_to_receipt(), steps)
}

fn group_order() -> Scenario {
    let lines = json!([{"name": {"en": "Covers"}, "quantity": amount(5, "H87")}]);
    let steps = vec![
        listing(None, ""),
        open_group("lines", lines, "marketplace.tender-form"),
        open_group("until", json!("2026-06-01T00:00:00.000Z"), "marketplace.tender-dates"),
        open_group("until", json!("2026-02-01T00:00:00.000Z"), "marketplace.offer-over"),
        open_group("target", amount(5, "KGM"), "marketplace.unit-differs"),
        step("", "M", "tender-opened", group_body(), "marketplace.same-sides"),
        step("", "B", "tender-opened", group_body(), ""),
        pledge("P1", "@E", "marketplace.pledge-goods"),
        pledge("P1", "@M", ""),
        expect_state("order:@C:P1", "/stage", json!("enquired")),
        advance_days(10),
        pledge("P2", "@M", "marketplace.pledge-closed"),
        close("C", "shared.not-yours"),
        close("M", ""),
        close("B", "marketplace.already-ended"),
    ];
    scenario("a group order takes pledges while it is open", trade::setup(), steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let early = vec![opinion("B", SELLER, "flag", "marketplace.opinion-bought")];
    let early = scenario("an order alone gives no voice", trade::agreed_steps(), early);
    vec![opinions(), early, group_order()]
}

#[test]
fn public_subjects_hold_no_opinion_and_no_pledge() {
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), opinions());
    let listing = world.subject(LISTING);
    let opinion = opinion_subject(&party("B"), &listing).unwrap();
    assert_eq!((world.entries[&listing].count, world.entries[&opinion].count), (1, 1));
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), group_order());
    let group = world.subject(GROUP);
    let pledges = pledges_subject(&party("M"), &group).unwrap();
    assert_eq!((world.entries[&group].count, world.entries[&pledges].count), (2, 1));
    let public = [&group, &pledges, &opinion].map(crate::access::is_public);
    assert_eq!(public, [true, false, false]);
}

#[test]
fn rule_set_1_refuses_list_prices_and_pledges() {
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("goods", trade::setup()));
    world.alliance.rules = RuleSet::One;
    let steps = vec![
        listing(Some(1_250), "shared.rule-set"),
        listing(None, ""),
        step("", "B", "tender-opened", group_body(), "shared.rule-set"),
        pledge("P1", "@M", "shared.rule-set"),
    ];
    run_scenario_in(world, Scenario("set 1", steps));
}
