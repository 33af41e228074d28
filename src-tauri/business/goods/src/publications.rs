//! Publications: typed values that the owner of a product or lot makes part of all its evidence (protocol section 34).
//!
//! For example, the topic `passport` holds a product's public texts. The newest record of a topic gives its value.

use crate::history;
use base::error::Result;
use ledger::Subject;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::AttestedPublication;
use systems::supply_chain::records::Published;
use systems::{KindId, Payload};
use unicode_normalization::UnicodeNormalization as _;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::records::details::{Change, Declaration, Merge};

/// A type of published values. Its JSON has no floats or line breaks, at most 6 levels and 16 KB. Stored values must
/// keep parsing. Any owner can publish any value under any topic, so a reader must not rely on its sense.
pub trait Publication: Serialize + DeserializeOwned {
    /// The topic, or with a key the part of it before the first `/`.
    const TOPIC: &'static str;
    /// What becomes of two versions that were made from the same one.
    const MERGE: Merge;
    /// Whether the lots made from the goods show it too.
    const TRAVELS: bool = false;
}

/// A type's entry in its capability's `DETAILS`.
pub const fn declaration<T: Publication>() -> Declaration {
    Declaration {
        name: T::TOPIC,
        is_publication: true,
        merge: T::MERGE,
    }
}

/// The record that publishes a value, or with `None` withdraws it. `key` tells several values of one type apart, and is
/// empty if there is only one.
pub fn change<T: Publication>(about: &Subject, key: &str, value: Option<&T>) -> Change {
    let topic = if key.is_empty() {
        T::TOPIC.to_owned()
    } else {
        format!("{}/{key}", T::TOPIC)
    };
    let record = Published {
        about: about.clone(),
        topic,
        value: json!(value),
        travels: T::TRAVELS,
    };
    (Payload::Published(record), BTreeMap::new())
}

/// The records that make `wanted` the only published values of this type on our goods.
pub(crate) fn replace<T: Publication + PartialEq>(
    workspace: &Workspace,
    about: &Subject,
    wanted: &BTreeMap<String, T>,
) -> Result<Vec<Change>> {
    let current = read::<T>(workspace, about)?;
    let keys = BTreeSet::from_iter(current.keys().chain(wanted.keys()));
    let changed = keys.into_iter().filter(|key| current.get(*key) != wanted.get(*key));
    Ok(changed.map(|key| change(about, key, wanted.get(key))).collect())
}

fn parse<T: Publication>(topic: &str, value: &Value) -> Option<(String, T)> {
    let (name, key) = topic.split_once('/').unwrap_or((topic, ""));
    if name != T::TOPIC {
        return None;
    }
    Some((key.to_owned(), T::deserialize(value).ok()?))
}

/// The key and value of a publication in a statement, if it is of this type.
pub fn attested<T: Publication>(publication: &AttestedPublication) -> Option<(String, T)> {
    parse(&publication.topic, &publication.value)
}

/// The current values of a product or lot by key, our unconfirmed ones included. For goods that we know only from their
/// disclosure, the values of their lot and product count too. Values inherited from materials never do.
pub fn read<T: Publication>(workspace: &Workspace, about: &Subject) -> Result<BTreeMap<String, T>> {
    if let Some(goods) = workspace.node.disclosed_goods(about)? {
        let all = goods.facts.iter().flat_map(|facts| &facts.publications);
        // Reversed, so that the first value of a key in the disclosure is the one that stays in the map.
        return Ok(all
            .filter(|one| one.material.is_none())
            .filter_map(attested)
            .rev()
            .collect());
    }
    let confirmed = searches::of_kinds(workspace, about, &[KindId::Published])?;
    let pending = workspace.pending().unconfirmed(about)?;
    let pending = pending.into_iter().map(|decoded| decoded.stored.record);
    let mut current = BTreeMap::new();
    for record in confirmed.into_iter().map(|stored| stored.record).chain(pending) {
        if let Payload::Published(published) = Payload::parse(record.kind(), record.body_json())? {
            current.insert(published.topic, published.value);
        }
    }
    Ok(current
        .iter()
        .filter_map(|(topic, value)| parse(topic, value))
        .collect())
}

/// The one value of a lot. Unlike [`read`], this does not go through all packings of the lot again.
pub(crate) fn of_lot<T: Publication>(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<T>> {
    if pending.workspace.node.disclosed_goods(lot)?.is_some() {
        return Ok(read::<T>(pending.workspace, lot)?.remove(""));
    }
    let records = history::standing(pending, lot, &[KindId::Published])?;
    let newest = records.into_iter().rev().find_map(|decoded| match decoded.payload {
        Payload::Published(published) if published.topic == T::TOPIC => Some(published.value),
        _ => None,
    });
    Ok(newest.and_then(|value| T::deserialize(value).ok()))
}

/// A text as a record can hold it.
pub(crate) fn single_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").nfc().collect()
}
