//! Calculates a credit note's changes of price, and what earlier reductions take off the goods that it credits.
//!
//! A part's `calculation` keeps the invoice's prices and only the goods that are taken back, since quantities are
//! counted from it. The difference from what the note states is in its `adjustment`. For example, lowering the price of
//! ten lamps from 5 to 4 takes back no goods: `stated` has ten lamps at 1, and the adjustment is 10.

use super::lines::line_key;
use crate::billing::billed::millionths;
use crate::billing::query::book::calculations;
use crate::billing::types::{Billed, BilledPart, BillingPrice, ReducedPrice};
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{Calculation, Part, PricedLine, TaxGroup};
use base::error::{ErrorCode, Result};
use std::borrow::Cow;

impl BillingPrice {
    fn agreed_price(&self, line: &PricedLine) -> UnitPrice {
        line.entered_price(self.price, self.per_selling_unit)
    }
}

impl ReducedPrice {
    pub(crate) fn agreed_price(&self) -> UnitPrice {
        self.selling_price.unwrap_or(self.price)
    }

    fn is_of(&self, line: &PricedLine) -> bool {
        !line.free && self.product == line.product.as_str() && self.ordinal == line.ordinal
    }
}

impl BilledPart {
    /// `taxes` are the VAT within `amount`.
    pub(super) fn add_adjustment(&mut self, amount: i64, taxes: &[TaxGroup]) {
        self.adjust(1, amount, taxes);
    }

    pub(super) fn subtract_adjustment(&mut self, amount: i64, taxes: &[TaxGroup]) {
        self.adjust(-1, amount, taxes);
    }

    fn adjust(&mut self, sign: i64, amount: i64, taxes: &[TaxGroup]) {
        self.adjustment += sign * amount;
        for group in taxes {
            let rate = group.rate;
            let net = sign * group.net;
            let tax = sign * group.tax;
            if let Some(known) = self.adjustment_taxes.iter_mut().find(|known| known.rate == rate) {
                known.net += net;
                known.tax += tax;
            } else {
                self.adjustment_taxes.push(TaxGroup { rate, net, tax });
            }
        }
        self.adjustment_taxes.retain(|group| group.net != 0 || group.tax != 0);
    }

    /// The part with its `stated` lines as the calculation. The adjustment makes up the difference, so the total stays.
    fn as_stated(&self) -> Self {
        let mut part = self.clone();
        if let Some(stated) = part.stated.take() {
            part.add_adjustment(self.calculation.total, &self.calculation.taxes);
            part.subtract_adjustment(stated.total, &stated.taxes);
            part.calculation = stated;
        }
        part
    }

    /// The input that changes its prices again.
    pub(super) fn entered_prices(&self, order: &str) -> Vec<BillingPrice> {
        let entered = self.new_prices.iter().filter_map(|reduced| {
            let line = self.stated.as_ref()?.lines.iter().find(|line| reduced.is_of(line))?;
            Some(BillingPrice {
                product: reduced.product.clone(),
                key: Some(line_key(order, line)),
                price: reduced.agreed_price(),
                per_selling_unit: Some(true),
            })
        });
        entered.collect()
    }
}

impl Billed {
    /// The document as the customer reads it. Its lines may be changes of price, so count no goods from them.
    #[must_use]
    pub fn as_stated(&self) -> Cow<'_, Self> {
        if self.parts.iter().all(|part| part.stated.is_none()) {
            return Cow::Borrowed(self);
        }
        let Some(sums) = Self::of_parts(self.parts.iter().map(BilledPart::as_stated).collect()) else {
            return Cow::Borrowed(self);
        };
        Cow::Owned(Self {
            lines: sums.lines,
            freight: sums.freight,
            adjustment: sums.adjustment,
            stated_taxes: sums.stated_taxes,
            parts: sums.parts,
            ..self.clone()
        })
    }

    /// What it deducts of earlier reductions.
    #[must_use]
    pub fn deducted(&self) -> i64 {
        self.parts.iter().filter_map(|part| part.deducted).sum()
    }

    pub(super) fn changes_prices(&self) -> bool {
        self.parts.iter().any(|part| !part.new_prices.is_empty())
    }
}

/// What an invoice bills of an order, with what its credit notes have taken back.
pub(super) struct Creditable {
    pub order: String,
    pub billed: BilledPart,
    pub earlier_notes: Vec<(i64, BilledPart)>,
}

/// Refuses a new price that matches no charged line, or only lines for which an earlier entry has a price.
pub(super) fn check_prices(orders: &[Creditable], entered: &[BillingPrice]) -> Result<()> {
    for (index, entry) in entered.iter().enumerate() {
        let is_used = |order: &Creditable| {
            let lines = order.billed.calculation.lines.iter();
            let mut found = lines.filter_map(|line| order.entry_for(line, entered));
            found.any(|(at, _)| at == index)
        };
        if !orders.iter().any(is_used) {
            let field = format!("new_prices.{index}");
            return Err(ErrorCode::BillingLine.at(&field).with("value", &entry.product));
        }
    }
    Ok(())
}

impl Creditable {
    /// A line's agreed price after the earlier credit notes.
    pub(super) fn price_of(&self, line: &PricedLine) -> UnitPrice {
        let mut reduced = self.earlier_notes.iter().flat_map(|(_, note)| &note.new_prices);
        reduced
            .rfind(|price| price.is_of(line))
            .map_or(line.agreed_price(), ReducedPrice::agreed_price)
    }

    fn entry_for<'a>(&self, line: &PricedLine, entered: &'a [BillingPrice]) -> Option<(usize, &'a BillingPrice)> {
        entered.iter().enumerate().find(|(_, entry)| {
            let has_key = entry.key.as_ref().is_none_or(|key| *key == line_key(&self.order, line));
            !line.free && entry.product == line.product.as_str() && has_key
        })
    }

    /// What the earlier notes and this one leave of some lines, at the invoice's prices and without fees.
    fn goods_still_billed(&self, note: &BilledPart, is_wanted: impl Fn(&PricedLine) -> bool) -> Result<Calculation> {
        let whole = &self.billed.calculation;
        let mut earlier = calculations(&self.earlier_notes);
        earlier.push((1, &note.calculation));
        let mut quantities = Vec::new();
        for (line, covered) in whole.lines.iter().zip(whole.covered(&earlier)) {
            let left = millionths(&line.quantity).saturating_sub(covered).max(0);
            quantities.push(if is_wanted(line) { left } else { 0 });
        }
        let fees = vec![Some(0); whole.fees.len()];
        whole.part(Part {
            quantities: &quantities,
            earlier: &earlier,
            is_last: false,
            fees: &fees,
        })
    }

    /// Notes the new prices, and returns the goods that stay billed at the difference in price.
    fn price_differences(&self, note: &mut BilledPart, entered: &[BillingPrice]) -> Result<Calculation> {
        let still_billed = self.goods_still_billed(note, |line| self.entry_for(line, entered).is_some())?;
        for line in &still_billed.lines {
            let Some((index, entry)) = self.entry_for(line, entered) else {
                continue;
            };
            let current_price = self.price_of(line);
            let new = entry.agreed_price(line);
            // A credit note can only lower a price, and not to zero.
            if !(1..current_price.0).contains(&new.0) {
                let limit = if entry.per_selling_unit == Some(true) {
                    current_price
                } else {
                    line.stock_price(current_price)
                };
                let field = format!("new_prices.{index}");
                return Err(ErrorCode::BillingCreditPrice
                    .at(&field)
                    .with("expected", limit.to_text(&still_billed.currency)));
            }
            note.new_prices.push(ReducedPrice {
                product: line.product.to_string(),
                ordinal: line.ordinal,
                price: line.stock_price(new),
                selling_price: line.selling_unit.is_some().then_some(new),
            });
        }
        still_billed.at_prices(|line| {
            let new = self
                .entry_for(line, entered)
                .map_or(0, |(_, entry)| entry.agreed_price(line).0);
            UnitPrice(self.price_of(line).0 - new)
        })
    }

    /// Credits the note's goods at their present prices, and adds the entered changes of price.
    pub(super) fn apply_prices(&self, note: &mut BilledPart, entered: &[BillingPrice]) -> Result<()> {
        let invoiced = note.calculation.clone();
        let mut stated = invoiced.at_prices(|line| self.price_of(line))?;
        let differences = self.price_differences(note, entered)?;
        if !differences.lines.is_empty() {
            let joined = Calculation::joined([&stated, &differences]);
            stated = joined.ok_or_else(|| ErrorCode::BillingAmount.at("total"))?;
        }
        if stated != invoiced {
            note.add_adjustment(stated.total, &stated.taxes);
            note.subtract_adjustment(invoiced.total, &invoiced.taxes);
            note.stated = Some(stated);
        }
        Ok(())
    }

    /// The share of earlier lump-sum reductions that falls on the note's goods, and the VAT in it.
    pub(super) fn share_of_reductions(&self, note: &BilledPart) -> Result<(i64, Vec<TaxGroup>)> {
        // The lump sums so far: the invoice's own reduction, which is a negative adjustment, and those of its notes.
        let mut granted = BilledPart::default();
        granted.subtract_adjustment(self.billed.adjustment.min(0), &[]);
        for (_, earlier_note) in &self.earlier_notes {
            let stated = earlier_note.as_stated();
            granted.add_adjustment(stated.adjustment, &stated.adjustment_taxes);
        }
        if granted.adjustment <= 0 {
            return Ok((0, Vec::new()));
        }
        let credited = note.calculation.at_prices(|line| self.price_of(line))?.subtotal;
        let still_billed = self
            .goods_still_billed(note, |_| true)?
            .at_prices(|line| self.price_of(line))?;
        let share = |amount: i64| pro_rata(amount, credited, credited + still_billed.subtotal);
        let taxes = granted.adjustment_taxes.iter().map(|group| TaxGroup {
            rate: group.rate,
            net: share(group.net + group.tax) - share(group.tax),
            tax: share(group.tax),
        });
        Ok((share(granted.adjustment), taxes.collect()))
    }
}
