//! Derives the stale subjects that a query needs.

use super::{SharedReads, derivation, derived_types, updating};
use crate::open_ledger::Workspace;
use crate::query::outbox::OutboxSnapshot;
use crate::query::parallel::read_each_with;
use crate::records::checked_openings;
use base::error::{Result, UserError};
use ledger::{Party, Record, Subject};
use node::model::{ModelScope, ReadModel};
use node::time_zone::firm_zone;
use node::{NodeError, Participation, RowPage, RowQuery, Tables};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use systems::SubjectType;
use systems::view::Row;

/// Subjects that are saved together; other queries get their turn in between.
const BATCH_SUBJECTS: u32 = 256;

type SubjectRows = BTreeMap<Subject, (Row, Participation)>;

#[derive(Default)]
pub(super) struct Refresher {
    /// Held from reading a batch until it is saved, so that no change of its inputs is collected in between.
    pub collected: Mutex<Collected>,
    /// Grows whenever a query asks for that lock or is done with it. The background thread then stands back.
    pub uses: AtomicU64,
}

impl Refresher {
    fn with_priority<T>(&self, work: impl FnOnce(&mut Collected) -> T) -> T {
        self.uses.fetch_add(1, Ordering::SeqCst);
        let mut collected = self.collected.lock();
        let result = work(&mut collected);
        self.uses.fetch_add(1, Ordering::SeqCst);
        result
    }
}

/// The state of which the stale subjects are known.
#[derive(Default)]
pub(super) struct Collected {
    party: Option<Party>,
    outbox: Arc<OutboxSnapshot>,
    /// The rows of the outbox's subjects, which are costly to write for each batch.
    pending_rows: Option<SubjectRows>,
}

fn read_rows<'a>(
    tables: &Tables<'_>,
    us: &Party,
    subjects: impl IntoIterator<Item = &'a Subject>,
) -> Result<SubjectRows, NodeError> {
    let mut rows = SubjectRows::new();
    for subject in subjects {
        if let Some(row) = tables.row(subject)? {
            rows.insert(
                subject.clone(),
                (row.for_reader(us), tables.participation(subject, us)?),
            );
        }
    }
    Ok(rows)
}

impl Collected {
    pub(super) fn collect(&mut self, workspace: &Workspace) -> Result<()> {
        let workspace = &workspace.without_plan();
        // The outbox first, or a record that is confirmed in between would be in neither.
        let us = workspace.party();
        let snapshot = Arc::new(OutboxSnapshot::default());
        let outbox = snapshot.records(&workspace.node)?;
        workspace.node.wait_for_views();
        let code = workspace.systems.code_version;
        let zone = firm_zone().name();
        let scope = ModelScope {
            context: &format!("{code} {us} {zone} {:?}", workspace.node.rule_status().current),
            types: &derived_types(workspace),
            outbox,
            now: workspace.clock.now(),
        };
        workspace
            .node
            .read_model()
            .collect_changes(&scope, &workspace.local_store)?;
        *self = Self {
            party: Some(us),
            outbox: snapshot,
            pending_rows: None,
        };
        Ok(())
    }

    /// Collects, unless that was just done for this page.
    pub(super) fn collect_once(&mut self, workspace: &Workspace) -> Result<()> {
        if workspace.carried.is_collected {
            return Ok(());
        }
        self.collect(workspace)
    }

    /// Derives up to `limit` stale subjects of these types on several cores, and saves them together; false if there are none.
    pub(super) fn derive_batch(&mut self, workspace: &Workspace, types: &[SubjectType], limit: u32) -> Result<bool> {
        let workspace = &workspace.without_plan();
        let node = &workspace.node;
        let us = workspace.party();
        let batch = node.read_model().stale(types, limit)?;
        if batch.is_empty() {
            return Ok(false);
        }
        if self.pending_rows.is_none() {
            let subjects: BTreeSet<_> = self.outbox.records(node)?.iter().flat_map(Record::subjects).collect();
            self.pending_rows = Some(node.with_current_outbox(|tables| read_rows(tables, &us, subjects))?);
        }
        let confirmed =
            node.with_confirmed(|tables| read_rows(tables, &us, batch.iter().map(|stale| &stale.subject)))?;
        let row_of = |subject: &Subject| {
            let mut rows = self.pending_rows.iter().chain([&confirmed]);
            rows.find_map(|rows| rows.get(subject))
        };
        if !self.outbox.records(node)?.is_empty() {
            // Before a thread pins the ledger, or a record that is confirmed in between would be in neither. A failure
            // comes again to the derivation that needs these states.
            let _read = self.outbox.entries(node);
        }
        let start = || {
            let mut deriving = workspace.for_background();
            deriving.carried.derivation_outbox = Some(Arc::clone(&self.outbox));
            // A thread that gets no connection of its own fails at its first read.
            if let Ok(pinned) = node.pinned() {
                deriving.node = Arc::new(pinned);
            }
            (deriving, Rc::new(SharedReads::default()))
        };
        let _kept = checked_openings::keep(workspace);
        let rows = read_each_with(&batch, start, |(deriving, reads), stale| {
            let Some((row, participation)) = row_of(&stale.subject) else {
                return Ok(None);
            };
            derivation::derive(&deriving.pending(), &stale.subject, row, *participation, reads).map(Some)
        })?;
        let derived = Vec::from_iter(batch.into_iter().zip(rows));
        // The sample may have switched to another firm.
        if self.party == Some(us) && us == workspace.party() {
            node.read_model()
                .save(&node.network(), workspace.clock.now(), &derived)?;
        } else {
            self.collect(workspace)?;
        }
        Ok(true)
    }
}

/// The read model, current for the subjects of these types. For a caller that does not wait, a long backlog is an error.
pub fn current<'a>(workspace: &'a Workspace, types: &[SubjectType]) -> Result<ReadModel<'a>> {
    if workspace.carried.derivation_outbox.is_some() {
        return Err(UserError::bad_reply("a derivation must not query the read model"));
    }
    let refresher = workspace.extension::<Refresher>();
    if workspace.carried.polling.is_some() {
        updating::refuse_long_backlog(workspace, types)?;
    } else {
        refresher.with_priority(|collected| collected.collect_once(workspace))?;
    }
    while refresher.with_priority(|collected| collected.derive_batch(workspace, types, BATCH_SUBJECTS))? {}
    Ok(workspace.node.read_model())
}

/// A page that joins a table with the read model. If a confirmation comes between deriving and reading, the two may
/// describe different states, and the page is read again.
pub(super) fn current_page(workspace: &Workspace, query: &RowQuery) -> Result<RowPage> {
    const MAX_ATTEMPTS: usize = 4;
    let types = query.type_filter.clone();
    let refresher = workspace.extension::<Refresher>();
    let mut attempts = 0;
    loop {
        current(workspace, &types)?;
        // Held while reading, since collecting drops the rows of a confirmed subject until it is derived again.
        let mut collected = refresher.collected.lock();
        while collected.derive_batch(workspace, &types, BATCH_SUBJECTS)? {}
        let page = workspace.node.current_page(query)?;
        attempts += 1;
        if attempts == MAX_ATTEMPTS || !is_overtaken(workspace, &collected.outbox)? {
            return Ok(page);
        }
        collected.collect(workspace)?;
    }
}

/// Whether a record of a short outbox has been confirmed since. A long one keeps draining, so repeating gains nothing.
fn is_overtaken(workspace: &Workspace, outbox: &OutboxSnapshot) -> Result<bool> {
    const MAX_RECORDS: usize = 500;
    let records = outbox.records(&workspace.node)?;
    if records.len() > MAX_RECORDS {
        return Ok(false);
    }
    for record in records {
        if workspace.node.record_position(&record.id())?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A handle for the queries of one page, on a model that was just made current. Each would otherwise read the whole
/// outbox.
pub fn without_collecting(workspace: &Workspace) -> Workspace {
    let mut workspace = workspace.clone();
    workspace.carried.is_collected = true;
    workspace
}

/// Removes from the views all traces of names and private fields that have been erased.
pub fn remove_erased(workspace: &Workspace) -> Result<()> {
    let refresher = workspace.extension::<Refresher>();
    let mut collected = refresher.collected.lock();
    collected.collect(workspace)?;
    workspace.node.read_model().remove_stale()?;
    Ok(workspace.node.scrub_views()?)
}
