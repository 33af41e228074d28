//! Storage specific to light nodes: the trusted state, the followed subjects and the positions of single records.

use super::clock_settings::is_clock_setting;
use super::{BlockRow, LEDGER_FILE, Sql, Store, from_sql_int, to_sql_int};
use crate::error::{NodeError, Result};
use ledger::light::{Certified, Fork};
use ledger::{CommitCertificate, Hash, Header, Party, Subject, Time, Trusted, merkle};
use rusqlite::{OptionalExtension, params};

pub(super) const TRUSTED_KEY: &str = "trusted";
const SCANNED_HEIGHT_KEY: &str = "scanned";
const OFFERS_HEIGHT_KEY: &str = "offered";
const FORK_KEY: &str = "fork";
/// The `meta` key prefix for subjects whose state this program is too old to read.
const TOO_NEW_PREFIX: &str = "newer ";

/// A record's position in its block, with its inclusion path.
#[derive(Clone, Debug)]
pub struct RecordPosition {
    /// Height of its block.
    pub height: u64,
    /// Index in its block.
    pub index: u64,
    /// Inclusion path.
    pub path: Vec<Hash>,
}

impl Store {
    /// A light node's trusted state; `None` on a full node.
    pub(crate) fn trusted_state(&self) -> Result<Option<Trusted>> {
        self.meta(TRUSTED_KEY)?
            .map(|bytes| Trusted::parse(&bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, error)))
            .transpose()
    }

    /// Saves the trusted state and prunes older headers that no stored record or validator set needs.
    pub(crate) fn save_trusted(&self, trusted: &Trusted) -> Result<()> {
        self.set_meta(TRUSTED_KEY, &trusted.to_bytes())?;
        let (Some(header), Some(commit)) = (trusted.header(), trusted.commit()) else {
            return Ok(());
        };
        self.connection.execute_cached(
            "DELETE FROM blocks WHERE certificate IS NOT NULL AND height < ?1
                 AND NOT EXISTS(SELECT 1 FROM places WHERE places.height = blocks.height)
                 AND NOT EXISTS(SELECT 1 FROM sets WHERE sets.height = blocks.height + 1)",
            [to_sql_int(header.height)],
        )?;
        self.save_header(header, Some(commit))?;
        if header.next_validators != header.validators {
            self.save_validators(header.height + 1, trusted.validators())?;
        }
        Ok(())
    }

    /// Saves a header, retaining any certificate already stored.
    pub(crate) fn save_header(&self, header: &Header, commit: Option<&CommitCertificate>) -> Result<()> {
        self.connection.execute_cached(
            "INSERT INTO blocks(height, id, time, first, count, header, certificate) VALUES(?1, ?2, ?3, 0, 0, ?4, ?5)
                 ON CONFLICT(height) DO UPDATE SET certificate = coalesce(certificate, ?5)",
            params![
                to_sql_int(header.height),
                header.id().as_bytes(),
                header.time.millis(),
                header.to_bytes(),
                commit.map(CommitCertificate::to_bytes)
            ],
        )?;
        Ok(())
    }

    /// A height stored in `meta`.
    fn meta_height(&self, key: &str) -> Result<Option<u64>> {
        let bytes = self.meta(key)?.and_then(|bytes| <[u8; 8]>::try_from(bytes).ok());
        Ok(bytes.map(u64::from_be_bytes))
    }

    /// The height up to which blocks were scanned for subjects that concern us.
    pub(crate) fn scanned_height(&self) -> Result<u64> {
        Ok(self.meta_height(SCANNED_HEIGHT_KEY)?.unwrap_or(0))
    }

    /// The height up to which all changed offers were listed.
    pub(crate) fn offers_listed(&self) -> Result<u64> {
        Ok(self.meta_height(OFFERS_HEIGHT_KEY)?.unwrap_or(0))
    }

    /// Whether both heights are stored and not above the trusted height; a higher one would suppress scanning for a
    /// long time.
    pub(crate) fn scan_heights_are_valid(&self, trusted: u64) -> Result<bool> {
        let marks = [
            self.meta_height(SCANNED_HEIGHT_KEY)?,
            self.meta_height(OFFERS_HEIGHT_KEY)?,
        ];
        Ok(marks.iter().all(|mark| mark.is_some_and(|mark| mark <= trusted)))
    }

    /// Whether every entry of `meta` is one that a light node checks otherwise, or has an intact checksum.
    pub(crate) fn light_meta_is_intact(&self) -> Result<bool> {
        let checked_otherwise = ["genesis", TRUSTED_KEY, SCANNED_HEIGHT_KEY, OFFERS_HEIGHT_KEY, FORK_KEY];
        for key in self.connection.query_column::<String>("SELECT key FROM meta", [])? {
            let is_known =
                checked_otherwise.contains(&key.as_str()) || key.starts_with(TOO_NEW_PREFIX) || is_clock_setting(&key);
            if !is_known && self.checked_meta(&key)?.is_none() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    pub(crate) fn save_scanned_height(&self, height: u64) -> Result<()> {
        self.set_meta(SCANNED_HEIGHT_KEY, &height.to_be_bytes())
    }

    pub(crate) fn save_offers_listed(&self, height: u64) -> Result<()> {
        self.set_meta(OFFERS_HEIGHT_KEY, &height.to_be_bytes())
    }

    /// The fork that halted this node.
    pub(crate) fn fork(&self) -> Result<Option<Fork>> {
        self.meta(FORK_KEY)?
            .map(|bytes| Fork::parse(&bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, error)))
            .transpose()
    }

    pub(crate) fn save_fork(&self, fork: &Fork) -> Result<()> {
        self.set_meta(FORK_KEY, &fork.to_bytes())
    }

    /// Follows a subject as one that concerns us, even if it was followed only as an offer.
    pub(crate) fn follow(&self, subject: &Subject) -> Result<()> {
        self.connection.execute_cached(
            "INSERT INTO followed(subject, seen, at, step) VALUES(?1, 0, 0, 0)
                 ON CONFLICT DO UPDATE SET offered = 0 WHERE offered = 1",
            [subject.as_str()],
        )?;
        Ok(())
    }

    /// Records that a subject is synced up to `height`. If there were new records, `fresh` has the sync step and the
    /// hash of the subject's index value.
    pub(crate) fn save_synced(
        &self,
        subject: &Subject,
        height: u64,
        now: Time,
        fresh: Option<(u64, Hash)>,
    ) -> Result<()> {
        self.connection.execute_cached(
            "INSERT INTO followed(subject, seen, at, step, value) VALUES(?1, ?2, ?3, coalesce(?4, 0), ?5)
                 ON CONFLICT DO UPDATE SET seen = ?2, at = ?3, step = coalesce(?4, step), value = coalesce(?5, value)",
            params![
                subject.as_str(),
                to_sql_int(height),
                now.millis(),
                fresh.map(|(step, _)| to_sql_int(step)),
                fresh.map(|(_, value)| value.0)
            ],
        )?;
        Ok(())
    }

    /// Defers the next request for a followed subject that could not be completed.
    pub(crate) fn defer_request(&self, subject: &Subject, now: Time) -> Result<()> {
        self.connection.execute_cached(
            "UPDATE followed SET at = ?2 WHERE subject = ?1",
            params![subject.as_str(), now.millis()],
        )?;
        Ok(())
    }

    /// Whether a subject has a newer state that this program cannot read.
    pub(crate) fn needs_newer_version(&self, subject: &Subject) -> Result<bool> {
        Ok(self.meta(&format!("{TOO_NEW_PREFIX}{subject}"))?.is_some())
    }

    pub(crate) fn set_needs_newer_version(&self, subject: &Subject, newer: bool) -> Result<()> {
        let key = format!("{TOO_NEW_PREFIX}{subject}");
        if newer {
            self.set_meta(&key, &[])
        } else {
            self.delete_meta(&key)
        }
    }

    /// Makes such subjects due at once, since the program may have been updated.
    pub(crate) fn retry_too_new(&self) -> Result<()> {
        self.connection.execute(
            "UPDATE followed SET at = 0
             WHERE subject IN (SELECT substr(key, length(?1) + 1) FROM meta WHERE substr(key, 1, length(?1)) = ?1)",
            [TOO_NEW_PREFIX],
        )?;
        Ok(())
    }

    /// The hash of a followed subject's certified index value.
    pub(crate) fn followed_value(&self, subject: &Subject) -> Result<Option<Hash>> {
        let value: Option<Option<[u8; 32]>> = self
            .connection
            .query_optional("SELECT value FROM followed WHERE subject = ?1", [subject.as_str()])?;
        Ok(value.flatten().map(Hash))
    }

    /// The sequence number of the latest response that contained records.
    pub(crate) fn response_sequence(&self) -> Result<u64> {
        self.connection
            .query_u64("SELECT coalesce(max(step), 0) FROM followed", [])
    }

    /// The subjects updated after sync step `step`, each with its step, in step order.
    pub(crate) fn updated_after(&self, step: u64, limit: u32) -> Result<Vec<(Subject, u64)>> {
        self.connection.query_all(
            "SELECT subject, step FROM followed WHERE step > ?1 ORDER BY step LIMIT ?2",
            params![to_sql_int(step), limit],
            |row| {
                let subject: String = row.get(0)?;
                let step: i64 = row.get(1)?;
                Ok((parse_subject(&subject)?, from_sql_int(step)))
            },
        )
    }

    /// The height up to which a subject is synced; `None` if it is not followed, 0 before the first response.
    pub(crate) fn synced_height(&self, subject: &Subject) -> Result<Option<u64>> {
        let seen: Option<i64> = self
            .connection
            .query_optional("SELECT seen FROM followed WHERE subject = ?1", [subject.as_str()])?;
        Ok(seen.map(from_sql_int))
    }

    /// When a peer last answered a request for a followed subject.
    pub(crate) fn last_answered(&self, subject: &Subject) -> Result<Option<Time>> {
        let at: Option<i64> = self
            .connection
            .query_optional("SELECT at FROM followed WHERE subject = ?1", [subject.as_str()])?;
        Ok(at.and_then(|at| Time::from_millis(at).ok()))
    }

    /// Subjects that concern us and were last refreshed before `since`, oldest first.
    pub(crate) fn followed_before(&self, since: Time, limit: u32) -> Result<Vec<Subject>> {
        self.query_subjects(
            "SELECT subject FROM followed WHERE offered = 0 AND at < ?1 ORDER BY at LIMIT ?2",
            params![since.millis(), limit],
        )
    }

    /// The number of subjects followed because they concern us, and how many of them were never fetched.
    pub(crate) fn count_followed(&self) -> Result<(u64, u64)> {
        let counts: (i64, i64) = self.connection.query_first(
            "SELECT count(*), coalesce(sum(seen = 0), 0) FROM followed WHERE offered = 0",
            [],
            |row| row.try_into(),
        )?;
        Ok((from_sql_int(counts.0), from_sql_int(counts.1)))
    }

    /// The number of subjects followed because they concern us, without those that we own.
    pub(crate) fn count_foreign_followed(&self, us: Option<&Party>) -> Result<u64> {
        let sql = "SELECT count(*) FROM followed WHERE offered = 0 AND instr(subject, ?1) IS NOT instr(subject, ':')";
        self.connection.query_u64(sql, [us.map(|us| format!(":{us}:"))])
    }

    /// All followed subjects, including offers.
    pub(crate) fn followed_subjects(&self) -> Result<Vec<Subject>> {
        self.query_subjects("SELECT subject FROM followed", [])
    }

    /// The governance subjects; validators first, since the members may exceed the limit.
    pub(crate) fn governance_subjects(&self, limit: u32) -> Result<Vec<Subject>> {
        self.query_subjects(
            "SELECT name FROM subjects WHERE name >= 'alliance:' AND name < 'alliance;' ORDER BY name DESC LIMIT ?1",
            [limit],
        )
    }

    /// Saves the position of the record with this number.
    pub(crate) fn save_position(&self, number: u64, place: &RecordPosition) -> Result<()> {
        let path: Vec<u8> = place.path.iter().flat_map(|hash| hash.0).collect();
        self.connection.execute_cached(
            "INSERT INTO places VALUES(?1, ?2, ?3, ?4)",
            params![
                to_sql_int(number),
                to_sql_int(place.height),
                to_sql_int(place.index),
                path
            ],
        )?;
        Ok(())
    }

    /// The position of the record with this number.
    pub(crate) fn record_position(&self, number: u64) -> Result<Option<RecordPosition>> {
        let row: Option<(i64, i64, Vec<u8>)> = self
            .connection
            .query_first(
                "SELECT height, place, path FROM places WHERE number = ?1",
                [to_sql_int(number)],
                |row| row.try_into(),
            )
            .optional()?;
        row.map(|(height, index, path)| {
            let (path, over) = path.as_chunks::<32>();
            if !over.is_empty() {
                return Err(NodeError::damaged(
                    LEDGER_FILE,
                    format!("the place of record number {number}"),
                ));
            }
            Ok(RecordPosition {
                height: from_sql_int(height),
                index: from_sql_int(index),
                path: path.iter().map(|hash| Hash(*hash)).collect(),
            })
        })
        .transpose()
    }

    /// The heights of all stored headers.
    pub(crate) fn header_heights(&self) -> Result<Vec<u64>> {
        self.connection
            .query_all("SELECT height FROM blocks ORDER BY height", [], |row| {
                Ok(from_sql_int(row.get(0)?))
            })
    }

    /// The numbers of all stored records.
    pub(crate) fn positioned_numbers(&self) -> Result<Vec<u64>> {
        self.connection
            .query_all("SELECT number FROM places ORDER BY number", [], |row| {
                Ok(from_sql_int(row.get(0)?))
            })
    }

    /// The next unused record number.
    pub(crate) fn next_record_number(&self) -> Result<u64> {
        self.connection
            .query_u64("SELECT coalesce(max(number) + 1, 0) FROM places", [])
    }

    /// The numbers of the records witnessed in `[from, to)`, or in one block, newest first, with their total count.
    pub(crate) fn positioned_between(
        &self,
        from: Option<Time>,
        to: Option<Time>,
        height: Option<u64>,
        offset: u64,
        limit: u32,
    ) -> Result<(Vec<u64>, u64)> {
        const FROM_WHERE_SQL: &str =
            "FROM places JOIN blocks USING(height) WHERE time >= ?1 AND time < ?2 AND height BETWEEN ?3 AND ?4";
        let bottom = height.map_or(0, to_sql_int);
        let top = height.map_or(i64::MAX, to_sql_int);
        let from = from.map_or(i64::MIN, Time::millis);
        let to = to.map_or(i64::MAX, Time::millis);
        let total: i64 = self.connection.query_value(
            &format!("SELECT count(*) {FROM_WHERE_SQL}"),
            params![from, to, bottom, top],
        )?;
        let sql = format!("SELECT number {FROM_WHERE_SQL} ORDER BY height DESC, place DESC LIMIT ?5 OFFSET ?6");
        let values = params![from, to, bottom, top, limit, to_sql_int(offset)];
        let numbers = self
            .connection
            .query_all(&sql, values, |row| Ok(from_sql_int(row.get(0)?)))?;
        Ok((numbers, from_sql_int(total)))
    }

    /// The newest header with its certificate.
    pub(crate) fn newest_certified(&self) -> Result<Option<Certified>> {
        let Some(row) = self.newest_block(true)? else {
            return Ok(None);
        };
        self.certified_header(row.height)
    }

    /// The header of a height with its certificate.
    pub(crate) fn certified_header(&self, height: u64) -> Result<Option<Certified>> {
        let block = self.block(height)?;
        Ok(block.and_then(|block| {
            Some(Certified {
                commit: block.certificate?,
                header: block.header,
            })
        }))
    }

    /// The Merkle leaves of a block's records, in order, without parsing them.
    pub(crate) fn leaves(&self, first: u64, count: u64) -> Result<Vec<Hash>> {
        let mut leaves = Vec::new();
        self.for_each_line(first, count, |_, line| leaves.push(merkle::leaf(line)))?;
        Ok(leaves)
    }

    /// The Merkle tree over a non-empty block's records. It is checked against the header, because a proof from a
    /// damaged block looks like a forgery.
    pub(crate) fn record_tree(&self, row: &BlockRow) -> Result<merkle::Tree> {
        let damaged = || NodeError::damaged(LEDGER_FILE, format!("the records of block {}", row.height));
        let header = self.block(row.height)?.ok_or_else(damaged)?.header;
        let leaves = self.leaves(row.first, row.count)?;
        let first = *leaves.first().ok_or_else(damaged)?;
        let tree = merkle::Tree::new(leaves);
        let is_intact = tree
            .prove(0)
            .is_some_and(|proof| proof.verify(&first, &header.records_root));
        is_intact.then_some(tree).ok_or_else(damaged)
    }
}

pub(super) fn parse_subject(text: &str) -> Result<Subject> {
    text.parse()
        .map_err(|error| NodeError::damaged(LEDGER_FILE, format!("followed subject {text}: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_own_subjects_do_not_count_against_the_limit() {
        let folder = std::env::temp_dir().join(format!("sealroad-followed-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let store = Store::open(&folder).unwrap();
        let [us, other] = [1, 2].map(|seed| Party::of(ledger::SecretKey::from_seed(&[seed; 32]).public()));
        for (owner, number) in [(us, "1"), (us, "2"), (other, "1")] {
            store.follow(&Subject::owned("order", &owner, number).unwrap()).unwrap();
        }
        assert_eq!(
            [Some(&us), None].map(|us| store.count_foreign_followed(us).unwrap()),
            [1, 3]
        );
        drop(store);
        std::fs::remove_dir_all(&folder).unwrap();
    }

    #[test]
    fn unreadable_states_are_requested_again_after_restart() {
        let folder = std::env::temp_dir().join(format!("sealroad-newer-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let store = Store::open(&folder).unwrap();
        let subjects = ["AAAU0000001", "AAAU0000002"].map(|code| Subject::code("container", code).unwrap());
        let now = Time::MIN.plus_millis(10);
        for subject in &subjects {
            store.follow(subject).unwrap();
            store.defer_request(subject, now).unwrap();
            store.set_needs_newer_version(subject, true).unwrap();
        }
        let [old, read] = &subjects;
        store.set_needs_newer_version(read, false).unwrap();
        assert!(store.needs_newer_version(old).unwrap() && !store.needs_newer_version(read).unwrap());
        store.retry_too_new().unwrap();
        assert_eq!(store.followed_before(now, 9).unwrap(), std::slice::from_ref(old));
        drop(store);
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
