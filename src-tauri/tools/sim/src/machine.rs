//! A simulated validator machine: a real node driver on a real folder, with a skewable clock and crash injection.

use super::plan::Mutant;
use base::error::UserError;
use ledger::{Genesis, Hash, PublicKey, SecretKey, Time};
use node::sans_io::{BftAction, BftEvent, DecidedBlock, Driver, DriverConfig, Now, Timeouts};
use node::{Clock, SavePoint};
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU8, AtomicU64, Ordering};

/// The simulated time that all clocks share: milliseconds since genesis.
pub type SimTime = Arc<AtomicU64>;

/// A clock with an adjustable offset from the simulated time.
pub struct SkewedClock {
    start: Time,
    sim_time: SimTime,
    /// The offset in milliseconds.
    skew_millis: AtomicI64,
}

impl SkewedClock {
    /// Creates a clock without skew.
    pub fn new(start: Time, sim_time: &SimTime) -> Self {
        Self {
            start,
            sim_time: Arc::clone(sim_time),
            skew_millis: AtomicI64::new(0),
        }
    }

    /// Sets the skew in milliseconds.
    pub fn set_skew(&self, skew_millis: i64) {
        self.skew_millis.store(skew_millis, Ordering::Relaxed);
    }
}

impl Clock for SkewedClock {
    fn now(&self) -> Time {
        let passed = i64::try_from(self.sim_time.load(Ordering::Relaxed)).unwrap_or(0);
        self.start
            .plus_millis(passed + self.skew_millis.load(Ordering::Relaxed))
    }
}

/// The point at which a machine crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashPoint {
    /// After all messages of the step were sent.
    AfterSend,
    /// After the step was persisted, before any message was sent.
    BeforeSend,
    /// After some of the step's messages were sent.
    MidSend,
    /// The block is ready but not persisted.
    BeforeBlock,
    /// The block is persisted but not announced.
    AfterBlock,
    /// The last write to a file is torn.
    TornWrite,
}

/// All crash points, for random selection.
pub const CRASH_POINTS: [CrashPoint; 6] = [
    CrashPoint::AfterSend,
    CrashPoint::BeforeSend,
    CrashPoint::MidSend,
    CrashPoint::BeforeBlock,
    CrashPoint::AfterBlock,
    CrashPoint::TornWrite,
];

const LEDGER_FILE: &str = "ledger.db";
const VOTES_FILE: &str = "votes.db";
const WAL_SUFFIX: &str = "-wal";

/// A simulated validator machine.
pub struct Machine {
    /// The node key, by which the others know it.
    pub name: PublicKey,
    /// Signs votes.
    pub vote: Arc<SecretKey>,
    /// Replaces `vote` when the validator set rotates the key.
    pub next_vote: Arc<SecretKey>,
    /// Whether it follows the protocol.
    pub honest: bool,
    /// Its clock, which may be skewed.
    pub clock: Arc<SkewedClock>,
    /// None while it is stopped.
    pub driver: Option<Driver>,
    /// The crash to inject at its next step.
    pub planned_crash: Option<CrashPoint>,
    /// Blocks up to this height have been checked.
    pub audited: u64,
    /// Time of its next wake-up; wake events for other times are stale.
    pub wake: u64,
    /// Most wakes within one second of simulated time.
    pub busiest: u64,
    /// The current second and the wake-ups in it so far.
    second_wakes: (u64, u64),
    folder: PathBuf,
    restarts: u32,
    started: u64,
    armed: Arc<AtomicU8>,
    head: Option<(u64, Hash)>,
    /// Lengths of the write-ahead logs before the step.
    log_lengths_before: [u64; 2],
    mutant: Option<Mutant>,
}

/// The panic payload with which a failpoint crashes the machine; caught in `handle`.
struct InjectedCrash;

/// Maps an I/O error on `path` to a user error.
pub fn file_error(path: &Path) -> impl FnOnce(std::io::Error) -> UserError + '_ {
    move |error| UserError::file(path, &error)
}

impl Machine {
    /// Creates a stopped machine with an empty ledger in a subfolder.
    pub fn create(
        at: usize,
        folder: &Path,
        genesis: &Genesis,
        sim_time: &SimTime,
        mutant: Option<Mutant>,
    ) -> Result<Self, UserError> {
        let folder = folder.join(format!("v{at}"));
        fs::create_dir_all(&folder).map_err(file_error(&folder))?;
        Driver::create(&folder, genesis)?;
        Ok(Self {
            name: derive_key("node", at).public(),
            vote: Arc::new(derive_key("vote", at)),
            next_vote: Arc::new(derive_key("second vote", at)),
            honest: true,
            clock: Arc::new(SkewedClock::new(genesis.created(), sim_time)),
            driver: None,
            planned_crash: None,
            audited: 0,
            wake: 0,
            busiest: 0,
            second_wakes: (0, 0),
            folder,
            restarts: 0,
            started: 0,
            armed: Arc::default(),
            head: None,
            log_lengths_before: [0; 2],
            mutant,
        })
    }

    /// Opens the folder, as after the start of the process.
    pub fn start(&mut self, now: u64) -> Result<(), UserError> {
        let armed = Arc::clone(&self.armed);
        let config = DriverConfig {
            folder: self.folder.clone(),
            vote_key: Some(Arc::clone(&self.vote)),
            clock: Arc::clone(&self.clock) as Arc<dyn Clock>,
            failpoint: Some(Arc::new(move |point| {
                if armed.load(Ordering::Relaxed) == save_point_id(point) {
                    armed.store(0, Ordering::Relaxed);
                    resume_unwind(Box::new(InjectedCrash));
                }
            })),
            timeouts: Timeouts::default(),
            follow_only: false,
        };
        self.driver = Some(Driver::open(config)?);
        self.started = now;
        Ok(())
    }

    /// The machine's local time.
    pub fn now(&self, sim_time: u64) -> Now {
        Now {
            time: self.clock.now(),
            millis: sim_time.saturating_sub(self.started),
        }
    }

    /// Height of its newest block.
    pub fn height(&self) -> u64 {
        self.driver.as_ref().map_or(0, Driver::height)
    }

    /// Height and id of its newest block.
    pub fn newest_block(&self) -> Result<Option<(u64, Hash)>, UserError> {
        let Some(driver) = &self.driver else { return Ok(None) };
        let newest = driver.block(driver.height())?;
        Ok(newest.map(|block| (block.header.height, block.header.id())))
    }

    /// A stored block as it would serve it; `None` without a certificate.
    pub fn block(&self, height: u64) -> Result<Option<DecidedBlock>, UserError> {
        let Some(driver) = &self.driver else { return Ok(None) };
        let Some(block) = driver.block(height)? else {
            return Ok(None);
        };
        let records = driver.records(height)?;
        let header = block.header;
        let certificate = block.certificate;
        Ok(certificate.map(|certificate| DecidedBlock {
            header,
            certificate,
            records,
        }))
    }

    /// Its next wake-up in simulated time, always in the future.
    pub fn next_wake(&self, sim_time: u64) -> u64 {
        let Some(driver) = &self.driver else { return u64::MAX };
        let now = self.now(sim_time);
        // Like a real node's loop, wake at least once a second.
        let rest = driver
            .next_wake(now)
            .map_or(1_000, |wake| wake.saturating_sub(now.millis));
        sim_time + rest.clamp(1, 1_000)
    }

    /// Counts a wake-up.
    pub fn count_wake(&mut self, sim_time: u64) {
        let (second, wakes) = self.second_wakes;
        self.second_wakes = if second == sim_time / 1_000 {
            (second, wakes + 1)
        } else {
            (sim_time / 1_000, 1)
        };
        self.busiest = self.busiest.max(self.second_wakes.1);
    }

    /// Handles one event. Returns the resulting actions and the crash to inject now, if any.
    pub fn handle(
        &mut self,
        sim_time: u64,
        event: BftEvent,
    ) -> Result<(Vec<BftAction>, Option<CrashPoint>), UserError> {
        let now = self.now(sim_time);
        let planned_crash = self.planned_crash;
        if planned_crash == Some(CrashPoint::TornWrite) {
            self.log_lengths_before = self.log_lengths();
        }
        self.armed
            .store(planned_crash.map_or(0, crash_save_point_id), Ordering::Relaxed);
        let Some(driver) = &mut self.driver else {
            return Ok((Vec::new(), None));
        };
        let before = driver.height();
        let handled = catch_unwind(AssertUnwindSafe(|| driver.handle(now, event)));
        self.armed.store(0, Ordering::Relaxed);
        let actions = match handled {
            Ok(actions) => actions,
            Err(thrown) if thrown.is::<InjectedCrash>() => return Ok((Vec::new(), planned_crash)),
            Err(panicked) => resume_unwind(panicked),
        };
        let after = driver.height();
        if after != before {
            driver.update_mode(now)?;
        }
        // A torn write waits for a step that writes.
        let stops = planned_crash.filter(|stop| {
            crash_save_point_id(*stop) == 0 && (*stop != CrashPoint::TornWrite || self.written_log().is_some())
        });
        if after != before && stops != Some(CrashPoint::TornWrite) {
            self.head = self.newest_block()?;
        }
        if after != before && self.mutant == Some(Mutant::VotesForgotten) {
            self.copy_votes(&self.folder.join("old"))?;
        }
        Ok((actions, stops))
    }

    /// Simulates a crash: the next start sees the files as they are now. Returns whether a write was torn.
    pub fn crash(&mut self, stop: CrashPoint, torn: u64) -> Result<bool, UserError> {
        self.planned_crash = None;
        self.restarts += 1;
        let next = self.folder.with_extension(self.restarts.to_string());
        fs::create_dir_all(&next).map_err(file_error(&next))?;
        for file in [LEDGER_FILE, VOTES_FILE] {
            for name in [file.to_owned(), format!("{file}{WAL_SUFFIX}")] {
                copy_if_exists(&self.folder.join(&name), &next.join(&name))?;
            }
        }
        let is_torn = stop == CrashPoint::TornWrite && self.tear_log(&next, torn)?;
        if self.mutant == Some(Mutant::VotesForgotten) {
            let old = self.folder.join("old");
            for name in [VOTES_FILE.to_owned(), format!("{VOTES_FILE}{WAL_SUFFIX}")] {
                copy_if_exists(&old.join(&name), &next.join(&name))?;
            }
        }
        // Copy before dropping the driver, because a killed process closes nothing.
        self.driver = None;
        fs::remove_dir_all(&self.folder).map_err(file_error(&self.folder))?;
        self.folder = next;
        Ok(is_torn)
    }

    /// Deletes its vote database but leaves its blocks.
    pub fn lose_votes(&self) -> Result<(), UserError> {
        for name in [VOTES_FILE.to_owned(), format!("{VOTES_FILE}{WAL_SUFFIX}")] {
            let path = self.folder.join(name);
            if path.exists() {
                fs::remove_file(&path).map_err(file_error(&path))?;
            }
        }
        Ok(())
    }

    /// Its newest durable block before the last crash.
    pub const fn durable_head(&self) -> Option<(u64, Hash)> {
        self.head
    }

    /// Its data folder.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    fn log_lengths(&self) -> [u64; 2] {
        [LEDGER_FILE, VOTES_FILE].map(|file| {
            let path = self.folder.join(format!("{file}{WAL_SUFFIX}"));
            fs::metadata(path).map_or(0, |found| found.len())
        })
    }

    /// The log that the step wrote and the bytes added. `None` if it wrote both, since their order is unknown.
    fn written_log(&self) -> Option<(usize, u64)> {
        let now = self.log_lengths();
        let grown = [0, 1].map(|at| now[at].saturating_sub(self.log_lengths_before[at]));
        match grown {
            [grown, 0] if grown > 0 => Some((0, grown)),
            [0, grown] if grown > 0 => Some((1, grown)),
            _ => None,
        }
    }

    /// Truncates the log within the bytes that the step wrote. Returns false if there is no such log.
    fn tear_log(&self, folder: &Path, torn: u64) -> Result<bool, UserError> {
        let Some((at, grown)) = self.written_log() else {
            return Ok(false);
        };
        let path = folder.join(format!("{}{WAL_SUFFIX}", [LEDGER_FILE, VOTES_FILE][at]));
        let length = self.log_lengths_before[at] + torn % grown;
        let file = fs::OpenOptions::new()
            .write(true)
            .open(&path)
            .map_err(file_error(&path))?;
        file.set_len(length).map_err(file_error(&path))?;
        Ok(true)
    }

    fn copy_votes(&self, to: &Path) -> Result<(), UserError> {
        fs::create_dir_all(to).map_err(file_error(to))?;
        for name in [VOTES_FILE.to_owned(), format!("{VOTES_FILE}{WAL_SUFFIX}")] {
            copy_if_exists(&self.folder.join(&name), &to.join(&name))?;
        }
        Ok(())
    }
}

/// Copies a file if it exists.
pub fn copy_if_exists(from: &Path, to: &Path) -> Result<(), UserError> {
    if from.exists() {
        fs::copy(from, to).map_err(file_error(from))?;
    }
    Ok(())
}

/// Derives a key from its purpose and the machine's index.
pub fn derive_key(purpose: &str, at: usize) -> SecretKey {
    SecretKey::from_seed(Hash::of(format!("sealroad-sim {purpose} {at}").as_bytes()).as_bytes())
}

const fn save_point_id(point: SavePoint) -> u8 {
    match point {
        SavePoint::BeforeBlock => 1,
        SavePoint::AfterBlock => 2,
        SavePoint::AfterVote | SavePoint::AfterCertificate => 3,
    }
}

/// The id of the save point at which this crash happens; 0 for none.
const fn crash_save_point_id(stop: CrashPoint) -> u8 {
    match stop {
        CrashPoint::BeforeBlock => save_point_id(SavePoint::BeforeBlock),
        CrashPoint::AfterBlock => save_point_id(SavePoint::AfterBlock),
        CrashPoint::AfterSend | CrashPoint::BeforeSend | CrashPoint::MidSend | CrashPoint::TornWrite => 0,
    }
}
