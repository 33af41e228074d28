//! Whatever people say, a contract stays below 16 KiB.

use super::heard::{Listener, late};
use crate::State;
use crate::contracts::heard::{Failure, Goods, Hold, Invoice, Sent, Word};
use crate::contracts::records::{Clause, Condition, Side};
use crate::contracts::rules::fits;
use crate::contracts::state::{Claim, ContractState, Proposal, Term};
use crate::shared::check::MOST;
use crate::shared::money::Bps;
use crate::shared::standing::Spot;
use crate::testing::{World, party};
use ledger::{Hash, Subject};
use serde_json::{Value, json};

/// A contract on which everything has happened that can, with these clauses and so many lines.
#[expect(clippy::too_many_lines, reason = "every member at its greatest")]
fn full(clauses: &[Clause], lines: usize) -> ContractState {
    let (now, record, mark) = (World::now(), Hash::of(b""), "f".repeat(32));
    let word = Word { at: now, record };
    let sent = Sent {
        confirmed: Some(now),
        counted: Some(word),
        found: MOST,
        had: Some(word),
        here: false,
        moved: Some(word),
        own: false,
        planned: false,
        shipment: mark.clone(),
    };
    let invoice = Invoice {
        denied: true,
        due: now,
        invoice: mark.clone(),
        paid: Some(word),
        record,
        sent: Some(word),
    };
    let hold = Hold {
        apart: false,
        filing: mark.clone(),
        from: now,
        record,
        until: Some(now),
    };
    let failure = Failure {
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
        offer: Some(Proposal {
            by: Side::Seller,
            record,
            share: whole,
        }),
        record,
        settled: None,
        share: whole,
        until: now,
        worth: whole,
    };
    let term = |clause: &Clause| Term {
        claim: Some(claim.clone()),
        clause: clause.clone(),
        met: whole,
        shown: matches!(clause.when, Condition::Uncertified { .. }).then_some(record),
    };
    let inspected = clauses
        .iter()
        .filter(|clause| matches!(clause.when, Condition::Failed { .. }));
    let name = "d".repeat(200 - "order:".len() - party("B").to_string().len() - 1);
    let order = Subject::owned("order", &party("B"), &name).unwrap();
    let listener = Listener::with(&late(0, true));
    ContractState {
        ended: Some(now),
        failed: vec![failure; 2 * inspected.count()],
        goods: Goods {
            ordered: vec![MOST; lines],
            products: vec![mark; lines],
            received: vec![MOST; lines],
            rejected: vec![MOST; lines],
            shares: vec![9_999; lines],
        },
        holds: vec![hold; 6],
        invoices: vec![invoice; 4],
        left: Some(Side::Seller),
        links: vec![order, Subject::party(&party("B")), Subject::party(&party("M"))],
        place: Spot {
            gln: Some("4012345000009".to_owned()),
            locode: Some("DEDUI".to_owned()),
            name: "\u{20000}".repeat(100),
        },
        shipments: vec![sent; 12],
        terms: clauses.iter().map(term).collect(),
        ..listener.contract
    }
}

#[test]
fn a_contract_that_fits_stays_below_its_limit() {
    let certified = |standard: usize| json!({"uncertified": {"standard": "\u{20000}".repeat(standard), "issuer": party("T"), "by": World::now().to_string()}});
    let inspected = json!({"failed": {"inspector": party("T")}});
    let clause = |when: &Value| -> Clause {
        serde_json::from_value(json!({"when": when, "owes": {"once": {"share": 10_000}}})).unwrap()
    };
    let mut most = 0;
    for when in [certified(1), certified(30), certified(100), inspected] {
        for many in 1..13 {
            let clauses = vec![clause(&when); many];
            let lines = (1..21).take_while(|lines| fits(clauses.iter(), *lines).is_ok()).last();
            let size = |lines| State::Contract(Box::new(full(&clauses, lines))).to_canonical().len();
            most = most.max(lines.map_or(0, size));
        }
    }
    assert!((15_000..=ledger::limits::STATE_BYTES).contains(&most), "{most} bytes");
}
