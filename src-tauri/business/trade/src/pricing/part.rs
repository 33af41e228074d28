//! Answers what a part of a document comes to: the share that one shipment, invoice or credit note covers.
//!
//! A part is calculated like a document of its own, so each part rounds. The part that completes a line, or the whole
//! document, takes what rounding has left: 10.00 in three equal parts is 3.33, 3.33 and 3.34. A difference too large
//! for rounding comes from a changed price, and stays with the earlier parts.
//!
//! In every method, `self` is the whole document. Amounts are in minor units (cents).

use super::arithmetic::{percentage, pro_rata, sum};
use super::calculate::is_amount;
use super::types::{Calculation, PricedFee, PricedLine};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;

/// Earlier parts: what was billed with the sign 1, and what was credited with −1.
pub type Earlier<'a> = [(i64, &'a Calculation)];

/// What a part covers.
#[derive(Clone, Copy, Default)]
pub struct Part<'a> {
    /// The quantity of each line of the whole document, in millionths of the line's unit.
    pub quantities: &'a [i64],
    pub earlier: &'a Earlier<'a>,
    /// No part follows although quantities are left, so it takes the rest of the fees.
    pub is_last: bool,
    /// The amount entered for each fee of the whole document. Without one, the fee is in proportion to the goods.
    pub fees: &'a [Option<i64>],
}

/// What earlier parts hold of a line.
#[derive(Clone, Copy, Default)]
struct Taken {
    quantity: i64,
    value: i64,
    discount: i64,
    /// The number of parts, each of which may have rounded.
    parts: i64,
}

fn millionths(line: &PricedLine) -> i64 {
    line.quantity.millionths().unwrap_or_default()
}

/// Chooses the `rest` that earlier parts have left if it differs from the `exact` amount only by rounding.
fn rest_or(exact: i64, rest: i64, tolerance: i64) -> i64 {
    if rest >= 0 && rest.abs_diff(exact) <= tolerance.unsigned_abs() {
        rest
    } else {
        exact
    }
}

impl Part<'_> {
    fn sum_earlier(&self, member: impl Fn(&Calculation) -> i64) -> i64 {
        sum(self.earlier.iter().map(|(sign, part)| sign * member(part)))
    }
}

impl Calculation {
    /// The positions of each product's lines, the charged ones first.
    fn positions(&self) -> BTreeMap<&Subject, Vec<usize>> {
        let mut positions: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for free in [false, true] {
            for (index, line) in self.lines.iter().enumerate().filter(|(_, line)| line.free == free) {
                positions.entry(&line.product).or_default().push(index);
            }
        }
        positions
    }

    /// Sums the earlier parts for each line. If a change of the order has removed a line, what was billed for it counts
    /// for the first line of the same product.
    fn taken(&self, earlier: &Earlier<'_>) -> Vec<Taken> {
        let positions = self.positions();
        let mut taken = vec![Taken::default(); self.lines.len()];
        for (sign, part) in earlier {
            for line in &part.lines {
                let Some(indexes) = positions.get(&line.product) else {
                    continue;
                };
                let key = |line: &PricedLine| (line.free, line.ordinal);
                let same = indexes.iter().find(|index| key(&self.lines[**index]) == key(line));
                let index = same.copied().unwrap_or(indexes[0]);
                let known = &mut taken[index];
                let unit = self.lines[index].quantity.unit;
                known.quantity = sum([known.quantity, sign * line.quantity.millionths_in(unit)]);
                known.value = sum([known.value, sign * line.value]);
                known.discount = sum([known.discount, sign * line.discount]);
                known.parts += 1;
            }
        }
        taken
    }

    /// What earlier parts cover of each line, in millionths.
    #[must_use]
    pub fn covered(&self, earlier: &Earlier<'_>) -> Vec<i64> {
        self.taken(earlier).iter().map(|taken| taken.quantity).collect()
    }

    /// Spreads each product's quantity, in millionths, over what is left of its lines: charged lines first, then free
    /// ones. An excess goes to its first line.
    #[must_use]
    pub fn spread(&self, quantity_of: impl Fn(&Subject) -> i64, earlier: &Earlier<'_>) -> Vec<i64> {
        let covered = self.covered(earlier);
        let mut quantities = vec![0; self.lines.len()];
        for (product, indexes) in self.positions() {
            let mut left = quantity_of(product).max(0);
            for &index in &indexes {
                quantities[index] = millionths(&self.lines[index])
                    .saturating_sub(covered[index])
                    .clamp(0, left);
                left -= quantities[index];
            }
            quantities[indexes[0]] += left;
        }
        quantities
    }

    /// The amounts of a part, without the lines and fees of which it has nothing.
    pub fn part(&self, part: Part<'_>) -> Result<Self> {
        let mut lines = Vec::new();
        let mut is_complete = true;
        let mut earlier_subtotal = 0;
        for (index, (line, taken)) in self.lines.iter().zip(self.taken(part.earlier)).enumerate() {
            let quantity = part.quantities.get(index).copied().unwrap_or_default();
            // At the agreed price, so that an earlier part at another price shifts no share.
            let agreed = pro_rata(line.amount, taken.quantity, millionths(line));
            let charged = if line.free { 0 } else { taken.value - taken.discount };
            // Each earlier part has rounded twice: the line's value and its discount.
            earlier_subtotal = sum([earlier_subtotal, rest_or(agreed, charged, 2 * taken.parts)]);
            // The last charged goods complete the document, since free goods that follow could not carry a rest.
            let is_uncharged = line.amount == 0 && self.subtotal > 0;
            is_complete &= is_uncharged || sum([taken.quantity, quantity]) >= millionths(line);
            if quantity != 0 {
                let line = self.part_of_line(line, quantity, taken);
                lines.push(line.ok_or_else(|| ErrorCode::SalesAmount.at(&format!("lines.{index}")))?);
            }
        }
        let subtotal = sum(lines.iter().map(|line| line.amount));
        let so_far = sum([earlier_subtotal, subtotal]);
        // The share of a discount or fee that this part and the earlier ones bear together, by the value of goods.
        let due = |amount: i64| {
            if is_complete {
                amount
            } else {
                pro_rata(amount, so_far, self.subtotal).min(amount)
            }
        };
        // Only the completing part takes over what the earlier ones have rounded: a cent for each.
        let rounded_parts = if is_complete { part.earlier.len() } else { 0 };
        let roundings = i64::try_from(rounded_parts).unwrap_or_default();
        let granted = part.sum_earlier(|earlier| earlier.discount);
        // A rate applies to this part's own subtotal; a fixed amount is shared out over the parts.
        let discount = match self.discount_rate {
            Some(rate) => rest_or(percentage(subtotal, rate), self.discount - granted, roundings),
            None => due(self.discount) - granted,
        };
        let calculation = Self {
            currency: self.currency.clone(),
            lines,
            discount_rate: self.discount_rate,
            discount: discount.clamp(0, subtotal),
            fees: self.part_of_fees(part, due)?,
            vat_included: self.vat_included,
            ..Self::default()
        };
        // A part that covers the whole document equals it, including any rounding that the document has taken over.
        if part.earlier.is_empty() && calculation.lines == self.lines && calculation.fees == self.fees {
            return Ok(self.clone());
        }
        self.with_rest_of_tax(calculation.settle(|_, tax| tax)?, part, roundings)
    }

    /// Adds what `roundings` earlier parts have left of the VAT to the part's largest tax group.
    fn with_rest_of_tax(&self, calculation: Self, part: Part<'_>, roundings: i64) -> Result<Self> {
        // With several rates, each cent of the discount may fall on another rate than it does in the whole.
        let per_part = if self.taxes.len() > 1 {
            self.lines.len() + self.taxes.len()
        } else {
            1
        };
        let tolerance = roundings * i64::try_from(per_part).unwrap_or_default();
        let tax_of = |document: &Self| document.total - document.net;
        let exact = tax_of(&calculation);
        let rounding = rest_or(exact, tax_of(self) - part.sum_earlier(tax_of), tolerance) - exact;
        // A group at 0% must stay without tax.
        let taxed = calculation.taxes.iter().filter(|group| group.rate.0 > 0);
        let largest = taxed.max_by_key(|group| group.tax).map(|group| group.rate);
        calculation.settle(|rate, tax| if Some(rate) == largest { tax + rounding } else { tax })
    }

    /// Prices `quantity` millionths of a line; `None` if the quantity or its value is out of range.
    fn part_of_line(&self, line: &PricedLine, quantity: i64, taken: Taken) -> Option<PricedLine> {
        let part = Quantity::from_millionths(quantity, line.quantity.unit);
        // Only checks the range.
        part.millionths()?;
        // A line that was agreed as an amount may have only a rounded price, so its value is divided instead.
        let is_price_exact = line.value_of(&line.quantity, &self.currency) == Some(line.value);
        let exact = if is_price_exact {
            line.value_of(&part, &self.currency)?
        } else {
            Some(pro_rata(line.value, quantity, millionths(line))).filter(is_amount)?
        };
        let beyond = sum([taken.quantity, quantity]) - millionths(line);
        // A part takes the rest if it completes the line, or if rounding up would bill more than the line has left.
        // Goods beyond the ordered quantity have no rest to take, and cost their exact price.
        let rounded = |exact: i64, rest: i64| {
            let completes_line = beyond == 0;
            let would_exceed_line = beyond < 0 && exact > rest;
            if completes_line || would_exceed_line {
                rest_or(exact, rest, taken.parts)
            } else {
                exact
            }
        };
        let value = rounded(exact, line.value - taken.value);
        let charged = if line.free { 0 } else { value };
        // The whole line keeps its discount as it stands; only a share of it is calculated from the rate again.
        let discount = match line.discount_rate {
            Some(rate) if value != line.value => percentage(charged, rate),
            _ => pro_rata(line.discount, charged, line.value),
        };
        let discount = rounded(discount, line.discount - taken.discount).min(charged);
        Some(PricedLine {
            quantity: part,
            value,
            discount,
            amount: charged - discount,
            ..line.clone()
        })
    }

    /// Each fee is the entered amount, or else what is left of it less the share of later parts. `due` gives the share
    /// of an amount that falls on this part and the earlier ones.
    fn part_of_fees(&self, part: Part<'_>, due: impl Fn(i64) -> i64) -> Result<Vec<PricedFee>> {
        let mut fees = Vec::new();
        for (index, (fee, left)) in self.fees.iter().zip(self.fees_left(part.earlier)).enumerate() {
            let later = if part.is_last { 0 } else { fee.amount - due(fee.amount) };
            let amount = part.fees.get(index).copied().flatten().unwrap_or((left - later).max(0));
            if !is_amount(&amount) {
                return Err(ErrorCode::SalesAmount.at(&format!("fees.{index}.amount")));
            }
            if amount > 0 {
                fees.push(PricedFee { amount, ..fee.clone() });
            }
        }
        Ok(fees)
    }

    /// What earlier parts have left of each fee; negative if they have charged more.
    #[must_use]
    pub fn fees_left(&self, earlier: &Earlier<'_>) -> Vec<i64> {
        let left = |fee: &PricedFee| {
            let charged = earlier.iter().flat_map(|(sign, part)| {
                let same = part
                    .fees
                    .iter()
                    .filter(|other| (other.kind, other.ordinal) == (fee.kind, fee.ordinal));
                same.map(move |other| sign * other.amount)
            });
            fee.amount.saturating_sub(sum(charged))
        };
        self.fees.iter().map(left).collect()
    }
}
