//! Lets a test run the ledger of a data folder on a later day.

use ledger::Time;
use node::{Clock, SystemClock};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

static SHIFTS: Mutex<BTreeMap<PathBuf, i64>> = Mutex::new(BTreeMap::new());

/// The system clock plus the shift of this folder.
pub(crate) struct ShiftedClock(pub(crate) PathBuf);

impl Clock for ShiftedClock {
    fn now(&self) -> Time {
        SystemClock
            .now()
            .plus_millis(SHIFTS.lock().get(&self.0).copied().unwrap_or(0))
    }

    /// The shifted days have passed; the clock did not jump.
    fn uptime(&self) -> Option<Duration> {
        let shift = SHIFTS.lock().get(&self.0).copied().unwrap_or(0);
        Some(SystemClock.uptime()? + Duration::from_millis(shift.try_into().ok()?))
    }
}

pub(crate) fn shift(folder: &Path, millis: i64) {
    SHIFTS.lock().insert(folder.to_path_buf(), millis);
}
