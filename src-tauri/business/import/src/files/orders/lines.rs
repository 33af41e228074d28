//! Reads a line of an order: its product, quantity and price, with its discount, surcharge and tax. The row's stated
//! amount is the check on all the rest: it chooses among the readings of an ambiguous discount, and a row whose figures
//! cannot give it is refused.

use super::adjustments::{Adjustment, Base, ImpliedTax, rate_of_tax};
use crate::files::field_values::{self, FieldValues};
use crate::files::products::catalog::Product;
use crate::files::rows::money::{ONE, fraction, is_among};
use crate::files::rows::parser::RowParser;
use crate::files::rows::selling_unit::PriceBasis;
use formats::cell_value::{self, ImportValue};
use formats::fields::TaxBasis;
use systems::shared::goods::Quantity;
use systems::shared::money::{Bps, minor_digits};
use trade::pricing::unit_price::UnitPrice;
use trade::pricing::{CommercialLine, Discount, SellingUnit, SellingUnitKind};

const FREE_WORDS: &str = "free freeofcharge foc nocharge gratis kostenlos kostenfrei ohneberechnung 免费 赠送 赠品";
/// Words in the header of a price from which the discount is taken already. ERPNext calls that price the rate.
const DISCOUNTED_WORDS: &str = "rateitems netrate netprice netunitprice discount rabatt 折后 成交 实际";

/// How the rows of one order state their prices.
#[derive(Clone, Copy)]
pub(in crate::files) struct PriceColumns<'a> {
    pub(in crate::files) currency: &'a str,
    pub(in crate::files) includes_tax: bool,
    /// The other side, as written.
    pub(in crate::files) firm: &'a str,
    /// A column of amounts that holds the order's total.
    pub(in crate::files) total_field: &'static str,
}

/// A row of an order.
#[derive(Clone)]
pub(in crate::files) struct Line {
    /// Its row of the sheet.
    pub(in crate::files) row: u32,
    pub(in crate::files) product: Product,
    pub(in crate::files) agreed: CommercialLine,
    /// In minor units.
    pub(in crate::files) surcharge: i64,
}

pub(in crate::files) fn change_value(change: Discount, currency: &str) -> ImportValue {
    match change {
        Discount::Rate(rate) => {
            ImportValue::Text(format!("{}%", formats::decimal::Decimal::from_minor(rate.0.into(), 2)))
        }
        Discount::Amount(amount) => cell_value::money_value(amount, currency),
    }
}

impl Line {
    /// Its price after its discount, in minor units.
    pub(in crate::files) fn total(&self, currency: &str) -> Option<i64> {
        let line = &self.agreed;
        if line.free {
            return Some(0);
        }
        let sold = line
            .selling_unit
            .as_ref()
            .and_then(|unit| unit.value_of(&line.quantity, currency));
        let value = line
            .amount
            .or(sold)
            .or_else(|| line.price?.times(&line.quantity, currency))?;
        let base = Base {
            currency,
            value,
            count: ONE,
        };
        Some(value - base.size_of(line.discount))
    }

    pub(in crate::files) fn values(&self, currency: &str) -> FieldValues {
        let line = &self.agreed;
        let money = |amount| cell_value::money_value(amount, currency);
        let carton = line
            .selling_unit
            .as_ref()
            .filter(|unit| unit.kind == SellingUnitKind::Carton);
        let cartons = carton.and_then(|carton| carton.whole_count(&line.quantity));
        field_values::collect(vec![
            ("customer_article", line.customer_article.clone().map(ImportValue::Text)),
            (
                "cartons",
                cartons.map(|count| ImportValue::Number((count / ONE).to_string())),
            ),
            (
                "per_carton",
                carton.map(|carton| cell_value::quantity_value(&carton.content)),
            ),
            ("product", Some(ImportValue::Text(self.product.label.clone()))),
            ("quantity", Some(cell_value::quantity_value(&line.quantity))),
            ("unit", Some(ImportValue::Unit(line.quantity.unit))),
            (
                "price",
                line.price.map(|price| ImportValue::Number(price.to_text(currency))),
            ),
            (
                "discount",
                line.discount.map(|discount| change_value(discount, currency)),
            ),
            ("surcharge", (self.surcharge > 0).then(|| money(self.surcharge))),
            (
                "tax_rate",
                line.vat_rate.map(|rate| change_value(Discount::Rate(rate), currency)),
            ),
            ("amount", self.total(currency).map(money)),
        ])
    }

    /// Adds the quantity of another row of its product.
    pub(in crate::files) fn add(&mut self, other: &Self) {
        let own = &mut self.agreed;
        let other = &other.agreed;
        let unit = own.quantity.unit;
        let sum = own
            .quantity
            .millionths_in(unit)
            .saturating_add(other.quantity.millionths_in(unit));
        own.quantity = Quantity::from_millionths(sum, unit);
        own.amount = own.amount.zip(other.amount).map(|(a, b)| a.saturating_add(b));
    }
}

fn says_free(row: &RowParser<'_>, field: &str) -> bool {
    row.cell(field).is_some_and(|cell| is_among(FREE_WORDS, &cell.text))
}

/// Whether a price cell or the column `free` marks the goods as free of charge. The user is asked about an unknown
/// flag.
fn is_free(row: &mut RowParser<'_>) -> bool {
    let flag = row
        .given_text("free")
        .filter(|text| !is_among("no n nein falsch 0 否", text));
    ["price", "gross_price", "amount", "discount", "free"]
        .iter()
        .any(|field| says_free(row, field))
        || flag.is_some_and(|text| {
            is_among("yes y true ja j wahr x 1 是", &text)
                || row.ask("free", "free", &text, &["yes", "no"]).as_deref() == Some("yes")
        })
}

/// A row's price for its quantity.
struct Priced<'a> {
    field: &'static str,
    base: Base<'a>,
    /// None if it has more than four decimals; the line then has only its exact amount.
    unit_price: Option<UnitPrice>,
    /// How far an amount may be off because the price was rounded, in minor units.
    rounding: u64,
    /// None for a lump sum.
    written: Option<WrittenPrice>,
}

#[derive(Clone, Copy)]
struct WrittenPrice {
    /// In millionths.
    price: i64,
    basis: PriceBasis,
}

/// The selling unit of a finished line. It gets the written price if that gives the line's value.
fn read_selling_unit(
    row: &mut RowParser<'_>,
    line: &CommercialLine,
    written: Option<WrittenPrice>,
    currency: &str,
) -> Option<SellingUnit> {
    let mut unit = row.selling_unit(written.map(|written| written.basis), line.quantity.unit)?;
    let WrittenPrice { price, basis } = match written {
        Some(written) if line.price.is_none() => written,
        _ => return Some(unit),
    };
    let (units, prices) = basis.units;
    let of_one = fraction(unit.size(), prices, units).and_then(|share| fraction(price, share, 100 * ONE));
    unit.price = of_one.map(UnitPrice);
    if unit.value_of(&line.quantity, currency) != line.amount {
        unit.price = None;
    }
    Some(unit)
}

fn read_price<'a>(row: &mut RowParser<'_>, quantity: &Quantity, columns: PriceColumns<'a>) -> Option<Priced<'a>> {
    let fields: &[&'static str] = if columns.includes_tax {
        &["gross_price", "price", "list_price"]
    } else {
        &["price", "list_price"]
    };
    let field = fields
        .iter()
        .copied()
        .find(|field| row.given_text(field).is_some() && !says_free(row, field))?;
    let currency = columns.currency;
    let (price, _) = row.parse_money(field, currency, 6)?;
    let basis = row.order_price_basis(field, price, quantity, columns.firm)?;
    let (units, prices) = basis.units;
    let calculate = || {
        let count = i128::from(quantity.millionths()?).checked_mul(prices)?;
        let divisor = units.checked_mul(10_i128.pow(u32::from(12 - minor_digits(currency))))?;
        // A unit price has four decimals, two fewer than the millionths that were read.
        let is_exact = i128::from(price).checked_mul(prices)? % (units * 100) == 0;
        Some(Priced {
            field,
            base: Base {
                currency,
                value: fraction(price, count, divisor)?,
                count: fraction(count, 1, units)?,
            },
            unit_price: fraction(price, prices, units * 100).filter(|_| is_exact).map(UnitPrice),
            rounding: fraction(50, count, divisor)?.unsigned_abs(),
            written: Some(WrittenPrice { price, basis }),
        })
    };
    let priced = calculate();
    if priced.is_none() {
        row.add_error(field, &row.text(field)?, "import.bad-number");
    }
    priced
}

/// A row's amounts in minor units, without and with tax. One whose header does not say which is `plain`.
struct Amounts {
    net: Option<i64>,
    gross: Option<i64>,
    plain: Option<i64>,
}

impl Amounts {
    fn read(row: &mut RowParser<'_>, columns: PriceColumns<'_>) -> Self {
        let mut read = |field: &'static str| {
            if field == columns.total_field || says_free(row, field) {
                return None;
            }
            let (amount, _) = row.parse_money(field, columns.currency, minor_digits(columns.currency))?;
            Some(amount)
        };
        let amount = read("amount");
        let gross = read("gross_amount");
        let (net, gross, plain) = match row.tax_basis("amount") {
            Some(TaxBasis::Gross) => (None, amount, None),
            // "Gross" may also mean "before the discount". It means "with tax" if the row has a tax, or has no
            // discount.
            _ if gross.is_some()
                && (row.cell("tax_rate").or(row.cell("tax")).is_some()
                    || row.cell("discount").or(row.cell("discount_amount")).is_none()) =>
            {
                (amount, gross, None)
            }
            _ => (None, None, amount.or(gross)),
        };
        Self { net, gross, plain }
    }

    /// What the line may come to on the tax basis of its price.
    fn expected(&self, tax: Option<Discount>, includes_tax: bool) -> Vec<i64> {
        let converted = |amount: i64| match (tax?, includes_tax) {
            (Discount::Rate(rate), true) => fraction(amount, 10_000 + rate.0, 10_000),
            (Discount::Rate(rate), false) => fraction(amount, 10_000, 10_000 + rate.0),
            (Discount::Amount(tax), true) => amount.checked_add(tax),
            (Discount::Amount(tax), false) => amount.checked_sub(tax),
        };
        let (same, other) = if includes_tax {
            (self.gross, self.net)
        } else {
            (self.net, self.gross)
        };
        match same.or(other.map(|other| converted(other).unwrap_or(other))) {
            Some(amount) => vec![amount],
            None => self.plain.into_iter().chain(self.plain.and_then(converted)).collect(),
        }
    }
}

/// Whether the price in `field` looks discounted already: it is a lump sum, stands beside a list price, or its header
/// says so.
fn is_after_discount(row: &RowParser<'_>, field: &str) -> bool {
    field == "amount"
        || (field != "list_price" && (row.cell("list_price").is_some() || row.header_has(field, DISCOUNTED_WORDS)))
}

/// A reading of a row's discount and surcharge that gives its stated amount.
#[derive(Default)]
struct Fit {
    /// The stated amount less the calculated amount, in minor units. It comes from rounding.
    gap: i64,
    discount: Option<Discount>,
    surcharge: Option<Discount>,
}

/// The pair of a discount and a surcharge that comes closest to one of the `expected` amounts, within rounding.
fn best_fit(
    priced: &Priced<'_>,
    discounts: &[Option<Discount>],
    surcharges: &[Option<Discount>],
    expected: &[i64],
    is_converted: bool,
) -> Option<Fit> {
    let base = priced.base;
    let pairs = discounts
        .iter()
        .flat_map(|discount| surcharges.iter().map(move |surcharge| (*discount, *surcharge)));
    let mut fitting = Vec::new();
    for (discount, surcharge) in pairs {
        let result = (base.value - base.size_of(discount)).saturating_add(base.size_of(surcharge));
        // Some systems round the discounted unit price: allow half a minor unit for each unit sold, but at most a
        // twentieth of the discount.
        let rounding = if discount.is_some() {
            (base.count / ONE / 2).min(base.size_of(discount) / 20).unsigned_abs() + 1
        } else {
            priced.rounding
        };
        let near = expected
            .iter()
            .filter(|amount| amount.abs_diff(result) <= rounding + u64::from(is_converted));
        fitting.extend(near.map(|amount| Fit {
            gap: amount - result,
            discount,
            surcharge,
        }));
    }
    fitting.into_iter().min_by_key(|fit| fit.gap.abs())
}

/// Applies the reading of the discount and surcharge that best gives one of the `expected` amounts. It is an error if
/// no reading does. `is_converted` allows one more minor unit, for an amount that may have been converted by its tax.
fn adjust(
    row: &mut RowParser<'_>,
    line: &mut Line,
    priced: &Priced<'_>,
    expected: &[i64],
    is_converted: bool,
) -> Option<()> {
    let base = priced.base;
    let rate_cell = Adjustment::read(row, "discount", base.currency);
    let sum_cell = Adjustment::read(row, "discount_amount", base.currency);
    let surcharge_cell = Adjustment::read(row, "surcharge", base.currency);
    let readings = |cells: &[&Option<Adjustment>]| -> Vec<Option<Discount>> {
        let all = cells.iter().copied().flatten().flat_map(|cell| cell.readings(base));
        all.map(Some).chain([None]).collect()
    };
    let discounts = readings(&[&rate_cell, &sum_cell]);
    let surcharges = readings(&[&surcharge_cell]);
    let best = best_fit(priced, &discounts, &surcharges, expected, is_converted);
    if best.is_none() && !expected.is_empty() {
        let field = if row.cell("amount").is_some() {
            "amount"
        } else {
            "gross_amount"
        };
        row.add_error(field, &row.text(field)?, "import.amount-differs");
        return None;
    }
    let is_confirmed_by_amount = best.is_some();
    let Fit {
        gap,
        mut discount,
        mut surcharge,
    } = best.unwrap_or_default();
    // The stated amount wins: the discount absorbs the gap, or else the amount replaces the unit price.
    if gap.abs() > i64::from(is_converted) {
        if discount.is_some() {
            discount = Some(Discount::Amount(base.size_of(discount) - gap));
        } else {
            line.agreed.price = None;
            line.agreed.amount = Some(base.value + gap);
        }
    }
    // A rate and a sum usually state one discount twice, so one of the sum's first readings must match the rate.
    let matches_sum = |rate: &Discount| {
        sum_cell
            .iter()
            .flat_map(|cell| cell.readings(base))
            .take(4)
            .any(|sum| base.size_of(Some(sum)).abs_diff(base.size_of(Some(*rate))) <= 1)
    };
    if let Some(cell) = rate_cell.as_ref().or(sum_cell.as_ref()).filter(|_| discount.is_none()) {
        // The row has a discount that is not deducted yet. Its amount and its header each hint whether the price
        // includes it; if they disagree, the user is asked.
        let is_included = match (is_confirmed_by_amount, is_after_discount(row, priced.field)) {
            (true, true) => true,
            (false, false) => false,
            _ => row.ask_of_column(cell.field, "discount-included", &["included", "deduct"])? == "included",
        };
        discount = match (is_included, rate_cell.is_some() && sum_cell.is_some()) {
            (true, _) => None,
            (false, false) => Some(cell.decide(row, base)?),
            (false, true) => cell.readings(base).into_iter().find(matches_sum).or_else(|| {
                row.add_error(cell.field, &row.text(cell.field)?, "import.discounts-differ");
                None
            }),
        };
    }
    if let Some(cell) = surcharge_cell.filter(|_| surcharge.is_none()) {
        surcharge = Some(cell.decide(row, base)?);
    }
    line.agreed.discount = if base.size_of(discount) > 0 { discount } else { None };
    line.surcharge = base.size_of(surcharge);
    Some(())
}

/// Applies the discount of a row without a price. The price may come from a price list later, so only a rate is
/// accepted.
fn adjust_unpriced(row: &mut RowParser<'_>, line: &mut CommercialLine, currency: &str) -> Option<()> {
    let base = Base {
        currency,
        value: i64::MAX,
        count: 0,
    };
    for field in ["discount", "discount_amount", "surcharge"] {
        let Some(cell) = Adjustment::read(row, field, currency) else {
            continue;
        };
        match cell.decide(row, base)? {
            rate @ Discount::Rate(_) if field == "discount" => line.discount = Some(rate),
            _ => row.add_error("price", "", "import.missing"),
        }
    }
    Some(())
}

/// The tax rate of a line that is worth `value`. If the row states a tax amount, or both a net and a gross amount, the
/// rate must agree with that, or the row gets an error.
fn tax_rate(
    row: &mut RowParser<'_>,
    tax: Option<Discount>,
    amounts: &Amounts,
    value: i64,
    includes_tax: bool,
) -> Option<Bps> {
    let between = amounts.gross.zip(amounts.net).map(|(gross, net)| gross - net);
    let (rate, sum) = match tax {
        Some(Discount::Rate(rate)) => (Some(rate), between),
        Some(Discount::Amount(sum)) => (None, Some(sum)),
        None => (None, between),
    };
    let Some(sum) = sum else { return rate };
    let net = amounts
        .net
        .unwrap_or(if includes_tax { value.saturating_sub(sum) } else { value });
    // Equal amounts both include the tax.
    let gives_sum = |rate: &Bps| {
        (includes_tax && sum == 0) || fraction(net, rate.0, 10_000).is_some_and(|tax| tax.abs_diff(sum) <= 1)
    };
    let rate = rate.or_else(|| rate_of_tax(sum, net, 1)).filter(gives_sum);
    if rate.is_none() {
        let field = ["tax", "tax_rate", "gross_amount"]
            .into_iter()
            .find(|field| row.cell(field).is_some())?;
        row.add_error(field, &row.text(field)?, "import.tax-differs");
    }
    rate
}

/// The tax and the net figure that a row implies, from its gross and net amounts or else from its gross and net prices.
fn implied_tax(row: &mut RowParser<'_>, amounts: &Amounts, value: Option<i64>, currency: &str) -> Option<ImpliedTax> {
    let net = amounts
        .net
        .or(value.filter(|_| row.cell("discount").or(row.cell("discount_amount")).is_none()));
    let by_amounts = amounts
        .gross
        .or(amounts.plain)
        .zip(net)
        .map(|(gross, net)| ImpliedTax { tax: gross - net, net });
    let by_prices = || {
        row.cell("gross_price")?;
        let (net, _) = row.parse_money("price", currency, 6)?;
        let (gross, _) = row.parse_money("gross_price", currency, 6)?;
        Some(ImpliedTax { tax: gross - net, net })
    };
    by_amounts.filter(|implied| implied.tax > 0).or_else(by_prices)
}

/// A line; `None` if its row has errors.
pub(in crate::files) fn read_line(
    row: &mut RowParser<'_>,
    product: Product,
    columns: PriceColumns<'_>,
) -> Option<Line> {
    let currency = columns.currency;
    let includes_tax = columns.includes_tax;
    row.require(row.quantity_field())?;
    let quantity = row.parse_quantity(row.quantity_field(), product.unit)?;
    let priced = read_price(row, &quantity, columns);
    let amounts = Amounts::read(row, columns);
    let value = priced.as_ref().map(|priced| priced.base.value);
    let implied = implied_tax(row, &amounts, value, currency);
    let tax = row.parse_tax(currency, implied);
    let expected = amounts.expected(tax, includes_tax);
    let free = is_free(row);
    let price = priced.as_ref().and_then(|priced| priced.unit_price);
    let agreed = CommercialLine {
        price,
        amount: value.or(expected.first().copied()).filter(|_| price.is_none()),
        free,
        ..CommercialLine::unpriced(product.subject.clone(), quantity)
    };
    let mut line = Line {
        row: row.line,
        product,
        agreed,
        surcharge: 0,
    };
    if row.has_errors() {
        return None;
    }
    let lump_sum = line.agreed.amount.map(|value| Priced {
        field: "amount",
        base: Base {
            currency,
            value,
            count: line.agreed.quantity.millionths().unwrap_or(ONE),
        },
        unit_price: None,
        rounding: 0,
        written: None,
    });
    let written = priced.as_ref().and_then(|priced| priced.written);
    if !free {
        match priced.or(lump_sum) {
            Some(priced) => adjust(row, &mut line, &priced, &expected, tax.is_some())?,
            None => adjust_unpriced(row, &mut line.agreed, currency)?,
        }
    }
    line.agreed.selling_unit = read_selling_unit(row, &line.agreed, written, currency);
    let charged = line.total(currency).unwrap_or(0).saturating_add(line.surcharge);
    line.agreed.vat_rate = tax_rate(row, tax, &amounts, charged, includes_tax);
    (!row.has_errors()).then_some(line)
}
