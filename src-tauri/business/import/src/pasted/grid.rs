//! Formats the figures of a pasted line for the form's grid. A figure that could not be converted gets the reason
//! appended, so that the grid refuses it until the user has looked at it. Numbers are in millionths.

use super::Row;
use super::figure::{Figure, plain_text};
use crate::files::orders::figures::{LineFigures, Package};
use crate::files::rows::money::{ONE, comes_to, fraction};
use formats::currencies::split_per;
use formats::table::Cell;
use formats::units::Measure;
use formats::values::Decimal;
use systems::shared::goods::{Quantity, Unit};
use trade::orders::types::{LineColumn, PastedLine, PastedPackages};

/// 0.0001, since a unit price has four decimals.
const PRICE_STEP: i64 = 100;

fn text(millionths: i64) -> String {
    let Quantity { value, scale, .. } = Quantity::from_millionths(millionths, Unit::H87);
    plain_text(Decimal { digits: value, scale })
}

/// What a quantity of the product's unit costs. By `basis`, so many `units` cost so many times the written price.
fn price_of(figures: &LineFigures, quantity: i64) -> Option<i64> {
    let (units, prices) = figures.basis?;
    fraction(
        figures.price?,
        prices.checked_mul(quantity.into())?,
        units.checked_mul(ONE.into())?,
    )
}

/// The price of a single unit of the product; none if it would have to be rounded.
fn unit_price(figures: &LineFigures) -> Option<i64> {
    let (units, prices) = figures.basis?;
    // A price that is derived from a package's must fit the four decimals of a unit price.
    let step = if figures.package.is_some() { PRICE_STEP } else { 1 };
    let rest = prices
        .checked_mul(figures.price?.into())?
        .checked_rem(units.checked_mul(step.into())?)?;
    price_of(figures, ONE).filter(|_| rest == 0)
}

fn append_reason(figure: &mut String, reason: Option<&str>) {
    if let Some(reason) = reason
        && Figure::parse(&Cell::from_text(figure)).is_some()
    {
        *figure = format!("{figure} ({reason})");
    }
}

impl Row<'_> {
    /// A column's header, if it changes the meaning of the figures, as `Price per 100` does.
    fn converting_header(&self, role: LineColumn, unit: Unit) -> Option<&str> {
        let header = self.header(role)?;
        let is_other = |stated: Option<Measure>| stated.is_some_and(|stated| stated != Measure::of(unit));
        let is_per_other = header.per.is_some_and(|per| per.quantity != 1 || is_other(per.unit));
        let converts = !header.unknown.is_empty() || header.multiple != 1 || is_other(header.unit) || is_per_other;
        converts.then_some(header.text.as_str())
    }

    /// A figure, or else its cell with a question mark.
    fn shown(&self, number: Option<i64>, role: LineColumn) -> String {
        match (number, self.text(role)) {
            (Some(number), _) => text(number),
            (None, "") => String::new(),
            (None, written) => format!("{written} ?"),
        }
    }

    fn packages(&self, figures: &LineFigures) -> Option<PastedPackages> {
        let (kind, content, count, price) = match figures.package? {
            Package::Known { kind, content } => {
                let count = figures.quantity.and_then(|quantity| fraction(quantity, ONE, content));
                (kind, text(content), count, price_of(figures, content))
            }
            // What the package holds is unknown, so the user fills it in.
            Package::Open { kind, count, price } => (kind, String::new(), count, price),
        };
        let counted = if self.text(LineColumn::Quantity).is_empty() {
            LineColumn::Cartons
        } else {
            LineColumn::Quantity
        };
        Some(PastedPackages {
            kind,
            count: self.shown(count, counted),
            content,
            price: self.shown(price, LineColumn::Price),
            amount: if comes_to(count, price, figures.amount) {
                String::new()
            } else {
                self.shown(figures.amount, LineColumn::Amount)
            },
        })
    }

    /// Replaces the written figures of a line by those in single units of the goods and of the currency.
    pub(super) fn fill_in(&self, line: &mut PastedLine, figures: &LineFigures, unit: Unit) {
        line.packages = self.packages(figures);
        let quantity = figures.quantity.map(text);
        let is_converted = quantity.as_ref().is_some_and(|quantity| *quantity != line.quantity);
        if quantity.is_some() && (figures.package.is_some() || !line.unit.is_empty()) {
            line.unit = format!("{unit:?}");
        }
        match quantity {
            Some(quantity) => line.quantity = quantity,
            None => append_reason(&mut line.quantity, self.converting_header(LineColumn::Quantity, unit)),
        }
        match figures.amount {
            Some(amount) => line.amount = text(amount),
            None => append_reason(&mut line.amount, self.converting_header(LineColumn::Amount, unit)),
        }
        let value = figures.quantity.and_then(|quantity| price_of(figures, quantity));
        let agrees = line.amount.is_empty() || comes_to(Some(ONE), value, figures.amount);
        // An exact unit price is best. One that would be rounded gives way to the line's amount, unless that
        // contradicts the stated one. Failing both, the price stays as written, marked if it may be for another unit.
        if let Some(price) = unit_price(figures) {
            line.price = text(price);
        } else if let Some(value) = value.filter(|_| agrees) {
            line.price.clear();
            line.amount = text(figures.amount.unwrap_or(value));
        } else {
            let in_row = [self.price_unit(), split_per(self.text(LineColumn::Price)).1];
            let reason = in_row
                .into_iter()
                .find(|per| !per.is_empty())
                .or(self.converting_header(LineColumn::Price, unit))
                .or(self.converting_header(LineColumn::Quantity, unit))
                .or((is_converted || figures.basis.is_some()).then_some("?"));
            append_reason(&mut line.price, reason);
        }
    }
}
