//! Finds the readings whose present meaning differs from the one under which something was signed. A reading is the
//! meaning given to a header, status text or question. Each use is noted under a key of two digests, `reading/meaning`,
//! so a key with the same first part and another second part shows a change.

use super::{answers, known, usage};
use base::error::Result;
use ledger::Subject;
use parcels::tracking::misread as parcel;
use parcels::tracking::misread::PARCEL_READING;
use shipping::journey::origin::{ChangedReadings, SHIPMENT_READING, UsedReading};
use shipping::tracking::misread as freight;
use std::collections::{BTreeMap, BTreeSet};
use workspace::firm_data::namespaces::STATUS_DISMISSED;
use workspace::open_ledger::Workspace;
use workspace::read_model::Role;

/// The changed readings, by where their earlier meanings were used.
#[derive(Default)]
pub(crate) struct Changes {
    pub(crate) freight: ChangedReadings,
    pub(crate) parcels: ChangedReadings,
    pub(crate) imports: ChangedReadings,
    /// The freight events that are not signed yet, often because of a wrong meaning.
    pub(crate) waiting: Vec<freight::WaitingEvent>,
}

impl Changes {
    pub(crate) fn find(workspace: &Workspace) -> Result<Self> {
        let mut present = BTreeMap::new();
        for (id, meaning) in known::meanings(&workspace.local_store)? {
            let reading = UsedReading::new(&id, &meaning);
            present.insert(reading.digest.clone(), reading);
        }
        if present.is_empty() {
            return Ok(Self::default());
        }
        let changed = |keys: Vec<String>, is_usable: fn(&str) -> bool| -> Result<ChangedReadings> {
            let mut changed = ChangedReadings::new();
            for key in keys {
                let found = key.split_once('/').and_then(|(digest, _)| present.get(digest));
                // It counts if the meaning differs, the new one can be signed, and the user has not chosen to keep the
                // old one.
                if let Some(reading) = found
                    && reading.key() != key
                    && is_usable(&reading.meaning)
                    && workspace
                        .local_store
                        .get(STATUS_DISMISSED, &dismissal(&key, &reading.meaning))?
                        .is_none()
                {
                    changed.insert(key, reading.meaning.clone());
                }
            }
            Ok(changed)
        };
        let keys = |role: Role| -> Result<Vec<String>> {
            Ok(role.targets(workspace, "")?.into_iter().map(|(key, _)| key).collect())
        };
        let waiting = freight::waiting_events(workspace)?;
        let mut freight_keys = keys(SHIPMENT_READING)?;
        freight_keys.extend(
            waiting
                .iter()
                .filter_map(|waiting| waiting.event.reading.as_ref())
                .map(UsedReading::key),
        );
        Ok(Self {
            waiting,
            freight: changed(freight_keys, |meaning| freight::kind_of(meaning).is_some())?,
            parcels: changed(keys(PARCEL_READING)?, |meaning| parcel::status_of(meaning).is_some())?,
            imports: changed(usage::keys(&workspace.local_store)?, |_| true)?,
        })
    }

    /// The shipments and parcels with a signed or waiting status that was read under an earlier meaning.
    pub(crate) fn subjects(&self, workspace: &Workspace) -> Result<BTreeSet<Subject>> {
        let mut subjects = BTreeSet::new();
        for (role, changed) in [(SHIPMENT_READING, &self.freight), (PARCEL_READING, &self.parcels)] {
            for key in changed.keys() {
                subjects.extend(role.subjects(workspace, key)?);
            }
        }
        let misread = self
            .waiting
            .iter()
            .filter(|waiting| freight::reread(&waiting.event, &self.freight).is_some());
        subjects.extend(misread.map(|waiting| waiting.shipment.clone()));
        Ok(subjects)
    }
}

/// Names the decision to keep what was signed under `key`, for as long as the reading has this meaning.
pub(crate) fn dismissal(key: &str, meaning: &str) -> String {
    UsedReading::new(key, meaning).key()
}

/// Undoing an import forgets its answers, since any of them may be wrong. Once a person has corrected the wrong answer,
/// this detaches the other answers from the affected imports, so that undoing keeps them.
pub(crate) fn keep_other_answers(workspace: &Workspace) -> Result<()> {
    let affected = usage::affected(workspace, &Changes::find(workspace)?.imports)?;
    if affected.is_empty() {
        return Ok(());
    }
    let files = affected.into_iter().map(|import| (import.id, import.name)).collect();
    answers::detach(&workspace.local_store, &files)
}
