//! Changes the prices, discounts, fees and VAT that an order gives an invoice. Edits start from the *proposed*
//! calculation, which has the invoiced quantities on the order's terms. If nothing is changed, that calculation is used
//! as it is, so that part invoices keep the rounding by which they add up to the order.

use super::taxation::RateChange;
use crate::billing::billed::{millionths, same_line};
use crate::billing::types::BillingFee;
use crate::invoicing::lines::{EnteredLines, fee_key, same_fee};
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{Calculation, Discount, Fee, FeeKind, PricedFee, PricedLine, Pricing, Vat};
use base::error::Result;
use systems::shared::money::Bps;

fn discount_of(rate: Option<Bps>, amount: i64) -> Option<Discount> {
    unless_zero(rate.map_or(Discount::Amount(amount), Discount::Rate))
}

pub(super) fn unless_zero(discount: Discount) -> Option<Discount> {
    (!matches!(discount, Discount::Amount(0) | Discount::Rate(Bps(0)))).then_some(discount)
}

/// An order's part of an invoice while it is edited. Each line and fee states its own VAT rate.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Edited<'a> {
    agreed: &'a Calculation,
    /// The part at the order's prices.
    proposed: &'a Calculation,
    /// Without the fees.
    pricing: Pricing,
    /// Each with its ordinal among the fees of its kind, which links it to the order's fee.
    fees: Vec<(u32, Fee)>,
}

fn numbered(fee: &PricedFee) -> (u32, Fee) {
    (
        fee.ordinal,
        Fee {
            kind: fee.kind,
            text: fee.text.clone(),
            amount: fee.amount,
            vat_rate: fee.vat_rate,
        },
    )
}

impl<'a> Edited<'a> {
    pub(super) fn new(agreed: &'a Calculation, proposed: &'a Calculation) -> Self {
        let mut pricing = Pricing {
            vat: agreed.to_pricing().vat,
            fees: Vec::new(),
            ..proposed.to_pricing()
        };
        for (line, priced) in pricing.lines.iter_mut().zip(&proposed.lines) {
            line.vat_rate = priced.vat_rate;
        }
        Self {
            agreed,
            proposed,
            pricing,
            fees: proposed.fees.iter().map(numbered).collect(),
        }
    }

    pub(super) fn is_changed(&self) -> bool {
        *self != Self::new(self.agreed, self.proposed)
    }

    /// Sets a line's price. At the order's own price the line gets back its proposed amount, rounding included.
    fn set_price(&mut self, at: usize, price: UnitPrice) {
        let line = &mut self.pricing.lines[at];
        let proposed = &self.proposed.lines[at];
        if price == proposed.agreed_price() {
            let agreed = proposed.to_plain(&self.proposed.currency);
            line.price = agreed.price;
            line.amount = agreed.amount;
            line.selling_unit = agreed.selling_unit;
        } else {
            line.set_agreed_price(price);
        }
    }

    /// Carries over the prices, discounts, fees and VAT that were edited on the replaced invoice (`former`). An edit is
    /// a difference from `as_agreed`, which has the same quantities on the order's terms.
    pub(super) fn keep(&mut self, former: &Calculation, as_agreed: &Calculation) {
        let discount = |line: &PricedLine| discount_of(line.discount_rate, line.discount);
        let proposed = self.proposed;
        let mut subtotal = 0_i64;
        for (at, line) in proposed.lines.iter().enumerate() {
            let Some(was) = same_line(former, line) else { continue };
            let share = |amount: i64| pro_rata(amount, millionths(&line.quantity), millionths(&was.quantity));
            self.set_price(at, was.price_in_unit_of(line));
            if same_line(as_agreed, line).and_then(discount) != discount(was) {
                self.pricing.lines[at].discount = discount_of(was.discount_rate, share(was.discount));
            }
            subtotal = subtotal.saturating_add(share(was.amount));
        }
        let was = former.to_pricing();
        let agreed = as_agreed.to_pricing();
        if was.discount != agreed.discount {
            let amount = pro_rata(former.discount, subtotal.min(former.subtotal), former.subtotal);
            self.pricing.discount = discount_of(former.discount_rate, amount);
        }
        if was.fees != agreed.fees {
            self.fees = former.fees.iter().map(numbered).collect();
        }
        if was.vat != agreed.vat {
            self.set_vat(was.vat);
        }
    }

    pub(super) fn enter_lines(&mut self, entered: &EnteredLines<'_>) {
        // The calculation has only the lines with a quantity, so positions are counted among those.
        let billed = entered
            .entries
            .iter()
            .zip(&entered.quantities)
            .filter(|(_, quantity)| **quantity != 0);
        for (at, (entry, _)) in billed.enumerate() {
            let Some(entry) = entry else { continue };
            if let Some(price) = entry.price {
                let price = self.proposed.lines[at].entered_price(price, entry.per_selling_unit);
                self.set_price(at, price);
            }
            if let Some(discount) = entry.discount.filter(|_| !self.pricing.lines[at].free) {
                self.pricing.lines[at].discount = unless_zero(discount);
            }
        }
    }

    pub(super) fn set_discount(&mut self, discount: Discount) {
        self.pricing.discount = unless_zero(discount);
    }

    pub(super) fn set_vat(&mut self, vat: Option<Vat>) {
        self.pricing.vat = vat;
        let lines = self.pricing.lines.iter_mut().map(|line| &mut line.vat_rate);
        for rate in lines.chain(self.fees.iter_mut().map(|(_, fee)| &mut fee.vat_rate)) {
            *rate = vat.map(|vat| vat.rate);
        }
    }

    pub(super) fn change_rates(&mut self, change: RateChange) {
        let vat = change.applied_to(self.pricing.vat);
        if vat != self.pricing.vat {
            self.set_vat(vat);
        }
    }

    /// Adds an entered fee. `agreed` is the order's fee that it bills; any other gets the next ordinal of its kind.
    fn add_fee(&mut self, agreed: Option<&PricedFee>, entry: &BillingFee) {
        let ordered = self.agreed.fees.iter().map(|fee| (fee.ordinal, fee.kind));
        let known = ordered.chain(self.fees.iter().map(|(ordinal, fee)| (*ordinal, fee.kind)));
        let next = known
            .filter(|(_, kind)| *kind == entry.kind)
            .map(|(ordinal, _)| ordinal + 1)
            .max();
        // A fee keeps its own agreed rate only while the invoice keeps the order's VAT.
        let has_agreed_vat = self.pricing.vat == self.agreed.to_pricing().vat;
        let fee = Fee {
            kind: entry.kind,
            text: entry.text.clone(),
            amount: entry.amount,
            vat_rate: agreed.filter(|_| has_agreed_vat).and_then(|fee| fee.vat_rate),
        };
        if fee.amount != 0 {
            self.fees
                .push((agreed.map(|fee| fee.ordinal).or(next).unwrap_or_default(), fee));
        }
    }

    pub(super) fn enter_fees<'e>(&mut self, order: &str, entered: impl Iterator<Item = &'e BillingFee>) {
        let ordered = &self.agreed.fees;
        self.fees.clear();
        for entry in entered {
            let agreed = ordered
                .iter()
                .find(|fee| fee.kind == entry.kind && entry.key == Some(fee_key(order, fee)));
            self.add_fee(agreed, entry);
        }
    }

    /// Replaces all freight.
    pub(super) fn enter_freight(&mut self, amount: i64) {
        let kind = FeeKind::Freight;
        let ordered = &self.agreed.fees;
        let agreed = ordered.iter().find(|fee| fee.kind == kind);
        self.fees.retain(|(_, fee)| fee.kind != kind);
        self.add_fee(
            agreed,
            &BillingFee {
                key: None,
                kind,
                text: agreed.and_then(|fee| fee.text.clone()),
                amount,
            },
        );
    }

    pub(super) fn calculate(mut self) -> Result<Calculation> {
        if !self.is_changed() {
            return Ok(self.proposed.clone());
        }
        let (ordinals, fees): (Vec<u32>, Vec<Fee>) = self.fees.into_iter().unzip();
        self.pricing.fees = fees;
        let mut calculation = self.pricing.calculate()?;
        for ((line, edited), proposed) in calculation
            .lines
            .iter_mut()
            .zip(&self.pricing.lines)
            .zip(&self.proposed.lines)
        {
            // Calculating numbers the lines and fees afresh, but their ordinals must still link them to the order's.
            line.ordinal = proposed.ordinal;
            line.set_agreed_price(edited.agreed_price().unwrap_or(proposed.agreed_price()));
        }
        for (fee, ordinal) in calculation.fees.iter_mut().zip(ordinals) {
            fee.ordinal = ordinal;
        }
        Ok(calculation)
    }
}

/// What a calculation charges of a fee of its order.
pub(super) fn charged(calculation: &Calculation, fee: &PricedFee) -> i64 {
    same_fee(&calculation.fees, fee).map_or(0, |fee| fee.amount)
}
