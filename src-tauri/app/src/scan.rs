//! Parses scanned GS1 labels and resolves them to subjects.

mod ai;
mod label;
mod resolve;
#[cfg(test)]
mod tests;

pub(crate) use label::{Label, escape, without_symbology};
pub(crate) use resolve::{ResolvedCode, recalls, resolve};
