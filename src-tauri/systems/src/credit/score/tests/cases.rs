//! Table tests of how a trade affects each side's score. M sells and B buys; B, K and R also trade with others, X does
//! not.

use super::super::Model;
use super::super::Side::{self, Buyer, Seller};
use super::customs_holds::CUSTOMS_CASES;
use super::empty_receipts::EMPTY_RECEIPT_CASES;
use super::market::Market;

/// Description, setup, the firm, side and day to score, and the expected components as (reason prefix, points).
pub(super) struct ScoreCase(
    pub(super) &'static str,
    pub(super) fn(&mut Market),
    pub(super) (&'static str, Side, i64),
    pub(super) &'static [(&'static str, i32)],
);

const DELIVERY_CASES: &[ScoreCase] = &[
    ScoreCase("a new firm starts at 200", |_| {}, ("M", Seller, 50), &[]),
    ScoreCase(
        "a carrier's timely delivery honours two commitments",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 25);
            market.receive_goods(&order, 26, true);
        },
        ("M", Seller, 26),
        &[("Orders delivered", 38), ("Delivered on time", 34)],
    ),
    ScoreCase(
        "so does a timely arrival reported by the buyer",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.receive_goods(&order, 30, true);
        },
        ("M", Seller, 30),
        &[("Orders delivered", 38), ("Delivered on time", 34)],
    ),
    ScoreCase(
        "the seller's report of timely arrival counts if the goods receipt follows soon",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "M", 25);
            market.receive_goods(&order, 36, true);
        },
        ("M", Seller, 36),
        &[("Orders delivered and accepted", 38), ("Delivered on time", 34)],
    ),
    ScoreCase(
        "the seller's report of timely arrival does not override the buyer's",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "M", 25);
            market.receive_goods(&order, 40, true);
        },
        ("M", Seller, 40),
        &[("Orders delivered", 38), ("Orders in dispute", 0)],
    ),
    ScoreCase(
        "arrival at a superseded delivery place is not timely",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 25);
            market.redirect_order(&order, 26, 30);
            market.receive_goods(&order, 36, true);
        },
        ("M", Seller, 36),
        &[("Orders delivered", 38)],
    ),
    ScoreCase(
        "a late scan counts at once, before anybody has counted the goods",
        |market| {
            market.build_reputation("M");
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 31);
        },
        ("M", Seller, 31),
        &[
            ("Orders delivered and accepted", 70),
            ("Delivered on time", 59),
            ("Orders delivered late", -37),
        ],
    ),
    ScoreCase(
        "a seller's own report of lateness counts",
        |market| {
            market.build_reputation("M");
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "M", 31);
        },
        ("M", Seller, 31),
        &[
            ("Orders delivered and accepted", 70),
            ("Delivered on time", 59),
            ("Orders delivered late", -37),
        ],
    ),
    ScoreCase(
        "lateness reported only by the buyer is a dispute",
        |market| {
            market.build_reputation("M");
            let order = market.place_order("B", "M", 10);
            market.receive_goods(&order, 40, true);
        },
        ("M", Seller, 40),
        &[
            ("Orders delivered and accepted", 101),
            ("Delivered on time", 54),
            ("Orders in dispute", 0),
        ],
    ),
    ScoreCase(
        "a carrier that corrects itself corrects the score",
        |market| {
            let order = market.place_order("B", "M", 10);
            let arrival = market.report_arrival(&order, "C", 35);
            market.receive_goods(&order, 36, true);
            market.correct_arrival(&order, "C", arrival, Some(29));
        },
        ("M", Seller, 36),
        &[("Orders delivered", 38), ("Delivered on time", 34)],
    ),
    ScoreCase(
        "a retracted arrival is ignored",
        |market| {
            market.build_reputation("M");
            let order = market.place_order("B", "M", 10);
            let arrival = market.report_arrival(&order, "C", 35);
            market.correct_arrival(&order, "C", arrival, None);
        },
        ("M", Seller, 36),
        &[("Orders delivered and accepted", 70), ("Delivered on time", 58)],
    ),
    ScoreCase(
        "a mutually cancelled order does not count",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 35);
            market.cancel_order(&order, 40);
        },
        ("M", Seller, 40),
        &[],
    ),
    ScoreCase(
        "goods that the buyer collects count as delivered on departure",
        |market| {
            let order = market.place_order_with_terms("B", "M", 10, ("FCA", "CNXIA"));
            market.report_movement(&order, "C", 25, ("departed", "CNXIA"));
            market.receive_goods(&order, 70, true);
        },
        ("M", Seller, 71),
        &[("Orders delivered and", 38)],
    ),
    ScoreCase(
        "and they are not missing while they are at sea",
        |market| {
            let order = market.place_order_with_terms("B", "M", 10, ("FCA", "CNXIA"));
            market.report_movement(&order, "C", 25, ("departed", "CNXIA"));
        },
        ("M", Seller, 65),
        &[],
    ),
    ScoreCase(
        "a repaid advance honours a commitment to the lender",
        |market| {
            let order = market.place_order("X", "M", 10);
            market.repay_advance(&order, "V", 50);
        },
        ("M", Seller, 50),
        &[("Advances repaid", 38)],
    ),
];

const DISPUTE_CASES: &[ScoreCase] = &[
    ScoreCase(
        "goods taken back and refunded count neither way",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 25);
            market.receive_goods(&order, 26, true);
            market.request_return(&order, 30, "defect", Some(true));
        },
        ("M", Seller, 30),
        &[("Delivered on time", 37), ("Problems that both", 0)],
    ),
    ScoreCase(
        "a refund that was promised and never came is a dispute",
        |market| {
            for (buyer, on) in [("B", 30), ("K", 31)] {
                let order = market.place_order(buyer, "M", 10);
                market.receive_goods(&order, 26, true);
                market.request_return(&order, on, "defect", None);
            }
        },
        ("M", Seller, 91),
        &[
            ("Orders delivered and accepted", 69),
            ("Delivered on time", 59),
            ("Orders in dispute", 0),
        ],
    ),
    ScoreCase(
        "a refund that never came, as the buyer says, is a dispute until the money is there",
        |market| {
            for (buyer, reason, comes) in [
                ("B", "defect", true),
                ("K", "defect", false),
                ("R", "withdrawal", false),
            ] {
                let order = market.place_order(buyer, "M", 10);
                market.receive_goods(&order, 26, true);
                let request = market.request_return(&order, 30, reason, Some(true));
                market.answer_refund(&order, 31, request, false);
                if comes {
                    market.answer_refund(&order, 32, request, true);
                }
            }
        },
        ("M", Seller, 32),
        &[
            ("Orders delivered and accepted by the buyer: 1", 37),
            ("Delivered on time, confirmed by another company: 3", 95),
            ("Problems that both", 0),
            ("Orders in dispute (no effect if all are with one partner): 2", -37),
        ],
    ),
    ScoreCase(
        "a buyer's withdrawal does not lower the seller's score",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.receive_goods(&order, 26, true);
            market.request_return(&order, 30, "withdrawal", Some(true));
        },
        ("M", Seller, 30),
        &[("Orders delivered and accepted", 37), ("Delivered on time", 35)],
    ),
    ScoreCase(
        "a dispute with one partner does not count, with two it counts as one",
        |market| {
            market.build_reputation("M");
            for buyer in ["B", "K"] {
                let order = market.place_order(buyer, "M", 10);
                market.receive_goods(&order, 26, false);
                market.request_return(&order, 27, "wrong", Some(false));
            }
        },
        ("M", Seller, 30),
        &[
            ("Orders delivered and accepted", 70),
            ("Delivered on time", 59),
            ("Orders in dispute", -37),
        ],
    ),
    ScoreCase(
        "goods that never arrived are a dispute",
        |market| {
            market.build_reputation("M");
            market.place_order("B", "M", 10);
            market.place_order("K", "M", 10);
        },
        ("M", Seller, 61),
        &[
            ("Orders delivered and accepted", 68),
            ("Delivered on time", 58),
            ("Orders in dispute", -36),
        ],
    ),
    ScoreCase(
        "a settled penalty awaits payment, a disputed one is open, a waived one does not count",
        |market| {
            for (share, buyer) in [(Some(100), "B"), (None, "K"), (Some(0), "R")] {
                let order = market.place_order(buyer, "M", 10);
                market.receive_goods(&order, 26, true);
                let claim = market.make_claim(&order, buyer, 30, 0);
                market.dispute_claim(&order, "M", 31, claim);
                share
                    .into_iter()
                    .for_each(|share| market.settle(&order, 32, claim, share));
            }
        },
        ("M", Seller, 32),
        &[
            ("Orders delivered and accepted", 72),
            ("Delivered on time", 87),
            ("Awards not yet paid", 0),
            ("Orders in dispute", 0),
        ],
    ),
    ScoreCase(
        "an undisputed claim that is met is remedied; an unanswered one stays open",
        |market| {
            for buyer in ["B", "K"] {
                let order = market.place_order(buyer, "M", 10);
                market.receive_goods(&order, 26, true);
                market.make_claim(&order, buyer, 30, 0);
                if buyer == "B" {
                    market.mark_met(&order, buyer, 40, 0);
                }
            }
        },
        ("M", Seller, 91),
        &[
            ("Orders delivered and accepted", 36),
            ("Delivered on time", 64),
            ("Problems that both", 0),
            ("Orders in dispute", 0),
        ],
    ),
];

const PAYMENT_CASES: &[ScoreCase] = &[
    ScoreCase(
        "timely payment confirmed by both sides honours two commitments",
        |market| drop(market.complete_trade("B", "K", 10)),
        ("B", Buyer, 41),
        &[("Invoices paid", 38), ("Paid on time", 34)],
    ),
    ScoreCase(
        "a buyer's own report of late payment counts",
        |market| {
            let order = market.place_order("B", "K", 10);
            market.issue_invoice(&order, 20, 30);
            let payment = market.report_payment(&order, 40);
            market.confirm_payment(&order, 41, Some(payment));
        },
        ("B", Buyer, 41),
        &[("Invoices paid, confirmed", 38), ("Invoices paid late", -30)],
    ),
    ScoreCase(
        "a waived amount does not count as paid",
        |market| {
            let order = market.place_order("B", "K", 10);
            market.issue_invoice(&order, 20, 30);
            market.confirm_payment(&order, 41, None);
        },
        ("B", Buyer, 41),
        &[],
    ),
    ScoreCase(
        "an unpaid invoice is overdue after the days allowed for bank transfers",
        |market| {
            drop(market.complete_trade("B", "K", -40));
            let order = market.place_order("B", "R", 10);
            market.issue_invoice(&order, 20, 30);
            market.answer_invoice(&order, 21, true);
        },
        ("B", Buyer, 36),
        &[
            ("Invoices paid, confirmed", 36),
            ("Paid on time", 34),
            ("Accepted invoices", -32),
        ],
    ),
    ScoreCase(
        "a denied invoice and an unconfirmed payment are disputes with the payee",
        |market| {
            let order = market.place_order("B", "K", 10);
            market.issue_invoice(&order, 20, 30);
            market.answer_invoice(&order, 21, false);
            let order = market.place_order("B", "R", 10);
            market.issue_invoice(&order, 20, 30);
            market.report_payment(&order, 30);
        },
        ("B", Buyer, 61),
        &[("Orders in dispute", 0)],
    ),
    ScoreCase(
        "ignoring the invoice for received goods for a month is a dispute with the payee",
        |market| {
            let order = market.place_order("B", "K", 10);
            market.report_arrival(&order, "C", 20);
            market.issue_invoice(&order, 20, 30);
            // No arrival is reported for these goods.
            let order = market.place_order("B", "R", 10);
            market.issue_invoice(&order, 20, 30);
        },
        ("B", Buyer, 61),
        &[("Orders in dispute (no effect if all are with one partner): 1", 0)],
    ),
    ScoreCase(
        "a silent buyer causes no dispute for the seller",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 20);
            market.issue_invoice(&order, 20, 30);
        },
        ("M", Seller, 61),
        &[],
    ),
    ScoreCase(
        "a good record as buyer does not count as seller",
        |market| drop(market.complete_trade("M", "K", 10)),
        ("M", Seller, 41),
        &[],
    ),
];

const DECAY_CASES: &[ScoreCase] = &[
    ScoreCase(
        "one partner counts for four promises, however much it buys",
        |market| (0..9).for_each(|trade| drop(market.complete_trade("B", "M", trade))),
        ("M", Seller, 30),
        &[("Orders delivered and accepted", 72), ("Delivered on time", 61)],
    ),
    ScoreCase(
        "every two years a promise counts half",
        |market| drop(market.complete_trade("B", "M", 10)),
        ("M", Seller, 26 + 730),
        &[("Orders delivered and accepted", 19), ("Delivered on time", 19)],
    ),
    ScoreCase(
        "negative events expire after five years",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 40);
        },
        ("M", Seller, 40 + 1_825),
        &[],
    ),
    ScoreCase(
        "one day before it did",
        |market| {
            let order = market.place_order("B", "M", 10);
            market.report_arrival(&order, "C", 40);
        },
        ("M", Seller, 40 + 1_824),
        &[("Orders delivered late", 0)],
    ),
];

#[test]
fn cases_give_expected_score_components_under_set_4() {
    let mut wrong = Vec::new();
    for ScoreCase(description, setup, (name, side, on), parts) in [
        DELIVERY_CASES,
        CUSTOMS_CASES,
        EMPTY_RECEIPT_CASES,
        DISPUTE_CASES,
        PAYMENT_CASES,
        DECAY_CASES,
    ]
    .into_iter()
    .flatten()
    {
        let mut market = Market::with_known(&["B", "K", "R"]);
        setup(&mut market);
        let score = market.score_under(Model::Two, name, *side, *on);
        let found: Vec<(&str, i32)> = score.parts[1..]
            .iter()
            .map(|part| (part.reason.en.as_deref().unwrap(), part.points))
            .collect();
        let same = found.len() == parts.len()
            && found
                .iter()
                .zip(*parts)
                .all(|(found, part)| found.0.starts_with(part.0) && found.1 == part.1);
        if !same {
            wrong.push(format!("{description}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
