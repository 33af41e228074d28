//! Shortens the lists of problems in a report, since a long sheet can have the same one in every row.

use crate::files::types::{ImportReport, RowProblem, UnlistedRows};
use std::collections::BTreeMap;

/// A copy of the report that lists each code for the first `limit` rows that have it, and counts the other rows.
pub(in crate::files) fn limited(report: &ImportReport, limit: Option<u32>) -> ImportReport {
    let limit = limit.unwrap_or(u32::MAX);
    let (refused, unlisted_refused) = split(&report.refused, limit);
    let (doubtful, unlisted_doubtful) = split(&report.doubtful, limit);
    // Open and answered questions have a limit each, so that answering makes room for further open ones.
    let mut open = 0_u32;
    let mut answered = 0_u32;
    let mut questions = Vec::new();
    for question in &report.questions {
        let count = if question.answer.is_some() {
            &mut answered
        } else {
            &mut open
        };
        *count += 1;
        if *count <= limit {
            questions.push(question.clone());
        }
    }
    let unlisted = open.saturating_sub(limit) + answered.saturating_sub(limit);
    ImportReport {
        questions,
        unlisted_questions: (unlisted > 0).then_some(unlisted),
        tally: report.tally.clone(),
        reading: report.reading.as_ref().filter(|_| limit > 0).cloned(),
        rows: report.rows,
        accepted: report.accepted,
        refused,
        doubtful,
        unlisted_refused,
        unlisted_doubtful,
        already_imported: report.already_imported.clone(),
        notes: report.notes.clone(),
        status: report.status.clone(),
        goods: report.goods.clone(),
    }
}

/// The problems to list, and the other rows counted by their codes. A row is listed with all its problems if any of its
/// codes is still below the limit.
fn split(problems: &[RowProblem], limit: u32) -> (Vec<RowProblem>, Vec<UnlistedRows>) {
    let mut listed = Vec::new();
    let mut rows_by_code = BTreeMap::<&str, u32>::new();
    let mut unlisted = BTreeMap::<Vec<&str>, u32>::new();
    for row in problems.chunk_by(|one, next| one.row == next.row) {
        let mut codes: Vec<&str> = row.iter().map(|problem| problem.code.as_str()).collect();
        codes.sort_unstable();
        codes.dedup();
        let mut is_listed = false;
        for code in &codes {
            let count = rows_by_code.entry(code).or_default();
            is_listed |= *count < limit;
            *count += 1;
        }
        if is_listed {
            listed.extend_from_slice(row)
        } else {
            *unlisted.entry(codes).or_default() += 1;
        }
    }
    let unlisted = unlisted.into_iter().map(|(codes, rows)| UnlistedRows {
        codes: codes.into_iter().map(str::to_owned).collect(),
        rows,
    });
    (listed, unlisted.collect())
}
