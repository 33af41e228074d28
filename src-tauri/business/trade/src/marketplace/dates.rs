//! The dates of invoices and quotations that count by the signer's clock rather than by the time of their block.

use base::error::{Result, UserError};
use ledger::{Subject, Time};
use std::sync::Arc;
use systems::marketplace::records::{Invoiced, PaymentPeriod};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;

/// The rule against an expired offer.
pub const OFFER_OVER: &str = "marketplace.offer-over";

/// The longest payment period of an invoice's orders, from `start`.
pub fn payment_period(
    invoice: &Invoiced,
    start: Time,
    state_of: impl Fn(&Subject) -> Result<Option<Arc<State>>>,
) -> Result<Option<PaymentPeriod>> {
    let mut longest = None;
    for order in invoice.orders() {
        if let Some(State::Order(order)) = state_of(order)?.as_deref() {
            longest = longest.max(Some(order.periods.map_or(0, |periods| periods.payment)));
        }
    }
    Ok(longest.map(|days| PaymentPeriod { start, days }))
}

/// Starts the payment period of an invoice now, unless the invoice states one.
pub(super) fn date_invoice(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    if let Payload::Invoiced(invoice) = payload
        && invoice.payment_period.is_none()
    {
        invoice.payment_period =
            payment_period(invoice, workspace.clock.now(), |order| workspace.pending().state(order))?;
    }
    Ok(())
}

/// Refuses a quotation that has expired before it is signed. The ledger would accept one to a partner, but such a date
/// is a typing error.
pub(super) fn expired_quotation_error(workspace: &Workspace, payload: &Payload) -> Option<UserError> {
    let until = match payload {
        Payload::QuotationIssued(quotation) => quotation.until,
        Payload::Quoted(quotation) => quotation.until,
        _ => return None,
    };
    (until <= workspace.clock.now()).then(|| UserError {
        field: Some("until".to_owned()),
        ..UserError::relayed(OFFER_OVER)
    })
}
