//! Imports spreadsheets and EPCIS files: parses them into records, validates those, then signs them in batches.

pub(crate) mod answers;
pub mod calls;
mod changes;
mod check;
mod column_values;
mod context;
mod detect;
mod documents;
mod encodings;
pub mod epcis;
pub mod field_values;
mod gaps;
mod groups;
mod invoices;
mod job;
mod last_defaults;
mod lots;
mod notes;
pub mod orders;
mod oversized_order;
mod packing;
pub(crate) mod partners;
mod pass;
mod plan;
mod preview;
mod problems;
mod products;
mod questions;
pub mod readings;
mod ready;
mod rows;
mod run;
mod shipments;
mod shops;
pub mod statuses;
pub mod survey;
mod tally;
pub mod template;
mod totals;
pub mod types;
pub(crate) mod values;

pub(crate) use goods::supply_chain::products::product_index::Match;
pub(crate) use job::is_importing;
pub use job::stop_all;
pub(crate) use products::catalog::{Catalog, Product};
pub(crate) use products::similar::is_like_code;

use base::convert::decode_base64;
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use chrono::NaiveDate;
use detect::DetectedFile;
use formats::answers::Answers;
use formats::fields::SheetKind;
use formats::shop_layouts::ShopLayout;
use formats::table::{self, MAX_FILE_BYTES, Mapping, ReadOptions, Table};
use gaps::Gaps;
use job::{ImportJob, PlanBasis};
use ledger::{Hash, Party, Subject};
use node::LocalStore;
use rows::{Importer, Remark};
use serde_json::json;
use shipping::tracking::types::StatusEvent;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::Payload;
use types::{CorrectedCell, ImportOptions, ImportPreview, ImportProgress, RowProblem};
use workspace::local::import_history::{IMPORTED_NAMESPACE, MAPPINGS_NAMESPACE, SOURCES_NAMESPACE};
use workspace::local::settings::language;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::SourceFile;
use workspace::query::views;
use workspace::reads::preference;

/// Rows shown as a sample.
const SAMPLE_ROWS: usize = 20;

/// A parsed import file.
#[derive(Clone)]
pub(crate) struct ImportFile {
    name: String,
    /// SHA-256.
    hash: Hash,
    /// Its parsed content.
    content: ImportContent,
    /// The mapping in use.
    mapping: Mapping,
    /// Its layout, if it is a web shop's export. The mapping then has no columns.
    shop: Option<&'static ShopLayout>,
    /// The id of its headers among the firm's own layouts of shops.
    layout_id: String,
    /// The user's import options.
    options: ImportOptions,
    /// The questions and answers of the current pass over it.
    answers: Answers,
    /// The headers that got their fields from their values alone, and that nobody has confirmed.
    guessed_columns: BTreeSet<String>,
    /// The invoice numbers in the rows that the current pass leaves out.
    left_out_numbers: BTreeMap<u32, String>,
}

impl ImportFile {
    /// Replaces the mapping with the caller's. One without columns leaves a shop's export what it is.
    fn set_mapping(&mut self, mapping: Mapping) {
        self.shop = self.shop.filter(|_| mapping.columns.is_empty());
        if self.mapping != mapping {
            self.guessed_columns.clear();
        }
        self.mapping = mapping;
    }

    /// Whether a row is left out because it is hidden.
    fn hides(&self, table: &Table, row: u32) -> bool {
        self.options.hidden_rows != Some(true) && table.source.hidden.contains(&row)
    }

    /// The key under which it is recorded as imported; each later sheet of a workbook counts as a separate file.
    fn imported_file_key(&self) -> String {
        if let ImportContent::Sheet(_, table) = &self.content
            && let (Some(sheet), Some(first)) = (&table.source.sheet, table.source.sheets.first())
            && *sheet != first.name
        {
            return format!("{}:{}", self.hash, Hash::of(sheet.as_bytes()));
        }
        self.hash.to_string()
    }
}

#[derive(Clone)]
enum ImportContent {
    Sheet(SheetKind, Arc<Table>),
    Epcis(Arc<Vec<u8>>),
    Events(Arc<Vec<StatusEvent>>),
}

impl ImportContent {
    fn name(&self) -> &'static str {
        match self {
            Self::Sheet(sheet, _) => sheet.name(),
            Self::Epcis(_) => "epcis",
            Self::Events(_) => SheetKind::Events.name(),
        }
    }

    const fn is_status(&self) -> bool {
        matches!(self, Self::Events(_) | Self::Sheet(SheetKind::Events, _))
    }
}

/// Previews an import: detects the file's type and columns and reports what would be imported.
pub(crate) fn preview(
    workspace: &Workspace,
    settings_store: &LocalStore,
    name: String,
    file: String,
    kind: Option<&str>,
    mapping: Option<Mapping>,
    mut options: ImportOptions,
) -> Result<ImportPreview> {
    let bytes = decode_base64(&file, "file")?;
    drop(file);
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::ImportTooLarge.with("expected", MAX_FILE_BYTES));
    }
    questions::check(&options)?;
    let mapping = mapping.map(table::normalize_mapping);
    shops::layout::answer_with_mapping(kind, mapping.as_ref(), &mut options);
    let choices = ReadOptions {
        kind,
        mapping: mapping.as_ref(),
        sheet: options.sheet.as_deref(),
        encoding: options.encoding.as_deref(),
        header_row: options.header_row,
        ..ReadOptions::default()
    };
    let mut file = parse_file(&workspace.local_store, name, bytes, &choices, options.clone())?;
    if mapping.is_none() && !shops::layout::is_requested(&choices, &options) {
        column_values::propose(workspace, &mut file)?;
    }
    if file.shop.is_some() {
        shops::check_mapping(&file.mapping)?;
    }
    readings::columns::apply_decisions(&workspace.local_store, &mut file, mapping.is_some())?;
    job::make_room(workspace, &mut file);
    let language = match &options.language {
        Some(tag) => Language::from_locale(tag),
        None => language(settings_store)?,
    };
    let corrections = options.corrections.as_deref().unwrap_or_default();
    let basis = PlanBasis::now(workspace, &file, corrections)?;
    let mut plan = plan::plan_import(workspace, &file, corrections, language)?;
    let values = plan.values.take();
    // The report of a table is that of the file itself, so that a corrected cell can be corrected again.
    let uncorrected = if values.is_some() && !corrections.is_empty() {
        let mut uncorrected = plan::plan_import(workspace, &file, &[], language)?;
        uncorrected.questions.clone_from(&plan.questions);
        uncorrected.report.questions.clone_from(&plan.report.questions);
        uncorrected.report.tally.clone_from(&plan.report.tally);
        uncorrected.report.reading.clone_from(&plan.report.reading);
        Some(uncorrected)
    } else {
        None
    };
    let reported = uncorrected.as_ref().unwrap_or(&plan);
    let mut preview = build_preview(&file, reported);
    preview.last_defaults = last_defaults::load(&workspace.local_store, &file)?;
    let mut job = ImportJob::new(file, language, reported.ready_count());
    job.gaps = Gaps::of(&plan);
    *job.plan.lock() = basis.map(|basis| (basis, plan));
    (preview.import, preview.values) = (job::add(workspace, job)?, values);
    Ok(preview)
}

/// Parses a file with a detected type and mapping, without validating it against a ledger. Rows that mean nothing
/// without one, such as the lines of an order, count as errors.
///
/// # Errors
/// It cannot be imported.
pub fn parse_standalone(bytes: &[u8], party: Party) -> Result<ParsedImport> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::ImportTooLarge.with("expected", MAX_FILE_BYTES));
    }
    let (sheet, table) = match detect::detect("", bytes, &ReadOptions::default())? {
        DetectedFile::Table(sheet, table) => (sheet, *table),
        DetectedFile::Events(events) => {
            let lines = events.len();
            let valid = Vec::new();
            return Ok(ParsedImport {
                lines,
                valid,
                errors: lines,
            });
        }
        DetectedFile::Epcis => {
            let read = epcis::document::read(bytes);
            return Ok(ParsedImport {
                lines: read.events,
                valid: read.valid.into_iter().map(|valid| valid.payload).collect(),
                errors: read.errors.len(),
            });
        }
    };
    if let Some(layout) = ShopLayout::recognize(&table.headers).or_else(ShopLayout::custom) {
        shops::read_standalone(layout, &table);
    }
    // Without a ledger there is no clock, and the result must depend on the bytes alone.
    let importer = Importer {
        party,
        today: NaiveDate::default(),
        answers: Answers::default(),
    };
    let mapping = column_values::standalone_mapping(sheet, &table);
    let options = ImportOptions::default();
    if sheet == SheetKind::Events {
        statuses::status::read_standalone(&table, &mapping, &importer)?;
    }
    let reader = rows::SheetReader::new(sheet, &table, &mapping, &[], &options, &importer);
    let survey = survey::Survey::of(&reader);
    let mut parsed = ParsedImport {
        lines: table.rows.len(),
        valid: Vec::new(),
        errors: 0,
    };
    for section in &survey.sections {
        let read = rows::read(&reader, &survey, section, &importer);
        parsed.valid.extend(read.valid.into_iter().map(|valid| valid.payload));
        parsed.errors += read.invalid.len();
    }
    Ok(parsed)
}

fn parse_file(
    local_store: &LocalStore,
    name: String,
    bytes: Vec<u8>,
    choices: &ReadOptions<'_>,
    options: ImportOptions,
) -> Result<ImportFile> {
    let hash = Hash::of(&bytes);
    let answers = answers::load(local_store, &options)?;
    let confirmed = encodings::confirmed(local_store)?;
    let choices = &ReadOptions {
        confirmed_encodings: Some(&confirmed),
        ..*choices
    };
    let (sheet, table) = match detect::detect(&name, &bytes, choices)? {
        DetectedFile::Table(sheet, table) => (sheet, *table),
        document => {
            let content = match document {
                DetectedFile::Events(events) => ImportContent::Events(Arc::new(events)),
                _ => ImportContent::Epcis(Arc::new(bytes)),
            };
            return Ok(ImportFile {
                name,
                hash,
                content,
                mapping: Mapping::default(),
                shop: None,
                layout_id: String::new(),
                options,
                guessed_columns: BTreeSet::new(),
                left_out_numbers: BTreeMap::new(),
                answers,
            });
        }
    };
    let layout_id = shops::layout::find_id(local_store, sheet, &table.headers, &options)?;
    let shop = shops::layout::choose(sheet, choices, &table.headers, &options, &answers, &layout_id);
    let sheet = match choices.mapping {
        _ if shop.is_some() => SheetKind::Orders,
        None if lacks_customers(local_store, sheet, &table.headers, &options)? => {
            SheetKind::of_invoices(&table.headers)
        }
        _ => sheet,
    };
    let mut mapping = match choices.mapping {
        Some(mapping) => mapping.clone(),
        None if shop.is_some() => Mapping::default(),
        None => match saved_mapping(local_store, sheet, &table.headers)? {
            Some(mapping) => mapping,
            None => {
                detect::check_sheet_kind(sheet, &table.headers)?;
                sheet.guess_table_mapping(&table)
            }
        },
    };
    mapping.defaults.extend(options.defaults.clone().unwrap_or_default());
    if shop.is_none() {
        check_mapping(sheet, &table.headers, &mapping)?;
    } else {
        mapping.columns.clear();
    }
    Ok(ImportFile {
        shop,
        layout_id,
        name,
        hash,
        content: ImportContent::Sheet(sheet, Arc::new(table)),
        mapping,
        options,
        guessed_columns: BTreeSet::new(),
        left_out_numbers: BTreeMap::new(),
        answers,
    })
}

/// Whether nothing names the customers of a list of invoices, which may then be our suppliers'.
fn lacks_customers(
    local_store: &LocalStore,
    sheet: SheetKind,
    headers: &[String],
    options: &ImportOptions,
) -> Result<bool> {
    if sheet != SheetKind::Invoices {
        return Ok(false);
    }
    let mut mapping = saved_mapping(local_store, sheet, headers)?.unwrap_or_else(|| sheet.guess_mapping(headers));
    mapping.defaults.extend(options.defaults.clone().unwrap_or_default());
    let mut fields = mapping.columns.values().chain(mapping.defaults.keys());
    Ok(!fields.any(|field| matches!(field.as_str(), "customer" | "customer_number")))
}

fn check_mapping(sheet: SheetKind, headers: &[String], mapping: &Mapping) -> Result<()> {
    let column = mapping.columns.keys().find(|column| !headers.contains(column));
    if let Some(column) = column {
        return Err(ErrorCode::ImportNoSuchColumn.at("mapping").with("value", column));
    }
    let mut taken = BTreeSet::new();
    if let Some(field) = mapping
        .columns
        .values()
        .find(|field| !taken.insert(*field) && !sheet.takes_several(field))
    {
        return Err(ErrorCode::ImportFieldTwice.at("mapping").with("value", field));
    }
    let fields = mapping.columns.values().chain(mapping.defaults.keys());
    match fields.into_iter().find(|field| sheet.public_field(field).is_none()) {
        Some(field) => Err(ErrorCode::ImportNoSuchField.at("mapping").with("value", field)),
        None => Ok(()),
    }
}

/// The key of a remembered mapping, independent of header order.
fn sheet_key(sheet: SheetKind, headers: &[String]) -> String {
    let mut sorted = headers.to_vec();
    sorted.sort();
    format!("{}:{}", sheet.name(), Hash::of(sorted.join("\u{1f}").as_bytes()))
}

fn saved_mapping(local_store: &LocalStore, sheet: SheetKind, headers: &[String]) -> Result<Option<Mapping>> {
    // An error would block these headers for good. The preview shows the guessed mapping, which then replaces this one.
    let stored: Option<Mapping> = preference(local_store, MAPPINGS_NAMESPACE, &sheet_key(sheet, headers))?;
    let Some(mut stored) = stored.filter(|mapping| check_mapping(sheet, headers, mapping).is_ok()) else {
        return Ok(None);
    };
    // Earlier releases had no field for an ETA, and remembered such a column as the agreed date.
    let guessed = sheet.guess_mapping(headers).columns;
    if stored.columns.values().all(|field| field != "eta")
        && let Some((column, _)) = guessed.iter().find(|(_, field)| *field == "eta")
        && let Some(field) = stored.columns.get_mut(column).filter(|field| *field == "due")
    {
        "eta".clone_into(field);
    }
    Ok(Some(stored))
}

/// Remembers how the columns of this file were read, that it was imported, and whether rows still wait for an answer.
fn mark_imported(workspace: &Workspace, file: &ImportFile, rows_wait: bool) -> Result<()> {
    let when = workspace.clock.now();
    let imported = json!({ "name": file.name, "as": file.content.name(), "when": when, "rows_wait": rows_wait });
    workspace
        .local_store
        .put(IMPORTED_NAMESPACE, &file.imported_file_key(), &imported)?;
    if let (ImportContent::Sheet(sheet, table), None) = (&file.content, file.shop)
        && file.guessed_columns.is_empty()
    {
        // The next file with these headers is for another customer or order.
        let mut mapping = file.mapping.clone();
        let once = file.options.defaults.clone().unwrap_or_default();
        mapping.defaults.retain(|field, _| !once.contains_key(field));
        let key = sheet_key(*sheet, &table.headers);
        workspace.local_store.put(MAPPINGS_NAMESPACE, &key, &json!(mapping))?;
    }
    encodings::remember(&workspace.local_store, file)?;
    last_defaults::save(&workspace.local_store, file)
}

/// Stores the source file of these records.
fn save_source(workspace: &Workspace, file: &ImportFile, records: impl Iterator<Item = Hash>) -> Result<()> {
    let source = json!(SourceFile {
        name: file.name.clone(),
        hash: file.hash.to_string(),
        when: workspace.clock.now().to_string(),
    });
    Ok(workspace
        .local_store
        .put_all(SOURCES_NAMESPACE, records.map(|id| (id.to_string(), source.clone())))?)
}

/// The file a record was taken from.
pub fn source_file(workspace: &Workspace, decoded: Option<&DecodedRecord>) -> Result<Option<SourceFile>> {
    let Some(decoded) = decoded else { return Ok(None) };
    let record = decoded.stored.record.id().to_string();
    Ok(workspace.local_store.get_as(SOURCES_NAMESPACE, &record)?)
}

/// When this exact file was imported before.
fn previous_import(local_store: &LocalStore, file: &ImportFile) -> Result<Option<String>> {
    #[derive(serde::Deserialize)]
    struct Imported {
        when: String,
    }
    let stored: Option<Imported> = local_store.get_as(IMPORTED_NAMESPACE, &file.imported_file_key())?;
    Ok(stored.map(|imported| imported.when))
}

/// Whether this exact file was imported before, with no row left waiting for an answer.
fn was_completed(local_store: &LocalStore, file: &ImportFile) -> Result<bool> {
    let stored = local_store.get(IMPORTED_NAMESPACE, &file.imported_file_key())?;
    Ok(stored.is_some_and(|imported| imported["rows_wait"] != true))
}

/// The preview without its id and values.
fn build_preview(file: &ImportFile, plan: &plan::ImportPlan) -> ImportPreview {
    let (columns, fields, sample) = match &file.content {
        ImportContent::Epcis(_) | ImportContent::Events(_) => (Vec::new(), Vec::new(), Vec::new()),
        ImportContent::Sheet(..) if file.shop.is_some() => (
            Vec::new(),
            shops::fields().map(|field| (field.to_owned(), false)).collect(),
            Vec::new(),
        ),
        ImportContent::Sheet(sheet, table) => {
            let fields = sheet
                .fields()
                .iter()
                .map(|field| {
                    (
                        field.name.to_owned(),
                        field.required && !orders::has_substitute(field.name, &file.mapping),
                    )
                })
                .collect();
            let texts = |cells: &table::Row| cells.texts().map(str::to_owned).collect();
            let sample = table
                .rows
                .iter()
                .take(SAMPLE_ROWS)
                .map(|(_, cells)| texts(cells))
                .collect();
            (table.headers.clone(), fields, sample)
        }
    };
    let source = match &file.content {
        ImportContent::Sheet(_, table) => Some(&table.source),
        ImportContent::Epcis(_) | ImportContent::Events(_) => None,
    };
    ImportPreview {
        platform: file.shop.map(|layout| layout.name().to_owned()),
        milestones: statuses::status::milestone_headers(file),
        sheets: source.map(|source| source.sheets.clone()),
        sheet: source.and_then(|source| source.sheet.clone()),
        encoding: source.and_then(|source| source.encoding).map(str::to_owned),
        header_row: source.map(|source| source.header_row),
        import: String::new(),
        r#as: file.content.name().to_owned(),
        columns,
        fields,
        mapping: file.mapping.clone(),
        sample,
        report: problems::limited(&plan.report, file.options.max_problems),
        values: None,
        last_defaults: None,
        questions: plan.questions.clone(),
    }
}

/// Starts a previewed import in the background.
pub(crate) fn start(
    workspace: &Arc<Workspace>,
    import: &str,
    mapping: Option<Mapping>,
    corrections: Vec<CorrectedCell>,
    is_all_or_nothing: bool,
) -> Result<ImportProgress> {
    let job = job::find(workspace, import)?;
    let mapping = mapping.map(table::normalize_mapping);
    let is_shop = job.file().shop.is_some() && mapping.as_ref().is_none_or(|mapping| mapping.columns.is_empty());
    if let (Some(mapping), ImportContent::Sheet(sheet, table)) = (&mapping, &job.file().content) {
        if is_shop {
            shops::check_mapping(mapping)?
        } else {
            check_mapping(*sheet, &table.headers, mapping)?
        }
    }
    if let ImportContent::Sheet(sheet, _) = &job.file().content
        && let Some(cell) = corrections.iter().find(|cell| {
            if is_shop {
                shops::fields().all(|field| field != cell.field)
            } else {
                sheet.public_field(&cell.field).is_none()
            }
        })
    {
        return Err(ErrorCode::ImportNoSuchField.at("mended").with("value", &cell.field));
    }
    crate::undo::require_idle(workspace)?;
    let mut file = job.file();
    let is_as_previewed = mapping.as_ref().is_none_or(|mapping| *mapping == file.mapping)
        && job.progress().state == "looked-at"
        && corrections == file.options.corrections.as_deref().unwrap_or_default();
    let gaps = if is_as_previewed {
        job.gaps.clone()
    } else {
        mapping.iter().for_each(|mapping| file.set_mapping(mapping.clone()));
        Gaps::of(&plan::plan_import(workspace, &file, &corrections, job.language)?)
    };
    let is_all_or_nothing = is_all_or_nothing || file.options.is_all_or_nothing;
    gaps.check(is_all_or_nothing)?;
    run::start(workspace, &job, import, mapping, corrections, is_all_or_nothing)?;
    Ok(job.progress())
}

/// The progress of an import.
pub(crate) fn progress(workspace: &Workspace, import: &str) -> Result<ImportProgress> {
    Ok(job::find(workspace, import)?.progress())
}

/// Cancels an import after the current batch and waits for it to stop.
pub(crate) fn cancel(workspace: &Workspace, import: &str) -> Result<ImportProgress> {
    let job = job::find(workspace, import)?;
    job.cancel();
    job.join();
    Ok(job.progress())
}

/// The importing party, which must be registered, and today's date.
fn current_importer(workspace: &Workspace, file: &ImportFile) -> Result<Importer> {
    let party = workspace.party();
    let view = views::party_view(workspace, &Subject::party(&party))?;
    view.ok_or(ErrorCode::SharedNotRegistered)?;
    Ok(Importer {
        party,
        today: workspace::query::days::today(workspace),
        answers: file.answers.clone(),
    })
}

/// Converts a remark into a localised report entry.
/// A text as a report quotes it. A cell may hold megabytes.
fn quoted(text: &str) -> String {
    const MAX_CHARS: usize = 2_000;
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn row_problem(row: u32, id: &str, remark: &Remark, language: Language) -> RowProblem {
    // A column has a display name; a path in a document is shown unchanged.
    let label = i18n::catalog(language).get(&format!("import.fields.{}", remark.field));
    let question = remark
        .topic
        .map(|topic| answers::wording(topic, &remark.value, &remark.stored, language));
    let values = BTreeMap::from([
        ("question".to_owned(), question.unwrap_or_default()),
        ("value".to_owned(), quoted(&remark.value)),
        ("stored".to_owned(), remark.stored.clone()),
        ("field".to_owned(), label.unwrap_or(&remark.field).clone()),
    ]);
    RowProblem {
        row,
        id: quoted(id),
        field: remark.field.clone(),
        value: quoted(&remark.value),
        code: remark.code.to_owned(),
        reason: i18n::format_message(language, remark.code, &values),
    }
}

/// The result of parsing an import file.
#[derive(Clone, Debug)]
pub struct ParsedImport {
    /// Rows of a sheet, events of a document.
    pub lines: usize,
    /// Payloads of the valid rows or events.
    pub valid: Vec<Payload>,
    /// Number of errors in the other rows or events, or in the document as a whole.
    pub errors: usize,
}
