//! Calculates what became of the pieces of each line. Picking, stock, recalls and customs values follow from it.

use super::types::{ConsumerOrder, LineHistory, ParcelStage, SentAhead, ShopLine, ShopLineCount, ShopSale};
use ledger::Subject;
use systems::SubjectType;

impl SentAhead {
    /// Takes the product off a line that the shop has sent.
    pub fn take(line: &mut ShopLine) -> Option<Self> {
        Some(Self {
            product: line.product.take()?,
            sku: line.sku.clone(),
            title: line.title.clone(),
        })
    }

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

/// What the versions of a sale, newest first, say of its lines. An edit lowers a quantity and keeps the amount, so the
/// first version with that amount has the quantity that it was paid for.
pub(super) fn histories(sale: &ShopSale, versions: &[ShopSale]) -> Vec<LineHistory> {
    let history = |(at, line): (usize, &ShopLine)| {
        let earlier = versions.iter().filter_map(|version| version.lines.get(at));
        let earlier = Vec::from_iter(earlier.filter(|one| one.sku == line.sku));
        // A line that is wholly refunded has neither pieces nor a product.
        let first = earlier
            .iter()
            .rfind(|one| one.net == line.net && (line.quantity == 0 || (one.product == line.product && line.net > 0)));
        LineHistory {
            sold: first.map_or(line.quantity, |first| first.quantity.max(line.quantity)),
            returned: 0,
            former_product: earlier.iter().find_map(|one| one.product.clone()),
        }
    };
    sale.lines.iter().enumerate().map(history).collect()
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

    /// The sale's lines, each with the value of the pieces that are sent.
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

    /// The likely product of a line that an earlier version left out, perhaps because the shop had sent it.
    fn unexplained_product(&self, line: &ShopLine, history: &LineHistory) -> Option<Subject> {
        if self.sale.sent_ahead.is_some() || self.sale.follows.is_some() {
            return None;
        }
        let by_sku = || SubjectType::Product.subject(&self.order.owner()?, &line.sku).ok();
        history.former_product.clone().or_else(by_sku)
    }

    /// One for each line of the sale.
    pub fn line_counts(&self) -> Vec<ShopLineCount> {
        let mut lines = self.sale.lines.clone();
        for (line, history) in lines.iter_mut().zip(&self.histories) {
            if line.product.is_none() {
                let ahead = self.sale.product_ahead(line).cloned();
                line.product = ahead.or_else(|| self.unexplained_product(line, history));
            }
        }
        let products = Vec::from_iter(lines.iter().map(|line| line.product.clone()));
        // What the shop calls sent may be a part that we have split off.
        self.deduct_parts(&mut lines);
        let sold = self.sale.lines.iter().zip(&self.histories);
        let counts = sold.zip(lines).zip(products).map(|(((sold, history), own), product)| {
            let mut count = ShopLineCount {
                product,
                sold: history.sold,
                refunded: history.sold.saturating_sub(sold.quantity),
                split_off: sold.quantity.saturating_sub(own.quantity),
                returned: history.returned,
                ..ShopLineCount::default()
            };
            let fate = match (&sold.product, &count.product) {
                (None, None) => &mut count.left_out,
                (None, Some(_)) if self.sale.sent_ahead.is_none() => &mut count.unexplained,
                (None, Some(_)) => &mut count.elsewhere,
                _ if self.shipment.is_some() => &mut count.here,
                _ if self.sale.is_shipped_elsewhere => &mut count.elsewhere,
                _ if self.stage == ParcelStage::Cancelled => &mut count.refunded,
                _ => &mut count.open,
            };
            *fate += own.quantity;
            count
        });
        counts.collect()
    }
}
