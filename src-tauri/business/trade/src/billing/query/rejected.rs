//! Counts our invoices, credit notes and payments that the validators have rejected. No balance includes them, so a
//! clerk might enter them again. A rejected payment may be for a rejected invoice, which has no state that names its
//! customer. The records are therefore read in order, and the subjects that each creates are noted as its customer's.

use super::book::sides_of;
use super::invoice::TRANSFER_FIELD;
use base::error::Result;
use ledger::Subject;
use node::RejectedRecord;
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::subject_of;
use workspace::query::pending::PendingView;
use workspace::records::subjects::{created_subjects, topic};

/// The buyer, if the subject is an order or invoice of which we are the seller.
fn customer_of(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Subject>> {
    let us = pending.workspace.party();
    Ok(match subject.subject_type() {
        SubjectType::Order => {
            let sides = sides_of(pending, subject)?.filter(|(seller, _)| *seller == PartyRef::Party(us));
            sides.map(|(_, buyer)| subject_of(&buyer))
        }
        SubjectType::Invoice if subject.owner() == Some(us) => {
            let state = pending.state(subject)?;
            state
                .as_deref()
                .and_then(State::invoice)
                .map(|invoice| subject_of(invoice.payer))
        }
        SubjectType::Partner | SubjectType::Party => Some(subject.clone()),
        _ => None,
    })
}

/// Counts our rejected records that concern the orders and invoices in `subjects`; `None` if there are none.
/// If `buyer` lists the subjects of a customer, all orders and invoices of that customer are included.
pub(crate) fn count(
    workspace: &Workspace,
    mut subjects: BTreeSet<Subject>,
    buyer: Option<&[Subject]>,
) -> Result<Option<u32>> {
    let pending = workspace.pending();
    let mut count = 0_u32;
    // Rejected orders and invoices of other customers. A subject is named after its number, so a document of `buyer`
    // that took the number first has the same subject.
    let mut of_others = BTreeSet::new();
    for RejectedRecord { record, .. } in workspace.node.rejected_records()? {
        if *record.party() != workspace.party() || !record.kind().as_str().starts_with("marketplace.") {
            continue;
        }
        let payload = Payload::parse(record.kind(), record.body_json())?;
        // A record that names its buyer says by itself whose document it creates.
        let ordered_by = match &payload {
            Payload::OrderEntered(order) => Some(&order.buyer),
            Payload::QuotationIssued(quotation) => Some(&quotation.buyer),
            Payload::Invoiced(invoice) if invoice.order.is_none() => invoice.buyer.as_ref(),
            _ => None,
        };
        if let Some((ordered_by, buyer)) = ordered_by.zip(buyer) {
            if buyer.contains(&subject_of(ordered_by)) {
                subjects.insert(topic(&record)?);
            } else {
                of_others.insert(topic(&record)?);
            }
        }
        // What builds on another customer's document is that customer's too.
        if of_others.contains(&topic(&record)?) || record.subjects().iter().any(|subject| of_others.contains(subject)) {
            of_others.extend(created_subjects(&payload, record.party()));
            continue;
        }
        // A rejected invoice belongs to its order, whoever has got its number.
        let about = match &payload {
            Payload::Invoiced(invoice) => invoice.order.as_ref(),
            Payload::MarketplaceAnnotated(annotation) => Some(&annotation.about),
            _ => record
                .subjects()
                .iter()
                .find(|subject| subject.is_a(SubjectType::Invoice)),
        };
        // Any other record belongs to the customer of the order, invoice or account that it is about.
        if let Some((about, buyer)) = about.zip(buyer) {
            if customer_of(&pending, about)?.is_some_and(|customer| buyer.contains(&customer)) {
                subjects.insert(about.clone());
            } else if !subjects.contains(about) {
                of_others.extend(created_subjects(&payload, record.party()));
                continue;
            }
        }
        // Only money counts. An annotation with a transfer is a deposit or a refund.
        let is_counted = match &payload {
            Payload::Invoiced(_) | Payload::Credited(_) | Payload::InvoicePaid(_) | Payload::PaymentConfirmed(_) => {
                record.subjects().iter().any(|subject| subjects.contains(subject))
            }
            Payload::MarketplaceAnnotated(annotation) => {
                subjects.contains(&annotation.about)
                    && record.commits().iter().any(|field| field.name == TRANSFER_FIELD)
            }
            _ => false,
        };
        if is_counted {
            count += 1;
            // A refund names only its invoice.
            subjects.extend(created_subjects(&payload, record.party()));
        }
    }
    Ok((count > 0).then_some(count))
}
