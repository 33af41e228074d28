//! Finds the orders that answer a tender, and builds the records of its steps. A *tender* is a buyer's request, which
//! sellers answer with quotations, or a *group order* of one seller's product, which buyers join by a *pledge* (an
//! enquiry) and which the seller then prices for all.

use super::derive::{PLEDGED_TO, QUOTED_FOR, request_key};
use super::types::{TenderOrder, TenderStep};
use crate::orders::query::order_sheet;
use crate::orders::types::{
    Instalment, LineProduct, OrderInput, OrderLineInput, OrderPurpose, OrderSheet, OrderTerms, PaymentTrigger,
};
use crate::pricing::unit_price::UnitPrice;
use crate::sales::order::{order_changes, with_domestic_vat};
use crate::series;
use crate::series::types::SeriesKind;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use ledger::{Party, Subject, Time};
use systems::marketplace::records::{Declined, Enquired, Line, TenderClosed};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::{Bps, Money};
use systems::view::TenderView;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

/// A tender with its unconfirmed records.
pub(super) fn load(workspace: &Workspace, subject: &Subject) -> Result<Box<TenderView>> {
    match workspace.pending().view(subject)? {
        Some(View::Tender(view)) => Ok(view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", subject)),
    }
}

/// The seller and the product of a group order.
fn group_of(workspace: &Workspace, tender: &Subject) -> Result<Option<(Party, Subject)>> {
    Ok(match workspace.pending().state(tender)?.as_deref() {
        Some(State::Tender(state)) => state.seller().zip(state.group_product().cloned()),
        _ => None,
    })
}

/// The quotations or pledges of a tender of which we are a side. A quotation names the tender as its reference, which
/// is sealed, so not even validators know which it answers.
pub(crate) fn orders(workspace: &Workspace, tender: &Subject) -> Result<Vec<TenderOrder>> {
    let view = load(workspace, tender)?;
    let us = workspace.party();
    let group = group_of(workspace, tender)?;
    // The seller of a group order sees all pledges. Anybody else sees the quotations or pledges that it is a side of.
    let subjects: Vec<Subject> = match &group {
        Some((seller, _)) if *seller == us => {
            let pledges = workspace.node.pledges(tender)?;
            pledges.into_iter().map(|pledge| pledge.order).collect()
        }
        _ => {
            let mut ours = match (tender.owner(), &group) {
                (Some(buyer), None) => QUOTED_FOR.subjects(workspace, &request_key(&buyer, &view.terms.number))?,
                _ => PLEDGED_TO.subjects(workspace, tender.as_str())?,
            };
            ours.sort();
            ours
        }
    };
    let mut found = Vec::new();
    for subject in subjects {
        // The parts of a large order may not have arrived yet.
        let (Some(sheet), Some(firm)) = (if_on_this_device(order_sheet(workspace, &subject))?, subject.owner()) else {
            continue;
        };
        found.push(TenderOrder {
            subject,
            number: sheet.view.number.clone(),
            firm: names::display_name(workspace, &PartyRef::Party(firm))?,
            stage: sheet.view.stage,
            delivery: sheet.view.delivery.clone(),
            until: sheet.view.until.clone(),
            over: sheet.view.over,
            sheet,
        });
    }
    // Quotations compete, so the cheapest of each currency comes first.
    if group.is_none() {
        found.order_by_key(|answer| net_total(&answer.sheet).map(|total| (total.currency, total.amount)));
    }
    Ok(found)
}

/// Offers are compared without VAT, which only a domestic seller charges.
pub(super) fn net_total(sheet: &OrderSheet) -> Option<Money> {
    let total = sheet.total.clone()?;
    let amount = sheet.calculation.as_ref().map_or(total.amount, |amounts| amounts.net);
    Some(Money { amount, ..total })
}

/// Prepares a step for signing.
pub(crate) fn review(workspace: &Workspace, tender: &Subject, step: TenderStep) -> Result<Review> {
    let view = load(workspace, tender)?;
    let group = group_of(workspace, tender)?;
    let is_seller = group.as_ref().is_some_and(|(seller, _)| *seller == workspace.party());
    let plain = |payload| -> Change { (payload, PrivateValues::new()) };
    let close = plain(Payload::TenderClosed(TenderClosed { tender: tender.clone() }));
    let changes = match (step, group) {
        (TenderStep::Pledge { quantity }, Some((seller, product))) => vec![plain(Payload::Enquired(Enquired {
            number: series::next_number(workspace, SeriesKind::Purchase, days::today(workspace))?,
            seller,
            lines: vec![Line {
                product,
                quantity,
                share: None,
            }],
            delivery: view.terms.delivery.clone(),
            group: Some(tender.clone()),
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
            let mut changes = quotations(workspace, &view, &price, price_per.unwrap_or(1), days, until)?;
            // Pricing ends the pledging.
            if !view.closed {
                changes.push(close);
            }
            changes
        }
        (TenderStep::Close {}, group) => {
            let orders = orders(workspace, tender)?;
            let is_awarded = orders
                .iter()
                .any(|answer| matches!(answer.stage, OrderStage::Ordered | OrderStage::Agreed));
            // A seller declines the pledges that it has not priced, and a buyer that has ordered the other quotations.
            let is_declined = |answer: &&TenderOrder| match answer.stage {
                OrderStage::Enquired => is_seller,
                OrderStage::Quoted => is_awarded && group.is_none(),
                _ => false,
            };
            let mut changes = vec![close];
            for answer in orders.iter().filter(is_declined) {
                let order = answer.subject.clone();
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
    price: &Money,
    per: u32,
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
            order: Some(pledge.subject.clone()),
            number: None,
            party: None,
            lines: vec![OrderLineInput {
                product: LineProduct::Known(line.product.clone()),
                quantity: line.quantity.clone(),
                price: Some(unit_price.ok_or_else(|| ErrorCode::SalesAmount.at("price"))?),
                amount: None,
                discount: None,
                free: None,
                vat_rate: None,
                text: None,
                selling_unit: None,
                customer_article: None,
            }],
            currency: Some(price.currency.clone()),
            freight: None,
            discount: None,
            fees: None,
            vat: None,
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
        changes.extend(order_changes(workspace, with_domestic_vat(workspace, input)?)?);
    }
    if changes.is_empty() {
        Err(ErrorCode::TenderNoPledges.into())
    } else {
        Ok(changes)
    }
}
