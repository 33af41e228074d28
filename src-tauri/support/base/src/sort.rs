//! Stable sorting with one copy of the algorithm.
//!
//! The standard library compiles about 12 KB for each closure that it sorts by. These methods sort positions instead.

use std::cmp::Ordering;

pub trait IndirectSort<T> {
    /// Like `sort_by`.
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like `sort_by_key`.
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> IndirectSort<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        for (a, b) in swaps {
            self.swap(a, b);
        }
    }
}

/// The swaps that sort `count` items, which `compare` knows by their present positions.
fn sorting_swaps(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<usize> = (0..count).collect();
    sources.sort_by(|a, b| compare(*a, *b));
    let mut swaps = Vec::new();
    for start in 0..count {
        // Follows one cycle of the permutation. A finished position becomes its own source.
        let mut position = start;
        while sources[position] != start {
            let source = std::mem::replace(&mut sources[position], position);
            swaps.push((position, source));
            position = source;
        }
        sources[position] = position;
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::IndirectSort;

    #[test]
    fn every_short_list_is_sorted_as_by_the_standard_library() {
        for length in 0..=5 {
            for digits in 0..5_u32.pow(length) {
                let item = |position| (digits / 5_u32.pow(position) % 5, position);
                let mut expected: Vec<_> = (0..length).map(item).collect();
                let mut sorted = expected.clone();
                expected.sort_by_key(|item| item.0);
                sorted.order_by_key(|item| item.0);
                assert_eq!(sorted, expected);
            }
        }
    }
}
