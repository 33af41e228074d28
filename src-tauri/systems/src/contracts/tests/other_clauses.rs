//! Table tests of clauses on quantities, payment, inspections and certificates, from events to the basis points owed.

use super::harness::*;
use crate::testing::amount;
use crate::testing::trade::{ORDER, SHIPMENT};
use serde_json::{Value, json};

#[test]
fn missing_and_rejected_goods_are_owed_by_value() {
    let owes = json!({"in-proportion": {"times": 12_000, "cap": 3_000}});
    let short = json!({"when": {"short": {}}, "owes": owes});
    let rejected = json!({"when": {"rejected": {}}, "owes": owes});
    let counted = |came, back| {
        concat_events(vec![
            arrival_events("20"),
            vec![receipt_event("counted", SHIPMENT, (came, back), "21")],
        ])
    };
    let more = || vec![plan_event("M", "S2", "B")];
    let rest = || vec![receipt_event("rest", "shipment:@M:S2", (2, 0), "30")];
    // B counts a parcel of its own, before M has sent anything.
    let nothing = vec![
        plan_event("B", "IN", "B"),
        receipt_event("none", "shipment:@B:IN", (0, 0), "12"),
    ];
    let after_the_end = |came, back| {
        vec![
            plan_event("M", "S1", "B"),
            order_change_event(json!({"cancel": {}})),
            movement_event("arrived", "C", "logistics.arrived", (SHIPMENT, "DEDUI", "03-03")),
            receipt_event("counted", SHIPMENT, (came, back), "03-03"),
        ]
    };
    assert_cases(
        &short,
        vec![
            ("all of it", counted(20, 0), "31", 0),
            ("more than ordered", counted(21, 0), "31", 0),
            ("a tenth is missing", counted(18, 0), "31", 1_200),
            ("all is missing, capped", counted(0, 0), "31", 3_000),
            ("not counted yet", arrival_events("20"), "31", 0),
            (
                "the rest is on its way",
                concat_events(vec![counted(18, 0), more()]),
                "31",
                0,
            ),
            (
                "the rest has come",
                concat_events(vec![counted(18, 0), more(), rest()]),
                "31",
                0,
            ),
            ("the seller has time to send the rest", counted(18, 0), "20", 0),
            ("and to send anything", nothing, "20", 0),
            ("cancelled, and counted after that", after_the_end(0, 0), "03-05", 0),
            (
                "found empty, and cancelled after that",
                concat_events(vec![counted(0, 0), vec![order_change_event(json!({"cancel": {}}))]]),
                "03-05",
                3_000,
            ),
        ],
    );
    assert_cases(
        &rejected,
        vec![
            ("a tenth was not taken", counted(20, 2), "31", 1_200),
            ("all was", counted(18, 0), "31", 0),
            ("cancelled, and not taken after that", after_the_end(20, 20), "03-05", 0),
        ],
    );
}

/// A line that is a tenth of the amount may be most of the value.
#[test]
fn lines_are_weighted_by_value_share() {
    let line = |name: &str, quantity: i64, share: Option<u32>| {
        let mut line = json!({"product": format!("product:@M:{name}"), "quantity": amount(quantity, "H87")});
        if let Some(share) = share {
            line["share"] = json!(share);
        }
        line
    };
    let clause = json!({"when": {"short": {}}, "owes": {"in-proportion": {"times": 10_000, "cap": 10_000}}});
    let missing = |lines: Value, came: &[(&str, i64)]| {
        let mut harness = ContractHarness::with_lines(lines, &clause);
        let line = |(name, quantity): &(&str, i64)| json!({"product": format!("product:@M:{name}"), "received": amount(*quantity, "H87")});
        let lines: Vec<Value> = came.iter().map(line).collect();
        harness.apply(&plan_event("M", "S1", "B"));
        let body = json!({"order": ORDER, "shipment": SHIPMENT, "lines": lines, "at": zoned_time("21")});
        harness.apply(&test_event("counted", "B", "marketplace.received", body));
        harness.outcome_at("31").share.0
    };
    let valued = json!([line("A", 90, Some(2_000)), line("B", 10, Some(8_000))]);
    assert_eq!(missing(valued, &[("A", 90), ("B", 5)]), 4_000);
    let alike = json!([line("A", 90, None), line("B", 10, None), line("C", 3, None)]);
    assert_eq!(missing(alike.clone(), &[("A", 90), ("B", 10)]), 3_333);
    assert_eq!(missing(alike, &[("D", 1)]), 10_000);
}

#[test]
fn denied_invoice_accrues_nothing() {
    let clause = json!({"when": {"unpaid": {"grace": 3}}, "owes": {"per-day": {"share": 10, "cap": 100}}});
    let owes = |owed: bool| {
        let body = json!({"invoice": "invoice:@M:I1", "owed": owed, "amount": ledger::Hash::of(b"amount")});
        test_event(&format!("owed {owed}"), "B", "marketplace.invoice-answered", body)
    };
    let denied = |then| concat_events(vec![vec![invoice_event("I1", "20"), owes(false)], then]);
    assert_cases(
        &clause,
        vec![
            ("denied", denied(vec![]), "25", 0),
            ("and owed after all", denied(vec![owes(true)]), "25", 20),
            ("and paid after all", denied(vec![payment_event("I1", "25")]), "31", 20),
            (
                "beside one that is not",
                denied(vec![invoice_event("I2", "21")]),
                "25",
                10,
            ),
        ],
    );
}

#[test]
fn invoice_is_paid_when_seller_confirms() {
    let clause = json!({"when": {"unpaid": {"grace": 3}}, "owes": {"per-day": {"share": 10, "cap": 100}}});
    assert_cases(
        &clause,
        vec![
            ("no invoice", vec![], "31", 0),
            (
                "paid in time",
                vec![invoice_event("I1", "20"), payment_confirmed_event("I1", true, "20")],
                "31",
                0,
            ),
            (
                "two days after grace",
                vec![invoice_event("I1", "20"), payment_confirmed_event("I1", true, "25")],
                "31",
                20,
            ),
            ("not paid, capped", vec![invoice_event("I1", "10")], "31", 100),
            (
                "in part only",
                vec![invoice_event("I1", "20"), payment_confirmed_event("I1", false, "20")],
                "25",
                20,
            ),
            (
                "by the buyer's own report",
                vec![invoice_event("I1", "20"), payment_event("I1", "19")],
                "25",
                0,
            ),
            (
                "which the seller corrects",
                vec![
                    invoice_event("I1", "20"),
                    payment_event("I1", "19"),
                    payment_confirmed_event("I1", true, "25"),
                ],
                "31",
                20,
            ),
            (
                "of five the one that is never paid counts",
                concat_events(vec![
                    ["I1", "I2", "I3", "I4"]
                        .iter()
                        .flat_map(|number| [invoice_event(number, "10"), payment_confirmed_event(number, true, "11")])
                        .collect(),
                    vec![invoice_event("I5", "12")],
                ]),
                "31",
                100,
            ),
            (
                "of two the later counts",
                vec![
                    invoice_event("I1", "20"),
                    payment_confirmed_event("I1", true, "25"),
                    invoice_event("I2", "18"),
                ],
                "25",
                40,
            ),
        ],
    );
}

#[test]
fn one_off_conditions_are_owed_once() {
    let failed = json!({"when": {"failed": {"inspector": "@T"}}, "owes": {"once": {"share": 200}}});
    let inspects = |who: &'static str, outcome: &str, at: &str| {
        let body =
            json!({"about": "lot:@M:COVERS", "outcome": outcome, "contract": "contract:@B:K1", "at": zoned_time(at)});
        test_event(&format!("{who} {outcome} {at}"), who, "supply-chain.inspected", body)
    };
    assert_cases(
        &failed,
        vec![
            ("passed", vec![inspects("T", "passed", "12")], "31", 0),
            ("failed", vec![inspects("T", "failed", "12")], "31", 200),
            ("not failed by then", vec![inspects("T", "failed", "12")], "11", 0),
            (
                "reported by another party",
                vec![inspects("B", "failed", "12")],
                "31",
                0,
            ),
            (
                "mended later",
                vec![inspects("T", "failed", "12"), inspects("T", "passed", "15")],
                "31",
                200,
            ),
            (
                "reported again, correctly",
                vec![inspects("T", "failed", "12"), inspects("T", "passed", "12")],
                "31",
                0,
            ),
        ],
    );
    let by = parse_short_date("10").to_string();
    let deposit = json!({"when": {"due": {"debtor": "buyer", "by": by}}, "owes": {"once": {"share": 2_000}}});
    let met = test_event(
        "met",
        "M",
        "contracts.met",
        json!({"contract": "contract:@B:K1", "clause": 0}),
    );
    assert_cases(
        &deposit,
        vec![
            ("not yet due", vec![], "10", 0),
            ("due", vec![], "11", 2_000),
            ("met", vec![met], "11", 0),
            (
                "no longer owed after mutual cancellation",
                vec![order_change_event(json!({"cancel": {}}))],
                "03-02",
                0,
            ),
        ],
    );
    let certified =
        json!({"when": {"uncertified": {"standard": "EN 71-3", "by": by}}, "owes": {"once": {"share": 300}}});
    let shown = json!({"contract": "contract:@B:K1", "clause": 0, "certificates": ["certificate:@T:Z1"]});
    assert_cases(
        &certified,
        vec![
            ("not yet", vec![], "10", 0),
            ("not shown", vec![], "11", 300),
            (
                "shown",
                vec![test_event("shown", "M", "contracts.shown", shown)],
                "11",
                0,
            ),
        ],
    );
}

#[test]
fn inspectors_have_separate_failure_limits() {
    let failed = |who| json!({"when": {"failed": {"inspector": who}}, "owes": {"once": {"share": 200}}});
    let mut harness = ContractHarness::with_clause(&failed("@T"));
    let other = ContractHarness::with_clause(&failed("@C")).contract.terms;
    harness.contract.terms.extend(other);
    for (lot, who) in ["C", "C", "C", "T"].into_iter().enumerate() {
        let body = json!({"about": format!("lot:@M:L{lot}"), "outcome": "failed", "contract": "contract:@B:K1", "at": zoned_time("12")});
        harness.apply(&test_event(
            &format!("found {lot}"),
            who,
            "supply-chain.inspected",
            body,
        ));
    }
    assert_eq!(
        (harness.outcome_at("31").share.0, harness.contract.failed.len()),
        (200, 4)
    );
}

#[test]
fn backdated_invoice_earns_a_penalty_no_sooner() {
    let clause = json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 10, "cap": 500}}});
    let mut harness = ContractHarness::with_clause(&clause);
    let body = json!({"number": "R1", "order": ORDER, "due": "2026-01-31T12:00:00.000Z",
        "payment_period": {"start": "2026-01-01T12:00:00.000Z", "days": 30}});
    harness.apply(&TestEvent("R1".to_owned(), "M", "marketplace.invoiced", body));
    assert_eq!(harness.contract.invoices[0].due.to_string(), "2026-03-31T12:00:00.000Z");
}
