//! Notes on which version each of this computer's edits builds, until it is known that no colleague's came in between.

use super::details::{DetailsReader, MergeRules};
use super::shape::AMENDMENT;
use crate::open_ledger::Workspace;
use crate::query::searches;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use ledger::{Hash, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::amendment::amended_subject;
use systems::{HasSubjectType, KindId, Payload, SubjectType};

/// The local store's namespace for the edits, by record.
const NAMESPACE: &str = "unsettled-edits";
/// The namespace for the edits that were rejected, whose copies build on the same version.
const REJECTED_NAMESPACE: &str = "rejected-edits";

/// The rules of the details or publications with this name; `None` if their versions are not merged.
fn declared_rules(workspace: &Workspace, name: &str, is_publication: bool) -> Option<MergeRules> {
    let lists = workspace.systems.details.iter();
    lists
        .flat_map(|list| list.iter())
        .find(|declared| declared.name == name && declared.is_publication == is_publication)?
        .rules()
}

/// What an edit replaces.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Target {
    /// The subject whose history holds its versions.
    pub subject: Subject,
    /// The name of the sealed details or the topic of the publication; `None` for an amendment.
    pub details: Option<String>,
}

impl Target {
    pub fn of(workspace: &Workspace, record: &Record) -> Option<Self> {
        if record.kind().as_str() == KindId::Published.text()
            && let Ok(Payload::Published(published)) = Payload::parse(record.kind(), record.body_json())
        {
            let target = Self {
                subject: published.about,
                details: Some(published.topic),
            };
            return declared_rules(workspace, target.name()?, true)
                .is_some()
                .then_some(target);
        }
        let (subject, details) = match record.subjects() {
            [notes] if notes.is_a(SubjectType::Notes) => {
                let mut names = record.commits().iter().map(|commitment| &commitment.name);
                (
                    notes,
                    Some(
                        names
                            .find(|name| declared_rules(workspace, name, false).is_some())?
                            .clone(),
                    ),
                )
            }
            _ => (amended_subject(record)?, None),
        };
        Some(Self {
            subject: subject.clone(),
            details,
        })
    }

    /// The name of the sealed details, or the topic without its key.
    pub fn name(&self) -> Option<&str> {
        self.details.as_deref()?.split('/').next()
    }

    pub fn rules(&self, workspace: &Workspace) -> Result<MergeRules> {
        let Some(name) = self.name() else {
            return Ok(MergeRules::of(AMENDMENT));
        };
        declared_rules(workspace, name, self.is_publication()).ok_or_else(|| ErrorCode::BadRecord.into())
    }

    pub fn is_publication(&self) -> bool {
        self.details.is_some() && !self.subject.is_a(SubjectType::Notes)
    }
}

/// An amendment, or a version of sealed details or of a publication, that was signed here.
#[derive(Clone, Serialize, Deserialize)]
pub struct Edit {
    pub record: Hash,
    target: Target,
    /// The version that it was made from; `None` for the original record, or if there were no details.
    pub base: Option<Hash>,
    pub signed: Time,
    /// Its position among the records that were signed together.
    position: usize,
}

/// Notes the edits among records that are about to be submitted.
pub fn note(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let with_target = |record: &Record| Some((Target::of(workspace, record)?, record.id()));
    let new: Vec<(Target, Hash)> = records.iter().filter_map(with_target).collect();
    if new.is_empty() || !workspace.is_alliance() {
        return Ok(());
    }
    let reader = DetailsReader::new(workspace)?;
    let signed = workspace.clock.now();
    let mut newest = BTreeMap::new();
    newest.extend(reader.pending.outbox()?.iter().filter_map(with_target));
    let mut edits = Vec::new();
    for (position, (target, record)) in new.into_iter().enumerate() {
        let base = match (newest.insert(target.clone(), record), &target.details) {
            (Some(pending), _) => Some(pending),
            (None, _) if target.is_publication() => {
                let published = searches::of_kinds(workspace, &target.subject, &[KindId::Published])?;
                let mut versions = published.iter().rev().filter_map(|stored| with_target(&stored.record));
                versions.find(|(other, _)| *other == target).map(|(_, version)| version)
            }
            (None, Some(name)) => reader.newest_with(&target.subject, name)?.map(|version| version.id()),
            (None, None) => {
                (workspace.node.entry(&target.subject)?).and_then(|entry| Some(entry.state.version()?.record))
            }
        };
        let edit = Edit {
            record,
            target,
            base,
            signed,
            position,
        };
        edits.push((record.to_string(), json!(edit)));
    }
    Ok(workspace.local_store.put_all(NAMESPACE, edits.into_iter())?)
}

/// Like [`note`], for pairs of a rejected record and its replacement. That was made from its original's base, and not
/// from the version that is now the newest.
pub fn note_replacements(workspace: &Workspace, replaced: &[(&Record, &Record)]) -> Result<()> {
    let store = &workspace.local_store;
    let find = |id: Hash| -> Result<Option<Edit>> {
        let noted = store.get_as::<Edit>(NAMESPACE, &id.to_string())?;
        Ok(noted.or(store.get_as::<Edit>(REJECTED_NAMESPACE, &id.to_string())?))
    };
    let copies: BTreeMap<Hash, Hash> = replaced.iter().map(|(old, new)| (old.id(), new.id())).collect();
    let mut inherited = Vec::new();
    let mut others = Vec::new();
    for (old, new) in replaced {
        let Some(target) = Target::of(workspace, new) else {
            continue;
        };
        let Some(mut edit) = find(old.id())?.filter(|edit| edit.target == target && target.details.is_some()) else {
            others.push((*new).clone());
            continue;
        };
        // An edit holds the changes of a base that does not count.
        while let Some(base) = edit.base
            && !copies.contains_key(&base)
            && workspace.node.known_record(&base)?.is_none()
            && let Some(skipped) = find(base)?
        {
            edit.base = skipped.base;
        }
        edit.base = edit.base.map(|base| copies.get(&base).copied().unwrap_or(base));
        (edit.record, edit.signed, edit.position) = (new.id(), workspace.clock.now(), inherited.len());
        inherited.push((new.id().to_string(), json!(edit)));
    }
    note(workspace, &others)?;
    Ok(store.put_all(NAMESPACE, inherited.into_iter())?)
}

/// Notes the edits that go back to a restored main computer, each with its base. They precede those of the outbox.
pub fn note_returned(workspace: &Workspace, returned: &[(&Record, Option<Hash>)]) -> Result<()> {
    let signed = returned.iter().map(|(record, _)| record.claimed()).min();
    let edits = returned.iter().enumerate().filter_map(|(position, (record, base))| {
        let edit = Edit {
            record: record.id(),
            target: Target::of(workspace, record)?,
            base: *base,
            signed: signed?,
            position,
        };
        Some((edit.record.to_string(), json!(edit)))
    });
    Ok(workspace.local_store.put_all(NAMESPACE, edits)?)
}

/// The noted edits, in signing order.
pub fn noted(workspace: &Workspace) -> Result<BTreeMap<Target, Vec<Edit>>> {
    let mut all: BTreeMap<Target, Vec<Edit>> = BTreeMap::new();
    for (_, stored, _) in workspace.local_store.list(NAMESPACE)? {
        let edit: Edit = base::json::from_value(stored).map_err(UserError::bad_reply)?;
        all.entry(edit.target.clone()).or_default().push(edit);
    }
    for edits in all.values_mut() {
        edits.order_by_key(|edit| (edit.signed, edit.position));
    }
    Ok(all)
}

pub fn forget(workspace: &Workspace, edits: &[Edit]) -> Result<()> {
    if edits.is_empty() {
        return Ok(());
    }
    let rejected: BTreeSet<Hash> = workspace
        .node
        .rejected_records()?
        .iter()
        .map(|rejected| rejected.record.id())
        .collect();
    if !rejected.is_empty() {
        let kept = edits.iter().filter(|edit| rejected.contains(&edit.record));
        workspace.local_store.put_all(
            REJECTED_NAMESPACE,
            kept.map(|edit| (edit.record.to_string(), json!(edit))),
        )?;
    }
    let keys = edits.iter().map(|edit| edit.record.to_string());
    Ok(workspace.local_store.delete_all(NAMESPACE, keys)?)
}
