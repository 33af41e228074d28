//! Divides what a shipment holds among its orders.
//!
//! Cartons go to the order that the packing names. The rest of a product fills the orders in turn, each as far as its
//! earlier shipments have left it open, and the last one takes any excess.

use super::catalogue::Catalogue;
use super::details::{PackingDetails, read_packing};
use super::ranges::first_numbers;
use super::{dispatch, orders_of};
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use systems::view::{OrderView, ShipmentView};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;

/// A shipment's quantities by product and by the number of the order that the packing names for them, if any.
type Holdings = BTreeMap<(Subject, Option<String>), Vec<Quantity>>;

/// Divides shipments on demand, and each only once.
pub(super) struct Shares<'a> {
    pending: PendingView<'a>,
    catalogue: Catalogue,
    /// By shipment and order, one quantity for each line.
    known: BTreeMap<Subject, BTreeMap<Subject, Vec<Quantity>>>,
}

fn sum<'a>(quantities: impl IntoIterator<Item = &'a Quantity>, unit: Unit) -> i64 {
    quantities
        .into_iter()
        .map(|quantity| quantity.millionths_in(unit))
        .fold(0, i64::saturating_add)
}

impl<'a> Shares<'a> {
    pub(super) fn new(workspace: &'a Workspace) -> Self {
        Self {
            pending: workspace.pending(),
            catalogue: Catalogue::default(),
            known: BTreeMap::new(),
        }
    }

    /// What a shipment carries of each line of an order.
    pub(super) fn of(&mut self, order: &OrderView, shipment: &Subject) -> Result<Vec<Quantity>> {
        if !self.known.contains_key(shipment) {
            // Dividing asks for the shares of earlier shipments; the empty entry keeps that from looping.
            self.known.insert(shipment.clone(), BTreeMap::new());
            self.divide(order, shipment)?;
        }
        let found = self.known.get(shipment).and_then(|shares| shares.get(&order.subject));
        if let Some(shares) = found
            && shares.len() == order.lines.len()
        {
            return Ok(shares.clone());
        }
        let units = order.lines.iter().map(|line| line.ordered.unit);
        Ok(units.map(|unit| Quantity::from_millionths(0, unit)).collect())
    }

    /// `is_shared` means that the shipment serves several orders. Only then do the packing's order numbers matter.
    fn holdings(&mut self, shipment: &Subject, view: &ShipmentView, is_shared: bool) -> Result<Holdings> {
        self.catalogue.add_shipment(&self.pending, shipment, &view.packages)?;
        let details = if is_shared {
            // An order's page must open before the details have arrived.
            if_on_this_device(read_packing(self.pending.workspace, shipment, view))?.unwrap_or_default()
        } else {
            PackingDetails::default()
        };
        let mut holdings = Holdings::new();
        for (first, package) in first_numbers(&view.packages).into_iter().zip(&view.packages) {
            let end = first.saturating_add(package.count());
            // One package entry may span several ranges of cartons, each for another order.
            let starts = details
                .cartons
                .iter()
                .map(|range| range.from)
                .filter(|from| first < *from && *from < end);
            let mut from = first;
            for next in starts.chain([end]) {
                for content in &package.contents {
                    let product = self.catalogue.product_of(&content.subject);
                    let value = content.quantity.value.saturating_mul(next.saturating_sub(from).into());
                    let key = (product.clone(), details.order_of(from, product).cloned());
                    holdings.entry(key).or_default().push(Quantity {
                        value,
                        ..content.quantity.clone()
                    });
                }
                from = from.max(next);
            }
        }
        Ok(holdings)
    }

    fn divide(&mut self, asked: &OrderView, shipment: &Subject) -> Result<()> {
        let Some(View::Shipment(mut view)) = self.pending.view(shipment)? else {
            return Ok(());
        };
        // Goods that have left count as shipped, although the ledger has rejected their packing.
        if let Some(dispatch) = if_on_this_device(dispatch::open(&self.pending, shipment))?.flatten() {
            view.packages.extend(dispatch.packages);
        }
        let subjects = orders_of(self.pending.workspace, shipment)?;
        let mut orders = Vec::new();
        for subject in &subjects {
            if subjects.len() == 1 {
                orders.push(asked.clone());
            } else if let Some(View::Order(order)) = self.pending.view(subject)? {
                orders.push(order);
            }
        }
        let mut holdings = self.holdings(shipment, &view, subjects.len() > 1)?;
        for (position, order) in orders.iter().enumerate() {
            let later = &orders[position + 1..];
            let mut earlier = Vec::new();
            let mut shares = Vec::new();
            // The last order takes all that is left, so its earlier shipments do not matter.
            if !later.is_empty() {
                for tracked in order.shipments.iter().take_while(|sent| sent.subject != view.subject) {
                    earlier.push(self.of(order, &tracked.subject)?);
                }
            }
            for (at, line) in order.lines.iter().enumerate() {
                let unit = line.ordered.unit;
                let product = &line.product;
                let mut take = |number| sum(&holdings.remove(&(product.clone(), number)).unwrap_or_default(), unit);
                // The packing assigns the `named` goods to this order; the `free` ones name no order.
                let named = take(Some(order.number.clone()));
                let free = take(None);
                let sent = sum(earlier.iter().filter_map(|shares| shares.get(at)), unit).saturating_add(named);
                let mut later_lines = later.iter().flat_map(|other| &other.lines);
                let taken = if later_lines.any(|other| other.product == *product) {
                    free.min((line.ordered.millionths_in(unit) - sent).max(0))
                } else {
                    free
                };
                // What this line leaves is offered to the next.
                holdings.insert(
                    (product.clone(), None),
                    vec![Quantity::from_millionths(free - taken, unit)],
                );
                shares.push(Quantity::from_millionths(named.saturating_add(taken), unit));
            }
            self.known
                .entry(shipment.clone())
                .or_default()
                .insert(order.subject.clone(), shares);
        }
        Ok(())
    }
}
