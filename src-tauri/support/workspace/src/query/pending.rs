//! A view of the confirmed state with the unconfirmed records of the outbox applied on top.

use super::outbox::OutboxSnapshot;
use super::timeline::{self, DecodedRecord};
use super::view_types::View;
use super::{disclosed, views, voided};
use crate::open_ledger::Workspace;
use crate::records::texts;
use base::error::Result;
use ledger::{Record, Subject};
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::shared::corrections::void_pairs;
use systems::{Entry, HasSubjectType, State, SubjectType};

/// The ledger as it will be once the outbox is confirmed. It keeps what it has read of the outbox, so share one among
/// the reads of a loop, and take a new one after signing.
#[derive(Clone)]
pub struct PendingView<'a> {
    pub workspace: &'a Workspace,
    outbox: Arc<OutboxSnapshot>,
}

/// A subject with its pending records applied.
pub struct PendingSubject {
    pub entry: Entry,
    /// The records from which its view is built, confirmed ones first.
    pub records: Vec<DecodedRecord>,
    /// How many of `records` are confirmed.
    pub confirmed: usize,
    /// Whether voids and their originals were left out of `records`.
    pub has_voids: bool,
}

impl PendingSubject {
    fn without_voids(subject: &Subject, entry: Entry, mut records: Vec<DecodedRecord>, confirmed: usize) -> Self {
        let pairs = void_pairs(subject, records.iter().map(|decoded| &decoded.stored.record));
        let stands = |decoded: &DecodedRecord| !pairs.contains(&decoded.stored.record.id());
        let confirmed = records.iter().take(confirmed).filter(|decoded| stands(decoded)).count();
        records.retain(stands);
        Self {
            entry,
            records,
            confirmed,
            has_voids: !pairs.is_empty(),
        }
    }
}

/// Leaves out what was confirmed since the outbox was read, which would count twice.
fn append_pending(records: &mut Vec<DecodedRecord>, mut waiting: Vec<DecodedRecord>) {
    waiting.retain(|new| {
        records
            .iter()
            .all(|old| old.stored.record.id() != new.stored.record.id())
    });
    records.extend(waiting);
}

impl Workspace {
    /// Reads subjects with their unconfirmed records applied.
    pub fn pending(&self) -> PendingView<'_> {
        PendingView {
            workspace: self,
            outbox: self.carried.derivation_outbox.clone().unwrap_or_default(),
        }
    }
}

impl PendingView<'_> {
    /// Unconfirmed records, signed here or received from peers, oldest first.
    pub fn outbox(&self) -> Result<&[Record]> {
        self.outbox.records(&self.workspace.node)
    }

    /// The unconfirmed records of a subject, oldest first.
    pub fn outbox_of(&self, subject: &Subject) -> Result<&[Record]> {
        self.outbox.records_of(&self.workspace.node, subject)
    }

    /// Like [`Self::outbox_of`], with their bodies.
    pub fn unconfirmed(&self, subject: &Subject) -> Result<Vec<DecodedRecord>> {
        timeline::pending_records(self.workspace, self.outbox_of(subject)?, subject)
    }

    /// The subjects that the outbox writes, with their entries as validators will see them: nothing sealed is opened.
    pub fn written(&self) -> Result<Vec<(&Subject, &Entry)>> {
        // The records first, or one that is confirmed in between would be in neither.
        self.outbox()?;
        let mut written = Vec::new();
        for (subject, entry) in self.outbox.entries(&self.workspace.node)? {
            if !self.outbox_of(subject)?.is_empty() {
                written.push((subject, entry));
            }
        }
        Ok(written)
    }

    /// The state of a subject, with its name if that is sealed; of withheld goods, what their disclosure shows.
    pub fn state(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        let node = &self.workspace.node;
        let is_written = self.outbox.writes(node, subject)?;
        let entry = if is_written {
            self.outbox.entry(node, subject)
        } else if let Some(state) = self.workspace.confirmed_state(subject)? {
            return Ok(Some(state));
        } else {
            self.outbox.proved_entry(node, subject)
        };
        let entry = match entry {
            // A node that has stopped validates nothing, and still shows what is confirmed.
            Err(_) if node.halt_reason().is_some() => None,
            entry => entry?,
        };
        match entry {
            Some(entry) => self.workspace.named_state(subject, entry.state).map(Some),
            None if is_written => self.workspace.confirmed_state(subject),
            None => Ok(None),
        }
    }

    /// What a subject's own records amount to, and how many they are. A disclosure does not stand in for them, and a
    /// sealed name is not filled in.
    pub fn entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        let entry = self.outbox.entry(&self.workspace.node, subject)?;
        entry.map(|entry| texts::open_entry(self.workspace, entry)).transpose()
    }

    /// The entry of a subject with the records from which its view is built.
    pub fn find(&self, subject: &Subject) -> Result<Option<PendingSubject>> {
        let waiting = self.unconfirmed(subject)?;
        let entry = if waiting.is_empty() {
            self.workspace.node.entry(subject)?
        } else {
            self.entry(subject)?
        };
        let Some(entry) = entry else { return Ok(None) };
        let mut records = views::view_records(self.workspace, subject, &entry)?;
        let confirmed = records.len();
        append_pending(&mut records, waiting);
        if records.len() > confirmed {
            timeline::open_profiles(self.workspace, &mut records)?;
        }
        let entry = texts::open_entry(self.workspace, entry)?;
        Ok(Some(PendingSubject::without_voids(subject, entry, records, confirmed)))
    }

    /// Like [`Self::find`] for many shipments, with their records as they were signed: the packages
    /// of reservations are not joined. Unknown subjects are left out.
    pub fn find_shipments(&self, subjects: &[Subject]) -> Result<BTreeMap<Subject, PendingSubject>> {
        let is_shipment = |subject: &&Subject| subject.is_a(SubjectType::Shipment);
        let subjects: Vec<Subject> = subjects.iter().filter(is_shipment).cloned().collect();
        // The outbox first, or a record that is confirmed in between would be in neither.
        self.outbox()?;
        let mut histories = self.workspace.node.histories(&subjects)?;
        let mut found = BTreeMap::new();
        for subject in subjects {
            let (entry, stored) = histories.remove(&subject).unzip();
            let records = stored
                .into_iter()
                .flatten()
                .map(|stored| timeline::decode(self.workspace, stored));
            let mut records = records.collect::<Result<Vec<DecodedRecord>>>()?;
            let confirmed = records.len();
            append_pending(&mut records, self.unconfirmed(&subject)?);
            let entry = if records.len() == confirmed {
                entry
            } else {
                self.entry(&subject)?
            };
            let Some(entry) = entry else { continue };
            let entry = texts::open_entry(self.workspace, entry)?;
            let shipment = PendingSubject::without_voids(&subject, entry, records, confirmed);
            found.insert(subject, shipment);
        }
        Ok(found)
    }

    /// The subject as its page shows it.
    pub fn view(&self, subject: &Subject) -> Result<Option<View>> {
        match self.find(subject)? {
            Some(found) => views::build_view(self, subject, &found.entry, &found.records),
            None => Ok(None),
        }
    }

    /// Like [`Self::view`], but of withheld goods what was disclosed to us.
    pub fn view_or_disclosure(&self, subject: &Subject) -> Result<Option<View>> {
        match disclosed::view(self.workspace, subject)? {
            Some(goods) => Ok(Some(View::Disclosed(Box::new(goods)))),
            None => self.view(subject),
        }
    }

    /// The confirmed and pending records of a subject that are not void, oldest first.
    pub fn history(&self, subject: &Subject) -> Result<Vec<DecodedRecord>> {
        let mut records = self.signed_history(subject)?;
        voided::remove(subject, &mut records);
        Ok(records)
    }

    /// Like [`Self::history`], with voids and their originals.
    pub fn signed_history(&self, subject: &Subject) -> Result<Vec<DecodedRecord>> {
        let waiting = self.unconfirmed(subject)?;
        let mut records = timeline::signed_history(self.workspace, subject)?;
        append_pending(&mut records, waiting);
        Ok(records)
    }
}
