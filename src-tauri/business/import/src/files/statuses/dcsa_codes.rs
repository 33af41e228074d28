//! Notes what the codes of DCSA events mean as readings, since carriers use the same code for different things. DCSA is
//! the container lines' standard for tracking. A *reading* is a proposed meaning that the firm can confirm or change.

use super::freight_texts::CHOICES;
use super::sheet::SheetEvents;
use crate::files::readings::{answers, report, store};
use crate::files::report::remark::Remark;
use crate::files::types::ImportOptions;
use crate::files::types::readings::FileReading;
use base::error::Result;
use base::i18n::Language;
use formats::answers::{Answers, Hold, Question, question_id};
use node::LocalStore;
use shipping::journey::origin::UsedReading;
use shipping::journey::types::StatusEvent;
use shipping::tracking::misread::with_meaning;

/// Gives an event the meaning that this firm has chosen for its codes. Returns the open question that holds it, if any.
fn decide(answers: &Answers, row: u32, event: &mut StatusEvent) -> Option<Hold> {
    let codes = event.codes.take()?;
    let question = Question {
        topic: "status",
        value: &codes,
        row: Some(row),
        // All choices but "place", since codes name none.
        choices: &CHOICES[1..],
        is_remembered: true,
        ..Question::default()
    };
    let kind = serde_json::json!(event.kind);
    let proposal = kind.as_str()?;
    event.reading = Some(UsedReading::new(&question_id(question.topic, &codes), proposal));
    let chosen = answers.propose(question, proposal);
    if let Some(changed) = chosen.and_then(|meaning| with_meaning(event, &meaning)) {
        *event = changed;
    }
    answers.holds(row).pop()
}

pub(super) fn read_document(answers: &Answers, events: &[StatusEvent]) -> SheetEvents {
    let mut read = SheetEvents::default();
    for mut event in events.iter().cloned() {
        match decide(answers, event.row, &mut event) {
            Some((topic, value, column)) => {
                read.unread
                    .push((event, Remark::open_question("event", topic, &value, &column)));
            }
            None => read.events.push(event),
        }
    }
    read
}

/// Reads polled events, each with its identity, and notes their new readings for Home. Leaves out those that wait.
pub(crate) fn read_polled(
    local_store: &LocalStore,
    endpoint: &str,
    events: Vec<(String, StatusEvent)>,
    confirmed_only: bool,
) -> Result<Vec<(String, StatusEvent)>> {
    if events.is_empty() {
        return Ok(events);
    }
    let answers = answers::load(local_store, &ImportOptions::default())?;
    answers.set_decisions(store::status_decisions(local_store, confirmed_only)?);
    let mut ready = Vec::new();
    for (row, (id, mut event)) in (1..).zip(events) {
        if decide(&answers, row, &mut event).is_none() {
            ready.push((id, event));
        }
    }
    let mut reading = FileReading::default();
    report::add_statuses(&answers, endpoint, false, Language::En, &mut reading);
    store::note_unconfirmed(local_store, reading.unconfirmed)?;
    Ok(ready)
}
