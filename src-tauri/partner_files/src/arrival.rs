//! Delivers a supplier's shipment with the goods receipt of its purchase. If it came by file, its lots exist already:
//! the delivery only takes them from under way to on hand, so nothing is booked twice.

use super::contents::{as_arrived, bought_in};
use super::receipt_lots::{self, ReceiptStock};
use super::types::BoughtInLot;
use base::error::Result;
use systems::logistics::records::{Arrived, Cargo, Delivered};
use systems::marketplace::records::Received;
use systems::shared::goods::{PartyRef, Place};
use systems::view::Stage;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::Correction;
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;
use workspace::signing::versions;

/// Whether the receipt accepts just what the lots hold. If not, only a person knows which packages and lots differ.
fn is_as_advised(workspace: &Workspace, receipt: &Received, lots: &[BoughtInLot]) -> Result<bool> {
    let mut covered = 0;
    for line in &receipt.lines {
        let (article, unit, mut sum) = (number_of(&line.product), line.received.unit, 0_i64);
        for lot in lots.iter().filter(|lot| lot.article == article) {
            sum = sum.saturating_add(as_arrived(workspace, lot)?.millionths_in(unit));
            covered += 1;
        }
        if sum != line.received.millionths_in(unit) || line.rejected.as_ref().is_some_and(|part| part.value > 0) {
            return Ok(false);
        }
    }
    Ok(covered == lots.len())
}

/// The arrival, if it is missing, and the delivery; nothing unless the shipment is on its way to us.
fn delivery(workspace: &Workspace, receipt: &Received) -> Result<Vec<Payload>> {
    let view = shipment_view(&PendingView::new(workspace), &receipt.shipment)?;
    let (state, mut steps) = (workspace.pending_state(&receipt.shipment)?, Vec::new());
    let (Some(State::Shipment(state)), Some(leg)) = (state.as_deref(), view.legs.last()) else {
        return Ok(steps);
    };
    if matches!(state.stage, Stage::Delivered | Stage::Cancelled)
        || state.consignee != PartyRef::Party(workspace.party())
    {
        return Ok(steps);
    }
    let is_end = |place: &Place| match (&place.locode, &leg.to.locode) {
        (Some(one), Some(other)) => one == other,
        _ => place.name == leg.to.name,
    };
    let is_there = state.stage == Stage::AtPlace && view.movements.last().is_some_and(|last| is_end(&last.place));
    if !is_there {
        steps.push(Payload::Arrived(Arrived {
            shipment: receipt.shipment.clone(),
            place: leg.to.clone(),
            at: receipt.at.clone(),
            mode: leg.mode,
            reported: (state.stage != Stage::UnderWay).then_some(true),
        }));
    }
    steps.push(Payload::Delivered(Delivered {
        shipment: receipt.shipment.clone(),
        place: leg.to.clone(),
        at: receipt.at.clone(),
        packages: state.packages,
    }));
    Ok(steps)
}

/// Only a shipment with packages can be delivered.
fn deliver(workspace: &Workspace, plan: &mut Correction, receipt: &Received, packages: Option<u32>) -> Result<()> {
    let view = shipment_view(&PendingView::new(workspace), &receipt.shipment)?;
    if let Some(packages) = packages.filter(|_| view.stage == Stage::Planned)
        && let Payload::ShipmentAmended(mut amendment) =
            versions::next_amendment(&versions::load(workspace, &receipt.shipment)?)?
    {
        amendment.details.cargo = Some(Cargo {
            description: number_of(&receipt.order),
            packages,
            gross_grams: None,
        });
        plan.add(
            workspace,
            vec![(Payload::ShipmentAmended(amendment), PrivateValues::new())],
        )?;
    }
    let steps = delivery(workspace, receipt)?.into_iter();
    plan.add(workspace, steps.map(|step| (step, PrivateValues::new())).collect())
        .map(drop)
}

/// Reviews the receipt with the delivery and its effect on stock.
pub(super) fn review(
    workspace: &Workspace,
    receipt: &Received,
    private: PrivateValues,
    packages: Option<u32>,
    stock: Option<&ReceiptStock>,
) -> Result<Review> {
    let (lots, is_first) = (bought_in(workspace, &receipt.shipment)?, receipt.instead.is_none());
    if is_first && !lots.is_empty() {
        return review_advised(workspace, receipt, private, &lots);
    }
    let view = shipment_view(&PendingView::new(workspace), &receipt.shipment)?;
    // Packed goods become stock by their delivery.
    if !view.packages.is_empty() || !matches!(view.consignor, PartyRef::Partner(_)) {
        return review_changes(workspace, vec![(Payload::GoodsReceived(receipt.clone()), private)]);
    }
    let mut plan = Correction::begin(None)?;
    if is_first && let Err(error) = deliver(workspace, &mut plan, receipt, packages) {
        // This key may not sign for shipments, or the receipt may precede their last event.
        if error.is_storage_failure() {
            return Err(error);
        }
        plan.explain(
            effect_message("consequence.purchase-open", []).with_value("number", number_of(&receipt.shipment)),
        );
    }
    plan.add(workspace, vec![(Payload::GoodsReceived(receipt.clone()), private)])?;
    if let Some(stock) = stock.filter(|_| is_first) {
        receipt_lots::book(workspace, &mut plan, receipt, stock)?;
    }
    plan.review(workspace)
}

/// Reviews the receipt of lots that came by file with the delivery, or else says that the shipment stays open.
fn review_advised(
    workspace: &Workspace,
    receipt: &Received,
    private: PrivateValues,
    lots: &[BoughtInLot],
) -> Result<Review> {
    let received = (Payload::GoodsReceived(receipt.clone()), private);
    let steps = delivery(workspace, receipt)?;
    if steps.is_empty() {
        return review_changes(workspace, vec![received]);
    }
    let mut whole = None;
    if is_as_advised(workspace, receipt, lots)? {
        let changes = steps.into_iter().map(|step| (step, PrivateValues::new()));
        // This key may not sign for shipments, or the receipt may precede their last event.
        whole = match review_changes(workspace, changes.chain([received.clone()]).collect()) {
            Err(error) if error.is_storage_failure() => return Err(error),
            tried => tried.ok().filter(|review| review.problems.is_empty()),
        };
    }
    let (mut review, code) = match whole {
        Some(review) => (review, "consequence.purchase-delivered"),
        None => (
            review_changes(workspace, vec![received])?,
            "consequence.purchase-undelivered",
        ),
    };
    if let Some(last) = review.records.last_mut() {
        last.consequences.insert(
            0,
            effect_message(code, []).with_value("number", number_of(&receipt.shipment)),
        );
    }
    Ok(review)
}
