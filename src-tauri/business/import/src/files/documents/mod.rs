//! The rows of a partner, lot, order, packing list or invoice form a document, which is taken whole or refused whole.
//!
//! This file holds what all kinds share: the outcome of reading a document, its errors, and its place in the preview.

pub(super) mod context;
pub(crate) mod customer_articles;
mod differences;
pub(super) mod document_firms;
mod new_products;
pub(super) mod oversized_order;
pub(super) mod packed_for_orders;
pub(super) mod running_totals;
pub(super) mod shop;
pub(super) mod signing;

use super::field_values::FieldValues;
use super::firms::NewPartner;
use super::firms::completion::Completion;
use super::report::notes;
use super::report::remark::{REFUSED_WHOLE, Remark, row_problem};
use super::report::tally::Outcomes;
use super::rows::group::RowGroup;
use super::types::{
    ImportChange, ImportQuestion, ImportReport, ImportRow, ImportValues, MAX_PREVIEW_ROWS, RowProblem, RowState,
};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::table;
use ledger::Subject;
use shop::ImportShop;
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::supply_chain::records::ProductDefined;
use workspace::open_ledger::Workspace;
use workspace::records::details::Change;

/// Builds a document's records. It runs again just before signing, because a packing depends on the stock of the moment.
pub(super) type Build = Box<dyn Fn(&Workspace) -> Result<Vec<Change>> + Send>;

/// What the rows of one partner, lot, order or packing list come to.
#[derive(Default)]
pub(super) struct Document {
    /// Its number or name.
    pub(super) id: String,
    /// Its rows of the sheet.
    pub(super) rows: Vec<u32>,
    /// The values of each row, if it is new.
    pub(super) values: Vec<FieldValues>,
    /// If it is stored already, the fields in which the file differs.
    pub(super) differences: Option<Vec<ImportChange>>,
    /// A partner that must exist first.
    pub(super) partner: Option<NewPartner>,
    /// The shop of a consumer's order, which must exist first.
    pub(super) shop: Option<Arc<ImportShop>>,
    /// The new products that must exist first.
    pub(super) products: Vec<(Subject, ProductDefined)>,
    /// The number, country or address that it adds to its partner.
    pub(super) completion: Option<Completion>,
    /// None if there is nothing to sign.
    pub(super) build: Option<Build>,
    /// Records that refer to those of `build` by their ids, and so are signed after them.
    pub(super) follow_up: Option<Build>,
    /// A consumer's order that is then cancelled or changed on the ledger, as its sale says.
    pub(super) order_to_match_sale: Option<Subject>,
    /// The user's answer whether later stock counts included these goods. A document with an answer is signed alone,
    /// together with what follows for those counts.
    pub(super) in_count: Option<bool>,
}

impl Document {
    /// A document that is stored as the file has it.
    pub(super) fn unchanged() -> Self {
        Self {
            differences: Some(Vec::new()),
            ..Self::default()
        }
    }

    /// A document that only defines the new products that its rows name.
    pub(super) fn of_new_products() -> Self {
        Self {
            build: Some(Box::new(|_| Ok(Vec::new()))),
            ..Self::default()
        }
    }

    /// A stored document that no import changes. Each `kept` field, in which the file differs, gets a warning with its
    /// stored value. `None` if there is such a field, since the document then does not count as unchanged.
    pub(super) fn keeping(group: &mut RowGroup<'_>, kept: Vec<(&'static str, String)>) -> Option<Self> {
        let unchanged = kept.is_empty().then(Self::unchanged);
        for (field, stored) in kept {
            let at = group.rows.iter().position(|row| row.cell(field).is_some());
            let row = &mut group.rows[at.unwrap_or_default()];
            let stored = if stored.is_empty() { "—".to_owned() } else { stored };
            row.warn_of_stored(field, &row.text(field).unwrap_or_default(), "import.value-kept", stored);
        }
        unchanged
    }

    /// A document that is refused for a reason that no cell shows.
    pub(super) fn refused(error: UserError) -> Self {
        Self {
            build: Some(Box::new(move |_| Err(error.clone()))),
            ..Self::default()
        }
    }

    /// The errors of all its rows: `cause` at the line that it names, else at the first row.
    pub(super) fn refusal(&self, cause: &UserError, language: Language) -> Vec<RowProblem> {
        let path: Vec<&str> = cause.field.as_deref().unwrap_or_default().split('.').collect();
        let line = match path[..] {
            ["lines" | "rows", line, ..] => line.parse::<usize>().ok().filter(|line| *line < self.rows.len()),
            _ => None,
        };
        let field = path.iter().rev().find_map(|part| sheet_field(part)).unwrap_or_default();
        let problem = |(i, row): (usize, &u32)| {
            if i == line.unwrap_or_default() {
                RowProblem {
                    row: *row,
                    id: self.id.clone(),
                    field: field.to_owned(),
                    value: cause.values.get("value").cloned().unwrap_or_default(),
                    code: cause.code.clone(),
                    reason: cause.message(language),
                }
            } else {
                row_problem(*row, &self.id, &Remark::new("", &self.id, REFUSED_WHOLE), language)
            }
        };
        self.rows.iter().enumerate().map(problem).collect()
    }
}

/// The field of a sheet that fills this member of a record or input.
fn sheet_field(member: &str) -> Option<&'static str> {
    let same = "number name product quantity price currency freight reference address country place origin cartons \
        per_carton size pallet container incoterm";
    match member {
        "total" => Some("amount"),
        "due" => Some("due_date"),
        "at" => Some("made"),
        "by" => Some("due"),
        "buyer" | "party" => Some("customer"),
        "contacts" => Some("contact"),
        "schedule" => Some("payment_terms"),
        "net_grams" => Some("net"),
        "gross_grams" => Some("gross"),
        "from" | "to" => Some("carton_numbers"),
        _ => same.split(' ').find(|field| *field == member),
    }
}

/// The documents of a file that can be signed, with their preview.
pub(super) struct DocumentPlan {
    pub(super) ready: Vec<Document>,
    pub(super) values: ImportValues,
    pub(super) questions: Vec<ImportQuestion>,
    pub(super) outcomes: Outcomes,
}

/// Completes the report with its totals and notes. `identical` counts the rows that are stored as the file has them.
pub(super) fn summarize(values: &ImportValues, identical: usize, language: Language, report: &mut ImportReport) {
    report.accepted = values.new + values.changed;
    report.refused.order_by_key(|problem| problem.row);
    report.doubtful.order_by_key(|problem| problem.row);
    let whole = report.refused.iter().filter(|problem| problem.code == REFUSED_WHOLE);
    let whole: BTreeSet<String> = whole.map(|problem| problem.id.clone()).collect();
    let with = |applied: bool| {
        let rows = values.rows.iter();
        let rows = rows.filter(|row| row.changes.iter().any(|change| change.applied == applied));
        table::join_names(rows.map(|row| row.id.clone()))
    };
    let unchanged = (identical > 0).then(|| identical.to_string());
    for (code, value) in [
        ("import.documents-refused", table::join_names(whole.into_iter())),
        ("import.rows-amended", with(true)),
        ("import.documents-kept", with(false)),
        ("import.rows-unchanged", unchanged.unwrap_or_default()),
    ] {
        if !value.is_empty() {
            report.notes.push(notes::import_note(code, &value, language));
        }
    }
}

/// Counts a document's rows and lists them. One that is stored already is listed once.
pub(super) fn add_to_preview(document: &Document, all: &mut ImportValues) {
    let (state, count) = match (&document.differences, &document.build) {
        // Only a stored document has `differences`, and it changes only if there is something to sign.
        (None, _) => (RowState::New, &mut all.new),
        (Some(_), Some(_)) => (RowState::Changed, &mut all.changed),
        (Some(_), None) => (RowState::Unchanged, &mut all.unchanged),
    };
    let changes = document.differences.clone().unwrap_or_default();
    let has_conflict = changes.iter().any(|change| change.conflict);
    all.conflicts += u32::from(has_conflict);
    let room = MAX_PREVIEW_ROWS.saturating_sub(*count) as usize;
    *count = count.saturating_add(saturating_u32(document.rows.len() as u64));
    // Conflicts have an allowance of their own in a full preview, since the user must decide them.
    let shown = match document.differences {
        None => room,
        Some(_) => usize::from(room > 0 || (has_conflict && all.conflicts <= MAX_PREVIEW_ROWS)),
    };
    for (i, row) in document.rows.iter().enumerate().take(shown) {
        all.rows.push(ImportRow {
            row: *row,
            id: document.id.clone(),
            state,
            values: document.values.get(i).cloned().unwrap_or_default(),
            changes: changes.clone(),
        });
    }
}
