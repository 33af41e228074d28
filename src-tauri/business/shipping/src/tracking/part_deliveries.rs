//! Keeps the delivery of some packages from counting as that of the whole shipment.
//!
//! If 10 packages were sent and a source reports 6 delivered on Monday and 4 on Tuesday, only Tuesday's line delivers
//! the shipment. With Monday's line alone, a person has to decide.

use super::intake::Taken;
use super::matching::{Lines, Matched};
use super::types::StatusLine;
use crate::journey::Journey;
use base::error::ErrorCode;
use formats::status_words::StatusKind;
use ledger::Time;
use std::collections::{BTreeMap, BTreeSet};

/// The time and number of packages of a delivery that states a count. A container's delivery is not judged by count.
fn counted(line: &StatusLine) -> Option<(Time, u64)> {
    let event = &line.event;
    let is_delivery = event.kind == StatusKind::Delivered && event.container.is_none() && !event.withdrawn;
    let packages = event.packages.filter(|_| is_delivery)?;
    Some((line.reported.as_ref()?.at.time, packages.into()))
}

/// For each source row with a counted delivery, the packages of all shipments that it matches. A master waybill
/// matches several.
pub(super) struct PackagesSent(BTreeMap<u32, u64>);

impl PackagesSent {
    pub(super) fn of(shipments: &[Matched]) -> Self {
        let mut sent = BTreeMap::<u32, u64>::new();
        for one in shipments {
            for (_, line) in one.lines.iter().filter(|(_, line)| counted(line).is_some()) {
                *sent.entry(line.event.row).or_default() += u64::from(one.journey.packages);
            }
        }
        Self(sent)
    }

    /// The outcome of a delivery that leaves packages outstanding: a repeat if another delivery completes the shipment,
    /// and otherwise a conflict. `None` for any other line.
    pub(super) fn hold_back(&self, journey: &Journey, lines: &Lines, line: &StatusLine) -> Option<Taken> {
        let (time, _) = counted(line)?;
        let sent = *self.0.get(&line.event.row)?;
        // A set, so that a row which the source lists twice counts once.
        let parts = BTreeSet::from_iter(lines.iter().filter_map(|(_, other)| counted(other)));
        let delivered: u64 = parts.iter().filter(|(at, _)| *at <= time).map(|(_, count)| count).sum();
        if delivered >= sent {
            return None;
        }
        let is_completed = parts.iter().map(|(_, count)| count).sum::<u64>() >= sent
            || journey
                .reports()
                .iter()
                .any(|known| known.kind() == StatusKind::Delivered);
        if is_completed {
            return Some(Taken::Repeat(None));
        }
        let reason = ErrorCode::StatusPartDelivery
            .with("value", delivered)
            .with("expected", sent);
        Some(Taken::conflict(reason, None, true))
    }
}
