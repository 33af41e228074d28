//! Reads the invoices, postings and marks that release 0.2.0 stored, as entries of the journal.
//! Signed records cannot be rewritten, so this form stays readable. A *posting* is a payment, refund or credit note of
//! an invoice, and a *mark* says that its rest is paid. The journal holds one such fact in each record.

use super::documents::statement_key;
use super::journal::{Entered, Fact, InvoiceRef, JournalEntry, Mark, OwnLine};
use super::numbers::split_revision;
use super::types::{Posting, StatedInvoice, SupplierInvoiceInput};
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::money::Money;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::shape::Shape;

#[derive(Serialize, Deserialize)]
struct EnteredInvoice {
    id: Option<String>,
    #[serde(default)]
    corrections: u32,
    invoice: StatedInvoice,
    /// By id; `None` for a removed posting.
    #[serde(default)]
    postings: BTreeMap<String, Option<Posting>>,
    is_paid: bool,
    #[serde(default)]
    has_conflict: bool,
}

/// The invoices that were entered on one purchase. A merge may have left two versions of an invoice.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct EnteredInvoices {
    entries: Vec<EnteredInvoice>,
}

impl Details for EnteredInvoices {
    const NAME: &'static str = "supplier_invoices";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    /// The entries merge as a set, so the invoices that two computers have entered are all kept.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("entries", Shape::Set)]));
}

/// What was open of a file's invoice when it was marked as paid.
#[derive(Serialize, Deserialize)]
pub(super) struct PaidMark {
    amount: i64,
}

impl Details for PaidMark {
    const NAME: &'static str = "supplier_invoice_paid";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

impl EnteredInvoice {
    fn facts(&self, purchase: &Subject) -> Vec<Fact> {
        let stated = &self.invoice;
        let by_number = || format!("{} {}", names::number_of(purchase), stated.number);
        let id = self.id.clone().unwrap_or_else(by_number);
        let invoice = InvoiceRef {
            number: stated.number.clone(),
            entered: Some(id.clone()),
        };
        let mut facts = vec![Fact::Invoice(Entered {
            id,
            version: self.corrections,
            invoice: SupplierInvoiceInput {
                number: stated.number.clone(),
                day: stated.day.clone(),
                due: stated.due.clone(),
                total: Money {
                    amount: stated.total,
                    currency: stated.currency.clone(),
                },
                // The form asked for the amount after the deposit.
                deposit: Some(0),
            },
            is_removed: false,
        })];
        for (id, posting) in &self.postings {
            facts.push(match posting {
                Some(posting) => Fact::Line(Box::new(OwnLine {
                    invoice: invoice.clone(),
                    line: posting.to_line(id, &stated.currency),
                    ..OwnLine::default()
                })),
                None => Fact::Removed(id.clone()),
            });
        }
        // Postings that were stored without a conflict are no duplicates, however alike they look.
        if !self.has_conflict {
            facts.push(Fact::Checked(self.postings.keys().cloned().collect()));
        }
        if self.is_paid {
            facts.push(Fact::Mark(Mark {
                invoice,
                is_paid: true,
                total: Some(stated.total),
                ..Mark::default()
            }));
        }
        facts
    }
}

/// The entries of one version of an invoice.
pub(super) struct ReleasedInvoice {
    /// The numbers of all versions of the invoice.
    pub numbers: Vec<String>,
    pub entries: Vec<JournalEntry>,
}

pub(super) fn invoices(pending: &PendingView<'_>, purchase: &Subject) -> Result<Vec<ReleasedInvoice>> {
    let stored: EnteredInvoices = DetailsReader::sharing(pending)?.read(purchase)?.unwrap_or_default();
    let mut found = Vec::new();
    for entry in &stored.entries {
        let versions = stored.entries.iter().filter(|other| other.id == entry.id);
        found.push(ReleasedInvoice {
            numbers: versions.map(|other| other.invoice.number.clone()).collect(),
            entries: entry
                .facts(purchase)
                .into_iter()
                .map(|fact| fact.of(purchase))
                .collect(),
        });
    }
    Ok(found)
}

/// The mark of a file's invoice, or else that of its latest earlier revision.
pub(super) fn mark(pending: &PendingView<'_>, partner: &Subject, number: &str) -> Result<Option<Mark>> {
    let reader = DetailsReader::sharing(pending)?;
    let (stem, revision) = split_revision(number);
    let mut numbers = vec![number.to_owned()];
    numbers.extend((2..revision).rev().map(|earlier| format!("{stem}-R{earlier}")));
    if revision > 1 {
        numbers.push(stem.to_owned());
    }
    for marked in numbers {
        if let Some(PaidMark { amount }) = reader.read(&statement_key(pending.workspace, partner, &marked)?)? {
            return Ok(Some(Mark {
                invoice: InvoiceRef {
                    number: number.to_owned(),
                    entered: None,
                },
                is_paid: amount > 0,
                amount,
                ..Mark::default()
            }));
        }
    }
    Ok(None)
}
