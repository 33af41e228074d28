//! Keeps the imports that were previewed or started, with their progress.

mod actual_dates;
pub mod capture;
pub(super) mod control;
pub(super) mod preview;
mod run;

use super::plan::ImportPlan;
use super::plan::gaps::Gaps;
use super::report::{problems, tally};
use super::source::imported::previous_import;
use super::source::{ImportContent, ImportFile};
use super::types::{CorrectedCell, ImportProgress, ImportReport, JobState, RowProblem};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use customs::sanctions::query::ScreeningBasis;
use formats::table::Mapping;
use ledger::{Hash, Party};
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;
use workspace::open_ledger::Workspace;

/// The jobs that are retained for later queries, besides those that run.
const MAX_IDLE_JOBS: usize = 8;
/// Of the sheets with more rows, only the newest two are retained.
const LARGE_SHEET_ROWS: usize = 20_000;

/// How soon an import that waits for its turn notices that it was cancelled.
const TURN_POLL: Duration = Duration::from_millis(50);

/// Previewed or started import jobs, oldest first.
type ImportJobs = Mutex<Vec<(String, Arc<ImportJob>)>>;

/// Held by the import that is being planned and signed. Two at once would both create what neither has seen yet.
#[derive(Default)]
struct Turn(Mutex<()>);

/// What the plan of a sheet depends on, apart from its file and options.
#[derive(PartialEq, Eq)]
pub(super) struct PlanBasis {
    party: Party,
    block: Option<Hash>,
    mapping: Mapping,
    corrections: Vec<CorrectedCell>,
    imported: Option<String>,
    screening: ScreeningBasis,
}

impl PlanBasis {
    /// The present basis; while it stays equal, the preview's plan can be signed without planning again. `None` if the
    /// plan depends on more (sheets of documents or statuses), or if the state can change without a new block.
    pub(super) fn now(workspace: &Workspace, file: &ImportFile, corrections: &[CorrectedCell]) -> Result<Option<Self>> {
        let has_rows =
            matches!(&file.content, ImportContent::Sheet(sheet, _) if !sheet.has_documents() || file.shop.is_some());
        if !has_rows || file.content.is_status() || workspace.is_alliance() || !workspace.node.outbox()?.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self {
            party: workspace.party(),
            block: workspace.node.head().map(|head| head.block),
            mapping: file.mapping.clone(),
            corrections: corrections.to_vec(),
            imported: previous_import(&workspace.local_store, file)?,
            screening: ScreeningBasis::now(workspace)?,
        }))
    }
}

/// An import job with its progress and worker thread.
pub(super) struct ImportJob {
    pub(super) file: Mutex<ImportFile>,
    pub(super) language: Language,
    /// The open questions and refused rows that the preview found.
    gaps: Gaps,
    pub(super) progress: Mutex<ImportProgress>,
    cancelled: AtomicBool,
    thread: Mutex<Option<JoinHandle<()>>>,
    /// The plan of the preview, which saves checking all rows again.
    pub(super) plan: Mutex<Option<(PlanBasis, ImportPlan)>>,
}

impl ImportJob {
    pub(super) fn new(file: ImportFile, language: Language, total: u32) -> Self {
        let progress = ImportProgress {
            state: JobState::Previewed,
            done: 0,
            of: total,
            report: ImportReport::default(),
            error: None,
        };
        Self {
            file: Mutex::new(file),
            language,
            gaps: Gaps::default(),
            progress: Mutex::new(progress),
            cancelled: AtomicBool::new(false),
            thread: Mutex::new(None),
            plan: Mutex::new(None),
        }
    }

    pub(super) fn file(&self) -> ImportFile {
        self.file.lock().clone()
    }

    /// The plan of the preview, if it still holds.
    fn take_plan(&self, basis: Option<&PlanBasis>) -> Option<ImportPlan> {
        let (planned_on, plan) = self.plan.lock().take()?;
        (Some(&planned_on) == basis).then_some(plan)
    }

    pub(super) fn progress(&self) -> ImportProgress {
        let limit = self.file.lock().options.max_problems;
        let progress = self.progress.lock();
        // A caller that limits the listed problems gets none until the import has ended.
        let limit = limit.map(|limit| if progress.state == JobState::Running { 0 } else { limit });
        ImportProgress {
            state: progress.state,
            done: progress.done,
            of: progress.of,
            report: problems::limited(&progress.report, limit),
            error: progress.error.clone(),
        }
    }

    fn is_running(&self) -> bool {
        self.progress.lock().state == JobState::Running
    }

    pub(super) fn cancel(&self) {
        self.cancelled.store(true, Ordering::Release);
    }

    /// Runs `work` once no other import runs. None if this one is cancelled before.
    fn in_turn<T>(&self, workspace: &Workspace, work: impl FnOnce() -> T) -> Option<T> {
        let turn = workspace.extension::<Turn>();
        while !self.cancelled.load(Ordering::Acquire) {
            if let Some(_held) = turn.0.try_lock_for(TURN_POLL) {
                return Some(work());
            }
        }
        None
    }

    /// Waits until the thread has ended.
    pub(super) fn join(&self) {
        let thread = self.thread.lock().take();
        // After a panic the progress stays at `running`, so the caller never sees success.
        if thread.is_some_and(|thread| thread.join().is_err()) {
            tracing::warn!("the import thread panicked");
        }
    }

    /// Counts rows as done; each that was refused has one error.
    fn advance(&self, rows: usize, refused: Vec<RowProblem>) {
        self.update_progress(|progress| {
            let accepted = saturating_u32(rows.saturating_sub(refused.len()) as u64);
            progress.done = progress.done.saturating_add(saturating_u32(rows as u64));
            progress.report.accepted = progress.report.accepted.saturating_add(accepted);
            tally::refuse(&mut progress.report, saturating_u32(refused.len() as u64));
            progress.report.refused.extend(refused);
        });
    }

    fn update_progress(&self, change: impl FnOnce(&mut ImportProgress)) {
        change(&mut self.progress.lock());
    }
}

/// Frees memory for the preview of `file`. Every choice of the user previews the file again, so it shares the content of
/// an earlier preview if that is the same.
fn make_room(workspace: &Workspace, file: &mut ImportFile) {
    let jobs = workspace.extension::<ImportJobs>();
    let mut jobs = jobs.lock();
    let newest = jobs.last().map(|(id, _)| id.clone());
    jobs.retain(|(id, job)| {
        if job.is_running() {
            return true;
        }
        *job.plan.lock() = None;
        match (&job.file.lock().content, &mut file.content) {
            (ImportContent::Sheet(_, old), ImportContent::Sheet(_, new)) if *old == *new => {
                *new = Arc::clone(old);
                true
            }
            (ImportContent::Epcis(old), ImportContent::Epcis(new)) if *old == *new => {
                *new = Arc::clone(old);
                true
            }
            (ImportContent::Sheet(_, old), _) => old.rows.len() <= LARGE_SHEET_ROWS || newest.as_ref() == Some(id),
            _ => true,
        }
    });
}

/// Lists a job and returns its id.
fn add(workspace: &Workspace, job: ImportJob) -> Result<String> {
    let id = hex::encode(node::random::<8>()?);
    let jobs = workspace.extension::<ImportJobs>();
    let mut jobs = jobs.lock();
    let idle = jobs.iter().filter(|(_, job)| !job.is_running()).count();
    let mut surplus = (idle + 1).saturating_sub(MAX_IDLE_JOBS);
    jobs.retain(|(_, job)| {
        let is_evicted = surplus > 0 && !job.is_running();
        surplus -= usize::from(is_evicted);
        !is_evicted
    });
    jobs.push((id.clone(), Arc::new(job)));
    Ok(id)
}

fn find(workspace: &Workspace, import: &str) -> Result<Arc<ImportJob>> {
    let jobs = workspace.extension::<ImportJobs>();
    let jobs = jobs.lock();
    let found = jobs.iter().find(|(id, _)| id == import);
    found
        .map(|(_, job)| Arc::clone(job))
        .ok_or_else(|| ErrorCode::ImportGone.at("import"))
}

/// Whether any import is being signed.
pub fn is_importing(workspace: &Workspace) -> bool {
    let jobs = workspace.extension::<ImportJobs>();
    jobs.lock().iter().any(|(_, job)| job.is_running())
}

/// Stops all imports, and the undoing of one, before the ledger is closed.
pub fn stop_all(workspace: &Workspace) {
    crate::history::undo_job::stop(workspace);
    let jobs = std::mem::take(&mut *workspace.extension::<ImportJobs>().lock());
    for (_, job) in jobs {
        job.cancel();
        job.join();
    }
}
