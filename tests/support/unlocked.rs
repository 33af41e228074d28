//! Looks into an encrypted folder, for tests of who holds a value. They include this file, since it needs `app`.

use app::internals::{KeyLock, Keystore, decompress, is_locked, open_connection};
use std::path::Path;

/// What somebody who has the passphrase finds in a file: its bytes or, in an encrypted database, all values.
#[allow(clippy::unwrap_used, reason = "tests")]
pub fn content(file: &Path, passphrase: &str) -> Vec<u8> {
    // A running program may have replaced a temporary file.
    let mut bytes = std::fs::read(file).unwrap_or_default();
    if file.extension() != Some("db".as_ref()) || bytes.is_empty() || bytes.starts_with(b"SQLite format") {
        return bytes;
    }
    bytes.clear();
    let folder = file.parent().unwrap();
    if is_locked(folder) {
        Keystore::open_in(folder, &KeyLock::Passphrase(passphrase.to_owned())).unwrap();
    }
    let database = open_connection(file).unwrap();
    let sql = "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type NOT IN ('virtual', 'view')";
    let mut tables = database.prepare(sql).unwrap();
    for table in tables.query_map([], |row| row.get::<_, String>(0)).unwrap() {
        let mut all = database.prepare(&format!("SELECT * FROM {}", table.unwrap())).unwrap();
        let columns = all.column_count();
        let mut rows = all.query([]).unwrap();
        while let Some(row) = rows.next().unwrap() {
            let values = (0..columns).filter_map(|at| row.get_ref_unwrap(at).as_bytes().ok());
            values.for_each(|value| bytes.extend_from_slice(&decompress(value)));
        }
    }
    bytes
}
