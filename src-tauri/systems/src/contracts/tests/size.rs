//! Tests that a contract's state stays below 16 KiB for any records, and that its packed form is canonical.

use super::harness::{ContractHarness, late_delivery_clause};
use crate::contracts::holds::{Hold, hold_limit};
use crate::contracts::invoices::{Invoice, Payment, invoice_limit};
use crate::contracts::observations::{EventReport, FailedInspection, Goods, TrackedShipment, failure_limit};
use crate::contracts::records::{Clause, Condition, Side, ThirdParty, ThirdPartyRole};
use crate::contracts::rules::{check_fits, check_size};
use crate::contracts::state::{Added, Claim, ContractState, OpenAmendment, SettlementProposal, Term};
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::money::Bps;
use crate::shared::state_parts::StoredPlace;
use crate::testing::{World, party};
use crate::{RuleSet, State};
use ledger::bytes::{from_base64, to_base64};
use ledger::{Hash, Subject};
use serde_json::{Value, json};

/// A worst-case contract with these clauses and this many lines: every list is full.
fn worst_case_contract(clauses: &[Clause], lines: usize, rules: RuleSet) -> ContractState {
    let (now, record, mark) = (World::start_time(), Hash::of(b""), "f".repeat(32));
    let report = EventReport { at: now, record };
    let sent = TrackedShipment {
        confirmed: Some(now),
        counted: Some(report),
        found: MAX_MILLIONTHS,
        had: Some(report),
        here: false,
        moved: Some(report),
        own: false,
        planned: false,
        shipment: mark.clone(),
    };
    let payment = Some(Payment {
        at: now,
        record: Some(record),
    });
    let invoice = Invoice {
        denied: true,
        due: now,
        invoice: mark.clone(),
        paid: payment,
        record: Some(record),
        sent: payment,
    };
    let hold = Hold {
        apart: false,
        filing: mark.clone(),
        from: now,
        record,
        // Packed, an open hold is the longer one.
        until: (rules == RuleSet::One).then_some(now),
    };
    let failure = FailedInspection {
        about: mark.clone(),
        at: now,
        by: party("T"),
        record,
    };
    let whole = Bps::WHOLE;
    let claim = Claim {
        as_of: now,
        before: whole,
        disputed: false,
        granted: whole,
        offer: Some(SettlementProposal {
            by: Side::Seller,
            record,
            share: whole,
        }),
        record,
        referred: None,
        settled: None,
        share: whole,
        until: now,
        worth: whole,
    };
    let term = |clause: &Clause| Term {
        claim: Some(claim.clone()),
        met: whole,
        shown: matches!(clause.when, Condition::Uncertified { .. }).then_some(record),
        ..Term::new(clause)
    };
    let inspected = clauses
        .iter()
        .filter(|clause| matches!(clause.when, Condition::Failed { .. }));
    let name = "d".repeat(200 - "order:".len() - party("B").to_string().len() - 1);
    let order = Subject::owned("order", &party("B"), &name).unwrap();
    let harness = ContractHarness::with_clause(&late_delivery_clause(0, true));
    let mut contract = ContractState {
        ended: Some(now),
        failed: vec![failure; failure_limit(rules) * inspected.count()],
        goods: Goods {
            ordered: vec![MAX_MILLIONTHS; lines],
            parts: None,
            products: vec![mark; lines],
            received: vec![MAX_MILLIONTHS; lines],
            rejected: vec![MAX_MILLIONTHS; lines],
            shares: vec![9_999; lines],
        },
        holds: vec![hold; hold_limit(rules)],
        invoices: vec![invoice; invoice_limit(rules)],
        left: Some(Side::Seller),
        links: vec![order, Subject::party(&party("B")), Subject::party(&party("M"))],
        place: StoredPlace {
            gln: Some("4012345000009".to_owned()),
            locode: Some("DEDUI".to_owned()),
            name: "\u{20000}".repeat(100),
        },
        shipments: vec![sent; 12],
        terms: clauses.iter().map(term).collect(),
        ..harness.contract
    };
    // Each clause has an inspector of its own.
    let mut failures = contract.failed.chunks_mut(failure_limit(rules));
    for (i, term) in contract.terms.iter_mut().enumerate() {
        if let Condition::Failed { inspector } = &mut term.clause.when {
            *inspector = party(&format!("T{i}"));
            failures
                .next()
                .unwrap()
                .iter_mut()
                .for_each(|failure| failure.by = *inspector);
        }
    }
    contract.compact();
    contract
}

#[test]
fn largest_valid_contract_fits_state_limit() {
    for rules in RuleSet::ALL {
        let max_bytes = max_state_bytes(rules);
        assert!(
            (15_000..=ledger::limits::STATE_BYTES).contains(&max_bytes),
            "{rules:?}: {max_bytes} bytes"
        );
    }
}

#[test]
fn largest_dense_contract_fits_state_limit() {
    let inspected = json!({"when": {"failed": {"inspector": party("T")}}, "owes": {"once": {"share": 10_000}}});
    let mut max_bytes = 0;
    for (clause, shipments) in [
        (late_delivery_clause(60, false), 100),
        (inspected.clone(), 100),
        (inspected, 75),
    ] {
        for many in 1..13 {
            let clauses: Vec<Clause> = vec![serde_json::from_value(clause.clone()).unwrap(); many];
            let Some(lines) = (1..21).rfind(|lines| check_size(clauses.iter(), *lines, shipments, 0).is_ok()) else {
                continue;
            };
            let mut contract = worst_case_contract(&clauses, lines, RuleSet::Two);
            // Densely packed, a shipment without counted goods is the longer one.
            contract.shipments[0].found = 0;
            contract.shipments.resize(shipments + 2, contract.shipments[0].clone());
            contract.shipments[..11]
                .iter_mut()
                .for_each(|tracked| tracked.found = 0);
            contract.compact();
            let state = State::Contract(Box::new(contract));
            let bytes = state.to_canonical();
            assert_eq!(State::parse(&bytes).unwrap(), state);
            max_bytes = max_bytes.max(bytes.len());
        }
    }
    assert!(
        (15_000..=ledger::limits::STATE_BYTES).contains(&max_bytes),
        "{max_bytes} bytes"
    );
}

#[test]
fn largest_amended_and_referred_contract_fits_state_limit() {
    let now = World::start_time();
    let record = Hash::of(b"");
    let inspected = json!({"when": {"failed": {"inspector": party("T")}}, "owes": {"once": {"share": 10_000}}});
    let mut max_bytes = 0;
    for clause in [late_delivery_clause(60, false), inspected] {
        let clause: Clause = serde_json::from_value(clause).unwrap();
        for (many, lines) in (1..13).flat_map(|many| [1, 4, 8, 12, 16, 20].map(|lines| (many, lines))) {
            let mut contract = worst_case_contract(&vec![clause.clone(); many], lines, RuleSet::Two);
            contract.third_party = Some(ThirdParty {
                party: party("T"),
                role: ThirdPartyRole::Arbitrator,
                days: 180,
            });
            contract.amendment = Some(OpenAmendment {
                by: Side::Seller,
                record,
                terms: record,
            });
            for term in &mut contract.terms {
                term.added = Some(Added {
                    at: now,
                    count: u32::MAX,
                });
                term.limit = Some(Bps::WHOLE);
                term.claim.as_mut().unwrap().referred = Some(now);
            }
            if check_fits(&contract).is_ok() {
                max_bytes = max_bytes.max(State::Contract(Box::new(contract)).to_canonical().len());
            }
        }
    }
    assert!(
        (15_000..=ledger::limits::STATE_BYTES).contains(&max_bytes),
        "{max_bytes} bytes"
    );
}

#[test]
fn rejects_non_canonical_packed_form() {
    let clause = serde_json::from_value(late_delivery_clause(0, true)).unwrap();
    let contract = worst_case_contract(&[clause], 1, RuleSet::Two);
    let mut written_out = contract.to_unpacked_json();
    written_out["form"] = json!("contract.1");
    assert!(serde_json::from_value::<State>(written_out).is_err());
    let good = serde_json::to_value(State::Contract(Box::new(contract))).unwrap();
    let bytes = from_base64(good["packed"].as_str().unwrap()).unwrap();
    let is_read = |bytes: &[u8]| {
        let mut state = good.clone();
        state["packed"] = json!(to_base64(bytes));
        serde_json::from_value::<State>(state).is_ok()
    };
    assert!(is_read(&bytes));
    assert!((0..bytes.len()).step_by(97).all(|end| !is_read(&bytes[..end])));
    assert!(!is_read(&[&bytes[..], &[0]].concat()) && !is_read(&[0; 5]));
}

/// The fuzzer seed was written from the protocol's table, independently of this code.
#[test]
fn packed_form_matches_protocol() {
    let bytes = include_bytes!("../../../../../tests/fuzz_targets/packed-contract.json").trim_ascii_end();
    let state = State::parse(bytes).unwrap();
    assert_eq!(state.to_canonical(), bytes);
    let State::Contract(contract) = state else {
        panic!("not a contract")
    };
    assert!(contract.condensed && contract.holds[0].apart && contract.holds[1].until.is_none());
    assert_eq!(contract.invoices[0].paid.map(|paid| paid.at), Some(contract.by));
    assert_eq!(
        (contract.failed[0].by, contract.shipments[0].found),
        (contract.buyer, 5)
    );
}

/// The size in bytes of the largest contract; also asserts that each one round-trips.
fn max_state_bytes(rules: RuleSet) -> usize {
    let certified = |standard: usize| json!({"uncertified": {"standard": "\u{20000}".repeat(standard), "issuer": party("T"), "by": World::start_time().to_string()}});
    let inspected = json!({"failed": {"inspector": party("T")}});
    let clause = |when: &Value| -> Clause {
        serde_json::from_value(json!({"when": when, "owes": {"once": {"share": 10_000}}})).unwrap()
    };
    let mut max_bytes = 0;
    for when in [certified(1), certified(30), certified(100), inspected] {
        for many in 1..13 {
            let clauses = vec![clause(&when); many];
            let lines = (1..21)
                .take_while(|lines| check_size(clauses.iter(), *lines, 0, 0).is_ok())
                .last();
            let size = |lines| {
                let state = State::Contract(Box::new(worst_case_contract(&clauses, lines, rules)));
                let bytes = state.to_canonical();
                assert_eq!(State::parse(&bytes).unwrap(), state);
                bytes.len()
            };
            max_bytes = max_bytes.max(lines.map_or(0, size));
        }
    }
    max_bytes
}
