//! Parcels to consumers, from the shop's order to its return.

#![allow(
    missing_docs,
    reason = "the crate is internal: `pub` only opens an item to the crates above"
)]

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod after_sale;
pub mod batch;
pub mod booking;
pub mod declare;
pub mod orders;
pub mod page;
pub mod papers;
pub mod tracking;
pub mod unknown_lots;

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
