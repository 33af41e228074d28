//! Lists the goods that have left without being deducted from a lot, and the lots that a person can name for them.
//! Their packing was rejected or never entered, or they were shipped outside this application.

use super::shelf::{Held, stocks_of};
use super::types::{UnknownLotProduct, UnknownLotRow, UnknownLots};
use base::error::Result;
use base::sort::IndirectSort;
use goods::supply_chain::inventory::without_lot::{included_since, position, unit_of};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::products::articles::our_product;
use goods::supply_chain::stock_books::shelves::labelled_lot;
use goods::supply_chain::stocks::stock_model;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::{HasSubjectType, SubjectType};
use trade::dispatches::unknown::{self, UnknownLotCause};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};

fn describe_product(pending: &PendingView<'_>, product: &Subject, stocks: &[Held]) -> Result<UnknownLotProduct> {
    let unit = unit_of(pending, product)?;
    let mut sums = BTreeMap::<String, i64>::new();
    for held in stocks.iter().filter(|held| held.can_be_named()) {
        let lot = labelled_lot(pending, &held.stock.lot)?;
        let sum = sums.entry(carton_number(pending, &lot)?).or_default();
        *sum = sum.saturating_add(Quantity::from_millionths(held.left, held.unit).millionths_in(unit));
    }
    let row = names::row(pending.workspace, product)?;
    Ok(UnknownLotProduct {
        product: product.clone(),
        number: row.number,
        name: row.name,
        lots: Vec::from_iter(
            sums.into_iter()
                .map(|(number, sum)| (number, Quantity::from_millionths(sum, unit))),
        ),
    })
}

pub(super) fn list(workspace: &Workspace, only: Option<Subject>) -> Result<UnknownLots> {
    let pending = workspace.pending();
    let products = match only {
        Some(product) => {
            // Fails if there is no such product.
            unit_of(&pending, &product)?;
            BTreeSet::from([product])
        }
        None => unknown::products(workspace)?,
    };
    let mut all = unknown::of_products(workspace, &products)?;
    // A shipment is packed as a whole, so the list includes the other products of a rejected packing.
    let rejected = all.iter().filter(|goods| goods.cause == UnknownLotCause::Rejected);
    for shipment in BTreeSet::from_iter(rejected.map(|goods| goods.subject.clone())) {
        let packed = unknown::of_shipment(&pending, &shipment)?.into_iter();
        all.extend(packed.filter(|goods| !products.contains(&goods.product)));
    }
    all.order_by(|one, other| (one.at, &one.subject).cmp(&(other.at, &other.subject)));
    let mut reply = UnknownLots::default();
    let mut known = BTreeMap::new();
    for product in BTreeSet::from_iter(all.iter().map(|goods| &goods.product)) {
        // A line of a shop order may have a SKU that is no product of ours, such as a gift card.
        if pending.state(product)?.is_some() {
            let stocks = stocks_of(&pending, product)?;
            let since = included_since(stock_model(workspace)?, &our_product(&pending, product)?)?;
            known.insert(product, (unit_of(&pending, product)?, since));
            reply.products.push(describe_product(&pending, product, &stocks)?);
        }
    }
    let mut customers = BTreeMap::new();
    for holder in BTreeSet::from_iter(all.iter().map(|goods| &goods.holder)) {
        customers.insert(holder, names::display_name(workspace, holder)?);
    }
    for goods in &all {
        let Some(&(unit, since)) = known.get(&goods.product) else {
            continue;
        };
        // The booked stock still includes only what left from `since` on. A count has absorbed what left earlier.
        let is_in_stock = goods.is_from_stock() && since.is_some_and(|since| position(goods.at) >= since);
        // A shipment that merely lacks a packing is listed only while it makes the stock too high.
        if goods.cause == UnknownLotCause::Unpacked && !is_in_stock {
            continue;
        }
        let picked = goods.picked.iter().filter(|one| one.is_a(SubjectType::Lot));
        reply.rows.push(UnknownLotRow {
            subject: goods.subject.clone(),
            number: names::number_of(&goods.subject),
            customer: customers.get(&goods.holder).cloned().unwrap_or_default(),
            day: days::day_of(goods.at).to_string(),
            cause: goods.cause,
            product: goods.product.clone(),
            quantity: goods.quantity(goods.sent, unit),
            picked: picked.map(|lot| carton_number(&pending, lot)).collect::<Result<_>>()?,
            is_in_stock,
            is_deducted: goods.is_deducted,
        });
    }
    Ok(reply)
}
