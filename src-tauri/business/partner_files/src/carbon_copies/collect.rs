//! Finds the records without which a document cannot be entered again: its own, the other steps that were signed with
//! them, and those of the goods and firms that they name.

use super::CopiedRecord;
use crate::advice::HEAD_FIELD;
use crate::links::Links;
use base::error::Result;
use goods::supply_chain::recalls::recall_cases::{self, CaseDetails};
use ledger::{Hash, Record, Subject};
use node::StoredRecord;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::notes_subject;
use systems::{HasSubjectType, KindId, SubjectType};
use workspace::notes::TEXT_FIELD;
use workspace::open_ledger::Workspace;
use workspace::records::details::Details;
use workspace::records::private::read_private_field;
use workspace::records::subjects::{main_subject, parse_payload};

/// A document with more gets no carbon copy, since that would hold up its letters.
const MAX_RECORDS: usize = 4_000;
/// The details that are entered with goods or a firm are among its first.
const FIRST_DETAILS: u32 = 16;

struct Collector<'a> {
    workspace: &'a Workspace,
    /// Every backup that has the connection has the blocks up to this one.
    safe_height: u64,
    /// The document that the letter is about.
    document: Option<&'a Subject>,
    found: BTreeMap<Hash, StoredRecord>,
    /// The records whose needs are yet to be looked at.
    open: Vec<StoredRecord>,
    visited: BTreeSet<Subject>,
}

fn has_field(record: &Record, matches: impl Fn(&str) -> bool) -> bool {
    record.commits().iter().any(|field| matches(&field.name))
}

fn is_note(record: &Record) -> bool {
    has_field(record, |name| name == TEXT_FIELD)
}

fn is_of_kind(record: &Record, kind: KindId) -> bool {
    record.kind().as_str() == kind.text()
}

impl<'a> Collector<'a> {
    const fn new(workspace: &'a Workspace, safe_height: u64, document: Option<&'a Subject>) -> Self {
        Self {
            workspace,
            safe_height,
            document,
            found: BTreeMap::new(),
            open: Vec::new(),
            visited: BTreeSet::new(),
        }
    }

    fn add(&mut self, records: impl IntoIterator<Item = StoredRecord>) {
        for stored in records {
            let id = stored.record.id();
            // An advice only repeats the document.
            let is_needed = stored.height > self.safe_height
                && *stored.record.party() == self.workspace.party()
                && !has_field(&stored.record, |name| name == HEAD_FIELD);
            if is_needed && !self.found.contains_key(&id) {
                self.found.insert(id, stored.clone());
                self.open.push(stored);
            }
        }
    }

    fn history(&self, subject: &Subject, limit: u32) -> Result<Vec<StoredRecord>> {
        Ok(self.workspace.node.history(subject, 0, limit)?)
    }

    /// Internal notes are left out: those of a partner are among them, which it sends again with their files.
    fn details(&self, subject: &Subject, limit: u32) -> Result<Vec<StoredRecord>> {
        let history = |is_shared| self.history(&notes_subject(&self.workspace.party(), subject, is_shared), limit);
        let mut all = history(false)?;
        all.retain(|stored| !is_note(&stored.record));
        all.extend(history(true)?);
        Ok(all)
    }

    /// Whether a record in a subject's history belongs to it. An order also hears of its shipments and invoices, and has
    /// their receipts; with those, each letter would grow with the whole deal.
    fn belongs_to(&self, subject: &Subject, record: &Record) -> Result<bool> {
        let main = main_subject(record)?;
        Ok(if is_of_kind(record, KindId::GoodsReceived) {
            let names_document = |shipment: &Subject| record.body_json().contains(&format!("\"{shipment}\""));
            self.document.is_some_and(|one| one != subject && names_document(one))
        } else if self.document == Some(subject) {
            !subject.is_a(SubjectType::Order) || !main.is_a(SubjectType::Shipment)
        } else {
            main == *subject
        })
    }

    /// A document comes whole, so that no correction of it is missing.
    fn add_document(&mut self, subject: &Subject) -> Result<()> {
        for stored in self.history(subject, u32::MAX)? {
            if self.belongs_to(subject, &stored.record)? {
                self.add([stored]);
            }
        }
        self.add(self.details(subject, u32::MAX)?);
        Ok(())
    }

    /// Goods and firms come as they were entered, with their later versions. What else became of a lot is left out.
    fn add_master_data(&mut self, subject: &Subject) -> Result<()> {
        let node = &self.workspace.node;
        if let Some(creation) = node.creation(subject)?.filter(|first| first.height > self.safe_height) {
            let details = self.details(subject, FIRST_DETAILS)?.into_iter();
            self.add(details.filter(|detail| detail.height == creation.height));
            self.add([creation]);
        }
        if subject.is_a(SubjectType::Lot) || subject.is_a(SubjectType::Item) {
            self.add(node.history_of_kinds(subject, &[KindId::GoodsCorrected])?);
            return Ok(());
        }
        for stored in self.history(subject, u32::MAX)? {
            if main_subject(&stored.record)? == *subject {
                self.add([stored]);
            }
        }
        Ok(())
    }

    fn add_subject(&mut self, subject: &Subject) -> Result<()> {
        if subject.owner() != Some(self.workspace.party()) || !self.visited.insert(subject.clone()) {
            return Ok(());
        }
        match subject.subject_type() {
            SubjectType::Order
            | SubjectType::Invoice
            | SubjectType::Shipment
            | SubjectType::Part
            | SubjectType::Reservation => self.add_document(subject),
            SubjectType::Product | SubjectType::Lot | SubjectType::Item | SubjectType::Partner => {
                self.add_master_data(subject)
            }
            _ => Ok(()),
        }
    }

    /// The steps of a plan each refer to the one before, and count only together.
    fn add_needs_of(&mut self, stored: &StoredRecord) -> Result<()> {
        let node = &self.workspace.node;
        let record = &stored.record;
        for earlier in record.refers() {
            self.add(node.record(earlier)?);
        }
        let next = node.next_in_block(stored)?;
        self.add(next.filter(|next| next.record.refers().contains(&record.id())));
        let about = parse_payload(record).and_then(|payload| Some(payload.annotation()?.about.clone()));
        for subject in record.subjects().iter().chain(record.reads()).chain(&about) {
            self.add_subject(subject)?;
        }
        Ok(())
    }

    /// Empty if they are too many.
    fn finish(mut self) -> Result<Vec<CopiedRecord>> {
        while let Some(stored) = self.open.pop() {
            if self.found.len() > MAX_RECORDS {
                return Ok(Vec::new());
            }
            self.add_needs_of(&stored)?;
        }
        let copy = |(id, stored): (Hash, StoredRecord)| {
            Ok(CopiedRecord {
                text: stored.record.text().to_owned(),
                openings: self.workspace.private.stored_openings(&id)?,
                height: stored.height,
                index: stored.index,
            })
        };
        self.found.into_iter().map(copy).collect()
    }
}

/// The records behind an order or shipment, as far as they are above `safe_height`.
pub(crate) fn of_document(workspace: &Workspace, document: &Subject, safe_height: u64) -> Result<Vec<CopiedRecord>> {
    let mut collector = Collector::new(workspace, safe_height, Some(document));
    collector.add_subject(document)?;
    collector.finish()
}

/// Changes with each of a document's sealed details and shared notes that a person enters, such as a payment to the
/// supplier. No partner file tells of those.
pub(crate) fn details_hash(workspace: &Workspace, document: &Subject) -> Result<Hash> {
    let mut details = Collector::new(workspace, 0, None).details(document, u32::MAX)?;
    details.retain(|stored| !has_field(&stored.record, |name| name == HEAD_FIELD || name == Links::NAME));
    let ids = Vec::from_iter(details.iter().flat_map(|stored| stored.record.id().0));
    Ok(Hash::of(&ids))
}

/// The records behind a recall: each version of its case, with the marks on the goods that were signed beside it.
pub(crate) fn of_recall(workspace: &Workspace, id: &str, safe_height: u64) -> Result<Vec<CopiedRecord>> {
    let mut collector = Collector::new(workspace, safe_height, None);
    for stored in collector.details(&recall_cases::register(workspace)?, u32::MAX)? {
        let is_case = stored.height > safe_height && has_field(&stored.record, |name| name == CaseDetails::NAME);
        if !is_case {
            continue;
        }
        let case = read_private_field::<CaseDetails>(workspace, &stored.record.id(), CaseDetails::NAME)?;
        if case.is_some_and(|case| case.id == id) {
            let (block, _) = (workspace.node).records_between(None, None, Some(stored.height), 0, u32::MAX)?;
            let is_mark = |one: &StoredRecord| {
                one.record.claimed() == stored.record.claimed()
                    && (is_of_kind(&one.record, KindId::Recalled) || is_of_kind(&one.record, KindId::RecallEnded))
            };
            collector.add(block.into_iter().filter(is_mark));
            collector.add([stored]);
        }
    }
    collector.finish()
}
