//! Opens sealed profiles with the private fields that this device holds, and keeps their names in the views
//! (`docs/protocol.md`, section 27).

use super::subjects::parse_payload;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Opening, Record, Subject};
use node::{LocalStore, Node, OpenedName, PROFILE_COPIES_SPACE, PrivateValue};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::parties::sealed::{self, PROFILE_FIELD, SealedFields, is_sealed_field, profile_of};
use systems::view::has_generated_number;

/// Local store namespace of the subjects with sealed profiles that we read: true once the views have the final name.
const SUBJECTS_NAMESPACE: &str = "sealed-subjects";

/// Our own subjects whose newest profile has not arrived from the device that signed it. The lock also orders updates
/// of the names.
#[derive(Default)]
struct AwaitedProfiles(Mutex<BTreeSet<Subject>>);

/// A record with a profile, and its payload.
pub type Version = (Record, Payload);

/// The party or partner whose profile a record seals, wholly or in part.
pub fn sealed_subject(record: &Record) -> Option<&Subject> {
    let payload = (record.kind().system() == "parties").then(|| parse_payload(record))??;
    let is_sealed = profile_of(&payload)?.visibility.is_some() || !record.commits().is_empty();
    record.subjects().first().filter(|_| is_sealed)
}

/// The openings of a record that other firms sent us.
pub fn copies(workspace: &Workspace, record: &Hash) -> Result<Vec<Opening>> {
    Ok(workspace
        .local_store
        .get_as(PROFILE_COPIES_SPACE, &record.to_string())?
        .unwrap_or_default())
}

/// Replaces the copy of a record's field, or removes it.
pub fn set_copy(workspace: &Workspace, record: &Hash, name: &str, opening: Option<Opening>) -> Result<()> {
    let mut held = copies(workspace, record)?;
    held.retain(|known| known.name != name);
    held.extend(opening);
    let store = &workspace.local_store;
    let key = record.to_string();
    Ok(match held.is_empty() {
        true => store.delete(PROFILE_COPIES_SPACE, &key),
        false => store.put(PROFILE_COPIES_SPACE, &key, &json!(held)),
    }?)
}

/// The openings that we hold of a version of a profile.
pub fn held_openings(workspace: &Workspace, record: &Record) -> Result<Vec<Opening>> {
    let mut openings = match record.commits() {
        [] => Vec::new(),
        _ if *record.party() == workspace.party() => {
            workspace.private.checked_openings(&workspace.node, &record.id())?
        }
        _ => {
            let copies = copies(workspace, &record.id())?;
            node::check_openings(record, &copies)?;
            copies
        }
    };
    openings.retain(|opening| is_sealed_field(&opening.name));
    Ok(openings)
}

/// The values of openings, by name.
pub fn field_values<'a>(openings: impl IntoIterator<Item = &'a Opening>) -> SealedFields {
    let value = |opening: &Opening| Some((opening.name.clone(), PrivateValue::from_opening(opening)?.value));
    openings.into_iter().filter_map(value).collect()
}

/// Whether a record commits to a name or an address.
pub(crate) fn commits_to_profile(record: &Record) -> bool {
    record
        .commits()
        .iter()
        .any(|commitment| commitment.name == PROFILE_FIELD)
}

/// Opens the profiles among one subject's records, oldest first. A version whose own opening is missing shows that of
/// the one before.
pub fn open_with<'a>(
    records: impl IntoIterator<Item = (&'a Record, &'a mut Payload)>,
    held: impl Fn(&Record) -> Result<Vec<Opening>>,
) -> Result<()> {
    let mut fields = SealedFields::new();
    for (record, payload) in records {
        let Some(profile) = profile_of(payload) else { continue };
        let mut own = field_values(&held(record)?);
        if !own.contains_key(PROFILE_FIELD) && (profile.is_unlisted() || commits_to_profile(record)) {
            own.extend(fields.remove_entry(PROFILE_FIELD));
        }
        fields = own;
        sealed::open(payload, record.party(), &fields);
    }
    Ok(())
}

/// The confirmed records of a subject that have a profile, oldest first and not opened.
pub fn confirmed_versions(node: &Node, subject: &Subject) -> Result<Vec<Version>> {
    let history = node.history(subject, 0, u32::MAX)?.into_iter();
    Ok(history.filter_map(|stored| as_version(stored.record)).collect())
}

fn as_version(record: Record) -> Option<Version> {
    let payload = parse_payload(&record).filter(|payload| profile_of(payload).is_some())?;
    Some((record, payload))
}

/// The versions of profiles that are signed and not confirmed, by subject.
pub struct PendingVersions(BTreeMap<Subject, Vec<Record>>);

impl PendingVersions {
    /// Those in the outbox, and those among `signed`, which are about to be submitted.
    pub fn load(workspace: &Workspace, signed: &[Record]) -> Result<Self> {
        let mut found: BTreeMap<Subject, Vec<Record>> = BTreeMap::new();
        for record in workspace.pending().outbox()?.iter().chain(signed) {
            if let Some(subject) = record
                .subjects()
                .first()
                .filter(|_| record.kind().system() == "parties")
            {
                found.entry(subject.clone()).or_default().push(record.clone());
            }
        }
        Ok(Self(found))
    }

    /// All versions of a subject, oldest first and not opened.
    pub fn versions(&self, workspace: &Workspace, subject: &Subject) -> Result<Vec<Version>> {
        let mut versions = confirmed_versions(&workspace.node, subject)?;
        for record in self.0.get(subject).into_iter().flatten() {
            // It may have been confirmed since the outbox was read.
            if versions.iter().all(|(known, _)| known.id() != record.id()) {
                versions.extend(as_version(record.clone()));
            }
        }
        Ok(versions)
    }
}

/// What rows show of a subject with these opened versions.
fn opened_name(versions: &[Version]) -> Option<OpenedName> {
    let ((_, first), (_, newest)) = versions.first().zip(versions.last())?;
    let profile = profile_of(newest).filter(|profile| profile.is_unlisted())?;
    profile.name.texts().next()?;
    let partner = newest.partner().filter(|partner| partner.id.is_some());
    let [first_number, newest_number] = [first, newest].map(|version| version.partner().map(|named| &named.number));
    Some(OpenedName {
        name: profile.name.clone(),
        number: partner.map(|partner| partner.number.clone()),
        generated_number: has_generated_number(first) && first_number == newest_number,
    })
}

/// Brings the names of these subjects in the views up to date, including the records in `signed`.
pub fn refresh_names(workspace: &Workspace, subjects: &BTreeSet<Subject>, signed: &[Record]) -> Result<()> {
    if subjects.is_empty() {
        return Ok(());
    }
    let awaited = workspace.extension::<AwaitedProfiles>();
    let mut awaited = awaited.0.lock();
    let pending = PendingVersions::load(workspace, signed)?;
    let mut names = Vec::new();
    let mut marks = Vec::new();
    for subject in subjects {
        let mut versions = pending.versions(workspace, subject)?;
        let records = versions.iter_mut().map(|(record, payload)| (&*record, payload));
        match open_with(records, |record| held_openings(workspace, record)) {
            // Its own page reports the damage, which must not cost the others their names.
            Err(error) if error.code == ErrorCode::NodeDamaged => {
                names.push((subject.clone(), None));
                continue;
            }
            opened => opened?,
        }
        let is_awaited = match versions.last() {
            Some((newest, _)) if *newest.party() == workspace.party() && commits_to_profile(newest) => {
                !field_values(&held_openings(workspace, newest)?).contains_key(PROFILE_FIELD)
            }
            _ => false,
        };
        names.push((subject.clone(), opened_name(&versions)));
        let was_awaited = if is_awaited {
            !awaited.insert(subject.clone())
        } else {
            awaited.remove(subject)
        };
        if !(is_awaited && was_awaited) {
            marks.push((
                subject.to_string(),
                json!(!is_awaited && !pending.0.contains_key(subject)),
            ));
        }
    }
    let changed = workspace.node.set_opened_names(&names)?;
    workspace.local_store.put_all(SUBJECTS_NAMESPACE, marks.into_iter())?;
    drop(awaited);
    if !changed.is_empty() {
        let event = json!({ "event": "touched", "height": workspace.height(), "subjects": changed });
        workspace.listeners.emit(&event);
    }
    Ok(())
}

/// Our own subjects whose newest profile has not arrived on this device.
pub fn awaited_subjects(workspace: &Workspace) -> BTreeSet<Subject> {
    workspace.extension::<AwaitedProfiles>().0.lock().clone()
}

/// Whether we read a sealed profile of this subject.
pub fn is_read(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    Ok(workspace
        .local_store
        .get(SUBJECTS_NAMESPACE, subject.as_str())?
        .is_some())
}

/// Makes [`restore_names`] refresh the names that these records seal.
pub fn mark_names_outdated(store: &LocalStore, records: &[Record]) -> Result<()> {
    let subjects = records.iter().filter_map(sealed_subject);
    Ok(store.put_all(
        SUBJECTS_NAMESPACE,
        subjects.map(|subject| (subject.to_string(), json!(false))),
    )?)
}

/// Refreshes the names that the views may lack, since they were rebuilt or a record was never confirmed.
pub fn restore_names(workspace: &Workspace) -> Result<()> {
    let mut subjects = BTreeSet::new();
    for (subject, is_final, _) in workspace.local_store.list(SUBJECTS_NAMESPACE)? {
        let Ok(subject) = subject.parse::<Subject>() else {
            continue;
        };
        if is_final != true || workspace.node.opened_name(&subject)?.is_none() {
            subjects.insert(subject);
        }
    }
    refresh_names(workspace, &subjects, &[])
}
