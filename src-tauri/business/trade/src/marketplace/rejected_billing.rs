//! Warns before an invoice or payment is signed that may repeat a rejected one.
//!
//! A record that the validators rejected is in no balance, so a clerk may enter the same invoice or payment again.

use crate::billing::query::invoice::TRANSFER_FIELD;
use crate::billing::query::rejected;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::view_types::View;
use workspace::signing::types::SigningEffect;

pub(super) fn warning(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    // Of all annotations, only one with this private field enters money.
    let is_transfer = signing
        .private
        .is_some_and(|fields| fields.contains_key(TRANSFER_FIELD));
    let about = match signing.payload {
        Payload::Invoiced(record) => return warning_about(signing, record.orders().cloned().collect()),
        Payload::InvoicePaid(record) => &record.invoice,
        Payload::PaymentConfirmed(record) => &record.invoice,
        Payload::Credited(record) => &record.invoice,
        Payload::MarketplaceAnnotated(record) if is_transfer => &record.about,
        _ => return Ok(None),
    };
    let mut subjects = BTreeSet::from([about.clone()]);
    // The same money may have been entered as the order's deposit.
    if about.is_a(SubjectType::Invoice)
        && let Some(View::Invoice(invoice)) = signing.workspace.pending().view(about)?
    {
        subjects.extend(invoice.orders().cloned());
    }
    warning_about(signing, subjects)
}

fn warning_about(signing: &SigningContext<'_>, subjects: BTreeSet<Subject>) -> Result<Option<SigningEffect>> {
    let count = rejected::count(signing.workspace, subjects, None)?;
    Ok(count.map(|_| effect_message("consequence.billing-rejected", [])))
}
