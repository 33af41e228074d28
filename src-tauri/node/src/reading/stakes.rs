//! The tables of `readers.db`: answers the gate's questions, and passes stakes on along links. A batch of records
//! changes subjects in memory, and each is then written once.

use super::entry::{Entry, HeldStake, Holder};
use super::entry_table::{EntryTable, LoadedEntry};
use super::schema::damaged;
use crate::error::Result;
use crate::store::{Sql, from_sql_int, to_sql_int};
use ledger::light::page::{OFFERS, Offer, OffersRequest};
use ledger::{Party, PublicKey, Subject};
use rusqlite::{Connection, params};
use std::collections::{BTreeMap, BTreeSet, HashMap, hash_map};
use systems::access::{Basis, Fact, Reading, Stake, Stakeholder};

/// Reads and extends the index.
pub struct Stakes<'a> {
    connection: &'a Connection,
    table: &'a EntryTable,
    /// The subjects that added facts have touched.
    entries: HashMap<Subject, LoadedEntry, lru::DefaultHasher>,
    /// The unsaved rows of `gains`.
    gains: BTreeMap<(Holder, u64), String>,
}

/// A stake that is to be added.
type NewStake = (Subject, Holder, Stake);

fn parse_subject(text: &str) -> Result<Subject> {
    text.parse().map_err(damaged)
}

impl<'a> Stakes<'a> {
    pub fn new(connection: &'a Connection, table: &'a EntryTable) -> Self {
        Self {
            connection,
            table,
            entries: HashMap::default(),
            gains: BTreeMap::new(),
        }
    }

    /// The stakes in a subject of a party and of anybody. Unlike the other questions, this sees unsaved facts.
    pub fn of(&self, subject: &Subject, party: Option<&Party>) -> Result<Vec<Stake>> {
        let holder = party.map_or(Holder::Anybody, Holder::of);
        Ok(match self.entries.get(subject) {
            Some(loaded) => loaded.entry.stakes_of(&holder).cloned().collect(),
            None => self.table.stakes_of(self.connection, subject, &holder)?,
        })
    }

    /// The parties that have or had a saved stake in a subject.
    pub fn holders(&self, subject: &Subject) -> Result<BTreeSet<Party>> {
        let mut parties = BTreeSet::new();
        for held in self.table.load(self.connection, subject)?.entry.stakes {
            if let Holder::Party(key) = held.holder {
                parties.insert(Party::of(PublicKey::from_bytes(key).map_err(damaged)?));
            }
        }
        Ok(parties)
    }

    /// The subjects in which a party gained or lost a stake in a block, or whose subscribers changed there.
    pub fn gained_at(&self, party: &Party, height: u64) -> Result<Vec<Subject>> {
        self.gained(&Holder::of(party), (height, height), "", usize::MAX)
    }

    /// Like [`Self::gained_at`], for all blocks above a height.
    pub fn gained_above(&self, party: &Party, height: u64) -> Result<Vec<Subject>> {
        self.gained(&Holder::of(party), (height + 1, u64::MAX), "", usize::MAX)
    }

    /// The heights above `from`, up to `to`, for which [`Self::gained_at`] has subjects.
    pub fn heights_of_gains(&self, party: &Party, from: u64, to: u64) -> Result<Vec<u64>> {
        let sql = "SELECT DISTINCT height FROM gains WHERE holder = ?1 AND height > ?2 AND height <= ?3";
        let holder = Holder::of(party);
        let values = params![holder.key(), to_sql_int(from), to_sql_int(to)];
        self.connection
            .query_all(sql, values, |row| Ok(from_sql_int(row.get(0)?)))
    }

    /// Up to `limit` subjects above `after` in which a party has a stake, sorted.
    pub fn held_after(&self, party: &Party, after: &str, limit: usize) -> Result<Vec<Subject>> {
        self.gained(&Holder::of(party), (0, u64::MAX), after, limit)
    }

    /// The first `limit` subjects above `after` among a holder's saved gains in a range of heights.
    fn gained(&self, holder: &Holder, (from, to): (u64, u64), after: &str, limit: usize) -> Result<Vec<Subject>> {
        let sql = "SELECT subjects FROM gains WHERE holder = ?1 AND height BETWEEN ?2 AND ?3";
        let mut select = self.connection.prepare_cached(sql)?;
        let mut rows = select.query(params![holder.key(), to_sql_int(from), to_sql_int(to)])?;
        let mut first = BTreeSet::<String>::new();
        while let Some(row) = rows.next()? {
            for name in row.get_ref(0)?.as_str().map_err(damaged)?.lines() {
                let fits = first.len() < limit || first.last().is_some_and(|last| name < last.as_str());
                if fits && name > after && first.insert(name.to_owned()) && first.len() > limit {
                    first.pop_last();
                }
            }
        }
        first.iter().map(|name| parse_subject(name)).collect()
    }

    /// The tenders that were opened or closed in the requested range, in the order of offers.
    pub fn tenders(&self, request: &OffersRequest) -> Result<Vec<Offer>> {
        let sql = "SELECT height, subject FROM tenders
             WHERE height > ?1 AND height <= ?2 AND (height < ?2 OR subject > ?3) ORDER BY height DESC, subject LIMIT ?4";
        let after = request.after.as_ref();
        let (height, name) = after.map_or((i64::MAX, ""), |last| (to_sql_int(last.changed), last.subject.as_str()));
        let limit = u32::try_from(OFFERS).unwrap_or(u32::MAX);
        let values = params![to_sql_int(request.above), height, name, limit];
        self.connection.query_all(sql, values, |row| {
            let changed = from_sql_int(row.get(0)?);
            let subject = parse_subject(&row.get::<_, String>(1)?)?;
            Ok(Offer { changed, subject })
        })
    }

    /// Writes what was added, within the caller's transaction.
    pub fn save(self) -> Result<()> {
        self.table.save(self.connection, self.entries.iter())?;
        for ((holder, height), subjects) in &self.gains {
            let height = to_sql_int(*height);
            if *holder != Holder::Anybody {
                let row = params![holder.key(), height, subjects];
                self.connection
                    .execute_cached("INSERT INTO gains VALUES(?1, ?2, ?3)", row)?;
                continue;
            }
            for tender in subjects.lines().filter(|name| name.starts_with("tender:")) {
                self.connection
                    .execute_cached("INSERT OR REPLACE INTO tenders VALUES(?1, ?2)", params![tender, height])?;
            }
        }
        Ok(())
    }

    /// Adds a fact of a record by `author` in the block at `height`, within the caller's transaction.
    pub fn add(&mut self, author: &Party, fact: Fact, height: u64) -> Result<()> {
        match fact {
            Fact::Stake(subject, holder, stake) => {
                let holder = self.resolve(Holder::from(&holder))?;
                self.add_stakes(vec![(subject, holder, stake)], height)
            }
            Fact::Link(from, to) => self.add_link(&from, &to, height),
            Fact::Reference(from, to) => self.add_reference(author, &from, &to, height),
            Fact::Endorsed(subject) => self.endorse(author, subject, height),
            Fact::PartnerLinked(partner, party) => self.link_partner(partner, &party, height),
            Fact::Resubscribed(subject) => self.resubscribe(&subject, height),
            Fact::Planned(shipment, sides) => self.replace_sides(&shipment, &sides, height),
            Fact::Ended(subject, basis) => self.announce_end(&subject, &basis, height),
        }
    }

    fn entry(&mut self, subject: &Subject) -> Result<&mut Entry> {
        let loaded = match self.entries.entry(subject.clone()) {
            hash_map::Entry::Occupied(known) => known.into_mut(),
            hash_map::Entry::Vacant(place) => place.insert(self.table.load(self.connection, subject)?),
        };
        Ok(&mut loaded.entry)
    }

    fn note_gain(&mut self, holder: Holder, height: u64, subject: &Subject) {
        let lines = self.gains.entry((holder, height)).or_default();
        lines.push_str(subject.as_str());
        lines.push('\n');
    }

    /// A linked partner is its party.
    fn resolve(&self, holder: Holder) -> Result<Holder> {
        let Holder::Partner(partner) = &holder else {
            return Ok(holder);
        };
        let sql = "SELECT party FROM partners WHERE partner = ?1";
        let linked = self.connection.query_optional(sql, [partner.as_str()])?;
        Ok(linked.map_or(holder, Holder::Party))
    }

    fn link_partner(&mut self, partner: Subject, party: &Party, height: u64) -> Result<()> {
        let party = Holder::of(party);
        let row = params![partner.as_str(), party.key()];
        self.connection
            .execute_cached("INSERT OR IGNORE INTO partners VALUES(?1, ?2)", row)?;
        let partner = Holder::Partner(partner);
        let mut subjects = self.gained(&partner, (0, u64::MAX), "", usize::MAX)?;
        let unsaved = self.gains.range((partner.clone(), 0)..=(partner.clone(), u64::MAX));
        for name in unsaved.flat_map(|(_, names)| names.lines()) {
            subjects.push(parse_subject(name)?);
        }
        let mut passed = Vec::new();
        for subject in subjects {
            let stakes = self.entry(&subject)?.stakes.iter();
            let own = stakes.filter(|held| held.holder == partner && held.stake.basis != Basis::EarlierPlan);
            passed.extend(own.map(|held| (subject.clone(), party.clone(), held.stake.clone())));
        }
        self.add_stakes(passed, height)
    }

    fn endorse(&mut self, author: &Party, subject: Subject, height: u64) -> Result<()> {
        let targets = self.entry(&subject)?.targets(true);
        let parts: Vec<Subject> = targets.filter(|to| systems::parts::is_part(to)).cloned().collect();
        for from in parts.into_iter().chain([subject]) {
            let references: Vec<Subject> = self.entry(&from)?.targets(false).cloned().collect();
            for to in references {
                self.add_reference(author, &from, &to, height)?;
            }
        }
        Ok(())
    }

    /// Has all holders of a subject ask about it again.
    fn resubscribe(&mut self, subject: &Subject, height: u64) -> Result<()> {
        let entry = self.entry(subject)?;
        let mut holders = BTreeSet::new();
        for held in entry.stakes.iter_mut().filter(|held| held.since != height) {
            held.since = height;
            holders.insert(held.holder.clone());
        }
        entry.is_changed |= !holders.is_empty();
        for holder in holders {
            self.note_gain(holder, height, subject);
        }
        Ok(())
    }

    /// Ends the stakes of those whom the shipment's plan no longer names, and has them ask about it again.
    fn replace_sides(&mut self, shipment: &Subject, sides: &[Stakeholder], height: u64) -> Result<()> {
        let mut named = Vec::new();
        for side in sides.iter().map(Holder::from) {
            named.extend([self.resolve(side.clone())?, side]);
        }
        let entry = self.entry(shipment)?;
        let is_replaced = |held: &&mut HeldStake| held.stake.basis == Basis::Plan && !named.contains(&held.holder);
        let mut replaced = Vec::new();
        for held in entry.stakes.iter_mut().filter(is_replaced) {
            held.stake.basis = Basis::EarlierPlan;
            replaced.push(held.holder.clone());
        }
        entry.is_changed |= !replaced.is_empty();
        for holder in replaced {
            self.note_gain(holder, height, shipment);
        }
        Ok(())
    }

    /// Has those whose stakes in a subject had this basis ask about it again.
    fn announce_end(&mut self, subject: &Subject, basis: &Basis, height: u64) -> Result<()> {
        let stakes = self.entry(subject)?.stakes.iter();
        let ended = stakes.filter(|held| held.stake.basis == *basis);
        let holders: Vec<Holder> = ended.map(|held| held.holder.clone()).collect();
        for holder in holders {
            self.note_gain(holder, height, subject);
        }
        Ok(())
    }

    /// Adds stakes and passes the new ones on.
    fn add_stakes(&mut self, mut open: Vec<NewStake>, height: u64) -> Result<()> {
        while let Some((subject, holder, stake)) = open.pop() {
            let entry = self.entry(&subject)?;
            let own = || entry.stakes.iter().filter(|held| held.holder == holder);
            // Or a product would get a stake for each shipment that its usual carrier is offered.
            let outlasts = |known: &Stake| known.basis == Basis::Trade && known.role == stake.role;
            if own().any(|held| held.stake == stake || outlasts(&held.stake)) {
                continue;
            }
            let is_noted = own().any(|held| held.since == height);
            let targets = entry.targets(true);
            open.extend(targets.filter_map(|to| pass_on(&subject, to, &holder, &stake)));
            entry.is_changed = true;
            entry.stakes.push(HeldStake {
                holder: holder.clone(),
                stake,
                since: height,
            });
            if !is_noted {
                self.note_gain(holder, height, &subject);
            }
        }
        Ok(())
    }

    fn add_link(&mut self, from: &Subject, to: &Subject, height: u64) -> Result<()> {
        let entry = self.entry(from)?;
        if !entry.add_link(to, true) {
            return Ok(());
        }
        let stakes = entry.stakes.iter();
        let passed = stakes.filter_map(|held| pass_on(from, to, &held.holder, &held.stake));
        let passed = passed.collect();
        self.add_stakes(passed, height)
    }

    /// A party passes on only what it reads for good: not what it was granted or reads as a lender.
    fn add_reference(&mut self, author: &Party, from: &Subject, to: &Subject, height: u64) -> Result<()> {
        let lasts = |stake: &Stake| {
            stake.role.reading() == Reading::Whole && matches!(stake.basis, Basis::Trade | Basis::Published)
        };
        if to.owner() == Some(*author) || self.entry(to)?.stakes_of(&Holder::of(author)).any(lasts) {
            return self.add_link(from, to, height);
        }
        self.entry(from)?.add_link(to, false);
        Ok(())
    }
}

/// The stake that passes along a link. An owner needs none, as it is a party from the start.
fn pass_on(from: &Subject, to: &Subject, holder: &Holder, stake: &Stake) -> Option<NewStake> {
    let passed = stake.passed_on(from, to)?;
    let is_owner = to.owner().is_some_and(|owner| Holder::of(&owner) == *holder);
    (!is_owner).then(|| (to.clone(), holder.clone(), passed))
}
