//! How are amounts rounded and divided? Amounts are integers in minor units, such as cents. A single share is rounded
//! half up. The shares of one amount are rounded by the largest remainder method, so that no cent is lost.

use base::sort::IndirectSort;
use systems::shared::money::Bps;

/// A sum that stops at the limits of its type, so that a later check of its size catches it.
pub(super) fn sum(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}

/// `amount × part / whole`, rounded half up; 0 if there is no whole.
pub fn pro_rata(amount: i64, part: i64, whole: i64) -> i64 {
    let product = i128::from(amount) * i128::from(part);
    let whole = i128::from(whole);
    i64::try_from((product + whole / 2).checked_div(whole).unwrap_or_default()).unwrap_or(i64::MAX)
}

/// A rate of an amount, rounded half up as a spreadsheet does.
pub(super) fn percentage(amount: i64, rate: Bps) -> i64 {
    pro_rata(amount, rate.0.into(), Bps::WHOLE.0.into())
}

/// Divides an amount by weights, or evenly if no weight is positive. The shares with the largest remainders are rounded
/// up, so that all add up to the amount: 100 by `[1, 1, 1]` gives `[34, 33, 33]`.
#[must_use]
pub fn apportion(amount: i64, weights: &[i64]) -> Vec<i64> {
    let is_even = weights.iter().all(|weight| *weight <= 0);
    let effective = |weight: &i64| if is_even { 1 } else { i128::from(*weight).max(0) };
    let weights = weights.iter().map(effective);
    let whole: i128 = weights.clone().sum();
    // The exact shares are these numerators over `whole`.
    let exact: Vec<i128> = weights.map(|weight| weight * i128::from(amount)).collect();
    let rounded_down = |share: &i128| i64::try_from(share.div_euclid(whole)).unwrap_or_default();
    let mut shares: Vec<i64> = exact.iter().map(rounded_down).collect();
    let left = usize::try_from(amount - sum(shares.iter().copied())).unwrap_or_default();
    let mut by_remainder: Vec<usize> = (0..shares.len()).collect();
    by_remainder.order_by_key(|index| -exact[*index].rem_euclid(whole));
    for index in by_remainder.into_iter().take(left) {
        shares[index] += 1;
    }
    shares
}
