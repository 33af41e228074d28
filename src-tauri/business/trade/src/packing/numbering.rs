//! Numbers cartons through whose own numbers begin again for each container, pallet or prefix.
//!
//! The ledger needs a distinct number for each carton. What is written on it stays its mark, which documents print.

use super::types::PackingRow;
use formats::carton_marks::CartonMark;
use std::collections::{BTreeMap, BTreeSet};

/// Prefix, container and pallet.
type Series<'a> = (String, Option<&'a str>, Option<u32>);

/// The first and last carton of a row that has numbers.
fn span(row: &PackingRow) -> Option<(u32, u32)> {
    let needed = || {
        let each = row.per_carton?.to_minor(6)?;
        u32::try_from(
            row.quantity?
                .to_minor(6)?
                .checked_add(each.checked_sub(1)?)?
                .checked_div(each)?,
        )
        .ok()
    };
    let from = row.from?;
    let count = row.cartons.or_else(needed).unwrap_or(1);
    Some((from, row.to.unwrap_or(from.saturating_add(count.saturating_sub(1)))))
}

/// The series of each row. Containers and pallets count only if several have a carton 1: any other overlap is a mistake.
fn series_of(rows: &[PackingRow]) -> Vec<Series<'_>> {
    let mut all: Vec<Series<'_>> = Vec::new();
    for (at, row) in rows.iter().enumerate() {
        let mark = row.mark.as_deref().and_then(CartonMark::parse);
        // The further rows of a mixed carton need not say where it is.
        let above = all.last().filter(|_| rows[at - 1].from == row.from);
        let (container, pallet) = above.map_or((None, None), |above| (above.1, above.2));
        let prefix = mark.map(|mark| mark.series()).unwrap_or_default();
        all.push((prefix, row.container.as_deref().or(container), row.pallet.or(pallet)));
    }
    let starts = all.iter().zip(rows).filter(|(_, row)| row.from == Some(1));
    let starts = Vec::from_iter(BTreeSet::from_iter(starts.map(|(series, _)| series.clone())));
    let restarts = || starts.windows(2).filter(|pair| pair[0].0 == pair[1].0);
    let by_container = restarts().any(|pair| pair[0].1 != pair[1].1);
    let by_pallet = restarts().any(|pair| pair[0].1 == pair[1].1);
    for (_, container, pallet) in &mut all {
        (*container, *pallet) = (container.filter(|_| by_container), pallet.filter(|_| by_pallet));
    }
    all
}

/// The rows with each series after the one before, if series overlap.
pub(super) fn number_through(rows: &[PackingRow]) -> Vec<PackingRow> {
    let series = series_of(rows);
    let mut numbered = rows.to_vec();
    let spans = rows.iter().zip(&series);
    let mut spans: Vec<_> = spans.filter_map(|(row, series)| Some((span(row)?, series))).collect();
    spans.sort();
    if !spans
        .windows(2)
        .any(|pair| pair[0].1 != pair[1].1 && pair[1].0.0 <= pair[0].0.1)
    {
        return numbered;
    }
    let mut extents = BTreeMap::new();
    for ((from, to), series) in spans {
        let extent = extents.entry(series).or_insert((from, to));
        extent.1 = to.max(extent.1);
    }
    let mut shifts = BTreeMap::new();
    let mut next = 0_u32;
    for (row, series) in numbered.iter_mut().zip(&series) {
        let (Some(from), Some((first, last))) = (row.from, extents.get(series)) else {
            continue;
        };
        let shift = *shifts.entry(series).or_insert(next.saturating_sub(*first));
        next = next.max(last.saturating_add(shift).saturating_add(1));
        row.mark.get_or_insert_with(|| from.to_string());
        (row.from, row.to) = (
            Some(from.saturating_add(shift)),
            row.to.map(|to| to.saturating_add(shift)),
        );
    }
    numbered
}
