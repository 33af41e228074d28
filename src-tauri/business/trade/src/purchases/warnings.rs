//! Says in the review and on Home where a receipt may be wrong, or the stock does not follow it.
//!
//! *Items* are goods that are tracked singly instead of by lot. *Untracked* goods were received without lots.

use super::delivery::{DeliveredLot, Delivery};
use super::entry::{Entry, total};
use super::expected::purchases_of;
use super::purchase::{Amounts, Article, Purchase};
use super::types::{GoodsReceiptStatus, LotSource, ReceiptDifference};
use super::{ahead, draft};
use crate::shipments::steps::explain;
use base::error::{ErrorCode, Result};
use formats::table::join_names;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::quantities::quantity_text;
use goods::supply_chain::receiving::inbound::awaited_in;
use goods::supply_chain::receiving::receipts::versions;
use goods::supply_chain::stock_books::items;
use goods::supply_chain::stocks::Stock;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::logistics::records::ExceptionCode;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, PartyRef};
use systems::shared::stock::uses;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_changes;
use workspace::signing::types::{SignResult, SigningEffect};

/// Details about a shipment: differences that a person has found to need no booking. Every version counts.
#[derive(Serialize, Deserialize)]
pub(super) struct KeptStock {
    order: Subject,
    differences: Vec<ReceiptDifference>,
}

impl Details for KeptStock {
    const NAME: &'static str = "receipt_stock_kept";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// Whether a stock count has fixed the quantity of a stock, which then overrides the receipt.
pub(super) fn is_counted(pending: &PendingView<'_>, stock: &Stock) -> Result<bool> {
    Ok(stock.entries(pending)?.iter().any(|(_, entry)| entry.counted.is_some()))
}

fn difference(
    pending: &PendingView<'_>,
    delivery: &Delivery<'_>,
    article: &Article,
) -> Result<Option<ReceiptDifference>> {
    let accepted = delivery.found(article).accepted();
    let mut booked = 0_i64;
    for lot in delivery.lots_of(article) {
        // A lot that a supplier's file has advised adds no stock while its shipment is awaited.
        let is_under_way = match lot.subject() {
            Some(subject) if lot.source == LotSource::Advised => awaited_in(pending, subject)?.is_some(),
            _ => false,
        };
        booked += if is_under_way { 0 } else { lot.booked() };
    }
    if booked == accepted {
        return Ok(None);
    }
    for stock in delivery.lots_of(article).filter_map(|lot| lot.stock.as_ref()) {
        if is_counted(pending, stock)? {
            return Ok(None);
        }
    }
    Ok(Some(ReceiptDifference {
        article: number_of(&article.our_product),
        accepted: article.quantity(accepted),
        booked: article.quantity(booked),
    }))
}

/// The products whose stock was booked with another quantity than was accepted, and has not been counted since.
pub(super) fn differences(workspace: &Workspace, delivery: &Delivery<'_>) -> Result<Vec<ReceiptDifference>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for article in &delivery.purchase.articles {
        if delivery.arrived().is_some() && !delivery.is_untracked(article) {
            found.extend(difference(&pending, delivery, article)?);
        }
    }
    for kept in versions::<KeptStock>(&pending, &delivery.shipment)? {
        if kept.order == delivery.purchase.subject {
            found.retain(|difference| !kept.differences.contains(difference));
        }
    }
    Ok(found)
}

/// Notes that the present differences of a receipt need no booking.
pub(super) fn keep_stock(workspace: &Workspace, order: &Subject, shipment: &Subject) -> Result<SignResult> {
    let purchase = Purchase::load(workspace, order)?;
    let kept = KeptStock {
        order: order.clone(),
        differences: differences(workspace, &Delivery::load(workspace, &purchase, shipment)?)?,
    };
    if kept.differences.is_empty() {
        return Err(ErrorCode::PurchaseUnchanged.into());
    }
    sign_changes(workspace, vec![details::change(workspace, shipment, &kept)?])
}

/// Adds a sentence about some products, if there are any.
pub(super) fn explain_products<'a>(plan: &mut Plan, code: &str, articles: impl IntoIterator<Item = &'a Article>) {
    let numbers = Vec::from_iter(articles.into_iter().map(|article| number_of(&article.our_product)));
    if !numbers.is_empty() {
        plan.explain(effect_message(code, []).with_value("products", join_names(numbers.into_iter())));
    }
}

/// Says what an entry means for the stock of each product that it changes.
pub(super) fn explain_stock(plan: &mut Plan, delivery: &Delivery<'_>, entry: &Entry) {
    let mut untracked = Vec::new();
    let mut booked = Vec::new();
    for article in &delivery.purchase.articles {
        let found = total(&entry.lines, article);
        if found == total(&delivery.entry.lines, article) {
            continue;
        }
        let has_items = delivery.lots_of(article).any(|lot| lot.stock.is_none());
        if !has_items && !entry.untracked.contains(&article.product) {
            booked.push(article);
        } else if found != total(&delivery.booked_lines(article), article) {
            untracked.push(article);
        }
    }
    explain_products(plan, "consequence.purchase-stock-same", untracked);
    explain_products(plan, "consequence.purchase-booked", booked.iter().copied());
    booked.retain(|article| total(&entry.lines, article).rejected > 0);
    explain_products(plan, "consequence.purchase-blocked", booked);
}

/// An earlier shipment that was counted with the same quantities on the same day.
fn repeated<'a>(
    purchase: &'a Purchase,
    shipment: &Subject,
    at: &EventTime,
    found: impl Fn(&Article) -> Amounts,
) -> Option<&'a Subject> {
    let mut earlier = purchase.shipments.iter().take_while(|other| *other != shipment);
    earlier.find(|other| {
        let is_same_day = (purchase.counts.get(*other)).is_some_and(|count| booking_day(&count.at) == booking_day(at));
        is_same_day
            && (purchase.articles.iter()).all(|article| purchase.counted(other, article) == Some(found(article)))
    })
}

/// Says what the purchase still lacks of each product that an entry counts.
pub(super) fn explain_shortages(plan: &mut Plan, delivery: &Delivery<'_>, entry: &Entry) {
    for article in &delivery.purchase.articles {
        let found = entry.on_order(article);
        let before = delivery.purchase.found(&delivery.shipment, article).unwrap_or_default();
        let open = article
            .ordered
            .saturating_sub(article.found.minus(before).plus(found).accepted());
        if found.received > 0 && open > 0 {
            let quantity = quantity_text(&article.quantity(open));
            let effect = effect_message("consequence.purchase-short", [("after", quantity)]);
            plan.explain(effect.with_value("products", number_of(&article.our_product)));
        }
    }
}

/// Warns of a receipt that repeats another, or has more or other goods than were expected.
pub(super) fn explain_doubts(plan: &mut Plan, delivery: &Delivery<'_>, entry: &Entry) {
    let Delivery { purchase, shipment, .. } = delivery;
    let found = |article: &Article| total(&entry.lines, article);
    let makes_shipment = entry.has_made_shipment && delivery.arrived().is_none();
    // Only a receipt that makes its own shipment can enter one delivery twice.
    if makes_shipment
        && let Some(at) = &entry.at
        && let Some(other) = repeated(purchase, shipment, at, found)
    {
        explain(plan, "consequence.purchase-repeated", other);
    }
    let exceeds_order = |article: &&Article| {
        let change = found(article).minus(purchase.found(shipment, article).unwrap_or_default());
        change.accepted() > article.open()
    };
    explain_products(
        plan,
        "consequence.purchase-over-ordered",
        purchase.articles.iter().filter(exceeds_order),
    );
    let stated = || delivery.lots.iter().filter(|lot| lot.source != LotSource::Typed);
    let unadvised = entry.lines.iter().filter(|line| {
        let same = stated().filter(|lot| lot.product == line.product && lot.number == line.number);
        let is_tracked = !line.number.is_empty() && !entry.untracked.contains(&line.product);
        is_tracked && line.amounts().received > same.map(|lot| lot.available).sum()
    });
    let numbers = Vec::from_iter(unadvised.map(|line| line.number.clone()));
    // If the supplier has stated no lots at all, every lot is unadvised and a warning would say nothing.
    if stated().next().is_some() && !numbers.is_empty() {
        let effect = effect_message("consequence.purchase-unadvised", []);
        plan.explain(effect.with_value("lots", join_names(numbers.into_iter())));
    }
}

/// Whether packages of a shipment were counted as missing, and nobody has resolved that.
pub(super) fn is_counted_short(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    Ok(match workspace.pending().view(shipment)? {
        Some(View::Shipment(view)) => view.exceptions.iter().any(|open| open.code == ExceptionCode::Shortage),
        _ => false,
    })
}

/// After a short count, a first receipt of everything or of nothing needs the user's word. A later one gets a warning.
pub(super) fn check_against_count(
    plan: &mut Plan,
    delivery: &Delivery<'_>,
    entry: &Entry,
    is_confirmed: bool,
) -> Result<()> {
    if !is_counted_short(plan.before(), &delivery.shipment)? {
        return Ok(());
    }
    let mut sent = 0_i64;
    let mut received = 0_i64;
    for article in &delivery.purchase.articles {
        sent += delivery.lots_of(article).map(|lot| lot.sent).sum::<i64>();
        received += total(&entry.lines, article).received;
    }
    let is_all = sent > 0 && received >= sent;
    if (is_all || received == 0) && delivery.arrived().is_none() && !is_confirmed {
        let question = ErrorCode::PurchaseCountedShort.at("despite_count");
        return Err(question.with("value", number_of(&delivery.shipment)));
    }
    if is_all {
        explain(plan, "consequence.purchase-counted-short", &delivery.shipment);
    }
    Ok(())
}

/// Whether a receipt has accepted fewer single items than a shipment brought.
fn has_unaccepted_items(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    for purchase in &purchases_of(workspace, shipment)? {
        let delivery = Delivery::load(workspace, purchase, shipment)?;
        let is_short = |article: &Article| {
            let sent: i64 = delivery.lots_of(article).map(|lot| lot.sent).sum();
            delivery.is_untracked(article) && delivery.found(article).accepted() < sent
        };
        if delivery.arrived().is_some() && purchase.articles.iter().any(is_short) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Warns of a packing that may take rejected or missing items. A receipt does not say which they are.
pub(super) fn of_packed_items(workspace: &Workspace, payload: &Payload) -> Result<Vec<SigningEffect>> {
    if !matches!(payload, Payload::Packed(_)) {
        return Ok(Vec::new());
    }
    let taken = uses(payload);
    let items = taken.iter().filter(|one| one.goods.is_a(SubjectType::Item));
    for shipment in BTreeSet::from_iter(items.filter_map(|one| one.received_in)) {
        if if_on_this_device(has_unaccepted_items(workspace, shipment))? == Some(true) {
            return Ok(vec![effect_message("consequence.stock-items-rejected", [])]);
        }
    }
    Ok(Vec::new())
}

/// Asks us, the seller, to report the arrival of a shipment that a member has received. Until then the rules do not
/// count the member's receipt on the order.
pub(super) fn derive_sale(derivation: &Derivation<'_>) -> Result<()> {
    let us = PartyRef::Party(derivation.workspace.party());
    let order = derivation.pending.state(derivation.subject)?;
    let Some(State::Order(order)) = order.as_deref() else {
        return Ok(());
    };
    let is_sale_to_member = order.seller == us && matches!(order.buyer, PartyRef::Party(_));
    if !is_sale_to_member {
        return Ok(());
    }
    let Some(View::Order(view)) = derivation.view()? else {
        return Ok(());
    };
    for sent in &view.shipments {
        if sent.counted || sent.to_count || sent.arrived.is_some() {
            continue;
        }
        let state = derivation.pending.state(&sent.subject)?;
        if matches!(state.as_deref(), Some(State::Shipment(state)) if state.received) {
            let values = [("shipment", number_of(&sent.subject))];
            let task = home_entry("receipt-awaits-arrival", None, None, &values);
            derivation.add_task(HomeColumn::Now, task);
        }
    }
    Ok(())
}

/// Keeps rejected and missing items out of the stock.
fn derive_unaccepted_items(derivation: &Derivation<'_>, delivery: &Delivery<'_>) {
    for article in &delivery.purchase.articles {
        let items = delivery.lots_of(article).filter(|lot| lot.stock.is_none());
        let sent: i64 = items.map(|lot| lot.sent).sum();
        let lots = delivery.lots_of(article).filter(|lot| lot.stock.is_some());
        let accepted = (delivery.found(article).accepted() - lots.map(DeliveredLot::booked).sum::<i64>()).max(0);
        if sent > accepted {
            items::derive_unaccepted(derivation, &article.our_product, &delivery.shipment, sent - accepted);
        }
    }
}

/// Adds the receipts of a purchase that need a look to Home.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let workspace = derivation.workspace;
    let purchase = Purchase::load(workspace, derivation.subject)?;
    purchase.outstanding().derive(derivation, &purchase.view);
    let is_exceeded = (purchase.articles.iter()).any(|article| article.counted.accepted() > article.ordered);
    for (shipment, sent) in purchase.shipments.iter().zip(&purchase.view.shipments) {
        // A member's shipment may not have reached this computer yet.
        if derivation.pending.state(shipment)?.is_none() {
            continue;
        }
        let Some(delivery) = if_on_this_device(Delivery::load(workspace, &purchase, shipment))? else {
            continue;
        };
        let task = |code| home_entry(code, None, None, &[("shipment", number_of(shipment))]);
        let Some(at) = delivery.arrived() else {
            if !delivery.lots.is_empty() && ahead::repeated_by(workspace, &purchase, shipment)?.is_some() {
                derivation.add_task(HomeColumn::Now, task("receipt-ahead"));
            }
            continue;
        };
        derive_unaccepted_items(derivation, &delivery);
        if if_on_this_device(differences(workspace, &delivery))?.is_some_and(|found| !found.is_empty()) {
            derivation.add_task(HomeColumn::Now, task("receipt-differs"));
        } else if !sent.to_count && draft::status(workspace, &delivery)? == GoodsReceiptStatus::ToComplete {
            derivation.add_task(HomeColumn::Now, task("receipt-to-complete"));
        }
        // Two equal deliveries on one day are plausible unless together they exceed the order.
        let is_doubtful = is_exceeded && delivery.entry.has_made_shipment;
        if is_doubtful && repeated(&purchase, shipment, at, |article| delivery.found(article)).is_some() {
            derivation.add_task(HomeColumn::Watch, task("receipt-repeated"));
        }
    }
    Ok(())
}
