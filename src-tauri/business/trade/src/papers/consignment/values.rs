//! Values the goods of a shipment for customs and for the documents on origin: by its invoices, or else by its orders.

use super::carried::Carried;
use crate::billing;
use crate::billing::types::{Billed, InvoiceSheet};
use crate::orders::query::order_calculation;
use crate::papers::render::consignment::{Quantities, are_same_goods, sum_by_product};
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::{Calculation, FeeKind, Part, apportion};
use base::error::Result;
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// In minor units, without VAT.
#[derive(Clone, Debug, Default)]
pub struct GoodsValues {
    pub currency: String,
    /// The customs value of each product, before transport.
    pub products: BTreeMap<Subject, i64>,
    /// Freight and insurance that are charged beside the goods.
    pub freight: i64,
    /// The record of the first invoice, if the values are those of the invoices.
    pub invoice: Option<Hash>,
}

/// What one document charges for the shipment: its calculation, and an adjustment beside that, negative for a discount.
type Charged = (Calculation, i64);

/// `None` if there are no documents, or their currencies differ.
fn add_up(documents: &[Charged]) -> Option<GoodsValues> {
    let mut values = GoodsValues {
        currency: documents.first()?.0.currency.clone(),
        ..GoodsValues::default()
    };
    for (calculation, adjustment) in documents {
        if calculation.currency != values.currency {
            return None;
        }
        let products = calculation.by_product();
        let weights: Vec<i64> = products.iter().map(|product| product.net).collect();
        for (product, share) in products.iter().zip(apportion(*adjustment, &weights)) {
            *values.products.entry(product.product.clone()).or_default() += product.customs_value() + share;
        }
        values.freight += calculation.fees_of(FeeKind::Freight) + calculation.fees_of(FeeKind::Insurance);
    }
    Some(values)
}

/// An invoice's part for one shipment, with a proportional share of its adjustment.
fn charged_in(billed: &Billed, shipment: &Subject) -> Result<Charged> {
    let whole = billed.calculation();
    let adjustment = billed.net() - whole.net;
    let part = billed.calculation_in(shipment)?;
    let share = adjustment.signum() * pro_rata(adjustment.abs(), part.net, whole.net);
    Ok((part, share))
}

pub fn invoices_of(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<InvoiceSheet>> {
    let invoices = billing::query::invoices_of_shipment(pending.workspace, shipment)?;
    invoices
        .iter()
        .map(|invoice| billing::query::read_invoice(pending, invoice))
        .collect()
}

/// `None` unless the invoices bill exactly these goods, in one currency.
pub(super) fn by_invoices(
    invoices: &[InvoiceSheet],
    shipment: &Subject,
    goods: &Quantities,
) -> Result<Option<GoodsValues>> {
    let billed = invoices.iter().filter_map(|invoice| invoice.billed.as_ref());
    let first = invoices.iter().find(|invoice| invoice.billed.is_some());
    let invoice = first.and_then(|invoice| invoice.record.parse().ok());
    Ok(by_billed(billed, shipment, goods)?.map(|values| GoodsValues { invoice, ..values }))
}

/// The values by what invoices bill; `None` unless that is exactly these goods, in one currency.
pub fn by_billed<'a>(
    billed: impl Iterator<Item = &'a Billed>,
    shipment: &Subject,
    goods: &Quantities,
) -> Result<Option<GoodsValues>> {
    let charged = billed
        .map(|billed| charged_in(billed, shipment))
        .collect::<Result<Vec<_>>>()?;
    let lines = charged.iter().flat_map(|(calculation, _)| &calculation.lines);
    let billed_goods = sum_by_product(lines.map(|line| (&line.product, &line.quantity)));
    let is_exact = are_same_goods(&billed_goods, goods);
    Ok(add_up(&charged).filter(|_| is_exact))
}

/// What an invoice for these goods would charge after the earlier ones. Tonnes may be ordered and kilograms packed.
fn part_for(whole: &Calculation, goods: &Quantities, earlier: &[Calculation]) -> Result<Calculation> {
    let units: BTreeMap<_, _> = whole
        .lines
        .iter()
        .map(|line| (&line.product, line.quantity.unit))
        .collect();
    let millionths = |product: &Subject| {
        goods
            .get(product)
            .zip(units.get(product))
            .map_or(0, |(held, unit)| held.millionths_in(*unit))
    };
    let earlier: Vec<(i64, &Calculation)> = earlier.iter().map(|part| (1, part)).collect();
    let quantities = whole.spread(millionths, &earlier);
    whole.part(Part {
        quantities: &quantities,
        earlier: &earlier,
        ..Part::default()
    })
}

/// An order's part in a shipment. Free goods are taken to travel last, so the earlier shipments are calculated first.
fn part_in(whole: &Calculation, carried: &Carried) -> Result<Calculation> {
    let mut earlier = Vec::new();
    for goods in &carried.earlier {
        earlier.push(part_for(whole, goods, &earlier)?);
    }
    part_for(whole, &carried.own, &earlier)
}

/// The values at the orders' prices. `None` unless we read the prices of all orders, and they have one currency. Goods
/// that nobody ordered have no value.
pub(super) fn by_orders(
    workspace: &Workspace,
    orders: &[&OrderView],
    shipment: &Subject,
    goods: &Quantities,
) -> Result<Option<GoodsValues>> {
    let mut parts = Vec::new();
    for order in orders {
        let Some(whole) = order_calculation(workspace, order)? else {
            return Ok(None);
        };
        parts.push(whole);
    }
    let lines = parts.iter().flat_map(|whole| &whole.lines);
    let ordered = sum_by_product(lines.map(|line| (&line.product, &line.quantity)));
    // Unless the shipment carries exactly what was ordered, each order is cut down to its share. The only shipment of a
    // single order needs no dividing.
    if !are_same_goods(&ordered, goods) {
        parts = match (orders, parts.as_slice()) {
            ([order], [whole]) if order.shipments.len() == 1 => vec![part_for(whole, goods, &[])?],
            _ => {
                let carried = Carried::of_orders(workspace, orders, shipment, goods)?;
                let shares = parts
                    .iter()
                    .zip(&carried)
                    .map(|(whole, carried)| part_in(whole, carried));
                shares.collect::<Result<_>>()?
            }
        };
    }
    // Joined, the orders divide their fees as one invoice for all of them would.
    let parts = Calculation::joined(&parts).map_or(parts, |joined| vec![joined]);
    Ok(add_up(&Vec::from_iter(parts.into_iter().map(|part| (part, 0)))))
}

/// The values of these goods of a shipment, for a declarant who may not read its packing list.
pub fn of_goods(
    pending: &PendingView<'_>,
    shipment: &Subject,
    orders: &[OrderView],
    goods: &Quantities,
) -> Result<Option<GoodsValues>> {
    match by_invoices(&invoices_of(pending, shipment)?, shipment, goods)? {
        None => by_orders(pending.workspace, &Vec::from_iter(orders), shipment, goods),
        invoiced => Ok(invoiced),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pricing::{CommercialLine, Pricing};
    use ledger::{Party, SecretKey};
    use systems::shared::goods::{Quantity, Unit};

    #[test]
    fn value_is_prorated_across_mass_units() {
        let product = Subject::owned("product", &Party::of(SecretKey::from_seed(&[1; 32]).public()), "P").unwrap();
        let amount = |value, unit| Quantity { value, scale: 0, unit };
        let line = CommercialLine::plain(product.clone(), amount(20, Unit::TNE), None, 10_000, "USD");
        let whole = Pricing::plain("USD", vec![line], 0).calculate().unwrap();
        let worth = |part: Quantity| part_for(&whole, &[(product.clone(), part)].into(), &[]).unwrap().total;
        assert_eq!(worth(amount(10_000, Unit::KGM)), 5_000);
        assert_eq!(worth(amount(5, Unit::TNE)), 2_500);
    }
}
