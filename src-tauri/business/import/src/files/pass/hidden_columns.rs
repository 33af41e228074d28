//! Asks whether the hidden columns of a sheet count. People hide what is out of date, and also what is only in the way.

use super::SKIP;
use formats::answers::{Answers, Question, question_id};
use formats::table::Table;

const TOPIC: &str = "hidden-columns";

fn names(table: &Table) -> Option<String> {
    let columns = &table.source.hidden_columns;
    (!columns.is_empty()).then(|| columns.join(", "))
}

/// Whether the user has answered that they do not count.
pub(in crate::files) fn are_skipped(answers: &Answers, table: &Table) -> bool {
    let answer = names(table).and_then(|names| answers.answer_to(&question_id(TOPIC, &names)));
    answer.is_some_and(|answer| answer.eq_ignore_ascii_case(SKIP))
}

/// Every row waits for the answer.
pub(super) fn ask(answers: &Answers, table: &Table) {
    if let Some(names) = names(table) {
        answers.require(Question {
            topic: TOPIC,
            value: &names,
            choices: &[SKIP, "import"],
            is_remembered: true,
            ..Question::default()
        });
    }
}
