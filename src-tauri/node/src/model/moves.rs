//! The book of goods: moves from one place to another. What is at a place is nothing but their sum.

use super::stock::stocks_of;
use super::{ReadModel, SUBJECT, day_number, intern, parse_subject};
use crate::error::{NodeError, Result};
use crate::store::Sql;
use crate::views::VIEWS_FILE;
use chrono::NaiveDate;
use ledger::{Hash, Subject, Time};
use rusqlite::{Connection, Row, params};
use serde::Serialize;
use std::borrow::Cow;
use systems::shared::goods::Unit;

/// Where goods are. The first four places make up a stock of loose goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum StockPlace {
    /// With us and accepted.
    OnHand = 0,
    /// On the way to us.
    InTransit = 1,
    /// Received from a member, but not usable under the rules until the shipment is delivered.
    AwaitingDelivery = 2,
    /// With us, but rejected at the goods receipt.
    Blocked = 3,
    /// With us as single items, which no count covers.
    Items = 4,
    /// With us, and held for a packing or processing that is not complete.
    Reserved = 5,
    /// Outside our books: with a supplier, or not yet made.
    Origin = 6,
    /// With the consignee of a shipment or the customer of a sale, or packed for it.
    Consignee = 7,
    /// Processed into other lots.
    Processed = 8,
    /// Scrapped, missing at a count, or lost on the way.
    Lost = 9,
}

impl StockPlace {
    const ALL: [Self; 10] = [
        Self::OnHand,
        Self::InTransit,
        Self::AwaitingDelivery,
        Self::Blocked,
        Self::Items,
        Self::Reserved,
        Self::Origin,
        Self::Consignee,
        Self::Processed,
        Self::Lost,
    ];

    /// Whether it is part of a stock of loose goods.
    #[must_use]
    pub fn is_of_stock(self) -> bool {
        self <= Self::Blocked
    }
}

/// Goods that go from one place to another.
#[derive(Clone, Debug)]
pub struct StockMove {
    /// The record that moves the goods; none for the sum of several.
    pub record: Option<Hash>,
    /// None if it is unknown.
    pub lot: Option<Subject>,
    /// The shipment that has brought the goods to `place`.
    pub received_in: Option<Subject>,
    /// Of a stock, it is stated only on the move that opens it. Without such a move a stock is not ours.
    pub product: Option<Subject>,
    /// None for that of its stock, or else of its product.
    pub unit: Option<Unit>,
    /// If `product` is our article for another firm's: that one. A stock is found under both.
    pub supplier_product: Option<Subject>,
    /// The end that changes by `millionths`. It is a place of a stock if either end is, and on hand if either is.
    pub place: StockPlace,
    /// The other end, which changes by the opposite amount.
    pub counterpart: StockPlace,
    /// What has happened.
    pub kind: Cow<'static, str>,
    /// Its business date.
    pub day: NaiveDate,
    /// Orders the moves of a day.
    pub signed: Time,
    /// In millionths of the unit; negative for what leaves `place`.
    pub millionths: i64,
    /// Of a count: the total that it found.
    pub counted: Option<i64>,
    /// False for the most that may have moved. No sum includes such a move.
    pub is_certain: bool,
    /// Of single items: those that are known by name.
    pub items: Option<Vec<Subject>>,
    /// Of goods that were packed or invoiced without an order: the firm that gets them.
    pub customer: Option<Subject>,
    /// Of goods without a lot: what their lists show.
    pub details: Option<String>,
}

impl StockMove {
    /// A certain move, whose goods the caller fills in.
    #[must_use]
    pub const fn new(
        kind: &'static str,
        place: StockPlace,
        counterpart: StockPlace,
        day: NaiveDate,
        signed: Time,
        millionths: i64,
    ) -> Self {
        Self {
            record: None,
            lot: None,
            received_in: None,
            product: None,
            unit: None,
            supplier_product: None,
            place,
            counterpart,
            kind: Cow::Borrowed(kind),
            day,
            signed,
            millionths,
            counted: None,
            is_certain: true,
            items: None,
            customer: None,
            details: None,
        }
    }

    /// What it adds to a place.
    #[must_use]
    pub fn change_at(&self, place: StockPlace) -> i64 {
        self.millionths * (i64::from(self.place == place) - i64::from(self.counterpart == place))
    }
}

/// A move with the subject from which it was derived. Its `product` and `unit` are those of its stock.
#[derive(Clone, Debug)]
pub struct StoredMove {
    /// Such as the shipment that takes the goods, or the lot that is made of them.
    pub source: Subject,
    /// The move.
    pub moved: StockMove,
}

fn malformed() -> NodeError {
    NodeError::damaged(VIEWS_FILE, "a move is malformed")
}

pub(super) fn parse_unit(text: String) -> Result<Unit> {
    serde_json::from_value(text.into()).map_err(|_| malformed())
}

pub(super) fn parse_place(number: i64) -> Result<StockPlace> {
    let mut places = StockPlace::ALL.into_iter();
    places.find(|place| *place as i64 == number).ok_or_else(malformed)
}

pub(super) fn parse_day(number: i32) -> Result<NaiveDate> {
    NaiveDate::from_num_days_from_ce_opt(number).ok_or_else(malformed)
}

pub(super) fn parse_time(millis: i64) -> Result<Time> {
    Time::from_millis(millis).map_err(|_| malformed())
}

pub(super) fn insert(views: &Connection, id: i64, moves: &[StockMove]) -> Result<()> {
    let number_of = |subject: &Option<Subject>| subject.as_ref().map(|one| intern(views, one.as_str())).transpose();
    for (position, moved) in (0_u32..).zip(moves) {
        let held = i64::from(moved.place.is_of_stock() && !moved.counterpart.is_of_stock()) * moved.millionths;
        let items = moved
            .items
            .as_ref()
            .map(|items| Vec::from_iter(items.iter().map(Subject::as_str)));
        views.execute_cached(
            "INSERT INTO stock_moves VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17,
               ?18, ?19, ?20, ?21, ?22, ?23)",
            params![
                id,
                position,
                number_of(&moved.lot)?.unwrap_or(0),
                number_of(&moved.received_in)?.unwrap_or(0),
                number_of(&moved.product)?,
                moved.record.map(|record| record.0),
                moved.kind.as_ref(),
                day_number(moved.day),
                moved.millionths,
                moved.signed.millis(),
                moved.unit.map(|unit| format!("{unit:?}")),
                number_of(&moved.supplier_product)?,
                moved.place as i64,
                moved.counterpart as i64,
                held,
                moved.change_at(StockPlace::InTransit),
                moved.change_at(StockPlace::AwaitingDelivery),
                moved.change_at(StockPlace::Blocked),
                moved.counted,
                moved.is_certain,
                number_of(&moved.customer)?,
                moved.details,
                items.map(|items| items.join(" "))
            ],
        )?;
    }
    Ok(())
}

/// The number of the identifier `?1`.
const NUMBER: &str = "(SELECT number FROM identifiers WHERE text = ?1)";

/// A column of the move, or else of a stock of its lot: its own if that is ours.
fn of_goods(column: &str) -> String {
    let stocks = format!("SELECT {column} FROM stocks WHERE stocks.lot = model.lot AND stocks.product IS NOT NULL");
    format!("coalesce(model.{column}, ({stocks} AND stocks.received_in = model.received_in), ({stocks}))")
}

fn text_of(number: &str) -> String {
    format!("(SELECT text FROM identifiers WHERE number = {number})")
}

fn read_move(row: &Row<'_>) -> Result<StoredMove> {
    let subject = |column| {
        row.get::<_, Option<String>>(column)?
            .as_deref()
            .map(parse_subject)
            .transpose()
    };
    let items: Option<String> = row.get(17)?;
    let items = items.map(|names| names.split_whitespace().map(parse_subject).collect::<Result<Vec<_>>>());
    let moved = StockMove {
        record: row.get::<_, Option<[u8; 32]>>(1)?.map(Hash),
        lot: subject(2)?,
        received_in: subject(3)?,
        product: subject(4)?,
        unit: row.get::<_, Option<String>>(5)?.map(parse_unit).transpose()?,
        supplier_product: subject(6)?,
        place: parse_place(row.get(7)?)?,
        counterpart: parse_place(row.get(8)?)?,
        kind: Cow::Owned(row.get(9)?),
        day: parse_day(row.get(10)?)?,
        signed: parse_time(row.get(11)?)?,
        millionths: row.get(12)?,
        counted: row.get(13)?,
        is_certain: row.get(14)?,
        customer: subject(15)?,
        details: row.get(16)?,
        items: items.transpose()?,
    };
    Ok(StoredMove {
        source: parse_subject(&row.get::<_, String>(0)?)?,
        moved,
    })
}

impl ReadModel<'_> {
    /// The moves that a clause about `?1` selects, oldest first. The names of items may be a million.
    fn moves(self, clause: &str, subject: Option<&Subject>, with_names: bool) -> Result<Vec<StoredMove>> {
        let [lot, received_in, product, supplier_product, customer] = [
            "model.lot",
            "model.received_in",
            &of_goods("product"),
            "model.supplier_product",
            "model.customer",
        ]
        .map(text_of);
        let unit = of_goods("unit");
        let items = if with_names {
            "items"
        } else {
            "iif(items IS NULL, NULL, '')"
        };
        let sql = format!(
            "SELECT {SUBJECT}, record, {lot}, {received_in}, {product}, {unit}, {supplier_product}, place, counterpart,
               kind, day, signed, millionths, counted, is_certain, {customer}, details, {items}
             FROM stock_moves AS model {clause} ORDER BY day, signed, id, position"
        );
        self.0
            .read(|views| views.query_all(&sql, [subject.map(Subject::as_str)], read_move))
    }

    /// All moves of a lot, wherever its goods are.
    pub fn moves_of_lot(self, lot: &Subject) -> Result<Vec<StoredMove>> {
        self.moves(&format!("WHERE lot = {NUMBER}"), Some(lot), true)
    }

    /// The moves of our single items, without their names: all, or those of a product or lot.
    pub fn moves_of_items(self, goods: Option<&Subject>) -> Result<Vec<StoredMove>> {
        let product = of_goods("product");
        let clause = format!(
            "INDEXED BY stock_moves_items WHERE (place = 4 OR counterpart = 4)
               AND (?1 IS NULL OR {NUMBER} IN (lot, {product}))"
        );
        self.moves(&clause, goods, false)
    }

    /// The moves of a product's loose goods whose lot is unknown.
    pub fn moves_without_lot(self, product: &Subject) -> Result<Vec<StoredMove>> {
        let clause = format!("INDEXED BY stock_moves_no_lot WHERE lot = 0 AND items IS NULL AND product = {NUMBER}");
        self.moves(&clause, Some(product), false)
    }

    /// The products that have such moves, each with the product that the moves state if that is another.
    pub fn products_without_lot(self) -> Result<Vec<(Subject, Option<Subject>)>> {
        let [product, stated] = ["model.product", "model.supplier_product"].map(text_of);
        let sql = format!(
            "SELECT {product}, {stated} FROM (SELECT DISTINCT product, supplier_product FROM stock_moves
               INDEXED BY stock_moves_no_lot WHERE lot = 0 AND items IS NULL) AS model"
        );
        self.0.read(|views| {
            views.query_all(&sql, [], |row| {
                let stated: Option<String> = row.get(1)?;
                let product = parse_subject(&row.get::<_, String>(0)?)?;
                Ok((product, stated.as_deref().map(parse_subject).transpose()?))
            })
        })
    }

    /// What was packed for a firm without an order.
    pub fn packings_without_order(self, customer: &Subject) -> Result<Vec<StoredMove>> {
        let clause = format!("INDEXED BY stock_moves_customer WHERE customer = {NUMBER} AND lot != 0");
        self.moves(&clause, Some(customer), false)
    }

    /// The counts of a product's stocks.
    pub fn counts_of(self, product: &Subject) -> Result<Vec<StoredMove>> {
        let clause = format!(
            "INDEXED BY stock_moves_counted WHERE counted IS NOT NULL
               AND (lot, received_in) IN (SELECT lot, received_in FROM {})",
            stocks_of(product, true)
        );
        self.moves(&clause, Some(product), false)
    }
}
