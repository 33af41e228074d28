//! Takes in a line of text that cancels the last event of a container. Unlike a retraction it has a time of its own,
//! so a person decides whether that event is meant.

use super::intake::{Intake, Sink, Taken};
use crate::journey::log::Report;
use base::error::{ErrorCode, Result};
use formats::status_words::{StatusKind, cancelled_kind};

impl<S: Sink> Intake<'_, S> {
    /// The container's latest event, if the report's text cancels an event of that kind at that place.
    pub(super) fn cancelled_by(&self, report: &Report) -> Option<Report> {
        if report.kind() != StatusKind::Other || report.by_hand {
            return None;
        }
        let kind = cancelled_kind(report.status.text.as_deref()?)?;
        let mut earlier = self.journey.reports();
        earlier.retain(|known| {
            let is_own = self.journey.has_same_cargo(known, report);
            is_own && known.is_actual() && known.kind() != StatusKind::Other && known.time() <= report.time()
        });
        let last = earlier.into_iter().max_by_key(Report::time)?;
        let is_there = report.place().is_none() || last.is_at(report.place());
        (last.kind() == kind && is_there).then_some(last)
    }

    /// Removes the cancelled event from the log if the source may overwrite, and otherwise reports a conflict.
    pub(super) fn cancel(&mut self, cancelled: &Report, report: Report) -> Result<Taken> {
        use StatusKind::{Arrived, Delivered, Departed, Held, Released, Rolled};
        // An event with a ledger record of its own, or whose time was used to sign a movement (`stands_in`), can be
        // corrected only on the shipment's page.
        let has_record = cancelled.stands_in
            || matches!(
                cancelled.kind(),
                Arrived | Delivered | Departed | Held | Released | Rolled
            );
        let is_meant = |known: &Report| known.container == cancelled.container && cancelled.covers(known);
        let is_removable = !has_record && self.journey.log.entries.iter().any(is_meant);
        if !(self.overwrite && is_removable) {
            return Ok(Taken::conflict(
                ErrorCode::StatusWithdrawn,
                Some(&cancelled.status),
                is_removable,
            ));
        }
        // The log remembers the removal, since later sheets repeat the event.
        self.journey.log.remove(is_meant);
        self.log(report)
    }
}
