//! Tests an unread column of numbers against the amounts of invoices.

use super::{Columns, is_near};
use crate::currencies::Currency;
use crate::decimal::Decimal;
use crate::fields::Header;
use crate::spelling::tokenize;
use std::collections::BTreeMap;

/// Usual rates of VAT, in thousandths. 25% is left out, since a deposit of a fifth would pass for it.
const VAT_RATES: [i64; 19] = [
    0, 30, 50, 55, 60, 70, 80, 81, 90, 100, 130, 170, 190, 200, 210, 220, 230, 240, 270,
];
/// Figures that never reach this fraction of their invoices are days, counts or rates.
const SMALLEST_SHARE: u32 = 20;

/// Whether `gross` is `net`, with or without a usual rate of VAT.
pub fn is_net_of(net: Decimal, gross: Decimal) -> bool {
    VAT_RATES
        .iter()
        .any(|rate| is_near(net.times(Decimal::from_minor(1000 + rate, 3)), gross))
}

/// Whether a rate, which is rounded and may be that of 100 units, turns one amount into the other.
fn converts(rate: Decimal, a: Decimal, b: Decimal) -> bool {
    let gives = |from: Decimal, rate: Decimal, to: Decimal| {
        let error = from.times(rate).abs().abs_diff(to.abs());
        error <= to.abs().times(Decimal::from_minor(1, 3)) + Decimal::from_minor(1, 2)
    };
    let rates = [rate, rate.times(Decimal::from_minor(1, 2))];
    rates.into_iter().any(|rate| gives(a, rate, b) || gives(b, rate, a))
}

impl Columns<'_> {
    /// The rows whose debt the column may change: as their amount in another currency, or as what is paid or open.
    pub(super) fn doubtful_amounts(&self, column: usize) -> Option<Vec<usize>> {
        let own = self.numbers(column)?;
        if self.closes_balance(own) {
            return self.rows_where(|row| own[row] != Decimal::ZERO);
        }
        if self.is_unrelated(column) || self.is_age_band(column) || self.holds_flags(column) {
            return None;
        }
        let mapped = ["amount", "balance"]
            .into_iter()
            .filter_map(|field| self.column_of(field));
        let read: Vec<(usize, &[Decimal])> = mapped.filter_map(|read| Some((read, self.numbers(read)?))).collect();
        let is_foreign = self.is_named(column, "foreign");
        if !is_foreign && read.iter().any(|(_, amounts)| self.follows_from(own, amounts)) {
            return None;
        }
        if let Some(rows) = read.iter().find_map(|(read, _)| self.converted_rows(column, *read)) {
            return Some(rows);
        }
        let (read, amounts) = *read.first()?;
        let has_own_currency = self.currency_in_header(column).is_some_and(|currency| {
            let stated = self.texts_of("currency").into_iter().filter_map(Currency::parse);
            stated
                .chain(self.currency_in_header(read))
                .any(|stated| !stated.fits(currency.likeliest()))
        });
        if has_own_currency || self.has_any(&["balance", "foreign_balance"]) || !self.holds_money(column, own, amounts)
        {
            return None;
        }
        let is_part = |row: usize| amounts[row] == Decimal::ZERO || own[row].abs() <= amounts[row].abs();
        let is_gross = |row: usize| is_net_of(amounts[row], own[row]);
        let may_matter = self.rows().all(is_part) || (self.rows().all(is_gross) && !self.has_any(&["tax"]));
        // If it holds what is open, its empty cells matter most.
        may_matter.then(|| self.rows().collect())
    }

    /// Whether these figures are what the amount less the payments lacks to give the open amount.
    pub(super) fn closes_balance(&self, own: &[Decimal]) -> bool {
        let [Some(amount), Some(paid), Some(balance)] =
            ["amount", "paid", "balance"].map(|field| self.numbers_of(field))
        else {
            return false;
        };
        let closes = |row: usize| is_near(amount[row] - paid[row].abs() - own[row].abs(), balance[row]);
        !self.has_any(&["credited", "deposit"])
            && own.iter().any(|own| *own != Decimal::ZERO)
            && self.rows().all(closes)
    }

    /// `31-60` or `> 90`.
    fn is_age_band(&self, column: usize) -> bool {
        let is_limit = |word: &String| word.parse::<u16>().is_ok_and(|days| (14..=366).contains(&days));
        let header = &self.table.headers[column];
        !header.contains('%') && tokenize(header).iter().any(is_limit)
    }

    fn holds_money(&self, column: usize, own: &[Decimal], amounts: &[Decimal]) -> bool {
        let is_sizeable = |row: usize| own[row].abs().times(SMALLEST_SHARE.into()) > amounts[row].abs();
        let counts_rows = own.len() > 1 && own.windows(2).all(|pair| pair[1] - pair[0] == Decimal::from(1));
        self.rows().any(is_sizeable) && !counts_rows && !self.holds_codes(column)
    }

    /// Whether the column repeats the amounts, or holds their tax, net amount, rest or lines.
    fn follows_from(&self, own: &[Decimal], amounts: &[Decimal]) -> bool {
        let rest = |row: usize| amounts[row].abs() - own[row].abs();
        let mut parts = ["tax", "paid", "balance"]
            .into_iter()
            .filter_map(|field| self.numbers_of(field));
        self.rows().all(|row| is_net_of(own[row], amounts[row]))
            || self
                .rows()
                .all(|row| rest(row) >= Decimal::ZERO && is_net_of(rest(row), amounts[row]))
            || parts.any(|part| self.rows().all(|row| is_near(rest(row), part[row])))
            || self.holds_lines(own, amounts)
    }

    fn holds_lines(&self, own: &[Decimal], amounts: &[Decimal]) -> bool {
        let mut invoices = BTreeMap::new();
        let mut current = "";
        for (row, number) in self.texts_of("number").into_iter().enumerate() {
            if !number.is_empty() {
                current = number;
            }
            let (sum, _) = invoices.entry(current).or_insert((Decimal::ZERO, amounts[row]));
            *sum = *sum + own[row];
        }
        invoices.into_values().all(|(sum, amount)| is_net_of(sum, amount))
    }

    fn currency_in_header(&self, column: usize) -> Option<Currency> {
        Currency::parse(&Header::parse(&self.table.headers[column]).currency?)
    }

    /// The rows in which the two columns are one amount in two currencies, unless a header says that the `read` one is
    /// the invoice's. Rates are quoted in both directions, so arithmetic cannot say that.
    fn converted_rows(&self, column: usize, read: usize) -> Option<Vec<usize>> {
        if self.has_any(&["foreign_amount", "foreign_balance"]) || self.is_named(read, "foreign") {
            return None;
        }
        let own = self.numbers(column)?;
        let amounts = self.numbers(read)?;
        let currencies = self.texts_of("currency");
        let own_currency = self.currency_in_header(column);
        let read_currency = self.currency_in_header(read);
        let rows = self.rows_where(|row| {
            let may_be_meant = Currency::parse(currencies[row]).is_some_and(|stated| {
                let fits = |named: Currency| stated.fits(named.likeliest());
                own_currency.is_none_or(fits) && !read_currency.is_some_and(fits)
            });
            may_be_meant && own[row] != Decimal::ZERO && !is_near(own[row], amounts[row])
        })?;
        let is_steady = |rate: &dyn Fn(usize) -> Decimal| {
            let mut first = BTreeMap::new();
            for row in &rows {
                first.entry(currencies[*row]).or_insert_with(|| rate(*row));
            }
            self.rows().filter(|row| amounts[*row] != Decimal::ZERO).all(|row| {
                let usual = first.get(currencies[row]);
                usual.is_none_or(|usual| rate(row).abs_diff(*usual) <= usual.times(Decimal::from_minor(15, 2)))
            })
        };
        let has_rate = self.operands().into_iter().any(|(other, rates)| {
            other != column
                && rows.iter().all(|row| converts(rates[*row], own[*row], amounts[*row]))
                && rows.iter().any(|row| rates[*row] < own[*row].abs())
        });
        let is_converted = (has_rate || self.is_named(column, "foreign") || self.holds_money(column, own, amounts))
            && is_steady(&|row| Decimal::from(1000).pro_rata(own[row], amounts[row]).abs());
        is_converted.then_some(rows)
    }
}
