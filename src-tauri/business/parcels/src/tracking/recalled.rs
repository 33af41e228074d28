//! Finds the parcels with recalled goods that can still be stopped.
//!
//! A parcel is listed under its lots, and the query asks which of these are recalled. A derivation could not: it sees
//! no supplier's notice, and each packing from a lot would make all its parcels stale.

use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::products::articles::our_product;
use goods::supply_chain::recalls::blocking::recalled_at;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::{DAY_MILLIS, Subject, Time};
use std::collections::BTreeSet;
use systems::{HasSubjectType, State, SubjectType};
use trade::consumers::elsewhere;
use trade::consumers::types::{ConsumerOrder, ParcelEvent, ParcelStage, ParcelStatus};
use trade::dispatches::unknown;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role};

/// The status filter that lists these parcels.
pub(crate) const STATUS: &str = "recalled";
/// Under each lot and item of a parcel that is on its way to the consumer, or under the product if its lot is unknown.
pub(crate) const GOODS_UNDER_WAY: Role = Role::new("parcel-goods-under-way", &[SubjectType::Order]);
/// After this long without news, a parcel has arrived or is lost.
const UNDER_WAY_DAYS: i64 = 30;

/// Lists a parcel under its goods while it is on its way to the consumer. One that was shipped elsewhere counts only if
/// a carrier has reported it lately.
pub(super) fn derive(derivation: &Derivation<'_>, order: &ConsumerOrder, last: Option<&ParcelEvent>) -> Result<()> {
    use ParcelStatus::{Delivered, Lost, Returned, Returning};
    let has_ended = last.is_some_and(|event| matches!(event.status, Delivered | Returning | Returned | Lost));
    if has_ended {
        return Ok(());
    }
    let is_recent = |heard_at: Time| !derivation.is_past(heard_at.plus_millis(UNDER_WAY_DAYS * DAY_MILLIS));
    let mut shipments = Vec::<Subject>::new();
    let mut carried = BTreeSet::<Subject>::new();
    if order.stage == ParcelStage::Shipped {
        for parcel in &order.parcels {
            if !is_recent(last.map_or(parcel.at, |event| event.at.max(parcel.at))) {
                continue;
            }
            shipments.push(parcel.shipment.clone());
            if parcel.is_lot_unknown {
                carried.extend(order.parcel_lines().into_iter().filter_map(|line| line.product));
            }
        }
    } else if order.stage == ParcelStage::ShippedElsewhere && last.is_some_and(|event| is_recent(event.at)) {
        shipments.extend(elsewhere::read(derivation.pending, &order.order)?.shipments.into_keys());
        carried.extend(
            unknown::of_order(derivation.pending, order)?
                .into_iter()
                .map(|dispatch| dispatch.product),
        );
    }
    for subject in &shipments {
        let state = derivation.pending.state(subject)?;
        if let Some(State::Shipment(shipment)) = state.as_deref() {
            carried.extend(shipment.contents().cloned());
        }
    }
    for subject in &carried {
        derivation.relate(GOODS_UNDER_WAY, subject.as_str());
    }
    Ok(())
}

/// Our products of which an open recall names any goods.
fn products_in_recall(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let pending = workspace.pending();
    let cases = recall_cases::all(workspace)?;
    let open = cases.iter().filter(|case| case.status() == RecallStatus::Open);
    let mut products = BTreeSet::new();
    for text in open.flat_map(|case| &case.details.scope.subjects) {
        let named = parse_subject(text)?;
        let links = pending.state(&named)?.map(|state| state.links()).unwrap_or_default();
        for product in links
            .iter()
            .chain([&named])
            .filter(|subject| subject.is_a(SubjectType::Product))
        {
            products.insert(our_product(&pending, product)?);
        }
    }
    Ok(products)
}

/// The targets of [`GOODS_UNDER_WAY`] that are recalled, or may be.
pub(crate) fn targets(workspace: &Workspace) -> Result<Vec<String>> {
    let mut under_way = Vec::new();
    for (target, _) in GOODS_UNDER_WAY.targets(workspace, "")? {
        under_way.push(parse_subject(&target)?);
    }
    let mut recalled = recalled_at(workspace, under_way.iter(), workspace.clock.now())?;
    if under_way.iter().any(|subject| subject.is_a(SubjectType::Product)) {
        recalled.extend(products_in_recall(workspace)?);
    }
    Ok(recalled.iter().map(Subject::to_string).collect())
}

pub(super) fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let mut orders: BTreeSet<Subject> = BTreeSet::new();
    for target in targets(workspace)? {
        orders.extend(GOODS_UNDER_WAY.subjects(workspace, &target)?);
    }
    if !orders.is_empty() {
        let values = [("count", orders.len().to_string())];
        home.now.push(home_entry("parcels-recalled", None, None, &values));
    }
    Ok(())
}
