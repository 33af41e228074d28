//! Stores the readings that the firm has confirmed, and those that feeds have met and nobody has seen. A reading is the
//! meaning given to a status text, or to a header within a layout (a kind of sheet with a set of headers). It is chosen
//! if a person picked the meaning instead of accepting the proposed one, and given if they did so in this call.

use super::columns::IGNORE;
use crate::files::types::readings::{StoredReading, StoredReadings};
use base::error::Result;
use base::sort::IndirectSort;
use formats::answers::Decisions;
use ledger::Hash;
use node::LocalStore;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::local::import_history::{NEW_READINGS_NAMESPACE, READINGS_NAMESPACE};

/// Digits of the hash of a layout's headers.
const LAYOUT_DIGITS: usize = 10;

/// Names a kind of sheet with a set of headers, in any order.
pub(super) fn layout_id(kind: &str, headers: &[String]) -> String {
    let mut sorted = headers.to_vec();
    sorted.sort();
    let hash = Hash::of(sorted.join("\u{1f}").as_bytes()).to_string();
    format!("{kind}/{}", &hash[hash.len() - LAYOUT_DIGITS..])
}

pub(super) fn kind_of(layout: &str) -> &str {
    layout.split_once('/').map_or(layout, |(kind, _)| kind)
}

/// The key of a column's reading includes the layout, because a header such as `Date` means something else in another
/// partner's sheet.
pub(crate) fn column_key(id: &str, layout: &str) -> String {
    format!("{id}@{layout}")
}

/// A damaged reading is shown as new, and then replaced.
fn load(local_store: &LocalStore, namespace: &str) -> Result<StoredReadings> {
    let all = local_store.list_with_damaged::<StoredReading>(namespace)?;
    Ok(all.into_iter().filter_map(|(id, stored)| Some((id, stored?))).collect())
}

pub(crate) fn confirmed(local_store: &LocalStore) -> Result<StoredReadings> {
    load(local_store, READINGS_NAMESPACE)
}

/// Changes whenever a further reading is confirmed.
pub(crate) fn confirmed_count(local_store: &LocalStore) -> Result<usize> {
    Ok(confirmed(local_store)?
        .values()
        .flat_map(StoredReading::meanings)
        .count())
}

/// The new readings that feeds have met, except those that have since been decided on any of the firm's computers.
pub(crate) fn unconfirmed(local_store: &LocalStore) -> Result<StoredReadings> {
    let mut met = load(local_store, NEW_READINGS_NAMESPACE)?;
    if !met.is_empty() {
        let decided = confirmed(local_store)?;
        met.retain(|id, new| {
            !decided
                .get(id)
                .is_some_and(|known| known.is_chosen || known.covers(new))
        });
    }
    Ok(met)
}

/// Writes only what differs, since each write is mailed to the firm's other computers.
fn merge(local_store: &LocalStore, namespace: &str, readings: StoredReadings) -> Result<()> {
    if readings.is_empty() {
        return Ok(());
    }
    let stored = load(local_store, namespace)?;
    let mut entries = Vec::new();
    for (id, mut reading) in readings {
        // The meaning that a person chose for a column is replaced only by another explicit answer.
        if reading.layout.is_some() && !reading.is_given && stored.get(&id).is_some_and(|before| before.is_chosen) {
            continue;
        }
        if let Some(before) = stored.get(&id).filter(|before| before.is_chosen == reading.is_chosen) {
            if before.covers(&reading) {
                continue;
            }
            // A status text may have several proposed meanings, which add up. A chosen one replaces them.
            if reading.layout.is_none() && !reading.is_chosen {
                reading.other_meanings.extend(before.meanings().cloned());
                reading.other_meanings.remove(&reading.meaning);
            }
        }
        entries.push((id, json!(reading)));
    }
    if !entries.is_empty() {
        local_store.put_all(namespace, entries.into_iter())?;
    }
    Ok(())
}

pub(crate) fn confirm(local_store: &LocalStore, mut readings: StoredReadings, import: Option<u32>) -> Result<()> {
    for reading in readings.values_mut() {
        reading.import = import;
    }
    merge(local_store, READINGS_NAMESPACE, readings)
}

pub(crate) fn note_unconfirmed(local_store: &LocalStore, readings: StoredReadings) -> Result<()> {
    merge(local_store, NEW_READINGS_NAMESPACE, readings)
}

/// Takes back what an import has confirmed. Each computer counts its own imports, so the file must match too.
pub(crate) fn forget_import(local_store: &LocalStore, import: u32, file: &str) -> Result<()> {
    let mut readings = confirmed(local_store)?;
    readings.retain(|_, reading| reading.import == Some(import) && reading.file == file);
    Ok(local_store.delete_all(READINGS_NAMESPACE, readings.into_keys())?)
}

/// Two layouts are similar if they share two thirds of the headers of the wider one.
const fn is_similar(shared_headers: usize, width: usize) -> bool {
    shared_headers * 3 >= width * 2
}

/// The ids of a column's reading and of its copies, which layouts like its own have inherited.
pub(super) fn copies_of(column: &StoredReading, all: &StoredReadings) -> Vec<String> {
    let Some(layout) = &column.layout else {
        return Vec::new();
    };
    let headers_of = |wanted: &str| -> BTreeSet<String> {
        let columns = all.values().filter(|other| other.layout.as_deref() == Some(wanted));
        columns.map(|other| other.text.clone()).collect()
    };
    let own = headers_of(layout);
    let is_alike = |other: &str| {
        let theirs = headers_of(other);
        kind_of(other) == kind_of(layout) && is_similar(own.intersection(&theirs).count(), own.len().max(theirs.len()))
    };
    let same = all
        .iter()
        .filter(|(_, other)| other.text == column.text && other.meaning == column.meaning);
    let copies = same.filter(|(_, other)| other.layout.as_deref().is_some_and(is_alike));
    copies.map(|(id, _)| id.clone()).collect()
}

/// The decisions that hold for a source without columns.
pub(crate) fn status_decisions(local_store: &LocalStore, holds_unconfirmed: bool) -> Result<Decisions> {
    Ok(Decisions {
        holds_unconfirmed,
        ..decisions(local_store, "", &[])?
    })
}

/// The decisions that hold for a sheet. A column takes that of the nearest layout that shares two thirds of its headers.
pub(super) fn decisions(local_store: &LocalStore, layout: &str, headers: &[String]) -> Result<Decisions> {
    let stored = confirmed(local_store)?;
    let mut found = Decisions::default();
    let mut layouts = BTreeMap::<&str, Vec<&StoredReading>>::new();
    for (id, reading) in &stored {
        match &reading.layout {
            Some(other) if kind_of(other) == kind_of(layout) => layouts.entry(other).or_default().push(reading),
            Some(_) => {}
            None => found
                .statuses
                .extend(reading.meanings().map(|meaning| (id.clone(), meaning.clone()))),
        }
    }
    let mut similar = Vec::new();
    for (other, mut columns) in layouts {
        let width = columns.len().max(headers.len());
        let lacks_chosen = columns
            .iter()
            .any(|column| column.is_chosen && column.meaning != IGNORE && !headers.contains(&column.text));
        columns.retain(|column| headers.contains(&column.text));
        if other == layout || is_similar(columns.len(), width) {
            // The sheet's own layout is nearest, then the one with the largest share of equal headers.
            let nearness = (other == layout, columns.len() * 1_000 / width);
            // A column may have been set aside only for one that this sheet does not have.
            columns.retain(|column| !(lacks_chosen && column.is_chosen && column.meaning == IGNORE));
            similar.push((nearness, columns));
        }
    }
    // The nearest layout comes last, so that its decisions replace the others.
    similar.order_by_key(|(nearness, _)| *nearness);
    for column in similar.into_iter().flat_map(|(_, columns)| columns) {
        found.columns.insert(column.text.clone(), column.meaning.clone());
        if column.is_chosen {
            found.chosen_columns.insert(column.text.clone(), column.meaning.clone());
        } else {
            found.chosen_columns.remove(&column.text);
        }
    }
    Ok(found)
}
