//! Tells the pages of a shipment and its order about the lots that a supplier's file has advised. To *advise* goods is
//! to announce them in such a file; each becomes a *bought-in* lot on our ledger.

use super::links::{Link, Links};
use super::types::BoughtInLot;
use base::error::Result;
use formats::serial_ranges::run_text;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::carton_number;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;
use systems::{HasSubjectType, State, SubjectType};
use trade::purchases::expected::advised_lots;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;

/// The advised lots of a shipment and their recalled items. A shipment from a file has no packing that would list them.
pub(super) fn advised_goods(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Subject>> {
    let mut goods = Vec::new();
    for lot in advised_lots(workspace, shipment)? {
        if let Some(product) = product_of(workspace, &lot)? {
            goods.extend(workspace.node.recalled_items(&product, &lot)?);
        }
        goods.push(lot);
    }
    Ok(goods)
}

/// The lots that a shipment brings.
pub fn bought_in(workspace: &Workspace, shipment: &Subject) -> Result<Vec<BoughtInLot>> {
    let mut found = Vec::new();
    if !shipment.is_a(SubjectType::Shipment) {
        return Ok(found);
    }
    for lot in if_on_this_device(advised_lots(workspace, shipment))?.unwrap_or_default() {
        if let Some(State::Lot(state)) = workspace.pending().state(&lot)?.as_deref() {
            let product = state.links.iter().find(|link| link.is_a(SubjectType::Product));
            let links = if_on_this_device(Links::read(workspace, &lot))?.unwrap_or_default();
            let runs = links.by.values().flat_map(|link| &link.serials);
            found.push(BoughtInLot {
                lot: lot.clone(),
                number: carton_number(&workspace.pending(), &lot)?,
                article: product.map(number_of).unwrap_or_default(),
                advised: Quantity::from_millionths(state.made, state.unit),
                left: Quantity::from_millionths(state.left, state.unit),
                serials: runs.map(|run| run_text(run, "–")).collect(),
                omitted_serials: links.by.values().find_map(|link| link.omitted_serials),
            });
        }
    }
    Ok(found)
}

/// The numbers of a shipment's packed lots that begin with the supplier's lot number, and so disclose it.
pub fn supplier_numbers(workspace: &Workspace, view: &View) -> Result<Vec<String>> {
    let View::Shipment(view) = view else {
        return Ok(Vec::new());
    };
    let contents = view.packages.iter().flat_map(|package| &package.contents);
    let packed: BTreeSet<_> = contents.map(|one| &one.subject).collect();
    let mut numbers = Vec::new();
    for lot in packed.into_iter().filter(|one| one.is_a(SubjectType::Lot)) {
        let links = if_on_this_device(Links::read(workspace, lot))?.unwrap_or_default();
        for theirs in links.by.values().filter_map(Link::carton_number) {
            let number = carton_number(&workspace.pending(), lot)?;
            if number.starts_with(&theirs) && !numbers.contains(&number) {
                numbers.push(number);
            }
        }
    }
    Ok(numbers)
}
