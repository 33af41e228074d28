//! Counts rejected invoices, credit notes and payments. No balance includes them, so a clerk might enter them again.

use super::invoice::TRANSFER_FIELD;
use base::error::Result;
use node::RejectedRecord;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names::resolve;
use workspace::records::subjects::{created_subjects, topic};

/// How many there are, if any, of these orders and invoices, and of `buyer`'s orders that are rejected themselves.
pub(crate) fn count(
    workspace: &Workspace,
    mut subjects: BTreeSet<String>,
    buyer: Option<&PartyRef>,
) -> Result<Option<u32>> {
    let (buyer, mut count) = (buyer.map(|buyer| resolve(workspace, buyer)).transpose()?, 0_u32);
    // Other customers' orders and invoices, which may have lost their numbers to ones of `buyer`.
    let mut of_others = BTreeSet::new();
    for RejectedRecord { record, .. } in workspace.node.rejected_records()? {
        if *record.party() != workspace.party() || !record.kind().as_str().starts_with("marketplace.") {
            continue;
        }
        let payload = Payload::parse(record.kind(), record.body_json())?;
        let ordered_by = match &payload {
            Payload::OrderEntered(order) => Some(&order.buyer),
            Payload::QuotationIssued(quotation) => Some(&quotation.buyer),
            _ => None,
        };
        if let Some((ordered_by, buyer)) = ordered_by.zip(buyer.as_ref()) {
            if resolve(workspace, ordered_by)? == *buyer {
                subjects.insert(topic(&record)?.to_string());
            } else {
                of_others.insert(topic(&record)?);
            }
        }
        if of_others.contains(&topic(&record)?) || record.subjects().iter().any(|subject| of_others.contains(subject)) {
            of_others.extend(created_subjects(&payload, record.party()));
            continue;
        }
        let is_counted = match &payload {
            Payload::Invoiced(_) | Payload::Credited(_) | Payload::InvoicePaid(_) | Payload::PaymentConfirmed(_) => {
                record
                    .subjects()
                    .iter()
                    .any(|subject| subjects.contains(subject.as_str()))
            }
            Payload::MarketplaceAnnotated(annotation) => {
                subjects.contains(annotation.about.as_str())
                    && record.commits().iter().any(|field| field.name == TRANSFER_FIELD)
            }
            _ => false,
        };
        if is_counted {
            count += 1;
            // A refund names only its invoice.
            subjects.extend(
                created_subjects(&payload, record.party())
                    .iter()
                    .map(ToString::to_string),
            );
        }
    }
    Ok((count > 0).then_some(count))
}
