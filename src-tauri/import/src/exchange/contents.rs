//! What a shipment's page says of the lots that came by file.

use super::links::Links;
use super::types::BoughtInLot;
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::suppliers::Deliveries;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::shared::goods::Quantity;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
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
            found.push(BoughtInLot {
                lot: lot.to_string(),
                number: number_of(&lot),
                article: product.map(number_of).unwrap_or_default(),
                advised: Quantity::from_millionths(state.made, state.unit),
                left: Quantity::from_millionths(state.left, state.unit),
            });
        }
    }
    Ok(found)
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
