//! Goods that were shipped from an unknown lot: books them as stock moves without a lot, and lists them for recalls.
//! [`UnknownLotCause`] has the ways in which this happens. A *certain* move is of goods that are known to have left. A
//! *possible* move is the most that a customer can have got, which a recall must assume.

use super::overdrawn;
use super::unpacked::UnpackedSale;
use crate::consumers::types::{ConsumerOrder, ShopSale};
use crate::consumers::{self, elsewhere};
use base::error::{Result, UserError};
use goods::supply_chain::inventory::without_lot;
use goods::supply_chain::products::articles::our_product;
use goods::supply_chain::stocks::whole_model;
use ledger::{Subject, Time};
use node::model::StockPlace::{Consignee, OnHand, Origin};
use node::model::{ReadModel, StockMove, StoredMove};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::{HasSubjectType, State, SubjectType};
use ts_rs::TS;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::read_model::{Derivation, Role};

/// Shipments whose packing was rejected, under [`ALL`].
const DISPATCHED: Role = Role::new("lot-unknown-shipment", &[SubjectType::Shipment]);
const ALL: &str = "all";
/// One piece in millionths. A consumer's order counts whole pieces.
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
    /// `None` means the product's unit, which is not read when a parcel is derived.
    unit: Option<Unit>,
    /// The lots that the pick list named.
    pub picked: Vec<Subject>,
    /// Somebody has said that the stock no longer includes them.
    pub is_deducted: bool,
    /// The earliest day on which they can have left, if `at` is an estimate.
    pub ordered_on: Option<String>,
}

impl UnknownGoods {
    /// Whether they were taken from the stock in our books, unless they left before that began.
    pub fn is_from_stock(&self) -> bool {
        !self.is_deducted && self.cause != UnknownLotCause::Unexplained
    }

    /// Converts `sent` or `returned` to a quantity in the product's `unit`.
    pub fn quantity(&self, millionths: i64, unit: Unit) -> Quantity {
        let stated = Quantity::from_millionths(millionths, self.unit.unwrap_or(unit));
        Quantity::from_millionths(stated.millionths_in(unit), unit)
    }
}

/// What a shipment carries without a packing.
pub fn of_shipment(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<UnknownGoods>> {
    let found = pending.state(shipment)?;
    let Some(State::Shipment(state)) = found.as_deref() else {
        return Ok(Vec::new());
    };
    let is_parcel = matches!(&state.consignee, PartyRef::Partner(partner) if is_shop(partner));
    // A packed parcel names its lots.
    if is_parcel && state.packages > 0 {
        return Ok(Vec::new());
    }
    let orders = Vec::from_iter(state.tells.iter().filter(|one| one.is_a(SubjectType::Order)).cloned());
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
    // The dispatch tells what was picked, although the ledger has no packing for it.
    if let Some(dispatch) = crate::shipments::dispatch::open(pending, shipment)? {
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
    let Some(order) = orders.first().filter(|_| is_parcel) else {
        return Ok(Vec::new());
    };
    let Some(order) = consumers::read(pending, order)? else {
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

/// When the shop or its warehouse sent the goods: on the day in the shop's export, or else when we learnt of it. An
/// order that was already shipped when first imported may be years old, so its order date is used.
fn left_at(pending: &PendingView<'_>, order: &ConsumerOrder, product: &Subject) -> Result<Time> {
    let ordered = days::end_of(days::parse_day(&order.sale.ordered_on, "ordered")?)?.min(order.entered_at);
    let Some(day) = &order.sale.shipped_on else {
        return Ok(consumers::waited_until(pending, &order.order, product)?.unwrap_or(ordered));
    };
    Ok(days::start_of(days::parse_day(day, "shipped")?)?.time.max(ordered))
}

/// The goods that reached a consumer outside our parcels, less those whose lots have been named since.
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
    let pending = workspace.pending();
    let mut found = BTreeMap::new();
    for overdraft in overdrawn::all(workspace)? {
        let shipment = &overdraft.packed.shipment;
        let state = pending.state(shipment)?;
        let Some(State::Shipment(state)) = state.as_deref() else {
            continue;
        };
        let key = (shipment.clone(), overdraft.product.clone(), overdraft.unit);
        let goods = found.entry(key).or_insert_with(|| UnknownGoods {
            subject: shipment.clone(),
            orders: Vec::from_iter(state.tells.iter().filter(|one| one.is_a(SubjectType::Order)).cloned()),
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

/// Adds a move to the customer, of goods whose lot is unknown. `details` describe them to their lists.
fn add_move(derivation: &Derivation<'_>, stated: &Subject, details: &impl Serialize, moved: StockMove) -> Result<()> {
    // A move out of stock is negative, so this skips moves of nothing.
    if moved.millionths < 0 {
        let product = our_product(derivation.pending, stated)?;
        derivation.add_stock(StockMove {
            supplier_product: (product != *stated).then(|| stated.clone()),
            product: Some(product),
            details: Some(json!(details).to_string()),
            ..moved
        });
    }
    Ok(())
}

/// The customer, if the sale is an invoice without an order. Goods that are later packed for that customer without an
/// order count as the same goods.
fn direct_customer(subject: &Subject, holder: &PartyRef) -> Option<Subject> {
    subject.is_a(SubjectType::Invoice).then(|| names::subject_of(holder))
}

fn add_departure(derivation: &Derivation<'_>, goods: &UnknownGoods) -> Result<()> {
    // Goods that our books do not hold start at `Origin`, which leaves the stock on hand as it is.
    let place = if goods.is_from_stock() { OnHand } else { Origin };
    let moved = StockMove {
        unit: goods.unit,
        customer: direct_customer(&goods.subject, &goods.holder),
        ..StockMove::new("sold", place, Consignee, days::day_of(goods.at), goods.at, -goods.sent)
    };
    add_move(derivation, &goods.product, goods, moved)
}

pub(crate) fn derive_shipment(derivation: &Derivation<'_>) -> Result<()> {
    // Only in an alliance can a signed packing be rejected afterwards.
    if derivation.workspace.is_alliance() {
        for goods in of_shipment(derivation.pending, derivation.subject)? {
            add_departure(derivation, &goods)?;
            derivation.relate(DISPATCHED, ALL);
        }
    }
    Ok(())
}

pub(crate) fn derive_order(derivation: &Derivation<'_>, order: &ConsumerOrder) -> Result<()> {
    for goods in of_order(derivation.pending, order)? {
        add_departure(derivation, &goods)?;
    }
    elsewhere::derive(derivation, order)
}

/// Adds the part of a sale that has certainly left.
pub(super) fn derive_sale(derivation: &Derivation<'_>, product: Subject, sale: UnpackedSale, at: Time) -> Result<()> {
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
    add_departure(derivation, &goods)
}

/// Adds the most that the customer of a sale can have got, the certain part included.
pub(super) fn derive_possible_sale(derivation: &Derivation<'_>, product: &Subject, sale: &UnpackedSale) -> Result<()> {
    let days = sale.days.iter().filter_map(|day| day.parse().ok());
    let sold = sale.quantity.millionths_in(sale.quantity.unit);
    let moved = StockMove {
        unit: Some(sale.quantity.unit),
        is_certain: false,
        customer: direct_customer(&sale.subject, &sale.holder),
        ..StockMove::new(
            "sold",
            OnHand,
            Consignee,
            days.min().unwrap_or_default(),
            Time::MIN,
            -sold,
        )
    };
    add_move(derivation, product, sale, moved)
}

/// The details of a product's certain or possible moves without a lot, each with its millionths.
fn moves_of<T: DeserializeOwned>(model: ReadModel<'_>, product: &Subject, is_certain: bool) -> Result<Vec<(T, i64)>> {
    let mut found = Vec::new();
    for StoredMove { moved, .. } in without_lot::moves(model, product)? {
        if moved.is_certain == is_certain {
            let details = serde_json::from_str(&moved.details.unwrap_or_default()).map_err(UserError::bad_reply)?;
            found.push((details, -moved.millionths));
        }
    }
    Ok(found)
}

/// All that was shipped of these products with its lot unknown.
pub fn of_products<'a>(
    workspace: &Workspace,
    products: impl IntoIterator<Item = &'a Subject>,
) -> Result<Vec<UnknownGoods>> {
    let model = whole_model(workspace)?;
    let pending = workspace.pending();
    let overdrafts = of_overdrafts(workspace)?;
    let mut all = Vec::new();
    for product in products {
        let moves = moves_of::<UnknownGoods>(model, &our_product(&pending, product)?, true)?.into_iter();
        let goods = moves.map(|(goods, sent)| UnknownGoods { sent, ..goods });
        all.extend(
            overdrafts
                .iter()
                .cloned()
                .chain(goods)
                .filter(|goods| goods.product == *product),
        );
    }
    Ok(all)
}

/// The sales of one of our products whose goods may have left without a packing list.
pub fn possible_sales(workspace: &Workspace, product: &Subject) -> Result<Vec<UnpackedSale>> {
    let moves = moves_of::<UnpackedSale>(whole_model(workspace)?, product, false)?.into_iter();
    let sales = moves.map(|(sale, sold)| UnpackedSale {
        quantity: Quantity::from_millionths(sold, sale.quantity.unit),
        ..sale
    });
    Ok(sales.collect())
}

/// The products of which goods may have been shipped from an unknown lot.
pub fn products(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let mut all = BTreeSet::from_iter(overdrawn::all(workspace)?.into_iter().map(|one| one.product));
    let sold = whole_model(workspace)?.products_without_lot()?.into_iter();
    all.extend(sold.map(|(ours, stated)| stated.unwrap_or(ours)));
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
