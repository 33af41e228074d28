//! `readers.db`: the stakes that the ledger's records give, passed on along all links in advance, so that a check is
//! one look-up. It is derived, can be deleted at any time, and is brought up to date before each use.

use crate::error::{NodeError, Result};
use crate::folder::remove_database;
use crate::store::{Sql, Store, from_sql_int, open_database, to_sql_int};
use ledger::light::page::{OFFERS, Offer, OffersRequest};
use ledger::{Party, Record, Subject};
use parking_lot::Mutex;
use rusqlite::{Connection, OptionalExtension, params};
use std::path::{Path, PathBuf};
use systems::access::{self, Basis, Fact, Reading, Role, Stake, Stakeholder};
use tracing::warn;

const FILE: &str = "readers.db";
/// Records indexed per transaction.
const BATCH_RECORDS: u64 = 2_048;

/// `since`: the height at which a holder should ask about the subject again. `active` is 0 for a reference that no
/// signer could read yet.
const SCHEMA: &str = "
    CREATE TABLE progress(version INTEGER NOT NULL, next INTEGER NOT NULL, last BLOB NOT NULL);
    CREATE TABLE stakes(subject TEXT NOT NULL, holder TEXT NOT NULL, stake TEXT NOT NULL, since INTEGER NOT NULL,
      PRIMARY KEY(subject, holder, stake)) WITHOUT ROWID;
    CREATE INDEX stakes_holder ON stakes(holder, since, subject);
    CREATE TABLE links(source TEXT NOT NULL, target TEXT NOT NULL, active INTEGER NOT NULL,
      PRIMARY KEY(source, target)) WITHOUT ROWID;
    CREATE TABLE partners(partner TEXT PRIMARY KEY, party TEXT NOT NULL) WITHOUT ROWID;";

/// The index of one ledger. The file is created on first use.
pub struct ReaderIndex {
    folder: PathBuf,
    open: Mutex<Option<OpenIndex>>,
}

struct OpenIndex {
    connection: Connection,
    /// The number of the first record that is not indexed.
    next: u64,
}

impl ReaderIndex {
    /// The index of the ledger in a folder.
    pub fn in_folder(folder: &Path) -> Self {
        Self {
            folder: folder.to_path_buf(),
            open: Mutex::new(None),
        }
    }

    /// Indexes all stored records.
    pub fn update(&self, store: &Store) -> Result<()> {
        self.query(store, |_| Ok(()))
    }

    /// Runs a query on the index as of the stored ledger.
    pub(super) fn query<T>(&self, store: &Store, query: impl FnOnce(&Stakes<'_>) -> Result<T>) -> Result<T> {
        let mut open = self.open.lock();
        let index = match open.take() {
            Some(index) => index,
            None => self.open_or_recreate(store)?,
        };
        let outcome = open.insert(index).catch_up(store).and_then(|stakes| query(&stakes));
        if let Err(error @ (NodeError::Database(_) | NodeError::Damaged { file: FILE, .. })) = &outcome {
            warn!(%error, "discarding the index of readers");
            *open = None;
            remove_database(&self.folder, FILE)?;
        }
        outcome
    }

    /// Like [`Self::query`], as if the outbox were confirmed.
    pub(super) fn query_with_outbox<T>(
        &self,
        store: &Store,
        outbox: &[Record],
        query: impl FnOnce(&Stakes<'_>) -> Result<T>,
    ) -> Result<T> {
        self.query(store, |stakes| {
            // Rolled back when dropped.
            let _transaction = stakes.0.unchecked_transaction()?;
            outbox.iter().try_for_each(|record| stakes.add_record(record, 0))?;
            query(stakes)
        })
    }

    fn open_or_recreate(&self, store: &Store) -> Result<OpenIndex> {
        if let Ok(Some(index)) = self.open_if_valid(store) {
            return Ok(index);
        }
        remove_database(&self.folder, FILE)?;
        let fresh = self.open_if_valid(store)?;
        fresh.ok_or_else(|| NodeError::damaged(FILE, "it cannot be replaced"))
    }

    /// Opens the file unless it is of another version, or of a ledger that was replaced since.
    fn open_if_valid(&self, store: &Store) -> Result<Option<OpenIndex>> {
        let connection = open_database(&self.folder.join(FILE), FILE, 1, &[SCHEMA])?;
        connection.pragma_update(None, "synchronous", "NORMAL")?;
        let progress: Option<(u32, i64, [u8; 32])> = connection
            .query_first("SELECT version, next, last FROM progress", [], |row| row.try_into())
            .optional()?;
        let Some((version, next, last)) = progress else {
            return Ok(Some(OpenIndex { connection, next: 0 }));
        };
        let next = from_sql_int(next);
        let is_ours =
            next <= record_count(store)? && store.stored_record(next.saturating_sub(1))?.record.id().0 == last;
        Ok((version == access::VERSION && is_ours).then_some(OpenIndex { connection, next }))
    }
}

fn record_count(store: &Store) -> Result<u64> {
    match store.light {
        true => store.next_record_number(),
        false => Ok(store.newest_block(false)?.map_or(0, |block| block.first + block.count)),
    }
}

impl OpenIndex {
    fn catch_up(&mut self, store: &Store) -> Result<Stakes<'_>> {
        let (count, stakes) = (record_count(store)?, Stakes(&self.connection));
        while self.next < count {
            let end = count.min(self.next + BATCH_RECORDS);
            let records = store.stored_records(&(self.next..end).collect::<Vec<_>>())?;
            let transaction = self.connection.unchecked_transaction()?;
            for stored in &records {
                stakes.add_record(&stored.record, stored.height)?;
            }
            let last = records.last().map(|stored| stored.record.id().0);
            transaction.execute_cached("DELETE FROM progress", [])?;
            let progress = params![access::VERSION, to_sql_int(end), last];
            transaction.execute_cached("INSERT INTO progress VALUES(?1, ?2, ?3)", progress)?;
            transaction.commit()?;
            self.next = end;
        }
        Ok(stakes)
    }
}

/// Reads and extends the index.
pub struct Stakes<'a>(&'a Connection);

fn damaged(error: impl std::fmt::Display) -> NodeError {
    NodeError::damaged(FILE, error)
}

fn stake_column(row: &rusqlite::Row<'_>, column: usize) -> Result<Stake> {
    serde_json::from_str(&row.get::<_, String>(column)?).map_err(damaged)
}

fn subject_column(row: &rusqlite::Row<'_>, column: usize) -> Result<Subject> {
    row.get::<_, String>(column)?.parse().map_err(damaged)
}

fn stake_text(stake: &Stake) -> String {
    // Two enums with text fields always have a JSON form.
    serde_json::to_string(stake).unwrap_or_default()
}

impl Stakes<'_> {
    /// The stakes in a subject of a holder and of anybody.
    pub fn of(&self, subject: &Subject, holder: &str) -> Result<Vec<Stake>> {
        let sql = "SELECT stake FROM stakes WHERE subject = ?1 AND holder IN (?2, '*')";
        self.0
            .query_all(sql, [subject.as_str(), holder], |row| stake_column(row, 0))
    }

    /// The subjects in which a holder gained a stake in a block, or whose subscribers changed there.
    pub fn gained_at(&self, holder: &str, height: u64) -> Result<Vec<Subject>> {
        let sql = "SELECT DISTINCT subject FROM stakes WHERE holder = ?1 AND since = ?2";
        self.0
            .query_all(sql, params![holder, to_sql_int(height)], |row| subject_column(row, 0))
    }

    /// The tenders that were opened or closed in the requested range, in the order of offers.
    pub fn tenders(&self, request: &OffersRequest) -> Result<Vec<Offer>> {
        let sql = "SELECT DISTINCT since, subject FROM stakes INDEXED BY stakes_holder
             WHERE holder = '*' AND since > ?1 AND since <= ?2 AND (since < ?2 OR subject > ?3)
             AND subject >= 'tender:' AND subject < 'tender;' ORDER BY since DESC, subject LIMIT ?4";
        let after = request.after.as_ref();
        let (height, name) = after.map_or((i64::MAX, ""), |last| (to_sql_int(last.changed), last.subject.as_str()));
        let limit = u32::try_from(OFFERS).unwrap_or(u32::MAX);
        let values = params![to_sql_int(request.above), height, name, limit];
        self.0.query_all(sql, values, |row| {
            let (changed, subject) = (from_sql_int(row.get(0)?), subject_column(row, 1)?);
            Ok(Offer { changed, subject })
        })
    }

    /// Up to `limit` subjects above `after` in which a holder has a stake, sorted.
    pub fn held_after(&self, holder: &str, after: &str, limit: u32) -> Result<Vec<Subject>> {
        let sql = "SELECT DISTINCT subject FROM stakes INDEXED BY stakes_holder
             WHERE holder = ?1 AND subject > ?2 ORDER BY subject LIMIT ?3";
        self.0
            .query_all(sql, params![holder, after, limit], |row| subject_column(row, 0))
    }

    fn add_record(&self, record: &Record, height: u64) -> Result<()> {
        let (author, height) = (record.party(), to_sql_int(height));
        for fact in access::facts(record) {
            match fact {
                Fact::Stake(subject, holder, stake) => {
                    let holder = self.resolve(&holder)?;
                    self.add_stakes(vec![(subject, holder, stake)], height)?;
                }
                Fact::Link(from, to) => self.add_link(&from, &to, height)?,
                Fact::Reference(from, to) => self.add_reference(author, &from, &to, height)?,
                Fact::Endorsed(subject) => {
                    let parts = self
                        .targets(&subject, true)?
                        .into_iter()
                        .filter(systems::parts::is_part);
                    for from in parts.chain([subject]) {
                        for to in self.targets(&from, false)? {
                            self.add_reference(author, &from, &to, height)?;
                        }
                    }
                }
                Fact::PartnerLinked(partner, party) => self.link_partner(&partner, &party, height)?,
                Fact::Resubscribed(subject) => {
                    let sql = "UPDATE stakes SET since = ?2 WHERE subject = ?1";
                    self.0.execute_cached(sql, params![subject.as_str(), height])?;
                }
            }
        }
        Ok(())
    }

    /// The holder as stored: a linked partner is its party.
    fn resolve(&self, holder: &Stakeholder) -> Result<String> {
        let linked = match holder {
            Stakeholder::Partner(partner) => {
                let sql = "SELECT party FROM partners WHERE partner = ?1";
                self.0.query_optional(sql, [partner.as_str()])?
            }
            Stakeholder::Anybody | Stakeholder::Party(_) => None,
        };
        Ok(linked.unwrap_or_else(|| holder.to_string()))
    }

    fn link_partner(&self, partner: &Subject, party: &Party, height: i64) -> Result<()> {
        let (partner, party) = (partner.as_str(), party.to_string());
        self.0.execute_cached(
            "INSERT OR IGNORE INTO partners VALUES(?1, ?2)",
            [partner, party.as_str()],
        )?;
        let sql = "SELECT subject, stake FROM stakes WHERE holder = ?1";
        let held = self.0.query_all(sql, [partner], |row| {
            Ok((subject_column(row, 0)?, party.clone(), stake_column(row, 1)?))
        })?;
        self.add_stakes(held, height)
    }

    fn targets(&self, from: &Subject, active: bool) -> Result<Vec<Subject>> {
        let sql = "SELECT target FROM links WHERE source = ?1 AND active = ?2";
        self.0
            .query_all(sql, params![from.as_str(), active], |row| subject_column(row, 0))
    }

    /// Adds stakes and passes the new ones on.
    fn add_stakes(&self, mut open: Vec<(Subject, String, Stake)>, height: i64) -> Result<()> {
        while let Some((subject, holder, stake)) = open.pop() {
            let row = params![subject.as_str(), holder, stake_text(&stake), height];
            if self
                .0
                .execute_cached("INSERT OR IGNORE INTO stakes VALUES(?1, ?2, ?3, ?4)", row)?
                > 0
            {
                let targets = self.targets(&subject, true)?;
                open.extend(targets.iter().filter_map(|to| pass_on(&subject, to, &holder, &stake)));
            }
        }
        Ok(())
    }

    fn add_link(&self, from: &Subject, to: &Subject, height: i64) -> Result<()> {
        let sql = "INSERT INTO links VALUES(?1, ?2, 1) ON CONFLICT DO UPDATE SET active = 1 WHERE active = 0";
        if self.0.execute_cached(sql, [from.as_str(), to.as_str()])? == 0 {
            return Ok(());
        }
        let sql = "SELECT holder, stake FROM stakes WHERE subject = ?1";
        let passed = self.0.query_all(sql, [from.as_str()], |row| {
            Ok(pass_on(from, to, &row.get::<_, String>(0)?, &stake_column(row, 1)?))
        })?;
        self.add_stakes(passed.into_iter().flatten().collect(), height)
    }

    /// A party passes on only what it reads for good: not what it was granted or reads as a lender.
    fn add_reference(&self, author: &Party, from: &Subject, to: &Subject, height: i64) -> Result<()> {
        let lasts = |stake: &Stake| {
            stake.role.reading() == Reading::Whole && matches!(stake.basis, Basis::Trade | Basis::Published)
        };
        if to.owner() == Some(*author) || self.of(to, &author.to_string())?.iter().any(lasts) {
            return self.add_link(from, to, height);
        }
        self.0.execute_cached(
            "INSERT OR IGNORE INTO links VALUES(?1, ?2, 0)",
            [from.as_str(), to.as_str()],
        )?;
        Ok(())
    }
}

/// The stake that passes along a link. An owner needs none, as it is a party from the start.
fn pass_on(from: &Subject, to: &Subject, holder: &str, stake: &Stake) -> Option<(Subject, String, Stake)> {
    let role: Role = stake.role.passed_on(from, to)?;
    let is_owner = to
        .as_str()
        .split_once(':')
        .is_some_and(|(_, rest)| rest.starts_with(holder));
    let basis = stake.basis.clone();
    (!is_owner).then(|| (to.clone(), holder.to_owned(), Stake { basis, role }))
}
