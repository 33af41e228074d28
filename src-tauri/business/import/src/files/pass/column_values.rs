//! Lets the values of a sheet complete the mapping that its headers gave, and checks any mapping against them.

use super::column_value;
use crate::files::report::labels::COLUMN;
use crate::files::source::mappings::saved_mapping;
use crate::files::source::{ImportContent, ImportFile};
use base::error::Result;
use formats::answers::{Question, question_id};
use formats::columns::{self, Columns, KnownValues};
use formats::fields::SheetKind;
use formats::spelling::spelling_key;
use formats::table::{Mapping, Table};
use formats::unread_columns::{self, Evidence, Suspect};
use node::RowQuery;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// The names of our partners and the numbers and GTINs of our products, by which their columns can be recognized.
fn known_values(workspace: &Workspace) -> Result<KnownValues> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Product, SubjectType::Partner],
        by: workspace.party().to_string(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    workspace.node.wait_for_views();
    let mut known = KnownValues::default();
    for row in workspace.node.with_outbox(|tables| tables.rows(&query))?.rows {
        if row.is_a(SubjectType::Partner) {
            known.partners.extend(row.name.texts().map(spelling_key));
        } else {
            known.products.insert(spelling_key(&row.number));
            known.products.extend(
                // GTINs are stored with 14 digits, while sheets usually have the 13 of an EAN.
                row.code
                    .iter()
                    .map(|gtin| gtin.strip_prefix('0').unwrap_or(gtin).to_owned()),
            );
        }
    }
    Ok(known)
}

/// Proposes fields for columns by their values. A remembered mapping stays, since it may leave them out on purpose.
pub(in crate::files) fn propose(workspace: &Workspace, file: &mut ImportFile) -> Result<()> {
    let ImportContent::Sheet(sheet, table) = &file.content else {
        return Ok(());
    };
    if file.shop.is_some() || saved_mapping(&workspace.local_store, *sheet, &table.headers)?.is_some() {
        return Ok(());
    }
    let known = if columns::lacks_known_values(*sheet, &file.mapping) {
        known_values(workspace)?
    } else {
        KnownValues::default()
    };
    let is_answered = |header: &str| {
        file.answers
            .has_answer(&question_id(COLUMN, &column_value(*sheet, header)))
    };
    let by_header = file.mapping.columns.clone();
    columns::propose(*sheet, table, &mut file.mapping, &known, &is_answered);
    let mapped = file.mapping.columns.keys();
    file.guessed_columns = mapped
        .filter(|header| !by_header.contains_key(*header))
        .cloned()
        .collect();
    Ok(())
}

/// The mapping that can be guessed without a workspace. The checks of unread columns run only so that fuzzing covers
/// them.
pub(in crate::files) fn standalone_mapping(sheet: SheetKind, table: &Table) -> Mapping {
    let mut mapping = sheet.guess_table_mapping(table);
    columns::propose(sheet, table, &mut mapping, &KnownValues::default(), &|_| false);
    unread_columns::suspects(sheet, table, &mapping);
    unread_columns::informative(sheet, table, &mapping, |_| true);
    mapping
}

/// The unread columns that need an answer. For invoices, also each column that an earlier answer assigned to a field
/// which is still unmapped: the answer applies even if this file lacks the values that raised the question.
pub(super) fn suspects(file: &mut ImportFile, sheet: SheetKind, table: &Table) -> Vec<Suspect> {
    // The reader of statuses finds milestones and qualifiers among these columns, and asks about those itself.
    if sheet == SheetKind::Events {
        return Vec::new();
    }
    check_balance(file, sheet, table);
    let mut suspects = unread_columns::suspects(sheet, table, &file.mapping);
    if !sheet.has_invoices() {
        return suspects;
    }
    let columns = Columns::new(sheet, table, &file.mapping);
    for column in columns.unread() {
        let id = question_id(COLUMN, &column_value(sheet, &table.headers[column]));
        let is_free = |field: String| sheet.public_field(&field).is_some() && columns.column_of(&field).is_none();
        if file.answers.answer_to(&id).is_some_and(is_free) && suspects.iter().all(|suspect| suspect.column != column) {
            let filled = table.rows.iter().filter(|(_, cells)| !cells.text(column).is_empty());
            suspects.push(Suspect {
                column,
                rows: filled.map(|(row, _)| *row).collect(),
                marks_rows: false,
                evidence: Evidence::Words,
            });
        }
    }
    suspects
}

/// Asks whether a column that looks like a running balance is one, or holds the open amount of each invoice.
fn check_balance(file: &mut ImportFile, sheet: SheetKind, table: &Table) {
    let Some(running) = Columns::new(sheet, table, &file.mapping).running_balance() else {
        return;
    };
    let column = &table.headers[running.column];
    let answer = file.answers.require(Question {
        topic: "running-balance",
        value: column,
        column,
        choices: &["running", "open"],
        is_remembered: true,
        ..Question::default()
    });
    if answer.as_deref() == Some("running") {
        running.correct(table, &mut file.mapping);
    }
}
