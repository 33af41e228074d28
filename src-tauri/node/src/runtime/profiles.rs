//! What the application needs of a [`Node`] to show sealed names and texts, and to find the records that concern them.

use crate::error::Result;
use crate::inputs::{self, Input};
use crate::runtime::node::Node;
use crate::views::OpenedName;
use ledger::{Hash, Record, Subject};
use memchr::memmem::Finder;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::sealed_texts::SealedText;

/// Records examined per call of [`Node::scan_records`].
const SCAN_RECORDS: u64 = 20_000;

/// A position in the confirmed records, in the order in which this node stored them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordCursor {
    next: u64,
    /// The record before `next`. A light node that fetches its ledger again numbers the records differently.
    last: Option<Hash>,
}

impl Node {
    /// The opened name of a party or partner whose name is sealed.
    pub fn opened_name(&self, subject: &Subject) -> Result<Option<OpenedName>> {
        let Some(pinned) = &self.pinned else {
            return self.views.opened_name(subject);
        };
        let mut names = pinned.names.lock();
        if let Some(name) = names.get(subject) {
            inputs::note(|| Input::subject(subject));
            return Ok(name.clone());
        }
        let name = self.views.opened_name(subject)?;
        names.insert(subject.clone(), name.clone());
        Ok(name)
    }

    /// Sets or removes the names that rows show in place of sealed ones, and returns the subjects whose rows changed.
    /// Like all derived data, they may be discarded when the node starts.
    pub fn set_opened_names(&self, names: &[(Subject, Option<OpenedName>)]) -> Result<BTreeSet<Subject>> {
        self.read_with_archive(|ledger| self.views.set_names(ledger, names))
    }

    /// Like [`Node::set_opened_names`], for sealed places and texts with their tokens.
    pub fn add_opened_texts(&self, texts: &[(String, SealedText)]) -> Result<BTreeSet<Subject>> {
        self.read_with_archive(|ledger| self.views.add_texts(ledger, texts))
    }

    /// Like [`Node::add_opened_texts`], but the indexer adds them with the next block, so the caller does not wait for it.
    pub fn queue_opened_texts(&self, texts: Vec<(String, SealedText)>) {
        self.views.queue_texts(texts);
    }

    /// Takes erased texts out of the views, and returns the subjects whose rows showed them.
    pub fn remove_opened_texts(&self, tokens: &BTreeSet<String>) -> Result<BTreeSet<Subject>> {
        self.read_with_archive(|ledger| self.views.remove_texts(ledger, tokens))
    }

    /// How many texts the views have.
    pub fn opened_text_count(&self) -> Result<u32> {
        self.views.text_count()
    }

    /// Removes names that are no longer shown from the bytes of the views.
    ///
    /// # Errors
    /// On storage errors, or if a query keeps reading the file.
    pub fn scrub_views(&self) -> Result<()> {
        self.views.scrub()
    }

    /// Examines some of the records after `cursor`. Returns those whose bytes contain one of `texts`, and the next
    /// cursor, which is the same if there are no more.
    pub fn scan_records(&self, cursor: RecordCursor, texts: &[&str]) -> Result<(Vec<Record>, RecordCursor)> {
        self.read(|store| {
            let last = cursor.last.map(|id| store.record_number(&id)).transpose()?.flatten();
            let first = last.filter(|last| last + 1 == cursor.next).map_or(0, |_| cursor.next);
            let stored = if store.light {
                store.next_record_number()?
            } else {
                store.numbers_between(None, None, None)?.1
            };
            let end = stored.min(first + SCAN_RECORDS);
            if end <= first {
                return Ok((Vec::new(), cursor));
            }
            let finders: Vec<Finder<'_>> = texts.iter().map(|text| Finder::new(text.as_bytes())).collect();
            let mut found = Vec::new();
            store.for_each_line(first, end - first, |_, line| {
                if finders.iter().any(|finder| finder.find(line).is_some()) {
                    // A damaged record is for `fsck` to report.
                    found.extend(Record::parse(line).ok());
                }
            })?;
            let last = store.records_from(end - 1, 1)?.first().map(Record::id);
            Ok((found, RecordCursor { next: end, last }))
        })
    }
}
