//! Runs a cached SQL statement and reads its result in one call.

use super::from_sql_int;
use crate::error::NodeError;
use rusqlite::types::FromSql;
use rusqlite::{Connection, OptionalExtension, Params, Result, Row, params_from_iter};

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
    let placeholders = format!("({})", ["?"; N].join(","));
    let (many, rest) = rows.split_at(rows.len() - rows.len() % INSERT_BATCH_ROWS);
    for (rows, each) in [(many, INSERT_BATCH_ROWS), (rest, 1)] {
        if rows.is_empty() {
            continue;
        }
        // OR FAIL avoids the statement journal, which copies changed pages so that one statement can be rolled back.
        let values = vec![placeholders.as_str(); each].join(",");
        let mut insert = file.prepare_cached(&format!("INSERT OR FAIL INTO {table} VALUES {values}"))?;
        for batch in rows.chunks(each) {
            insert.execute(params_from_iter(batch.as_flattened()))?;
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
