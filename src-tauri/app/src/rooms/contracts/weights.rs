//! What each line counts for where missing goods are reckoned. No validator knows the prices, so whoever signs is told whether both agree.

use crate::call::Consequence;
use crate::error::UserError;
use crate::firm::Firm;
use crate::rooms::follows::{line, order};
use crate::rooms::paper::confided;
use ledger::{Hash, Subject};
use systems::contracts::records::{Clause, Owes};
use systems::marketplace::records::Line;
use systems::shared::money::Prices;

/// What lines count for, as their contract will have it.
pub(super) fn of(lines: &[Line]) -> Vec<u32> {
    lines.iter().map(Line::weight).collect()
}

/// The prices of an order, where they are open to us.
pub(super) fn priced(firm: &Firm, subject: &Subject) -> Result<Option<Prices>, UserError> {
    let record = order(firm, subject)?.and_then(|order| order.prices?.parse::<Hash>().ok());
    record.map_or(Ok(None), |record| confided(firm, &record, "prices"))
}

/// What is to be said of these weights beside the prices; nothing where no clause reckons with them.
pub(super) fn told<'a>(
    mut clauses: impl Iterator<Item = &'a Clause>,
    weights: &[u32],
    prices: Option<Prices>,
) -> Option<Consequence> {
    if weights.len() < 2 || !clauses.any(|clause| matches!(clause.owes, Owes::InProportion { .. })) {
        return None;
    }
    Some(match prices.is_some_and(|prices| fit(weights, &prices)) {
        true => line("consequence.lines-weighed", []),
        false => line("consequence.lines-misweighed", []),
    })
}

/// Whether each line counts as it costs, but for rounding: a basis point for each line there is.
fn fit(weights: &[u32], prices: &Prices) -> bool {
    let whole: i128 = weights.iter().copied().map(i128::from).sum();
    let goods = i128::from(prices.goods());
    let near = |(weight, price): (&u32, &i64)| {
        let counts = i128::from(*weight) * 10_000 / whole.max(1);
        counts.abs_diff(i128::from(*price) * 10_000 / goods.max(1)) <= weights.len() as u128
    };
    weights.len() == prices.lines.len() && weights.iter().zip(&prices.lines).all(near)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_count_as_they_cost_or_whoever_signs_is_warned() {
        for (weights, lines, fits) in [
            (vec![6_991, 3_009], vec![406_120, 174_800], true),
            (vec![3_009, 6_991], vec![406_120, 174_800], false),
            (vec![1, 1], vec![406_120, 174_800], false),
            (vec![1, 1, 1], vec![500, 500, 500], true),
            (vec![9_999, 1], vec![500, 0], true),
            (vec![9_999, 1], vec![500], false),
        ] {
            let (currency, freight) = ("EUR".to_owned(), 38_640);
            let prices = Prices {
                currency,
                freight,
                lines,
            };
            assert_eq!(fit(&weights, &prices), fits, "{weights:?} {prices:?}");
        }
    }
}
