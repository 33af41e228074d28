//! Relates the parcels of one sale. A *further parcel* is a part that is sent apart, or a replacement. Each is an order
//! without amounts, whose lines keep their value for customs and whose `follows` names the order that it comes from.
//! The first order keeps the whole sale, as the shop's exports state it.

use super::query::read_alone;
use super::types::{ConsumerOrder, FurtherParcel, ParcelStage, ShopLine, ShopSale};
use super::{FURTHER_FIELD, versions};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::BTreeSet;
use workspace::query::pending::PendingView;

impl ShopLine {
    /// `quantity` pieces of the line, with their share of its value.
    #[must_use]
    pub fn share(&self, quantity: u32) -> Self {
        let share = |amount: i64| {
            let share = i128::from(amount) * i128::from(quantity) / i128::from(self.quantity.max(1));
            i64::try_from(share).unwrap_or(amount)
        };
        Self {
            quantity,
            net: share(self.net),
            vat: share(self.vat),
            ..self.clone()
        }
    }
}

/// Takes goods out of lines, which a later export may have changed. Returns whether the lines had them all.
fn deduct<'a>(lines: &mut [ShopLine], taken: impl Iterator<Item = &'a ShopLine>) -> bool {
    let mut is_covered = true;
    for wanted in taken {
        let mut left = wanted.quantity;
        let mut alike = Vec::from_iter(lines.iter_mut().filter(|line| line.product == wanted.product));
        // The line that the goods came from goes first, then other lines of their product.
        alike.order_by_key(|line| line.share(wanted.quantity) != *wanted);
        for line in alike {
            let gone = line.share(left.min(line.quantity));
            left -= gone.quantity;
            line.quantity -= gone.quantity;
            line.net -= gone.net;
            line.vat -= gone.vat;
            if line.quantity == 0 {
                line.product = None;
            }
        }
        is_covered &= left == 0;
    }
    is_covered
}

impl ConsumerOrder {
    /// The sale that holds the money: that of the first order.
    pub fn paid_sale(&self) -> &ShopSale {
        self.first_sale.as_deref().unwrap_or(&self.sale)
    }

    /// The further parcels that take their goods from this order.
    fn followers(&self) -> impl Iterator<Item = &FurtherParcel> {
        self.further.iter().filter(|parcel| parcel.follows.source == self.order)
    }

    /// The goods that are sent apart. Those of a cancelled part count too, because they are not sent at all.
    fn split_off(&self) -> impl Iterator<Item = &ShopLine> {
        let parts = self.followers().filter(|parcel| !parcel.follows.is_replacement);
        parts.flat_map(|parcel| &parcel.follows.lines)
    }

    /// The goods that are sent again. A cancelled replacement has replaced nothing.
    fn replaced(&self) -> impl Iterator<Item = &ShopLine> {
        self.followers()
            .filter(|parcel| parcel.follows.is_replacement && parcel.stage != ParcelStage::Cancelled)
            .flat_map(|parcel| &parcel.follows.lines)
    }

    /// The sale's lines without what was split off. A line of which nothing is left has no product.
    pub fn parcel_lines(&self) -> Vec<ShopLine> {
        let mut lines = self.valued_lines();
        self.deduct_parts(&mut lines);
        lines
    }

    pub(super) fn deduct_parts(&self, lines: &mut [ShopLine]) {
        deduct(lines, self.split_off());
    }

    /// The parcel's share of the freight that the consumer paid, by the value of its goods. The parts add up to the
    /// whole. A replacement has the share of what it replaces, since its transport belongs to its customs value too.
    pub fn freight(&self) -> i64 {
        let whole = self.paid_sale();
        // If all goods are free, there is no value to divide by, so pieces count.
        let is_free = whole.lines.iter().all(|line| line.product.is_none() || line.net <= 0);
        let weight = |line: &ShopLine| match line.product {
            None => 0,
            Some(_) if is_free => i128::from(line.quantity),
            Some(_) => i128::from(line.net.max(0)),
        };
        let paid = i128::from(whole.amounts.shipping);
        let total = whole.lines.iter().map(weight).sum::<i128>();
        let share = |line: &ShopLine| paid * weight(line) / total.max(1);
        // The first order starts with all the freight, a further parcel with that of its goods.
        let own = (self.sale.follows.as_ref()).map_or(paid, |follows| follows.lines.iter().map(share).sum());
        let left = own - self.split_off().map(share).sum::<i128>();
        i64::try_from(left.max(0).min(paid)).unwrap_or(whole.amounts.shipping)
    }

    /// Whether the sale still has all that was split off.
    pub fn covers_parts(&self) -> bool {
        deduct(&mut self.sale.lines.clone(), self.split_off())
    }

    /// Like [`Self::parcel_lines`], and without what was sent again.
    pub fn unreplaced_lines(&self) -> Vec<ShopLine> {
        let mut lines = self.parcel_lines();
        deduct(&mut lines, self.replaced());
        lines
    }

    /// Whether any of the parcel's goods are sent again.
    pub fn is_replaced(&self) -> bool {
        self.replaced().next().is_some()
    }

    /// Whether we have shipped a part, while the order's own parcel is still here.
    pub fn has_part_gone_ahead(&self) -> bool {
        use ParcelStage::{Delivered, Returned, Shipped};
        let has_left =
            |one: &FurtherParcel| !one.follows.is_replacement && matches!(one.stage, Shipped | Delivered | Returned);
        self.shipment.is_none() && self.further.iter().any(has_left)
    }

    /// The orders of the sale's other parcels.
    pub fn related(&self) -> impl Iterator<Item = &Subject> {
        let first = self.sale.follows.iter().map(|follows| &follows.first);
        first
            .chain(self.further.iter().map(|one| &one.order))
            .filter(|one| **one != self.order)
    }
}

/// Adds what an order takes from the other parcels of its sale. All refunds count on the first, and its payment and
/// cancellation hold for all.
pub(super) fn join(pending: &PendingView<'_>, order: &mut ConsumerOrder) -> Result<()> {
    let alone = |subject: &Subject| -> Result<Option<ConsumerOrder>> {
        let Some(found) = pending.find(subject)? else {
            return Ok(None);
        };
        Ok(read_alone(pending, subject, &found)?.map(|(order, _)| order))
    };
    let first = order
        .sale
        .follows
        .as_ref()
        .map_or(&order.order, |follows| &follows.first)
        .clone();
    let Some(ConsumerOrder { sale: mut whole, .. }) = alone(&first)? else {
        return Ok(());
    };
    for subject in BTreeSet::from_iter(versions::<Subject>(pending, &first, FURTHER_FIELD)?) {
        if let Some(ConsumerOrder { sale, stage, .. }) = alone(&subject)?
            && let Some(follows) = sale.follows
        {
            whole.refunded_here = whole.refunded_here.saturating_add(sale.refunded_here);
            order.further.push(FurtherParcel {
                order: subject,
                number: sale.number,
                stage,
                follows,
            });
        }
    }
    for parcel in &mut order.further {
        parcel.stage = stage_under(&whole, parcel.stage);
    }
    order.stage = stage_under(&whole, order.stage);
    if first == order.order {
        order.sale = whole;
    } else {
        order.sale.refunded_here = 0;
        order.first_sale = Some(Box::new(whole));
    }
    Ok(())
}

/// A parcel that has not left is cancelled, unpaid or on hold if the whole sale is.
fn stage_under(whole: &ShopSale, stage: ParcelStage) -> ParcelStage {
    match stage {
        ParcelStage::ToShip | ParcelStage::OnHold | ParcelStage::Unpaid if whole.is_called_off() => {
            ParcelStage::Cancelled
        }
        ParcelStage::ToShip if !whole.is_paid => ParcelStage::Unpaid,
        ParcelStage::ToShip if whole.is_on_hold.is_some() => ParcelStage::OnHold,
        _ => stage,
    }
}
