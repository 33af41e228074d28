//! Finds the last lot that we made of a product, so that the form of the next lot can copy its place and materials.

use crate::supply_chain::links::product_of;
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::lots::origin::lot_origin;
use base::convert::any_language;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use serde::Serialize;
use std::cmp::Reverse;
use systems::shared::goods::{PartyRef, Place, Quantity};
use systems::supply_chain::view::AmountView;
use systems::{HasSubjectType, State, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

/// How many of the newest lots are tried. Bought and counted lots have nothing to copy, and are skipped.
const MAX_TRIED: usize = 20;

/// The last lot of a product that we have made.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LastLot {
    /// The number on its cartons.
    pub number: String,
    /// Where it was made.
    pub place: Place,
    /// How much was made.
    pub made: Quantity,
    /// Without their lots, which are the next one's to state.
    pub materials: Vec<UsedMaterial>,
}

/// A material of a lot, in the terms of the form of a new one.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UsedMaterial {
    /// The number of its product.
    pub material: String,
    /// Its name.
    pub name: systems::shared::goods::LocalText,
    /// How much was used.
    pub quantity: Quantity,
    /// The supplier's name.
    pub supplier: Option<String>,
    /// Its country of origin.
    pub origin: Option<String>,
}

/// An input as a row of the form. `None` if the product of its lot is unknown to us.
fn material(pending: &PendingView<'_>, input: &AmountView) -> Result<Option<UsedMaterial>> {
    let workspace = pending.workspace;
    let lot = &input.subject;
    let Some(product) = product_of(workspace, lot)? else {
        return Ok(None);
    };
    let supplier = match pending.view(lot)? {
        Some(View::Lot(view)) => view.maker.filter(|maker| *maker != PartyRef::Party(workspace.party())),
        _ => None,
    };
    let supplier = supplier.map(|firm| names::display_name(workspace, &firm)).transpose()?;
    let state = pending.state(lot)?;
    Ok(Some(UsedMaterial {
        material: names::number_of(&product),
        name: names::row(workspace, &product)?.name,
        quantity: input.quantity.clone(),
        supplier: supplier.map(|name| any_language(&name).to_owned()),
        origin: state.map_or(Ok(None), |state| lot_origin(pending, lot, &state))?,
    }))
}

pub(crate) fn of_product(workspace: &Workspace, product: &Subject) -> Result<Option<LastLot>> {
    let mut lots = workspace.node.derived_from(product)?;
    lots.retain(|lot| lot.is_a(SubjectType::Lot) && lot.owner() == Some(workspace.party()));
    let entries = workspace.node.entries(&lots)?;
    let dated = lots
        .iter()
        .zip(entries)
        .filter_map(|(lot, entry)| match &*entry?.state {
            State::Lot(state) if !state.void => Some((Reverse(state.at), lot)),
            _ => None,
        });
    let mut dated = Vec::from_iter(dated);
    dated.order_by_key(|(at, _)| *at);
    let pending = workspace.pending();
    for (_, lot) in dated.into_iter().take(MAX_TRIED) {
        if let Some(View::Lot(view)) = pending.view(lot)?
            // A bought lot names its maker, and a lot found in a count has no place.
            && let Some(place) = view.place.filter(|_| view.maker.is_none())
        {
            let materials = view.inputs.iter().map(|input| material(&pending, input));
            return Ok(Some(LastLot {
                number: carton_number(&pending, lot)?,
                place,
                made: view.made,
                materials: materials.filter_map(Result::transpose).collect::<Result<_>>()?,
            }));
        }
    }
    Ok(None)
}
