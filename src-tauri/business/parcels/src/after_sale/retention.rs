//! Erases all consumers after the period that the firm has set. The period starts at shipping, or with the order if
//! there is no parcel. Orders that wait to be shipped, or that an open recall must reach, are spared.

use super::erasure;
use super::persons::{ALL, PARCEL_PERSONAL};
use super::types::ParcelRetention;
use base::background::BackgroundTask;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use ledger::{DAY_MILLIS, Subject, Time};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, start_of, today};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;

/// A shorter period would erase parcels that are under way.
const DAYS: RangeInclusive<u32> = 30..=7_300;
const PAGE_SIZE: u32 = 1_000;
/// Long enough that a terminal command ends before the first check.
const CHECK_INTERVAL: Duration = Duration::from_secs(300);

/// The firm's retention period in days; 0 if consumers are never erased automatically.
#[derive(Serialize, Deserialize)]
pub(super) struct Period(u32);

impl Details for Period {
    const NAME: &'static str = "consumer_retention";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    /// The period is one value, so different concurrent changes are a conflict.
    const MERGE: Merge = Merge::Fields(&Shape::Atomic);
}

fn saved(workspace: &Workspace) -> Result<u32> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.map_or(0, |period: Period| period.0))
}

/// The orders whose retention period of `days` has ended, except those whose consumer an open recall must reach.
fn older_orders(workspace: &Workspace, days: u32, now: Time) -> Result<Vec<Subject>> {
    let mut orders = Vec::new();
    if days == 0 {
        return Ok(orders);
    }
    if !DAYS.contains(&days) {
        let error = ErrorCode::AfterSalePeriod.at("days").with("value", days);
        return Err(error.with("least", DAYS.start()).with("most", DAYS.end()));
    }
    // By whole days, since each erasure rewrites the databases.
    let before = start_of(day_of(now))?.time.millis() - i64::from(days) * DAY_MILLIS;
    loop {
        let known = orders.len();
        let page = PARCEL_PERSONAL.page(workspace, ALL, saturating_u32(known as u64), PAGE_SIZE)?;
        let expired = page.rows.into_iter().take_while(|row| row.rank < before);
        orders.extend(expired.map(|row| row.subject));
        if orders.len() < known + PAGE_SIZE as usize {
            break;
        }
    }
    if !orders.is_empty() {
        let needed = super::recalls::orders_to_reach(workspace)?;
        orders.retain(|order| !needed.contains(order));
    }
    Ok(orders)
}

fn erase_keeping_pages(workspace: &Workspace, orders: Vec<Subject>) -> Result<u32> {
    erasure::keep(workspace, &orders)?;
    erasure::erase(workspace, orders)
}

pub(super) fn preview(workspace: &Workspace, days: Option<u32>) -> Result<ParcelRetention> {
    let days = days.map_or_else(|| saved(workspace), Ok)?;
    let orders = saturating_u32(older_orders(workspace, days, workspace.clock.now())?.len() as u64);
    Ok(ParcelRetention { days, orders })
}

pub(super) fn set(workspace: &Workspace, days: u32) -> Result<ParcelRetention> {
    let older = older_orders(workspace, days, workspace.clock.now())?;
    if days != saved(workspace)? {
        let change = details::change(workspace, &Subject::party(&workspace.party()), &Period(days))?;
        sign_changes(workspace, vec![change])?;
    }
    erasure::erase_latecomers(workspace)?;
    Ok(ParcelRetention {
        days,
        orders: erase_keeping_pages(workspace, older)?,
    })
}

/// Erases what the saved period no longer covers.
pub fn erase_expired(workspace: &Workspace) -> Result<()> {
    let Some((days, head)) = if_on_this_device(saved(workspace))?.zip(workspace.node.head()) else {
        return Ok(());
    };
    // A clock that has jumped ahead must not erase consumers early, so it is trusted for at most a week beyond the
    // newest block.
    let now = workspace.clock.now().min(head.time.plus_millis(7 * DAY_MILLIS));
    let older = older_orders(workspace, days, now)?;
    if !older.is_empty() {
        erase_keeping_pages(workspace, older)?;
    }
    Ok(())
}

/// Starts the thread that calls [`erase_expired`] once a day, while the keys are unlocked.
pub fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("retention", move |shutdown| {
        let mut last = None;
        while shutdown.recv_timeout(CHECK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            if !workspace.is_locked() && workspace.network().is_some() {
                warn_on_error(
                    "complete the erasure of consumers",
                    erasure::erase_latecomers(&workspace),
                );
            }
            let day = today(&workspace);
            if !workspace.is_locked() && last.replace(day) != Some(day) {
                warn_on_error("erase consumers after their period", erase_expired(&workspace));
            }
        }
    })
}
