//! Chooses the customer, orders and shipments of an invoice. The input is *about* the subject on whose page the user
//! began: an order, a shipment, a customer, or the invoice that is corrected. What the input lists comes first, then
//! what the replaced invoice had, and otherwise the next uninvoiced shipment with the customer's orders in it.

use super::Request;
use super::basis::Basis;
use crate::billing::query::book::{OrderBook, sides_of};
use crate::billing::query::firm::firm_of;
use crate::billing::types::{BillingChoice, BillingDraft};
use crate::checks::out_of_bounds;
use crate::orders::query::order_calculation;
use crate::pricing::Calculation;
use crate::shipments::orders_of;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::marketplace::records::MAX_INVOICED_ORDERS;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::query::names;

fn not_ours(subject: &Subject) -> UserError {
    ErrorCode::BillingNotSeller.with("value", names::number_of(subject))
}

/// An order that we have agreed to supply. A cancelled one counts, since goods may have left before.
fn our_sale(request: &Request<'_>, order: &Subject) -> Result<Option<OrderBook>> {
    Ok(OrderBook::find(&request.pending, order)?.filter(|book| {
        let is_binding = matches!(book.view.stage, OrderStage::Agreed | OrderStage::Cancelled);
        is_binding && book.view.seller == PartyRef::Party(request.workspace.party())
    }))
}

fn sales_in(request: &Request<'_>, shipment: &Subject) -> Result<Vec<OrderBook>> {
    let orders = orders_of(request.workspace, shipment)?;
    orders
        .iter()
        .filter_map(|order| our_sale(request, order).transpose())
        .collect()
}

/// The orders that the input or the replaced invoice lists. Empty for an invoice without an order; `None` if the orders
/// are still to be proposed.
fn listed_orders(request: &Request<'_>) -> Result<Option<Vec<Subject>>> {
    if let Some(orders) = &request.input.orders {
        if orders.len() > MAX_INVOICED_ORDERS {
            return Err(out_of_bounds("shared.list-length", "orders", 0, MAX_INVOICED_ORDERS));
        }
        let mut seen = BTreeSet::new();
        let distinct = orders.iter().filter(|order| seen.insert(*order));
        return distinct
            .map(|order| parse_subject(order))
            .collect::<Result<Vec<_>>>()
            .map(Some);
    }
    let former = request
        .replaced
        .map(|replaced| replaced.orders().cloned().collect::<Vec<_>>());
    Ok(match request.about.subject_type() {
        SubjectType::Party | SubjectType::Partner => Some(Vec::new()),
        SubjectType::Shipment if request.orderless.is_some() => Some(Vec::new()),
        SubjectType::Order => former.filter(|orders| orders.contains(request.about)),
        _ => former,
    })
}

/// The order that the input is about, or the chosen or first uninvoiced of a shipment's.
fn first_order(request: &Request<'_>) -> Result<OrderBook> {
    let about = request.about;
    if !about.is_a(SubjectType::Shipment) {
        return our_sale(request, about)?.ok_or_else(|| not_ours(about));
    }
    let books = sales_in(request, about)?;
    let at = match &request.input.source {
        Some(source) => books.iter().position(|book| book.subject.as_str() == source),
        None => books.iter().position(|book| !book.has_invoice_for(about)).or(Some(0)),
    };
    at.and_then(|at| books.into_iter().nth(at))
        .ok_or_else(|| not_ours(about))
}

/// The shipments of an order that the invoice covers: those that the input names; else those of the replaced invoice;
/// else those shared with the input's subject or the orders chosen `before`; else the first without an invoice.
fn shipments_of(request: &Request<'_>, basis: &Basis, before: &[Basis]) -> Result<Vec<Subject>> {
    let shipments_where = |is_meant: &dyn Fn(&Subject) -> bool| -> Vec<Subject> {
        basis
            .all_shipments()
            .filter(|shipment| is_meant(shipment))
            .cloned()
            .collect()
    };
    if let Some(listed) = &request.input.shipments {
        return Ok(shipments_where(&|shipment| {
            listed.iter().any(|named| named == shipment.as_str())
        }));
    }
    // On an order's page, `source` is the chosen shipment. An empty one asks for an invoice without a shipment.
    if let Some(source) = request.input.source.as_deref()
        && *request.about == basis.book.subject
    {
        let named = shipments_where(&|shipment| shipment.as_str() == source);
        return if named.is_empty() && !source.is_empty() {
            Err(ErrorCode::UnknownSubject.at("source").with("value", source))
        } else {
            Ok(named)
        };
    }
    if let Some(former) = request
        .replaced
        .and_then(|replaced| replaced.part_of(&basis.book.subject))
    {
        let named = shipments_where(&|shipment| former.names(shipment));
        // An invoice that named no shipment stays so, unless the input asks for new proposals.
        if !named.is_empty() || request.carried_over().is_some() {
            return Ok(named);
        }
    }
    let shared = shipments_where(&|shipment| {
        shipment == request.about || before.iter().any(|other| other.shipments.contains(shipment))
    });
    let uninvoiced = basis.all_shipments().filter(|shipment| basis.awaits_invoice(shipment));
    Ok(if shared.is_empty() {
        uninvoiced.take(1).cloned().collect()
    } else {
        shared
    })
}

/// Whether a buyer is that of the invoice's orders, or a partner that is merged with it.
fn is_their_buyer(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef) -> Result<bool> {
    let Some(first) = orders.first() else { return Ok(true) };
    Ok(names::survivor(request.workspace, &first.book.view.buyer)? == names::survivor(request.workspace, buyer)?)
}

fn add_order(request: &Request<'_>, orders: &mut Vec<Basis>, book: OrderBook) -> Result<()> {
    if !is_their_buyer(request, orders, &book.view.buyer)? {
        return Err(ErrorCode::BillingOtherCustomer
            .at("orders")
            .with("value", &book.view.number));
    }
    let mut basis = Basis::read(request, book)?;
    basis.shipments = shipments_of(request, &basis, orders)?;
    orders.push(basis);
    Ok(())
}

/// Adds the uninvoiced orders that travel with the first and fit on its invoice.
fn combine(request: &Request<'_>, orders: &mut Vec<Basis>) -> Result<()> {
    let Some(shipment) = orders.first().and_then(|first| first.shipments.first()).cloned() else {
        return Ok(());
    };
    for book in sales_in(request, &shipment)? {
        if orders.iter().all(|basis| basis.book.subject != book.subject)
            && is_their_buyer(request, orders, &book.view.buyer)?
            && orders.len() < MAX_INVOICED_ORDERS
            && !book.has_invoice_for(&shipment)
            && let Some(priced) = order_calculation(request.workspace, &book.view)?
            // The prices must be readable, and fit into one calculation with those of the other orders.
            && Calculation::joined(orders.iter().map(|basis| &basis.agreed).chain([&priced])).is_some()
        {
            add_order(request, orders, book)?;
        }
    }
    Ok(())
}

/// Each listed shipment must belong to the orders, or to the replaced invoice: such a one may be cancelled by now.
fn require_known_shipments(request: &Request<'_>, orders: &[Basis]) -> Result<()> {
    let former = request
        .replaced
        .and_then(|replaced| Some(replaced.billed.as_ref()?.shipments()));
    let mut known = former.unwrap_or_default();
    known.extend(orders.iter().flat_map(|basis| &basis.shipments).map(Subject::as_str));
    let unknown = request
        .input
        .shipments
        .iter()
        .flatten()
        .find(|shipment| !known.contains(&shipment.as_str()));
    unknown.map_or(Ok(()), |shipment| {
        Err(ErrorCode::UnknownSubject.at("shipments").with("value", shipment))
    })
}

/// The customer, and its orders with their shipments.
pub(super) fn choose(request: &Request<'_>) -> Result<(PartyRef, Vec<Basis>)> {
    let mut orders = Vec::new();
    if let Some(listed) = listed_orders(request)? {
        for order in &listed {
            add_order(
                request,
                &mut orders,
                our_sale(request, order)?.ok_or_else(|| not_ours(order))?,
            )?;
        }
    } else {
        add_order(request, &mut orders, first_order(request)?)?;
        // A user who has picked one order of a shipment gets no others added.
        let is_chosen = request.about.is_a(SubjectType::Shipment) && request.input.source.is_some();
        if !is_chosen {
            combine(request, &mut orders)?;
        }
    }
    require_known_shipments(request, &orders)?;
    let former = request
        .replaced
        .and_then(|replaced| replaced.invoiced.as_ref()?.payer());
    let buyer = match (orders.first(), former) {
        (Some(first), _) => first.book.view.buyer.clone(),
        (None, Some(former)) if request.about.is_a(SubjectType::Invoice) => former,
        (None, _) => {
            let named = match &request.orderless {
                Some(shipment) if shipment.subject == *request.about => shipment.view.consignee.clone(),
                _ => firm_of(request.about)?,
            };
            names::survivor(request.workspace, &named)?
        }
    };
    Ok((buyer, orders))
}

/// Lists the shipments and orders that the form offers to tick, and the numbers of the orders' earlier invoices.
pub(super) fn list_choices(request: &Request<'_>, orders: &[Basis], draft: &mut BillingDraft) -> Result<()> {
    let workspace = request.workspace;
    let Some(first) = orders.first() else { return Ok(()) };
    let view = &first.book.view;
    let about = request.about;
    let mut offered: BTreeSet<Subject> = orders.iter().map(|basis| basis.book.subject.clone()).collect();
    for shipment in orders.iter().flat_map(Basis::all_shipments).collect::<BTreeSet<_>>() {
        let chosen = orders.iter().any(|basis| basis.shipments.contains(shipment));
        draft.shipments.push(BillingChoice {
            row: names::row(workspace, shipment)?,
            chosen,
        });
        for order in orders_of(workspace, shipment)?.into_iter().filter(|_| chosen) {
            if let Some((seller, buyer)) = sides_of(&request.pending, &order)?
                && seller == view.seller
                && is_their_buyer(request, orders, &buyer)?
            {
                offered.insert(order);
            }
        }
    }
    for order in &offered {
        let chosen = orders.iter().any(|basis| basis.book.subject == *order);
        draft.orders.push(BillingChoice {
            row: names::row(workspace, order)?,
            chosen,
        });
    }
    // The form's single choice: among a shipment's orders, or else among the first order's shipments.
    let (sources, source): (Vec<Subject>, _) = match about.subject_type() {
        SubjectType::Shipment => (
            sales_in(request, about)?.into_iter().map(|book| book.subject).collect(),
            Some(&first.book.subject),
        ),
        _ => (first.all_shipments().cloned().collect(), first.shipments.first()),
    };
    draft.sources = sources
        .iter()
        .map(|source| names::row(workspace, source))
        .collect::<Result<_>>()?;
    draft.source = source.map(ToString::to_string);
    for earlier in orders.iter().flat_map(|basis| &basis.book.invoices) {
        if !draft.earlier.contains(&earlier.number) {
            draft.earlier.push(earlier.number.clone());
        }
    }
    Ok(())
}
