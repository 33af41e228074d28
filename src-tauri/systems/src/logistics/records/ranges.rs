//! Ranges of equal packages: their marks, which count up, and their totals.

use super::{Content, Package, Packed};
use crate::shared::check;
use crate::shared::codes::mod10_check_digit;
use crate::shared::context::{Result, Violation, require, type_of};
use crate::shared::goods::Quantity;
use ledger::Subject;

/// Packages in one packing, ranges included.
pub const MAX_PACKED_PACKAGES: u32 = 100_000;
/// Digits of the number that ends a mark which is no SSCC.
const MAX_DIGITS: usize = 15;
/// Digits of an SSCC before its check digit.
const SSCC_DIGITS: usize = 17;

/// The marks of a range: a fixed text and a number that keeps its leading zeros.
struct Series<'a> {
    prefix: &'a str,
    width: usize,
    first: u64,
    last: u64,
}

impl<'a> Series<'a> {
    /// None if the mark does not end in a number that can count up that far.
    fn of(package: &'a Package) -> Option<Self> {
        let prefix = package.mark.trim_end_matches(|c: char| c.is_ascii_digit());
        let digits = package.mark.get(prefix.len()..)?;
        let (digits, most) = if prefix.is_empty() && digits.len() == SSCC_DIGITS + 1 {
            (digits.get(..SSCC_DIGITS)?, SSCC_DIGITS)
        } else {
            (digits, MAX_DIGITS)
        };
        let first: u64 = digits.parse().ok()?;
        let last = first.checked_add(u64::from(package.count().saturating_sub(1)))?;
        (digits.len() <= most && last.to_string().len() <= most).then_some(Self {
            prefix,
            width: digits.len(),
            first,
            last,
        })
    }

    fn mark(&self, number: u64) -> String {
        let mut mark = format!("{}{number:0width$}", self.prefix, width = self.width);
        if self.width == SSCC_DIGITS {
            let check_digit = mod10_check_digit(&mark);
            mark.extend(check_digit);
        }
        mark
    }

    /// A mark that both have. `9` and `09` differ, but both series reach `10`.
    fn common_mark(&self, other: &Self) -> Option<String> {
        let first = self.first.max(other.first);
        let last = self.last.min(other.last);
        if first > last || self.prefix != other.prefix {
            return None;
        }
        let same = [first, last]
            .into_iter()
            .find(|number| self.mark(*number) == other.mark(*number));
        same.map(|number| self.mark(number))
    }
}

impl Package {
    /// How many packages it stands for.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.count.unwrap_or(1)
    }

    /// The mark of each of its packages.
    pub fn marks(&self) -> impl Iterator<Item = String> + '_ {
        let further = Series::of(self).into_iter().flat_map(|series| {
            let numbers = series.first + 1..=series.last;
            numbers.map(move |number| series.mark(number))
        });
        std::iter::once(self.mark.clone()).chain(further)
    }

    /// The mark of the last of its packages.
    #[must_use]
    pub fn last_mark(&self) -> String {
        let series = Series::of(self).filter(|_| self.count() > 1);
        series.map_or_else(|| self.mark.clone(), |series| series.mark(series.last))
    }

    /// The contents of all its packages together.
    pub fn total_contents(&self) -> impl Iterator<Item = Content> + '_ {
        self.contents.iter().map(|content| Content {
            quantity: self.total_of(content),
            ..content.clone()
        })
    }

    /// The quantity of one of its contents in all its packages together.
    #[must_use]
    pub fn total_of(&self, content: &Content) -> Quantity {
        Quantity {
            value: content.quantity.value.saturating_mul(i64::from(self.count())),
            ..content.quantity.clone()
        }
    }

    /// The gross mass of all its packages together, in grams.
    #[must_use]
    pub fn total_gross_grams(&self) -> Option<i64> {
        Some(self.gross_grams?.saturating_mul(i64::from(self.count())))
    }

    /// Checks a range: its size, that its marks can count up, and that it holds no serialised item.
    pub(super) fn validate_range(&self) -> Result<()> {
        check::range(self.count().into(), 1, MAX_PACKED_PACKAGES.into(), "count")?;
        if self.count() == 1 {
            return Ok(());
        }
        require(Series::of(self).is_some(), "logistics.mark-range", "mark")?;
        check::text(&self.last_mark(), 1, 40, "mark")?;
        for (i, content) in self.contents.iter().enumerate() {
            let field = |name: &str| format!("contents.{i}.{name}");
            let is_lot = type_of(&content.subject) == "lot";
            require(is_lot, "logistics.item-packed", &field("subject"))?;
            check::quantity(&self.total_of(content), &field("quantity"))?;
        }
        Ok(())
    }
}

impl Packed {
    /// The contents of each package or range, with the quantities of whole ranges.
    pub fn total_contents(&self) -> impl Iterator<Item = Content> + '_ {
        self.packages.iter().flat_map(Package::total_contents)
    }

    /// Like [`Packed::total_contents`], for one lot or item.
    #[must_use]
    pub fn contents_of(&self, goods: &Subject) -> Vec<Content> {
        let holds = |package: &&Package| package.contents.iter().any(|content| content.subject == *goods);
        let contents = self.packages.iter().filter(holds).flat_map(Package::total_contents);
        contents.filter(|content| content.subject == *goods).collect()
    }
}

/// Checks the number of packages, and that no range repeats a mark.
pub(super) fn validate_ranges(packages: &[Package]) -> Result<()> {
    if packages.iter().all(|package| package.count.is_none()) {
        return Ok(());
    }
    if count_packages(packages) > MAX_PACKED_PACKAGES {
        return Err(Violation::new("logistics.packages-full", "packages").with("most", MAX_PACKED_PACKAGES));
    }
    match repeated_mark(&[], packages) {
        Some((index, mark)) => {
            Err(Violation::new("logistics.mark-twice", format!("packages.{index}.mark")).with("mark", mark))
        }
        None => Ok(()),
    }
}

/// The number of packages, ranges included.
#[must_use]
pub fn count_packages(packages: &[Package]) -> u32 {
    packages.iter().map(Package::count).fold(0, u32::saturating_add)
}

/// The first of `added` that repeats a mark of `known` or of one before it: its index, and that mark.
#[must_use]
pub fn repeated_mark(known: &[Package], added: &[Package]) -> Option<(usize, String)> {
    let all = known.iter().chain(added);
    let all: Vec<(&Package, Option<Series<'_>>)> = all.map(|package| (package, Series::of(package))).collect();
    let mut later = all.iter().enumerate().skip(known.len());
    later.find_map(|(index, (package, series))| {
        let mark = all
            .iter()
            .take(index)
            .find_map(|(other, others)| match (series, others) {
                (Some(series), Some(others)) => series.common_mark(others),
                _ => (package.mark == other.mark).then(|| package.mark.clone()),
            })?;
        Some((index - known.len(), mark))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn range(mark: &str, count: u32) -> Package {
        Package {
            mark: mark.to_owned(),
            kind: "CT".to_owned(),
            contents: Vec::new(),
            gross_grams: None,
            count: Some(count),
        }
    }

    #[test]
    fn marks_count_up_and_keep_zeros_and_check_digits() {
        let marks = |mark, count| range(mark, count).marks().collect::<Vec<_>>().join(" ");
        assert_eq!(marks("箱-098", 3), "箱-098 箱-099 箱-100");
        assert_eq!(marks("9", 2), "9 10");
        assert_eq!(marks("A", 1), "A");
        assert_eq!(marks("140123451122233341", 2), "140123451122233341 140123451122233358");
        assert_eq!(range("C1", 250).last_mark(), "C250");
    }

    #[test]
    fn repeated_marks_equal_those_found_by_listing_them() {
        let marks = ["1", "8", "08", "10", "010", "98", "099", "A8", "A"];
        let counts = |mark: &str| if mark == "A" { vec![1] } else { vec![1, 2, 3, 95] };
        let ranges = marks.map(|mark| counts(mark).into_iter().map(move |count| range(mark, count)));
        let ranges: Vec<Package> = ranges.into_iter().flatten().collect();
        for one in &ranges {
            for other in &ranges {
                let others: Vec<String> = other.marks().collect();
                let common: Vec<String> = one.marks().filter(|mark| others.contains(mark)).collect();
                let found = repeated_mark(std::slice::from_ref(one), std::slice::from_ref(other));
                assert_eq!(found.is_some(), !common.is_empty(), "{one:?} {other:?}");
                assert!(found.is_none_or(|(index, mark)| index == 0 && common.contains(&mark)));
            }
        }
    }
}
