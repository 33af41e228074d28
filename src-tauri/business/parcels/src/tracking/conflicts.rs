//! Finds reported statuses that contradict the rest of their parcel's history, in the file or stored.
//! An example is "delivered" on Monday and "in transit" on Friday. The import asks a person which side is wrong.

use super::history::{Entry, History};
use super::intake::{ParcelReport, resolve};
use base::error::Result;
use formats::status_words::parcels as words;
use ledger::{DAY_MILLIS, Subject, Time};
use std::collections::BTreeMap;
use trade::consumers;
use trade::consumers::types::ParcelStatus::{
    self, Announced, AtPickupPoint, Damaged, Delivered, InTransit, Notice, OutForDelivery, Returned, Returning,
};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;

/// Scans of one day come out of order, since sheets mix time zones and days without an hour.
const SLACK_MILLIS: i64 = DAY_MILLIS * 3 / 4;

/// What identifies an event of a parcel.
pub type EventKey = (Time, ParcelStatus);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConflictKind {
    /// Delivered, and then under way, lost or sent back.
    AfterDelivery,
    /// Sent back, and then on its way to the recipient.
    AfterReturn,
    /// Out for delivery, and back with the sender at once.
    SuddenReturn,
    /// At a pickup point, and then picked up in words that mean the carrier at the start of the way.
    Collection,
}

/// Events of a parcel that can hardly all have happened.
pub struct Conflict {
    pub order: Subject,
    pub kind: ConflictKind,
    pub earlier: Vec<EventKey>,
    pub later: Vec<EventKey>,
    /// The rows whose meaning depends on it.
    pub rows: Vec<u32>,
}

/// What a person has said about the conflicts of one parcel.
#[derive(Default)]
pub struct Resolution {
    /// The events that are wrong.
    pub overruled: Vec<EventKey>,
    /// The earlier events of conflicts whose sides are both right.
    pub accepted: Vec<EventKey>,
    /// The rows that depend on these answers.
    pub rows: Vec<u32>,
}

/// The entries of `rest` that contradict `first`, which directly precedes them. Statuses are ordered along the journey:
/// those below `Delivered` are on the way, and those above it are returns and losses.
fn contradicting<'a>(first: &Entry, rest: &[&'a Entry]) -> Option<(ConflictKind, Vec<&'a Entry>)> {
    let next = *rest.first()?;
    let is_late = |entry: &Entry| entry.at > first.at.plus_millis(SLACK_MILLIS);
    let mut later = rest.to_vec();
    let kind = match (first.status, next.status) {
        (Delivered, _) => {
            later.retain(|entry| entry.status > Delivered || (entry.status < Delivered && is_late(entry)));
            ConflictKind::AfterDelivery
        }
        (Returned, _) => {
            later.retain(|entry| entry.status <= Delivered && is_late(entry));
            ConflictKind::AfterReturn
        }
        // A returning parcel is also delivered or collected, but only after some transit.
        (Returning, OutForDelivery | AtPickupPoint) => {
            later.retain(|entry| entry.status <= Delivered);
            ConflictKind::AfterReturn
        }
        (OutForDelivery, Returned) if next.at <= first.at.plus_millis(DAY_MILLIS) => {
            later.retain(|entry| entry.status == Returned);
            ConflictKind::SuddenReturn
        }
        (AtPickupPoint, InTransit) if words::read(&next.wording.text, &[]).is_pick_up => {
            later.truncate(1);
            ConflictKind::Collection
        }
        _ => return None,
    };
    (!later.is_empty()).then_some((kind, later))
}

/// Whether one side of a conflict is signed. A signed scan does not vouch for a return or loss beside it.
fn is_signed(side: &[&Entry]) -> bool {
    let is_grave = side.iter().any(|entry| entry.status > Delivered);
    side.iter()
        .any(|entry| entry.record.is_some() && (!is_grave || entry.status > Delivered))
}

/// The first conflict that is neither accepted nor signed on both sides.
fn first_conflict(order: &Subject, history: &History, rows: &[(u32, Time)], accepted: &[EventKey]) -> Option<Conflict> {
    let mut entries = Vec::from_iter(history.standing());
    entries.retain(|entry| !matches!(entry.status, Notice | Announced | Damaged));
    entries.retain(|entry| entry.label == Some(history.label.current));
    // Entries after the first "returning" are checked against that entry, not against each other.
    let way_back = entries
        .iter()
        .find(|entry| entry.status == Returning)
        .map(|entry| entry.at);
    // A status set by hand settles all before it.
    let mut rest = entries.rsplit(|entry| entry.by_hand).next()?;
    let keys = |side: &[&Entry]| Vec::from_iter(side.iter().map(|entry| (entry.at, entry.status)));
    for earlier in rest.chunk_by(|a, b| a.status == b.status) {
        rest = &rest[earlier.len()..];
        let first = earlier[0];
        if first.status != Returned && way_back.is_some_and(|start| start < first.at) {
            continue;
        }
        // If both sides are signed already, the file brings nothing new to ask about.
        if let Some((kind, later)) = contradicting(first, rest)
            && !(is_signed(earlier) && is_signed(&later))
            && !accepted.contains(&(first.at, first.status))
        {
            return Some(Conflict {
                order: order.clone(),
                kind,
                earlier: keys(earlier),
                later: keys(&later),
                rows: rows
                    .iter()
                    .filter(|(_, at)| *at >= first.at)
                    .map(|(row, _)| *row)
                    .collect(),
            });
        }
    }
    None
}

/// The next conflict of each parcel. Reports that cannot be taken in at all are left to [`super::take_in`].
pub fn find<'a>(
    workspace: &Workspace,
    reports: impl Iterator<Item = &'a ParcelReport>,
    resolutions: &BTreeMap<Subject, Resolution>,
) -> Result<Vec<Conflict>> {
    let mut by_order = BTreeMap::<&Subject, Vec<&ParcelReport>>::new();
    for report in reports {
        by_order.entry(&report.order).or_default().push(report);
    }
    let pending = workspace.pending();
    let mut conflicts = Vec::new();
    for (subject, reports) in by_order {
        let order = consumers::require(&pending, subject)?;
        let Some(mut history) = if_on_this_device(History::read(&pending, &order))? else {
            continue;
        };
        let mut new_rows = Vec::new();
        for report in reports {
            let Ok(at) = resolve(workspace, &order, &report.time, report.country.as_deref()) else {
                continue;
            };
            history.insert(report.entry(at, &history));
            if history.entries[&(at, report.status)].record.is_none() {
                new_rows.push((report.row, at));
            }
        }
        let unresolved = Resolution::default();
        let resolution = resolutions.get(subject).unwrap_or(&unresolved);
        for key in &resolution.overruled {
            history.overrule(*key);
        }
        conflicts.extend(first_conflict(subject, &history, &new_rows, &resolution.accepted));
    }
    Ok(conflicts)
}
