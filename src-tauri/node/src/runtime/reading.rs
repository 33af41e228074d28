//! The reading rules on a running node: what a party may read of a full node, and what is withheld from a light node.

use crate::chain::evidence::EvidenceDraft;
use crate::error::{NodeError, Result};
use crate::reading::Gate;
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::store::WithheldMark;
use ledger::{Hash, Party, PublicKey, Subject, Time};
use std::collections::BTreeSet;
use systems::Entry;
use systems::access::{Reading, ReadingReason};

/// Blocks served at once to a former validator.
const MAX_TERM_STEP: u64 = 64;

/// Whom a validator serves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asking {
    /// A validator in force or voted in, which reads everything.
    Validator,
    /// A party's device, or a key without a certificate that counts.
    Reader(Option<Party>),
}

impl Driver {
    /// The vote keys in force or voted in.
    pub(crate) fn seated_keys(&self) -> BTreeSet<PublicKey> {
        let sets = [self.chain.validators(), self.chain.next_validators()].into_iter();
        let keys = sets.flat_map(|set| set.validators()).map(|validator| validator.key);
        keys.collect()
    }

    /// The reader's party and the time at which its grants are judged, so that they expire on an idle ledger too; `None`
    /// for a validator.
    pub(crate) fn checked_reader(&self, asking: Asking) -> Option<(Option<Party>, Time)> {
        match asking {
            Asking::Reader(party) => Some((party, self.chain.next_block_time(self.wall_time()))),
            Asking::Validator => None,
        }
    }
}

impl Node {
    /// The time at which grants are judged.
    pub(crate) fn reading_time(&self) -> Time {
        let now = self.clock.now();
        self.head().map_or(now, |head| head.time.max(now))
    }

    /// Runs `read` with the access of a party, or of anybody, to the confirmed ledger.
    pub(crate) fn with_gate<T>(&self, reader: Option<Party>, read: impl FnOnce(&Gate<'_>) -> Result<T>) -> Result<T> {
        self.read(|store| self.reader_index.with_gate(store, (reader, self.reading_time()), read))
    }

    /// Brings the index of readers up to date ahead of the next request.
    pub(crate) fn update_reader_index(&self) -> Result<()> {
        self.read(|store| self.reader_index.update(store))
    }

    /// Like [`Self::update_reader_index`], but while more records are on their way it waits for a full batch.
    pub(crate) fn update_reader_index_in_background(&self) -> Result<()> {
        let is_busy = self.shared.gauges.read().mempool_len > 0;
        if is_busy {
            self.read(|store| self.reader_index.update_in_bulk(store))
        } else {
            self.update_reader_index()
        }
    }

    /// Call this before stopping the network for good, or that waits for a rebuild of the index of readers.
    pub fn interrupt_reader_rebuild(&self) {
        self.reader_index.interrupt_rebuild();
    }

    /// How many records the index of readers has taken in. A request waits for the rest.
    #[must_use]
    pub fn records_indexed_for_readers(&self) -> u64 {
        self.reader_index.indexed_records()
    }

    /// What a party, or anybody, may read of a subject on this full node; nothing if it does not exist.
    pub fn may_read(&self, reader: Option<&Party>, subject: &Subject) -> Result<Reading> {
        let reading = self.with_gate(reader.copied(), |gate| gate.reading(subject))?;
        Ok(self.entry(subject)?.map_or(Reading::None, |_| reading))
    }

    /// Whether a party has to do with a shipment only as its forwarder, to which its goods are not disclosed.
    pub fn only_forwards(&self, party: &Party, shipment: &Subject) -> Result<bool> {
        let has_forwarder = |entry: Entry| entry.state.shipment().is_some_and(|facts| facts.forwarder.is_some());
        if !self.entry(shipment)?.is_some_and(has_forwarder) {
            return Ok(false);
        }
        self.with_gate(Some(*party), |gate| gate.only_forwards(shipment))
    }

    /// Other firms' subjects in which a party has gained or lost a stake above a height, with what it may read of them.
    pub fn stakes_changed_above(&self, reader: &Party, height: u64) -> Result<Vec<(Subject, Reading)>> {
        self.with_gate(Some(*reader), |gate| gate.others_changed_above(height))
    }

    /// Hides exactly those rows whose subjects pass a test from all tables, searches and the read model. It waits for
    /// the indexer, so neither a commit listener nor a query may call it.
    pub fn hide_rows(&self, is_hidden: impl FnMut(&Subject) -> Result<bool>) -> Result<()> {
        self.wait_for_views();
        self.views.hide_rows(is_hidden)
    }

    /// The firms that read a subject under the reading rules, or get its disclosure, each with the reason. A light node
    /// knows only the reasons in the records that it holds.
    pub fn readers_of(&self, subject: &Subject) -> Result<Vec<(Party, ReadingReason)>> {
        let now = self.reading_time();
        self.read(|store| self.reader_index.readers_of(store, subject, now))
    }

    /// Whether this light node holds a copy of a subject that validators no longer serve to it.
    pub fn is_outdated_copy(&self, subject: &Subject) -> Result<bool> {
        Ok(self.is_withheld(subject)? && self.entry(subject)?.is_some())
    }

    /// Derives again what is shown of copies that became outdated or current without a record.
    pub fn refresh_copies(&self, subjects: &BTreeSet<Subject>) -> Result<()> {
        self.read_with_archive(|ledger| self.views.rewrite(ledger, subjects))
    }

    /// The followed subjects that validators did not serve to this light node, sorted. They may not exist.
    pub fn withheld_subjects(&self) -> Result<Vec<Subject>> {
        self.read_with_archive(|store| {
            let mut withheld = Vec::new();
            for subject in store.marked_withheld()? {
                if store.is_withheld(&subject)? {
                    withheld.push(subject);
                }
            }
            Ok(withheld)
        })
    }

    /// Whether validators did not serve a subject to this light node. If it has a state here, that is not current.
    pub fn is_withheld(&self, subject: &Subject) -> Result<bool> {
        self.read_with_archive(|store| store.is_withheld(subject))
    }

    /// The subscribers of a withheld subject, as validators or a contact named them. `has_state`: a state of it is at
    /// hand, which then counts unless validators agree that it is no longer current.
    pub fn withheld_subscribers(&self, subject: &Subject, has_state: bool) -> Result<Option<Vec<Subject>>> {
        let mark = self.read_with_archive(|store| store.withheld_mark(subject))?;
        let mark = mark.filter(|mark: &WithheldMark| mark.applies(has_state));
        Ok(mark.and_then(|mark| mark.subscribers))
    }

    /// The evidence about a subject, or with `state_only` the proof of its state, for a peer.
    ///
    /// # Errors
    /// [`NodeError::Withheld`] if the subject does not exist or the file would hold one that the peer may not read.
    pub(crate) fn evidence_for(&self, asking: Asking, subject: &Subject, state_only: bool) -> Result<Vec<u8>> {
        // First, so that the snapshot is not open during a long update.
        self.update_reader_index()?;
        let take = move |driver: &Driver| (driver.checked_reader(asking), driver.halt);
        let draft = self.with_snapshot(take, |snapshot, (reader, halt)| {
            let is_readable = |gate: &Gate<'_>| is_closure_readable(gate, subject, state_only);
            if let Some(reader) = reader
                && !self.reader_index.with_gate(snapshot.store, reader, is_readable)?
            {
                return Err(NodeError::Withheld(subject.to_string()));
            }
            if state_only {
                EvidenceDraft::of_state(snapshot, halt, subject)
            } else {
                EvidenceDraft::of_history(snapshot, halt, subject)
            }
        })?;
        self.read(|store| draft.finish(store, self.genesis(), Vec::new()))
    }

    /// The first height from `from` on at which a key was not a validator's, looking no further than one response.
    pub(crate) fn end_of_term(&self, vote: &PublicKey, from: u64) -> Result<u64> {
        let mut height = from;
        while height - from < MAX_TERM_STEP && height < u64::MAX && self.validators_of(height)?.get(vote).is_some() {
            height += 1;
        }
        Ok(height)
    }

    /// The height and block index of each record that is confirmed and that the peer may read.
    pub(crate) fn record_positions_for(&self, asking: Asking, ids: &[Hash]) -> Result<Vec<Option<(u64, u32)>>> {
        let Asking::Reader(party) = asking else {
            return ids.iter().map(|id| self.record_position(id)).collect();
        };
        let records = ids.iter().map(|id| self.record(id)).collect::<Result<Vec<_>>>()?;
        self.with_gate(party, |gate| {
            let mut positions = Vec::with_capacity(records.len());
            for stored in &records {
                positions.push(match stored {
                    Some(stored) if gate.may_read_record(&stored.record)? => Some((stored.height, stored.index)),
                    _ => None,
                });
            }
            Ok(positions)
        })
    }
}

/// Whether a subject exists and may be read whole, and unless `alone` all that it links to. The rest of the closure,
/// its authors' parties, is public.
fn is_closure_readable(gate: &Gate<'_>, about: &Subject, alone: bool) -> Result<bool> {
    let mut open = vec![about.clone()];
    let mut seen = BTreeSet::new();
    while let Some(subject) = open.pop() {
        if !seen.insert(subject.clone()) {
            continue;
        }
        match (gate.is_whole(&subject)?, gate.state(&subject)) {
            (true, Some(state)) if !alone => open.extend(state.links()),
            (true, Some(_)) => {}
            _ => return Ok(false),
        }
    }
    Ok(true)
}
