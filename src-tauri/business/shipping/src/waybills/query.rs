//! Builds the [`Waybill`] of a shipment from the ledger, its packing, its orders and what was imported with it.

use super::render::model::{Waybill, WaybillGoods};
use crate::freight::facts::{Freight, with_voyage};
use crate::receiving::outcome::{self, CountedPackages};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::ShipmentView;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::orders::types::NamedAddress;
use trade::packing::dangerous_goods;
use trade::papers::consignment;
use trade::papers::render::consignment::Consignment;
use trade::purchases::found_goods::{self, FoundGoods};
use trade::shipments::details;
use workspace::query::booking::Booking;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::plan_fields::{JOB_NUMBER, Measures, PackedContainer, PlanFields};
use workspace::query::view_types::View;
use workspace::query::{names, views};
use workspace::reads::if_on_this_device;

/// What the orders and packing list say of a shipment. A job that we only forward is described by its cargo alone,
/// unless it has been packed.
fn trade_of(
    pending: &PendingView<'_>,
    shipment: &Subject,
    found: &PendingSubject,
    view: &ShipmentView,
) -> Result<Consignment> {
    let subscribers = found.entry.state.subscribers();
    let has_order = subscribers.iter().any(|one| one.is_a(SubjectType::Order));
    let is_forwarded = Booking::for_us(pending, &found.records)?.is_some();
    if (has_order && !is_forwarded) || !view.packages.is_empty() {
        consignment::of_shipment(pending.workspace, shipment)
    } else {
        Ok(of_cargo(view))
    }
}

/// The waybill of a shipment, unconfirmed records included. One `pending` serves many shipments.
pub fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Waybill> {
    let workspace = pending.workspace;
    let unknown = || ErrorCode::UnknownSubject.at("shipment").with("value", shipment);
    let found = pending.find(shipment)?.ok_or_else(unknown)?;
    let Some(View::Shipment(view)) = views::build_view(pending, shipment, &found.entry, &found.records)? else {
        return Err(unknown());
    };
    let mut trade = trade_of(pending, shipment, &found, &view)?;
    let fields = PlanFields::read(workspace, &found.records)?;
    trade.packing.marks = trade.packing.marks.or_else(|| fields.marks());
    let mut containers = trade.packing.containers.clone();
    let seals = fields.complete_containers(&mut containers);
    let goods_found = found_goods::of_shipment(pending, shipment)?;
    let (mut goods, totals) = goods(&trade, &fields);
    name_by_receipt(&mut goods, &goods_found);
    let plan = view.plan.as_deref();
    let reference = plan.and_then(|plan| plan.reference.clone());
    let mut references = reference.map_or(trade.references, |reference| vec![reference]);
    references.extend(fields.text(JOB_NUMBER));
    let conveyance = plan.and_then(|plan| plan.conveyance.clone());
    let document = plan.and_then(|plan| plan.bill_of_lading.clone());
    let departed = view.movements.iter().rev().find_map(|moved| moved.conveyance.clone());
    let named = |one: NamedAddress| format!("{}, {}", one.name, one.address);
    let terms = trade
        .delivery
        .map(|one| format!("{:?} {}", one.incoterm, one.place.name));
    let delivered = found.records.iter().rev().find_map(|one| match &one.payload {
        Payload::Delivered(delivered) => Some((one.stored.record.party(), delivered.packages)),
        _ => None,
    });
    let count = outcome::final_count(workspace, shipment, &view)?;
    let has_cargo = !trade::shipments::stated_packages::has_unknown_cargo(workspace, &view)?;
    // A log that is still on its way from another device must not stop a document.
    let freight = if_on_this_device(Freight::of(pending, shipment, &found, &fields))?.unwrap_or_default();
    Ok(Waybill {
        freight,
        consignor: trade::orders::letterhead::letterhead(workspace, &view.consignor, None)?,
        consignee: trade::orders::letterhead::letterhead(workspace, &view.consignee, None)?,
        customer: fields.text("customer"),
        notify: fields.text("notify_party").or(trade.notify.map(named)),
        pickup_address: fields.text("from_address"),
        delivery_address: fields.text("to_address").or(trade.ship_to.map(named)),
        carrier: plan.and_then(|plan| plan.carrier.clone()),
        conveyance: conveyance.or(departed).map(|vessel| with_voyage(&vessel, &fields)),
        document: document
            .or_else(|| view.tracking.clone())
            .or_else(|| fields.text("master_bill")),
        references,
        invoices: trade.invoices.into_iter().map(|(number, _)| number).collect(),
        incoterm: terms.or_else(|| fields.text("incoterm")),
        orders: fields.list("order"),
        container_packages: container_packages(&containers, &fields, totals.packages),
        containers,
        seals,
        dangerous_goods: dangerous_goods::on_board(pending, &trade.packing, &fields)?,
        goods,
        totals,
        packing: trade.packing,
        delivered_packages: count
            .as_ref()
            .map(CountedPackages::counted)
            .or(delivered.map(|(_, packages)| packages).filter(|_| has_cargo)),
        count,
        goods_found,
        is_shortage_resolved: crate::receiving::shortage::is_resolved(&view, &found.records),
        delivered_by: delivered.map(|(by, _)| names::party_name(workspace, by)).transpose()?,
        view,
    })
}

/// Names the goods after a receipt's lines where the cargo is described only by an order number, as it is in a shipment
/// that a goods receipt has created.
fn name_by_receipt(goods: &mut [WaybillGoods], found: &FoundGoods) {
    let names = Vec::from_iter(found.lines.iter().map(|line| any_language(&line.name)));
    for one in goods.iter_mut().filter(|_| !names.is_empty()) {
        if found.orders.iter().any(|order| order == any_language(&one.name)) {
            one.name = LocalText::in_all_languages(&names.join(", "));
        }
    }
}

/// The packages in each container, from the job sheet or else the packing list. Empty unless they add up to `total`.
fn container_packages(containers: &[PackedContainer], fields: &PlanFields, total: u32) -> Vec<(String, u32)> {
    let listed = fields.list("container_packages");
    let counts = Vec::from_iter(containers.iter().filter_map(|container| {
        let number = container.number.clone()?;
        let stated = listed
            .iter()
            .find_map(|entry| entry.strip_prefix(number.as_str())?.trim().parse::<u32>().ok());
        Some((number, stated.unwrap_or(container.totals.packages)))
    }));
    let sum: u64 = counts.iter().map(|(_, count)| u64::from(*count)).sum();
    if sum == u64::from(total) && counts.iter().all(|(_, count)| *count > 0) {
        counts
    } else {
        Vec::new()
    }
}

/// Without orders or packages there is nothing more to read.
fn of_cargo(view: &ShipmentView) -> Consignment {
    let details = details::PackingDetails {
        containers: trade::shipments::current_containers(view, Vec::new()),
        ..Default::default()
    };
    let cargo = view.plan.as_ref().and_then(|plan| plan.cargo.clone());
    Consignment {
        packing: trade::shipments::build_list(&[], &details, &Default::default(), cargo),
        ..Consignment::default()
    }
}

/// The lines of goods and their totals. A line has a kind of package only if all its packages are of that kind.
fn goods(trade: &Consignment, fields: &PlanFields) -> (Vec<WaybillGoods>, Measures) {
    let list = &trade.packing;
    let mut kinds: BTreeMap<usize, Option<&String>> = BTreeMap::new();
    for range in &list.ranges {
        for content in &range.contents {
            let kind = kinds.entry(content.line).or_insert(Some(&range.kind));
            *kind = kind.filter(|kind| **kind == range.kind);
        }
    }
    let lines = trade.lines.iter().enumerate().map(|(at, line)| WaybillGoods {
        name: line.name.clone(),
        tariff: line.tariff.clone(),
        kind: kinds.get(&at).copied().flatten().cloned(),
        measures: line.measures,
    });
    let mut goods: Vec<WaybillGoods> = lines.collect();
    let mut totals = Measures {
        packages: list.totals.packages,
        ..list.with_pallets
    };
    let mut cargo = Measures {
        packages: list.cargo.as_ref().map_or(0, |cargo| cargo.packages),
        gross_grams: list.cargo.as_ref().and_then(|cargo| cargo.gross_grams),
        ..Measures::default()
    };
    // With several containers, the stored weight and volume may be those of the job sheet's first line alone.
    if goods.is_empty() && list.containers.len() <= 1 {
        cargo.gross_grams = cargo.gross_grams.or(fields.scaled("weight", 3));
        cargo.volume_mm3 = fields.scaled("volume", 9);
        totals = cargo;
    }
    let description = list.cargo.as_ref().map(|cargo| cargo.description.clone());
    let description = description.or_else(|| fields.text("goods").filter(|_| goods.is_empty()));
    goods.extend(description.map(|description| WaybillGoods {
        name: LocalText::in_all_languages(&description),
        tariff: None,
        // Only a two-letter package code counts: an import keeps the words for which it knows no code.
        kind: fields.text("package_type").filter(|kind| kind.len() == 2),
        measures: cargo,
    }));
    (goods, totals)
}
