//! Extends the search, the chips and the order of a table by what only the read model knows of its rows.

use super::documents::{OF_LISTED_ROWS, ROW_ID};
use super::id_set::IdSet;
use crate::error::Result;
use crate::store::Sql;
use rusqlite::{Connection, params};
use std::collections::BTreeMap;

/// Shorter parts of a number would match by chance.
const MIN_PART: usize = 4;

/// A number without its case and punctuation.
#[must_use]
pub fn number_key(text: &str) -> String {
    let letters = text.chars().filter(|letter| letter.is_alphanumeric());
    letters.flat_map(char::to_lowercase).collect()
}

/// Where the read model has these facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SealedIndex {
    /// The role whose targets are the [`number_key`]s of a row.
    pub numbers: &'static str,
    /// The role whose targets are chips. A row has each of them at most once.
    pub chips: &'static str,
    /// Those that are counted even if no row has them. They replace the tables' chips of the same name.
    pub fixed_chips: &'static [&'static str],
    /// The members of a document's `sort_keys`.
    pub sort_keys: &'static [&'static str],
}

fn related(views: &Connection, role: &str, condition: &str, text: &str) -> Result<IdSet> {
    let sql = format!(
        "SELECT {ROW_ID} FROM targets CROSS JOIN relations AS model USING(key) WHERE role = ?1 AND {condition}"
    );
    IdSet::query(views, &sql, [role, text])
}

impl SealedIndex {
    pub(super) fn numbered(self, views: &Connection, number: &str) -> Result<IdSet> {
        related(views, self.numbers, "target = ?2", &number_key(number))
    }

    pub(super) fn containing(self, views: &Connection, part: &str) -> Result<IdSet> {
        match number_key(part) {
            key if key.len() >= MIN_PART => related(views, self.numbers, "instr(target, ?2)", &key),
            _ => self.numbered(views, part),
        }
    }

    pub(super) fn containing_all(self, views: &Connection, terms: &[String]) -> Result<IdSet> {
        if terms.is_empty() {
            return Ok(IdSet::default());
        }
        // The first term spares most rows the subquery.
        let condition = "instr(target, json_extract(?2, '$[0]'))
            AND NOT EXISTS(SELECT 1 FROM json_each(?2) WHERE NOT instr(target, value))";
        related(views, self.numbers, condition, &serde_json::json!(terms).to_string())
    }

    pub(super) fn rows_of_chip(self, views: &Connection, chip: &str) -> Result<IdSet> {
        related(views, self.chips, "target = ?2", chip)
    }

    /// How many of the rows that have `passed` the filters each chip has.
    pub(super) fn count_chips(self, views: &Connection, passed: Option<&IdSet>) -> Result<BTreeMap<String, u32>> {
        let read = |row: &rusqlite::Row<'_>| -> Result<(String, u32)> { Ok(row.try_into()?) };
        let mut counts = BTreeMap::from_iter(self.fixed_chips.iter().map(|chip| ((*chip).to_owned(), 0)));
        counts.extend(views.query_all("SELECT target, total FROM targets WHERE role = ?1", [self.chips], read)?);
        let Some(passed) = passed else { return Ok(counts) };
        if passed.is_few() {
            let sql = format!(
                "SELECT target, count(*) FROM relations INDEXED BY relations_id CROSS JOIN targets USING(key)
                 WHERE {OF_LISTED_ROWS} AND role = ?2 GROUP BY target"
            );
            counts.values_mut().for_each(|count| *count = 0);
            counts.extend(views.query_all(&sql, params![passed.as_list(), self.chips], read)?);
        } else {
            for (chip, count) in &mut counts {
                *count = self.rows_of_chip(views, chip)?.within(Some(passed)).count();
            }
        }
        Ok(counts)
    }
}
