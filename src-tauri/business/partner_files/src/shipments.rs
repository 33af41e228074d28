//! Enters the shipment in a partner's file as our own, and follows its plan and its statuses in later files. `ours` is
//! our subject for it and `theirs` the sender's. A `Link` remembers what this sender stated last, so that only its
//! changes are applied; `is_source` means that its file created our shipment. The *thread* identifies a shipment across
//! ledgers. Pairs (`sides`, `third_parties`) hold the consignor and then the consignee.

use super::advice::{Lot, PLAN_FIELDS, Shipment, Side};
use super::describe::next_version;
use super::file::unreadable;
use super::intake::{Intake, SenderStatuses, entry};
use super::late_lots::Cause;
use super::links::{Link, Links, Standing, Target, is_among};
use super::plans::{self, Adopted};
use super::returns::{self, Returned};
use super::types::{EntryKind, PartnerFileChoices, PartnerFileOutcome as Outcome};
use super::{documents, late_lots, late_orders, late_shipments, lots, numbers, order_threads, receipts, third_firms};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use goods::supply_chain::foreign_keys::{foreign_key, own_subject};
use ledger::Subject;
use serde_json::{Map, Value, json};
use shipping::journey::types::StatusEvent;
use std::collections::BTreeSet;
use systems::logistics::records::ShipmentPlanned;
use systems::logistics::view::MovementKind;
use systems::parties::records::Role;
use systems::shared::goods::PartyRef;
use systems::view::Stage;
use systems::{Payload, State, SubjectType};
use trade::purchases::advised_packing::{AdvisedMass, AdvisedPacking};
use trade::shipments::stated_route::{AdvisedWithoutMode, is_planned_without_mode};
use workspace::query::{names, shipments};
use workspace::records::details;

/// The statuses that become corrections when a later file omits them.
const MOVEMENTS: [StatusKind; 3] = [StatusKind::Departed, StatusKind::Arrived, StatusKind::Delivered];

/// A plan with these members set, or removed where they are null.
fn patched(mut plan: Value, members: Map<String, Value>) -> Result<ShipmentPlanned> {
    if let Some(plan) = plan.as_object_mut() {
        plan.extend(
            members
                .into_iter()
                .filter(|(name, _)| PLAN_FIELDS.contains(&name.as_str())),
        );
        plan.retain(|_, value| !value.is_null());
    }
    base::json::from_value(plan).map_err(unreadable)
}

/// Our shipment that the sender knows, or else the one that another partner has sent us of the same goods.
fn find(intake: &mut Intake<'_>, shipment: &Shipment) -> Result<Option<Subject>> {
    if let Some(ours) = intake.find(&shipment.ids)? {
        return Ok(Some(ours));
    }
    let workspace = intake.plan.after();
    match details::read::<Target>(workspace, &foreign_key(workspace, &shipment.thread.to_string())?)? {
        Some(Target(ours)) if Links::read(workspace, &ours)?.thread == Some(shipment.thread) => {
            if Links::read(workspace, &ours)?.of(&intake.partner).is_none() {
                intake
                    .report
                    .warnings
                    .push(ErrorCode::PartnerFileJoins.with("number", names::number_of(&ours)));
            }
            Ok(Some(ours))
        }
        _ => Ok(None),
    }
}

/// Notes that these values of the plan came from the sender.
fn adopt(intake: &mut Intake<'_>, shipment: &Shipment, values: &Map<String, Value>) -> Result<()> {
    let (key, mut adopted) = Adopted::read(intake.plan.after(), &intake.partner, &shipment.thread)?;
    adopted.add(values);
    intake.store(&key, &adopted)
}

/// The consignor and the consignee, added where they are new, and the orders that a forwarder's file leads to.
fn sides_and_orders(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    third_parties: [Option<Subject>; 2],
) -> Result<([Option<PartyRef>; 2], BTreeSet<Subject>)> {
    let file = intake.file;
    let stated = file.advice.head.sides.iter().flatten();
    let mut sides = third_parties.map(|known| known.map(PartyRef::Partner));
    for (side, ours) in stated.clone().zip(&mut sides) {
        match side {
            Side::Sender => *ours = Some(intake.sender.clone()),
            Side::Recipient => *ours = Some(PartyRef::Party(intake.plan.after().party())),
            Side::Other(_) => {}
        }
    }
    let orders = order_threads::find(intake.plan.after(), &shipment.order_threads, &mut sides)?;
    for ((side, ours), role) in stated.zip(&mut sides).zip([Role::Exporter, Role::Buyer]) {
        if let (Side::Other(firm), None) = (side, &*ours) {
            let added = numbers::add_partner(intake.plan, file, firm, role)?;
            *ours = Some(PartyRef::Partner(added));
        }
    }
    Ok((sides, orders))
}

/// Plans a new shipment of ours from the file. Goods that come back have our customer as their consignor.
fn create(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    third_parties: [Option<Subject>; 2],
    returned: &Returned,
) -> Result<Subject> {
    // A customer's letter only answers a shipment of ours, so we have lost that one.
    if let Some(ours) = shipment.ids.yours.as_ref().filter(|_| shipment.plan.is_empty()) {
        return Err(ErrorCode::PartnerFileShipmentLost.with("number", names::number_of(ours)));
    }
    let (mut sides, mut orders) = sides_and_orders(intake, shipment, third_parties)?;
    if let Some(customer) = returned.customer(intake.plan.after())? {
        let [consignor, _] = &mut sides;
        *consignor = Some(customer);
    }
    for order in &shipment.orders {
        match intake.find(order)? {
            Some(ours) => orders.extend([ours]),
            // Only as consignor or consignee should we have the order; a forwarder does not miss it.
            None if sides.contains(&Some(PartyRef::Party(intake.plan.after().party()))) => {
                intake
                    .report
                    .warnings
                    .push(ErrorCode::PartnerFileOrderMissing.with("number", names::number_of(&order.id)));
                late_orders::note_missing(intake, &order.id, &shipment.ids.id)?;
            }
            None => {}
        }
    }
    let number = numbers::document(
        intake.plan.after(),
        SubjectType::Shipment,
        "IN",
        &shipment.thread.to_string(),
    )?;
    let plan = json!({
        "number": number,
        "consignor": sides.first(),
        "consignee": sides.last(),
        "forwarder": shipment.is_booking.then(|| PartyRef::Party(intake.plan.after().party())),
        "orders": Some(&orders).filter(|orders| !orders.is_empty()),
        "reference": shipment.reference.clone().unwrap_or_else(|| names::number_of(&shipment.ids.id)),
    });
    let planned = patched(plan, shipment.plan.clone())?;
    let lacks_mode = is_planned_without_mode(&names::number_of(&shipment.ids.id), &planned.legs);
    // Our own number for it may look like that of a goods receipt's shipment.
    let seems_to_lack_mode = is_planned_without_mode(&number, &planned.legs);
    let planned = Payload::ShipmentPlanned(planned);
    intake.plan.add(vec![(planned, plans::freight_in(&shipment.plan))])?;
    adopt(intake, shipment, &shipment.plan)?;
    let ours = own_subject(intake.plan.after(), SubjectType::Shipment, &number)?;
    if lacks_mode || seems_to_lack_mode {
        intake.store(&ours, &AdvisedWithoutMode(lacks_mode))?;
    }
    intake.store(
        &foreign_key(intake.plan.after(), &shipment.thread.to_string())?,
        &Target(ours.clone()),
    )?;
    Ok(ours)
}

/// Applies what the sender has changed of the plan.
fn amend(intake: &mut Intake<'_>, ours: &Subject, shipment: &Shipment, link: &mut Link) -> Result<Outcome> {
    let before = link.stated.clone();
    let workspace = intake.plan.after();
    let Some(mut next) = next_version(workspace, ours)? else {
        return Ok(Outcome::Same);
    };
    let mut changed = link.restate(shipment.plan.clone());
    let our_plan = json!(next.details);
    let freight = plans::freight(workspace, ours)?;
    let current = |name: &String| freight.get(name).unwrap_or(&our_plan[name]).clone();
    // A value that only echoes what we told the sender may be out of date, so it changes nothing.
    changed.retain(|name, value| !shipment.repeated.contains(name) && current(name) != *value);
    if before.is_empty() {
        // The first file of a second partner may be behind the other's, so it only fills gaps.
        changed.retain(|name, _| current(name).is_null() || (name == "eta" && !shipment.events.is_empty()));
        changed.retain(|_, value| !value.is_null());
    }
    // If we have packed the shipment, our packing decides these values.
    if !shipments::shipment_view(&workspace.pending(), ours)?
        .packages
        .is_empty()
    {
        let contradictions = plans::contradictions(workspace, ours, &changed)?;
        intake.report.warnings.extend(contradictions);
        changed.retain(|name, _| name != "cargo" && !plans::PACKED_FIELDS.contains(&name.as_str()));
    }
    let mut plan = patched(our_plan, changed.clone())?;
    if shipment.is_booking && link.is_source {
        plan.forwarder = Some(PartyRef::Party(workspace.party()));
    }
    let private = plans::freight_in(&changed);
    if plan == next.details && private.is_empty() {
        return Ok(Outcome::Same);
    }
    next.details = plan;
    let amended = intake
        .plan
        .add(vec![(Payload::ShipmentAmended(next), private)])
        .map(drop);
    let is_amended = intake.or_warn(ours, amended)?;
    if is_amended {
        return adopt(intake, shipment, &changed).map(|()| Outcome::Changed);
    }
    // The amendment was refused. Forgetting the new values makes the next file try again.
    link.stated = before;
    Ok(Outcome::Same)
}

/// Follows the sender's cancellation only if our shipment came from its file and is no return that we have counted. A
/// forwarder that drops its job, for example, does not cancel our shipment.
fn cancel(intake: &mut Intake<'_>, ours: &Subject, link: &Link) -> Result<Outcome> {
    let number = names::number_of(ours);
    let history = intake.plan.after().pending().history(ours)?;
    let may_cancel = link.is_source && !returns::is_counted(intake.plan.after(), ours, link)?;
    let Some(plan) = history.first().filter(|_| may_cancel) else {
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileCancelledThere.with("number", number));
        return Ok(Outcome::Same);
    };
    intake.plan.take_back(&plan.stored.record.id())?;
    intake
        .report
        .warnings
        .push(ErrorCode::PartnerFileChangesOurs.with("number", number));
    Ok(Outcome::Cancelled)
}

/// A delivery can only be voided, which no status does. One that we have counted ourselves stays.
fn void_delivery(intake: &mut Intake<'_>, ours: &Subject) -> Result<()> {
    let view = shipments::shipment_view(&intake.plan.after().pending(), ours)?;
    let delivery = view
        .movements
        .iter()
        .find(|moved| moved.event == MovementKind::Delivered);
    if let Some(record) = delivery.and_then(|moved| moved.record.parse().ok())
        && shipping::receiving::outcome::own_receipt(intake.plan.after(), ours)?.is_none()
    {
        let voided = intake.plan.take_back(&record);
        intake.or_warn(ours, voided)?;
    }
    Ok(())
}

/// Collects the sender's statuses under our shipment number, to apply after signing. A movement that an earlier file
/// stated and this one lacks becomes a correction: it is redated or withdrawn.
fn note_events(intake: &mut Intake<'_>, ours: &Subject, shipment: &Shipment, link: &mut Link) -> Result<()> {
    let as_ours = |event: &StatusEvent| StatusEvent {
        number: Some(names::number_of(ours)),
        container: event.container.clone(),
        kind: event.kind,
        place: event.place.clone(),
        time: event.time.clone(),
        conveyance: event.conveyance.clone(),
        ..StatusEvent::default()
    };
    let held = shipping::containers::events::as_events(&intake.plan.after().pending(), ours)?;
    let is_new = |event: &&StatusEvent| !is_among(&link.events, event);
    intake.report.events = saturating_u32(shipment.events.iter().filter(is_new).count() as u64);
    // An estimate that is merely repeated must not replace a later one.
    let stated = shipment
        .events
        .iter()
        .filter(|event| !event.kind.is_forecast() || is_new(event));
    let dropped = link
        .events
        .iter()
        .rev()
        .filter(|event| MOVEMENTS.contains(&event.kind))
        .filter(|event| !is_among(&shipment.events, event) && !is_among(&shipment.repeated_events, event))
        // Another partner may have taken it back first.
        .filter(|event| held.iter().any(|one| one.kind == event.kind));
    // What the sender has lost in a restore, it has not withdrawn.
    let has_forgotten = documents::has_forgotten(intake.file, link);
    let dropped = dropped.filter(|_| !has_forgotten);
    // The statuses of a container that was split off have gone with it.
    let plan = next_version(intake.plan.after(), ours)?.map(|next| next.details);
    let has_container = |number: &String| {
        plan.iter()
            .flat_map(ShipmentPlanned::containers)
            .any(|one| one == number)
    };
    let dropped = dropped.filter(|event| event.container.as_ref().is_none_or(has_container));
    // Plain evidence has no statuses of single containers.
    let dropped = dropped.filter(|event| !intake.file.is_plain || event.container.is_none());
    let correction = |old: &StatusEvent| {
        let mut new = shipment.events.iter().filter(is_new);
        let redated =
            new.find(|event| (event.kind, &event.place, &event.container) == (old.kind, &old.place, &old.container));
        StatusEvent {
            withdrawn: redated.is_none(),
            ..as_ours(redated.unwrap_or(old))
        }
    };
    let corrections: Vec<_> = dropped.map(correction).collect();
    let withdraws_delivery = corrections
        .iter()
        .any(|event| event.withdrawn && event.kind == StatusKind::Delivered);
    intake.statuses = SenderStatuses {
        corrections,
        stated: stated.map(as_ours).collect(),
    };
    if withdraws_delivery {
        void_delivery(intake, ours)?;
    }
    if !intake.statuses.corrections.is_empty() {
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileChangesOurs.with("number", names::number_of(ours)));
    }
    link.events.retain(|event| is_among(&shipment.repeated_events, event));
    link.events.extend_from_slice(&shipment.events);
    Ok(())
}

/// Also true if our shipment has no state.
fn is_cancelled(intake: &Intake<'_>, ours: &Subject) -> Result<bool> {
    let state = intake.plan.after().pending().state(ours)?;
    Ok(!matches!(state.as_deref(), Some(State::Shipment(state)) if state.stage != Stage::Cancelled))
}

/// Whether the sender is still the forwarder that our shipment names.
fn is_forwarder(intake: &Intake<'_>, ours: &Subject) -> Result<bool> {
    let state = intake.plan.after().pending().state(ours)?;
    let forwarder = state
        .as_deref()
        .and_then(State::shipment)
        .and_then(|facts| facts.forwarder);
    let survivor = forwarder.map(|firm| names::survivor(intake.plan.after(), firm));
    Ok(survivor.transpose()?.as_ref() == Some(&intake.sender))
}

/// Takes the lots of a shipment that we have received together with another. Plan and statuses stay the other's.
fn import_further_lots(intake: &mut Intake<'_>, ours: &Subject, theirs: &Subject, mut link: Link) -> Result<()> {
    let received = late_lots::received(intake.plan.after(), ours, &link)?;
    let mut further = link.about(theirs).cloned().unwrap_or_default();
    intake.require_newer_than(&further, ours)?;
    if further.theirs.is_none() {
        let key = intake.key(theirs)?;
        intake.store(&key, &Target(ours.clone()))?;
    }
    further.theirs = Some(theirs.clone());
    intake.stamp(&mut further);
    intake
        .report
        .entries
        .push(entry(EntryKind::Shipment, ours, Outcome::Same));
    lots::follow_contents(intake, &mut further, theirs, received.as_ref())?;
    link.further.retain(|one| one.theirs != further.theirs);
    link.further.push(further);
    link.further.order_by(|one, other| one.theirs.cmp(&other.theirs));
    late_lots::match_lots(intake, ours, &mut link, Cause::File)?;
    intake.store_link(ours, link, None)
}

/// Applies the file to our linked shipment, to one that a person has entered, or else to a new one. `third_parties`
/// are our partners for the consignor and the consignee, where these are third firms that we know.
pub(super) fn import_shipment(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    third_parties: [Option<Subject>; 2],
    choices: &PartnerFileChoices,
) -> Result<()> {
    let theirs = &shipment.ids.id;
    if let Some(ours) = find(intake, shipment)? {
        let link = intake.stored_link(&ours)?;
        if link.sent_as == Some(Standing::Forwarder) && !is_forwarder(intake, &ours)? {
            return Err(ErrorCode::PartnerFileFormerForwarder.with("number", names::number_of(&ours)));
        }
        let is_standing = !is_cancelled(intake, &ours)?;
        if is_standing && link.further.iter().any(|one| one.theirs.as_ref() == Some(theirs)) {
            return import_further_lots(intake, &ours, theirs, link);
        }
        intake.require_newer_than(&link, &ours)?;
        if is_standing {
            let returned = returns::divide(intake, shipment, Some((&ours, &link)), choices)?;
            return apply_file(intake, shipment, third_parties, Some((ours, link)), returned);
        }
        if !shipment.cancelled {
            let warning = ErrorCode::PartnerFileCancelledHere.with("number", names::number_of(&ours));
            intake.report.warnings.push(warning);
        }
    }
    if shipment.cancelled {
        return Ok(());
    }
    // No shipment in force is linked. Look for one that a person has entered, as a return or as a delivery. If it was
    // received in parts, the first carries the link.
    let returned = returns::divide(intake, shipment, None, choices)?;
    let [consignor, _] = &third_parties;
    let entered = match &returned.typed {
        Some(typed) => typed.clone(),
        None => late_shipments::find(intake, shipment, consignor.as_ref(), choices.shipment.as_deref())?,
    };
    let Some((ours, parts)) = entered.split_first() else {
        return apply_file(intake, shipment, third_parties, None, returned);
    };
    let mut link = intake.stored_link(ours)?;
    for part in parts {
        intake.set_part_of(part, Some(ours))?;
        link.parts.push(part.clone());
    }
    // Ours already stands for another of the sender's shipments, so both were received as one.
    if link.theirs.is_some() && returned.typed.is_none() {
        return import_further_lots(intake, ours, theirs, link);
    }
    let thread = foreign_key(intake.plan.after(), &shipment.thread.to_string())?;
    intake.store(&thread, &Target(ours.clone()))?;
    apply_file(intake, shipment, third_parties, Some((ours.clone(), link)), returned)
}

/// `None` if the file says nothing of the packing.
fn packing_of(shipment: &Shipment, lots: &[Lot]) -> Option<AdvisedPacking> {
    let weighed = lots.iter().filter(|lot| lot.net_grams.or(lot.gross_grams).is_some());
    let masses = weighed.map(|lot| AdvisedMass {
        lot: lot.id.clone(),
        quantity: lot.quantity.clone(),
        net_grams: lot.net_grams,
        gross_grams: lot.gross_grams,
    });
    let packing = AdvisedPacking {
        kind: shipment.package_kind.clone(),
        masses: masses.collect(),
    };
    (packing != AdvisedPacking::default()).then_some(packing)
}

/// Applies the file to our `known` shipment, or to a new one.
fn apply_file(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    third_parties: [Option<Subject>; 2],
    known: Option<(Subject, Link)>,
    returned: Returned,
) -> Result<()> {
    let (outcome, ours, mut link) = match known {
        None => {
            let mut link = Link {
                is_source: true,
                ..Link::default()
            };
            link.restate(shipment.plan.clone());
            (
                Outcome::New,
                create(intake, shipment, third_parties.clone(), &returned)?,
                link,
            )
        }
        Some((ours, link)) if shipment.cancelled => (cancel(intake, &ours, &link)?, ours, link),
        Some((ours, mut link)) => (amend(intake, &ours, shipment, &mut link)?, ours, link),
    };
    let mut received = None;
    if !matches!(outcome, Outcome::New | Outcome::Cancelled) {
        received = late_lots::received(intake.plan.after(), &ours, &link)?;
    }
    // A delivery that we have typed has a route of its own, which the sender's statuses would only contradict.
    let is_typed = !link.is_source && link.events.is_empty() && (received.is_some() || returned.is_counted);
    if !shipment.cancelled && !is_typed {
        note_events(intake, &ours, shipment, &mut link)?;
    }
    let mut has_news = receipts::import_receipt(intake, &ours, shipment, &mut link)?;
    if !shipment.cancelled {
        has_news |= third_firms::follow(intake, &ours, &third_parties, &mut link)?;
    }
    // Plain evidence lacks sealed values, so it must not erase what an advice has stated.
    if !intake.file.is_plain {
        link.order_threads.clone_from(&shipment.order_threads);
        link.packing = packing_of(shipment, &intake.bought);
        has_news |= link.recalled != shipment.recalled;
        link.recalled = shipment.recalled;
    }
    has_news |= intake.report.events > 0 || !intake.statuses.corrections.is_empty();
    let outcome = if outcome == Outcome::Same && has_news {
        Outcome::Changed
    } else {
        outcome
    };
    intake.report.entries.push(entry(EntryKind::Shipment, &ours, outcome));
    returned.book(intake, shipment, &ours, &mut link)?;
    lots::follow_shipment(intake, &link, &shipment.ids.id)?;
    lots::follow_contents(intake, &mut link, &shipment.ids.id, received.as_ref())?;
    late_lots::match_lots(intake, &ours, &mut link, Cause::File)?;
    intake.save_link(&ours, &shipment.ids.id, link, Some(shipment.thread))
}
