//! Parses scanned GS1 labels.

mod ai;
pub mod label;
#[cfg(test)]
mod tests;

pub use label::{Label, escape, link_attributes, without_symbology};
