//! Reads the invoice or credit note that a correction takes back, to fill in its replacement.

use crate::billing::query::bank::BANK_FIELD;
use crate::billing::query::invoice::{BILLED_FIELD, CREDITED_FIELD, read_invoice};
use crate::billing::types::{Billed, BilledPart, BillingInput, InvoiceSheet};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde::Deserialize as _;
use systems::marketplace::records::Invoiced;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::Step;
use workspace::signing::types::Correcting;

/// An invoice or credit note as it was signed.
pub(super) struct Replaced {
    pub record: Hash,
    pub number: String,
    /// The invoice itself, or the credited one.
    pub invoice: Subject,
    /// The invoice's record, or `None` if this is a credit note.
    pub invoiced: Option<Invoiced>,
    pub billed: Option<Billed>,
    /// The id of its bank account.
    pub bank: Option<String>,
}

impl Replaced {
    /// `None` if the step is neither an invoice nor a credit note.
    pub(super) fn of(step: &Step) -> Option<Self> {
        let (number, invoice, invoiced, field) = match &step.payload {
            Payload::Invoiced(record) => {
                let invoice = SubjectType::Invoice.subject(step.record.party(), &record.number).ok()?;
                (&record.number, invoice, Some(record.clone()), BILLED_FIELD)
            }
            Payload::Credited(record) => (&record.number, record.invoice.clone(), None, CREDITED_FIELD),
            _ => return None,
        };
        let billed = step
            .private
            .get(field)
            .and_then(|value| Billed::deserialize(value).ok());
        let bank = step
            .private
            .get(BANK_FIELD)
            .and_then(|bank| bank["proof"]["record"].as_str());
        Some(Self {
            record: step.record.id(),
            number: number.clone(),
            invoice,
            invoiced,
            billed: billed.filter(Billed::adds_up),
            bank: bank.map(str::to_owned),
        })
    }

    pub(super) fn read(workspace: &Workspace, corrects: &Correcting) -> Result<Self> {
        let unknown = || ErrorCode::UnknownRecord.at("corrects").with("value", &corrects.record);
        let id: Hash = corrects.record.trim().parse().map_err(|_| unknown())?;
        Self::of(&Step::read(workspace, &id)?).ok_or_else(unknown)
    }

    /// Its invoice before the correction.
    pub(super) fn sheet(&self, workspace: &Workspace) -> Result<InvoiceSheet> {
        read_invoice(&workspace.without_plan().pending(), &self.invoice)
    }

    /// Refuses to replace a cancelled invoice, since the replacement would inherit the cancelling credit note.
    pub(super) fn require_uncancelled(&self, workspace: &Workspace) -> Result<()> {
        let sheet = self.sheet(workspace)?;
        match sheet.credit_notes.last().filter(|_| sheet.cancelled) {
            Some(note) => Err(ErrorCode::BillingCancelled.with("value", &note.number)),
            None => Ok(()),
        }
    }

    pub(super) fn orders(&self) -> impl Iterator<Item = &Subject> {
        self.invoiced.iter().flat_map(Invoiced::orders)
    }

    pub(super) fn part_of(&self, order: &Subject) -> Option<BilledPart> {
        let order = self.orders().find(|own| *own == order)?;
        self.billed.as_ref()?.part_of(order)
    }

    pub(super) fn is_opening(&self) -> bool {
        self.billed.as_ref().is_some_and(|billed| billed.opening)
    }

    /// What it bills, unless the input asks for new proposals.
    pub(super) fn carried_over(&self, input: &BillingInput) -> Option<&Billed> {
        self.billed.as_ref().filter(|_| input.afresh != Some(true))
    }
}
