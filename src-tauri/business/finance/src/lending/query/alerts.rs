//! Finds what threatens the trade behind a financing or a guarantee, from the records that its lender reads.

use super::invoiced_orders;
use crate::lending::types::LendingAlert;
use base::error::Result;
use goods::concerns::Finder;
use goods::concerns::types::{ConcernKind, Concerns};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::view::{InvoiceStatus, ReturnStatus};
use systems::shared::money::Bps;
use systems::{Payload, RowStatus};
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{names, views};

/// The alerts of a position other than arrears and limits.
pub(crate) fn find(pending: &PendingView<'_>, finder: &mut Finder<'_>, view: &View) -> Result<Vec<LendingAlert>> {
    let mut alerts = Vec::new();
    match view {
        View::Finance(finance) => {
            let concerns = finder.of(&finance.subject)?;
            return of_invoice(pending, &finance.invoice, &concerns);
        }
        View::Loan(loan) if loan.contested => alerts.push(LendingAlert::Dispute),
        View::Guarantee(guarantee) => {
            let contract = names::row(pending.workspace, &guarantee.contract)?;
            if contract.has_status(RowStatus::Disputed) {
                alerts.push(LendingAlert::Dispute);
            }
            if guarantee.calls.iter().any(|call| call.open > Bps(0)) {
                alerts.push(LendingAlert::Called);
            }
        }
        _ => {}
    }
    Ok(alerts)
}

fn of_invoice(pending: &PendingView<'_>, invoice: &Subject, concerns: &Concerns) -> Result<Vec<LendingAlert>> {
    let mut alerts = Vec::new();
    for order in invoiced_orders(pending, invoice)? {
        let mut more = of_invoiced_order(pending, invoice, &order)?;
        more.retain(|alert| !alerts.contains(alert));
        alerts.extend(more);
    }
    // A recall of some of the product's lots counts only while the shipped lots are unknown.
    alerts.retain(|alert| *alert != LendingAlert::Recall || concerns.unknown.contains(&ConcernKind::Recall));
    for concern in &concerns.found {
        let alert = if concern.kind == ConcernKind::Recall {
            LendingAlert::Recall
        } else {
            LendingAlert::Goods
        };
        if !alerts.contains(&alert) {
            alerts.push(alert);
        }
    }
    Ok(alerts)
}

/// Alerts for an open return, a disputed invoice or claim, and a recall of an ordered product or any of its lots.
fn of_invoiced_order(pending: &PendingView<'_>, invoice: &Subject, subject: &Subject) -> Result<Vec<LendingAlert>> {
    let Some(found) = pending.find(subject)? else {
        return Ok(Vec::new());
    };
    let Some(View::Order(order)) = views::build_view(pending, subject, &found.entry, &found.records)? else {
        return Ok(Vec::new());
    };
    let mut invoices = order.invoices.iter();
    let is_denied = invoices.any(|billed| billed.subject == *invoice && billed.standing == InvoiceStatus::Disputed);
    let mut is_recalled = false;
    for line in &order.lines {
        let product = names::row(pending.workspace, &line.product)?;
        is_recalled |= product.recalled || product.recalled_lots.is_some_and(|lots| lots > 0);
    }
    let mut alerts = Vec::new();
    if order.returns.iter().any(|case| case.standing != ReturnStatus::Ended) {
        alerts.push(LendingAlert::Return);
    }
    if is_denied || has_disputed_claim(&found.records) {
        alerts.push(LendingAlert::Dispute);
    }
    if is_recalled {
        alerts.push(LendingAlert::Recall);
    }
    Ok(alerts)
}

/// Whether a disputed claim may be neither awarded nor settled. A lender cannot read the contract, so this looks at the
/// contract's records in the order's history. These lack the offers, which say what a settlement is for. A clause is
/// settled only once, so a dispute has certainly ended when there are as many settlements as claimed clauses.
fn has_disputed_claim(records: &[DecodedRecord]) -> bool {
    let mut clause_of_claim = BTreeMap::new();
    let mut claimed = BTreeSet::new();
    let mut disputed = BTreeSet::new();
    let mut settlements = 0;
    for decoded in records {
        match &decoded.payload {
            Payload::ContractClaimed(record) => {
                let clause = (&record.contract, record.clause);
                clause_of_claim.insert(decoded.stored.record.id(), clause);
                claimed.insert(clause);
            }
            Payload::ClaimDisputed(record) => disputed.extend(clause_of_claim.get(&record.claim).copied()),
            Payload::DisputeAnswered(record) => {
                if let Some(clause) = record.award().and_then(|(claim, _)| clause_of_claim.get(&claim)) {
                    claimed.remove(clause);
                    disputed.remove(clause);
                }
            }
            Payload::SettlementAccepted(_) => {
                settlements += 1;
                if settlements >= claimed.len() {
                    disputed.clear();
                }
            }
            _ => {}
        }
    }
    !disputed.is_empty()
}
