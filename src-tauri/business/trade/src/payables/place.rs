//! Tells which invoice a record of the journal belongs to, so that its import can be undone as a whole.

use super::journal::{Fact, JournalEntry, subject_of};
use base::error::Result;
use ledger::{Record, Subject};
use workspace::open_ledger::Workspace;
use workspace::records::details::Details as _;
use workspace::records::private::read_private_field;
use workspace::records::subjects::topic;

pub struct EntryPlace {
    /// The purchase, member's invoice or supplier that the record rests on.
    pub holder: Subject,
    /// The same for all records that enter one invoice.
    pub subject: Subject,
    /// The number, if the record holds the invoice itself.
    pub invoice: Option<String>,
    /// The invoice's date, if the record holds the invoice itself.
    pub day: Option<chrono::NaiveDate>,
}

/// `None` if the record holds no journal entry that this device can read.
pub fn entry_place(workspace: &Workspace, record: &Record) -> Result<Option<EntryPlace>> {
    if record.commits().iter().all(|field| field.name != JournalEntry::NAME) {
        return Ok(None);
    }
    let Some(entry) = read_private_field::<JournalEntry>(workspace, &record.id(), JournalEntry::NAME)? else {
        return Ok(None);
    };
    let mut place = EntryPlace {
        holder: entry.holder,
        subject: topic(record)?,
        invoice: None,
        day: None,
    };
    match entry.fact {
        Fact::Number(number) => place.subject = subject_of(workspace, &number)?,
        Fact::Invoice(entered) => {
            place.day = entered.invoice.day.parse().ok();
            place.invoice = Some(entered.invoice.number);
        }
        _ => {}
    }
    Ok(Some(place))
}
