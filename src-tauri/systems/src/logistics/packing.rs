//! Validates packing records: ownership, available quantity and shipment capacity.

use super::records::{Content, MAX_PACKAGES, Package, Packed, count_packages};
use super::rules::{has_custody, require_in_sequence, require_stage, require_unreceived, shipment_state};
use super::state::{MAX_CONTENT_BYTES, MAX_CONTENTS, ShipmentState, Stage};
use crate::shared::check::MILLION;
use crate::shared::context::{Context, RecordMeta, Result, Violation, owned_by, require};
use crate::shared::facts::GoodsFacts;
use crate::shared::goods::{PartyRef, Quantity};
use crate::shared::reservation::rules::{bind, require_goods_within};
use crate::shared::reservation::{LINK_BYTES, MAX_LOTS, Reservation, ReservedPackages, ReservedSource};
use crate::shared::state_parts::is_party;
use crate::shared::stock;
use crate::{RuleSet, State};
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};

/// The packages of one record.
struct Packing<'a> {
    packages: &'a [Package],
    /// The position of the first in the whole document.
    first: usize,
    time: Time,
    sources: &'a [ReservedSource],
    /// The consignor of the shipment that they go into.
    consignor: Option<&'a PartyRef>,
}

/// The holder may pack, and so may the consignor while the planner still holds custody.
fn packable_shipment<'a>(
    meta: &RecordMeta<'_>,
    subject: &Subject,
    time: Time,
    ctx: &Context<'a>,
) -> Result<&'a ShipmentState> {
    let shipment = shipment_state(subject, ctx)?;
    require_unreceived(shipment, ctx)?;
    let is_sender = is_party(&shipment.consignor, meta.party) || owned_by(subject, meta.party);
    if shipment.owed_packings() > 0 && (is_sender || has_custody(meta, subject, shipment)) {
        return check_replacement(shipment, time).map(|()| shipment);
    }
    let planner_holds = subject
        .owner()
        .is_some_and(|planner| is_party(&shipment.holder, &planner));
    let authorised =
        has_custody(meta, subject, shipment) || (planner_holds && is_party(&shipment.consignor, meta.party));
    require(authorised, "logistics.custody", "shipment")?;
    require_stage(shipment, &[Stage::Planned, Stage::Packed])?;
    require_in_sequence(shipment, time).map(|()| shipment)
}

/// The packing that replaces a void one comes before all departures and arrivals.
fn check_replacement(shipment: &ShipmentState, time: Time) -> Result<()> {
    require(shipment.offer.is_none(), "logistics.offer-open", "shipment")?;
    require_stage(
        shipment,
        &[Stage::Planned, Stage::Packed, Stage::UnderWay, Stage::AtPlace],
    )?;
    let mut movements = shipment.events.iter().filter(|event| event.before.is_some());
    require(movements.all(|event| time <= event.time), "logistics.packed-late", "at")
}

/// Validates a packing in one record, or the record that closes one with reservations.
pub(super) fn check_packed(meta: &RecordMeta<'_>, record: &Packed, ctx: &Context<'_>) -> Result<()> {
    let shipment = packable_shipment(meta, &record.shipment, record.at.time, ctx)?;
    let added = record.reserved.as_ref().map(|reserved| reserved.packages);
    let packages = i64::from(shipment.packages) + i64::from(added.unwrap_or_else(|| count_packages(&record.packages)));
    if ctx.alliance.rules >= RuleSet::Two && packages > MAX_PACKAGES {
        return Err(Violation::new("logistics.packages-full", "packages").with("most", MAX_PACKAGES));
    }
    if let Some(reserved) = &record.reserved {
        return check_closing(meta, record, reserved, shipment, ctx);
    }
    let packing = Packing {
        packages: &record.packages,
        first: 0,
        time: record.at.time,
        sources: &[],
        consignor: Some(&shipment.consignor),
    };
    check_contents(meta, &packing, ctx)?;
    let held: BTreeSet<&Subject> = shipment.contents().collect();
    let contents = record.packages.iter().flat_map(|package| &package.contents);
    let subjects: BTreeSet<&Subject> = contents.map(|content| &content.subject).collect();
    let added = || subjects.difference(&held).copied();
    let fits = held.len() + added().count() <= MAX_CONTENTS && shipment.content_bytes(added()) <= MAX_CONTENT_BYTES;
    require(fits, "logistics.shipment-full", "packages")
}

/// Whether a packing in one record leaves its shipment room for a link to later reservations.
pub(crate) fn leaves_room(record: &Packed, state: &State) -> bool {
    let State::Shipment(shipment) = state else { return true };
    let contents = record.packages.iter().flat_map(|package| &package.contents);
    let mut added: BTreeSet<&Subject> = contents.map(|content| &content.subject).collect();
    added.retain(|goods| shipment.content_amount(goods).is_none());
    let link = shipment.newest_reservation().map_or(LINK_BYTES, |_| 0);
    shipment.content_bytes(added.into_iter()) + link <= MAX_CONTENT_BYTES
}

fn check_closing(
    meta: &RecordMeta<'_>,
    record: &Packed,
    reserved: &ReservedPackages,
    shipment: &ShipmentState,
    ctx: &Context<'_>,
) -> Result<()> {
    let states = bind(
        meta,
        &reserved.reservations,
        (Some(&record.shipment), record.at.time),
        ctx,
    )?;
    let packages = states.iter().map(|state| state.packages).fold(0, u32::saturating_add);
    // Without the earlier reservations among its links, the shipment would lose their goods and recalls.
    let agrees = packages == reserved.packages && reserved.after.as_ref() == shipment.newest_reservation();
    require(agrees, "shared.reservation", "")?;
    require_goods_within(states.iter().flat_map(|state| state.goods()), MAX_LOTS, "packages")?;
    let has_room = shipment.content_bytes(std::iter::empty()) + LINK_BYTES <= MAX_CONTENT_BYTES;
    require(
        reserved.after.is_some() || has_room,
        "logistics.shipment-full",
        "packages",
    )
}

/// Validates a part of a packing.
pub(super) fn check_reserved(meta: &RecordMeta<'_>, record: &Reservation, ctx: &Context<'_>) -> Result<()> {
    let shipment = record.shipment.as_ref();
    let shipment = shipment.map(|shipment| packable_shipment(meta, shipment, record.time, ctx));
    let packing = Packing {
        packages: &record.packages,
        first: record.first.into(),
        time: record.time,
        sources: &record.sources,
        consignor: shipment.transpose()?.map(|shipment| &shipment.consignor),
    };
    check_contents(meta, &packing, ctx)
}

/// The goods must be the packer's own or have been delivered to it.
fn check_contents(meta: &RecordMeta<'_>, packing: &Packing<'_>, ctx: &Context<'_>) -> Result<()> {
    let mut requested: BTreeMap<(&Subject, Option<&Subject>), i64> = BTreeMap::new();
    for (i, package) in (packing.first..).zip(packing.packages) {
        for (j, content) in package.contents.iter().enumerate() {
            let sum = requested
                .entry((&content.subject, content.received_in.as_ref()))
                .or_default();
            *sum = sum.saturating_add(package.total_of(content).millionths().unwrap_or(i64::MAX));
            let field = || format!("packages.{i}.contents.{j}");
            check_available(meta, packing, content, *sum, ctx).map_err(|violation| violation.with_prefix(&field()))?;
        }
    }
    Ok(())
}

/// Whether the author may pack what was delivered to `consignee`: itself, or from rule set 2 on its own partner without
/// a key who sends the goods, as in a return.
fn packs_for(meta: &RecordMeta<'_>, packing: &Packing<'_>, consignee: &PartyRef, ctx: &Context<'_>) -> bool {
    match consignee {
        PartyRef::Party(party) => party == meta.party,
        PartyRef::Partner(partner) => {
            ctx.alliance.rules >= RuleSet::Two && owned_by(partner, meta.party) && packing.consignor == Some(consignee)
        }
    }
}

/// Checks that one content exists, is owned or was received by the author, and covers the cumulative `requested`
/// amount.
fn check_available(
    meta: &RecordMeta<'_>,
    packing: &Packing<'_>,
    content: &Content,
    requested: i64,
    ctx: &Context<'_>,
) -> Result<()> {
    let facts = ctx.require_state(&content.subject, "subject")?.goods();
    let facts = facts.ok_or_else(|| Violation::subject_type("subject"))?;
    let (GoodsFacts::Lot {
        made_at: made, void, ..
    }
    | GoodsFacts::Serial {
        made_at: made, void, ..
    }) = facts;
    require(!void, "logistics.never-made", "subject")?;
    require(packing.time >= made, "shared.before-made", "subject")?;
    let received = match &content.received_in {
        None => {
            require(owned_by(&content.subject, meta.party), "shared.not-yours", "subject")?;
            None
        }
        Some(before) => {
            let state = ctx.require_state(before, "received_in")?;
            let is_received = state
                .shipment()
                .is_some_and(|facts| facts.with_consignee && packs_for(meta, packing, facts.consignee, ctx));
            require(is_received, "logistics.not-received", "received_in")?;
            Some(stock::left(meta.party, before, &content.subject, packing.sources, ctx)?)
        }
    };
    match facts {
        GoodsFacts::Lot {
            unit, remaining: left, ..
        } => {
            require(content.quantity.unit == unit, "logistics.unit-differs", "quantity.unit")?;
            let left = received.unwrap_or(left);
            if requested <= left {
                return Ok(());
            }
            let left = Quantity::from_millionths(left, unit);
            Err(Violation::new("logistics.left", "quantity").with("left", left))
        }
        GoodsFacts::Serial { shipment, .. } => {
            let mut sources = packing.sources.iter();
            let has_source = sources.any(|source| content.received_in.as_ref() == Some(&source.shipment));
            let is_counted = received.is_some() && (has_source || !stock::items_name_last_shipment(ctx));
            let is_there = is_counted || shipment == content.received_in.as_ref();
            let free = is_there && received.is_none_or(|held| held >= MILLION);
            require(free, "logistics.item-packed", "subject")
        }
    }
}
