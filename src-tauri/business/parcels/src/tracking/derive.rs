//! Lists parcels by their status, and counts on Home those that need attention.

use super::history::{History, has_original_arrived};
use super::misread::PARCEL_READING;
use super::{recalled, status_name};
use crate::unprinted::lacks_papers;
use base::error::Result;
use ledger::DAY_MILLIS;
use systems::SubjectType;
use trade::consumers::derive::{derived_order, is_consumer_order};
use trade::consumers::types::{ConsumerOrder, ParcelEvent, ParcelStage, ParcelStatus};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::HomeColumn;
use workspace::hooks::traits::DerivationHooks;
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role};

/// Orders by the name of their newest status, and by their concern: the reason why they need attention.
pub const PARCEL_STATUS: Role = Role::new("parcel-status", &[SubjectType::Order]);
const UNPRINTED: &str = "unprinted";
/// Shipped, but the carrier has reported nothing.
const UNREPORTED: &str = "unreported";
const STUCK: &str = "stuck";
const COMING_BACK: &str = "coming-back";
/// Lost, and neither refunded nor replaced.
const TO_SETTLE: &str = "to-settle";
const EXCEPTION: &str = "exception";
/// Delivered although the sale was cancelled.
const UNWANTED: &str = "unwanted";
/// Without any news for this long, a parcel is stuck.
const SILENT_DAYS: i64 = 7;
/// Pickup points commonly send a parcel back after a week, so there is still time to write to the consumer.
const WAITING_DAYS: i64 = 4;
/// For how long Home shows what may have been settled elsewhere, or was sent without tracking.
const REMINDER_DAYS: i64 = 30;

/// Whether a target of [`PARCEL_STATUS`] is a concern rather than a status.
pub(crate) fn is_concern(name: &str) -> bool {
    matches!(
        name,
        STUCK | COMING_BACK | TO_SETTLE | EXCEPTION | UNWANTED | UNPRINTED | UNREPORTED
    )
}

pub struct ParcelTracking;

impl DerivationHooks for ParcelTracking {
    fn derived_types(&self) -> &'static [SubjectType] {
        PARCEL_STATUS.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        if is_consumer_order(derivation)
            && let Some(order) = derived_order(derivation)?
        {
            let history = History::read(derivation.pending, &order)?;
            for reading in history.standing().filter_map(|entry| entry.reading.as_ref()) {
                derivation.relate(PARCEL_READING, &reading.key());
            }
            let events = history.events();
            if let Some(last) = events.last() {
                derivation.relate(PARCEL_STATUS, &status_name(last.status));
            }
            if lacks_papers(derivation.workspace, &order, &events)? {
                derivation.relate(PARCEL_STATUS, UNPRINTED);
            }
            if let Some(concern) = concern(derivation, &order, &history, &events) {
                derivation.relate(PARCEL_STATUS, concern);
            }
            // A replacement that has not left can still be held back when the original turns up.
            if has_original_arrived(derivation.pending, &order)? && is_still_here(derivation, &order, &events) {
                derivation.add_task(HomeColumn::Now, home_entry("parcel-original-arrived", None, None, &[]));
            }
            recalled::derive(derivation, &order, events.last())?;
        }
        Ok(())
    }
}

/// Whether a parcel is yet to be packed, or probably waits for the carrier.
fn is_still_here(derivation: &Derivation<'_>, order: &ConsumerOrder, events: &[ParcelEvent]) -> bool {
    let Some(shipped) = order.shipped_at else {
        return order.stage == ParcelStage::ToShip;
    };
    order.stage == ParcelStage::Shipped
        && events.iter().all(|event| event.status == ParcelStatus::Announced)
        && !derivation.is_past(shipped.plus_millis(SILENT_DAYS * DAY_MILLIS))
}

/// Whether this is one of several parcels of a sale, and the sale's refunds cover its goods. Refunds name no parcel, so
/// only the amounts can be compared.
fn is_refunded_part(order: &ConsumerOrder) -> bool {
    let value = || order.parcel_lines().iter().map(|line| line.net + line.vat).sum::<i64>();
    !order.further.is_empty() && order.paid_sale().refunded() >= value().max(1)
}

/// Why a parcel needs attention, if it does. The first rule that applies decides.
fn concern(
    derivation: &Derivation<'_>,
    order: &ConsumerOrder,
    history: &History,
    events: &[ParcelEvent],
) -> Option<&'static str> {
    use ParcelStatus::{
        AtPickupPoint, AttemptFailed, Damaged, Delivered, HeldByCustoms, InCustoms, Lost, Returned, Returning,
    };
    let is_older = |time: ledger::Time, days: i64| derivation.is_past(time.plus_millis(days * DAY_MILLIS));
    // A sale that is called off, replaced or refunded leaves nothing to chase.
    let is_open = !order.paid_sale().is_called_off() && !order.is_replaced() && !is_refunded_part(order);
    let is_returning_or_lost = events.last().is_some_and(|last| last.status > Delivered);
    let trouble = history.open_trouble().filter(|at| !is_older(*at, REMINDER_DAYS));
    if trouble.is_some() && is_open && !is_returning_or_lost && order.stage != ParcelStage::Returned {
        return Some(EXCEPTION);
    }
    let Some(last) = events.last() else {
        if !is_open || order.stage != ParcelStage::Shipped {
            return None;
        }
        let shipped = order.shipped_at?;
        return (is_older(shipped, SILENT_DAYS) && !is_older(shipped, REMINDER_DAYS)).then_some(UNREPORTED);
    };
    // Nothing here closes a parcel that was shipped elsewhere, so it is followed only while its news is recent.
    let is_followed = match order.stage {
        ParcelStage::Shipped => true,
        ParcelStage::ShippedElsewhere => !is_older(last.at, REMINDER_DAYS),
        _ => false,
    };
    // Daily reminders from a pickup point are no progress.
    let with_last_status = events.iter().rev().take_while(|event| event.status == last.status);
    let since = with_last_status.last()?.at;
    // Any entry is a sign of life, even a notice that changes no status.
    let heard = history.standing().last().map_or(last.at, |entry| entry.at);
    // Later statuses do not mend the goods.
    let is_damaged = is_open
        && order.paid_sale().refunded() == 0
        && history
            .standing()
            .any(|entry| entry.status == Damaged && !is_older(entry.at, REMINDER_DAYS));
    match last.status {
        _ if order.stage == ParcelStage::Returned => None,
        Delivered if order.paid_sale().is_cancelled => (!is_older(last.at, REMINDER_DAYS)).then_some(UNWANTED),
        Delivered if is_damaged => Some(EXCEPTION),
        _ if !is_followed => None,
        Delivered => None,
        // Goods that come back must be booked, so even a settled sale is shown for a while.
        Returning | Returned => (is_open || !is_older(last.at, REMINDER_DAYS)).then_some(COMING_BACK),
        _ if !is_open => None,
        Lost => (!is_older(last.at, REMINDER_DAYS)).then_some(TO_SETTLE),
        // In these statuses a parcel waits for somebody, so it is stuck sooner than one that is merely silent.
        InCustoms | HeldByCustoms | AtPickupPoint | AttemptFailed if is_older(since, WAITING_DAYS) => Some(STUCK),
        HeldByCustoms | AttemptFailed => Some(EXCEPTION),
        _ if is_damaged => Some(EXCEPTION),
        _ => is_older(heard, SILENT_DAYS).then_some(STUCK),
    }
}

/// Adds one entry with a count for each concern.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let counts = PARCEL_STATUS.targets(workspace, "")?;
    let has_statuses = counts.iter().any(|(target, _)| !is_concern(target));
    for (target, count) in &counts {
        let column = match target.as_str() {
            STUCK | COMING_BACK | TO_SETTLE | EXCEPTION | UNWANTED | UNPRINTED => &mut home.now,
            // A firm that follows its parcels elsewhere has no status for any.
            UNREPORTED if has_statuses => &mut home.watch,
            _ => continue,
        };
        column.push(home_entry(
            &format!("parcels-{target}"),
            None,
            None,
            &[("count", count.to_string())],
        ));
    }
    recalled::add_home_entry(workspace, home)
}
