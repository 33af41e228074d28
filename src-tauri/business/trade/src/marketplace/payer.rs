//! Adds facts that validators cannot look up to the records that answer an invoice, or void or confirm its payment.

use crate::billing::query::invoice::AMOUNT_FIELD;
use base::error::Result;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;

/// When a reported payment is voided, states the time of the latest other report on the invoice. A contract's state
/// keeps only one such time, so it cannot restore that itself.
pub(super) fn restore_payment(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    let Payload::MarketplaceVoided(void) = payload else {
        return Ok(());
    };
    let Payload::InvoicePaid(wrong) = &*void.original else {
        return Ok(());
    };
    let history = workspace.pending().history(&wrong.invoice)?;
    let others = history.iter().filter_map(|decoded| match &decoded.payload {
        Payload::InvoicePaid(paid) if decoded.stored.record.id() != void.record => Some(paid.at.time),
        _ => None,
    });
    if let Some(latest) = others.max() {
        void.restores.get_or_insert_default().time = Some(latest);
    }
    Ok(())
}

/// Names the seller's partner entry in the answer to an invoice that is addressed to one.
pub(super) fn name_partner(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    if let Payload::InvoiceAnswered(answer) = payload
        && let Some(State::Invoice(invoice)) = workspace.pending().state(&answer.invoice)?.as_deref()
        && let PartyRef::Partner(partner) = &invoice.payer
    {
        answer.partner = Some(partner.clone());
    }
    Ok(())
}

/// Marks the confirmation of a zero amount on a member's invoice, such as a waiver, so that credit scores do not count
/// it as a payment.
pub(super) fn mark_no_money(workspace: &Workspace, payload: &Payload, private: &mut PrivateValues) -> Result<()> {
    let Payload::PaymentConfirmed(confirmed) = payload else {
        return Ok(());
    };
    // A correction starts from the fields of the original.
    private.remove(PaymentConfirmed::NO_MONEY_FIELD);
    if private.get(AMOUNT_FIELD).is_some_and(|money| money["amount"] == 0)
        && let Some(State::Invoice(invoice)) = workspace.pending().state(&confirmed.invoice)?.as_deref()
        && matches!(invoice.payer, PartyRef::Party(_))
    {
        private.insert(PaymentConfirmed::NO_MONEY_FIELD.to_owned(), true.into());
    }
    Ok(())
}
