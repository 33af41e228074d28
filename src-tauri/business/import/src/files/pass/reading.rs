//! Describes how a pass has read the columns and statuses of its file.

use super::Pass;
use crate::files::readings::columns::{self, MEANING};
use crate::files::readings::report::add_statuses;
use crate::files::readings::store;
use crate::files::report::labels::COLUMN;
use crate::files::source::ImportContent;
use crate::files::types::readings::{FileReading, Reading, StoredReading};
use base::i18n::Language;
use formats::answers::question_id;
use formats::fields::SheetKind;
use formats::table::Table;

const SAMPLES: usize = 3;
const SAMPLE_CHARACTERS: usize = 80;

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

impl Pass {
    /// How the file was understood, without totals. None for EPCIS, whose events are stored as they come. A reading is
    /// the meaning given to one header or status text, such as `Qty` read as the quantity.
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

    /// Adds how each column was read, and notes which readings await confirmation and which the user has just decided.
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
            // The user has mapped the column to another field than its header suggests.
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
            // A confirmed column keeps its stored meaning, even if this file gave it nothing to read.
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
