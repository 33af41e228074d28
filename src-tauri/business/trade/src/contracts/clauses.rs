//! Provides clause templates and clause text previews for drafting a contract.

use base::error::{ErrorCode, Result};
use ledger::{Party, Subject};
use systems::contracts::records::Clause;
use systems::contracts::templates::{self, Template};
use systems::contracts::wording::{self, Delivery};
use systems::parties::records::Role;
use systems::shared::facts::OrderFacts;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::open_ledger::Workspace;
use workspace::query::parties;
use workspace::reads::Lookups;

/// Reads an order, also one that is signed and not confirmed yet.
fn with_order<T>(workspace: &Workspace, order: &Subject, read: impl FnOnce(&OrderFacts<'_>) -> T) -> Result<T> {
    let state = workspace.pending().state(order)?;
    let facts = state.as_ref().and_then(|state| state.order());
    let unknown = || ErrorCode::UnknownSubject.at("order").with("value", order);
    facts.map(|facts| read(&facts)).ok_or_else(unknown)
}

/// The clause templates for a contract on an order.
pub(crate) fn clause_templates(workspace: &Workspace, order: &Subject) -> Result<Vec<Template>> {
    let (deadline, buyer, seller) = with_order(workspace, order, |order| {
        (order.deadline, order.buyer.clone(), order.seller.clone())
    })?;
    let mut inspectors = parties::all(workspace, true)?
        .into_iter()
        .filter(|party| party.profile.roles.contains(&Role::Inspector))
        .filter_map(|party| party.party?.parse::<Party>().ok());
    // A party cannot inspect its own goods. If no inspector is known, the buyer is a placeholder to be changed.
    let third_party = inspectors.find(|party| ![&buyer, &seller].contains(&&PartyRef::Party(*party)));
    let inspector = third_party.unwrap_or_else(|| match buyer {
        PartyRef::Party(buyer) => buyer,
        PartyRef::Partner(_) => workspace.party(),
    });
    Ok(templates::templates(workspace.clock.now(), deadline, inspector))
}

/// Renders a clause of a contract on this order as text.
pub(crate) fn clause_text(workspace: &Workspace, order: &Subject, clause: &Clause) -> Result<LocalText> {
    Lookups::run(|lookups| {
        let lookup = |subject: &Subject| lookups.value(workspace.confirmed_state(subject));
        with_order(workspace, order, |order| {
            let by = order.deadline;
            let place = order.place;
            wording::clause_text(clause, &Delivery { by, place }, &lookup)
        })
    })?
}
