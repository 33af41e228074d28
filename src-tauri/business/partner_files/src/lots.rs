//! Enters each delivery of the sender's lots as a bought-in lot, and follows its corrections. One lot of the sender
//! that comes in two shipments becomes two of ours; [`Deliveries`] maps each shipment to our lot. A *carton number* is
//! the lot number printed on the goods. A *plain* file is bare evidence, which lacks expiry dates and serial numbers.

use super::advice::{Ids, Lot};
use super::intake::{Intake, entry};
use super::late_lots::{keep_statement, set_delivery};
use super::links::{LateLots, Link, Links};
use super::numbers;
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use goods::corrections::restate_lot;
use goods::supply_chain::expiry;
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::lot_identity::{carton_number, may_hold, new_delivery, renumber};
use goods::supply_chain::lots::origin::Origin;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use goods::supply_chain::receiving::inbound::ArrivesIn;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stocks::{Stock, lot_state};
use goods::supply_chain::suppliers::{self, Deliveries};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, Quantity};
use systems::supply_chain::records::LotMade;
use systems::supply_chain::state::LotState;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::details::{self, Details, Merge};

/// Whether a supplier's lots get our own numbers, so that our customers do not learn its.
#[derive(Serialize, Deserialize)]
pub(super) struct OwnLotNumbers(bool);

impl Details for OwnLotNumbers {
    const NAME: &'static str = "exchange_own_lots";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// A single choice, so the one that is recorded last counts.
    const MERGE: Merge = Merge::Latest;
}

/// Decides whether this supplier's lots get our own numbers: as the user has chosen, or else as for its last file.
pub(super) fn choose_numbers(intake: &mut Intake<'_>, chosen: Option<bool>) -> Result<()> {
    let key = foreign_key(intake.plan.after(), intake.partner.as_str())?;
    let before = details::read::<OwnLotNumbers>(intake.plan.after(), &key)?.is_some_and(|OwnLotNumbers(is_own)| is_own);
    let is_own = chosen.unwrap_or(before);
    intake.report.own_lot_numbers = is_own.then_some(true);
    if is_own != before {
        intake.store(&key, &OwnLotNumbers(is_own))?;
    }
    Ok(())
}

fn create(intake: &mut Intake<'_>, lot: &Lot, quantity: &Quantity) -> Result<Subject> {
    let workspace = intake.plan.after();
    let number = match intake.report.own_lot_numbers {
        Some(true) => numbers::document(
            workspace,
            SubjectType::Lot,
            "LOT",
            &format!("{} {}", lot.shipment, lot.id),
        )?,
        _ => lot.carton_number(),
    };
    let product = intake.product(&lot.product)?;
    let mut new = new_delivery(workspace, &product, &number, &mut BTreeSet::new())?;
    let stated = Some(lot.origin.clone()).filter(|origin| !origin.is_empty());
    let origin = Origin::decide(&workspace.pending(), &product, stated)?;
    let unknown = || ErrorCode::PartnerFileOrigin.with("number", &number);
    let origin = origin
        .country()
        .ok_or_else(|| unknown().with("product", number_of(&product)))?;
    let made = LotMade {
        number: new.number,
        product,
        quantity: quantity.clone(),
        net_grams: None,
        place: Some(lot.place.clone()),
        // The sender's clock may be ahead of ours.
        at: Some(EventTime {
            time: lot.made.time.min(workspace.clock.now()),
            zone: lot.made.zone.clone(),
        }),
        counted: None,
        origin: origin.to_owned(),
        maker: Some(intake.sender.clone()),
        serials: None,
        brought: None,
    };
    // A file has only the place where the shipment begins.
    let unstated = Stocktaking {
        day: lot.counted == Some(true),
        place: true,
    };
    intake.plan.add(unstated.lot_records(intake.plan.after(), made)?)?;
    if number != lot.carton_number() {
        new.changes
            .push(may_hold(intake.plan.after(), &new.lot, [lot.carton_number()].into())?);
    }
    // The subject may have been that of a void lot with an expiry date.
    if expiry::of(&intake.plan.after().pending(), &new.lot)? != lot.expiry()? {
        new.changes.push(expiry::change(&new.lot, lot.expiry()?));
    }
    intake.plan.add(new.changes)?;
    Ok(new.lot)
}

/// Applies a changed lot number or expiry date. A lot to which we gave our own number keeps that number.
fn follow_labels(intake: &mut Intake<'_>, ours: &Subject, lot: &Lot, link: &mut Link) -> Result<()> {
    let workspace = intake.plan.after();
    let pending = workspace.pending();
    let mut changes = Vec::new();
    if let Some(before) = link.carton_number().filter(|before| *before != lot.carton_number()) {
        if carton_number(&pending, ours)? == before {
            changes.extend(renumber(workspace, ours, &lot.carton_number())?);
        }
        changes.push(may_hold(workspace, ours, [lot.carton_number()].into())?);
    }
    link.number.clone_from(&lot.number);
    if !intake.file.is_plain && link.expires != lot.expires {
        if expiry::of(&pending, ours)? != lot.expiry()? {
            changes.push(expiry::change(ours, lot.expiry()?));
        }
        link.expires.clone_from(&lot.expires);
    }
    intake.plan.add(changes).map(drop)
}

/// The stated quantity, or what our receipts have found of the lot if that is more.
fn at_least_received(workspace: &Workspace, ours: &Subject, stated: &Quantity) -> Result<Quantity> {
    let pending = workspace.pending();
    let mut received = 0_i64;
    if let Some(shipment) = receipts::delivery_of(&pending, &Stock::new(ours, None))? {
        let goods_receipts = receipts::read(&pending, &shipment)?;
        for line in goods_receipts
            .iter()
            .flat_map(|receipt| &receipt.lines)
            .filter(|line| line.lot == *ours)
        {
            received = received.saturating_add(line.received.millionths_in(stated.unit));
        }
    }
    Ok(Quantity::from_millionths(
        received.max(stated.millionths_in(stated.unit)),
        stated.unit,
    ))
}

/// The lot that a person has entered for this delivery: one of this supplier, number and quantity.
fn entered_by_hand(intake: &mut Intake<'_>, lot: &Lot, shipment: Option<&Subject>) -> Result<Option<Subject>> {
    let workspace = intake.plan.after();
    let Some(ours) = suppliers::same_numbered(workspace, &intake.partner, &lot.id)? else {
        return Ok(None);
    };
    let delivery = receipts::delivery_of(&workspace.pending(), &Stock::new(&ours, None))?;
    // A lot that the goods receipt of another delivery has created is not this delivery.
    if delivery.is_some() && shipment.is_some() && intake.link(&ours)?.theirs.is_none() {
        return Ok(None);
    }
    let state = workspace.pending().state(&ours)?;
    let is_equal =
        matches!(state.as_deref(), Some(State::Lot(state)) if state.made == lot.quantity.millionths_in(state.unit));
    if !is_equal && state.is_some_and(|state| !state.is_vacant()) && intake.link(&ours)?.theirs.is_none() {
        let warning = ErrorCode::PartnerFileLotEntered.with("number", number_of(&ours));
        intake.report.warnings.push(warning);
    }
    Ok(is_equal.then_some(ours))
}

/// Ties a lot to the shipment that brings it. A lot that a person has entered is already on hand, and is not tied.
fn note_shipment(intake: &mut Intake<'_>, ours: &Subject, shipment: Option<&Subject>, outcome: Outcome) -> Result<()> {
    let Some(shipment) = shipment.cloned() else {
        return Ok(());
    };
    let known = details::read::<ArrivesIn>(intake.plan.after(), ours)?;
    let must_store = match known {
        Some(ArrivesIn(known)) => known != shipment,
        None => outcome == Outcome::New,
    };
    if must_store {
        intake.store(ours, &ArrivesIn(shipment))?;
    }
    Ok(())
}

/// Imports the file's lots, except those that our receipt had booked first.
pub(super) fn import_lots(intake: &mut Intake<'_>) -> Result<()> {
    let file = intake.file;
    let our_shipment = match &file.advice.shipment {
        Some(stated) => intake.find(&stated.ids)?,
        None => None,
    };
    for lot in &intake.bought.clone() {
        if lot.omitted_serials.is_some() {
            let warning = ErrorCode::PartnerFileSerialsOmitted.with("number", lot.carton_number());
            intake.report.warnings.push(warning);
        }
        let ids = Ids::of(&lot.shipment);
        let links = intake.find(&ids)?.map(|ours| Links::read(intake.plan.after(), &ours));
        let links = links.transpose()?.unwrap_or_default();
        if links.of(&intake.partner).is_none_or(|link| !link.is_late(lot)) {
            import_lot(intake, lot, our_shipment.as_ref())?;
        }
    }
    Ok(())
}

/// The values of the sender's lot whose changes we follow.
fn stated_values(lot: &Lot, quantity: &Quantity) -> Map<String, Value> {
    Map::from_iter([
        ("quantity".to_owned(), json!(quantity)),
        ("origin".to_owned(), json!(lot.origin)),
    ])
}

/// Applies what the sender has changed of a lot that an earlier file brought, and returns the link to store.
fn correct(intake: &mut Intake<'_>, ours: &Subject, lot: &Lot, quantity: &Quantity) -> Result<(Link, Outcome)> {
    let before = intake.link(ours)?;
    let steps_before = intake.plan.added.len();
    let mut link = before.clone();
    let changed = link.restate(stated_values(lot, quantity));
    let origin = Some(lot.origin.clone()).filter(|origin| changed.contains_key("origin") && !origin.is_empty());
    let made = changed
        .contains_key("quantity")
        .then_some(at_least_received(intake.plan.after(), ours, quantity)?);
    // If our own records forbid the correction, the old link stays, so that the next file tries again.
    let corrected = restate_lot(intake.plan, ours, made, origin);
    let corrected = corrected.and(follow_labels(intake, ours, lot, &mut link));
    if !intake.or_warn(ours, corrected)? {
        Ok((before, Outcome::Same))
    } else if intake.plan.added.len() > steps_before {
        Ok((link, Outcome::Changed))
    } else {
        Ok((link, Outcome::Same))
    }
}

/// Creates or corrects our lot for one of the sender's. `shipment` is our shipment that brings it.
pub(super) fn import_lot(intake: &mut Intake<'_>, lot: &Lot, shipment: Option<&Subject>) -> Result<()> {
    let product = intake.product(&lot.product)?;
    // A mass is converted to the unit of our product.
    let unit = match intake.plan.after().pending().state(&product)?.as_deref() {
        Some(State::Product(ours)) if ours.unit.grams().and(lot.quantity.unit.grams()).is_some() => ours.unit,
        _ => lot.quantity.unit,
    };
    let quantity = Quantity::from_millionths(lot.quantity.millionths_in(unit), unit);
    let (key, mut deliveries) = Deliveries::read(intake.plan.after(), &intake.partner, &lot.id)?;
    let (ours, mut link, outcome) = if let Some(ours) = deliveries.0.get(lot.shipment.as_str()).cloned() {
        let (link, outcome) = correct(intake, &ours, lot, &quantity)?;
        (ours, link, outcome)
    } else {
        // A lot that was entered by hand can stand only for the first delivery.
        let entered = if deliveries.0.is_empty() {
            entered_by_hand(intake, lot, shipment)?
        } else {
            None
        };
        let (ours, outcome) = match entered {
            Some(ours) => (ours, Outcome::Same),
            None => (create(intake, lot, &quantity)?, Outcome::New),
        };
        let mut link = Link::default();
        link.restate(stated_values(lot, &quantity));
        follow_labels(intake, &ours, lot, &mut link)?;
        deliveries.0.insert(lot.shipment.to_string(), ours.clone());
        intake.store(&key, &deliveries)?;
        (ours, link, outcome)
    };
    if !intake.file.is_plain {
        link.serials.clone_from(&lot.serials);
        link.omitted_serials = lot.omitted_serials;
    }
    note_shipment(intake, &ours, shipment, outcome)?;
    let goods = vec![(number_of(&product), quantity)];
    intake.report.entries.push(PartnerFileEntry {
        number: carton_number(&intake.plan.after().pending(), &ours)?,
        goods,
        ..entry(EntryKind::Lot, &ours, outcome)
    });
    intake.save_link(&ours, &lot.id, link, None)
}

/// Keeps the deliveries of a shipment to which the sender has given another number.
pub(super) fn follow_shipment(intake: &mut Intake<'_>, link: &Link, shipment: &Subject) -> Result<()> {
    let Some(former) = link.theirs.as_ref().filter(|former| *former != shipment) else {
        return Ok(());
    };
    for lot in link.lots.iter().chain(&link.late.lots) {
        let (key, mut deliveries) = Deliveries::read(intake.plan.after(), &intake.partner, lot)?;
        if let Some(ours) = deliveries.0.remove(former.as_str()) {
            deliveries.0.insert(shipment.to_string(), ours);
            intake.store(&key, &deliveries)?;
        }
    }
    Ok(())
}

/// Recognises a lot that the sender has renumbered. If exactly one new lot of the file has the product and quantity of
/// our lot, ties the two and returns the sender's lot.
fn relink(intake: &mut Intake<'_>, ours: &Subject, state: &LotState) -> Result<Option<Subject>> {
    let mut found = Vec::new();
    for lot in &intake.bought {
        if state.made == lot.quantity.millionths_in(state.unit) && state.links.contains(&intake.product(&lot.product)?)
        {
            let (key, mut deliveries) = Deliveries::read(intake.plan.after(), &intake.partner, &lot.id)?;
            if deliveries.0.insert(lot.shipment.to_string(), ours.clone()).is_none() {
                found.push((lot.id.clone(), key, deliveries));
            }
        }
    }
    let [(theirs, key, deliveries)] = found.as_slice() else {
        return Ok(None);
    };
    intake.store(key, deliveries).map(|()| Some(theirs.clone()))
}

/// Drops the lots that the sender's shipment no longer holds, and notes those that it advises. After our goods receipt
/// (`received`), the sender can no longer remove a received lot, and any new lot counts as late.
pub(super) fn follow_contents(
    intake: &mut Intake<'_>,
    link: &mut Link,
    shipment: &Subject,
    received: Option<&BTreeSet<Subject>>,
) -> Result<()> {
    let stated = Vec::from_iter(intake.bought.iter().map(|lot| lot.id.clone()));
    for lot in link.late.lots.iter().filter(|lot| !stated.contains(lot)) {
        set_delivery(intake, lot, shipment, None)?;
    }
    let mut kept = Vec::new();
    for lot in &link.lots {
        let ours = suppliers::delivered_lot(intake.plan.after(), &intake.partner, lot, shipment)?;
        if stated.contains(lot) {
            kept.push(lot.clone());
        } else if let Some(ours) = ours.filter(|ours| received.is_some_and(|lots| lots.contains(ours))) {
            if let Some(renumbered) = relink(intake, &ours, &lot_state(intake.plan.after(), &ours)?)? {
                set_delivery(intake, lot, shipment, None)?;
                kept.push(renumbered);
                continue;
            }
            kept.push(lot.clone());
            let warning = ErrorCode::PartnerFileLotReceived.with("number", number_of(&ours));
            intake.report.warnings.push(warning);
        } else {
            remove(intake, lot, shipment)?;
        }
    }
    if received.is_none() {
        link.lots = stated;
        link.late = LateLots::default();
    } else {
        link.lots = kept;
        keep_statement(intake, link, shipment)?;
    }
    Ok(())
}

/// Voids our lot of goods that the shipment no longer holds, unless we have done anything with it.
fn remove(intake: &mut Intake<'_>, lot: &Subject, shipment: &Subject) -> Result<()> {
    let (key, mut deliveries) = Deliveries::read(intake.plan.after(), &intake.partner, lot)?;
    let Some(ours) = deliveries.0.remove(shipment.as_str()) else {
        return Ok(());
    };
    match intake.plan.after().pending().state(&ours)?.as_deref() {
        Some(State::Lot(state))
            // Untouched: nothing was taken from it, and it has neither serial numbers nor a recall.
            if state.left == state.made && state.series.is_none() && state.standing.recalls.is_empty() =>
        {
            intake.plan.take_back(&state.founded)?;
            intake.store(&key, &deliveries)?;
            intake
                .report
                .entries
                .push(entry(EntryKind::Lot, &ours, Outcome::Cancelled));
        }
        Some(State::Lot(state)) if relink(intake, &ours, state)?.is_some() => intake.store(&key, &deliveries)?,
        _ => intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileLotUsed.with("number", number_of(&ours))),
    }
    Ok(())
}
