//! Matches the lines of declaration, orders and packing list that refer to the same goods.

use crate::trade_documents::{DeclaredLine, Order, OrderLine, TradeDocuments};
use formats::decimal::Decimal;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Unit;

/// The indices of the lines that refer to the same goods.
#[derive(Debug, Default)]
pub(super) struct LineMatch {
    /// The item number used in the documents.
    pub(super) item: String,
    /// Lines of the declaration.
    pub(super) declared: Vec<usize>,
    /// Order lines, as (order index, line index).
    pub(super) ordered: Vec<(usize, usize)>,
    /// Goods in the packages.
    pub(super) packed: Vec<usize>,
}

/// Normalises an item number: lower case, without spaces.
fn item_key(item: &str) -> String {
    item.split_whitespace().collect::<String>().to_lowercase()
}

/// The stated number of a line, else its position from 1.
pub(super) fn line_number(stated: Option<u32>, at: usize) -> u32 {
    stated.unwrap_or_else(|| u32::try_from(at + 1).unwrap_or(u32::MAX))
}

/// Groups lines by item number. If order and declaration use different item numbers, line numbers are matched instead,
/// as China's messages require; with several orders no guess is made.
pub(super) fn match_lines(documents: &TradeDocuments) -> Vec<LineMatch> {
    let lines = documents
        .declaration
        .as_ref()
        .map_or(&[][..], |declaration| &declaration.lines);
    let mut pairs: Vec<LineMatch> = Vec::new();
    let mut by_item: BTreeMap<String, usize> = BTreeMap::new();
    let mut by_number: BTreeMap<u32, usize> = BTreeMap::new();
    for (at, line) in lines.iter().enumerate() {
        let pair = find_or_insert(&mut pairs, &mut by_item, line.item.as_deref());
        pairs[pair].declared.push(at);
        by_number.insert(line_number(line.number, at), pair);
    }
    let has_item_numbers = !lines.is_empty() && lines.iter().all(|line| line.item.is_some());
    let by_items = has_item_numbers && same_items(lines, &documents.orders);
    for (order, at, line) in order_lines(&documents.orders) {
        if by_items {
            let pair = find_or_insert(&mut pairs, &mut by_item, line.item.as_deref());
            pairs[pair].ordered.push((order, at));
        } else if documents.orders.len() == 1
            && let Some(pair) = by_number.get(&line_number(line.number, at))
        {
            pairs[*pair].ordered.push((order, at));
        }
    }
    let packed = documents.packed.iter().enumerate();
    // Packed goods have no line numbers, so they can be matched only if every declared line has an item number.
    for (at, goods) in packed.filter(|(_, goods)| has_item_numbers && goods.item.is_some()) {
        let pair = find_or_insert(&mut pairs, &mut by_item, goods.item.as_deref());
        pairs[pair].packed.push(at);
    }
    pairs
}

/// Each line of all orders, as (order index, line index, line).
fn order_lines(orders: &[Order]) -> impl Iterator<Item = (usize, usize, &OrderLine)> + Clone {
    let places = orders.iter().enumerate();
    places.flat_map(|(order, document)| {
        document
            .lines
            .iter()
            .enumerate()
            .map(move |(at, line)| (order, at, line))
    })
}

/// Whether every order line has an item number, and at least one of them is declared.
fn same_items(lines: &[DeclaredLine], orders: &[Order]) -> bool {
    let declared: BTreeSet<String> = lines
        .iter()
        .filter_map(|line| line.item.as_deref().map(item_key))
        .collect();
    let mut items = order_lines(orders).map(|(_, _, line)| line.item.as_deref().map(item_key));
    let known = items.clone().flatten().any(|item| declared.contains(&item));
    known && items.all(|item| item.is_some())
}

/// The index of the match for an item number, appending one if needed. A line without a number gets a match of its own.
fn find_or_insert(pairs: &mut Vec<LineMatch>, by_item: &mut BTreeMap<String, usize>, item: Option<&str>) -> usize {
    let next = pairs.len();
    let at = item.map_or(next, |item| *by_item.entry(item_key(item)).or_insert(next));
    if at == next {
        pairs.push(LineMatch {
            item: item.unwrap_or_default().to_owned(),
            ..LineMatch::default()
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

/// Converts a quantity between units; possible only for the same unit or two units of mass.
pub(super) fn convert_quantity(quantity: Decimal, from: Option<&str>, to: Option<&str>) -> Option<Decimal> {
    let grams = |unit: Option<&str>| {
        let unit: Unit = base::json::from_value(unit?.into()).ok()?;
        Some(Decimal::from_minor(unit.grams()?, 0))
    };
    if from == to {
        Some(quantity)
    } else {
        Some(quantity.pro_rata(grams(from)?, grams(to)?))
    }
}

/// The sum of quantities, if all are present and can be converted to the unit of the first.
pub(super) fn sum_quantities<'a>(
    quantities: impl Iterator<Item = (Option<Decimal>, Option<&'a str>)>,
) -> Option<(Decimal, Option<&'a str>)> {
    let mut sum: Option<(Decimal, Option<&str>)> = None;
    for (quantity, unit) in quantities {
        let (so_far, same) = sum.unwrap_or((Decimal::ZERO, unit));
        sum = Some((so_far + convert_quantity(quantity?, unit, same)?, same));
    }
    sum
}
