//! Asks which currency counts where a number format shows another one than the file names. Templates keep their
//! formats, but so do they keep their headers.

use formats::answers::{Answers, Question, question_id};
use formats::currencies::Currency;

const TOPIC: &str = "format-currency";

/// The currency of an amount. None while the question about it is open.
pub(in crate::files) fn settle(
    named: Currency,
    shown: Currency,
    ask: impl FnOnce(Question<'_>) -> Option<String>,
) -> Option<Currency> {
    if named.narrowed(shown).is_some() {
        return Some(named);
    }
    let choices = [named, shown].map(Currency::likeliest);
    Currency::parse(&ask(Question {
        topic: TOPIC,
        value: &choices.join("/"),
        choices: &choices,
        ..Question::default()
    })?)
}

/// Whether the user has put the currency of the formats in the place of the named one.
pub(super) fn is_overruled(answers: &Answers, named: Currency, chosen: &str) -> bool {
    let answer = answers.given(&question_id(TOPIC, &[named.likeliest(), chosen].join("/")));
    answer.is_some_and(|answer| answer.eq_ignore_ascii_case(chosen))
}
