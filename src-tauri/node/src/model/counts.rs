//! Finds stock counts, and the moves around them.

use super::moves::{parse_day, parse_time};
use super::stock::stocks_of;
use super::{ReadModel, day_number, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use rusqlite::{Row, params};

/// The columns for [`read_stock`].
const STOCK: &str = "(SELECT text FROM identifiers WHERE number = stocks.lot),
    (SELECT text FROM identifiers WHERE number = stocks.received_in)";

/// A change of what is on hand of one stock.
#[derive(Clone, Debug)]
pub struct DatedMove {
    /// Its business date.
    pub day: NaiveDate,
    /// Orders the moves of a day.
    pub signed: Time,
    /// What has happened.
    pub kind: String,
    /// In millionths of the lot's unit.
    pub millionths: i64,
}

/// The first move of a stock.
#[derive(Clone, Debug)]
pub struct StockOpening {
    /// The lot, and the shipment that has delivered it.
    pub stock: (Subject, Option<Subject>),
    /// Its business date.
    pub day: NaiveDate,
    /// Orders the moves of a day.
    pub signed: Time,
}

/// A lot, and the shipment that has delivered it.
fn read_stock(row: &Row<'_>) -> Result<(Subject, Option<Subject>)> {
    let lot = parse_subject(&row.get::<_, String>(0)?)?;
    let received_in: Option<String> = row.get(1)?;
    Ok((lot, received_in.as_deref().map(parse_subject).transpose()?))
}

impl ReadModel<'_> {
    /// The changes of what is on hand of a stock from the start of a day on, oldest first.
    pub fn moves_since(self, lot: &Subject, received_in: Option<&Subject>, day: NaiveDate) -> Result<Vec<DatedMove>> {
        let sql = "SELECT day, signed, kind, millionths FROM stock_moves
                   WHERE lot = (SELECT number FROM identifiers WHERE text = ?1)
                     AND received_in = iif(?2 IS NULL, 0, (SELECT number FROM identifiers WHERE text = ?2))
                     AND day >= ?3 AND place = 0 ORDER BY day, signed, millionths DESC";
        self.0.read(|views| {
            views.query_all(
                sql,
                params![lot.as_str(), received_in.map(Subject::as_str), day_number(day)],
                |row| {
                    Ok(DatedMove {
                        day: parse_day(row.get(0)?)?,
                        signed: parse_time(row.get(1)?)?,
                        kind: row.get(2)?,
                        millionths: row.get(3)?,
                    })
                },
            )
        })
    }

    /// The first moves of all stocks of a product, spent ones included.
    pub fn openings(self, product: &Subject) -> Result<Vec<StockOpening>> {
        let first = "FROM stock_moves AS first WHERE first.lot = stocks.lot AND first.received_in = stocks.received_in
                     ORDER BY day, signed LIMIT 1";
        let stocks = stocks_of(product, true);
        let sql = format!("SELECT {STOCK}, (SELECT day {first}), (SELECT signed {first}) FROM {stocks}");
        self.0.read(|views| {
            views.query_all(&sql, [product.as_str()], |row| {
                Ok(StockOpening {
                    stock: read_stock(row)?,
                    day: parse_day(row.get(2)?)?,
                    signed: parse_time(row.get(3)?)?,
                })
            })
        })
    }

    /// The stocks that were counted on this day or later: all, or those of a product or lot.
    pub fn counted_since(self, goods: Option<&Subject>, day: NaiveDate) -> Result<Vec<(Subject, Option<Subject>)>> {
        let stocks = goods.map_or_else(|| "stocks".to_owned(), |goods| stocks_of(goods, true));
        let sql = format!(
            "SELECT {STOCK} FROM {stocks} WHERE stocks.product IS NOT NULL AND (stocks.lot, stocks.received_in) IN
               (SELECT lot, received_in FROM stock_moves INDEXED BY stock_moves_counted WHERE counted IS NOT NULL AND day >= ?2)
             ORDER BY 1, 2"
        );
        self.0
            .read(|views| views.query_all(&sql, params![goods.map(Subject::as_str), day_number(day)], read_stock))
    }

    /// The stocks whose last count found another total than the moves up to it give. Surplus lots are not added.
    pub fn counts_that_differ(self) -> Result<Vec<(Subject, Option<Subject>)>> {
        let sql = format!(
            "SELECT {STOCK} FROM
               (SELECT lot, received_in, day, signed, counted,
                  row_number() OVER (PARTITION BY lot, received_in ORDER BY day DESC, signed DESC) AS age
                FROM stock_moves INDEXED BY stock_moves_counted WHERE counted IS NOT NULL) AS counts
             CROSS JOIN stocks USING(lot, received_in)
             WHERE age = 1 AND stocks.product IS NOT NULL AND stocks.in_transit = 0
               AND counts.counted != stocks.held - stocks.awaiting_delivery - stocks.blocked -
                 (SELECT coalesce(sum(millionths), 0) FROM stock_moves AS later
                  WHERE later.lot = counts.lot AND later.received_in = counts.received_in AND later.place = 0
                    AND (later.day, later.signed) > (counts.day, counts.signed))
             ORDER BY 1, 2"
        );
        self.0.read(|views| views.query_all(&sql, [], read_stock))
    }
}
