//! Updates the views when a sealed name is opened or erased, or anything else changes without a record.

use super::names::{self, OpenedName};
use super::rows::RowWriter;
use super::writer::{BUSY_TIMEOUT, UNCONFIRMED_ROWS, note_rewritten};
use super::{VIEWS_FILE, Views, opened_texts, text_index};
use crate::error::Result;
use crate::inputs::{self, Input};
use crate::store::scrub::scrub;
use crate::store::{Sql, Store, open_writer};
use ledger::Subject;
use rusqlite::TransactionBehavior;
use std::collections::BTreeSet;
use systems::sealed_texts::SealedText;

impl Views {
    /// The opened name of a subject.
    pub fn opened_name(&self, subject: &Subject) -> Result<Option<OpenedName>> {
        inputs::note(|| Input::subject(subject));
        self.read_unindexed(|views| names::opened_name(views, subject))
    }

    /// Stores or removes names and rewrites the rows that show them. Returns the subjects of those rows.
    pub fn set_names(&self, ledger: &Store, names: &[(Subject, Option<OpenedName>)]) -> Result<BTreeSet<Subject>> {
        self.write(|views| {
            let mut stale = BTreeSet::new();
            for (subject, name) in names {
                if names::set_name(views, subject, name.as_ref())? {
                    stale.extend(names::rows_showing(views, names::firm_column(subject))?);
                    stale.insert(subject.clone());
                    note_rewritten(views, UNCONFIRMED_ROWS)?;
                }
            }
            RowWriter::new(views, ledger).rewrite(stale.clone())?;
            Ok(stale)
        })
    }

    /// Stores texts with their tokens and rewrites the rows that show them. Returns the subjects of those rows.
    pub fn add_texts(&self, ledger: &Store, texts: &[(String, SealedText)]) -> Result<BTreeSet<Subject>> {
        self.write(|views| {
            let stale = opened_texts::add(views, texts)?;
            note_rewritten(views, UNCONFIRMED_ROWS)?;
            RowWriter::new(views, ledger).rewrite(stale.clone())?;
            Ok(stale)
        })
    }

    /// Removes the texts behind these tokens and rewrites the rows that show them. Returns the subjects of those rows.
    pub fn remove_texts(&self, ledger: &Store, tokens: &BTreeSet<String>) -> Result<BTreeSet<Subject>> {
        self.write(|views| {
            self.queued_texts.lock().retain(|(token, _)| !tokens.contains(token));
            let stale = opened_texts::remove(views, tokens)?;
            note_rewritten(views, UNCONFIRMED_ROWS)?;
            RowWriter::new(views, ledger).rewrite(stale.clone())?;
            Ok(stale)
        })
    }

    /// Leaves texts for the indexer's next transaction.
    pub fn queue_texts(&self, texts: Vec<(String, SealedText)>) {
        self.queued_texts.lock().extend(texts);
    }

    /// The number of opened texts.
    pub fn text_count(&self) -> Result<u32> {
        let sql = "SELECT count(*) FROM opened_texts";
        self.read_unindexed(|views| Ok(views.query_optional(sql, [])?.unwrap_or_default()))
    }

    /// Rewrites the rows of these subjects.
    pub fn rewrite(&self, ledger: &Store, subjects: &BTreeSet<Subject>) -> Result<()> {
        self.write(|views| RowWriter::new(views, ledger).rewrite(subjects.clone()))
    }

    /// Removes all traces of earlier rows from the search index and the file.
    pub fn scrub(&self) -> Result<()> {
        let _writing = self.lock_for_writing();
        let file = self.folder.join(VIEWS_FILE);
        let mut views = open_writer(&file)?;
        views.busy_timeout(BUSY_TIMEOUT)?;
        // The trigrams of deleted words stay in the index until their block is indexed again.
        let transaction = views.transaction_with_behavior(TransactionBehavior::Immediate)?;
        text_index::index_all_but(&transaction, 0)?;
        transaction.commit()?;
        scrub(&mut views, &file)
    }
}
