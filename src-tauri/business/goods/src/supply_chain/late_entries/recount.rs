//! Enters a count again after the books before it have changed. The counted quantity stays, and the difference changes.
//!
//! Example: a count found 90 where the books had 100. After an earlier sale of 10 is entered, it becomes 90 of 90.
//! Quantities are in millionths of the lot's unit.

use crate::supply_chain::booking::{entry_order, shifted};
use crate::supply_chain::lot_identity::{carton_number, same_lots};
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::shelves;
use crate::supply_chain::stocks::{Stock, lot_state, stock_model};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use chrono::NaiveDate;
use ledger::Hash;
use systems::shared::goods::Quantity;
use systems::supply_chain::records::StockAdjusted;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::signing::late_entry::LaterCount;
use workspace::signing::plan::{Plan, Step};

/// Whether a move of this kind is the difference of a count.
pub(crate) fn is_count_move(kind: &str) -> bool {
    matches!(kind, "counted" | "surplus")
}

/// A count with its record.
#[derive(Clone)]
pub(crate) struct StoredCount {
    pub record: Hash,
    pub entry: StockAdjusted,
    pub count: Count,
}

impl StoredCount {
    /// The counts of a stock that are not void, oldest first.
    pub(crate) fn all(workspace: &Workspace, stock: &Stock) -> Result<Vec<Self>> {
        let entries = stock.entries(&workspace.pending())?.into_iter();
        Ok(entries
            .filter_map(|(record, entry)| Count::of(&entry).map(|count| Self { record, entry, count }))
            .collect())
    }

    pub(crate) fn stock(&self) -> Stock {
        Stock::of(&self.entry)
    }

    pub(super) fn describe(&self, workspace: &Workspace) -> Result<LaterCount> {
        let unit = self.entry.change.unit;
        Ok(LaterCount {
            lot: carton_number(&workspace.pending(), &self.entry.lot)?,
            day: self.count.day().to_string(),
            counted: Quantity::from_millionths(self.count.counted, unit),
            booked: Quantity::from_millionths(self.count.booked, unit),
        })
    }

    /// Describes the count as the clerk typed it: added up with the lot's other deliveries that were counted on that
    /// day.
    pub(crate) fn describe_whole_lot(&self, workspace: &Workspace) -> Result<LaterCount> {
        let model = stock_model(workspace)?;
        let day = self.count.day();
        let mut whole = self.clone();
        for same in same_lots(workspace, [&self.entry.lot])? {
            for (lot, received_in) in model.counted_since(Some(&same), day)? {
                let stock = Stock { lot, received_in };
                if stock.lot != same || stock == self.stock() {
                    continue;
                }
                let mut counts = Self::all(workspace, &stock)?.into_iter();
                if let Some(other) = counts.find(|other| other.count.day() == day) {
                    whole.count.counted += other.count.counted;
                    whole.count.booked += other.count.booked;
                }
            }
        }
        whole.describe(workspace)
    }

    /// A count cannot be voided once its surplus has been used, or its shortage of a processed lot has been found
    /// again.
    pub(super) fn can_be_voided(&self, workspace: &Workspace) -> Result<bool> {
        if let Some(surplus) = &self.entry.surplus
            && (!lot_state(workspace, surplus)?.is_untouched()
                || !Stock::new(surplus, None).entries(&workspace.pending())?.is_empty())
        {
            return Ok(false);
        }
        if self.entry.received_in.is_some() {
            return Ok(true);
        }
        let lot = lot_state(workspace, &self.entry.lot)?;
        let taken = self.entry.taken();
        Ok(lot.left + taken >= 0 && (lot.missing >= taken || !lot.has_inputs()))
    }

    /// Enters the count again, with `added` more in the books and without the goods that have `moved` to another stock.
    /// If it cannot be voided, a second count books the change.
    pub(super) fn restate(&self, steps: &mut Plan, added: i64, moved: i64) -> Result<()> {
        let stock = self.stock();
        let mut count = self.count.clone();
        count.counted -= moved;
        let private = Step::read(steps.after(), &self.record)?.private;
        // A displaced count is void already: the plan took it back to free the goods that it had written off.
        if steps.displaced_counts.contains(&self.record) {
            count.booked += added;
        } else if self.can_be_voided(steps.after())? {
            // The void may give back less than the count took: a goods receipt then deducts what was missing.
            let before = stock.total(steps.after())?;
            steps.take_back(&self.record)?;
            count.booked = self.count.counted + added + stock.total(steps.after())? - before;
        } else {
            count.booked = self.count.counted + added;
            count.at = shifted(&count.at, 1);
        }
        enter(steps, &stock, &count, &private)?;
        steps.explain(self.describe(steps.after())?.effect("consequence.stock-count-holds"));
        Ok(())
    }

    /// Keeps the counted total of a lot true, although the delivery `stock` had `added` more in the books before the
    /// count.
    pub(super) fn absorb(&self, steps: &mut Plan, stock: &Stock, added: i64) -> Result<()> {
        if self.stock() == *stock {
            return self.restate(steps, added, 0);
        }
        // The entry may take back the delivery itself.
        let is_gone = match stock.total(steps.after()) {
            Err(error) if error.code == ErrorCode::StockNotHeld => true,
            Err(error) => return Err(error),
            Ok(_) => lot_state(steps.after(), &stock.lot)?.void,
        };
        // The count is of another delivery, so an opposite entry at its time cancels the change.
        let holder = if is_gone { self.stock() } else { stock.clone() };
        holder.add_share(steps, -added, &self.count.at)?;
        steps.explain(self.describe(steps.after())?.effect("consequence.stock-count-holds"));
        Ok(())
    }

    /// Refuses a change of the books that would make the whole lot's balance negative before this count.
    pub(crate) fn require_cover(&self, workspace: &Workspace, stock: &Stock, added: i64) -> Result<()> {
        if added >= 0 || self.count.booked + added >= 0 {
            return Ok(());
        }
        let model = stock_model(workspace)?;
        let place = (self.count.day(), entry_order(&self.count.at));
        let mut booked = added;
        let before = workspace.without_plan();
        for delivery in shelves::deliveries(&before, stock)? {
            let moves = delivery.moves_since(&before, model, NaiveDate::MIN)?;
            for moved in moves.iter().filter(|moved| (moved.day, moved.signed) < place) {
                // The records of one count are a moment apart.
                let is_same_count = moved.day == self.count.day() && is_count_move(&moved.kind);
                // So their shortages are left out, which the change may explain. Their surpluses are goods that were
                // there.
                if !is_same_count || moved.millionths > 0 {
                    booked += moved.millionths;
                }
            }
        }
        require_stock(workspace, ErrorCode::StockShortBefore, stock, self.count.day(), booked)
    }

    /// Records that the books' `balance` of a stock was right at the time of this count, whatever the count found.
    pub(super) fn confirm(&self, steps: &mut Plan, stock: &Stock, balance: i64) -> Result<()> {
        let day = self.count.day();
        require_stock(steps.after(), ErrorCode::StockShortBefore, stock, day, balance)?;
        let count = Count {
            counted: balance,
            booked: balance,
            at: shifted(&self.count.at, 1),
        };
        // The note is stored as text, so it is written in every language.
        let notes =
            [Language::En, Language::Zh, Language::De].map(|language| translate(language, "stock.not-in-count", &[]));
        let private = PrivateValues::from([("note".to_owned(), notes.join(" / ").into())]);
        enter(steps, stock, &count, &private)
    }
}

/// Refuses a negative balance around the count of a day.
pub(crate) fn require_stock(
    workspace: &Workspace,
    code: ErrorCode,
    stock: &Stock,
    day: NaiveDate,
    balance: i64,
) -> Result<()> {
    if balance >= 0 {
        return Ok(());
    }
    let unit = lot_state(workspace, &stock.lot)?.unit;
    Err(code
        .with("value", carton_number(&workspace.pending(), &stock.lot)?)
        .with("day", day)
        .with("expected", Quantity::from_millionths(-balance, unit)))
}

/// Adds a count, unless the movements after it would then take more than there was.
pub(super) fn enter(steps: &mut Plan, stock: &Stock, count: &Count, private: &PrivateValues) -> Result<()> {
    let workspace = steps.after();
    let left = stock.total(workspace)? + count.difference();
    require_stock(workspace, ErrorCode::StockShortAfter, stock, count.day(), left)?;
    let mut count = count.clone();
    count.at.time = count.at.time.max(lot_state(workspace, &stock.lot)?.at);
    // A record cannot state that one delivery of a lot was overdrawn.
    if count.booked < 0 {
        stock.add_share(steps, -count.booked, &count.at)?;
        count.booked = 0;
    }
    stock.count(steps, &count, private)
}

/// Adds a count before the `next` one. That count had booked the same difference, so it is restated without it.
pub(crate) fn insert(
    steps: &mut Plan,
    stock: &Stock,
    count: &Count,
    next: Option<&StoredCount>,
    private: &PrivateValues,
) -> Result<()> {
    let difference = count.difference();
    // What adds to the stock comes first, so that no step finds too little.
    match next {
        Some(next) if difference < 0 => {
            next.absorb(steps, stock, difference)?;
            enter(steps, stock, count, private)
        }
        Some(next) if difference > 0 => {
            enter(steps, stock, count, private)?;
            next.absorb(steps, stock, difference)
        }
        _ => enter(steps, stock, count, private),
    }
}
