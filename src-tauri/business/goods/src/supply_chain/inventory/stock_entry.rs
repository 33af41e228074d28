//! Plans and reviews a stock count or a scrapping, dated now or at the end of a past day.
//!
//! A user counts all cartons of one lot number, but the books keep a stock for each delivery, so a count is divided
//! among them. A count for a past day must leave later counts true. Amounts are in millionths of the lot's unit.

use crate::supply_chain::booking::booking_day;
use crate::supply_chain::late_entries::lot_counts::LotCounts;
use crate::supply_chain::late_entries::making_day;
use crate::supply_chain::late_entries::recount::{self, StoredCount};
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::shelves::{self, Shelf};
use crate::supply_chain::stocks::{Stock, lot_state, stock_model};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::ReadModel;
use serde::Deserialize;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::goods::{EventTime, Quantity};
use systems::supply_chain::records::{AdjustmentReason, StockAdjusted};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of_event, parse_day, today};
use workspace::query::names::number_of;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, Review};

/// Lines in one entry.
const MAX_LINES: usize = 200;

/// What was counted or scrapped of one stock.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct StockEntryLine {
    /// The lot.
    pub lot: Subject,
    /// The shipment that has delivered it to us.
    #[ts(optional)]
    pub received_in: Option<Subject>,
    /// How much.
    pub quantity: Quantity,
    /// Whether a count covers all of the product that bears this lot's number, whichever delivery brought it.
    #[ts(optional)]
    pub whole_lot: Option<bool>,
}

impl StockEntryLine {
    fn stock(&self) -> Stock {
        Stock::new(&self.lot, self.received_in.as_ref())
    }

    /// Its quantity in the unit of its lot.
    fn amount(&self, workspace: &Workspace) -> Result<i64> {
        let unit = lot_state(workspace, &self.lot)?.unit;
        let typed = &self.quantity;
        if crate::supply_chain::products::articles::units_fit(typed.unit, unit) && typed.millionths().is_some() {
            Ok(typed.millionths_in(unit))
        } else {
            Err(ErrorCode::StockQuantity.with("value", number_of(&self.lot)))
        }
    }
}

/// Parses the day of a count or list.
pub fn parse_stock_day(workspace: &Workspace, text: Option<&str>) -> Result<Option<NaiveDate>> {
    match text.map(|text| parse_day(text, "day")).transpose()? {
        Some(day) if day > today(workspace) => Err(ErrorCode::StockDayAhead.at("day").with("value", day)),
        day => Ok(day),
    }
}

fn bad_lines() -> UserError {
    ErrorCode::StockLines.at("lines").with("most", MAX_LINES)
}

/// A count or scrapping while its lines are being turned into records.
struct Sheet<'a> {
    model: ReadModel<'a>,
    steps: Plan,
    reason: AdjustmentReason,
    /// None for now.
    past_day: Option<NaiveDate>,
    private: PrivateValues,
    /// The stocks that a line covers.
    covered: BTreeSet<Stock>,
    /// A cache of each product's shelves.
    shelves: BTreeMap<Subject, Vec<Shelf>>,
    later_counts: LotCounts,
}

impl Sheet<'_> {
    fn time(&self, stock: &Stock) -> Result<EventTime> {
        match self.past_day {
            Some(day) => stock.time_on(self.steps.after(), day, self.reason),
            None => stock.next_time(self.steps.after()),
        }
    }

    /// What the books had of a stock at the time of the entry.
    fn booked(&self, stock: &Stock) -> Result<i64> {
        let workspace = self.steps.after();
        let total = stock.total(workspace)?;
        let Some(day) = self.past_day else { return Ok(total) };
        let moves = stock.moves_since(workspace, self.model, NaiveDate::MIN)?;
        if moves.iter().all(|moved| moved.day > day) {
            let number = carton_number(&workspace.pending(), &stock.lot)?;
            return Err(ErrorCode::StockNotYetHeld.with("value", number).with("day", day));
        }
        // The read model still includes the count that this entry replaces.
        let replaced: BTreeSet<NaiveDate> = self.replaced(stock).map(|entry| booking_day(&entry.at)).collect();
        let later = moves.iter().filter(|moved| moved.day > day);
        let later = later.filter(|moved| !(replaced.contains(&moved.day) && recount::is_count_move(&moved.kind)));
        Ok(total - later.map(|moved| moved.millionths).sum::<i64>())
    }

    /// The entries of a stock that the correction has taken back.
    fn replaced<'s>(&'s self, stock: &'s Stock) -> impl Iterator<Item = &'s StockAdjusted> {
        self.steps.voided.iter().filter_map(move |step| match &step.payload {
            Payload::StockAdjusted(entry) if Stock::of(entry) == *stock => Some(entry),
            _ => None,
        })
    }

    /// The other stocks on hand that bear the number of this one.
    fn other_deliveries(&mut self, stock: &Stock) -> Result<Vec<Stock>> {
        let workspace = self.steps.after();
        let pending = workspace.pending();
        let Some(product) = shelves::product_of(self.model, stock)? else {
            return Ok(Vec::new());
        };
        let shelves = match self.shelves.entry(product) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let balances = shelves::balances(workspace, new.key(), self.past_day)?;
                new.insert(shelves::group(&pending, balances)?)
            }
        };
        let own = stock.counted_with(&pending)?;
        let number = shelves::shelf_number(&pending, &own.lot)?;
        let unit = lot_state(workspace, &own.lot)?.unit;
        let alike = shelves
            .iter()
            .filter(|shelf| shelf.number == number && shelf.unit == unit);
        Ok(alike
            .flat_map(|shelf| &shelf.on_hand)
            .filter(|other| **other != own)
            .cloned()
            .collect())
    }

    fn scrap(&mut self, stock: &Stock, amount: i64, at: &EventTime) -> Result<()> {
        let entry = Payload::StockAdjusted(stock.entry(self.steps.after(), self.reason, -amount, at)?);
        self.steps.add(vec![(entry, self.private.clone())]).map(drop)
    }

    /// The count that follows this entry: of the stock itself, or of any delivery of its lot.
    fn next_count(&mut self, stock: &Stock, is_whole_lot: bool) -> Result<Option<StoredCount>> {
        let Some(day) = self.past_day else { return Ok(None) };
        let mut counts = self.later_counts.of(self.steps.after(), stock)?.into_iter();
        Ok(counts.find(|next| next.count.day() > day && (is_whole_lot || next.stock() == *stock)))
    }

    /// Books a shortage (a negative `difference`) on any delivery of the lot, because later entries have used up the
    /// deliveries that were counted. Returns the part that no delivery could take.
    fn take_from_later_deliveries(&mut self, stock: &Stock, mut difference: i64) -> Result<i64> {
        for other in shelves::deliveries(self.steps.after(), stock)? {
            let at = self.time(&other)?;
            let share = difference.max(-other.total(self.steps.after())?);
            if share >= 0 {
                continue;
            }
            let redated = making_day::correction(self.steps.after(), &other, &at)?;
            self.steps.add(Vec::from_iter(redated))?;
            if lot_state(self.steps.after(), &other.lot)?.at <= at.time {
                other.add_share(&mut self.steps, share, &at)?;
                difference -= share;
            }
        }
        Ok(difference)
    }

    /// Divides a counted amount among the deliveries of a lot. The first delivery with goods takes a surplus, and a
    /// shortage is taken from those that still have goods.
    fn count(&mut self, stocks: &[Stock], amount: i64, is_whole_lot: bool) -> Result<()> {
        let Some(first) = stocks.first() else { return Ok(()) };
        let day = self.past_day.unwrap_or_else(|| today(self.steps.after()));
        let mut counts = Vec::new();
        let mut difference = amount;
        for stock in stocks {
            let booked = self.booked(stock)?;
            let at = self.time(stock)?;
            difference -= booked;
            // A negative balance means goods that were booked on this delivery before it came. They left the others.
            if booked >= 0 {
                let count = Count {
                    counted: booked,
                    booked,
                    at,
                };
                counts.push((stock, count));
            }
        }
        let workspace = self.steps.after();
        let total_booked = amount - difference;
        recount::require_stock(workspace, ErrorCode::StockShortBefore, first, day, total_booked)?;
        if let Some(next) = self.next_count(first, is_whole_lot)? {
            next.require_cover(self.steps.after(), first, difference)?;
        }
        // Empty deliveries go last. None gives up more than it had then, or than it has left today.
        counts.order_by_key(|(_, count)| count.booked == 0);
        for (stock, count) in &mut counts {
            let share = difference.max(-count.booked.min(stock.total(self.steps.after())?));
            count.counted += share;
            difference -= share;
        }
        for (stock, mut count) in counts {
            let next = self.next_count(stock, is_whole_lot)?;
            // A later count makes up for the rest.
            if next.is_some() {
                let share = difference.max(-count.counted);
                count.counted += share;
                difference -= share;
            }
            recount::insert(&mut self.steps, stock, &count, next.as_ref(), &self.private)?;
        }
        if difference < 0 && is_whole_lot {
            difference = self.take_from_later_deliveries(first, difference)?;
        }
        recount::require_stock(self.steps.after(), ErrorCode::StockShortAfter, first, day, difference)
    }

    fn add(&mut self, line: &StockEntryLine) -> Result<()> {
        let amount = line.amount(self.steps.after())?;
        let stock = line.stock();
        if self.reason == AdjustmentReason::Scrap {
            if self.past_day.is_some() {
                // Called only to refuse a day before the goods came.
                self.booked(&stock)?;
            }
            return self.scrap(&stock, amount, &self.time(&stock)?);
        }
        let mut stocks = self.other_deliveries(&stock)?;
        let pending = self.steps.after().pending();
        if line.whole_lot == Some(true) {
            stocks.insert(0, stock.counted_with(&pending)?);
            let is_new = |other: &Stock| *other == stock || self.covered.insert(other.clone());
            // No stock may be counted by two lines.
            if !stocks.iter().all(is_new) {
                return Err(bad_lines());
            }
            return self.count(&stocks, amount, true);
        }
        // The user may have counted the whole shelf against one delivery, which would book a false surplus.
        if stocks.iter().any(|other| !self.covered.contains(other)) {
            let warning = effect_message("consequence.stock-one-delivery", []);
            self.steps
                .explain(warning.with_value("lot", carton_number(&pending, &stock.lot)?));
        }
        self.count(&[stock], amount, false)
    }

    /// Adds the line that corrects `original`. Unless another day is given, it keeps the original's time and is
    /// compared with the books of that time.
    fn replace(&mut self, line: &StockEntryLine, original: &StockAdjusted, day: Option<NaiveDate>) -> Result<()> {
        let stock = line.stock();
        let former_day = booking_day(&original.at);
        // The original's day may differ between our time zone and its own, and neither is a change.
        if let Some(day) = day.filter(|day| *day != former_day && *day != day_of_event(&original.at)) {
            let counts = StoredCount::all(self.steps.after(), &stock)?;
            // Other counts since the earlier of the two days were compared with books that include this entry.
            let has_later = counts.iter().any(|other| other.count.day() >= day.min(former_day));
            if has_later || self.replaced(&stock).count() > 1 {
                return Err(ErrorCode::StockDayFixed.into());
            }
            return self.add(line);
        }
        let counted = line.amount(self.steps.after())?;
        if self.reason == AdjustmentReason::Scrap {
            return self.scrap(&stock, counted, &original.at);
        }
        let booked = Count::of(original).map_or_else(|| stock.total(self.steps.after()), |count| Ok(count.booked))?;
        let at = original.at.clone();
        stock.count(&mut self.steps, &Count { counted, booked, at }, &self.private)
    }
}

/// Reviews counts or scrap.
pub(crate) fn review(
    workspace: &Workspace,
    reason: AdjustmentReason,
    lines: &[StockEntryLine],
    day: Option<NaiveDate>,
    note: Option<&str>,
    corrects: Option<&Correcting>,
) -> Result<Review> {
    let covered: BTreeSet<Stock> = lines.iter().map(StockEntryLine::stock).collect();
    if !(1..=MAX_LINES).contains(&lines.len()) || covered.len() < lines.len() {
        return Err(bad_lines());
    }
    let note = note.map(str::trim).filter(|note| !note.is_empty());
    let mut sheet = Sheet {
        model: stock_model(workspace)?,
        steps: Plan::replacing(workspace, corrects)?,
        reason,
        past_day: day.filter(|day| *day < today(workspace)),
        private: PrivateValues::from_iter(note.map(|note| ("note".to_owned(), note.into()))),
        covered,
        shelves: BTreeMap::new(),
        later_counts: LotCounts::since(day.unwrap_or_else(|| today(workspace))),
    };
    let original = sheet
        .steps
        .target
        .map(|id| Step::read(sheet.steps.after(), &id))
        .transpose()?;
    for (row, line) in lines.iter().enumerate() {
        let added = match original.as_ref().map(|step| &step.payload) {
            Some(Payload::StockAdjusted(entry)) if Stock::of(entry) == line.stock() && entry.reason == reason => {
                sheet.replace(line, entry, day)
            }
            _ => sheet.add(line),
        };
        added.map_err(|error| error.at(&format!("lines.{row}.quantity")))?;
    }
    sheet.steps.review()
}
