//! Completes the records of an invoice's payer with what the rules cannot look up.

use base::error::Result;
use systems::shared::goods::PartyRef;
use systems::{Payload, RuleSet, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// States the latest other report in the void of a payment, since a contract keeps only one.
pub(super) fn restore_payment(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    let Payload::MarketplaceVoided(void) = payload else {
        return Ok(());
    };
    let Payload::InvoicePaid(wrong) = &*void.original else {
        return Ok(());
    };
    let history = PendingView::new(workspace).history(&wrong.invoice)?;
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
        && workspace.node.rule_status().current >= RuleSet::Three
        && let Some(State::Invoice(invoice)) = workspace.pending_state(&answer.invoice)?.as_deref()
        && let PartyRef::Partner(partner) = &invoice.payer
    {
        answer.partner = Some(partner.clone());
    }
    Ok(())
}
