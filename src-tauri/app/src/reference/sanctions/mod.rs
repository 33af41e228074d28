//! Compares names across word order, legal forms, spellings and scripts, for sanctions screening.

mod matcher;
#[cfg(test)]
mod tests;
mod words;

pub(crate) use matcher::NameIndex;
