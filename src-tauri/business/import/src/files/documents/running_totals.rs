//! What the readers of stock lists and packing lists carry from one document of a file to the next.

use crate::files::products::catalog::Product;
use chrono::NaiveDate;
use goods::supply_chain::stocks::Stock;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};

/// What a file lists of a product that is in stock. Quantities are millionths of its unit.
pub(in crate::files) struct ListedProduct {
    pub(in crate::files) product: Product,
    /// The lot numbers of its rows.
    pub(in crate::files) numbers: BTreeSet<String>,
    /// The row to which the lots that no row names are attributed.
    pub(in crate::files) row_of_rest: u32,
    pub(in crate::files) on_shelf: i64,
    /// What has left without a lot. The lots include it until all of them are counted.
    pub(in crate::files) gone: i64,
    /// What the rows so far change; none if they were not applied.
    pub(in crate::files) change: Option<i64>,
}

/// The stocks of a product on one day, read once for all of its rows.
#[derive(Default)]
pub(in crate::files) struct Shelves {
    /// Each with its lot number, oldest first.
    pub(in crate::files) all: Vec<(String, Stock)>,
    pub(in crate::files) by_number: BTreeMap<String, Vec<Stock>>,
    /// Their numbers without case and punctuation.
    pub(in crate::files) keys: BTreeSet<String>,
    /// Some of the goods have no lot number.
    pub(in crate::files) has_unnumbered: bool,
}

/// The products of a list that are in stock.
#[derive(Default)]
pub(in crate::files) struct StockList {
    pub(in crate::files) products: BTreeMap<Subject, ListedProduct>,
    /// The lot numbers of rows whose product is not known. No lot with one of them is taken to be gone.
    pub(in crate::files) unplaced: BTreeSet<String>,
    /// By product and the past day of its count.
    pub(in crate::files) shelves: BTreeMap<(Subject, Option<NaiveDate>), Shelves>,
}

/// What a row adds to a column, in thousandths of its unit.
#[derive(Clone, Copy, Default)]
pub(in crate::files) struct Figure {
    pub(in crate::files) signed: i128,
    /// The weight of one carton, since some sheets add up those too.
    pub(in crate::files) each: i128,
    /// By how much the sheet may differ: it rounds, and estimates a part-filled carton in its own way.
    pub(in crate::files) leeway: i128,
}

/// The figures of the rows that were read, by row and field.
#[derive(Default)]
pub(in crate::files) struct SignedFigures(pub(in crate::files) BTreeMap<(u32, &'static str), Figure>);
