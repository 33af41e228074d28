//! Keeps a stock count true when paperwork of an earlier date is entered after it.
//!
//! Only the user knows whether the count included the movement, so every review that has one asks
//! ([`workspace::signing::late_entry`]). If it did, the count is voided and entered again against the new books. If not,
//! a count without a difference says so. Without an answer nothing is added, and Home lists the count (`overturned`).
//! Example: Friday's count finds 90 of 100, and then Monday's sale of 10 is entered. If the count "included" the sale
//! (the answer `Some(true)`), 90 are left; otherwise 80. Quantities are in millionths of the lot's unit.

mod changes;
pub(super) mod lot_counts;
pub mod making_day;
mod new_stock;
pub mod overturned;
pub(super) mod recount;

use super::booking::booking_day;
use super::lot_identity::carton_number;
use super::receiving::receipts;
use super::stocks::{Stock, stock_model};
use base::error::Result;
use base::sort::IndirectSort;
use changes::StockChanges;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use lot_counts::LotCounts;
use new_stock::Arrival;
use node::model::ReadModel;
use recount::StoredCount;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::stock::uses;
use systems::supply_chain::records::AdjustmentReason;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{CorrectionHooks, ReviewHooks};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::reads::if_on_this_device;
use workspace::records::details::Change;
use workspace::signing::late_entry;
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

/// Asks about the counts that follow an entry, and acts on the answer.
pub struct LateEntries;

impl ReviewHooks for LateEntries {
    /// Names the goods that a movement takes before the day on which they came.
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let workspace = signing.workspace;
        let Some(day) = stated_day(signing.payload).filter(|day| *day < today(workspace)) else {
            return Ok(Vec::new());
        };
        let taken = uses(signing.payload);
        let lots = taken.iter().filter(|used| used.goods.is_a(SubjectType::Lot));
        let mut warnings = Vec::new();
        for stock in BTreeSet::from_iter(lots.map(|used| Stock::new(used.goods, used.received_in))) {
            let model = stock_model(workspace)?;
            let later = model.moves_since(&stock.lot, stock.received_in.as_ref(), day)?;
            if let Some(arrival) = later
                .iter()
                .find(|moved| matches!(moved.kind.as_str(), "received" | "made") && moved.day > day)
            {
                let number = carton_number(&workspace.pending(), &stock.lot)?;
                let warning = effect_message("consequence.stock-came-later", []);
                warnings.push(warning.with_value("lot", number).with_value("date", arrival.day));
            }
        }
        Ok(warnings)
    }

    fn inspect_review(&self, workspace: &Workspace, payloads: &[Payload], is_valid: bool) -> Result<()> {
        // Records that the rules refuse may lack only goods that a later count has written off.
        if is_valid {
            let affected = affected_counts(workspace, &Vec::from_iter(payloads), &[])?;
            return affected.iter().try_for_each(|change| change.ask(workspace));
        }
        counts_in_the_way(workspace, payloads).map(drop)
    }
}

impl CorrectionHooks for LateEntries {
    /// Voids the counts that wrote off goods which the entry needs. `close_correction` enters these "displaced" counts
    /// again.
    fn before_steps(&self, correction: &mut Plan, payloads: &[Payload]) -> Result<()> {
        for stored in counts_in_the_way(correction.after(), payloads)? {
            if late_entry::answer(correction.after()) == Some(true) {
                correction.take_back(&stored.record)?;
                correction.displaced_counts.push(stored.record);
            }
        }
        Ok(())
    }

    fn close_correction(&self, correction: &mut Plan) -> Result<()> {
        let payloads = Vec::from_iter(correction.added.iter().map(|step| &step.payload));
        let mut affected = affected_counts(correction.after(), &payloads, &correction.displaced_counts)?;
        // New stocks come last, because they take goods from counts that the same entry may change first.
        affected.order_by_key(|change| change.is_new);
        for change in affected {
            match late_entry::answer(correction.after()) {
                Some(true) => change.include(correction)?,
                Some(false) => change.exclude(correction)?,
                None => change.ask(correction.after())?,
            }
        }
        Ok(())
    }
}

/// The day of the first count about which a review of these records would ask, for a caller that opens no review.
pub fn next_count_day(
    workspace: &Workspace,
    build: impl FnOnce(&Workspace) -> Result<Vec<Change>>,
) -> Result<Option<String>> {
    late_entry::answering(workspace, None, |workspace| {
        let outcome = build(workspace).and_then(|changes| {
            let mut trial = Plan::new(workspace);
            trial.add(changes)?;
            LateEntries.close_correction(&mut trial)
        });
        match outcome {
            Err(error) if error.is_storage_failure() => Err(error),
            // An answer may lift a refusal.
            _ => Ok(late_entry::unanswered(workspace)
                .into_iter()
                .flatten()
                .map(|count| count.day)
                .min()),
        }
    })
}

/// The day on which a record says that goods were made or moved.
fn stated_day(payload: &Payload) -> Option<NaiveDate> {
    Some(booking_day(match payload {
        Payload::LotMade(made) => made.booked()?,
        Payload::Packed(packed) => &packed.at,
        Payload::Processed(step) => &step.at,
        Payload::Delivered(delivered) => &delivered.at,
        Payload::StockAdjusted(entry) if entry.reason == AdjustmentReason::Scrap => &entry.at,
        _ => return None,
    }))
}

/// The counts of a stock on or after `day` that found a shortage and can still be voided, oldest first. A movement of
/// that day that is entered late may explain the shortage.
pub(super) fn short_counts(workspace: &Workspace, stock: &Stock, day: NaiveDate) -> Result<Vec<StoredCount>> {
    let mut found = Vec::new();
    for stored in StoredCount::all(workspace, stock)? {
        if stored.count.day() >= day && stored.entry.taken() > 0 && stored.can_be_voided(workspace)? {
            found.push(stored);
        }
    }
    Ok(found)
}

/// Asks about the first count of a stock's lot since a day.
fn ask_about_next(workspace: &Workspace, stock: &Stock, day: NaiveDate) -> Result<()> {
    if let Some(next) = LotCounts::since(day).of(workspace, stock)?.first() {
        late_entry::ask(workspace, next.describe_whole_lot(workspace)?);
    }
    Ok(())
}

/// How much a backdated movement may take beyond what is left: the shortages of later counts, if the user says that
/// those counts included the movement. Asks that question, and returns zero unless the answer is yes.
pub fn missed_since(workspace: &Workspace, stock: &Stock, day: NaiveDate) -> Result<i64> {
    let counts = short_counts(workspace, stock, day)?;
    if counts.is_empty() || day >= today(workspace) {
        return Ok(0);
    }
    ask_about_next(workspace, stock, day)?;
    Ok(if late_entry::answer(workspace) == Some(true) {
        counts.iter().map(|stored| stored.entry.taken()).sum()
    } else {
        0
    })
}

/// The later counts whose shortages leave too little stock for these backdated records. Asks the user about their lots.
fn counts_in_the_way(workspace: &Workspace, payloads: &[Payload]) -> Result<Vec<StoredCount>> {
    if !late_entry::can_ask(workspace) {
        return Ok(Vec::new());
    }
    let mut wanted = BTreeMap::new();
    for payload in payloads {
        let Some(day) = stated_day(payload).filter(|day| *day < today(workspace)) else {
            continue;
        };
        for taken in uses(payload).iter().filter(|taken| taken.goods.is_a(SubjectType::Lot)) {
            let stock = Stock::new(taken.goods, taken.received_in);
            let (sum, _) = wanted.entry(stock).or_insert((0_i64, day));
            *sum = sum.saturating_add(taken.amount);
        }
    }
    let mut counts = Vec::new();
    for (stock, (amount, day)) in wanted {
        let is_ours = stock.received_in.is_some() || stock.lot.owner() == Some(workspace.party());
        if !is_ours {
            continue;
        }
        let mut lacking = amount;
        for stored in short_counts(workspace, &stock, day)? {
            if if_on_this_device(receipts::usable(&workspace.pending(), &stock))?.is_none_or(|left| left >= lacking) {
                break;
            }
            ask_about_next(workspace, &stock, day)?;
            lacking -= stored.entry.taken();
            counts.push(stored);
        }
    }
    Ok(counts)
}

/// A stock whose book quantity at the time of a count is changed by a late entry.
struct Affected {
    stock: Stock,
    /// Whether the stock was unknown at the count, so that `counts` are those of other stocks.
    is_new: bool,
    /// For a known stock, the next count of its lot. For a new stock, the counts that may have seen its goods.
    counts: Vec<StoredCount>,
    /// The arrival of a new stock, if `counts` are of other lots.
    arrival: Option<Arrival>,
    /// What the entry adds to the books between the previous count and this one.
    added: i64,
    /// The balance of the stock after the count, unless that is entered again.
    balance: i64,
}

impl Affected {
    fn ask(&self, workspace: &Workspace) -> Result<()> {
        for stored in &self.counts {
            late_entry::ask(workspace, stored.describe_whole_lot(workspace)?);
        }
        Ok(())
    }

    /// Acts on the answer that the counts included the movement: what they found stays true.
    fn include(&self, steps: &mut Plan) -> Result<()> {
        if self.is_new {
            return new_stock::include(steps, &self.stock, self.added, &self.counts);
        }
        for stored in &self.counts {
            stored.require_cover(steps.after(), &self.stock, self.added)?;
            stored.absorb(steps, &self.stock, self.added)?;
        }
        Ok(())
    }

    /// Acts on the answer that the counts did not include the movement: the new book quantity is confirmed.
    fn exclude(&self, steps: &mut Plan) -> Result<()> {
        let Some(first) = self.counts.first() else {
            return Ok(());
        };
        // No record states a total of this delivery for that day.
        if !self.is_new && first.stock() != self.stock {
            return Ok(());
        }
        let own = StoredCount::all(steps.after(), &self.stock)?;
        let last = own
            .iter()
            .rfind(|stored| stored.count.day() == first.count.day())
            .unwrap_or(first);
        // If the stock was counted again on that day, the confirmation follows the last count and keeps its change.
        let balance = self.balance + last.count.counted - first.count.counted;
        let outcome = match self.arrival {
            Some(arrival) => new_stock::exclude(steps, &self.stock, arrival, first),
            None => last.confirm(steps, &self.stock, balance),
        };
        match outcome {
            // A clerk who may not count must still enter the paperwork. Home then asks a colleague.
            Err(refusal) if !refusal.retry => {
                steps.explain(first.describe(steps.after())?.effect("consequence.stock-counted-later"));
                Ok(())
            }
            confirmed => confirmed,
        }
    }
}

/// The counts whose book quantity the changes alter, for a stock that the books already had.
fn own_counts(stock: &Stock, counts: Vec<StoredCount>, changes: &StockChanges, displaced: &[Hash]) -> Vec<Affected> {
    let mut affected = Vec::new();
    // Each count resets the books, so the next one is affected only by what has changed in between.
    let mut absorbed = 0;
    for stored in counts {
        let sum = changes.before(&stored.count);
        // A displaced count is void, and must be entered again even if its books are unchanged.
        if sum != absorbed || (stored.stock() == *stock && displaced.contains(&stored.record)) {
            affected.push(Affected {
                stock: stock.clone(),
                is_new: false,
                arrival: None,
                added: sum - absorbed,
                balance: stored.count.counted + sum,
                counts: vec![stored],
            });
        }
        absorbed = sum;
    }
    // What adds to the stock comes first, so that no step finds too little.
    affected.order_by_key(|change| change.added);
    affected
}

/// The counts that planned records overturn. A stock is skipped if the plan itself enters or voids a count of it.
fn affected_counts(workspace: &Workspace, payloads: &[&Payload], displaced: &[Hash]) -> Result<Vec<Affected>> {
    let today = today(workspace);
    let sources = |payload: &&Payload| changes::sources(workspace, payload);
    let may_be_late =
        |payload: &&Payload| stated_day(payload).is_none_or(|day| day < today) && !sources(payload).is_empty();
    if !late_entry::can_ask(workspace) || !payloads.iter().any(may_be_late) {
        return Ok(Vec::new());
    }
    // The void of a displaced count is ours, not the user's, and so settles nothing.
    let mut settled = BTreeSet::new();
    for payload in payloads {
        if let Payload::StockAdjusted(entry) = payload.voided().unwrap_or(payload)
            && entry.counted.is_some()
            && payload.void().is_none_or(|void| !displaced.contains(&void.record))
        {
            settled.insert(Stock::of(entry));
        }
    }
    let mut changed = changes::planned(workspace, payloads.iter().flat_map(sources).collect())?;
    changed.retain(|stock, _| !settled.contains(stock));
    let has_new = changed.values().any(|changes| changes.new_of.is_some());
    let model = has_new.then(|| stock_model(workspace)).transpose()?;
    let mut affected = Vec::new();
    let days = changed
        .values()
        .flat_map(|changes| &changes.moves)
        .map(|moved| moved.day);
    let mut lot_counts = LotCounts::since(days.min().unwrap_or(today));
    for (stock, changes) in changed {
        let Some((product, model)) = changes.new_of.as_ref().zip(model) else {
            let counts = lot_counts.of(&workspace.without_plan(), &stock)?;
            affected.extend(own_counts(&stock, counts, &changes, displaced));
            continue;
        };
        affected.extend(of_new_stock(workspace, model, stock, product, &changes)?);
    }
    without_explained(workspace, affected)
}

/// The counts that may have seen a stock before it was entered.
fn of_new_stock(
    workspace: &Workspace,
    model: ReadModel<'_>,
    stock: Stock,
    product: &Subject,
    changes: &StockChanges,
) -> Result<Option<Affected>> {
    // Goods that were counted in transit were in that count's books.
    if !StoredCount::all(&workspace.without_plan(), &stock)?.is_empty() {
        return Ok(None);
    }
    let Some(arrival) = Arrival::of(changes.moves.iter().map(|moved| (moved.day, moved.millionths))) else {
        return Ok(None);
    };
    let counts = new_stock::counts_of(workspace, model, &stock, product, arrival.day)?;
    let Some(first) = counts.first() else { return Ok(None) };
    let added = changes.before(&first.count);
    let is_of_same_lot = new_stock::is_of_same_lot(workspace, &stock, first)?;
    Ok((added > 0).then_some(Affected {
        stock,
        is_new: true,
        counts,
        arrival: (!is_of_same_lot).then_some(arrival),
        added,
        balance: added,
    }))
}

/// Drops the new stocks that counts of other lots cannot have included. A counted lot's surplus is explained by its own
/// late deliveries first, and only the rest can be goods of another lot.
fn without_explained(workspace: &Workspace, affected: Vec<Affected>) -> Result<Vec<Affected>> {
    let (mut kept, of_other_lots): (Vec<_>, Vec<_>) = affected.into_iter().partition(|change| change.arrival.is_none());
    for change in of_other_lots {
        let explained = |stored: &StoredCount| -> i64 {
            let takers = kept
                .iter()
                .filter(|other| other.counts.iter().any(|count| count.record == stored.record));
            takers.map(|other| other.added).sum()
        };
        if new_stock::may_include(workspace, &change.stock, change.added, &change.counts, explained)? {
            kept.push(change);
        }
    }
    Ok(kept)
}
