//! Lists the stock by product and lot, now or at the end of a past day, as pages and as a spreadsheet.
//!
//! The books keep a stock for each delivery, but the list has one row for each "shelf": all stocks of a product with
//! the same number on their cartons. A stock is "spent" when nothing is left of it.

use super::stock_totals::{OtherSums, sum_by_unit};
use crate::supply_chain::expiry;
use crate::supply_chain::lot_identity::Identity;
use crate::supply_chain::products::articles::units_fit;
use crate::supply_chain::recalls::blocking::{blocked_now, recalled_at};
use crate::supply_chain::stock_books::shelves::{self, Shelf};
use crate::supply_chain::stock_books::stock::has_incomplete_moves;
use crate::supply_chain::stocks::{Stock, stock_model};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::StockBalance;
use print::format::LocaleFormat;
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, Worksheet, XlsxError};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

/// Products of a page.
const PAGE_SIZE: usize = 20;
const COMMON_COLUMNS: [&str; 5] = ["day", "product", "name", "on_hand", "unit"];
/// The columns that only the sheet by lot has.
const LOT_COLUMNS: [&str; 6] = [
    "lot",
    "expires",
    "blocked",
    "awaiting_delivery",
    "in_transit",
    "recalled",
];

/// The stock of a day.
#[derive(Debug, Serialize, TS)]
pub struct StockList {
    pub day: String,
    /// How many products have any.
    pub total: u32,
    /// A page of them, by number.
    pub products: Vec<ProductStock>,
    /// Present if some records or sealed details have not reached this computer, so that the figures may be wrong.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_incomplete: Option<bool>,
}

/// The stock of a product.
#[derive(Debug, Serialize, TS)]
pub struct ProductStock {
    pub product: Subject,
    pub number: String,
    pub name: LocalText,
    /// What is on the shelf: `on_hand` and `items`, less `gone`.
    pub remaining: Vec<Quantity>,
    /// The sum of its lots, once for each unit that cannot be converted.
    pub on_hand: Vec<Quantity>,
    /// The single items that are with us, which `on_hand` leaves out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Quantity>>", optional)]
    pub items: Vec<Quantity>,
    /// What has left without being taken from a lot, and is still included in `on_hand` and `items`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gone: Option<Quantity>,
    /// At most this much of the stock has left according to EPCIS events.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Quantity>>", optional)]
    pub shipped_by_events: Vec<Quantity>,
    pub lots: Vec<ListedLot>,
}

/// All deliveries of a lot, with their surplus.
#[derive(Debug, Serialize, TS)]
pub struct ListedLot {
    /// With `received_in`, the stock that a count of the whole lot names.
    pub lot: Subject,
    pub received_in: Option<Subject>,
    /// As on its cartons.
    pub number: String,
    /// The earliest expiry date.
    pub expires: Option<String>,
    pub on_hand: Quantity,
    /// How much of what is on hand a recall blocks today. Zero if it blocks only goods in other places.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled: Option<Quantity>,
    /// It is blocked only because nobody has decided whether it holds recalled goods.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub undecided: Option<bool>,
    /// Rejected at the goods receipt.
    pub blocked: Quantity,
    /// Received, but not usable until the shipment is delivered.
    pub awaiting_delivery: Quantity,
    pub in_transit: Quantity,
    /// What is on hand of each supplier, if several have used this number.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SupplierStock>>", optional)]
    pub suppliers: Vec<SupplierStock>,
}

/// One supplier's part of the goods with a lot number.
#[derive(Debug, Serialize, TS)]
pub struct SupplierStock {
    pub lot: Subject,
    pub name: LocalText,
    pub on_hand: Quantity,
    /// Its row of the spreadsheet.
    #[serde(skip)]
    #[ts(skip)]
    row: ListedLot,
}

/// What to list.
#[derive(Default)]
pub(crate) struct Selection {
    pub day: Option<NaiveDate>,
    /// A product or lot.
    pub goods: Option<Subject>,
    /// Whether the spent lots of a product are listed too. A lot that is asked for always is.
    pub with_spent: bool,
    /// A part of the number or name of the products, in lower case.
    pub search: String,
}

impl Selection {
    fn lot(&self) -> Option<&Subject> {
        self.goods.as_ref().filter(|goods| goods.is_a(SubjectType::Lot))
    }

    fn matches(&self, pending: &PendingView<'_>, number: &str, product: &Subject) -> Result<bool> {
        let has_part = |text: &str| text.to_lowercase().contains(&self.search);
        Ok(has_part(number) || product_name(pending, product)?.texts().any(has_part))
    }

    fn balances(&self, workspace: &Workspace, past_day: Option<NaiveDate>) -> Result<Vec<StockBalance>> {
        let model = stock_model(workspace)?;
        let Some(goods) = &self.goods else {
            return match past_day {
                Some(day) => shelves::balances_on(workspace, None, day),
                None => Ok(model.stock_balances_on(NaiveDate::MAX, None, false)?),
            };
        };
        if self.lot().is_none() && !self.with_spent {
            return shelves::balances(workspace, goods, past_day);
        }
        // A lot shares its shelf with other deliveries, so its whole product is read, and `list` picks the shelf.
        let all = model.stock_balances(goods, true)?;
        let mut found = Vec::new();
        for product in BTreeSet::from_iter(all.iter().map(|balance| &balance.product)) {
            found.extend(shelves::balances(workspace, product, past_day)?);
        }
        // A stock without a balance above is listed with zeros.
        let mut seen = BTreeSet::new();
        found.extend(all.into_iter().map(|spent| StockBalance {
            millionths: 0,
            in_transit: 0,
            awaiting_delivery: 0,
            blocked: 0,
            ..spent
        }));
        found.retain(|balance| seen.insert(Stock::new(&balance.lot, balance.received_in.as_ref())));
        Ok(found)
    }
}

fn product_name(pending: &PendingView<'_>, product: &Subject) -> Result<LocalText> {
    let state = pending.state(product)?;
    Ok(match state.as_ref().and_then(|state| state.product()) {
        Some(facts) => facts.name.clone(),
        None => names::row(pending.workspace, product)?.name,
    })
}

/// Divides a shelf by supplier. Empty unless it has several suppliers, all of them known.
fn by_supplier(
    pending: &PendingView<'_>,
    shelf: &Shelf,
    blocked: &BTreeSet<Subject>,
    recalled: &BTreeSet<Subject>,
) -> Result<Vec<SupplierStock>> {
    if shelf.balances.len() < 2 {
        return Ok(Vec::new());
    }
    let mut parts = BTreeMap::<_, Vec<StockBalance>>::new();
    for balance in &shelf.balances {
        let lot = shelves::labelled_lot(pending, &balance.lot)?;
        let Some(identity) = if_on_this_device(Identity::read(pending, &lot))?.flatten() else {
            return Ok(Vec::new());
        };
        parts.entry(identity.supplier).or_default().push(balance.clone());
    }
    if parts.len() < 2 {
        return Ok(Vec::new());
    }
    let mut found = Vec::new();
    for (supplier, balances) in parts {
        for part in shelves::group(pending, balances)? {
            if let Some(row) = listed_lot(pending, &part, blocked, recalled)? {
                found.push(SupplierStock {
                    lot: row.lot.clone(),
                    name: names::display_name(pending.workspace, &supplier)?,
                    on_hand: row.on_hand.clone(),
                    row,
                });
            }
        }
    }
    Ok(found)
}

/// The row of a shelf. `blocked` has the lots that are recalled or suspected, and `recalled` only the former.
fn listed_lot(
    pending: &PendingView<'_>,
    shelf: &Shelf,
    blocked: &BTreeSet<Subject>,
    recalled: &BTreeSet<Subject>,
) -> Result<Option<ListedLot>> {
    let any = shelf
        .balances
        .first()
        .map(|first| Stock::new(&first.lot, first.received_in.as_ref()));
    let Some(stock) = shelf.on_hand.first().cloned().or(any) else {
        return Ok(None);
    };
    let mut days = BTreeSet::new();
    for balance in &shelf.balances {
        days.extend(expiry::of(pending, &balance.lot)?);
    }
    let sum = |part: fn(&StockBalance) -> i64| {
        Quantity::from_millionths(shelf.balances.iter().map(part).fold(0, i64::saturating_add), shelf.unit)
    };
    let is_recalled = shelf.balances.iter().any(|balance| recalled.contains(&balance.lot));
    let under_recall = shelf.balances.iter().filter(|balance| blocked.contains(&balance.lot));
    let under_recall = under_recall
        .map(|balance| balance.millionths)
        .reduce(i64::saturating_add);
    Ok(Some(ListedLot {
        lot: stock.lot.clone(),
        received_in: stock.received_in.clone(),
        number: shelf.number.clone(),
        expires: days.first().map(NaiveDate::to_string),
        on_hand: sum(|balance| balance.millionths),
        recalled: under_recall.map(|millionths| Quantity::from_millionths(millionths, shelf.unit)),
        undecided: (under_recall.is_some() && !is_recalled).then_some(true),
        blocked: sum(|balance| balance.blocked),
        awaiting_delivery: sum(|balance| balance.awaiting_delivery),
        in_transit: sum(|balance| balance.in_transit),
        suppliers: by_supplier(pending, shelf, blocked, recalled)?,
    }))
}

fn list(workspace: &Workspace, selection: &Selection, offset: usize, limit: usize) -> Result<StockList> {
    let today = today(workspace);
    let past_day = selection.day.filter(|day| *day < today);
    let mut by_product = BTreeMap::<_, Vec<StockBalance>>::new();
    for balance in selection.balances(workspace, past_day)? {
        by_product
            .entry((number_of(&balance.product), balance.product.clone()))
            .or_default()
            .push(balance);
    }
    let pending = workspace.pending();
    let mut all_others = OtherSums::read(workspace, selection.goods.as_ref(), past_day, |_| true)?;
    // A product without any lot in stock is listed too if it has single items or sales without a lot.
    for product in all_others.keys() {
        by_product.entry((number_of(product), product.clone())).or_default();
    }
    for ((number, product), balances) in std::mem::take(&mut by_product) {
        if selection.matches(&pending, &number, &product)? {
            by_product.insert((number, product), balances);
        }
    }
    let total = saturating_u32(by_product.len() as u64);
    let listed = by_product.values().skip(offset).take(limit).flatten();
    let blocked = blocked_now(workspace, listed.map(|balance| &balance.lot))?;
    let recalled = recalled_at(workspace, blocked.iter(), workspace.clock.now())?;
    let mut products = Vec::new();
    for ((number, product), balances) in by_product.into_iter().skip(offset).take(limit) {
        let mut lots = Vec::new();
        for shelf in shelves::group(&pending, balances)? {
            if selection.lot().is_none_or(|lot| shelf.holds(lot)) {
                lots.extend(listed_lot(&pending, &shelf, &blocked, &recalled)?);
            }
        }
        let name = product_name(&pending, &product)?;
        let others = all_others.remove(&product).unwrap_or_default();
        // A product without loose goods still has a sum.
        let zeros = others.items.iter().chain(&others.gone);
        let zeros = zeros.map(|other| Quantity::from_millionths(0, other.unit));
        let on_hand = sum_by_unit(lots.iter().map(|lot| lot.on_hand.clone()).chain(zeros));
        products.push(ProductStock {
            product,
            number,
            name,
            remaining: others.remaining(&on_hand),
            on_hand,
            items: Vec::from_iter(others.items),
            gone: others.gone,
            shipped_by_events: sum_by_unit(others.shipped_by_events),
            lots,
        });
    }
    let day = selection.day.unwrap_or(today).to_string();
    Ok(StockList {
        day,
        total,
        products,
        is_incomplete: has_incomplete_moves(workspace)?.then_some(true),
    })
}

pub(crate) fn page(workspace: &Workspace, selection: &Selection, offset: u32) -> Result<StockList> {
    list(workspace, selection, offset as usize, PAGE_SIZE)
}

pub fn export(workspace: &Workspace, day: Option<NaiveDate>, language: Language) -> Result<GeneratedFile> {
    let selection = Selection {
        day,
        ..Selection::default()
    };
    let list = list(workspace, &selection, 0, usize::MAX)?;
    let bytes = workbook(&list, language).map_err(UserError::bad_reply)?;
    Ok(GeneratedFile::inline(format!("stock-{}.xlsx", list.day), &bytes))
}

fn write_day(sheet: &mut Worksheet, row: u32, column: u16, day: &str) -> Result<(), XlsxError> {
    let format = Format::new().set_num_format("yyyy-mm-dd");
    match ExcelDateTime::parse_from_str(day) {
        Ok(date) => sheet.write_datetime_with_format(row, column, date, &format).map(drop),
        // A supplier may publish a year that no spreadsheet has.
        Err(_) => sheet.write_string(row, column, day).map(drop),
    }
}

fn number(quantity: &Quantity) -> f64 {
    quantity.value as f64 / 10_f64.powi(quantity.scale.into())
}

/// The sum of those quantities that fit a unit, in that unit.
fn number_in(quantities: &[Quantity], unit: Unit) -> f64 {
    let fitting = quantities.iter().filter(|one| units_fit(one.unit, unit));
    let signed = |one: &Quantity| {
        let size = Quantity {
            value: one.value.abs(),
            ..one.clone()
        };
        size.millionths_in(unit) * one.value.signum()
    };
    number(&Quantity::from_millionths(fitting.map(signed).sum(), unit))
}

/// The rows of the sheet by lot. They name a supplier where several have used one number.
fn lot_rows(list: &StockList) -> Vec<(&ProductStock, &ListedLot, Option<&LocalText>)> {
    let mut rows = Vec::new();
    for product in &list.products {
        for lot in &product.lots {
            if lot.suppliers.is_empty() {
                rows.push((product, lot, None));
            }
            rows.extend(lot.suppliers.iter().map(|part| (product, &part.row, Some(&part.name))));
        }
    }
    rows
}

fn workbook(list: &StockList, language: Language) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    if list.is_incomplete.is_some() {
        let warning = list_text(language, "incomplete");
        book.add_worksheet().set_name("!")?.write_string(0, 0, warning)?;
    }
    write_by_lot(book.add_worksheet(), list, language)?;
    write_by_product(book.add_worksheet(), list, language)?;
    book.save_to_buffer()
}

fn list_text(language: Language, key: &str) -> String {
    translate(language, &format!("stock.list.{key}"), &[])
}

/// Writes the [`COMMON_COLUMNS`] of a row.
fn begin_row(
    sheet: &mut Worksheet,
    row: u32,
    day: &str,
    product: &ProductStock,
    quantity: &Quantity,
    language: Language,
) -> Result<(), XlsxError> {
    write_day(sheet, row, 0, day)?;
    sheet.write_string(row, 1, &product.number)?;
    sheet.write_string(row, 2, LocaleFormat::new(language).localize(&product.name))?;
    sheet.write_number(row, 3, number(quantity))?;
    sheet.write_string(row, 4, translate(language, &format!("units.{:?}", quantity.unit), &[]))?;
    Ok(())
}

fn write_by_lot(sheet: &mut Worksheet, list: &StockList, language: Language) -> Result<(), XlsxError> {
    let text = |key: &str| list_text(language, key);
    let bold = Format::new().set_bold();
    let headings = COMMON_COLUMNS.map(text);
    sheet.set_name(text("by-lot"))?;
    let more = LOT_COLUMNS.map(text);
    sheet.write_row_with_format(0, 0, headings.iter().chain(&more), &bold)?;
    let mut rows = 1_u32..;
    for ((product, lot, supplier), row) in lot_rows(list).into_iter().zip(&mut rows) {
        if let Some(name) = supplier {
            sheet.write_string_with_format(0, 11, text("supplier"), &bold)?;
            sheet.write_string(row, 11, LocaleFormat::new(language).localize(name))?;
        }
        begin_row(sheet, row, &list.day, product, &lot.on_hand, language)?;
        sheet.write_string(row, 5, &lot.number)?;
        if let Some(day) = &lot.expires {
            write_day(sheet, row, 6, day)?;
        }
        sheet.write_row(
            row,
            7,
            [&lot.blocked, &lot.awaiting_delivery, &lot.in_transit].map(number),
        )?;
        sheet.write_number(row, 10, lot.recalled.as_ref().map_or(0.0, number))?;
    }
    // With these rows the sheet adds up to what is on the shelf.
    let mut others = Vec::new();
    for product in &list.products {
        others.extend(product.items.iter().map(|items| (product, items.clone(), "items")));
        let gone = product.gone.iter().map(|gone| Quantity {
            value: -gone.value,
            ..gone.clone()
        });
        others.extend(gone.map(|gone| (product, gone, "lot-unknown")));
    }
    for ((product, quantity, label), row) in others.into_iter().zip(rows) {
        begin_row(sheet, row, &list.day, product, &quantity, language)?;
        sheet.write_string(row, 5, text(label))?;
    }
    sheet.set_freeze_panes(1, 0)?.autofit();

    Ok(())
}

fn write_by_product(sheet: &mut Worksheet, list: &StockList, language: Language) -> Result<(), XlsxError> {
    let text = |key: &str| list_text(language, key);
    let bold = Format::new().set_bold();
    let headings = COMMON_COLUMNS.map(text);
    sheet.set_name(text("by-product"))?;
    let more = ["lot-unknown", "remaining"].map(text);
    sheet.write_row_with_format(0, 0, headings.iter().chain(&more), &bold)?;
    let sums = list
        .products
        .iter()
        .flat_map(|product| product.on_hand.iter().map(move |sum| (product, sum)));
    for (row, (product, sum)) in (1_u32..).zip(sums) {
        begin_row(sheet, row, &list.day, product, sum, language)?;
        let figures = [product.gone.as_slice(), &product.remaining];
        sheet.write_row(row, 5, figures.map(|all| number_in(all, sum.unit)))?;
        // These columns appear only if a product needs them.
        if !(product.items.is_empty() && product.shipped_by_events.is_empty()) {
            sheet.write_row_with_format(0, 7, ["items", "shipped-by-events"].map(text), &bold)?;
            let figures = [&product.items, &product.shipped_by_events];
            sheet.write_row(row, 7, figures.map(|all| number_in(all, sum.unit)))?;
        }
    }
    sheet.set_freeze_panes(1, 0)?.autofit();
    Ok(())
}
