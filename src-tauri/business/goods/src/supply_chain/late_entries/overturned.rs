//! Finds the counts that later paperwork has overturned, lists them on Home, and settles them as the user decides.
//!
//! A count is in doubt if the books of its time differ from what it found, or if its surplus may be goods whose receipt
//! was entered afterwards, so that they are booked twice. Quantities are in millionths of the lot's unit.

use super::new_stock::{self, Arrival};
use super::recount::{StoredCount, is_count_move};
use crate::supply_chain::booking::entry_order;
use crate::supply_chain::quantities::quantity_text;
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::shelves;
use crate::supply_chain::stocks::{Stock, lot_state, stock_model};
use base::error::{ErrorCode, Result, UserError};
use chrono::{Datelike as _, NaiveDate};
use ledger::{Subject, Time};
use node::model::{ReadModel, StockMove, StockPlace};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::{Payload, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;
use workspace::signing::plan::Plan;
use workspace::signing::types::Review;

/// By product: the counts that found more than the books had, each as an [`Addition`].
const SURPLUS: Role = Role::new("count-surplus", &[SubjectType::Lot, SubjectType::Shipment]);
/// By product: the uncounted stocks that were entered after the day of their arrival, each as an [`Addition`].
const ENTERED_LATE: Role = Role::new("stock-entered-late", &[SubjectType::Lot, SubjectType::Shipment]);

/// Goods that came into the books.
#[derive(Serialize, Deserialize)]
struct Addition {
    lot: Subject,
    received_in: Option<Subject>,
    /// The business day, as `num_days_from_ce` counts it.
    day: i32,
    entered: Time,
    millionths: i64,
}

/// Notes the surpluses and the late arrivals among the moves of a subject.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let mut stocks = BTreeMap::<Stock, Vec<StockMove>>::new();
    for (stock, moved) in Stock::derived_moves(derivation) {
        stocks.entry(stock).or_default().push(moved);
    }
    let record_of = |moved: &StockMove| {
        moved
            .record
            .map_or(Ok(None), |id| find_record(derivation.workspace, &id))
    };
    for (stock, moves) in &stocks {
        let Some(product) = moves.iter().find_map(|moved| moved.product.as_ref()) else {
            continue;
        };
        let note = |role, moved: &StockMove, entered, millionths| {
            let addition = Addition {
                lot: stock.lot.clone(),
                received_in: stock.received_in.clone(),
                day: moved.day.num_days_from_ce(),
                entered,
                millionths,
            };
            derivation.relate_ranked(role, product.as_str(), 0, Some(json!(addition).to_string()));
        };
        for moved in moves.iter().filter(|moved| moved.counted.is_some()) {
            if let Some(record) = record_of(moved)?
                && let Some(Payload::StockAdjusted(entry)) = parse_payload(&record)
                && let Some(count) = Count::of(&entry).filter(|count| count.difference() > 0)
            {
                note(SURPLUS, moved, record.claimed(), count.difference());
            }
        }
        // A stock's own count settles its quantity. Goods that are only unblocked were here before, and do not arrive.
        if !moves.iter().any(|moved| is_count_move(&moved.kind))
            && let Some(arrival) = moves
                .iter()
                .find(|moved| moved.place == StockPlace::OnHand && moved.millionths > 0 && moved.kind != "unblocked")
        {
            let entered = record_of(arrival)?.map_or(arrival.signed, |record| record.claimed().max(arrival.signed));
            if day_of(entered) > arrival.day {
                note(ENTERED_LATE, arrival, entered, arrival.millionths);
            }
        }
    }
    Ok(())
}

fn additions(model: ReadModel<'_>, role: Role, product: &str) -> Result<Vec<Addition>> {
    let rows = model.related(role.name, product, 0, u32::MAX)?.rows.into_iter();
    rows.map(|row| serde_json::from_str(&row.data.unwrap_or_default()).map_err(UserError::bad_reply))
        .collect()
}

/// The stocks that a count may have seen before they were entered: it found a surplus of the same product, of at least
/// half their quantity.
fn perhaps_counted(model: ReadModel<'_>) -> Result<BTreeSet<Stock>> {
    let mut stocks = BTreeSet::new();
    for (product, _) in model.targets(SURPLUS.name, "")? {
        let surpluses = additions(model, SURPLUS, &product)?;
        for late in additions(model, ENTERED_LATE, &product)? {
            // The goods were there by the day of the count, but not yet in the books.
            let explains = |found: &Addition| {
                found.day >= late.day && found.entered < late.entered && found.millionths >= late.millionths / 2
            };
            if surpluses.iter().any(explains) {
                stocks.insert(Stock::new(&late.lot, late.received_in.as_ref()));
            }
        }
    }
    Ok(stocks)
}

/// By how much the books at the time of a count exceed what it found.
///
/// A move that was entered after the count for the same day may have happened before it, and single items leave their
/// lot without a date. A difference that these can explain counts as zero.
fn excess(workspace: &Workspace, model: ReadModel<'_>, stored: &StoredCount) -> Result<i64> {
    let stock = stored.stock();
    let count = &stored.count;
    let moves = stock.moves_since(workspace, model, count.day())?;
    let order = entry_order(&count.at);
    // A count of goods in transit is booked on the day of their arrival.
    if !moves
        .iter()
        .any(|moved| moved.day == count.day() && moved.signed == order)
    {
        return Ok(0);
    }
    // Undoing the later moves from today's total gives the books at the time of the count.
    let mut excess = stock.total(workspace)? - count.counted;
    let mut lowest_explained = match stock.received_in {
        Some(_) => 0,
        None => -lot_state(workspace, &stock.lot)?.singled,
    };
    let mut highest_explained = 0;
    for moved in moves
        .iter()
        .filter(|moved| (moved.day, moved.signed) > (count.day(), order))
    {
        excess -= moved.millionths;
        if moved.day == count.day() && !is_count_move(&moved.kind) {
            lowest_explained -= moved.millionths.max(0);
            highest_explained -= moved.millionths.min(0);
        }
    }
    Ok(if (lowest_explained..=highest_explained).contains(&excess) {
        0
    } else {
        excess
    })
}

/// Why the books of a stock are in doubt.
enum Finding {
    /// The stock's last counts disagree with the books. They are listed oldest first, each with its [`excess`].
    Differs(Vec<(StoredCount, i64)>),
    /// The stock was never counted, but these counts of other stocks may have seen it. The number is its book quantity
    /// then.
    Uncounted(Vec<StoredCount>, i64),
}

impl Finding {
    fn of(workspace: &Workspace, model: ReadModel<'_>, stock: &Stock) -> Result<Option<Self>> {
        let counts = StoredCount::all(workspace, stock)?;
        if counts.is_empty() {
            return Self::of_uncounted(workspace, model, stock);
        }
        let mut differing = Vec::new();
        // A count that agrees with the books settles all earlier ones.
        for stored in counts.into_iter().rev() {
            match excess(workspace, model, &stored)? {
                0 => break,
                excess => differing.insert(0, (stored, excess)),
            }
        }
        Ok((!differing.is_empty()).then_some(Self::Differs(differing)))
    }

    fn of_uncounted(workspace: &Workspace, model: ReadModel<'_>, stock: &Stock) -> Result<Option<Self>> {
        let moves = stock.moves_since(workspace, model, NaiveDate::MIN)?;
        let Some((product, arrival)) = shelves::product_of(model, stock)?.zip(moves.first()) else {
            return Ok(None);
        };
        let counts = new_stock::counts_of(workspace, model, stock, &product, arrival.day)?;
        let day = counts.first().map(|first| first.count.day());
        let booked: i64 = moves
            .iter()
            .filter(|moved| Some(moved.day) <= day)
            .map(|moved| moved.millionths)
            .sum();
        Ok((booked > 0).then_some(Self::Uncounted(counts, booked)))
    }

    /// The count in question, and the balance of the stock after it.
    fn balance(&self) -> Option<(&StoredCount, i64)> {
        match self {
            Self::Differs(counts) => counts.last().map(|(last, excess)| (last, last.count.counted + excess)),
            Self::Uncounted(counts, booked) => counts.first().map(|first| (first, *booked)),
        }
    }
}

/// Lists each stock whose books no longer agree with its last count.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let model = stock_model(workspace)?;
    let mut stocks = perhaps_counted(model)?;
    stocks.extend(
        model
            .counts_that_differ()?
            .into_iter()
            .map(|(lot, received_in)| Stock { lot, received_in }),
    );
    for stock in stocks {
        // A key that reads no goods receipts cannot count either.
        let Some(finding) = if_on_this_device(Finding::of(workspace, model, &stock))?.flatten() else {
            continue;
        };
        let Some((stored, balance)) = finding.balance() else {
            continue;
        };
        let count = stored.describe(workspace)?;
        let mut values = vec![("date", count.day), ("lot", count.lot)];
        if let Some(shipment) = &stock.received_in {
            values.push(("received_in", shipment.to_string()));
        }
        let code = match &finding {
            Finding::Differs(_) => "count-overturned",
            Finding::Uncounted(..) => "count-doubled",
        };
        let mut entry = home_entry(code, Some(names::row(workspace, &stock.lot)?), None, &values);
        let balance = Quantity::from_millionths(balance, lot_state(workspace, &stock.lot)?.unit);
        for (name, quantity) in [("counted", &count.counted), ("balance", &balance)] {
            entry.names.insert(name.to_owned(), quantity_text(quantity));
        }
        home.now.push(entry);
    }
    Ok(())
}

/// Reviews the records that make the count hold again, or that confirm the books.
pub(crate) fn review(workspace: &Workspace, stock: &Stock, count_holds: bool) -> Result<Review> {
    let settled = || {
        ErrorCode::StockCountSettled
            .at("lot")
            .with("value", names::number_of(&stock.lot))
    };
    let finding = Finding::of(workspace, stock_model(workspace)?, stock)?.ok_or_else(settled)?;
    let mut steps = Plan::new(workspace);
    match &finding {
        Finding::Uncounted(counts, _) if !count_holds => {
            let moves = stock.moves_since(steps.after(), stock_model(steps.after())?, NaiveDate::MIN)?;
            let arrival = Arrival::of(moves.iter().map(|moved| (moved.day, moved.millionths)));
            let (arrival, first) = arrival.zip(counts.first()).ok_or_else(settled)?;
            new_stock::exclude(&mut steps, stock, arrival, first)?;
        }
        Finding::Differs(_) if !count_holds => {
            let (stored, balance) = finding.balance().ok_or_else(settled)?;
            stored.confirm(&mut steps, stock, balance)?;
        }
        Finding::Uncounted(counts, booked) => new_stock::include(&mut steps, stock, *booked, counts)?,
        Finding::Differs(counts) => {
            // Restating a count also corrects the books of the later ones, which get only the remainder.
            let mut absorbed = 0;
            for (stored, excess) in counts {
                if *excess != absorbed {
                    stored.restate(&mut steps, excess - absorbed, 0)?;
                }
                absorbed = *excess;
            }
        }
    }
    steps.review()
}
