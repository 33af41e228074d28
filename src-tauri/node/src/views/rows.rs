//! Writes the table row and search text of each changed subject to the views.

use super::journey::Journey;
use super::row_groups::{self, GroupKey};
use super::terms::{join_languages, search_text};
use super::text_search::{self, SearchText};
use super::writer::note_rewritten;
use super::{
    chips, deliveries, disclosed, links, names, offers, opened_texts, participants, recalls, shipments, stored_row,
};
use crate::error::{NodeError, Result};
use crate::store::{Sql, Store, insert_sorted};
use ledger::{Hash, Record, Subject};
use rusqlite::{Connection, OptionalExtension, params};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use systems::logistics::plan::plan_of;
use systems::logistics::state::{ShipmentState, Stage};
use systems::logistics::summary;
use systems::marketplace::state::{OrderState, ShipmentId};
use systems::parties::sealed::{has_sealed_name, is_sealed_partner};
use systems::projection::DisclosedGoods;
use systems::sealed_texts::{self, SealedText};
use systems::shared::goods::PartyRef;
use systems::shared::reservation::expand;
use systems::view::{Row, has_generated_number, is_fully_packed, name_of, packing_of};
use systems::{Entry, HasSubjectType, KindId, Payload, RowStatus, State, SubjectType};

/// Kinds that change a name which other rows show.
const RENAMING_KINDS: [&str; 4] = [
    "parties.partner-amended.1",
    "parties.partner-merged.1",
    "parties.voided.1",
    "supply-chain.product-amended.1",
];

/// Rows that share a read transaction of the ledger; a long one would delay its checkpoints.
const ROWS_PER_READ: usize = 128;

/// For each subject, its entry if already loaded, and the newest record that wrote it.
pub type TouchedSubjects = BTreeMap<Subject, (Option<Entry>, Record)>;

/// The states of subjects; `None` for those that are not stored.
pub type StateCache = HashMap<Subject, Option<Arc<State>>, lru::DefaultHasher>;
/// Firms whose states are kept from one batch to the next.
const MAX_KEPT_FIRMS: usize = 10_000;

/// The one record of a new subject, with its body. It is at hand, and reading it again took a third of a row's time.
type OnlyRecord<'a> = (&'a Record, Payload);

/// Writes rows within the caller's transaction.
pub struct RowWriter<'a> {
    pub(super) views: &'a Connection,
    pub(super) ledger: &'a Store,
    /// Cache of referenced subjects' states: many rows name the same few firms and products.
    state_cache: RefCell<StateCache>,
    /// Cache of the states whose names are sealed, with the opened names.
    named_cache: RefCell<HashMap<Subject, Arc<State>, lru::DefaultHasher>>,
    /// The sealed names and texts that the current row shows, as the table `shown` has them.
    sealed: RefCell<BTreeSet<i64>>,
    /// Subjects that the current row refers to and that are not stored locally.
    missing: RefCell<BTreeSet<Subject>>,
    /// Subjects whose rows are out of date because a recall began or ended elsewhere.
    pub(super) stale: RefCell<BTreeSet<Subject>>,
    /// Orders that were rewritten because they share a shipment with another; each only once.
    sharing: RefCell<BTreeSet<Subject>>,
    /// Entries for the tables `keys` and `shown`, which are inserted together.
    new_keys: RefCell<Vec<(String, i64)>>,
    newly_shown: RefCell<Vec<(i64, i64)>>,
    /// The unconfirmed records whose rows are being written; empty while indexing blocks.
    outbox: BTreeMap<Hash, &'a Record>,
    /// The outbox records of each subject, oldest first.
    outbox_records: BTreeMap<&'a Subject, Vec<&'a Record>>,
}

impl<'a> RowWriter<'a> {
    pub fn new(views: &'a Connection, ledger: &'a Store) -> Self {
        Self {
            views,
            ledger,
            state_cache: RefCell::default(),
            named_cache: RefCell::default(),
            sealed: RefCell::new(BTreeSet::new()),
            missing: RefCell::new(BTreeSet::new()),
            stale: RefCell::new(BTreeSet::new()),
            sharing: RefCell::default(),
            new_keys: RefCell::default(),
            newly_shown: RefCell::default(),
            outbox: BTreeMap::new(),
            outbox_records: BTreeMap::new(),
        }
    }

    /// Makes this writer include unconfirmed records; `after` holds the resulting states.
    pub fn with_outbox(mut self, outbox: &'a [Record], after: &BTreeMap<Subject, Entry>) -> Self {
        for record in outbox {
            self.outbox.insert(record.id(), record);
            for subject in record.subjects() {
                self.outbox_records.entry(subject).or_default().push(record);
            }
        }
        for (subject, entry) in after {
            let state = Some(Arc::clone(&entry.state));
            self.state_cache.get_mut().insert(subject.clone(), state);
        }
        self
    }

    /// Starts from the firms of the batch before and the states that this one leaves, which then need no parsing.
    pub fn with_states(mut self, mut states: StateCache, touched: &TouchedSubjects) -> Self {
        // A light node's states change without blocks too.
        if !self.ledger.light {
            for (subject, (entry, _)) in touched {
                match entry {
                    Some(entry) => states.insert(subject.clone(), Some(Arc::clone(&entry.state))),
                    None => states.remove(subject),
                };
            }
            *self.state_cache.get_mut() = states;
        }
        self
    }

    /// The states of firms, for the next batch.
    pub fn into_firms(self) -> StateCache {
        let states = self.state_cache.into_inner().into_iter();
        let firms = states.filter(|(_, state)| matches!(state.as_deref(), Some(State::Party(_) | State::Partner(_))));
        firms.take(MAX_KEPT_FIRMS).collect()
    }

    /// Rewrites those of these subjects' rows that exist.
    pub fn rewrite(&self, subjects: BTreeSet<Subject>) -> Result<()> {
        self.stale.replace(subjects);
        self.write(&TouchedSubjects::new())
    }

    /// Writes the rows of goods whose disclosure has changed, and of the listings that cite them.
    pub fn rewrite_goods(&self, goods: &BTreeSet<Subject>) -> Result<()> {
        self.rewrite(goods.clone())?;
        let refresh = |lot| offers::refresh_backings(self.views, lot, &|other| self.state(other));
        goods
            .iter()
            .filter(|subject| is_evidence(subject))
            .try_for_each(refresh)
    }

    /// Rewrites the row of each subject, then the rows that depend on them.
    pub fn write(&self, touched: &TouchedSubjects) -> Result<()> {
        for (subject, (entry, _)) in touched {
            if let Some(entry) = entry {
                let mut states = self.state_cache.borrow_mut();
                states
                    .entry(subject.clone())
                    .or_insert_with(|| Some(Arc::clone(&entry.state)));
            }
        }
        let mut changes = Vec::with_capacity(touched.len());
        let referring = self.referring_subjects(touched)?;
        let subjects: Vec<&Subject> = touched.keys().chain(&referring).collect();
        for some in subjects.chunks(ROWS_PER_READ) {
            let refresh = |subject: &&Subject| self.refresh(subject, touched).map(|change| changes.extend(change));
            self.ledger.pinned(|| some.iter().try_for_each(refresh))?;
        }
        loop {
            // Before a row is written again, which may delete its keys.
            insert_sorted(self.views, "keys", self.new_keys.take())?;
            insert_sorted(self.views, "shown", self.newly_shown.take())?;
            if self.stale.borrow().is_empty() {
                break;
            }
            for subject in self.stale.take() {
                // A subject without a row belongs to a block that is not indexed yet.
                let sql = "SELECT 1 FROM rows WHERE subject = ?1 UNION ALL SELECT 1 FROM disclosed WHERE subject = ?1";
                if self.views.prepare_cached(sql)?.exists([subject.as_str()])? {
                    changes.extend(self.refresh(&subject, touched)?);
                }
            }
        }
        for evidence in touched.keys().filter(|subject| is_evidence(subject)) {
            offers::refresh_backings(self.views, evidence, &|other| self.state(other))?;
        }
        text_search::write(self.views, &changes)
    }

    /// Indexes package marks, package counts and the contents of shipments.
    pub fn index_packing<'r>(&self, records: impl IntoIterator<Item = &'r Record>) -> Result<()> {
        let mut mark = self
            .views
            .prepare_cached("INSERT OR IGNORE INTO marks(mark, subject) VALUES(?1, ?2)")?;
        // A light node reads a record once for each of its subjects, so an older count may come later.
        let mut count = self.views.prepare_cached(
            "INSERT INTO counts(shipment, at, packages) VALUES(?1, ?2, ?3)
             ON CONFLICT(shipment) DO UPDATE SET at = ?2, packages = ?3 WHERE at <= ?2 OR NOT ?4",
        )?;
        for payload in records.into_iter().filter_map(parse_body) {
            // A light node reads the original again with each of its subjects.
            let taken_back = payload.voided().and_then(summary::package_count);
            self.stale.borrow_mut().extend(taken_back.map(|count| count.shipment));
            if let Some(found) = summary::package_count(&payload) {
                let at = found.at.to_string();
                count.execute(params![found.shipment.as_str(), at, found.packages, self.ledger.light])?;
            }
            let Some(packing) = packing_of(payload) else { continue };
            for text in &packing.marks {
                mark.execute(params![text, packing.shipment.as_str()])?;
            }
            for goods in &packing.goods {
                recalls::insert_link(self.views, &packing.shipment, goods)?;
            }
        }
        Ok(())
    }

    /// The shipment that a lot was packed into, if there is exactly one.
    fn containing_shipment(&self, lot: &Subject) -> Result<Option<Subject>> {
        let sql =
            "SELECT derived FROM sources WHERE source = ?1 AND derived BETWEEN 'shipment:' AND 'shipment;' LIMIT 2";
        let found: Vec<String> = self.views.query_column(sql, [lot.as_str()])?;
        match &found[..] {
            [only] => Ok(only.parse().ok()),
            _ => Ok(None),
        }
    }

    fn disclosed(&self, subject: &Subject) -> Result<Option<DisclosedGoods>> {
        if self.ledger.light {
            disclosed::disclosed_goods(self.views, subject)
        } else {
            Ok(None)
        }
    }

    pub(super) fn state(&self, subject: &Subject) -> Option<Arc<State>> {
        if let Some(state) = self.disclosed(subject).ok()?.and_then(|goods| goods.as_state()) {
            return Some(Arc::new(state));
        }
        let known = self.state_cache.borrow().get(subject).cloned();
        let found = match known {
            Some(known) => known,
            None => {
                let found = self.ledger.subject(subject).ok()?.map(|row| row.entry.state);
                self.state_cache.borrow_mut().insert(subject.clone(), found.clone());
                found
            }
        };
        if found.is_none() && self.ledger.light {
            self.missing.borrow_mut().insert(subject.clone());
        }
        let found = found?;
        if !has_sealed_name(&found) {
            return Some(found);
        }
        self.sealed.borrow_mut().insert(names::firm_column(subject));
        let mut cache = self.named_cache.borrow_mut();
        if !cache.contains_key(subject) {
            cache.insert(subject.clone(), names::named_state(self.views, subject, found).ok()?);
        }
        cache.get(subject).cloned()
    }

    /// The text behind a token. The current row is rewritten if it is opened or erased later.
    fn opened_text(&self, token: &str) -> Result<Option<SealedText>> {
        self.sealed.borrow_mut().insert(opened_texts::shown_column(token));
        opened_texts::find(self.views, token)
    }

    fn opened_entry(&self, entry: &Entry) -> Result<Entry> {
        let state = sealed_texts::open_state(Arc::clone(&entry.state), |token| self.opened_text(token))?;
        Ok(Entry { state, ..*entry })
    }

    /// Subjects whose rows refer to a touched subject that was amended, or was missing when they were written. A light
    /// node receives listings before their product and seller; a full node never sees a reference before its target.
    fn referring_subjects(&self, touched: &TouchedSubjects) -> Result<BTreeSet<Subject>> {
        let mut referring = self.affected_by_renames(touched)?;
        for (subject, (_, last)) in touched {
            // An unlisted firm may have published its name.
            if last.kind().as_str() == KindId::Updated.text() {
                referring.extend(names::rows_showing(self.views, names::firm_column(subject))?);
            }
            // The sides may have settled a claim that is before a third party.
            if subject.is_a(SubjectType::Contract)
                && matches!(self.state(subject).as_deref(), Some(State::Contract(contract)) if contract.may_have_disputes())
            {
                let sql = "SELECT subject FROM rows WHERE type = 'dispute' AND status = ?1";
                let found: Vec<String> = self.views.query_column(sql, ["referred"])?;
                referring.extend(found.iter().filter_map(|subject| subject.parse::<Subject>().ok()));
            }
        }
        for subject in touched.keys().filter(|_| self.ledger.light) {
            let sql = "DELETE FROM awaited WHERE missing = ?1 RETURNING subject";
            let found: Vec<String> = self.views.query_column(sql, [subject.as_str()])?;
            referring.extend(found.iter().filter_map(|subject| subject.parse::<Subject>().ok()));
        }
        referring.retain(|subject| !touched.contains_key(subject));
        Ok(referring)
    }

    /// Writes the row of a subject from `touched`, or else from the ledger.
    fn refresh(&self, subject: &Subject, touched: &TouchedSubjects) -> Result<Option<SearchText>> {
        if let Some(goods) = self.disclosed(subject)?
            && (goods.facts.is_some() || self.ledger.subject(subject)?.is_none())
        {
            return self.write_disclosed_row(&goods);
        }
        let known = touched.get(subject);
        if let Some((Some(entry), last)) = known {
            return self.write_row(subject, entry, last);
        }
        let Some(row) = self.ledger.subject(subject)? else {
            return Ok(None);
        };
        let last = match known {
            Some((_, last)) => Some(last.clone()),
            None => self.record_at(row.number, row.entry.count.saturating_sub(1))?,
        };
        last.map_or(Ok(None), |last| self.write_row(subject, &row.entry, &last))
    }

    /// The record at a position in the history of the subject with this number.
    fn record_at(&self, subject: u64, place: u64) -> Result<Option<Record>> {
        let found = self.ledger.record_numbers(subject, place, 1)?;
        Ok(self.ledger.stored_records(&found)?.pop().map(|stored| stored.record))
    }

    pub(super) fn unconfirmed(&self, subject: &Subject) -> &[&'a Record] {
        self.outbox_records.get(subject).map_or(&[], Vec::as_slice)
    }

    /// The fold of a shipment's records up to its entry, resumed from the one that is stored with the row `id`.
    fn journey(
        &self,
        id: Option<i64>,
        subject: &Subject,
        entry: &Entry,
        only: Option<&OnlyRecord<'_>>,
    ) -> Result<Journey> {
        if let Some((record, payload)) = only.filter(|_| id.is_none()) {
            let mut journey = Journey::default();
            journey.add(record, payload);
            journey.records = 1;
            return Ok(journey);
        }
        let mut journey = shipments::journey(self.views, id)?;
        let missing = u32::try_from(entry.count.saturating_sub(journey.records)).unwrap_or(u32::MAX);
        let mut records = Vec::new();
        if let Some(number) = self.ledger.row_number(subject)?.filter(|_| missing > 0) {
            let numbers = self.ledger.record_numbers(number, journey.records, missing)?;
            records.extend(
                self.ledger
                    .stored_records(&numbers)?
                    .into_iter()
                    .map(|stored| stored.record),
            );
        }
        journey.records += records.len() as u64;
        let waiting = self.unconfirmed(subject).iter().copied();
        for record in records.iter().chain(waiting) {
            if let Some(payload) = parse_body(record) {
                journey.add(record, &payload);
            }
        }
        if journey.has_voids {
            self.reindex_shipment(subject, &entry.state, &journey)
        } else {
            Ok(journey)
        }
    }

    /// `last`, if it is confirmed and the subject has no other record.
    fn only_record<'r>(&self, subject: &Subject, entry: &Entry, last: &'r Record) -> Option<OnlyRecord<'r>> {
        let is_only = entry.count == 1 && self.unconfirmed(subject).is_empty();
        Some(last)
            .filter(|_| is_only)
            .and_then(|last| Some((last, parse_body(last)?)))
    }

    /// The body of the record that created a subject.
    pub(super) fn creating_payload(&self, subject: &Subject) -> Result<Option<Payload>> {
        Ok(match self.ledger.row_number(subject)? {
            Some(number) => self.record_at(number, 0)?.as_ref().and_then(parse_body),
            None => self.unconfirmed(subject).first().copied().and_then(parse_body),
        })
    }

    /// The body of a record in the outbox or the ledger.
    fn body_of(&self, id: &Hash) -> Result<Option<Payload>> {
        if let Some(record) = self.outbox.get(id) {
            return Ok(parse_body(record));
        }
        let Some(number) = self.ledger.record_number(id)? else {
            return Ok(None);
        };
        Ok(parse_body(&self.ledger.stored_record(number)?.record))
    }

    /// The id and column `recall` of a subject's row.
    fn existing_row(&self, subject: &Subject) -> Result<Option<(i64, String)>> {
        let sql = "SELECT id, recall FROM rows WHERE subject = ?1";
        let found = self.views.query_first(sql, [subject.as_str()], |row| row.try_into());
        Ok(found.optional()?)
    }

    /// Writes the row of a lot or item from its disclosure.
    fn write_disclosed_row(&self, goods: &DisclosedGoods) -> Result<Option<SearchText>> {
        let subject = &goods.subject;
        let state = goods.as_state();
        let existing = self.existing_row(subject)?;
        let recall = disclosed::recall_column(goods);
        let mut row = goods.row();
        row.shipment = self.containing_shipment(subject)?;
        let owner = subject.owner().map(|owner| Subject::party(&owner));
        self.missing.borrow_mut().clear();
        self.sealed.borrow_mut().clear();
        let owner = owner.map(|owner| name_of(&owner, &|other| self.state(other)));
        row.owner = owner.filter(|name| name.texts().next().is_some()).unwrap_or(row.owner);
        let names = join_languages(&row.name);
        let words = match &state {
            Some(state) => search_text(subject, &row, state, &names, &[], &|other| self.state(other)),
            None => crate::folding::fold(&row.number),
        };
        let id = self.save(existing.as_ref().map(|(id, ..)| *id), &row, recall, &names)?;
        self.save_dependencies(subject, id)?;
        if existing.as_ref().map_or("", |(.., recall)| recall.as_str()) != recall {
            let dependants = match &state {
                Some(state) => recalls::dependants(self.views, subject, state, recall)?,
                None => recalls::derived_from(self.views, subject)?,
            };
            self.stale.borrow_mut().extend(dependants);
        }
        Ok(Some(SearchText {
            row: id,
            row_type: row.r#type.name().to_owned(),
            words,
        }))
    }

    /// Writes one row; returns its search text.
    fn write_row(&self, subject: &Subject, entry: &Entry, last: &Record) -> Result<Option<SearchText>> {
        self.missing.borrow_mut().clear();
        self.sealed.borrow_mut().clear();
        let entry = &self.opened_entry(entry)?;
        let existing = self.existing_row(subject)?;
        self.link_sources(subject, &entry.state, existing.is_none())?;
        self.link_reserved(&entry.state)?;
        let mut row = names::named_row(self.views, subject, entry, last, &|other| self.state(other))?;
        self.mark_delivered(subject, &entry.state, &mut row)?;
        row.pending = self.outbox.contains_key(&last.id()).then_some(true);
        let mut terms = Vec::new();
        let mut indexed = None;
        match &*entry.state {
            State::Shipment(shipment) => {
                let only = self.only_record(subject, entry, last);
                let journey = self.journey(existing.as_ref().map(|(id, ..)| *id), subject, entry, only.as_ref())?;
                let keys = self.complete_shipment(subject, &mut row, shipment, &journey, only, &mut terms)?;
                indexed = Some((journey, keys));
            }
            State::Product(product) if product.hs.is_some() => {
                // Only the record has the national digits.
                let current = match product.version {
                    Some(version) => self.body_of(&version.record)?,
                    None => self.creating_payload(subject)?,
                };
                terms.extend(current.and_then(|current| current.product()?.tariff.clone()));
                row.hs = terms.first().cloned().or(row.hs);
            }
            State::Listing(listing) => terms = offers::complete_row(&mut row, self.body_of(&listing.page)?),
            State::Tender(_) => terms = offers::complete_row(&mut row, self.creating_payload(subject)?),
            State::Partner(_) if !has_sealed_name(&entry.state) && !is_sealed_partner(subject) => {
                let generated = self
                    .creating_payload(subject)?
                    .as_ref()
                    .is_some_and(has_generated_number);
                row.generated_number = generated.then_some(true);
            }
            state if is_fully_packed(state) => row.shipment = self.containing_shipment(subject)?,
            _ => {}
        }
        let mut recall = recalls::inherit_recalls(self.views, subject, &entry.state, &mut row)?;
        // The records of a subject that is withheld now may be out of date.
        if recall.is_empty() && (self.disclosed(subject)?.is_some() || self.lacks_reservation(&entry.state)) {
            row.mark_recall_unknown();
            recall = recalls::UNKNOWN;
        }
        let names = join_languages(&row.name);
        let words = match &*entry.state {
            // Notes have no page, and the hash in their name is what a trigram index stores worst.
            State::Notes(_) => String::new(),
            state => search_text(subject, &row, state, &names, &terms, &|other| self.state(other)),
        };
        let id = self.save(existing.as_ref().map(|(id, ..)| *id), &row, recall, &names)?;
        if existing.as_ref().map_or("", |(.., recall)| recall.as_str()) != recall {
            let dependants = recalls::dependants(self.views, subject, &entry.state, recall)?;
            self.stale.borrow_mut().extend(dependants);
        }
        self.save_filters(id, subject, &entry.state)?;
        if let Some((journey, keys)) = indexed {
            shipments::save(self.views, id, journey, keys, &mut self.new_keys.borrow_mut())?;
        }
        participants::save(
            self.views,
            id,
            existing.is_none(),
            &row,
            &participants::of(subject, &entry.state),
        )?;
        self.save_dependencies(subject, id)?;
        Ok(Some(SearchText {
            row: id,
            row_type: row.r#type.name().to_owned(),
            words,
        }))
    }

    /// Stores what listings and partners are looked up by.
    fn save_filters(&self, id: i64, subject: &Subject, state: &State) -> Result<()> {
        match state {
            State::Listing(listing) => {
                offers::write_filters(self.views, id, subject, listing, &|other| self.state(other))
            }
            State::Partner(partner) => links::save(self.views, id, partner.linked),
            _ => Ok(()),
        }
    }

    /// Closes the order of a buyer without a key once all has arrived, and notes the orders that depend on this row.
    fn mark_delivered(&self, subject: &Subject, state: &Arc<State>, row: &mut Row) -> Result<()> {
        let lookup = |other: &Subject| self.state(other);
        let whole = match &**state {
            State::Order(order) if deliveries::has_begun(order) => systems::parts::whole_state(state, &lookup),
            State::Shipment(shipment) if shipment.stage == Stage::Cancelled => {
                self.stale.borrow_mut().extend(deliveries::orders_of(shipment).cloned());
                None
            }
            _ => None,
        };
        if let Some(State::Order(order)) = whole.as_deref()
            && let Some(delivery) = deliveries::delivery(subject, order, &self.shipments_of(subject, order)?, &lookup)
        {
            let others = delivery.other_orders.into_iter();
            self.stale
                .borrow_mut()
                .extend(others.filter(|other| self.sharing.borrow_mut().insert(other.clone())));
            if delivery.is_complete {
                row.set_status(RowStatus::Delivered);
                row.due = None;
            }
        }
        Ok(())
    }

    /// The shipments of an order. A state with many has only their marks, so its records name them.
    fn shipments_of(&self, subject: &Subject, order: &OrderState) -> Result<Vec<Subject>> {
        let listed = order.shipments.iter().map(|tracked| match &tracked.shipment {
            ShipmentId::Subject(shipment) => Some(shipment.clone()),
            ShipmentId::Mark { .. } => None,
        });
        if let Some(listed) = listed.collect::<Option<Vec<Subject>>>() {
            return Ok(listed);
        }
        let stored = match self.ledger.subject(subject)? {
            Some(row) => self
                .ledger
                .stored_records(&self.ledger.record_numbers(row.number, 0, u32::MAX)?)?,
            None => Vec::new(),
        };
        let records = stored
            .iter()
            .map(|stored| &stored.record)
            .chain(self.unconfirmed(subject).iter().copied());
        let named = records
            .flat_map(Record::subjects)
            .filter(|named| named.is_a(SubjectType::Shipment));
        Ok(Vec::from_iter(named.cloned().collect::<BTreeSet<_>>()))
    }

    /// Adds the goods of a closed reservation to its shipment or outputs. The rows of both are then out of date.
    fn link_reserved(&self, state: &State) -> Result<()> {
        let targets = recalls::link_reserved(self.views, state)?;
        if targets.iter().any(|target| target.is_a(SubjectType::Shipment)) {
            let lots = state.links().into_iter();
            self.stale
                .borrow_mut()
                .extend(lots.filter(|link| link.is_a(SubjectType::Lot)));
        }
        self.stale.borrow_mut().extend(targets.iter().cloned());
        Ok(())
    }

    fn link_sources(&self, subject: &Subject, state: &State, is_new: bool) -> Result<()> {
        if recalls::has_new_sources(state) {
            let links = expand(state, |part| Ok::<_, NodeError>(self.state(part)))?.links;
            let products = recalls::replace_sources(self.views, subject, state, &links)?;
            self.stale.borrow_mut().extend(products);
        } else if is_new || matches!(state, State::Serial(item) if item.void) {
            recalls::link_sources(self.views, subject, state)?;
        }
        Ok(())
    }

    /// Whether some of the goods of a shipment or lot are in a reservation that has not arrived yet.
    fn lacks_reservation(&self, state: &State) -> bool {
        let lookup = |subject: &Subject| Ok::<_, NodeError>(self.state(subject));
        self.ledger.light
            && matches!(state, State::Shipment(_) | State::Lot(_))
            && expand(state, lookup).is_ok_and(|expanded| expanded.is_incomplete)
    }

    /// Notes what the row that was just written lacks or may show differently later.
    fn save_dependencies(&self, subject: &Subject, id: i64) -> Result<()> {
        for missing in &*self.missing.borrow() {
            let sql = "INSERT OR IGNORE INTO awaited(missing, subject) VALUES(?1, ?2)";
            self.views.execute_cached(sql, [missing.as_str(), subject.as_str()])?;
        }
        for column in &*self.sealed.borrow() {
            self.newly_shown.borrow_mut().push((*column, id));
        }
        Ok(())
    }

    /// Adds the details that only its records hold to a shipment's row, and its parties' names and the numbers of its
    /// current plan to the search terms. Returns its keys.
    fn complete_shipment(
        &self,
        subject: &Subject,
        row: &mut Row,
        shipment: &ShipmentState,
        journey: &Journey,
        only: Option<OnlyRecord<'_>>,
        terms: &mut Vec<String>,
    ) -> Result<Vec<String>> {
        let mut bodies = Vec::new();
        for id in summary::required_records(shipment) {
            match only.as_ref().filter(|(record, _)| record.id() == id) {
                Some((_, payload)) => bodies.push(payload.clone()),
                None => bodies.extend(self.body_of(&id)?),
            }
        }
        let counted: Option<Option<u32>> = self.views.query_optional(
            "SELECT packages FROM counts WHERE shipment = ?1",
            [row.subject.as_str()],
        )?;
        let open = |body: &mut Payload| sealed_texts::open(body, |token| self.opened_text(token));
        bodies.iter_mut().try_for_each(open)?;
        summary::summarise(row, shipment, &bodies, counted.flatten());
        if shipment.version.is_none() {
            match (only, journey.replanned) {
                (Some((_, payload)), _) => bodies.push(payload),
                (None, Some(plan)) => bodies.extend(self.body_of(&plan)?),
                (None, None) => bodies.extend(self.creating_payload(subject)?),
            }
            bodies.last_mut().map_or(Ok(()), open)?;
        }
        let parties = [&shipment.consignor, &shipment.consignee].map(|who| match who {
            PartyRef::Party(party) => Subject::party(party),
            PartyRef::Partner(partner) => partner.clone(),
        });
        let names = parties
            .each_ref()
            .map(|party| name_of(party, &|other| self.state(other)));
        terms.extend(shipment.tracking.clone());
        terms.extend(names.iter().map(join_languages));
        let plan = bodies.iter().find_map(plan_of);
        let held = summary::is_held(shipment, &bodies);
        terms.extend(plan.into_iter().flat_map(|plan| plan.search_terms().cloned()));
        let mut transport = plan.and_then(|plan| journey.transport(shipment, plan, names, held));
        // A copy that is no longer served does not show that its offer has ended.
        if let Some(offered) = transport.as_mut().filter(|transport| transport.recipient.is_some())
            && self.ledger.is_withheld(subject)?
            && self.ledger.subject(subject)?.is_some()
        {
            offered.recipient = None;
        }
        terms.extend(transport.as_ref().and_then(|transport| transport.conveyance.clone()));
        row.transport = transport.map(Box::new);
        let containers = plan.into_iter().flat_map(|plan| plan.containers());
        Ok(shipments::keys(row, containers, shipment.tracking.as_ref(), &parties))
    }

    /// Subjects whose rows show the name of one that was just amended. Amendments are rare, so there is no reverse
    /// index.
    fn affected_by_renames(&self, touched: &TouchedSubjects) -> Result<BTreeSet<Subject>> {
        let renames = |record: &Record| RENAMING_KINDS.contains(&record.kind().as_str());
        let amended = touched
            .iter()
            .filter(|(subject, (_, last))| renames(last) && subject.owner().is_some());
        let mut amended: Vec<Subject> = amended.map(|(subject, _)| subject.clone()).collect();
        amended.retain(|subject| matches!(subject.subject_type(), SubjectType::Partner | SubjectType::Product));
        let mut next = 0;
        while let Some(subject) = amended.get(next) {
            if let Some(State::Partner(partner)) = self.state(subject).as_deref() {
                let mut duplicates = partner.duplicates.clone();
                duplicates.retain(|duplicate| !amended.contains(duplicate));
                amended.extend(duplicates);
            }
            next += 1;
        }
        if amended.is_empty() {
            return Ok(BTreeSet::new());
        }
        // One pass, since an import or its undoing amends hundreds in a block.
        let amended: BTreeSet<&str> = amended.iter().map(Subject::as_str).collect();
        let mut found = BTreeSet::new();
        self.ledger.for_each_state(|name, state| {
            let state = String::from_utf8_lossy(state);
            let mut texts = state.split('"');
            if texts.any(|text| text.starts_with('p') && amended.contains(text)) {
                found.extend(name.parse::<Subject>().ok());
            }
        })?;
        Ok(found)
    }

    /// Inserts a row, or replaces the one with `id`; returns the id.
    fn save(&self, id: Option<i64>, row: &Row, recall: &str, names: &str) -> Result<i64> {
        let (members, packed) = stored_row::columns(row)?;
        let transport = row.transport.as_deref();
        let group = GroupKey {
            row_type: row.r#type.name(),
            status: row.status.name(),
            flags: chips::flags(row, recall),
        };
        let sql = if let Some(id) = id {
            row_groups::remove(self.views, id)?;
            note_rewritten(self.views, id)?;
            "UPDATE rows SET type = ?3, number = ?4, name = ?5, status = ?6, place = ?7, at = ?8, due = ?9, owner = ?10, quantity = ?11,
               code = ?12, row = ?13, run = ?14, expected = ?15, exceptions = ?16,
               single = ?17, shipment = ?18, other = ?19, recall = ?20, discrepancy = ?21, flags = ?22, late_after = ?23,
               expired_after = ?24, arriving_after = ?25, keeper = ?26, recipient = ?27, day = ?28, members = ?29
             WHERE id = ?1 AND subject = ?2"
        } else {
            "INSERT INTO rows(id, subject, type, number, name, status, place, at, due, owner, quantity, code, row, run, expected, exceptions,
               single, shipment, other, recall, discrepancy, flags, late_after, expired_after, arriving_after, keeper, recipient, day, members)
             VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18, ?19, ?20, ?21, ?22,
               ?23, ?24, ?25, ?26, ?27, ?28, ?29)"
        };
        self.views.execute_cached(
            sql,
            params![
                id,
                row.subject.as_str(),
                row.r#type.name(),
                row.number,
                names,
                row.status.name(),
                row.place.as_ref().map(join_languages).unwrap_or_default(),
                row.at,
                row.due.as_deref().unwrap_or_default(),
                join_languages(&row.owner),
                row.quantity
                    .as_ref()
                    .map_or(0, |quantity| quantity.millionths().unwrap_or(i64::MAX)),
                row.code.as_deref().unwrap_or_default(),
                packed,
                shipments::run_column(row),
                row.expected.as_deref().unwrap_or_default(),
                row.exceptions,
                row.single_sourced,
                row.shipment.as_ref().map(Subject::as_str).unwrap_or_default(),
                row.other.as_ref().map(join_languages).unwrap_or_default(),
                recall,
                row.discrepancy.is_some(),
                group.flags,
                chips::late_after(row),
                chips::expired_after(row),
                chips::arriving_after(row),
                transport.and_then(|transport| transport.keeper.as_ref()),
                transport.and_then(|transport| transport.recipient.as_ref()),
                transport.map(|transport| &transport.date),
                members
            ],
        )?;
        let id = id.unwrap_or_else(|| self.views.last_insert_rowid());
        group.add(self.views, id)?;
        Ok(id)
    }
}

pub(super) fn parse_body(record: &Record) -> Option<Payload> {
    Payload::parse(record.kind(), record.body_json()).ok()
}

/// Whether the subject can back a claim on a listing.
fn is_evidence(subject: &Subject) -> bool {
    ["certificate:", "lot:"]
        .iter()
        .any(|name| subject.as_str().starts_with(name))
}
