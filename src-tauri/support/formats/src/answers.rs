//! Collects what one pass over a file understood and what it did not, and gives its readers the user's answers.

use base::sort::IndirectSort;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use unicode_normalization::UnicodeNormalization as _;

/// A value that a reader does not understand.
#[derive(Clone, Copy, Debug, Default)]
pub struct Question<'a> {
    /// Selects the wording, `import.ask.TOPIC`.
    pub topic: &'static str,
    pub value: &'a str,
    pub column: &'a str,
    /// None if it concerns every row.
    pub row: Option<u32>,
    pub choices: &'a [&'a str],
    /// Any text may replace the value.
    pub accepts_text: bool,
    /// The answer holds for later files too.
    pub is_remembered: bool,
}

/// A question with all the rows that raised it.
#[derive(Clone, Debug, Default)]
pub struct Asked {
    pub topic: &'static str,
    pub value: String,
    pub column: String,
    /// Empty if it concerns every row.
    pub rows: BTreeSet<u32>,
    pub choices: Vec<String>,
    pub accepts_text: bool,
    pub is_remembered: bool,
    pub answer: Option<String>,
    /// The answer is that of an earlier import.
    pub was_remembered: bool,
    /// An answer that was given and cannot be used.
    pub invalid: Option<String>,
    /// The likely choice. It has no effect until a person gives it.
    pub suggestion: Option<&'static str>,
}

/// A remembered answer, as it is stored under its [`question_id`].
#[derive(Serialize, Deserialize)]
pub struct StoredAnswer {
    pub topic: String,
    pub value: String,
    pub column: String,
    pub answer: String,
    /// The file for which it was given.
    pub file: String,
    /// The number of that import, if it signed anything.
    pub import: Option<u32>,
    /// What its question offered. Earlier releases did not store this.
    #[serde(default)]
    pub choices: Vec<String>,
    #[serde(default)]
    pub accepts_text: bool,
}

/// The topic under which rows wait for a reading to be confirmed.
pub const UNCONFIRMED: &str = "unconfirmed";

/// What a status text is taken to mean, with all the rows in which it means that.
#[derive(Clone, Debug, Default)]
pub struct StatusReading {
    pub topic: &'static str,
    pub value: String,
    pub meaning: String,
    pub rows: BTreeSet<u32>,
    pub choices: Vec<String>,
    /// False if the text may name a consumer, so that it must not be stored.
    pub is_remembered: bool,
    /// An answer gave the meaning.
    pub is_answered: bool,
    pub is_confirmed: bool,
}

/// What people have decided about the readings of a file.
#[derive(Clone, Debug, Default)]
pub struct Decisions {
    /// The [`question_id`] and meaning of each confirmed status.
    pub statuses: BTreeSet<(String, String)>,
    /// Header → its confirmed meaning.
    pub columns: BTreeMap<String, String>,
    /// Header → the meaning that a person chose in place of the proposed one.
    pub chosen_columns: BTreeMap<String, String>,
    pub holds_unconfirmed: bool,
}

impl Decisions {
    /// The confirmed meaning of a status. None if it has several, between which only its row decides.
    fn only_meaning(&self, id: &str) -> Option<&str> {
        let following = self.statuses.range((id.to_owned(), String::new())..);
        let mut own = following.take_while(|(other, _)| other == id);
        let (_, meaning) = own.next()?;
        own.next().is_none().then_some(meaning.as_str())
    }
}

/// The topic, value and column of an open question that holds back rows.
pub type Hold = (&'static str, String, String);

#[derive(Debug, Default)]
struct Pass {
    given: BTreeMap<String, String>,
    remembered: BTreeMap<String, String>,
    asked: BTreeMap<String, Asked>,
    holds: BTreeMap<Option<u32>, BTreeSet<String>>,
    decisions: Arc<Decisions>,
    /// By id and meaning, since the rest of a row can change what a text means.
    readings: BTreeMap<(String, String), StatusReading>,
    /// The unconfirmed texts for which rows wait.
    unconfirmed: BTreeMap<Option<u32>, BTreeSet<String>>,
    /// Header → meaning, if its reader has named one.
    read_columns: BTreeMap<String, Option<String>>,
    left_out: BTreeMap<u32, &'static str>,
}

/// The questions and answers of one pass over a file. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct Answers(Arc<Mutex<Pass>>);

/// Punctuation stays, since `¥` and `$` are different questions.
pub fn normalize(text: &str) -> String {
    let text: String = text.nfkc().flat_map(char::to_lowercase).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The name under which a question is answered and remembered.
pub fn question_id(topic: &str, value: &str) -> String {
    format!("{topic}:{}", normalize(value))
}

impl Pass {
    fn note(&mut self, id: &str, question: Question<'_>) -> Option<String> {
        let given = self.given.get(id);
        let offered = given.or(self.remembered.get(id).filter(|_| question.is_remembered));
        let offered = offered.filter(|answer| !answer.is_empty());
        let answer = offered.and_then(|answer| {
            let choice = question
                .choices
                .iter()
                .find(|choice| choice.eq_ignore_ascii_case(answer));
            choice.copied().or(question.accepts_text.then_some(answer.as_str()))
        });
        let asked = self.asked.entry(id.to_owned()).or_insert_with(|| Asked {
            topic: question.topic,
            value: question.value.to_owned(),
            column: question.column.to_owned(),
            rows: BTreeSet::new(),
            choices: question.choices.iter().map(|choice| (*choice).to_owned()).collect(),
            accepts_text: question.accepts_text,
            is_remembered: question.is_remembered,
            answer: answer.map(str::to_owned),
            was_remembered: answer.is_some() && given.is_none(),
            suggestion: None,
            invalid: offered.filter(|_| answer.is_none() && given.is_some()).cloned(),
        });
        asked.rows.extend(question.row);
        // Another row may have offered other choices.
        asked.answer.clone().filter(|_| answer.is_some())
    }
}

impl Answers {
    /// Both are keyed by [`question_id`]. An empty given answer sets a remembered one aside.
    pub fn new(given: &BTreeMap<String, String>, remembered: BTreeMap<String, String>) -> Self {
        let given = given
            .iter()
            .map(|(id, answer)| (normalize(id), answer.trim().to_owned()));
        Self(Arc::new(Mutex::new(Pass {
            given: given.collect(),
            remembered,
            ..Pass::default()
        })))
    }

    /// The same answers for another pass.
    #[must_use]
    pub fn restarted(&self) -> Self {
        let pass = self.0.lock();
        let restarted = Self::new(&pass.given, pass.remembered.clone());
        restarted.0.lock().decisions = Arc::clone(&pass.decisions);
        restarted
    }

    pub fn decisions(&self) -> Arc<Decisions> {
        Arc::clone(&self.0.lock().decisions)
    }

    pub fn set_decisions(&self, decisions: Decisions) {
        self.0.lock().decisions = Arc::new(decisions);
    }

    /// Notes what a reader takes a status text to mean. Returns the choice that a person gave or confirmed in its place.
    /// Where only confirmed readings count, the row of any other is among the [`Self::holds`].
    pub fn propose(&self, question: Question<'_>, proposal: &str) -> Option<String> {
        let id = question_id(question.topic, question.value);
        let mut pass = self.0.lock();
        let given = pass.given.get(&id);
        let remembered = pass.remembered.get(&id).filter(|_| question.is_remembered);
        let offered = given.or(remembered).filter(|answer| !answer.is_empty());
        let mut meanings = question.choices.iter().copied().chain([proposal]);
        let answer = offered.and_then(|answer| meanings.find(|meaning| meaning.eq_ignore_ascii_case(answer)));
        if given.is_some() && offered.is_some() && answer.is_none() {
            // A mistyped answer must not let the proposal through.
            drop(pass);
            return self.require(question);
        }
        let confirmed = pass.decisions.only_meaning(&id).filter(|_| given.is_none());
        let confirmed = question
            .choices
            .iter()
            .copied()
            .find(|choice| Some(*choice) == confirmed);
        let meaning = answer.or(confirmed).unwrap_or(proposal);
        let key = (id, meaning.to_owned());
        let is_confirmed = remembered.is_some_and(|known| known == meaning) || pass.decisions.statuses.contains(&key);
        if pass.decisions.holds_unconfirmed && !is_confirmed && answer.is_none() {
            let texts = pass.unconfirmed.entry(question.row).or_default();
            texts.insert(question.value.to_owned());
        }
        let reading = pass.readings.entry(key).or_insert_with(|| StatusReading {
            topic: question.topic,
            value: question.value.to_owned(),
            meaning: meaning.to_owned(),
            rows: BTreeSet::new(),
            choices: question.choices.iter().map(|choice| (*choice).to_owned()).collect(),
            is_remembered: true,
            is_answered: answer.is_some(),
            is_confirmed,
        });
        reading.rows.extend(question.row);
        reading.is_remembered &= question.is_remembered;
        (meaning != proposal).then(|| meaning.to_owned())
    }

    /// All proposals so far, as the answers leave them.
    pub fn readings(&self) -> Vec<StatusReading> {
        self.0.lock().readings.values().cloned().collect()
    }

    /// Makes every row wait until the reading of these columns is confirmed.
    pub fn hold_for_columns(&self, headers: String) {
        self.0.lock().unconfirmed.entry(None).or_default().insert(headers);
    }

    /// The field that a person has given to a column, or `ignore`.
    pub fn chosen_meaning(&self, header: &str) -> Option<String> {
        self.0.lock().decisions.chosen_columns.get(header).cloned()
    }

    /// Answers a question with what the user has said in another way.
    pub fn give(&self, id: String, answer: &str) {
        self.0.lock().given.insert(id, answer.to_owned());
    }

    /// The answer that came with this file.
    pub fn given(&self, id: &str) -> Option<String> {
        self.0.lock().given.get(id).filter(|answer| !answer.is_empty()).cloned()
    }

    pub fn has_answer(&self, id: &str) -> bool {
        self.answer_to(id).is_some()
    }

    /// Whether an earlier import has answered it.
    pub fn is_remembered(&self, id: &str) -> bool {
        self.0.lock().remembered.contains_key(id)
    }

    /// Whether the caller of this import has answered it, or set its answer aside.
    pub fn is_given(&self, id: &str) -> bool {
        self.0.lock().given.contains_key(id)
    }

    /// The given or remembered answer, without noting a question.
    pub fn answer_to(&self, id: &str) -> Option<String> {
        let pass = self.0.lock();
        pass.given.get(id).or(pass.remembered.get(id)).cloned()
    }

    /// Notes a question, and returns its answer if there is one.
    pub fn ask(&self, question: Question<'_>) -> Option<String> {
        let id = question_id(question.topic, question.value);
        self.0.lock().note(&id, question)
    }

    /// Like [`Self::ask`]; without an answer the row is among the [`Self::holds`].
    pub fn require(&self, question: Question<'_>) -> Option<String> {
        let id = question_id(question.topic, question.value);
        let mut pass = self.0.lock();
        let answer = pass.note(&id, question);
        if answer.is_none() {
            pass.holds.entry(question.row).or_default().insert(id);
        }
        answer
    }

    /// Like [`Self::require`], for each of these rows.
    pub fn require_for(&self, question: Question<'_>, rows: impl Iterator<Item = u32>) -> Option<String> {
        rows.fold(None, |_, row| {
            self.require(Question {
                row: Some(row),
                ..question
            })
        })
    }

    /// Grows whenever a further row or question is held.
    pub fn hold_count(&self) -> usize {
        let pass = self.0.lock();
        let holds = pass.holds.values().chain(pass.unconfirmed.values());
        holds.map(BTreeSet::len).sum()
    }

    /// Names the likely choice of a question that has been asked.
    pub fn suggest(&self, id: &str, choice: &'static str) {
        if let Some(asked) = self.0.lock().asked.get_mut(id) {
            asked.suggestion = Some(choice);
        }
    }

    /// Opens a question again, because its typed answer is not understood either.
    pub fn reject(&self, topic: &str, value: &str) {
        if let Some(asked) = self.0.lock().asked.get_mut(&question_id(topic, value))
            && let Some(answer) = asked.answer.take()
        {
            asked.invalid = (!std::mem::take(&mut asked.was_remembered)).then_some(answer);
        }
    }

    /// The open questions for which a row must wait.
    pub fn holds(&self, row: u32) -> Vec<Hold> {
        let pass = self.0.lock();
        let ids = [None, Some(row)].into_iter().filter_map(|row| pass.holds.get(&row));
        let asked = ids.flatten().filter_map(|id| pass.asked.get(id));
        let texts = [None, Some(row)]
            .into_iter()
            .filter_map(|row| pass.unconfirmed.get(&row));
        asked
            .map(|asked| (asked.topic, asked.value.clone(), asked.column.clone()))
            .chain(texts.flatten().map(|text| (UNCONFIRMED, text.clone(), String::new())))
            .collect()
    }

    /// All questions so far, in the order of their first rows.
    pub fn asked(&self) -> Vec<Asked> {
        let mut all: Vec<Asked> = self.0.lock().asked.values().cloned().collect();
        all.order_by_key(|asked| asked.rows.first().copied());
        all
    }

    /// Notes that a column is read although it has no field.
    pub fn mark_read(&self, header: &str) {
        self.0.lock().read_columns.entry(header.to_owned()).or_default();
    }

    /// Like [`Self::mark_read`], with a field or with a meaning that `import.meaning.MEANING` words.
    pub fn read_as(&self, header: &str, meaning: &str) {
        let mut pass = self.0.lock();
        pass.read_columns.insert(header.to_owned(), Some(meaning.to_owned()));
    }

    /// What was noted by [`Self::read_as`].
    pub fn meaning_of(&self, header: &str) -> Option<String> {
        self.0.lock().read_columns.get(header).cloned().flatten()
    }

    pub fn is_read(&self, header: &str) -> bool {
        self.0.lock().read_columns.contains_key(header)
    }

    /// Notes that a row is skipped on purpose. The reason is worded by `import.tally.REASON`.
    pub fn leave_out(&self, row: u32, reason: &'static str) {
        self.0.lock().left_out.insert(row, reason);
    }

    pub fn left_out(&self) -> BTreeMap<u32, &'static str> {
        self.0.lock().left_out.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_confirmed_meaning_outlasts_the_parser_but_answers_no_question() {
        let answers = Answers::default();
        answers.set_decisions(Decisions {
            statuses: BTreeSet::from([("status:dropped".to_owned(), "arrived".to_owned())]),
            ..Decisions::default()
        });
        let question = Question {
            topic: "status",
            value: "Dropped",
            choices: &["arrived", "delivered"],
            is_remembered: true,
            ..Question::default()
        };
        assert_eq!(answers.propose(question, "delivered").as_deref(), Some("arrived"));
        assert!(answers.readings()[0].is_confirmed);
        assert_eq!(answers.require(question), None);
    }
}
