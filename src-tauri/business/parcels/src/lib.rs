//! Parcels to consumers, from the shop's order to its return.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod after_sale;
pub mod batch;
pub mod booking;
pub mod declare;
pub mod orders;
pub mod packed;
pub mod page;
pub mod papers;
mod related;
mod selection;
pub mod tracking;
pub mod unknown_lots;
mod unprinted;

use formats::shop_layouts::ShopLayout;
use trade::consumers::types::Shop;

/// The seller's name for consumers. An import names a new shop after its platform, which is not the seller.
fn seller_name<'a>(shop: &'a Shop, firm: &'a str) -> &'a str {
    if ShopLayout::named(&shop.name).is_some() {
        firm
    } else {
        &shop.name
    }
}

/// The language in which consumers of a country are addressed first.
pub fn language_of(country: &str) -> &'static str {
    match country {
        "DE" | "AT" | "CH" | "LI" => "de",
        "FR" | "LU" | "MC" => "fr",
        "IT" | "SM" => "it",
        "ES" => "es",
        "PL" => "pl",
        "NL" | "BE" => "nl",
        "CN" => "zh",
        _ => "en",
    }
}

/// A part of a carrier's Chinese name, and its international name.
const LATIN_CARRIERS: [(&str, &str); 6] = [
    ("云途", "YunExpress"),
    ("递四方", "4PX"),
    ("燕文", "Yanwen"),
    ("菜鸟", "Cainiao"),
    ("中国邮政", "China Post"),
    ("顺丰", "SF Express"),
];

/// The name under which shops and consumers outside China know a carrier.
fn latin_carrier(name: &str) -> &str {
    let known = LATIN_CARRIERS.iter().find(|(chinese, _)| name.contains(chinese));
    known.map_or(name, |(_, latin)| latin)
}
