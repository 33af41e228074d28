//! Brings one namespace and its mail into line. Every step follows from what is stored, so a crash loses nothing.

use super::batch::{self, Batch, PART_BYTES, Part, Version};
use super::erased_keys::ErasedKeys;
use super::replaced::{self, Replaced};
use super::{Entries, Shared};
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Hash, PublicKey};
use node::{Clock as _, JournalPosition, LocalStore, Mail, Network, SystemClock};
use serde::Deserialize as _;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Bytes that a version adds to a unit in a batch, roughly.
const VERSION_BYTES: usize = 110;

type Versions = BTreeMap<String, Version>;

/// This computer's copy of a namespace.
struct Replica {
    units: Entries,
    /// Deleted units keep theirs.
    versions: Versions,
    /// The keys whose versions are not saved yet.
    changed: BTreeSet<String>,
    has_received: bool,
    /// Our signing key, if lost changes are reported.
    author: Option<PublicKey>,
    decisive_member: Option<&'static str>,
    replaced: Replaced,
    erased: ErasedKeys,
}

pub(super) fn versions_space(namespace: &str) -> String {
    format!("firm-versions {namespace}")
}

impl Replica {
    fn load(store: &LocalStore, shared: &Shared, author: Option<PublicKey>) -> Result<Self> {
        let saved = store
            .list_with_damaged::<Version>(&versions_space(shared.namespace))?
            .into_iter();
        let mut versions: Versions = saved.filter_map(|(key, version)| Some((key, version?))).collect();
        let mut units = Entries::new();
        if let Some(layout) = shared.layout {
            // Here a damaged entry is an error, since a unit without it would replace the others' sound one.
            let stored = store.list(shared.namespace)?.into_iter();
            units = (layout.to_units)(stored.map(|(key, value, time)| (key, (value, time.millis()))).collect())?;
        } else {
            for (key, value, time) in store.list_dated(shared.namespace)? {
                if let Some(value) = value {
                    units.insert(key, (value, time));
                } else {
                    // Damage is no deletion: the mail brings the value back.
                    versions.remove(&key);
                }
            }
        }
        Ok(Self {
            units,
            versions,
            changed: BTreeSet::new(),
            has_received: false,
            author,
            decisive_member: shared.decisive_member,
            replaced: Replaced::new(),
            erased: ErasedKeys::load(store, shared.namespace)?,
        })
    }

    /// Gives a new version to each unit that was written or deleted here.
    fn find_own_changes(&mut self) {
        let now = SystemClock.now().millis();
        let keys: BTreeSet<String> = self.units.keys().chain(self.versions.keys()).cloned().collect();
        for key in keys {
            let unit = self.units.get(&key);
            let hash = unit.map(|(value, _)| Hash::of(value.to_string().as_bytes()));
            let time = unit.map_or(now, |(_, time)| *time);
            let version = match self.versions.get(&key) {
                Some(before) if before.hash == hash => continue,
                Some(before) => before.next(time, hash, self.author),
                None => Version {
                    time,
                    hash,
                    by: self.author,
                    ..Version::default()
                },
            };
            self.versions.insert(key.clone(), version);
            self.changed.insert(key);
        }
    }

    /// Whether a newer version overturns what a person decided here, without its writer having seen that.
    fn is_overturned(&self, key: &str, newer: &Version, value: &Value) -> bool {
        let Some(ours) = self.versions.get(key) else {
            return false;
        };
        let differs = match self.decisive_member {
            Some(member) => self.units.get(key).and_then(|(own, _)| own.get(member)) != value.get(member),
            None => ours.hash != newer.hash,
        };
        let was_entered_here = self.author.is_some() && ours.by == self.author;
        differs && was_entered_here && newer.by != ours.by && !newer.builds_on(ours)
    }

    /// Takes the newer units of a batch, and returns the versions of all.
    fn merge(&mut self, batch: Batch) -> Versions {
        let mut listed = Versions::new();
        for (key, (version, value)) in batch {
            let is_newer = self.versions.get(&key).is_none_or(|ours| *ours < version);
            if is_newer && !self.erased.covers(&key, version.time) {
                if let Some(by) = version.by
                    && self.is_overturned(&key, &version, &value)
                {
                    self.replaced.insert(key.clone(), by);
                }
                self.units.remove(&key);
                if version.hash.is_some() {
                    self.units.insert(key.clone(), (value, version.time));
                }
                self.versions.insert(key.clone(), version.clone());
                self.changed.insert(key.clone());
                self.has_received = true;
            }
            listed.insert(key, version);
        }
        listed
    }

    /// Returns false if the namespace was written meanwhile, which brings another round.
    fn save(&self, store: &LocalStore, shared: &Shared, position: JournalPosition) -> Result<bool> {
        let space = versions_space(shared.namespace);
        let mut writes = Vec::new();
        for key in &self.changed {
            writes.push((space.as_str(), key.clone(), Some(json!(self.versions.get(key)))));
        }
        if !self.replaced.is_empty() {
            let earlier = store.get_as::<Replaced>(replaced::NAMESPACE, shared.namespace)?;
            let all: Replaced = earlier.into_iter().flatten().chain(self.replaced.clone()).collect();
            writes.push((replaced::NAMESPACE, shared.namespace.to_owned(), Some(json!(all))));
        }
        if self.has_received {
            let mut wanted: BTreeMap<String, Value> = match shared.layout {
                Some(layout) => (layout.to_stored)(&self.units)?,
                None => self
                    .units
                    .iter()
                    .map(|(key, (value, _))| (key.clone(), value.clone()))
                    .collect(),
            };
            for (key, stored) in store.list_with_damaged::<Value>(shared.namespace)? {
                let value = wanted.remove(&key);
                if value != stored {
                    writes.push((shared.namespace, key, value));
                }
            }
            writes.extend(
                wanted
                    .into_iter()
                    .map(|(key, value)| (shared.namespace, key, Some(value))),
            );
        }
        Ok(writes.is_empty() || store.write_if_unchanged(shared.namespace, position, &writes)?)
    }

    /// The units other than those in `sent`, in batches that fit one mail unless a single unit is larger.
    fn into_batches(mut self, sent: &BTreeSet<String>) -> Vec<Batch> {
        let mut batches = Vec::new();
        let mut batch = Batch::new();
        let mut bytes = 0;
        for (key, version) in self.versions.into_iter().filter(|(key, _)| !sent.contains(key)) {
            let value = self.units.remove(&key).map(|(value, _)| value).unwrap_or_default();
            let size = key.len() + VERSION_BYTES + value.to_string().len();
            if bytes + size > PART_BYTES {
                batches.push(std::mem::take(&mut batch));
                bytes = 0;
            }
            bytes += size;
            batch.insert(key, (version, value));
        }
        batches.push(batch);
        batches.retain(|batch| !batch.is_empty());
        batches
    }
}

/// The parts of each batch. Any member can send us mail of this topic, so only our own counts.
fn held_parts(workspace: &Workspace, topic: &str) -> Result<BTreeMap<Hash, Vec<Part>>> {
    let us = workspace.party();
    let mut parts = BTreeMap::<Hash, Vec<Part>>::new();
    for (_, mail) in workspace
        .local_store
        .list_with_damaged::<Mail>(&node::topic_space(topic))?
    {
        if let Some(mail) = mail.filter(|mail| mail.from == us)
            && let Ok(part) = Part::deserialize(&mail.body)
        {
            parts.entry(part.batch).or_default().push(part);
        }
    }
    Ok(parts)
}

/// `position` is from before anything was read.
pub(super) fn run(workspace: &Workspace, network: &Network, shared: &Shared, position: JournalPosition) -> Result<()> {
    let store = &workspace.local_store;
    let topic = shared.topic();
    let author = workspace.public_key(&workspace.identity().key);
    let mut replica = Replica::load(store, shared, author.filter(|_| shared.is_entered))?;
    replica.find_own_changes();
    let mut held = Vec::new();
    for (id, parts) in held_parts(workspace, &topic)? {
        held.extend(batch::from_parts(parts).map(|batch| (id, replica.merge(batch))));
    }
    if !replica.save(store, shared, position)? {
        return Ok(());
    }
    if replica.has_received {
        workspace.listeners.emit_session_changed();
    }
    // A batch goes as soon as one of its units is replaced, so that no mail keeps a value that was erased.
    let mut sent = BTreeSet::new();
    let mut outdated = BTreeSet::new();
    for (id, listed) in held {
        if listed
            .iter()
            .all(|(key, version)| replica.versions.get(key) == Some(version))
        {
            sent.extend(listed.into_keys());
        } else {
            outdated.insert(id);
        }
    }
    for batch in replica.into_batches(&sent) {
        for part in batch::to_parts(&batch)? {
            network.send_mail(&[workspace.party()], &topic, json!(part))?;
        }
    }
    if !outdated.is_empty() {
        network.erase_mail(&topic, |mail| {
            Hash::deserialize(&mail.body["batch"]).is_ok_and(|id| outdated.contains(&id))
        })?;
    }
    Ok(())
}
