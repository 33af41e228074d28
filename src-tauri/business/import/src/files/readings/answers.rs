//! Remembers the answers to questions in the local store. A question has a topic (what is asked, such as a unit) and a
//! value (the text asked about). An answer is tied to the import that it was given for, so that undoing the import
//! forgets it. A reading is the meaning given to a header or status text; answers are listed and changed as readings
//! too.

use super::store;
use crate::files::report::labels::{choice_label, wording};
use crate::files::source::ImportFile;
use crate::files::types::readings::{StoredReading, StoredReadings};
use crate::files::types::{ImportOptions, RememberedAnswer, RememberedAnswers, ValueQuestion};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::answers::{Answers, StoredAnswer, normalize};
use node::LocalStore;
use serde_json::json;
use std::collections::BTreeMap;
use workspace::local::import_history::{ANSWERS_NAMESPACE, ImportRun, READINGS_NAMESPACE, RUNS_NAMESPACE};
use workspace::reads::preference;

/// An answer that was stored without its choices gets those for which its topic has a label.
fn into_reading(mut stored: StoredAnswer, language: Language) -> StoredReading {
    if stored.choices.is_empty() && !stored.accepts_text {
        let prefix = format!("import.answer.{}.", stored.topic);
        let keys = i18n::catalog(Language::En).keys();
        stored.choices = keys
            .filter_map(|key| key.strip_prefix(&prefix))
            .map(str::to_owned)
            .collect();
        stored.accepts_text = !stored.choices.contains(&stored.answer);
    }
    StoredReading {
        text: wording(&stored.topic, &stored.value, &stored.column, language),
        topic: stored.topic,
        meaning: stored.answer,
        choices: stored.choices,
        accepts_text: stored.accepts_text,
        file: stored.file,
        ..StoredReading::default()
    }
}

fn is_topic(topic: &str) -> bool {
    i18n::catalog(Language::En).contains_key(&format!("import.ask.{topic}"))
}

/// The stored answers whose topic exists. A damaged answer is skipped, so its question is asked again and replaces it.
fn stored(local_store: &LocalStore) -> Result<impl Iterator<Item = (String, StoredAnswer)>> {
    let all = local_store.list_with_damaged::<StoredAnswer>(ANSWERS_NAMESPACE)?;
    let readable = all.into_iter().filter_map(|(id, stored)| Some((id, stored?)));
    Ok(readable.filter(|(_, stored)| is_topic(&stored.topic)))
}

/// The value, column and answer of each remembered question of a topic.
pub(in crate::files) fn of_topic(local_store: &LocalStore, topic: &str) -> Result<Vec<[String; 3]>> {
    let found = stored(local_store)?.filter(|(_, stored)| stored.topic == topic);
    Ok(found
        .map(|(_, stored)| [stored.value, stored.column, stored.answer])
        .collect())
}

/// The given and the remembered answers. They are loaded once, so that an import signs what its preview showed.
pub(in crate::files) fn load(local_store: &LocalStore, options: &ImportOptions) -> Result<Answers> {
    let given = options.answers.clone().unwrap_or_default();
    let exists = |(topic, _): (&str, &str)| is_topic(topic);
    if let Some(id) = given.keys().find(|id| !id.split_once(':').is_some_and(exists)) {
        return Err(ErrorCode::ImportNoSuchQuestion.at("answers").with("value", id));
    }
    Ok(Answers::new(&given, remembered(local_store)?))
}

/// The remembered answers by the ids of their questions.
pub(super) fn remembered(local_store: &LocalStore) -> Result<BTreeMap<String, String>> {
    Ok(stored(local_store)?.map(|(id, stored)| (id, stored.answer)).collect())
}

/// The remembered answers for the list of readings.
pub(super) fn as_readings(local_store: &LocalStore, language: Language) -> Result<StoredReadings> {
    Ok(stored(local_store)?
        .map(|(id, answer)| (id, into_reading(answer, language)))
        .collect())
}

/// Replaces a remembered answer. It then outlasts the undoing of the import for which the earlier one was given.
pub(super) fn change(local_store: &LocalStore, id: &str, reading: StoredReading) -> Result<()> {
    let before = local_store.get_as::<StoredAnswer>(ANSWERS_NAMESPACE, id)?;
    let before = before.ok_or_else(|| ErrorCode::ImportNoSuchQuestion.at("readings").with("value", id))?;
    let changed = StoredAnswer {
        answer: reading.meaning,
        import: None,
        choices: reading.choices,
        accepts_text: reading.accepts_text,
        ..before
    };
    local_store.put(ANSWERS_NAMESPACE, id, &json!(changed))?;
    Ok(())
}

/// Stores the answers that an import was given, and forgets each remembered answer that was given as empty.
pub(in crate::files) fn remember(
    local_store: &LocalStore,
    file: &ImportFile,
    import: Option<u32>,
    questions: &[ValueQuestion],
) -> Result<()> {
    let mut entries = Vec::new();
    for question in questions {
        if !question.is_remembered || question.was_remembered {
            continue;
        }
        let Some(answer) = question.answer.clone() else {
            continue;
        };
        // A repeated import that signs nothing has no number. The same answer then stays tied to the earlier import, so
        // that undoing that import still forgets it.
        let before = preference::<StoredAnswer>(local_store, ANSWERS_NAMESPACE, &question.id)?;
        if import.is_some() || before.is_none_or(|before| before.answer != answer) {
            let stored = StoredAnswer {
                topic: question.topic.clone(),
                value: question.value.clone(),
                column: question.column.clone(),
                answer,
                file: file.name.clone(),
                import,
                choices: question.choices.iter().map(|(choice, _)| choice.clone()).collect(),
                accepts_text: question.accepts_text,
            };
            entries.push((question.id.clone(), json!(stored)));
        }
    }
    if !entries.is_empty() {
        local_store.put_all(ANSWERS_NAMESPACE, entries.into_iter())?;
    }
    let given = file.options.answers.iter().flatten();
    for (id, _) in given.filter(|(_, answer)| answer.is_empty()) {
        local_store.delete(READINGS_NAMESPACE, &normalize(id))?;
        local_store.delete(ANSWERS_NAMESPACE, &normalize(id))?;
    }
    Ok(())
}

/// Stores readings as confirmed. The meaning that a person chose for a status is the answer to its question.
pub(in crate::files) fn remember_readings(
    local_store: &LocalStore,
    readings: StoredReadings,
    import: Option<u32>,
) -> Result<()> {
    // Only a status has no layout. `is_given` means chosen in this call, not remembered from an earlier one.
    let chosen = readings
        .iter()
        .filter(|(_, reading)| reading.is_chosen && reading.is_given && reading.layout.is_none());
    for (id, reading) in chosen {
        let before = preference::<StoredAnswer>(local_store, ANSWERS_NAMESPACE, id)?;
        if before.is_none_or(|before| before.answer != reading.meaning) {
            let answer = StoredAnswer {
                topic: reading.topic.clone(),
                value: reading.text.clone(),
                column: String::new(),
                answer: reading.meaning.clone(),
                file: reading.file.clone(),
                import,
                choices: reading.choices.clone(),
                accepts_text: false,
            };
            local_store.put(ANSWERS_NAMESPACE, id, &json!(answer))?;
        }
    }
    store::confirm(local_store, readings, import)
}

/// A page of the remembered answers that contain `text`.
pub(in crate::files) fn list(
    local_store: &LocalStore,
    text: &str,
    offset: u32,
    limit: u32,
    language: Language,
) -> Result<RememberedAnswers> {
    let text = normalize(text);
    let all = stored(local_store)?.map(|(id, stored)| RememberedAnswer {
        id,
        question: wording(&stored.topic, &stored.value, &stored.column, language),
        answer: choice_label(&stored.topic, &stored.answer, language),
        file: stored.file,
    });
    let matches = |entry: &RememberedAnswer| {
        [&entry.question, &entry.answer, &entry.file]
            .iter()
            .any(|part| normalize(part).contains(&text))
    };
    let mut all: Vec<_> = all.filter(matches).collect();
    all.order_by(|a, b| a.id.cmp(&b.id));
    Ok(RememberedAnswers {
        total: saturating_u32(all.len() as u64),
        answers: all.into_iter().skip(offset as usize).take(limit as usize).collect(),
    })
}

pub(in crate::files) fn forget(local_store: &LocalStore, id: &str) -> Result<()> {
    let key = normalize(id);
    let found = local_store.get(ANSWERS_NAMESPACE, &key)?;
    let found = found.or(local_store.get(READINGS_NAMESPACE, &key)?);
    found.ok_or_else(|| ErrorCode::ImportNoSuchQuestion.at("id").with("value", id))?;
    local_store.delete(READINGS_NAMESPACE, &key)?;
    Ok(local_store.delete(ANSWERS_NAMESPACE, &key)?)
}

/// The ids of the answers that were given for an import.
pub(crate) fn given_for(local_store: &LocalStore, import: u32) -> Result<Vec<String>> {
    // Answers are shared, but each computer counts its own imports.
    let run = local_store.get_as::<ImportRun>(RUNS_NAMESPACE, &import.to_string())?;
    let file = run.map(|run| run.name).unwrap_or_default();
    let given = stored(local_store)?.filter(|(_, stored)| stored.import == Some(import) && stored.file == file);
    Ok(given.map(|(id, _)| id).collect())
}

/// Lets the answers and confirmations of some imports, by number and file, outlast their undoing.
pub(crate) fn detach(local_store: &LocalStore, imports: &BTreeMap<u32, String>) -> Result<()> {
    let is_theirs = |import: Option<u32>, file: &String| import.and_then(|number| imports.get(&number)) == Some(file);
    let given = stored(local_store)?.filter(|(_, answer)| is_theirs(answer.import, &answer.file));
    let given = given.map(|(id, answer)| (id, json!(StoredAnswer { import: None, ..answer })));
    local_store.put_all(ANSWERS_NAMESPACE, given)?;
    let confirmed = store::confirmed(local_store)?
        .into_iter()
        .filter(|(_, reading)| is_theirs(reading.import, &reading.file))
        .map(|(id, mut reading)| {
            reading.import = None;
            (id, json!(reading))
        });
    Ok(local_store.put_all(READINGS_NAMESPACE, confirmed)?)
}
