//! Sums the moves of our stocks of loose goods. As in the rules, a lot has one stock at its maker and one for each
//! delivery.

use super::moves::{StockPlace, parse_place, parse_unit};
use super::{ReadModel, SUBJECT, day_number, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use rusqlite::{Row, params};
use systems::shared::goods::Unit;
use systems::{HasSubjectType, SubjectType};

/// What is on hand of a lot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LotStock {
    pub lot: Subject,
    /// See [`super::StockMove::received_in`].
    pub received_in: Option<Subject>,
    /// In millionths of its unit.
    pub millionths: i64,
}

/// A stock by place, in millionths of its unit.
#[derive(Clone, Debug)]
pub struct StockBalance {
    pub lot: Subject,
    /// See [`super::StockMove::received_in`].
    pub received_in: Option<Subject>,
    /// Its product, or our article for that; the lot itself if the product is withheld.
    pub product: Subject,
    /// See [`StockPlace::OnHand`].
    pub millionths: i64,
    /// See [`StockPlace::InTransit`].
    pub in_transit: i64,
    /// See [`StockPlace::AwaitingDelivery`].
    pub awaiting_delivery: i64,
    /// See [`StockPlace::Blocked`].
    pub blocked: i64,
    /// The lot's unit.
    pub unit: Unit,
}

/// A stored [`super::StockMove`].
#[derive(Clone, Debug)]
pub struct ListedMove {
    /// The subject from which it was derived.
    pub source: Subject,
    pub lot: Subject,
    /// See [`super::StockMove::record`].
    pub record: Option<Hash>,
    /// What has happened.
    pub kind: String,
    /// See [`super::StockMove::place`].
    pub place: StockPlace,
    /// Its business date.
    pub day: NaiveDate,
    /// In millionths of `unit`.
    pub millionths: i64,
    /// The lot's unit.
    pub unit: Unit,
}

/// Some moves, newest first.
#[derive(Clone, Debug)]
pub struct MovePage {
    /// The number of all moves.
    pub total: u32,
    /// What the newer ones add to what is on hand.
    pub skipped: Vec<(Unit, i64)>,
    /// The page.
    pub rows: Vec<ListedMove>,
}

/// The columns that name a stock for [`read_balance`]. Its four sums follow them.
const STOCK_NAMES: &str = "(SELECT text FROM identifiers WHERE number = stocks.lot),
    (SELECT text FROM identifiers WHERE number = stocks.received_in),
    (SELECT text FROM identifiers WHERE number = stocks.product), stocks.unit";

/// A packing does not know where its goods were. What it takes beyond those on hand was sold afloat.
fn read_balance(row: &Row<'_>) -> Result<StockBalance> {
    let mut rest = row.get::<_, i64>(4)?.max(0);
    let mut take = |amount: i64| {
        let part = amount.clamp(0, rest);
        rest -= part;
        part
    };
    let blocked = take(row.get(7)?);
    let awaiting_delivery = take(row.get(6)?);
    let in_transit = take(row.get(5)?);
    let received_in: Option<String> = row.get(1)?;
    Ok(StockBalance {
        lot: parse_subject(&row.get::<_, String>(0)?)?,
        received_in: received_in.as_deref().map(parse_subject).transpose()?,
        product: parse_subject(&row.get::<_, String>(2)?)?,
        millionths: rest,
        in_transit,
        awaiting_delivery,
        blocked,
        unit: parse_unit(row.get(3)?)?,
    })
}

/// The table of our stocks of the product or lot `?1`.
pub(super) fn stocks_of(goods: &Subject, with_spent: bool) -> String {
    let number = "(SELECT number FROM identifiers WHERE text = ?1)";
    let left = if with_spent { "" } else { "AND held > 0" };
    if goods.is_a(SubjectType::Lot) {
        return format!("(SELECT * FROM stocks WHERE lot = {number} AND product IS NOT NULL {left}) AS stocks");
    }
    let index = if with_spent { "stocks_product" } else { "stocks_held" };
    format!(
        "(SELECT * FROM stocks INDEXED BY {index} WHERE product = {number} {left}
          UNION ALL SELECT * FROM stocks WHERE supplier_product = {number} {left}) AS stocks"
    )
}

impl ReadModel<'_> {
    /// Our stocks of a product or lot, by lot.
    pub fn stock_balances(self, goods: &Subject, with_spent: bool) -> Result<Vec<StockBalance>> {
        let sql = format!(
            "SELECT {STOCK_NAMES}, held, in_transit, awaiting_delivery, blocked FROM {} ORDER BY 1, 2",
            stocks_of(goods, with_spent)
        );
        self.0
            .read(|views| views.query_all(&sql, [goods.as_str()], read_balance))
    }

    /// All our stocks of which something is left. Those of one product are adjacent.
    pub fn held_stock_balances(self) -> Result<Vec<StockBalance>> {
        let sql = format!(
            "SELECT {STOCK_NAMES}, held, in_transit, awaiting_delivery, blocked FROM stocks INDEXED BY stocks_held
             WHERE held > 0 AND product IS NOT NULL ORDER BY product"
        );
        self.0.read(|views| views.query_all(&sql, [], read_balance))
    }

    /// The stocks at the end of a day, by product and lot: all, or those of a product or lot.
    pub fn stock_balances_on(
        self,
        day: NaiveDate,
        goods: Option<&Subject>,
        with_spent: bool,
    ) -> Result<Vec<StockBalance>> {
        let stocks = goods.map_or_else(|| "stocks".to_owned(), |goods| stocks_of(goods, true));
        let sql = format!(
            "SELECT {STOCK_NAMES}, sum(model.held), sum(model.in_transit), sum(model.awaiting_delivery), sum(model.blocked)
             FROM {stocks} CROSS JOIN stock_moves AS model USING(lot, received_in)
             WHERE stocks.product IS NOT NULL AND model.day <= ?2
             GROUP BY stocks.lot, stocks.received_in HAVING ?3 OR sum(model.held) != 0 ORDER BY 3, 1, 2"
        );
        self.0.read(|views| {
            views.query_all(
                &sql,
                params![goods.map(Subject::as_str), day_number(day), with_spent],
                |row| {
                    // What was taken before a delivery came is missing from the other deliveries of its lot.
                    let mut balance = read_balance(row)?;
                    balance.millionths += row.get::<_, i64>(4)?.min(0);
                    Ok(balance)
                },
            )
        })
    }

    /// The moves of a product or lot. They are sorted in an index, and only those of the page are read.
    pub fn stock_moves(self, goods: &Subject, offset: u32, limit: u32) -> Result<MovePage> {
        let all = format!(
            "FROM {} CROSS JOIN stock_moves AS model USING(lot, received_in) WHERE model.place < 4",
            stocks_of(goods, true)
        );
        let order = "ORDER BY model.day DESC, model.signed DESC, model.millionths, model.id DESC, model.position DESC";
        // Whatever happens to a stock that is still in transit happens there.
        let sorted = format!(
            "SELECT id, position, model.millionths, stocks.unit, iif(stocks.in_transit > 0, 1, model.place) AS place
             {all} {order} LIMIT ?2 OFFSET ?3"
        );
        let sums = format!("SELECT unit, sum(millionths) FROM ({sorted}) WHERE place = 0 GROUP BY unit");
        let page = format!(
            "SELECT {SUBJECT}, (SELECT text FROM identifiers WHERE number = lot), record, kind, day, page.millionths,
               page.unit, page.place FROM ({sorted}) AS page CROSS JOIN stock_moves AS model USING(id, position) {order}"
        );
        self.0.read(|views| {
            let skipped = views.query_all(&sums, params![goods.as_str(), offset, 0], |row| {
                Ok((parse_unit(row.get(0)?)?, row.get::<_, i64>(1)?))
            })?;
            let rows = views.query_all(&page, params![goods.as_str(), limit, offset], |row| {
                Ok(ListedMove {
                    source: parse_subject(&row.get::<_, String>(0)?)?,
                    lot: parse_subject(&row.get::<_, String>(1)?)?,
                    record: row.get::<_, Option<[u8; 32]>>(2)?.map(Hash),
                    kind: row.get(3)?,
                    place: parse_place(row.get(7)?)?,
                    day: NaiveDate::from_num_days_from_ce_opt(row.get(4)?).unwrap_or_default(),
                    millionths: row.get(5)?,
                    unit: parse_unit(row.get(6)?)?,
                })
            })?;
            let total = views.query_value(&format!("SELECT count(*) {all}"), [goods.as_str()])?;
            Ok(MovePage { total, skipped, rows })
        })
    }
}
