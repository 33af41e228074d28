//! Compares a declared price with the median of the same goods in other declarations.
//!
//! A price far below the median suggests that goods are undervalued to save duty. Goods are the same if their tariff
//! codes begin alike and their prices have the same currency and unit, as in the key `940520 EUR/kg`.

use super::table::{Declarations, Field};
use super::types::PriceComparison;
use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A declaration's own lines are excluded from a median of up to this many lines. They hardly move a larger one.
const MAX_FILTERED: usize = 2_000;

/// The median price of some goods.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Median {
    median: Decimal,
    count: usize,
}

/// A line's price per kilogram or per unit, with the group of goods in which it is compared.
struct Basis {
    /// Equal for lines that can be compared.
    key: String,
    tariff: String,
    per_kg: bool,
    price: Decimal,
}

/// The ways to compare a line, best first: by HS subheading (six digits) before heading (four), and within each per
/// kilogram before per unit.
fn bases(table: &Declarations, row: usize) -> Vec<Basis> {
    let code = table.tariff(row).unwrap_or_default();
    let currency = table.text(row, Field::Currency).unwrap_or_default();
    let unit = format!("1 {}", table.text(row, Field::Unit).unwrap_or_default().to_uppercase());
    let price_per_kg = table.price_per(row, Field::Net);
    let price_per_unit = table.price_per(row, Field::Quantity);
    let mut found = Vec::new();
    for tariff in [6, 4].into_iter().filter_map(|digits| code.get(..digits)) {
        let basis = |price: Decimal, per_kg: bool| Basis {
            key: format!("{tariff} {currency}/{}", if per_kg { "kg" } else { unit.as_str() }),
            tariff: tariff.to_owned(),
            per_kg,
            price,
        };
        found.extend(price_per_kg.map(|price| basis(price, true)));
        found.extend(price_per_unit.map(|price| basis(price, false)));
    }
    found
}

/// Ascending prices by goods, currency and unit, each with the number of its declaration.
pub(crate) struct Prices {
    by_key: BTreeMap<String, Vec<(Decimal, usize)>>,
}

fn median(sorted: &[(Decimal, usize)]) -> Option<Median> {
    let count = sorted.len();
    let (upper_middle, _) = *sorted.get(count / 2)?;
    let (lower_middle, _) = *sorted.get((count - 1) / 2)?;
    let median = (upper_middle + lower_middle).pro_rata(1.into(), 2.into());
    Some(Median { median, count })
}

impl Prices {
    /// Collects the prices of lines, each given as the number of its declaration, its table and its row.
    pub(crate) fn collect<'a>(lines: impl Iterator<Item = (usize, &'a Declarations, usize)>) -> Self {
        let mut by_key: BTreeMap<String, Vec<(Decimal, usize)>> = BTreeMap::new();
        // A larger price is implausible, and could not be parsed again once it is stored.
        let max_price = Decimal::from_minor(1_000_000_000_000, 0);
        for (declaration, table, row) in lines {
            for basis in bases(table, row) {
                if Decimal::ZERO < basis.price && basis.price < max_price {
                    by_key.entry(basis.key).or_default().push((basis.price, declaration));
                }
            }
        }
        by_key.values_mut().for_each(|prices| prices.sort_unstable());
        Self { by_key }
    }

    /// The prices of each kind of goods, under a key that is equal for those that can be compared.
    pub(crate) fn by_goods(&self) -> impl Iterator<Item = (&str, Vec<Decimal>)> {
        self.by_key
            .iter()
            .map(|(key, prices)| (key.as_str(), prices.iter().map(|(price, _)| *price).collect()))
    }

    /// The keys under which the lines of a declaration are compared.
    pub(crate) fn keys_of(table: &Declarations) -> impl Iterator<Item = String> {
        (0..table.rows.len())
            .flat_map(move |row| bases(table, row))
            .map(|basis| basis.key)
    }

    /// Adds prices, each with the number of its declaration.
    pub(crate) fn add(&mut self, key: String, more: Vec<(Decimal, usize)>) {
        let prices = self.by_key.entry(key).or_default();
        prices.extend(more);
        prices.sort_unstable();
    }

    pub(super) fn medians(&self) -> BTreeMap<String, Median> {
        let entries = self.by_key.iter();
        entries
            .filter_map(|(key, prices)| Some((key.clone(), median(prices)?)))
            .collect()
    }

    /// The median of the other declarations, since a declaration's own prices would confirm themselves.
    fn median_without(&self, key: &str, declaration: usize) -> Option<Median> {
        let prices = self.by_key.get(key)?;
        if prices.len() > MAX_FILTERED {
            return median(prices);
        }
        let others = prices.iter().filter(|(_, declared_in)| *declared_in != declaration);
        median(&others.copied().collect::<Vec<_>>())
    }

    /// Compares a line with the other declarations or with the `history` (the medians in the risk model), whichever has
    /// more lines of its goods. The first of its `bases` that has a median is used; `None` if none has.
    pub(crate) fn compare(
        &self,
        (declaration, table, row): (usize, &Declarations, usize),
        history: Option<&BTreeMap<String, Median>>,
    ) -> Option<PriceComparison> {
        bases(table, row).into_iter().find_map(|basis| {
            let historical = history.and_then(|history| history.get(&basis.key)).copied();
            let known = self
                .median_without(&basis.key, declaration)
                .into_iter()
                .chain(historical);
            let Median { median, count } = known.max_by_key(|known| known.count)?;
            Some(PriceComparison {
                line: row + 1,
                tariff: basis.tariff,
                currency: table.text(row, Field::Currency).unwrap_or_default().to_owned(),
                per_kg: basis.per_kg,
                percent: Decimal::from(100).pro_rata(basis.price, median).to_minor(0)?,
                price: basis.price,
                median,
                count,
            })
        })
    }
}
