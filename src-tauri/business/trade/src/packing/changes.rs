//! Builds the records of a packing: the plan or its amendment, missing lots, the packages and the sealed details.
//!
//! Records are only added here; `repack` first voids the packings that a sheet contradicts. Sealed details are the
//! masses, sizes and marks, which validators cannot read. If stock is short, `shortfall` asks where the goods
//! come from.

use super::checks::{Packing, trimmed};
use super::matching::{Matched, match_cartons};
use super::rows::Cartons;
use super::shortfall;
use super::stock::{Doubt, Stock, demand, unnamed};
use super::target::{Existing, Target};
use super::types::{LotToMake, PackingInput, StockDraw};
use super::usual;
use crate::shipments::details::{PackingDetails, read_packing};
use crate::shipments::steps::now;
use crate::shipments::types::PackingList;
use crate::shipments::{add_expiry_dates, build_list, plan_edits};
use base::error::{ErrorCode, Result, UserError};
use formats::incoterms::names_origin;
use formats::table::join_names;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::expiry;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use goods::supply_chain::products::articles::PackedAs;
use goods::supply_chain::recalls::blocking::{self, CarriesRecalled};
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Package, Packed, ShipmentPlanned};
use systems::shared::goods::{EventTime, PartyRef, Place};
use systems::supply_chain::records::LotMade;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details};
use workspace::signing::types::SigningEffect;

/// The records of a packing, with what they do.
pub(super) struct Planned {
    pub(super) changes: Vec<Change>,
    pub(super) shipment: Subject,
    pub(super) list: PackingList,
    pub(super) made: Vec<LotToMake>,
    /// Only of a proposal.
    pub(super) draws: Vec<StockDraw>,
    /// What the review says of the expired and suspected lots that were left out.
    pub(super) left_out: Vec<SigningEffect>,
    /// The lots of the packed products that have expired or may hold recalled goods, whether packed or not.
    pub(super) doubtful: BTreeMap<Subject, Doubt>,
    /// By product and number, the recalled lots that rows name and that may be packed only if the goods have left.
    pub(super) admitted: BTreeSet<(Subject, String)>,
}

impl Planned {
    pub(super) fn of(shipment: Subject) -> Self {
        Self {
            changes: Vec::new(),
            shipment,
            list: PackingList::default(),
            made: Vec::new(),
            draws: Vec::new(),
            left_out: Vec::new(),
            doubtful: BTreeMap::new(),
            admitted: BTreeSet::new(),
        }
    }
}

pub(super) fn public(payload: Payload) -> Change {
    (payload, PrivateValues::new())
}

fn new_plan(workspace: &Workspace, target: &Target, input: &PackingInput) -> Result<ShipmentPlanned> {
    // Under the Incoterms of groups E and F the order's date is that of handing over, not of arrival.
    let order = target.orders.first();
    let delivery = order.and_then(|order| order.delivery.as_ref());
    let due = delivery.filter(|delivery| !names_origin(delivery.incoterm));
    let former = target.former.as_ref().map(|former| &former.shipment.amendment.details);
    Ok(ShipmentPlanned {
        number: input.number.trim().to_owned(),
        consignor: PartyRef::Party(workspace.party()),
        consignee: target.consignee.clone(),
        legs: Vec::new(),
        container: None,
        tracking: former.and_then(|plan| plan.tracking.clone()),
        due: due.map(|delivery| delivery.by),
        orders: Some(target.order_subjects()),
        more_containers: None,
        bill_of_lading: None,
        reference: None,
        carrier: former.and_then(|plan| plan.carrier.clone()),
        conveyance: None,
        eta: None,
        cargo: former.and_then(|plan| plan.cargo.clone()),
        forwarder: None,
    })
}

fn with_transport(plan: ShipmentPlanned, input: &PackingInput, details: &PackingDetails) -> ShipmentPlanned {
    let mut numbers = details
        .containers
        .iter()
        .filter_map(|container| container.number.clone());
    ShipmentPlanned {
        legs: input.legs.clone(),
        container: numbers.next(),
        more_containers: Some(numbers.collect::<Vec<_>>()).filter(|more| !more.is_empty()),
        bill_of_lading: trimmed(input.bill_of_lading.as_ref()),
        conveyance: trimmed(input.conveyance.as_ref()),
        eta: input.eta,
        forwarder: input.forwarder.clone(),
        ..plan
    }
}

/// The shipment, and the record that plans it or changes its plan, if one is needed.
fn plan_record(
    workspace: &Workspace,
    target: &Target,
    input: &PackingInput,
    details: &PackingDetails,
) -> Result<(Subject, Option<Change>)> {
    let us = workspace.party();
    let Some(existing) = &target.existing else {
        let plan = with_transport(new_plan(workspace, target, input)?, input, details);
        let shipment = SubjectType::Shipment.subject(&us, &plan.number).ok();
        let shipment = shipment.ok_or_else(|| ErrorCode::PackingMissing.at("number"))?;
        if workspace
            .pending()
            .state(&shipment)?
            .is_some_and(|state| !state.is_vacant())
        {
            return Err(ErrorCode::PackingNumberTaken.at("number").with("value", plan.number));
        }
        return Ok((shipment, Some(public(Payload::ShipmentPlanned(plan)))));
    };
    // A shipment's orders are fixed by its plan, and only the firm that planned it may amend the rest.
    if target.is_moved {
        return Err(ErrorCode::PackingFixed.at("orders"));
    }
    let mut amendment = existing.amendment.clone();
    amendment.details = with_transport(amendment.details, input, details);
    let is_changed = amendment != existing.amendment;
    if is_changed && target.subject.owner() != Some(us) {
        return Err(UserError::relayed("shared.not-yours").at("legs"));
    }
    let mut private = PrivateValues::new();
    if target.subject.owner() == Some(us) && !details.containers.is_empty() {
        private = plan_edits::replaced_by(workspace, &target.subject, &details.containers)?;
    }
    Ok((
        target.subject.clone(),
        (is_changed || !private.is_empty()).then_some((Payload::ShipmentAmended(amendment), private)),
    ))
}

/// The records of a lot for goods that are packed here and now, and were not in the books.
pub fn lot_records(workspace: &Workspace, lot: &LotToMake, place: &Place, at: &EventTime) -> Result<Vec<Change>> {
    let made = LotMade {
        number: lot.number.clone(),
        product: lot.product.clone(),
        quantity: lot.quantity.clone(),
        net_grams: None,
        place: Some(place.clone()),
        at: Some(at.clone()),
        counted: None,
        origin: lot.origin.clone(),
        maker: None,
        serials: None,
        brought: None,
    };
    Stocktaking::WHOLE.lot_records(workspace, made)
}

/// The default place and time of a packing. The time is that of the packing being replaced; failing that, of a departed
/// shipment's first movement; otherwise the present. Until departure, the place is the `start` of the route.
fn usual_event(workspace: &Workspace, target: &Target, start: &Place) -> Result<(Place, EventTime)> {
    let shipment = target
        .former
        .as_ref()
        .map(|former| &former.shipment)
        .or(target.existing.as_ref());
    let replaced = target.former.as_ref().and_then(|former| former.shipment.last_packing());
    let first = shipment.and_then(|shipment| shipment.view.movements.first());
    let has_departed = shipment.is_some_and(Existing::has_departed);
    match (replaced, first) {
        (Some(event), _) | (None, Some(event)) if has_departed => Ok((event.place.clone(), event.at.clone())),
        (Some(replaced), _) => Ok((start.clone(), replaced.at.clone())),
        (None, _) => Ok((start.clone(), now(workspace)?)),
    }
}

/// Warns of the expired and suspected lots in stock that are not picked.
fn lots_left_out(pending: &PendingView<'_>, stock: &Stock, cartons: &[Cartons]) -> Result<Vec<SigningEffect>> {
    let mut warnings = Vec::new();
    for (product, _) in demand(cartons) {
        for (lot, day) in stock.expired(product) {
            warnings.push(expiry::effect(pending, "consequence.stock-expired-left", lot, day)?);
        }
        for number in stock.suspected(product) {
            warnings.push(effect_message("consequence.stock-suspected-left", []).with_value("lot", number));
        }
    }
    Ok(warnings)
}

/// What the cartons need of each product, and what is in stock. `reserved` is `stock` less what rows take by name.
fn stock_draws(
    workspace: &Workspace,
    [stock, reserved]: [&Stock; 2],
    cartons: &[Cartons],
    made_by: Time,
) -> Result<Vec<StockDraw>> {
    let picked = BTreeMap::from_iter(demand(cartons));
    let contents = cartons.iter().flat_map(|range| &range.contents);
    let mut draws = Vec::new();
    for (product, unit) in BTreeMap::from_iter(contents.map(|(product, each)| (product, each.unit))) {
        let held = stock.held(product);
        let unnamed = picked.get(product).map_or(0, |all| all.millionths_in(all.unit));
        draws.push(StockDraw {
            product: product.clone(),
            held,
            needed: unnamed.saturating_add(held - reserved.held(product)),
            held_back: reserved.held_back(workspace, product, unit, made_by)?,
            is_unstocked: shortfall::is_unstocked(workspace, product)?,
        });
    }
    Ok(draws)
}

/// Says which single items must go into the cartons.
pub(super) fn items_taken(packages: &[Package]) -> Option<SigningEffect> {
    let contents = packages.iter().flat_map(|package| &package.contents);
    let items = contents.filter(|content| content.subject.is_a(SubjectType::Item));
    let numbers = join_names(items.map(|content| number_of(&content.subject)));
    (!numbers.is_empty()).then(|| effect_message("consequence.stock-items-taken", []).with_value("lots", numbers))
}

/// Lets rows name recalled lots if the shipment has left or is allowed to carry them.
fn check_recalled(workspace: &Workspace, target: &Target, cartons: &[Cartons], stock: &mut Stock) -> Result<()> {
    if target.has_left.is_some() {
        stock.admit_recalled();
    }
    if let Some(existing) = &target.existing {
        if existing.has_departed() {
            stock.admit_recalled();
            return Ok(());
        }
        if details::read::<CarriesRecalled>(workspace, &target.subject)?.is_some_and(|allowed| allowed.0) {
            stock.admit_recalled();
        }
    }
    refuse_recalled(target, cartons)
}

/// Refuses a recalled product, unless its row names a lot. A named lot is checked when it is reserved.
fn refuse_recalled(target: &Target, cartons: &[Cartons]) -> Result<()> {
    for range in cartons {
        let is_recalled = |product: &&Subject| {
            target
                .catalogue
                .article(product)
                .is_some_and(|article| article.is_recalled)
        };
        if let Some(product) = unnamed(range).map(|(product, _)| product).find(is_recalled) {
            let field = format!("rows.{}.product", range.row);
            return Err(ErrorCode::PackingRecalled.at(&field).with("value", number_of(product)));
        }
    }
    Ok(())
}

/// Makes the stock cover the cartons as the input's answer says, and adds the records of the lots that this takes.
fn cover(
    workspace: &Workspace,
    (target, stock): (&mut Target, &mut Stock),
    (input, cartons): (&PackingInput, &[Cartons]),
    (place, at, made_by): (&Place, &EventTime, Time),
    planned: &mut Planned,
) -> Result<()> {
    let answer = input.shortfall.clone().unwrap_or_default();
    let stated = trimmed(input.origin.as_ref());
    let demand = demand(cartons);
    if !target.is_proposal {
        shortfall::settle(workspace, stock, &demand, (&answer, stated.as_ref()), made_by)?;
    }
    let prefix = number_of(&planned.shipment);
    let mut origin_of = |product: &Subject| -> Result<String> {
        if target.is_proposal {
            return Ok(String::new());
        }
        let origin = answer.origin(workspace, product, stated.as_ref())?;
        origin.ok_or_else(|| ErrorCode::PackingOrigin.at("origin").with("value", number_of(product)))
    };
    for (lot, made) in stock.cover(workspace, demand, (&prefix, &mut origin_of, at.time))? {
        planned.changes.extend(lot_records(workspace, &made, place, at)?);
        (target.catalogue).add_goods(lot, made.product.clone(), Some(made.origin.clone()));
        planned.made.push(made);
    }
    planned.changes.extend(answer.standing_record(workspace)?);
    Ok(())
}

/// Adds the records that pack these cartons, and returns their packages.
pub(super) fn pack(
    workspace: &Workspace,
    target: &mut Target,
    (input, start): (&PackingInput, &Place),
    cartons: &[Cartons],
    planned: &mut Planned,
) -> Result<Vec<Package>> {
    let freed = target.former.as_ref().map_or(&[][..], |former| &former.packages);
    let Matched { mut kept, added, .. } = match_cartons(freed, &target.catalogue, cartons);
    let cartons = added.as_slice();
    let (place, usual) = usual_event(workspace, target, start)?;
    let mut at = input.at.clone().unwrap_or(usual);
    // Until departure, changed cartons may take lots that are younger than the first packing.
    let is_open = matches!(&target.former, Some(former) if !former.shipment.has_departed());
    let made_by = if is_open && input.at.is_none() {
        at.time.max(workspace.clock.now())
    } else {
        target.has_left.as_ref().map_or(at.time, |left| left.made_by)
    };
    let pending = workspace.pending();

    // Load the stock, and adjust it for what this signature frees or has taken already.
    let mut stock = Stock::load(workspace, &mut target.catalogue, made_by, booking_day(&at))?;
    check_recalled(workspace, target, cartons, &mut stock)?;
    let is_proposal = target.is_proposal;
    planned.admitted = stock.admit_named(workspace, cartons, |product, lot| {
        is_proposal || input.shortfall.iter().any(|answer| answer.has_source(product, lot))
    })?;
    planned.doubtful = stock.doubtful();
    stock.ask_about_counts(workspace, cartons);
    let taken = target.has_left.iter().flat_map(|left| &left.taken);
    stock.prefer_freed(&target.catalogue, freed, kept.values().chain(taken), at.time);
    stock.add_items(&pending, &mut target.catalogue, cartons, made_by)?;
    // Rows that name a lot are served first, so that picking cannot use up their lots.
    let unreserved = stock.clone();
    stock.reserve(&pending, cartons)?;
    if target.is_proposal {
        planned.draws = stock_draws(workspace, [&unreserved, &stock], cartons, made_by)?;
    }
    cover(
        workspace,
        (&mut *target, &mut stock),
        (input, cartons),
        (&place, &at, made_by),
        planned,
    )?;
    planned.left_out = lots_left_out(&pending, &stock, cartons)?;
    kept.extend(cartons.iter().flat_map(|range| stock.pack(range)));
    let packages: Vec<Package> = kept.into_values().collect();
    let contents = packages.iter().flat_map(|package| &package.contents);
    for lot in BTreeSet::from_iter(contents.map(|content| &content.subject)) {
        target.catalogue.add_carton_number(&pending, lot)?;
        planned.changes.extend(stock.redating(workspace, lot, &at)?);
    }
    // Goods cannot be packed before they were made.
    at.time = stock.youngest().map_or(at.time, |made| made.max(at.time));
    let mut changes = vec![public(Payload::Packed(Packed {
        shipment: planned.shipment.clone(),
        packages: packages.clone(),
        place,
        at,
        reserved: None,
    }))];
    if stock.has_released_blocked() {
        changes = blocking::admitting(workspace, &planned.shipment, changes)?;
    }
    planned.changes.extend(changes);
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
    shared_record(workspace, target, shipment, details).map(Some)
}

/// The record that names our products for suppliers' goods. The customer needs it to match them with its order.
pub(super) fn packed_as_record(
    workspace: &Workspace,
    target: &Target,
    shipment: &Subject,
    packages: &[Package],
) -> Result<Option<Change>> {
    let contents = packages.iter().flat_map(|package| &package.contents);
    let mut bought = BTreeSet::from_iter(contents.map(|content| &content.subject));
    bought.retain(|goods| goods.owner() != Some(workspace.party()));
    if bought.is_empty() {
        return Ok(None);
    }
    let mut stated = PackedAs::default();
    for goods in bought {
        let product = target.catalogue.product_of(goods);
        if product != goods && product_of(workspace, goods)?.as_ref() != Some(product) {
            stated.0.push((goods.clone(), product.clone()));
        }
    }
    if details::read::<PackedAs>(workspace, shipment)?.unwrap_or_default() == stated {
        return Ok(None);
    }
    shared_record(workspace, target, shipment, &stated).map(Some)
}

/// A record of sealed details about the shipment, for its parties to read.
fn shared_record(workspace: &Workspace, target: &Target, shipment: &Subject, details: &impl Details) -> Result<Change> {
    // A new shipment has no parties yet; they will be those of its order.
    let order = target.order_subjects().pop().filter(|_| target.existing.is_none());
    let (mut payload, private) = details::change(workspace, order.as_ref().unwrap_or(&target.subject), details)?;
    if let Payload::LogisticsAnnotated(annotation) = &mut payload {
        annotation.about = shipment.clone();
    }
    Ok((payload, private))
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
    let mut planned = Planned::of(shipment);
    planned.changes.extend(plan);
    let Matched { added, is_whole, .. } = match_cartons(target.packages(), &target.catalogue, &packing.cartons);
    // A signed package can be changed or dropped only by a correction.
    if !is_whole {
        return Err(ErrorCode::PackingFixed.at("rows"));
    }
    let mut packages = target.packages().to_vec();
    if !added.is_empty() {
        let packed = pack(workspace, target, (input, &start.from), &added, &mut planned)?;
        planned.left_out.extend(items_taken(&packed));
        packages.extend(packed);
        planned
            .changes
            .extend(packed_as_record(workspace, target, &planned.shipment, &packages)?);
    }
    // A shipment on its way cannot be amended while it is empty, so the amendment moves behind the packing.
    if matches!(planned.changes.first(), Some((Payload::ShipmentAmended(_), _)))
        && target.existing.as_ref().is_some_and(Existing::has_departed)
    {
        planned.changes.rotate_left(1);
    }
    let mut measures = packing.details.clone();
    // Packages with marks such as `A1` are numbered by position, so their details must be numbered without gaps too.
    if target.former.is_some() && packages.iter().any(|package| package.mark.parse::<u32>().is_err()) {
        measures.close_gaps();
    }
    let details = details_record(workspace, target, &planned.shipment, &measures)?;
    planned.changes.extend(details);
    planned
        .changes
        .extend(usual::remember(workspace, packing, target.corrected.as_ref())?);
    planned.list = build_list(&packages, &measures, &target.catalogue, target.cargo());
    add_expiry_dates(&workspace.pending(), &mut planned.list)?;
    Ok(planned)
}
