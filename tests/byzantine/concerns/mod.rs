//! Tests every fact that stands against goods in the review of every decision, on the decider's own light desktop.
//!
//! Each row of the table has a trade of its own, and one more is clean. The facts arise when the goods are at the border.

mod checks;
mod competitor;
mod firms;
mod table;
mod trade;

use crate::outsiders::trade::in_days;
use checks::{Report, check_home, unknown_kinds};
use firms::{Firm, Firms, ROLES};
use goods::concerns::types::{ConcernKind, Decision};
use serde_json::json;
use table::{About, Fact};
use trade::{Trade, sign_all};

#[test]
#[ignore = "long: takes many steps"]
fn every_decision_shows_what_stands_against_the_goods() {
    let mut firms = Firms::start();
    set_up(&firms);
    // A busy desktop looks for records that do not name its firm once a minute, and when it starts.
    firms.restart(Firm::Carrier);

    let mut trades = all_trades(&firms);
    let mut report = Report::default();
    check_decisions(&firms, &trades, &mut report);
    report.settle(ROLES.to_vec(), |&(firm, _)| check_home(&trades, firm));
    check_recall_after_release(&mut trades[0], &mut report);
    check_ended_grant(&trades[0], &mut report);
    competitor::check(&firms, &trades, &mut report);
    assert!(report.wrong.is_empty(), "{}", report.wrong.join("\n"));
}

/// The clean one comes first.
fn all_trades(firms: &Firms) -> Vec<Trade<'_>> {
    let facts = ConcernKind::ALL.into_iter().flat_map(table::facts);
    let rows = std::iter::once(None).chain(facts.map(Some)).enumerate();
    rows.map(|(position, fact)| Trade::new(firms, position, fact)).collect()
}

fn set_up(firms: &Firms) {
    let trades = all_trades(firms);
    trade::make(firms, &trades);
    competitor::disparage(&trades[0]);
    trade::ship(firms, &trades);
    for trade in &trades {
        if let Some(fact) = trade.fact {
            trade.state(fact);
        }
    }
}

fn check_decisions(firms: &Firms, trades: &[Trade<'_>], report: &mut Report) {
    let mut open = Vec::new();
    let mut requests = Vec::new();
    let mut offers = Vec::new();
    for decision in Decision::ALL {
        for &firm in table::deciders(decision) {
            let columns = match (decision, firm) {
                (Decision::Financing, Firm::Seller) => &mut requests,
                (Decision::Financing, _) => &mut offers,
                _ => &mut open,
            };
            columns.push((decision, firm));
        }
    }
    report.check_reviews(trades, &open);
    sign_all(
        trades,
        Firm::Buyer,
        "marketplace.invoice-answered",
        Trade::invoice_answer,
    );
    report.check_reviews(trades, &requests);
    sign_all(trades, Firm::Seller, "credit.finance-asked", Trade::finance_request);
    sign_all(
        trades,
        Firm::Seller,
        "grants.given",
        |trade| json!({ "subject": trade.subject("shipment"), "reader": firms.party(Firm::Lender), "until": in_days(30) }),
    );
    report.check_reviews(trades, &offers);
}

/// News reaches a Home that has already been read, also that of an authority that has closed the case.
fn check_recall_after_release(clean: &mut Trade<'_>, report: &mut Report) {
    let release = clean.review(Decision::Releasing, Firm::Authority);
    clean.firms.sign_review(Firm::Authority, &release);
    clean.firms.desktop(Firm::Authority).wait_until_sent();
    let recall = Fact {
        kind: ConcernKind::Recall,
        about: About::Lot,
    };
    clean.state(recall);
    clean.fact = Some(recall);
    report.settle(ROLES.to_vec(), |&(firm, _)| {
        let wrong = check_home(std::slice::from_ref(clean), firm);
        wrong.iter().map(|one| format!("after the release: {one}")).collect()
    });
}

/// The lender keeps its copy of the shipment, which no longer proves that nothing has happened.
fn check_ended_grant(trade: &Trade<'_>, report: &mut Report) {
    let firms = trade.firms;
    let ended = json!({ "subject": trade.subject("shipment"), "reader": firms.party(Firm::Lender) });
    firms.sign(Firm::Seller, "grants.ended", [ended]);
    report.settle(vec![trade.review(Decision::Financing, Firm::Lender)], |call| {
        let review = firms.desktop(Firm::Lender).call(call.clone());
        let unknown = unknown_kinds(&review);
        let is_stale = !unknown.contains(ConcernKind::Counterfeit.name());
        Vec::from_iter(is_stale.then(|| format!("after the grant: only {unknown:?} are unknown")))
    });
}
