//! Stores the search texts of rows in blocks, and finds the rows that contain words in the blocks that the index names.

use super::id_set::IdSet;
use super::text_index;
use super::words::Word;
use crate::error::Result;
use crate::folding::fold;
use crate::store::Sql;
use rusqlite::{Connection, Params, params};
use std::collections::{BTreeMap, BTreeSet};

/// Consecutive ids whose texts are the lines of one row of `texts`, which then fits in a page.
const BLOCK_IDS: u32 = 16;

/// Precedes the words of a text that only the filter of a list matches. No query holds a control character.
pub const FILTER_ONLY: u8 = 0x1F;

/// The search text of a row, folded.
pub struct SearchText {
    pub row: i64,
    pub row_type: String,
    pub words: String,
}

/// Stores the texts that have changed. Of several for one row, the last counts.
pub fn write(views: &Connection, texts: &[SearchText]) -> Result<()> {
    let mut blocks = BTreeMap::<_, Vec<_>>::new();
    let mut changed = Vec::new();
    for text in texts {
        let block = text.row / i64::from(BLOCK_IDS);
        let line = text.row % i64::from(BLOCK_IDS);
        let lines = blocks.entry((block, text.row_type.as_str())).or_default();
        lines.push((line as usize, text.words.replace('\n', " ")));
    }
    for ((block, row_type), written) in blocks {
        let sql = "SELECT lines FROM texts WHERE type = ?1 AND block = ?2";
        let stored: Option<String> = views.query_optional(sql, params![row_type, block])?;
        let mut lines: Vec<&str> = stored.as_deref().unwrap_or_default().split('\n').collect();
        lines.resize(BLOCK_IDS as usize, "");
        if written.iter().all(|(line, text)| lines[*line] == text) {
            continue;
        }
        for (line, text) in &written {
            lines[*line] = text.as_str();
        }
        let sql = "INSERT INTO texts VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE SET lines = ?3";
        views.execute_cached(sql, params![row_type, block, lines.join("\n")])?;
        changed.push(block);
    }
    text_index::note_changed(views, &changed)
}

/// Words that a row must all contain.
pub struct TextQuery(Vec<Word>);

impl TextQuery {
    /// `None` if the text has no searchable word.
    pub fn parse(text: &str) -> Option<Self> {
        let words: Vec<Word> = fold(text).split_whitespace().filter_map(Word::parse).collect();
        (!words.is_empty()).then_some(Self(words))
    }

    fn candidates(&self, views: &Connection) -> Result<IdSet> {
        text_index::candidates(views, self.0.iter().map(Word::bytes))
    }

    /// The matching rows of these types among `within`.
    pub fn matches(&self, views: &Connection, types: &BTreeSet<&str>, within: Option<&IdSet>) -> Result<IdSet> {
        let wanted: Option<IdSet> = within.map(|ids| ids.iter().map(|id| id / BLOCK_IDS).collect());
        let blocks = self.candidates(views)?.within(wanted.as_ref());
        let mut found = IdSet::default();
        for row_type in types {
            let sql = "SELECT block, lines FROM texts WHERE type = ?1 AND substr(?2, block + 1, 1) = x'01'";
            self.scan(views, sql, params![row_type, blocks.as_mask()], true, |id| {
                found.insert(id)
            })?;
        }
        Ok(found.within(within))
    }

    /// The newest matching rows of all types, newest first.
    pub fn newest(&self, views: &Connection, limit: u32) -> Result<Vec<u32>> {
        // Each statement would otherwise take the file's locks anew.
        let _snapshot = views
            .is_autocommit()
            .then(|| views.unchecked_transaction())
            .transpose()?;
        let mut blocks = Vec::from_iter(self.candidates(views)?.iter());
        let mut found = BTreeSet::new();
        while found.len() < limit as usize
            && let Some(block) = blocks.pop()
        {
            let sql = "SELECT block, lines FROM texts WHERE block = ?1";
            self.scan(views, sql, [block], false, |id| found.extend([id]))?;
        }
        Ok(found.into_iter().rev().take(limit as usize).collect())
    }

    /// Reports the matching rows of the blocks that a query returns.
    fn scan(
        &self,
        views: &Connection,
        sql: &str,
        values: impl Params,
        is_filter: bool,
        mut found: impl FnMut(u32),
    ) -> Result<()> {
        let mut statement = views.prepare_cached(sql)?;
        let mut blocks = statement.query(values)?;
        while let Some(block) = blocks.next()? {
            let first = block.get::<_, u32>(0)?.saturating_mul(BLOCK_IDS);
            // As bytes: checking the UTF-8 would take longer than the search.
            let lines = block.get_ref(1)?.as_bytes().unwrap_or_default();
            let mut start = 0;
            for (line, end) in (0..BLOCK_IDS).zip(memchr::memchr_iter(b'\n', lines).chain([lines.len()])) {
                let mut text = &lines[start..end];
                if !is_filter && let Some(at) = memchr::memchr(FILTER_ONLY, text) {
                    text = &text[..at];
                }
                if self.0.iter().all(|word| word.is_in(text)) {
                    found(first.saturating_add(line));
                }
                start = end + 1;
            }
        }
        Ok(())
    }
}
