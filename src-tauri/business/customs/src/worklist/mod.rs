//! The officer's worklist: filings and declarations from tables, ranked with reasons, and the closed cases.
//!
//! A *case* is one customs declaration: a filing on the ledger, or rows of an imported table. Each reason to inspect it
//! carries risk points. The MRN is the Master Reference Number that customs gives a declaration.

mod assess;
pub mod calls;
mod cases;
pub(crate) mod concerns;
mod merge;
mod model;
mod sanctions;
mod search;
pub mod table_check;
mod tables;
pub(crate) mod types;
pub mod wording;

use crate::cases::filings::find_filing;
use crate::cases::numbers;
use crate::sanctions::query::catalogue;
use assess::Assessor;
use base::convert::{check_limit, in_language, parse_language, parse_subject};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use base::replies::{Done, GeneratedFile};
use cases::Case;
use formats::decimal::Decimal;
use formats::list_file::{self, Cell, Sheet};
use search::Search;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use systems::shared::money::minor_digits;
use systems::{HasSubjectType, SubjectType};
use types::{OfficerCase, OfficerCaseSource, WorklistPage, WorklistQuery};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::list_types::ListFormat;
use workspace::records::details;
use workspace::records::details::Declaration;
use workspace::signing::review;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<numbers::Acceptance>()];

/// Cases of one page.
const MAX_PAGE_CASES: u32 = 2_000;

fn source(case: &Case) -> OfficerCaseSource {
    match case.shown.table {
        Some(_) => OfficerCaseSource::Table,
        None => OfficerCaseSource::Ledger,
    }
}

/// Gives the cases at `positions` their reasons and points, comparing each with all the others.
fn assess_cases(workspace: &Workspace, all: &mut [Case], positions: &[usize]) -> Result<()> {
    let model = model::load(workspace)?;
    let mut assessor = Assessor::new(all, model.as_deref());
    assessor.add_closed_filings(workspace, positions.iter().map(|at| (*at, &all[*at])))?;
    let has_lists = !catalogue(workspace)?.lists.is_empty();
    for &at in positions {
        cases::add_findings(workspace, &mut all[at])?;
        if has_lists {
            sanctions::screen(workspace, &mut all[at])?;
        }
        assessor.assess(at, &mut all[at]);
    }
    Ok(())
}

/// The first `count` of all cases that match.
fn select(workspace: &Workspace, query: &WorklistQuery, count: u32) -> Result<WorklistPage> {
    let mut search = Search::new(&query.text);
    let is_wanted = |source| query.source.is_none_or(|wanted| wanted == source);
    let mut closed_filings = Vec::new();
    let mut closed_total = 0;
    if is_wanted(OfficerCaseSource::Ledger) {
        // The list of open cases needs only the number of closed filings.
        let found = search::matching(workspace, &mut search, if query.closed { count } else { 0 })?;
        closed_filings = found.rows;
        closed_total = found.total;
    }
    let mut all = cases::load(workspace, closed_filings.into_iter().map(|related| related.subject))?;
    // The page lists the tables that can still be removed: those with a declaration that has no decision.
    let undecided = all.iter().filter(|case| case.shown.decisions.is_empty());
    let tables: BTreeSet<String> = undecided.flat_map(|case| case.tables.clone()).collect();
    let has = |wanted| all.iter().any(|case| source(case) == wanted);
    let has_filings = has(OfficerCaseSource::Ledger) || crate::cases::closed::CLOSED.first(workspace, "")?.is_some();
    let mut page = WorklistPage {
        cases: Vec::new(),
        open: 0,
        closed: closed_total as usize,
        tables: tables.into_iter().collect(),
        is_mixed: has_filings && has(OfficerCaseSource::Table),
    };
    let mut listed = Vec::new();
    for (at, case) in all.iter().enumerate() {
        // The closed filings are matched and counted already.
        let is_counted = !case.is_open && source(case) == OfficerCaseSource::Ledger;
        if is_counted || (is_wanted(source(case)) && search.matches(case)) {
            page.open += usize::from(case.is_open);
            page.closed += usize::from(!case.is_open && !is_counted);
            let is_on_requested_list = case.is_open != query.closed;
            if is_on_requested_list {
                listed.push(at);
            }
        }
    }
    if query.closed {
        all.iter_mut().for_each(|case| case.shown.reasons.clear());
    } else {
        assess_cases(workspace, &mut all, &listed)?;
    }
    let cases = all
        .into_iter()
        .enumerate()
        .filter(|(at, _)| listed.binary_search(at).is_ok());
    page.cases = cases.map(|(_, case)| case.shown).collect();
    if query.closed {
        page.cases.sort_by_cached_key(|case| Reverse(last_change(case)));
    } else {
        sort_by_urgency(&mut page.cases);
    }
    page.cases.truncate(count as usize);
    Ok(page)
}

/// The time of a case's last decision, or else that of its filing's row.
fn last_change(case: &OfficerCase) -> Option<String> {
    match case.decisions.last() {
        Some(decision) => Some(decision.at.clone()),
        None => case.row.as_ref().map(|row| row.at.clone()),
    }
}

/// Recalled goods come first, then open sanctions hits, then the most points, then the longest wait.
fn sort_by_urgency(cases: &mut [OfficerCase]) {
    cases.sort_by_cached_key(|case| {
        let is_recalled = concerns::is_recalled(case);
        let urgency = (is_recalled, sanctions::has_open_hit(case), case.points, case.waited);
        (Reverse(urgency), case.number.clone())
    });
}

/// A page of the cases that match.
pub(crate) fn page(workspace: &Workspace, query: &WorklistQuery, offset: u32, limit: u32) -> Result<WorklistPage> {
    let limit = check_limit(limit, MAX_PAGE_CASES)?;
    let mut page = select(workspace, query, offset.saturating_add(limit))?;
    page.cases.drain(..page.cases.len().min(offset as usize));
    Ok(page)
}

/// One of our cases, assessed against the others as they are today; none if it is not ours.
pub(crate) fn case(workspace: &Workspace, id: &str) -> Result<Option<OfficerCase>> {
    let mut all = cases::load(workspace, parse_subject(id).ok())?;
    let Some(at) = all.iter().position(|case| case.shown.id == id) else {
        return Ok(None);
    };
    assess_cases(workspace, &mut all, &[at])?;
    let mut case = all.swap_remove(at);
    // A declaration from a table has no page on the ledger, so its cells come with the case.
    if case.shown.table.is_some() {
        let language = settings::language(&workspace.local_store)?;
        for (at, column) in case.lines.columns.iter().enumerate() {
            let cells = (0..case.lines.rows.len()).map(|row| case.lines.cell(row, at).unwrap_or_default());
            let cells = cells.map(|text| wording::cell_text(column, text, language));
            case.shown.cells.push((column.name.clone(), cells.collect()));
        }
    }
    Ok(Some(case.shown))
}

/// Records the MRN of a filing, of which we are the authority or the declarant, or of a declaration from a table.
pub(crate) fn save_mrn(workspace: &Workspace, id: &str, mrn: &str) -> Result<Done> {
    if !id.is_a(SubjectType::Filing) {
        return tables::save_mrn(workspace, id, mrn);
    }
    let view = find_filing(workspace, &parse_subject(id)?)?;
    let us = workspace.party();
    if view.declaration.authority != Some(us) && view.owner != us.to_string() {
        return Err(ErrorCode::RiskUnknownCase.at("id"));
    }
    let mrn = numbers::entered_mrn(mrn)?.unwrap_or_default();
    let change = details::change(workspace, &view.subject, &numbers::Acceptance { mrn })?;
    review::sign_changes(workspace, vec![change])?;
    Ok(Done {})
}

fn sheet_row(case: &OfficerCase, is_open: bool, language: Language) -> Vec<Cell> {
    let text = |text: Option<&String>| text.map_or(Cell::Empty, |text| Cell::Text(text.clone()));
    let value = case.value.as_ref();
    let last = case.decisions.last();
    let amount = value.map(|value| Decimal::from_minor(value.amount, minor_digits(&value.currency).into()));
    let reasons: Vec<&str> = case
        .reasons
        .iter()
        .map(|reason| in_language(&reason.text, language))
        .collect();
    let decision = last.map(|last| {
        let name = serde_json::json!(last.decision);
        let key = format!("risk.decided.{}", name.as_str().unwrap_or_default());
        translate(language, &key, &[])
    });
    let day = last.map(|last| days::day_of_text(&last.at));
    let mut cells = vec![
        Cell::Text(case.number.clone()),
        text(case.mrn.as_ref()),
        Cell::Text(case.firm.clone()),
        text(case.eori.as_ref()),
        Cell::Text(case.goods.clone()),
        amount.map_or(Cell::Empty, |amount| Cell::Number(amount.to_string())),
        text(value.map(|value| &value.currency)),
    ];
    if is_open {
        cells.extend([Cell::Number(case.points.to_string()), Cell::Text(reasons.join(" "))]);
    }
    cells.extend([
        text(decision.as_ref()),
        day.map_or(Cell::Empty, Cell::Day),
        text(last.map(|last| &last.note)),
    ]);
    cells
}

/// All cases that match, as a file.
pub(crate) fn export(
    workspace: &Workspace,
    query: &WorklistQuery,
    format: ListFormat,
    language: &str,
) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let page = select(workspace, query, u32::MAX)?;
    let columns = "id mrn importer eori goods value currency points reasons decision date note".split(' ');
    // Closed cases are not assessed.
    let columns = columns.filter(|name| !(query.closed && matches!(*name, "points" | "reasons")));
    let sheet = Sheet {
        title: translate(language, if query.closed { "risk.closed" } else { "risk.open" }, &[]),
        headers: columns
            .map(|name| translate(language, &format!("risk.columns.{name}"), &[]))
            .collect(),
        rows: page
            .cases
            .iter()
            .map(|case| sheet_row(case, !query.closed, language))
            .collect(),
    };
    let (bytes, ending) = match format {
        ListFormat::Xlsx => (list_file::xlsx(&sheet).map_err(UserError::bad_reply)?, "xlsx"),
        ListFormat::Csv => (list_file::csv(&sheet, language)?, "csv"),
    };
    let name = format!("{} {}.{ending}", sheet.title, days::today(workspace));
    Ok(GeneratedFile::inline(name, &bytes))
}
