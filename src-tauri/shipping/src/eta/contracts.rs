//! Finds the delivery deadlines that an arrival misses, and what their contracts then cost.

use super::DAY_MILLIS;
use super::types::ContractAtRisk;
use base::convert::parse_subject;
use base::error::Result;
use formats::incoterms::names_origin;
use ledger::{Hash, Subject, Time};
use systems::State;
use systems::contracts::evaluate::clause_outcome;
use systems::contracts::records::Condition;
use systems::contracts::state::{ContractState, Stage};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::shared::money::{Bps, Money, Prices};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::records::private::read_private_field;

/// The binding orders of a shipment that we can read.
pub(super) fn agreed_orders(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<OrderView>> {
    let (state, mut orders) = (pending.try_state(shipment)?, Vec::new());
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    for subject in subscribers.filter(|subject| subject.as_str().starts_with("order:")) {
        if let Some(View::Order(order)) = pending.view(subject)?
            && order.stage == OrderStage::Agreed
        {
            orders.push(order);
        }
    }
    Ok(orders)
}

/// Our orders whose deadline a shipment misses if it reaches its destination at `arrival`.
pub(crate) fn contracts_at_risk(
    pending: &PendingView<'_>,
    shipment: &Subject,
    arrival: Time,
) -> Result<Vec<ContractAtRisk>> {
    let (workspace, mut found) = (pending.workspace, Vec::new());
    let us = PartyRef::Party(workspace.party());
    for order in agreed_orders(pending, shipment)? {
        // A deadline for the place of departure does not depend on the arrival.
        let delivery = order.delivery.as_ref().filter(|terms| !names_origin(terms.incoterm));
        let Some(by) = delivery.map(|terms| terms.by).filter(|by| *by < arrival) else {
            continue;
        };
        let mut tracked = order.shipments.iter();
        let is_there = tracked.any(|one| one.subject == shipment.as_str() && one.arrived.is_some());
        if is_there || order.complete || ![&order.buyer, &order.seller].contains(&&us) {
            continue;
        }
        let other = if order.buyer == us { &order.seller } else { &order.buyer };
        let mut risk = ContractAtRisk {
            subject: order.subject.clone(),
            number: order.number.clone(),
            party: names::display_name(workspace, other)?,
            by,
            days_late: (arrival.millis() - by.millis() + DAY_MILLIS - 1) / DAY_MILLIS,
            share: Bps(0),
            penalty: None,
            accrued: Bps(0),
        };
        add_penalty(pending, &order, arrival, &mut risk)?;
        found.push(risk);
    }
    Ok(found)
}

fn add_penalty(pending: &PendingView<'_>, order: &OrderView, arrival: Time, risk: &mut ContractAtRisk) -> Result<()> {
    let Some(subject) = order.contract.as_deref().map(parse_subject).transpose()? else {
        return Ok(());
    };
    if let Some(State::Contract(contract)) = pending.try_state(&subject)?.as_deref()
        && contract.stage == Stage::Binding
    {
        let workspace = pending.workspace;
        risk.subject = subject.to_string();
        risk.number = names::row(workspace, &subject)?.number;
        risk.share = late_share(contract, arrival);
        risk.accrued = late_share(contract, workspace.clock.now().min(arrival));
        risk.penalty = share_of_total(workspace, order, risk.share)?;
    }
    Ok(())
}

/// What the clauses on late delivery amount to if the goods are awaited until `at`.
fn late_share(contract: &ContractState, at: Time) -> Bps {
    let terms = contract.terms.iter();
    let late = terms.filter(|term| matches!(term.clause.when, Condition::Late { .. }));
    Bps(late.map(|term| clause_outcome(term, contract, at).share.0).sum())
}

fn share_of_total(workspace: &Workspace, order: &OrderView, share: Bps) -> Result<Option<Money>> {
    let record = order.prices.as_deref().and_then(|record| record.parse::<Hash>().ok());
    let Some(record) = record.filter(|_| share > Bps(0)) else {
        return Ok(None);
    };
    let prices = read_private_field::<Prices>(workspace, &record, "prices")?;
    Ok(prices.map(|prices| Money {
        amount: share.of(prices.total()),
        currency: prices.currency,
    }))
}
