//! Tests on random markets that a true report never lowers its author's score.

use super::super::Side::{Buyer, Seller};
use super::super::{Model, overall_side};
use super::market::Market;
use super::random_market::{Trade, random_market};

/// As a seller, as a buyer and overall.
fn scores(market: &Market, model: Model, name: &str, on: i64) -> [i32; 3] {
    let [seller, buyer] = [Seller, Buyer].map(|side| market.score_under(model, name, side, on));
    let overall = if overall_side(&seller, &buyer) == Seller {
        &seller
    } else {
        &buyer
    };
    [seller.score, buyer.score, overall.score]
}

/// The number of true reports, each added alone to a market of silent firms, after which their author scores less.
fn costly_reports(model: Model, seed: u64) -> usize {
    let (mut market, trades) = random_market(seed, 0);
    let silent_records = market.records.len();
    let mut costly = 0;
    for Trade {
        order,
        seller,
        buyer,
        arrived,
        paid,
    } in &trades
    {
        for (author, on) in [(seller, arrived), (buyer, paid)] {
            let Some(on) = *on else { continue };
            let silent = scores(&market, model, author, 115);
            if author == seller {
                market.report_arrival(order, seller, on);
            } else {
                market.report_payment(order, on);
            }
            let honest = scores(&market, model, author, 115);
            costly += usize::from(honest.iter().zip(silent).any(|(honest, silent)| *honest < silent));
            market.records.truncate(silent_records);
        }
    }
    costly
}

#[test]
fn reporting_honestly_never_scores_worse_than_silence() {
    assert!((0..25).any(|seed| costly_reports(Model::Two, seed) > 0));
    for seed in 0..25 {
        assert_eq!(costly_reports(Model::Three, seed), 0, "seed {seed}");
    }
}
