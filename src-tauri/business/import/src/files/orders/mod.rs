//! Reads sheets of sales and purchases.

pub(crate) mod adjustments;
mod differences;
pub(crate) mod figures;
mod lines;
pub(super) mod order;
mod past;
mod pricing;
pub(super) mod sides;
mod stored;
pub mod terms;

use formats::table::Mapping;

/// Whether a sheet has another column that does the job of a required one.
pub(super) fn has_substitute(required: &str, mapping: &Mapping) -> bool {
    let substitute = match required {
        "customer" => "supplier",
        "product" => "customer_article",
        "quantity" => "cartons",
        _ => return false,
    };
    let mut mapped = mapping.columns.values().chain(mapping.defaults.keys());
    mapped.any(|field| field == substitute)
}
