//! Notes what a status text of freight means as a reading, or asks about it. A *reading* is a proposed meaning that the
//! firm can confirm or change. A *phrase* is the parsed text, with one *statement* for each event in it.

use super::rows::Draft;
use crate::files::report::remark::Remark;
use formats::answers::{Answers, Question, question_id};
use formats::status_words::{Phrase, Statement};
use shipping::journey::origin::UsedReading;

/// The answers to an unknown status: its unknown words are a place, or a kind of status.
pub(super) const CHOICES: [&str; 24] = [
    "place",
    "other",
    "departed",
    "arrived",
    "delivered",
    "returned",
    "eta",
    "etd",
    "held",
    "released",
    "carrier-held",
    "carrier-released",
    "rolled",
    "booked",
    "empty-picked-up",
    "packed",
    "gate-in",
    "loaded",
    "transloaded",
    "discharged",
    "available",
    "last-free-day",
    "gate-out",
    "empty-returned",
];

/// The meaning to propose for a phrase, such as `arrived+discharged`. None if it is not understood.
fn proposal(phrase: &Phrase) -> Option<String> {
    let kinds = phrase
        .statements
        .iter()
        .map(|statement| serde_json::json!(statement.kind));
    let names = Vec::from_iter(kinds.filter_map(|kind| kind.as_str().map(str::to_owned)));
    (!names.is_empty()).then(|| names.join("+"))
}

/// The statements of a phrase, as understood or as the user has answered. An unclear phrase without an answer is kept
/// as text, with a warning. `with_place` is the phrase read with its unknown words taken for a place.
pub(super) fn decide(
    answers: &Answers,
    phrase: &Phrase,
    with_place: Option<Phrase>,
    column: &str,
    draft: &mut Draft,
) -> Vec<Statement> {
    let question = Question {
        topic: "status",
        value: &phrase.pattern,
        column,
        row: Some(draft.row),
        choices: if with_place.is_some() {
            &CHOICES[..]
        } else {
            &CHOICES[1..]
        },
        accepts_text: false,
        is_remembered: true,
    };
    let is_container = !draft.numbers[0].text.is_empty();
    // A text that may tell of more than was understood is asked about instead.
    let proposal = proposal(phrase).filter(|_| !phrase.may_hide_event(is_container));
    let answer = match &proposal {
        Some(proposal) => answers.propose(question, proposal),
        None => answers.ask(question),
    };
    // Refused cargo stays with its carrier, and must not be delivered in bulk.
    if answer.is_none() && phrase.is_refusal() {
        answers.suggest(&question_id(question.topic, question.value), "carrier-held");
    }
    let meaning = answer.as_deref().or(proposal.as_deref()).unwrap_or("other");
    draft.reading = Some(UsedReading::new(&question_id(question.topic, question.value), meaning));
    match (answer.map(|answer| base::json::from_value(answer.into())), with_place) {
        (Some(Ok(kind)), _) => vec![phrase.as_kind(kind)],
        // The answer is no kind of status, so it is "place".
        (Some(Err(_)), Some(with_place)) => with_place.statements,
        _ if proposal.is_some() => phrase.statements.clone(),
        _ => {
            draft.warning = Some(Remark::new("event", &draft.text.text, "import.status-unknown"));
            vec![phrase.statements.first().cloned().unwrap_or_default()]
        }
    }
}
