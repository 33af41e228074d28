//! Finds products, and ties suppliers' articles to them.

pub mod articles;
pub mod barcodes;
pub mod catalog;
pub mod product_index;
