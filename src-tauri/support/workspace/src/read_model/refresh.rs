//! Derives the stale subjects, on the thread that needs them or in the background.

use super::{SharedReads, derivation, derived_types};
use crate::context::CONTEXT;
use crate::open_ledger::Workspace;
use crate::query::outbox::OutboxSnapshot;
use crate::query::pending::PendingView;
use base::background::BackgroundTask;
use base::error::{Result, UserError};
use ledger::{Party, Record, Subject};
use node::model::{ModelScope, ReadModel};
use node::time_zone::firm_zone;
use node::{NodeError, Participation, RowPage, RowQuery, Tables};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::TryRecvError;
use systems::view::Row;

/// Subjects that are saved together; other queries get their turn in between.
const BATCH_SUBJECTS: u32 = 256;
/// More stale subjects than this take over a second, so Home does not wait for them.
const MAX_AWAITED: u64 = 2_000;
/// Batches between two reports of progress.
const BATCHES_PER_EVENT: u32 = 32;

type SubjectRows = BTreeMap<Subject, (Row, Participation)>;

#[derive(Default)]
struct Refresher {
    /// Held from reading a batch until it is saved, so that no change of its inputs is collected in between.
    collected: Mutex<Collected>,
    is_in_background: AtomicBool,
    /// What has stopped the background thread, until it is reported.
    failure: Mutex<Option<UserError>>,
}

/// The state of which the stale subjects are known.
#[derive(Default)]
struct Collected {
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
    fn collect(&mut self, workspace: &Workspace) -> Result<()> {
        let _without_plan = node::PlannedRecords::begin();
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

    /// Derives some stale subjects of these types; false if there are none.
    fn derive_batch(&mut self, workspace: &Workspace, types: &[&str]) -> Result<bool> {
        let _without_plan = node::PlannedRecords::begin();
        let node = &workspace.node;
        let us = workspace.party();
        let batch = node.read_model().stale(types, BATCH_SUBJECTS)?;
        if batch.is_empty() {
            return Ok(false);
        }
        if self.pending_rows.is_none() {
            let subjects: BTreeSet<_> = self.outbox.records(node)?.iter().flat_map(Record::subjects).collect();
            self.pending_rows = Some(node.with_current_outbox(|tables| read_rows(tables, &us, subjects))?);
        }
        let confirmed =
            node.with_confirmed(|tables| read_rows(tables, &us, batch.iter().map(|stale| &stale.subject)))?;
        let _pinned = self.outbox.pin();
        let pending = PendingView::new(workspace);
        let mut derived = Vec::new();
        let reads = Rc::new(SharedReads::default());
        for stale in batch {
            let row = self
                .pending_rows
                .iter()
                .chain([&confirmed])
                .find_map(|rows| rows.get(&stale.subject));
            let rows = row
                .map(|(row, participation)| derivation::derive(&pending, &stale.subject, row, *participation, &reads));
            derived.push((stale, rows.transpose()?));
        }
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

/// The read model, current for the subjects of these types.
pub fn current<'a>(workspace: &'a Workspace, types: &[&str]) -> Result<ReadModel<'a>> {
    if OutboxSnapshot::pinned().is_some() {
        return Err(UserError::bad_reply("a derivation must not query the read model"));
    }
    let refresher = workspace.extension::<Refresher>();
    if !CONTEXT.with(|context| context.is_model_collected.get()) {
        refresher.collected.lock().collect(workspace)?;
    }
    while refresher.collected.lock().derive_batch(workspace, types)? {}
    Ok(workspace.node.read_model())
}

/// A page that joins a table with the read model. If a confirmation comes between deriving and reading, the two may
/// describe different states, and the page is read again.
pub(super) fn current_page(workspace: &Workspace, query: &RowQuery) -> Result<RowPage> {
    const MAX_ATTEMPTS: usize = 4;
    let types = Vec::from_iter(query.type_filter.iter().map(String::as_str));
    let refresher = workspace.extension::<Refresher>();
    let mut attempts = 0;
    loop {
        current(workspace, &types)?;
        // Held while reading, since collecting drops the rows of a confirmed subject until it is derived again.
        let mut collected = refresher.collected.lock();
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

/// Whether making the subjects of these types current would take over a second.
pub fn is_far_behind(workspace: &Workspace, types: &[&str]) -> Result<bool> {
    workspace.extension::<Refresher>().collected.lock().collect(workspace)?;
    let stale = workspace.node.read_model().stale(types, MAX_AWAITED as u32)?;
    Ok(stale.len() as u64 == MAX_AWAITED)
}

/// Runs the queries of one page on a model that was just made current. Each would otherwise read the whole outbox.
pub fn without_collecting<T>(queries: impl FnOnce() -> T) -> T {
    struct Reset;
    impl Drop for Reset {
        fn drop(&mut self) {
            CONTEXT.with(|context| context.is_model_collected.set(false));
        }
    }
    let _reset = Reset;
    CONTEXT.with(|context| context.is_model_collected.set(true));
    queries()
}

/// Makes the whole read model current and returns 0, or returns how many subjects a background thread has yet to derive.
pub fn current_or_backlog(workspace: &Arc<Workspace>) -> Result<u64> {
    let refresher = workspace.extension::<Refresher>();
    let types = derived_types(workspace);
    refresher.collected.lock().collect(workspace)?;
    refresher.failure.lock().take().map_or(Ok(()), Err)?;
    let backlog = workspace.node.read_model().backlog()?;
    if backlog <= MAX_AWAITED {
        while refresher.collected.lock().derive_batch(workspace, &types)? {}
        return Ok(0);
    }
    if !refresher.is_in_background.swap(true, Ordering::SeqCst) {
        let task = start_background(workspace, types);
        workspace.add_background(task.inspect_err(|_| refresher.is_in_background.store(false, Ordering::SeqCst))?);
    }
    Ok(backlog)
}

fn start_background(workspace: &Arc<Workspace>, types: Vec<&'static str>) -> Result<BackgroundTask> {
    let refresher = workspace.extension::<Refresher>();
    let listeners = workspace.listeners.clone();
    let workspace = Arc::downgrade(workspace);
    BackgroundTask::spawn("read-model", move |shutdown| {
        for batch in 1_u32.. {
            let (Err(TryRecvError::Empty), Some(workspace)) = (shutdown.try_recv(), workspace.upgrade()) else {
                return;
            };
            let has_more = refresher.collected.lock().derive_batch(&workspace, &types);
            if has_more != Ok(true) {
                *refresher.failure.lock() = has_more.err();
                break;
            }
            if batch.is_multiple_of(BATCHES_PER_EVENT) {
                listeners.emit_session_changed();
            }
        }
        refresher.is_in_background.store(false, Ordering::SeqCst);
        listeners.emit_session_changed();
    })
}

/// Removes from the views all traces of names and private fields that have been erased.
pub fn remove_erased(workspace: &Workspace) -> Result<()> {
    let refresher = workspace.extension::<Refresher>();
    let mut collected = refresher.collected.lock();
    collected.collect(workspace)?;
    workspace.node.read_model().remove_stale()?;
    Ok(workspace.node.scrub_views()?)
}
