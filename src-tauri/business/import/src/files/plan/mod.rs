//! What will an import sign? Planning reads the file, compares it with the ledger and checks each row, but signs
//! nothing.
//!
//! - Products and shipments are planned row by row, in sections, so that memory does not grow with the sheet.
//! - The rows of a document, such as an order or a packing list, are accepted or refused together (`documents`).
//! - An EPCIS document is accepted or refused as a whole.
//! - A refused row or an open question holds back only its own rows, except as `gaps` says.
//! - Possible duplicates of partners are warnings. A row that a guard would stop, as for a sanctions hit, is refused.

mod documents;
mod duplicates;
pub(super) mod gaps;
mod groups;
mod immutable_fields;
mod preview;
mod prices;
mod repeated_numbers;
mod sanctions;
pub(super) mod sections;
mod sums;
pub mod survey;

use super::changes::existing::{self, ExistingRow, ReconcileSummary};
use super::changes::last_cells::EditedCells;
use super::check::ready::ReadyRows;
use super::check::{ALREADY_EXISTS, CheckedRows, Checker};
use super::documents::DocumentPlan;
use super::documents::context::Context;
use super::epcis::document;
use super::firms::matching::PartnerDirectory;
use super::pass;
use super::products::catalog::Catalog;
use super::products::{product, similar};
use super::report::remark::{Remark, row_problem};
use super::report::tally::{self, Outcomes};
use super::report::{notes, questions};
use super::rows::parsed::RowPrice;
use super::rows::reader::{Importer, SheetReader, current_importer};
use super::shipments::shared::Finder;
use super::shops::{self, buyers};
use super::source::imported::{previous_import, was_completed};
use super::source::{ImportContent, ImportFile};
use super::statuses::status;
use super::types::{CorrectedCell, ImportQuestion, ImportReport, ImportValues};
use crate::event_goods::steps::GoodsPlan;
use crate::event_goods::{self, FileEvents};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::fields::SheetKind;
use parking_lot::Mutex;
use prices::PricePlan;
use shipping::logistics::shared_jobs::SharedJobs;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::sync_channel;
use sums::Sums;
use survey::Survey;
use systems::Payload;
use workspace::open_ledger::Workspace;

/// Sections that are planned at the same time, if there are as many cores.
const MAX_THREADS: usize = 4;

/// The result of a dry run of an import.
#[derive(Default)]
pub(super) struct ImportPlan {
    /// Partners that do not exist yet, needed by the rows.
    pub(super) partners: Vec<Payload>,
    pub(super) ready: ReadyRows,
    /// The actual dates of the shipments in `ready`.
    pub(super) events: Vec<shipping::journey::types::StatusEvent>,
    pub(super) edited_cells: Vec<EditedCells>,
    pub(super) prices: PricePlan,
    /// The plan of a sheet of documents, such as orders. The fields above are then empty.
    pub(super) documents: Option<DocumentPlan>,
    /// The products, lots and series that the EPCIS events describe.
    pub(super) goods: Option<GoodsPlan>,
    /// Columns that can be read in more than one way.
    pub(super) questions: Vec<ImportQuestion>,
    /// The first rows as they will be signed; none for events.
    pub(super) values: Option<ImportValues>,
    /// The outcome, if everything ready is signed.
    pub(super) report: ImportReport,
    outcomes: Outcomes,
    sums: Sums,
}

impl ImportPlan {
    fn of_documents(mut documents: DocumentPlan, report: ImportReport) -> Self {
        Self {
            questions: std::mem::take(&mut documents.questions),
            outcomes: std::mem::take(&mut documents.outcomes),
            values: Some(documents.values.clone()),
            sums: Sums::of_documents(&documents.ready),
            documents: Some(documents),
            report,
            ..Self::default()
        }
    }

    /// The number of rows ready to sign.
    pub(super) fn ready_count(&self) -> u32 {
        match &self.documents {
            // Each arm is one kind of file: documents, statuses (counted by their reader), and all others.
            Some(documents) => documents.values.new + documents.values.changed,
            None if self.report.status.is_some() => self.report.accepted,
            None => saturating_u32((self.ready.count() + self.prices.rows_alone.len()) as u64),
        }
    }

    /// Completes the report once all rows are checked.
    fn close_report(&mut self) {
        if self.report.already_imported.is_some() {
            // Existing rows are expected when a file is imported again.
            self.report.refused.retain(|problem| problem.code != ALREADY_EXISTS);
        }
        self.report.refused.order_by_key(|problem| problem.row);
        self.report.doubtful.order_by_key(|problem| problem.row);
        self.report.accepted = self.ready_count();
    }
}

/// Reads the file and checks every row against the rules.
pub(super) fn plan_import(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
) -> Result<ImportPlan> {
    if file.content.is_status() {
        // A file of statuses is run through `pass` by its own reader.
        return plan_pass(workspace, file, corrections, language);
    }
    let (mut plan, pass) = pass::run(file, corrections, language, |file| {
        plan_pass(workspace, file, corrections, language)
    })?;
    let totals = std::mem::take(&mut plan.sums).into_totals(language);
    pass.complete(std::mem::take(&mut plan.outcomes), totals, language, &mut plan.report);
    Ok(plan)
}

/// Plans one reading of the file. `pass::run` may call this several times, as questions hold back rows.
fn plan_pass(
    workspace: &Workspace,
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
) -> Result<ImportPlan> {
    let report = || -> Result<ImportReport> {
        Ok(ImportReport {
            already_imported: previous_import(&workspace.local_store, file)?,
            ..ImportReport::default()
        })
    };
    if let (ImportContent::Sheet(_, table), Some(layout)) = (&file.content, file.shop) {
        let mut report = report()?;
        let context = Context::load(workspace, file, language, false)?;
        report.rows = saturating_u32(table.rows.len() as u64);
        let documents = shops::plan(&context, layout, table, corrections, &mut report)?;
        notes::add_file_notes(file, corrections, language, &mut report);
        return Ok(ImportPlan::of_documents(documents, report));
    }
    match &file.content {
        ImportContent::Events(_) | ImportContent::Sheet(SheetKind::Events, _) => {
            let (report, questions) = status::run(workspace, file, corrections, language, false)?;
            Ok(ImportPlan {
                report,
                questions,
                ..ImportPlan::default()
            })
        }
        ImportContent::Epcis(bytes) => plan_events(workspace, file, bytes, language, report()?),
        ImportContent::Sheet(sheet, table) => {
            let report = report()?;
            let importer = current_importer(workspace, file)?;
            let reader = SheetReader::new(*sheet, table, &file.mapping, corrections, &file.options, &importer);
            if sheet.has_documents() {
                let mut plan = plan_documents(workspace, file, &reader, language, report)?;
                // The notes about the file as a whole come first.
                let document_notes = std::mem::take(&mut plan.report.notes);
                notes::add_file_notes(file, corrections, language, &mut plan.report);
                plan.report.notes.extend(document_notes);
                duplicates::warn(workspace, &mut plan, language)?;
                return sanctions::with_warnings(workspace, plan, language);
            }
            let directory = match sheet {
                SheetKind::Shipments => PartnerDirectory::load(workspace, language)?,
                _ => PartnerDirectory::default(),
            };
            let catalog = match sheet {
                SheetKind::Products => Catalog::load(workspace, language)?,
                _ => Catalog::default(),
            };
            let planner = SheetPlanner {
                catalog,
                workspace,
                file,
                language,
                checker: Checker::new(workspace, language)?,
                survey: Survey::of(&reader),
                reader,
                importer,
                directory: Mutex::new(directory),
                shared_jobs: (*sheet == SheetKind::Shipments)
                    .then(|| SharedJobs::read(workspace))
                    .transpose()?,
            };
            let mut plan = planner.plan(corrections, report)?;
            duplicates::warn(workspace, &mut plan, language)?;
            Ok(plan)
        }
    }
}

/// An EPCIS document is imported atomically, the default of an EPCIS repository (EPCIS 2.0, capture interface,
/// GS1-Capture-Error-Behaviour: rollback). One with an event that the rules refuse gives neither events nor goods.
fn plan_events(
    workspace: &Workspace,
    file: &ImportFile,
    bytes: &[u8],
    language: Language,
    mut report: ImportReport,
) -> Result<ImportPlan> {
    let mut named = (file.options.events_only != Some(true)).then(FileEvents::default);
    let mut read = document::read(bytes, &workspace.party(), named.as_mut());
    report.rows = saturating_u32(read.events as u64);
    let errors = read.errors.iter();
    let errors = errors.map(|(row, id, error)| row_problem(*row, id, error, language));
    report.refused.extend(errors);
    if !read.errors.is_empty() && !read.valid.is_empty() {
        let whole = Remark::new("/", &read.valid.len().to_string(), "import.epcis.whole");
        report.refused.push(row_problem(0, "", &whole, language));
        read.valid.clear();
    }
    let mut checked = document::check(workspace, read.valid, language)?;
    let mut goods = None;
    if let Some(named) = named.filter(|_| read.errors.is_empty()) {
        let choices = file.options.defaults.clone().unwrap_or_default();
        goods = event_goods::plan(workspace, named, read.header.as_ref(), choices, language)?;
        if goods.is_none() {
            let too_many = Remark::new("/", "—", document::TOO_MANY_GOODS);
            report.refused.push(row_problem(0, "", &too_many, language));
            checked = CheckedRows::default();
        }
    }
    report.refused.extend(checked.refused);
    report.doubtful.extend(checked.doubtful);
    let mut plan = ImportPlan {
        ready: checked.packed,
        report,
        ..ImportPlan::default()
    };
    plan.close_report();
    if document::reject_whole_document(&mut plan.report, language) {
        plan.ready = ReadyRows::default();
    }
    // Events that are stored already are no fault, so a repeated document may still add missing goods.
    let is_valid = plan.report.refused.iter().all(|problem| problem.code == ALREADY_EXISTS);
    plan.goods = goods.filter(|_| is_valid);
    plan.report.goods = plan.goods.as_ref().and_then(GoodsPlan::report);
    Ok(plan)
}

fn plan_documents(
    workspace: &Workspace,
    file: &ImportFile,
    reader: &SheetReader<'_>,
    language: Language,
    mut report: ImportReport,
) -> Result<ImportPlan> {
    report.rows = saturating_u32(reader.table.rows.len() as u64);
    if reader.sheet == SheetKind::Orders {
        buyers::ask_if_persons(workspace, file, reader.table)?;
    }
    // With other default values, the same file may stand for another order, so it does not count as a repeat.
    let has_defaults = file.options.defaults.iter().flatten().next().is_some();
    let is_repeated = was_completed(&workspace.local_store, file)? && !has_defaults;
    let context = Context::load(workspace, file, language, is_repeated)?;
    let documents = documents::plan(context, reader, &mut report)?;
    Ok(ImportPlan::of_documents(documents, report))
}

/// Plans a sheet of products or shipments. Only rows with the same number can make the rules refuse one another, and
/// those are in one section.
struct SheetPlanner<'a> {
    workspace: &'a Workspace,
    file: &'a ImportFile,
    language: Language,
    reader: SheetReader<'a>,
    survey: Survey,
    importer: Importer,
    directory: Mutex<PartnerDirectory>,
    shared_jobs: Option<SharedJobs>,
    catalog: Catalog,
    checker: Checker<'a>,
}

/// The plan of one section.
struct SectionPlan {
    /// The problems found before the rules were asked.
    report: ImportReport,
    checked: CheckedRows,
    existing: Vec<ExistingRow>,
    summary: ReconcileSummary,
    notes: Vec<Remark>,
    prices: Vec<RowPrice>,
    outcomes: Outcomes,
}

impl SheetPlanner<'_> {
    /// Merges the plans of the sections in the sheet's order, then adds what needs all rows: partners, prices and
    /// notes.
    fn plan(&self, corrections: &[CorrectedCell], report: ImportReport) -> Result<ImportPlan> {
        let file = self.file;
        let language = self.language;
        let mut plan = ImportPlan {
            report,
            questions: self.reader.conventions.questions.clone(),
            ..ImportPlan::default()
        };
        let mut values = ImportValues::default();
        let mut summary = ReconcileSummary::default();
        let mut partners = BTreeMap::new();
        let mut remarks = Vec::new();
        let mut noted = BTreeSet::new();
        self.plan_in_parallel(|mut section| {
            let rows = (section.checked.ready.as_slice(), section.existing.as_mut_slice());
            let is_repeated = plan.report.already_imported.is_some();
            let repriced = plan
                .prices
                .add(self.workspace, section.prices, rows, &file.options, is_repeated)?;
            // These rows were counted as unchanged before their prices were compared.
            section.summary.unchanged -= saturating_u32(repriced.len() as u64);
            section.outcomes.extend(repriced.iter().map(|row| (*row, "kept")));
            if self.reader.sheet == SheetKind::Shipments {
                plan.sums.add_shipments(&section.checked.ready, &section.existing);
            }
            preview::add_rows(&mut values, &section.checked.ready, section.existing);
            plan.outcomes.extend(section.outcomes);
            plan.ready.append(section.checked.packed);
            summary.append(section.summary);
            for (number, partner) in section.checked.partners {
                partners.entry(number).or_insert(partner);
            }
            let is_new = |note: &Remark| noted.insert((note.code, note.field.clone(), note.value.clone()));
            remarks.extend(section.notes.into_iter().filter(is_new));
            plan.report.refused.extend(section.report.refused);
            plan.report.refused.extend(section.checked.refused);
            plan.report.doubtful.extend(section.report.doubtful);
            plan.report.doubtful.extend(section.checked.doubtful);
            Ok(())
        })?;
        plan.partners = partners.into_values().map(Payload::PartnerNamed).collect();
        preview::finish(self.workspace, &mut values, &plan.partners)?;
        plan.report.rows = saturating_u32(self.reader.table.rows.len() as u64);
        plan.report.notes = notes::from_cell_remarks(&remarks, &file.mapping, language);
        plan.report.notes.extend(summary.notes(language));
        plan.events = summary.events;
        plan.edited_cells = summary.edited_cells;
        plan.prices
            .finish(self.workspace, &mut values, language, &mut plan.report)?;
        plan.outcomes
            .extend(plan.prices.rows_alone.iter().map(|row| (*row, tally::IMPORTED)));
        plan.values = Some(values);
        notes::add_file_notes(file, corrections, language, &mut plan.report);
        plan.close_report();
        questions::explain_warnings(&plan.questions, language, &mut plan.report.doubtful);
        let mode = questions::mode_question(&mut plan.report, &file.options);
        plan.questions.extend(mode);
        Ok(plan)
    }

    /// Passes the plan of each section to `add`, in the order of the sheet. With n threads, each plans every nth
    /// section.
    fn plan_in_parallel(&self, mut add: impl FnMut(SectionPlan) -> Result<()>) -> Result<()> {
        let sections = &self.survey.sections;
        let count = std::thread::available_parallelism().map_or(1, |cores| cores.get().min(MAX_THREADS));
        if count.min(sections.len()) < 2 {
            return sections.iter().try_for_each(|section| add(self.plan_section(section)?));
        }
        let panicked = || Err(ErrorCode::ProgramFault.with("what", "import"));
        std::thread::scope(|scope| {
            let mut threads = Vec::new();
            let mut queues = Vec::new();
            for first in 0..count {
                let (sender, queue) = sync_channel(1);
                let mut own = sections.iter().skip(first).step_by(count);
                let work = move || own.all(|section| sender.send(self.plan_section(section)).is_ok());
                let thread = std::thread::Builder::new().name("import-plan".to_owned());
                let thread = thread.spawn_scoped(scope, work);
                threads.push(thread.map_err(|error| ErrorCode::NoThread.with("what", error))?);
                queues.push(queue);
            }
            let mut turns = queues.iter().cycle().take(sections.len());
            let mut outcome = turns.try_for_each(|queue| match queue.recv() {
                Ok(plan) => add(plan?),
                Err(_) => panicked(),
            });
            // After an error, this ends the threads.
            drop(queues);
            for thread in threads {
                if thread.join().is_err() {
                    outcome = panicked();
                }
            }
            outcome
        })
    }

    /// Parses the rows, compares them with what is stored, and checks what is left to sign against the rules.
    fn plan_section(&self, section: &[usize]) -> Result<SectionPlan> {
        let workspace = self.workspace;
        let language = self.language;
        let mut read = sections::read(&self.reader, &self.survey, section, &self.importer, &self.catalog);
        similar::ask_about_numbers(&self.catalog, self.file, &mut read);
        product::refuse_taken_gtins(workspace, &mut read)?;
        let mut report = ImportReport::default();
        for invalid in &read.invalid {
            let problem = |remark: &Remark| row_problem(invalid.row, &invalid.id, remark, language);
            report.refused.extend(invalid.errors.iter().map(problem));
            // A row that is refused anyway, such as a footnote, must not hold the file for its mode.
            let warnings = invalid.warnings.iter();
            let warnings = warnings.filter(|warning| warning.code != questions::MODE_UNSTATED);
            report.doubtful.extend(warnings.map(problem));
        }
        let skipped = read.skipped.iter();
        let skipped = skipped.map(|(row, id, remark)| row_problem(*row, id, remark, language));
        report.doubtful.extend(skipped);
        let mut valid = read.valid;
        if let Some(jobs) = &self.shared_jobs {
            let finder = Finder::new(workspace, jobs, &self.file.answers);
            existing::follow_shared(finder, &mut valid, language, &mut report)?;
        }
        let (valid, existing, summary) =
            existing::reconcile(workspace, self.file, valid, &self.directory, language, &mut report)?;
        let mut checked = self.checker.check(valid)?;
        repeated_numbers::explain_duplicates(&mut checked, &existing, language);
        immutable_fields::explain_rejections(workspace, &existing, language, &mut checked.refused)?;
        let mut outcomes: Outcomes = read.skipped.iter().map(|(row, ..)| (*row, "part")).collect();
        // The tally overrides this with "refused", unless `close_report` drops the refusal because the file is a
        // repeat.
        outcomes.extend(checked.refused.iter().map(|problem| (problem.row, tally::UNCHANGED)));
        outcomes.extend(existing.iter().map(|row| (row.row, tally::of_stored(&row.changes))));
        outcomes.extend(checked.ready.iter().map(|row| (row.row, tally::IMPORTED)));
        Ok(SectionPlan {
            outcomes,
            report,
            checked,
            existing,
            summary,
            notes: read.notes,
            prices: read.prices,
        })
    }
}
