//! Groups imported documents into consignments by their reference numbers.
//!
//! A declaration names its order and its waybill, and waybills and payments name their order. The documents of one
//! consignment are then checked against each other.

use crate::trade_documents::{DeclarationDocument, Order, Payment, TradeDocuments, Waybill};
use std::collections::{BTreeMap, BTreeSet};

/// The documents read so far, of any number of consignments.
#[derive(Default)]
pub(super) struct CollectedDocuments {
    pub(super) declarations: Vec<DeclarationDocument>,
    pub(super) orders: Vec<Order>,
    /// Each with its transaction number at the payment provider.
    pub(super) payments: Vec<(Option<String>, Payment)>,
    pub(super) waybills: Vec<Waybill>,
}

impl CollectedDocuments {
    /// Makes one consignment for each declaration and for each order that none declares, and then one for each waybill
    /// and each order's payments that are left. Of documents with the same number the last is the one referred to,
    /// since a corrected message follows its original.
    pub(super) fn into_consignments(self) -> Vec<TradeDocuments> {
        // At most one of each means a single consignment: differing numbers should become findings, not split it.
        let counts = [
            self.declarations.len(),
            self.orders.len(),
            self.waybills.len(),
            self.payments_by_order().len(),
        ];
        if counts.iter().all(|count| *count <= 1) {
            return self.into_single_consignment().into_iter().collect();
        }
        let orders = index_by(&self.orders, |order| order.number.as_deref());
        let waybills = index_by(&self.waybills, |waybill| waybill.number.as_deref());
        let waybills_by_order = index_by(&self.waybills, |waybill| waybill.order.as_deref());
        let payments = self.payments_by_order();

        let order_of =
            |declared: &DeclarationDocument| declared.order.as_deref().and_then(|number| orders.get(number).copied());
        let declared = self
            .declarations
            .iter()
            .map(|document| (Some(document), order_of(document)));
        let declared_orders: BTreeSet<Option<&str>> = self
            .declarations
            .iter()
            .map(|document| document.order.as_deref())
            .collect();
        let is_undeclared =
            |order: &&Order| order.number.is_none() || !declared_orders.contains(&order.number.as_deref());
        let undeclared = self
            .orders
            .iter()
            .filter(is_undeclared)
            .map(|order| (None, Some(order)));

        let mut all = Vec::new();
        let mut assigned_waybills = BTreeSet::new();
        let mut assigned_orders = BTreeSet::new();
        for (declaration, order) in declared.chain(undeclared) {
            // The order's number finds waybill and payments even if the order itself was not imported.
            let number = match declaration {
                Some(declaration) => declaration.order.as_deref(),
                None => order.and_then(|order| order.number.as_deref()),
            };
            // The waybill that the declaration names counts before one that names the order.
            let document = declaration.and_then(|document| document.transport_document.as_deref());
            let waybill = document.and_then(|document| waybills.get(document));
            let waybill = waybill.or_else(|| waybills_by_order.get(number?)).copied();
            assigned_waybills.extend(waybill.and_then(|waybill| waybill.number.as_deref()));
            assigned_orders.extend(number);
            all.push(TradeDocuments {
                declaration: declaration.cloned(),
                orders: order.cloned().into_iter().collect(),
                waybill: waybill.cloned(),
                payments: number
                    .and_then(|number| payments.get(number).cloned())
                    .unwrap_or_default(),
                ..TradeDocuments::default()
            });
        }
        all.extend(self.unassigned_waybills(&assigned_waybills));
        let unassigned_payments = payments
            .into_iter()
            .filter(|(order, _)| !assigned_orders.contains(order));
        all.extend(unassigned_payments.map(|(_, payments)| TradeDocuments {
            payments,
            ..TradeDocuments::default()
        }));
        all
    }

    /// A consignment for each waybill whose number is not among the `assigned`.
    fn unassigned_waybills(&self, assigned: &BTreeSet<&str>) -> Vec<TradeDocuments> {
        let is_unassigned = |waybill: &&Waybill| {
            waybill
                .number
                .as_deref()
                .is_none_or(|number| !assigned.contains(number))
        };
        let consignment = |waybill: &Waybill| TradeDocuments {
            waybill: Some(waybill.clone()),
            ..TradeDocuments::default()
        };
        self.waybills.iter().filter(is_unassigned).map(consignment).collect()
    }

    fn into_single_consignment(self) -> Option<TradeDocuments> {
        let payments = self.payments_by_order().into_values().flatten().collect();
        let documents = TradeDocuments {
            payments,
            declaration: self.declarations.into_iter().next(),
            orders: self.orders,
            waybill: self.waybills.into_iter().next(),
            ..TradeDocuments::default()
        };
        (documents != TradeDocuments::default()).then_some(documents)
    }

    /// Payments by order number, which is empty if they name none. A repeated transaction number is the same payment
    /// imported twice, and counts once.
    fn payments_by_order(&self) -> BTreeMap<&str, Vec<Payment>> {
        let mut numbers = BTreeSet::new();
        let mut orders = BTreeMap::<&str, Vec<Payment>>::new();
        for (number, payment) in &self.payments {
            if number.as_ref().is_none_or(|number| numbers.insert(number)) {
                let order = payment.order.as_deref().unwrap_or_default();
                orders.entry(order).or_default().push(payment.clone());
            }
        }
        orders
    }
}

/// Indexes documents by a number; the last duplicate wins.
fn index_by<'a, T>(documents: &'a [T], number: impl Fn(&'a T) -> Option<&'a str>) -> BTreeMap<&'a str, &'a T> {
    documents
        .iter()
        .filter_map(|document| Some((number(document)?, document)))
        .collect()
}
