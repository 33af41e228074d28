//! Runs the story's validators in this process, each with its own folder, connected over local HTTPS.

use crate::alliance::network::allocate_ports;
use app::{ErrorCode, Result, UserError};
use ledger::{Clock as GenesisClock, Genesis, Party, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::transport::{Address, Limits};
use node::{
    Clock, DataFolder, Invitation, Network, NetworkConfig, Node, Options, Outcome, SimulatedClock, ValidatorDescriptor,
};
use std::cell::RefCell;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Timeout for confirmations and for sync.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// What a validator is started from, also after a stop.
struct ValidatorSetup {
    path: PathBuf,
    vote_seed: [u8; 32],
    node_seed: [u8; 32],
    address: SocketAddr,
}

impl ValidatorSetup {
    fn start(
        &self,
        folder: DataFolder,
        invitation: &Invitation,
        clock: &Arc<SimulatedClock>,
    ) -> Result<RunningValidator> {
        let clock: Arc<dyn Clock> = Arc::<SimulatedClock>::clone(clock);
        let options = Options {
            views: false,
            ..Options::new(Some(SecretKey::from_seed(&self.vote_seed)), clock)
        };
        let node = Arc::new(Node::open_with(&folder, options)?);
        let membership = NetworkConfig {
            key: SecretKey::from_seed(&self.node_seed),
            listen: Some(self.address),
            validators: invitation.seats.clone(),
            party: None,
            device: None,
            workers: 1,
            limits: Limits::default(),
            proxy: None,
        };
        let network = Network::start(&node, membership)?;
        Ok(RunningValidator { node, network, folder })
    }
}

/// One running validator.
struct RunningValidator {
    node: Arc<Node>,
    network: Network,
    folder: DataFolder,
}

impl RunningValidator {
    /// Stops it and returns its folder.
    fn stop(self) -> PathBuf {
        self.network.stop();
        self.node.close();
        self.folder.path().to_path_buf()
    }
}

/// All validators, sharing one simulated clock.
pub(super) struct LocalAlliance {
    pub(super) clock: Arc<SimulatedClock>,
    invitation: Invitation,
    setups: Vec<ValidatorSetup>,
    /// The first validator's node, which runs throughout and so can be borrowed while the last is stopped.
    first: Arc<Node>,
    running: RefCell<Vec<RunningValidator>>,
}

fn founding_error(what: impl ToString) -> UserError {
    ErrorCode::BadFounding.with("what", what)
}

fn poll_until<T>(poll: impl Fn() -> Result<Option<T>>) -> Result<T> {
    let started = Instant::now();
    loop {
        if let Some(found) = poll()? {
            return Ok(found);
        }
        if started.elapsed() > TIMEOUT {
            return Err(UserError::new(ErrorCode::NotConfirmed));
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}

impl LocalAlliance {
    /// Creates an alliance in a folder, with a validator for each operator.
    pub(super) fn start(path: &Path, operators: &[Party], clock: Arc<SimulatedClock>) -> Result<Self> {
        let ports = allocate_ports(0, u16::try_from(operators.len()).map_err(founding_error)?)?;
        let mut setups = Vec::new();
        let mut descriptors = Vec::new();
        let mut set = Vec::new();
        for (party, port) in operators.iter().zip(ports) {
            let name = format!("validator-{}", descriptors.len() + 1);
            let setup = ValidatorSetup {
                path: path.join(&name),
                vote_seed: node::random()?,
                node_seed: node::random()?,
                address: SocketAddr::from((Ipv4Addr::LOCALHOST, port)),
            };
            let [vote, own] = [&setup.vote_seed, &setup.node_seed].map(|seed| SecretKey::from_seed(seed).public());
            let addresses = vec![Address::from(setup.address)];
            descriptors.push(ValidatorDescriptor::new(name, *party, vote, own, addresses));
            set.push(Validator {
                key: vote,
                party: *party,
                weight: 1,
            });
            setups.push(setup);
        }
        let set = ValidatorSet::new(set).map_err(founding_error)?;
        let created = clock.now();
        let nonce = node::random()?;
        let genesis = Genesis::new("Story", Profile::Alliance, GenesisClock::Simulated, created, nonce, set);
        let invitation = Invitation::new(genesis.map_err(founding_error)?, descriptors);
        let mut running = Vec::new();
        for setup in &setups {
            let folder = DataFolder::open(&setup.path)?;
            Node::prepare(&folder, &invitation.genesis)?;
            invitation.save(folder.path())?;
            running.push(setup.start(folder, &invitation, &clock)?);
        }
        let first = running.first().ok_or_else(|| founding_error("no validator"))?;
        Ok(Self {
            clock,
            invitation,
            setups,
            first: Arc::clone(&first.node),
            running: RefCell::new(running),
        })
    }

    /// The nodes of the validators that are running.
    pub(super) fn nodes(&self) -> Vec<Arc<Node>> {
        let running = self.running.borrow();
        running.iter().map(|running| Arc::clone(&running.node)).collect()
    }

    /// The validator to which records are submitted.
    pub(super) fn first_node(&self) -> &Node {
        &self.first
    }

    /// Stops the last validator once it has the newest block, and returns that block's height.
    pub(super) fn stop_last(&self) -> Result<u64> {
        let height = self.wait_until_synced()?;
        let last = self.running.borrow_mut().pop();
        last.ok_or_else(|| founding_error("no validator"))?.stop();
        Ok(height)
    }

    /// Starts the stopped validator from its folder, and returns the height at which it has caught up.
    pub(super) fn restart_last(&self) -> Result<u64> {
        let stopped = self.setups.get(self.running.borrow().len());
        let setup = stopped.ok_or_else(|| founding_error("no validator is stopped"))?;
        let restarted = setup.start(DataFolder::open(&setup.path)?, &self.invitation, &self.clock)?;
        self.running.borrow_mut().push(restarted);
        self.wait_until_synced()
    }

    /// Submits records and waits until they are confirmed; the height of the last.
    pub(super) fn submit_and_confirm(&self, records: Vec<Record>) -> Result<u64> {
        let node = self.first_node();
        let mut last = 0;
        for receipt in node.submit(records)? {
            last = match receipt.outcome {
                Outcome::Confirmed { height, .. } => height,
                // On a busy machine confirmation can outlast the receipt timeout.
                Outcome::Signed => poll_until(|| Ok(node.record_position(&receipt.id)?.map(|(height, _)| height)))?,
                Outcome::Refused(violation) => return Err(violation.into()),
            };
        }
        Ok(last)
    }

    /// Opens an offline copy of the current ledger, as a disconnected desktop would have it.
    pub(super) fn offline_copy(&self, path: &Path) -> Result<Node> {
        self.first_node().backup(path)?;
        let clock: Arc<dyn Clock> = Arc::<SimulatedClock>::clone(&self.clock);
        let options = Options {
            views: false,
            ..Options::new(None, clock)
        };
        Ok(Node::open_with(&DataFolder::open(path)?, options)?)
    }

    /// Waits until all have the same newest block, and returns its height.
    pub(super) fn wait_until_synced(&self) -> Result<u64> {
        poll_until(|| {
            let newest = self.first.head();
            let is_synced = self.nodes().iter().all(|node| node.head() == newest);
            Ok(is_synced.then(|| newest.map_or(0, |head| head.height)))
        })
    }

    /// Stops all validators and returns their folders.
    pub(super) fn stop(self) -> Vec<PathBuf> {
        let running = self.running.into_inner();
        running.into_iter().map(RunningValidator::stop).collect()
    }
}
