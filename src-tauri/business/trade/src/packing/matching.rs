//! Compares the cartons of a packing sheet with the signed packages, so that unchanged cartons keep their lots.
//!
//! A package on the ledger stands for a run of like cartons, and a range on the sheet may cover any part of such runs.

use super::rows::Cartons;
use crate::shipments::catalogue::Catalogue;
use crate::shipments::ranges::first_numbers;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::{Package, count_packages};
use workspace::query::names::number_of;

pub(super) struct Matched {
    /// The packages, or parts of ranges, that the sheet repeats, by the number of their first carton.
    pub(super) kept: BTreeMap<u32, Package>,
    /// The sheet's other cartons.
    pub(super) added: Vec<Cartons>,
    /// Whether the sheet repeats every signed package.
    pub(super) is_whole: bool,
}

/// Whether a signed package holds the same quantities as each carton of the range, and every lot that its rows name.
fn is_same(package: &Package, range: &Cartons, catalogue: &Catalogue) -> bool {
    let mut held: BTreeMap<&Subject, i64> = BTreeMap::new();
    for content in &package.contents {
        let product = catalogue.product_of(&content.subject);
        let Some(article) = catalogue.article(product) else {
            return false;
        };
        *held.entry(product).or_default() += content.quantity.millionths_in(article.unit);
    }
    let stated = range
        .contents
        .iter()
        .map(|(product, each)| (product, each.millionths_in(each.unit)));
    let holds = |product: &Subject, number: &str| {
        let mut lots = package.contents.iter().map(|content| &content.subject);
        let has_number = |lot: &Subject| catalogue.carton_number(lot) == Some(number) || number_of(lot) == number;
        lots.any(|lot| catalogue.product_of(lot) == product && has_number(lot))
    };
    held == BTreeMap::from_iter(stated) && range.lots.iter().all(|(product, named)| holds(product, &named.number))
}

/// Matches by carton number. If 1–10 are signed and the sheet has 1–12 alike, 1–10 are kept and 11–12 are added.
pub(super) fn match_cartons(packages: &[Package], catalogue: &Catalogue, cartons: &[Cartons]) -> Matched {
    let signed: BTreeMap<u32, &Package> = first_numbers(packages).into_iter().zip(packages).collect();
    let mut kept = BTreeMap::new();
    let mut added = Vec::new();
    for range in cartons {
        let mut add = |from: u32, to: u32| {
            if from <= to {
                let mut part = range.clone();
                part.details.from = from;
                part.details.to = to;
                added.push(part);
            }
        };
        // The first carton of the range that is neither kept nor added yet.
        let mut next = range.details.from;
        // The package that holds that carton may begin before it.
        let start = signed.range(..=next).next_back().map_or(0, |(first, _)| *first);
        for (first, package) in signed.range(start..=range.details.to) {
            let from = next.max(*first);
            let to = range.details.to.min(first + package.count() - 1);
            if from <= to && is_same(package, range, catalogue) {
                add(next, from - 1);
                let mark = package.marks().nth((from - first) as usize).unwrap_or_default();
                let count = (to > from).then_some(to - from + 1);
                kept.insert(
                    from,
                    Package {
                        mark,
                        count,
                        ..Package::clone(package)
                    },
                );
                next = to + 1;
            }
        }
        add(next, range.details.to);
    }
    let is_whole = kept.values().map(Package::count).sum::<u32>() == count_packages(packages);
    Matched { kept, added, is_whole }
}
