//! Tells to whom we have shipped a lot, so that its number is recognised if we buy the goods back from that firm.

use super::identity::Identity;
use super::numbers::suffixed;
use crate::supply_chain::links::product_of;
use crate::supply_chain::lots::lot_numbers::qualified_number;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, State, SubjectType};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;

/// The shipments that carry a lot, or items of it, from one firm to another.
pub fn shipments_between(
    pending: &PendingView<'_>,
    lot: &Subject,
    from: &PartyRef,
    to: &PartyRef,
) -> Result<Vec<Subject>> {
    let workspace = pending.workspace;
    let from = names::resolve(workspace, from)?;
    let to = names::resolve(workspace, to)?;
    let mut holders = BTreeSet::from_iter(workspace.node.derived_from(lot)?);
    holders.extend(workspace.node.shipments_of_items(lot)?);
    let mut found = Vec::new();
    for shipment in holders.into_iter().filter(|one| one.is_a(SubjectType::Shipment)) {
        if let Some(State::Shipment(state)) = pending.state(&shipment)?.as_deref()
            && names::resolve(workspace, &state.consignor)? == from
            && names::resolve(workspace, &state.consignee)? == to
        {
            found.push(shipment);
        }
    }
    Ok(found)
}

pub fn is_supplied_by(pending: &PendingView<'_>, lot: &Subject, firm: &PartyRef) -> Result<bool> {
    let firm = names::resolve(pending.workspace, firm)?;
    Ok(Identity::read(pending, lot)?.is_some_and(|identity| identity.supplier == firm))
}

/// Whether we have shipped a lot to a firm. Sending it back to its supplier does not count.
pub(super) fn is_sold_to(pending: &PendingView<'_>, lot: &Subject, firm: &PartyRef) -> Result<bool> {
    let us = PartyRef::Party(pending.workspace.party());
    Ok(!is_supplied_by(pending, lot, firm)? && !shipments_between(pending, lot, &us, firm)?.is_empty())
}

/// Whether a bought-in lot bears the number of an earlier lot that we had shipped to the firm that supplied it.
///
/// A derivation cannot use the index, so this tries each stored number that [`super::new_delivery`] can give, in order.
pub fn may_have_come_back(
    pending: &PendingView<'_>,
    bought: &Subject,
    number: &str,
    supplier: &PartyRef,
) -> Result<bool> {
    let workspace = pending.workspace;
    let article = product_of(workspace, bought)?.as_ref().map(number_of);
    // The stored numbers of carton number `A7` are `A7`, `A7 (ARTICLE)`, then `A7/2`, `A7/3` and so on.
    let unsuffixed = [
        number.to_owned(),
        qualified_number(number, &article.unwrap_or_default()),
    ];
    let further = (2..u32::MAX).map(|delivery| suffixed(number, delivery));
    for stored in unsuffixed.iter().cloned().chain(further) {
        match SubjectType::Lot.subject(&workspace.party(), &stored).ok() {
            // Only lots from before this supplier's first delivery can have come back.
            Some(lot) if lot == *bought || is_supplied_by(pending, &lot, supplier)? => break,
            Some(lot) if pending.state(&lot)?.is_some() => {
                let has_come_back = is_sold_to(pending, &lot, supplier)?;
                if has_come_back {
                    return Ok(true);
                }
            }
            // Suffixes are given in order, so the first unused one ends the search. An unused `A7` or `A7 (ARTICLE)`
            // does not, since a suffixed lot can exist without it.
            _ if !unsuffixed.contains(&stored) => break,
            _ => {}
        }
    }
    Ok(false)
}
