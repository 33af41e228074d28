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
use systems::{Entry, State};

/// The *deals*: subject types that two firms can agree on by direct exchange, without a validator. They are shown with
/// their pending records applied.
const BILATERAL_TYPES: [&str; 7] = [
    "order",
    "invoice",
    "contract",
    "inquiry",
    "guarantee",
    "finance",
    "loan",
];

fn is_bilateral(subject: &Subject) -> bool {
    let type_name = subject.as_str().split(':').next();
    type_name.is_some_and(|type_name| BILATERAL_TYPES.contains(&type_name))
}

/// The confirmed state plus the outbox.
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

impl<'a> PendingView<'a> {
    pub fn new(workspace: &'a Workspace) -> Self {
        Self {
            workspace,
            outbox: OutboxSnapshot::pinned().unwrap_or_default(),
        }
    }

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

    fn pending_entries(&self) -> Result<&BTreeMap<Subject, Entry>> {
        self.outbox.entries(&self.workspace.node)
    }

    /// The confirmed state of a subject, or its pending state if it has no confirmed one.
    pub fn confirmed_or_new_state(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        if let Some(state) = self.workspace.confirmed_state(subject)? {
            return Ok(Some(state));
        }
        let entry = match self.pending_entries() {
            // A node that has stopped validates nothing, and still shows what is confirmed.
            Err(_) if self.workspace.node.halt_reason().is_some() => None,
            entries => entries?.get(subject),
        };
        entry
            .map(|entry| self.workspace.named_state(subject, Arc::clone(&entry.state)))
            .transpose()
    }

    /// The entry of a subject with pending records applied.
    pub fn entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        // In this order, or a record that is confirmed in between would be in neither.
        let pending = self.pending_entries()?.get(subject).cloned();
        let known = self.workspace.node.entry(subject)?;
        // An entry proved by evidence may be older than the one we have reached since.
        let newest = known.into_iter().chain(pending).max_by_key(|entry| entry.count);
        newest.map(|entry| texts::open_entry(self.workspace, entry)).transpose()
    }

    /// Looks up a subject, with pending records applied if its type is one of `BILATERAL_TYPES`.
    pub fn find_with_pending_deals(&self, subject: &Subject) -> Result<Option<PendingSubject>> {
        if is_bilateral(subject) {
            self.find_with_outbox(subject)
        } else {
            self.find_with_pending(subject, Vec::new())
        }
    }

    /// Like [`PendingView::find_with_pending_deals`], but applies pending records to any type of subject.
    pub fn find_with_outbox(&self, subject: &Subject) -> Result<Option<PendingSubject>> {
        self.find_with_pending(subject, self.unconfirmed(subject)?)
    }

    /// Like [`PendingView::find_with_outbox`] for many shipments, with their records as they were signed: the packages
    /// of reservations are not joined. Unknown subjects are left out.
    pub fn find_shipments(&self, subjects: &[Subject]) -> Result<BTreeMap<Subject, PendingSubject>> {
        let is_shipment = |subject: &&Subject| subject.as_str().starts_with("shipment:");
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
            let mut waiting = self.unconfirmed(&subject)?;
            waiting.retain(|new| {
                records
                    .iter()
                    .all(|old| old.stored.record.id() != new.stored.record.id())
            });
            let entry = if waiting.is_empty() {
                entry
            } else {
                self.entry(&subject)?
            };
            let Some(entry) = entry else { continue };
            let entry = texts::open_entry(self.workspace, entry)?;
            let confirmed = records.len();
            records.extend(waiting);
            let shipment = PendingSubject::without_voids(&subject, entry, records, confirmed);
            found.insert(subject, shipment);
        }
        Ok(found)
    }

    fn find_with_pending(
        &self,
        subject: &Subject,
        pending_records: Vec<DecodedRecord>,
    ) -> Result<Option<PendingSubject>> {
        let entry = if pending_records.is_empty() {
            self.workspace.node.entry(subject)?
        } else {
            self.entry(subject)?
        };
        let Some(entry) = entry else { return Ok(None) };
        let mut records = views::view_records(self.workspace, subject, &entry)?;
        let confirmed = records.len();
        append_pending(&mut records, pending_records);
        if records.len() > confirmed {
            timeline::open_profiles(self.workspace, &mut records)?;
        }
        let entry = texts::open_entry(self.workspace, entry)?;
        Ok(Some(PendingSubject::without_voids(subject, entry, records, confirmed)))
    }

    /// The view of a subject as [`PendingView::find_with_pending_deals`] returns it.
    pub fn view_with_pending_deals(&self, subject: &Subject) -> Result<Option<View>> {
        self.build_view(subject, self.find_with_pending_deals(subject)?)
    }

    /// Like [`PendingView::view_with_pending_deals`], but applies pending records to any type of subject.
    pub fn view_with_outbox(&self, subject: &Subject) -> Result<Option<View>> {
        self.build_view(subject, self.find_with_outbox(subject)?)
    }

    /// Like [`PendingView::view_with_outbox`], but of withheld goods what was disclosed to us.
    pub fn disclosure_or_view_with_outbox(&self, subject: &Subject) -> Result<Option<View>> {
        match disclosed::view(self.workspace, subject)? {
            Some(goods) => Ok(Some(View::Disclosed(Box::new(goods)))),
            None => self.view_with_outbox(subject),
        }
    }

    /// The state of a subject with its pending records applied. If it has none, this is the confirmed state, and the
    /// outbox is not replayed. If it has any, a sealed name is not filled in.
    pub fn state_with_outbox(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        if self.outbox_of(subject)?.is_empty() {
            return self.workspace.confirmed_state(subject);
        }
        Ok(self.entry(subject)?.map(|entry| entry.state))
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

    fn build_view(&self, subject: &Subject, found: Option<PendingSubject>) -> Result<Option<View>> {
        match found {
            Some(found) => views::build_view(self, subject, &found.entry, &found.records),
            None => Ok(None),
        }
    }
}
