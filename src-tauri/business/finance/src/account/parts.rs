//! The records of a receipt. Each part is an ordinary payment, deposit or entry on account that names the receipt, so
//! balances and earlier programs need not know of receipts. A payment that names none is a receipt by itself. A line's
//! *gross* amount includes the bank's charges. Money *on account* lies with the firm and pays no document.

use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::billing::confirmation_time;
use trade::billing::query::invoice::{AMOUNT_FIELD, TRANSFER_FIELD};
use trade::billing::query::payable::MoneyHolder;
use trade::billing::roles::RECEIPT_PART;
use trade::billing::types::{BankTransfer, Billed, ForeignAmount, InvoiceSheet, PaymentLine};
use trade::pricing::arithmetic::pro_rata;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::records::details::{self, Change};
use workspace::signing::plan::Step;

/// Money on one invoice, order, customer or supplier.
#[derive(Clone, Debug)]
pub(super) struct Part {
    /// A subject, or the id of a supplier's invoice.
    pub(super) subject: String,
    pub(super) customer: PartyRef,
    pub(super) currency: String,
    /// Its `record` is empty until it is signed.
    pub(super) line: PaymentLine,
    /// The largest unpaid rest of the invoice that this part may write off.
    pub(super) waives: i64,
    /// The amount of the invoice that this part is meant to leave unpaid.
    pub(super) shortfall: i64,
    /// The buyer's payment report that this part confirms.
    pub(super) confirms: Option<Hash>,
}

/// The invoice, order or customer on which a record of a seller puts money, if it does.
pub(super) fn holder_of(step: &Step) -> Option<&Subject> {
    let is_transfer = || step.record.commits().iter().any(|field| field.name == TRANSFER_FIELD);
    match &step.payload {
        Payload::PaymentConfirmed(record) if record.invoice.owner() == Some(*step.record.party()) => {
            Some(&record.invoice)
        }
        Payload::MarketplaceAnnotated(record) if is_transfer() => Some(&record.about),
        _ => None,
    }
}

pub(super) fn record_of(line: &PaymentLine) -> Result<Hash> {
    line.record.parse().map_err(|_| ErrorCode::BadRecord.into())
}

/// Like [`MoneyHolder::read`], but fails if this device lacks an amount, which a change would lose.
pub(super) fn read_complete(workspace: &Workspace, subject: &Subject) -> Result<MoneyHolder> {
    let holder = MoneyHolder::read(&workspace.pending(), subject)?;
    if holder.is_incomplete {
        Err(ErrorCode::BillingNoPrices.with("value", names::row(workspace, subject)?.number))
    } else {
        Ok(holder)
    }
}

impl Part {
    /// Reads a record that is not void. The amount of an older one may follow only from its invoice.
    pub(super) fn read(workspace: &Workspace, step: &Step) -> Result<Self> {
        let subject = holder_of(step).ok_or(ErrorCode::AccountNoReceipt)?;
        let holder = read_complete(workspace, subject)?;
        let record = step.record.id().to_string();
        let confirmation = match &step.payload {
            Payload::PaymentConfirmed(confirmation) => Some(confirmation),
            _ => None,
        };
        let balance = holder.invoices.first().and_then(|sheet| sheet.balance.as_ref());
        // A confirmation that only closes the invoice has no payment line, and is read as a payment of zero.
        let without_money = confirmation.zip(balance).map(|(confirmation, balance)| {
            let transfer = BankTransfer {
                day: days::day_of_event(&confirmation.at).to_string(),
                ..BankTransfer::default()
            };
            (
                balance.currency.clone(),
                PaymentLine {
                    record: record.clone(),
                    amount: 0,
                    transfer,
                    confirmed: true,
                },
            )
        });
        let found = holder.lines.iter().find(|(_, line)| line.record == record).cloned();
        let (currency, line) = found.or(without_money).ok_or(ErrorCode::AccountNoReceipt)?;
        let waived = balance.filter(|balance| balance.waived_by.as_ref() == Some(&record));
        Ok(Self {
            subject: subject.to_string(),
            customer: holder.customer.clone(),
            currency,
            line,
            waives: waived.map_or(0, |balance| balance.written_off),
            shortfall: waived.map_or(0, |balance| balance.written_off),
            confirms: confirmation.and_then(|confirmation| confirmation.payment),
        })
    }

    pub(super) fn is_on_account(&self) -> bool {
        self.subject == names::subject_of(&self.customer).as_str()
    }

    pub(super) fn on_account(self) -> Self {
        Self {
            subject: names::subject_of(&self.customer).to_string(),
            waives: 0,
            confirms: None,
            ..self
        }
    }

    /// Keeps at most `most`, and returns the rest as money on account; `None` if all fits. The kept part bears the
    /// charges first. The exchange difference and the foreign amount are divided pro rata.
    pub(super) fn split_off(&mut self, most: i64) -> Option<Self> {
        let gross = self.line.gross();
        let most = most.max(0);
        if gross <= most {
            return None;
        }
        let mut rest = self.clone().on_account();
        let kept = &mut self.line.transfer;
        let left = &mut rest.line.transfer;
        let all_charges = kept.charges;
        kept.charges = all_charges.min(most);
        left.charges -= kept.charges;
        self.line.amount = most - kept.charges;
        let all_net = rest.line.amount;
        rest.line.amount -= self.line.amount;
        if let Some(difference) = kept.difference {
            let share = pro_rata(difference.abs(), self.line.amount, all_net) * difference.signum();
            kept.difference = Some(share);
            left.difference = Some(difference - share);
        }
        if let (Some(first), Some(second)) = (&mut kept.foreign, &mut left.foreign) {
            first.amount = pro_rata(first.amount, self.line.amount, all_net);
            first.charges = pro_rata(first.charges, kept.charges, all_charges);
            second.amount -= first.amount;
            second.charges -= first.charges;
        }
        Some(rest)
    }

    /// The amount and charges in the currency in which they passed the bank.
    pub(super) fn arrived(&self) -> ForeignAmount {
        self.line.arrived(&self.currency)
    }

    /// The cash discount on what is `open`, for a payment that a correction enters after the credit notes that followed
    /// it. The discount shrinks with the invoice: 98 paid of 100, of which 50 is then credited, keeps a discount of 1.
    fn kept_discount(&self, invoices: &[InvoiceSheet], open: i64) -> i64 {
        let notes = invoices
            .iter()
            .flat_map(|sheet| &sheet.credit_notes)
            .map(|note| &note.credited);
        let credited: i64 = notes.filter(|note| note.keeps_discount).map(Billed::payable).sum();
        let gross = self.line.gross();
        let share = pro_rata(open + credited - gross, open, open + credited).min(self.waives);
        // An earlier correction may have put the credited money on account already.
        let most = if gross > open { share } else { self.shortfall };
        share.min(most).max(0)
    }

    /// The records that enter this part, given the present state. Money beyond the invoice's open amount goes on
    /// account.
    pub(super) fn into_changes(mut self, pending: &PendingView<'_>) -> Result<Vec<Change>> {
        let subject = parse_subject(&self.subject)?;
        // Only money that pays an invoice is a confirmation. Deposits, money on account and withdrawals are
        // annotations.
        if !subject.is_a(SubjectType::Invoice) || self.line.gross() < 0 {
            let annotation = details::annotation(pending.workspace, &subject, true)?;
            let change = self.with_fields(Payload::MarketplaceAnnotated(annotation));
            return Ok(Vec::from_iter((self.line.gross() != 0).then_some(change)));
        }
        let MoneyHolder { item, invoices, .. } = MoneyHolder::read(pending, &subject)?;
        let (open, reports) = item.map(|item| (item.open, item.reports)).unwrap_or_default();
        let rest = self.split_off(open - self.kept_discount(&invoices, open));
        // The part settles the invoice if it may waive all that it leaves unpaid.
        let whole = open - self.line.gross() <= self.waives;
        let mut changes = Vec::new();
        // A pure waiver is no share of the bank transfer.
        if self.line.gross() == 0 {
            self.line.transfer.receipt = None;
        }
        if open > 0 && (whole || self.line.gross() > 0) {
            let payments = invoices.first().map_or(&[][..], |sheet| &sheet.payments);
            let day = days::parse_day(self.line.transfer.value_day(), "day")?;
            changes.push(
                self.with_fields(Payload::PaymentConfirmed(PaymentConfirmed {
                    invoice: subject,
                    payment: self
                        .confirms
                        .filter(|id| reports.iter().any(|report| report.record == id.to_string())),
                    whole,
                    at: confirmation_time(payments, day, self.line.gross(), whole)?,
                })),
            );
        }
        if let Some(rest) = rest {
            changes.extend(rest.into_changes(pending)?);
        }
        Ok(changes)
    }

    fn with_fields(&self, payload: Payload) -> Change {
        let amount = json!({ "amount": self.line.amount, "currency": self.currency });
        let fields = [(AMOUNT_FIELD, amount), (TRANSFER_FIELD, json!(self.line.transfer))];
        (payload, fields.map(|(name, value)| (name.to_owned(), value)).into())
    }
}

/// All parts of the receipt to which a record belongs, that one first.
pub(super) fn receipt_of(workspace: &Workspace, step: &Step) -> Result<Vec<Part>> {
    let mut parts = vec![Part::read(workspace, step)?];
    let Some(receipt) = parts[0].line.transfer.receipt.clone() else {
        return Ok(parts);
    };
    let related = RECEIPT_PART.page(workspace, &receipt, 0, u32::MAX)?.rows;
    let records: BTreeSet<Hash> = related
        .iter()
        .filter_map(|part| part.data.as_ref()?.parse().ok())
        .collect();
    for record in records.iter().filter(|record| **record != step.record.id()) {
        parts.push(Part::read(workspace, &Step::read(workspace, record)?)?);
    }
    Ok(parts)
}
