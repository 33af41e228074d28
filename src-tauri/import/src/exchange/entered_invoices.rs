//! Keeps the invoices that we enter for a supplier that sends no files.

use super::types::{StatedInvoice, SupplierInvoiceInput};
use base::error::{ErrorCode, Result};
use formats::spelling::spelling_key;
use ledger::Subject;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use trade::billing::check_text;
use trade::billing::query::invoice::MAX_BILLED;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Details};
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

const MAX_NUMBER_CHARS: usize = 64;

#[derive(Serialize, Deserialize)]
pub(super) struct EnteredInvoice {
    pub invoice: StatedInvoice,
    pub is_paid: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_conflict: bool,
}

/// Those of one purchase. They name no supplier, so they follow a correction of it.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct EnteredInvoices {
    /// Colleagues' edits of a list with this name are merged as a set.
    entries: Vec<EnteredInvoice>,
}

impl Details for EnteredInvoices {
    const NAME: &'static str = "supplier_invoices";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
}

/// Held from reading to signing, so that two calls do not overwrite each other.
#[derive(Default)]
struct Editing(Mutex<()>);

pub(super) fn has_number(invoice: &StatedInvoice, number: &str) -> bool {
    spelling_key(&invoice.number) == spelling_key(number)
}

/// The seller, if this is our purchase from a partner without a key.
pub(super) fn supplier_of(pending: &PendingView<'_>, purchase: &Subject) -> Result<Option<Subject>> {
    if purchase.owner() == Some(pending.workspace.party())
        && let Some(State::Order(order)) = pending.try_state(purchase)?.as_deref()
        && let PartyRef::Partner(partner) = &order.seller
    {
        return Ok(Some(partner.clone()));
    }
    Ok(None)
}

pub(super) fn read(workspace: &Workspace, purchase: &Subject) -> Result<Vec<EnteredInvoice>> {
    let stored: EnteredInvoices = details::read(workspace, purchase)?.unwrap_or_default();
    Ok(join_versions(stored.entries))
}

/// A merge may leave two versions of an invoice: the later counts, is paid if either is, and asks to be checked.
fn join_versions(stored: Vec<EnteredInvoice>) -> Vec<EnteredInvoice> {
    let mut entries = Vec::<EnteredInvoice>::new();
    for entry in stored {
        match entries
            .iter_mut()
            .find(|known| has_number(&known.invoice, &entry.invoice.number))
        {
            Some(known) => {
                known.invoice = entry.invoice;
                known.is_paid |= entry.is_paid;
                known.has_conflict = true;
            }
            None => entries.push(entry),
        }
    }
    entries
}

/// Changes a purchase's entries and signs them.
pub(super) fn edit(
    workspace: &Workspace,
    purchase: &Subject,
    change: impl FnOnce(&mut Vec<EnteredInvoice>) -> Result<()>,
) -> Result<SignResult> {
    let editing = workspace.extension::<Editing>();
    let _alone = editing.0.lock();
    let mut entries = read(workspace, purchase)?;
    change(&mut entries)?;
    sign_changes(
        workspace,
        vec![details::change(workspace, purchase, &EnteredInvoices { entries })?],
    )
}

pub(super) fn position(entries: &[EnteredInvoice], number: &str) -> Result<usize> {
    let found = entries.iter().position(|entry| entry.invoice.number == number);
    found.ok_or_else(|| ErrorCode::SupplierInvoiceGone.with("value", number))
}

pub(super) fn checked(input: SupplierInvoiceInput) -> Result<StatedInvoice> {
    let number = check_text(&input.number, 1, MAX_NUMBER_CHARS, "number")?;
    let (day, due, total) = (
        parse_day(&input.day, "day")?,
        parse_day(&input.due, "due")?,
        input.total,
    );
    if due < day {
        return Err(ErrorCode::BillingEarlyDay.at("due").with("expected", day));
    }
    if !(1..=MAX_BILLED).contains(&total.amount) {
        return Err(ErrorCode::BillingAmount.at("total"));
    }
    if !super::invoices::is_currency(&total.currency) {
        return Err(ErrorCode::SalesCurrency.at("total").with("value", &total.currency));
    }
    let (credited, paid) = (input.credited.unwrap_or(0), input.paid.unwrap_or(0));
    for (field, amount) in [("credited", credited), ("paid", paid)] {
        if !(0..=total.amount).contains(&amount) {
            return Err(ErrorCode::SupplierInvoicePart.at(field));
        }
    }
    Ok(StatedInvoice {
        number,
        day: day.to_string(),
        due: due.to_string(),
        currency: total.currency,
        total: total.amount,
        credited,
        open: total.amount - credited - paid,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    #[test]
    fn two_versions_of_an_invoice_ask_to_be_checked() {
        let stored = [("R-1", 700), ("R-2", 900), ("R-1", 400)].map(|(number, open)| {
            json!({ "is_paid": false, "invoice": { "number": number, "day": "2020-01-01", "due": "2020-02-01",
                "currency": "USD", "total": 900, "credited": 0, "open": open } })
        });
        let joined = super::join_versions(serde_json::from_value(json!(stored)).unwrap());
        let found = Vec::from_iter(joined.iter().map(|entry| (entry.invoice.open, entry.has_conflict)));
        assert_eq!(found, [(400, true), (900, false)]);
    }
}
