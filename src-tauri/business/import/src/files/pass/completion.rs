//! Completes the report of a pass with its reading, its questions and the outcome of every row.

use super::{HEADER_SEPARATOR, OTHER_COLUMNS, Pass};
use crate::files::report::labels::{COLUMN, choice_label, wording};
use crate::files::report::notes;
use crate::files::report::tally::{self, Outcomes};
use crate::files::source::{ImportContent, ImportFile};
use crate::files::types::readings::{FileReading, ReadingTotal};
use crate::files::types::{ImportReport, ValueQuestion};
use base::convert::saturating_u32;
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::answers::{Asked, normalize, question_id};
use formats::table::{self, Table};
use std::collections::BTreeSet;

/// Rows and cells that a question names.
const EXAMPLES: usize = 3;

/// Adds sample cells to each header: `Colour · Size` becomes `Colour (red, blue) · Size (S, M)`.
fn with_samples(headers: &str, table: &Table) -> String {
    let sampled = |header: &str| {
        let Some(column) = table.headers.iter().position(|known| known == header) else {
            return header.to_owned();
        };
        let mut seen = BTreeSet::new();
        let texts = table.rows.iter().map(|(_, cells)| cells.text(column));
        let samples = texts.filter(|text| !text.is_empty() && seen.insert(*text));
        format!("{header} ({})", Vec::from_iter(samples.take(EXAMPLES)).join(", "))
    };
    Vec::from_iter(headers.split(HEADER_SEPARATOR).map(sampled)).join(HEADER_SEPARATOR)
}

/// A question as the report shows it. A question that names no rows concerns `all_rows`.
fn describe(asked: Asked, file: &ImportFile, all_rows: u32, language: Language) -> ValueQuestion {
    let fallback = i18n::catalog(language).get(&format!("import.open.{}", asked.topic));
    let first_rows: Vec<u32> = asked.rows.iter().copied().take(EXAMPLES).collect();
    let named = match (asked.topic, &file.content) {
        (OTHER_COLUMNS, ImportContent::Sheet(_, table)) => with_samples(&asked.column, table),
        _ => asked.column.clone(),
    };
    let mut text = wording(asked.topic, &asked.value, &named, language);
    if let (COLUMN, ImportContent::Sheet(_, table)) = (asked.topic, &file.content)
        && let Some(column) = table.headers.iter().position(|header| *header == asked.column)
    {
        let rows = table.rows.iter().filter(|(row, _)| first_rows.contains(row));
        let cells: BTreeSet<String> = rows.map(|(_, cells)| cells.text(column).to_owned()).collect();
        if !cells.is_empty() {
            text = format!("{text} ({})", table::join_names(cells.into_iter()));
        }
    }
    let choice = |choice: &String| (choice.clone(), choice_label(asked.topic, choice, language));
    ValueQuestion {
        id: question_id(asked.topic, &asked.value),
        topic: asked.topic.to_owned(),
        text,
        rows: if asked.rows.is_empty() {
            all_rows
        } else {
            saturating_u32(asked.rows.len() as u64)
        },
        first_rows,
        meanwhile: fallback
            .cloned()
            .unwrap_or_else(|| i18n::translate(language, "import.rows-wait", &[])),
        choices: asked.choices.iter().map(choice).collect(),
        value: asked.value,
        column: asked.column,
        accepts_text: asked.accepts_text,
        answer: asked.answer,
        is_remembered: asked.is_remembered,
        was_remembered: asked.was_remembered,
        invalid: asked.invalid,
        suggestion: asked.suggestion.map(str::to_owned),
    }
}

impl Pass {
    /// Completes the report. The questions that concern the most rows come first.
    pub(in crate::files) fn complete(
        self,
        outcomes: Outcomes,
        totals: Vec<ReadingTotal>,
        language: Language,
        report: &mut ImportReport,
    ) {
        report.reading = self
            .reading(language)
            .map(|reading| Box::new(FileReading { totals, ..reading }));
        let asked = self.file.answers.asked().into_iter();
        report.questions = asked
            .map(|asked| describe(asked, &self.file, report.rows, language))
            .collect();
        report
            .questions
            .order_by_key(|question| std::cmp::Reverse(question.rows));
        // An answer that matches no question or reading has had no effect, which the user is told.
        let mut ids: BTreeSet<&str> = report.questions.iter().map(|question| question.id.as_str()).collect();
        if let Some(all) = &report.reading {
            ids.extend(
                all.columns
                    .iter()
                    .chain(&all.statuses)
                    .map(|reading| reading.id.as_str()),
            );
        }
        let given = self.file.options.answers.iter().flatten().map(|(id, _)| normalize(id));
        let unused = table::join_names(given.filter(|id| !ids.contains(id.as_str())));
        report.notes.extend(self.notes);
        if !unused.is_empty() {
            report
                .notes
                .push(notes::import_note("import.answers-unused", &unused, language));
        }
        tally::count(&self.file, outcomes, language, report);
    }
}
