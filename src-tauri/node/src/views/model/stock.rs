//! Stock as signed moves of lots. What is on hand is nothing but their sum.

use super::{ReadModel, day_number, intern, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};

/// What one record adds to our stock of a lot.
#[derive(Clone, Debug)]
pub struct StockMove {
    /// The record that moves the goods.
    pub record: Hash,
    /// The lot's product.
    pub product: Subject,
    /// The lot.
    pub lot: Subject,
    /// What has happened.
    pub kind: &'static str,
    /// Its business date.
    pub day: NaiveDate,
    /// In millionths of the lot's unit; negative for what leaves.
    pub millionths: i64,
}

/// What is on hand of a lot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LotStock {
    /// The lot.
    pub lot: Subject,
    /// In millionths of its unit.
    pub millionths: i64,
}

pub(super) fn insert(views: &Connection, id: i64, moves: &[StockMove]) -> Result<()> {
    for (position, moved) in (0_u32..).zip(moves) {
        let (product, lot) = (
            intern(views, moved.product.as_str())?,
            intern(views, moved.lot.as_str())?,
        );
        views.execute_cached(
            "INSERT INTO stock_moves VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
            params![
                product,
                lot,
                id,
                position,
                moved.record.0,
                moved.kind,
                day_number(moved.day),
                moved.millionths
            ],
        )?;
    }
    Ok(())
}

impl ReadModel<'_> {
    /// The lots of a product of which something is on hand, the oldest first.
    pub fn stock(self, product: &Subject) -> Result<Vec<LotStock>> {
        let sql = "SELECT (SELECT text FROM identifiers WHERE number = lot), sum(millionths) FROM stock_moves
                   WHERE product = (SELECT number FROM identifiers WHERE text = ?1)
                   GROUP BY lot HAVING sum(millionths) > 0 ORDER BY min(day), 1";
        self.0.read(|views| {
            views.query_all(sql, [product.as_str()], |row| {
                Ok(LotStock {
                    lot: parse_subject(&row.get::<_, String>(0)?)?,
                    millionths: row.get(1)?,
                })
            })
        })
    }
}
