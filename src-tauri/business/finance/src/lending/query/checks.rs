//! Checks the invoice of a request for finance: who has signed what, and what this computer cannot know.
//! A lender wants to know three things: has the buyer accepted the invoice, has it received the goods, and is the
//! invoice free of other pledges?

use super::{invoiced_orders, visibility};
use crate::lending::types::{FinanceChecks, InvoiceCheck, InvoiceFinding};
use base::error::{ErrorCode, Result};
use goods::concerns::types::ConcernKind;
use ledger::Subject;
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{names, views};

pub(crate) fn read(workspace: &Workspace, subject: &Subject) -> Result<FinanceChecks> {
    let pending = workspace.pending();
    let Some(View::Finance(view)) = pending.view(subject)? else {
        return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
    };
    let invoice = &view.invoice;
    let unshared = visibility::unshared(&pending, &view)?;
    let state = pending.state(invoice)?;
    // A lender that was passed over keeps a copy that is no longer current.
    let is_current = !workspace.node.is_withheld(invoice)?;
    let Some(facts) = state.as_deref().and_then(State::invoice).filter(|_| is_current) else {
        let checks = vec![unsigned(InvoiceFinding::InvoiceUnknown)];
        return Ok(FinanceChecks { checks, unshared });
    };
    let mut receipt = check_receipt(&pending, invoice)?;
    // A receipt passes only if nothing is known against the goods, and no hold or shipment is hidden from the lender.
    if receipt.passed {
        let concerns = goods::concerns::of(workspace, subject)?;
        let is_hidden = subject.owner() != Some(workspace.party())
            && unshared.iter().any(|hidden| hidden.r#type == SubjectType::Shipment);
        receipt.passed = concerns.found.is_empty() && !concerns.unknown.contains(&ConcernKind::Hold) && !is_hidden;
    }
    let pledge = match facts.pledged {
        None => InvoiceFinding::NotPledged,
        Some(pledged) if pledged == subject => InvoiceFinding::PledgedHere,
        Some(_) => InvoiceFinding::PledgedElsewhere,
    };
    let checks = vec![check_acceptance(&pending, invoice)?, receipt, unsigned(pledge)];
    Ok(FinanceChecks { checks, unshared })
}

/// A check whose finding rests on no signed record.
const fn unsigned(finding: InvoiceFinding) -> InvoiceCheck {
    use InvoiceFinding::{Accepted, NotPledged, PledgedHere, Received};
    InvoiceCheck {
        finding,
        passed: matches!(finding, Accepted | Received | NotPledged | PledgedHere),
        by: None,
        at: None,
    }
}

fn signed(workspace: &Workspace, finding: InvoiceFinding, decoded: &DecodedRecord) -> Result<InvoiceCheck> {
    let author = PartyRef::Party(*decoded.stored.record.party());
    Ok(InvoiceCheck {
        by: Some(names::display_name(workspace, &author)?),
        at: Some(decoded.stored.time.to_string()),
        ..unsigned(finding)
    })
}

fn is_by_seller(decoded: &DecodedRecord, invoice: &Subject) -> bool {
    invoice.owner() == Some(*decoded.stored.record.party())
}

/// Only the buyer's own answer counts, not one that the seller entered for it.
fn check_acceptance(pending: &PendingView<'_>, invoice: &Subject) -> Result<InvoiceCheck> {
    let history = pending.history(invoice)?;
    let accepts = |decoded: &&DecodedRecord| {
        matches!(&decoded.payload, Payload::InvoiceAnswered(answer) if answer.owed) && !is_by_seller(decoded, invoice)
    };
    match history.iter().find(accepts) {
        Some(answer) => signed(pending.workspace, InvoiceFinding::Accepted, answer),
        None => Ok(unsigned(InvoiceFinding::NotAccepted)),
    }
}

/// Covers every order of the invoice. A receipt that the seller entered for its customer proves nothing to a lender.
fn check_receipt(pending: &PendingView<'_>, invoice: &Subject) -> Result<InvoiceCheck> {
    let mut is_whole = true;
    let mut receipts = Vec::new();
    for subject in invoiced_orders(pending, invoice)? {
        let Some(found) = pending.find(&subject)? else {
            return Ok(unsigned(InvoiceFinding::ReceiptUnknown));
        };
        let Some(View::Order(order)) = views::build_view(pending, &subject, &found.entry, &found.records)? else {
            return Ok(unsigned(InvoiceFinding::ReceiptUnknown));
        };
        // Rejected or returned goods make the receipt partial, since the buyer may not pay for them.
        is_whole &= order.complete
            && order
                .lines
                .iter()
                .all(|line| line.rejected.value == 0 && line.returned.value == 0);
        for decoded in found.records {
            if matches!(&decoded.payload, Payload::GoodsReceived(receipt) if receipt.order == subject) {
                if is_by_seller(&decoded, invoice) {
                    is_whole = false;
                } else {
                    receipts.push(decoded);
                }
            }
        }
    }
    match receipts.iter().max_by_key(|receipt| receipt.stored.time) {
        Some(receipt) if is_whole => signed(pending.workspace, InvoiceFinding::Received, receipt),
        Some(receipt) => signed(pending.workspace, InvoiceFinding::PartlyReceived, receipt),
        None => Ok(unsigned(InvoiceFinding::NotReceived)),
    }
}
