//! Proposes the columns of a shop's sheet that has no layout, from its headers.

use crate::fields::SheetKind;
use crate::shop_layouts::{ShopColumns, ShopLayout};
use crate::spelling::spelling_key;
use crate::vocabulary::split_lines;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const ADDRESS_FIELDS: &str =
    "recipient first_name last_name company address house address_2 postcode city state country email phone";
/// Fields whose meaning depends on the platform.
const PLATFORM_FIELDS: &str =
    "unclear platform_id platform mark record items refunds discounted_subtotal subtotal line_status";
/// Fields that mean the same in a business order.
const ORDER_FIELDS: &str = "number ordered customer product name quantity currency status remarks";

/// The lines of `assets/import/shop-headers.tsv`.
static WORDS: LazyLock<BTreeMap<&str, Vec<String>>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    for cells in split_lines(include_str!("../../../../assets/import/shop-headers.tsv")) {
        all.insert(cells[0], cells[1].split('|').map(spelling_key).collect());
    }
    all
});

static FIELDS: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let own = WORDS.iter().filter(|(name, _)| !name.starts_with("of-"));
    let own = own.flat_map(|(field, keys)| keys.iter().map(move |key| (key, *field)));
    let mut all = BTreeMap::new();
    for (key, field) in own.chain(ShopLayout::known_headers()) {
        all.entry(key.as_str()).or_insert(field);
    }
    all.retain(|_, field| !is_among(field, PLATFORM_FIELDS));
    all
});

/// How a header names its field, the surest way first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    OfDelivery,
    Whole,
    OfBuyer,
    Part,
    BusinessOrder,
}

fn is_among(field: &str, fields: &str) -> bool {
    fields.split(' ').any(|one| one == field)
}

fn keywords(name: &str) -> &'static [String] {
    WORDS.get(name).map_or(&[], Vec::as_slice)
}

/// The part of an address in a header such as `Delivery town`.
fn address_field(key: &str, qualifiers: &str) -> Option<&'static str> {
    keywords(qualifiers).iter().find_map(|word| {
        let rest = key.strip_prefix(word.as_str()).or(key.strip_suffix(word.as_str()))?;
        if ["name", "名称"].contains(&rest) {
            return Some("recipient");
        }
        let field = FIELDS.get(rest).or_else(|| FIELDS.get(rest.strip_prefix("address")?));
        field.copied().filter(|field| is_among(field, ADDRESS_FIELDS))
    })
}

fn field_of(header: &str) -> Option<(Evidence, &'static str)> {
    let key = spelling_key(header);
    let bare = spelling_key(header.split(['(', '（', '[']).next().unwrap_or_default());
    let has_ending = |field: &&str| keywords(field).iter().any(|word| key.ends_with(word.as_str()));
    let candidates = [
        (Evidence::OfDelivery, address_field(&key, "of-delivery")),
        (Evidence::Whole, FIELDS.get(key.as_str()).copied()),
        (Evidence::OfBuyer, address_field(&key, "of-buyer")),
        (Evidence::Part, FIELDS.get(bare.as_str()).copied()),
        (Evidence::Part, ["product", "number"].into_iter().find(has_ending)),
    ];
    candidates
        .into_iter()
        .find_map(|(evidence, field)| Some((evidence, field?)))
}

pub(crate) fn propose(headers: &[String]) -> ShopColumns {
    let business = SheetKind::Orders.guess_mapping(headers).columns;
    let mut candidates = Vec::new();
    for (at, header) in headers.iter().enumerate() {
        let guessed = ORDER_FIELDS
            .split(' ')
            .find(|field| business.get(header).map(String::as_str) == Some(*field));
        let found = field_of(header).or(guessed.map(|field| (Evidence::BusinessOrder, field)));
        candidates.extend(found.map(|(evidence, field)| (evidence, at, field)));
    }
    candidates.sort_unstable();
    let mut columns = ShopColumns::from([("status", Vec::new())]);
    for (_, at, field) in candidates {
        let positions = columns.entry(field).or_default();
        if positions.is_empty() || is_among(field, "status address_2 billing_recipient") {
            positions.push(at);
        }
    }
    let mut take = |field: &str| columns.remove(field).unwrap_or_default();
    let names = [
        take("recipient"),
        [take("first_name"), take("last_name")].concat(),
        take("customer"),
    ];
    columns.extend(
        names
            .into_iter()
            .find(|name| !name.is_empty())
            .map(|name| ("recipient", name)),
    );
    columns
}

/// `price` or `amount`, if the header of a price says whether it is that of one unit or of its line.
pub fn price_field(header: &str) -> Option<&'static str> {
    let key = spelling_key(header);
    let says = |name: &str| keywords(name).iter().any(|word| key.contains(word.as_str()));
    match (says("of-unit"), says("of-line")) {
        (true, false) => Some("price"),
        (false, true) => Some("amount"),
        _ => None,
    }
}
