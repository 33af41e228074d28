//! Completes the records by and about an invoice's payer with what the rules cannot look up.

use crate::billing::query::invoice::AMOUNT_FIELD;
use base::error::Result;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;

/// States the latest other report in the void of a payment, since a contract keeps only one.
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

/// Marks a confirmation of nothing on a member's invoice, such as a waiver, so that it is no payment in a credit score.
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
