//! Joins the ledger's packages with their sealed measures into the ranges of a packing list. A *package* on the ledger
//! stands for one or more cartons with the same contents. A *range* is a row of the list, such as cartons 1–20, which
//! may span packages of different lots. A *line* is the total of one product.

use super::catalogue::{Catalogue, plus};
use super::details::{CartonDetails, PackingDetails};
use super::types::{Dimensions, PackedLine, PackedRange, PackingList, RangeContent};
use base::sort::IndirectSort;
use formats::carton_marks::CartonMark;
use goods::supply_chain::lots::lot_numbers::plain_number;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::{Package, count_packages};
use systems::shared::goods::Quantity;
use workspace::query::names::number_of;
use workspace::query::plan_fields::Measures;

/// The number of the first carton of each package: its mark if all marks are numbers, else its position.
pub(crate) fn first_numbers(packages: &[Package]) -> Vec<u32> {
    let marks: Option<Vec<u32>> = packages.iter().map(|package| package.mark.parse().ok()).collect();
    if let Some(marks) = marks {
        return marks;
    }
    let mut positions = Vec::new();
    let mut next = 1_u32;
    for package in packages {
        positions.push(next);
        next = next.saturating_add(package.count());
    }
    positions
}

/// Consecutive cartons of one package entry that have the same details and pallet.
pub(super) struct Run<'a> {
    pub package: &'a Package,
    pub details: Option<&'a CartonDetails>,
    pub pallet: Option<u32>,
    /// The number of its first carton.
    pub number: u32,
    /// The mark of its first carton.
    pub first: String,
    last: String,
    pub count: u32,
}

/// The pallet of the carton at `position`, from 0. The first pallets take one more if the cartons do not divide.
fn spread(position: u32, cartons: u32, pallets: u32) -> Option<u32> {
    let each = cartons.checked_div(pallets)?;
    let larger = cartons % pallets;
    let on_larger = larger * (each + 1);
    Some(match position.checked_sub(on_larger) {
        None => position / (each + 1) + 1,
        Some(rest) => larger + rest.checked_div(each)? + 1,
    })
}

/// Divides the packages into runs, by carton number. If no carton names a pallet, all are spread evenly over them.
pub(super) fn runs<'a>(packages: &'a [Package], details: &'a PackingDetails) -> Vec<Run<'a>> {
    let by_number: BTreeMap<u32, &CartonDetails> = details.cartons.iter().map(|one| (one.from, one)).collect();
    let is_spread = details.cartons.iter().all(|one| one.pallet.is_none());
    let pallets = details.pallets.filter(|_| is_spread).map_or(0, |pallets| pallets.count);
    let mut numbered: Vec<(u32, &Package)> = first_numbers(packages).into_iter().zip(packages).collect();
    numbered.order_by_key(|(first, _)| *first);
    let cartons = count_packages(packages);
    let mut position = 0;
    let mut runs: Vec<Run<'a>> = Vec::new();
    for (first, package) in numbered {
        for (offset, mark) in (0..).zip(package.marks()) {
            let number = first.saturating_add(offset);
            let found = by_number.range(..=number).next_back().map(|(_, one)| *one);
            let found = found.filter(|one| number <= one.to);
            let pallet = spread(position, cartons, pallets).or(found.and_then(|one| one.pallet));
            position += 1;
            match runs.last_mut() {
                Some(run) if offset > 0 && run.details == found && run.pallet == pallet => {
                    run.last = mark;
                    run.count += 1;
                }
                _ => runs.push(Run {
                    package,
                    details: found,
                    pallet,
                    first: mark.clone(),
                    last: mark,
                    count: 1,
                    number,
                }),
            }
        }
    }
    runs
}

/// The lines of a packing list while they are collected.
struct Lines<'a> {
    catalogue: &'a Catalogue,
    lines: Vec<PackedLine>,
    positions: BTreeMap<Subject, usize>,
}

impl Lines<'_> {
    /// The position of the line of these goods, which it adds if necessary.
    fn position(&mut self, goods: &Subject, quantity: &Quantity) -> usize {
        let product = self.catalogue.product_of(goods);
        let position = *self.positions.entry(product.clone()).or_insert(self.lines.len());
        if position == self.lines.len() {
            let article = self.catalogue.article(product);
            self.lines.push(PackedLine {
                product: product.clone(),
                number: number_of(product),
                name: article.map(|article| article.name.clone()).unwrap_or_default(),
                quantity: Quantity::from_millionths(0, article.map_or(quantity.unit, |article| article.unit)),
                origins: Vec::new(),
                totals: Measures::default(),
            });
        }
        let origins = &mut self.lines[position].origins;
        if let Some(origin) = self.catalogue.origin_of(goods)
            && let Err(at) = origins.binary_search(origin)
        {
            origins.insert(at, origin.clone());
        }
        position
    }

    /// The contents of one carton by product.
    fn contents(&mut self, run: &Run<'_>) -> Vec<RangeContent> {
        let mut contents: Vec<RangeContent> = Vec::new();
        for content in &run.package.contents {
            let line = self.position(&content.subject, &content.quantity);
            let at = contents.iter().position(|known| known.line == line);
            let at = at.unwrap_or_else(|| {
                let zero = &self.lines[line].quantity;
                contents.push(RangeContent {
                    line,
                    per_carton: zero.clone(),
                    quantity: zero.clone(),
                    net_grams: None,
                    goods: Vec::new(),
                    lot_numbers: Vec::new(),
                    net_total_grams: None,
                });
                contents.len() - 1
            });
            contents[at].per_carton = plus(&contents[at].per_carton, &content.quantity);
            contents[at].goods.push(content.subject.clone());
            // A lot's number is listed only if the cartons show another than the one that is printed anyway.
            let number = self.catalogue.carton_number(&content.subject);
            let number = number
                .filter(|number| *number != plain_number(&content.subject, &number_of(&self.lines[line].product)));
            contents[at]
                .lot_numbers
                .extend(number.map(|number| (content.subject.clone(), number.to_owned())));
        }
        for content in &mut contents {
            let product = &self.lines[content.line].product;
            let mut entered = run.details.iter().flat_map(|details| &details.net_grams);
            let entered = entered.find(|(of, _)| of == product).map(|(_, grams)| *grams);
            content.net_grams = entered.or_else(|| self.catalogue.net_grams(product, &content.per_carton));
        }
        contents
    }
}

fn range_of(run: Run<'_>, contents: Vec<RangeContent>, containers: usize) -> PackedRange {
    let mut nets = contents.iter().map(|content| content.net_grams);
    let size = run.details.and_then(|details| details.size);
    let gross_grams = run.details.and_then(|details| details.gross_grams);
    let container = run.details.and_then(|details| details.container);
    PackedRange {
        first: run.first,
        last: run.last,
        written: None,
        kind: run.package.kind.clone(),
        size,
        pallet: run.pallet,
        // With a single container, every carton is in it.
        container: container.or((containers == 1).then_some(1)),
        each: Measures {
            packages: 1,
            net_grams: nets.try_fold(0_i64, |sum, net| sum.checked_add(net?)),
            gross_grams: gross_grams.or(run.package.gross_grams),
            volume_mm3: size.and_then(Dimensions::volume_mm3),
        },
        totals: Measures {
            packages: run.count,
            ..Measures::default()
        },
        contents,
    }
}

/// Extends a range by the next if they differ only in their lots.
fn try_extend(range: &mut PackedRange, next: &PackedRange) -> bool {
    let key = |content: &RangeContent| (content.line, content.per_carton.millionths());
    let is_equal = range.pallet == next.pallet && range.contents.iter().map(key).eq(next.contents.iter().map(key));
    if is_equal {
        range.last.clone_from(&next.last);
        range.totals.packages += next.totals.packages;
        for (content, more) in range.contents.iter_mut().zip(&next.contents) {
            for goods in &more.goods {
                if !content.goods.contains(goods) {
                    content.goods.push(goods.clone());
                    content
                        .lot_numbers
                        .extend(more.lot_numbers.iter().find(|(lot, _)| lot == goods).cloned());
                }
            }
        }
    }
    is_equal
}

/// Adds the marks and exact masses that the details have for a range which begins with carton `number`.
fn add_stated(range: &mut PackedRange, details: &CartonDetails, number: u32, lines: &[PackedLine]) {
    let start = number.saturating_sub(details.from);
    let cartons = start..start.saturating_add(range.totals.packages);
    let mark = details.mark.as_deref().and_then(CartonMark::parse);
    range.written = mark.map(|mark| (mark.after(start), mark.after(cartons.end - 1)));
    range.totals.gross_grams = details.part_of(details.gross_total_grams, range.each.gross_grams, &cartons);
    for content in &mut range.contents {
        let total = details
            .net_total_grams
            .iter()
            .find(|(of, _)| *of == lines[content.line].product);
        content.net_total_grams = details.part_of(total.map(|(_, grams)| *grams), content.net_grams, &cartons);
    }
}

/// The ranges and lines of a packing list, without their sums.
pub(super) fn list_ranges(packages: &[Package], details: &PackingDetails, catalogue: &Catalogue) -> PackingList {
    let mut lines = Lines {
        catalogue,
        lines: Vec::new(),
        positions: BTreeMap::new(),
    };
    let mut ranges: Vec<PackedRange> = Vec::new();
    let mut before = None;
    let mut starts = Vec::new();
    for run in runs(packages, details) {
        let start = (run.details, run.number);
        // Only runs that share one entry of measures may join into a range.
        let continues = run.details.is_some() && run.details == before;
        before = run.details;
        let contents = lines.contents(&run);
        let range = range_of(run, contents, details.containers.len());
        if !(continues && ranges.last_mut().is_some_and(|last| try_extend(last, &range))) {
            ranges.push(range);
            starts.push(start);
        }
    }
    for (range, (details, number)) in ranges.iter_mut().zip(starts) {
        if let Some(details) = details {
            add_stated(range, details, number, &lines.lines);
        }
    }
    PackingList {
        ranges,
        lines: lines.lines,
        ..PackingList::default()
    }
}

#[cfg(test)]
mod tests {
    use super::spread;

    #[test]
    fn cartons_are_spread_evenly_and_in_order() {
        let pallets_of = |cartons, pallets| (0..cartons).map(move |at| spread(at, cartons, pallets));
        assert!(pallets_of(7, 3).eq([1, 1, 1, 2, 2, 3, 3].map(Some)));
        assert!(pallets_of(4, 2).eq([1, 1, 2, 2].map(Some)));
        assert!(pallets_of(2, 3).eq([1, 2].map(Some)));
        assert!(pallets_of(2, 0).eq([None, None]));
    }
}
