//! Describes the readings of a pass for its report, and selects those that are stored.

use super::columns::{self, MEANING};
use super::store::{self, StoredReading, StoredReadings};
use super::types::{FileReading, Reading};
use crate::files::ImportContent;
use crate::files::answers::choice_label;
use crate::files::pass::{COLUMN, Pass};
use base::convert::saturating_u32;
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::answers::{Answers, StatusReading, question_id};
use formats::fields::SheetKind;
use formats::table::Table;
use std::cmp::Reverse;

const SAMPLES: usize = 3;
const SAMPLE_CHARACTERS: usize = 80;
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

    pub(super) fn describe(&self, id: String, is_new: bool, language: Language) -> Reading {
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

fn add_samples(reading: &mut Reading, table: &Table, column: usize) {
    let texts = table.rows.iter().map(|(_, cells)| cells.text(column));
    for text in texts.filter(|text| !text.is_empty()) {
        reading.rows += 1;
        if reading.samples.len() < SAMPLES {
            let sample: String = text.chars().take(SAMPLE_CHARACTERS).collect();
            if !reading.samples.contains(&sample) {
                reading.samples.push(sample);
            }
        }
    }
}

fn add_meaning(readings: &mut StoredReadings, id: &str, reading: &StoredReading) {
    let known = readings.entry(id.to_owned()).or_insert_with(|| reading.clone());
    if known.meaning != reading.meaning {
        known.other_meanings.insert(reading.meaning.clone());
    }
}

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
            add_meaning(
                if is_decided {
                    &mut all.decided
                } else {
                    &mut all.unconfirmed
                },
                &id,
                &stored,
            );
        }
        all.statuses.push(Reading {
            rows: saturating_u32(status.rows.len() as u64),
            ..stored.describe(id, !status.is_confirmed, language)
        });
    }
}

impl Pass {
    /// How the file was understood, without totals. None for EPCIS, whose events are stored as they come.
    pub(in crate::files) fn reading(&self, language: Language) -> Option<FileReading> {
        let mut reading = FileReading::default();
        match &self.original.content {
            ImportContent::Sheet(sheet, table) => {
                reading.layout = columns::layout_of(&self.file, &table.headers);
                self.add_columns(*sheet, table, language, &mut reading);
            }
            ImportContent::Events(_) => {}
            ImportContent::Epcis(_) => return None,
        }
        add_statuses(
            &self.file.answers,
            &self.file.name,
            self.confirms(),
            language,
            &mut reading,
        );
        self.add_answered_statuses(&mut reading);
        Some(reading)
    }

    fn confirms(&self) -> bool {
        self.file.options.confirm == Some(true)
    }

    fn add_columns(&self, sheet: SheetKind, table: &Table, language: Language, all: &mut FileReading) {
        let answers = &self.file.answers;
        let decisions = answers.decisions();
        let mapping = &self.original.mapping;
        let guessed = (self.confirms() && self.file.shop.is_none()).then(|| sheet.guess_table_mapping(table));
        for (index, (header, column)) in table.headers.iter().zip(columns::readings(&self.file)).enumerate() {
            let id = question_id(MEANING, header);
            let key = store::column_key(&id, &all.layout);
            let is_decided = self.confirms() || answers.has_answer(&id);
            let field = mapping.columns.get(header).filter(|field| **field == column.meaning);
            let is_remapped =
                field.is_some() && guessed.as_ref().is_some_and(|guess| guess.columns.get(header) != field);
            let mut stored = StoredReading {
                topic: COLUMN.to_owned(),
                text: header.clone(),
                meaning: column.meaning,
                layout: Some(all.layout.clone()),
                is_given: answers.is_given(&id) || (!column.is_confirmed && decisions.columns.contains_key(header)),
                file: self.file.name.clone(),
                ..StoredReading::default()
            };
            let mut reading = stored.describe(id, !column.is_confirmed, language);
            add_samples(&mut reading, table, index);
            all.columns.push(reading);
            if let Some(known) = decisions.columns.get(header).filter(|_| column.is_confirmed) {
                stored.meaning.clone_from(known);
            } else {
                all.new += 1;
                all.unconfirmed.insert(key.clone(), stored.clone());
            }
            if is_decided {
                let is_picked = decisions.chosen_columns.get(header) == Some(&stored.meaning);
                stored.is_chosen = is_picked || is_remapped;
                all.decided.insert(key, stored);
            }
        }
    }

    /// The answer about a status that was not understood is a reading too, which can be changed like the others.
    fn add_answered_statuses(&self, all: &mut FileReading) {
        let decisions = self.file.answers.decisions();
        let questions = self.file.answers.asked().into_iter();
        for asked in questions.filter(|asked| asked.is_remembered && asked.topic.ends_with("status")) {
            let id = question_id(asked.topic, &asked.value);
            let is_new = |answer: &String| !decisions.statuses.contains(&(id.clone(), answer.clone()));
            let Some(meaning) = asked.answer.filter(is_new) else {
                continue;
            };
            let stored = StoredReading {
                topic: asked.topic.to_owned(),
                text: asked.value,
                meaning,
                choices: asked.choices,
                is_chosen: true,
                file: self.file.name.clone(),
                ..StoredReading::default()
            };
            all.decided.insert(id, stored);
        }
    }
}
