//! Keeps the invoices that we enter for a supplier that sends no files.

use super::postings::Postings;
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
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

const MAX_NUMBER_CHARS: usize = 64;

#[derive(Serialize, Deserialize)]
pub(super) struct EnteredInvoice {
    /// Identifies it when its number is corrected.
    id: Option<String>,
    #[serde(default)]
    corrections: u32,
    /// Before its postings.
    pub invoice: StatedInvoice,
    #[serde(default)]
    pub postings: Postings,
    pub is_paid: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_conflict: bool,
}

impl EnteredInvoice {
    pub fn new(invoice: StatedInvoice) -> Result<Self> {
        Ok(Self {
            id: Some(new_id()?),
            corrections: 0,
            invoice,
            postings: Postings::default(),
            is_paid: false,
            has_conflict: false,
        })
    }

    pub fn balance(&self) -> StatedInvoice {
        self.postings.applied_to(&self.invoice)
    }

    pub fn correct(&mut self, invoice: StatedInvoice) -> Result<()> {
        if invoice.currency != self.invoice.currency {
            self.postings.check_empty()?;
        }
        self.corrections = self.corrections.saturating_add((invoice != self.invoice).into());
        (self.invoice, self.has_conflict) = (invoice, false);
        Ok(())
    }

    fn is_version_of(&self, other: &Self) -> bool {
        (self.id.is_some() && self.id == other.id) || has_number(&self.invoice, &other.invoice.number)
    }
}

pub(super) fn new_id() -> Result<String> {
    Ok(format!("{:016x}", u64::from_be_bytes(node::random()?)))
}

/// Those of one purchase. They name no supplier, so they follow a correction of it.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct EnteredInvoices {
    /// Colleagues' edits of a list with this name are merged as a set.
    entries: Vec<EnteredInvoice>,
}

impl Details for EnteredInvoices {
    const NAME: &'static str = "supplier_invoices";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("entries", Shape::Set)]));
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

/// A merge may leave two versions of an invoice: the more often corrected counts, or else the later. It has the
/// postings of both, is paid if either is, and asks to be checked.
fn join_versions(stored: Vec<EnteredInvoice>) -> Vec<EnteredInvoice> {
    let mut entries = Vec::<EnteredInvoice>::new();
    for entry in stored {
        match entries.iter_mut().find(|known| known.is_version_of(&entry)) {
            Some(known) => {
                if entry.corrections >= known.corrections {
                    (known.invoice, known.corrections) = (entry.invoice, entry.corrections);
                }
                known.postings.join(entry.postings);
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
    Ok(StatedInvoice {
        number,
        day: day.to_string(),
        due: due.to_string(),
        currency: total.currency,
        total: total.amount,
        credited: 0,
        open: total.amount,
    })
}
