//! Stores our own facts about what we owe, one in each record, so that no computer overwrites another's.
//!
//! An invoice's facts are kept under its number, which stays the same when partners are merged or the supplier joins
//! the ledger. Deposits are kept under their purchase, and money on account under the supplier.

use super::numbers::stem_key;
use super::types::{SupplierInvoiceInput, SupplierLine};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::{foreign_key, own_subject};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::private::read_private_field;

/// The invoice that a line or mark was recorded for.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct InvoiceRef {
    pub number: String,
    /// The id of an entered invoice, which outlasts its number.
    pub entered: Option<String>,
}

/// A version of an invoice that we have typed or imported. The highest counts.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Entered {
    pub id: String,
    pub version: u32,
    pub invoice: SupplierInvoiceInput,
    pub is_removed: bool,
}

/// A payment, refund, credit note or waiver that we have recorded.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct OwnLine {
    pub invoice: InvoiceRef,
    pub line: SupplierLine,
    /// The sum of the supplier's bookings that is known not to include this line, so that the line counts in addition.
    pub on_top_of: i64,
    /// The ids of similar lines that its author saw, and which are therefore no duplicates of it.
    pub differs_from: Vec<String>,
    /// The line was signed together with a payment report to the member. Voiding that report removes the line.
    pub is_reported: bool,
    /// When it was signed, in milliseconds.
    #[serde(skip)]
    pub signed: i64,
    #[serde(skip)]
    pub record: Option<ledger::Hash>,
}

/// Says that the rest of an invoice is paid, or takes that back. The highest version counts.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Mark {
    pub invoice: InvoiceRef,
    pub version: u32,
    pub is_paid: bool,
    pub day: Option<String>,
    /// What was open then.
    pub amount: i64,
    /// The deposit that was set off then.
    pub deposit: i64,
    /// The total then; what the supplier adds to it is unpaid.
    pub total: Option<i64>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Fact {
    /// There are further facts under this invoice number.
    Number(String),
    Invoice(Entered),
    Line(Box<OwnLine>),
    Mark(Mark),
    /// The id of a line that no longer counts.
    Removed(String),
    /// The ids of lines that look alike, but that a user has confirmed to be no duplicates.
    Checked(Vec<String>),
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct JournalEntry {
    /// The purchase, member's invoice or supplier, which tells whose invoice it is.
    pub holder: Subject,
    pub fact: Fact,
    #[serde(skip)]
    pub record: Option<ledger::Hash>,
}

impl Details for JournalEntry {
    const NAME: &'static str = "payable_entry";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    /// Nothing is merged: each record is a fact of its own, and all of them are read.
    const MERGE: Merge = Merge::EveryVersion;
}

impl Fact {
    pub fn of(self, holder: &Subject) -> JournalEntry {
        JournalEntry {
            holder: holder.clone(),
            fact: self,
            record: None,
        }
    }

    /// The record that keeps the fact in the holder's own journal.
    pub fn store_on(self, workspace: &Workspace, holder: &Subject) -> Result<Change> {
        details::change(workspace, holder, &self.of(holder))
    }

    /// The record that keeps the fact in the journal of an invoice number.
    pub fn store_under(self, workspace: &Workspace, holder: &Subject, number: &str) -> Result<Change> {
        details::change(workspace, &subject_of(workspace, number)?, &self.of(holder))
    }
}

pub fn new_id() -> Result<String> {
    Ok(format!("{:016x}", u64::from_be_bytes(node::random()?)))
}

fn entry_in(private: &PrivateValues) -> Option<JournalEntry> {
    base::json::from_value(private.get(JournalEntry::NAME)?.clone()).ok()
}

/// The purchase, invoice or supplier about which these private fields record anything.
pub fn holder_in(private: &PrivateValues) -> Option<Subject> {
    entry_in(private).map(|entry| entry.holder)
}

/// The holder of the line that these private fields record, if they record one.
pub fn paid_holder(private: &PrivateValues) -> Option<Subject> {
    payment_in(private).and_then(|_| holder_in(private))
}

/// The payment id of the line that these private fields record.
pub fn payment_in(private: &PrivateValues) -> Option<String> {
    match entry_in(private)?.fact {
        Fact::Line(own) => Some(own.line.payment().to_owned()),
        _ => None,
    }
}

/// The subject of the facts about all suppliers' invoices with this number.
pub(super) fn subject_of(workspace: &Workspace, number: &str) -> Result<Subject> {
    let key = foreign_key(workspace, &format!("payable {}", stem_key(number)))?;
    own_subject(workspace, SubjectType::Payable, &names::number_of(&key))
}

/// The journal of a subject, oldest first. Fails if an entry has not reached this device.
pub(super) fn read(pending: &PendingView<'_>, about: &Subject) -> Result<Vec<JournalEntry>> {
    let workspace = pending.workspace;
    let mut entries = Vec::new();
    for decoded in pending.history(&notes_subject(&workspace.party(), about, false))? {
        let record = &decoded.stored.record;
        if !record.commits().iter().any(|field| field.name == JournalEntry::NAME) {
            continue;
        }
        if let Some(mut entry) = read_private_field::<JournalEntry>(workspace, &record.id(), JournalEntry::NAME)? {
            if let Fact::Line(own) = &mut entry.fact {
                own.record = Some(record.id());
                own.signed = days::signed_at(&decoded.stored).millis();
            }
            entry.record = Some(record.id());
            entries.push(entry);
        } else if !workspace.private.is_erased(&record.id(), JournalEntry::NAME)? {
            return Err(ErrorCode::DetailsNotHere.into());
        }
    }
    Ok(entries)
}

/// Splits the lines among these entries into those that count and those that were removed.
pub(super) fn lines_of(entries: &[JournalEntry]) -> (Vec<OwnLine>, Vec<OwnLine>) {
    let mut lines = std::collections::BTreeMap::new();
    for entry in entries {
        if let Fact::Line(own) = &entry.fact {
            lines.insert(own.line.id.clone(), OwnLine::clone(own));
        }
    }
    let mut removed = Vec::new();
    for entry in entries {
        match &entry.fact {
            Fact::Removed(id) => removed.extend(lines.remove(id)),
            Fact::Checked(ids) => {
                for own in lines.values_mut().filter(|own| ids.contains(&own.line.id)) {
                    own.differs_from.extend_from_slice(ids);
                }
            }
            _ => {}
        }
    }
    (lines.into_values().collect(), removed)
}
