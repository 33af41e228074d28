//! Tells the running balance of an account from the open amounts of its invoices.

use super::{Columns, SAMPLE_CELLS, is_near};
use crate::decimal::Decimal;
use crate::table::{Mapping, Table};
use std::collections::{BTreeMap, BTreeSet};

/// Rows, each after the one whose balance it would continue.
type Steps = Vec<(usize, usize)>;

/// A column that is mapped to the open amount and adds up the rows.
pub struct RunningBalance {
    pub column: usize,
    charges: usize,
    credits: Option<usize>,
    /// The mapping tells which rows raise the balance and which lower it.
    pub(super) has_signs: bool,
}

impl RunningBalance {
    /// Reads the columns that it adds up in its place.
    pub fn correct(&self, table: &Table, mapping: &mut Mapping) {
        mapping.columns.remove(&table.headers[self.column]);
        for (column, field) in [(Some(self.charges), "amount"), (self.credits, "credited")] {
            if let Some(column) = column.filter(|_| mapping.columns.values().all(|mapped| mapped != field)) {
                let entry = mapping.columns.entry(table.headers[column].clone());
                entry.or_insert_with(|| field.to_owned());
            }
        }
    }
}

/// If `balance` runs by `change`: whether it always follows the sign of the change, or always the opposite one.
fn runs_by(balance: &[Decimal], change: &dyn Fn(usize) -> Decimal, steps: &[(usize, usize)]) -> Option<bool> {
    let mut proofs = 0;
    let mut misfits = 0;
    let mut directions = BTreeSet::new();
    for &(before, row) in steps {
        let step = balance[row] - balance[before];
        if !is_near(step, change(row)) {
            // A further account starts with its first amount.
            misfits += usize::from(!is_near(balance[row], change(row)));
        } else if step != Decimal::ZERO {
            directions.insert((step < Decimal::ZERO) == (change(row) < Decimal::ZERO));
            // Any smaller balance could be what is left of the row's own amount.
            proofs += usize::from(balance[row].abs() > change(row).abs());
        }
    }
    (proofs > misfits).then_some(directions.len() == 1)
}

impl Columns<'_> {
    /// A balance runs over the whole list or for each account, downwards or upwards.
    fn running_orders(&self, column: usize) -> Vec<Steps> {
        let fields = ["customer", "customer_number", "supplier", "supplier_number", "currency"];
        let accounts = fields.map(|field| self.texts_of(field));
        let filled = self.rows().filter(|row| !self.text(*row, column).is_empty());
        let rows: Vec<usize> = filled.take(SAMPLE_CELLS).collect();
        let mut orders = Vec::new();
        for keys in [&accounts[..0], &accounts[..]] {
            let mut last = BTreeMap::new();
            let step = |row: &usize| {
                let account: Vec<&str> = keys.iter().map(|texts| texts[*row]).collect();
                Some((last.insert(account, *row)?, *row))
            };
            let downwards: Steps = rows.iter().filter_map(step).collect();
            let upwards: Steps = downwards.iter().map(|(above, below)| (*below, *above)).collect();
            orders.extend([downwards, upwards]);
        }
        orders
    }

    /// Whether an unread column adds up the invoices. A list may be too short to show that, but a balance that is
    /// never below its row's amount reports no payment either.
    pub(crate) fn is_running_total(&self, column: usize) -> bool {
        let Some(totals) = self.kind.has_invoices().then(|| self.numbers(column)).flatten() else {
            return false;
        };
        let orders = self.running_orders(column);
        let runs =
            |change: &dyn Fn(usize) -> Decimal| orders.iter().any(|steps| runs_by(totals, change, steps).is_some());
        let credits = Vec::from_iter(
            ["paid", "credited"]
                .into_iter()
                .filter_map(|field| self.numbers_of(field)),
        );
        let credited = |row: usize| credits.iter().map(|values| values[row].abs()).sum::<Decimal>();
        let alone = self.kind.guess_mapping(&self.table.headers[column..=column]);
        let heads_balance = alone.columns.values().any(|field| field == "balance") && !self.has_any(&["balance"]);
        let mut read = ["amount", "balance"]
            .into_iter()
            .filter_map(|field| self.numbers_of(field));
        read.any(|amounts| {
            runs(&|row| amounts[row])
                || runs(&|row| amounts[row] - credited(row))
                || (heads_balance && self.rows().all(|row| totals[row].abs() >= amounts[row].abs()))
        })
    }

    pub fn running_balance(&self) -> Option<RunningBalance> {
        let column = self.column_of("balance")?;
        let balance = self.numbers(column)?;
        let orders = self.running_orders(column);
        let mapped = |field: &str| self.column_of(field).zip(self.numbers_of(field));
        let mut operands = self.operands();
        operands.retain(|(column, _)| !self.is_unrelated(*column));
        // Of debits and credits, the invoices are those with the greater sum.
        operands.sort_by_cached_key(|(_, values)| std::cmp::Reverse(values.iter().copied().sum::<Decimal>().abs()));
        let charges = mapped("amount").map_or_else(|| operands.clone(), |amount| vec![amount]);
        operands.extend(["paid", "credited"].into_iter().filter_map(mapped));
        let has_sides = self.has_any(&["debit_credit", "document_type"]);
        let mut best: Option<(usize, RunningBalance)> = None;
        for (charged, amounts) in charges {
            let others = operands.iter().filter(|(other, _)| *other != charged);
            for credits in [None].into_iter().chain(others.map(Some)) {
                let change = |row: usize| amounts[row] - credits.map_or(Decimal::ZERO, |(_, values)| values[row].abs());
                for steps in &orders {
                    let Some(is_signed) = runs_by(balance, &change, steps) else {
                        continue;
                    };
                    let fitting = steps
                        .iter()
                        .filter(|(before, row)| is_near(balance[*row] - balance[*before], change(*row)));
                    let count = fitting.count();
                    if best.as_ref().is_none_or(|(most, _)| count > *most) {
                        let found = RunningBalance {
                            column,
                            charges: charged,
                            credits: credits.map(|(column, _)| *column),
                            has_signs: is_signed || has_sides,
                        };
                        best = Some((count, found));
                    }
                }
            }
        }
        best.map(|(_, found)| found)
    }
}
