//! Gives each row below the header exactly one outcome, so that none is dropped unnoticed. Besides the constants and
//! the readers' reasons for leaving a row out, there are "kept" (it differs from what is stored, which stays), "partly"
//! (only some of its events are signed), "hidden" and "unread" (no reader claimed it).

use super::remark::{QUESTION_OPEN, REFUSED_WHOLE, Remark, row_problem};
use crate::files::source::{ImportContent, ImportFile};
use crate::files::types::{ImportChange, ImportReport, RowProblem};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use std::collections::{BTreeMap, BTreeSet};

pub(in crate::files) const IMPORTED: &str = "imported";
pub(in crate::files) const UNCHANGED: &str = "unchanged";
const REFUSED: &str = "refused";
const WAITING: &str = "waiting";

/// What the plan does with each row that it takes.
pub(in crate::files) type Outcomes = BTreeMap<u32, &'static str>;

/// The outcome of a stored row for which nothing is signed.
pub(in crate::files) const fn of_stored(differences: &[ImportChange]) -> &'static str {
    if differences.is_empty() { UNCHANGED } else { "kept" }
}

/// Fills in the report's tally, and warns of each row that no reader claimed.
pub(in crate::files) fn count(
    file: &ImportFile,
    mut outcomes: Outcomes,
    language: Language,
    report: &mut ImportReport,
) {
    let ImportContent::Sheet(_, table) = &file.content else {
        return;
    };
    // Each event of a row is signed or refused on its own.
    let signed = outcomes
        .iter()
        .filter(|(_, outcome)| file.content.is_status() && **outcome == IMPORTED);
    let signed: BTreeSet<u32> = signed.map(|(row, _)| *row).collect();
    outcomes.extend(file.answers.left_out());
    outcomes.extend(&table.source.skipped);
    outcomes.extend(report.refused.iter().map(|problem| (problem.row, REFUSED)));
    // A row waits if it was refused because of an open question, or its document was. A question with a fallback holds
    // back no row, and ambiguous numbers and dates have error codes of their own. Later outcomes replace earlier ones.
    let has_fallback = |topic: &str| i18n::catalog(language).contains_key(&format!("import.open.{topic}"));
    let open = file
        .answers
        .asked()
        .into_iter()
        .filter(|asked| asked.answer.is_none() && !has_fallback(asked.topic));
    let open: BTreeSet<u32> = open.flat_map(|asked| asked.rows).collect();
    let asks = |problem: &RowProblem| {
        open.contains(&problem.row)
            || [QUESTION_OPEN, "import.number-ambiguous", "import.date-ambiguous"].contains(&problem.code.as_str())
    };
    let documents: BTreeSet<&str> = (report.refused.iter().filter(|problem| asks(problem)))
        .map(|problem| problem.id.as_str())
        .collect();
    let waits = |problem: &&RowProblem| {
        asks(problem) || (problem.code == REFUSED_WHOLE && documents.contains(problem.id.as_str()))
    };
    outcomes.extend(
        report
            .refused
            .iter()
            .filter(waits)
            .map(|problem| (problem.row, WAITING)),
    );
    let partly = report.refused.iter().filter(|problem| signed.contains(&problem.row));
    outcomes.extend(partly.map(|problem| (problem.row, "partly")));
    outcomes.retain(|row, _| *row > table.source.header_row);
    for (row, _) in &table.rows {
        if file.hides(table, *row) {
            outcomes.insert(*row, "hidden");
        }
        outcomes.entry(*row).or_insert_with(|| {
            let unread = Remark::new("", "", "import.row-unread");
            report.doubtful.push(row_problem(*row, "", &unread, language));
            "unread"
        });
    }
    report.doubtful.order_by_key(|problem| problem.row);
    for outcome in outcomes.into_values() {
        *report.tally.entry(outcome.to_owned()).or_default() += 1;
    }
}

/// Whether a row waits for an answer. Only a sheet has a tally.
pub(in crate::files) fn has_waiting(report: &ImportReport) -> bool {
    if report.tally.is_empty() {
        return report.refused.iter().any(|problem| problem.code == QUESTION_OPEN);
    }
    report.tally.contains_key(WAITING)
}

/// Notes that the rules refused rows which the plan had taken.
pub(in crate::files) fn refuse(report: &mut ImportReport, rows: u32) {
    if let Some(imported) = report.tally.get_mut(IMPORTED).filter(|_| rows > 0) {
        *imported = imported.saturating_sub(rows);
        *report.tally.entry(REFUSED.to_owned()).or_default() += rows;
    }
}
