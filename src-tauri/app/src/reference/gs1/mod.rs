//! Parses scanned GS1 labels and resolves them to subjects.

mod ai;
mod label;
#[cfg(test)]
mod tests;

pub(crate) use crate::query::codes::{ResolvedCode, recalls, resolve};
pub(crate) use label::{Label, escape, without_symbology};
