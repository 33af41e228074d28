//! Notices implausible jumps of the clock of a sole validator, which has no other to contradict it.

use crate::chain::execute::Candidate;
use crate::error::{NodeError, Result};
use crate::runtime::driver::{Driver, Mode};
use crate::runtime::node::Node;
use crate::store::clock_settings::CONFIRMED_KEY;
use crate::store::{BlockRow, Store, StoredRecord};
use ledger::{DAY_MILLIS, Genesis, Time};
use parking_lot::Mutex;
use std::borrow::Borrow;
use std::time::Duration;
use systems::shared::dating::is_self_dated;

/// A clock may be set by this much, as for a wrong time zone.
const TOLERANCE_MILLIS: i64 = DAY_MILLIS;
/// The longest pause between two records that passes for a holiday.
const LONGEST_PAUSE_MILLIS: i64 = 60 * DAY_MILLIS;
/// A clock that goes back into a gap of more than a weekend between two blocks undoes the jump that made the gap.
const SHORTEST_GAP_MILLIS: i64 = 3 * DAY_MILLIS;
/// From this lead over the clock on, the newest block lies in the future.
const AHEAD_MILLIS: i64 = 60_000;

/// An implausible reading of the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClockJump {
    /// What the clock shows.
    pub now: Time,
    /// The time of the newest record.
    pub last: Time,
    /// Whether nothing is signed until the clock is corrected or confirmed.
    pub stops_signing: bool,
}

/// The last plausible reading of the clock, with the machine's uptime then.
#[derive(Default)]
pub struct ClockCheck(Mutex<Option<(Time, Duration)>>);

impl ClockCheck {
    fn find_jump(
        &self,
        store: &Store,
        genesis: &Genesis,
        now: Time,
        uptime: Option<Duration>,
    ) -> Result<Option<ClockJump>> {
        let newest = store.newest_block(false)?;
        let Some(newest) = newest.filter(|_| genesis.clock() == ledger::Clock::System) else {
            return Ok(None);
        };
        let mut reading = self.0.lock();
        // While the program runs, the uptime tells a jump from a holiday.
        let has_leapt = reading.zip(uptime).is_some_and(|((then, uptime_then), uptime)| {
            let elapsed = i64::try_from(uptime.saturating_sub(uptime_then).as_millis()).unwrap_or(i64::MAX);
            (now.millis() - then.millis()).saturating_sub(elapsed) > TOLERANCE_MILLIS
        });
        let longest = if has_leapt {
            TOLERANCE_MILLIS
        } else {
            LONGEST_PAUSE_MILLIS
        };
        let follows = |time: Time| (-TOLERANCE_MILLIS..=longest).contains(&(now.millis() - time.millis()));
        // The record is read only if its block's time does not settle the matter.
        let last = if newest.count == 0 || (now.millis() - newest.time.millis()).abs() <= TOLERANCE_MILLIS {
            newest.time
        } else {
            store.stored_record(newest.first + newest.count - 1)?.time
        };
        if follows(last) || confirmed_time(store, newest.height)?.is_some_and(follows) {
            *reading = uptime.map(|uptime| (now, uptime));
            return Ok(None);
        }
        let is_correction = last == newest.time && undoes_a_jump(store, genesis, &newest, now)?;
        Ok(Some(ClockJump {
            now,
            last,
            stops_signing: !is_correction,
        }))
    }
}

/// A jump as it counts on a shared ledger, where only one forward can do lasting harm.
fn on_shared_ledger(jump: Option<ClockJump>) -> Option<ClockJump> {
    jump.filter(|jump| jump.now > jump.last)
}

/// When the clock was confirmed, unless a block was made since.
fn confirmed_time(store: &Store, height: u64) -> Result<Option<Time>> {
    let stored = store.meta(CONFIRMED_KEY)?;
    // If it is unreadable, the user is asked again.
    let confirmed = stored.and_then(|bytes| serde_json::from_slice::<(u64, Time)>(&bytes).ok());
    Ok(confirmed.filter(|(at, _)| *at == height).map(|(_, time)| time))
}

fn undoes_a_jump(store: &Store, genesis: &Genesis, newest: &BlockRow, now: Time) -> Result<bool> {
    let (first, end) = store.numbers_between(Some(now), Some(now.plus_millis(SHORTEST_GAP_MILLIS)), None)?;
    Ok((genesis.created()..newest.time).contains(&now) && first == end)
}

impl Driver {
    fn clock_jump(&self, now: Time) -> Result<Option<ClockJump>> {
        let store = &self.chain.store;
        let find = || {
            self.clock_check
                .find_jump(store, &self.chain.genesis, now, self.config.clock.uptime())
        };
        match self.mode {
            Mode::Solo(_) => find(),
            Mode::Bft(_) if self.decides_alone_after_a_gap(now) => find().map(on_shared_ledger),
            Mode::Bft(_) | Mode::Light(_) => Ok(None),
        }
    }

    /// Reads nothing, since each consensus event asks.
    fn decides_alone_after_a_gap(&self, now: Time) -> bool {
        let [only] = self.validators().validators() else {
            return false;
        };
        let has_gap = self
            .chain
            .head
            .is_some_and(|head| now > head.time.plus_millis(TOLERANCE_MILLIS));
        has_gap
            && self
                .config
                .vote_key
                .as_ref()
                .is_some_and(|key| key.public() == only.key)
    }

    /// Whether no block may be made. One with a date in the future would stop a shared ledger until that date.
    pub(super) fn waits_for_clock(&self, now: Time) -> bool {
        match self.clock_jump(now) {
            Ok(jump) => jump.is_some_and(|jump| jump.stops_signing),
            // The next event asks again.
            Err(_) => true,
        }
    }

    /// Fails if these records would get their time from a clock that has jumped.
    pub(super) fn require_plausible_clock<C: Borrow<Candidate>>(&self, candidates: &[C]) -> Result<()> {
        let Some(ClockJump {
            now,
            last,
            stops_signing: true,
        }) = self.clock_jump(self.wall_time())?
        else {
            return Ok(());
        };
        // Block time does not follow a clock that goes back.
        if now > last
            || candidates
                .iter()
                .any(|candidate| is_self_dated(&candidate.borrow().record, last))
        {
            Err(NodeError::ClockJump { now, last })
        } else {
            Ok(())
        }
    }
}

impl Node {
    /// The jump that the clock of a solo ledger has made, unless it was confirmed.
    pub fn clock_jump(&self) -> Result<Option<ClockJump>> {
        self.read_pinned(|store| {
            self.clock_check
                .find_jump(store, self.genesis(), self.clock.now(), self.clock.uptime())
        })
    }

    /// Like [`Node::clock_jump`] for the sole validator of a shared ledger. It includes a clock behind the newest block,
    /// since no block is made then.
    pub fn shared_clock_jump(&self) -> Result<Option<ClockJump>> {
        if let Some(last) = self.future_block_time() {
            return Ok(Some(ClockJump {
                now: self.clock.now(),
                last,
                stops_signing: false,
            }));
        }
        self.clock_jump().map(on_shared_ledger)
    }

    /// Saves the user's word that the clock is right, and confirms the records that waited for it.
    pub fn confirm_clock(&self) -> Result<()> {
        self.with_driver(|driver| {
            driver.require_undamaged()?;
            let confirmed = serde_json::json!([driver.height(), driver.wall_time()]).to_string();
            driver.chain.store.set_meta(CONFIRMED_KEY, confirmed.as_bytes())?;
            driver.confirm_pending()
        })
    }

    /// The time of the newest block, if it lies in the future.
    #[must_use]
    pub fn future_block_time(&self) -> Option<Time> {
        let head = self
            .head()
            .filter(|_| self.genesis().clock() == ledger::Clock::System)?;
        (head.time > self.clock.now().plus_millis(AHEAD_MILLIS)).then_some(head.time)
    }

    /// Whether a record existed at `time`, the time of another record. One that was signed with the clock ahead is
    /// older than the self-dated records after it, whatever its own time says.
    pub fn existed_at(&self, stored: &StoredRecord, time: Time) -> Result<bool> {
        if stored.time <= time || self.genesis().profile() != ledger::Profile::Solo {
            return Ok(stored.time <= time);
        }
        self.read_pinned(|store| {
            let (first, end) = store.numbers_between(Some(time), Some(time.plus_millis(1)), None)?;
            let is_block_time = first < end;
            if store.light || is_block_time {
                return Ok(false);
            }
            Ok(store
                .next_self_dated_time(stored.height)?
                .is_some_and(|next| next <= time))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bft::{BftEvent, Now};
    use crate::runtime::driver::DriverConfig;
    use ledger::{Party, Profile, SecretKey, Validator, ValidatorSet};
    use std::sync::Arc;

    #[test]
    fn a_sole_validator_makes_no_empty_block_in_a_wrong_year() {
        let start: Time = "2026-03-01T12:00:00.000Z".parse().unwrap();
        let vote = SecretKey::from_seed(&[1; 32]);
        let key = vote.public();
        let party = Party::of(SecretKey::from_seed(&[2; 32]).public());
        let set = ValidatorSet::new(vec![Validator { key, party, weight: 1 }]).unwrap();
        let genesis = Genesis::new("Clock", Profile::Solo, ledger::Clock::System, start, [3; 16], set).unwrap();
        let folder = std::env::temp_dir().join(format!("sealroad-sole-clock-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        Driver::create(&folder, &genesis).unwrap();
        let config = DriverConfig {
            folder: folder.clone(),
            vote_key: Some(Arc::new(vote)),
            clock: Arc::new(crate::SimulatedClock::new(start)),
            failpoint: None,
            timeouts: consensus::Timeouts::default(),
            follow_only: true,
        };
        let mut driver = Driver::open(config).unwrap();
        let heights = [(100_000, 1), (200_000, 365), (300_000, 2)].map(|(millis, day): (u64, i64)| {
            let time = start.plus_millis(day * DAY_MILLIS);
            for _ in 0..5 {
                let _actions = driver.handle(Now { time, millis }, BftEvent::Tick);
            }
            driver.height()
        });
        assert_eq!(heights, [1, 1, 2]);
        drop(driver);
        let _still_open = std::fs::remove_dir_all(&folder);
    }
}
