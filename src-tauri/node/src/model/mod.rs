//! The read model: relations, documents, money entries and stock moves. The capabilities calculate the rows of one
//! subject at a time; this module stores them, queries them, and finds those that are out of date.

mod changes;
mod counters;
mod counts;
mod dump;
mod money;
mod moves;
mod ranks;
mod relations;
mod sales;
mod save;
mod stock;

pub use crate::views::documents::{DocumentFilter, DocumentRow};
pub use changes::{ModelScope, StaleSubject};
pub use counters::{ANY_DIGIT, CounterQuery};
pub use counts::{DatedMove, StockOpening};
pub use money::{FirmBalance, FirmTotal, MoneyBalance, MoneyEntry, PostedEntry};
pub use moves::{StockMove, StockPlace, StoredMove};
pub use relations::{Related, RelatedPage, Relation};
pub use sales::{MonthlySales, SalesEntry, SalesFilter, SalesPage, month_number};
pub use save::DerivedRows;
pub use stock::{ListedMove, LotStock, MovePage, StockBalance};

use crate::error::{NodeError, Result};
use crate::store::Sql;
use crate::views::documents::day_number;
use crate::views::{VIEWS_FILE, Views};
use ledger::Subject;
use rusqlite::Connection;

/// The subject of the row `model.id`.
const SUBJECT: &str = "iif(model.id > 0, (SELECT subject FROM rows WHERE rows.id = model.id),
    (SELECT subject FROM unconfirmed WHERE unconfirmed.id = model.id))";

/// Access to the read model. Its queries answer from what was last saved; all methods fail on storage errors.
#[derive(Clone, Copy)]
pub struct ReadModel<'a>(pub(crate) &'a Views);

/// The number of an identifier, which is added if it is new.
fn intern(views: &Connection, text: &str) -> Result<i64> {
    if let Some(number) = views.query_optional("SELECT number FROM identifiers WHERE text = ?1", [text])? {
        return Ok(number);
    }
    views.execute_cached("INSERT INTO identifiers VALUES(NULL, ?1)", [text])?;
    Ok(views.last_insert_rowid())
}

fn parse_subject(text: &str) -> Result<Subject> {
    text.parse()
        .map_err(|_| NodeError::damaged(VIEWS_FILE, "a subject is malformed"))
}
