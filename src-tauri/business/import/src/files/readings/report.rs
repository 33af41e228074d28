//! Describes readings for a report, and selects those that are stored. A reading is the meaning given to a column's
//! header or a status text. Only that of a column has a `layout`.

use super::columns;
use crate::files::report::labels::{COLUMN, choice_label};
use crate::files::types::readings::{FileReading, Reading, StoredReading, StoredReadings};
use base::convert::saturating_u32;
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::answers::{Answers, StatusReading, question_id};
use std::cmp::Reverse;

/// Statuses in a report. The others are not confirmed, since nobody has seen them.
const MAX_STATUSES: usize = 500;
/// The meanings that end or reverse a journey or an order.
const DECISIVE: [&str; 8] = [
    "delivered",
    "returning",
    "returned",
    "lost",
    "empty-returned",
    "rolled",
    "cancelled",
    "refunded",
];

/// A text with several statements has their meanings between plus signs.
pub(super) fn is_decisive(meaning: &str) -> bool {
    meaning.split('+').any(|part| DECISIVE.contains(&part))
}

fn label(topic: &str, meaning: &str, language: Language) -> String {
    let word = |part: &str| {
        let of_column = i18n::catalog(language).get(&format!("import.meaning.{part}"));
        let of_column = of_column.filter(|_| topic == COLUMN).cloned();
        of_column.unwrap_or_else(|| choice_label(topic, part, language))
    };
    meaning
        .split('+')
        .map(str::trim)
        .map(word)
        .collect::<Vec<_>>()
        .join(" + ")
}

impl StoredReading {
    /// The meanings that it can be given, the present one included.
    pub(super) fn offered(&self) -> Vec<String> {
        let mut choices = self.layout.as_deref().map(columns::choices).unwrap_or_default();
        choices.extend_from_slice(&self.choices);
        if !choices.is_empty() && !choices.contains(&self.meaning) {
            choices.insert(0, self.meaning.clone());
        }
        choices
    }

    pub(super) fn label(&self, language: Language) -> String {
        label(&self.topic, &self.meaning, language)
    }

    pub(in crate::files) fn describe(&self, id: String, is_new: bool, language: Language) -> Reading {
        let labelled = |choice: &String| (choice.clone(), label(&self.topic, choice, language));
        Reading {
            id,
            topic: self.topic.clone(),
            text: self.text.clone(),
            meaning: self.meaning.clone(),
            label: self.label(language),
            choices: self.offered().iter().map(labelled).collect(),
            is_decisive: self.layout.is_none() && is_decisive(&self.meaning),
            is_new,
            ..Reading::default()
        }
    }
}

/// One text may be read differently in different rows, and all its meanings are kept.
fn add_meaning(readings: &mut StoredReadings, id: &str, reading: &StoredReading) {
    let known = readings.entry(id.to_owned()).or_insert_with(|| reading.clone());
    if known.meaning != reading.meaning {
        known.other_meanings.insert(reading.meaning.clone());
    }
}

/// Adds how each status text was read, with the decisive and the most frequent first. If there are too many, those that
/// were answered or are unconfirmed are kept.
pub(in crate::files) fn add_statuses(
    answers: &Answers,
    source: &str,
    confirms: bool,
    language: Language,
    all: &mut FileReading,
) {
    let rank = |status: &StatusReading| (!is_decisive(&status.meaning), Reverse(status.rows.len()));
    let mut statuses = answers.readings();
    all.new += saturating_u32(statuses.iter().filter(|status| !status.is_confirmed).count() as u64);
    all.unlisted = saturating_u32(statuses.len().saturating_sub(MAX_STATUSES) as u64);
    statuses.order_by_key(|status| (!status.is_answered, status.is_confirmed, rank(status)));
    statuses.truncate(MAX_STATUSES);
    statuses.sort_by_cached_key(|status| (rank(status), status.value.clone()));
    for status in statuses {
        let id = question_id(status.topic, &status.value);
        let stored = StoredReading {
            topic: status.topic.to_owned(),
            text: status.value,
            meaning: status.meaning,
            choices: status.choices,
            is_chosen: status.is_answered,
            is_given: answers.is_given(&id),
            file: source.to_owned(),
            ..StoredReading::default()
        };
        // An earlier decision is not stored again, since a colleague may have changed it meanwhile.
        if status.is_remembered && (!status.is_confirmed || stored.is_given) {
            let is_decided = confirms || status.is_answered;
            let readings = if is_decided {
                &mut all.decided
            } else {
                &mut all.unconfirmed
            };
            add_meaning(readings, &id, &stored);
        }
        all.statuses.push(Reading {
            rows: saturating_u32(status.rows.len() as u64),
            ..stored.describe(id, !status.is_confirmed, language)
        });
    }
}
