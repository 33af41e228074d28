//! Tests what five shell firms can buy for their sister M, each beside what it bought under rule set 4.

use super::super::Side::{Buyer, Seller};
use super::super::weighing::totals_by_reason;
use super::super::{FULL_WEIGHT, Mark, Model, Reason, ScoreSummary, Side, Unrated};
use super::market::{Market, day};
use super::quorum::count_under;

const SHELLS: [&str; 5] = ["S1", "S2", "S3", "S4", "S5"];
const TODAY: i64 = 60;
/// A spotless record with one partner.
const ONE_PARTNER: i32 = 333;

/// V is the operator and vouches for B. Each shell has bought twice from M.
fn ring() -> Market {
    let mut market = Market::with_known(&["B"]);
    for shell in SHELLS {
        market.complete_trade(shell, "M", 29);
        market.complete_trade(shell, "M", 29);
    }
    market
}

/// The score under set 4, and now. It is taken before any promise has aged.
fn scores(market: &Market, name: &str, side: Side) -> [i32; 2] {
    [Model::Two, Model::Three].map(|model| market.score_under(model, name, side, 0).score)
}

fn summary(market: &Market, name: &str) -> ScoreSummary {
    market.score(name, Seller, TODAY).summary.unwrap()
}

#[test]
fn vouching_for_the_sister_alone_rates_nobody() {
    let mut market = ring();
    market.vouch("V", "M");
    assert_eq!(scores(&market, "M", Seller), [200, 200]);
    assert_eq!(summary(&market, "M").unrated, Some(Unrated::NoVouchedPartner));
}

#[test]
fn shells_reach_as_much_behind_an_operator_as_behind_a_vouched_firm() {
    for (paid, shells, before) in [("B", 3, ONE_PARTNER), ("B", 5, ONE_PARTNER), ("V", 5, 600)] {
        let mut market = ring();
        for shell in &SHELLS[..shells] {
            market.complete_trade(shell, paid, 0);
        }
        assert_eq!(scores(&market, "M", Seller), [before, ONE_PARTNER], "{paid}");
        assert_eq!(summary(&market, "M").operators, Some(1));
    }
}

#[test]
fn operator_as_a_partner_carries_no_shell_besides() {
    let mut market = ring();
    for shell in SHELLS {
        market.complete_trade(shell, "V", 0);
    }
    market.complete_trade("V", "M", 29);
    market.complete_trade("V", "M", 29);
    assert_eq!(scores(&market, "M", Seller)[1], ONE_PARTNER);
}

#[test]
fn operator_that_vouches_for_its_own_customers_stays_unrated() {
    let mut market = Market::with_known(&[]);
    for shell in SHELLS {
        market.complete_trade(shell, "V", 10);
        market.vouch("V", shell);
    }
    assert_eq!(scores(&market, "V", Seller), [200, 200]);
    assert_eq!(summary(&market, "V").unrated, Some(Unrated::NoVouchedPartner));
}

#[test]
fn report_says_that_one_operator_stands_behind_its_subsidiaries() {
    let mut market = ring();
    for shell in SHELLS {
        market.vouch("V", shell);
    }
    assert_eq!(scores(&market, "M", Seller), [600, 600]);
    assert_eq!(summary(&market, "M").operators, Some(1));
    market.vouch("W", "S1");
    assert_eq!(summary(&market, "M").operators, Some(2));
}

#[test]
fn shells_have_one_voice_for_each_operator_that_they_pay() {
    let mut market = ring();
    for shell in SHELLS {
        market.complete_trade(shell, "V", 0);
    }
    market.vouch("W", "K");
    let voices = [Model::Two, Model::Three].map(|model| count_under(model, &market, "M", &SHELLS, 100).counted);
    assert_eq!(voices, [2, 1]);
    // With a second operator to pay, all five counted.
    market.complete_trade("S1", "W", 0);
    let voices = [Model::Two, Model::Three].map(|model| count_under(model, &market, "M", &SHELLS, 100).counted);
    assert_eq!(voices, [5, 2]);
}

#[test]
fn totals_of_counted_partners_leave_out_the_shells() {
    let mut market = ring();
    market.complete_trade("B", "M", 10);
    let all = market.profile("M").facts(Seller, day(TODAY), Model::Three);
    let counted = summary(&market, "M").counted.unwrap();
    assert_eq!((all.orders, all.settled, all.partners), (11, 11, 6));
    assert_eq!((counted.orders, counted.settled, counted.partners), (1, 1, 1));
}

/// Amounts are private, so only the number of partners bounds this.
#[test]
fn three_small_invoices_earn_what_their_partners_allow() {
    for (sellers, bound) in [(["B", "K", "R"], 384), (["B", "B", "B"], ONE_PARTNER)] {
        let mut market = Market::with_known(&["B", "K", "R"]);
        for seller in sellers {
            market.complete_trade("M", seller, 0);
        }
        assert_eq!(scores(&market, "M", Buyer)[1], bound);
    }
}

#[test]
fn small_kept_promises_do_not_dilute_an_overdue_invoice() {
    let cost_after = |paid_invoices: usize, model: Model| {
        let mut market = Market::with_known(&["B"]);
        for _ in 0..paid_invoices {
            market.complete_trade("M", "B", 29);
        }
        let before = market.score_under(model, "M", Buyer, TODAY).score;
        let order = market.place_order("M", "B", 10);
        market.issue_invoice(&order, 20, 30);
        market.answer_invoice(&order, 21, true);
        before - market.score_under(model, "M", Buyer, TODAY).score
    };
    assert_eq!(cost_after(12, Model::Two), 11);
    assert_eq!([2, 12, 40].map(|paid| cost_after(paid, Model::Three)), [37; 3]);
}

#[test]
fn default_against_an_unvouched_firm_counts() {
    let mut market = Market::with_known(&["B"]);
    market.complete_trade("M", "B", 10);
    let before = market.score("M", Buyer, TODAY).score;
    let order = market.place_order("M", "X", 10);
    market.issue_invoice(&order, 20, 30);
    market.answer_invoice(&order, 21, true);
    let after = market.score("M", Buyer, TODAY);
    assert!(after.score < before && after.summary.unwrap().overdue_invoices == 1);
}

#[test]
fn shell_cannot_take_the_place_of_a_creditor() {
    let broken_by = |market: &Market| {
        let graph = market.graph_fixture();
        let (totals, _) = graph.with_graph(|graph| totals_by_reason(&market.profile("M"), Buyer, graph, day(TODAY)));
        totals[&Reason::Mark(Mark::Overdue)].weight
    };
    let mut market = Market::with_known(&["B"]);
    // Y counts only through B, as the shell would.
    market.complete_trade("Y", "B", 0);
    for creditor in [["X"; 4], ["Y"; 4]].concat() {
        let order = market.place_order("M", creditor, 10);
        market.issue_invoice(&order, 20, 30);
        market.answer_invoice(&order, 21, true);
    }
    let alone = broken_by(&market);
    market.complete_trade("S1", "B", 0);
    for _ in 0..9 {
        market.complete_trade("M", "S1", 10);
    }
    assert_eq!([alone, broken_by(&market)], [8 * FULL_WEIGHT; 2]);
}
