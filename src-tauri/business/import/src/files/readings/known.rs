//! Lists, confirms and changes the stored readings. A reading is the meaning given to a column's header or a status
//! text, such as `Qty` read as the quantity. It is new until a person confirms it. Other remembered answers are listed
//! with them, so that all are corrected in one place.

use super::columns::IGNORE;
use super::report::is_decisive;
use super::{answers, store};
use crate::files::types::readings::{KnownReading, KnownReadings, ReadingChoice, StoredReading, StoredReadings};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::answers::normalize;
use formats::fields::SheetKind;
use node::LocalStore;
use std::collections::BTreeMap;
use workspace::local::settings;
use workspace::open_ledger::Workspace;

/// The confirmed readings. A remembered answer wins, as it does in an import: a colleague may have given it meanwhile.
fn in_force(local_store: &LocalStore) -> Result<StoredReadings> {
    let mut readings = store::confirmed(local_store)?;
    for (id, answer) in answers::remembered(local_store)? {
        if let Some(reading) = readings.get_mut(&id) {
            reading.meaning = answer;
            reading.other_meanings.clear();
            reading.is_chosen = true;
        }
    }
    Ok(readings)
}

/// The remembered answers that are not among these readings.
fn other_answers(local_store: &LocalStore, readings: &StoredReadings, language: Language) -> Result<StoredReadings> {
    let mut all = answers::as_readings(local_store, language)?;
    all.retain(|id, _| !readings.contains_key(id));
    Ok(all)
}

/// By id, the meanings that people have put in place of the proposed ones.
pub(crate) fn meanings(local_store: &LocalStore) -> Result<BTreeMap<String, String>> {
    let mut all = answers::remembered(local_store)?;
    let stored = store::confirmed(local_store)?.into_iter();
    let columns = stored.filter(|(_, reading)| reading.layout.is_some() && reading.is_chosen);
    all.extend(columns.map(|(id, reading)| (id, reading.meaning)));
    Ok(all)
}

/// A page of the readings and other remembered answers that contain `text`.
pub(crate) fn list(
    local_store: &LocalStore,
    text: &str,
    only_new: bool,
    offset: u32,
    limit: u32,
    language: Language,
) -> Result<KnownReadings> {
    let new = store::unconfirmed(local_store)?;
    let mut confirmed = in_force(local_store)?;
    let others = other_answers(local_store, &confirmed, language)?;
    confirmed.extend(others.clone());
    confirmed.retain(|id, _| !only_new && !new.contains_key(id));
    let text = normalize(text);
    let mut all: Vec<(&String, &StoredReading)> = new.iter().chain(&confirmed).collect();
    all.retain(|(_, reading)| {
        let label = reading.label(language);
        [&reading.text, &reading.file, &label]
            .iter()
            .any(|part| normalize(part).contains(&text))
    });
    // New readings first, then by layout, and within each those that end or reverse a journey or an order.
    all.order_by_key(|&(id, reading)| (!new.contains_key(id), &reading.layout, !is_decisive(&reading.meaning)));
    let total = saturating_u32(all.len() as u64);
    let page = all.into_iter().skip(offset as usize).take(limit as usize);
    let readings = page.map(|(id, reading)| KnownReading {
        reading: reading.describe(id.clone(), new.contains_key(id), language),
        is_answer: others.contains_key(id),
        accepts_text: reading.accepts_text,
        source: reading.file.clone(),
    });
    Ok(KnownReadings {
        readings: readings.collect(),
        total,
    })
}

/// Confirms readings for the whole firm, each with its present meaning or another. Stores nothing if one is invalid.
pub(crate) fn confirm(workspace: &Workspace, choices: &[ReadingChoice]) -> Result<()> {
    let local_store = &workspace.local_store;
    let language = settings::language(local_store)?;
    let mut known = in_force(local_store)?;
    known.extend(store::unconfirmed(local_store)?);
    let others = other_answers(local_store, &known, language)?;
    let mut answered = StoredReadings::new();
    let mut decided = StoredReadings::new();
    let mut changed = StoredReadings::new();
    for choice in choices {
        let id = normalize(&choice.id);
        let missing = || ErrorCode::ImportNoSuchQuestion.at("readings").with("value", &choice.id);
        let reading = known.get(&id).or(others.get(&id)).ok_or_else(missing)?;
        check(choice, reading, language)?;
        if others.contains_key(&id) {
            answered.insert(id, with_meaning(reading, choice.meaning.trim()));
        } else if reading.meaning == choice.meaning {
            decided.insert(id, reading.clone());
        } else {
            // Similar layouts have inherited the wrong meaning. They follow, unless they get a choice of their own.
            for copy in store::copies_of(reading, &known) {
                let inherited = with_meaning(&known[&copy], &choice.meaning);
                changed.entry(copy).or_insert(inherited);
            }
            changed.insert(id, with_meaning(reading, &choice.meaning));
        }
    }
    // A field takes one column: two new claims are an error, and a column that had the field is set aside.
    for (id, reading) in &changed {
        if changed
            .iter()
            .any(|(other_id, other)| other_id != id && competes(reading, other))
        {
            return Err(ErrorCode::ImportFieldTwice
                .at("readings")
                .with("value", &reading.meaning));
        }
        let displaced = known.iter().filter(|(_, other)| competes(reading, other));
        decided.extend(displaced.map(|(other_id, other)| (other_id.clone(), with_meaning(other, IGNORE))));
    }
    decided.extend(changed);
    answers::remember_readings(local_store, decided, None)?;
    for (id, reading) in answered {
        answers::change(local_store, &id, reading)?;
    }
    super::changed::keep_other_answers(workspace)?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Refuses a meaning that is not offered, and a choice made before someone else changed the reading to another meaning.
fn check(choice: &ReadingChoice, reading: &StoredReading, language: Language) -> Result<()> {
    let is_stale = choice.shown.as_ref().is_some_and(|shown| *shown != reading.meaning);
    if is_stale && choice.meaning != reading.meaning {
        let error = ErrorCode::ImportReadingChanged
            .at("readings")
            .with("value", &reading.text);
        return Err(error.with("meaning", reading.label(language)));
    }
    if reading.offered().contains(&choice.meaning) || (reading.accepts_text && !choice.meaning.trim().is_empty()) {
        return Ok(());
    }
    let error = ErrorCode::ImportBadAnswer.at("readings").with("value", &choice.meaning);
    Err(error
        .with("question", &reading.text)
        .with("expected", reading.offered().join("|")))
}

fn with_meaning(reading: &StoredReading, meaning: &str) -> StoredReading {
    let mut changed = reading.clone();
    meaning.clone_into(&mut changed.meaning);
    changed.other_meanings.clear();
    changed.is_chosen = true;
    changed.is_given = true;
    // A meaning that only the reader proposes, such as a milestone, stays on offer so that the change can be reverted.
    if !reading.accepts_text && !changed.offered().contains(&reading.meaning) {
        changed.choices.push(reading.meaning.clone());
    }
    changed
}

/// Whether two columns of one layout are mapped to the same field, although it takes only one column.
fn competes(one: &StoredReading, other: &StoredReading) -> bool {
    let sheet = one.layout.as_deref().map(store::kind_of).and_then(SheetKind::from_name);
    one.layout == other.layout
        && one.meaning == other.meaning
        && sheet.is_some_and(|sheet| sheet.public_field(&one.meaning).is_some() && !sheet.takes_several(&one.meaning))
}
