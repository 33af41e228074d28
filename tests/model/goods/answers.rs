//! Compares a firm's stock, lots, export and proposals to customs with its book of goods.

use super::book::{Book, Day, Place, TODAY};
use super::clerk::Clerk;
use super::forms::date;
use crate::answers::{figures, same, whole};
use crate::clerk::{cents, sheet_at};
use crate::office::{Office, Outcome, items};
use calamine::Data;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The importer or its supplier.
pub struct Firm<'a> {
    pub office: &'a Office,
    pub book: &'a Book,
    /// The number of each product, and the subject of each retailer.
    pub products: Vec<String>,
    pub retailers: Vec<String>,
    /// The case of each lot that another firm has recalled.
    pub recalls: BTreeMap<usize, Value>,
}

pub fn amount(quantity: &Value) -> i64 {
    whole(&quantity["value"])
}

/// Replies leave out some empty lists.
pub fn any_items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The sums by number, without those of zero.
fn sums(parts: impl IntoIterator<Item = (String, i64)>) -> BTreeMap<String, i64> {
    let mut sums = BTreeMap::new();
    for (number, pieces) in parts {
        *sums.entry(number).or_default() += pieces;
    }
    sums.retain(|_, pieces| *pieces != 0);
    sums
}

fn number_in(row: &Value) -> String {
    row["number"].as_str().unwrap().to_owned()
}

impl Firm<'_> {
    /// The stock of these days, and all else of today. With `is_updated`, each answer is the first after an update.
    pub fn compare(&self, days: &[Day], is_updated: bool) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        let mut check = |answer: &dyn Fn() -> Outcome| {
            if is_updated {
                self.office.outdate_read_model();
            }
            outcomes.push(answer());
        };
        for day in days {
            check(&|| self.stock_list(*day));
        }
        // A past day costs as much as today, so the export has one only after an update.
        for day in days.iter().filter(|day| is_updated || **day == TODAY) {
            check(&|| self.export(*day));
        }
        check(&|| self.lots_list());
        // The stock list shows it if a product without lots has any stock.
        for product in (0..self.products.len()).filter(|product| self.book.lots_of(*product).count() > 0) {
            check(&|| self.stock_page(product));
            check(&|| self.product_list(product));
            match self.recallable_lots(product) {
                Ok(lots) => {
                    for (lot, subject) in lots {
                        check(&|| self.recall(lot, &subject));
                    }
                }
                Err(missing) => check(&|| Err(missing.clone())),
            }
        }
        outcomes
    }

    fn product(&self, product: usize) -> String {
        self.office.numbered("product", &self.products[product])
    }

    /// The stock list of a product, with its spent lots.
    pub fn listed_lots(&self, product: usize, day: Day) -> Outcome<Value> {
        let product = self.product(product);
        self.office
            .call(json!({ "call": "stock-list", "subject": product, "day": date(day), "with_spent": true }))
    }

    pub fn row_of(&self, lot: usize, list: &Value) -> Outcome<Value> {
        let mut rows = items(&list["products"]).flat_map(|product| items(&product["lots"]));
        let row = rows.find(|row| row["number"] == self.book.carton_number(lot));
        row.cloned().ok_or(format!("lot {lot} is not in {list}"))
    }

    pub fn listed_lot(&self, lot: usize, day: Day) -> Outcome<Value> {
        self.row_of(lot, &self.listed_lots(self.book.lots[lot].product, day)?)
    }

    fn stock_by_product(&self, day: Day) -> BTreeMap<String, i64> {
        let numbers = self.products.iter().cloned().enumerate();
        sums(numbers.map(|(product, number)| (number, self.book.stock(product, day))))
    }

    /// Compares what the lots have at a place, except those that are left out.
    fn same_lots(
        &self,
        (what, place, day): (&str, Place, Day),
        shown: impl Iterator<Item = (String, i64)>,
        is_left_out: impl Fn(usize) -> bool,
    ) -> Outcome {
        let book = self.book;
        let mut shown = sums(shown);
        let mut modelled = Vec::new();
        for lot in 0..book.lots.len() {
            if is_left_out(lot) {
                shown.remove(&book.carton_number(lot));
            } else {
                modelled.push((book.carton_number(lot), book.balance(lot, place, day)));
            }
        }
        same((what, place, day), shown, sums(modelled))
    }

    /// The product does not say since when a piece has been an item.
    fn has_undated_items(&self, lot: usize, day: Day) -> bool {
        day != TODAY && self.book.items_made(lot) > 0
    }

    fn stock_list(&self, day: Day) -> Outcome {
        let list = self.office.call(json!({ "call": "stock-list", "day": date(day) }))?;
        for (name, place) in [("on_hand", Place::OnHand), ("blocked", Place::Rejected)] {
            let rows = items(&list["products"]).flat_map(|product| items(&product["lots"]));
            let shown = rows.map(|row| (number_in(row), amount(&row[name])));
            self.same_lots(("stock list", place, day), shown, |lot| {
                self.has_undated_items(lot, day)
            })?;
        }
        let shown = items(&list["products"]).map(|row| (number_in(row), amount(&row["remaining"][0])));
        same(("stock list of day", day), sums(shown), self.stock_by_product(day))
    }

    fn export(&self, day: Day) -> Outcome {
        let file = self
            .office
            .call(json!({ "call": "stock-list-export", "day": date(day), "language": "en" }))?;
        let pieces = |cell: &Data| cents(cell).unwrap_or_default() / 100;
        // The rows by lot add up to the figure that the sheet by product has as remaining.
        for (sheet, column) in [(0, 3), (1, 6)] {
            let sheet = sheet_at(&file, sheet);
            let shown = sheet
                .rows()
                .skip(1)
                .map(|row| (row[1].to_string(), pieces(&row[column])));
            same(
                ("export of day", day, "column", column),
                sums(shown),
                self.stock_by_product(day),
            )?;
        }
        let numbers = Vec::from_iter((0..self.book.lots.len()).map(|lot| self.book.carton_number(lot)));
        let by_lot = sheet_at(&file, 0);
        let shown = by_lot.rows().map(|row| (row[5].to_string(), pieces(&row[3])));
        let shown = shown.filter(|(number, _)| numbers.contains(number));
        self.same_lots(("export", Place::OnHand, day), shown, |lot| {
            self.has_undated_items(lot, day)
        })
    }

    /// The list includes goods in transit if they can be sold afloat, which depends on their channel.
    fn lots_list(&self) -> Outcome {
        let list = self
            .office
            .call(json!({ "call": "list", "table": "lots", "text": "", "chip": "all",
            "sort": "number", "descending": false, "offset": 0, "limit": 100, "our_stock": true }))?;
        let shown = items(&list["rows"]).map(|row| (number_in(row), amount(&row["quantity"])));
        self.same_lots(("list of lots", Place::OnHand, TODAY), shown, |lot| {
            self.book.in_transit(lot) > 0
        })
    }

    /// What remains of a product, what its lots have of all and of recalled goods, and what is in transit.
    fn totals(&self, product: usize, of_lot: impl Fn(usize) -> i64) -> [i64; 4] {
        let book = self.book;
        let recalled = book.lots_of(product).filter(|lot| book.lots[*lot].is_recalled);
        [
            book.stock(product, TODAY),
            book.lots_of(product).map(&of_lot).sum(),
            recalled.map(&of_lot).sum(),
            book.lots_of(product).map(|lot| book.in_transit(lot)).sum(),
        ]
    }

    fn stock_page(&self, product: usize) -> Outcome {
        let subject = self.product(product);
        let page = self
            .office
            .call(json!({ "call": "stock-on-hand", "subject": subject }))?;
        let names = ["remaining", "totals", "recalled", "under_way"];
        same(
            ("page of", &self.products[product], names),
            names.map(|name| amount(&page[name][0])),
            self.totals(product, |lot| self.book.on_hand(lot)),
        )?;
        let unknown = self
            .office
            .call(json!({ "call": "unknown-lots-total", "product": subject }))?;
        same(
            ("lot unknown", product),
            amount(&unknown),
            self.book.gone(product, TODAY),
        )
    }

    fn product_list(&self, product: usize) -> Outcome {
        let row = figures(self.office, "products", &self.product(product))?;
        let names = ["remaining", "stock", "recalled", "in_transit"];
        same(
            ("row of", &self.products[product], names),
            names.map(|name| amount(&row[name][0])),
            self.totals(product, |lot| self.book.held(lot, TODAY)),
        )?;
        same(
            ("lot unknown in the list", product),
            amount(&row["lot_unknown"][0]),
            self.book.gone(product, TODAY),
        )
    }
}

/// A declaration proposes what the supplier has sent, and after the receipt what has come.
pub fn customs(clerk: &Clerk, book: &Book, delivery: usize) -> Outcome {
    let shipment = match clerk.received.get(&delivery) {
        Some(shipment) => shipment.clone(),
        None if book.is_advised(delivery) => clerk.receipt_draft(delivery, book)?["shipment"].take(),
        None => return Ok(()),
    };
    let pieces: i64 = if book.is_received(delivery) {
        book.receipt_of(delivery).map(|entry| entry.pieces).sum()
    } else {
        book.deliveries[delivery].loads.iter().map(|load| load.pieces).sum()
    };
    let draft = clerk
        .office
        .call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }))?;
    let lines = any_items(&draft["body"]["declaration"]["lines"]);
    same(
        ("declared pieces", delivery),
        lines.map(|line| amount(&line["quantity"])).sum(),
        pieces,
    )?;
    let value = any_items(&draft["private"]["values"]["lines"]).map(whole).sum();
    same(
        ("declared value", delivery),
        value,
        pieces * book.purchases[book.deliveries[delivery].purchase].cents,
    )
}
