//! Signs a parcel's new tracking events. They are private fields of the shipment's departure or delivery record if one
//! is due, and otherwise of an annotation on the order.

use super::history::{Entry, History, LABEL_FIELD};
use super::numbers::lost_number;
use crate::selection::{self, Signed};
use base::error::Result;
use ledger::Hash;
use serde_json::json;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Arrived, Delivered, Departed};
use systems::logistics::state::Stage;
use systems::shared::goods::EventTime;
use systems::{Payload, State};
use trade::consumers::types::{ConsumerOrder, ParcelEvent, ParcelNumbers, ParcelStage, ParcelStatus};
use trade::consumers::{self, EVENTS_FIELD, PLACES_FIELD};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::records::details::Change;
use workspace::signing::plan::Plan;

/// The private fields that store entries. Places, wordings and file names are left out once the consumer is erased.
fn fields(order: &ConsumerOrder, entries: &[&Entry]) -> PrivateValues {
    let mut private = PrivateValues::new();
    private.insert(EVENTS_FIELD.to_owned(), json!(entries));
    let mut wordings = Vec::from_iter(
        entries
            .iter()
            .map(|entry| [entry.wording.place.as_str(), &entry.wording.text]),
    );
    // The file names follow the wordings in the same field, so that one erasure destroys both.
    wordings.extend(entries.iter().map(|entry| ["", entry.source.as_str()]));
    if order.consumer.is_some() && wordings.iter().flatten().any(|text| !text.is_empty()) {
        private.insert(PLACES_FIELD.to_owned(), json!(wordings));
    }
    private
}

pub(super) fn is_delivered(events: &[ParcelEvent]) -> bool {
    events
        .last()
        .is_some_and(|event| event.status == ParcelStatus::Delivered)
}

/// The departure, or arrival and delivery, that the events call for and the shipment lacks. Their places come from the
/// shipment's plan, which names only countries.
fn movements(pending: &PendingView<'_>, order: &ConsumerOrder, events: &[ParcelEvent]) -> Result<Vec<Payload>> {
    let event = if is_delivered(events) {
        events.last()
    } else {
        events.iter().find(|event| event.status != ParcelStatus::Announced)
    };
    let (Some(shipment), Some(event), ParcelStage::Shipped) = (order.shipment.clone(), event, order.stage) else {
        return Ok(Vec::new());
    };
    // With its lot unknown a shipment is not packed, and so cannot move. Naming the lot signs these records.
    let Some(found) = pending.find(&shipment)?.filter(|_| !order.is_lot_unknown()) else {
        return Ok(Vec::new());
    };
    let leg = found
        .records
        .iter()
        .rev()
        .find_map(|decoded| plan_of(&decoded.payload)?.legs.last());
    let (State::Shipment(state), Some(leg)) = (&*found.entry.state, leg) else {
        return Ok(Vec::new());
    };
    // A parcel may be entered after it has left, and the rules keep a shipment's records in order.
    let time = event.at.min(pending.workspace.clock.now());
    let at = EventTime {
        time: time.max(state.last.unwrap_or(time)),
        zone: "+00:00".to_owned(),
    };
    let mode = leg.mode;
    let reported = Some(true);
    let packages = state.packages;
    Ok(if is_delivered(events) {
        let place = leg.to.clone();
        let arrived = Arrived {
            shipment: shipment.clone(),
            place: place.clone(),
            at: at.clone(),
            mode,
            reported,
        };
        vec![
            Payload::Arrived(arrived),
            Payload::Delivered(Delivered {
                shipment,
                place,
                at,
                packages,
            }),
        ]
    } else if state.stage == Stage::Packed {
        let place = leg.from.clone();
        vec![Payload::Departed(Departed {
            shipment,
            place,
            at,
            mode,
            conveyance: None,
            seals: Vec::new(),
            reported,
        })]
    } else {
        Vec::new()
    })
}

/// The delivery record on the ledger, if the events contradict it.
fn wrong_delivery(order: &ConsumerOrder, history: &History) -> Option<Hash> {
    let is_wrong = order.stage == ParcelStage::Delivered && !is_delivered(&history.events());
    history.delivery.filter(|_| is_wrong)
}

/// The fields of the unsigned entries, and of those on a record that is voided.
fn unsigned_fields(order: &ConsumerOrder, history: &History, voided: Option<Hash>) -> PrivateValues {
    let all = history.entries.values().chain(&history.superseded);
    let entries = all.filter(|entry| entry.record.is_none() || entry.record == voided);
    fields(order, &Vec::from_iter(entries))
}

fn void_delivery(workspace: &Workspace, delivery: &Hash, note: Change) -> Result<Signed> {
    let mut correction = Plan::new(workspace);
    correction.take_back(delivery)?;
    correction.add(vec![note])?;
    correction.into_records()
}

/// The records of the unsigned entries. A delivery that no longer holds is voided, and its entries are kept.
pub(super) fn sign(
    pending: &PendingView<'_>,
    composer: &mut Composer<'_>,
    order: &ConsumerOrder,
    history: &History,
) -> Result<Signed> {
    let workspace = pending.workspace;
    let wrong = wrong_delivery(order, history);
    let private = unsigned_fields(order, history, wrong);
    if let Some(delivery) = wrong {
        return void_delivery(workspace, &delivery, consumers::annotate(&order.order, private));
    }
    let movements = movements(pending, order, &history.events())?.into_iter();
    let mut changes = Vec::from_iter(movements.map(|payload| (payload, PrivateValues::new())));
    match changes.last_mut() {
        Some((_, fields)) => *fields = private,
        None => changes.push(consumers::annotate(&order.order, private)),
    }
    selection::sign(workspace, composer, &changes)
}

/// The departure or delivery that the stored statuses call for, if any.
pub(crate) fn sign_movements(
    pending: &PendingView<'_>,
    composer: &mut Composer<'_>,
    order: &ConsumerOrder,
) -> Result<Signed> {
    let history = History::read(pending, order)?;
    if movements(pending, order, &history.events())?.is_empty() {
        return Ok(Signed::default());
    }
    sign(pending, composer, order, &history)
}

struct Renumbering {
    /// The annotation with the order's new numbers.
    note: Change,
    /// The resulting history, if a number is replaced.
    history: Option<History>,
}

fn renumber(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    numbers: &ParcelNumbers,
    keeps_reports: bool,
) -> Result<Renumbering> {
    let (annotation, mut private) = consumers::set_numbers(order, numbers);
    if lost_number(order, numbers).is_none() {
        return Ok(Renumbering {
            note: (annotation, private),
            history: None,
        });
    }
    let mut history = History::read_with_wording(pending, order)?;
    history.replace_number(keeps_reports);
    private.insert(LABEL_FIELD.to_owned(), json!(history.label));
    Ok(Renumbering {
        note: (annotation, private),
        history: Some(history),
    })
}

/// The annotation with numbers that a shop reports. The parcel keeps its status until one is reported for the new
/// number.
pub fn set_numbers(pending: &PendingView<'_>, order: &ConsumerOrder, numbers: &ParcelNumbers) -> Result<Change> {
    let keeps_reports = true;
    Ok(renumber(pending, order, numbers, keeps_reports)?.note)
}

/// The records of an order's new numbers. A delivery that was reported for a replaced one is voided.
pub(crate) fn sign_numbers(
    pending: &PendingView<'_>,
    composer: &mut Composer<'_>,
    order: &ConsumerOrder,
    numbers: &ParcelNumbers,
    keeps_reports: bool,
) -> Result<Signed> {
    let Renumbering { mut note, history } = renumber(pending, order, numbers, keeps_reports)?;
    if let Some(history) = history
        && let Some(delivery) = wrong_delivery(order, &history)
    {
        let (_, private) = &mut note;
        private.extend(unsigned_fields(order, &history, Some(delivery)));
        return void_delivery(pending.workspace, &delivery, note);
    }
    selection::sign(pending.workspace, composer, &[note])
}
