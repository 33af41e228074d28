//! Series: many serial numbers of a lot in one record (protocol section 35).

use crate::shared::check;
use crate::shared::context::{AccessSet, Result, require};
use crate::shared::record_body::RecordBody;
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum serial numbers in one series.
pub const MAX_SERIALS: u32 = 1_000_000;
/// Maximum code points of a serial number, as for an item.
pub const MAX_SERIAL_LENGTH: usize = 20;
/// Maximum digits of a range, so that its numbers are exact in JSON.
pub const MAX_RANGE_DIGITS: u8 = 15;

/// `supply-chain.series-made.1`: gives serial numbers to units that stay in their lot. From rule set 2 on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SeriesMade {
    /// The lot.
    #[ts(type = "string")]
    pub lot: Subject,
    /// The serial numbers.
    pub series: SerialSeries,
}

/// Serial numbers, as either a range or the root of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct SerialSeries {
    /// How many, 1–1,000,000.
    pub count: u32,
    /// Consecutive numbers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub range: Option<SerialRange>,
    /// The root of the history tree over the [`serial_id`]s of a list, in ascending order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub root: Option<Hash>,
}

/// Serial numbers that are a prefix and a number with leading zeros.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SerialRange {
    /// The text before the number; may be empty.
    pub prefix: String,
    /// The first number.
    pub first: u64,
    /// The least digits of a number, 1–15. Shorter ones get leading zeros.
    pub digits: u8,
}

/// What stands for a serial number in the tree of a list. Proofs therefore show no other serial number.
#[must_use]
pub fn serial_id(lot: &Subject, serial: &str) -> Hash {
    Hash::of_parts(&[lot.as_str().as_bytes(), b"\n", serial.as_bytes()])
}

impl SerialRange {
    /// The serial number at a position, from 0.
    #[must_use]
    pub fn serial(&self, position: u32) -> String {
        let number = self.first.saturating_add(position.into());
        let width = usize::from(self.digits);
        format!("{}{number:0width$}", self.prefix)
    }

    /// The position of a serial number among the first `count`.
    #[must_use]
    pub fn position(&self, serial: &str, count: u32) -> Option<u32> {
        let number: u64 = serial.strip_prefix(self.prefix.as_str())?.parse().ok()?;
        let position = u32::try_from(number.checked_sub(self.first)?).ok()?;
        (position < count && self.serial(position) == serial).then_some(position)
    }
}

impl RecordBody for SeriesMade {
    fn validate(&self) -> Result<()> {
        let SerialSeries { count, range, root } = &self.series;
        check::subject(&self.lot, &["lot"], "lot")?;
        check::range((*count).into(), 1, MAX_SERIALS.into(), "series.count")?;
        require(range.is_some() != root.is_some(), "supply-chain.series-form", "series")?;
        let Some(range) = range else { return Ok(()) };
        check::range(range.digits.into(), 1, MAX_RANGE_DIGITS.into(), "series.range.digits")?;
        let first = i64::try_from(range.first).unwrap_or(i64::MAX);
        let highest = 10_i64.pow(MAX_RANGE_DIGITS.into()) - i64::from(*count);
        check::range(first, 0, highest, "series.range.first")?;
        check::text(&range.serial(count - 1), 1, MAX_SERIAL_LENGTH, "series.range.prefix")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.lot);
        Ok(())
    }
}
