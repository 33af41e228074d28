//! Lists the recent writes of the local store, in the transactions that make them, so that the read model misses none
//! after a crash. It holds only hashes. Releases without a read model ignore the table.

use super::Sql;
use crate::error::Result;
use crate::inputs::Input;
use rusqlite::{Connection, params};
use std::collections::BTreeSet;

/// Transactions that are kept. A read model that is further behind is built anew.
const KEPT_TRANSACTIONS: i64 = 50_000;

/// A place in the journal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JournalPosition {
    /// The number of the transaction.
    pub sequence: i64,
    /// Tells apart the journals of a store and of its restored copy.
    pub nonce: i64,
}

impl JournalPosition {
    /// A place in no journal, since which anything may have been written.
    pub const UNKNOWN: Self = Self { sequence: -1, nonce: 0 };
}

/// Notes the namespaces and keys that the current transaction writes.
pub(super) fn append<'a>(store: &Connection, keys: impl Iterator<Item = (&'a str, &'a str)>) -> Result<()> {
    let (spaces, values): (BTreeSet<_>, Vec<_>) =
        keys.map(|(space, key)| (space, Input::local_value(space, key))).unzip();
    if values.is_empty() {
        return Ok(());
    }
    let inputs = spaces.into_iter().map(Input::namespace).chain(values);
    write(store, Some(inputs.flat_map(|input| input.0.to_le_bytes()).collect()))
}

/// Notes that the current transaction replaces everything.
pub(super) fn append_replacement(store: &Connection) -> Result<()> {
    write(store, None)
}

fn write(store: &Connection, inputs: Option<Vec<u8>>) -> Result<()> {
    // Not when the store is opened, which must work on a full disk.
    let sql = "CREATE TABLE IF NOT EXISTS journal(sequence INTEGER PRIMARY KEY, nonce INTEGER NOT NULL, inputs BLOB)";
    store.execute_cached(sql, [])?;
    store.execute_cached("INSERT INTO journal VALUES(NULL, random(), ?1)", [inputs])?;
    let oldest = store.last_insert_rowid() - KEPT_TRANSACTIONS;
    store.execute_cached("DELETE FROM journal WHERE sequence < ?1", [oldest])?;
    Ok(())
}

/// The end of the journal, and what was written since `known`; `None` if that cannot be told.
pub(super) fn since(store: &Connection, known: JournalPosition) -> Result<(JournalPosition, Option<Vec<Input>>)> {
    let start = JournalPosition::default();
    if !store.table_exists(None, "journal")? {
        return Ok((start, (known == start).then(Vec::new)));
    }
    let sql = "SELECT sequence, nonce FROM journal ORDER BY sequence DESC LIMIT 1";
    let (sequence, nonce) = store.query_first(sql, [], |row| row.try_into())?;
    let end = JournalPosition { sequence, nonce };
    let sql = "SELECT EXISTS(SELECT 1 FROM journal WHERE sequence = max(?1, 1) AND (?1 = 0 OR nonce = ?2))";
    if !store.query_value::<bool>(sql, params![known.sequence, known.nonce])? {
        return Ok((end, None));
    }
    let sql = "SELECT inputs FROM journal WHERE sequence > ?1";
    let written: Vec<Option<Vec<u8>>> = store.query_column(sql, [known.sequence])?;
    let parse = |lists: Vec<Vec<u8>>| {
        let hashes = lists.iter().flat_map(|list| list.as_chunks().0);
        hashes.map(|bytes| Input(i32::from_le_bytes(*bytes))).collect()
    };
    Ok((end, written.into_iter().collect::<Option<_>>().map(parse)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_unbroken_journal_tells_what_was_written() {
        let [store, restored] = [(); 2].map(|()| Connection::open_in_memory().unwrap());
        let put = |store, key| append(store, [("space", key)].into_iter()).unwrap();
        put(&store, "a");
        let (first, _) = since(&store, JournalPosition::default()).unwrap();
        put(&store, "b");
        let (second, written) = since(&store, first).unwrap();
        assert_eq!(
            written.unwrap(),
            [Input::namespace("space"), Input::local_value("space", "b")]
        );
        assert_eq!(since(&store, second).unwrap(), (second, Some(Vec::new())));
        assert_eq!(since(&restored, first).unwrap().1, None);
        put(&restored, "a");
        assert_eq!(since(&restored, first).unwrap().1, None);
        store.execute("DELETE FROM journal WHERE sequence = 1", []).unwrap();
        assert_eq!(since(&store, JournalPosition::default()).unwrap().1, None);
        append_replacement(&store).unwrap();
        assert_eq!(since(&store, second).unwrap().1, None);
    }
}
