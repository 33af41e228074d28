//! Reports what is on hand of a product or lot and the movements that led to it, as pages and as a spreadsheet.

use super::stock_totals::{OtherSums, sum_by_unit};
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::recalls::blocking;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stock_books::stock::has_incomplete_moves;
use crate::supply_chain::stocks::Stock;
use base::convert::{parse_language, saturating_u32};
use base::error::{Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use ledger::Subject;
use node::model::{ReadModel, StockBalance, StockPlace};
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, XlsxError};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::read_model;
use workspace::reads::if_on_this_device;

/// Rows of a page.
const PAGE_SIZE: u32 = 20;

/// What is on hand of a product or lot.
#[derive(Debug, Serialize, TS)]
pub struct StockOnHand {
    /// What is on the shelf: `totals` and `items`, less what has left without being taken from a lot.
    pub remaining: Vec<Quantity>,
    /// The sum of the loose goods of its lots, once for each unit that cannot be converted.
    pub totals: Vec<Quantity>,
    /// Likewise of goods that are on their way to us, which `totals` leaves out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub under_way: Option<Vec<Quantity>>,
    /// Likewise of received goods that cannot be used until a member's shipment is delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub awaiting_delivery: Option<Vec<Quantity>>,
    /// Likewise of rejected goods that are not yet sent back or scrapped.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub blocked: Option<Vec<Quantity>>,
    /// The part of `totals` that a recall blocks, ours or a supplier's.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled: Option<Vec<Quantity>>,
    /// Our single items that are with us today, which `totals` leaves out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Quantity>>", optional)]
    pub items: Vec<Quantity>,
    /// What has left, and is still included in `totals` and `items`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gone: Option<Quantity>,
    /// At most this much of today's stock has left according to EPCIS events.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Quantity>>", optional)]
    pub shipped_by_events: Vec<Quantity>,
    /// How many stocks match the search.
    pub total: u32,
    /// A page of them. Those of a product that are spent are found only by a search.
    pub stocks: Vec<StockOnHandRow>,
    /// Present if some records or sealed details have not reached this computer, so that the figures may be wrong.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_incomplete: Option<bool>,
}

/// What we hold of a lot, or of one delivery of it.
#[derive(Debug, Serialize, TS)]
pub struct StockOnHandRow {
    pub lot: Subject,
    pub number: String,
    pub received_in: Option<Subject>,
    /// The number of that shipment.
    pub shipment: Option<String>,
    /// The number of the shipment that brought it, also of a bought-in lot of ours.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub delivery: Option<String>,
    pub quantity: Quantity,
    /// What a count is compared with: `quantity` and what is left of `surplus_lots`.
    pub booked: Quantity,
    pub surplus_lots: Vec<Subject>,
    /// The shipment in which it is still under way.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub awaited_in: Option<Subject>,
    /// What is received, but not in `quantity` until `received_in` is delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub awaiting_delivery: Option<Quantity>,
    /// What was rejected and is still here; `quantity` leaves it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub blocked: Option<Quantity>,
    /// The purchase whose goods receipt has rejected that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected_in: Option<Subject>,
    /// A recall blocks it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled: Option<bool>,
}

/// A page of movements, newest first.
#[derive(Debug, Serialize, TS)]
pub struct StockMovements {
    pub total: u32,
    pub rows: Vec<StockMovement>,
}

/// What one record added to a stock or took from it.
#[derive(Debug, Serialize, TS)]
pub struct StockMovement {
    pub day: String,
    /// Its label is `stock.moves.KIND`.
    pub kind: String,
    pub lot: Subject,
    pub number: String,
    /// The subject and number of the shipment, or of the lot that was made from it.
    pub document: Option<(Subject, String)>,
    /// RecordId; none for the sum of a lot's items.
    pub record: Option<String>,
    pub change: Quantity,
    /// Where the goods were, if not on hand. Such a change leaves the balance as it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "\"in-transit\" | \"awaiting-delivery\" | \"blocked\"")]
    pub place: Option<StockPlace>,
    /// What was on hand after it.
    pub balance: Quantity,
}

/// Sums by unit. Masses are added up in one unit.
struct Totals {
    mass_unit: Unit,
    sums: BTreeMap<Unit, i64>,
}

impl Totals {
    fn of(workspace: &Workspace, goods: &Subject, stocks: &[StockBalance]) -> Result<Self> {
        let product_unit = workspace
            .pending()
            .state(goods)?
            .and_then(|state| Some(state.product()?.unit));
        let mut units = product_unit.into_iter().chain(stocks.iter().map(|stock| stock.unit));
        // Masses take the product's unit if that is a mass, and otherwise that of the first stock that has one.
        let mut totals = Self {
            mass_unit: units.find(|unit| unit.grams().is_some()).unwrap_or(Unit::KGM),
            sums: BTreeMap::from_iter(product_unit.map(|unit| (unit, 0))),
        };
        for stock in stocks {
            totals.add(stock.millionths, stock.unit);
        }
        Ok(totals)
    }

    fn quantities(&self) -> Vec<Quantity> {
        self.sums
            .iter()
            .map(|(unit, sum)| Quantity::from_millionths(*sum, *unit))
            .collect()
    }

    /// Sums another figure of the stocks, such as what is blocked, in the same units. `None` if no stock has any.
    fn beside(&self, stocks: &[StockBalance], amount: impl Fn(&StockBalance) -> i64) -> Option<Vec<Quantity>> {
        let mut other = Self {
            mass_unit: self.mass_unit,
            sums: BTreeMap::new(),
        };
        for stock in stocks.iter().filter(|stock| amount(stock) > 0) {
            other.add(amount(stock), stock.unit);
        }
        (!other.sums.is_empty()).then(|| other.quantities())
    }

    /// Adds an amount, and returns the sum as it was before.
    fn add(&mut self, millionths: i64, unit: Unit) -> Quantity {
        let common = if unit.grams().is_some() { self.mass_unit } else { unit };
        let amount = Quantity::from_millionths(millionths.saturating_abs(), unit).millionths_in(common);
        let sum = self.sums.entry(common).or_default();
        let before = Quantity::from_millionths(*sum, common);
        *sum = sum.saturating_add(amount * millionths.signum());
        before
    }
}

fn model(workspace: &Workspace) -> Result<ReadModel<'_>> {
    read_model::current(workspace, read_model::STOCK_TYPES)
}

/// The purchase whose receipt has rejected goods of a stock.
fn rejected_in(pending: &PendingView<'_>, delivery: &Subject, stock: &Stock) -> Result<Option<Subject>> {
    let rejects = |line: &receipts::ReceiptLine| line.stock() == *stock && line.rejected.value > 0;
    let mut all = receipts::read(pending, delivery)?.into_iter();
    Ok(all
        .find(|receipt| receipt.lines.iter().any(rejects))
        .map(|receipt| receipt.order))
}

fn stock_row(pending: &PendingView<'_>, balance: &StockBalance, is_recalled: bool) -> Result<StockOnHandRow> {
    let stock = Stock::new(&balance.lot, balance.received_in.as_ref());
    let quantity = |millionths| Quantity::from_millionths(millionths, balance.unit);
    let mut surplus = stock.surplus_lots(pending.workspace)?;
    surplus.retain(|(_, left)| *left > 0);
    let held = balance.millionths + balance.in_transit;
    let delivery = if_on_this_device(receipts::delivery_of(pending, &stock))?.flatten();
    Ok(StockOnHandRow {
        lot: stock.lot.clone(),
        number: carton_number(pending, &stock.lot)?,
        received_in: stock.received_in.clone(),
        shipment: stock.received_in.as_ref().map(number_of),
        delivery: delivery.as_ref().map(number_of),
        quantity: quantity(held),
        booked: quantity(surplus.iter().map(|(_, left)| *left).fold(held, i64::saturating_add)),
        surplus_lots: surplus.iter().map(|(lot, _)| lot.clone()).collect(),
        awaited_in: delivery.clone().filter(|_| balance.in_transit > 0),
        awaiting_delivery: (balance.awaiting_delivery > 0).then(|| quantity(balance.awaiting_delivery)),
        blocked: (balance.blocked > 0).then(|| quantity(balance.blocked)),
        rejected_in: match &delivery {
            Some(delivery) if balance.blocked > 0 => rejected_in(pending, delivery, &stock)?,
            _ => None,
        },
        recalled: is_recalled.then_some(true),
    })
}

pub(crate) fn on_hand(workspace: &Workspace, goods: &Subject, search: &str, offset: u32) -> Result<StockOnHand> {
    let search = search.trim().to_lowercase();
    // A product gathers used-up stocks without end, so only a search lists them.
    let with_spent = goods.is_a(SubjectType::Lot) || !search.is_empty();
    let found = model(workspace)?.stock_balances(goods, with_spent)?;
    let pending = workspace.pending();
    let here = Totals::of(workspace, goods, &found)?;
    let held = found.iter().filter(|stock| stock.millionths > 0);
    let recalled = blocking::blocked_now(workspace, held.map(|stock| &stock.lot))?;
    let matches = |number: String| number.to_lowercase().contains(&search);
    let mut listed = Vec::new();
    // What another firm has packed can be neither taken nor counted while it is in transit.
    let is_listable = |stock: &&StockBalance| stock.received_in.is_none() || stock.in_transit == 0;
    for stock in found.iter().filter(is_listable) {
        if matches(number_of(&stock.lot)) || matches(carton_number(&pending, &stock.lot)?) {
            listed.push(stock);
        }
    }
    let page = listed.iter().skip(offset as usize).take(PAGE_SIZE as usize);
    let stocks = page.map(|stock| stock_row(&pending, stock, recalled.contains(&stock.lot)));
    let mut others = OtherSums::read(workspace, Some(goods), None, |_| true)?.into_values();
    let others = others.next().unwrap_or_default();
    Ok(StockOnHand {
        remaining: others.remaining(&here.quantities()),
        totals: here.quantities(),
        under_way: here.beside(&found, |stock| stock.in_transit),
        awaiting_delivery: here.beside(&found, |stock| stock.awaiting_delivery),
        blocked: here.beside(&found, |stock| stock.blocked),
        recalled: here.beside(&found, |stock| {
            stock.millionths * i64::from(recalled.contains(&stock.lot))
        }),
        items: Vec::from_iter(others.items),
        gone: others.gone,
        shipped_by_events: sum_by_unit(others.shipped_by_events),
        total: saturating_u32(listed.len() as u64),
        stocks: stocks.collect::<Result<_>>()?,
        is_incomplete: has_incomplete_moves(workspace)?.then_some(true),
    })
}

pub(crate) fn page(workspace: &Workspace, goods: &Subject, offset: u32) -> Result<StockMovements> {
    movements(workspace, goods, offset, PAGE_SIZE)
}

/// A page of movements, newest first. Each balance is found by undoing the newer movements from what is on hand.
fn movements(workspace: &Workspace, goods: &Subject, offset: u32, limit: u32) -> Result<StockMovements> {
    let model = model(workspace)?;
    let balances = model.stock_balances(goods, goods.is_a(SubjectType::Lot))?;
    let mut totals = Totals::of(workspace, goods, &balances)?;
    let page = model.stock_moves(goods, offset, limit)?;
    for (unit, millionths) in page.skipped {
        totals.add(-millionths, unit);
    }
    let pending = workspace.pending();
    let mut numbers = BTreeMap::new();
    let subjects = BTreeSet::from_iter(page.rows.iter().flat_map(|moved| [&moved.lot, &moved.source]));
    for subject in subjects {
        numbers.insert(subject.clone(), carton_number(&pending, subject)?);
    }
    let number = |subject: &Subject| numbers.get(subject).cloned().unwrap_or_default();
    let rows = page.rows.into_iter().map(|moved| {
        // `source` is the subject whose record caused the move. The lot itself and a reservation are no documents.
        let is_document = moved.source != moved.lot && !moved.source.is_a(SubjectType::Reservation);
        let is_on_hand = moved.place == StockPlace::OnHand;
        StockMovement {
            day: moved.day.to_string(),
            kind: moved.kind,
            lot: moved.lot.clone(),
            number: number(&moved.lot),
            document: is_document.then(|| (moved.source.clone(), number(&moved.source))),
            record: moved.record.map(|record| record.to_string()),
            change: Quantity::from_millionths(moved.millionths, moved.unit),
            place: (!is_on_hand).then_some(moved.place),
            balance: totals.add(if is_on_hand { -moved.millionths } else { 0 }, moved.unit),
        }
    });
    Ok(StockMovements {
        total: page.total,
        rows: rows.collect(),
    })
}

pub(crate) fn export(workspace: &Workspace, goods: &Subject, language: &str) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let rows = movements(workspace, goods, 0, u32::MAX)?.rows;
    let bytes = workbook(&rows, language).map_err(UserError::bad_reply)?;
    let stem = number_of(goods).replace(|c: char| !c.is_alphanumeric(), "-");
    Ok(GeneratedFile::inline(format!("stock-{stem}.xlsx"), &bytes))
}

/// The movements, oldest first.
fn workbook(rows: &[StockMovement], language: Language) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    let day = Format::new().set_num_format("yyyy-mm-dd");
    let sheet = book.add_worksheet();
    let text = |key: &str| translate(language, key, &[]);
    let headings = [
        "stock.day",
        "stock.movement",
        "fields.lot",
        "stock.document",
        "stock.change",
        "fields.unit",
        "stock.balance",
        "fields.unit",
        "stock.place",
    ];
    sheet.write_row_with_format(0, 0, headings.map(text), &Format::new().set_bold())?;
    for (row, moved) in (1_u32..).zip(rows.iter().rev()) {
        sheet.write_datetime_with_format(row, 0, ExcelDateTime::parse_from_str(&moved.day)?, &day)?;
        sheet.write_string(row, 1, text(&format!("stock.moves.{}", moved.kind)))?;
        sheet.write_string(row, 2, &moved.number)?;
        let document = moved.document.as_ref().map_or("", |(_, number)| number.as_str());
        sheet.write_string(row, 3, document)?;
        let place = match moved.place {
            Some(StockPlace::InTransit) => "stock.places.in-transit",
            Some(StockPlace::AwaitingDelivery) => "stock.places.awaiting-delivery",
            Some(StockPlace::Blocked) => "stock.places.blocked",
            _ => "stock.places.on-hand",
        };
        sheet.write_string(row, 8, text(place))?;
        for (column, quantity) in [(4, &moved.change), (6, &moved.balance)] {
            sheet.write_number(row, column, quantity.value as f64 / 10_f64.powi(quantity.scale.into()))?;
            sheet.write_string(row, column + 1, text(&format!("units.{:?}", quantity.unit)))?;
        }
    }
    sheet.set_freeze_panes(1, 0)?.autofit();
    book.save_to_buffer()
}
