//! Makes a count without findings the goods receipt of the purchases that the shipment carries.

use super::expected::Expected;
use super::types::{GoodsReceipt, SealFinding};
use base::convert::parse_subject;
use base::error::Result;
use systems::marketplace::records::{Received, ReceivedLine};
use systems::shared::goods::PartyRef;
use systems::view::Stage;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::{hooks, keys};

/// A warehouse's key may be limited to shipments.
fn may_sign_receipts(workspace: &Workspace) -> Result<bool> {
    let identity = workspace.identity();
    let (Some(key), Some(state), Ok(kind)) = (
        workspace.public_key(&identity.key),
        keys::party_state(workspace, &identity.party)?,
        KindId::GoodsReceived.text().parse(),
    ) else {
        return Ok(false);
    };
    Ok(state.may_sign(
        &identity.party,
        &key,
        &kind,
        workspace.height().saturating_add(1),
        workspace.clock.now(),
    ))
}

/// The receipts of our purchases with the quantities that were shipped. `steps` are signed before them.
pub(super) fn receipts(
    workspace: &Workspace,
    expected: &Expected,
    receipt: &GoodsReceipt,
    steps: &[Payload],
) -> Result<Vec<Received>> {
    let is_delivered =
        expected.view.stage == Stage::Delivered || steps.iter().any(|step| matches!(step, Payload::Delivered(_)));
    let has_findings = receipt.short + receipt.damaged + receipt.surplus > 0
        || receipt.weight_differs
        || matches!(receipt.seal, SealFinding::Differs | SealFinding::Broken);
    let orders = expected
        .view
        .plan
        .as_ref()
        .and_then(|plan| plan.orders.as_deref())
        .unwrap_or_default();
    let (pending, mut found) = (PendingView::new(workspace), Vec::new());
    if !is_delivered || has_findings || receipt.counted == 0 || !may_sign_receipts(workspace)? {
        return Ok(found);
    }
    for order in orders {
        let is_purchase =
            |view: &View| matches!(view, View::Order(view) if view.buyer == PartyRef::Party(workspace.party()));
        let Some(mut view) = pending.view(order)?.filter(is_purchase) else {
            continue;
        };
        hooks::complete_view(workspace, &mut view)?;
        let View::Order(view) = view else { continue };
        let uncounted = view
            .shipments
            .iter()
            .filter(|sent| sent.subject == expected.view.subject && !sent.counted);
        let mut lines = Vec::new();
        for (line, held) in view.lines.iter().zip(uncounted.flat_map(|sent| &sent.holds)) {
            if held.value > 0 {
                lines.push(ReceivedLine {
                    product: parse_subject(&line.product)?,
                    received: held.clone(),
                    rejected: None,
                });
            }
        }
        // A supplier's file does not say how a product is divided between orders.
        let is_known =
            orders.len() == 1 || lines.len() == view.lines.len() || matches!(view.seller, PartyRef::Party(_));
        if is_known && !lines.is_empty() {
            found.push(Received {
                order: order.clone(),
                shipment: expected.shipment.clone(),
                lines,
                instead: None,
                at: receipt.at.clone(),
                parts: None,
            });
        }
    }
    Ok(found)
}
