//! Parses scanned GS1 labels.

mod ai;
mod label;
#[cfg(test)]
mod tests;

pub(crate) use label::{Label, escape, without_symbology};
