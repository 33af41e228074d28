//! Stops a user from agreeing to a private amount that this desktop cannot read. No rule can do so, because validators
//! see only its commitment, the salted hash in the record. The value travels apart and may arrive later.

use crate::billing::query::book::OrderBook;
use crate::billing::query::invoice::read_invoice;
use crate::billing::query::order::order_balance;
use crate::orders::query::TERMS_FIELD;
use crate::orders::types::OrderTerms;
use base::convert::any_language;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject};
use systems::Payload;
use systems::shared::goods::PartyRef;
use systems::shared::money::{Money, Prices};
use workspace::hooks::effects::{effect_message, load_order};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;
use workspace::records::private::{self, read_private_field};
use workspace::signing::types::SigningEffect;

/// The record that contains an order's prices.
pub(crate) fn prices_record(workspace: &Workspace, order: &Subject) -> Result<Option<Record>> {
    let id = load_order(workspace, order)?.and_then(|order| order.prices?.parse().ok());
    id.map_or(Ok(None), |id| private::find_record(workspace, &id))
}

/// Returns an error if we cannot read the amount in `theirs` yet.
pub fn unread_amount_error(workspace: &Workspace, theirs: &Record) -> Result<Option<UserError>> {
    let commits = |name: &str| theirs.commits().iter().any(|commit| commit.name == name);
    let lacks_terms =
        commits(TERMS_FIELD) && read_private_field::<OrderTerms>(workspace, &theirs.id(), TERMS_FIELD)?.is_none();
    let lacks_prices = commits("prices") && read_private_field::<Prices>(workspace, &theirs.id(), "prices")?.is_none();
    // Prices are agreed together with their terms, so both must be here. Terms without prices hold nobody up.
    let code = if lacks_prices || (commits("prices") && lacks_terms) {
        ErrorCode::PriceNotReceived
    } else if commits("amount") && read_private_field::<Money>(workspace, &theirs.id(), "amount")?.is_none() {
        ErrorCode::AmountNotReceived
    } else {
        return Ok(None);
    };
    let sender = names::display_name(workspace, &PartyRef::Party(*theirs.party()))?;
    Ok(Some(UserError {
        retry: true,
        ..UserError::new(code).with("party", any_language(&sender))
    }))
}

/// Warns if an invoice, payment or credit note rests on a balance of which this desktop lacks an amount.
pub(super) fn incomplete_balance_warning(workspace: &Workspace, payload: &Payload) -> Result<Option<SigningEffect>> {
    let pending = workspace.pending();
    // `Some` marks an incomplete balance, here and below; the `bool` in it is not read.
    let of_invoice = |invoice: &Subject| -> Result<Option<bool>> {
        // A lender is never sent the invoice's balance.
        let us = Some(workspace.party().to_string());
        let sheet = if_on_this_device(read_invoice(&pending, invoice))?.filter(|sheet| sheet.lender != us);
        Ok(sheet.and_then(|sheet| sheet.is_incomplete))
    };
    let is_incomplete = match payload {
        Payload::Invoiced(record) => {
            let mut found = None;
            for order in record.orders() {
                if let Some(book) = OrderBook::find(&pending, order)? {
                    found = found.or(order_balance(&pending, &book)?.and_then(|balance| balance.is_incomplete));
                }
            }
            found
        }
        Payload::InvoicePaid(record) => of_invoice(&record.invoice)?,
        Payload::PaymentConfirmed(record) => {
            // Confirming a part payment agrees to the amount in the payer's report. Confirming the whole does not.
            let report = record.payment.filter(|_| !record.whole);
            let report = report.map_or(Ok(None), |id| private::find_record(workspace, &id))?;
            let unread = report.map_or(Ok(None), |report| unread_amount_error(workspace, &report))?;
            of_invoice(&record.invoice)?.or(unread.map(|_| true))
        }
        Payload::Credited(record) => of_invoice(&record.invoice)?,
        _ => None,
    };
    Ok(is_incomplete.map(|_| effect_message("consequence.balance-incomplete", [])))
}
