//! A blocked Bloom filter over hash prefixes. Most look-ups are for keys that are not in the table, and the filter
//! saves their disk reads.

use rusqlite::Connection;

/// Bits allocated per key when the filter is built. With the three bits of [`bit_mask`] set per key, about one look-up
/// in fifty is a false positive (Bloom, Communications of the ACM 13(7), 1970, in the variant with one word per key).
const BITS_PER_KEY: usize = 16;
/// The filter is saturated at twice the number of keys it was sized for; about one look-up in eight is then a false
/// positive.
const SATURATION_FACTOR: usize = 2;
/// The minimum number of keys a filter is sized for.
const MIN_CAPACITY: usize = 65_536;

/// A Bloom filter of 64-bit words, whose count is a power of two. Each key sets three bits of one word.
#[derive(Debug)]
pub(super) struct BloomFilter {
    words: Vec<u64>,
    key_count: usize,
    max_keys: usize,
}

impl BloomFilter {
    /// Builds a filter from a query that returns one column of hashes truncated to 64 bits.
    pub(super) fn from_query(connection: &Connection, query: &str) -> rusqlite::Result<Self> {
        let count: i64 = connection.query_row(&format!("SELECT count(*) FROM ({query})"), [], |row| row.get(0))?;
        let capacity = usize::try_from(count).unwrap_or(0).max(MIN_CAPACITY);
        let words = (capacity * BITS_PER_KEY / 64).next_power_of_two();
        let mut filter = Self {
            words: vec![0; words],
            key_count: 0,
            max_keys: words * 64 / BITS_PER_KEY * SATURATION_FACTOR,
        };
        filter.add(connection, query)?;
        Ok(filter)
    }

    /// Adds the keys that a query returns.
    pub(super) fn add(&mut self, connection: &Connection, query: &str) -> rusqlite::Result<()> {
        let mut statement = connection.prepare_cached(query)?;
        let mut rows = statement.query([])?;
        while let Some(row) = rows.next()? {
            let number: i64 = row.get(0)?;
            let at = self.word_index(number);
            if let Some(word) = self.words.get_mut(at) {
                *word |= bit_mask(number);
            }
            self.key_count += 1;
        }
        Ok(())
    }

    /// Returns false only if the key was never added.
    pub(super) fn may_contain(&self, number: i64) -> bool {
        let mask = bit_mask(number);
        self.words
            .get(self.word_index(number))
            .is_none_or(|word| word & mask == mask)
    }

    /// Whether the filter is so full that it should be rebuilt.
    pub(super) const fn is_saturated(&self) -> bool {
        self.key_count > self.max_keys
    }

    fn word_index(&self, number: i64) -> usize {
        usize::try_from(number.cast_unsigned() & u64::from(u32::MAX)).unwrap_or(0) & (self.words.len() - 1)
    }
}

/// Selects three bits from the key's upper half, which is independent of the word index.
const fn bit_mask(number: i64) -> u64 {
    let upper = number.cast_unsigned() >> 32;
    1 << (upper & 63) | 1 << (upper >> 6 & 63) | 1 << (upper >> 12 & 63)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Hash;

    fn test_key(seed: u64) -> i64 {
        crate::store::hash_index::hash_prefix(&Hash::of(&seed.to_le_bytes()))
    }

    #[test]
    fn has_no_false_negatives_and_few_false_positives() {
        let connection = Connection::open_in_memory().unwrap();
        connection
            .execute_batch("CREATE TABLE one(prefix INTEGER); CREATE TABLE more(prefix INTEGER)")
            .unwrap();
        for at in 0..100_000_u64 {
            let table = if at < 70_000 { "one" } else { "more" };
            let insert = format!("INSERT INTO {table} VALUES(?1)");
            connection
                .prepare_cached(&insert)
                .unwrap()
                .execute([test_key(at)])
                .unwrap();
        }
        let mut filter = BloomFilter::from_query(&connection, "SELECT prefix FROM one").unwrap();
        assert!((0..70_000).all(|at| filter.may_contain(test_key(at))));
        filter.add(&connection, "SELECT prefix FROM more").unwrap();
        assert!((0..100_000).all(|at| filter.may_contain(test_key(at))));
        let false_positives = (100_000..200_000)
            .filter(|at| filter.may_contain(test_key(*at)))
            .count();
        assert!(
            (1..4_000).contains(&false_positives),
            "{false_positives} of 100,000 that were never added pass"
        );
        assert!(!filter.is_saturated());
        for _ in 0..10 {
            filter.add(&connection, "SELECT prefix FROM more").unwrap();
        }
        assert!(filter.is_saturated(), "{} of {}", filter.key_count, filter.max_keys);
    }
}
