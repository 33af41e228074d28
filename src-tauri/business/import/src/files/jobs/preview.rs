//! Previews a file, and keeps its plan as a job that can be started.

use super::{ImportJob, PlanBasis};
use crate::files::open::parse_file;
use crate::files::pass::column_values;
use crate::files::plan::gaps::Gaps;
use crate::files::readings::columns;
use crate::files::report::{problems, questions};
use crate::files::shops::{self, layout};
use crate::files::source::{ImportContent, ImportFile, last_defaults, milestones};
use crate::files::types::{ImportOptions, ImportPreview};
use crate::files::{orders, plan};
use base::convert::decode_base64;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use formats::table::{self, MAX_FILE_BYTES, Mapping, ReadOptions};
use node::LocalStore;
use workspace::local::settings::language;
use workspace::open_ledger::Workspace;

/// Rows shown as a sample.
const SAMPLE_ROWS: usize = 20;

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
    layout::answer_with_mapping(kind, mapping.as_ref(), &mut options);
    let choices = ReadOptions {
        kind,
        mapping: mapping.as_ref(),
        sheet: options.sheet.as_deref(),
        header_row: options.header_row,
        ..ReadOptions::default()
    };
    let mut file = parse_file(&workspace.local_store, name, bytes, &choices, options.clone())?;
    if mapping.is_none() && !layout::is_requested(&choices, &options) {
        column_values::propose(workspace, &mut file)?;
    }
    if file.shop.is_some() {
        shops::check_mapping(&file.mapping)?;
    }
    columns::apply_decisions(&workspace.local_store, &mut file, mapping.is_some())?;
    super::make_room(workspace, &mut file);
    let language = match &options.language {
        Some(tag) => Language::from_locale(tag),
        None => language(settings_store)?,
    };
    let corrections = options.corrections.as_deref().unwrap_or_default();
    let basis = PlanBasis::now(workspace, &file, corrections)?;
    let mut plan = plan::plan_import(workspace, &file, corrections, language)?;
    let values = plan.values.take();
    // If the cells are returned for editing, the report is that of the file without corrections, so that a corrected
    // cell can be corrected again.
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
    preview.import = super::add(workspace, job)?;
    preview.values = values;
    Ok(preview)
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
            let mut fields = Vec::new();
            for field in sheet.fields().iter() {
                let is_required = field.required && !orders::has_substitute(field.name, &file.mapping);
                fields.push((field.name.to_owned(), is_required));
            }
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
        milestones: milestones::milestone_headers(file),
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
