//! Tests that attacks on the credit score stay within the bounds of the table in `score.rs`.

use super::super::Side::{Buyer, Seller};
use super::super::{MAX_PARTNER_WEIGHT, score_from_weights};
use super::market::Market;

/// Firms that trade with each other only, as often as they like.
fn build_trading_ring(market: &mut Market, members: usize) -> Vec<String> {
    let names: Vec<String> = (0..members).map(|member| format!("ring{member}")).collect();
    for (at, seller) in names.iter().enumerate() {
        for step in [1, 2, 5] {
            drop(market.complete_trade(&names[(at + step) % members], seller, 10));
        }
    }
    names
}

#[test]
fn ring_score_is_bounded_by_its_outsiders() {
    for outsiders in 0..3_usize {
        let mut market = Market::with_known(&["B", "K", "R"]);
        let names = build_trading_ring(&mut market, 24);
        // Some ring members make real sales to outsiders.
        for (member, buyer) in names.iter().zip(["B", "K"]).take(outsiders) {
            drop(market.complete_trade(buyer, member, 20));
        }
        let bound = score_from_weights(MAX_PARTNER_WEIGHT * i64::try_from(outsiders).unwrap(), 0);
        let scores: Vec<i32> = names.iter().map(|name| market.score(name, Seller, 60).score).collect();
        assert!(
            scores.iter().all(|score| *score <= bound),
            "{outsiders}: {scores:?}, at most {bound}"
        );
        assert_eq!(
            (
                score_from_weights(0, 0),
                score_from_weights(MAX_PARTNER_WEIGHT, 0),
                score_from_weights(2 * MAX_PARTNER_WEIGHT, 0)
            ),
            (200, 333, 428)
        );
        if outsiders == 0 {
            assert!(names.iter().all(|name| market.score(name, Buyer, 60).score == 200));
        }
    }
}

#[test]
fn operator_gains_nothing_from_own_shell_firms() {
    let mut market = Market::with_known(&["B"]);
    (0..9).for_each(|puppet| drop(market.complete_trade(&format!("puppet{puppet}"), "V", 10)));
    // B is known by its trade with V alone.
    assert_eq!(market.score("V", Seller, 60).score, 200);
}

#[test]
fn unilateral_goods_receipt_creates_no_partner() {
    let mut market = Market::with_known(&[]);
    for puppet in (0..8).map(|puppet| format!("puppet{puppet}")) {
        // V accepts the order and confirms nothing more.
        let order = market.place_order(&puppet, "V", 0);
        market.receive_goods(&order, 5, true);
        drop(market.complete_trade(&puppet, "M", 10));
    }
    assert_eq!(market.score("M", Seller, 60).score, 200);
}

#[test]
fn new_identity_never_scores_higher() {
    let mut market = Market::with_known(&["B", "K", "R"]);
    for buyer in ["B", "K", "R"] {
        for on in 10..14 {
            let order = market.place_order(buyer, "M", on);
            market.report_arrival(&order, "M", 60);
        }
    }
    let old = market.score("M", Seller, 70);
    let new = market.score("M2", Seller, 70);
    assert!(old.score >= new.score && old.faults == 12 && new.faults == 0, "{old:?}");
}

#[test]
fn one_disputing_partner_is_free_and_two_cost_one_fault() {
    let scores = |slanderers: &[&str]| {
        let mut market = Market::with_known(&["B", "K", "R", "S", "T"]);
        market.build_reputation("M");
        for buyer in slanderers {
            for on in 0..6 {
                let order = market.place_order(buyer, "M", on);
                market.report_arrival(&order, "C", on + 10);
                market.receive_goods(&order, 20, false);
                market.request_return(&order, 21, "description", Some(false));
                let claim = market.make_claim(&order, buyer, 22, 0);
                market.dispute_claim(&order, "M", 23, claim);
                market.issue_invoice(&order, 12, 25);
                market.answer_invoice(&order, 24, false);
            }
        }
        let score = market.score("M", Seller, 30);
        (score.score, score.faults > 0)
    };
    let honest = scores(&[]);
    assert_eq!(scores(&["B"]), honest);
    // Disputes by firms with no other trade are ignored.
    assert_eq!(scores(&["new1", "new2", "new3"]), honest);
    let two = scores(&["B", "S"]);
    assert!(
        two.1 && honest.0 - two.0 <= score_from_weights(4_000_000, 0) - score_from_weights(4_000_000, 1_000_000),
        "{honest:?} {two:?}"
    );
}

#[test]
fn disputes_with_many_partners_lower_score() {
    let mut market = Market::with_known(&["B", "K", "R", "S", "M"]);
    ["K", "R"]
        .iter()
        .for_each(|seller| drop(market.complete_trade("B", seller, -40)));
    let before = market.score("B", Buyer, 30).score;
    for seller in ["K", "R", "S", "M"] {
        let order = market.place_order("B", seller, 10);
        let claim = market.make_claim(&order, seller, 12, 0);
        market.dispute_claim(&order, "B", 13, claim);
    }
    let after = market.score("B", Buyer, 30);
    assert!(after.score < before && after.faults == 4, "{before} {after:?}");
}

#[test]
fn uncorroborated_trades_do_not_offset_faults() {
    let mut market = Market::with_known(&["B", "K", "R"]);
    market.build_reputation("M");
    let before = market.score("M", Seller, 60).score;
    let order = market.place_order("X", "M", 10);
    market.report_arrival(&order, "C", 50);
    let after = market.score("M", Seller, 60).score;
    (0..9).for_each(|puppet| drop(market.complete_trade(&format!("puppet{puppet}"), "M", 10)));
    assert!(after < before);
    assert_eq!(market.score("M", Seller, 60).score, after);
}
