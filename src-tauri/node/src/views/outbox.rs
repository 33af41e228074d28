//! Queries the tables as they will be once the outbox is confirmed, by writing its rows in a transaction that is rolled
//! back before the next write.

use super::rows::{RowWriter, TouchedSubjects};
use super::{NumberKind, Participation, RowPage, RowQuery, Run, Views, filters, query, recalls, shipments};
use crate::error::Result;
use crate::inputs::{self, Input};
use crate::store::Store;
use ledger::{Hash, Party, Record, Subject};
use rusqlite::Connection;
use std::collections::BTreeMap;
use systems::Entry;
use systems::logistics::summary::counts_packages;
use systems::marketplace::records::ClaimAbout;
use systems::view::Row;

/// One consistent state of the tables.
pub struct Tables<'a>(&'a Connection);

impl Tables<'_> {
    /// A page of a table.
    pub fn rows(&self, query: &RowQuery) -> Result<RowPage> {
        query::page(self.0, query)
    }

    /// Rows that match words or a code, best first.
    pub fn search(&self, text: &str, limit: u32) -> Result<Vec<Row>> {
        query::search(self.0, text, limit)
    }

    /// All rows that have exactly this number or code.
    pub fn numbered(&self, text: &str) -> Result<Vec<Row>> {
        query::numbered(self.0, text)
    }

    /// The parties and partners that have this name in any language.
    pub fn firms_named(&self, name: &str) -> Result<Vec<Row>> {
        query::firms_named(self.0, name)
    }

    /// The partners of any firm that are linked to this member, or to any.
    pub fn linked_partners(&self, member: Option<&Party>) -> Result<Vec<Subject>> {
        super::links::partners(self.0, member)
    }

    /// Of an owner's numbers that are `stem` and up to nine digits, the highest of each length.
    pub fn highest_numbers(&self, row_type: &str, owner: &Party, stem: &str) -> Result<Vec<String>> {
        super::series::highest_numbers(self.0, row_type, owner, stem)
    }

    /// The listings with a claim on this topic that is backed at `now`, each with its evidence.
    pub fn backed_offers(&self, topic: ClaimAbout, now: &str) -> Result<Vec<(String, String)>> {
        super::offers::backed(self.0, topic, now)
    }

    /// The row of a subject.
    pub fn row(&self, subject: &Subject) -> Result<Option<Row>> {
        query::row_by_subject(self.0, subject.as_str())
    }

    /// Whether a subject is among a party's open business.
    pub fn participation(&self, subject: &Subject, party: &Party) -> Result<Participation> {
        filters::participation(self.0, subject, party)
    }

    /// The shipments that have this number, container, bill of lading, tracking number or reference, as `reader` sees them.
    pub fn shipments_numbered(&self, text: &str, reader: &Party) -> Result<Vec<(NumberKind, Row)>> {
        let found = shipments::ids_numbered(self.0, text)?.into_iter();
        found
            .map(|(kind, id)| Ok((kind, shipments::row_by_id(self.0, id)?.for_reader(reader))))
            .collect()
    }

    /// The shipments that name a container.
    pub fn shipments_with_container(&self, container: &str, reader: &Party) -> Result<Vec<Row>> {
        let found = shipments::with_container(self.0, container)?.into_iter();
        Ok(found.map(|row| row.for_reader(reader)).collect())
    }

    /// A page of the trains and voyages with open shipments, the latest first, and their number.
    pub fn runs(&self, of: Option<&[Row]>, offset: u32, limit: u32) -> Result<(Vec<Run>, u32)> {
        shipments::runs(self.0, of, offset, limit)
    }

    /// The recalled lots and items of a product.
    pub fn recalled_goods(&self, product: &Subject) -> Result<Vec<Subject>> {
        recalls::recalled_goods(self.0, product)
    }
}

/// The subjects that the outbox changes and whose full history is stored locally.
fn touched_subjects(ledger: &Store, outbox: &[Record], after: &BTreeMap<Subject, Entry>) -> Result<TouchedSubjects> {
    let mut waiting: BTreeMap<&Subject, u64> = BTreeMap::new();
    for subject in outbox.iter().flat_map(Record::subjects) {
        *waiting.entry(subject).or_default() += 1;
    }
    let mut touched = TouchedSubjects::new();
    for record in outbox.iter().rev() {
        for subject in record.subjects() {
            let (Some(waiting), Some(entry)) = (waiting.remove(subject), after.get(subject)) else {
                continue;
            };
            let confirmed = ledger.subject(subject)?.map(|row| row.entry.count);
            // A subject known only from evidence has no page to open.
            if confirmed.map_or(entry.count <= waiting, |confirmed| confirmed < entry.count) {
                touched.insert(subject.clone(), (Some(entry.clone()), record.clone()));
            }
        }
    }
    Ok(touched)
}

impl Views {
    /// Runs a query with `outbox` applied on top of the confirmed state; `after` holds the resulting states.
    pub fn with_outbox<T>(
        &self,
        ledger: &Store,
        outbox: &[Record],
        after: &BTreeMap<Subject, Entry>,
        run_query: impl FnOnce(&Tables<'_>) -> Result<T>,
    ) -> Result<T> {
        self.with_touched(
            ledger,
            outbox,
            after,
            || touched_subjects(ledger, outbox, after),
            run_query,
        )
    }

    /// Like [`Self::with_outbox`], but waits for the indexer once it is settled which subjects the outbox supplies.
    /// All others were confirmed by then, so none is missing.
    pub fn with_current_outbox<T>(
        &self,
        ledger: &Store,
        outbox: &[Record],
        after: &BTreeMap<Subject, Entry>,
        wait_for_indexer: impl FnOnce(),
        run_query: impl FnOnce(&Tables<'_>) -> Result<T>,
    ) -> Result<T> {
        let touched = touched_subjects(ledger, outbox, after)?;
        wait_for_indexer();
        self.with_touched(ledger, outbox, after, || Ok(touched), run_query)
    }

    fn with_touched<T>(
        &self,
        ledger: &Store,
        outbox: &[Record],
        after: &BTreeMap<Subject, Entry>,
        touched: impl FnOnce() -> Result<TouchedSubjects>,
        run_query: impl FnOnce(&Tables<'_>) -> Result<T>,
    ) -> Result<T> {
        if outbox.is_empty() {
            return self.with_confirmed(run_query);
        }
        inputs::note(|| Input::ANY_SUBJECT);
        self.require_current()?;
        let ids = outbox.iter().flat_map(|record| record.id().0);
        let counts = after.values().flat_map(|entry| entry.count.to_le_bytes());
        let fingerprint = Some(Hash::of(&Vec::from_iter(ids.chain(counts))));
        let mut writer = self.writer.lock();
        if writer.applied_outbox != fingerprint {
            writer.undo_outbox();
            writer.applied_outbox = fingerprint;
        }
        self.with_connection(&mut writer, |views| {
            if views.is_autocommit() {
                views.execute_batch("BEGIN IMMEDIATE")?;
                let rows = RowWriter::new(views, ledger).with_outbox(outbox, after);
                let touched = touched()?;
                if !touched.is_empty() {
                    rows.index_packing(outbox.iter().filter(|record| counts_packages(record)))?;
                    rows.write(&touched)?;
                }
            }
            run_query(&Tables(views))
        })
    }

    /// Runs a query on the confirmed state.
    pub fn with_confirmed<T>(&self, run_query: impl FnOnce(&Tables<'_>) -> Result<T>) -> Result<T> {
        self.read(|views| run_query(&Tables(views)))
    }
}
