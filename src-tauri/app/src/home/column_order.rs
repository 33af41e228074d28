//! Keeps the columns of Home in the order on which scripts rely. The window goes by the ranks instead.

use base::error::Result;
use ledger::Time;
use node::model::ReadModel;
use std::cmp::Reverse;
use std::ops::Range;
use workspace::hooks::home_types::HomeEntry;
use workspace::hooks::system::HomeColumn;
use workspace::read_model::tasks;

/// The starts of the codes that head a column. Other tasks follow, and then all else.
const FIRST_CODES: [&str; 18] = [
    "recall-open",
    "recall",
    "concern-recall",
    "concern-material-recall",
    "concern-",
    "sanctions-",
    "offer-",
    "demurrage",
    "detention",
    "back-in-terminal",
    "diverted",
    "last-free-day",
    "rolled",
    "eta-slipped",
    "dwell",
    "deadline-at-risk",
    "run-likely-late",
    "likely-late",
];

/// Codes that the releases did not have, and that must not displace their entries.
const LAST_CODES: &[&str] = &[
    "parcels-recalled",
    "parcel-returned-twice",
    "parcel-return-incomplete",
    "parcel-original-arrived",
    "order-to-ship",
    "cancelled-order-packed",
    "supplier-booking-doubtful",
    "recall-late-holder",
    "bought-return",
    "receipt-ahead",
    "receipt-awaits-arrival",
    "supplier-hs-code",
    "supplier-net-mass",
];

/// Sorts the groups of a column by their names.
pub(super) fn group_key(name: &str) -> (bool, usize, Reverse<Option<String>>) {
    let position = FIRST_CODES.iter().take_while(|code| !name.starts_with(**code)).count();
    let slipped_days = name.strip_prefix("eta-slipped ").map(str::to_owned);
    (LAST_CODES.contains(&name), position, Reverse(slipped_days))
}

/// The stored tasks at some positions of a group, by time even if they are stored by cost.
pub(super) fn page(
    model: ReadModel<'_>,
    column: HomeColumn,
    group: &str,
    positions: Range<u32>,
) -> Result<Vec<HomeEntry>> {
    let read = |range: Range<u32>| tasks::page(model, column, group, "", range);
    if read(0..1)?.iter().all(|first| first.cost().is_none()) {
        return read(positions);
    }
    let mut all = read(0..u32::MAX)?;
    all.sort_by_cached_key(|task| {
        let time = task.time.as_ref().and_then(|time| time.parse::<Time>().ok());
        (time, task.subject.clone())
    });
    Ok(all
        .into_iter()
        .take(positions.end as usize)
        .skip(positions.start as usize)
        .collect())
}
