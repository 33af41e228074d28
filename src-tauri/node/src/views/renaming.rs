//! Updates the views when a sealed name is opened or erased.

use super::names::{self, OpenedName};
use super::rows::RowWriter;
use super::{VIEWS_FILE, Views};
use crate::error::Result;
use crate::store::scrub::scrub;
use crate::store::{Store, open_writer};
use ledger::Subject;
use rusqlite::{Connection, TransactionBehavior};
use std::collections::BTreeSet;
use std::time::Duration;

/// How long to wait for other connections to finish.
const BUSY_TIMEOUT: Duration = Duration::from_secs(30);

impl Views {
    pub(super) fn patient_writer(&self) -> Result<Connection> {
        let views = open_writer(&self.folder.join(VIEWS_FILE))?;
        views.busy_timeout(BUSY_TIMEOUT)?;
        views.set_prepared_statement_cache_capacity(64);
        Ok(views)
    }

    /// The opened name of a subject.
    pub fn opened_name(&self, subject: &Subject) -> Result<Option<OpenedName>> {
        self.read_unindexed(|views| names::opened_name(views, subject))
    }

    /// Stores or removes names and rewrites the rows that show them. Returns the subjects of those rows.
    pub fn set_names(&self, ledger: &Store, names: &[(Subject, Option<OpenedName>)]) -> Result<BTreeSet<Subject>> {
        let _writing = self.write_lock.lock();
        let mut views = self.patient_writer()?;
        let transaction = views.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let mut stale = BTreeSet::new();
        for (subject, name) in names {
            if names::set_name(&transaction, subject, name.as_ref())? {
                stale.extend(names::rows_showing(&transaction, subject)?);
                stale.insert(subject.clone());
            }
        }
        RowWriter::new(&transaction, ledger).rewrite(stale.clone())?;
        transaction.commit()?;
        Ok(stale)
    }

    /// Removes all traces of earlier rows from the search index and the file.
    pub fn scrub(&self) -> Result<()> {
        let _writing = self.write_lock.lock();
        let views = self.patient_writer()?;
        // Deleted words stay in the index until its segments are merged.
        views.execute("INSERT INTO search(search) VALUES('rebuild')", [])?;
        scrub(&views)
    }
}
