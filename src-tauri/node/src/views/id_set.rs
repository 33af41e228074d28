//! Sets of row ids, in which the filters of a table are combined.

use crate::error::Result;
use rusqlite::types::Value;
use rusqlite::{Connection, Params};

/// Up to this many rows are read by id rather than by scanning an index.
pub const FEW_ROWS: usize = 1_000;
/// Admits the ids of [`IdSet::as_list`].
pub const IN_LIST: &str = "id IN (SELECT value FROM json_each(?))";

/// One bit for each id.
#[derive(Clone, Debug, Default)]
pub struct IdSet(Vec<u64>);

impl IdSet {
    /// The ids that a query returns.
    pub fn query(views: &Connection, sql: &str, values: impl Params) -> Result<Self> {
        let mut set = Self::default();
        let mut statement = views.prepare_cached(sql)?;
        let mut rows = statement.query(values)?;
        while let Some(row) = rows.next()? {
            set.insert(row.get(0)?);
        }
        Ok(set)
    }

    pub fn insert(&mut self, id: u32) {
        self.insert_word(id / 64, 1 << (id % 64));
    }

    /// Adds the id `64 * word + n` for each bit `n` that is set.
    pub fn insert_word(&mut self, word: u32, bits: u64) {
        let word = word as usize;
        if word >= self.0.len() {
            self.0.resize(word + 1, 0);
        }
        self.0[word] |= bits;
    }

    pub fn insert_all(&mut self, other: &Self) {
        for (word, bits) in (0..).zip(&other.0) {
            self.insert_word(word, *bits);
        }
    }

    pub fn contains(&self, id: u32) -> bool {
        let word = self.0.get(id as usize / 64);
        word.is_some_and(|word| word & (1 << (id % 64)) != 0)
    }

    pub fn count(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    pub fn is_few(&self) -> bool {
        self.count() as usize <= FEW_ROWS
    }

    /// The ids in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u32> {
        let words = (0_u32..).zip(&self.0).filter(|(_, word)| **word != 0);
        words.flat_map(|(at, &word)| {
            (0..64_u32)
                .filter(move |bit| (word >> bit) & 1 == 1)
                .map(move |bit| at * 64 + bit)
        })
    }

    /// Those ids that are also in `other`; `None` stands for all.
    pub fn within(mut self, other: Option<&Self>) -> Self {
        if let Some(other) = other {
            self.0.truncate(other.0.len());
            self.0.iter_mut().zip(&other.0).for_each(|(word, other)| *word &= other);
        }
        self
    }

    pub fn without(mut self, other: &Self) -> Self {
        self.0
            .iter_mut()
            .zip(&other.0)
            .for_each(|(word, other)| *word &= !other);
        self
    }

    /// The ids as a JSON array.
    pub fn as_list(&self) -> Value {
        Value::from(serde_json::json!(self.iter().collect::<Vec<_>>()).to_string())
    }

    /// The start of a query for the rows with these ids, and its value. A few are looked up. For many, `index` is
    /// scanned against a mask of one byte per row, because SQLite would sort a list into a table first.
    pub fn select(&self, index: &str) -> (String, Value) {
        if self.is_few() {
            return (
                format!("SELECT id FROM rows NOT INDEXED WHERE {IN_LIST}"),
                self.as_list(),
            );
        }
        let sql = format!("SELECT id FROM rows INDEXED BY {index} WHERE substr(?, id + 1, 1) = x'01'");
        (sql, self.as_mask())
    }

    /// A byte for each id: 1 if it is in the set.
    pub fn as_mask(&self) -> Value {
        let mut mask = vec![0_u8; self.0.len() * 64];
        for (bytes, word) in mask.chunks_mut(64).zip(&self.0).filter(|(_, word)| **word != 0) {
            (0..)
                .zip(bytes)
                .for_each(|(bit, byte)| *byte = u8::from((word >> bit) & 1 == 1));
        }
        Value::Blob(mask)
    }

    /// All ids up to `last`, and some more.
    pub fn covering(last: u32) -> Self {
        Self(vec![u64::MAX; last as usize / 64 + 1])
    }
}

impl FromIterator<u32> for IdSet {
    fn from_iter<T: IntoIterator<Item = u32>>(ids: T) -> Self {
        let mut set = Self::default();
        ids.into_iter().for_each(|id| set.insert(id));
        set
    }
}
