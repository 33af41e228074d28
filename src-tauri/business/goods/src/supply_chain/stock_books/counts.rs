//! Reads and builds the counts and scrappings of one stock.
//!
//! The rules do not let a received or processed lot grow freely, so extra goods that a count finds become a *surplus
//! lot*. It lies on the same shelf and has the same labels, so later counts cover both lots and do not find the surplus
//! again.
//!
//! An *entry* is the record of one count or scrapping. A *processed* lot is one made from materials. Amounts are
//! millionths of the lot's unit, and `booked` is what the books showed before the count.

use crate::history;
use crate::supply_chain::booking::{booking_day, closing_time, shifted};
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::lots::lot_records::product_of;
use crate::supply_chain::lots::making;
use crate::supply_chain::lots::stocktaking::Stocktaking;
use crate::supply_chain::products::articles::stock_product;
use crate::supply_chain::receiving::receipts::withheld;
use crate::supply_chain::stocks::{Stock, lot_state, stock_model};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{DatedMove, ReadModel};
use systems::shared::goods::{EventTime, Quantity};
use systems::shared::stock::received;
use systems::supply_chain::records::{AdjustmentReason, LotMade, StockAdjusted};
use systems::supply_chain::state::LotState;
use systems::{KindId, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::plan::Plan;

/// How long before the counts that close a day its scrap is booked.
const SCRAP_LEAD_MILLIS: i64 = 1_000;
/// Code points of a lot's number that its surplus lots repeat, which leaves room for the suffix `-S1`.
const STEM_CHARS: usize = 54;

/// A new lot for goods that were found with another.
struct SurplusLot {
    lot: Subject,
    making: Vec<Change>,
    /// The stocktaking mark. It follows the count, because the rules accept only a surplus lot without further records.
    mark: Vec<Change>,
}

/// The entry of a count, with the records to sign before and after it.
struct Adjustment {
    before: Vec<Change>,
    entry: StockAdjusted,
    after: Vec<Change>,
}

impl Adjustment {
    fn with_totals(mut self, counted: i64, booked: i64) -> Self {
        let unit = self.entry.change.unit;
        self.entry.counted = Some(Quantity::from_millionths(counted, unit));
        self.entry.booked = Some(Quantity::from_millionths(booked, unit));
        self
    }

    fn changes(self, private: PrivateValues) -> Vec<Change> {
        let mut changes = self.before;
        changes.push((Payload::StockAdjusted(self.entry), private));
        changes.extend(self.after);
        changes
    }
}

/// A count, in millionths of the lot's unit.
#[derive(Clone)]
pub(crate) struct Count {
    pub counted: i64,
    pub booked: i64,
    pub at: EventTime,
}

impl Count {
    pub(crate) fn day(&self) -> NaiveDate {
        booking_day(&self.at)
    }

    /// What it found beyond the books; negative for a shortage.
    pub(crate) const fn difference(&self) -> i64 {
        self.counted - self.booked
    }

    pub(crate) fn of(entry: &StockAdjusted) -> Option<Self> {
        Some(Self {
            counted: entry.counted.as_ref()?.millionths()?,
            booked: entry.booked.as_ref()?.millionths()?,
            at: entry.at.clone(),
        })
    }
}

impl Stock {
    /// What is left, and the reservations in which it was received.
    fn holding(&self, workspace: &Workspace) -> Result<(i64, Option<Vec<Subject>>)> {
        let held = match &self.received_in {
            Some(shipment) => Lookups::run(|lookups| {
                let lookup = |subject: &Subject| lookups.value(workspace.pending().state(subject));
                received(&workspace.party(), shipment, &self.lot, &lookup)
            })?,
            None if self.lot.owner() == Some(workspace.party()) => Some((lot_state(workspace, &self.lot)?.left, None)),
            None => None,
        };
        held.ok_or_else(|| ErrorCode::StockNotHeld.at("lot").with("value", number_of(&self.lot)))
    }

    /// Its surplus lots with what is left of each, oldest first.
    pub(crate) fn surplus_lots(&self, workspace: &Workspace) -> Result<Vec<(Subject, i64)>> {
        let entries = self.entries(&workspace.pending())?.into_iter();
        let mut found = Vec::new();
        for lot in entries.filter_map(|(_, entry)| entry.surplus) {
            let state = lot_state(workspace, &lot)?;
            // Only the lots that the ledger still ties to a count are surplus.
            if state.found_with.is_some() {
                found.push((lot, state.left));
            }
        }
        Ok(found)
    }

    /// The usable quantity of the stock and its surplus lots.
    pub fn total(&self, workspace: &Workspace) -> Result<i64> {
        let surplus = self.surplus_lots(workspace)?.into_iter().map(|(_, left)| left);
        let usable = self.holding(workspace)?.0 - withheld(&workspace.pending(), self)?.total();
        Ok(surplus.fold(usable, i64::saturating_add))
    }

    /// What has changed [`Self::total`] on a day or later.
    pub(crate) fn moves_since(
        &self,
        workspace: &Workspace,
        model: ReadModel<'_>,
        day: NaiveDate,
    ) -> Result<Vec<DatedMove>> {
        let mut moves = model.moves_since(&self.lot, self.received_in.as_ref(), day)?;
        for (lot, _) in self.surplus_lots(workspace)? {
            moves.extend(model.moves_since(&lot, None, day)?);
        }
        Ok(moves)
    }

    /// Whether anything has changed [`Self::total`] after a day.
    pub fn has_moved_after(&self, workspace: &Workspace, day: NaiveDate) -> Result<bool> {
        let moves = self.moves_since(workspace, stock_model(workspace)?, day)?;
        Ok(moves.iter().any(|moved| moved.day > day))
    }

    /// The stock whose counts cover this stock: for a surplus lot, the stock with which it was found; otherwise itself.
    pub(crate) fn counted_with(&self, pending: &PendingView<'_>) -> Result<Self> {
        let state = pending.state(&self.lot)?;
        if self.received_in.is_none() && matches!(state.as_deref(), Some(State::Lot(lot)) if lot.found_with.is_some()) {
            for decoded in history::standing(pending, &self.lot, &[KindId::StockAdjusted])? {
                if let Payload::StockAdjusted(entry) = &decoded.payload
                    && entry.surplus.as_ref() == Some(&self.lot)
                {
                    return Ok(Self::of(entry));
                }
            }
        }
        Ok(self.clone())
    }

    /// An entry that changes this stock alone. A count that changes it also states the ledger's balance as `on_hand`,
    /// so that the rules refuse to book it twice.
    pub(crate) fn entry(
        &self,
        workspace: &Workspace,
        reason: AdjustmentReason,
        change: i64,
        at: &EventTime,
    ) -> Result<StockAdjusted> {
        let unit = lot_state(workspace, &self.lot)?.unit;
        let (left, reservations) = self.holding(workspace)?;
        Ok(StockAdjusted {
            lot: self.lot.clone(),
            received_in: self.received_in.clone(),
            reservations,
            reason,
            change: Quantity::from_millionths(change, unit),
            on_hand: (reason == AdjustmentReason::Count && change != 0).then(|| Quantity::from_millionths(left, unit)),
            counted: None,
            booked: None,
            surplus: None,
            at: at.clone(),
        })
    }

    /// A new lot for a surplus, with the making of this stock's lot. It takes the first free number of `NUMBER-S1`,
    /// `NUMBER-S2` …, so two computers choose the same and only one of them can book it.
    fn surplus_lot(&self, workspace: &Workspace, amount: i64, at: &EventTime) -> Result<SurplusLot> {
        let state = lot_state(workspace, &self.lot)?;
        let number = carton_number(&workspace.pending(), &self.lot)?;
        let unknown = || ErrorCode::StockSurplusUnknown.with("value", &number);
        let pending = workspace.pending();
        let making = making::of(&pending, &self.lot)?.ok_or_else(unknown)?;
        let made_in = making.place.as_ref().and_then(making::country_of);
        let origin = state.origin.clone().or(made_in).ok_or_else(unknown)?;
        let mut product = product_of(&state).ok_or_else(unknown)?.clone();
        if let Some(shipment) = &self.received_in {
            product = stock_product(&pending, shipment, &self.lot, &product)?;
        }
        let stem = number.chars().take(STEM_CHARS).collect::<String>();
        let mut suffix = 0_u32;
        loop {
            suffix += 1;
            let number = format!("{stem}-S{suffix}");
            let lot = SubjectType::Lot
                .subject(&workspace.party(), &number)
                .map_err(|_| unknown())?;
            if workspace.pending().state(&lot)?.is_none() {
                let place = making
                    .place
                    .clone()
                    .unwrap_or_else(|| making::country_as_place(&origin));
                let made = LotMade {
                    number,
                    product,
                    quantity: Quantity::from_millionths(amount, state.unit),
                    net_grams: None,
                    place: Some(place),
                    // The goods are as old as their lot, and the rules let no entry precede a making.
                    at: Some(EventTime {
                        time: state.at.plus_millis(1).min(at.time),
                        zone: at.zone.clone(),
                    }),
                    counted: None,
                    origin,
                    maker: None,
                    serials: None,
                    brought: None,
                };
                let mut making = Stocktaking::from(&making).lot_records(workspace, made)?;
                // The first record makes the lot. Any further one marks its day or place of making as unknown.
                let mark = making.split_off(1);
                return Ok(SurplusLot { lot, making, mark });
            }
        }
    }

    /// How much the stock can gain without a surplus lot: nothing if it was received in a shipment, and only what
    /// earlier counts missed if it was processed.
    fn room(&self, state: &LotState) -> i64 {
        match self.received_in {
            Some(_) => 0,
            None if state.has_inputs() => state.missing,
            None => i64::MAX,
        }
    }

    /// The records that add goods which the books never saw leave. They state no counted total.
    pub fn take_in(&self, workspace: &Workspace, amount: i64) -> Result<Vec<Payload>> {
        let change = amount.min(self.room(&lot_state(workspace, &self.lot)?));
        let at = self.next_time(workspace)?;
        let mut entry = self.entry(workspace, AdjustmentReason::Count, change, &at)?;
        if change == amount {
            return Ok(vec![Payload::StockAdjusted(entry)]);
        }
        let SurplusLot { lot, making, mark } = self.surplus_lot(workspace, amount - change, &at)?;
        entry.surplus = Some(lot);
        entry.on_hand = None;
        let adjustment = Adjustment {
            before: making,
            entry,
            after: mark,
        };
        let changes = adjustment.changes(PrivateValues::new());
        Ok(changes.into_iter().map(|(payload, _)| payload).collect())
    }

    /// The records that change [`Self::total`]. A shortage comes off the surplus lots first.
    fn adjustment(&self, workspace: &Workspace, mut change: i64, at: &EventTime) -> Result<Adjustment> {
        let state = lot_state(workspace, &self.lot)?;
        let mut changes = Vec::new();
        let mut surplus = None;
        let mut after = Vec::new();
        for (lot, left) in self.surplus_lots(workspace)?.into_iter().rev() {
            let share = change.clamp(-left, 0);
            // The rules let no entry precede a making, so a surplus lot from after the count takes no share.
            if share < 0 && lot_state(workspace, &lot)?.at <= at.time {
                let entry = Self::new(&lot, None).entry(workspace, AdjustmentReason::Count, share, at)?;
                changes.push((Payload::StockAdjusted(entry), PrivateValues::new()));
                change -= share;
            }
        }
        let room = self.room(&state);
        if change > room {
            let SurplusLot { lot, making, mark } = self.surplus_lot(workspace, change - room, at)?;
            changes.extend(making);
            after = mark;
            change = room;
            surplus = Some(lot);
        }
        let mut entry = self.entry(workspace, AdjustmentReason::Count, change, at)?;
        // Only a count's first record states `on_hand`, which keeps it from being booked twice. The refusal of a later
        // record would leave half a count.
        if !changes.is_empty() {
            entry.on_hand = None;
        }
        entry.surplus = surplus;
        Ok(Adjustment {
            before: changes,
            entry,
            after,
        })
    }

    /// The records that count several stocks as one, now or on a past `day` after which they have not moved. The first
    /// stock takes a surplus, and a shortage as far as it can. An unchanged stock gets a record only if `confirms_all`.
    pub fn count_together(
        workspace: &Workspace,
        stocks: &[Self],
        counted: i64,
        day: Option<NaiveDate>,
        confirms_all: bool,
    ) -> Result<Vec<Change>> {
        let mut difference = counted;
        for stock in stocks {
            difference -= stock.total(workspace)?;
        }
        let mut changes = Vec::new();
        for stock in stocks {
            let booked = stock.total(workspace)?;
            let share = difference.max(-booked);
            if share != 0 || (confirms_all && booked > 0) {
                let at = match day {
                    Some(day) => stock.time_on(workspace, day, AdjustmentReason::Count)?,
                    None => stock.next_time(workspace)?,
                };
                let adjustment = stock.adjustment(workspace, share, &at)?;
                changes.extend(
                    adjustment
                        .with_totals(booked + share, booked)
                        .changes(PrivateValues::new()),
                );
                difference -= share;
            }
        }
        Ok(changes)
    }

    /// Adds the records of a count.
    pub(crate) fn count(&self, steps: &mut Plan, count: &Count, private: &PrivateValues) -> Result<()> {
        let adjustment = self.adjustment(steps.after(), count.difference(), &count.at)?;
        let changes = adjustment
            .with_totals(count.counted, count.booked)
            .changes(private.clone());
        steps.add(changes).map(drop)
    }

    /// Adds this delivery's share of the difference that a count of the whole lot found. The record states no counted
    /// total.
    pub(crate) fn add_share(&self, steps: &mut Plan, change: i64, at: &EventTime) -> Result<()> {
        let adjustment = self.adjustment(steps.after(), change, at)?;
        // If the surplus lots have taken the whole shortage, the stock's own entry would say nothing.
        let changes = if adjustment.entry.taken() != 0 || adjustment.entry.surplus.is_some() {
            adjustment.changes(PrivateValues::new())
        } else {
            adjustment.before
        };
        steps.add(changes).map(drop)
    }

    /// The time of an entry at the end of a past day, after that day's entries with the same reason. Scrap precedes
    /// counts.
    pub(crate) fn time_on(&self, workspace: &Workspace, day: NaiveDate, reason: AdjustmentReason) -> Result<EventTime> {
        let mut at = match reason {
            AdjustmentReason::Count => closing_time(day)?,
            AdjustmentReason::Scrap => shifted(&closing_time(day)?, -SCRAP_LEAD_MILLIS),
        };
        for (_, entry) in self.entries(&workspace.pending())? {
            if entry.reason == reason && booking_day(&entry.at) == day && entry.at.time >= at.time {
                at = shifted(&entry.at, 1);
            }
        }
        Ok(at)
    }

    /// Now, but after its other entries, which are ordered by their times.
    pub(crate) fn next_time(&self, workspace: &Workspace) -> Result<EventTime> {
        let last = self
            .entries(&workspace.pending())?
            .pop()
            .map(|(_, entry)| entry.at.time.plus_millis(1));
        let time = workspace.clock.now().max(lot_state(workspace, &self.lot)?.at);
        Ok(EventTime {
            time: last.map_or(time, |last| last.max(time)),
            zone: start_of(today(workspace))?.zone,
        })
    }
}
