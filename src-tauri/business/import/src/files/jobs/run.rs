//! Runs an import: signs the rows of its plan batch by batch until done or cancelled.

use super::{ImportJob, PlanBasis};
use crate::event_goods::steps::GoodsPlan;
use crate::files::changes::last_cells;
use crate::files::check::ready::DraftedRow;
use crate::files::check::{ALREADY_EXISTS, violation_problem};
use crate::files::documents::{DocumentPlan, signing};
use crate::files::plan::gaps::Gaps;
use crate::files::plan::{ImportPlan, plan_import};
use crate::files::readings::{answers, usage};
use crate::files::report::tally;
use crate::files::source::imported::mark_imported;
use crate::files::source::{ImportContent, ImportFile, save_source};
use crate::files::statuses::status;
use crate::files::types::{CorrectedCell, JobState};
use base::error::{ErrorCode, Result, UserError};
use base::logging::run_logged;
use formats::fields::SheetKind;
use formats::table::Mapping;
use ledger::Record;
use node::Outcome;
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use systems::{KindId, Payload};
use workspace::follow_up;
use workspace::local::import_history;
use workspace::open_ledger::{Identity, Workspace};
use workspace::records::checked_openings;
use workspace::records::compose::{Composer, PrivateValues, SaltedFields, Signer};
use workspace::records::submit::{Submission, reporting_stored_records};
use workspace::records::{edits, private};
use workspace::signing::types::SignResult;

/// Rows signed and submitted at once; between two batches an import can be cancelled.
const BATCH_SIZE: usize = 200;
/// A long file has larger batches, since each waits for the disk and rewrites much of every index.
const LARGE_BATCH_SIZE: usize = 2_500;
/// The rows from which a file is long.
const MANY_ROWS: usize = 5_000;
/// Batches that may wait in memory to be indexed.
const MAX_VIEWS_LAG: u64 = 3;

/// Starts the import on its own thread, where it waits for those that were started before.
pub(super) fn start(
    workspace: &Arc<Workspace>,
    job: &Arc<ImportJob>,
    import: &str,
    mapping: Option<Mapping>,
    corrections: Vec<CorrectedCell>,
    is_all_or_nothing: bool,
) -> Result<()> {
    {
        let mut progress = job.progress.lock();
        if progress.state == JobState::Running {
            return Err(UserError::new(ErrorCode::ImportRunning));
        }
        progress.state = JobState::Running;
        progress.done = 0;
        progress.error = None;
    }
    job.cancelled.store(false, Ordering::Release);
    if let Some(mapping) = mapping {
        job.file.lock().set_mapping(mapping);
    }
    let workspace = Arc::clone(workspace);
    let worker = Arc::clone(job);
    let import = import.to_owned();
    let work = move || {
        let _kept = checked_openings::keep(&workspace);
        let notify = || {
            workspace
                .listeners
                .emit(&json!({ "event": "import", "import": import }))
        };
        let file = worker.file();
        let run = |workspace: &Workspace| {
            let sign = |workspace: &Workspace| run_import(workspace, &worker, &corrections, is_all_or_nothing, &notify);
            let state = reporting_stored_records(workspace, sign);
            if !matches!(state, Ok(JobState::Done)) {
                // The tally counts the whole plan, so it would be wrong for an import that stopped early.
                worker.update_progress(|progress| progress.report.tally.clear());
            }
            remember_decisions(workspace, &worker);
            state
        };
        let key = Some(file.imported_file_key());
        let recorded = || import_history::record(&workspace, &file.name, file.content.name(), key, run);
        let outcome = worker.in_turn(&workspace, || run_logged("import", recorded));
        match outcome.unwrap_or(Ok(JobState::Cancelled)) {
            Ok(state) => worker.update_progress(|progress| {
                tracing::info!(?state, accepted = progress.report.accepted, "import ended");
                progress.state = state;
            }),
            Err(error) => worker.update_progress(|progress| {
                progress.state = JobState::Failed;
                progress.error = Some(error);
            }),
        }
        notify();
    };
    let thread = std::thread::Builder::new().name("import".to_owned()).spawn(work);
    match thread {
        Ok(thread) => *job.thread.lock() = Some(thread),
        Err(error) => {
            job.update_progress(|progress| progress.state = JobState::Failed);
            return Err(ErrorCode::NoThread.with("what", error));
        }
    }
    Ok(())
}

fn run_import(
    workspace: &Workspace,
    job: &ImportJob,
    corrections: &[CorrectedCell],
    is_all_or_nothing: bool,
    notify: &dyn Fn(),
) -> Result<JobState> {
    let file = job.file();
    if file.content.is_status() {
        let (report, _) = status::run(workspace, &file, corrections, job.language, true)?;
        job.update_progress(|progress| {
            progress.done = report.accepted;
            progress.of = report.accepted;
            progress.report = report;
        });
        remember_file(workspace, job, file);
        return Ok(JobState::Done);
    }
    let basis = PlanBasis::now(workspace, &file, corrections)?;
    let mut plan = match job.take_plan(basis.as_ref()) {
        Some(previewed) => previewed,
        None => plan_import(workspace, &file, corrections, job.language)?,
    };
    // Another import may have opened a gap since the preview.
    Gaps::of(&plan).check(is_all_or_nothing)?;
    let total = plan.ready_count();
    plan.report.accepted = 0;
    job.update_progress(|progress| {
        progress.of = total;
        progress.report = std::mem::take(&mut plan.report);
    });
    if let (Some(documents), ImportContent::Sheet(sheet, _)) = (&plan.documents, &file.content)
        && !sign_documents(workspace, job, *sheet, documents, notify)?
    {
        return Ok(JobState::Cancelled);
    }
    if !sign_rows(workspace, job, &file, &mut plan, notify)? {
        return Ok(JobState::Cancelled);
    }
    super::actual_dates::sign(workspace, job, &file.name, plan.events)?;
    plan.prices.sign(workspace)?;
    job.advance(plan.prices.rows_alone.len(), Vec::new());
    let mut edited = plan.edited_cells;
    last_cells::drop_refused(&mut edited, &job.progress.lock().report.refused);
    follow_up::run(workspace, "remember the cells of an import", move |workspace| {
        last_cells::remember(workspace, &edited)
    });
    finish_import(workspace, job, &file, plan.goods)
}

fn remember_decisions(workspace: &Workspace, job: &ImportJob) {
    let file = job.file();
    let questions = job.progress.lock().report.questions.clone();
    let reading = job.progress.lock().report.reading.clone().unwrap_or_default();
    let import = import_history::current_number(workspace);
    follow_up::run(workspace, "remember the answers of an import", move |workspace| {
        usage::note(&workspace.local_store, import, &usage::used_in(&reading, &questions))?;
        answers::remember(&workspace.local_store, &file, import, &questions)?;
        answers::remember_readings(&workspace.local_store, reading.decided.clone(), import)
    });
}

fn remember_file(workspace: &Workspace, job: &ImportJob, file: ImportFile) {
    let rows_wait = tally::has_waiting(&job.progress.lock().report);
    follow_up::run(workspace, "remember an imported file", move |workspace| {
        mark_imported(workspace, &file, rows_wait)
    });
}

/// Signs the goods of an EPCIS file, whose events are stored by now, and remembers the file.
fn finish_import(
    workspace: &Workspace,
    job: &ImportJob,
    file: &ImportFile,
    goods: Option<GoodsPlan>,
) -> Result<JobState> {
    if let Some(mut goods) = goods {
        goods.sign(workspace)?;
        job.update_progress(|progress| progress.report.goods = goods.report());
    }
    // If no row was imported, the file may be tried again with other options.
    let is_imported = {
        let report = &job.progress.lock().report;
        report.accepted > 0 || report.refused.iter().all(|problem| problem.code == ALREADY_EXISTS)
    };
    if is_imported {
        remember_file(workspace, job, file.clone());
    }
    // Wait for the indexes, so that the imported rows are visible once `done` is reported.
    workspace.node.wait_for_views();
    Ok(JobState::Done)
}

/// Signs documents batch by batch. Returns false if the import was cancelled.
fn sign_documents(
    workspace: &Workspace,
    job: &ImportJob,
    sheet: SheetKind,
    plan: &DocumentPlan,
    notify: &dyn Fn(),
) -> Result<bool> {
    let file = job.file();
    // The source file is saved so that a partner's amendment is not taken for a manual correction, and so that no
    // stock list is added twice.
    let on_signed = |signed: SignResult| match sheet {
        SheetKind::Partners | SheetKind::Lots => save_source(
            workspace,
            &file,
            signed.records.iter().filter_map(|(id, _)| id.parse().ok()),
        ),
        _ => Ok(()),
    };
    for batch in signing::batches(sheet, &plan.ready) {
        if job.cancelled.load(Ordering::Acquire) {
            return Ok(false);
        }
        let refused = signing::sign(workspace, batch, job.language, &on_signed)?;
        job.advance(batch.iter().map(|document| document.rows.len()).sum(), refused);
        notify();
    }
    Ok(true)
}

/// Signs the partners and the rows. Returns false if the import was cancelled.
fn sign_rows(
    workspace: &Workspace,
    job: &ImportJob,
    file: &ImportFile,
    plan: &mut ImportPlan,
    notify: &dyn Fn(),
) -> Result<bool> {
    let identity = workspace.identity();
    let is_epcis = matches!(file.content, ImportContent::Epcis(_));
    let size = if plan.ready.count() < MANY_ROWS {
        BATCH_SIZE
    } else {
        LARGE_BATCH_SIZE
    };
    let settle =
        |batch: Option<SubmittedBatch>| batch.map_or(Ok(()), |batch| batch.settle(workspace, job).map(|()| notify()));
    let mut partners = plan.partners.as_slice();
    let mut submitted = None;
    let mut has_begun = false;
    while plan.ready.count() > 0 {
        // The last of the partners are created with the first rows.
        let (created, later) = partners.split_at(partners.len().min(LARGE_BATCH_SIZE));
        let rows = plan.ready.take(if later.is_empty() { size } else { 0 });
        partners = later;
        // This batch is signed while the node is still writing the previous one.
        let signed = rows.and_then(|rows| SignedBatch::sign(workspace, &identity, created, rows));
        settle(submitted.take())?;
        workspace.node.limit_views_lag(MAX_VIEWS_LAG);
        // An EPCIS document cannot be cancelled after its first batch.
        if job.cancelled.load(Ordering::Acquire) && !(is_epcis && has_begun) {
            return Ok(false);
        }
        submitted = Some(signed?.submit(workspace, file)?);
        has_begun = true;
        // Rows build on their partners, and events on earlier events.
        if is_epcis || !created.is_empty() {
            settle(submitted.take())?;
        }
    }
    settle(submitted).map(|()| true)
}

/// The records of some partners and then of some rows, of which nothing is stored yet.
struct SignedBatch {
    partners: usize,
    /// The number and id of each row.
    rows: Vec<(u32, String)>,
    records: Vec<Record>,
    salted: Vec<SaltedFields>,
}

/// A batch that the node is writing.
struct SubmittedBatch {
    partners: usize,
    rows: Vec<((u32, String), Record)>,
    submission: Submission,
}

impl SignedBatch {
    fn sign(
        workspace: &Workspace,
        identity: &Identity,
        partners: &[Payload],
        drafted: Vec<DraftedRow>,
    ) -> Result<Self> {
        let signer = Signer::new(workspace, identity);
        let mut composer = Composer::new(workspace);
        let none = PrivateValues::new();
        let mut signed = Vec::new();
        let mut rows = Vec::new();
        for partner in partners {
            let (draft, salted) =
                composer.draft_with_private(&identity.party, partner, &none, workspace.clock.now())?;
            signed.push((signer.sign(draft)?, salted));
        }
        for DraftedRow { row, id, draft } in drafted {
            signed.push(draft.sign(&composer, &signer, workspace.clock.now())?);
            rows.push((row, id));
        }
        let (records, salted) = signed.into_iter().unzip();
        Ok(Self {
            partners: partners.len(),
            rows,
            records,
            salted,
        })
    }

    /// Stores the openings of private fields before the records are submitted.
    fn submit(self, workspace: &Workspace, file: &ImportFile) -> Result<SubmittedBatch> {
        private::store_openings(workspace, &self.records, self.salted)?;
        import_history::note(workspace, &self.records)?;
        edits::note(workspace, &self.records)?;
        // An amendment without a source file would be taken for a correction by hand. Creations need no source.
        let of_rows = &self.records[self.partners..];
        let creations = [KindId::ProductDefined, KindId::ShipmentPlanned].map(KindId::text);
        let sourced = of_rows
            .iter()
            .filter(|record| !creations.contains(&record.kind().as_str()));
        save_source(workspace, file, sourced.map(Record::id))?;
        let rows = self.rows.into_iter().zip(of_rows.iter().cloned()).collect();
        Ok(SubmittedBatch {
            partners: self.partners,
            rows,
            submission: Submission::start(workspace, self.records)?,
        })
    }
}

impl SubmittedBatch {
    /// Waits for the outcome and adds it to the job's progress.
    fn settle(self, workspace: &Workspace, job: &ImportJob) -> Result<()> {
        let receipts = self.submission.receipts(workspace)?;
        private::discard_refused(workspace, &receipts)?;
        let mut refused = Vec::new();
        for (receipt, ((row, id), record)) in receipts.into_iter().skip(self.partners).zip(&self.rows) {
            if let Outcome::Refused(violation) = receipt.outcome {
                let payload = Payload::parse(record.kind(), record.body_json())?;
                refused.push(violation_problem((*row, id, &payload), &violation.into(), job.language));
            }
        }
        job.advance(self.rows.len(), refused);
        Ok(())
    }
}
