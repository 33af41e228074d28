//! Reads what an invoice or credit note bills, by order and by shipment. A document has one *part* for each of its
//! orders, which may name the shipments that carry its goods. A simple document stores only *plain lines* (product,
//! quantity, price), from which its part is rebuilt. The *adjustment* is an amount beside goods and freight, such as a
//! penalty.

use super::types::{Billed, BilledLine, BilledPart, BilledShipment, MAX_BILLED};
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{Calculation, CommercialLine, Part, PricedLine, Pricing, TaxGroup};
use crate::shipments::types::Shipped;
use base::error::Result;
use ledger::Subject;
use std::borrow::Cow;
use std::collections::BTreeMap;
use systems::marketplace::records::MAX_INVOICED_ORDERS;
use systems::shared::goods::Quantity;

/// Bounds the sums over a part that another firm has written.
const MAX_VAT_RATES: usize = 1_000;

/// Quantities by product, in millionths of the unit.
pub type Goods = BTreeMap<Subject, i64>;

pub(crate) fn millionths(quantity: &Quantity) -> i64 {
    quantity.millionths().unwrap_or_default()
}

/// Adds goods with the sign 1, or takes them off with −1. A product of which nothing is left is removed.
pub(crate) fn add_goods(sum: &mut Goods, sign: i64, goods: impl IntoIterator<Item = (Subject, i64)>) {
    for (product, quantity) in goods {
        let known = sum.entry(product).or_default();
        *known = known.saturating_add(quantity.saturating_mul(sign));
    }
    sum.retain(|_, quantity| *quantity != 0);
}

/// What a shipment carries of an order.
pub(crate) fn packed_goods(shipped: &Shipped, shipment: &Subject) -> Goods {
    let mut goods = Goods::new();
    if let Some(part) = shipped.shipments.iter().find(|part| part.shipment == *shipment) {
        let products = shipped.lines.iter().map(|line| line.product.clone());
        add_goods(&mut goods, 1, products.zip(part.quantities.iter().map(millionths)));
    }
    goods
}

impl BilledPart {
    /// Whether it has neither goods nor an amount.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.calculation.lines.is_empty() && self.calculation.total == 0 && self.adjustment == 0
    }

    /// Its total, before the deposit.
    #[must_use]
    pub const fn total(&self) -> i64 {
        self.calculation.total.saturating_add(self.adjustment)
    }

    /// Whether it names this shipment.
    #[must_use]
    pub fn names(&self, shipment: &Subject) -> bool {
        self.shipments.iter().any(|share| share.shipment == shipment.as_str())
    }

    /// All its goods, charged and free.
    #[must_use]
    pub fn goods(&self) -> Goods {
        let mut goods = Goods::new();
        let lines = self.calculation.lines.iter();
        add_goods(
            &mut goods,
            1,
            lines.map(|line| (line.product.clone(), millionths(&line.quantity))),
        );
        goods
    }

    /// The goods that it bills of one shipment. The last shipment stores none: it has all that the others leave.
    #[must_use]
    pub fn goods_in(&self, shipment: &str) -> Goods {
        let is_last = self.shipments.last().is_some_and(|last| last.shipment == shipment);
        let (mut goods, sign) = if is_last { (self.goods(), -1) } else { (Goods::new(), 1) };
        for share in &self.shipments {
            if !is_last && share.shipment != shipment {
                continue;
            }
            let parse = |(product, quantity): &(String, i64)| Some((product.parse().ok()?, *quantity));
            add_goods(&mut goods, sign, share.goods.iter().filter_map(parse));
        }
        goods
    }

    /// Divides its goods among shipments, each of which takes what it has room for. The last shipment takes the rest,
    /// which is not stored.
    pub fn fill_shipments(&mut self, room: Vec<(String, Goods)>) {
        let mut left = self.goods();
        let count = room.len();
        for (index, (shipment, room)) in room.into_iter().enumerate() {
            let is_last = index + 1 == count;
            let mut goods = Vec::new();
            for (product, room) in room {
                let taken = room.min(left.get(&product).copied().unwrap_or(0));
                if taken > 0 && !is_last {
                    goods.push((product, taken));
                }
            }
            add_goods(&mut left, -1, goods.iter().cloned());
            let goods = Vec::from_iter(goods.iter().map(|(product, taken)| (product.to_string(), *taken)));
            self.shipments.push(BilledShipment { shipment, goods });
        }
    }

    /// A shipment's share of the amounts; all of them if the part does not name it. The shares are calculated in order,
    /// because each takes the rounding of those before it into account.
    fn calculation_in(&self, shipment: &Subject) -> Result<Calculation> {
        let mut shares: Vec<Calculation> = Vec::new();
        for share in &self.shipments {
            let earlier: Vec<(i64, &Calculation)> = shares.iter().map(|share| (1, share)).collect();
            let goods = self.goods_in(&share.shipment);
            let quantities = self
                .calculation
                .spread(|product| goods.get(product).copied().unwrap_or(0), &earlier);
            let calculation = self.calculation.part(Part {
                quantities: &quantities,
                earlier: &earlier,
                ..Part::default()
            })?;
            if share.shipment == shipment.as_str() {
                return Ok(calculation);
            }
            shares.push(calculation);
        }
        Ok(self.calculation.clone())
    }

    fn is_consistent(&self) -> bool {
        let taxes = self.adjustment_taxes.iter().flat_map(|group| [group.net, group.tax]);
        let mut amounts = taxes.chain([self.adjustment, self.deposit]).chain(self.deducted);
        self.calculation.is_consistent()
            && self.stated.as_ref().is_none_or(Calculation::is_consistent)
            && self.adjustment_taxes.len() <= MAX_VAT_RATES
            && amounts.all(|amount| (-MAX_BILLED..=MAX_BILLED).contains(&amount))
    }
}

impl Billed {
    /// The document of these parts; `None` if [`Calculation::joined`] refuses them.
    #[must_use]
    pub fn of_parts(parts: Vec<BilledPart>) -> Option<Self> {
        let whole = Calculation::joined(parts.iter().map(|part| &part.calculation))?;
        let prices = whole.to_prices();
        let products = whole.by_product();
        // Plain lines have one price for each product. Where that is not the agreed one, they show the average.
        let is_plain = whole.is_plain() && products.len() == whole.lines.len();
        let lines = products
            .into_iter()
            .zip(prices.lines)
            .zip(&whole.lines)
            .map(|((sum, amount), line)| BilledLine {
                product: sum.product.to_string(),
                price: if is_plain {
                    line.price
                } else {
                    UnitPrice::from_amount(amount, &sum.quantity, &whole.currency).unwrap_or_default()
                },
                quantity: sum.quantity,
                amount,
            });
        let mut billed = Self {
            currency: prices.currency,
            shipment: parts
                .iter()
                .flat_map(|part| &part.shipments)
                .next()
                .map(|first| first.shipment.clone()),
            lines: lines.collect(),
            freight: prices.freight,
            stated_taxes: Some(whole.exact_taxes()).filter(|exact| *exact != whole.taxes),
            adjustment: parts.iter().map(|part| part.adjustment).sum(),
            deposit: parts.iter().map(|part| part.deposit).sum(),
            ..Self::default()
        };
        // Parts are stored only if the plain lines cannot reproduce them.
        if billed.plain_part().as_slice() != parts.as_slice() {
            billed.parts = parts;
        }
        Some(billed)
    }

    /// The single part of a document that stores no parts, rebuilt from its plain lines.
    fn plain_part(&self) -> Option<BilledPart> {
        let lines = self.lines.iter().map(|line| {
            let product = line.product.parse().ok()?;
            let quantity = line.quantity.clone();
            Some(CommercialLine::plain(
                product,
                quantity,
                Some(line.price),
                line.amount,
                &self.currency,
            ))
        });
        let mut calculation = Pricing::plain(&self.currency, lines.collect::<Option<_>>()?, self.freight)
            .calculate()
            .ok()?;
        // A line that took the rounding of earlier invoices still shows the agreed price.
        for (priced, line) in calculation.lines.iter_mut().zip(&self.lines) {
            priced.price = line.price;
        }
        let shipments = self.shipment.iter().cloned().map(|shipment| BilledShipment {
            shipment,
            goods: Vec::new(),
        });
        Some(BilledPart {
            shipments: shipments.collect(),
            calculation,
            adjustment: self.adjustment,
            deposit: self.deposit,
            ..BilledPart::default()
        })
    }

    /// Whether its parts are well-formed and give its sums. No validator has checked that.
    pub(crate) fn adds_up(&self) -> bool {
        if self.parts.is_empty() {
            return self.plain_part().is_some() && self.stated_taxes.is_none();
        }
        let sums = |billed: &Self| {
            (
                billed.currency.clone(),
                billed.total(),
                billed.adjustment,
                billed.deposit,
            )
        };
        self.parts.len() <= MAX_INVOICED_ORDERS
            && self.parts.iter().all(BilledPart::is_consistent)
            && Self::of_parts(self.parts.clone()).is_some_and(|summed| {
                sums(&summed) == sums(self) && (self.stated_taxes.is_none() || self.stated_taxes == summed.stated_taxes)
            })
    }

    /// One part for each order, or a single part if there is no order.
    #[must_use]
    pub fn parts(&self) -> Cow<'_, [BilledPart]> {
        if self.parts.is_empty() {
            Cow::Owned(self.plain_part().into_iter().collect())
        } else {
            Cow::Borrowed(&self.parts)
        }
    }

    /// What it bills of one of its invoice's orders.
    #[must_use]
    pub fn part_of(&self, order: &Subject) -> Option<BilledPart> {
        self.part_named(order.as_str())
    }

    /// The part for an order as the stored parts name it; the name is empty if the invoice has no order.
    pub(crate) fn part_named(&self, order: &str) -> Option<BilledPart> {
        if self.parts.is_empty() {
            return self.plain_part();
        }
        self.parts
            .iter()
            .find(|part| part.order.as_ref().is_none_or(|named| named == order))
            .cloned()
    }

    /// The commercial lines, discount, fees and VAT of all its orders.
    #[must_use]
    pub fn calculation(&self) -> Calculation {
        Calculation::joined(self.parts().iter().map(|part| &part.calculation)).unwrap_or_default()
    }

    /// The share of [`Self::calculation`] that falls on a shipment; all of it if it names none.
    pub fn calculation_in(&self, shipment: &Subject) -> Result<Calculation> {
        let parts = self.parts();
        let carried = parts
            .iter()
            .filter(|part| self.shipment.is_none() || part.names(shipment));
        let shares: Vec<Calculation> = carried
            .map(|part| part.calculation_in(shipment))
            .collect::<Result<_>>()?;
        Ok(Calculation::joined(&shares).unwrap_or_else(|| Calculation {
            currency: self.currency.clone(),
            ..Calculation::default()
        }))
    }

    /// The shipments that it names, each once.
    #[must_use]
    pub fn shipments(&self) -> Vec<&str> {
        let mut found: Vec<&str> = self.shipment.as_deref().into_iter().collect();
        for share in self.parts.iter().flat_map(|part| &part.shipments) {
            if !found.contains(&share.shipment.as_str()) {
                found.push(&share.shipment);
            }
        }
        found
    }

    /// The VAT contained in its adjustment, by rising rate.
    #[must_use]
    pub fn adjustment_taxes(&self) -> Vec<TaxGroup> {
        let mut groups = BTreeMap::new();
        for &TaxGroup { rate, net, tax } in self.parts.iter().flat_map(|part| &part.adjustment_taxes) {
            let group = groups.entry(rate).or_insert(TaxGroup { rate, net: 0, tax: 0 });
            group.net += net;
            group.tax += tax;
        }
        groups.into_values().collect()
    }

    /// Its total without VAT.
    #[must_use]
    pub fn net(&self) -> i64 {
        let taxes = self
            .parts
            .iter()
            .flat_map(|part| part.calculation.taxes.iter().chain(&part.adjustment_taxes));
        self.total() - taxes.map(|group| group.tax).sum::<i64>()
    }
}

/// The same line of the order in another calculation.
pub(crate) fn same_line<'a>(among: &'a Calculation, line: &PricedLine) -> Option<&'a PricedLine> {
    among
        .lines
        .iter()
        .find(|other| (&other.product, other.free, other.ordinal) == (&line.product, line.free, line.ordinal))
}
