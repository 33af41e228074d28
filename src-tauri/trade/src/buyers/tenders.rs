//! Finds the orders that answer a tender, and builds the records of its steps.

use super::types::{TenderOrder, TenderStep};
use crate::sales::order::order_changes;
use crate::sales::query::order_sheet;
use crate::sales::types::{
    Instalment, LineProduct, OrderInput, OrderLineInput, OrderPurpose, OrderTerms, PaymentTrigger, UnitPrice,
};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Party, Subject, Time};
use std::collections::BTreeSet;
use systems::marketplace::records::{Declined, Enquired, Line, TenderClosed};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::{Bps, Money};
use systems::view::TenderView;
use systems::{Payload, State};
use workspace::hooks::home_entries::MAX_OPEN_SUBJECTS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{names, numbering, rows};
use workspace::reads::{Lookups, if_here};
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::subjects::{creating_record, parse_payload};
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

/// A tender with its unconfirmed records.
pub(super) fn load(workspace: &Workspace, subject: &str) -> Result<(Subject, Box<TenderView>)> {
    let subject = parse_subject(subject)?;
    match PendingView::new(workspace).view_with_outbox(&subject)? {
        Some(View::Tender(view)) => Ok((subject, view)),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", subject)),
    }
}

/// The seller and the product of a group order.
fn group_of(workspace: &Workspace, tender: &Subject) -> Result<Option<(Party, Subject)>> {
    Ok(match workspace.pending_state(tender)?.as_deref() {
        Some(State::Tender(state)) => state.seller().zip(state.group_product().cloned()),
        _ => None,
    })
}

/// Our open and our newest orders whose buyer and seller `is_wanted` accepts. It also gets the order's creator.
fn own_orders(workspace: &Workspace, is_wanted: impl Fn(Party, Party, Party) -> bool) -> Result<Vec<Subject>> {
    let open = rows::open(workspace, &["order"], MAX_OPEN_SUBJECTS)?.rows;
    let newest = rows::newest_with_outbox(workspace, &["order"], "all", MAX_OPEN_SUBJECTS)?;
    let subjects = open.iter().chain(&newest).map(|row| parse_subject(&row.subject));
    let mut subjects = subjects.collect::<Result<BTreeSet<Subject>>>()?;
    let (pending, us) = (PendingView::new(workspace), workspace.party());
    Lookups::run(|lookups| {
        subjects.retain(|subject| {
            let state = lookups.value(pending.try_state(subject));
            let sides = state
                .as_deref()
                .and_then(State::order)
                .map(|order| (order.buyer, order.seller));
            matches!((sides, subject.owner()), (Some((PartyRef::Party(buyer), PartyRef::Party(seller))), Some(creator))
            if (us == *buyer || us == *seller) && is_wanted(*buyer, *seller, creator))
        });
    })?;
    Ok(subjects.into_iter().collect())
}

/// Whether the record that created an order pledges it to this tender.
fn is_pledge_to(first: Option<&ledger::Record>, tender: &Subject) -> bool {
    matches!(first.and_then(parse_payload), Some(Payload::Enquired(first)) if first.group.as_ref() == Some(tender))
}

/// The quotations or pledges of a tender of which we are a side. A quotation names the tender as its reference, which
/// is sealed, so not even validators know which it answers.
pub(crate) fn orders(workspace: &Workspace, subject: &str) -> Result<Vec<TenderOrder>> {
    let (tender, view) = load(workspace, subject)?;
    let (us, group) = (workspace.party(), group_of(workspace, &tender)?);
    let subjects: Vec<Subject> = match &group {
        Some((seller, _)) if *seller == us => {
            let pledges = workspace.node.pledges(&tender)?;
            pledges.into_iter().map(|pledge| pledge.order).collect()
        }
        Some((theirs, _)) => {
            let mut ours = own_orders(workspace, |_, seller, creator| seller == *theirs && creator == us)?;
            Lookups::run(|lookups| {
                ours.retain(|order| is_pledge_to(lookups.value(creating_record(workspace, order)).as_ref(), &tender));
            })?;
            ours
        }
        None => own_orders(workspace, |buyer, seller, creator| {
            Some(buyer) == tender.owner() && creator == seller
        })?,
    };
    let mut found = Vec::new();
    for subject in subjects {
        // The parts of a large order may not have arrived yet.
        let (Some(sheet), Some(firm)) = (if_here(order_sheet(workspace, &subject))?, subject.owner()) else {
            continue;
        };
        let reference = sheet.terms.reference.as_deref().unwrap_or_default();
        if group.is_some() || reference.trim().eq_ignore_ascii_case(view.terms.number.trim()) {
            found.push(TenderOrder {
                subject: subject.to_string(),
                number: sheet.view.number.clone(),
                firm: names::display_name(workspace, &PartyRef::Party(firm))?,
                stage: sheet.view.stage,
                delivery: sheet.view.delivery.clone(),
                until: sheet.view.until.clone(),
                over: sheet.view.over,
                sheet,
            });
        }
    }
    if group.is_none() {
        found.sort_by_key(|one| one.sheet.total.clone().map(|total| (total.currency, total.amount)));
    }
    Ok(found)
}

/// Prepares a step for signing.
pub(crate) fn review(workspace: &Workspace, subject: &str, step: TenderStep) -> Result<Review> {
    let (tender, view) = load(workspace, subject)?;
    let group = group_of(workspace, &tender)?;
    let is_seller = group.as_ref().is_some_and(|(seller, _)| *seller == workspace.party());
    let plain = |payload| -> Change { (payload, PrivateValues::new()) };
    let close = plain(Payload::TenderClosed(TenderClosed { tender: tender.clone() }));
    let changes = match (step, group) {
        (TenderStep::Pledge { quantity }, Some((seller, product))) => vec![plain(Payload::Enquired(Enquired {
            number: numbering::next_number(workspace, "order", "PO")?,
            seller,
            lines: vec![Line {
                product,
                quantity,
                share: None,
            }],
            delivery: view.terms.delivery.clone(),
            group: Some(tender),
            parts: None,
        }))],
        (TenderStep::Pledge { .. }, None) => return Err(UserError::relayed("marketplace.pledge-goods")),
        (TenderStep::Price { .. }, _) if !is_seller => return Err(UserError::relayed("marketplace.not-seller")),
        (
            TenderStep::Price {
                price,
                price_per,
                days,
                until,
            },
            _,
        ) => {
            let mut changes = quotations(workspace, &view, (&price, price_per.unwrap_or(1)), days, until)?;
            changes.extend((!view.closed).then_some(close));
            changes
        }
        (TenderStep::Close {}, group) => {
            let orders = orders(workspace, subject)?;
            let is_awarded = orders
                .iter()
                .any(|one| matches!(one.stage, OrderStage::Ordered | OrderStage::Agreed));
            let is_declined = |one: &&TenderOrder| match one.stage {
                OrderStage::Enquired => is_seller,
                OrderStage::Quoted => is_awarded && group.is_none(),
                _ => false,
            };
            let mut changes = vec![close];
            for one in orders.iter().filter(is_declined) {
                let order = parse_subject(&one.subject)?;
                changes.push(plain(Payload::OrderDeclined(Declined { order })));
            }
            changes
        }
    };
    review_changes(workspace, changes)
}

/// A quotation for each pledge that is not ordered yet, at the price of `per` units and on the group's delivery terms.
fn quotations(
    workspace: &Workspace,
    view: &TenderView,
    (price, per): (&Money, u32),
    days: u16,
    until: Time,
) -> Result<Vec<Change>> {
    let instalment = Instalment {
        share: Bps::WHOLE,
        due: PaymentTrigger::Net,
        days,
    };
    let mut changes = Vec::new();
    for pledge in orders(workspace, &view.subject)? {
        let (OrderStage::Enquired | OrderStage::Quoted, [line]) = (pledge.stage, pledge.sheet.lines.as_slice()) else {
            continue;
        };
        let units = Quantity {
            value: per.into(),
            scale: 0,
            unit: line.quantity.unit,
        };
        let unit_price = UnitPrice::from_amount(price.amount, &units, &price.currency).filter(|price| price.0 > 0);
        let input = OrderInput {
            purpose: OrderPurpose::Quotation,
            order: Some(parse_subject(&pledge.subject)?),
            number: None,
            party: None,
            lines: vec![OrderLineInput {
                product: LineProduct::Known(line.product.clone()),
                quantity: line.quantity.clone(),
                price: Some(unit_price.ok_or_else(|| ErrorCode::SalesAmount.at("price"))?),
                amount: None,
            }],
            currency: Some(price.currency.clone()),
            freight: None,
            delivery: Some(view.terms.delivery.clone()),
            until: Some(until),
            withdrawal: None,
            terms: Some(OrderTerms {
                schedule: Some(vec![instalment]),
                ..OrderTerms::default()
            }),
            note: None,
            internal_note: None,
        };
        changes.extend(order_changes(workspace, input)?);
    }
    match changes.is_empty() {
        true => Err(ErrorCode::TenderNoPledges.into()),
        false => Ok(changes),
    }
}
