//! The stored form of a single JSON value: its text, or a Zstandard frame of it. No JSON begins as a frame does.
//!
//! A value of a kilobyte has too few repeats of its own, so all are compressed against one dictionary.

use super::dictionary::DICTIONARY;
use parking_lot::Mutex;
use rusqlite::types::{FromSql, FromSqlResult, ToSqlOutput, ValueRef};
use std::borrow::Cow;
use std::io;
use std::ops::RangeInclusive;
use zstd::bulk::{Compressor, Decompressor};

const LEVEL: i32 = 1;
/// The sizes of the values that are compressed. Shorter ones would gain little. The upper end bounds the memory that a
/// damaged frame can ask for.
const COMPRESSED_BYTES: RangeInclusive<usize> = 200..=1 << 20;
/// The first bytes of a frame (RFC 8878, section 3.1.1).
const MAGIC: [u8; 4] = [0x28, 0xB5, 0x2F, 0xFD];

// Idle contexts. Making one costs more than several values do.
static COMPRESSORS: Mutex<Vec<Compressor<'static>>> = Mutex::new(Vec::new());
static DECOMPRESSORS: Mutex<Vec<Decompressor<'static>>> = Mutex::new(Vec::new());

fn with_context<Context>(
    idle: &Mutex<Vec<Context>>,
    create: impl FnOnce() -> io::Result<Context>,
    run: impl FnOnce(&mut Context) -> io::Result<Vec<u8>>,
) -> io::Result<Vec<u8>> {
    let found = idle.lock().pop();
    let mut context = found.map_or_else(create, Ok)?;
    let bytes = run(&mut context)?;
    idle.lock().push(context);
    Ok(bytes)
}

/// The frame of a value, or the value itself if that is no longer.
pub(crate) fn compress(value: &[u8]) -> Cow<'_, [u8]> {
    if !COMPRESSED_BYTES.contains(&value.len()) {
        return Cow::Borrowed(value);
    }
    let create = || Compressor::with_dictionary(LEVEL, DICTIONARY.as_bytes());
    match with_context(&COMPRESSORS, create, |context| context.compress(value)) {
        Ok(frame) if frame.len() < value.len() => Cow::Owned(frame),
        _ => Cow::Borrowed(value),
    }
}

/// Like [`compress`], for a column of text.
pub(crate) fn compress_text(value: &str) -> ToSqlOutput<'_> {
    match compress(value.as_bytes()) {
        Cow::Owned(frame) => frame.into(),
        Cow::Borrowed(_) => value.into(),
    }
}

/// The value behind stored bytes. A damaged frame is returned as it is, for the value's parser to refuse.
#[must_use]
pub fn decompress(stored: &[u8]) -> Cow<'_, [u8]> {
    if !stored.starts_with(&MAGIC) {
        return Cow::Borrowed(stored);
    }
    let create = || Decompressor::with_dictionary(DICTIONARY.as_bytes());
    let value = with_context(&DECOMPRESSORS, create, |context| {
        context.decompress(stored, *COMPRESSED_BYTES.end())
    });
    value.map_or(Cow::Borrowed(stored), Cow::Owned)
}

/// Reads a column whose values may be compressed.
pub(crate) struct Decompressed(pub Vec<u8>);

impl Decompressed {
    /// For derived data, whose reader parses it later.
    pub(crate) fn into_text(self) -> String {
        String::from_utf8_lossy(&self.0).into_owned()
    }
}

impl FromSql for Decompressed {
    fn column_result(stored: ValueRef<'_>) -> FromSqlResult<Self> {
        Ok(Self(decompress(stored.as_bytes()?).into_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Hash;

    fn value(lines: usize) -> Vec<u8> {
        let line = r#"{"product":"product:did:key:z6Mk:P","quantity":{"scale":0,"unit":"H87","value":7}}"#;
        format!("[{}]", vec![line; lines].join(",")).into_bytes()
    }

    #[test]
    fn the_dictionary_is_frozen() {
        let expected = "993a1905507dc834fb45481fe86c906c456808b03e08143641deff9c3973fa38";
        assert_eq!(Hash::of(DICTIONARY.as_bytes()).to_string(), expected);
    }

    #[test]
    fn short_and_huge_values_stay_text_and_all_read_back() {
        for (lines, is_compressed) in [(0, false), (2, false), (3, true), (10_000, true), (20_000, false)] {
            let value = value(lines);
            let stored = compress(&value);
            assert_eq!(stored.len() < value.len() / 2, is_compressed, "{lines} lines");
            assert!(decompress(&stored) == value, "{lines} lines");
        }
    }

    #[test]
    fn a_cut_frame_is_no_json_and_harms_no_later_read() {
        let value = value(5);
        let stored = compress(&value);
        for end in 1..stored.len() {
            assert!(serde_json::from_slice::<serde_json::Value>(&decompress(&stored[..end])).is_err());
            assert!(decompress(&stored) == value);
        }
    }
}
