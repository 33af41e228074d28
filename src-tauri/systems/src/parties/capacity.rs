//! Decides whether a party's state has room for another mandate.
//!
//! However many clerks there are, three recovery kits and three root keys still fit. Only the kit may name the last
//! two root keys, so a party that rotates its key yearly can still recover from a loss.

use super::mandate_table::{MAX_BYTES, ROW_BYTES, list_bytes, table_bytes};
use super::records::MandateGranted;
use super::state::{Mandate, PartyState};
use crate::RuleSet;

/// The bytes that all mandates may take with a new one.
#[derive(Clone, Copy)]
pub(super) struct Budget {
    /// Up to rule set 3.
    list: usize,
    /// From rule set 4 on.
    table: usize,
}

impl Budget {
    pub(super) const GRANT: Self = Self {
        list: 11_000,
        table: 12_600,
    };
    pub(super) const KIT: Self = Self {
        list: 12_294,
        table: MAX_BYTES - 4 * ROW_BYTES,
    };
    pub(super) const ROTATION: Self = Self {
        list: 12_854,
        table: MAX_BYTES - 2 * ROW_BYTES,
    };
    pub(super) const RECOVERY: Self = Self {
        list: 13_494,
        table: MAX_BYTES,
    };

    /// How many mandates like `new` still fit.
    pub(super) fn remaining(self, party: &PartyState, new: &Mandate, rules: RuleSet) -> usize {
        let is_table = rules >= RuleSet::Four;
        let bytes_with = |count: usize| {
            let mandates = party.keys.iter().chain(std::iter::repeat_n(new, count));
            if is_table {
                table_bytes(mandates)
            } else {
                list_bytes(mandates)
            }
        };
        let limit = if is_table { self.table } else { self.list };
        // Only the first can add a scope.
        let with_first = bytes_with(1);
        let each_further = bytes_with(2) - with_first;
        limit.checked_sub(with_first).map_or(0, |free| 1 + free / each_further)
    }
}

/// How many more grants with such a label and such kinds the rules accept.
#[must_use]
pub fn grants_left(party: &PartyState, grant: &MandateGranted, rules: RuleSet) -> usize {
    Budget::GRANT.remaining(party, &Mandate::from_grant(grant, 0), rules)
}
