//! Refuses a line that has a quantity and a price but no amount. It may be free, discounted or forgotten. An invoice
//! list has no fields for quantity and price, so they are sought among the columns that the import does not read: two
//! whose product gives the amount of another line of the same invoice.

use super::grouping::position;
use crate::files::rows::group::RowGroup;
use formats::columns::{Columns, is_net_of};
use formats::decimal::Decimal;
use formats::fields::SheetKind;
use formats::table::Table;

/// Two unread columns that may hold quantities and prices.
struct Factors<'a> {
    left: &'a [Decimal],
    right: &'a [Decimal],
    /// Their headers name them as quantity and price.
    is_named: bool,
}

impl Factors<'_> {
    fn product(&self, row: usize) -> Decimal {
        self.left[row].times(self.right[row])
    }

    /// Whether the amount of a row is that of its own line. Only headers can show that a smaller one is discounted.
    fn explains(&self, row: usize, amount: Decimal) -> bool {
        let product = self.product(row).abs();
        product != Decimal::ZERO && (is_net_of(product, amount) || (self.is_named && amount.abs() < product))
    }

    /// Whether several rows have a product, and these products together are the net of `total`.
    fn adds_up_to(&self, rows: &[usize], total: Decimal) -> bool {
        let products = || rows.iter().map(|row| self.product(*row));
        products().filter(|product| *product != Decimal::ZERO).count() > 1 && is_net_of(products().sum(), total)
    }
}

/// Every pair of unread numeric columns; only the pairs named as quantity and price, if there are any.
fn all_factors<'a>(table: &Table, columns: &'a Columns<'_>) -> Vec<Factors<'a>> {
    let operands = columns.operands();
    let fields = |column: usize| SheetKind::Orders.fields_of(&table.headers[column]);
    let mut all = Vec::new();
    for (index, &(first, left)) in operands.iter().enumerate() {
        for &(second, right) in &operands[..index] {
            let named = [fields(first), fields(second)].concat();
            let is_named = named.contains(&"quantity") && named.contains(&"price");
            all.push(Factors { left, right, is_named });
        }
    }
    if all.iter().any(|factors| factors.is_named) {
        all.retain(|factors| factors.is_named);
    }
    all
}

pub(super) fn refuse(table: &Table, columns: &Columns<'_>, groups: &mut [RowGroup<'_>]) {
    let Some(amounts) = columns.numbers_of("amount") else {
        return;
    };
    let all = all_factors(table, columns);
    for group in groups {
        if group.rows.iter().all(|row| row.cell("amount").is_some()) {
            continue;
        }
        let rows = Vec::from_iter(group.rows.iter().map(|row| position(table, row)));
        let stated = || rows.iter().copied().filter(|row| amounts[*row] != Decimal::ZERO);
        // Some lists give the invoice's total in one of its rows.
        let total: Decimal = stated().map(|row| amounts[row]).sum();
        if stated().count() == 1 && all.iter().any(|factors| factors.adds_up_to(&rows, total)) {
            continue;
        }
        let Some(factors) = all
            .iter()
            .find(|factors| stated().any(|row| factors.explains(row, amounts[row])))
        else {
            continue;
        };
        for (row, index) in group.rows.iter_mut().zip(&rows) {
            if row.cell("amount").is_none() && factors.product(*index) != Decimal::ZERO {
                row.add_error("amount", "", "import.line-amount-empty");
            }
        }
    }
}
