//! Warns in a review that the seller's bank account is new, withdrawn or not signed by its root key. Each may be a sign
//! of a false invoice, since only the root key, the firm's main key, may state an account.

use crate::billing::query::bank::bank_of_order;
use crate::billing::query::invoice_sheet;
use crate::billing::types::BankStanding;
use base::error::Result;
use systems::Payload;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// The warnings for a buyer who orders on a quotation, acknowledges an invoice or reports its payment.
pub(super) fn bank_warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let of_invoice = |invoice| match workspace.pending().state(invoice)? {
        Some(_) => invoice_sheet(workspace, invoice).map(|sheet| sheet.bank),
        None => Ok(None),
    };
    let notice = match signing.payload {
        Payload::InvoicePaid(paid) => of_invoice(&paid.invoice)?,
        Payload::InvoiceAnswered(answer) if answer.owed => of_invoice(&answer.invoice)?,
        Payload::Ordered(ordered) if ordered.quotation.is_some() => {
            bank_of_order(workspace, &ordered.subject(signing.us)?)?
        }
        _ => None,
    };
    let Some(notice) = notice else { return Ok(Vec::new()) };
    let warning = |code| effect_message(code, []).with_value("number", &notice.account.number);
    let standing = match notice.standing {
        BankStanding::Signed => None,
        BankStanding::Withdrawn => Some(warning("consequence.bank-withdrawn")),
        BankStanding::Unsigned => Some(warning("consequence.bank-unsigned")),
    };
    let changed = notice.changed_from.as_ref();
    let changed = changed.map(|before| warning("consequence.bank-changed").with_value("before", before));
    Ok(standing.into_iter().chain(changed).collect())
}
