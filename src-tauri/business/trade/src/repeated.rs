//! Warns on Home of what two of the firm's computers may both have entered, where no rule refuses the duplicate: a
//! customer's order, a credit note or its number, or a payment.
//!
//! Each recent document is listed in the read model under a target that its duplicate would share. A target with
//! documents from two computers gets a warning. That follows from the records, so every computer shows it.

use crate::billing::query::invoice::{BILLED_FIELD, CREDITED_FIELD};
use crate::billing::types::{BankTransfer, Billed, PaymentLine};
use crate::orders::query::TERMS_FIELD;
use crate::orders::types::OrderTerms;
use base::error::{Result, UserError};
use ledger::{DAY_MILLIS, Record, Subject};
use print::values;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::marketplace::state::OrderStage;
use systems::shared::money::Money;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::parties::is_shop;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{self, Derivation, Role};
use workspace::records::private::{find_record, read_private_field};

/// Recent documents and payments. A target is the code of the Home entry, a space, and what a duplicate would have in
/// common. The data is a [`Work`].
const RECENT_WORK: Role = Role::new(
    "recent-work",
    &[
        SubjectType::Order,
        SubjectType::Invoice,
        SubjectType::Partner,
        SubjectType::Party,
    ],
);
/// How long a warning is shown. It lapses because both documents may be right. A record may wait offline for half of
/// this time.
const REMINDER_MILLIS: i64 = 60 * DAY_MILLIS;
const RECEIPT_CODE: &str = "payment-repeated";

/// A document, or a part of a payment, that one computer has entered.
#[derive(Serialize, Deserialize)]
struct Work {
    /// The key of the computer.
    signer: String,
    /// The number of a document, or the id that the parts of a receipt share.
    name: String,
    payment: Option<Payment>,
}

#[derive(Serialize, Deserialize)]
struct Payment {
    money: Money,
    transfer: BankTransfer,
}

impl Work {
    /// Whether later work under the same target may be a duplicate of this.
    fn may_be_repeated_by(&self, later: &Self) -> bool {
        // On a single computer, the form has already warned of the duplicate.
        if self.signer == later.signer {
            return false;
        }
        let (Some(first), Some(second)) = (&self.payment, &later.payment) else {
            return true;
        };
        let BankTransfer { day, reference, .. } = &second.transfer;
        first.money == second.money && first.transfer.may_be_repeated_by(day, reference)
    }
}

/// Whether our firm has signed a record lately. Outside an alliance, a shared ledger, nothing is compared.
fn is_recent(derivation: &Derivation<'_>, record: &Record) -> bool {
    derivation.workspace.is_alliance()
        && *record.party() == derivation.workspace.party()
        && !derivation.is_past(record.claimed().plus_millis(REMINDER_MILLIS))
}

fn note(derivation: &Derivation<'_>, record: &Record, target: &str, name: &str, payment: Option<Payment>) {
    let work = Work {
        signer: record.key().to_string(),
        name: name.to_owned(),
        payment,
    };
    derivation.relate_ranked(
        RECENT_WORK,
        target,
        record.claimed().millis(),
        Some(json!(work).to_string()),
    );
}

/// Whether the credit notes among an invoice's records exceed it.
fn is_overcredited(workspace: &Workspace, records: &[DecodedRecord]) -> Result<bool> {
    let mut left = 0_i64;
    for decoded in records {
        let (sign, field) = match decoded.payload {
            Payload::Invoiced(_) => (1, BILLED_FIELD),
            Payload::Credited(_) => (-1, CREDITED_FIELD),
            _ => continue,
        };
        let Some(billed) = read_private_field::<Billed>(workspace, &decoded.stored.record.id(), field)? else {
            return Ok(false);
        };
        left += sign * billed.total();
    }
    Ok(left < 0)
}

/// Notes the entry of our order, or the credit notes of our invoice.
pub(crate) fn derive(derivation: &Derivation<'_>, records: &[DecodedRecord]) -> Result<()> {
    let workspace = derivation.workspace;
    let is_open_order =
        derivation.subject.is_a(SubjectType::Order) && !derivation.row.has_status(OrderStage::Cancelled);
    for decoded in records {
        let record = &decoded.stored.record;
        match &decoded.payload {
            // Cancelling a duplicate ends its warning. Orders of a web shop are not compared.
            Payload::OrderEntered(order)
                if is_open_order && !is_shop(&names::subject_of(&order.buyer)) && is_recent(derivation, record) =>
            {
                let terms = read_private_field::<OrderTerms>(workspace, &record.id(), TERMS_FIELD)?;
                let Some(reference) = terms.and_then(|terms| terms.reference) else {
                    continue;
                };
                // By name, since each computer may also have entered the partner.
                let buyer = names::display_name(workspace, &order.buyer)?;
                let seller = names::display_name(workspace, &order.seller)?;
                let shared = json!([buyer, seller, reference.trim().to_lowercase()]).to_string();
                let target = format!("order-repeated {}", ledger::Hash::of(shared.as_bytes()));
                note(derivation, record, &target, &order.number, None);
            }
            Payload::Credited(credit) if credit.invoice == *derivation.subject && is_recent(derivation, record) => {
                let number = &credit.number;
                let target = format!("credit-number-repeated {number}");
                note(derivation, record, &target, number, None);
                if let Some(billed) = read_private_field::<Billed>(workspace, &record.id(), CREDITED_FIELD)? {
                    // If the credit notes exceed the invoice, any two may be duplicates, so all get one target.
                    let amount = if is_overcredited(workspace, records)? {
                        0
                    } else {
                        billed.total()
                    };
                    let target = format!("credit-repeated {} {amount}", credit.invoice);
                    note(derivation, record, &target, number, None);
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Notes a part of a customer's payment. Two clerks may have allocated the same money differently.
pub(crate) fn note_receipt(derivation: &Derivation<'_>, buyer: &str, currency: &str, line: &PaymentLine) -> Result<()> {
    note_transfer(derivation, RECEIPT_CODE, buyer, currency, line)
}

/// Notes a part of a payment to or from a firm. `code` is that of the warning on Home.
pub(crate) fn note_transfer(
    derivation: &Derivation<'_>,
    code: &str,
    firm: &str,
    currency: &str,
    line: &PaymentLine,
) -> Result<()> {
    if derivation.workspace.is_alliance()
        && let Ok(id) = line.record.parse::<ledger::Hash>()
        && let Some(record) = find_record(derivation.workspace, &id)?
        && is_recent(derivation, &record)
    {
        let arrived = line.arrived(currency);
        let target = format!("{code} {firm} {}", arrived.currency);
        let money = Money {
            amount: arrived.amount,
            currency: arrived.currency,
        };
        let payment = Payment {
            money,
            transfer: line.transfer.clone(),
        };
        note(derivation, &record, &target, line.receipt(), Some(payment));
    }
    Ok(())
}

/// A document, or a receipt with all of its parts.
struct Whole {
    work: Work,
    subject: Subject,
}

/// Joins the rows that belong to one payment, adding up their amounts.
fn wholes(rows: Vec<node::model::Related>) -> Result<Vec<Whole>> {
    let mut all: Vec<Whole> = Vec::new();
    let mut positions = BTreeMap::new();
    for row in rows {
        let work: Work = serde_json::from_str(&row.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        let at: usize = *positions
            .entry((work.signer.clone(), work.name.clone()))
            .or_insert(all.len());
        if let Some(known) = all.get_mut(at) {
            if let Some((whole, part)) = known.work.payment.as_mut().zip(work.payment) {
                whole.money.amount += part.money.amount;
            }
        } else {
            all.push(Whole {
                work,
                subject: row.subject,
            });
        }
    }
    Ok(all)
}

pub(crate) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let model = read_model::current(workspace, RECENT_WORK.types)?;
    for (target, _) in model
        .targets(RECENT_WORK.name, "")?
        .iter()
        .filter(|(_, count)| *count > 1)
    {
        let code = target.split(' ').next().unwrap_or_default();
        let all = wholes(model.related(RECENT_WORK.name, target, 0, u32::MAX)?.rows)?;
        for (at, later) in all.iter().enumerate() {
            let first = all
                .iter()
                .take(at)
                .find(|first| first.work.may_be_repeated_by(&later.work));
            let Some(first) = first else { continue };
            let numbers = [("first", first.work.name.clone()), ("second", later.work.name.clone())];
            let mut entry = home_entry(code, Some(names::row(workspace, &later.subject)?), None, &numbers);
            if let Some(Payment { money, .. }) = &later.work.payment {
                entry.names.insert("amount".to_owned(), values::money(money));
            }
            home.watch.push(entry);
        }
    }
    Ok(())
}
