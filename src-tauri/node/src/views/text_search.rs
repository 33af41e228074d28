//! Finds the rows that contain words. The trigram index finds rare words. For common ones it is several times faster to
//! scan a compact copy of the search texts than to check each row that the index names.

use super::id_set::{FEW_ROWS, IdSet};
use super::short;
use crate::error::Result;
use crate::store::Sql;
use memchr::memmem::Finder;
use rusqlite::{Connection, params};
use std::collections::{BTreeMap, BTreeSet};

/// Consecutive ids whose texts are the lines of one row of `texts`, which then fits in a page.
const BLOCK_IDS: u32 = 16;

/// The old and new search text of a row.
pub struct SearchTextChange {
    pub row: i64,
    pub row_type: String,
    pub before: Option<String>,
    pub after: String,
}

/// Updates the copy and the index.
pub fn write(views: &Connection, mut changes: Vec<SearchTextChange>) -> Result<()> {
    // FTS5 buffers ascending rowids in memory, and flushes whenever a rowid decreases.
    changes.sort_by_key(|change| change.row);
    write_blocks(views, &changes)?;
    let mut delete = views.prepare_cached("INSERT INTO search(search, rowid, words) VALUES('delete', ?1, ?2)")?;
    let mut insert = views.prepare_cached("INSERT INTO search(rowid, words) VALUES(?1, ?2)")?;
    for change in changes {
        if let Some(before) = change.before {
            delete.execute(params![change.row, before])?;
        }
        insert.execute(params![change.row, change.after])?;
    }
    Ok(())
}

fn write_blocks(views: &Connection, changes: &[SearchTextChange]) -> Result<()> {
    let mut blocks = BTreeMap::<_, Vec<_>>::new();
    for change in changes {
        let (block, line) = (change.row / i64::from(BLOCK_IDS), change.row % i64::from(BLOCK_IDS));
        let text = short::without_short_forms(&change.after).replace('\n', " ");
        let lines = blocks.entry((change.row_type.as_str(), block)).or_default();
        lines.push((line as usize, text));
    }
    for ((row_type, block), changed) in blocks {
        let sql = "SELECT lines FROM texts WHERE type = ?1 AND block = ?2";
        let stored: Option<String> = views.query_optional(sql, params![row_type, block])?;
        let mut lines: Vec<&str> = stored.as_deref().unwrap_or_default().split('\n').collect();
        lines.resize(BLOCK_IDS as usize, "");
        for (line, text) in &changed {
            lines[*line] = text.as_str();
        }
        let sql = "INSERT INTO texts VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE SET lines = ?3";
        views.execute_cached(sql, params![row_type, block, lines.join("\n")])?;
    }
    Ok(())
}

/// One word of a query.
struct Word {
    /// As the index has it.
    term: String,
    finder: Finder<'static>,
    /// Whether it must stand at the start of a word.
    is_short: bool,
}

impl Word {
    fn new(term: String) -> Self {
        let plain = short::without_padding(&term);
        Self {
            finder: Finder::new(plain).into_owned(),
            is_short: plain.len() < term.len(),
            term,
        }
    }

    fn is_in(&self, text: &[u8]) -> bool {
        match self.is_short {
            true => self.finder.find_iter(text).any(|at| short::begins_at(text, at)),
            false => self.finder.find(text).is_some(),
        }
    }

    fn trigrams(&self) -> Vec<String> {
        let chars: Vec<char> = self.term.chars().collect();
        chars.windows(3).map(String::from_iter).collect()
    }

    /// Its first, middle and last trigram. More would exclude few more rows, and each costs a pass over its list.
    fn some_trigrams(&self) -> [String; 3] {
        let last = self.term.chars().count().saturating_sub(3);
        [0, last / 2, last].map(|at| self.term.chars().skip(at).take(3).collect())
    }
}

/// An FTS5 query for all of these phrases.
fn all_of<'a>(phrases: impl Iterator<Item = &'a String>) -> String {
    let quoted: Vec<String> = phrases.map(|one| format!("\"{}\"", one.replace('"', "\"\""))).collect();
    quoted.join(" AND ")
}

/// Words that a row must all contain.
pub struct TextQuery(Vec<Word>);

impl TextQuery {
    /// `None` if the text has no searchable word.
    pub fn parse(text: &str) -> Option<Self> {
        let text = short::fold_case(text);
        let terms = text.split_whitespace().filter_map(short::query_term);
        let words: Vec<Word> = terms.map(Word::new).collect();
        (!words.is_empty()).then_some(Self(words))
    }

    fn is_in(&self, text: &[u8]) -> bool {
        self.0.iter().all(|word| word.is_in(text))
    }

    /// The matching rows among `within`: all of these types, and possibly some of others.
    pub fn matches(&self, views: &Connection, types: &BTreeSet<&str>, within: Option<&IdSet>) -> Result<IdSet> {
        if let Some(few) = within.filter(|ids| ids.is_few()) {
            return self.check_each(views, few.iter());
        }
        let found = match self.few_candidates(views)? {
            Some(few) => self.check_each(views, few.into_iter())?,
            None => self.scan(views, types)?,
        };
        Ok(found.within(within))
    }

    /// The newest matching rows of all types, newest first.
    pub fn newest(&self, views: &Connection, limit: u32) -> Result<Vec<u32>> {
        if let Some(few) = self.few_candidates(views)? {
            let found: Vec<u32> = self.check_each(views, few.into_iter())?.iter().collect();
            return Ok(found.into_iter().rev().take(limit as usize).collect());
        }
        let trigrams: BTreeSet<String> = self.0.iter().flat_map(Word::trigrams).collect();
        let mut statement =
            views.prepare_cached("SELECT rowid FROM search WHERE search MATCH ?1 ORDER BY rowid DESC")?;
        let (mut candidates, mut found) = (statement.query([all_of(trigrams.iter())])?, Vec::new());
        while found.len() < limit as usize
            && let Some(candidate) = candidates.next()?
        {
            let id = candidate.get(0)?;
            found.extend(self.is_in_row(views, id)?.then_some(id));
        }
        Ok(found)
    }

    /// The rows that may match, unless there are many.
    fn few_candidates(&self, views: &Connection) -> Result<Option<Vec<u32>>> {
        let trigrams: BTreeSet<String> = self.0.iter().flat_map(Word::some_trigrams).collect();
        let sql = "SELECT rowid FROM search WHERE search MATCH ?1 LIMIT ?2";
        let found: Vec<u32> = views.query_column(sql, params![all_of(trigrams.iter()), FEW_ROWS as i64 + 1])?;
        Ok((found.len() <= FEW_ROWS).then_some(found))
    }

    fn is_in_row(&self, views: &Connection, id: u32) -> Result<bool> {
        let words: String = views.query_value("SELECT words FROM rows WHERE id = ?1", [id])?;
        Ok(self.is_in(short::without_short_forms(&words).as_bytes()))
    }

    fn check_each(&self, views: &Connection, ids: impl Iterator<Item = u32>) -> Result<IdSet> {
        let mut found = IdSet::default();
        for id in ids {
            if self.is_in_row(views, id)? {
                found.insert(id);
            }
        }
        Ok(found)
    }

    fn scan(&self, views: &Connection, types: &BTreeSet<&str>) -> Result<IdSet> {
        let mut found = IdSet::default();
        let mut statement = views.prepare_cached("SELECT block, lines FROM texts WHERE type = ?1")?;
        for row_type in types {
            let mut blocks = statement.query([*row_type])?;
            while let Some(block) = blocks.next()? {
                let first = block.get::<_, u32>(0)?.saturating_mul(BLOCK_IDS);
                // As bytes: checking the UTF-8 would take longer than the search.
                let lines = block.get_ref(1)?.as_bytes().unwrap_or_default();
                let mut start = 0;
                for (line, end) in (0..BLOCK_IDS).zip(memchr::memchr_iter(b'\n', lines).chain([lines.len()])) {
                    if self.is_in(&lines[start..end]) {
                        found.insert(first.saturating_add(line));
                    }
                    start = end + 1;
                }
            }
        }
        Ok(found)
    }
}
