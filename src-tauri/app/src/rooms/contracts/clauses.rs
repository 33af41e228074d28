//! Clauses that are being written: with which one begins, and how they read.

use crate::error::UserError;
use crate::firm::Firm;
use crate::{App, detail, names};
use ledger::{Party, Subject};
use systems::contracts::records::Clause;
use systems::contracts::templates::{self, Template};
use systems::contracts::wording::{self, Delivery};
use systems::parties::records::Role;
use systems::shared::facts::OrderFacts;
use systems::shared::goods::{LocalText, Who};

/// Reads an order, also one that is signed and not confirmed yet.
fn of_order<T>(firm: &Firm, order: &str, read: impl FnOnce(&OrderFacts<'_>) -> T) -> Result<T, UserError> {
    let subject = names::subject(order)?;
    let entry = firm.node.expected(&subject)?;
    let facts = entry.as_ref().and_then(|entry| entry.state.order());
    let unknown = || UserError::new("unknown-subject").at("order").with("value", &subject);
    facts.map(|facts| read(&facts)).ok_or_else(unknown)
}

/// Clauses that a contract on an order can begin with.
pub(crate) fn templates(app: &App, order: &str) -> Result<Vec<Template>, UserError> {
    let firm = app.firm()?;
    let (by, sides) = of_order(&firm, order, |order| {
        (order.by, [order.buyer.clone(), order.seller.clone()])
    })?;
    let mut inspectors = detail::parties(app)?
        .into_iter()
        .filter(|party| party.profile.roles.contains(&Role::Inspector))
        .filter_map(|party| party.party?.parse::<Party>().ok());
    // Nobody inspects its own goods. Where no inspector is known the buyer stands there, to be changed.
    let stranger = inspectors.find(|party| !sides.contains(&Who::Party(*party)));
    let inspector = stranger.unwrap_or_else(|| match sides[0] {
        Who::Party(buyer) => buyer,
        Who::Partner(_) => firm.party(),
    });
    Ok(templates::templates(firm.clock.now(), by, inspector))
}

/// A clause of a contract on this order, as it will read.
pub(crate) fn worded(app: &App, order: &str, clause: &Clause) -> Result<LocalText, UserError> {
    let firm = app.firm()?;
    let lookup = |subject: &Subject| firm.state(subject);
    of_order(&firm, order, |order| {
        let (by, place) = (order.by, order.place);
        wording::clause(clause, &Delivery { by, place }, &lookup)
    })
}
