//! Self-dated records, with which an unshared solo ledger keeps true dates while its block time lies in the future
//! (protocol section 20).

use crate::{Alliance, RuleSet};
use ledger::validators::Profile;
use ledger::{Record, Time};

/// The span from `claimed` to `until` that marks a record as self-dated.
pub const SELF_DATED_MILLIS: i64 = 1;

/// Whether the ledger takes self-dated records. Its only firm sets the block time anyway, so it gains nothing by them.
#[must_use]
pub fn allows_self_dating(alliance: &Alliance, has_validators_subject: bool) -> bool {
    alliance.rules >= RuleSet::Three
        && alliance.profile == Profile::Solo
        && alliance.validators.validators().len() == 1
        && !has_validators_subject
}

/// Whether a record in a block of this time is self-dated. Where that is not allowed, it has expired.
#[must_use]
pub fn is_self_dated(record: &Record, block_time: Time) -> bool {
    record.until() < block_time && record.until() == record.claimed().plus_millis(SELF_DATED_MILLIS)
}

/// The time at which a record counts: that of its block, or its own if it is self-dated or brought.
#[must_use]
pub fn effective_time(record: &Record, block_time: Time) -> Time {
    match is_self_dated(record, block_time) {
        true => record.claimed(),
        false if crate::brought::is_brought(record) => record.until().min(block_time),
        false => block_time,
    }
}
