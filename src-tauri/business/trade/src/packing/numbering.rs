//! Gives cartons consecutive numbers when a sheet restarts its numbering for each container, pallet or prefix: A1–A10
//! and B1–B5 become 1–10 and 11–15.
//!
//! The ledger needs a distinct number for each carton. What is written on it stays its mark, which documents print.

use super::types::PackingRow;
use formats::carton_marks::CartonMark;
use std::collections::{BTreeMap, BTreeSet};

/// What the cartons of one run of numbers have in common.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Series<'a> {
    prefix: String,
    container: Option<&'a str>,
    pallet: Option<u32>,
}

/// The first and last carton of a row; `None` without a first. A missing last one follows from the number of cartons,
/// or else from the quantity and what each carton holds.
fn span(row: &PackingRow) -> Option<(u32, u32)> {
    let needed = || {
        let each = row.per_carton?.to_minor(6)?;
        let quantity = row.quantity?.to_minor(6)?;
        let rounded_up = quantity.checked_add(each.checked_sub(1)?)?.checked_div(each)?;
        u32::try_from(rounded_up).ok()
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
        all.push(Series {
            prefix: mark.map(|mark| mark.series()).unwrap_or_default(),
            container: row.container.as_deref().or(above.and_then(|above| above.container)),
            pallet: row.pallet.or(above.and_then(|above| above.pallet)),
        });
    }
    let starts = all.iter().zip(rows).filter(|(_, row)| row.from == Some(1));
    let starts = Vec::from_iter(BTreeSet::from_iter(starts.map(|(series, _)| series.clone())));
    // Two series with one prefix both begin at 1: in different containers, or else on different pallets.
    let restarts = || starts.windows(2).filter(|pair| pair[0].prefix == pair[1].prefix);
    let by_container = restarts().any(|pair| pair[0].container != pair[1].container);
    let by_pallet = restarts().any(|pair| pair[0].container == pair[1].container);
    for series in &mut all {
        series.container = series.container.filter(|_| by_container);
        series.pallet = series.pallet.filter(|_| by_pallet);
    }
    all
}

/// Renumbers the rows so that each series follows the one before. Nothing changes unless two series overlap.
pub(super) fn number_through(rows: &[PackingRow]) -> Vec<PackingRow> {
    let series = series_of(rows);
    let mut numbered = rows.to_vec();
    let spans = rows.iter().zip(&series);
    let mut spans: Vec<_> = spans.filter_map(|(row, series)| Some((span(row)?, series))).collect();
    spans.sort();
    let mut neighbours = spans.iter().zip(spans.iter().skip(1));
    let series_overlap = neighbours.any(|(((_, end), earlier), ((start, _), later))| earlier != later && start <= end);
    if !series_overlap {
        return numbered;
    }
    // The lowest and highest number of each series.
    let mut extents = BTreeMap::new();
    for ((from, to), series) in spans {
        let (_, last) = extents.entry(series).or_insert((from, to));
        *last = to.max(*last);
    }
    // What is added to the numbers of each series. Series follow each other in the order of their first rows.
    let mut shifts = BTreeMap::new();
    let mut next = 0_u32;
    for (row, series) in numbered.iter_mut().zip(&series) {
        let (Some(from), Some((first, last))) = (row.from, extents.get(series)) else {
            continue;
        };
        let shift = *shifts.entry(series).or_insert(next.saturating_sub(*first));
        next = next.max(last.saturating_add(shift).saturating_add(1));
        row.mark.get_or_insert_with(|| from.to_string());
        row.from = Some(from.saturating_add(shift));
        row.to = row.to.map(|to| to.saturating_add(shift));
    }
    numbered
}
