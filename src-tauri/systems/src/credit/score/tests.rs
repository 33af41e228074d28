//! Tests of credit scores and profiles for honest and dishonest firms.

mod attacks;
mod awards;
mod customs_holds;
mod deliveries;
mod empty_receipts;

mod cases;
mod disjoint_paths;
mod frozen;
mod honesty;
mod market;
mod overdue;
mod payments;
mod propagation;
mod quorum;
mod random_market;
mod shells;
mod simulated_year;

use super::{Model, Side};
use market::{Market, day};

#[test]
fn points_add_up_and_reasons_have_three_languages() {
    let mut market = Market::with_known(&["B", "K", "R"]);
    for (number, buyer) in ["B", "K", "R", "X"].into_iter().enumerate() {
        let order = market.place_order(buyer, "M", 10 + i64::try_from(number).unwrap());
        market.report_arrival(&order, "C", if number == 1 { 45 } else { 25 });
        market.receive_goods(&order, 46, true);
        market.invoice_and_pay(&order, 50);
    }
    for side in [Side::Seller, Side::Buyer] {
        let score = market.score("M", side, 100);
        assert_eq!(score.parts.iter().map(|part| part.points).sum::<i32>(), score.score);
        assert_eq!((score.model.as_str(), score.as_of), ("score-3", market.height()));
        for part in &score.parts {
            assert_eq!(part.reason.texts().count(), 3);
            assert!(part.records.iter().all(|record| market.has_record(record)));
        }
        let supported = score.parts.iter().filter(|part| !part.records.is_empty());
        assert_eq!(supported.count(), if side == Side::Seller { 4 } else { 0 });
    }
}

#[test]
fn profile_resumes_from_snapshot() {
    let mut market = Market::with_known(&["B"]);
    let order = market.complete_trade("B", "M", 10);
    let snapshot = serde_json::to_string(&market.profile("M")).unwrap();
    let until = market.records.len();
    market.request_return(&order, 60, "defect", Some(true));
    let mut resumed: super::Profile = serde_json::from_str(&snapshot).unwrap();
    market.update_profile(&mut resumed, until);
    assert_eq!(resumed, market.profile("M"));
}

#[test]
fn commuting_records_give_same_profile_in_any_order() {
    let mut market = Market::with_known(&["B"]);
    let order = market.place_order("B", "M", 10);
    market.report_arrival(&order, "C", 20);
    market.issue_invoice(&order, 21, 40);
    let before = market.records.len();
    market.receive_goods(&order, 22, true);
    market.answer_invoice(&order, 22, true);
    market.report_payment(&order, 22);
    market.make_claim(&order, "B", 22, 0);
    market.request_return(&order, 22, "defect", None);
    let straight = market.profile("M");
    for turn in 1..5 {
        market.records[before..].rotate_left(1);
        if turn % 2 == 0 {
            market.records[before..].reverse();
        }
        let bytes = |profile: &super::Profile| ledger::canonical::to_bytes(profile).unwrap();
        assert_eq!(bytes(&market.profile("M")), bytes(&straight));
    }
}

#[test]
fn missing_referenced_record_leaves_profile_unchanged() {
    let mut market = Market::with_known(&[]);
    market.place_order("B", "M", 10);
    let (record, payload, time) = &market.records[1];
    let mut profile = super::Profile::new(crate::testing::party("M"));
    let committed = crate::CommittedRecord {
        record,
        payload,
        height: 2,
        time: *time,
    };
    let missing = profile.add(&committed, |_| None).unwrap_err();
    assert_eq!(missing.0, market.records[0].0.id());
    assert_eq!(profile, super::Profile::new(crate::testing::party("M")));
}

#[test]
fn statistics_match_the_events() {
    let mut market = Market::with_known(&["B", "K"]);
    let late = market.place_order("B", "M", 10);
    market.report_arrival(&late, "C", 40);
    market.receive_goods(&late, 41, true);
    market.complete_trade("B", "M", 60);
    market.place_order("K", "M", 90);
    let facts = market.profile("M").facts(Side::Seller, day(100), Model::Three);
    assert_eq!((facts.orders, facts.open, facts.settled, facts.partners), (3, 1, 2, 2));
    assert_eq!(
        (facts.late, facts.in_time.unwrap().0, facts.held, facts.disputed),
        (1, 5_000, 0, 0)
    );
    let buyer = market.profile("B").facts(Side::Buyer, day(100), Model::Three);
    assert_eq!((buyer.orders, buyer.open, buyer.settled), (2, 0, 1));
}

#[test]
fn overall_score_uses_role_with_faults() {
    let mut market = Market::with_known(&["B", "K", "R"]);
    ["B", "K", "R"]
        .iter()
        .for_each(|seller| drop(market.complete_trade(seller, "M", 10)));
    let overall = |market: &Market| {
        let [merchant, buyer] = [Side::Seller, Side::Buyer].map(|side| market.score("M", side, 99));
        super::overall_side(&merchant, &buyer)
    };
    assert_eq!(overall(&market), Side::Seller);
    let order = market.place_order("M", "B", 20);
    market.issue_invoice(&order, 21, 30);
    market.answer_invoice(&order, 22, true);
    assert_eq!(overall(&market), Side::Buyer);
    assert_eq!(market.score("M", Side::Buyer, 99).score, 200);
}
