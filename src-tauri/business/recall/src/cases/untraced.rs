//! Lists the goods that a recall names to consumers who bought the product from an unknown lot.

use super::types::RecallPage;
use crate::impact::types::{ImpactGoods, ImpactLine, ImpactStage};
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The affected products, each with whether it is recalled as a whole, unrecorded lots included.
fn products(page: &RecallPage) -> BTreeMap<Subject, bool> {
    let scope = &page.scope;
    let lots = page.holdings.lots.iter();
    let mut all: BTreeMap<Subject, bool> = lots
        .filter_map(|lot| Some((lot.goods.product.clone()?, false)))
        .collect();
    let conditions = [&scope.supplier, &scope.site, &scope.from, &scope.to];
    // Any condition narrows a named product to some of its lots.
    if conditions.iter().all(|condition| condition.is_none()) {
        let named = scope.subjects.iter().filter_map(|text| text.parse::<Subject>().ok());
        all.extend(
            named
                .filter(|one| one.is_a(SubjectType::Product))
                .map(|product| (product, true)),
        );
    }
    all
}

/// A line that only names goods. The notice for consumers shows no quantity, so the unit (pieces) does not matter.
fn line_without_quantities(goods: ImpactGoods) -> ImpactLine {
    let none = || Quantity::from_millionths(0, Unit::H87);
    ImpactLine {
        goods,
        stage: ImpactStage::Delivered,
        is_return: false,
        shipment: None,
        received: none(),
        returned: none(),
        reused: 0,
        passed_on: none(),
        used: none(),
        written_off: None,
        quantity: none(),
        serials: Vec::new(),
    }
}

/// The goods to look for, of each product that has a possible holder. A product that is recalled as a whole gets one
/// line. Any other gets all its affected lots and serial numbers, since the buyer may have any of them.
pub(super) fn lines(workspace: &Workspace, page: &RecallPage) -> Result<Vec<ImpactLine>> {
    let holdings = &page.holdings;
    let mut lines = Vec::new();
    for (product, is_whole) in products(page) {
        let mut possibly_held = holdings
            .possible_holders
            .iter()
            .flatten()
            .flat_map(|holder| &holder.totals);
        if possibly_held.all(|total| total.product.as_ref() != Some(&product)) {
            continue;
        }
        if is_whole {
            lines.push(line_without_quantities(ImpactGoods {
                product: Some(product.clone()),
                article: names::number_of(&product),
                name: names::row(workspace, &product)?.name,
                ..ImpactGoods::default()
            }));
            continue;
        }
        let lots = holdings
            .lots
            .iter()
            .filter(|lot| lot.goods.product.as_ref() == Some(&product));
        lines.extend(lots.map(|lot| line_without_quantities(lot.goods.clone())));
        let held = holdings
            .customers
            .iter()
            .chain([&holdings.own])
            .flat_map(|holder| &holder.lines);
        lines.extend(
            held.filter(|line| line.goods.product.as_ref() == Some(&product) && !line.serials.is_empty())
                .cloned(),
        );
    }
    Ok(lines)
}
