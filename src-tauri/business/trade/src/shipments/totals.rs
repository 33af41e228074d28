//! The sums of a packing list: by range, product, pallet and container. Nothing is rounded. A *range* is a run of
//! cartons that are alike. Cartons on no pallet are *loose*.

use super::catalogue::plus;
use super::details::PackingDetails;
use super::types::{Dimensions, PackedPallet, PackedRange, PackingList, Pallets};
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;
use workspace::query::plan_fields::{Measures, PackedContainer};

/// A sum of masses or volumes is unknown if any of its terms is.
fn sum(terms: impl IntoIterator<Item = Measures>) -> Measures {
    let both = |one: Option<i64>, other: Option<i64>| one?.checked_add(other?);
    let total = terms.into_iter().reduce(|one, other| Measures {
        packages: one.packages.saturating_add(other.packages),
        net_grams: both(one.net_grams, other.net_grams),
        gross_grams: both(one.gross_grams, other.gross_grams),
        volume_mm3: both(one.volume_mm3, other.volume_mm3),
    });
    total.unwrap_or_default()
}

/// Completes a range whose `totals` has only its count, and its gross mass if that is stated.
fn multiply(range: &mut PackedRange) {
    let count = i64::from(range.totals.packages);
    let times = |each: Option<i64>| each?.checked_mul(count);
    let mut nets = range
        .contents
        .iter()
        .map(|content| content.net_total(range.totals.packages));
    range.totals.net_grams = nets.try_fold(0_i64, |sum, net| sum.checked_add(net?));
    range.totals.gross_grams = range.totals.gross_grams.or(times(range.each.gross_grams));
    range.totals.volume_mm3 = times(range.each.volume_mm3);
    for content in &mut range.contents {
        let each = content.per_carton.millionths().unwrap_or_default();
        content.quantity = Quantity::from_millionths(each.saturating_mul(count), content.per_carton.unit);
    }
}

/// Divides a range's measures among its products: by net mass, or equally if that is unknown. The parts add up exactly,
/// since each is a difference of running sums.
fn shares(range: &PackedRange) -> Vec<Measures> {
    let by_net = range.each.net_grams.is_some_and(|net| net > 0);
    let weight = |net: Option<i64>| i128::from(net.filter(|_| by_net).unwrap_or(1));
    let whole: i128 = range.contents.iter().map(|content| weight(content.net_grams)).sum();
    let mut before = 0;
    let shares = range.contents.iter().enumerate().map(|(at, content)| {
        let from = before;
        let to = before + weight(content.net_grams);
        before = to;
        let part = |total: Option<i64>| {
            let up_to = |weight: i128| i128::from(total?).checked_mul(weight)?.checked_div(whole);
            i64::try_from(up_to(to)? - up_to(from)?).ok()
        };
        let count = range.totals.packages;
        Measures {
            // A mixed carton counts once, for its first product.
            packages: if at == 0 { count } else { 0 },
            net_grams: content.net_total(count),
            gross_grams: part(range.totals.gross_grams),
            volume_mm3: part(range.totals.volume_mm3),
        }
    });
    shares.collect()
}

fn add_line_totals(list: &mut PackingList) {
    let mut terms = vec![Vec::new(); list.lines.len()];
    for range in &list.ranges {
        for (content, share) in range.contents.iter().zip(shares(range)) {
            let line = &mut list.lines[content.line];
            line.quantity = plus(&line.quantity, &content.quantity);
            terms[content.line].push(share);
        }
    }
    for (line, terms) in list.lines.iter_mut().zip(terms) {
        line.totals = sum(terms);
    }
}

fn loaded_pallet(number: u32, ranges: &[&PackedRange], pallets: Option<Pallets>) -> PackedPallet {
    let Pallets { tare_grams, size, .. } = pallets.unwrap_or_default();
    let mut totals = sum(ranges.iter().map(|range| range.totals));
    totals.gross_grams = (totals.gross_grams).and_then(|gross| gross.checked_add(tare_grams.unwrap_or(0)));
    totals.volume_mm3 = match (totals.volume_mm3, size.and_then(Dimensions::volume_mm3)) {
        // Dimensions that cannot hold the cartons are those of the empty pallet.
        (Some(cartons), Some(pallet)) if pallet < cartons => cartons.checked_add(pallet),
        (cartons, pallet) => pallet.or(cartons),
    };
    PackedPallet {
        number,
        tare_grams,
        size,
        container: ranges.first().and_then(|range| range.container),
        totals,
    }
}

/// Fills in all sums, pallets and containers of a list that has its ranges and lines.
pub(super) fn add_totals(list: &mut PackingList, details: &PackingDetails) {
    list.ranges.iter_mut().for_each(multiply);
    add_line_totals(list);
    let mut by_pallet: BTreeMap<Option<u32>, Vec<&PackedRange>> = BTreeMap::new();
    for range in &list.ranges {
        by_pallet.entry(range.pallet).or_default().push(range);
    }
    let loose = by_pallet.remove(&None).unwrap_or_default();
    let pallets = by_pallet.iter();
    let pallets = pallets.filter_map(|(number, ranges)| Some(loaded_pallet((*number)?, ranges, details.pallets)));
    list.pallets = pallets.collect();
    for (position, container) in (1..).zip(&details.containers) {
        let pallets = list.pallets.iter().filter(|pallet| pallet.container == Some(position));
        let pallets: Vec<Measures> = pallets.map(|pallet| pallet.totals).collect();
        let cartons = loose.iter().filter(|range| range.container == Some(position));
        list.containers.push(PackedContainer {
            number: container.number.clone(),
            kind: container.kind.clone(),
            seal: container.seal.clone(),
            pallets: u32::try_from(pallets.len()).unwrap_or(u32::MAX),
            totals: sum(cartons.map(|range| range.totals).chain(pallets)),
        });
    }
    // Cargo is what the plan only describes, without cartons.
    let cargo = list.cargo.as_ref().map(|cargo| Measures {
        packages: cargo.packages,
        gross_grams: cargo.gross_grams,
        ..Measures::default()
    });
    let pallets = list.pallets.iter().map(|pallet| Measures {
        packages: 1,
        ..pallet.totals
    });
    // Here a loaded pallet is one package and includes its tare; `totals` counts the bare cartons.
    list.with_pallets = sum(loose.iter().map(|range| range.totals).chain(pallets).chain(cargo));
    list.totals = sum(list.ranges.iter().map(|range| range.totals).chain(cargo));
}
