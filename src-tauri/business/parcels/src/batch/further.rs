//! Splits goods off an order or sends them again, as a further parcel; and puts a part back. A further parcel is an
//! order of its own that follows the sale's first order: `1001-P2` follows `1001`. A part takes unshipped goods out of
//! its source order; a replacement repeats goods that were shipped.

use super::types::{FurtherParcels, ParcelPart};
use crate::related::first_of;
use crate::selection::{CHUNK, Exclusive, Run, Signed, problem};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use trade::consumers::types::{Consumer, ConsumerOrder, ParcelFollows, ParcelStage, ShopLine, ShopSale};
use trade::consumers::{self, FURTHER_FIELD};
use workspace::open_ledger::Workspace;
use workspace::records::subjects::creating_record;
use workspace::signing::plan::Plan;

/// The message key of why the order cannot be split, or cannot be sent again if `is_replacement`.
fn obstacle(order: &ConsumerOrder, is_replacement: bool) -> Option<&'static str> {
    match order.stage {
        _ if !is_replacement => super::ship::obstacle(order),
        _ if order.paid_sale().is_called_off() => Some("parcel-batch.resend-refunded"),
        ParcelStage::Unpaid | ParcelStage::OnHold | ParcelStage::ToShip | ParcelStage::Cancelled => {
            Some("parcel-batch.not-shipped")
        }
        _ => None,
    }
}

/// The goods of the new parcel, or the reason why there is none.
fn goods(
    run: &Run<'_>,
    order: &ConsumerOrder,
    part: &ParcelPart,
    is_replacement: bool,
) -> Result<Vec<ShopLine>, String> {
    if let Some(key) = obstacle(order, is_replacement) {
        return Err(run.text(key, &[]));
    }
    let mut open = order.unreplaced_lines();
    open.retain(|line| line.product.is_some() && line.quantity > 0);
    if open.is_empty() {
        return Err(run.text("parcel-batch.resent-before", &[]));
    }
    let all = order.unreplaced_lines();
    let mut taken = Vec::new();
    for (at, quantity) in BTreeMap::from_iter(part.lines.iter().flatten().copied()) {
        let line = all.get(at as usize).filter(|line| line.product.is_some());
        let most = line.map_or(0, |line| line.quantity);
        if quantity > most {
            let line = at.saturating_add(1).to_string();
            let value = quantity.to_string();
            let most = most.to_string();
            return Err(run.text(
                "parcel-batch.part-quantity",
                &[("line", &line), ("value", &value), ("most", &most)],
            ));
        }
        taken.extend(line.filter(|_| quantity > 0).map(|line| line.share(quantity)));
    }
    if part.lines.is_none() {
        taken.clone_from(&open);
    }
    // A split must leave something in the source order.
    if taken.is_empty() || (!is_replacement && taken == open) {
        Err(run.text("parcel-batch.part-empty", &[]))
    } else {
        Ok(taken)
    }
}

/// Signs the order of a further parcel, and returns its subject and number with the records. Every computer picks the
/// same number (`1001-P2`), so the ledger refuses a colleague's duplicate.
fn enter(
    workspace: &Workspace,
    order: &ConsumerOrder,
    person: &Consumer,
    follows: ParcelFollows,
    keeps_address: bool,
) -> Result<((Subject, String), Signed)> {
    let pending = workspace.pending();
    let whole = order.paid_sale();
    let shop = consumers::shop(workspace, &order.shop)?.ok_or(ErrorCode::DetailsNotHere)?;
    let mut count = 1_u32;
    let (subject, number) = loop {
        count += 1;
        let number = format!("{}-P{count}", whole.number);
        let subject = consumers::order_subject(workspace, &shop, &number)?;
        if pending.state(&subject)?.is_none() {
            break (subject, number);
        }
    };
    let address = person.new_address.clone().filter(|_| !keeps_address);
    let address = address.unwrap_or_else(|| person.address_in(&order.sale.country));
    let sale = ShopSale {
        number: number.clone(),
        ordered_on: whole.ordered_on.clone(),
        country: address.country.clone(),
        currency: whole.currency.clone(),
        lines: follows.lines.clone(),
        is_paid: true,
        ioss: whole.ioss.clone(),
        follows: Some(follows),
        ..ShopSale::default()
    };
    let mut changes = consumers::enter(&pending, &order.shop, &shop, &sale, &person.with_address(address))?;
    changes.push(consumers::annotate(
        first_of(order),
        [(FURTHER_FIELD.to_owned(), json!(subject))].into(),
    ));
    let mut steps = Plan::new(workspace);
    steps.add(changes)?;
    consumers::add_alignment(&mut steps, &order.order)?;
    Ok(((subject, number), steps.into_records()?))
}

pub(super) fn add(workspace: &Workspace, parts: &[ParcelPart], is_replacement: bool) -> Result<FurtherParcels> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let mut report = FurtherParcels::default();
    let parts = BTreeMap::from_iter(parts.iter().map(|part| (part.order.clone(), part)));
    let mut waiting = run.read(&workspace.pending(), &Vec::from_iter(parts.keys().cloned()))?;
    while !waiting.is_empty() {
        // Parcels of one sale take turns, since each needs the next number.
        let mut firsts = BTreeSet::new();
        let mut signed = Vec::new();
        let mut made = BTreeMap::new();
        let (now, later): (Vec<_>, _) = waiting
            .into_iter()
            .partition(|order| firsts.len() < CHUNK && firsts.insert(first_of(order).clone()));
        for order in &now {
            match (&order.consumer, goods(&run, order, parts[&order.order], is_replacement)) {
                (None, _) => run.skip(order, "parcel-batch.erased"),
                (_, Err(reason)) => run.problems.push(problem(order, reason)),
                (Some(person), Ok(lines)) => {
                    let follows = ParcelFollows {
                        first: first_of(order).clone(),
                        source: order.order.clone(),
                        is_replacement,
                        lines,
                    };
                    let keeps_address = parts[&order.order].keep_address == Some(true);
                    let entered = enter(workspace, order, person, follows, keeps_address);
                    made.extend(entered.iter().map(|(new, _)| (&order.order, new.clone())));
                    signed.push((order, entered.map(|(_, records)| records)));
                }
            }
        }
        for (order, number) in run.submit(signed)?.iter().filter_map(|source| made.remove(source)) {
            report.orders.push(order);
            report.numbers.push(number);
        }
        waiting = later;
    }
    workspace.node.wait_for_views();
    report.problems = run.problems;
    Ok(report)
}

fn void(workspace: &Workspace, order: &Subject, source: &Subject) -> Result<Signed> {
    let entered = creating_record(workspace, order)?.ok_or_else(|| ErrorCode::UnknownSubject.with("value", order))?;
    let mut correction = Plan::new(workspace);
    correction.take_back(&entered.id())?;
    consumers::add_alignment(&mut correction, source)?;
    correction.into_records()
}

/// Puts a part back into the order that it was split off.
pub(super) fn rejoin(workspace: &Workspace, orders: &[Subject]) -> Result<FurtherParcels> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let mut report = FurtherParcels::default();
    for subject in orders {
        let pending = workspace.pending();
        let order = consumers::require(&pending, subject)?;
        let Some(follows) = order.sale.follows.as_ref().filter(|follows| !follows.is_replacement) else {
            run.skip(&order, "parcel-batch.no-part");
            continue;
        };
        // A part stays separate once either parcel has left, or if a further parcel or a return refers to it.
        let has_left = |parcel: &ConsumerOrder| parcel.shipment.is_some() || parcel.sale.is_shipped_elsewhere;
        if has_left(&order) || has_left(&consumers::require(&pending, &follows.source)?) {
            run.skip(&order, "parcel-batch.rejoin-shipped");
        } else if order.further.iter().any(|further| further.follows.source == *subject)
            || !consumers::versions::<serde_json::Value>(&pending, subject, consumers::RETURN_FIELD)?.is_empty()
        {
            run.skip(&order, "parcel-batch.rejoin-used");
        } else if !run
            .submit(vec![(&order, void(workspace, subject, &follows.source))])?
            .is_empty()
        {
            report.orders.push(follows.source.clone());
            report.numbers.push(order.sale.number.clone());
        }
    }
    workspace.node.wait_for_views();
    report.problems = run.problems;
    Ok(report)
}
