//! States a shipment's history as events that another shipment can take in.

use crate::journey::types::StatusEvent;
use base::error::Result;
use formats::status_words::StatusKind;
use ledger::Subject;
use systems::shared::goods::{EventTime, Place};
use workspace::query::pending::PendingView;

/// The statuses of each container. Free text is left out: it was not written for the recipient.
pub fn as_events(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<StatusEvent>> {
    let progress = super::progress(pending, shipment)?.unwrap_or_default();
    let mut events = Vec::new();
    for container in &progress.containers {
        let event = |kind: StatusKind, place: &Option<Place>, at: &EventTime| StatusEvent {
            // An event without a number is for the whole shipment, which suits a single container.
            container: container.container.clone().filter(|_| progress.containers.len() > 1),
            kind,
            place: place.clone(),
            time: event_time(at),
            ..StatusEvent::default()
        };
        for line in &container.history {
            // The recipient has its own packing, `Other` is only free text, and just the current ETA is passed on.
            if !matches!(line.kind, StatusKind::Packed | StatusKind::Other | StatusKind::Eta) {
                events.push(StatusEvent {
                    conveyance: line.conveyance.clone(),
                    ..event(line.kind, &line.place, &line.at)
                });
            }
        }
        if let Some(eta) = container.eta.as_ref().filter(|_| progress.port_of_discharge.is_some()) {
            events.push(event(StatusKind::Eta, &progress.port_of_discharge, eta));
        }
    }
    Ok(events)
}

/// Formats a time for a [`StatusEvent`]: RFC 3339, with the event's own offset if that can be read.
pub fn event_time(at: &EventTime) -> String {
    let local =
        chrono::DateTime::from_timestamp_millis(at.time.millis()).zip(at.zone.parse::<chrono::FixedOffset>().ok());
    local.map_or_else(
        || at.time.to_string(),
        |(time, zone)| time.with_timezone(&zone).to_rfc3339(),
    )
}
