//! Lists who has entered, corrected or removed a supplier's invoices and our payments. These records are kept under
//! the invoice's number, so the history of the purchase itself lacks them.

use super::journal::{Fact, JournalEntry, OwnLine};
use super::reader::Reader;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use serde::Serialize;
use std::collections::BTreeSet;
use systems::shared::money::Money;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::clerks;

/// One of our records about what we owe.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct PayableEvent {
    /// Its RecordId.
    pub record: String,
    /// When it was signed, RFC 3339.
    pub time: String,
    /// The colleague who signed it, if the firm has several computers.
    pub clerk: Option<String>,
    /// `entered`, `corrected`, `removed`, `paid`, `credited`, `refunded`, `moved`, `taken-back`, `marked` or `unmarked`.
    pub action: String,
    /// The invoice's number at that time; empty for a deposit.
    pub number: String,
    /// The invoice's total, or the amount of the payment.
    pub amount: Option<Money>,
}

fn event(action: &str, number: &str, amount: Option<Money>) -> PayableEvent {
    PayableEvent {
        action: action.to_owned(),
        number: number.to_owned(),
        amount,
        ..PayableEvent::default()
    }
}

fn line_event(action: &str, own: &OwnLine) -> PayableEvent {
    let amount = Money {
        amount: own.line.gross(),
        currency: own.line.currency.clone(),
    };
    event(action, &own.invoice.number, Some(amount))
}

/// `None` for a fact that changes no amount.
fn describe(fact: &Fact, entries: &[&JournalEntry]) -> Option<PayableEvent> {
    Some(match fact {
        Fact::Invoice(entered) => {
            let action = match entered.version {
                _ if entered.is_removed => "removed",
                0 => "entered",
                _ => "corrected",
            };
            event(action, &entered.invoice.number, Some(entered.invoice.total.clone()))
        }
        Fact::Line(own) if own.line.is_credit() => line_event("credited", own),
        Fact::Line(own) if own.line.is_refund() => line_event("refunded", own),
        Fact::Line(own) if own.line.transfer.moved.is_some() => line_event("moved", own),
        Fact::Line(own) => line_event("paid", own),
        Fact::Removed(id) => {
            let original = entries.iter().find_map(|entry| match &entry.fact {
                Fact::Line(own) if own.line.id == *id => Some(line_event("taken-back", own)),
                _ => None,
            });
            original.unwrap_or_else(|| event("taken-back", "", None))
        }
        Fact::Mark(mark) if mark.is_paid => event("marked", &mark.invoice.number, None),
        Fact::Mark(mark) => event("unmarked", &mark.invoice.number, None),
        Fact::Number(_) | Fact::Checked(_) => return None,
    })
}

/// The events of a purchase or supplier, or only of its invoice `number`; the newest first.
pub(super) fn history(workspace: &Workspace, holder: &Subject, number: Option<&str>) -> Result<Vec<PayableEvent>> {
    let Some(mut reader) = Reader::find(&workspace.pending(), holder)? else {
        return Ok(Vec::new());
    };
    let invoices = match number {
        Some(number) => reader.connected(holder, number)?,
        None => reader.invoices(holder)?.to_vec(),
    };
    let mut holders = BTreeSet::from([holder]);
    for invoice in invoices.iter().filter(|invoice| invoice.is_on(holder)) {
        holders.insert(&invoice.holder);
        holders.extend(invoice.entered.iter().map(|(place, _)| place));
    }
    // The reader has opened only these invoices' journals. Other suppliers' invoices with the same number share a
    // journal, so the entries are filtered by holder.
    let opened = reader.journals.values().flat_map(|journal| journal.iter());
    let entries: Vec<&JournalEntry> = opened.filter(|entry| holders.contains(&entry.holder)).collect();
    let mut events = Vec::new();
    for entry in &entries {
        if let Some(described) = describe(&entry.fact, &entries)
            && let Some(id) = entry.record
            && let Some(record) = workspace.node.known_record(&id)?
        {
            events.push(PayableEvent {
                record: id.to_string(),
                time: record.claimed().to_string(),
                clerk: clerks::signer(workspace, &record)?,
                ..described
            });
        }
    }
    events.order_by(|one, other| one.time.cmp(&other.time));
    events.reverse();
    Ok(events)
}
