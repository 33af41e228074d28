//! Test counts, read from the summary lines of libtest, vitest and Python's unittest.

use std::{fmt, iter::Sum};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub passed: u64,
    pub failed: u64,
    pub skipped: u64,
}

impl Counts {
    pub const fn new(passed: u64, failed: u64, skipped: u64) -> Self {
        Self {
            passed,
            failed,
            skipped,
        }
    }

    /// One check that passed or failed as a whole.
    pub fn single(passed: bool) -> Self {
        Self::new(passed.into(), (!passed).into(), 0)
    }

    /// Adds up the summary lines in a test runner's output; `None` if there are none.
    pub fn parse(output: &str) -> Option<Self> {
        let mut lines = output.lines().map(str::trim_start);
        let mut summaries = Vec::new();
        while let Some(line) = lines.next() {
            let count = |label| number_before(line, label).unwrap_or(0);
            let passed = count(" passed");
            let failed = count(" failed");
            if line.starts_with("test result:") {
                summaries.push(Self::new(passed, failed, count(" ignored")));
            } else if line.starts_with("Tests ") {
                summaries.push(Self::new(passed, failed, count(" skipped") + count(" todo")));
            } else if line.starts_with("No test files found") {
                summaries.push(Self::default());
            } else if line.starts_with("Ran ") && line.contains(" test") {
                let verdict = lines.find(|line| !line.is_empty())?;
                let detail = |label| number_after(verdict, label).unwrap_or(0);
                let failed = detail("failures=") + detail("errors=");
                let skipped = detail("skipped=");
                let passed = count(" test").saturating_sub(failed + skipped);
                summaries.push(Self::new(passed, failed, skipped));
            }
        }
        (!summaries.is_empty()).then(|| summaries.into_iter().sum())
    }
}

impl Sum for Counts {
    fn sum<I: Iterator<Item = Self>>(counts: I) -> Self {
        counts.fold(Self::default(), |a, b| {
            Self::new(a.passed + b.passed, a.failed + b.failed, a.skipped + b.skipped)
        })
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let passed = self.passed;
        let failed = self.failed;
        let skipped = self.skipped;
        write!(f, "{passed} passed, {failed} failed, {skipped} skipped")
    }
}

/// The number directly before the first `label`.
pub fn number_before(text: &str, label: &str) -> Option<u64> {
    let head = text.split_once(label)?.0.trim_end();
    head.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// The number directly after the last `label`.
pub fn number_after(text: &str, label: &str) -> Option<u64> {
    let tail = text.rsplit_once(label)?.1.trim_start();
    tail.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_the_summary_of_each_runner() {
        let libtest = "test result: ok. 12 passed; 0 failed; 0 ignored; 0 measured; 3 filtered out\n\
                       test result: FAILED. 3 passed; 2 failed; 1 ignored; 0 measured; 0 filtered out";
        let vitest = " Test Files  1 failed | 2 passed (3)\n      Tests  1 failed | 7 passed | 2 skipped (10)\n";
        let unittest = "Ran 12 tests in 0.1s\n\nFAILED (failures=1, errors=2, skipped=1)\n";
        for (output, expected) in [
            (libtest, Counts::new(15, 2, 1)),
            (vitest, Counts::new(7, 1, 2)),
            (unittest, Counts::new(8, 3, 1)),
            ("Ran 12 tests in 0.1s\n\nOK\n", Counts::new(12, 0, 0)),
        ] {
            assert_eq!(Counts::parse(output), Some(expected), "{output}");
        }
        assert_eq!(Counts::parse("3 passed"), None);
    }
}
