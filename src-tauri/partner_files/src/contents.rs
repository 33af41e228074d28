//! What the pages of a shipment and its order say of the lots that came by file.

use super::links::Links;
use super::types::BoughtInLot;
use base::convert::parse_subject;
use base::error::Result;
use formats::serial_ranges::run_text;
use goods::serials::query::product_of;
use goods::supply_chain::suppliers::Deliveries;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::goods::{PartyRef, Quantity};
use systems::supply_chain::records::AdjustmentReason;
use systems::{Payload, State};
use trade::sales::query::order_sheet;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::if_here;

/// Our lots of the goods that partners have advised for a shipment.
pub(super) fn advised_lots(workspace: &Workspace, links: &Links) -> Result<Vec<Subject>> {
    let mut lots = Vec::new();
    for (partner, link) in &links.by {
        for lot in &link.lots {
            let (_, mut deliveries) = Deliveries::read(workspace, &parse_subject(partner)?, lot)?;
            lots.extend(
                link.theirs
                    .as_ref()
                    .and_then(|shipment| deliveries.0.remove(shipment.as_str())),
            );
        }
    }
    Ok(lots)
}

/// Those lots with their recalled items. An imported shipment has no packing from which it could inherit a recall.
pub(super) fn advised_goods(workspace: &Workspace, links: &Links) -> Result<Vec<Subject>> {
    let mut goods = Vec::new();
    for lot in advised_lots(workspace, links)? {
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
    if shipment.type_name() != "shipment" {
        return Ok(found);
    }
    let lots = Links::read(workspace, shipment).and_then(|links| advised_lots(workspace, &links));
    for lot in if_here(lots)?.unwrap_or_default() {
        if let Some(State::Lot(state)) = workspace.pending_state(&lot)?.as_deref() {
            let product = state.links.iter().find(|link| link.type_name() == "product");
            let links = if_here(Links::read(workspace, &lot))?.unwrap_or_default();
            let runs = links.by.values().flat_map(|link| &link.serials);
            found.push(BoughtInLot {
                lot: lot.to_string(),
                number: number_of(&lot),
                article: product.map(number_of).unwrap_or_default(),
                advised: Quantity::from_millionths(state.made, state.unit),
                left: Quantity::from_millionths(state.left, state.unit),
                serials: runs.map(|run| run_text(run, "–")).collect(),
            });
        }
    }
    Ok(found)
}

/// What was counted of a lot before anything was taken from it, or else what was advised.
pub(super) fn as_arrived(workspace: &Workspace, lot: &BoughtInLot) -> Result<Quantity> {
    let mut found = lot.advised.clone();
    for decoded in PendingView::new(workspace).history(&parse_subject(&lot.lot)?)? {
        match decoded.payload {
            Payload::StockAdjusted(one) if one.reason == AdjustmentReason::Count => {
                found = one.counted.unwrap_or(found)
            }
            Payload::StockAdjusted(_) | Payload::Packed(_) | Payload::PackingReserved(_) | Payload::Processed(_) => {
                break;
            }
            _ => {}
        }
    }
    Ok(found)
}

/// Gives a purchase the contents of its uncounted shipments that came by file, which have lots but no packing.
pub fn fill_advised_quantities(workspace: &Workspace, view: &mut View) -> Result<()> {
    let View::Order(order) = view else { return Ok(()) };
    if !matches!(order.seller, PartyRef::Partner(_)) {
        return Ok(());
    }
    for sent in &mut order.shipments {
        if sent.counted || sent.holds.iter().any(|held| held.value > 0) {
            continue;
        }
        let shipment = parse_subject(&sent.subject)?;
        let (mut lots, state) = (bought_in(workspace, &shipment)?, workspace.pending_state(&shipment)?);
        let Some(State::Shipment(state)) = state.as_deref().filter(|_| !lots.is_empty()) else {
            continue;
        };
        // The file does not say how a product is divided between orders.
        for other in &state.tells {
            if other.type_name() == "order" && other.as_str() != order.subject {
                let sheet = if_here(order_sheet(workspace, other))?;
                lots.retain(|lot| {
                    sheet
                        .as_ref()
                        .is_some_and(|sheet| sheet.lines.iter().all(|line| number_of(&line.product) != lot.article))
                });
            }
        }
        sent.holds.clear();
        for line in &order.lines {
            let (article, unit, mut sum) = (number_of(&parse_subject(&line.product)?), line.ordered.unit, 0_i64);
            for lot in lots.iter().filter(|lot| lot.article == article) {
                sum = sum.saturating_add(as_arrived(workspace, lot)?.millionths_in(unit));
            }
            sent.holds.push(Quantity::from_millionths(sum, unit));
        }
    }
    Ok(())
}

/// The numbers of the packed lots that show their supplier's.
pub fn supplier_numbers(workspace: &Workspace, view: &View) -> Result<Vec<String>> {
    let View::Shipment(view) = view else {
        return Ok(Vec::new());
    };
    let contents = view.packages.iter().flat_map(|package| &package.contents);
    let (packed, mut numbers) = (contents.map(|one| &one.subject).collect::<BTreeSet<_>>(), Vec::new());
    for lot in packed.into_iter().filter(|one| one.type_name() == "lot") {
        let (links, number) = (
            if_here(Links::read(workspace, lot))?.unwrap_or_default(),
            number_of(lot),
        );
        if links
            .by
            .values()
            .filter_map(|link| link.theirs.as_ref())
            .any(|theirs| number.starts_with(&number_of(theirs)))
        {
            numbers.push(number);
        }
    }
    Ok(numbers)
}
