//! Refuses to reuse the number of a voided shipment if a firm that could read the old one has no part in the new one.
//!
//! The ledger's rules compare only consignor and consignee, since a voided plan's state has neither its orders nor the
//! carriers that left before rule set 3.

use base::error::{Result, UserError};
use std::collections::BTreeSet;
use systems::logistics::plan::plan_of;
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::subject_of;

/// The error for a plan whose number would let a reader of the voided shipment read it.
pub fn find_conflict(workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
    let shipment = match payload {
        Payload::ShipmentPlanned(plan) if workspace.is_alliance() => {
            SubjectType::Shipment.subject(&workspace.party(), &plan.number).ok()
        }
        _ => None,
    };
    // Only a new plan can reuse a number, and only in an alliance do other firms read it.
    let Some(shipment) = shipment else { return Ok(None) };
    if !workspace
        .pending()
        .state(&shipment)?
        .is_some_and(|state| state.is_vacant())
    {
        return Ok(None);
    }
    let mut entitled = readers(workspace, payload)?;
    entitled.insert(PartyRef::Party(workspace.party()));
    for earlier in workspace.pending().signed_history(&shipment)? {
        if !readers(workspace, &earlier.payload)?.is_subset(&entitled) {
            return Ok(Some(UserError::relayed("shared.sides-kept").at("number")));
        }
    }
    Ok(None)
}

/// The firms to which a record opens its shipment. A partner (a firm without a key) counts, since it may be linked to a
/// member later; one that is linked counts as that member.
fn readers(workspace: &Workspace, payload: &Payload) -> Result<BTreeSet<PartyRef>> {
    let mut firms = match payload {
        Payload::HandoverOffered(offered) => vec![offered.to.clone()],
        Payload::CustodyStated(stated) => vec![stated.to.clone()],
        _ => Vec::new(),
    };
    if let Some(plan) = plan_of(payload) {
        firms.extend([plan.consignor.clone(), plan.consignee.clone()]);
        for order in plan.orders.iter().flatten() {
            if let Some(order) = workspace.pending().state(order)?.as_deref().and_then(State::order) {
                firms.extend([order.buyer.clone(), order.seller.clone()]);
            }
        }
    }
    let resolve = |firm: PartyRef| -> Result<PartyRef> {
        let linked = workspace
            .confirmed_state(&subject_of(&firm))?
            .and_then(|state| state.linked_party());
        Ok(linked.map_or(firm, PartyRef::Party))
    };
    firms.into_iter().map(resolve).collect()
}
