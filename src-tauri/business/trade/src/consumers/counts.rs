//! Answers what became of the pieces of a consumer's order. Picking, stock, recalls and customs values follow from it.
//!
//! Each piece that was sold is counted once:
//!
//! - Pieces by which the line's quantity was lowered are `refunded`, and those in a further parcel are `split_off`.
//! - The rest of a line with a product is `here` once we have shipped it, `elsewhere` if the shop has shipped the
//!   order, `refunded` if the order is cancelled, and otherwise `open`.
//! - A line without a product is not ours to ship. It is `elsewhere` if the shop has sent it ahead, `left_out` if it
//!   names no goods (a gift card), and `unexplained` if an earlier release did not store which of the two it was.

use super::types::{ConsumerOrder, LineHistory, ParcelStage, SentAhead, ShopLine, ShopLineCount, ShopSale};
use ledger::Subject;
use systems::SubjectType;

impl SentAhead {
    /// Takes the product off a line that the shop has sent itself, so that we do not ship it again.
    pub fn take(line: &mut ShopLine) -> Option<Self> {
        Some(Self {
            product: line.product.take()?,
            sku: line.sku.clone(),
            title: line.title.clone(),
        })
    }

    /// Whether the product was taken off this line. Lines are matched by SKU, or by title if they have none.
    pub fn is_of(&self, line: &ShopLine) -> bool {
        line.product.is_none() && self.sku == line.sku && (!self.sku.is_empty() || self.title == line.title)
    }
}

impl ShopSale {
    /// The product of a line that the shop has sent ahead.
    pub fn product_ahead(&self, line: &ShopLine) -> Option<&Subject> {
        let ahead = self.sent_ahead.iter().flatten().find(|ahead| ahead.is_of(line));
        ahead.map(|ahead| &ahead.product)
    }
}

/// The history of each line, from the versions of its sale, newest first.
pub(super) fn histories(sale: &ShopSale, versions: &[ShopSale]) -> Vec<LineHistory> {
    let lines = sale.lines.iter().enumerate();
    lines.map(|(index, line)| history_of(index, line, versions)).collect()
}

/// A refund lowers a line's quantity and keeps its amount, so the oldest version with that amount has the quantity that
/// the consumer paid for.
fn history_of(index: usize, line: &ShopLine, versions: &[ShopSale]) -> LineHistory {
    let earlier: Vec<&ShopLine> = versions
        .iter()
        .filter_map(|version| version.lines.get(index))
        .filter(|old| old.sku == line.sku)
        .collect();
    // A line that is wholly refunded has lost its product, so only its amount can be compared. A free line's amount is
    // the same for any quantity, so it shows no refund.
    let is_wholly_refunded = line.quantity == 0;
    let as_paid = earlier.iter().rfind(|old| {
        let is_same_paid_product = old.product == line.product && line.net > 0;
        old.net == line.net && (is_wholly_refunded || is_same_paid_product)
    });
    LineHistory {
        sold: as_paid.map_or(line.quantity, |old| old.quantity.max(line.quantity)),
        returned: 0,
        former_product: earlier.iter().find_map(|old| old.product.clone()),
    }
}

impl ConsumerOrder {
    /// The sale with its refunded pieces, as the shop's exports go on listing them.
    pub fn sale_before_refunds(&self) -> ShopSale {
        let mut sale = self.sale.clone();
        for (line, history) in sale.lines.iter_mut().zip(&self.histories) {
            if line.quantity == 0 {
                line.product.clone_from(&history.former_product);
            }
            line.quantity = history.sold;
        }
        sale
    }

    /// The sale's lines without the value of their refunded pieces: if 3 were sold for 30 and 1 is refunded, 2 for 20.
    pub fn valued_lines(&self) -> Vec<ShopLine> {
        let mut lines = self.sale.lines.clone();
        for (line, history) in lines.iter_mut().zip(&self.histories) {
            if history.sold > line.quantity {
                let sold = ShopLine {
                    quantity: history.sold,
                    ..line.clone()
                };
                let refunded = sold.share(history.sold - line.quantity);
                line.net -= refunded.net;
                line.vat -= refunded.vat;
            }
        }
        lines
    }

    /// The likely product of a line that an earlier release stored without one, perhaps because the shop had sent it.
    fn unexplained_product(&self, line: &ShopLine, history: &LineHistory) -> Option<Subject> {
        // A sale with the list `sent_ahead` explains its lines itself, and the shop sends nothing of a further parcel.
        if self.sale.sent_ahead.is_some() || self.sale.follows.is_some() {
            return None;
        }
        let by_sku = || SubjectType::Product.subject(&self.order.owner()?, &line.sku).ok();
        history.former_product.clone().or_else(by_sku)
    }

    /// What became of the pieces, for each line of the sale.
    pub fn line_counts(&self) -> Vec<ShopLineCount> {
        let mut lines = self.sale.lines.clone();
        for (line, history) in lines.iter_mut().zip(&self.histories) {
            if line.product.is_none() {
                let ahead = self.sale.product_ahead(line).cloned();
                line.product = ahead.or_else(|| self.unexplained_product(line, history));
            }
        }
        let products = Vec::from_iter(lines.iter().map(|line| line.product.clone()));
        // What the shop calls sent may be a part that we have split off. Parts are matched by product, which is why the
        // products were put back above, and copied before a line that is used up loses its product.
        self.deduct_parts(&mut lines);
        let mut counts = Vec::new();
        for (index, (line, history)) in self.sale.lines.iter().zip(&self.histories).enumerate() {
            let not_split_off = lines[index].quantity;
            let mut count = ShopLineCount {
                product: products[index].clone(),
                sold: history.sold,
                refunded: history.sold.saturating_sub(line.quantity),
                split_off: line.quantity.saturating_sub(not_split_off),
                returned: history.returned,
                ..ShopLineCount::default()
            };
            *self.count_for_rest(line, &mut count) += not_split_off;
            counts.push(count);
        }
        counts
    }

    /// The count that takes the pieces of a line that are neither refunded nor split off.
    fn count_for_rest<'a>(&self, line: &ShopLine, count: &'a mut ShopLineCount) -> &'a mut u32 {
        // `line.product` is set only while the line is ours to ship; `count.product` also if the shop has sent it.
        let is_ours_to_ship = line.product.is_some();
        if is_ours_to_ship {
            if self.shipment.is_some() {
                &mut count.here
            } else if self.sale.is_shipped_elsewhere {
                &mut count.elsewhere
            } else if self.stage == ParcelStage::Cancelled {
                &mut count.refunded
            } else {
                &mut count.open
            }
        } else if count.product.is_none() {
            &mut count.left_out
        } else if self.sale.sent_ahead.is_none() {
            &mut count.unexplained
        } else {
            &mut count.elsewhere
        }
    }
}
