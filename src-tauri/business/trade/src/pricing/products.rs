//! Sums commercial lines by product: for the ledger, for customs and for sales figures.
//!
//! A customer may read several lines for one product, such as two colours and free spares. The signed record has one
//! quantity and one amount for each product, and freight ([`Prices`]).

use super::arithmetic::{apportion, sum};
use super::types::{Calculation, FeeKind};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;
use systems::shared::money::Prices;

/// A product's part of a document, in minor units.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProductValue {
    pub product: Subject,
    /// The charged and the free goods together.
    pub quantity: Quantity,
    /// After all discounts, without VAT and fees.
    pub net: i64,
    /// Its share by value of the fees other than freight and insurance, without VAT.
    pub fees: i64,
    /// The VAT on `net` and `fees`.
    pub tax: i64,
    /// The stated value of its free goods.
    pub free_value: i64,
}

impl ProductValue {
    /// What is paid for the goods, moulds included; without transport and VAT. That price covers free spares of the
    /// product. A product that is wholly free has no transaction value, and counts with its stated one.
    #[must_use]
    pub const fn customs_value(&self) -> i64 {
        self.net + self.fees + if self.net == 0 { self.free_value } else { 0 }
    }
}

impl Calculation {
    /// Sums the lines of each product, in the order in which the products first appear.
    #[must_use]
    pub fn by_product(&self) -> Vec<ProductValue> {
        let mut positions = BTreeMap::new();
        let mut products = Vec::<ProductValue>::new();
        for line in &self.lines {
            let position = *positions.entry(&line.product).or_insert(products.len());
            let is_first_line = position == products.len();
            if is_first_line {
                products.push(ProductValue {
                    product: line.product.clone(),
                    quantity: line.quantity.clone(),
                    net: 0,
                    fees: 0,
                    tax: 0,
                    free_value: 0,
                });
            } else {
                let known = &mut products[position].quantity;
                let both = [known.millionths_in(known.unit), line.quantity.millionths_in(known.unit)];
                *known = Quantity::from_millionths(sum(both), known.unit);
            }
            products[position].net += line.net;
            products[position].tax += line.tax;
            products[position].free_value += if line.free { line.value } else { 0 };
        }
        // Customs counts fees such as moulds as part of the goods' value, but states transport apart.
        let weights: Vec<i64> = products.iter().map(|product| product.net).collect();
        let fees_on_goods = || self.fees.iter().filter(|fee| !fee.kind.is_transport());
        let fee_shares = apportion(sum(fees_on_goods().map(|fee| fee.net)), &weights);
        let tax_shares = apportion(sum(fees_on_goods().map(|fee| fee.tax)), &weights);
        for ((product, fees), tax) in products.iter_mut().zip(fee_shares).zip(tax_shares) {
            product.fees = fees;
            product.tax += tax;
        }
        products
    }

    /// The fees of a kind, without VAT.
    #[must_use]
    pub fn fees_of(&self, kind: FeeKind) -> i64 {
        sum(self.fees.iter().filter(|fee| fee.kind == kind).map(|fee| fee.net))
    }

    /// Whether the document has only one charged line for each product and perhaps freight: no discount, text or VAT.
    /// An `ordinal` above 0 marks a second line of a product, or a second fee of a kind.
    #[must_use]
    pub fn is_plain(&self) -> bool {
        let mut lines = self.lines.iter();
        let mut fees = self.fees.iter();
        lines.all(|line| line.ordinal == 0 && !line.free && line.discount == 0 && line.text.is_none())
            && fees.all(|fee| fee.ordinal == 0 && fee.kind == FeeKind::Freight && fee.text.is_none())
            && self.discount == 0
            && self.taxes.is_empty()
    }

    /// Whether this calculation gives the products, quantities and `prices` that a signed record states.
    pub fn agrees_with<'a>(&self, lines: impl Iterator<Item = (&'a Subject, &'a Quantity)>, prices: &Prices) -> bool {
        let key = |product: &Subject, quantity: &Quantity| (product.clone(), quantity.unit, quantity.millionths());
        let products = self
            .by_product()
            .into_iter()
            .map(|sum| key(&sum.product, &sum.quantity));
        products.eq(lines.map(|(product, quantity)| key(product, quantity))) && self.to_prices() == *prices
    }

    /// The same total as one amount for each product, and freight. Contracts read only this. Its freight is
    /// whatever the products leave of the total, so it includes insurance and the VAT on transport.
    #[must_use]
    pub fn to_prices(&self) -> Prices {
        let products = self.by_product().into_iter();
        let lines: Vec<i64> = products
            .map(|product| product.net + product.fees + product.tax)
            .collect();
        Prices {
            currency: self.currency.clone(),
            freight: self.total - sum(lines.iter().copied()),
            lines,
        }
    }
}
