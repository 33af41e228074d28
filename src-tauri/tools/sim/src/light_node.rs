//! A simulated light node: a real driver on a real folder, with its pending request and crash injection.

use super::machine::{CrashPoint, SimTime as Time, SkewedClock, copy_if_exists, derive_key, file_error};
use base::error::UserError;
use ledger::{Anchor, Genesis, Hash, Party, PublicKey, Record, Subject, Trusted};
use node::sans_io::{Driver, DriverConfig, SyncRequest, SyncRound, SyncStep, Timeouts, core_subjects};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

const LEDGER_FILE: &str = "ledger.db";
const WAL_FILE: &str = "ledger.db-wal";
/// The file with a light node's high-water mark.
const HIGH_WATER_MARK: &str = "head.json";

/// A request awaiting its response.
pub struct PendingRequest {
    /// Request number; responses with another number are ignored.
    pub number: u64,
    /// Index of the validator it was sent to.
    pub peer: usize,
    /// When it was sent.
    pub since: u64,
    /// The request.
    pub request: SyncRequest,
}

/// A simulated light node.
pub struct SimLightNode {
    /// The party that owns it.
    pub party: Party,
    /// Its clock, which may be skewed.
    pub clock: Arc<SkewedClock>,
    /// None while it is stopped.
    pub driver: Option<Driver>,
    /// The crash to inject at its next response.
    pub planned_crash: Option<CrashPoint>,
    /// While it is eclipsed by Byzantine peers: its height when the eclipse began.
    pub eclipsed_at: Option<u64>,
    /// The request in flight.
    pub pending_request: Option<PendingRequest>,
    /// Time of its next sync round; sync events for other times are stale.
    pub next_sync: u64,
    /// Index of the validator it currently queries.
    pub current_peer: usize,
    /// Validators caught sending false responses, and until when they are avoided.
    pub avoided: BTreeMap<usize, u64>,
    /// Its trusted head at the last invariant check.
    pub checked_head: (u64, Option<Hash>),
    /// The chain's record count when it was last found fully synced.
    pub synced_records: Option<usize>,
    sync_round: SyncRound,
    follows: Vec<Subject>,
    validators: BTreeMap<PublicKey, PublicKey>,
    request_count: u64,
    folder: PathBuf,
    restarts: u32,
    started: u64,
    log_length: u64,
    high_water_mark: Option<Vec<u8>>,
}

impl SimLightNode {
    /// Creates a stopped light node for `party` in a subfolder, trusting the genesis. `validators` maps vote keys to
    /// the node keys it queries.
    pub fn create(
        at: usize,
        folder: &Path,
        genesis: &Genesis,
        time: &Time,
        party: Party,
        validators: BTreeMap<PublicKey, PublicKey>,
    ) -> Result<Self, UserError> {
        let folder = folder.join(format!("l{at}"));
        fs::create_dir_all(&folder).map_err(file_error(&folder))?;
        Driver::create_light(&folder, &Trusted::from_anchor(&Anchor::of(genesis.clone())))?;
        Ok(Self {
            party,
            clock: Arc::new(SkewedClock::new(genesis.created(), time)),
            driver: None,
            planned_crash: None,
            eclipsed_at: None,
            pending_request: None,
            next_sync: 0,
            current_peer: at,
            avoided: BTreeMap::new(),
            checked_head: (0, None),
            synced_records: None,
            sync_round: SyncRound::new(Some(party), validators.clone()),
            follows: core_subjects(Some(&party), genesis.validators()),
            validators,
            request_count: 0,
            folder,
            restarts: 0,
            started: 0,
            log_length: 0,
            high_water_mark: None,
        })
    }

    /// Also follows these subjects from the next start on.
    pub fn follow(&mut self, subjects: impl IntoIterator<Item = Subject>) {
        self.follows.extend(subjects);
    }

    /// Opens the folder, as after the start of the process.
    pub fn start(&mut self, now: u64) -> Result<(), UserError> {
        let mut driver = Driver::open(DriverConfig {
            folder: self.folder.clone(),
            vote_key: None,
            clock: Arc::clone(&self.clock) as Arc<dyn node::Clock>,
            failpoint: None,
            timeouts: Timeouts::default(),
            follow_only: false,
        })?;
        driver.follow(self.follows.clone())?;
        driver.set_party(self.party);
        self.sync_round = SyncRound::new(Some(self.party), self.validators.clone());
        self.driver = Some(driver);
        self.started = now;
        self.pending_request = None;
        Ok(())
    }

    /// Height and id of its trusted header.
    pub fn head(&self) -> (u64, Option<Hash>) {
        let trusted = self.driver.as_ref().and_then(Driver::trusted);
        trusted.map_or((0, None), |trusted| {
            (trusted.height(), trusted.header().map(ledger::Header::id))
        })
    }

    /// Its signed records that it does not know to be confirmed.
    pub fn outbox(&self) -> Result<Vec<Record>, UserError> {
        let outbox = self.driver.as_ref().map(Driver::outbox);
        Ok(outbox.transpose()?.unwrap_or_default())
    }

    /// Starts a sync round with one validator.
    pub fn begin_sync(&mut self, now: u64, peer: usize, waiting: bool) -> Result<Option<SyncRequest>, UserError> {
        let Some(driver) = &mut self.driver else {
            return Ok(None);
        };
        let request = self
            .sync_round
            .begin(driver, derive_key("node", peer).public(), waiting)?;
        Ok(Some(self.track_request(now, peer, request)))
    }

    /// Registers a request as in flight.
    pub fn track_request(&mut self, now: u64, peer: usize, request: SyncRequest) -> SyncRequest {
        self.request_count += 1;
        self.pending_request = Some(PendingRequest {
            number: self.request_count,
            peer,
            since: now,
            request: request.clone(),
        });
        request
    }

    /// Handles the response to its request.
    pub fn handle_response(&mut self, now: u64, body: &[u8]) -> Result<SyncStep, UserError> {
        if self.planned_crash.is_some() {
            self.log_length = fs::metadata(self.folder.join(WAL_FILE)).map_or(0, |found| found.len());
            self.high_water_mark = fs::read(self.folder.join(HIGH_WATER_MARK)).ok();
        }
        let Some(driver) = &mut self.driver else {
            return Ok(SyncStep::default());
        };
        Ok(self
            .sync_round
            .on_response(driver, now.saturating_sub(self.started), body)?)
    }

    /// The crash to inject after this response, if any. A torn write waits for a response that causes a write.
    pub fn due_crash(&self) -> Option<CrashPoint> {
        self.planned_crash
            .filter(|stop| *stop != CrashPoint::TornWrite || self.bytes_written() > 0)
    }

    /// Whether the last response raised the high-water mark.
    fn has_raised_mark(&self) -> bool {
        fs::read(self.folder.join(HIGH_WATER_MARK)).ok() != self.high_water_mark
    }

    /// Bytes that the last response appended to the log, if that was its final write.
    fn bytes_written(&self) -> u64 {
        let length = fs::metadata(self.folder.join(WAL_FILE)).map_or(0, |found| found.len());
        if self.has_raised_mark() {
            0
        } else {
            length.saturating_sub(self.log_length)
        }
    }

    /// Simulates a crash. The next start sees the files as they are now, except that the last log write may be torn, or
    /// the high-water mark, which is written last, may be lost. Returns whether a write was torn.
    pub fn crash(&mut self, stop: CrashPoint, torn: u64) -> Result<bool, UserError> {
        self.planned_crash = None;
        self.pending_request = None;
        self.restarts += 1;
        let next = self.folder.with_extension(self.restarts.to_string());
        fs::create_dir_all(&next).map_err(file_error(&next))?;
        for name in [LEDGER_FILE, WAL_FILE, HIGH_WATER_MARK] {
            copy_if_exists(&self.folder.join(name), &next.join(name))?;
        }
        let written = self.bytes_written();
        let is_torn = stop == CrashPoint::TornWrite && written > 0;
        if is_torn {
            let log = next.join(WAL_FILE);
            let file = fs::OpenOptions::new()
                .write(true)
                .open(&log)
                .map_err(file_error(&log))?;
            file.set_len(self.log_length + torn % written)
                .map_err(file_error(&log))?;
        }
        if stop == CrashPoint::BeforeSend && self.has_raised_mark() {
            let floor = next.join(HIGH_WATER_MARK);
            match &self.high_water_mark {
                Some(before) => fs::write(&floor, before),
                None => fs::remove_file(&floor),
            }
            .map_err(file_error(&floor))?;
        }
        self.driver = None;
        fs::remove_dir_all(&self.folder).map_err(file_error(&self.folder))?;
        self.folder = next;
        Ok(is_torn)
    }

    /// Its data folder.
    pub fn folder(&self) -> &Path {
        &self.folder
    }
}
