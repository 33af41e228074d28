//! The state of the writer loop, which turns submitted records into blocks and is the ledger's only writer.
//!
//! Its [`Mode`] determines where blocks come from: a sole validator, BFT consensus, or proofs from full nodes. This
//! module holds what the modes share and the transitions between them.

use crate::bft::{BftAction, BftEvent, BftNode, Now, PeerHeights};
use crate::chain::execute::{Candidate, node_violation};
use crate::chain::{Chain, begin_with_newest};
use crate::clock::Clock;
use crate::error::{Halt, NodeError, Result, warn_on_error};
use crate::failpoint::Failpoint;
use crate::light::LightClient;
use crate::reading::ReaderIndex;
use crate::runtime::clock_check::ClockCheck;
use crate::runtime::solo::SoloVoter;
use crate::store::{REFETCHED_KEY, Store, StoredBlock, VoteStore};
use crate::types::Outcome;
use consensus::Timeouts;
use ledger::{Genesis, Hash, Party, Record, SecretKey, ValidatorSet};
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use systems::{Violation, brought};
use tracing::{error, info};

/// The configuration of a [`Driver`].
pub struct DriverConfig {
    /// The ledger folder.
    pub folder: PathBuf,
    /// The validator's key, if there is one here.
    pub vote_key: Option<Arc<SecretKey>>,
    /// The source of wall-clock time.
    pub clock: Arc<dyn Clock>,
    /// Hook called before and after each save.
    pub failpoint: Option<Failpoint>,
    /// The consensus step timeouts.
    pub timeouts: Timeouts,
    /// Follow even a sole validator, because it runs on another machine.
    pub follow_only: bool,
}

/// How a node obtains the next block.
pub(crate) enum Mode {
    /// This node is the sole validator. `None`: it may not vote, because its key or vote log is missing.
    Solo(Option<SoloVoter>),
    /// Several validators run consensus on full blocks. A node outside the set takes part but signs nothing.
    Bft(Box<BftNode>),
    /// Full nodes store the blocks; this node fetches followed subjects from them, with proofs.
    Light(Box<LightClient>),
}

impl Mode {
    /// The mode's name in the log.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Solo(_) => "solo",
            Self::Bft(_) => "bft",
            Self::Light(_) => "light",
        }
    }
}

/// The state of the writer loop.
pub struct Driver {
    pub(crate) chain: Chain,
    /// Why no new records are confirmed here; `None` in normal operation.
    pub halt: Option<Halt>,
    pub(crate) mode: Mode,
    /// Record outcomes since they were last drained, for outcomes that do not come from a locally stored block.
    pub(crate) settled: Vec<(Hash, Outcome)>,
    /// The party whose refused records are stored for review; `None` if no party is set.
    party: Option<Party>,
    pub(crate) reader_index: Arc<ReaderIndex>,
    pub(super) clock_check: Arc<ClockCheck>,
    pub(crate) config: DriverConfig,
}

impl Driver {
    /// Creates a ledger in an empty folder.
    ///
    /// # Errors
    /// If a ledger exists already or the write fails.
    pub fn create(folder: &Path, genesis: &Genesis) -> Result<()> {
        if Store::open(folder)?.genesis()?.is_some() {
            return Err(NodeError::LedgerExists(folder.to_path_buf()));
        }
        // Create the vote log first: a ledger without one would need operator confirmation.
        drop(VoteStore::create(folder, &genesis.network(), 0)?);
        Self::recreate(folder, genesis, false)
    }

    /// Creates the vote log for a key that has never signed, so that a new validator needs no operator confirmation.
    ///
    /// # Errors
    /// If there is no ledger or the write fails.
    pub fn create_vote_log(folder: &Path) -> Result<()> {
        let genesis = Store::open(folder)?.genesis()?;
        let genesis = genesis.ok_or_else(|| NodeError::NoLedger(folder.to_path_buf()))?;
        drop(VoteStore::create(folder, &genesis.network(), 0)?);
        Ok(())
    }

    /// Creates a missing ledger file without touching the vote log; a missing log is detected on opening. `refetched`:
    /// the blocks will be fetched from peers, starting at the first.
    ///
    /// # Errors
    /// If a ledger exists already or the write fails.
    pub fn recreate(folder: &Path, genesis: &Genesis, refetched: bool) -> Result<()> {
        let store = Store::open(folder)?;
        if store.genesis()?.is_some() {
            return Err(NodeError::LedgerExists(folder.to_path_buf()));
        }
        let transaction = store.connection.unchecked_transaction()?;
        begin_with_newest(&store)?;
        transaction.execute("INSERT INTO meta VALUES('genesis', ?1)", [genesis.to_bytes()])?;
        if refetched {
            transaction.execute("INSERT INTO meta VALUES(?1, x'')", [REFETCHED_KEY])?;
        }
        transaction.commit()?;
        Ok(())
    }

    /// Opens a ledger and finishes any work that a crash interrupted.
    ///
    /// # Errors
    /// If there is no ledger or it is damaged.
    pub fn open(config: DriverConfig) -> Result<Self> {
        let chain = Chain::open(&config.folder, config.failpoint.clone())?;
        let light = LightClient::open(&chain, &config.folder)?;
        let mut driver = Self {
            chain,
            halt: light.as_ref().and_then(LightClient::halt_reason),
            mode: light.map_or(Mode::Solo(None), |light| Mode::Light(Box::new(light))),
            settled: Vec::new(),
            party: None,
            reader_index: Arc::new(ReaderIndex::in_folder(&config.folder)),
            clock_check: Arc::default(),
            config,
        };
        if matches!(driver.mode, Mode::Solo(_)) && (driver.is_solo() || driver.lacks_own_certificate()?) {
            driver.enter_solo_mode()?;
        }
        driver.update_mode(driver.now(Duration::ZERO))?;
        Ok(driver)
    }

    /// Whether a crash left a sole validator's newest block uncertified; the ledger may have been opened to others
    /// since.
    fn lacks_own_certificate(&self) -> Result<bool> {
        let certified = self.chain.store.newest_block(true)?.map_or(0, |block| block.height);
        Ok(self.chain.validators().validators().len() == 1 && certified < self.chain.height())
    }

    /// Height of the newest block, 0 before the first.
    #[must_use]
    pub fn height(&self) -> u64 {
        self.chain.height()
    }

    /// A locally stored block.
    pub fn block(&self, height: u64) -> Result<Option<StoredBlock>> {
        self.chain.store.block(height)
    }

    /// The records of a locally stored block, in order.
    pub fn records(&self, height: u64) -> Result<Vec<Record>> {
        match self.chain.store.read_block_row(height)? {
            Some(row) => self.chain.store.block_records(&row),
            None => Ok(Vec::new()),
        }
    }

    /// The validator set of the next block.
    #[must_use]
    pub const fn validators(&self) -> &ValidatorSet {
        self.chain.validators()
    }

    /// The consensus state, in BFT mode only.
    pub(crate) fn bft(&self) -> Option<&BftNode> {
        match &self.mode {
            Mode::Bft(bft) => Some(bft),
            Mode::Solo(_) | Mode::Light(_) => None,
        }
    }

    /// The light-client state, in light mode only.
    pub(crate) fn light(&self) -> Option<&LightClient> {
        match &self.mode {
            Mode::Light(light) => Some(light),
            Mode::Solo(_) | Mode::Bft(_) => None,
        }
    }

    /// The height and round being decided, in BFT mode.
    #[must_use]
    pub fn active_round(&self) -> Option<(u64, u32)> {
        self.bft()?.active_round()
    }

    /// The heights that other validators report, in BFT mode.
    #[must_use]
    pub fn peer_heights(&self) -> Option<PeerHeights> {
        Some(self.bft()?.peer_heights(&self.chain))
    }

    /// The monotonic time of the next timer-driven work, in milliseconds.
    #[must_use]
    pub fn next_wake(&self, now: Now) -> Option<u64> {
        let bft = self.bft()?;
        Some(bft.next_wake(&self.chain, now))
    }

    /// The current time, given the duration `since` start-up.
    pub fn now(&self, since: Duration) -> Now {
        Now {
            time: self.config.clock.now(),
            millis: u64::try_from(since.as_millis()).unwrap_or(u64::MAX),
        }
    }

    /// The wall-clock time.
    pub fn wall_time(&self) -> ledger::Time {
        self.config.clock.now()
    }

    /// Whether the next block needs only one validator's vote: the holder of its key decides, and other nodes wait.
    fn is_solo(&self) -> bool {
        self.chain.validators().validators().len() == 1 && !self.config.follow_only
    }

    /// Switches between solo and BFT mode if the newest block changed the validator set.
    pub fn update_mode(&mut self, now: Now) -> Result<()> {
        match (&self.mode, self.is_solo()) {
            (Mode::Solo(_), false) => self.enter_bft_mode(now),
            (Mode::Bft(_), true) => self.enter_solo_mode(),
            (Mode::Light(_), _) | (Mode::Solo(_), true) | (Mode::Bft(_), false) => Ok(()),
        }
    }

    /// Switches to BFT mode.
    fn enter_bft_mode(&mut self, now: Now) -> Result<()> {
        let exists = VoteStore::exists(&self.config.folder);
        // Close the vote log first; it may have only one owner.
        self.mode = Mode::Solo(None);
        let votes = if exists {
            VoteStore::open(&self.config.folder, self.chain.network())?
        } else {
            VoteStore::create(&self.config.folder, self.chain.network(), VoteStore::FLOOR_UNKNOWN)?
        };
        let key = match &self.config.vote_key {
            Some(key) => Arc::clone(key),
            // Not a validator: follow with a throwaway key.
            None => Arc::new(SecretKey::from_seed(&crate::random()?)),
        };
        let bft = BftNode::new(&self.chain, key, votes, self.config.timeouts, now)?;
        self.halt = bft
            .needs_operator_confirmation(&self.chain, now)
            .then_some(Halt::VotesMissing);
        self.mode = Mode::Bft(Box::new(bft));
        info!(validators = self.validators().validators().len(), "entered BFT mode");
        Ok(())
    }

    /// Handles a consensus event; a failed write halts this validator until restart.
    pub fn handle(&mut self, now: Now, event: BftEvent) -> Vec<BftAction> {
        if self.halt == Some(Halt::Damaged) {
            // The OS may have discarded pages it failed to write, so the state on disk is unknown until restart.
            return Vec::new();
        }
        let waits_for_clock = self.bft().is_some() && self.waits_for_clock(now.time);
        let Mode::Bft(bft) = &mut self.mode else {
            return Vec::new();
        };
        bft.waits_for_clock = waits_for_clock;
        let outcome = bft.handle(&mut self.chain, now, event);
        for facts in bft.new_facts.drain(..) {
            self.reader_index.note_block(facts);
        }
        self.halt = match (&outcome, &bft.halted) {
            (Err(NodeError::DiskFull), _) => Some(Halt::DiskFull),
            (Err(_), _) | (_, Some(_)) => Some(Halt::Damaged),
            (Ok(_), None) if bft.outdated => Some(Halt::UpdateRequired),
            (Ok(_), None) => bft
                .needs_operator_confirmation(&self.chain, now)
                .then_some(Halt::VotesMissing),
        };
        if self.halt == Some(Halt::Damaged) {
            error!(error = outcome.as_ref().err().map(tracing::field::display), reason = ?bft.halted, "consensus failed");
            // A failure here matters only to a crash before the next start.
            warn_on_error("disable checkpoints", self.chain.store.disable_checkpoints());
        }
        outcome.unwrap_or_default()
    }

    /// Stores our records in the outbox before any other processing. Returns the outcomes of those already decided.
    pub fn persist_candidates(&mut self, candidates: &[Arc<Candidate>]) -> Result<HashMap<Hash, Outcome>> {
        let outcomes = self.save_to_outbox(candidates)?;
        let ids = candidates.iter().map(|candidate| candidate.record.id());
        let confirmed = ids.zip(outcomes).filter(|(_, outcome)| *outcome != Outcome::Signed);
        Ok(confirmed.collect())
    }

    /// A write after a hole in the WAL would not be recovered.
    pub(super) fn require_undamaged(&self) -> Result<()> {
        match self.halt {
            Some(Halt::Damaged) => Err(NodeError::Halted(Halt::Damaged)),
            _ => Ok(()),
        }
    }

    /// Stores those of our records that are not yet in a block in the outbox.
    pub(crate) fn save_to_outbox(&mut self, candidates: &[Arc<Candidate>]) -> Result<Vec<Outcome>> {
        self.require_undamaged()?;
        let store = &self.chain.store;
        let transaction = store.connection.unchecked_transaction()?;
        let mut outcomes = Vec::with_capacity(candidates.len());
        for candidate in candidates {
            outcomes.push(match store.record_number(&candidate.record.id())? {
                Some(number) => self.chain.confirmed_outcome(number)?,
                None => {
                    store.save_pending(&candidate.record)?;
                    Outcome::Signed
                }
            });
        }
        transaction.commit()?;
        Ok(outcomes)
    }

    /// Validates records as in the next block; nothing is stored.
    pub fn check(&mut self, candidates: &[Candidate]) -> Result<Vec<Result<(), systems::Violation>>> {
        self.require_plausible_clock(candidates)?;
        let checked = self.chain.check(self.config.clock.now(), candidates)?;
        if self.light().is_some() {
            // The answer brings the subject or shows that it is withheld; either lets a later check go further.
            let mut unknown = Vec::new();
            for (candidate, outcome) in candidates.iter().zip(&checked) {
                let Some(missing) = outcome.as_ref().err().and_then(missing_subject) else {
                    continue;
                };
                // A violation names one subject, but a large document may lack hundreds.
                for subject in candidate.record.reads().iter().chain([&missing]) {
                    let store = &self.chain.store;
                    let is_open = *subject == missing || store.withheld_mark(subject)?.is_none();
                    if is_open && subject.owner() != self.party && store.synced_height(subject)?.is_none() {
                        unknown.push(subject.clone());
                    }
                }
            }
            self.follow(unknown)?;
        }
        Ok(checked)
    }

    /// Rejects our pending records that no block can include any more: they have expired, or a subject they advance has
    /// moved on.
    pub fn reject_lapsed(&mut self) -> Result<()> {
        let Some(head) = self.chain.head else { return Ok(()) };
        let pending = self.chain.store.pending_records()?;
        if pending.is_empty() {
            return Ok(());
        }
        let superseded = self.chain.superseded_records()?;
        let mut refused: HashMap<Hash, Violation> = superseded.into_iter().map(|(one, why)| (one.id(), why)).collect();
        for record in pending.iter().filter(|record| brought::has_expired(record, head.time)) {
            let why = node_violation("node.too-late", "until", &record.until().to_string());
            refused.insert(record.id(), why);
        }
        self.reject(&refused)
    }

    /// Removes finally refused records from the outbox and stores them as rejected for the user to review.
    pub(crate) fn reject(&mut self, refused: &HashMap<Hash, Violation>) -> Result<()> {
        if refused.is_empty() {
            return Ok(());
        }
        let pending = self.chain.store.pending_records()?.into_iter();
        let refused = pending.filter_map(|record| Some((refused.get(&record.id())?.clone(), record)));
        let refused = refused.map(|(why, record)| (record, why)).collect();
        let now = self.config.clock.now();
        self.chain.store.begin()?;
        let outcomes = self
            .chain
            .reject_pending(refused, self.party.as_ref(), now)
            .and_then(|outcomes| {
                self.chain.store.commit()?;
                Ok(outcomes)
            });
        match outcomes {
            Ok(outcomes) => self.settled.extend(outcomes),
            Err(error) => {
                self.chain.store.roll_back()?;
                return Err(error);
            }
        }
        Ok(())
    }

    /// Records in a validator's outbox that are not in the mempool, because it was full or they were refused too often.
    pub(crate) fn outbox_not_in_mempool(&self) -> Result<Vec<Arc<Candidate>>> {
        let Mode::Bft(bft) = &self.mode else {
            return Ok(Vec::new());
        };
        let waiting = self.chain.store.pending_records()?.into_iter();
        let missing = waiting.filter(|record| !bft.is_in_mempool(record));
        Ok(missing.map(|record| Arc::new(Candidate::parse(record))).collect())
    }

    /// Sets the party that owns this node; records that name it are followed from now on.
    pub fn set_party(&mut self, party: Party) {
        self.party = Some(party);
        if let Mode::Light(light) = &mut self.mode {
            light.set_party(party);
        }
    }

    /// A subject's state once the outbox is confirmed.
    pub fn pending_entry(&mut self, subject: &ledger::Subject) -> Result<Option<systems::Entry>> {
        self.chain.pending_entry(self.config.clock.now(), subject)
    }

    /// Flushes cached writes; called when idle and before shutdown.
    pub fn flush(&mut self) -> Result<()> {
        self.chain.flush()
    }
}

/// The subject that a violation reports as missing.
fn missing_subject(violation: &Violation) -> Option<ledger::Subject> {
    let named = violation.values.get("subject");
    named
        .filter(|_| violation.rule == "shared.no-such-subject")?
        .parse()
        .ok()
}
