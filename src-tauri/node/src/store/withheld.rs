//! Marks the subjects that validators do not serve to a light node. A mark is never evidence of absence.

use super::light::parse_subject;
use super::{LEDGER_FILE, Sql, Store};
use crate::error::{NodeError, Result};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};

/// The marks are the keys of `meta` from this prefix up to [`END`].
const PREFIX: &str = "withheld ";
const END: &str = "withheld!";
const STANDING_KEY: &str = "standing";

/// What is known of a withheld subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithheldMark {
    /// Validators with more than a third of the weight agree, so at least one honest one.
    pub settled: bool,
    /// Its subscribers, if they were named.
    pub subscribers: Option<Vec<Subject>>,
}

impl WithheldMark {
    /// Whether the mark takes the place of the subject's state. One validator's word does not displace a proved state.
    pub const fn applies(&self, has_state: bool) -> bool {
        !has_state || (self.settled && self.subscribers.is_some())
    }
}

/// The checksum that precedes a mark or the standing, which nothing else in the ledger could confirm.
fn checksum(key: &str, value: &[u8]) -> [u8; 4] {
    let [a, b, c, d, ..] = Hash::of(&[key.as_bytes(), value].concat()).0;
    [a, b, c, d]
}

impl Store {
    /// A value of `meta` that was stored with a checksum; `None` if it is damaged.
    pub(super) fn checked_meta(&self, key: &str) -> Result<Option<Vec<u8>>> {
        let bytes = self.meta(key)?.unwrap_or_default();
        let intact = bytes
            .split_first_chunk()
            .filter(|(sum, value)| **sum == checksum(key, value));
        Ok(intact.map(|(_, value)| value.to_vec()))
    }

    fn set_checked_meta(&self, key: &str, value: &[u8]) -> Result<()> {
        self.set_meta(key, &[checksum(key, value).as_slice(), value].concat())
    }

    pub(crate) fn withheld_mark(&self, subject: &Subject) -> Result<Option<WithheldMark>> {
        if !self.light || self.archived_number(subject)?.is_some() {
            return Ok(None);
        }
        // A damaged mark is made again by the next request.
        let bytes = self.checked_meta(&format!("{PREFIX}{subject}"))?;
        Ok(bytes.and_then(|bytes| serde_json::from_slice(&bytes).ok()))
    }

    pub(crate) fn save_withheld_mark(&self, subject: &Subject, mark: &WithheldMark) -> Result<()> {
        let bytes = serde_json::to_vec(mark).map_err(|error| NodeError::damaged(LEDGER_FILE, error))?;
        self.set_checked_meta(&format!("{PREFIX}{subject}"), &bytes)
    }

    pub(crate) fn delete_withheld_mark(&self, subject: &Subject) -> Result<()> {
        self.delete_meta(&format!("{PREFIX}{subject}"))
    }

    /// All subjects with a mark, sorted.
    pub(crate) fn marked_withheld(&self) -> Result<Vec<Subject>> {
        let sql = "SELECT substr(key, length(?1) + 1) FROM meta WHERE key >= ?1 AND key < ?2 ORDER BY key";
        self.connection
            .query_all(sql, [PREFIX, END], |row| parse_subject(&row.get::<_, String>(0)?))
    }

    /// Whether a subject was refused and nothing of it is stored, or validators agree in refusing it.
    pub(crate) fn is_withheld(&self, subject: &Subject) -> Result<bool> {
        match self.withheld_mark(subject)? {
            Some(mark) => Ok(mark.settled || self.changed_at(&subject.index_key())?.is_none()),
            None => Ok(false),
        }
    }

    /// A subject's subscribers according to its mark or its stored state.
    pub(crate) fn known_subscribers(&self, subject: &Subject) -> Result<Option<Vec<Subject>>> {
        let row = self.subject(subject)?;
        Ok(
            match self.withheld_mark(subject)?.filter(|mark| mark.applies(row.is_some())) {
                Some(mark) => mark.subscribers,
                None => row.map(|row| row.entry.state.subscribers().to_vec()),
            },
        )
    }

    /// The number of followed subjects that were never fetched because they are withheld.
    pub(crate) fn count_never_served(&self) -> Result<u64> {
        let sql = "SELECT count(*) FROM meta JOIN followed ON subject = substr(key, length(?1) + 1)
             WHERE key >= ?1 AND key < ?2 AND seen = 0 AND offered = 0";
        self.connection.query_u64(sql, [PREFIX, END])
    }

    /// The rank of the standing under which validators have named all our subjects; 0 for none.
    pub(crate) fn listed_standing(&self) -> Result<u64> {
        let bytes = self.checked_meta(STANDING_KEY)?.unwrap_or_default();
        Ok(bytes.first().copied().map_or(0, u64::from))
    }

    pub(crate) fn save_listed_standing(&self, rank: u64) -> Result<()> {
        self.set_checked_meta(STANDING_KEY, &[u8::try_from(rank).unwrap_or(0)])
    }
}
