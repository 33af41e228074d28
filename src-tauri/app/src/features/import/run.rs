//! Runs an import: plans it (parse, compose, validate), then signs batch by batch until done or cancelled.

use super::context::Context;
use super::documents::{self, DocumentPlan};
use super::event_goods::GoodsPlan;
use super::existing::{self, ExistingRow};
use super::fields::SheetKind;
use super::rows::{self, Remark, SheetReader, ValidRow};
use super::{
    ImportContent, ImportFile, current_importer, epcis, immutable_fields, mark_imported, notes, previous_import,
    questions, row_problem, save_source, status,
};
use crate::api::{CorrectedCell, ImportProgress, ImportQuestion, ImportReport, Mapping, RowProblem, SignResult};
use crate::core::convert::saturating_u32;
use crate::core::logging::run_logged;
use crate::core::workspace::{Identity, Workspace};
use crate::error::{ErrorCode, Result, UserError};
use crate::i18n::{self, Language};
use crate::records::compose::{Composer, PrivateValues, Signer};
use crate::records::private;
use crate::records::subjects::created_subjects;
use ledger::{Record, Subject};
use node::Outcome;
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use systems::{Payload, Violation};

/// Rows signed and submitted at once; between two batches an import can be cancelled.
const BATCH_SIZE: usize = 200;
/// The rule that a subject cannot be created twice.
pub(super) const ALREADY_EXISTS: &str = "shared.already-exists";

/// An import job with its progress and worker thread.
pub(crate) struct ImportJob {
    file: Mutex<ImportFile>,
    language: Language,
    progress: Mutex<ImportProgress>,
    cancelled: AtomicBool,
    thread: Mutex<Option<JoinHandle<()>>>,
}

impl ImportJob {
    pub(super) fn new(file: ImportFile, language: Language, total: u32) -> Self {
        let progress = ImportProgress {
            state: "looked-at".to_owned(),
            done: 0,
            of: total,
            report: ImportReport::default(),
            error: None,
        };
        Self {
            file: Mutex::new(file),
            language,
            progress: Mutex::new(progress),
            cancelled: AtomicBool::new(false),
            thread: Mutex::new(None),
        }
    }

    pub(super) fn file(&self) -> ImportFile {
        self.file.lock().clone()
    }

    pub(super) fn progress(&self) -> ImportProgress {
        self.progress.lock().clone()
    }

    pub(super) fn is_running(&self) -> bool {
        self.progress.lock().state == "running"
    }

    pub(super) fn cancel(&self) {
        self.cancelled.store(true, Ordering::Release);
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
            progress.report.refused.extend(refused);
        });
    }

    fn update_progress(&self, change: impl FnOnce(&mut ImportProgress)) {
        change(&mut self.progress.lock());
    }
}

/// A row ready to be signed.
pub(super) struct ReadyRow {
    pub(super) row: u32,
    pub(super) id: String,
    pub(super) payload: Payload,
    pub(super) private: PrivateValues,
}

/// The result of a dry run of an import.
#[derive(Default)]
pub(super) struct ImportPlan {
    /// Partners that do not exist yet, needed by the rows.
    pub(super) partners: Vec<Payload>,
    pub(super) ready: Vec<ReadyRow>,
    /// Rows whose number is stored already.
    pub(super) existing: Vec<ExistingRow>,
    /// Partners, lots, orders or packing lists, which take the place of the above.
    pub(super) documents: Option<DocumentPlan>,
    /// The products, lots and series that EPCIS events come to.
    goods: Option<GoodsPlan>,
    /// Columns that can be read in more than one way.
    pub(super) questions: Vec<ImportQuestion>,
    /// The outcome, if everything ready is signed.
    pub(super) report: ImportReport,
}

impl ImportPlan {
    /// The number of rows ready to sign.
    pub(super) fn ready_count(&self) -> u32 {
        match &self.documents {
            Some(documents) => documents.values.new + documents.values.changed,
            None if self.report.status.is_some() => self.report.accepted,
            None => saturating_u32(self.ready.len() as u64),
        }
    }
}

/// Reads the file and checks every row against the rules, on the state the rows before it would leave.
pub(super) fn plan_import(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
) -> Result<ImportPlan> {
    if file.content.is_status() {
        let (report, questions) = status::run(workspace, file, corrections, language, false)?;
        return Ok(ImportPlan {
            report,
            questions,
            ..ImportPlan::default()
        });
    }
    plan_records(workspace, file, corrections, language)
}

fn plan_records(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
) -> Result<ImportPlan> {
    let mut report = ImportReport {
        already_imported: previous_import(&workspace.local_store, file)?,
        ..ImportReport::default()
    };
    let mut plan = ImportPlan::default();
    let (valid, rows) = match &file.content {
        ImportContent::Sheet(sheet, table) => {
            let importer = current_importer(workspace)?;
            let reader = SheetReader::new(*sheet, table, &file.mapping, corrections, &file.options, &importer);
            if sheet.has_documents() {
                notes::add_file_notes(file, corrections, language, &mut report);
                return plan_documents(workspace, file, &reader, language, report);
            }
            let read = rows::read(&reader, &file.options, &importer);
            for invalid in &read.invalid {
                let problem = |remark: &Remark| row_problem(invalid.row, &invalid.id, remark, language);
                report.refused.extend(invalid.errors.iter().map(problem));
                report.doubtful.extend(invalid.warnings.iter().map(problem));
            }
            let skipped = read.skipped.iter();
            let skipped = skipped.map(|(row, id, remark)| row_problem(*row, id, remark, language));
            report.doubtful.extend(skipped);
            plan.questions = read.questions;
            report
                .notes
                .extend(notes::from_cell_remarks(&read.notes, &file.mapping, language));
            let (valid, existing) = existing::reconcile(workspace, file, read.valid, language, &mut report)?;
            plan.existing = existing;
            (valid, table.rows.len())
        }
        ImportContent::Events(_) => (Vec::new(), 0),
        ImportContent::Epcis(bytes) => {
            let read = epcis::read(bytes);
            plan.goods = epcis::plan_goods(workspace, &read, file, language)?;
            report.refused.extend(
                read.errors
                    .iter()
                    .map(|(row, id, error)| row_problem(*row, id, error, language)),
            );
            // A document is imported atomically, the default of an EPCIS repository (EPCIS 2.0, capture interface,
            // GS1-Capture-Error-Behaviour: rollback).
            if read.errors.is_empty() {
                (epcis::mark_retractions(workspace, read.valid)?, read.events)
            } else {
                if !read.valid.is_empty() {
                    let whole = Remark::new("/", &read.valid.len().to_string(), "import.epcis.whole");
                    report.refused.push(row_problem(0, "", &whole, language));
                }
                (Vec::new(), read.events)
            }
        }
    };
    report.rows = saturating_u32(rows as u64);
    notes::add_file_notes(file, corrections, language, &mut report);
    plan.report = report;
    validate_rows(workspace, valid, language, &mut plan)?;
    if matches!(file.content, ImportContent::Sheet(..)) {
        notes::explain_duplicates(&mut plan, language);
        questions::explain_warnings(&plan.questions, language, &mut plan.report.doubtful);
        let mode = questions::mode_question(&mut plan.report, &file.options);
        plan.questions.extend(mode);
    }
    immutable_fields::explain_rejections(workspace, &plan.existing, language, &mut plan.report.refused)?;
    if matches!(file.content, ImportContent::Epcis(_)) {
        settle_document(&mut plan, language);
    }
    Ok(plan)
}

/// An EPCIS document with an event that the rules refuse gives neither events nor goods.
fn settle_document(plan: &mut ImportPlan, language: Language) {
    if epcis::reject_whole_document(&mut plan.report, language) {
        plan.ready.clear();
    }
    let is_valid = plan.report.refused.iter().all(|problem| problem.code == ALREADY_EXISTS);
    plan.goods = plan.goods.take().filter(|_| is_valid);
    plan.report.goods = plan.goods.as_ref().and_then(GoodsPlan::report);
}

fn plan_documents(
    workspace: &Workspace,
    file: &ImportFile,
    reader: &SheetReader<'_>,
    language: Language,
    mut report: ImportReport,
) -> Result<ImportPlan> {
    report.rows = saturating_u32(reader.table.rows.len() as u64);
    // With values for all rows, the same file may stand for another order.
    let has_defaults = file.options.defaults.iter().flatten().next().is_some();
    let context = Context::load(
        workspace,
        file,
        language,
        report.already_imported.is_some() && !has_defaults,
    )?;
    let mut documents = documents::plan(context, reader, &mut report)?;
    Ok(ImportPlan {
        questions: std::mem::take(&mut documents.questions),
        documents: Some(documents),
        report,
        ..ImportPlan::default()
    })
}

/// Composes and validates the records as the real run will, including private fields. Violations go to the report; the
/// other rows become ready.
fn validate_rows(workspace: &Workspace, valid: Vec<ValidRow>, language: Language, plan: &mut ImportPlan) -> Result<()> {
    let identity = workspace.identity();
    let signer = Signer::new(workspace, &identity);
    // A missing key is an error of the import, not of its rows.
    signer.key()?;
    let partners = new_partners(workspace, &identity, &valid)?;
    let mut composer = Composer::new(workspace);
    let mut records = Vec::with_capacity(partners.len() + valid.len());
    for partner in partners.values() {
        records.push(signer.sign(composer.draft(&identity.party, partner)?)?);
    }
    let mut checkable = Vec::with_capacity(valid.len());
    for row in valid {
        let warnings = row
            .warnings
            .iter()
            .map(|warning| row_problem(row.row, &row.id, warning, language));
        plan.report.doubtful.extend(warnings);
        match composer
            .draft_with_private(&identity.party, &row.payload, &row.private, workspace.clock.now())
            .and_then(|(draft, _)| signer.sign(draft))
        {
            Ok(record) => {
                records.push(record);
                checkable.push(row);
            }
            Err(error) => {
                plan.report
                    .refused
                    .push(violation_problem((row.row, &row.id, &row.payload), &error, language))
            }
        }
    }
    let mut outcomes = workspace.node.check(&records)?.into_iter();
    let partner_outcomes: Vec<Result<(), Violation>> = outcomes.by_ref().take(partners.len()).collect();
    if let Some(Err(violation)) = partner_outcomes.into_iter().find(Result::is_err) {
        return Err(violation.into());
    }
    let mut needed = BTreeSet::new();
    for (row, outcome) in checkable.into_iter().zip(outcomes) {
        match outcome {
            Ok(()) => {
                needed.extend(row.partners.iter().map(|partner| partner.number.clone()));
                plan.ready.push(ReadyRow {
                    row: row.row,
                    id: row.id,
                    payload: row.payload,
                    private: row.private,
                });
            }
            Err(violation) => plan.report.refused.push(violation_problem(
                (row.row, &row.id, &row.payload),
                &violation.into(),
                language,
            )),
        }
    }
    plan.partners = partners
        .into_iter()
        .filter(|(number, _)| needed.contains(number))
        .map(|(_, payload)| payload)
        .collect();
    if plan.report.already_imported.is_some() {
        // Existing rows are expected when a file is imported again.
        plan.report.refused.retain(|problem| problem.code != ALREADY_EXISTS);
    }
    plan.report.refused.sort_by_key(|problem| problem.row);
    plan.report.doubtful.sort_by_key(|problem| problem.row);
    plan.report.accepted = plan.ready_count();
    Ok(())
}

/// Partners the rows name that the ledger does not hold, by number.
fn new_partners(workspace: &Workspace, identity: &Identity, valid: &[ValidRow]) -> Result<BTreeMap<String, Payload>> {
    let mut partners = BTreeMap::new();
    for partner in valid.iter().flat_map(|row| &row.partners) {
        if partners.contains_key(&partner.number) {
            continue;
        }
        let payload = Payload::PartnerNamed(partner.clone());
        let created: Vec<Subject> = created_subjects(&payload, &identity.party);
        let exists = match created.first() {
            Some(subject) => workspace.node.pending_entry(subject)?.is_some(),
            None => false,
        };
        if !exists {
            partners.insert(partner.number.clone(), payload);
        }
    }
    Ok(partners)
}

/// Converts a rule violation of a row, given by number, id and payload, to a report entry.
fn violation_problem((row, id, payload): (u32, &str, &Payload), error: &UserError, language: Language) -> RowProblem {
    // An error without a field, such as a duplicate, refers to the row's number.
    let path = error.field.as_deref().unwrap_or("number");
    let value = error.values.get("value").cloned();
    let field = match payload {
        Payload::EventCaptured(_) => path.to_owned(),
        _ => rows::field_of(path.strip_prefix("details.").unwrap_or(path), |_| false),
    };
    RowProblem {
        row,
        id: id.to_owned(),
        field,
        value: value.or_else(|| value_at(payload, path)).unwrap_or_default(),
        code: error.code.clone(),
        reason: i18n::format_message(language, &error.code, &error.values),
    }
}

/// The payload's value at a path such as `legs.0.from.name`, as cell text.
fn value_at(payload: &Payload, path: &str) -> Option<String> {
    let payload = serde_json::to_value(payload).ok()?;
    let value = payload.pointer(&format!("/body/{}", path.replace('.', "/")))?;
    Some(value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}

/// Starts the import on its own thread.
pub(super) fn start(
    workspace: &Arc<Workspace>,
    job: &Arc<ImportJob>,
    import: &str,
    mapping: Option<Mapping>,
    corrections: Vec<CorrectedCell>,
) -> Result<()> {
    {
        let mut progress = job.progress.lock();
        if progress.state == "running" {
            return Err(UserError::new(ErrorCode::ImportRunning));
        }
        progress.state = "running".to_owned();
        progress.done = 0;
        progress.error = None;
    }
    job.cancelled.store(false, Ordering::Release);
    if let Some(mapping) = mapping {
        job.file.lock().mapping = mapping;
    }
    let (workspace, worker, import) = (Arc::clone(workspace), Arc::clone(job), import.to_owned());
    let work = move || {
        let notify = || {
            workspace
                .listeners
                .emit(&json!({ "event": "import", "import": import }))
        };
        match run_logged("import", || run_import(&workspace, &worker, &corrections, &notify)) {
            Ok(state) => worker.update_progress(|progress| {
                tracing::info!(state, accepted = progress.report.accepted, "import ended");
                progress.state = state.to_owned();
            }),
            Err(error) => worker.update_progress(|progress| {
                progress.state = "failed".to_owned();
                progress.error = Some(error);
            }),
        }
        notify();
    };
    let thread = std::thread::Builder::new().name("import".to_owned()).spawn(work);
    match thread {
        Ok(thread) => *job.thread.lock() = Some(thread),
        Err(error) => {
            job.update_progress(|progress| progress.state = "failed".to_owned());
            return Err(ErrorCode::NoThread.with("what", error));
        }
    }
    Ok(())
}

fn run_import(
    workspace: &Workspace,
    job: &ImportJob,
    corrections: &[CorrectedCell],
    notify: &dyn Fn(),
) -> Result<&'static str> {
    let file = job.file();
    if file.content.is_status() {
        let (report, _) = status::run(workspace, &file, corrections, job.language, true)?;
        job.update_progress(|progress| {
            (progress.done, progress.of, progress.report) = (report.accepted, report.accepted, report)
        });
        return mark_imported(workspace, &file).map(|()| "done");
    }
    let mut plan = plan_import(workspace, &file, corrections, job.language)?;
    let total = plan.ready_count();
    plan.report.accepted = 0;
    job.update_progress(|progress| {
        progress.of = total;
        progress.report = plan.report.clone();
    });
    if let (Some(documents), ImportContent::Sheet(sheet, _)) = (&plan.documents, &file.content)
        && !sign_documents(workspace, job, *sheet, documents, notify)?
    {
        return Ok("cancelled");
    }
    let identity = workspace.identity();
    let mut partners = std::mem::take(&mut plan.partners);
    let is_epcis = matches!(file.content, ImportContent::Epcis(_));
    for (index, batch) in plan.ready.chunks(BATCH_SIZE).enumerate() {
        // An EPCIS document cannot be cancelled after its first batch.
        if job.cancelled.load(Ordering::Acquire) && (!is_epcis || index == 0) {
            return Ok("cancelled");
        }
        // Partners are created with the first batch.
        let partners = std::mem::take(&mut partners);
        let records = sign_batch(workspace, &identity, &partners, batch)?;
        // An amendment without a source file is a correction by hand.
        let rows = records.iter().skip(partners.len()).zip(batch);
        let sourced =
            rows.filter(|(_, row)| !matches!(row.payload, Payload::ProductDefined(_) | Payload::ShipmentPlanned(_)));
        save_source(workspace, &file, sourced.map(|(record, _)| record.id()))?;
        let receipts = workspace.node.submit(records)?;
        private::discard_refused(workspace, &receipts)?;
        let refused: Vec<RowProblem> = receipts
            .into_iter()
            .skip(partners.len())
            .zip(batch)
            .filter_map(|(receipt, row)| match receipt.outcome {
                Outcome::Refused(violation) => Some(violation_problem(
                    (row.row, &row.id, &row.payload),
                    &violation.into(),
                    job.language,
                )),
                Outcome::Confirmed { .. } | Outcome::Signed => None,
            })
            .collect();
        job.advance(batch.len(), refused);
        notify();
    }
    finish_import(workspace, job, &file, plan.goods)
}

/// Signs the goods of an EPCIS file, whose events are stored by now, and remembers the file.
fn finish_import(
    workspace: &Workspace,
    job: &ImportJob,
    file: &ImportFile,
    goods: Option<GoodsPlan>,
) -> Result<&'static str> {
    if let Some(mut goods) = goods {
        goods.sign(workspace)?;
        job.update_progress(|progress| progress.report.goods = goods.report());
    }
    // If no row was imported, the file may be tried again with other options.
    let report = job.progress().report;
    if report.accepted > 0 || report.refused.iter().all(|problem| problem.code == ALREADY_EXISTS) {
        mark_imported(workspace, file)?;
    }
    // Wait for the indexes, so that the imported rows are visible once `done` is reported.
    workspace.node.wait_for_views();
    Ok("done")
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
    // An amendment without a source file is a correction by hand.
    let on_signed = |signed: SignResult| match sheet {
        SheetKind::Partners => save_source(
            workspace,
            &file,
            signed.records.iter().filter_map(|(id, _)| id.parse().ok()),
        ),
        _ => Ok(()),
    };
    for batch in documents::batches(sheet, &plan.ready) {
        if job.cancelled.load(Ordering::Acquire) {
            return Ok(false);
        }
        let refused = documents::sign(workspace, batch, job.language, &on_signed)?;
        job.advance(batch.iter().map(|document| document.rows.len()).sum(), refused);
        notify();
    }
    Ok(true)
}

/// Signs the partners and then the rows, storing the openings of private fields before the records are submitted.
fn sign_batch(
    workspace: &Workspace,
    identity: &Identity,
    partners: &[Payload],
    batch: &[ReadyRow],
) -> Result<Vec<Record>> {
    let signer = Signer::new(workspace, identity);
    let (mut composer, none) = (Composer::new(workspace), PrivateValues::new());
    let partners = partners.iter().map(|partner| (partner, &none));
    let rows = batch.iter().map(|row| (&row.payload, &row.private));
    let (mut records, mut salted) = (Vec::new(), Vec::new());
    for (payload, private) in partners.chain(rows) {
        let (draft, openings) =
            composer.draft_with_private(&identity.party, payload, private, workspace.clock.now())?;
        records.push(signer.sign(draft)?);
        salted.push(openings);
    }
    private::store_openings(workspace, &records, salted)?;
    Ok(records)
}
