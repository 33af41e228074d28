//! Remembers what an endpoint has sent about a number, and which of it each shipment has used.
//!
//! The number is that of a container, booking or bill of lading. A shipment has *used* an event once the status import
//! has dealt with it. An event that happened is kept when the carrier stops listing it, for shipments entered later.

use super::voyages::{LEAD_MILLIS, SAME_VOYAGE_MILLIS, millis_of};
use crate::history::marks;
use base::convert::parse_subject;
use base::error::Result;
use formats::status_words::StatusKind;
use ledger::{DAY_MILLIS, Hash, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use shipping::journey::types::StatusEvent;
use shipping::tracking::carried::CarriedShipment;
use shipping::tracking::types::{StatusLine, StatusOutcome};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// How long the events of a number outlive its last open shipment, which may be entered again.
const RETENTION_MILLIS: i64 = 30 * DAY_MILLIS;

/// An event with the identity that its endpoint gives it.
pub(super) type Identified = (String, StatusEvent);

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Sent {
    /// The shipments that got the events, as earlier releases stored them in place of `used`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    shipments: Option<BTreeSet<String>>,
    /// Shipment number → the identities of the events that it has used. These are not passed on again, since an old
    /// ETA must not replace one that a person has entered since.
    #[serde(default)]
    used: Option<BTreeMap<String, BTreeSet<String>>>,
    /// Shipment number → the record that last removed the shipment. `used` counts from then.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    removals: BTreeMap<String, Hash>,
    /// The events that the endpoint has corrected under another identity.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    replaced: BTreeSet<String>,
    /// Since when no open shipment has the number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    closed: Option<Time>,
    /// The spelling under which the endpoint knows the number, if that is not ours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) spelling: Option<String>,
    /// By identity.
    #[serde(flatten)]
    pub(super) events: BTreeMap<String, StatusEvent>,
}

/// Forgets the events of a number once no shipment has had it for [`RETENTION_MILLIS`].
pub(super) fn expire(workspace: &Workspace, namespace: &str, number: &str, now: Time) -> Result<()> {
    let mut sent: Sent = super::load(workspace, namespace, number)?;
    match sent.closed {
        Some(closed) if closed.plus_millis(RETENTION_MILLIS) < now => {
            workspace.local_store.delete(namespace, number)?
        }
        Some(_) => {}
        None => {
            sent.closed = Some(now);
            workspace.local_store.put(namespace, number, &json!(sent))?;
        }
    }
    Ok(())
}

/// The record that last voided a shipment or undid its import.
fn last_removal(pending: &PendingView<'_>, shipment: &CarriedShipment) -> Result<Option<Hash>> {
    let removes = |payload: &Payload| {
        marks::removes(payload)
            || payload
                .void()
                .is_some_and(|void| matches!(*void.original, Payload::ShipmentPlanned(_)))
    };
    let history = pending.signed_history(&parse_subject(&shipment.subject)?)?;
    let found = history.iter().rfind(|record| removes(&record.payload));
    Ok(found.map(|record| record.stored.record.id()))
}

/// Whether the newly listed event corrects the `old` one, which is not listed any more. Some endpoints give a corrected
/// event a new identity, so the two are matched by kind, place, container and voyage. Events of the kind `Other` are
/// told apart by their text.
fn corrects(new: &StatusEvent, old: &StatusEvent) -> bool {
    let times = millis_of(new).zip(millis_of(old));
    let containers = new.container.as_ref().zip(old.container.as_ref());
    new.kind == old.kind
        && new.place == old.place
        && (new.kind != StatusKind::Other || new.text == old.text)
        && containers.is_none_or(|(new, old)| new == old)
        && times.is_none_or(|(new, old)| (new - old).abs() <= SAME_VOYAGE_MILLIS)
}

impl Sent {
    /// Notes which shipments have the number now. One that was removed and entered again has used nothing.
    pub(super) fn follow(&mut self, workspace: &Workspace, shipments: &[&CarriedShipment]) -> Result<()> {
        self.closed = None;
        self.upgrade(shipments);
        let pending = workspace.pending();
        for shipment in shipments {
            if let Some(removal) = last_removal(&pending, shipment)?
                && self.removals.insert(shipment.number.clone(), removal) != Some(removal)
            {
                self.used.get_or_insert_default().remove(&shipment.number);
            }
        }
        Ok(())
    }

    /// Earlier releases did not note what they used. Only forecasts do harm when repeated, so all else is offered again.
    fn upgrade(&mut self, shipments: &[&CarriedShipment]) {
        if self.used.is_some() {
            return;
        }
        // Nor did they note which of two versions is the correction, so only the one that is still listed counts.
        for (id, old) in &self.events {
            if self
                .events
                .values()
                .any(|new| new.time != old.time && corrects(new, old))
            {
                self.replaced.insert(id.clone());
            }
        }
        let served = self.shipments.take();
        let used = self.used.get_or_insert_default();
        for shipment in shipments {
            if served.as_ref().is_none_or(|served| served.contains(&shipment.number)) {
                let from = shipment
                    .start
                    .or(shipment.entered)
                    .map(|start| start.millis() - LEAD_MILLIS);
                let forecasts = self
                    .events
                    .iter()
                    .filter(|(_, event)| event.kind.is_forecast() && millis_of(event) >= from);
                used.insert(shipment.number.clone(), forecasts.map(|(id, _)| id.clone()).collect());
            }
        }
    }

    /// Notes an answer. Returns its events, and the earlier ones that the endpoint has stopped listing, except forecasts.
    pub(super) fn merge(&mut self, answer: Vec<Identified>) -> Vec<Identified> {
        let mut unlisted = self.events.clone();
        let listed = Vec::from_iter(answer.into_iter().filter_map(|(id, event)| self.note(id, event)));
        let mut appeared = Vec::new();
        for (id, event) in &listed {
            self.replaced.remove(id);
            if unlisted.remove(id).is_none() {
                appeared.push(event);
            }
        }
        unlisted.retain(|_, old| !old.kind.is_forecast() && !old.withdrawn);
        for (id, old) in &unlisted {
            if appeared.iter().any(|new| corrects(new, old)) {
                self.replaced.insert(id.clone());
            }
        }
        unlisted.retain(|id, _| !self.replaced.contains(id));
        listed.into_iter().chain(unlisted).collect()
    }

    /// Stores an event. If it is new or has changed, every shipment may use it again.
    fn note(&mut self, id: String, event: StatusEvent) -> Option<Identified> {
        let event = match (event.withdrawn, self.events.get(&id)) {
            // A withdrawal may carry only the identity, so the details come from the stored event.
            (true, Some(earlier)) => StatusEvent {
                withdrawn: true,
                ..earlier.clone()
            },
            // An unreadable withdrawal of an unknown event takes nothing back.
            (true, None) if event.error.is_some() => return None,
            // Its position in the answer is no part of an event.
            _ => StatusEvent { row: 0, ..event },
        };
        // Only these members are compared, since stored events may lack the others or word them differently.
        let is_known = self.events.insert(id.clone(), event.clone()).is_some_and(|earlier| {
            (earlier.kind, earlier.withdrawn, &earlier.time, &earlier.place)
                == (event.kind, event.withdrawn, &event.time, &event.place)
                && (earlier.conveyance.is_none() || earlier.conveyance == event.conveyance)
        });
        if !is_known {
            for used in self.used.get_or_insert_default().values_mut() {
                used.remove(&id);
            }
        }
        Some((id, event))
    }

    pub(super) fn is_used(&self, id: &str, shipment: &CarriedShipment) -> bool {
        let used = self.used.as_ref().and_then(|used| used.get(&shipment.number));
        used.is_some_and(|used| used.contains(id))
    }

    /// Notes which of the offered events the status pipeline has used. The next poll offers the others again, except a
    /// forecast in conflict, which is left to a person.
    pub(super) fn settle(&mut self, offered: Vec<Identified>, lines: &[StatusLine]) {
        for (id, event) in offered {
            let is_used = lines
                .iter()
                .filter(|line| line.event == event)
                .any(|line| match line.outcome {
                    StatusOutcome::New | StatusOutcome::Repeat => line.shipment.is_some(),
                    StatusOutcome::Conflict => event.kind.is_forecast(),
                    StatusOutcome::Unmatched => false,
                });
            if is_used && let Some(number) = event.number {
                self.used.get_or_insert_default().entry(number).or_default().insert(id);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unlisted_event_stays_unless_it_was_corrected() {
        let gate_out = |day: &str| {
            let event = StatusEvent {
                kind: StatusKind::GateOut,
                time: format!("2027-{day}T08:00:00Z"),
                ..StatusEvent::default()
            };
            (day.to_owned(), event)
        };
        for (case, answers, expected) in [
            ("corrected", ["03-01", "03-02"], "03-02"),
            ("happened twice", ["03-01 03-02", "03-02"], "03-01 03-02"),
            ("next voyage", ["03-01", "06-01"], "03-01 06-01"),
        ] {
            let mut sent = Sent::default();
            for answer in answers {
                sent.merge(answer.split(' ').map(gate_out).collect());
            }
            let kept = Vec::from_iter(sent.merge(Vec::new()).into_iter().map(|(id, _)| id));
            assert_eq!(kept.join(" "), expected, "{case}");
        }
    }
}
