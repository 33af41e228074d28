//! Builds the records that book goods, which were shipped with their lot unknown, on the lots that a person has named.
//! There are three cases: an order shipped outside this application gets a shipment; a *dispatch* (the note that goods
//! left although their packing was rejected) is packed again; any other shipment gets its first packing. The `Shelf` is
//! a working copy of our stock, and `Taken` sums up what one packing took from it.

use super::shelf::{Shelf, Taken};
use crate::batch::packing::{packages, plan};
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::inventory::without_lot::unit_of;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::products::articles::PackedAs;
use goods::supply_chain::recalls::blocking::{CarriesRecalled, recalled_at};
use ledger::{DAY_MILLIS, Subject};
use std::collections::BTreeMap;
use systems::logistics::records::{Arrived, Content, Delivered, Packed};
use systems::logistics::state::Stage;
use systems::shared::goods::EventTime;
use systems::{HasSubjectType, Payload, State, SubjectType};
use trade::consumers;
use trade::consumers::elsewhere::Booked;
use trade::dispatches::unknown::UnknownGoods;
use trade::shipments::dispatch::Dispatch;
use trade::shipments::steps::country_place;
use workspace::query::days::{day_of, start_of};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};

/// How long after an order or packing its lot may have been made. Orders wait for goods, and lots are entered late.
const LEEWAY_MILLIS: i64 = 30 * DAY_MILLIS;
/// How many characters of an order's number are reused in the number of its shipment.
const STEM_CHARS: usize = 54;

/// The records for one shipment or order.
pub(super) struct Naming {
    pub(super) changes: Vec<Change>,
    /// One of the lots was counted after the goods left, so that count must be entered again.
    pub(super) is_counted_since: bool,
    /// Some of the goods have come back since.
    pub(super) has_returns: bool,
}

fn public(payload: Payload) -> Change {
    (payload, PrivateValues::new())
}

/// The time of the packing: when the goods left, or when their youngest lot was made if that is later. Fails if the lot
/// was made more than `leeway` milliseconds after the goods left.
fn packed_at(pending: &PendingView<'_>, taken: &Taken, leeway: i64) -> Result<EventTime> {
    let mut time = taken.left_at;
    if let Some((made, lot)) = &taken.youngest {
        if *made > time.plus_millis(leeway) {
            return Err(ErrorCode::UnknownLotYounger
                .at("lots")
                .with("value", carton_number(pending, lot)?));
        }
        time = time.max(*made);
    }
    Ok(EventTime {
        time,
        zone: start_of(day_of(time))?.zone,
    })
}

fn home_country(pending: &PendingView<'_>) -> Result<String> {
    let us = Subject::party(&pending.workspace.party());
    Ok(names::row(pending.workspace, &us)?.country.unwrap_or_default())
}

fn take_all(
    pending: &PendingView<'_>,
    shelf: &mut Shelf,
    all: &[UnknownGoods],
    taken: &mut Taken,
) -> Result<Vec<Content>> {
    let mut contents = Vec::new();
    for goods in all {
        let quantity = goods.quantity(goods.sent, unit_of(pending, &goods.product)?);
        contents.extend(shelf.deduct(&goods.product, &quantity, None, taken)?);
    }
    Ok(contents)
}

/// A packing and its movements. A recall must learn where its goods have gone, so it does not block these records.
fn journey(pending: &PendingView<'_>, packed: Packed, movements: Vec<Payload>, taken: &Taken) -> Result<Vec<Change>> {
    let workspace = pending.workspace;
    let shipment = packed.shipment.clone();
    let mut changes = Vec::from_iter([Payload::Packed(packed)].into_iter().chain(movements).map(public));
    // The guard lets a late packing pass, but the steps of a correction are checked for recalls one by one.
    let is_correction = taken.is_counted_since || taken.has_returns || taken.replaces_packing;
    if is_correction && !recalled_at(workspace, taken.products.keys(), workspace.clock.now())?.is_empty() {
        changes.insert(0, details::change(workspace, &shipment, &CarriesRecalled(true))?);
        changes.push(details::change(workspace, &shipment, &CarriesRecalled(false))?);
    }
    Ok(changes)
}

/// Tells the consignee as which products other firms' lots were sold.
fn packed_as(pending: &PendingView<'_>, shipment: &Subject, taken: &Taken) -> Result<Option<Change>> {
    let mut foreign = taken.products.clone();
    foreign.retain(|lot, product| lot.owner() != product.owner());
    if foreign.is_empty() || consumers::is_shop_subject(pending, shipment)? {
        return Ok(None);
    }
    let stated: PackedAs = details::read(pending.workspace, shipment)?.unwrap_or_default();
    foreign.extend(stated.0);
    details::change(pending.workspace, shipment, &PackedAs(Vec::from_iter(foreign))).map(Some)
}

/// The records of a packing that takes the place and time of a void one.
pub(super) fn replacement(pending: &PendingView<'_>, mut packed: Packed, taken: &Taken) -> Result<Vec<Change>> {
    packed.at.time = packed_at(pending, taken, 0)?.time;
    let articles = packed_as(pending, &packed.shipment, taken)?;
    let mut changes = journey(pending, packed, Vec::new(), taken)?;
    changes.extend(articles);
    Ok(changes)
}

/// The records of a dispatch whose packing was rejected, with the named lots in the same cartons.
fn repack(
    pending: &PendingView<'_>,
    shelf: &mut Shelf,
    shipment: &Subject,
    dispatch: Dispatch,
    taken: &mut Taken,
) -> Result<Vec<Change>> {
    let mut packages = Vec::new();
    for range in &dispatch.packages {
        packages.extend(shelf.refill(range, &dispatch.products, taken)?);
    }
    // The packing must precede the dispatch's movements, so with any of them it cannot move to a later time.
    let leeway = if dispatch.movements.is_empty() {
        LEEWAY_MILLIS
    } else {
        0
    };
    let packed = Packed {
        shipment: shipment.clone(),
        packages,
        place: dispatch.place,
        at: EventTime {
            time: packed_at(pending, taken, leeway)?.time,
            ..dispatch.at
        },
        reserved: None,
    };
    let mut changes = journey(pending, packed, dispatch.movements, taken)?;
    changes.extend(packed_as(pending, shipment, taken)?);
    Ok(changes)
}

fn pack_parcel(
    pending: &PendingView<'_>,
    shelf: &mut Shelf,
    shipment: &Subject,
    goods: &[UnknownGoods],
    taken: &mut Taken,
) -> Result<Packed> {
    let contents = take_all(pending, shelf, goods, taken)?;
    Ok(Packed {
        shipment: shipment.clone(),
        packages: packages(shipment, &contents),
        place: country_place(&home_country(pending)?),
        at: packed_at(pending, taken, LEEWAY_MILLIS)?,
        reserved: None,
    })
}

/// The shipment for an order that was shipped outside this application, and whether it still needs a plan. Two
/// computers derive the same number, so only one of them can book the goods.
fn next_shipment(pending: &PendingView<'_>, order: &Subject) -> Result<(Subject, bool)> {
    let stem = String::from_iter(number_of(order).chars().take(STEM_CHARS));
    let mut suffix = 0_u32;
    loop {
        suffix += 1;
        let shipment = SubjectType::Shipment.subject(&pending.workspace.party(), &format!("{stem}-E{suffix}"));
        let shipment = shipment.map_err(UserError::bad_reply)?;
        match pending.state(&shipment)?.as_deref() {
            None => return Ok((shipment, true)),
            Some(State::Shipment(state)) if state.stage == Stage::Planned => return Ok((shipment, false)),
            Some(_) => {}
        }
    }
}

/// Books an order that was shipped outside this application as a shipment that is packed and delivered at once.
fn book_elsewhere(
    pending: &PendingView<'_>,
    shelf: &mut Shelf,
    order: &Subject,
    goods: &[UnknownGoods],
    taken: &mut Taken,
) -> Result<Vec<Change>> {
    let order = consumers::require(pending, order)?;
    let (shipment, is_new) = next_shipment(pending, &order.order)?;
    let packed = pack_parcel(pending, shelf, &shipment, goods, taken)?;
    let mut planned = plan(pending.workspace, &shipment, &order, &home_country(pending)?);
    planned.orders = None;
    let mut movements = Vec::new();
    for leg in &planned.legs {
        movements.push(Payload::Arrived(Arrived {
            shipment: shipment.clone(),
            place: leg.to.clone(),
            at: packed.at.clone(),
            mode: leg.mode,
            reported: Some(true),
        }));
    }
    movements.push(Payload::Delivered(Delivered {
        shipment: shipment.clone(),
        place: country_place(&order.sale.country),
        at: packed.at.clone(),
        packages: packed.packages.iter().map(|package| package.count()).sum(),
    }));
    let amounts = BTreeMap::from_iter(goods.iter().map(|one| (one.product.clone(), one.sent)));
    let booked = Booked {
        shipments: [(shipment, amounts)].into(),
        ..Booked::default()
    };
    // The note on the order is signed first, and takes effect only once the packing exists.
    let mut changes = vec![booked.change(&order.order)];
    if is_new {
        changes.push(public(Payload::ShipmentPlanned(planned)));
    }
    changes.extend(journey(pending, packed, movements, taken)?);
    Ok(changes)
}

/// The records for the goods of one shipment or order. After an error the shelf is as before.
pub(super) fn name(pending: &PendingView<'_>, shelf: &mut Shelf, goods: &[UnknownGoods]) -> Result<Naming> {
    let first = goods.first().ok_or(ErrorCode::UnknownLotSettled)?;
    let subject = &first.subject;
    let mut taken = Taken::at(first.at);
    let mut left = shelf.part(goods.iter().map(|one| &one.product));
    let changes = if subject.is_a(SubjectType::Order) {
        // An order can be booked product by product. If no lot is named at all, taking the goods reports what is
        // missing.
        let named = Vec::from_iter(goods.iter().filter(|one| left.is_named(&one.product)).cloned());
        let chosen = if named.is_empty() { goods } else { &named };
        taken.has_returns = chosen.iter().any(|one| one.returned > 0);
        book_elsewhere(pending, &mut left, subject, chosen, &mut taken)?
    } else if let Some(dispatch) = trade::shipments::dispatch::open(pending, subject)? {
        repack(pending, &mut left, subject, dispatch, &mut taken)?
    } else {
        let packed = pack_parcel(pending, &mut left, subject, goods, &mut taken)?;
        journey(pending, packed, Vec::new(), &taken)?
    };
    shelf.update(left);
    Ok(Naming {
        changes,
        is_counted_since: taken.is_counted_since,
        has_returns: taken.has_returns,
    })
}
