//! Groups the standing records of an import by subject, and finds the later work that rests on each subject. A record
//! stands until it is voided or undone. For example, an order that a person entered after the import rests on the
//! imported product that it names, so that product stays.

use crate::history::marks;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Hash, Record, Subject, Time};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::amendment::{Lifecycle, amended_subject};
use systems::shared::void::is_void;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::payables::entry_place;
use workspace::local::import_history;
use workspace::open_ledger::Workspace;
use workspace::records::private::find_record;
use workspace::records::{parts, subjects};

/// Records of the ledger that are read at once.
const PAGE_SIZE: u32 = 500;

/// What an import did to one subject. It is undone whole or not at all.
pub(super) struct Unit {
    pub(super) subject: Subject,
    /// Oldest first.
    pub(super) records: Vec<Hash>,
    /// The suppliers' invoices that the records enter: the purchase or supplier that holds each, and its number.
    /// Invoices with the same number share a unit.
    pub(super) invoices: Vec<(Subject, String)>,
}

impl Unit {
    /// Lower levels are undone first, because a subject refers only to those of its own or a higher level.
    pub(super) fn level(&self) -> u8 {
        match self.subject.subject_type() {
            SubjectType::Product | SubjectType::Partner => 3,
            SubjectType::Lot => 2,
            SubjectType::Order => 1,
            _ => 0,
        }
    }
}

/// The later records that depend on one subject: the newest of each kind.
#[derive(Default)]
pub(super) struct Uses {
    pub(super) any: Option<Hash>,
    /// A record about the subject itself that is neither an amendment nor an annotation.
    pub(super) step: Option<Hash>,
    /// Annotations, by the name of the sealed details that they replace.
    pub(crate) details: BTreeMap<String, Hash>,
}

/// The records that were signed after an import began and name its subjects.
pub(super) struct LaterWork {
    pub(super) imported: BTreeSet<Hash>,
    uses: BTreeMap<String, Uses>,
    /// The witnessed time and position up to which the ledger is read; none while the import is unconfirmed.
    read: Option<(Time, (u64, u32))>,
    /// The import's first record, at which reading backwards ends.
    first: Option<Hash>,
    /// Unconfirmed records that need not be read again.
    pub(super) known: BTreeSet<Hash>,
}

/// The subject that a record belongs to; none for one that goes with its closing record.
fn subject_of(record: &Record, payload: &Payload) -> Result<Option<Subject>> {
    if systems::parts::is_part_kind(record.kind()) || payload.reservation().is_some() || payload.release().is_some() {
        return Ok(None);
    }
    match payload {
        Payload::Packed(packed) => Ok(Some(packed.shipment.clone())),
        // A supplier's recall must still find a lot that has to stay.
        _ => Ok(Some(subjects::topic(record)?).filter(|subject| !subject.is_a(SubjectType::Foreign))),
    }
}

/// The units in the order in which they are undone, and the work that rests on them.
pub(super) fn load(workspace: &Workspace, import: u32) -> Result<(Vec<Unit>, LaterWork)> {
    let ids = import_history::records_of(workspace, import)?;
    let mut units = Vec::<Unit>::new();
    let mut places = BTreeMap::new();
    let mut first = None;
    let mut imported = BTreeSet::from_iter(ids.iter().copied());
    let entered_again = voided_entries(workspace, &ids)?;
    for id in &ids {
        let Some(record) = find_record(workspace, id)? else {
            continue;
        };
        let payload = Payload::parse(record.kind(), record.body_json())?;
        // An import may void a person's stock count and enter it again after its own records. That count stays.
        if let Payload::StockAdjusted(entry) = payload.voided().unwrap_or(&payload) {
            if entered_again.contains(&entry.at.time) {
                imported.remove(id);
                continue;
            }
            // What a count has taken off a surplus lot goes with that count.
            if entry.counted.is_none() {
                continue;
            }
        }
        first.get_or_insert(*id);
        let entry = entry_place(workspace, &record)?;
        let of_invoice = entry.as_ref().map(|entry| entry.subject.clone());
        if marks::stands(workspace, &record)?
            && let Some(subject) = of_invoice.or(subject_of(&record, &payload)?)
            && !is_gone(workspace, &subject, id)?
        {
            // A supplier's invoice is a unit of its own; any other record joins the unit of its subject.
            let place = *places.entry(subject.to_string()).or_insert(units.len());
            let invoice = entry.and_then(|entry| Some((entry.holder, entry.invoice?)));
            match units.get_mut(place) {
                Some(unit) => {
                    unit.records.push(*id);
                    unit.invoices.extend(invoice);
                }
                None => units.push(Unit {
                    subject,
                    records: vec![*id],
                    invoices: Vec::from_iter(invoice),
                }),
            }
        }
    }
    // Within a level, the subject that was imported last is undone first.
    units.reverse();
    units.order_by_key(Unit::level);
    let mut later = LaterWork {
        imported,
        uses: places.into_keys().map(|subject| (subject, Uses::default())).collect(),
        read: None,
        first: first.filter(|_| !units.is_empty()),
        known: BTreeSet::new(),
    };
    later.catch_up(workspace)?;
    Ok((units, later))
}

/// The times of the counts that an import has voided, to enter them again after its own records.
fn voided_entries(workspace: &Workspace, ids: &[Hash]) -> Result<BTreeSet<Time>> {
    let mut times = BTreeSet::new();
    for id in ids {
        if let Some(record) = find_record(workspace, id)?.filter(is_void)
            && let Some(Payload::StockAdjusted(entry)) = Payload::parse(record.kind(), record.body_json())?.voided()
        {
            times.insert(entry.at.time);
        }
    }
    Ok(times)
}

/// Whether the subject's creation was voided after this record, even if its number is in use again.
fn is_gone(workspace: &Workspace, subject: &Subject, record: &Hash) -> Result<bool> {
    // These are retired by an amendment, not voided.
    if matches!(subject.subject_type(), SubjectType::Product | SubjectType::Partner) {
        return Ok(false);
    }
    let created = workspace
        .node
        .creation(subject)?
        .map(|stored| (stored.height, stored.index));
    let is_older = workspace
        .node
        .record_position(record)?
        .is_some_and(|position| Some(position) < created);
    Ok(is_older
        || workspace
            .pending()
            .state(subject)?
            .is_some_and(|state| state.is_vacant()))
}

fn collect_texts<'a>(value: &'a Value, texts: &mut Vec<&'a str>) {
    match value {
        Value::String(text) => texts.push(text),
        Value::Array(list) => list.iter().for_each(|entry| collect_texts(entry, texts)),
        Value::Object(members) => members.values().for_each(|member| collect_texts(member, texts)),
        _ => {}
    }
}

impl LaterWork {
    pub(super) fn uses_of(&self, subject: &Subject) -> Option<&Uses> {
        self.uses.get(subject.as_str())
    }

    /// Notes the records that were signed since the last call, newest first: the outbox, then the confirmed ledger.
    pub(super) fn catch_up(&mut self, workspace: &Workspace) -> Result<()> {
        for record in workspace.node.outbox()?.iter().rev() {
            if Some(record.id()) == self.first {
                break;
            }
            self.visit(workspace, record)?;
            self.known.insert(record.id());
        }
        if self.read.is_none()
            && let Some(first) = self.first
        {
            self.read = workspace
                .node
                .record(&first)?
                .map(|stored| (stored.witnessed, (stored.height, stored.index)));
        }
        let Some((since, position)) = self.read else {
            return Ok(());
        };
        // New records shift the pages, so one may come twice but none is missed.
        let mut offset = 0;
        loop {
            let (page, total) = workspace
                .node
                .records_between(Some(since), None, None, offset, PAGE_SIZE)?;
            for stored in &page {
                if (stored.height, stored.index) <= position {
                    return Ok(());
                }
                self.read = self.read.max(Some((stored.witnessed, (stored.height, stored.index))));
                self.visit(workspace, &stored.record)?;
            }
            offset += u64::from(PAGE_SIZE);
            if offset >= total {
                return Ok(());
            }
        }
    }

    fn visit(&mut self, workspace: &Workspace, record: &Record) -> Result<()> {
        if self.imported.contains(&record.id()) || self.known.contains(&record.id()) {
            Ok(())
        } else {
            self.add(workspace, record)
        }
    }

    /// Notes a record as a use of each imported subject that it names, if the record is in force.
    pub(super) fn add(&mut self, workspace: &Workspace, record: &Record) -> Result<()> {
        let payload = Payload::parse(record.kind(), record.body_json())?;
        let Some(own) = subject_of(record, &payload)? else {
            return Ok(());
        };
        let is_annotation = payload.annotation().is_some();
        let body = if *record.party() == workspace.party() {
            parts::join(workspace, payload, &[])?.body()
        } else {
            payload.body()
        };
        let entry = entry_place(workspace, record)?;
        let mut named: Vec<&str> = record
            .subjects()
            .iter()
            .chain(record.reads())
            .map(Subject::as_str)
            .collect();
        collect_texts(&body, &mut named);
        named.extend(entry.as_ref().map(|entry| entry.holder.as_str()));
        named.retain(|subject| self.uses.contains_key(*subject));
        if named.is_empty() || !marks::stands(workspace, record)? || is_gone(workspace, &own, &record.id())? {
            return Ok(());
        }
        let version = workspace.pending().state(&own)?.and_then(|state| state.version());
        // Nothing rests on what was cancelled or archived since.
        if version.is_some_and(|version| version.lifecycle != Lifecycle::Active) {
            return Ok(());
        }
        for subject in named {
            let Some(uses) = self.uses.get_mut(subject) else {
                continue;
            };
            uses.any.get_or_insert(record.id());
            if is_annotation {
                for commitment in record.commits() {
                    uses.details.entry(commitment.name.clone()).or_insert(record.id());
                }
            } else if subject == own.as_str() && amended_subject(record).is_none() {
                uses.step.get_or_insert(record.id());
            }
        }
        Ok(())
    }
}
