//! Builds the records of a packing: the plan or its amendment, missing lots, the packages and the sealed details.

use super::checks::{Packing, trimmed};
use super::query::build_list;
use super::query::details::{PackingDetails, read_packing};
use super::query::ranges::first_numbers;
use super::rows::Cartons;
use super::stock::Stock;
use super::target::Target;
use super::types::{LotToMake, PackingInput, PackingList};
use super::{stated, usual};
use base::error::{ErrorCode, Result, UserError};
use formats::incoterms::names_origin;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::{Package, Packed, ShipmentPlanned, count_packages};
use systems::shared::goods::{EventTime, PartyRef, Place};
use systems::supply_chain::records::LotMade;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};

/// The records of a packing, with what they do.
pub(super) struct Planned {
    pub(super) changes: Vec<Change>,
    pub(super) shipment: Subject,
    pub(super) list: PackingList,
    pub(super) made: Vec<LotToMake>,
}

fn public(payload: Payload) -> Change {
    (payload, PrivateValues::new())
}

fn new_plan(workspace: &Workspace, target: &Target, input: &PackingInput) -> ShipmentPlanned {
    // Under the E and F terms the order's date is that of handing over, not of arrival.
    let order = target.orders.first();
    let delivery = order.and_then(|order| order.delivery.as_ref());
    let due = delivery.filter(|delivery| !names_origin(delivery.incoterm));
    ShipmentPlanned {
        number: input.number.trim().to_owned(),
        consignor: PartyRef::Party(workspace.party()),
        consignee: target.consignee.clone(),
        legs: Vec::new(),
        container: None,
        tracking: None,
        due: due.map(|delivery| delivery.by),
        orders: Some(vec![target.subject.clone()]),
        more_containers: None,
        bill_of_lading: None,
        reference: None,
        carrier: None,
        conveyance: None,
        eta: None,
        cargo: None,
    }
}

fn with_transport(plan: ShipmentPlanned, input: &PackingInput, details: &PackingDetails) -> ShipmentPlanned {
    let mut numbers = details.containers.iter().filter_map(|one| one.number.clone());
    ShipmentPlanned {
        legs: input.legs.clone(),
        container: numbers.next(),
        more_containers: Some(numbers.collect::<Vec<_>>()).filter(|more| !more.is_empty()),
        bill_of_lading: trimmed(input.bill_of_lading.as_ref()),
        conveyance: trimmed(input.conveyance.as_ref()),
        eta: input.eta,
        ..plan
    }
}

/// The shipment, and the record that plans it or changes its plan, if one is needed.
fn plan_record(
    workspace: &Workspace,
    target: &Target,
    input: &PackingInput,
    details: &PackingDetails,
) -> Result<(Subject, Option<Payload>)> {
    let us = workspace.party();
    let Some(existing) = &target.existing else {
        let plan = with_transport(new_plan(workspace, target, input), input, details);
        let shipment = Subject::owned("shipment", &us, &plan.number).ok();
        let shipment = shipment.ok_or_else(|| ErrorCode::PackingMissing.at("number"))?;
        if workspace.pending_state(&shipment)?.is_some() {
            return Err(ErrorCode::PackingNumberTaken.at("number").with("value", plan.number));
        }
        return Ok((shipment, Some(Payload::ShipmentPlanned(plan))));
    };
    let mut amendment = existing.amendment.clone();
    amendment.details = with_transport(amendment.details, input, details);
    let is_changed = amendment != existing.amendment;
    if is_changed && target.subject.owner() != Some(us) {
        return Err(UserError::relayed("shared.not-yours").at("legs"));
    }
    Ok((
        target.subject.clone(),
        is_changed.then_some(Payload::ShipmentAmended(amendment)),
    ))
}

fn has_named_lots(package: &Package, range: &Cartons) -> bool {
    let holds = |number: &str| (package.contents.iter()).any(|content| number_of(&content.subject) == number);
    range.lots.values().all(|named| holds(&named.number))
}

/// The cartons that are not on the ledger yet; none if the sheet contradicts those that are.
fn added_cartons(target: &Target, cartons: &[Cartons]) -> Option<Vec<Cartons>> {
    let (packages, catalogue) = (target.packages(), &target.catalogue);
    let mut packed = BTreeMap::new();
    for (first, package) in first_numbers(packages).into_iter().zip(packages) {
        let mut contents: BTreeMap<&Subject, i64> = BTreeMap::new();
        for content in &package.contents {
            let product = catalogue.product_of(&content.subject);
            let unit = catalogue.article(product)?.unit;
            *contents.entry(product).or_default() += content.quantity.millionths_in(unit);
        }
        packed.insert(first, (package, contents));
    }
    let (mut added, mut matched): (Vec<Cartons>, u32) = (Vec::new(), 0);
    for range in cartons {
        let contents = range.contents.iter();
        let contents = contents.map(|(product, each)| (product, each.millionths_in(each.unit)));
        let contents: BTreeMap<&Subject, i64> = contents.collect();
        for number in range.details.from..=range.details.to {
            let known = packed.range(..=number).next_back();
            match known.filter(|(first, (package, _))| number - **first < package.count()) {
                Some((_, (package, held))) if *held == contents && has_named_lots(package, range) => matched += 1,
                Some(_) => return None,
                None => match added.last_mut() {
                    Some(last) if number > range.details.from && last.details.to + 1 == number => last.details.to += 1,
                    _ => {
                        let mut one = range.clone();
                        (one.details.from, one.details.to) = (number, number);
                        added.push(one);
                    }
                },
            }
        }
    }
    (matched == count_packages(packages)).then_some(added)
}

fn lot_record(lot: &LotToMake, place: &Place, at: &EventTime) -> Payload {
    Payload::LotMade(LotMade {
        number: lot.number.clone(),
        product: lot.product.clone(),
        quantity: lot.quantity.clone(),
        net_grams: None,
        place: place.clone(),
        at: at.clone(),
        origin: lot.origin.clone(),
        maker: None,
        serials: None,
        brought: None,
    })
}

/// Adds the records that pack these cartons, and returns their packages.
fn pack(
    workspace: &Workspace,
    target: &mut Target,
    (input, place): (&PackingInput, &Place),
    cartons: &[Cartons],
    planned: &mut Planned,
) -> Result<Vec<Package>> {
    for range in cartons {
        let is_recalled = |product: &&Subject| target.catalogue.article(product).is_some_and(|one| one.is_recalled);
        if let Some(product) = range.contents.iter().map(|(product, _)| product).find(is_recalled) {
            let field = format!("rows.{}.product", range.row);
            return Err(ErrorCode::PackingRecalled.at(&field).with("value", number_of(product)));
        }
    }
    let at = input.at.clone().unwrap_or_else(|| EventTime {
        time: workspace.clock.now(),
        zone: "+00:00".to_owned(),
    });
    let home = names::row(workspace, &Subject::party(&workspace.party()))?.country;
    let pending = PendingView::new(workspace);

    let mut stock = Stock::load(workspace, &mut target.catalogue, at.time)?;
    stock.reserve(cartons)?;
    let new_lots = Lookups::run(|lookups| {
        let origin = |product: &Subject| {
            let origin = trimmed(input.origin.as_ref()).or_else(|| lookups.value(stated::origin(&pending, product)));
            origin.or_else(|| home.clone()).unwrap_or_default()
        };
        stock.cover(workspace, cartons, (&number_of(&planned.shipment), &origin, at.time))
    })?;
    for (lot, made) in new_lots? {
        (target.catalogue).add_goods(lot, made.product.clone(), Some(made.origin.clone()));
        planned.changes.push(public(lot_record(&made, place, &at)));
        planned.made.push(made);
    }
    let packages: Vec<Package> = cartons.iter().flat_map(|range| stock.pack(range)).collect();
    planned.changes.push(public(Payload::Packed(Packed {
        shipment: planned.shipment.clone(),
        packages: packages.clone(),
        place: place.clone(),
        at,
        reserved: None,
    })));
    Ok(packages)
}

/// The record with the sealed details, unless they are unchanged.
fn details_record(
    workspace: &Workspace,
    target: &Target,
    shipment: &Subject,
    details: &PackingDetails,
) -> Result<Option<Change>> {
    if let Some(existing) = &target.existing
        && read_packing(workspace, shipment, &existing.view)? == *details
    {
        return Ok(None);
    }
    // A new shipment has no parties yet; they will be those of its order.
    let (mut payload, private) = details::change(workspace, &target.subject, details)?;
    if let Payload::LogisticsAnnotated(annotation) = &mut payload {
        annotation.about = shipment.clone();
    }
    Ok(Some((payload, private)))
}

/// The records of a packing that has no problems.
pub(super) fn plan(
    workspace: &Workspace,
    target: &mut Target,
    input: &PackingInput,
    packing: &Packing,
) -> Result<Planned> {
    let start = input.legs.first().ok_or_else(|| ErrorCode::PackingMissing.at("legs"))?;
    if packing.cartons.is_empty() && target.existing.is_none() {
        return Err(ErrorCode::PackingEmpty.at("rows"));
    }
    let (shipment, plan) = plan_record(workspace, target, input, &packing.details)?;
    let mut planned = Planned {
        changes: Vec::from_iter(plan.map(public)),
        shipment,
        list: PackingList::default(),
        made: Vec::new(),
    };
    let added = added_cartons(target, &packing.cartons).ok_or_else(|| ErrorCode::PackingFixed.at("rows"))?;
    let mut packages = target.packages().to_vec();
    if !added.is_empty() {
        packages.extend(pack(workspace, target, (input, &start.from), &added, &mut planned)?);
    }
    let details = details_record(workspace, target, &planned.shipment, &packing.details)?;
    planned.changes.extend(details);
    planned.changes.extend(usual::remember(workspace, &packing.cartons)?);
    planned.list = build_list(&packages, &packing.details, &target.catalogue, target.cargo());
    Ok(planned)
}
