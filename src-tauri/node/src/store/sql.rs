//! Runs a cached SQL statement and reads its result in one call.

use super::from_sql_int;
use crate::error::NodeError;
use rusqlite::types::FromSql;
use rusqlite::{Connection, OptionalExtension, Params, Result, Row, ToSql, params_from_iter};

/// Rows inserted per statement; the overhead of a statement exceeds the cost of a row of integers.
const INSERT_BATCH_ROWS: usize = 64;

/// Queries through a connection's statement cache.
pub(crate) trait Sql {
    /// Executes a statement and returns the number of changed rows.
    fn execute_cached(&self, sql: &str, params: impl Params) -> Result<usize>;

    /// Reads the first row; having none is an error.
    fn query_first<T>(&self, sql: &str, params: impl Params, read: impl FnOnce(&Row<'_>) -> Result<T>) -> Result<T>;

    /// Reads every row, stopping at the first error.
    fn query_all<T>(
        &self,
        sql: &str,
        params: impl Params,
        read: impl FnMut(&Row<'_>) -> Result<T, NodeError>,
    ) -> Result<Vec<T>, NodeError>;

    /// The first column of every row.
    fn query_column<T: FromSql>(&self, sql: &str, params: impl Params) -> Result<Vec<T>, NodeError> {
        self.query_all(sql, params, |row| Ok(row.get(0)?))
    }

    /// The first column of the first row; having no row is an error.
    fn query_value<T: FromSql>(&self, sql: &str, params: impl Params) -> Result<T> {
        self.query_first(sql, params, |row| row.get(0))
    }

    /// The first column of the first row, if there is one.
    fn query_optional<T: FromSql>(&self, sql: &str, params: impl Params) -> Result<Option<T>> {
        self.query_value(sql, params).optional()
    }

    /// A count, height or sequence number.
    fn query_u64(&self, sql: &str, params: impl Params) -> Result<u64, NodeError> {
        Ok(from_sql_int(self.query_value(sql, params)?))
    }
}

/// Inserts rows of integers within the caller's transaction, which must be rolled back after an error.
pub(super) fn insert_rows<const N: usize>(file: &Connection, table: &str, rows: &[[i64; N]]) -> Result<()> {
    let values = Vec::from_iter(rows.as_flattened().iter().map(|value| value as &dyn ToSql));
    // OR FAIL avoids the statement journal, which copies changed pages so that one statement can be rolled back.
    insert_values(file, &format!("INSERT OR FAIL INTO {table}"), N, &values)
}

/// Adds the keys with their ids that a table lacks, in its own order, so that each page is visited once.
pub(crate) fn insert_sorted<K: Ord + ToSql>(file: &Connection, table: &str, mut entries: Vec<(K, i64)>) -> Result<()> {
    entries.sort_unstable();
    let values = Vec::from_iter(entries.iter().flat_map(|(key, id)| [key as &dyn ToSql, id]));
    insert_values(file, &format!("INSERT OR IGNORE INTO {table}"), 2, &values)
}

fn insert_values(file: &Connection, insert: &str, columns: usize, values: &[&dyn ToSql]) -> Result<()> {
    let (many, rest) = values.split_at(values.len() - values.len() % (INSERT_BATCH_ROWS * columns));
    for (values, rows) in [(many, INSERT_BATCH_ROWS), (rest, 1)] {
        if values.is_empty() {
            continue;
        }
        let row = format!("({})", vec!["?"; columns].join(","));
        let mut statement = file.prepare_cached(&format!("{insert} VALUES {}", vec![row; rows].join(",")))?;
        for batch in values.chunks(rows * columns) {
            statement.execute(params_from_iter(batch))?;
        }
    }
    Ok(())
}

impl Sql for Connection {
    fn execute_cached(&self, sql: &str, params: impl Params) -> Result<usize> {
        self.prepare_cached(sql)?.execute(params)
    }

    fn query_first<T>(&self, sql: &str, params: impl Params, read: impl FnOnce(&Row<'_>) -> Result<T>) -> Result<T> {
        self.prepare_cached(sql)?.query_row(params, read)
    }

    fn query_all<T>(
        &self,
        sql: &str,
        params: impl Params,
        read: impl FnMut(&Row<'_>) -> Result<T, NodeError>,
    ) -> Result<Vec<T>, NodeError> {
        self.prepare_cached(sql)?.query_and_then(params, read)?.collect()
    }
}
