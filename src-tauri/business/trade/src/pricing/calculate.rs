//! What does a quotation, order or invoice come to?
//!
//! - A line's amount is quantity times price, less its discount. A free line has a value but charges nothing.
//! - The document's discount is apportioned to the lines by their amounts. Fees are not discounted.
//! - VAT is rounded once for each rate, and then apportioned to the lines and fees with that rate.

use super::arithmetic::{apportion, percentage, pro_rata, sum};
use super::types::{
    Calculation, CommercialLine, Discount, Fee, FeeKind, MAX_AMOUNT, MAX_LINES, PricedFee, PricedLine, Pricing,
    SellingUnit, TaxGroup, Vat,
};
use super::unit_price::UnitPrice;
use crate::checks::{check_currency, check_text, out_of_bounds};
use base::error::{ErrorCode, Result};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::money::Bps;

/// The most fees that an order may have.
const MAX_FEES: usize = 20;
/// The most characters in the text of a line or fee.
const MAX_TEXT: usize = 200;

pub(super) fn is_amount(amount: &i64) -> bool {
    (0..=MAX_AMOUNT).contains(amount)
}

/// The rate and the amount of a discount on `base`.
fn discount_on(base: i64, discount: Option<Discount>, field: &str) -> Result<(Option<Bps>, i64)> {
    match discount {
        None => Ok((None, 0)),
        Some(Discount::Rate(rate)) if rate <= Bps::WHOLE => Ok((Some(rate), percentage(base, rate))),
        Some(Discount::Amount(amount)) if (0..=base).contains(&amount) => Ok((None, amount)),
        Some(_) => Err(ErrorCode::SalesDiscount.at(field)),
    }
}

/// The *ordinal* that tells apart lines of one product, or fees of one kind: 0 for the first with this key, then 1.
fn next_ordinal<K: Ord>(counts: &mut BTreeMap<K, u32>, key: K) -> u32 {
    *counts.entry(key).and_modify(|count| *count += 1).or_default()
}

impl Pricing {
    /// Lines and freight alone, as in documents that state no commercial lines.
    #[must_use]
    pub fn plain(currency: &str, lines: Vec<CommercialLine>, freight: i64) -> Self {
        let freight = (freight != 0).then_some(Fee {
            kind: FeeKind::Freight,
            text: None,
            amount: freight,
            vat_rate: None,
        });
        Self {
            currency: currency.to_owned(),
            lines,
            fees: freight.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Checks the input and calculates all amounts. An error names the faulty field, such as `lines.2.discount`.
    pub fn calculate(&self) -> Result<Calculation> {
        check_currency(&self.currency)?;
        self.vat_rate(None, "vat")?;
        for (field, count, most) in [
            ("lines", self.lines.len(), MAX_LINES),
            ("fees", self.fees.len(), MAX_FEES),
        ] {
            if count > most {
                return Err(out_of_bounds("shared.list-length", field, 0, most));
            }
        }
        let mut counts = BTreeMap::new();
        let mut lines = Vec::new();
        for (index, line) in self.lines.iter().enumerate() {
            lines.push(self.priced_line(index, next_ordinal(&mut counts, (&line.product, line.free)))?);
        }
        let subtotal = sum(lines.iter().map(|line| line.amount));
        let (discount_rate, discount) = discount_on(subtotal, self.discount, "discount")?;
        let calculation = Calculation {
            currency: self.currency.clone(),
            lines,
            discount_rate,
            discount,
            fees: self.priced_fees()?,
            vat_included: self.vat.is_some_and(|vat| vat.included),
            ..Calculation::default()
        };
        calculation.settle(|_, tax| tax)
    }

    /// The rate of a line or fee: its `own`, or else the document's. A document without VAT allows no rate.
    fn vat_rate(&self, own: Option<Bps>, field: &str) -> Result<Option<Bps>> {
        match own.or(self.vat.map(|vat| vat.rate)) {
            Some(rate) if rate > Bps::WHOLE || self.vat.is_none() => Err(ErrorCode::SalesVat.at(field)),
            rate => Ok(rate),
        }
    }

    /// The price per stock unit: derived from the selling unit's price, else as entered, else derived from the amount.
    fn unit_price(&self, line: &CommercialLine) -> Option<UnitPrice> {
        let derived = || UnitPrice::from_amount(line.amount?, &line.quantity, &self.currency);
        let sold = line.selling_unit.as_ref().and_then(SellingUnit::stock_price);
        sold.or(line.price).or_else(derived)
    }

    /// The value of a line at the price of its selling unit; `None` if the line's own price or amount contradicts it.
    fn selling_value(&self, line: &CommercialLine, unit: &SellingUnit) -> Option<i64> {
        let value = unit.value_of(&line.quantity, &self.currency)?;
        // A price per stock unit is rounded, so it agrees if it is the derived one or gives the same value.
        let agrees = |price: UnitPrice| {
            unit.stock_price() == Some(price) || price.times(&line.quantity, &self.currency) == Some(value)
        };
        let price_agrees = line.price.is_none_or(agrees);
        let amount_agrees = line.amount.is_none_or(|amount| amount == value);
        (price_agrees && amount_agrees).then_some(value)
    }

    /// The price at which the document charges for the product of a free line.
    fn charged_price(&self, free: &CommercialLine) -> Option<UnitPrice> {
        let is_charged = |line: &&CommercialLine| {
            !line.free && line.product == free.product && line.quantity.unit == free.quantity.unit
        };
        self.unit_price(self.lines.iter().find(is_charged)?)
    }

    /// The unit price of a line, and its value before any discount. A free line needs a value too, for customs.
    fn line_value(&self, index: usize) -> Result<(UnitPrice, i64)> {
        let line = &self.lines[index];
        let field = format!("lines.{index}.price");
        let selling_unit = line.selling_unit.as_ref().filter(|unit| unit.price.is_some());
        let price = if selling_unit.is_some() {
            self.unit_price(line)
        } else if line.free && line.price.is_none() && line.amount.is_none() {
            self.charged_price(line)
        } else {
            line.price
        };
        // The price of a selling unit, such as a carton, prevails over the price per stock unit, and that over a bare
        // amount. `None` stands for a value that is out of bounds or contradicts the line.
        let value = match (selling_unit, price, line.amount) {
            (Some(unit), _, _) => self.selling_value(line, unit),
            (None, Some(price), _) if is_amount(&price.0) => price.times(&line.quantity, &self.currency),
            (None, Some(_), _) => None,
            (None, None, Some(amount)) => Some(amount).filter(is_amount),
            (None, None, None) if line.free => Some(0),
            (None, None, None) => return Err(ErrorCode::SalesPriceMissing.at(&field).with("line", index + 1)),
        };
        let value = value.ok_or_else(|| ErrorCode::SalesAmount.at(&field))?;
        let price = price.or_else(|| self.unit_price(line)).unwrap_or_default();
        if line.free && value == 0 && price.0 == 0 {
            return Err(ErrorCode::SalesFreeValue.at(&field).with("line", index + 1));
        }
        Ok((price, value))
    }

    fn priced_line(&self, index: usize, ordinal: u32) -> Result<PricedLine> {
        let line = &self.lines[index];
        let field = |member: &str| format!("lines.{index}.{member}");
        check_text(line.text.as_deref(), MAX_TEXT, &field("text"))?;
        line.check_details(index)?;
        let (price, value) = self.line_value(index)?;
        let charged = if line.free { 0 } else { value };
        let (discount_rate, discount) = discount_on(charged, line.discount, &field("discount"))?;
        Ok(PricedLine {
            product: line.product.clone(),
            ordinal,
            quantity: line.quantity.clone(),
            price,
            selling_unit: line.priced_selling_unit(value, &self.currency),
            customer_article: line.customer_article.clone(),
            text: line.text.clone(),
            free: line.free,
            value,
            discount_rate,
            discount,
            amount: charged - discount,
            vat_rate: self.vat_rate(line.vat_rate, &field("vat_rate"))?,
            net: 0,
            tax: 0,
        })
    }

    fn priced_fees(&self) -> Result<Vec<PricedFee>> {
        let mut counts = BTreeMap::new();
        let mut fees = Vec::new();
        for (index, fee) in self.fees.iter().enumerate() {
            check_text(fee.text.as_deref(), MAX_TEXT, &format!("fees.{index}.text"))?;
            if !is_amount(&fee.amount) {
                return Err(ErrorCode::SalesAmount.at(&format!("fees.{index}.amount")));
            }
            fees.push(PricedFee {
                kind: fee.kind,
                ordinal: next_ordinal(&mut counts, fee.kind),
                text: fee.text.clone(),
                amount: fee.amount,
                vat_rate: self.vat_rate(fee.vat_rate, &format!("fees.{index}.vat_rate"))?,
                net: 0,
                tax: 0,
            });
        }
        Ok(fees)
    }
}

impl Calculation {
    /// The highest VAT rate that is charged; `None` if none is above zero.
    pub(crate) fn charged_vat(&self) -> Option<Vat> {
        let highest = self.taxes.last().filter(|group| group.rate.0 > 0)?;
        Some(Vat {
            rate: highest.rate,
            included: self.vat_included,
        })
    }

    /// Apportions the discount and the VAT, and adds up. `rounded` gets each rate with its tax, and may adjust that
    /// tax, as the last invoice of an order does to take what rounding has left.
    pub(super) fn settle(mut self, rounded: impl Fn(Bps, i64) -> i64) -> Result<Self> {
        let amounts: Vec<i64> = self.lines.iter().map(|line| line.amount).collect();
        for (line, share) in self.lines.iter_mut().zip(apportion(self.discount, &amounts)) {
            line.net = line.amount - share;
            line.tax = 0;
        }
        for fee in &mut self.fees {
            fee.net = fee.amount;
            fee.tax = 0;
        }
        let rates: BTreeSet<Bps> = self.charges().filter_map(|(rate, ..)| rate).collect();
        for rate in rates {
            let lines = self
                .lines
                .iter_mut()
                .map(|line| (line.vat_rate, &mut line.net, &mut line.tax));
            let fees = self
                .fees
                .iter_mut()
                .map(|fee| (fee.vat_rate, &mut fee.net, &mut fee.tax));
            let taxed: Vec<_> = lines.chain(fees).filter(|(own, ..)| *own == Some(rate)).collect();
            let weights: Vec<i64> = taxed.iter().map(|(_, net, _)| **net).collect();
            let base = sum(weights.iter().copied());
            let points = i64::from(rate.0);
            // A VAT of 19 % is 19/100 of a net price, and 19/119 of a price that includes it.
            let whole = i64::from(Bps::WHOLE.0) + if self.vat_included { points } else { 0 };
            // An adjusted tax must still lie between nothing and its base.
            let group_tax = rounded(rate, pro_rata(base, points, whole)).min(base).max(0);
            for ((_, net, tax), share) in taxed.into_iter().zip(apportion(group_tax, &weights)) {
                *tax = share;
                *net -= if self.vat_included { share } else { 0 };
            }
        }
        self.added_up().ok_or_else(|| ErrorCode::SalesAmount.at("lines"))
    }

    /// The VAT rate, net amount and tax of each line and fee.
    fn charges(&self) -> impl Iterator<Item = (Option<Bps>, i64, i64)> {
        let lines = self.lines.iter().map(|line| (line.vat_rate, line.net, line.tax));
        lines.chain(self.fees.iter().map(|fee| (fee.vat_rate, fee.net, fee.tax)))
    }

    /// Sets the sums of the lines and fees; `None` if one is too large.
    fn added_up(mut self) -> Option<Self> {
        let mut groups = BTreeMap::new();
        for (rate, net, tax) in self.charges() {
            if let Some(rate) = rate {
                let group = groups.entry(rate).or_insert(TaxGroup { rate, net: 0, tax: 0 });
                group.net = group.net.saturating_add(net);
                group.tax = group.tax.saturating_add(tax);
            }
        }
        self.taxes = groups.into_values().collect();
        self.subtotal = sum(self.lines.iter().map(|line| line.amount));
        self.net = sum(self.charges().map(|(_, net, _)| net));
        self.total = sum(self.charges().flat_map(|(_, net, tax)| [net, tax]));
        let value = sum(self.lines.iter().map(|line| line.value));
        [value, self.total].iter().all(is_amount).then_some(self)
    }

    /// The VAT of each rate, calculated afresh from its base. `taxes` may differ, because it carries the rounding of
    /// single orders or of earlier partial invoices.
    #[must_use]
    pub fn exact_taxes(&self) -> Vec<TaxGroup> {
        let exact = |&TaxGroup { rate, net, tax }: &TaxGroup| {
            if self.vat_included {
                let gross = sum([net, tax]);
                let points = i64::from(rate.0);
                let tax = pro_rata(gross, points, i64::from(Bps::WHOLE.0) + points);
                TaxGroup {
                    rate,
                    net: gross - tax,
                    tax,
                }
            } else {
                TaxGroup {
                    rate,
                    net,
                    tax: percentage(net, rate),
                }
            }
        };
        self.taxes.iter().map(exact).collect()
    }

    /// The parts of several orders as one document. `None` if there are none, if their currencies differ, or if one
    /// includes VAT and another adds it.
    #[must_use]
    pub fn joined<'a>(parts: impl IntoIterator<Item = &'a Self>) -> Option<Self> {
        let mut parts = parts.into_iter();
        let mut joined = parts.next()?.clone();
        for part in parts {
            // A part without VAT fits either way of stating it.
            let is_taxed = part.total != part.net;
            let both_taxed = is_taxed && joined.total != joined.net;
            if part.currency != joined.currency || (both_taxed && part.vat_included != joined.vat_included) {
                return None;
            }
            if is_taxed {
                joined.vat_included = part.vat_included;
            }
            joined.lines.extend(part.lines.iter().cloned());
            joined.fees.extend(part.fees.iter().cloned());
            joined.discount = sum([joined.discount, part.discount]);
            joined.discount_rate = joined.discount_rate.filter(|rate| Some(*rate) == part.discount_rate);
            joined = joined.added_up()?;
        }
        Some(joined)
    }

    /// Whether a stored calculation is within bounds and adds up. Amounts are private, so no validator has checked it.
    #[must_use]
    pub fn is_consistent(&self) -> bool {
        let is_line = |line: &PricedLine| {
            [line.price.0, line.value, line.discount, line.amount]
                .iter()
                .all(is_amount)
                && line.quantity.millionths().is_some()
                && line.selling_unit.as_ref().is_none_or(|unit| unit.fits(&line.quantity))
                && line.amount + line.discount == if line.free { 0 } else { line.value }
        };
        let fees = sum(self.fees.iter().map(|fee| fee.amount));
        self.lines.iter().all(is_line)
            && self.fees.iter().all(|fee| is_amount(&fee.amount))
            && self.charges().all(|(_, net, tax)| is_amount(&net) && is_amount(&tax))
            && (0..=self.subtotal).contains(&self.discount)
            && self.clone().added_up().as_ref() == Some(self)
            && sum([self.subtotal - self.discount, fees]) == if self.vat_included { self.total } else { self.net }
    }

    /// The input that yields this calculation, for editing. It loses only the rounding difference that the last part of
    /// an order has taken in its discount or tax.
    #[must_use]
    pub fn to_pricing(&self) -> Pricing {
        let discount = |rate: Option<Bps>, amount: i64| {
            rate.map(Discount::Rate)
                .or((amount != 0).then_some(Discount::Amount(amount)))
        };
        // The first rate becomes the document's; only lines and fees that differ from it state their own.
        let vat = self.charges().find_map(|(rate, ..)| rate);
        let own_rate = |rate: Option<Bps>| (rate != vat).then_some(rate.unwrap_or_default());
        let line = |line: &PricedLine| CommercialLine {
            discount: discount(line.discount_rate, line.discount),
            free: line.free,
            vat_rate: own_rate(line.vat_rate),
            text: line.text.clone(),
            customer_article: line.customer_article.clone(),
            ..line.to_plain(&self.currency)
        };
        let fee = |fee: &PricedFee| Fee {
            kind: fee.kind,
            text: fee.text.clone(),
            amount: fee.amount,
            vat_rate: own_rate(fee.vat_rate),
        };
        let included = self.vat_included;
        Pricing {
            currency: self.currency.clone(),
            lines: self.lines.iter().map(line).collect(),
            discount: discount(self.discount_rate, self.discount),
            fees: self.fees.iter().map(fee).collect(),
            vat: vat.map(|rate| Vat { rate, included }),
        }
    }
}
