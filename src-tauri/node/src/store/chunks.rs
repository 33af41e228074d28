//! The stored form of a chunk of records: their lines, or a zero byte, their length (32 bits, little-endian) and an LZ4
//! block of them.

use std::borrow::Cow;

/// Records are stored in chunks of about this many bytes: large enough to fill pages, small enough to read one record
/// fast.
pub const CHUNK_BYTES: usize = 64 * 1024;
/// The last record of a chunk starts before [`CHUNK_BYTES`].
pub const MAX_CHUNK_BYTES: usize = CHUNK_BYTES + ledger::limits::RECORD_BYTES;
/// The small blocks of daily work stay text: they would shrink little, and damage to text costs only one record.
const MIN_COMPRESSED_BYTES: usize = CHUNK_BYTES / 2;
/// No record starts with it.
const COMPRESSED: u8 = 0;
/// About two for each step of a trade, from its order to its payment.
const RECENT_CHUNKS: usize = 16;

/// The stored form of these lines.
pub fn encode(lines: &[u8]) -> Cow<'_, [u8]> {
    if lines.len() < MIN_COMPRESSED_BYTES {
        return Cow::Borrowed(lines);
    }
    let mut stored = lz4_flex::block::compress_prepend_size(lines);
    stored.insert(0, COMPRESSED);
    Cow::Owned(stored)
}

/// The lines of a stored chunk; `None` if it is compressed and too damaged to read.
pub fn decode(stored: &[u8]) -> Option<Cow<'_, [u8]>> {
    let [COMPRESSED, compressed @ ..] = stored else {
        return Some(Cow::Borrowed(stored));
    };
    let (length, block) = compressed.split_first_chunk()?;
    let length = usize::try_from(u32::from_le_bytes(*length)).ok()?;
    let lines = lz4_flex::block::decompress(block, length.min(MAX_CHUNK_BYTES)).ok()?;
    (lines.len() == length).then_some(Cow::Owned(lines))
}

/// The chunks that were decompressed last, the most recently used at the end. A subject's records lie in several, and
/// those of the next subject mostly in the same. A chunk is recognised by its bytes, so none can be stale.
#[derive(Debug, Default)]
pub struct RecentChunks(Vec<(Vec<u8>, Vec<u8>)>);

impl RecentChunks {
    /// Like [`decode`].
    pub fn decode<'a>(&'a mut self, stored: &'a [u8]) -> Option<&'a [u8]> {
        let chunk = match self.0.iter().rposition(|(known, _)| known == stored) {
            Some(position) => self.0.remove(position),
            None => match decode(stored)? {
                Cow::Borrowed(lines) => return Some(lines),
                Cow::Owned(lines) => (stored.to_vec(), lines),
            },
        };
        if self.0.len() == RECENT_CHUNKS {
            self.0.remove(0);
        }
        self.0.push(chunk);
        self.0.last().map(|(_, lines)| lines.as_slice())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(numbers: std::ops::Range<u32>) -> Vec<u8> {
        let lines = numbers.map(|number| format!("{{\"kind\":\"logistics.departed.1\",\"number\":{number}}}\n"));
        lines.collect::<String>().into_bytes()
    }

    #[test]
    fn only_large_chunks_are_compressed_and_all_read_back() {
        let mut recent = RecentChunks::default();
        let many = (0..20).map(|first| first..first + 1000);
        for numbers in [0..1000, 0..3].into_iter().chain(many.clone()).chain(many.rev()) {
            let is_large = numbers.len() > 3;
            let lines = lines(numbers);
            let stored = encode(&lines);
            assert_eq!(stored.len() < lines.len() / 2, is_large);
            assert_eq!(recent.decode(&stored), Some(&lines[..]));
        }
        assert_eq!(recent.0.len(), RECENT_CHUNKS);
    }

    #[test]
    fn a_cut_chunk_or_a_wrong_length_is_refused() {
        let stored = encode(&lines(0..1000)).into_owned();
        for end in [1, 4, 5, stored.len() / 2, stored.len() - 1] {
            assert_eq!(decode(&stored[..end]), None);
        }
        for bit in 8..40 {
            let mut flipped = stored.clone();
            flipped[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(decode(&flipped), None);
        }
    }
}
