//! Writes the read model as text without its ids, to compare one that has grown with one that is built at once.

use super::{ReadModel, SUBJECT, save};
use crate::error::Result;
use crate::store::Sql;
use crate::store::compression::Decompressed;
use rusqlite::Connection;

/// The SQL for the content of a column.
fn content_of(column: &str) -> String {
    match column {
        "id" => SUBJECT.to_owned(),
        "key" => "(SELECT role || ' ' || target FROM targets WHERE targets.key = model.key)".to_owned(),
        "party" | "product" | "supplier_product" | "lot" | "received_in" | "customer" | "ledger" => {
            format!("(SELECT text FROM identifiers WHERE number = {column})")
        }
        "at" | "expires" | "data" => "''".to_owned(),
        _ => format!("quote({column})"),
    }
}

fn lines_of(views: &Connection, table: &str) -> Result<Vec<String>> {
    let columns: Vec<String> = views.query_column("SELECT name FROM pragma_table_info(?1)", [table])?;
    let contents = Vec::from_iter(columns.iter().map(|column| content_of(column))).join(", ");
    let data = if table == "relations" { "data" } else { "NULL" };
    let sql = format!("SELECT concat_ws(' ', ?1, {contents}), {data} FROM {table} AS model");
    views.query_all(&sql, [table], |row| {
        let (line, data): (String, Option<Decompressed>) = row.try_into()?;
        Ok(line + &data.map(Decompressed::into_text).unwrap_or_default())
    })
}

impl ReadModel<'_> {
    /// All rows, sorted. Each starts with the name of its table.
    pub fn dump(self) -> Result<Vec<String>> {
        let mut lines = Vec::new();
        for table in save::TABLES.into_iter().chain(["derived", "relations", "targets"]) {
            lines.extend(self.0.read(|views| lines_of(views, table))?);
        }
        lines.sort_unstable();
        Ok(lines)
    }

    /// Makes the next [`Self::collect_changes`] start from nothing.
    pub fn discard(self) -> Result<()> {
        self.0
            .write(|views| Ok(views.execute_batch("UPDATE model_progress SET context = ''")?))
    }
}
