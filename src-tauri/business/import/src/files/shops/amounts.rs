//! Reads the amounts of an order, and divides its total into goods, shipping, VAT and duties. Shops differ in whether
//! prices include VAT and discounts, so the reading that comes nearest to the stated total wins. All amounts are in
//! minor units.

use super::lines::{Line, labelled_item};
use super::sheet::OrderRows;
use formats::currencies;
use formats::currencies::money_text;
use formats::table::Cell;
use formats::values::{self, DecimalMark};
use std::collections::BTreeMap;
use systems::shared::money::minor_digits;
use trade::consumers::types::ShopAmounts;
use trade::pricing::apportion;

/// In minor units. No sum of a file's amounts overflows.
const MAX_AMOUNT: i64 = 100_000_000_000;

/// How the stated tax relates to the prices and the total.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Vat {
    Included,
    Added,
    /// The marketplace collects it, and leaves it out of the total.
    Apart,
}

/// The amounts of a whole order as the file states them.
struct Stated {
    goods: i64,
    line_discounts: i64,
    order_discount: i64,
    freight: i64,
    freight_discount: i64,
    freight_tax: i64,
    tax: i64,
    duties: i64,
    charges: i64,
    total: Option<i64>,
}

impl Stated {
    fn sum(&self, discount: i64, vat: Vat) -> i64 {
        let tax = if vat == Vat::Added { self.tax } else { 0 };
        self.goods - discount + self.freight - self.freight_discount + tax + self.duties + self.charges
    }

    /// Some exports drop refunded pieces from the lines, but keep them in the total and the VAT. If the order adds up
    /// only on that assumption, the refund becomes a charge and its share of the VAT is removed.
    fn without_refunded(self, refunded: i64, modes: &[Vat]) -> Self {
        let Some(total) = self.total.filter(|total| (1..*total).contains(&refunded)) else {
            return self;
        };
        let shares = apportion(self.tax, &[total - refunded, refunded]);
        let rest = Self {
            tax: shares.first().copied().unwrap_or(self.tax),
            charges: self.charges + refunded,
            ..self
        };
        let adds_up = |stated: &Self, modes: &[Vat]| {
            let (discount, vat) = stated.reading(modes);
            stated.sum(discount, vat) == total
        };
        let fits = modes.contains(&Vat::Included) && adds_up(&rest, &[Vat::Included]);
        if fits && !adds_up(&self, modes) { rest } else { self }
    }

    /// The discount and the treatment of VAT with which the parts come nearest to the total. An order's discount may
    /// come on top of its lines' discounts, include them, or be deducted from the prices already.
    fn reading(&self, modes: &[Vat]) -> (i64, Vat) {
        let lines = self.line_discounts;
        let order = self.order_discount;
        let discounts = [lines + order, lines.max(order), lines];
        let readings = modes.iter().flat_map(|vat| discounts.map(|discount| (discount, *vat)));
        let distance = |(discount, vat): &(i64, Vat)| {
            let gap = self.total.map_or(0, |total| total - self.sum(*discount, *vat));
            // VAT counts as collected by the marketplace only if the total then matches exactly.
            if gap != 0 && *vat == Vat::Apart {
                i64::MAX
            } else {
                gap.abs()
            }
        };
        readings.min_by_key(distance).unwrap_or((lines, Vat::Included))
    }
}

impl OrderRows<'_> {
    /// A cell's amount multiplied by `times`, in minor units. Discounts and refunds may have either sign, and charges
    /// may be negative. Any other negative or unreadable amount refuses the order and counts as 0.
    pub(super) fn money(&self, row: u32, field: &str, cell: &Cell, times: u32, currency: &str) -> Option<i64> {
        let text = values::to_half_width(&cell.text);
        let (is_negative, _, digits) = currencies::split_signed(&text);
        let digits = digits.trim_start_matches('+');
        let mark = values::decimal_mark_of(digits).or(self.export.decimal_mark);
        let mark = mark.or((!digits.contains(['.', ','])).then_some(DecimalMark::Dot));
        let number = if cell.is_numeric {
            values::stored_decimal(digits)
        } else {
            values::parse_machine_number(digits).or_else(|| values::parse_decimal(digits, mark?))
        };
        let amount = number.and_then(|number| {
            let exact = i128::from(number.digits) * i128::from(times) * 10_i128.pow(minor_digits(currency).into());
            let unit = 10_i128.pow(number.scale.into());
            i64::try_from((exact + unit / 2) / unit)
                .ok()
                .filter(|amount| *amount <= MAX_AMOUNT)
        });
        match amount {
            Some(amount) if !is_negative || amount == 0 || field.ends_with("discount") || field == "refunded" => {
                Some(amount)
            }
            Some(amount) if field == "charges" => Some(-amount),
            _ => {
                self.refuse(row, field, &cell.text, "import.shop.bad-amount");
                Some(0)
            }
        }
    }

    pub(super) fn sum(&self, row: u32, field: &str, cells: &[Cell], currency: &str) -> Option<i64> {
        cells
            .iter()
            .filter_map(|cell| self.money(row, field, cell, 1, currency))
            .reduce(|sum, amount| sum + amount)
    }

    /// An amount of the whole order. Its other rows repeat it, or have nothing or 0.
    pub(super) fn once(&self, field: &str, currency: &str) -> Option<i64> {
        let amounts = self
            .rows
            .iter()
            .filter_map(|row| self.sum(row.0, field, &self.export.cells(row, field), currency));
        amounts.max_by_key(|amount| amount.abs())
    }

    /// None if the export does not report refunds.
    pub(super) fn refunded(&self, currency: &str) -> Option<i64> {
        let listed = self.text("refunds").unwrap_or_default();
        let amounts = listed
            .split(';')
            .filter_map(|refund| labelled_item(refund).remove("amount"));
        let cells: Vec<Cell> = amounts.map(|amount| Cell::from_text(&amount)).collect();
        let refunded = self
            .once("refunded", currency)
            .or(self.sum(self.first_row, "refunded", &cells, currency));
        refunded.or((self.export.has("refunded") || self.export.has("refunds")).then_some(0))
    }

    fn stated(&self, lines: &[Line], currency: &str) -> Stated {
        let once = |field: &str| self.once(field, currency);
        // The order's own column, or else the sum of the lines' shares, such as `line_freight`.
        let all = |field: &str| {
            let of_line = format!("line_{field}");
            let amounts = self
                .rows
                .iter()
                .filter_map(|row| self.sum(row.0, field, &self.export.cells(row, &of_line), currency));
            once(field).unwrap_or_else(|| amounts.sum())
        };
        let freight_tax = all("freight_tax");
        Stated {
            goods: once("subtotal").unwrap_or_else(|| lines.iter().filter_map(|line| line.amount).sum()),
            line_discounts: lines.iter().map(|line| line.discount).sum(),
            order_discount: all("order_discount"),
            freight: all("freight"),
            freight_discount: all("freight_discount"),
            freight_tax,
            tax: once("total_tax").unwrap_or_else(|| freight_tax + lines.iter().map(|line| line.tax).sum::<i64>()),
            duties: all("duties"),
            charges: all("charges"),
            total: once("total"),
        }
    }

    /// The treatments of VAT that the layout allows, the preferred one first.
    fn vat_modes(&self, currency: &str) -> &'static [Vat] {
        let layout = self.export.layout;
        // A layout with neither trait may have net or gross prices.
        if layout.has_trait("vat-added") {
            &[Vat::Added, Vat::Apart]
        } else if !layout.has_trait("vat-included") {
            &[Vat::Included, Vat::Added]
        } else if matches!(currency, "USD" | "CAD") {
            // North America's sales tax is never in a price.
            &[Vat::Added]
        } else {
            &[Vat::Included]
        }
    }

    /// What the order's amounts come to, in the reading nearest to its total.
    pub(super) fn sum_of_parts(&self, lines: &[Line], currency: &str) -> i64 {
        let stated = self.stated(lines, currency);
        let (discount, vat) = stated.reading(self.vat_modes(currency));
        stated.sum(discount, vat)
    }

    /// Gives each line its net amount and VAT, so that all parts add up to the file's total. None if it has no prices.
    pub(super) fn reconcile(&self, lines: &mut [Line], currency: &str) -> Option<ShopAmounts> {
        let stated = self.stated(lines, currency);
        let has_prices = lines.iter().all(|line| line.amount.is_some());
        if lines.is_empty() || (!has_prices && stated.total.is_none()) {
            return None;
        }
        let stated = stated.without_refunded(self.refunded(currency).unwrap_or_default(), self.vat_modes(currency));
        let (discount, vat) = stated.reading(self.vat_modes(currency));
        let total = stated.total.unwrap_or(stated.sum(discount, vat));
        let mut goods = stated.goods - discount;
        let mut freight = stated.freight - stated.freight_discount;
        // A code for free shipping is among the order's discounts.
        let shifted = self
            .once("discounted_subtotal", currency)
            .map_or(0, |subtotal| (subtotal - goods).min(freight).min(discount).max(0));
        goods += shifted;
        freight -= shifted;
        let gap = total - stated.sum(discount, vat);
        // Each piece's price may be rounded by half a minor unit.
        let rounding = 1 + lines.iter().map(|line| i64::from(line.sold.quantity)).sum::<i64>() / 2;
        // Without prices or a subtotal, the goods are whatever the total leaves.
        let is_explained = gap.abs() <= rounding || (!has_prices && stated.goods == 0);
        if is_listed_twice(lines, gap < -rounding) {
            self.refuse(self.first_row, "", &self.number, "import.shop.listed-twice");
        } else if !is_explained {
            let code = if gap < 0 {
                "import.shop.total-lower"
            } else {
                "import.shop.total-higher"
            };
            self.warn("total", &money_text(gap.abs(), currency), code);
        }
        // A lower total counts as an unstated discount. An unexplained surplus is no goods, and ends up in `other`.
        if is_explained || gap < 0 {
            goods += gap;
        }
        // A discount beyond the value of the goods comes off the freight.
        freight = (freight + goods.min(0)).max(0);
        goods = goods.max(0);
        if !has_prices && lines.len() > 1 {
            self.warn("", "", "import.shop.no-line-prices");
        }
        let weight = |line: &Line| match line.amount {
            Some(amount) if has_prices => amount - line.discount,
            _ => line.sold.quantity.into(),
        };
        let mut parts = apportion(goods, &lines.iter().map(weight).collect::<Vec<_>>());
        parts.push(freight);
        let taxes = tax_shares(&stated, vat, lines, &parts);
        let net = |at: usize| parts[at] - if vat == Vat::Included { taxes[at] } else { 0 };
        for (at, line) in lines.iter_mut().enumerate() {
            line.sold.net = net(at);
            line.sold.vat = taxes[at];
        }
        let shipping = net(lines.len());
        let net = (0..lines.len()).map(net).sum::<i64>();
        let vat = taxes.iter().sum::<i64>();
        let hidden_discount = if is_explained { 0 } else { (-gap).max(0) };
        Some(ShopAmounts {
            net,
            discount: discount.max(stated.order_discount) + stated.freight_discount + hidden_discount,
            shipping,
            vat,
            duties: stated.duties,
            other: total - net - shipping - vat - stated.duties,
            total,
        })
    }
}

/// Whether all lines are repeated, as in two exports pasted together, and either their keys or the total show it.
fn is_listed_twice(lines: &[Line], exceeds_total: bool) -> bool {
    let mut counts = BTreeMap::<_, u32>::new();
    for Line { sold, .. } in lines {
        *counts
            .entry((&sold.line_id, &sold.sku, &sold.title, sold.quantity))
            .or_default() += 1;
    }
    counts
        .iter()
        .all(|((id, ..), count)| *count > 1 && (exceeds_total || id.is_some()))
}

/// The VAT in or on each of `parts`, which are the lines and then the freight, after discounts.
fn tax_shares(stated: &Stated, vat: Vat, lines: &[Line], parts: &[i64]) -> Vec<i64> {
    let own: Vec<i64> = lines.iter().map(|line| line.tax).chain([stated.freight_tax]).collect();
    let has_own = lines.iter().any(|line| line.tax > 0);
    match vat {
        Vat::Apart => vec![0; parts.len()],
        Vat::Added => apportion(stated.tax, if has_own { &own } else { parts }),
        // Amazon states the VAT in a price before its promotion.
        Vat::Included if has_own => {
            let prices = lines
                .iter()
                .map(|line| line.amount.unwrap_or_default())
                .chain([stated.freight]);
            let share =
                |((tax, part), price): ((&i64, &i64), i64)| apportion(*tax, &[*part, price - part])[0].min(*part);
            own.iter().zip(parts).zip(prices).map(share).collect()
        }
        Vat::Included => apportion(stated.tax.min(parts.iter().sum()), parts),
    }
}
