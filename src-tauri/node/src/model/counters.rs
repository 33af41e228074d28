//! Finds the lowest or highest counter among targets that are numbers of documents.

use super::ReadModel;
use crate::error::Result;
use crate::store::Sql;
use rusqlite::params;
use std::ops::RangeInclusive;

/// Stands for any digit in a [`CounterQuery`].
pub const ANY_DIGIT: char = '\u{1}';

/// The targets that consist of a counter between two texts.
#[derive(Clone, Debug)]
pub struct CounterQuery<'a> {
    /// What precedes the counter.
    pub before: &'a str,
    /// The counter's length. Only counters of one length sort as text.
    pub digits: usize,
    /// What follows it.
    pub after: &'a str,
    /// Other counters are left out.
    pub within: RangeInclusive<u32>,
    /// Whether the highest comes first.
    pub descending: bool,
}

fn glob_of(text: &str) -> String {
    let escaped = text.replace('[', "[[]").replace('*', "[*]").replace('?', "[?]");
    escaped.replace(ANY_DIGIT, "[0-9]")
}

impl ReadModel<'_> {
    /// The first counter of a role's targets.
    pub fn first_counter(self, role: &str, query: &CounterQuery<'_>) -> Result<Option<u32>> {
        let prefix = query.before.split(ANY_DIGIT).next().unwrap_or_default();
        let glob = [
            glob_of(query.before),
            "[0-9]".repeat(query.digits),
            glob_of(query.after),
        ]
        .concat();
        // After a fixed text, the index has the counters in order.
        let order = if prefix == query.before { "target" } else { "counter" };
        let direction = if query.descending { "DESC" } else { "ASC" };
        let sql = format!(
            "SELECT CAST(substr(target, length(?4) + 1, length(target) - length(?4) - length(?5)) AS INTEGER) AS counter
             FROM targets WHERE role = ?1 AND target BETWEEN ?2 || '0' AND ?2 || ':' AND +target GLOB ?3
               AND counter BETWEEN ?6 AND ?7
             ORDER BY {order} {direction} LIMIT 1"
        );
        let least = *query.within.start();
        let most = *query.within.end();
        self.0.read(|views| {
            let values = params![role, prefix, glob, query.before, query.after, least, most];
            Ok(views.query_optional::<u32>(&sql, values)?)
        })
    }
}
