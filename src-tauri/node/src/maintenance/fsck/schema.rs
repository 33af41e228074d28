//! Checks that the ledger database has exactly the expected tables and indexes.

use super::Checker;
use crate::store::{CHANGES_SCHEMA, LEDGER_MIGRATIONS};
use rusqlite::Connection;
use std::collections::BTreeSet;

/// The name of a table or index, and its `CREATE` statement.
type SchemaObject = (String, Option<String>);

fn read_schema(file: &Connection) -> rusqlite::Result<BTreeSet<SchemaObject>> {
    // A build from a checkout with CRLF line ends stores them in the statements.
    let mut statement = file
        .prepare("SELECT type || ' ' || name || ' of ' || tbl_name, replace(sql, char(13), '') FROM sqlite_schema")?;
    let rows = statement.query_map([], |row| row.try_into())?;
    rows.collect()
}

fn expected_schema(has_changes_table: bool) -> rusqlite::Result<BTreeSet<SchemaObject>> {
    let fresh = Connection::open_in_memory()?;
    for step in LEDGER_MIGRATIONS {
        fresh.execute_batch(step)?;
    }
    if has_changes_table {
        fresh.execute_batch(CHANGES_SCHEMA)?;
    }
    read_schema(&fresh)
}

/// Scans every index once, because SQLite's own check skips empty ones.
fn scan_indexes(file: &Connection) -> rusqlite::Result<()> {
    let mut statement = file.prepare(
        "SELECT tbl_name, name, coalesce(sql, '') FROM sqlite_schema
         WHERE type = 'index' AND (sql IS NOT NULL OR tbl_name = 'pending')",
    )?;
    let mut indexes = statement.query([])?;
    while let Some(index) = indexes.next()? {
        let [table, name, sql]: [String; 3] = [index.get(0)?, index.get(1)?, index.get(2)?];
        let condition = sql
            .split_once(" WHERE ")
            .map(|(_, condition)| format!(" WHERE {condition}"));
        let condition = condition.unwrap_or_default();
        // A plain count would use whichever index is smallest.
        let through = format!("SELECT count(*), max(1) FROM {table} INDEXED BY {name}{condition}");
        file.query_row(&through, [], |_| Ok(()))?;
    }
    Ok(())
}

impl Checker {
    /// A missing index does not change results, but turns look-ups into table scans.
    pub(super) fn check_schema(&mut self) {
        let compared = self
            .store
            .has_changes_table()
            .and_then(|has_table| Ok((read_schema(&self.store.connection)?, expected_schema(has_table)?)));
        match compared {
            Ok((found, expected)) => {
                let differing: Vec<SchemaObject> = found.symmetric_difference(&expected).cloned().collect();
                for (name, _) in differing {
                    self.report_ledger(format!("the {name} is not as it was made"));
                }
            }
            Err(error) => self.report_ledger(error.to_string()),
        }
        if let Err(error) = scan_indexes(&self.store.connection) {
            self.report_ledger(format!("an index: {error}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;

    #[test]
    fn line_ends_are_no_difference() {
        let file = Connection::open_in_memory().unwrap();
        for step in LEDGER_MIGRATIONS {
            file.execute_batch(&step.replace('\n', "\r\n")).unwrap();
        }
        assert_eq!(read_schema(&file).unwrap(), expected_schema(false).unwrap());
    }

    #[test]
    fn expected_schema_matches_new_ledger() {
        let folder = std::env::temp_dir().join(format!("sealroad-schema-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let fresh = read_schema(&Store::open(&folder).unwrap().connection).unwrap();
        std::fs::remove_dir_all(&folder).unwrap();
        assert_eq!(fresh, expected_schema(false).unwrap());
    }
}
