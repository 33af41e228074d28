//! Stock as signed moves of lots. What is on hand is nothing but their sum.

use super::{ReadModel, day_number, intern, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};

/// What one record adds to a stock. As in the rules, a lot has one stock at its maker and one for each delivery.
#[derive(Clone, Debug)]
pub struct StockMove {
    /// The record that moves the goods; none for the sum of several.
    pub record: Option<Hash>,
    /// The lot.
    pub lot: Subject,
    /// The shipment that has delivered the stock.
    pub received_in: Option<Subject>,
    /// The lot's product, on the one move that opens the stock. Without such a move a stock is not ours.
    pub product: Option<Subject>,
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
    /// See [`StockMove::received_in`].
    pub received_in: Option<Subject>,
    /// In millionths of its unit.
    pub millionths: i64,
}

pub(super) fn insert(views: &Connection, id: i64, moves: &[StockMove]) -> Result<()> {
    let number_of = |subject: &Subject| intern(views, subject.as_str());
    for (position, moved) in (0_u32..).zip(moves) {
        views.execute_cached(
            "INSERT INTO stock_moves VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
            params![
                id,
                position,
                number_of(&moved.lot)?,
                moved.received_in.as_ref().map_or(Ok(0), number_of)?,
                moved.product.as_ref().map(number_of).transpose()?,
                moved.record.map(|record| record.0),
                moved.kind,
                day_number(moved.day),
                moved.millionths
            ],
        )?;
    }
    Ok(())
}

impl ReadModel<'_> {
    /// Our stocks of a product of which something is left, by lot.
    pub fn stock(self, product: &Subject) -> Result<Vec<LotStock>> {
        let sql = "SELECT (SELECT text FROM identifiers WHERE number = lot),
                     (SELECT text FROM identifiers WHERE number = received_in), millionths
                   FROM stocks INDEXED BY stocks_on_hand
                   WHERE product = (SELECT number FROM identifiers WHERE text = ?1) AND millionths > 0 ORDER BY 1, 2";
        self.0.read(|views| {
            views.query_all(sql, [product.as_str()], |row| {
                let (lot, received_in, millionths): (String, Option<String>, i64) = row.try_into()?;
                Ok(LotStock {
                    lot: parse_subject(&lot)?,
                    received_in: received_in.as_deref().map(parse_subject).transpose()?,
                    millionths,
                })
            })
        })
    }
}
