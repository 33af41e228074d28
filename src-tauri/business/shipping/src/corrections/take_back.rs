//! Takes back a record about a shipment, after those that rest on it. A record *rests on* another if it cannot stand
//! without it, as a delivery on its arrival or a goods receipt on its delivery. `is_replaced` tells that the correction
//! enters a new record in place of the wrong one.

use super::cited;
use super::history::{History, journey_time, shipment_in, stop_of};
use crate::receiving::recount::receipt_in;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::translate;
use formats::gazetteer::is_same_place;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::logistics::plan::plan_of;
use systems::logistics::records::Restored;
use systems::shared::amendment::{Amendment, Lifecycle};
use systems::shared::reservation::{Release, bound_by};
use systems::shared::stock::{counting_stock, uses};
use systems::shared::void::Void;
use systems::view::Stage;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::voided::void_of;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::subjects::{creating_record, parse_payload};
use workspace::signing::plan::{Plan, Step};

/// Code points of the reason in an amendment.
const MAX_REASON: usize = 500;

/// Takes back the records that cannot stand without the original.
pub(super) fn dependents(correction: &mut Plan, original: &Step) -> Result<()> {
    let found = match (&original.payload, shipment_in(original)) {
        (Payload::GoodsReceived(receipt), _) => {
            // Receipts add up in their order, so the later ones for this shipment go first.
            let newest_first = goods_receipts(correction.after(), [&receipt.order], &receipt.shipment)?.into_iter();
            newest_first.take_while(|id| *id != original.record.id()).collect()
        }
        (_, Some(shipment)) => resting_on(correction, original, &History::load(correction.after(), &shipment)?)?,
        _ => signed_with_count(correction, original)?,
    };
    found.iter().try_for_each(|id| correction.take_back(id))
}

/// The records to take back first, in that order.
fn resting_on(correction: &Plan, original: &Step, history: &History) -> Result<Vec<Hash>> {
    let id = original.record.id();
    let workspace = correction.after();
    let us = workspace.party();
    let state = &history.state;
    Ok(match &original.payload {
        Payload::ShipmentPlanned(_) => {
            // Everything that happened to the shipment, from its end back to its packing.
            let is_open = |id: Hash| state.exceptions.iter().any(|open| open.record == id);
            let mut all = goods_receipts(workspace, linked_orders(history), &history.subject)?;
            all.extend(history.newest(|record, _| *record.party() == us && is_open(record.id())));
            all.extend(without_ended_offers(history, history.journey()).into_iter().rev());
            all.extend(history.newest(|_, payload| matches!(payload, Payload::Packed(_))));
            all
        }
        Payload::Packed(_) => {
            history.newest(|record, payload| *record.party() == us && matches!(payload, Payload::Delivered(_)))
        }
        Payload::Departed(_) | Payload::Arrived(_) => resting_on_movement(workspace, history, &id)?,
        Payload::Delivered(_) => {
            // Unless a new delivery or the consignee's receipt keeps the goods in stock, they must be unused.
            if !correction.is_replaced && !state.received {
                require_unused(workspace, history)?;
            }
            // The receipts stay if the delivery is entered again.
            let is_dropped = correction.target == Some(id) && !correction.is_replaced;
            if is_dropped {
                goods_receipts(workspace, linked_orders(history), &history.subject)?
            } else {
                Vec::new()
            }
        }
        // Without a delivery, this receipt alone has put the goods in stock.
        Payload::ShipmentReceived(_) if state.stage != Stage::Delivered => {
            require_unused(workspace, history)?;
            Vec::new()
        }
        Payload::CustodyStated(_) | Payload::HandoverAccepted(_) => without_ended_offers(history, history.after(&id)),
        Payload::ExceptionRaised(_) => {
            history.newest(|_, payload| matches!(payload, Payload::ExceptionResolved(ended) if ended.exception == id))
        }
        _ => Vec::new(),
    })
}

fn linked_orders(history: &History) -> impl Iterator<Item = &Subject> {
    history.state.tells.iter().filter(|told| told.is_a(SubjectType::Order))
}

/// Our later reports that depend on a departure or arrival, newest first.
fn resting_on_movement(workspace: &Workspace, history: &History, movement: &Hash) -> Result<Vec<Hash>> {
    let place = history.find(movement).and_then(|(_, payload)| stop_of(payload));
    // A movement that is not in the standing history has been taken back already.
    let place = place.ok_or(ErrorCode::SharedVoidAgain)?;
    let later = history.after(movement);
    let is_last_movement = later.iter().all(|(_, payload)| stop_of(payload).is_none());
    let has_order = linked_orders(history).next().is_some();
    let mut found = Vec::new();
    for (id, payload) in later {
        let is_ours = history
            .find(&id)
            .is_some_and(|(record, _)| *record.party() == workspace.party());
        let depends = match stop_of(payload) {
            // An order keeps only the first report of the goods at its place, so the next one must be entered again.
            Some(stop) => has_order && is_same_place(stop, place),
            // A delivery or change of custody takes place where the last movement has left the goods.
            None => is_last_movement && matches!(payload, Payload::Delivered(_) | Payload::CustodyStated(_)),
        };
        if is_ours && depends {
            found.push(id);
        }
    }
    Ok(found)
}

/// The ids of these events, except offers of a handover that are no longer open.
fn without_ended_offers(history: &History, mut events: Vec<(Hash, &Payload)>) -> Vec<Hash> {
    let open = history.state.offer.as_ref().map(|offer| offer.record);
    events.retain(|(id, payload)| !matches!(payload, Payload::HandoverOffered(_)) || open == Some(*id));
    events.into_iter().map(|(id, _)| id).collect()
}

/// Our goods receipts for a shipment, newest first.
pub(super) fn goods_receipts<'a>(
    workspace: &Workspace,
    orders: impl IntoIterator<Item = &'a Subject>,
    shipment: &Subject,
) -> Result<Vec<Hash>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for order in orders {
        for decoded in pending.history(order)?.iter().rev() {
            let counts = matches!(&decoded.payload, Payload::GoodsReceived(receipt) if receipt.shipment == *shipment);
            let record = &decoded.stored.record;
            if counts && *record.party() == workspace.party() {
                found.push(record.id());
            }
        }
    }
    Ok(found)
}

/// The records that were signed as a result of a count of packages, recognised by its time. The packing and the arrival
/// are among them only if no recount replaces the count.
fn signed_with_count(correction: &Plan, original: &Step) -> Result<Vec<Hash>> {
    let Some((shipment, receipt)) = receipt_in(original) else {
        return Ok(Vec::new());
    };
    let workspace = correction.after();
    // A recount replaces earlier counts, and the records were signed with the first of them.
    let first_counted = match receipt.replaces.iter().flatten().next() {
        Some(first) => Step::read(workspace, first)?.record.claimed(),
        None => original.record.claimed(),
    };
    let history = History::load(workspace, shipment)?;
    let mut found = Vec::new();
    for id in goods_receipts(workspace, linked_orders(&history), shipment)? {
        let step = Step::read(workspace, &id)?;
        let has_its_time = matches!(&step.payload, Payload::GoodsReceived(received) if received.at == receipt.at);
        if has_its_time && step.record.claimed() == first_counted {
            found.push(id);
        }
    }
    found.extend(history.newest(|record, payload| {
        let is_dropped = !correction.is_replaced && record.claimed() == first_counted;
        let time = match payload {
            Payload::Packed(packed) if is_dropped => Some(packed.at.time),
            Payload::Arrived(arrived) if is_dropped => Some(arrived.at.time),
            Payload::ExceptionRaised(raised) => Some(raised.at.time),
            Payload::Delivered(_) | Payload::CustodyStated(_) | Payload::HandoverAccepted(_) => journey_time(payload),
            _ => None,
        };
        record.party() == original.record.party() && record.claimed() >= first_counted && time == Some(receipt.at.time)
    }));
    Ok(found)
}

/// Fails, naming the record, if delivered goods were processed, packed again or written off.
pub(super) fn require_unused(workspace: &Workspace, history: &History) -> Result<()> {
    let shipment = &history.subject;
    // A packing too large for one record reserves its goods in parts, which affects the stock that counts them.
    let is_large = history.state.newest_reservation().is_some();
    let mut stocks = BTreeSet::from([shipment.clone()]);
    for packed in history.records.iter().flat_map(|(_, payload)| uses(payload)) {
        stocks.insert(counting_stock(&workspace.party(), shipment, packed.goods, is_large)?);
    }
    let pending = workspace.pending();
    for stock in &stocks {
        for decoded in pending.history(stock)?.iter().rev() {
            let record = &decoded.stored.record;
            if !uses(&decoded.payload)
                .iter()
                .any(|used| used.received_in == Some(shipment) && used.amount > 0)
            {
                continue;
            }
            let reserved = match decoded.payload.reservation() {
                Some(part) => workspace.pending().state(&part.subject(record.party())?)?,
                None => None,
            };
            let is_released = matches!(reserved.as_deref(), Some(State::Reservation(state)) if state.released);
            // A use that was released or voided has given the goods back.
            if !is_released && void_of(workspace, record)?.is_none() {
                let error = UserError::relayed("logistics.void-used");
                return Err(Step::read(workspace, &record.id())?.in_the_way(workspace, error)?);
            }
        }
    }
    Ok(())
}

/// Plans the records that take back the original itself. Returns `false` if it is not about a shipment.
pub(super) fn original(correction: &mut Plan, original: &Step) -> Result<bool> {
    if let Payload::GoodsReceived(_) = original.payload {
        void_receipt(correction, Void::of(&original.record)?)?;
        return Ok(true);
    }
    let Some(shipment) = shipment_in(original) else {
        return Ok(false);
    };
    let history = History::load(correction.after(), &shipment)?;
    if history.state.stage == Stage::Cancelled && matches!(original.payload, Payload::ShipmentPlanned(_)) {
        return Ok(true);
    }
    if let Some(payload) = cancellation(correction, original, &history)? {
        correction.add(vec![(payload, PrivateValues::new())])?;
        return Ok(true);
    }
    if let Payload::Packed(_) = original.payload {
        require_unused(correction.after(), &history)?;
    }
    let mut void = Void::of(&original.record)?;
    void.restores = history.restored(original).map(Box::new);
    cited::complete_void(correction.after(), &history, &mut void)?;
    correction.add_void(void.clone())?;
    // What one void cannot undo takes a second, marked as the rest.
    if void.overflow().is_some() {
        void.rest = Some(true);
        correction.add_void(void.clone())?;
    }
    release_reservations(correction, &void)?;
    Ok(true)
}

/// Frees the goods that a void packing had reserved.
fn release_reservations(correction: &mut Plan, void: &Void) -> Result<()> {
    let mut releases = Vec::new();
    for reservation in bound_by(&void.original) {
        let payload = creating_record(correction.after(), reservation)?
            .as_ref()
            .and_then(parse_payload);
        let body = payload.as_ref().and_then(Payload::reservation);
        let body = body.ok_or_else(|| ErrorCode::UnknownSubject.with("value", reservation))?;
        releases.push((Payload::PackingReleased(Release(body.clone())), PrivateValues::new()));
    }
    correction.add(releases)?;
    Ok(())
}

/// A plan that no order or contract follows is cancelled instead of voided, so that the shipment can be restored.
fn cancellation(correction: &Plan, original: &Step, history: &History) -> Result<Option<Payload>> {
    let first = match &original.payload {
        Payload::ShipmentPlanned(first) if history.state.tells.is_empty() => first,
        _ => return Ok(None),
    };
    let reason: String = match correction.reason() {
        Some(reason) => reason.chars().take(MAX_REASON).collect(),
        None => translate(
            settings::language(&correction.after().local_store)?,
            "shipments.entered-by-mistake",
            &[],
        ),
    };
    let newest = history.records.iter().rev().find_map(|(_, payload)| plan_of(payload));
    let mut amendment = Amendment::following(history.state.version, newest.unwrap_or(first).clone());
    amendment.lifecycle = Lifecycle::Cancelled;
    amendment.reason = Some(reason);
    Ok(Some(Payload::ShipmentAmended(amendment)))
}

/// Voids a goods receipt, and restores the order's fulfilment from before it.
fn void_receipt(correction: &mut Plan, mut void: Void) -> Result<()> {
    if let Payload::GoodsReceived(receipt) = &*void.original
        && let Some(State::Order(order)) = correction.after().pending().state(&receipt.order)?.as_deref()
    {
        let fulfilment = Lookups::run(|lookups| {
            order.fulfilment_before(receipt, &|part: &Subject| {
                lookups.value(correction.after().pending().state(part))
            })
        })??;
        void.restores = fulfilment.map(|_| {
            Box::new(Restored {
                fulfilment,
                ..Restored::default()
            })
        });
    }
    correction.add_void(void)
}
