//! Compares names across word order, legal forms, spellings and scripts, for sanctions screening.

pub(crate) mod matcher;
#[cfg(test)]
mod tests;
mod words;

pub use matcher::NameIndex;
