//! What a packing is for: an order that gets a new shipment, or a shipment that exists.

use super::query::catalogue::{Catalogue, plus};
use super::query::orders_of;
use super::query::shipped::shipped_of;
use super::types::GoodsToShip;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeMap;
use systems::logistics::records::{Cargo, Package, ShipmentPlanned};
use systems::shared::amendment::Amendment;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::{OrderView, ShipmentView};
use systems::{Payload, RuleSet};
use workspace::open_ledger::Workspace;
use workspace::query::amendment::initial_amendment;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;

/// A shipment that exists.
pub(super) struct Existing {
    pub(super) view: ShipmentView,
    /// Its next amendment, with nothing changed yet.
    pub(super) amendment: Amendment<ShipmentPlanned>,
}

pub(super) struct Target {
    pub(super) subject: Subject,
    pub(super) existing: Option<Existing>,
    pub(super) orders: Vec<OrderView>,
    pub(super) consignee: PartyRef,
    /// Knows the products of the orders and the goods that are packed.
    pub(super) catalogue: Catalogue,
}

impl Target {
    pub(super) fn load(workspace: &Workspace, subject: &Subject) -> Result<Self> {
        if workspace.node.rule_status().current < RuleSet::Two {
            return Err(UserError::relayed("shared.rule-set"));
        }
        let (pending, us) = (PendingView::new(workspace), workspace.party());
        let mut target = match pending.view(subject)? {
            Some(View::Order(order)) if order.seller == PartyRef::Party(us) => Self {
                subject: subject.clone(),
                existing: None,
                consignee: order.buyer.clone(),
                orders: vec![order],
                catalogue: Catalogue::default(),
            },
            Some(View::Order(_)) => return Err(ErrorCode::PackingNotShipper.at("subject")),
            _ => Self::of_shipment(&pending, subject)?,
        };
        for line in target.orders.iter().flat_map(|order| &order.lines) {
            target.catalogue.add_product(&pending, &parse_subject(&line.product)?)?;
        }
        Ok(target)
    }

    fn of_shipment(pending: &PendingView<'_>, subject: &Subject) -> Result<Self> {
        let (view, us) = (shipment_view(pending, subject)?, pending.workspace.party());
        let found = pending.find_with_outbox(subject)?;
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
        catalogue.add_packages(pending, &view.packages)?;
        Ok(Self {
            subject: subject.clone(),
            consignee: view.consignee.clone(),
            existing: Some(Existing { view, amendment }),
            orders,
            catalogue,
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
        let (mut products, mut open) = (Vec::new(), BTreeMap::<Subject, Quantity>::new());
        for order in &self.orders {
            let mut others = order.clone();
            (others.shipments).retain(|shipment| shipment.subject != self.subject.as_str());
            for line in shipped_of(workspace, &others)?.lines {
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
        let (pending, mut seen) = (PendingView::new(workspace), std::collections::BTreeSet::new());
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

fn own_products(workspace: &Workspace) -> Result<Vec<Subject>> {
    let query = RowQuery {
        type_filter: vec!["product".to_owned()],
        by: workspace.party().to_string(),
        chip: "active".to_owned(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let rows = workspace.node.rows(&query)?.rows;
    rows.iter().map(|row| parse_subject(&row.subject)).collect()
}
