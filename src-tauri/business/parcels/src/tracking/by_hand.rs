//! Shows a parcel's events, and enters or removes one by hand.
//! Signed events are never deleted. A higher *revision* of the same time and status supersedes one: odd removes it, and
//! even restores it.

use super::history::{Entry, History, Wording};
use super::intake::{resolve, to_minute};
use super::records;
use crate::selection::{CHUNK, Exclusive, Run};
use base::error::{ErrorCode, Result};
use ledger::{Subject, Time};
use serde::Serialize;
use shipping::journey::times;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelProblem, ParcelStatus};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::records::compose::Composer;

/// An event of a parcel, for the firm's own eyes.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelEventLine {
    #[ts(type = "string")]
    pub at: Time,
    /// The offset from UTC in its country, or else at the destination.
    pub zone: String,
    pub reported: ParcelStatus,
    /// What it means after the events before it; none if it changes nothing.
    pub status: Option<ParcelStatus>,
    /// Set on a notice of trouble, which Home counts until a status follows.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub needs_attention: Option<bool>,
    /// Empty once erased, as is the text.
    pub place: String,
    pub text: String,
    /// The file that reported it, if that is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub source: Option<String>,
    pub by_hand: bool,
    /// Set if it was reported for a tracking number that has been replaced.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_earlier: Option<bool>,
}

pub(super) fn lines(workspace: &Workspace, order: &Subject, with_earlier: bool) -> Result<Vec<ParcelEventLine>> {
    let pending = workspace.pending();
    let order = consumers::require(&pending, order)?;
    let history = History::read_with_wording(&pending, &order)?;
    let line = |(entry, status): (&Entry, _)| {
        let Wording { place, text } = entry.wording.clone();
        let country = trade::shipments::steps::country_place(entry.country.as_ref().unwrap_or(&order.sale.country));
        ParcelEventLine {
            at: entry.at,
            zone: times::at_place(entry.at, &country).zone,
            reported: entry.status,
            status,
            needs_attention: entry.needs_attention.then_some(true),
            place,
            text,
            source: Some(entry.source.clone()).filter(|name| !name.is_empty()),
            by_hand: entry.by_hand,
            is_earlier: None,
        }
    };
    let earlier = history.standing_superseded().into_iter().filter(|_| with_earlier);
    let earlier = earlier.map(|entry| ParcelEventLine {
        is_earlier: Some(true),
        ..line((entry, None))
    });
    Ok(earlier.chain(history.interpreted().into_iter().map(&line)).collect())
}

/// Signs the entry that `change` makes for each order.
fn apply(
    workspace: &Workspace,
    orders: &[Subject],
    change: impl Fn(&ConsumerOrder, &History) -> Result<Entry>,
) -> Result<Vec<ParcelProblem>> {
    edit(workspace, orders, |order, history| {
        let entry = change(order, history)?;
        history.insert(entry);
        Ok(())
    })
}

/// Signs what `change` adds to the history of each order.
pub(super) fn edit(
    workspace: &Workspace,
    orders: &[Subject],
    change: impl Fn(&ConsumerOrder, &mut History) -> Result<()>,
) -> Result<Vec<ParcelProblem>> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let pending = workspace.pending();
    for orders in run.read(&pending, orders)?.chunks(CHUNK) {
        let mut composer = Composer::new(workspace);
        let mut sign = |order: &ConsumerOrder| {
            let mut history = History::read_with_wording(&pending, order)?;
            change(order, &mut history)?;
            records::sign(&pending, &mut composer, order, &history)
        };
        run.submit(orders.iter().map(|order| (order, sign(order))).collect())?;
    }
    workspace.node.wait_for_views();
    Ok(run.problems)
}

fn entry(at: Time, status: ParcelStatus, revision: u32) -> Entry {
    Entry {
        at,
        status,
        needs_attention: false,
        country: None,
        by_hand: true,
        label: None,
        revision,
        reading: None,
        wording: Wording::default(),
        source: String::new(),
        record: None,
    }
}

/// Sets the status of parcels by hand, now or at noon of an earlier day.
pub(super) fn set(
    workspace: &Workspace,
    orders: &[Subject],
    status: ParcelStatus,
    day: Option<&str>,
) -> Result<Vec<ParcelProblem>> {
    let day = day.map(|day| days::parse_day(day, "day")).transpose()?;
    let today = days::today(workspace);
    if day > Some(today) {
        return Err(ErrorCode::StatusFuture.at("day"));
    }
    apply(workspace, orders, |order, history| {
        if order.shipment.is_none() && !order.sale.is_shipped_elsewhere {
            return Err(ErrorCode::ParcelStatusUnshipped.into());
        }
        let at = match day.filter(|day| *day < today) {
            Some(day) => resolve(workspace, order, &format!("{day}T12:00:00"), None)?,
            None => to_minute(workspace.clock.now()),
        };
        // The event must become the parcel's status, so it is placed after all known events.
        let at = history
            .standing()
            .last()
            .map_or(at, |last| at.max(last.at.plus_millis(1)));
        let removed = history.entries.get(&(at, status));
        Ok(entry(
            at,
            status,
            removed.map_or(0, |known| known.revision.saturating_add(1)),
        ))
    })
}

/// Removes an event by giving it the next, odd revision.
pub(super) fn remove(
    workspace: &Workspace,
    order: Subject,
    at: Time,
    reported: ParcelStatus,
) -> Result<Vec<ParcelProblem>> {
    apply(workspace, &[order], |_, history| {
        let known = history
            .standing()
            .find(|known| (known.at, known.status) == (at, reported));
        Ok(entry(
            at,
            reported,
            known.ok_or(ErrorCode::StatusGone)?.revision.saturating_add(1),
        ))
    })
}

/// Whether a carrier has reported anything of the parcel.
pub(crate) fn is_reported(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    Ok(History::read(pending, order)?.standing().any(|known| !known.by_hand))
}
