//! Finds what is left to invoice of an order: what the buyer gets and keeps, less what earlier invoices bill. Of 100
//! ordered, with 60 invoiced and a chosen shipment that carries 30 more, it proposes 30. Quantities are in millionths.

use super::Request;
use crate::billing::billed::{Goods, add_goods, millionths, packed_goods};
use crate::billing::query::book::{OrderBook, calculations};
use crate::billing::query::order::order_balance;
use crate::billing::query::return_shipments::kept_goods;
use crate::billing::query::returned::unbilled_returns;
use crate::billing::types::{BilledPart, OrderBalance};
use crate::invoicing::lines::Whole;
use crate::invoicing::prepared::line_error;
use crate::orders::query::{calculation_of, prices_and_terms};
use crate::orders::types::OrderTerms;
use crate::pricing::{Calculation, Part};
use crate::shipments::shipped_of;
use crate::shipments::types::Shipped;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use systems::marketplace::state::OrderStage;

/// An order with all that its next invoice depends on.
pub(super) struct Basis {
    pub book: OrderBook,
    pub agreed: Calculation,
    pub terms: OrderTerms,
    pub balance: OrderBalance,
    /// What earlier invoices bill (sign 1), and what their credit notes free to be invoiced again (sign −1).
    pub earlier: Vec<(i64, BilledPart)>,
    /// What the replaced invoice billed of the order, unless the input asks for new proposals.
    pub former: Option<BilledPart>,
    /// The shipments to invoice.
    pub shipments: Vec<Subject>,
    shipped: Shipped,
    invoiced: Goods,
}

/// What is left to invoice of each product.
#[derive(Default)]
struct OpenGoods {
    proposed: Goods,
    /// The most that can be billed without the user confirming an excess over the order.
    most: Goods,
}

fn quantity_of(goods: &Goods, product: &Subject) -> i64 {
    goods.get(product).copied().unwrap_or_default()
}

impl Basis {
    pub(super) fn read(request: &Request<'_>, book: OrderBook) -> Result<Self> {
        let no_prices = || ErrorCode::BillingNoPrices.with("value", &book.view.number);
        let priced = book.view.prices.as_ref().and_then(|record| record.parse::<Hash>().ok());
        let (prices, terms) =
            prices_and_terms(request.workspace, &priced.ok_or_else(no_prices)?, book.view.lines.len())?;
        let earlier = book.settled_parts();
        let mut invoiced = Goods::new();
        for (sign, part) in &earlier {
            add_goods(&mut invoiced, *sign, part.goods());
        }
        Ok(Self {
            agreed: calculation_of(&book.view, &prices.ok_or_else(no_prices)?, &terms)?,
            balance: order_balance(&request.pending, &book)?.ok_or_else(no_prices)?,
            former: request
                .carried_over()
                .and_then(|_| request.replaced?.part_of(&book.subject)),
            shipments: Vec::new(),
            shipped: shipped_of(request.workspace, &book.view)?,
            terms,
            earlier,
            invoiced,
            book,
        })
    }

    pub(super) fn all_shipments(&self) -> impl Iterator<Item = &Subject> {
        self.shipped.shipments.iter().map(|part| &part.shipment)
    }

    pub(super) fn whole(&self) -> Whole<'_> {
        Whole {
            order: self.book.subject.as_str(),
            calculation: &self.agreed,
            covered: self.agreed.covered(&calculations(&self.earlier)),
        }
    }

    /// What a shipment carries that is neither billed nor returned; `None` if its contents are not recorded.
    pub(super) fn left_in(&self, shipment: &Subject) -> Option<Goods> {
        if packed_goods(&self.shipped, shipment).is_empty() {
            return None;
        }
        let mut left = kept_goods(&self.shipped, self.book.back.as_ref(), shipment);
        for (sign, part) in &self.earlier {
            add_goods(&mut left, -sign, part.goods_in(shipment.as_str()));
        }
        left.retain(|_, quantity| *quantity > 0);
        Some(left)
    }

    /// Whether a shipment has no invoice, and has not come back in full.
    pub(super) fn awaits_invoice(&self, shipment: &Subject) -> bool {
        !self.book.has_invoice_for(shipment) && self.left_in(shipment).is_none_or(|left| !left.is_empty())
    }

    /// Whether no more goods will leave.
    fn has_ended(&self) -> bool {
        self.book.view.closed || self.book.view.stage == OrderStage::Cancelled
    }

    /// What is not invoiced yet, up to what the chosen shipments carry if that is recorded.
    fn open_goods(&self) -> OpenGoods {
        let carried = self
            .shipments
            .iter()
            .filter_map(|shipment| self.left_in(shipment))
            .reduce(|mut sum, left| {
                add_goods(&mut sum, 1, left);
                sum
            });
        let returned = unbilled_returns(&self.book);
        let tracked = &self.book.view.shipments;
        let is_counted = !tracked.is_empty() && tracked.iter().all(|shipment| shipment.counted);
        let mut open = OpenGoods::default();
        for (line, shipped) in self.book.view.lines.iter().zip(&self.shipped.lines) {
            let product = &shipped.product;
            let on_board = carried.as_ref().map_or(i64::MAX, |left| quantity_of(left, product));
            let ordered = millionths(&line.ordered);
            // The buyer's count decides. Without one, the whole line is billable as long as more goods may leave.
            let delivered = if is_counted {
                millionths(&line.received) - millionths(&line.rejected) + self.book.opening.delivered(&line.product)
            } else if self.has_ended() {
                millionths(&shipped.shipped)
            } else {
                ordered.max(millionths(&shipped.shipped))
            };
            let kept = delivered - quantity_of(&returned, product);
            let invoiced = quantity_of(&self.invoiced, product);
            let uninvoiced = |whole: i64| on_board.min(whole.saturating_sub(invoiced)).max(0);
            open.proposed.insert(line.product.clone(), uninvoiced(kept));
            open.most.insert(line.product.clone(), uninvoiced(ordered));
        }
        open
    }

    /// What the replaced invoice billed of each line.
    pub(super) fn former_quantities(&self) -> Option<Vec<i64>> {
        Some(self.agreed.covered(&[(1, &self.former.as_ref()?.calculation)]))
    }

    /// The quantity for each line: that of the replaced invoice if the shipments are the same, or else what is open.
    pub(super) fn proposed_quantities(&self) -> Vec<i64> {
        let has_same_shipments = self.former.as_ref().is_some_and(|former| {
            self.all_shipments()
                .all(|shipment| former.names(shipment) == self.shipments.contains(shipment))
        });
        if has_same_shipments && let Some(quantities) = self.former_quantities() {
            return quantities;
        }
        let open = self.open_goods().proposed;
        self.agreed
            .spread(|product| quantity_of(&open, product), &calculations(&self.earlier))
    }

    /// Whether no further invoice is to be expected: these quantities complete every line, or they are all that is open
    /// of the last shipments of an order that is closed or has left in full.
    pub(super) fn is_last(&self, quantities: &[i64]) -> bool {
        let mut now = Goods::new();
        let products = self.agreed.lines.iter().map(|line| line.product.clone());
        add_goods(&mut now, 1, products.zip(quantities.iter().copied()));
        let lines = || self.shipped.lines.iter();
        let open = self.open_goods().proposed;
        let completes = lines().all(|line| {
            quantity_of(&now, &line.product).saturating_add(quantity_of(&self.invoiced, &line.product))
                >= millionths(&line.ordered)
        });
        let has_left = self.book.view.closed || self.shipped.is_whole();
        let others_invoiced = self
            .all_shipments()
            .all(|shipment| self.shipments.contains(shipment) || !self.awaits_invoice(shipment));
        let takes_all = lines().all(|line| quantity_of(&now, &line.product) >= quantity_of(&open, &line.product));
        completes || (has_left && others_invoiced && takes_all)
    }

    /// The amounts of these quantities at the order's prices.
    pub(super) fn as_agreed(&self, quantities: &[i64]) -> Result<Calculation> {
        self.agreed.part(Part {
            quantities,
            earlier: &calculations(&self.earlier),
            is_last: self.is_last(quantities),
            fees: &[],
        })
    }

    /// A problem for each line that bills more than is left, and more than on the replaced invoice. The draft lists
    /// `offset` lines of other orders first.
    pub(super) fn excess(&self, quantities: &[i64], offset: usize) -> Vec<UserError> {
        let whole = self.whole();
        let former = self.former_quantities().unwrap_or_default();
        let mut room = self.open_goods().most;
        let mut problems = Vec::new();
        for (at, (line, quantity)) in self.agreed.lines.iter().zip(quantities).enumerate() {
            let room = room.entry(line.product.clone()).or_default();
            let most = whole
                .left(at)
                .min(*room)
                .max(former.get(at).copied().unwrap_or_default());
            if *quantity > most {
                problems.push(line_error(
                    ErrorCode::BillingExceeds,
                    offset + at,
                    most,
                    line.quantity.unit,
                ));
            }
            *room -= most.min(*quantity);
        }
        problems
    }

    pub(super) fn deposit_left(&self) -> i64 {
        (self.balance.deposit_received - self.balance.deposit_used).max(0)
    }
}
