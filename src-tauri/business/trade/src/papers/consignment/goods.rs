//! Describes the products on a document: name, tariff number, net mass, origin and price.

use super::order::listed;
use crate::orders::types::OrderSheet;
use crate::papers::render::consignment::{Charges, LineTerms, TradeLine, is_same_quantity, sum_by_product};
use crate::pricing::{Calculation, CommercialLine, FeeKind, SellingUnit, apportion};
use crate::shipments::types::PackedLine;
use base::error::Result;
use ledger::{Subject, Time};
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;
use systems::supply_chain::view::ProductView;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::Measures;
use workspace::query::view_types::View;
use workspace::query::{names, views};

/// A line without a price. The name is that at the time of issue. The tariff number is the current one, since all
/// documents and the declaration must follow a corrected classification.
pub(super) fn line(
    pending: &PendingView<'_>,
    product: &Subject,
    quantity: &Quantity,
    issued: Option<Time>,
) -> Result<TradeLine> {
    let row = names::row(pending.workspace, product)?;
    let mut line = TradeLine {
        product: product.clone(),
        number: row.number,
        name: row.name,
        present_name: None,
        tariff: None,
        origins: Vec::new(),
        quantity: quantity.clone(),
        price: None,
        amount: None,
        measures: Measures::default(),
        terms: LineTerms::default(),
    };
    let Some(found) = pending.find(product)? else {
        return Ok(line);
    };
    let Some(View::Product(view)) = views::build_view(pending, product, &found.entry, &found.records)? else {
        return Ok(line);
    };
    let mut version_at_issue = None;
    for record in &found.records {
        if let (Some(version), Some(issued)) = (record.payload.product(), issued)
            && pending.workspace.node.existed_at(&record.stored, issued)?
        {
            version_at_issue = Some(version);
        }
    }
    line.measures.net_grams = net_grams(&view, quantity);
    line.origins.extend(listed_origin(pending, &view)?);
    line.name = view.name;
    if let Some(version) = version_at_issue {
        line.present_name = Some(line.name);
        line.name = version.name.clone();
    }
    line.tariff = view.tariff.or(view.hs);
    Ok(line)
}

/// The commercial lines and the charges of a calculation.
pub(super) fn priced(
    pending: &PendingView<'_>,
    calculation: &Calculation,
    issued: Option<Time>,
) -> Result<(Vec<TradeLine>, Charges)> {
    // Free goods show a customs value of their own only if what is charged for their product does not cover them.
    let mut unpaid = calculation.by_product();
    unpaid.retain(|product| product.customs_value() > product.net + product.fees);
    let mut lines = Vec::with_capacity(calculation.lines.len());
    for priced in &calculation.lines {
        let has_own_value = priced.free && unpaid.iter().any(|unpaid| unpaid.product == priced.product);
        lines.push(TradeLine {
            price: Some(priced.price),
            amount: Some(priced.amount),
            terms: LineTerms {
                order: None,
                new_price: None,
                text: priced.text.clone(),
                selling_unit: priced.selling_unit.clone(),
                customer_article: priced.customer_article.clone(),
                is_free: priced.free,
                customs_value: if has_own_value { priced.value } else { 0 },
                discount: priced.discount,
                discount_rate: priced.discount_rate,
                vat_rate: priced.vat_rate,
            },
            ..line(pending, &priced.product, &priced.quantity, issued)?
        });
    }
    // Documents print one sum for freight, which is read as including insurance. So freight stays a fee of its own if
    // insurance is charged apart, or if it has a text to print.
    let is_insured_apart = calculation.fees.iter().any(|fee| fee.kind == FeeKind::Insurance);
    let (freight, fees): (Vec<_>, Vec<_>) = (calculation.fees.iter().cloned())
        .partition(|fee| fee.kind == FeeKind::Freight && fee.text.is_none() && !is_insured_apart);
    let mut charges = Charges {
        currency: calculation.currency.clone(),
        discount: calculation.discount,
        discount_rate: calculation.discount_rate,
        fees,
        freight: freight.iter().map(|fee| fee.amount).sum(),
        total: calculation.total,
        payable: calculation.total,
        ..Charges::default()
    };
    if calculation.vat_included {
        charges.included_taxes.clone_from(&calculation.taxes);
    } else {
        charges.added_taxes.clone_from(&calculation.taxes);
    }
    Ok((lines, charges))
}

/// Adds from the orders what a line for a whole product lacks: the buyer's article numbers, and the selling unit if all
/// charged order lines of the product have the same.
pub(super) fn add_order_details(lines: &mut [TradeLine], orders: &[OrderSheet]) {
    let mut by_product = BTreeMap::<&Subject, Vec<&CommercialLine>>::new();
    for agreed in orders.iter().flat_map(|order| &order.agreed.lines) {
        by_product.entry(&agreed.product).or_default().push(agreed);
    }
    for line in lines {
        let Some(own) = by_product.get(&line.product) else {
            continue;
        };
        line.terms.customer_article = listed(own.iter().filter_map(|agreed| agreed.customer_article.clone()));
        let charged = own.iter().filter(|agreed| !agreed.free);
        let mut units = charged.map(|agreed| {
            agreed
                .selling_unit
                .clone()
                .map(|unit| SellingUnit { price: None, ..unit })
        });
        let first = units.next().flatten();
        if units.all(|unit| unit == first) {
            line.terms.selling_unit = first;
        }
    }
}

/// Net mass of a quantity in grams, from its mass unit or the product's unit weight.
fn net_grams(product: &ProductView, quantity: &Quantity) -> Option<i64> {
    let each = quantity.unit.grams().or(product.net_grams)?;
    i64::try_from(i128::from(quantity.millionths()?) * i128::from(each) / 1_000_000).ok()
}

/// The origin on the seller's listing, used before anything is packed.
fn listed_origin(pending: &PendingView<'_>, product: &ProductView) -> Result<Option<String>> {
    let Some(listing) = &product.listing else {
        return Ok(None);
    };
    Ok(match views::confirmed_view(pending.workspace, listing)? {
        Some(View::Listing(listing)) => Some(listing.page.origin),
        _ => None,
    })
}

/// Gives the lines the origins of their packed goods, and also the measures if they state exactly what is packed. A
/// product's lines share its net mass by quantity; its other measures go to its first line.
pub(super) fn add_packing(lines: &mut [TradeLine], packed: &[PackedLine]) {
    let sums = sum_by_product(lines.iter().map(|line| (&line.product, &line.quantity)));
    let mut by_product = BTreeMap::<Subject, Vec<&mut TradeLine>>::new();
    for line in lines {
        by_product.entry(line.product.clone()).or_default().push(line);
    }
    for packed in packed {
        let Some((own, sum)) = by_product.remove(&packed.product).zip(sums.get(&packed.product)) else {
            continue;
        };
        let weights: Vec<i64> = own.iter().map(|line| line.quantity.millionths_in(sum.unit)).collect();
        let masses = packed
            .totals
            .net_grams
            .map(|net| apportion(net, &weights))
            .unwrap_or_default();
        for (index, line) in own.into_iter().enumerate() {
            if !packed.origins.is_empty() {
                line.origins.clone_from(&packed.origins);
            }
            if is_same_quantity(&packed.quantity, sum) {
                line.measures = if index == 0 { packed.totals } else { Measures::default() };
                line.measures.net_grams = masses.get(index).copied();
            }
        }
    }
}
