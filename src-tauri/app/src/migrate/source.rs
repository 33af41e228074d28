//! Reads the goods of a solo ledger and calculates how much of them can be migrated.

use crate::business_systems::SYSTEMS;
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stocks::Stock;
use ledger::validators::Clock as GenesisClock;
use ledger::{Hash, Party, Subject};
use membership::alliance::connect::{self, NodeOptions};
use node::{
    AttachmentIndex, BlobStore, Clock, DataFolder, Invitation, KeyLock, KeyState, Keystore, LocalStore, PrivateFields,
    RowQuery, StoredRecord, SystemClock,
};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use systems::parties::records::PartnerNamed;
use systems::parties::sealed::{is_sealed_partner, name_or_neutral, partner_id};
use systems::shared::corrections::Corrections;
use systems::shared::goods::PartyRef;
use systems::shared::reservation;
use systems::supply_chain::state::LotState;
use systems::view::Row;
use systems::{KindId, Payload, State, SubjectType};
use workspace::keys::ROOT_KEY_NAME;
use workspace::listeners::Listeners;
use workspace::open_ledger::{Identity, LedgerFolder, OpenedLedger, Workspace, founder};
use workspace::query::timeline;
use workspace::records::profiles;
use workspace::records::subjects::created_subjects;

/// Rows read per page.
const PAGE_SIZE: u32 = 500;

/// A record that created subjects.
pub(super) struct CreationRecord {
    pub(super) stored: StoredRecord,
    pub(super) payload: Payload,
    /// The subjects it created.
    pub(super) created: Vec<Subject>,
    /// Lots made from each other share a group and migrate together; otherwise stock would be counted twice.
    group: usize,
}

/// The solo ledger to migrate from, open read-only.
pub struct SourceLedger {
    pub(super) ledger: Workspace,
    pub(super) party: Party,
    /// Creating records of products, partners and lots, oldest first, so dependencies precede their dependants.
    pub(super) creations: Vec<CreationRecord>,
    /// Index into `creations` by subject.
    index_by_subject: BTreeMap<Subject, usize>,
    pub(super) lots: BTreeMap<Subject, LotState>,
    /// The current details of each partner, opened, with the id that it has when it is sealed.
    pub(super) partners: BTreeMap<Subject, PartnerNamed>,
    /// Amount to migrate per lot, in millionths of its unit: the remaining stock plus what went into other migrated
    /// lots.
    pub(super) amounts: BTreeMap<Subject, i64>,
    /// Table rows of the products and lots.
    pub(super) rows: Vec<Row>,
    /// Groups that cannot be migrated, with the reason.
    skip_reason: BTreeMap<usize, &'static str>,
    /// Dropped last: it holds the folder's lock.
    _folder: DataFolder,
}

impl SourceLedger {
    /// Opens the ledger in a folder that no other process has open.
    pub fn open(text: &str, passphrase: Option<String>) -> Result<Self> {
        let path = Path::new(text.trim());
        if !path.is_absolute() {
            return Err(ErrorCode::KeysPathRelative.at("folder").with("value", text));
        }
        if !path.join("ledger.db").exists() {
            let none = ErrorCode::NodeNoLedger.at("folder");
            return Err(none.with("folder", path.display()));
        }
        let not_solo = || ErrorCode::BringNotAlone.at("folder");
        if Invitation::load(path)?.is_some() {
            return Err(not_solo());
        }
        let folder = DataFolder::open(path)?;
        let keys = open_keys(&folder, passphrase)?;
        if keys.is_none() && node::is_encrypted(path) {
            return Err(ErrorCode::Locked.at("passphrase"));
        }
        let clock: Arc<dyn Clock> = Arc::new(SystemClock);
        let node = connect::open_read_only(&folder, false, &clock, NodeOptions::default())?;
        if node.genesis().clock() == GenesisClock::Simulated {
            return Err(not_solo());
        }
        node.wait_for_views();
        let local_store = Arc::new(LocalStore::open(&folder)?);
        local_store.use_storage_key(keys.as_ref().and_then(Keystore::storage_key))?;
        let party = founder(&node).ok_or_else(not_solo)?;
        let attachments = AttachmentIndex::open(party, BlobStore::for_folder(&folder), Arc::clone(&local_store))?;
        let opened = OpenedLedger {
            node: Arc::new(node),
            keys,
            alliance: None,
            attachments: Arc::new(attachments),
        };
        let identity = Identity {
            party,
            key: ROOT_KEY_NAME.to_owned(),
        };
        let ledger = Workspace::new(
            opened,
            identity,
            LedgerFolder::Own(&folder, 0),
            local_store,
            &Listeners::default(),
            &SYSTEMS,
        );
        let private = Arc::clone(&ledger.private);
        let mut source = Self {
            party,
            ledger,
            creations: Vec::new(),
            index_by_subject: BTreeMap::new(),
            lots: BTreeMap::new(),
            partners: BTreeMap::new(),
            amounts: BTreeMap::new(),
            rows: Vec::new(),
            skip_reason: BTreeMap::new(),
            _folder: folder,
        };
        source.load_goods()?;
        source.load_partners(&private)?;
        source.calculate_amounts()?;
        source.group_lots()?;
        Ok(source)
    }

    fn load_goods(&mut self) -> Result<()> {
        loop {
            let query = RowQuery {
                type_filter: vec![SubjectType::Product, SubjectType::Lot],
                sort: "number".to_owned(),
                offset: u32::try_from(self.rows.len()).unwrap_or(u32::MAX),
                limit: PAGE_SIZE,
                ..RowQuery::default()
            };
            let page = self.ledger.node.rows(&query)?.rows;
            let last = page.len() < PAGE_SIZE as usize;
            self.rows.extend(page);
            if last {
                break;
            }
        }
        let mut open: Vec<Subject> = self.rows.iter().map(|row| row.subject.clone()).collect();
        let mut found = BTreeMap::new();
        let mut seen = BTreeSet::new();
        while let Some(subject) = open.pop() {
            if !seen.insert(subject.clone()) {
                continue;
            }
            let Some(stored) = self.load_creation(&subject)? else {
                continue;
            };
            let timeline::DecodedRecord { stored, mut payload } = timeline::decode(&self.ledger, stored)?;
            self.correct_source(&subject, &mut payload)?;
            if let Payload::LotMade(made) = &payload
                && let Some(PartyRef::Partner(partner)) = &made.maker
            {
                open.push(partner.clone());
            }
            let created = created_subjects(&payload, stored.record.party());
            // Its other outputs may have been made again by another record.
            if self.lots.get(&subject).is_some_and(|lot| lot.undone) {
                continue;
            }
            self.join_reservations(&mut payload)?;
            let creation = CreationRecord {
                payload,
                created,
                group: 0,
                stored,
            };
            found.insert((creation.stored.height, creation.stored.index), creation);
        }
        self.creations = found.into_values().collect();
        for (at, creation) in self.creations.iter().enumerate() {
            self.index_by_subject
                .extend(creation.created.iter().map(|subject| (subject.clone(), at)));
        }
        Ok(())
    }

    /// Gives a lot its corrected origin, supplier, time and place.
    fn correct_source(&self, subject: &Subject, payload: &mut Payload) -> Result<()> {
        let Some(lot) = self.lots.get(subject) else {
            return Ok(());
        };
        let later = timeline::history_of_kinds(&self.ledger, subject, &[KindId::GoodsCorrected])?;
        let corrections = Corrections::among(later.iter().map(|decoded| &decoded.payload));
        let maker = corrections.maker(&lot.founded, payload);
        let making = corrections.making(&lot.founded, payload);
        if let (Payload::LotMade(made), Some(origin), Some(making)) = (payload, &lot.origin, making) {
            (made.origin, made.maker) = (origin.clone(), maker);
            (made.at, made.counted, made.place) = (making.at(), making.counted(), making.place);
        }
        Ok(())
    }

    /// Gives a large processing its inputs. The target ledger reserves them anew.
    fn join_reservations(&self, closing: &mut Payload) -> Result<()> {
        let reservations = reservation::bound_by(closing).to_vec();
        for subject in &reservations {
            for stored in self.ledger.node.history(subject, 0, 1)? {
                let part = Payload::parse(stored.record.kind(), stored.record.body_json())?;
                reservation::join(closing, part.reservation().ok_or(ErrorCode::BadRecord)?);
            }
        }
        Ok(())
    }

    fn load_partners(&mut self, private: &PrivateFields) -> Result<()> {
        for creation in self.creations.iter().filter(|one| one.payload.partner().is_some()) {
            let Some(subject) = creation.created.first() else {
                continue;
            };
            let mut versions = profiles::confirmed_versions(&self.ledger.node, subject)?;
            let records = versions.iter_mut().map(|(record, payload)| (&*record, payload));
            profiles::open_with(records, |record| {
                Ok(private.checked_openings(&self.ledger.node, &record.id())?)
            })?;
            let Some(mut partner) = versions.last().and_then(|(_, newest)| newest.partner()).cloned() else {
                continue;
            };
            // Derived from a record with a random nonce, so that a repeated migration finds the partner.
            let derived = Hash::of_parts(&[b"sealroad-partner-id.1", creation.stored.record.bytes()]);
            let random = std::array::from_fn(|index| derived.0[index]);
            // An id that is the firm's own number would show that number to the alliance.
            if !is_sealed_partner(subject) {
                partner.id = Some(partner_id(random));
            }
            partner.profile.name = name_or_neutral(&partner.profile.name, subject);
            self.partners.insert(subject.clone(), partner);
        }
        Ok(())
    }

    /// Returns the record that created a subject; also stores the state if it is a lot.
    fn load_creation(&mut self, subject: &Subject) -> Result<Option<StoredRecord>> {
        let Some(entry) = self.ledger.node.entry(subject)? else {
            return Ok(None);
        };
        if let State::Lot(lot) = &*entry.state {
            self.lots.insert(subject.clone(), lot.clone());
            return Ok(self.ledger.node.record(&lot.founded)?);
        }
        Ok(self.ledger.node.history(subject, 0, 1)?.pop())
    }

    /// Calculates the amount to migrate per lot. Outputs are newer than their inputs, so it goes from newest to oldest.
    fn calculate_amounts(&mut self) -> Result<()> {
        let pending = self.ledger.pending();
        let mut used: BTreeMap<&Subject, i64> = BTreeMap::new();
        for creation in self.creations.iter().rev() {
            let mut has_remainder = false;
            for subject in &creation.created {
                let Some(lot) = self.lots.get(subject) else { continue };
                let withheld = receipts::withheld(&pending, &Stock::new(subject, None))?.total();
                // A voided lot has no stock.
                let remaining = if lot.void { 0 } else { (lot.left - withheld).max(0) };
                let amount = remaining.saturating_add(used.get(subject).copied().unwrap_or_default());
                has_remainder |= amount > 0;
                self.amounts.insert(subject.clone(), amount);
            }
            if let (true, Payload::Processed(processed)) = (has_remainder, &creation.payload) {
                for input in &processed.inputs {
                    let sum = used.entry(&input.lot).or_default();
                    *sum = sum.saturating_add(input.quantity.millionths().unwrap_or_default());
                }
            }
        }
        Ok(())
    }

    /// Groups the lots that must migrate together and marks the groups that cannot.
    fn group_lots(&mut self) -> Result<()> {
        let mut neighbours: Vec<Vec<usize>> = vec![Vec::new(); self.creations.len()];
        for (at, creation) in self.creations.iter().enumerate() {
            let Payload::Processed(processed) = &creation.payload else {
                continue;
            };
            if !self.has_remainder(creation) {
                continue;
            }
            for input in &processed.inputs {
                if let Some(from) = self.index_by_subject.get(&input.lot) {
                    neighbours[at].push(*from);
                    neighbours[*from].push(at);
                }
            }
        }
        for (subject, lot) in self.lots.iter().filter(|(subject, _)| self.amount(subject) > 0) {
            let counted = lot
                .found_with
                .as_ref()
                .and_then(|counted| self.index_by_subject.get(counted));
            if let Some((at, counted)) = self.index_by_subject.get(subject).zip(counted) {
                neighbours[*at].push(*counted);
                neighbours[*counted].push(*at);
            }
        }
        let mut groups = vec![0; self.creations.len()];
        for first in 0..groups.len() {
            let mut open = vec![first];
            while let Some(at) = open.pop() {
                if groups[at] == 0 {
                    groups[at] = first + 1;
                    open.extend(&neighbours[at]);
                }
            }
        }
        for (creation, group) in self.creations.iter_mut().zip(groups) {
            creation.group = group;
        }
        for creation in &self.creations {
            if let Some(reason) = self.blocking_reason(creation)? {
                self.skip_reason.insert(creation.group, reason);
            }
        }
        Ok(())
    }

    /// Whether anything that the record created is left to migrate.
    fn has_remainder(&self, creation: &CreationRecord) -> bool {
        let remains = |subject: &Subject| !self.lots.contains_key(subject) || self.amount(subject) > 0;
        creation.created.iter().any(remains)
    }

    fn amount(&self, subject: &Subject) -> i64 {
        self.amounts.get(subject).copied().unwrap_or_default()
    }

    /// Why a record cannot be migrated: a recall, which must not be lost, or inputs of another owner.
    fn blocking_reason(&self, creation: &CreationRecord) -> Result<Option<&'static str>> {
        if !self.has_remainder(creation) {
            return Ok(None);
        }
        for subject in creation.created.iter().chain(&referenced_products(&creation.payload)) {
            let entry = self.ledger.node.entry(subject)?;
            let is_recalled = entry.is_some_and(|entry| match &*entry.state {
                State::Product(product) => !product.standing.recalls.is_empty(),
                State::Lot(lot) if lot.found_with.is_some() => {
                    self.rows.iter().any(|row| row.recalled && row.subject == *subject)
                }
                State::Lot(lot) => !lot.standing.recalls.is_empty(),
                _ => false,
            });
            if is_recalled {
                return Ok(Some("recalled"));
            }
        }
        Ok(match &creation.payload {
            Payload::Processed(processed) if processed.inputs.iter().any(|input| input.received_in.is_some()) => {
                Some("foreign")
            }
            _ => None,
        })
    }

    /// Why a subject is not migrated; `None` if it can be.
    pub(super) fn skip_reason(&self, subject: &Subject) -> Option<&'static str> {
        let creation = self
            .index_by_subject
            .get(subject)
            .and_then(|at| self.creations.get(*at));
        let Some(creation) = creation else { return Some("gone") };
        if self.lots.contains_key(subject) && self.amount(subject) == 0 {
            return Some("gone");
        }
        self.skip_reason.get(&creation.group).copied()
    }

    /// The records to migrate for these subjects, oldest first: their own, their dependencies' and those of lots made
    /// from them.
    pub(super) fn records_to_migrate(&self, subjects: &[Subject]) -> Vec<&CreationRecord> {
        let creations = subjects.iter().filter(|subject| self.skip_reason(subject).is_none());
        let groups: BTreeSet<usize> = creations
            .filter_map(|subject| Some(self.creations.get(*self.index_by_subject.get(subject)?)?.group))
            .collect();
        let mut wanted = BTreeSet::new();
        for (at, creation) in self.creations.iter().enumerate() {
            if groups.contains(&creation.group) && self.has_remainder(creation) {
                wanted.insert(at);
                let dependencies = referenced_products(&creation.payload)
                    .into_iter()
                    .chain(maker_partner(&creation.payload));
                wanted.extend(dependencies.filter_map(|subject| self.index_by_subject.get(&subject).copied()));
            }
        }
        wanted.into_iter().filter_map(|at| self.creations.get(at)).collect()
    }
}

/// The keys, if the keychain or a passphrase opens them. A plain folder of an earlier release needs them only for its lists
/// of serial numbers.
fn open_keys(folder: &DataFolder, passphrase: Option<String>) -> Result<Option<Keystore>> {
    match (Keystore::state(folder), passphrase) {
        // They may be in another computer's keychain; the preview then calls the lists locked.
        (KeyState::Keychain, _) => Ok(Keystore::open(folder, &KeyLock::Keychain).ok()),
        (KeyState::Locked, Some(passphrase)) => {
            let keys = Keystore::open(folder, &KeyLock::Passphrase(passphrase));
            keys.map(Some).map_err(|error| UserError::from(error).at("passphrase"))
        }
        _ => Ok(None),
    }
}

/// The products that a lot record refers to.
fn referenced_products(payload: &Payload) -> Vec<Subject> {
    match payload {
        Payload::LotMade(made) => vec![made.product.clone()],
        Payload::Processed(processed) => processed.outputs.iter().map(|output| output.product.clone()).collect(),
        _ => Vec::new(),
    }
}

/// The partner named as a lot's maker.
fn maker_partner(payload: &Payload) -> Option<Subject> {
    match payload {
        Payload::LotMade(made) => match &made.maker {
            Some(PartyRef::Partner(partner)) => Some(partner.clone()),
            _ => None,
        },
        _ => None,
    }
}
