//! Compares the totals that a sheet states with the sums of its rows. A sheet does not say what a total covers, so it
//! agrees if it is the sum of the rows since an earlier total, of a group, of the rows below it, or of all rows.

use crate::currencies;
use crate::decimal::Decimal;
use crate::table::Cell;
use crate::values::{self, DecimalMark};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A number in a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figure {
    pub value: Decimal,
    /// The decimals with which it is written.
    pub decimals: u32,
}

/// The number in a cell, whatever its currency or unit. `mark` decides only where both marks fit.
pub fn figure(cell: &Cell, mark: DecimalMark) -> Option<Figure> {
    let text = values::to_half_width(&cell.text);
    let (is_negative, _, amount) = currencies::split_signed(text.trim_end_matches(['%', ' ']));
    let digits = values::split_unit(amount).0;
    let mark = values::decimal_mark_of(digits).unwrap_or(mark);
    let number = match cell.is_numeric {
        true => values::stored_decimal(digits),
        false => values::parse_machine_number(amount).or_else(|| values::parse_decimal(digits, mark)),
    }?;
    let written = digits.split_once(if mark == DecimalMark::Dot { '.' } else { ',' });
    let written = written.map_or(0, |(_, decimals)| u32::try_from(decimals.len()).unwrap_or(6));
    Some(Figure {
        value: Decimal::from_minor(
            if is_negative { -number.digits } else { number.digits },
            number.scale.into(),
        ),
        decimals: written.max(number.scale.into()).min(6),
    })
}

/// Half a unit of the last of so many decimals.
pub fn rounding(decimals: u32) -> Decimal {
    Decimal::from_minor(5, decimals + 1)
}

/// What a row adds to a column.
#[derive(Clone, Debug)]
pub struct Summand<'a> {
    pub row: u32,
    pub value: Decimal,
    /// Its document, customer, currency and the like, each of which may have a subtotal.
    pub groups: Vec<&'a str>,
}

/// A total that is not the sum of its rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub row: u32,
    pub stated: Decimal,
    pub read: Decimal,
    /// The positions of the summands above a subtotal; none for a total of the whole sheet.
    pub summands: Option<Range<usize>>,
}

/// Both lists are in the order of their rows. Each summand may have been rounded by `row_rounding`.
pub fn compare(summands: &[Summand<'_>], totals: &[(u32, Figure)], row_rounding: Decimal) -> Vec<Difference> {
    let mut running = vec![Decimal::ZERO];
    let mut groups = BTreeMap::<_, Decimal>::new();
    for summand in summands {
        running.push(running[running.len() - 1] + summand.value);
        for group in summand.groups.iter().copied().enumerate() {
            let sum = groups.entry(group).or_default();
            *sum = *sum + summand.value;
        }
    }
    let position = |row: u32| summands.partition_point(|summand| summand.row < row);
    let all = running[summands.len()];
    let group_sums = groups.values().copied().collect::<BTreeSet<_>>();
    let stand_above = totals.first().is_some_and(|(row, _)| position(*row) == 0);
    let mut starts = BTreeSet::from([Decimal::ZERO]);
    let mut start = 0;
    let mut differences = Vec::new();
    for (
        i,
        (
            row,
            Figure {
                value: stated,
                decimals,
            },
        ),
    ) in totals.iter().copied().enumerate()
    {
        let end = position(row);
        let next = totals.get(i + 1).map_or(summands.len(), |(row, _)| position(*row));
        let own = Some(start..end).filter(|own| !own.is_empty() && own.len() < summands.len());
        let count = Decimal::from(u32::try_from(own.as_ref().map_or(summands.len(), Range::len)).unwrap_or(u32::MAX));
        // Rounding never explains more than half a percent.
        let slack = rounding(decimals)
            + count
                .times(row_rounding)
                .min(stated.abs_diff(Decimal::ZERO).times(rounding(2)));
        let has_near = |sums: &BTreeSet<Decimal>, sum: Decimal| sums.range(sum - slack..=sum + slack).next().is_some();
        let agrees = |sum: Decimal| sum.abs_diff(stated) <= slack;
        // The only total at the end of a sheet is that of all rows.
        let is_of_group = if end == summands.len() {
            totals.len() > 1 && has_near(&group_sums, stated)
        } else {
            (summands[start..end].last().into_iter())
                .flat_map(|last| last.groups.iter().copied().enumerate())
                .any(|group| groups.get(&group).copied().is_some_and(agrees))
        };
        let is_of_rows_below = stand_above && agrees(running[next] - running[end]);
        if !(agrees(all) || has_near(&starts, running[end] - stated) || is_of_group || is_of_rows_below) {
            let read = own.as_ref().map_or(all, |_| running[end] - running[start]);
            differences.push(Difference {
                row,
                stated,
                read,
                summands: own,
            });
        }
        starts.insert(running[end]);
        start = end;
    }
    differences
}
