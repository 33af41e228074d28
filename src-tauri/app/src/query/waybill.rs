//! Builds the [`Waybill`] of a shipment from the ledger, its packing, its orders and what was imported with it.

use super::consignment::{self, Consignment};
use super::pending::PendingView;
use super::timeline::DecodedRecord;
use super::{names, packing, tracking, views};
use crate::api::{Measures, NamedAddress, PackedContainer, PackingList, ShipmentStatus, StatusKind, View};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
pub(crate) use crate::pdf::trade::waybills::{Waybill, WaybillGoods};
use crate::records::private::readable_fields;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::LocalText;
use systems::view::ShipmentView;

/// The private fields that imports stored with the versions of a plan, each from the newest that has it.
struct Imported(BTreeMap<String, String>);

impl Imported {
    fn read(workspace: &Workspace, records: &[DecodedRecord]) -> Result<Self> {
        let mut texts = BTreeMap::new();
        for version in records.iter().filter(|one| plan_of(&one.payload).is_some()) {
            let fields = readable_fields(workspace, &version.stored.record.id())?.into_iter();
            texts.extend(fields.filter_map(|(name, value)| Some((name, value.as_str()?.to_owned()))));
        }
        Ok(Self(texts))
    }

    fn text(&self, name: &str) -> Option<String> {
        self.0.get(name).filter(|text| !text.is_empty()).cloned()
    }

    /// The values of a field that is listed container by container.
    fn list(&self, name: &str) -> Vec<String> {
        let text = self.text(name).unwrap_or_default();
        let values = text.split([',', ';', '，', '、']).map(str::trim);
        values.filter(|value| !value.is_empty()).map(str::to_owned).collect()
    }

    /// A positive decimal times `10^digits`.
    fn scaled(&self, name: &str, digits: usize) -> Option<i64> {
        let text = self.0.get(name)?.as_str();
        let (whole, part) = text.split_once('.').unwrap_or((text, ""));
        let scaled = format!("{whole}{part:0<digits$.digits$}").parse::<i64>().ok();
        scaled.filter(|scaled| *scaled > 0)
    }
}

/// The waybill of a shipment, unconfirmed records included. One `pending` serves many shipments.
pub(crate) fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Waybill> {
    let workspace = pending.workspace;
    let unknown = || ErrorCode::UnknownSubject.at("shipment").with("value", shipment);
    let found = pending.find_with_outbox(shipment)?.ok_or_else(unknown)?;
    let Some(View::Shipment(view)) = views::build_view(pending, shipment, &found.entry, &found.records)? else {
        return Err(unknown());
    };
    let subscribers = found.entry.state.subscribers();
    let has_order = subscribers.iter().any(|one| one.as_str().starts_with("order:"));
    let trade = match has_order || !view.packages.is_empty() {
        true => consignment::of_shipment(workspace, shipment)?,
        false => of_cargo(&view),
    };
    let imported = Imported::read(workspace, &found.records)?;
    let (containers, seals) = equipment(&trade.packing, &imported, &found.records);
    let (goods, totals) = goods(&trade, &imported);
    let plan = view.plan.as_deref().cloned();
    let (reference, carrier, conveyance, document) = plan.map_or_else(Default::default, |plan| {
        (plan.reference, plan.carrier, plan.conveyance, plan.bill_of_lading)
    });
    let departed = view.movements.iter().rev().find_map(|moved| moved.conveyance.clone());
    let conveyance = [conveyance.or(departed), imported.text("voyage")].into_iter().flatten();
    let named = |one: NamedAddress| format!("{}, {}", one.name, one.address);
    let terms = trade
        .delivery
        .map(|one| format!("{:?} {}", one.incoterm, one.place.name));
    let delivered = found.records.iter().rev().find_map(|one| match &one.payload {
        Payload::Delivered(delivered) => Some((one.stored.record.party(), delivered.packages)),
        _ => None,
    });
    // A log that is still on its way from another device must not stop a document.
    let mut statuses = tracking::status_log(workspace, shipment).unwrap_or_default();
    statuses.extend(found.records.iter().filter_map(|record| open_hold(record, &view)));
    Ok(Waybill {
        statuses,
        consignor: consignment::letterhead(workspace, &view.consignor, None)?,
        consignee: consignment::letterhead(workspace, &view.consignee, None)?,
        customer: imported.text("customer"),
        notify: imported.text("notify_party").or(trade.notify.map(named)),
        pickup_address: imported.text("from_address"),
        delivery_address: imported.text("to_address").or(trade.ship_to.map(named)),
        carrier,
        conveyance: conveyance.reduce(|vessel, voyage| format!("{vessel} {voyage}")),
        document: document.or_else(|| view.tracking.clone()),
        references: reference.map_or(trade.references, |reference| vec![reference]),
        invoices: trade.invoices.into_iter().map(|(number, _)| number).collect(),
        incoterm: terms.or_else(|| imported.text("incoterm")),
        containers,
        seals,
        goods,
        totals,
        packing: trade.packing,
        delivered_packages: delivered.map(|(_, packages)| packages),
        delivered_by: delivered.map(|(by, _)| names::party_name(workspace, by)).transpose()?,
        view,
    })
}

/// Without orders or packages there is nothing more to read.
fn of_cargo(view: &ShipmentView) -> Consignment {
    let details = packing::details::PackingDetails {
        containers: packing::current_containers(view, Vec::new()),
        ..Default::default()
    };
    let cargo = view.plan.as_ref().and_then(|plan| plan.cargo.clone());
    Consignment {
        packing: packing::build_list(&[], &details, &Default::default(), cargo),
        ..Consignment::default()
    }
}

/// The containers, and the seals that none of them is known to carry.
fn equipment(
    list: &PackingList,
    imported: &Imported,
    records: &[DecodedRecord],
) -> (Vec<PackedContainer>, Vec<String>) {
    let mut containers = list.containers.clone();
    let (kinds, mut seals) = (imported.list("container_type"), imported.list("seal"));
    let count = containers.len();
    for (at, container) in containers.iter_mut().enumerate() {
        let kind = kinds.get(if kinds.len() == 1 { 0 } else { at });
        let kind = kind.filter(|_| [1, count].contains(&kinds.len()));
        container.kind = container.kind.take().or(kind.cloned());
        let seal = seals.get(at).filter(|_| seals.len() == count);
        container.seal = container.seal.take().or(seal.cloned());
    }
    seals.extend_from_slice(tracking::departure_seals(records));
    seals.sort();
    seals.dedup();
    seals.retain(|seal| containers.iter().all(|one| one.seal.as_ref() != Some(seal)));
    (containers, seals)
}

fn open_hold(record: &DecodedRecord, view: &ShipmentView) -> Option<ShipmentStatus> {
    let Payload::ExceptionRaised(raised) = &record.payload else {
        return None;
    };
    let id = record.stored.record.id().to_string();
    let is_open = view.exceptions.iter().any(|open| open.record == id);
    (is_open && raised.code == ExceptionCode::Held).then(|| ShipmentStatus {
        kind: StatusKind::Held,
        place: Some(raised.place.clone()),
        at: raised.at.clone(),
        text: None,
    })
}

fn goods(trade: &Consignment, imported: &Imported) -> (Vec<WaybillGoods>, Measures) {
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
    // Of a sheet with a line for each container, the import keeps only the first line's figures.
    if goods.is_empty() && list.containers.len() <= 1 {
        cargo.gross_grams = cargo.gross_grams.or(imported.scaled("weight", 3));
        cargo.volume_mm3 = imported.scaled("volume", 9);
        totals = cargo;
    }
    let description = list.cargo.as_ref().map(|cargo| cargo.description.clone());
    let description = description.or_else(|| imported.text("goods").filter(|_| goods.is_empty()));
    goods.extend(description.map(|description| WaybillGoods {
        name: LocalText::in_all_languages(&description),
        tariff: None,
        // An import keeps words for which it knows no code.
        kind: imported.text("package_type").filter(|kind| kind.len() == 2),
        measures: cargo,
    }));
    (goods, totals)
}
