//! Names the blocks of search texts that may contain a word. It is a bit-sliced signature file: the trigrams of a text
//! are hashed to slices, and a slice has one bit for each block. Changed blocks are indexed in bulk, and are candidates
//! for every word until then.

use super::VIEWS_FILE;
use super::id_set::IdSet;
use crate::error::{NodeError, Result};
use crate::store::Sql;
use rusqlite::{Connection, params};
use std::collections::BTreeSet;

/// Consecutive blocks whose slices are stored together.
const SEGMENT_BLOCKS: u32 = 512;
const SLICE_BYTES: usize = SEGMENT_BLOCKS as usize / 8;
/// A block of shipments has about a quarter as many trigrams.
const SLICES: usize = 4096;
/// The slices in one row of the table.
const ROW_SLICES: usize = 16;
const ROW_BYTES: usize = ROW_SLICES * SLICE_BYTES;
/// Blocks that may wait to be indexed. Every search reads them.
const MAX_UNINDEXED: u32 = 256;
/// More slices would exclude few more blocks.
const MAX_QUERY_SLICES: usize = 16;

/// The slice of up to three bytes, by Fibonacci hashing.
fn slice_of(gram: &[u8]) -> usize {
    let number = gram.iter().fold(0_u32, |number, byte| number << 8 | u32::from(*byte));
    (number.wrapping_mul(0x9E37_79B1) >> (32 - SLICES.ilog2())) as usize
}

/// Visits the slices of all trigrams, and of the first one and two bytes wherever a word may start.
fn visit_slices(text: &[u8], mut visit: impl FnMut(usize)) {
    text.windows(3).for_each(|gram| visit(slice_of(gram)));
    let mut before = b' ';
    for (at, &byte) in text.iter().enumerate() {
        // Of other characters than ASCII, only those of two bytes have no trigram.
        if !before.is_ascii_alphanumeric() && (byte.is_ascii_alphanumeric() || matches!(byte, 0xC0..0xE0)) {
            visit(slice_of(&[byte]));
            visit(slice_of(&text[at..text.len().min(at + 2)]));
        }
        before = byte;
    }
}

fn row_key(segment: u32, row: usize) -> i64 {
    i64::from(segment) * (SLICES / ROW_SLICES) as i64 + row as i64
}

/// A row of slices; empty ones if the segment was never indexed.
fn read_row(views: &Connection, segment: u32, row: usize) -> Result<[u8; ROW_BYTES]> {
    let bits = views.query_optional("SELECT bits FROM slices WHERE key = ?1", [row_key(segment, row)])?;
    Ok(bits.unwrap_or([0; ROW_BYTES]))
}

/// Notes that the texts of these blocks have changed.
pub fn note_changed(views: &Connection, blocks: &[i64]) -> Result<()> {
    for block in blocks {
        views.execute_cached("INSERT OR IGNORE INTO unindexed VALUES(?1)", [block])?;
    }
    index_all_but(views, MAX_UNINDEXED)
}

/// Indexes the segments with the most changes, until at most `left` blocks wait.
pub fn index_all_but(views: &Connection, left: u32) -> Result<()> {
    while views.query_value::<u32>("SELECT count(*) FROM unindexed", [])? > left {
        let sql = "SELECT block / ?1 AS segment FROM unindexed GROUP BY segment ORDER BY count(*) DESC LIMIT 1";
        index_segment(views, views.query_value(sql, [SEGMENT_BLOCKS])?)?;
    }
    Ok(())
}

fn index_segment(views: &Connection, segment: u32) -> Result<()> {
    let range = [segment * SEGMENT_BLOCKS, (segment + 1) * SEGMENT_BLOCKS - 1];
    let mut slices = vec![[0_u8; SLICE_BYTES]; SLICES];
    let mut changed = [0_u8; SLICE_BYTES];
    let sql = "SELECT block - ?1, lines FROM unindexed CROSS JOIN texts USING(block) WHERE block BETWEEN ?1 AND ?2";
    views.query_all(sql, range, |row| {
        let block = (row.get::<_, u32>(0)? % SEGMENT_BLOCKS) as usize;
        let lines = row.get_ref(1)?.as_bytes();
        let lines = lines.map_err(|error| NodeError::damaged(VIEWS_FILE, error))?;
        changed[block / 8] |= 1 << (block % 8);
        visit_slices(lines, |slice| slices[slice][block / 8] |= 1 << (block % 8));
        Ok(())
    })?;
    for (row, slices) in slices.chunks_mut(ROW_SLICES).enumerate() {
        let bits = slices.as_flattened_mut();
        let stored = read_row(views, segment, row)?;
        for (at, byte) in bits.iter_mut().enumerate() {
            *byte |= stored[at] & !changed[at % SLICE_BYTES];
        }
        if *bits != stored {
            views.execute_cached(
                "REPLACE INTO slices VALUES(?1, ?2)",
                params![row_key(segment, row), &*bits],
            )?;
        }
    }
    views.execute_cached("DELETE FROM unindexed WHERE block BETWEEN ?1 AND ?2", range)?;
    Ok(())
}

/// The blocks that may contain all these words. One of under three bytes is found only at the start of a word.
pub fn candidates<'a>(views: &Connection, words: impl Iterator<Item = &'a [u8]>) -> Result<IdSet> {
    let grams = words.flat_map(|word| word.windows(word.len().clamp(1, 3)));
    let slices: BTreeSet<usize> = grams.map(slice_of).collect();
    // These first, or a block that is indexed in between would be in neither.
    let mut blocks = IdSet::query(views, "SELECT block FROM unindexed", [])?;
    let last: u32 = views.query_value("SELECT coalesce(max(block), 0) FROM texts", [])?;
    for segment in 0..=last / SEGMENT_BLOCKS {
        let mut common = [u64::MAX; SLICE_BYTES / 8];
        for slice in slices.iter().take(MAX_QUERY_SLICES) {
            let row = read_row(views, segment, slice / ROW_SLICES)?;
            let (bits, _) = row[slice % ROW_SLICES * SLICE_BYTES..].as_chunks();
            for (common, bits) in common.iter_mut().zip(bits) {
                *common &= u64::from_le_bytes(*bits);
            }
            if common.iter().all(|bits| *bits == 0) {
                break;
            }
        }
        for (word, bits) in (segment * SEGMENT_BLOCKS / 64..).zip(common) {
            blocks.insert_word(word, bits);
        }
    }
    Ok(blocks)
}
