//! Delivers a shipment that came by file with the goods receipt of its purchase. Its lots exist already: the delivery
//! only takes them from under way to on hand, so nothing is booked twice.

use super::contents::{as_arrived, bought_in};
use super::types::BoughtInLot;
use base::error::Result;
use systems::logistics::records::{Arrived, Delivered};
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
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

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

/// Reviews the receipt with the delivery, or else says that the shipment stays open.
pub(super) fn review(workspace: &Workspace, receipt: &Received, private: PrivateValues) -> Result<Review> {
    let received = (Payload::GoodsReceived(receipt.clone()), private);
    let lots = bought_in(workspace, &receipt.shipment)?;
    let steps = if lots.is_empty() {
        Vec::new()
    } else {
        delivery(workspace, receipt)?
    };
    if steps.is_empty() {
        return review_changes(workspace, vec![received]);
    }
    let mut whole = None;
    if is_as_advised(workspace, receipt, &lots)? {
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
