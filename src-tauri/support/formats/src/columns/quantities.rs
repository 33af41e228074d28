//! Tests an unread column of numbers against the quantities and prices of orders, lots and packing lists.

use super::{Columns, is_near};
use crate::decimal::Decimal;
use crate::fields::SheetKind;

impl Columns<'_> {
    /// The rows that differ, if the column agrees with at least as many.
    fn exceptions(&self, own: &[Decimal], expected: &dyn Fn(usize) -> Decimal) -> Option<Vec<usize>> {
        let stated = self.rows_where(|row| own[row] != Decimal::ZERO && expected(row) != Decimal::ZERO)?;
        let (same, others): (Vec<usize>, Vec<usize>) =
            stated.into_iter().partition(|row| is_near(own[*row], expected(*row)));
        (!others.is_empty() && same.len() >= others.len()).then_some(others)
    }

    /// The rows in which the column is not `read`, if it is `derived` in all.
    fn changed_rows(
        &self,
        own: &[Decimal],
        read: &dyn Fn(usize) -> Decimal,
        derived: &dyn Fn(usize) -> Decimal,
    ) -> Option<Vec<usize>> {
        if !self.rows().all(|row| is_near(own[row], derived(row))) {
            return None;
        }
        self.rows_where(|row| own[row] != Decimal::ZERO && !is_near(own[row], read(row)))
    }

    /// The other unread columns of numbers that may be a factor or a deduction.
    fn modifiers(&self, column: usize) -> Vec<&[Decimal]> {
        let operands = self.operands().into_iter();
        let others = operands.filter(|(other, _)| *other != column && !self.is_unrelated(*other));
        others.map(|(_, values)| values).collect()
    }

    /// The lines that the column shows not to cost their quantity times their price, as their amount or as the discount
    /// that leads to it. The reader checks an amount that is mapped.
    pub(super) fn doubtful_line_amounts(&self, column: usize) -> Option<Vec<usize>> {
        if self.has_any(&[
            "amount",
            "gross_amount",
            "total",
            "discount",
            "discount_amount",
            "surcharge",
            "price_unit",
        ]) {
            return None;
        }
        let own = self.numbers(column)?;
        let quantities = self.numbers_of("quantity")?;
        let prices = self.numbers_of("price")?;
        let read = |row: usize| quantities[row].times(prices[row]);
        let discounted = |amounts: &[Decimal], percent: &[Decimal]| {
            self.changed_rows(amounts, &read, &|row| {
                read(row) - read(row).pro_rata(percent[row], 100.into())
            })
        };
        let modifiers = self.modifiers(column);
        if let Some(rows) = modifiers.iter().find_map(|amounts| discounted(amounts, own)) {
            return Some(rows);
        }
        if modifiers.iter().any(|percent| discounted(own, percent).is_some()) {
            return None;
        }
        let price = self.column_of("price")?;
        let has_basis = self.table.headers[price].contains(['1', '百', '千'])
            || self.sample(price).any(|cell| cell.text.contains('/'));
        let priced_per = |count: u32| self.changed_rows(own, &read, &|row| read(row).pro_rata(1.into(), count.into()));
        let scaled = [100, 1000]
            .into_iter()
            .filter(|_| !has_basis && own.len() > 1)
            .find_map(priced_per);
        scaled.or_else(|| self.exceptions(own, &read))
    }

    /// The rows in which the column may be the true quantity: what is left of a lot, or what its packages hold.
    pub(super) fn doubtful_quantities(&self, column: usize) -> Option<Vec<usize>> {
        let own = self.numbers(column)?;
        let Some(quantities) = self.numbers_of("quantity") else {
            let cartons = self.numbers_of("cartons")?;
            let contents = self.numbers_of("per_carton")?;
            return self.exceptions(own, &|row| cartons[row].times(contents[row]));
        };
        let read = |row: usize| quantities[row];
        self.modifiers(column).into_iter().find_map(|other| {
            let is_count =
                other.iter().all(|count| count.rounded(0) == *count) && self.rows().any(|row| other[row] != own[row]);
            let contents = self.changed_rows(own, &read, &|row| read(row).times(other[row]));
            let rest = self.changed_rows(own, &read, &|row| read(row) - other[row]);
            contents
                .filter(|_| is_count)
                .or(rest.filter(|_| self.kind == SheetKind::Lots))
        })
    }
}
