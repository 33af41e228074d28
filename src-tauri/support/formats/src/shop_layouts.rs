//! Recognises the order exports of web shops by their headers. `assets/import/shops.tsv` has the layouts.

use crate::spelling::spelling_key;
use crate::vocabulary::split_lines;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The type of import under which any sheet is read as a shop's orders.
pub const SHOP_ORDERS: &str = "shop-orders";
/// Any of these gives an order its value.
pub const VALUE_FIELDS: [&str; 5] = ["price", "amount", "subtotal", "total", "items"];

/// The positions of each field's columns.
pub type ShopColumns = BTreeMap<&'static str, Vec<usize>>;

/// The columns of one kind of export.
#[derive(Debug)]
pub struct ShopLayout {
    pub platform: &'static str,
    names: &'static str,
    traits: &'static str,
    columns: Vec<Column>,
}

#[derive(Debug)]
struct Column {
    field: &'static str,
    /// A file without it has another layout.
    identifies: bool,
    is_numbered: bool,
    headers: &'static str,
    /// The keys of its headers, the preferred one first.
    keys: Vec<String>,
}

static LAYOUTS: LazyLock<Vec<ShopLayout>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for cells in split_lines(include_str!("../../../../assets/import/shops.tsv")) {
        let cell = |at: usize| cells.get(at).copied().unwrap_or_default();
        if cell(0) == "layout" {
            all.push(ShopLayout {
                platform: cell(1),
                names: cell(2),
                traits: cell(3),
                columns: Vec::new(),
            });
        } else if let Some(layout) = all.last_mut() {
            layout.columns.push(Column {
                field: cell(0).trim_start_matches('!'),
                identifies: cell(0).starts_with('!'),
                is_numbered: cell(1).ends_with('*'),
                headers: cell(1),
                keys: cell(1).split('|').map(spelling_key).collect(),
            });
        }
    }
    all
});

impl Column {
    fn positions(&self, headers: &[String]) -> Vec<usize> {
        if self.is_numbered {
            let fits = |at: &usize| {
                self.keys
                    .iter()
                    .any(|key| key == headers[*at].trim_end_matches(char::is_numeric))
            };
            return (0..headers.len()).filter(fits).collect();
        }
        Vec::from_iter(
            self.keys
                .iter()
                .find_map(|key| headers.iter().position(|header| header == key)),
        )
    }
}

fn keys_of(headers: &[String]) -> Vec<String> {
    headers.iter().map(|header| spelling_key(header)).collect()
}

impl ShopLayout {
    fn all() -> impl Iterator<Item = &'static Self> {
        LAYOUTS
            .iter()
            .filter(|layout| !layout.platform.is_empty() && !layout.is_custom())
    }

    /// The layout of all sheets that a firm maps itself.
    pub fn custom() -> Option<&'static Self> {
        LAYOUTS.iter().find(|layout| layout.is_custom())
    }

    pub fn is_custom(&self) -> bool {
        self.has_trait("custom")
    }

    /// The key of every header with its field, those of no platform first.
    pub(crate) fn known_headers() -> impl Iterator<Item = (&'static String, &'static str)> {
        let common = LAYOUTS.iter().filter(|layout| layout.platform.is_empty());
        let columns = common.chain(Self::all()).flat_map(|layout| &layout.columns);
        columns.flat_map(|column| column.keys.iter().map(move |key| (key, column.field)))
    }

    /// Whether a file writes the identifying headers otherwise than the platform does, and lacks its articles or prices.
    fn only_resembles(&self, headers: &[String], keys: &[String]) -> bool {
        let is_respelt = |column: &Column| {
            let mut found = column.positions(keys).into_iter().map(|at| &headers[at]);
            found.any(|header| {
                header.is_ascii() && !column.headers.split('|').any(|own| own.eq_ignore_ascii_case(header))
            })
        };
        let columns = self.columns(headers);
        let has = |field: &str| columns.get(field).is_some_and(|positions| !positions.is_empty());
        let is_complete = has("items") || has("mark") || (has("product") && VALUE_FIELDS.into_iter().any(has));
        !is_complete
            && self
                .columns
                .iter()
                .any(|column| column.identifies && is_respelt(column))
    }

    /// A file that only resembles a platform's export has the custom layout.
    pub fn recognize(headers: &[String]) -> Option<&'static Self> {
        let keys = keys_of(headers);
        let fits = |column: &Column| !column.identifies || !column.positions(&keys).is_empty();
        let mut fitting = Self::all().filter(|layout| layout.columns.iter().all(fits)).peekable();
        fitting.peek()?;
        fitting
            .find(|layout| !layout.only_resembles(headers, &keys))
            .or_else(Self::custom)
    }

    /// A layout of the platform with this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        let key = spelling_key(name);
        Self::all().find(|layout| layout.names.split('|').any(|name| spelling_key(name) == key))
    }

    pub fn name(&self) -> &'static str {
        self.names.split('|').next().unwrap_or_default()
    }

    pub fn has_trait(&self, name: &str) -> bool {
        self.traits.split(' ').any(|own| own == name)
    }

    /// Each field of the layout with its columns among these headers, which may be none.
    pub fn columns(&self, headers: &[String]) -> ShopColumns {
        if self.is_custom() {
            return crate::shop_headers::propose(headers);
        }
        let keys = keys_of(headers);
        let mut found = BTreeMap::<_, Vec<usize>>::new();
        for column in &self.columns {
            found.entry(column.field).or_default().extend(column.positions(&keys));
        }
        let common = LAYOUTS.iter().filter(|layout| layout.platform.is_empty());
        for column in common.flat_map(|layout| &layout.columns) {
            if let Some(positions) = found.get_mut(column.field).filter(|positions| positions.is_empty()) {
                *positions = column.positions(&keys);
            }
        }
        found
    }
}
