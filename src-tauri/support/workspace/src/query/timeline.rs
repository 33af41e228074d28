//! Decodes stored records and turns them into timeline entries for display.

use super::{clerks, names, voided};
use crate::open_ledger::Workspace;
use crate::reads::Lookups;
use crate::records::compose::PrivateValues;
use crate::records::{captured, parts, pieces, private, profiles, texts};
use crate::signing::types::{RecordStatus, TimelineEntry};
use crate::{device, keys};
use base::convert::saturating_u32;
use base::error::Result;
use ledger::{Hash, Record, Subject};
use node::{ATTACHMENT_PREFIX, StoredRecord};
use std::collections::BTreeMap;
use systems::parties::sealed::{self, PROFILE_FIELD};
use systems::sealed_texts::TEXTS_FIELD;
use systems::shared::entitlement::field_scope;
use systems::shared::goods::LocalText;
use systems::shared::reservation::{self, is_reservation};
use systems::view::CommittedRecord;
use systems::{Alliance, BlockContext, KindId, Payload, State};

/// Records fetched per query.
const PAGE_SIZE: u32 = 500;

/// A stored record with its parsed body.
pub struct DecodedRecord {
    /// The record with its position in the chain.
    pub stored: StoredRecord,
    /// The parsed body. In a history, that of a closing record is the whole document.
    pub payload: Payload,
}

impl DecodedRecord {
    /// Borrows it in the form that the views of `systems` take.
    pub fn as_committed(&self) -> CommittedRecord<'_> {
        CommittedRecord {
            record: &self.stored.record,
            payload: &self.payload,
            height: self.stored.height,
            time: self.stored.time,
        }
    }

    /// Returns the subject's state after applying this record to `before`.
    pub fn state_after(&self, workspace: &Workspace, subject: &Subject, before: Option<&State>) -> Result<State> {
        let StoredRecord {
            record, height, time, ..
        } = &self.stored;
        let alliance = Alliance {
            profile: workspace.node.genesis().profile(),
            validators: workspace.node.validators_of(*height)?,
            rules: workspace.node.rule_set_at(*height)?,
        };
        let context = BlockContext {
            height: *height,
            time: *time,
            alliance: &alliance,
        };
        // A transition sees a closing record as it was signed, without its parts.
        let payload = Payload::parse(record.kind(), record.body_json())?;
        Ok(systems::apply(before, subject, record, &payload, &context))
    }
}

/// Parses the body of a stored record, and opens its sealed texts.
pub fn decode(workspace: &Workspace, stored: StoredRecord) -> Result<DecodedRecord> {
    let payload = texts::opened_payload(workspace, &stored.record)?;
    Ok(DecodedRecord { stored, payload })
}

/// Like [`decode`], and joins a closing record with its parts.
pub fn decode_whole(workspace: &Workspace, stored: StoredRecord) -> Result<DecodedRecord> {
    let DecodedRecord { stored, payload } = decode(workspace, stored)?;
    let payload = parts::join(workspace, payload, &[])?;
    Ok(DecodedRecord { stored, payload })
}

/// Returns the confirmed records of a subject, oldest first, without those that a confirmed void has taken back.
pub fn history(workspace: &Workspace, subject: &Subject) -> Result<Vec<DecodedRecord>> {
    let mut records = signed_history(workspace, subject)?;
    voided::remove(subject, &mut records);
    Ok(records)
}

/// Like [`history`], with voids and their originals: for timelines, evidence and replaying a state.
pub fn signed_history(workspace: &Workspace, subject: &Subject) -> Result<Vec<DecodedRecord>> {
    let mut records: Vec<DecodedRecord> = Vec::new();
    loop {
        let page = workspace.node.history(subject, records.len() as u64, PAGE_SIZE)?;
        let last = page.len() < PAGE_SIZE as usize;
        for stored in page {
            records.push(decode_whole(workspace, stored)?);
        }
        if last {
            return if is_reservation(subject) {
                Ok(records)
            } else {
                fold_reservations(workspace, records)
            };
        }
    }
}

/// Like [`history`] for goods, with all their records of some kinds, however many there are.
pub fn history_of_kinds(workspace: &Workspace, goods: &Subject, kinds: &[KindId]) -> Result<Vec<DecodedRecord>> {
    let stored = voided::standing_of_kinds(workspace, goods, kinds)?.into_iter();
    let records = stored.map(|stored| decode_whole(workspace, stored));
    fold_reservations(workspace, records.collect::<Result<_>>()?)
}

/// The record that has bound a reservation.
fn closing_record(workspace: &Workspace, reservation: &Subject) -> Result<Option<StoredRecord>> {
    let closed = match workspace.confirmed_state(reservation)?.as_deref() {
        Some(State::Reservation(state)) => state.closed,
        _ => None,
    };
    Ok(closed.map(|id| workspace.node.record(&id)).transpose()?.flatten())
}

/// Replaces the reservations in the history of goods by the packings and processings that bound them. These have only
/// the packages and inputs of those reservations, so that reading 500 lots does not join one document 500 times.
fn fold_reservations(workspace: &Workspace, records: Vec<DecodedRecord>) -> Result<Vec<DecodedRecord>> {
    let mut folded: Vec<DecodedRecord> = Vec::with_capacity(records.len());
    for decoded in records {
        let author = decoded.stored.record.party();
        let closing = match decoded.payload.reservation() {
            Some(part) => closing_record(workspace, &part.subject(author)?)?.map(|closing| (closing, part)),
            None => None,
        };
        let Some((closing, part)) = closing else {
            folded.push(decoded);
            continue;
        };
        let id = closing.record.id();
        let at = folded.iter().rposition(|known| known.stored.record.id() == id);
        let at = at.unwrap_or(folded.len());
        if at == folded.len() {
            folded.push(decode(workspace, closing)?);
        }
        reservation::join(&mut folded[at].payload, part);
    }
    Ok(folded)
}

/// Returns the id of the record that this payload corrects.
fn corrected_record(payload: &Payload) -> Option<Hash> {
    match payload {
        Payload::GoodsCorrected(corrected) => Some(corrected.record),
        Payload::ShipmentCorrected(corrected) => Some(corrected.record),
        _ => None,
    }
}

/// Returns the id of another party's record that this payload confirms.
fn confirmed_record(payload: &Payload) -> Option<Hash> {
    match payload {
        Payload::GoodsConfirmed(confirmed) => Some(confirmed.record),
        Payload::ShipmentConfirmed(confirmed) => Some(confirmed.record),
        Payload::HandoverAccepted(accepted) => Some(accepted.offer),
        _ => None,
    }
}

/// Confirmations and corrections that later records make of earlier ones.
#[derive(Default)]
pub struct Backlinks {
    /// Number of confirmations per record.
    confirmations: BTreeMap<Hash, u32>,
    /// The newest correction of each record.
    corrections: BTreeMap<Hash, Hash>,
    voids: BTreeMap<Hash, Hash>,
}

impl Backlinks {
    /// Collects the backlinks of records given oldest first.
    pub fn from_records<'a>(records: impl Iterator<Item = (&'a Record, &'a Payload)>) -> Self {
        let mut backlinks = Self::default();
        for (record, payload) in records {
            if let Some(other) = confirmed_record(payload) {
                *backlinks.confirmations.entry(other).or_default() += 1;
            }
            backlinks
                .voids
                .extend(payload.void().map(|void| (void.record, record.id())));
            if let Some(other) = corrected_record(payload) {
                backlinks.corrections.insert(other, record.id());
            }
        }
        backlinks
    }

    /// Sets an entry's source count and correction.
    pub fn annotate(&self, id: &Hash, entry: &mut TimelineEntry) {
        // An acceptance and its offer confirm each other.
        let answers = u32::from(matches!(entry.payload, Payload::HandoverAccepted(_)));
        entry.sources = 1 + answers + self.confirmations.get(id).copied().unwrap_or_default();
        entry.voided_by = self.voids.get(id).map(Hash::to_string);
        entry.corrected_by = self.voids.get(id).or(self.corrections.get(id)).map(Hash::to_string);
    }
}

/// Builds the timeline entries of a subject's records.
pub fn build_entries(workspace: &Workspace, records: &[DecodedRecord]) -> Result<Vec<TimelineEntry>> {
    let backlinks = Backlinks::from_records(records.iter().map(|decoded| (&decoded.stored.record, &decoded.payload)));
    let mut entries = Vec::with_capacity(records.len());
    for decoded in records {
        let mut entry = build_entry(workspace, decoded)?;
        backlinks.annotate(&decoded.stored.record.id(), &mut entry);
        entries.push(entry);
    }
    Ok(entries)
}

/// Builds the entry of one confirmed record, without backlinks.
pub fn build_entry(workspace: &Workspace, decoded: &DecodedRecord) -> Result<TimelineEntry> {
    let mut entry = unconfirmed_entry(workspace, &decoded.stored.record, decoded.payload.clone())?;
    entry.witnessed = Some(decoded.stored.witnessed.to_string());
    entry.self_dated = (decoded.stored.time != decoded.stored.witnessed).then_some(true);
    entry.height = Some(saturating_u32(decoded.stored.height));
    entry.status = RecordStatus::Confirmed;
    entry.suspected = is_key_suspected(workspace, &decoded.stored)?;
    for who in names::represented_parties(decoded.stored.record.party(), &decoded.payload) {
        entry.on_behalf = Some(names::id_of(&who));
        entry.on_behalf_name = Some(names::display_name(workspace, &who)?);
    }
    Ok(entry)
}

/// Builds the entry of a local record that is signed but not yet in a block.
pub fn unconfirmed_entry(workspace: &Workspace, record: &Record, payload: Payload) -> Result<TimelineEntry> {
    let mut payload = parts::join(workspace, payload, &[])?;
    texts::open_for_display(workspace, record, &mut payload)?;
    let mut entry = base_entry(record, payload, names::party_name(workspace, record.party())?);
    if !entry.committed.is_empty() {
        let mut fields = private::readable_fields(workspace, &record.id())?;
        if sealed::profile_of(&entry.payload).is_some() {
            fields.extend(profiles::field_values(&profiles::held_openings(workspace, record)?));
        }
        reveal_private_fields(&mut entry, fields);
    }
    entry.clerk = clerks::signer(workspace, record)?;
    entry.private_awaited = awaited_fields(workspace, record, &entry)?;
    Ok(entry)
}

/// The undisclosed fields of an entry that this device will receive.
fn awaited_fields(workspace: &Workspace, record: &Record, entry: &TimelineEntry) -> Result<Vec<String>> {
    let readers = |lookups: &Lookups| {
        let lookup = |subject: &Subject| lookups.value(workspace.confirmed_state(subject));
        entry.payload.readers(record.party(), &lookup)
    };
    // A profile may be missing because it was erased.
    if entry.private_closed.is_empty()
        || !workspace.is_alliance()
        || sealed::profile_of(&entry.payload).is_some()
        || !Lookups::run(readers)?.contains(&workspace.party())
    {
        return Ok(Vec::new());
    }
    let mut awaited = Vec::new();
    for name in &entry.private_closed {
        if device::may_read(workspace, field_scope(record.kind(), name))? {
            awaited.push(name.clone());
        }
    }
    Ok(awaited)
}

/// Adds the disclosed private fields to an entry. Those of a sealed profile go into its payload.
pub fn reveal_private_fields(entry: &mut TimelineEntry, private: PrivateValues) {
    entry.private_closed.retain(|name| !private.contains_key(name));
    entry.private = private;
    // It is compressed; an export shows it.
    entry.private.remove(captured::WHOLE_FIELD);
    if let (Some(_), Ok(author)) = (sealed::profile_of(&entry.payload), entry.party.parse()) {
        sealed::open(&mut entry.payload, &author, &entry.private);
        entry.private.retain(|name, _| !sealed::is_sealed_field(name));
        entry
            .private_closed
            .retain(|name| name == PROFILE_FIELD || !sealed::is_sealed_field(name));
    }
}

/// Opens the sealed profiles among one subject's records, which are oldest first.
pub(crate) fn open_profiles(workspace: &Workspace, records: &mut [DecodedRecord]) -> Result<()> {
    let records = records.iter_mut().map(|one| (&one.stored.record, &mut one.payload));
    profiles::open_with(records, |record| profiles::held_openings(workspace, record))
}

/// Builds an entry from the record alone, without ledger lookups.
pub fn base_entry(record: &Record, payload: Payload, party_name: LocalText) -> TimelineEntry {
    // Attached documents are listed separately, and sealed texts are shown in their places.
    let committed = record
        .commits()
        .iter()
        .filter(|commit| !commit.name.starts_with(ATTACHMENT_PREFIX) && !pieces::is_piece(&commit.name))
        .filter(|commit| commit.name != TEXTS_FIELD);
    let committed = committed.map(|commit| (commit.name.clone(), commit.hash.to_string()));
    let committed: BTreeMap<String, String> = committed.collect();
    TimelineEntry {
        id: record.id().to_string(),
        payload,
        party: record.party().to_string(),
        party_name,
        clerk: None,
        claimed: record.claimed().to_string(),
        witnessed: None,
        self_dated: None,
        height: None,
        status: RecordStatus::Signed,
        on_behalf: None,
        on_behalf_name: None,
        sources: 1,
        corrected_by: None,
        voided_by: None,
        suspected: false,
        private: PrivateValues::new(),
        // Another company's internal note is never disclosed, so it is not listed as missing.
        private_closed: committed
            .keys()
            .filter(|name| *name != private::INTERNAL_NOTE)
            .cloned()
            .collect(),
        private_awaited: Vec::new(),
        committed,
    }
}

/// Returns whether the signing key may have been compromised by then. Such records stay valid but are flagged for
/// review.
fn is_key_suspected(workspace: &Workspace, stored: &StoredRecord) -> Result<bool> {
    let state = keys::party_state(workspace, stored.record.party())?;
    Ok(state.is_some_and(|state| keys::is_suspect(&state, stored)))
}

/// Returns a subject's outbox records as if they were in the next block, at their claimed time.
pub fn pending_records(workspace: &Workspace, outbox: &[Record], subject: &Subject) -> Result<Vec<DecodedRecord>> {
    let height = workspace.node.head().map_or(1, |head| head.height + 1);
    let waiting = outbox.iter().filter(|record| record.subjects().contains(subject));
    let stored = (0..).zip(waiting).map(|(index, record)| StoredRecord {
        height,
        index,
        time: record.claimed(),
        witnessed: record.claimed(),
        record: record.clone(),
    });
    stored.map(|stored| decode_whole(workspace, stored)).collect()
}

/// Builds the timeline entries of a subject's outbox records.
pub fn pending_entries(workspace: &Workspace, outbox: &[Record], subject: &Subject) -> Result<Vec<TimelineEntry>> {
    let mut entries = Vec::new();
    for record in outbox {
        if record.subjects().contains(subject) {
            let payload = Payload::parse(record.kind(), record.body_json())?;
            entries.push(unconfirmed_entry(workspace, record, payload)?);
        }
    }
    Ok(entries)
}
