//! Finds the delivery deadlines that an arrival misses, and what their contracts then cost. An order may name a stop on
//! the way as its place of delivery: under DAP Hamburg, a shipment to Munich is on time if it reaches Hamburg by the
//! deadline.

use super::types::ContractAtRisk;
use crate::containers;
use base::error::Result;
use formats::gazetteer::is_same_place;
use formats::incoterms::names_origin;
use ledger::{DAY_MILLIS, Hash, Subject, Time};
use std::sync::Arc;
use systems::contracts::evaluate::clause_outcome;
use systems::contracts::records::Condition;
use systems::contracts::state::{ContractState, Stage};
use systems::logistics::plan::plan_of;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{LocalText, PartyRef, Place};
use systems::shared::money::{Bps, Money, Prices};
use systems::view::OrderView;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::records::private::read_private_field;

/// The binding orders of a shipment that we can read.
pub(super) fn agreed_orders(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<OrderView>> {
    let state = pending.state(shipment)?;
    let mut orders = Vec::new();
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    for subject in subscribers.filter(|subject| subject.is_a(SubjectType::Order)) {
        if let Some(View::Order(order)) = pending.view(subject)?
            && order.stage == OrderStage::Agreed
        {
            orders.push(order);
        }
    }
    Ok(orders)
}

/// The delivery deadline of an order of ours that awaits a shipment.
pub(super) struct Deadline {
    /// The binding contract, or else the order.
    pub(super) subject: Subject,
    pub(super) number: String,
    pub(super) party: LocalText,
    pub(super) by: Time,
    timing: Timing,
    order: OrderView,
    contract: Option<Arc<State>>,
}

impl Deadline {
    /// Whether the goods come too late if the shipment reaches its destination at `arrival`.
    pub(super) fn is_missed(&self, arrival: Option<Time>) -> bool {
        match self.timing {
            Timing::Ahead(millis) => arrival.is_some_and(|arrival| arrival > self.by.plus_millis(millis)),
            Timing::At(eta) => eta > self.by,
            Timing::Unknown => arrival.is_some_and(|arrival| arrival > self.by),
        }
    }
}

/// When a shipment reaches the place that an order names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Timing {
    /// So many milliseconds before its destination.
    Ahead(i64),
    /// Only that place has an ETA.
    At(Time),
    /// It is a stop on the way without an ETA.
    Unknown,
}

/// When a shipment reaches `stop`. Of all travel times ever stated from there to the destination, the shortest counts,
/// since a delay that is entered only for the destination may have arisen before the stop.
fn timing(pending: &PendingView<'_>, shipment: &Subject, stop: &Place) -> Result<Timing> {
    let records = pending.history(shipment)?;
    let mut stated = Vec::new();
    let mut is_on_the_way = false;
    let mut stop_eta = None;
    for plan in records.iter().filter_map(|record| plan_of(&record.payload)) {
        // The last leg is skipped, since it ends at the destination. The newest plan decides `is_on_the_way`.
        let leg = plan.legs.iter().rev().skip(1).find(|leg| is_same_place(&leg.to, stop));
        is_on_the_way = leg.is_some();
        stop_eta = leg.and_then(|leg| leg.arrives);
        stated.extend(stop_eta.zip(plan.eta.or_else(|| plan.legs.last()?.arrives)));
    }
    // A place that is no stop on the way is taken to be the destination.
    if !is_on_the_way {
        return Ok(Timing::Ahead(0));
    }
    if let Some(progress) = containers::progress(pending, shipment)?
        && progress
            .port_of_discharge
            .as_ref()
            .is_some_and(|port| is_same_place(port, stop))
    {
        let at_port = progress.eta.map(|eta| eta.time);
        // A job's only ETA is that at the port of discharge.
        if stated.is_empty() && stop_eta.is_none() && progress.final_eta.is_none() {
            return Ok(Timing::Ahead(0));
        }
        stop_eta = at_port.or(stop_eta);
        stated.extend(at_port.zip(progress.final_eta.map(|eta| eta.time)));
    }
    let spans = stated
        .into_iter()
        .map(|(at_stop, at_end)| at_end.millis() - at_stop.millis());
    Ok(match (spans.min(), stop_eta) {
        (Some(span), _) => Timing::Ahead(span.max(0)),
        (None, Some(eta)) => Timing::At(eta),
        (None, None) => Timing::Unknown,
    })
}

/// The deadlines that depend on a shipment's arrival, as far as they are `wanted`.
pub(super) fn deadlines(
    pending: &PendingView<'_>,
    shipment: &Subject,
    wanted: impl Fn(Time) -> bool,
) -> Result<Vec<Deadline>> {
    let workspace = pending.workspace;
    let mut found = Vec::new();
    let us = PartyRef::Party(workspace.party());
    for order in agreed_orders(pending, shipment)? {
        // A deadline for the place of departure does not depend on the arrival.
        let delivery = order.delivery.as_ref().filter(|terms| !names_origin(terms.incoterm));
        let Some(terms) = delivery.filter(|terms| wanted(terms.by)) else {
            continue;
        };
        let mut tracked = order.shipments.iter();
        // No deadline is at risk once the goods have arrived or the order is complete, or if it is between other firms.
        let is_there = tracked.any(|sent| sent.subject == *shipment && sent.arrived.is_some());
        if is_there || order.complete || ![&order.buyer, &order.seller].contains(&&us) {
            continue;
        }
        let other = if order.buyer == us { &order.seller } else { &order.buyer };
        let mut deadline = Deadline {
            subject: order.subject.clone(),
            number: order.number.clone(),
            party: names::display_name(workspace, other)?,
            by: terms.by,
            timing: timing(pending, shipment, &terms.place)?,
            order,
            contract: None,
        };
        if let Some(subject) = &deadline.order.contract
            && let Some(state) = pending.state(subject)?
            && matches!(&*state, State::Contract(contract) if contract.stage == Stage::Binding)
        {
            deadline.subject = subject.clone();
            deadline.number = names::row(workspace, subject)?.number;
            deadline.contract = Some(state);
        }
        found.push(deadline);
    }
    Ok(found)
}

/// Our orders whose deadline a shipment misses if it reaches its destination at `arrival`.
pub(crate) fn contracts_at_risk(
    pending: &PendingView<'_>,
    shipment: &Subject,
    arrival: Time,
) -> Result<Vec<ContractAtRisk>> {
    let workspace = pending.workspace;
    let mut found = Vec::new();
    for deadline in deadlines(pending, shipment, |_| true)? {
        // The goods are not at the order's place yet.
        let earliest = workspace.clock.now().min(arrival);
        let arrival = earliest.max(match deadline.timing {
            Timing::Ahead(millis) => arrival.plus_millis(-millis),
            Timing::At(eta) => eta,
            Timing::Unknown => arrival,
        });
        if arrival <= deadline.by {
            continue;
        }
        // The arrival at a later place is only an upper bound, and no ground for a penalty.
        let is_unknown = deadline.timing == Timing::Unknown;
        let charged_until = if is_unknown { earliest } else { arrival };
        let share_until = |at: Time| match deadline.contract.as_deref() {
            Some(State::Contract(contract)) => late_share(contract, at),
            _ => Bps(0),
        };
        let share = share_until(charged_until);
        // `share` is the part of the order's total that the delay will cost, and `accrued` what it has cost so far.
        let accrued = share_until(earliest);
        found.push(ContractAtRisk {
            subject: deadline.subject,
            number: deadline.number,
            party: deadline.party,
            by: deadline.by,
            days_late: (arrival.millis() - deadline.by.millis() + DAY_MILLIS - 1) / DAY_MILLIS,
            share,
            penalty: share_of_total(workspace, &deadline.order, share)?,
            accrued,
            lacks_eta_at: deadline.order.delivery.filter(|_| is_unknown).map(|terms| terms.place),
        });
    }
    Ok(found)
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
