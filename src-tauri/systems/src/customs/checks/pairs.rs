//! Which lines of the papers speak of the same goods.

use crate::customs::papers::{Decimal, DeclaredLine, Order, OrderLine, Papers};
use crate::shared::goods::Unit;
use std::collections::{BTreeMap, BTreeSet};

/// Lines about the same goods, by their place in the papers.
#[derive(Debug, Default)]
pub(super) struct Pair {
    /// How the papers call the goods.
    pub(super) item: String,
    /// Lines of the declaration.
    pub(super) declared: Vec<usize>,
    /// Lines of orders: which order, which line.
    pub(super) ordered: Vec<(usize, usize)>,
    /// Goods in the packages.
    pub(super) packed: Vec<usize>,
}

/// How people write a number of goods: small or capital letters, with or without spaces.
fn key(item: &str) -> String {
    item.split_whitespace().collect::<String>().to_lowercase()
}

/// The number of a line, else its place.
pub(super) fn number(given: Option<u32>, at: usize) -> u32 {
    given.unwrap_or_else(|| u32::try_from(at + 1).unwrap_or(u32::MAX))
}

/// Lines that name the same item belong together. Where order and declaration number their goods differently, the numbers of the
/// lines count, which China's messages demand to agree; with several orders nothing is guessed.
pub(super) fn pair(papers: &Papers) -> Vec<Pair> {
    let lines = papers
        .declaration
        .as_ref()
        .map_or(&[][..], |declaration| &declaration.lines);
    let mut pairs: Vec<Pair> = Vec::new();
    let mut by_item: BTreeMap<String, usize> = BTreeMap::new();
    let mut by_number: BTreeMap<u32, usize> = BTreeMap::new();
    for (at, line) in lines.iter().enumerate() {
        let pair = place(&mut pairs, &mut by_item, line.item.as_deref());
        pairs[pair].declared.push(at);
        by_number.insert(number(line.number, at), pair);
    }
    let named = !lines.is_empty() && lines.iter().all(|line| line.item.is_some());
    let by_items = named && same_items(lines, &papers.orders);
    for (order, at, line) in ordered(&papers.orders) {
        if by_items {
            let pair = place(&mut pairs, &mut by_item, line.item.as_deref());
            pairs[pair].ordered.push((order, at));
        } else if let (1, Some(pair)) = (papers.orders.len(), by_number.get(&number(line.number, at))) {
            pairs[*pair].ordered.push((order, at));
        }
    }
    let packed = papers.packed.iter().enumerate();
    for (at, goods) in packed.filter(|(_, goods)| named && goods.item.is_some()) {
        let pair = place(&mut pairs, &mut by_item, goods.item.as_deref());
        pairs[pair].packed.push(at);
    }
    pairs
}

fn ordered(orders: &[Order]) -> impl Iterator<Item = (usize, usize, &OrderLine)> + Clone {
    let places = orders.iter().enumerate();
    places.flat_map(|(order, paper)| paper.lines.iter().enumerate().map(move |(at, line)| (order, at, line)))
}

/// Every ordered line names an item, and one at least is declared by that name.
fn same_items(lines: &[DeclaredLine], orders: &[Order]) -> bool {
    let declared: BTreeSet<String> = lines.iter().filter_map(|line| line.item.as_deref().map(key)).collect();
    let mut items = ordered(orders).map(|(_, _, line)| line.item.as_deref().map(key));
    let known = items.clone().flatten().any(|item| declared.contains(&item));
    known && items.all(|item| item.is_some())
}

fn place(pairs: &mut Vec<Pair>, by_item: &mut BTreeMap<String, usize>, item: Option<&str>) -> usize {
    let next = pairs.len();
    let at = item.map_or(next, |item| *by_item.entry(key(item)).or_insert(next));
    if at == next {
        pairs.push(Pair {
            item: item.unwrap_or_default().to_owned(),
            ..Pair::default()
        });
    }
    at
}

/// The quantities of lines, with their units.
macro_rules! amounts {
    ($lines:expr) => {
        $lines.map(|line| (line.quantity, line.unit.as_deref()))
    };
}
pub(super) use amounts;

/// A quantity in another unit: the same one, or both are of mass.
pub(super) fn counted(quantity: Decimal, from: Option<&str>, to: Option<&str>) -> Option<Decimal> {
    let grams = |unit: Option<&str>| {
        let unit: Unit = serde_json::from_value(unit?.into()).ok()?;
        Some(Decimal::of_minor(unit.grams()?, 0))
    };
    match from == to {
        true => Some(quantity),
        false => Some(quantity.share(grams(from)?, grams(to)?)),
    }
}

/// The sum of quantities, if all are there and can be said in the unit of the first.
pub(super) fn sum<'a>(
    quantities: impl Iterator<Item = (Option<Decimal>, Option<&'a str>)>,
) -> Option<(Decimal, Option<&'a str>)> {
    let mut sum: Option<(Decimal, Option<&str>)> = None;
    for (quantity, unit) in quantities {
        let (so_far, same) = sum.unwrap_or((Decimal::ZERO, unit));
        sum = Some((so_far + counted(quantity?, unit, same)?, same));
    }
    sum
}
