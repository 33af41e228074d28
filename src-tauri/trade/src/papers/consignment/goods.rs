//! Describes the products on a document: name, tariff number, net mass and origin.

use crate::packing::types::PackedLine;
use crate::papers::render::consignment::{TradeLine, is_same_quantity};
use base::convert::parse_subject;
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
        tariff: None,
        origins: Vec::new(),
        quantity: quantity.clone(),
        price: None,
        amount: None,
        measures: Measures::default(),
    };
    let Some(found) = pending.find_with_outbox(product)? else {
        return Ok(line);
    };
    let Some(View::Product(view)) = views::build_view(pending, product, &found.entry, &found.records)? else {
        return Ok(line);
    };
    let mut then = None;
    for record in &found.records {
        if let (Some(version), Some(issued)) = (record.payload.product(), issued)
            && pending.workspace.node.existed_at(&record.stored, issued)?
        {
            then = Some(version);
        }
    }
    line.measures.net_grams = net_grams(&view, quantity);
    line.origins.extend(listed_origin(pending, &view)?);
    line.name = then.map_or(view.name, |then| then.name.clone());
    line.tariff = view.tariff.or(view.hs);
    Ok(line)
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
    Ok(match views::load_view(pending.workspace, &parse_subject(listing)?)? {
        Some(View::Listing(listing)) => Some(listing.page.origin),
        _ => None,
    })
}

/// Gives the lines the origins of their packed goods, and the measures where the quantities are equal.
pub(super) fn add_packing(lines: &mut [TradeLine], packed: &[PackedLine]) {
    let packed: BTreeMap<&Subject, &PackedLine> = packed.iter().map(|line| (&line.product, line)).collect();
    for line in lines {
        let Some(packed) = packed.get(&line.product) else {
            continue;
        };
        if !packed.origins.is_empty() {
            line.origins.clone_from(&packed.origins);
        }
        if is_same_quantity(&packed.quantity, &line.quantity) {
            line.measures = packed.totals;
        }
    }
}
