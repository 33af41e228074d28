//! Derives the stale subjects that a query needs.

use super::{SharedReads, derivation, derived_types, updating};
use crate::open_ledger::Workspace;
use crate::query::outbox::OutboxSnapshot;
use crate::query::parallel::{join, read_each_with};
use crate::records::checked_openings;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Party, Record, Subject};
use node::model::{DerivedRows, ModelScope, ReadModel, StaleSubject};
use node::time_zone::firm_zone;
use node::{NodeError, Participation, RowPage, RowQuery, Tables};
use parking_lot::{Mutex, MutexGuard};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};
use systems::SubjectType;
use systems::view::Row;

/// A batch is derived in steps. After each it ends if another caller waits, or if it has taken [`BATCH_TIME`].
const STEP_SUBJECTS: u32 = 128;
/// Closing the ledger waits for the batch that has begun.
const BATCH_TIME: Duration = Duration::from_secs(5);
/// The subjects that are saved together. Their keys are random, so a few would rewrite as many pages of an index.
const SAVED_SUBJECTS: usize = 4_096;

type SubjectRows = BTreeMap<Subject, (Row, Participation)>;

#[derive(Default)]
pub(super) struct Refresher {
    /// Held from reading a batch until it is saved, so that no change of its inputs is collected in between.
    collected: Mutex<Collected>,
    /// The callers that wait for that lock.
    waiting: AtomicU64,
    /// Grows whenever a query asks for the lock or is done with it. The background thread then stands back.
    pub uses: AtomicU64,
}

impl Refresher {
    pub fn lock(&self) -> MutexGuard<'_, Collected> {
        self.waiting.fetch_add(1, Ordering::SeqCst);
        let collected = self.collected.lock();
        self.waiting.fetch_sub(1, Ordering::SeqCst);
        collected
    }

    fn with_priority<T>(&self, work: impl FnOnce(&mut Collected) -> T) -> T {
        self.uses.fetch_add(1, Ordering::SeqCst);
        let mut collected = self.lock();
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

    /// Derives and saves some stale subjects of these types; false if there are none.
    pub(super) fn derive_batch(&mut self, workspace: &Workspace, types: &[SubjectType]) -> Result<bool> {
        let workspace = &workspace.without_plan();
        let node = &workspace.node;
        let us = workspace.party();
        let first = node.read_model().stale(types, None, STEP_SUBJECTS)?;
        if first.is_empty() {
            return Ok(false);
        }
        if self.pending_rows.is_none() {
            let subjects: BTreeSet<_> = self.outbox.records(node)?.iter().flat_map(Record::subjects).collect();
            self.pending_rows = Some(node.with_current_outbox(|tables| read_rows(tables, &us, subjects))?);
        }
        if !self.outbox.records(node)?.is_empty() {
            // Before a thread pins the ledger, or a record that is confirmed in between would be in neither. A failure
            // comes again to the derivation that needs these states.
            let _read = self.outbox.entries(node);
        }
        self.derive_steps(workspace, types, first)?;
        if self.has_switched_firm(workspace) {
            self.collect(workspace)?;
        }
        Ok(true)
    }

    /// Whether the sample acts as another firm than that for which the stale subjects were collected.
    fn has_switched_firm(&self, workspace: &Workspace) -> bool {
        self.party != Some(workspace.party())
    }

    /// Derives `step` and the stale subjects that follow it. A long batch saves its earlier parts meanwhile.
    fn derive_steps(&self, workspace: &Workspace, types: &[SubjectType], mut step: Vec<StaleSubject>) -> Result<()> {
        let node = &workspace.node;
        let us = workspace.party();
        let refresher = workspace.extension::<Refresher>();
        let started = Instant::now();
        let save = |derived: Vec<(StaleSubject, Option<DerivedRows>)>| -> Result<()> {
            if self.party != Some(us) || self.has_switched_firm(workspace) {
                return Ok(());
            }
            Ok(node
                .read_model()
                .save(&node.network(), workspace.clock.now(), &derived)?)
        };
        thread::scope(|scope| {
            let mut unsaved = Vec::new();
            let mut saver = None;
            while let Some(last) = step.last().cloned() {
                let is_full = step.len() == STEP_SUBJECTS as usize;
                let rows = self.derive_each(workspace, &us, &step)?;
                unsaved.extend(step.into_iter().zip(rows));
                if !is_full || refresher.waiting.load(Ordering::SeqCst) > 0 || started.elapsed() > BATCH_TIME {
                    break;
                }
                if unsaved.len() >= SAVED_SUBJECTS {
                    saver.take().map_or(Ok(()), join)?;
                    let part = std::mem::take(&mut unsaved);
                    let spawned = thread::Builder::new().spawn_scoped(scope, move || save(part));
                    saver = Some(spawned.map_err(|error| ErrorCode::NoThread.with("what", error))?);
                }
                step = node.read_model().stale(types, Some(&last), STEP_SUBJECTS)?;
            }
            saver.map_or(Ok(()), join)?;
            save(unsaved)
        })
    }

    /// Derives these subjects on several cores; `None` for one that is gone.
    fn derive_each(
        &self,
        workspace: &Workspace,
        us: &Party,
        subjects: &[StaleSubject],
    ) -> Result<Vec<Option<DerivedRows>>> {
        let node = &workspace.node;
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
        read_each_with(subjects, start, |(deriving, reads), StaleSubject { subject, .. }| {
            let confirmed = node.with_confirmed(|tables| read_rows(tables, us, [subject]))?;
            let mut rows = self.pending_rows.iter().chain([&confirmed]);
            let Some((row, participation)) = rows.find_map(|rows| rows.get(subject)) else {
                return Ok(None);
            };
            derivation::derive(&deriving.pending(), subject, row, *participation, reads).map(Some)
        })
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
    while refresher.with_priority(|collected| collected.derive_batch(workspace, types))? {}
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
        let mut collected = refresher.lock();
        while collected.derive_batch(workspace, &types)? {}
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
    let mut collected = refresher.lock();
    collected.collect(workspace)?;
    workspace.node.read_model().remove_stale()?;
    Ok(workspace.node.scrub_views()?)
}
