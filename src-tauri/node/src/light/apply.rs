//! Stores the verified pages that a light node receives.

use super::offers::is_public;
use super::{
    AppliedPage, LightClient, MAX_STAGED_BYTES, MAX_UNDECIDED, StagedRecords, WeighedNotices, member_party, read_state,
};
use crate::chain::Chain;
use crate::chain::execute::node_violation;
use crate::error::Result;
use crate::store::{HashedSubject, RecordPosition, Store, SubjectRow};
use crate::types::Outcome;
use ledger::light::page::{Page, VerifiedSubject};
use ledger::{Hash, Header, Party, PublicKey, Record, Subject, Time};
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::{Entry, HasSubjectType, SubjectType, Violation, brought};

impl LightClient {
    /// Stores a verified page.
    ///
    /// # Errors
    /// On storage errors; nothing of the page is then stored.
    pub fn apply_page(
        &mut self,
        chain: &mut Chain,
        now: Time,
        peer: &PublicKey,
        page: &Page,
        (taken, notices): (Vec<VerifiedSubject>, Option<WeighedNotices>),
    ) -> Result<AppliedPage> {
        let mut applied = AppliedPage::default();
        chain.store.begin()?;
        let step = self.step + 1;
        let mut headers = page.blocks.iter().map(|block| &block.header);
        let saved = headers.try_for_each(|header| chain.store.save_header(header, None));
        let written = saved.and_then(|()| {
            taken.into_iter().try_for_each(|one| {
                // Another peer may have supplied the same records meanwhile.
                let had = self.follower(&chain.store, peer, one.subject.clone())?.frontier.count();
                let fresh = one.frontier.count() == had + u64::try_from(one.records.len()).unwrap_or(u64::MAX);
                if fresh {
                    self.apply_subject(chain, (now, peer, step), page, one, &mut applied)
                } else {
                    Ok(())
                }
            })
        });
        let written = written.and_then(|()| match &notices {
            Some(notices) => self.apply_notices(chain, (now, peer), page, notices, &mut applied),
            None => Ok(()),
        });
        if let Err(error) = written {
            chain.store.roll_back()?;
            chain.reset_numbering()?;
            self.staged.clear();
            return Err(error);
        }
        let ids = applied.outcomes.iter().map(|(id, _)| *id);
        chain.store.clear_committed(ids)?;
        let rejection = self.reject_unconfirmable(chain, now, notices.as_ref().map(|notices| (peer, notices)));
        match rejection.and_then(|ids| chain.store.commit().map(|()| ids)) {
            Ok(ids) => applied.outcomes.extend(ids),
            Err(error) => {
                chain.store.roll_back()?;
                chain.reset_numbering()?;
                return Err(error);
            }
        }
        if applied.changed {
            self.step = step;
        }
        Ok(applied)
    }

    /// Marks what the peer withheld, and stores our own and pending records that came without a subject.
    fn apply_notices(
        &mut self,
        chain: &mut Chain,
        (now, peer): (Time, &PublicKey),
        page: &Page,
        notices: &WeighedNotices,
        applied: &mut AppliedPage,
    ) -> Result<()> {
        let shown: BTreeSet<&usize> = page.subjects.iter().flat_map(|shown| &shown.records).collect();
        for (at, placed) in page.records.iter().enumerate() {
            let is_ours = Some(*placed.record.party()) == self.party;
            if !shown.contains(&at) && (is_ours || chain.store.is_pending(&placed.record.id())?) {
                let place = RecordPosition {
                    height: placed.height,
                    index: placed.index,
                    path: placed.path.clone(),
                };
                chain.import_record(&placed.record, &place)?;
                applied.outcomes.push((placed.record.id(), place.outcome()));
            }
        }
        self.note_withheld(&chain.store, now, peer, notices)
    }

    /// All of a subject's records from this peer so far, with the then-trusted headers of their blocks.
    fn merge_staged(
        &mut self,
        peer: &PublicKey,
        page: &Page,
        taken: &VerifiedSubject,
    ) -> (Vec<(Record, RecordPosition)>, Vec<Header>) {
        let before = self.staged.remove(&taken.subject).filter(|staged| staged.from == *peer);
        let (mut records, mut heads) = before.map(|staged| (staged.records, staged.heads)).unwrap_or_default();
        let shown = taken.records.iter().filter_map(|at| page.records.get(*at));
        records.extend(shown.map(|placed| {
            let place = RecordPosition {
                height: placed.height,
                index: placed.index,
                path: placed.path.clone(),
            };
            (placed.record.clone(), place)
        }));
        let head = &page.head.header;
        if records.iter().any(|(_, place)| place.height == head.height) {
            heads.push(head.clone());
        }
        (records, heads)
    }

    fn apply_subject(
        &mut self,
        chain: &mut Chain,
        (now, peer, step): (Time, &PublicKey, u64),
        page: &Page,
        taken: VerifiedSubject,
        applied: &mut AppliedPage,
    ) -> Result<()> {
        let (records, heads) = self.merge_staged(peer, page, &taken);
        if !taken.whole {
            let staged = StagedRecords {
                from: *peer,
                frontier: taken.frontier,
                records,
                heads,
            };
            self.staged.insert(taken.subject, staged);
            return self.limit_staged(&chain.store, now);
        }
        if !self.should_store(&chain.store, &taken.subject, &records)? {
            return Ok(());
        }
        let changed = !records.is_empty();
        let height = page.head.header.height;
        let Some((value, state)) = taken.present else {
            // A subject that does not exist is dropped from the offers.
            return if chain.store.unfollow_offer(&taken.subject)? {
                Ok(())
            } else {
                chain.store.save_synced(&taken.subject, height, now, None)
            };
        };
        if changed {
            let Ok(known) = read_state(&taken.subject, state.bytes()) else {
                // The state needs a newer program. The rest of the page is still applied, and our records in it are
                // confirmed.
                let confirmed = records.iter().map(|(record, place)| (record.id(), place.outcome()));
                applied.outcomes.extend(confirmed);
                return defer_until_update(&chain.store, &taken.subject, now);
            };
            chain.store.set_needs_newer_version(&taken.subject, false)?;
            heads.iter().try_for_each(|head| chain.store.save_header(head, None))?;
            // A record that writes this subject also writes its subscribers, so their states are needed.
            let subscribers = known.subscribers().to_vec();
            let row = SubjectRow {
                number: chain.subject_number(&taken.subject)?,
                entry: Entry {
                    state: Arc::new(known),
                    count: value.count,
                    turn: value.turn,
                    changed: value.changed,
                },
                frontier: taken.frontier,
            };
            let hashed = HashedSubject {
                key: taken.subject.index_key(),
                value: value.hash(),
                state: Some(state.bytes().to_vec()),
            };
            applied
                .outcomes
                .extend(chain.import_records(&taken.subject, &row, &hashed, &records)?);
            self.follow_related(
                &chain.store,
                &taken.subject,
                (state.links(), subscribers.as_slice()),
                &records,
            )?;
            self.follow_granted(&chain.store, &taken.subject, &row.entry.state, &records)?;
            // An order that names us only through a partner would lack its new invoice until the next full scan.
            for order in billed_orders(&taken.subject, &records) {
                if chain.store.synced_height(order)?.is_some_and(|synced| synced < height) {
                    self.wanted.insert(order.clone());
                }
            }
            let waiting = self.undecided.remove(&taken.subject).unwrap_or_default();
            self.undecided_count -= waiting.len();
            self.hinted.extend(waiting);
            applied.changed = true;
        }
        let fresh = changed.then(|| (step, value.hash()));
        chain.store.save_synced(&taken.subject, height, now, fresh)
    }

    /// Follows a subject's links, subscribers and authors, and the parts of its records.
    fn follow_related(
        &self,
        store: &Store,
        subject: &Subject,
        (links, subscribers): (&[Subject], &[Subject]),
        records: &[(Record, RecordPosition)],
    ) -> Result<()> {
        let authors: BTreeSet<&Party> = records.iter().map(|(record, _)| record.party()).collect();
        let mut authors = authors.into_iter().map(Subject::party);
        if store.is_offered(subject)? {
            if !self.is_relevant(subject, records) {
                // Follow only a listing's direct links; going further would reach all goods on the ledger.
                let links = links.iter().filter(|_| subject.as_str().starts_with("listing:"));
                return authors
                    .chain(links.cloned())
                    .try_for_each(|next| store.follow_offer(&next));
            }
            store.follow(subject)?;
        }
        if !self.has_room(store, records)? {
            return Ok(());
        }
        authors.try_for_each(|next| store.follow(&next))?;
        // The parts of earlier documents are no links any more, but the history shows them.
        let read = records.iter().flat_map(|(record, _)| record.reads());
        let mut others = links
            .iter()
            .chain(subscribers)
            .chain(read.filter(|read| systems::parts::is_part(read)))
            .filter(|next| !self.is_foreign_credit_file(next));
        others.try_for_each(|next| {
            if is_public(next) {
                store.follow_offer(next)
            } else {
                store.follow(next)
            }
        })
    }

    /// Bounds the staged records by dropping the largest subject, which is requested again after all others.
    fn limit_staged(&mut self, store: &Store, now: Time) -> Result<()> {
        let bytes =
            |staged: &StagedRecords| -> usize { staged.records.iter().map(|(record, _)| record.bytes().len()).sum() };
        while self.staged.values().map(bytes).sum::<usize>() > MAX_STAGED_BYTES {
            let largest = self.staged.iter().max_by_key(|(_, staged)| bytes(staged));
            let Some(subject) = largest.map(|(subject, _)| subject.clone()) else {
                break;
            };
            self.staged.remove(&subject);
            self.wanted.remove(&subject);
            self.hinted.remove(&subject);
            store.defer_request(&subject, now)?;
        }
        Ok(())
    }

    /// Whether to store a subject: it is followed already, or it was hinted at and concerns us.
    fn should_store(&mut self, store: &Store, subject: &Subject, records: &[(Record, RecordPosition)]) -> Result<bool> {
        self.wanted.remove(subject);
        self.refusals.forget(subject);
        store.delete_withheld_mark(subject)?;
        if !self.hinted.remove(subject) || store.synced_height(subject)?.is_some() {
            return Ok(true);
        }
        let mut relevant = self.is_relevant(subject, records) || self.names_our_partner(store, records)?;
        for order in billed_orders(subject, records) {
            relevant |= store.subject(order)?.is_some();
        }
        if !relevant {
            self.keep_undecided(subject, records);
        }
        let relevant = relevant && self.has_room(store, records)?;
        if let Some(party) = member_party(subject).filter(|_| relevant) {
            // A member's profile is in its party subject.
            store.follow(&Subject::party(&party))?;
        }
        Ok(relevant)
    }

    /// Subjects arrive sorted by name, so an invoice comes before its order, and that before the partner that links it
    /// to us. Each is requested again when the next has arrived.
    fn keep_undecided(&mut self, subject: &Subject, records: &[(Record, RecordPosition)]) {
        let reads = records.iter().flat_map(|(record, _)| record.reads());
        let partners = reads.filter(|read| read.is_a(SubjectType::Partner));
        for awaited in partners.chain(billed_orders(subject, records)) {
            if self.undecided_count < MAX_UNDECIDED {
                let is_new = self
                    .undecided
                    .entry(awaited.clone())
                    .or_default()
                    .insert(subject.clone());
                self.undecided_count += usize::from(is_new);
            }
        }
    }

    /// Removes records that can no longer be confirmed from the outbox.
    fn reject_unconfirmable(
        &mut self,
        chain: &mut Chain,
        now: Time,
        notices: Option<(&PublicKey, &WeighedNotices)>,
    ) -> Result<Vec<(Hash, Outcome)>> {
        let lapsed = self.expired_records(&chain.store)?;
        let mut ids = chain.reject_pending(lapsed, self.party.as_ref(), now)?;
        let superseded = chain.superseded_records()?;
        ids.extend(chain.reject_pending(superseded, self.party.as_ref(), now)?);
        if let Some((peer, notices)) = notices {
            let refused = self.refused_records(chain, peer, notices)?;
            ids.extend(chain.reject_pending(refused, self.party.as_ref(), now)?);
        }
        chain.store.prune_exchange_state()?;
        Ok(ids)
    }

    /// Our expired records: the trusted header is past their deadline, and one of their subjects is synced up to it
    /// without them. If all are withheld, a quorum that knows who we are must have scanned that far without naming them.
    fn expired_records(&mut self, store: &Store) -> Result<Vec<(Record, Violation)>> {
        let before = std::mem::take(&mut self.overdue_since);
        let height = self.trusted.height();
        let mut lapsed = Vec::new();
        for record in store.pending_records()? {
            if !brought::has_expired(&record, self.trusted.time()) {
                continue;
            }
            let since = before.get(&record.id()).copied().unwrap_or(height);
            self.overdue_since.insert(record.id(), since);
            let mut is_missing = store.listed_standing()? > 0 && store.scanned_height()? >= since;
            for subject in record.subjects() {
                is_missing |= store.synced_height(subject)? == Some(height);
            }
            if is_missing && store.record_number(&record.id())?.is_none() {
                let refused = node_violation("node.too-late", "until", &record.until().to_string());
                lapsed.push((record, refused));
            }
        }
        Ok(lapsed)
    }
}

/// The order of an invoice, whose own records need not name the buyer. Empty for other subjects.
fn billed_orders<'a>(subject: &Subject, records: &'a [(Record, RecordPosition)]) -> Vec<&'a Subject> {
    let first = records.first().filter(|_| subject.is_a(SubjectType::Invoice));
    let written = first.into_iter().flat_map(|(record, _)| record.subjects());
    written.filter(|other| other.is_a(SubjectType::Order)).collect()
}

/// Defers a followed subject until the program is updated.
fn defer_until_update(store: &Store, subject: &Subject, now: Time) -> Result<()> {
    if store.synced_height(subject)?.is_none() {
        store.follow(subject)?;
    }
    store.set_needs_newer_version(subject, true)?;
    store.defer_request(subject, now)
}
