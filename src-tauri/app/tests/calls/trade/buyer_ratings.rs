//! Tests a listing's stars on light desktops: one voice for each buyer, and vouched buyers apart.

use super::buyers::{buy, list_lamp};
use crate::testing::network::{Machine, TestNetwork};
use serde_json::{Value, json};

/// Buys from the seller and reviews that order.
fn review(buyer: &Machine, seller: &Machine, number: &str, stars: u8) {
    buy(buyer, seller, number);
    let body = json!({ "listing": seller.subject("listing", "P1"), "order": buyer.subject("order", number),
        "stars": stars, "text": { "en": "A lamp." } });
    buyer.sign("marketplace.reviewed.1", body, json!({}));
    buyer.wait_until_sent();
}

fn vouch(operator: &Machine, member: &Machine, trader: bool) {
    let body = json!({ "party": member.party, "trader": trader, "inspector": !trader });
    operator.sign("alliance.member-vouched.1", body, json!({}));
}

fn average(rating: u32, buyers: u32) -> Value {
    json!({ "rating": rating, "buyers": buyers })
}

/// Waits until the reader has all `reviews` of a listing and shows these averages; returns its figures.
#[track_caller]
fn wait_for_stars(reader: &Machine, listing: &str, reviews: u32, vouched: &Value, others: &Value) -> Value {
    let call = json!({ "call": "list-figures", "table": "listings", "subjects": [listing] });
    let expected = json!({ "vouched": vouched, "others": others, "is_provisional": false });
    let is_shown = |figures: &Value| figures[0]["reviews"] == reviews && figures[0]["buyer_ratings"] == expected;
    reader.wait_until(&call, "the stars", is_shown)[0].take()
}

/// The listings with at least these stars, best first.
fn best(reader: &Machine, stars: Option<u8>) -> Vec<String> {
    let call = json!({ "call": "list", "table": "listings", "text": "", "chip": "all", "sort": "rating",
        "descending": true, "offset": 0, "limit": 9, "offers": { "stars": stars } });
    let page = reader.call(call);
    let rows = page["rows"].as_array().unwrap().iter();
    rows.map(|row| row["subject"].as_str().unwrap().to_owned()).collect()
}

#[test]
#[ignore = "long: fills a large ledger"]
fn unvouched_shells_that_review_each_order_stand_apart() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let [sister, honest] = ["Sister", "Honest"].map(|name| network.join(name, "DE", "exporter"));
    let [farmed, earned] = [&sister, &honest].map(list_lamp);
    let shells = [1, 2, 3, 4, 5].map(|n| network.join(&format!("Shell {n}"), "DE", "buyer"));
    for (n, shell) in shells.iter().enumerate() {
        review(shell, &sister, &format!("A{n}"), 5);
        review(shell, &sister, &format!("B{n}"), 5);
    }
    review(operator, &honest, "C", 4);

    // Honest has no business with the shells.
    let nobody = average(0, 0);
    let figures = wait_for_stars(&honest, &farmed, 10, &nobody, &average(50, 5));
    assert_eq!(figures["rating"], 50);
    wait_for_stars(&honest, &earned, 1, &average(40, 1), &nobody);
    assert_eq!(best(&honest, None), [earned.as_str(), farmed.as_str()]);
    assert_eq!(best(&honest, Some(4)), [earned.as_str()]);

    vouch(operator, &shells[0], true);
    vouch(operator, &shells[1], false);
    wait_for_stars(&honest, &farmed, 10, &average(50, 1), &average(50, 4));
    assert_eq!(best(&honest, Some(5)), [farmed.as_str()]);
}

#[test]
fn a_later_review_replaces_a_mistaken_one_and_the_sellers_word_counts_nothing() {
    let network = TestNetwork::new(1);
    let seller = &network.validators[0];
    let buyer = network.join("Rhine", "DE", "buyer");
    let listing = list_lamp(seller);
    vouch(seller, &buyer, true);
    review(&buyer, seller, "A", 1);
    wait_for_stars(seller, &listing, 1, &average(0, 0), &average(10, 1));
    review(&buyer, seller, "B", 5);
    for reader in [seller, &buyer] {
        let figures = wait_for_stars(reader, &listing, 2, &average(0, 0), &average(50, 1));
        assert_eq!(figures["rating"], 30);
    }
}

#[test]
fn a_buyer_replaces_its_review_of_a_purchase() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let buyer = network.join("Rhein Import", "DE", "buyer");
    list_lamp(&seller);
    review(&buyer, &seller, "O-1", 1);
    let listing = seller.subject("listing", "P1");
    let body =
        json!({ "listing": listing, "order": buyer.subject("order", "O-1"), "stars": 4, "text": { "en": "Mended." } });
    buyer.sign("marketplace.reviewed.1", body, json!({}));
    let is_replaced = |page: &Value| page["view"]["reviews"][0]["stars"] == 4;
    let page = seller.wait_until(
        &json!({ "call": "open", "subject": listing }),
        "the review",
        is_replaced,
    );
    assert_eq!(page["view"]["reviews"].as_array().unwrap().len(), 1);
}
