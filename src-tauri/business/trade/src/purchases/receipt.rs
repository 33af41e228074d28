//! Answers "What does a goods receipt book?", for a purchase that was typed, came by file or was made with a member.
//!
//! A receipt states all that one shipment has brought, so a correction replaces it. Its plan has three parts:
//!
//! - `arrival` plans the shipment if there is none, and records its delivery.
//! - `count` puts the quantities on the order, as soon as the validators' rules allow that.
//! - `book` puts the accepted goods into stock by lot, and blocks the rejected ones.
//!
//! A receipt may not accept less of a lot than has been used already. A void takes back all three parts.
//!
//! A *member* is a supplier that signs on the ledger itself. `entry` is the receipt as it is being entered, and
//! `delivery` what was known of the shipment before, including any earlier entry.

use super::arrival::{self, is_arrival_at};
use super::delivery::Delivery;
use super::entry::{Entry, Line};
use super::purchase::{Article, Purchase};
use super::types::{GoodsReceiptInput, LotSource};
use super::{ahead, draft, expected, input, lots, warnings};
use crate::shipments::stated_packages::PLACEHOLDER_PACKAGES;
use crate::shipments::stated_route::mode_by_terms;
use crate::shipments::steps::{explain, shipment_state};
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::receiving::receipts::{self, Receipt};
use goods::supply_chain::stocks::lot_state;
use ledger::Subject;
use systems::shared::goods::Quantity;
use systems::view::Stage;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::signing::plan::Plan;
use workspace::signing::sign::may_sign;
use workspace::signing::types::Review;

/// Whether this key may sign the details by which stock follows a receipt.
pub(super) fn may_book(workspace: &Workspace) -> Result<bool> {
    may_sign(workspace, KindId::SupplyChainAnnotated)
}

/// Returns the error to show if `lines` accept less of a lot than has already been packed or otherwise used.
pub(super) fn find_overdrawn(
    workspace: &Workspace,
    delivery: &Delivery<'_>,
    article: &Article,
    lines: &[Line],
) -> Result<Option<UserError>> {
    let pending = workspace.pending();
    'lots: for before in delivery.booked_lines(article) {
        let own = || lines.iter().filter(|line| line.product == article.product);
        // Find the lot's new line by its subject, or else by its number. A lot without one accepts nothing any more.
        let after = own().find(|line| line.lot == before.lot);
        let after = after.or_else(|| own().find(|line| line.number == before.number));
        let after = after.map(Line::amounts).unwrap_or_default();
        if after.accepted() >= before.amounts().accepted() {
            continue;
        }
        let mut used = 0_i64;
        let mut first_stock = None;
        for lot in delivery.lots_of(article).filter(|lot| lot.number == before.number) {
            let Some(stock) = &lot.stock else { continue };
            // A stock count has fixed this lot's quantity, whatever the receipt says.
            if warnings::is_counted(&pending, stock)? {
                continue 'lots;
            }
            first_stock = first_stock.or(Some(stock));
            let unit = lot_state(workspace, &stock.lot)?.unit;
            let usable = Quantity::from_millionths(receipts::usable(&pending, stock)?, unit);
            // What was booked and is not usable any more has been used.
            used += lot.booked() - usable.millionths_in(article.unit);
        }
        if used > after.accepted()
            && let Some(stock) = first_stock
        {
            let used = article.quantity(used).to_string();
            return lots::used_refusal(workspace, stock, &before.number, &used).map(Some);
        }
    }
    Ok(None)
}

/// Books an entry in stock. Every way to sign a buyer's receipt ends here.
pub(super) fn book(plan: &mut Plan, delivery: &Delivery<'_>, entry: &mut Entry) -> Result<()> {
    // Goods that the supplier has packed on the ledger become ours through the shipment, so that must release them.
    if delivery.is_packed_for_us(plan.after())? {
        arrival::open_stock(plan, &delivery.shipment)?;
    }
    entry.lines = lots::book(plan, delivery, entry)?;
    if *entry != delivery.entry {
        plan.add(vec![details::change(plan.after(), &delivery.shipment, entry)?])?;
    }
    warnings::explain_stock(plan, delivery, entry);
    Ok(())
}

/// Counts the entry on the order, if the rules allow that yet.
fn count(plan: &mut Plan, shipment: &Subject, entry: &Entry) -> Result<()> {
    let purchase = Purchase::load(plan.after(), &entry.order)?;
    // A shipment that has a count may always be recounted; only its first count has to wait for the rules.
    if !purchase.counts.contains_key(shipment) && !arrival::is_countable(plan.after(), &entry.order, shipment)? {
        explain(plan, "consequence.purchase-uncounted", shipment);
        return Ok(());
    }
    let mut changes = Vec::new();
    if let Some(at) = &entry.at
        && let Some(record) = purchase.count_record(shipment, at, |article| entry.on_order(article))
    {
        let private = PrivateValues::from_iter(entry.note.clone().map(|note| ("note".to_owned(), note.into())));
        changes.push((Payload::GoodsReceived(record), private));
    }
    plan.add(changes).map(drop)
}

/// Takes back the count and the delivery of a receipt whose day is corrected, so that they are signed with the new day.
/// They stay if a member or a return relies on them.
fn clear_dates(plan: &mut Plan, delivery: &Delivery<'_>, entry: &mut Entry) -> Result<()> {
    let purchase = delivery.purchase;
    let Some(count) = purchase.counts.get(&delivery.shipment) else {
        return Ok(());
    };
    if purchase.is_from_member() || !purchase.view.returns.is_empty() {
        explain(plan, "consequence.purchase-day-stays", &delivery.shipment);
        return Ok(());
    }
    plan.take_back(&count.record)?;
    let delivered = entry.delivered.take();
    arrival::take_back(plan, &delivery.shipment, |step| is_arrival_at(step, delivered))
}

/// The shipment that an input is about; none if one must be made.
fn choose_shipment(workspace: &Workspace, purchase: &Purchase, input: &GoodsReceiptInput) -> Result<Option<Subject>> {
    let named = input.shipment.as_ref();
    let open = draft::open_shipments(workspace, purchase)?;
    if named.is_none() && open.len() > 1 {
        let numbers = formats::table::join_names(open.iter().map(number_of));
        return Err(ErrorCode::PurchaseWhichShipment.at("shipment").with("value", numbers));
    }
    draft::checked_shipment(workspace, purchase, named.or(open.first()), input.ahead == Some(true))
}

/// The steps of a receipt by lot. The records that the rules accept only once come first, so that all of a second
/// clerk's receipt is refused.
fn plan(workspace: &Workspace, input: &GoodsReceiptInput) -> Result<Plan> {
    let purchase = Purchase::load(workspace, &input.order)?;
    // The version says which receipts the form has shown. If it differs, somebody has entered one meanwhile.
    if input.version.is_some() && input.version != Some(draft::version(workspace, &purchase)?) {
        return Err(ErrorCode::PurchaseReceivedMeanwhile.with("value", &purchase.view.number));
    }
    let packages = input::packages(input)?;
    let known = choose_shipment(workspace, &purchase, input)?;
    let mut plan = Plan::new(workspace);
    let shipment = match &known {
        Some(shipment) => shipment.clone(),
        None => arrival::add_shipment(&mut plan, &purchase, packages, input.mode)?,
    };
    let delivery = Delivery::load(plan.after(), &purchase, &shipment)?;
    let mut entry = input::entry(plan.after(), &delivery, input)?;
    let is_empty = entry.lines.iter().all(|line| line.received.value == 0);
    // A receipt of zero can say that a known shipment brought nothing, but is no reason to make a shipment.
    if entry.lines.is_empty() || (is_empty && known.is_none()) {
        return Err(ErrorCode::PurchaseNothing.at("lines"));
    }
    for article in &purchase.articles {
        if let Some(refusal) = find_overdrawn(plan.after(), &delivery, article, &entry.lines)? {
            return Err(refusal);
        }
    }
    entry.has_made_shipment |= known.is_none();
    // Goods received before the member has packed them get our own shipment and lots, without its evidence. If it
    // packs them later, a receipt of that shipment would count them twice. Both cases get a warning.
    if known.is_none() && purchase.is_from_member() {
        explain(&mut plan, "consequence.purchase-ahead", &shipment);
    }
    if !is_empty && let Some(earlier) = ahead::repeated_by(plan.after(), &purchase, &shipment)? {
        explain(&mut plan, "consequence.purchase-after-ahead", &earlier);
    }
    warnings::explain_shortages(&mut plan, &delivery, &entry);
    warnings::explain_doubts(&mut plan, &delivery, &entry);
    warnings::check_against_count(&mut plan, &delivery, &entry, input.despite_count == Some(true))?;
    if entry.at.as_ref() != delivery.arrived() {
        clear_dates(&mut plan, &delivery, &mut entry)?;
    }
    arrival::deliver(&mut plan, &shipment, &mut entry, Some(packages))?;
    if input.packages == Some(PLACEHOLDER_PACKAGES) {
        arrival::confirm_one_package(&mut plan, &shipment)?;
    }
    count(&mut plan, &shipment, &entry)?;
    // A key without signing authority for goods still counts the receipt, but leaves the stock as it is.
    if may_book(plan.after())? {
        book(&mut plan, &delivery, &mut entry)?;
        input::set_expiry_dates(&mut plan, &purchase, &shipment, input)?;
    }
    let implied_mode = purchase.view.delivery.as_ref().and_then(mode_by_terms);
    if known.is_none() && input.mode.is_none() && implied_mode.is_some() {
        explain(&mut plan, "consequence.purchase-by-sea", &shipment);
    }
    Ok(plan)
}

pub(super) fn review(workspace: &Workspace, input: &GoodsReceiptInput) -> Result<Review> {
    let plan = plan(workspace, input)?;
    if plan.added.is_empty() {
        return Err(ErrorCode::PurchaseUnchanged.into());
    }
    plan.review()
}

/// Takes back the shipment's records that were signed with a receipt, unless another purchase's receipt needs them.
fn undo_arrival(plan: &mut Plan, delivery: &Delivery<'_>) -> Result<()> {
    let Delivery { shipment, entry, .. } = delivery;
    let purchases = expected::purchases_of(plan.after(), shipment)?;
    let is_needed = purchases.iter().any(|other| other.counts.contains_key(shipment))
        || !receipts::read(&plan.after().pending(), shipment)?.is_empty();
    if !is_needed {
        // The shipment itself goes only if this receipt has made it, and no filing or partner's file refers to it.
        let has_filings = !shipment_state(plan.after(), shipment)?.held.is_empty();
        let voids_shipment =
            entry.has_made_shipment && !has_filings && !expected::is_in_a_file(plan.after(), shipment)?;
        arrival::take_back(plan, shipment, |step| match step {
            Payload::ShipmentPlanned(_) => voids_shipment,
            Payload::ShipmentReceived(_) => true,
            _ => is_arrival_at(step, entry.delivered),
        })?;
    }
    if shipment_state(plan.after(), shipment)?.stage == Stage::Delivered {
        explain(plan, "consequence.purchase-stays-delivered", shipment);
    }
    Ok(())
}

/// Voids a shipment that was planned only for a receipt that is void, once no partner's file describes it.
pub fn drop_made_shipment(plan: &mut Plan, shipment: &Subject) -> Result<()> {
    let state = shipment_state(plan.after(), shipment)?;
    if state.stage == Stage::Cancelled || state.stage == Stage::Delivered || !state.held.is_empty() {
        return Ok(());
    }
    let entries = receipts::versions::<Entry>(&plan.after().pending(), shipment)?;
    if entries.iter().any(|entry| entry.has_made_shipment) {
        arrival::take_back(plan, shipment, |step| matches!(step, Payload::ShipmentPlanned(_)))?;
    }
    Ok(())
}

/// Takes back all that a receipt has booked besides its count.
pub(super) fn unbook(plan: &mut Plan, delivery: &Delivery<'_>) -> Result<()> {
    let shipment = &delivery.shipment;
    let mut changes = Vec::new();
    for lot in &delivery.lots {
        let Some(subject) = lot.subject() else { continue };
        // Only the lots that were typed in are the receipt's own; the supplier's exist without it.
        if lot.source == LotSource::Typed {
            lots::void(plan, subject)?;
        }
    }
    if let Some(receipt) = delivery.receipt.clone() {
        let lines = Vec::new();
        changes.extend(receipts::change(plan.after(), shipment, &Receipt { lines, ..receipt })?);
    }
    let empty = Entry::empty(&delivery.purchase.subject);
    if delivery.entry != empty {
        changes.push(details::change(plan.after(), shipment, &empty)?);
    }
    plan.add(changes)?;
    undo_arrival(plan, delivery)
}

/// Reviews the void of a receipt, also of one that the order has not counted yet.
pub(super) fn review_void(
    workspace: &Workspace,
    order: &Subject,
    shipment: &Subject,
    reason: Option<&str>,
) -> Result<Review> {
    let purchase = Purchase::load(workspace, order)?;
    let delivery = Delivery::load(workspace, &purchase, shipment)?;
    let mut plan = Plan::with_reason(workspace, reason)?;
    match purchase.counts.get(shipment) {
        // `by_product::follow_counts` takes back the stock, as after any void of a count.
        Some(count) => {
            plan.target = Some(count.record);
            plan.take_back(&count.record)?;
        }
        // Entered but not counted yet: there is no count whose void would take back the stock.
        None if delivery.arrived().is_some() => unbook(&mut plan, &delivery)?,
        None => {
            return Err(ErrorCode::PurchaseNoReceipt
                .at("shipment")
                .with("value", number_of(shipment)));
        }
    }
    plan.review()
}
