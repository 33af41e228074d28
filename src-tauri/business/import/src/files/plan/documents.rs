//! What will a sheet of documents (partners, lots, orders, packing lists or invoices) sign? The rows of a document are
//! accepted or refused together. A document is signed if its reader finds something to sign and the rules accept it.

use super::groups;
use crate::files::documents::context::Context;
use crate::files::documents::signing::keep_valid;
use crate::files::documents::{Document, DocumentPlan, add_to_preview, summarize};
use crate::files::invoices::{invoice, supplier};
use crate::files::lots::stock_questions::Counts;
use crate::files::lots::{lot, stock_list};
use crate::files::orders::order;
use crate::files::packing::list;
use crate::files::partners::profile;
use crate::files::report::remark::{REFUSED_WHOLE, Remark, row_problem};
use crate::files::report::tally::{self, Outcomes};
use crate::files::report::{notes, questions};
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::SheetReader;
use crate::files::types::{ImportReport, ImportValues};
use base::error::Result;
use base::i18n::Language;
use formats::fields::SheetKind;
use std::collections::BTreeMap;

/// The warnings of a stored document that differs from the file and stays as it is.
const KEPT_CODES: [&str; 2] = ["import.value-kept", "import.stored-differs"];

/// Reads one document with the reader for its kind of sheet. `counts` is for asking whether a stock count already
/// includes the document's goods.
fn read(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    reader: &SheetReader<'_>,
    counts: Option<&Counts<'_>>,
) -> Result<Option<Document>> {
    let document = match reader.sheet {
        SheetKind::Partners => profile::read(context, group)?,
        SheetKind::Lots => lot::read(context, group)?,
        SheetKind::Orders => order::read(context, group)?,
        SheetKind::Packing => list::read(context, group, reader)?,
        SheetKind::Invoices => invoice::read(context, group)?,
        SheetKind::SupplierInvoices => supplier::read(context, group)?,
        SheetKind::Products | SheetKind::Shipments | SheetKind::Events => None,
    };
    // Taken even if there is no document, so that the next document does not inherit them.
    let products = context.new_products.take();
    let Some(mut document) = document else {
        return Ok(None);
    };
    document.products = products;
    if reader.sheet.has_invoices() {
        // An invoice's lines and instalments are not stored, so they count as parts of its first row.
        document.rows = vec![group.first().line];
    }
    if let Some(counts) = counts
        && !group.has_errors()
    {
        document.in_count = counts.ask(context, group.first(), &document)?;
    }
    Ok(Some(document))
}

/// The rows to read. Each hidden row that is left out gets a warning.
fn visible_rows<'a>(reader: &'a SheetReader<'_>, language: Language, report: &mut ImportReport) -> Vec<RowParser<'a>> {
    let hidden = Remark::new("", "", "import.row-hidden");
    let mut rows = Vec::new();
    for (number, cells) in &reader.table.rows {
        if reader.skips(*number) {
            report.doubtful.push(row_problem(*number, "", &hidden, language))
        } else {
            rows.push(reader.row(*number, cells))
        }
    }
    rows
}

/// Reads each document, sets aside those that are refused or stored already, and checks the rest against the rules.
pub(super) fn plan(
    mut context: Context<'_>,
    reader: &SheetReader<'_>,
    report: &mut ImportReport,
) -> Result<DocumentPlan> {
    let sheet = reader.sheet;
    let language = context.language;
    let mut values = ImportValues::default();
    let mut unchecked = Vec::new();
    let mut remarks = Vec::new();
    let rows = visible_rows(reader, language, report);
    let mut identical = 0;
    let mut outcomes = Outcomes::new();
    let counts = Counts::load(context.workspace, sheet)?;
    let mut groups = groups::group_rows(&mut context, sheet, rows);
    if sheet == SheetKind::Lots {
        stock_list::survey(&mut context, &mut groups)?;
    }
    for mut group in groups {
        let document = read(&mut context, &mut group, reader, counts.as_ref())?;
        let id = group.id.clone();
        let rows: Vec<u32> = match &document {
            // A reader that leaves rows out lists the rows that it takes.
            Some(document) if !document.rows.is_empty() => document.rows.clone(),
            _ => group.rows.iter().map(|row| row.line).collect(),
        };
        let document = if group.has_errors() { None } else { document };
        let earlier_warnings = report.doubtful.len();
        remarks.extend(report_remarks(group, language, report));
        let warnings = &report.doubtful[earlier_warnings..];
        if warnings
            .iter()
            .any(|warning| KEPT_CODES.contains(&warning.code.as_str()))
        {
            outcomes.extend(rows.iter().map(|row| (*row, "kept")));
        }
        match document.map(|document| Document { id, rows, ..document }) {
            Some(document) if document.build.is_some() => unchecked.push(document),
            // The document is stored already, and there is nothing to sign.
            Some(document) => {
                if document.differences.as_ref().is_some_and(Vec::is_empty) {
                    identical += document.rows.len();
                }
                let outcome = tally::of_stored(document.differences.as_deref().unwrap_or_default());
                outcomes.extend(document.rows.iter().map(|row| (*row, outcome)));
                add_to_preview(&document, &mut values);
            }
            None => {}
        }
    }
    let ready = keep_valid(context.workspace, sheet, unchecked, language, report)?;
    let signed = ready.iter().flat_map(|document| &document.rows);
    outcomes.extend(signed.map(|row| (*row, tally::IMPORTED)));
    // Several documents may bring the same new partner, which the preview lists once.
    let partners = ready.iter().filter_map(|document| document.partner.as_ref());
    let partners: BTreeMap<_, _> = partners
        .map(|new| ((&new.record.number, &new.subject), &new.record.profile))
        .collect();
    values.partners = (partners.values())
        .map(|profile| (profile.name.clone(), profile.country.clone()))
        .collect();
    ready.iter().for_each(|document| add_to_preview(document, &mut values));
    let mut questions = reader.conventions.questions.clone();
    questions::explain_warnings(&questions, language, &mut report.refused);
    questions::explain_warnings(&questions, language, &mut report.doubtful);
    (report.notes).extend(notes::from_cell_remarks(&remarks, &context.file.mapping, language));
    stock_list::note_totals(&mut context);
    questions.extend(context.finish(report));
    summarize(&values, identical, language, report);
    Ok(DocumentPlan {
        ready,
        values,
        questions,
        outcomes,
    })
}

/// Reports the errors and warnings of a document's rows, and returns the remarks that become notes.
fn report_remarks(group: RowGroup<'_>, language: Language, report: &mut ImportReport) -> Vec<Remark> {
    let is_refused = group.has_errors();
    let mut notes = Vec::new();
    for row in group.rows {
        let line = row.line;
        let [mut errors, mut warnings, remarks] = row.into_remarks();
        warnings.dedup_by(|a, b| (&a.field, a.code, &a.value) == (&b.field, b.code, &b.value));
        // A faultless row of a refused document must still say why it is not imported.
        if is_refused && errors.is_empty() {
            errors.push(Remark::new("", &group.id, REFUSED_WHOLE));
        }
        let problem = |remark: &Remark| row_problem(line, &group.id, remark, language);
        report.refused.extend(errors.iter().map(problem));
        report.doubtful.extend(warnings.iter().map(problem));
        notes.extend(remarks);
    }
    notes
}
