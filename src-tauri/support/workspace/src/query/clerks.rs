//! Names the colleagues behind our firm's keys. A mandate's label is public, so their names are sealed details.

use crate::local::settings;
use crate::open_ledger::Workspace;
use crate::records::details::{self, Change, Details, Merge};
use crate::records::shape::Shape;
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use ledger::{PublicKey, Record, Subject};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::parties::records::Holder;
use systems::parties::state::PartyState;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::{Payload, State, SubjectType};

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct ClerkNames(Vec<(PublicKey, String)>);

impl Details for ClerkNames {
    const NAME: &'static str = "clerk_names";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Pairs(&Shape::Atomic)));
}

impl ClerkNames {
    fn of(&self, key: &PublicKey) -> Option<String> {
        self.0
            .iter()
            .find(|(known, _)| known == key)
            .map(|(_, name)| name.clone())
    }
}

/// The names as of a number of confirmed records. A history asks once for each entry.
#[derive(Default)]
struct Cache(Mutex<(u64, ClerkNames)>);

fn register(workspace: &Workspace) -> Result<Subject> {
    SubjectType::Clerks
        .subject(&workspace.party(), "all")
        .map_err(|error| ErrorCode::ProgramFault.with("what", error))
}

/// The record that gives a key this name, or none if the name is empty; `None` if that changes nothing.
pub fn rename(workspace: &Workspace, key: PublicKey, name: &str) -> Result<Option<Change>> {
    let about = register(workspace)?;
    let mut names: ClerkNames = details::read(workspace, &about)?.unwrap_or_default();
    if names.of(&key).unwrap_or_default() == name {
        return Ok(None);
    }
    names.0.retain(|(known, _)| *known != key);
    names.0.extend((!name.is_empty()).then(|| (key, name.to_owned())));
    details::change(workspace, &about, &names).map(Some)
}

/// The name of the person with this key, if it has one that has reached this computer.
pub fn name(workspace: &Workspace, key: &PublicKey) -> Result<Option<String>> {
    let about = register(workspace)?;
    let Some(entry) = workspace
        .node
        .entry(&notes_subject(&workspace.party(), &about, false))?
    else {
        return Ok(None);
    };
    let cache = workspace.extension::<Cache>();
    if cache.0.lock().0 != entry.count {
        match details::read::<ClerkNames>(workspace, &about) {
            Err(error) if error.code == ErrorCode::DetailsNotHere => {}
            names => *cache.0.lock() = (entry.count, names?.unwrap_or_default()),
        }
    }
    Ok(cache.0.lock().1.of(key))
}

/// Who signed a record of ours: the person, or else the computer. `None` while the firm has only one.
pub fn signer(workspace: &Workspace, record: &Record) -> Result<Option<String>> {
    if *record.party() != workspace.party() {
        return Ok(None);
    }
    let state = workspace.confirmed_state(&Subject::party(record.party()))?;
    let Some(State::Party(firm)) = state.as_deref() else {
        return Ok(None);
    };
    if firm
        .keys
        .iter()
        .all(|one| matches!(one.holder, None | Some(Holder::Kit)))
    {
        return Ok(None);
    }
    let original = systems::brought::original_mandate(record).and_then(|at| firm.keys.get(at));
    let key = original.map_or(record.key(), |mandate| &mandate.key);
    holder(workspace, firm, key)
}

/// The people, or else the computers, that have these keys of ours, with commas between them.
pub fn holders<'a>(workspace: &Workspace, keys: impl IntoIterator<Item = &'a PublicKey>) -> Result<String> {
    let mut names = Vec::new();
    if let Some(firm) = crate::keys::party_state(workspace, &workspace.party())? {
        for key in BTreeSet::from_iter(keys) {
            names.extend(holder(workspace, &firm, key)?);
        }
    }
    Ok(names.join(", "))
}

fn holder(workspace: &Workspace, firm: &PartyState, key: &PublicKey) -> Result<Option<String>> {
    if let Some(name) = name(workspace, key)? {
        return Ok(Some(name));
    }
    Ok(match firm.keys.iter().rfind(|one| one.key == *key) {
        Some(root) if root.holder.is_none() => Some(i18n::translate(
            settings::language(&workspace.local_store)?,
            "colleagues.main",
            &[],
        )),
        Some(other) if !other.label.is_empty() => {
            let language = settings::language(&workspace.local_store)?;
            Some(translated_label(language, &other.label).unwrap_or_else(|| other.label.clone()))
        }
        _ => None,
    })
}

/// The public label of a colleague's computer.
pub fn numbered_label(language: Language, number: usize) -> String {
    i18n::translate(language, "colleagues.label", &[("number", &number.to_string())])
}

/// A numbered label in the reader's language; `None` for one that a person has typed.
pub fn translated_label(language: Language, label: &str) -> Option<String> {
    let number: usize = label.rsplit(' ').next()?.parse().ok()?;
    let numbered = [Language::En, Language::Zh, Language::De].map(|signed_in| numbered_label(signed_in, number));
    numbered
        .iter()
        .any(|one| one == label)
        .then(|| numbered_label(language, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_numbered_labels_are_translated() {
        assert_eq!(translated_label(Language::De, "电脑 12").as_deref(), Some("Rechner 12"));
        assert_eq!(translated_label(Language::De, "Gate 2"), None);
    }
}
