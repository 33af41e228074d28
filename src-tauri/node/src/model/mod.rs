//! The read model: relations, documents, money entries and stock moves. The capabilities calculate the rows of one
//! subject at a time; this module stores them, queries them, and finds those that are out of date.

mod changes;
mod documents;
mod dump;
mod money;
mod ranks;
mod relations;
mod save;
mod stock;

pub use changes::{ModelScope, StaleSubject};
pub use documents::{DocumentFilter, DocumentRow};
pub use money::{FirmTotal, MoneyBalance, MoneyEntry};
pub use relations::{Related, RelatedPage, Relation};
pub use save::DerivedRows;
pub use stock::{LotStock, StockMove};

use super::Views;
use crate::error::{NodeError, Result};
use crate::store::Sql;
use chrono::{Datelike as _, NaiveDate};
use ledger::Subject;
use rusqlite::Connection;

/// The subject of the row `model.id`.
const SUBJECT: &str = "iif(model.id > 0, (SELECT subject FROM rows WHERE rows.id = model.id),
    (SELECT subject FROM unconfirmed WHERE unconfirmed.id = model.id))";
/// The id in `rows` of `model.id`, or 0. An unconfirmed subject has one only while the outbox is applied.
pub(super) const ROW_ID: &str = "iif(model.id > 0, model.id, coalesce(
    (SELECT rows.id FROM unconfirmed CROSS JOIN rows USING(subject) WHERE unconfirmed.id = model.id), 0))";

/// Access to the read model. Its queries answer from what was last saved; all methods fail on storage errors.
#[derive(Clone, Copy)]
pub struct ReadModel<'a>(pub(crate) &'a Views);

/// Notes that the row of a subject was written again.
pub(super) fn note_rewritten(views: &Connection, id: i64) -> Result<()> {
    let sql = "INSERT OR IGNORE INTO rewritten SELECT ?1 FROM model_progress WHERE ?1 <= last_row";
    views.execute_cached(sql, [id])?;
    Ok(())
}

/// The number of an identifier, which is added if it is new.
fn intern(views: &Connection, text: &str) -> Result<i64> {
    if let Some(number) = views.query_optional("SELECT number FROM identifiers WHERE text = ?1", [text])? {
        return Ok(number);
    }
    views.execute_cached("INSERT INTO identifiers VALUES(NULL, ?1)", [text])?;
    Ok(views.last_insert_rowid())
}

pub(super) fn day_number(day: NaiveDate) -> i32 {
    day.num_days_from_ce()
}

fn parse_subject(text: &str) -> Result<Subject> {
    text.parse()
        .map_err(|_| NodeError::damaged(super::VIEWS_FILE, "a subject is malformed"))
}
