//! Finds the highest numbers of a series, such as `SO-2026-…`.

use crate::error::Result;
use crate::store::Sql;
use ledger::Party;
use rusqlite::{Connection, params};

/// The types in the index `rows_series`, whose numbers are proposed every day.
const INDEXED_TYPES: &str = "type = 'order' OR type = 'invoice' OR type = 'shipment' OR type = 'partner'";

/// For each length of the counter up to nine digits, the owner's highest number. Only those of one length sort as text.
pub fn highest_numbers(views: &Connection, row_type: &str, owner: &Party, stem: &str) -> Result<Vec<String>> {
    let source = if INDEXED_TYPES.contains(&format!("'{row_type}'")) {
        format!("rows_series WHERE ({INDEXED_TYPES}) AND")
    } else {
        "rows_type_number WHERE".to_owned()
    };
    let sql = format!(
        "SELECT number FROM rows INDEXED BY {source} type = ?1 AND length(number) = length(?2) + ?3
           AND number BETWEEN ?2 || '0' AND ?2 || ':' AND substr(number, -?3) NOT GLOB '*[^0-9]*' AND instr(subject, ?4) = 1
         ORDER BY number DESC LIMIT 1"
    );
    let prefix = format!("{row_type}:{owner}:");
    let mut numbers = Vec::new();
    for digits in 1..=9_u32 {
        numbers.extend(views.query_optional::<String>(&sql, params![row_type, stem, digits, prefix])?);
    }
    Ok(numbers)
}
