//! Calculates the amounts of a whole document.

use super::arithmetic::{apportion, fraction, percentage, sum};
use super::types::{
    Calculation, CommercialLine, Discount, Fee, FeeKind, MAX_AMOUNT, MAX_LINES, PricedFee, PricedLine, Pricing,
    SellingUnit, TaxGroup, Vat,
};
use super::unit_price::UnitPrice;
use crate::checks::{check_currency, check_text, out_of_bounds};
use base::error::{ErrorCode, Result};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::money::Bps;

/// Fees of one order.
const MAX_FEES: usize = 20;
/// Characters of the text of a line or fee.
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

/// How often a key was counted before.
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

    /// Its amounts. Errors name its members, such as `lines.2.discount`.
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

    fn vat_rate(&self, own: Option<Bps>, field: &str) -> Result<Option<Bps>> {
        match own.or(self.vat.map(|vat| vat.rate)) {
            Some(rate) if rate > Bps::WHOLE || self.vat.is_none() => Err(ErrorCode::SalesVat.at(field)),
            rate => Ok(rate),
        }
    }

    fn unit_price(&self, line: &CommercialLine) -> Option<UnitPrice> {
        let derived = || UnitPrice::from_amount(line.amount?, &line.quantity, &self.currency);
        let sold = line.selling_unit.as_ref().and_then(SellingUnit::stock_price);
        sold.or(line.price).or_else(derived)
    }

    /// The value of a line at the price of its selling unit. A price or amount beside that must give the same.
    fn selling_value(&self, line: &CommercialLine, unit: &SellingUnit) -> Option<i64> {
        let value = unit.value_of(&line.quantity, &self.currency)?;
        let agrees = |price: UnitPrice| {
            unit.stock_price() == Some(price) || price.times(&line.quantity, &self.currency) == Some(value)
        };
        (line.price.is_none_or(agrees) && line.amount.is_none_or(|amount| amount == value)).then_some(value)
    }

    /// Quantity times price of a line, with that price.
    fn line_value(&self, index: usize) -> Result<(UnitPrice, i64)> {
        let line = &self.lines[index];
        let field = format!("lines.{index}.price");
        let is_charged = |other: &&CommercialLine| {
            !other.free && other.product == line.product && other.quantity.unit == line.quantity.unit
        };
        let selling_unit = line.selling_unit.as_ref().filter(|unit| unit.price.is_some());
        let price = match line.price {
            _ if selling_unit.is_some() => self.unit_price(line),
            None if line.free && line.amount.is_none() => self
                .lines
                .iter()
                .find(is_charged)
                .and_then(|charged| self.unit_price(charged)),
            price => price,
        };
        let value = match (price, line.amount) {
            _ if selling_unit.is_some() => selling_unit.and_then(|unit| self.selling_value(line, unit)),
            (Some(price), _) => price
                .times(&line.quantity, &self.currency)
                .filter(|_| is_amount(&price.0)),
            (None, Some(amount)) => Some(amount).filter(is_amount),
            (None, None) if line.free => Some(0),
            (None, None) => return Err(ErrorCode::SalesPriceMissing.at(&field).with("line", index + 1)),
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
    /// The highest rate above zero.
    pub(crate) fn charged_vat(&self) -> Option<super::Vat> {
        let highest = self.taxes.last().filter(|group| group.rate.0 > 0)?;
        Some(super::Vat {
            rate: highest.rate,
            included: self.vat_included,
        })
    }

    /// Apportions the discount and the tax, and adds up. `rounded` may move the tax of a rate.
    pub(super) fn settle(mut self, rounded: impl Fn(Bps, i64) -> i64) -> Result<Self> {
        let amounts: Vec<i64> = self.lines.iter().map(|line| line.amount).collect();
        for (line, share) in self.lines.iter_mut().zip(apportion(self.discount, &amounts)) {
            (line.net, line.tax) = (line.amount - share, 0);
        }
        for fee in &mut self.fees {
            (fee.net, fee.tax) = (fee.amount, 0);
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
            let taxed: Vec<_> = lines.chain(fees).filter(|charge| charge.0 == Some(rate)).collect();
            let weights: Vec<i64> = taxed.iter().map(|charge| *charge.1).collect();
            let base = sum(weights.iter().copied());
            let points = i64::from(rate.0);
            let whole = i64::from(Bps::WHOLE.0) + if self.vat_included { points } else { 0 };
            let group_tax = rounded(rate, fraction(base, points, whole)).min(base).max(0);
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
                (group.net, group.tax) = (sum([group.net, net]), sum([group.tax, tax]));
            }
        }
        self.taxes = groups.into_values().collect();
        self.subtotal = sum(self.lines.iter().map(|line| line.amount));
        self.net = sum(self.charges().map(|(_, net, _)| net));
        self.total = sum(self.charges().flat_map(|(_, net, tax)| [net, tax]));
        let value = sum(self.lines.iter().map(|line| line.value));
        [value, self.total].iter().all(is_amount).then_some(self)
    }

    /// The VAT of each rate as its base gives it. `taxes` may differ by the rounding of single orders or earlier parts.
    #[must_use]
    pub fn exact_taxes(&self) -> Vec<TaxGroup> {
        let exact = |&TaxGroup { rate, net, tax }: &TaxGroup| {
            if self.vat_included {
                let gross = sum([net, tax]);
                let points = i64::from(rate.0);
                let tax = fraction(gross, points, i64::from(Bps::WHOLE.0) + points);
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
            let both_taxed = joined.total != joined.net && part.total != part.net;
            if part.currency != joined.currency || (both_taxed && part.vat_included != joined.vat_included) {
                return None;
            }
            if part.total != part.net {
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

    /// Whether a stored one is within bounds and adds up. No validator has checked it.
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

    /// What gives these amounts again, to be edited. Only the rounding that a last part took in its discount or tax is
    /// lost.
    #[must_use]
    pub fn to_pricing(&self) -> Pricing {
        let discount = |rate: Option<Bps>, amount: i64| {
            rate.map(Discount::Rate)
                .or((amount != 0).then_some(Discount::Amount(amount)))
        };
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
