//! Drafts and reviews the invoice or credit note that an input gives.

use super::credit_note;
use super::invoice::{self, Occasion};
use super::prepared::{Prepared, records_of};
use super::replaced::Replaced;
use crate::billing::types::{BillingDraft, BillingInput};
use crate::billing::{set_off, vat};
use crate::dispatches::goods_issue;
use crate::dispatches::goods_issue::types::GoodsIssue;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::records::details::Change;
use workspace::signing::plan::Plan;
use workspace::signing::types::{Correcting, Review};

/// An input about an invoice makes a credit note, and any other an invoice. A correction keeps the kind of document.
fn prepare(workspace: &Workspace, input: &BillingInput, corrects: Option<&Correcting>) -> Result<Prepared> {
    let about = parse_subject(&input.about)?;
    if about.is_a(SubjectType::Partner) && workspace.pending().state(&about)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("about").with("value", &about));
    }
    let replaced = corrects
        .map(|corrects| Replaced::read(workspace, corrects))
        .transpose()?;
    match &replaced {
        Some(note) if note.invoiced.is_none() => credit_note::prepare(workspace, &about, input, Some(note)),
        None if about.is_a(SubjectType::Invoice) => {
            set_off::require_confirmed(&workspace.pending(), &about)?;
            credit_note::prepare(workspace, &about, input, None)
        }
        Some(invoice) => {
            invoice.require_uncancelled(workspace)?;
            invoice::prepare(workspace, &about, input, Some(invoice), Occasion::Entered)
        }
        None => invoice::prepare(workspace, &about, input, None, Occasion::Entered),
    }
}

/// The invoice or credit note that this input gives, with proposals for what it leaves out.
pub(crate) fn draft(
    workspace: &Workspace,
    input: &BillingInput,
    corrects: Option<&Correcting>,
) -> Result<BillingDraft> {
    let plan = Plan::replacing(workspace, corrects)?;
    Ok(prepare(plan.after(), input, corrects)?.0)
}

/// Reviews the records of an invoice that has no order, with those of its goods.
fn review_with_goods(
    mut steps: Plan,
    invoice: &Subject,
    changes: Vec<Change>,
    answer: Option<&GoodsIssue>,
) -> Result<Review> {
    for (payload, _) in &changes {
        hooks::check_before_review(steps.after(), payload)?;
    }
    steps.add(changes)?;
    let target = steps.voided.iter().find(|step| steps.target == Some(step.record.id()));
    if let Some(void) = target.and_then(Replaced::of) {
        goods_issue::carry_over(&mut steps, [&void.invoice, invoice])?;
    }
    let warnings = goods_issue::ask(&mut steps, invoice, answer)?;
    let mut review = steps.review()?;
    review.warn(warnings);
    Ok(review)
}

/// Reviews the records of an invoice or credit note.
pub(crate) fn review(
    workspace: &Workspace,
    input: &BillingInput,
    corrects: Option<&Correcting>,
    goods: Option<&GoodsIssue>,
) -> Result<Review> {
    let plan = Plan::replacing(workspace, corrects)?;
    let (draft, changes) = prepare(plan.after(), input, corrects)?;
    let warnings = draft.vat.as_ref().map(vat::warnings).unwrap_or_default();
    // Goods that neither an order nor a shipment accounts for: the seller must say whether they have left.
    let is_unshipped = draft.billed.shipment.is_none() && !draft.billed.lines.is_empty();
    let changes = records_of((draft, changes))?;
    let mut review = match changes.first() {
        Some((Payload::Invoiced(record), _)) if record.order.is_none() && is_unshipped => {
            let invoice = own_subject(workspace, SubjectType::Invoice, &record.number)?;
            review_with_goods(plan, &invoice, changes, goods)?
        }
        _ => plan.review_with(changes)?,
    };
    let mut records = review.records.iter_mut();
    if let Some(invoice) = records.find(|record| matches!(record.payload, Payload::Invoiced(_))) {
        invoice.consequences.extend(warnings);
    }
    Ok(review)
}
