//! Answers what was shipped with its lot unknown. Stock, recalls and Home all ask here.

use super::overdrawn;
use super::unpacked::UnpackedSale;
use crate::consumers::types::{ConsumerOrder, ShopSale};
use crate::consumers::{self, elsewhere};
use base::convert::parse_subject;
use base::error::{Result, UserError};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::shared::goods::{PartyRef, Quantity, Unit};
use ts_rs::TS;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, Role};

/// Shipments whose packing was rejected, by product and under [`ALL`].
const DISPATCHED: Role = Role::new("lot-unknown-shipment", &["shipment"]);
/// Consumers' orders with goods that were sent elsewhere, by product.
const SENT_ELSEWHERE: Role = Role::new("lot-unknown-order", &["order"]);
/// Sales that have left without a packing list, by product.
const LEFT_UNPACKED: Role = Role::new("lot-unknown-sale", &["order", "invoice"]);
const ALL: &str = "all";
const PIECE: i64 = 1_000_000;

/// Why a lot is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum UnknownLotCause {
    /// The ledger has not taken the packing.
    Rejected,
    /// The shop or its warehouse has sent the goods, or the consumer has collected them.
    Elsewhere,
    /// An earlier version left the line out of the parcel, and did not store why.
    Unexplained,
    /// The packing names goods that were missing or rejected.
    Overdrawn,
    /// They were sold without a packing list. Only a count takes them out of their lots.
    Unpacked,
}

/// What has left of one product, in one shipment or for one consumer's order. Amounts are in millionths.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct UnknownGoods {
    /// The shipment, or the order if there is none.
    pub subject: Subject,
    pub orders: Vec<Subject>,
    pub holder: PartyRef,
    pub product: Subject,
    pub cause: UnknownLotCause,
    pub at: Time,
    pub sent: i64,
    pub returned: i64,
    /// `None` for the product's, which a parcel's derivation does not read.
    unit: Option<Unit>,
    /// The lots that the pick list named.
    pub picked: Vec<Subject>,
    /// Somebody has said that the stock no longer includes them.
    pub is_deducted: bool,
    /// The earliest day on which they can have left, if `at` is an estimate.
    pub ordered_on: Option<String>,
}

impl UnknownGoods {
    /// One of its amounts, given the product's unit.
    pub fn quantity(&self, millionths: i64, unit: Unit) -> Quantity {
        let stated = Quantity::from_millionths(millionths, self.unit.unwrap_or(unit));
        Quantity::from_millionths(stated.millionths_in(unit), unit)
    }
}

/// What a shipment carries without a packing.
pub fn of_shipment(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<UnknownGoods>> {
    let found = pending.state_with_outbox(shipment)?;
    let Some(State::Shipment(state)) = found.as_deref() else {
        return Ok(Vec::new());
    };
    let is_parcel = matches!(&state.consignee, PartyRef::Partner(partner) if is_shop(partner));
    if is_parcel && state.packages > 0 {
        return Ok(Vec::new());
    }
    let orders = Vec::from_iter(state.tells.iter().filter(|one| one.type_name() == "order").cloned());
    let entry = |product: Subject, quantity: Quantity, at: Time| UnknownGoods {
        subject: shipment.clone(),
        orders: orders.clone(),
        holder: state.consignee.clone(),
        product,
        cause: UnknownLotCause::Rejected,
        at,
        sent: quantity.millionths_in(quantity.unit),
        returned: 0,
        unit: Some(quantity.unit),
        picked: Vec::new(),
        is_deducted: false,
        ordered_on: None,
    };
    if let Some(dispatch) = super::open(pending, shipment)? {
        let goods = dispatch.goods().into_iter().map(|(product, quantity)| {
            let lots = dispatch.products.iter().filter(|(_, of)| **of == product);
            let picked = lots.map(|(lot, _)| lot.clone()).collect();
            UnknownGoods {
                picked,
                ..entry(product, quantity, dispatch.at.time)
            }
        });
        return Ok(goods.collect());
    }
    // A parcel's plan is enough, since the order says what is in it.
    let order = orders.first().filter(|_| is_parcel);
    let Some(order) = order.map_or(Ok(None), |order| consumers::read(pending, order))? else {
        return Ok(Vec::new());
    };
    let Some(parcel) = order.parcels.iter().find(|parcel| parcel.shipment == *shipment) else {
        return Ok(Vec::new());
    };
    let sale = ShopSale {
        lines: order.parcel_lines(),
        ..ShopSale::default()
    };
    let lines = consumers::ledger_lines(pending, &sale)?.into_iter();
    Ok(lines
        .map(|line| entry(line.product, line.quantity, parcel.at))
        .collect())
}

/// When goods were sent elsewhere: on the day that the export states, or else when we learnt of it. An order that
/// was shipped when it first came may be years old, and has its own day.
fn left_at(pending: &PendingView<'_>, order: &ConsumerOrder, product: &Subject) -> Result<Time> {
    let ordered = days::end_of(days::parse_day(&order.sale.ordered_on, "ordered")?)?.min(order.entered_at);
    let Some(day) = &order.sale.shipped_on else {
        return Ok(consumers::waited_until(pending, &order.order, product)?.unwrap_or(ordered));
    };
    Ok(days::start_of(days::parse_day(day, "shipped")?)?.time.max(ordered))
}

/// What a consumer has got in no parcel of ours, and from no named lot.
pub fn of_order(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<UnknownGoods>> {
    let mut by_product = BTreeMap::<Subject, UnknownGoods>::new();
    for count in order.line_counts() {
        let sent = count.elsewhere.saturating_add(count.unexplained);
        let Some(product) = count.product.filter(|_| sent > 0) else {
            continue;
        };
        let at = left_at(pending, order, &product)?;
        let goods = by_product.entry(product.clone()).or_insert_with(|| UnknownGoods {
            subject: order.order.clone(),
            orders: vec![order.order.clone()],
            holder: PartyRef::Partner(order.shop.clone()),
            product,
            cause: UnknownLotCause::Unexplained,
            at,
            sent: 0,
            returned: 0,
            unit: None,
            picked: Vec::new(),
            is_deducted: false,
            ordered_on: order.sale.shipped_on.is_none().then(|| order.sale.ordered_on.clone()),
        });
        goods.sent += i64::from(sent) * PIECE;
        goods.returned += i64::from(count.returned) * PIECE;
        if count.elsewhere > 0 {
            goods.cause = UnknownLotCause::Elsewhere;
        }
    }
    if by_product.is_empty() {
        return Ok(Vec::new());
    }
    let booked = elsewhere::read(pending, &order.order)?;
    for (product, goods) in &mut by_product {
        goods.sent -= booked
            .shipments
            .values()
            .filter_map(|named| named.get(product))
            .sum::<i64>();
        goods.returned = goods.returned.min(goods.sent);
        goods.is_deducted = booked.is_deducted(product);
    }
    Ok(by_product.into_values().filter(|goods| goods.sent > 0).collect())
}

/// What packings have taken beyond the usable stock.
fn of_overdrafts(workspace: &Workspace) -> Result<Vec<UnknownGoods>> {
    let pending = PendingView::new(workspace);
    let mut found = BTreeMap::new();
    for overdraft in overdrawn::all(workspace)? {
        let shipment = &overdraft.packed.shipment;
        let state = pending.state_with_outbox(shipment)?;
        let Some(State::Shipment(state)) = state.as_deref() else {
            continue;
        };
        let key = (shipment.clone(), overdraft.product.clone(), overdraft.unit);
        let goods = found.entry(key).or_insert_with(|| UnknownGoods {
            subject: shipment.clone(),
            orders: Vec::from_iter(state.tells.iter().filter(|one| one.type_name() == "order").cloned()),
            holder: state.consignee.clone(),
            product: overdraft.product.clone(),
            cause: UnknownLotCause::Overdrawn,
            at: overdraft.packed.at.time,
            sent: 0,
            returned: 0,
            unit: Some(overdraft.unit),
            picked: Vec::new(),
            is_deducted: false,
            ordered_on: None,
        });
        goods.sent += overdraft.excess;
        goods.picked.push(overdraft.stock.lot);
    }
    Ok(found.into_values().collect())
}

fn relate(derivation: &Derivation<'_>, role: Role, all: &[UnknownGoods]) {
    for goods in all {
        derivation.relate_ranked(
            role,
            goods.product.as_str(),
            goods.at.millis(),
            Some(json!(goods).to_string()),
        );
    }
}

pub(crate) fn derive_shipment(derivation: &Derivation<'_>) -> Result<()> {
    if derivation.workspace.is_alliance() {
        let goods = of_shipment(derivation.pending, derivation.subject)?;
        relate(derivation, DISPATCHED, &goods);
        if !goods.is_empty() {
            derivation.relate(DISPATCHED, ALL);
        }
    }
    Ok(())
}

pub(crate) fn derive_order(derivation: &Derivation<'_>, order: &ConsumerOrder) -> Result<()> {
    relate(derivation, SENT_ELSEWHERE, &of_order(derivation.pending, order)?);
    elsewhere::derive(derivation, order)
}

/// `position` is that of the line, since two lines may be equal.
pub(super) fn derive_sale(derivation: &Derivation<'_>, product: Subject, position: i64, sale: UnpackedSale, at: Time) {
    let goods = UnknownGoods {
        subject: sale.subject,
        orders: Vec::new(),
        holder: sale.holder,
        product,
        cause: UnknownLotCause::Unpacked,
        at,
        sent: sale.quantity.millionths_in(sale.quantity.unit),
        returned: 0,
        unit: Some(sale.quantity.unit),
        picked: Vec::new(),
        is_deducted: false,
        ordered_on: None,
    };
    if goods.sent > 0 {
        derivation.add_relation(
            LEFT_UNPACKED,
            goods.product.as_str(),
            position,
            json!(goods).to_string(),
        );
    }
}

/// Leaves out those that cannot have subjects, since a query first derives all of their type.
fn roles(workspace: &Workspace) -> Result<Vec<Role>> {
    let mut roles = Vec::from_iter(workspace.is_alliance().then_some(DISPATCHED));
    roles.push(LEFT_UNPACKED);
    workspace.node.wait_for_views();
    if !consumers::shop_partners(workspace)?.is_empty() {
        roles.push(SENT_ELSEWHERE);
    }
    Ok(roles)
}

/// All that was shipped of these products with its lot unknown.
pub fn of_products<'a>(
    workspace: &Workspace,
    products: impl IntoIterator<Item = &'a Subject>,
) -> Result<Vec<UnknownGoods>> {
    let roles = roles(workspace)?;
    let overdrafts = of_overdrafts(workspace)?;
    let mut all = Vec::new();
    for product in products {
        all.extend(overdrafts.iter().filter(|goods| goods.product == *product).cloned());
        for role in &roles {
            for related in role.page(workspace, product.as_str(), 0, u32::MAX)?.rows {
                all.push(serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?);
            }
        }
    }
    Ok(all)
}

/// The products that have such goods.
pub fn products(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let mut all = BTreeSet::from_iter(overdrawn::all(workspace)?.into_iter().map(|one| one.product));
    for role in roles(workspace)? {
        for (product, _) in role.targets(workspace, "product:")? {
            all.insert(parse_subject(&product)?);
        }
    }
    Ok(all)
}

/// Asks for the lots of the shipments whose packing was rejected, or has overdrawn a stock.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let overdrawing = BTreeSet::from_iter(overdrawn::all(workspace)?.into_iter().map(|one| one.packed.shipment));
    let count = u64::from(DISPATCHED.page(workspace, ALL, 0, 1)?.total) + overdrawing.len() as u64;
    if count > 0 {
        home.now
            .push(home_entry("lot-unknown", None, None, &[("count", count.to_string())]));
    }
    Ok(())
}
