//! Remembers the results of a pure function of a text, since a sheet repeats the same few places and days in most rows.

use parking_lot::RwLock;
use std::collections::HashMap;

/// The results for the first texts that were asked for.
pub struct Memo<T>(RwLock<HashMap<String, T>>);

impl<T> Default for Memo<T> {
    fn default() -> Self {
        Self(RwLock::default())
    }
}

impl<T: Clone> Memo<T> {
    const MAX_ENTRIES: usize = 10_000;
    const MAX_TEXT_BYTES: usize = 256;

    pub fn get(&self, text: &str, parse: impl FnOnce() -> T) -> T {
        if let Some(known) = self.0.read().get(text) {
            return known.clone();
        }
        let parsed = parse();
        let mut known = self.0.write();
        if known.len() < Self::MAX_ENTRIES && text.len() <= Self::MAX_TEXT_BYTES {
            known.insert(text.to_owned(), parsed.clone());
        }
        parsed
    }
}
