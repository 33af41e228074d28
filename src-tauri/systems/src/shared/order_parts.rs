//! What records and states say of an order whose lines are in parts (protocol section 30).
//!
//! A transition sees only its own state and the record. The closing record therefore states the sums that the order and
//! its contract need, and the rules compute them again from the parts.

use super::check;
use super::context::{AccessSet, Result};
use super::money::Bps;
use super::parts::Parts;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};

/// Lines of an order, and of each document about it.
pub const MAX_LINES: usize = 500;
/// Lines that one record holds without parts.
pub(crate) const MAX_INLINE_LINES: usize = 20;
/// The order's lines and tally, and the lines of its contract or of a return.
const MAX_READ_LISTS: usize = 3;

/// The lines of an order in parts, and their sums.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OrderParts {
    /// Everything ordered has been received.
    pub complete: bool,
    /// The number of lines.
    pub count: u32,
    pub lines: Parts,
    /// The ordered quantities, summed over all lines in millionths; at most 2^53 − 1.
    pub ordered: i64,
    /// The product of the first line, which names the order in lists.
    pub product: Subject,
    /// Something has been received.
    pub received: bool,
    /// The received, rejected and returned quantity of each line; none while all are zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tally: Option<Parts>,
}

impl OrderParts {
    /// The lines, then the tally.
    pub fn lists(&self) -> impl Iterator<Item = &Parts> {
        std::iter::once(&self.lines).chain(&self.tally)
    }
}

/// The sums of a goods receipt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counted {
    /// The buyer accepted some of the goods.
    pub accepted: bool,
    /// The change in the shipment's received quantity, summed over all products in millionths.
    pub found: i64,
}

/// The missing and the rejected goods, as shares of the value under a contract's weights.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Defects {
    /// Not received.
    pub missing: Bps,
    /// Received and rejected.
    pub rejected: Bps,
}

/// The member `parts` of a closing record about an order. The lists of such a record are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Closing {
    /// The sums of a goods receipt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counted: Option<Counted>,
    /// For the order's contract, after a goods receipt or a change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub defects: Option<Defects>,
    /// The list `instead` of a goods receipt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instead: Option<Parts>,
    /// The record's own lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lines: Option<Parts>,
    /// The order's lines after the record, if it changes them or their tally, or offers a contract on them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<OrderParts>,
    /// The parts of earlier records that the rules read: the order's first.
    pub reads: Vec<Parts>,
}

impl Closing {
    /// The lists that `author` has signed for this record.
    pub(crate) fn own_lists<'a>(&'a self, author: &'a Party) -> impl Iterator<Item = &'a Parts> {
        let stated = self.order.iter().flat_map(OrderParts::lists);
        let lists = self.lines.iter().chain(&self.instead).chain(stated);
        lists.filter(move |list| list.owner == *author && !self.reads.contains(list))
    }

    /// Reads every part that it names.
    pub(crate) fn declare_access(&self, access: &mut AccessSet) -> Result<()> {
        check::list(&self.reads, 0, MAX_READ_LISTS, "parts.reads")?;
        let stated = self.order.iter().flat_map(OrderParts::lists);
        let lists = self.reads.iter().chain(&self.lines).chain(&self.instead).chain(stated);
        access.reads.extend(lists.flat_map(Parts::subjects));
        Ok(())
    }
}

/// Checks the length of a document's list, which is empty in a closing record.
pub(crate) fn check_length<T>(list: &[T], closing: Option<&Closing>, field: &str) -> Result<()> {
    match closing {
        Some(_) => check::list(list, 0, 0, field),
        None => check::list(list, 1, MAX_LINES, field),
    }
}

/// Converts quantities per line to a share of the goods' value, given each line's ordered quantity and weight.
pub(crate) fn share_of_value(amounts: &[i64], ordered: &[i64], weights: &[u32]) -> Bps {
    /// Basis points are summed in millionths, to avoid rounding each line.
    const PRECISION: i128 = 1_000_000;
    let whole: i128 = weights.iter().map(|weight| i128::from(*weight)).sum();
    let lines = ordered.iter().zip(amounts).zip(weights);
    let shares = lines.map(|((ordered, amount), weight)| {
        let ordered = i128::from(*ordered).max(1);
        let amount = i128::from(*amount);
        i128::from(*weight) * 10_000 * PRECISION * amount.min(ordered) / ordered
    });
    Bps(u32::try_from(shares.sum::<i128>() / whole.max(1) / PRECISION).unwrap_or_default())
}
