//! What a packing is for: an order that gets a new shipment, or a shipment that exists.

use super::types::GoodsToShip;
use crate::shipments::catalogue::{Catalogue, plus};
use crate::shipments::orders_of;
use crate::shipments::shipped::shipped_of;
use crate::shipments::types::{PackingList, ShippedLine};
use base::error::{ErrorCode, Result, UserError};
use goods::conformity::query::own_products;
use ledger::{Hash, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::logistics::records::{Cargo, Package, ShipmentPlanned};
use systems::logistics::view::MovementKind;
use systems::logistics::view::{MovementView, Stage};
use systems::marketplace::state::OrderStage;
use systems::shared::amendment::Amendment;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::{OrderView, ShipmentView};
use workspace::open_ledger::Workspace;
use workspace::query::amendment::initial_amendment;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;

/// A shipment that exists.
pub(super) struct Existing {
    pub(super) view: ShipmentView,
    /// Its next amendment, with nothing changed yet.
    pub(super) amendment: Amendment<ShipmentPlanned>,
    /// The record that planned it.
    pub(super) plan: Hash,
    /// Our packings, oldest first.
    pub(super) packings: Vec<Hash>,
}

impl Existing {
    pub(super) fn has_departed(&self) -> bool {
        matches!(self.view.stage, Stage::UnderWay | Stage::AtPlace | Stage::Delivered)
    }

    pub(super) fn last_packing(&self) -> Option<&MovementView> {
        self.view
            .movements
            .iter()
            .rfind(|movement| movement.event == MovementKind::Packed)
    }
}

/// A shipment as it was before a correction, and the packages that the correction voids.
pub(super) struct Former {
    pub(super) shipment: Existing,
    pub(super) packages: Vec<Package>,
}

/// What holds for goods that have left before they are packed.
pub(super) struct HasLeft {
    /// They may be of any lot that was made by then.
    pub(super) made_by: Time,
    /// The received goods that earlier steps of the same signature pack.
    pub(super) taken: Vec<Package>,
}

/// The order or shipment that a packing sheet is for, with all that is read about it.
pub(super) struct Target {
    pub(super) subject: Subject,
    /// `None` if a new shipment is to be planned.
    pub(super) existing: Option<Existing>,
    /// Set only while a correction replaces packings.
    pub(super) former: Option<Former>,
    pub(super) has_left: Option<HasLeft>,
    /// The packing list that the input corrects.
    pub(super) corrected: Option<PackingList>,
    pub(super) orders: Vec<OrderView>,
    /// Whether the orders or the consignee differ from the existing shipment's, which takes a new shipment.
    pub(super) is_moved: bool,
    /// Whether lots are only proposed and nothing is signed, so that a shortfall needs no answer yet.
    pub(super) is_proposal: bool,
    pub(super) consignee: PartyRef,
    /// Knows the products of the orders and the goods that are packed.
    pub(super) catalogue: Catalogue,
}

impl Target {
    fn empty(subject: &Subject, consignee: PartyRef) -> Self {
        Self {
            subject: subject.clone(),
            existing: None,
            former: None,
            has_left: None,
            corrected: None,
            is_moved: false,
            is_proposal: false,
            consignee,
            orders: Vec::new(),
            catalogue: Catalogue::default(),
        }
    }

    /// A target that serves only to allocate lots. Its consignee is a placeholder, which allocation does not read.
    pub(super) fn after_leaving(workspace: &Workspace, shipment: &Subject, has_left: HasLeft) -> Self {
        Self {
            has_left: Some(has_left),
            ..Self::empty(shipment, PartyRef::Party(workspace.party()))
        }
    }

    /// Reads an order that we sell, or a shipment that we send. `orders`, if given, replaces its orders.
    pub(super) fn load(workspace: &Workspace, subject: &Subject, orders: Option<&[Subject]>) -> Result<Self> {
        let pending = workspace.pending();
        let us = workspace.party();
        let mut target = match pending.view(subject)? {
            Some(View::Order(order)) if order.seller == PartyRef::Party(us) => {
                let mut target = Self::empty(subject, order.buyer.clone());
                target.orders.push(order);
                target
            }
            Some(View::Order(_)) => return Err(ErrorCode::PackingNotShipper.at("subject")),
            _ => Self::of_shipment(&pending, subject)?,
        };
        if let Some(orders) = orders {
            target.choose_orders(&pending, orders)?;
        }
        for line in target.orders.iter().flat_map(|order| &order.lines) {
            target.catalogue.add_product(&pending, &line.product)?;
        }
        Ok(target)
    }

    /// Replaces the orders. All must be our sales to one customer, and an order that is added must be agreed and open.
    fn choose_orders(&mut self, pending: &PendingView<'_>, orders: &[Subject]) -> Result<()> {
        let orders = BTreeSet::from_iter(orders);
        let present = self.orders.iter().map(|order| &order.subject);
        if present.eq(orders.iter().copied()) {
            return Ok(());
        }
        let present = std::mem::take(&mut self.orders);
        let is_over = |order: &OrderView| {
            (order.closed || order.stage != OrderStage::Agreed)
                && present.iter().all(|known| known.subject != order.subject)
        };
        self.is_moved = self.existing.is_some();
        for subject in orders {
            match pending.view(subject)? {
                Some(View::Order(order)) if is_over(&order) => {
                    return Err(UserError::relayed("marketplace.stage")
                        .at("orders")
                        .with("stage", names::row(pending.workspace, subject)?.status.name()));
                }
                Some(View::Order(order)) if order.seller == PartyRef::Party(pending.workspace.party()) => {
                    self.orders.push(order)
                }
                _ => return Err(ErrorCode::PackingNotShipper.at("orders")),
            }
        }
        let first = self
            .orders
            .first()
            .ok_or_else(|| ErrorCode::PackingMissing.at("orders"))?;
        self.consignee = first.buyer.clone();
        let customer = names::resolve(pending.workspace, &first.buyer)?;
        for order in &self.orders {
            if names::resolve(pending.workspace, &order.buyer)? != customer {
                let error = ErrorCode::PackingOtherCustomer.at("orders");
                return Err(error.with("value", &order.number).with("expected", &first.number));
            }
        }
        Ok(())
    }

    /// Addresses the shipment to the customer of its orders, and returns whether that is another firm than before.
    pub(super) fn follow_customer(&mut self, workspace: &Workspace) -> Result<bool> {
        let Some(first) = self.orders.first() else {
            return Ok(false);
        };
        let customer = names::resolve(workspace, &first.buyer)?;
        for order in &self.orders {
            if order.seller != PartyRef::Party(workspace.party())
                || names::resolve(workspace, &order.buyer)? != customer
            {
                return Ok(false);
            }
        }
        // A return goes to the seller.
        if self.consignee == first.seller || names::resolve(workspace, &self.consignee)? == customer {
            return Ok(false);
        }
        self.consignee = first.buyer.clone();
        self.is_moved = true;
        Ok(true)
    }

    pub(super) fn order_subjects(&self) -> Vec<Subject> {
        self.orders.iter().map(|order| order.subject.clone()).collect()
    }

    /// What is open of each line of an order, apart from this shipment.
    pub(super) fn open_lines(&self, workspace: &Workspace, order: &OrderView) -> Result<Vec<ShippedLine>> {
        let mut others = order.clone();
        (others.shipments).retain(|shipment| shipment.subject != self.subject);
        Ok(shipped_of(workspace, &others)?.lines)
    }

    /// Fails unless we are the shipment's consignor or have planned it.
    fn of_shipment(pending: &PendingView<'_>, subject: &Subject) -> Result<Self> {
        let view = shipment_view(pending, subject)?;
        let us = pending.workspace.party();
        let found = pending.find(subject)?;
        let mut records = found.iter().flat_map(|found| &found.records);
        // A shipment's first record is its plan.
        let plan = records.next().ok_or(ErrorCode::BadRecord)?.stored.record.id();
        let packings = records
            .filter(|decoded| matches!(&decoded.payload, Payload::Packed(packed) if packed.shipment == *subject));
        let packings = packings
            .map(|decoded| &decoded.stored.record)
            .filter(|record| *record.party() == us);
        let packings = packings.map(ledger::Record::id).collect();
        // An amendment that changes nothing holds the present plan, ready to be edited.
        let amendment = found.and_then(|found| initial_amendment(&found.entry.state, &found.records));
        let is_ours = view.consignor == PartyRef::Party(us) || subject.owner() == Some(us);
        let Some(Payload::ShipmentAmended(amendment)) = amendment.filter(|_| is_ours) else {
            return Err(ErrorCode::PackingNotShipper.at("subject"));
        };
        let mut orders = Vec::new();
        for order in orders_of(pending.workspace, subject)? {
            if let Some(View::Order(order)) = pending.view(&order)? {
                orders.push(order);
            }
        }
        let mut catalogue = Catalogue::default();
        catalogue.add_shipment(pending, subject, &view.packages)?;
        let consignee = view.consignee.clone();
        Ok(Self {
            existing: Some(Existing {
                view,
                amendment,
                plan,
                packings,
            }),
            orders,
            catalogue,
            ..Self::empty(subject, consignee)
        })
    }

    /// The packages that are on the ledger.
    pub(super) fn packages(&self) -> &[Package] {
        self.existing.as_ref().map_or(&[], |existing| &existing.view.packages)
    }

    pub(super) fn cargo(&self) -> Option<Cargo> {
        self.existing.as_ref()?.amendment.details.cargo.clone()
    }

    /// The products of the orders with what is open apart from this shipment; without an order, all our products.
    pub(super) fn goods(&mut self, workspace: &Workspace) -> Result<Vec<GoodsToShip>> {
        let mut products = Vec::new();
        let mut open = BTreeMap::<Subject, Quantity>::new();
        for order in &self.orders {
            for line in self.open_lines(workspace, order)? {
                products.push(line.product.clone());
                open.entry(line.product)
                    .and_modify(|sum| *sum = plus(sum, &line.open))
                    .or_insert(line.open);
            }
        }
        let contents = self.packages().iter().flat_map(|package| &package.contents);
        products.extend(contents.map(|content| self.catalogue.product_of(&content.subject).clone()));
        if self.orders.is_empty() {
            products.extend(own_products(workspace)?);
        }
        let pending = workspace.pending();
        let mut seen = BTreeSet::new();
        let mut goods = Vec::new();
        for product in products.into_iter().filter(|product| seen.insert(product.clone())) {
            self.catalogue.add_product(&pending, &product)?;
            let Some(article) = self.catalogue.article(&product) else {
                continue;
            };
            let in_its_unit =
                |open: &Quantity| Quantity::from_millionths(open.millionths_in(article.unit), article.unit);
            goods.push(GoodsToShip {
                number: number_of(&product),
                name: article.name.clone(),
                unit: article.unit,
                open: open.get(&product).map(in_its_unit),
                product,
            });
        }
        Ok(goods)
    }
}
