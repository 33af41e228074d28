//! Enters stock counts and scrap.
//!
//! A surplus lot lies on the same shelf and carries the same labels as the lot with which it was found, so a count of
//! that lot covers both. Otherwise counting it again would find the surplus again.

use super::lot_records::LotRecords;
use super::stock::product_of;
use crate::{history, serials};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde::Deserialize;
use std::collections::BTreeSet;
use systems::shared::goods::{EventTime, Quantity};
use systems::shared::stock::{goods_stock_subject, received};
use systems::supply_chain::records::{AdjustmentReason, LotMade, StockAdjusted};
use systems::supply_chain::state::LotState;
use systems::{KindId, Payload, RuleSet, State};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::{Correction, Step};
use workspace::signing::types::{Correcting, Review};

/// Stocks in one entry.
const MAX_LINES: usize = 200;
/// Code points of a lot's number that its surplus lots repeat.
const STEM_CHARS: usize = 54;

/// What was counted or scrapped of one stock.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct StockEntryLine {
    /// The lot.
    #[ts(type = "string")]
    pub lot: Subject,
    /// The shipment that has delivered it to us.
    #[ts(optional, type = "string")]
    pub received_in: Option<Subject>,
    /// How much.
    pub quantity: Quantity,
}

/// What we hold of a lot that we made, or of one delivery of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stock {
    pub lot: Subject,
    pub received_in: Option<Subject>,
}

/// A count, in millionths of the lot's unit.
pub(super) struct Count {
    pub counted: i64,
    pub booked: i64,
    pub at: EventTime,
}

impl Count {
    pub(super) fn of(entry: &StockAdjusted) -> Option<Self> {
        Some(Self {
            counted: entry.counted.as_ref()?.millionths()?,
            booked: entry.booked.as_ref()?.millionths()?,
            at: entry.at.clone(),
        })
    }
}

/// The state of a lot with the outbox applied, or as it is disclosed.
pub fn lot_state(workspace: &Workspace, lot: &Subject) -> Result<LotState> {
    match serials::query::state(workspace, lot)?.as_deref() {
        Some(State::Lot(state)) => Ok(state.clone()),
        _ => Err(ErrorCode::UnknownSubject.at("lot").with("value", lot)),
    }
}

impl Stock {
    pub fn new(lot: &Subject, received_in: Option<&Subject>) -> Self {
        Self {
            lot: lot.clone(),
            received_in: received_in.cloned(),
        }
    }

    pub(super) fn of(entry: &StockAdjusted) -> Self {
        Self::new(&entry.lot, entry.received_in.as_ref())
    }

    /// Its counts and scrap that are not void, by their time.
    pub fn entries(&self, pending: &PendingView<'_>) -> Result<Vec<(Hash, StockAdjusted)>> {
        let listed_in = match &self.received_in {
            Some(shipment) => goods_stock_subject(&pending.workspace.party(), shipment, &self.lot)?,
            None => self.lot.clone(),
        };
        let mut found = Vec::new();
        for decoded in history::standing(pending, &listed_in, &[KindId::StockAdjusted])? {
            if let Payload::StockAdjusted(entry) = decoded.payload
                && Self::of(&entry) == *self
            {
                found.push((decoded.stored.record.id(), entry));
            }
        }
        found.sort_by_key(|(_, entry)| entry.at.time);
        Ok(found)
    }

    /// What is left, and the reservations in which it was received.
    fn holding(&self, workspace: &Workspace) -> Result<(i64, Option<Vec<Subject>>)> {
        let held = match &self.received_in {
            Some(shipment) => Lookups::run(|lookups| {
                let lookup = |subject: &Subject| lookups.value(workspace.pending_state(subject));
                received(&workspace.party(), shipment, &self.lot, &lookup)
            })?,
            None if self.lot.owner() == Some(workspace.party()) => Some((lot_state(workspace, &self.lot)?.left, None)),
            None => None,
        };
        held.ok_or_else(|| ErrorCode::StockNotHeld.at("lot").with("value", number_of(&self.lot)))
    }

    /// Its surplus lots with what is left of each, oldest first.
    pub(super) fn surplus_lots(&self, workspace: &Workspace) -> Result<Vec<(Subject, i64)>> {
        let entries = self.entries(&PendingView::new(workspace))?.into_iter();
        let mut found = Vec::new();
        for lot in entries.filter_map(|(_, entry)| entry.surplus) {
            let state = lot_state(workspace, &lot)?;
            found.extend(state.found_with.is_some().then_some((lot, state.left)));
        }
        Ok(found)
    }

    /// What is on hand of it and its surplus lots.
    pub(super) fn total(&self, workspace: &Workspace) -> Result<i64> {
        let surplus = self.surplus_lots(workspace)?.into_iter().map(|(_, left)| left);
        Ok(surplus.fold(self.holding(workspace)?.0, i64::saturating_add))
    }

    fn entry(
        &self,
        workspace: &Workspace,
        reason: AdjustmentReason,
        change: i64,
        at: &EventTime,
    ) -> Result<StockAdjusted> {
        let (unit, (left, reservations)) = (lot_state(workspace, &self.lot)?.unit, self.holding(workspace)?);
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

    /// The lot for a surplus. Two devices choose the same number, so only one of them books it.
    fn surplus_lot(&self, workspace: &Workspace, amount: i64, at: &EventTime) -> Result<(Subject, LotMade)> {
        let (state, number) = (lot_state(workspace, &self.lot)?, number_of(&self.lot));
        let unknown = || ErrorCode::StockSurplusUnknown.with("value", &number);
        let place = match workspace.node.disclosed_goods(&self.lot)? {
            Some(goods) => goods.place(),
            None => LotRecords::read(&PendingView::new(workspace), &self.lot)?.map(|records| records.place),
        };
        let place = place.ok_or_else(unknown)?;
        let origin = state.origin.clone().or_else(|| super::making::country_of(&place));
        let (stem, mut suffix) = (number.chars().take(STEM_CHARS).collect::<String>(), 0_u32);
        loop {
            suffix += 1;
            let number = format!("{stem}-S{suffix}");
            let lot = Subject::owned("lot", &workspace.party(), &number).map_err(|_| unknown())?;
            if workspace.pending_state(&lot)?.is_none() {
                let made = LotMade {
                    number,
                    product: product_of(&state).ok_or_else(unknown)?.clone(),
                    quantity: Quantity::from_millionths(amount, state.unit),
                    net_grams: None,
                    place,
                    at: at.clone(),
                    origin: origin.ok_or_else(unknown)?,
                    maker: None,
                    serials: None,
                    brought: None,
                };
                return Ok((lot, made));
            }
        }
    }

    /// How much it can gain without a surplus lot.
    fn room(&self, state: &LotState) -> i64 {
        match self.received_in {
            Some(_) => 0,
            None if state.has_inputs() => state.missing,
            None => i64::MAX,
        }
    }

    /// The records that add goods which the books never saw leave. They state no counted total.
    pub fn take_in(&self, workspace: &Workspace, amount: i64) -> Result<Vec<Payload>> {
        let (change, at) = (
            amount.min(self.room(&lot_state(workspace, &self.lot)?)),
            self.next_time(workspace)?,
        );
        let mut entry = self.entry(workspace, AdjustmentReason::Count, change, &at)?;
        if change == amount {
            return Ok(vec![Payload::StockAdjusted(entry)]);
        }
        let (lot, made) = self.surplus_lot(workspace, amount - change, &at)?;
        (entry.surplus, entry.on_hand) = (Some(lot), None);
        Ok(vec![Payload::LotMade(made), Payload::StockAdjusted(entry)])
    }

    /// Adds the records of a count, which all have its time. A shortage comes off the surplus lots first.
    pub(super) fn count(
        &self,
        workspace: &Workspace,
        steps: &mut Correction,
        count: &Count,
        private: &PrivateValues,
    ) -> Result<()> {
        let (state, mut change) = (lot_state(workspace, &self.lot)?, count.counted - count.booked);
        let (mut changes, mut surplus) = (Vec::new(), None);
        for (lot, left) in self.surplus_lots(workspace)?.into_iter().rev() {
            let share = change.clamp(-left, 0);
            if share < 0 {
                let entry = Self::new(&lot, None).entry(workspace, AdjustmentReason::Count, share, &count.at)?;
                changes.push((Payload::StockAdjusted(entry), PrivateValues::new()));
                change -= share;
            }
        }
        let room = self.room(&state);
        if change > room {
            let (lot, made) = self.surplus_lot(workspace, change - room, &count.at)?;
            changes.push((Payload::LotMade(made), PrivateValues::new()));
            (change, surplus) = (room, Some(lot));
        }
        let mut entry = self.entry(workspace, AdjustmentReason::Count, change, &count.at)?;
        // The first record keeps a count from being booked twice; a refusal after it would leave half a count.
        entry.on_hand = entry.on_hand.filter(|_| changes.is_empty());
        entry.counted = Some(Quantity::from_millionths(count.counted, state.unit));
        entry.booked = Some(Quantity::from_millionths(count.booked, state.unit));
        entry.surplus = surplus;
        changes.push((Payload::StockAdjusted(entry), private.clone()));
        steps.add(workspace, changes).map(drop)
    }

    /// Now, but after its other entries, which are ordered by their times.
    fn next_time(&self, workspace: &Workspace) -> Result<EventTime> {
        let last = self
            .entries(&PendingView::new(workspace))?
            .pop()
            .map(|(_, entry)| entry.at.time.plus_millis(1));
        let time = workspace.clock.now().max(lot_state(workspace, &self.lot)?.at);
        Ok(EventTime {
            time: last.map_or(time, |last| last.max(time)),
            zone: start_of(today(workspace))?.zone,
        })
    }
}

/// The quantity of a line in the unit of its lot.
fn amount_of(workspace: &Workspace, line: &StockEntryLine) -> Result<i64> {
    let (unit, typed) = (lot_state(workspace, &line.lot)?.unit, &line.quantity);
    let is_comparable = typed.unit == unit || typed.unit.grams().zip(unit.grams()).is_some();
    match is_comparable && typed.millionths().is_some() {
        true => Ok(typed.millionths_in(unit)),
        false => Err(ErrorCode::StockQuantity.with("value", number_of(&line.lot))),
    }
}

/// Reviews counts or scrap. A replacement has the time of its original, and is compared with the books of then.
pub(super) fn review(
    workspace: &Workspace,
    reason: AdjustmentReason,
    lines: &[StockEntryLine],
    note: Option<&str>,
    corrects: Option<&Correcting>,
) -> Result<Review> {
    if workspace.node.rule_status().current < RuleSet::Three {
        return Err(ErrorCode::StockRuleSet.into());
    }
    let stock_of = |line: &StockEntryLine| Stock::new(&line.lot, line.received_in.as_ref());
    if !(1..=MAX_LINES).contains(&lines.len())
        || lines.iter().map(stock_of).collect::<BTreeSet<_>>().len() < lines.len()
    {
        return Err(ErrorCode::StockLines.at("lines").with("most", MAX_LINES));
    }
    let note = note.map(str::trim).filter(|note| !note.is_empty());
    let private = PrivateValues::from_iter(note.map(|note| ("note".to_owned(), note.into())));
    let mut steps = corrects.map_or_else(
        || Correction::begin(None),
        |corrects| Correction::of(workspace, corrects, true),
    )?;
    let original = match steps.target.map(|id| Step::read(workspace, &id)).transpose()? {
        Some(Step {
            payload: Payload::StockAdjusted(entry),
            ..
        }) => Some(entry),
        _ => None,
    };
    for (row, line) in lines.iter().enumerate() {
        let stock = stock_of(line);
        let original = original
            .as_ref()
            .filter(|entry| Stock::of(entry) == stock && entry.reason == reason);
        let mut enter = || -> Result<()> {
            let amount = amount_of(workspace, line)?;
            let at = original.map_or_else(|| stock.next_time(workspace), |entry| Ok(entry.at.clone()))?;
            if reason == AdjustmentReason::Scrap {
                let entry = Payload::StockAdjusted(stock.entry(workspace, reason, -amount, &at)?);
                return steps.add(workspace, vec![(entry, private.clone())]).map(drop);
            }
            let booked = original
                .and_then(Count::of)
                .map_or_else(|| stock.total(workspace), |count| Ok(count.booked))?;
            stock.count(
                workspace,
                &mut steps,
                &Count {
                    counted: amount,
                    booked,
                    at,
                },
                &private,
            )
        };
        enter().map_err(|error| error.at(&format!("lines.{row}.quantity")))?;
    }
    steps.review(workspace)
}
