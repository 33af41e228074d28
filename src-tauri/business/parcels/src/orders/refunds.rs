//! Asks which pieces a refund before shipping was for, and takes them out of the parcel.
//! A shop may report only an amount. Since a discount may equal a price, matching pieces are proposed and a person
//! decides. A refund is *explained* as far as removed or returned pieces, or an earlier answer, account for it.

use super::edit::version_of;
use super::types::{RefundLine, RefundQuestion};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage, ShopLine};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// Combinations of pieces that are tried for a proposal.
const MAX_COMBINATIONS: usize = 5_000;
/// Minor units by which a shop's rounding of a refund may differ from ours.
const ROUNDING: i64 = 3;

/// What was paid for some pieces of a line, with VAT.
fn price(line: &ShopLine, pieces: u32) -> i64 {
    let share = line.share(pieces);
    share.net.saturating_add(share.vat)
}

/// What was paid for the pieces that were taken out of a parcel, or have come back.
fn explained_by(order: &ConsumerOrder) -> i64 {
    let lines = order.sale_before_refunds().lines.into_iter().zip(order.line_counts());
    let prices = lines.zip(&order.histories).map(|((line, count), history)| {
        // A line that was left out by hand once had a product, and explains a refund. A gift card never had one.
        let left_out = if history.former_product.is_some() {
            count.left_out
        } else {
            0
        };
        price(&line, count.refunded + count.returned + left_out)
    });
    prices.fold(0, i64::saturating_add)
}

/// Searches breadth first for pieces that together cost `amount`, so as few lines as possible are used. Returns pairs
/// of line index and pieces; none if nothing fits.
fn pieces_for(lines: &[ShopLine], amount: i64) -> Vec<(usize, u32)> {
    let mut combinations = vec![(0_i64, Vec::<(usize, u32)>::new())];
    let mut next = 0;
    while let Some((sum, chosen)) = combinations.get(next).cloned() {
        next += 1;
        let later = lines.iter().enumerate().skip(chosen.last().map_or(0, |(at, _)| at + 1));
        for (at, line) in later.filter(|(_, line)| line.product.is_some() && line.net > 0) {
            for pieces in 1..=line.quantity {
                let sum = sum.saturating_add(price(line, pieces));
                if sum > amount + ROUNDING || combinations.len() == MAX_COMBINATIONS {
                    break;
                }
                let mut more = chosen.clone();
                more.push((at, pieces));
                if sum >= amount - ROUNDING {
                    return more;
                }
                combinations.push((sum, more));
            }
        }
    }
    Vec::new()
}

/// The question of which pieces a refund was for. It arises only while the order waits to be shipped, and a part of its
/// refunds is unexplained.
pub(crate) fn question(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Option<RefundQuestion>> {
    let paid = order.paid_sale();
    let assigned = order.sale.refund_assigned.unwrap_or_default();
    let is_waiting = matches!(order.stage, ParcelStage::ToShip | ParcelStage::OnHold);
    let follows = order.sale.follows.as_ref();
    let is_replacement = follows.is_some_and(|follows| follows.is_replacement);
    // `assigned` is the refunded total at the last answer. A replacement was not paid for, so no refund is for its
    // goods.
    if paid.refunded() <= assigned || !is_waiting || is_replacement {
        return Ok(None);
    }
    let mut explained = explained_by(order);
    // Refunds belong to the whole sale, so the pieces of its other parcels explain them too.
    for other in order.related() {
        explained = explained.saturating_add(consumers::read(pending, other)?.as_ref().map_or(0, explained_by));
    }
    let amount = paid.refunded() - explained.max(assigned);
    if amount <= ROUNDING {
        return Ok(None);
    }
    let goods = order.parcel_lines();
    let proposal = pieces_for(&goods, amount);
    let lines = (0_u32..).zip(&goods).filter(|(_, sold)| sold.product.is_some());
    let lines = lines.map(|(line, sold)| RefundLine {
        line,
        sku: sold.sku.clone(),
        title: sold.title.clone(),
        quantity: sold.quantity,
        price: price(sold, 1),
        proposed: proposal
            .iter()
            .find(|(at, _)| *at == line as usize)
            .map_or(0, |(_, pieces)| *pieces),
    });
    Ok(Some(RefundQuestion {
        order: order.order.clone(),
        number: order.sale.number.clone(),
        version: version_of(order),
        amount,
        currency: paid.currency.clone(),
        lines: lines.collect(),
    }))
}

/// Takes the user's answer, as pairs of line index and pieces, out of the order. All refunds so far then count as
/// explained.
pub(super) fn assign(workspace: &Workspace, order: &Subject, version: &str, refunded: &[(u32, u32)]) -> Result<()> {
    let pending = workspace.pending();
    let known = consumers::require(&pending, order)?;
    if version != version_of(&known) || question(&pending, &known)?.is_none() {
        return Err(ErrorCode::ConsumerChanged.into());
    }
    let mut sale = known.sale.clone();
    let mut goods = known.parcel_lines();
    for &(at, pieces) in refunded.iter().filter(|(_, pieces)| *pieces > 0) {
        let open = goods.get_mut(at as usize).filter(|open| open.product.is_some());
        let most = open.as_ref().map_or(0, |open| open.quantity);
        let Some((open, line)) = open.zip(sale.lines.get_mut(at as usize)).filter(|_| pieces <= most) else {
            return Err(ErrorCode::BadLimit
                .at("lines")
                .with("value", pieces)
                .with("expected", most));
        };
        open.quantity -= pieces;
        line.quantity -= pieces;
        if line.quantity == 0 {
            line.product = None;
        }
    }
    // An order cannot be empty, so one that is wholly refunded keeps its lines and is cancelled.
    if sale.lines.iter().all(|line| line.product.is_none()) {
        sale.lines.clone_from(&known.sale.lines);
        sale.is_cancelled = true;
    }
    sale.refund_assigned = Some(known.paid_sale().refunded());
    let changes = consumers::update(&pending, &known, &sale, None)?;
    consumers::sign_aligned(workspace, vec![(order.clone(), changes)])
}
