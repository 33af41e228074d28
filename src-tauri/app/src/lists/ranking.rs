//! Sorts products by stock and partners by balance. These are sums over other subjects, so no table holds them.

use base::error::Result;
use finance::account::firm_totals::{FirmTotals, by_firm};
use goods::supply_chain::inventory::stock_totals::all_on_hand;
use ledger::Subject;
use node::RowQuery;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Unit;
use systems::shared::money::Money;
use trade::billing::types::AccountSide;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::Table;

/// One of a row's sums; never zero.
struct Sum {
    subject: Subject,
    /// Its currency or unit. Only sums of the same measure are compared.
    measure: String,
    amount: i64,
}

/// Gives a query its order, if it is sorted by such a figure.
pub(super) fn apply(workspace: &Workspace, table: Table, query: &mut RowQuery) -> Result<()> {
    let sums = match (table, query.sort.as_str()) {
        (Table::Products, "stock") => stocks(workspace)?,
        (Table::Parties, "receivable") => accounts(workspace, AccountSide::Customer, FirmTotals::balance)?,
        (Table::Parties, "overdue") => accounts(workspace, AccountSide::Customer, FirmTotals::overdue)?,
        (Table::Parties, "payable") => accounts(workspace, AccountSide::Supplier, FirmTotals::balance)?,
        _ => return Ok(()),
    };
    rank(sums, query);
    Ok(())
}

fn stocks(workspace: &Workspace) -> Result<Vec<Sum>> {
    let mut sums = Vec::new();
    for (product, quantities) in all_on_hand(workspace)? {
        for quantity in quantities {
            let unit = quantity.unit.grams().map_or(quantity.unit, |_| Unit::KGM);
            sums.push(Sum {
                subject: product.clone(),
                measure: format!("{unit:?}"),
                amount: quantity.millionths_in(unit),
            });
        }
    }
    Ok(sums)
}

fn accounts(workspace: &Workspace, side: AccountSide, figure: fn(&FirmTotals) -> Vec<Money>) -> Result<Vec<Sum>> {
    let mut sums = Vec::new();
    for (firm, totals) in by_firm(workspace, side)? {
        sums.extend(figure(&totals).into_iter().map(|money| Sum {
            subject: firm.clone(),
            measure: money.currency,
            amount: money.amount,
        }));
    }
    Ok(sums)
}

/// From the top: positive sums, rows without any, negative sums. The measure that most rows have comes first, and a row
/// with several sums stands at the first of them.
fn rank(mut sums: Vec<Sum>, query: &mut RowQuery) {
    let mut uses = BTreeMap::<String, usize>::new();
    for sum in &sums {
        *uses.entry(sum.measure.clone()).or_default() += 1;
    }
    sums.sort_by_cached_key(|sum| {
        (
            sum.amount < 0,
            Reverse(uses[&sum.measure]),
            sum.measure.clone(),
            Reverse(sum.amount),
        )
    });
    let mut seen = BTreeSet::new();
    sums.retain(|sum| seen.insert(sum.subject.clone()));
    if !query.descending {
        sums.reverse();
    }
    for sum in sums {
        if (sum.amount < 0) == query.descending {
            query.trailing.push(sum.subject);
        } else {
            query.leading.push(sum.subject);
        }
    }
    // The other rows stay in alphabetical order.
    "name".clone_into(&mut query.sort);
    query.descending = false;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn currencies_stay_apart_and_credit_balances_are_below_zero() {
        let ranked = |descending: bool| {
            let sums = [
                ("a", "CNY", 900),
                ("b", "USD", 5),
                ("b", "CNY", 1),
                ("c", "USD", 70),
                ("d", "USD", -3),
            ];
            let sums = sums.map(|(subject, measure, amount)| Sum {
                subject: Subject::code("tracking", subject).unwrap(),
                measure: measure.to_owned(),
                amount,
            });
            let mut query = RowQuery {
                descending,
                ..RowQuery::default()
            };
            rank(sums.into(), &mut query);
            [query.leading, query.trailing]
                .map(|all| String::from_iter(all.iter().map(Subject::as_str)).replace("tracking:", ""))
        };
        assert_eq!(ranked(true), ["cba", "d"]);
        assert_eq!(ranked(false), ["d", "abc"]);
    }
}
