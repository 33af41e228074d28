//! Runs the story's validators in this process, each with its own folder, connected over local HTTPS.

use crate::alliance::network::allocate_ports;
use app::{ErrorCode, Result, UserError};
use ledger::{Clock as GenesisClock, Genesis, Party, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::transport::{Address, Limits};
use node::{
    Clock, DataFolder, Invitation, Network, NetworkConfig, Node, Options, Outcome, SimulatedClock, ValidatorDescriptor,
};
use std::collections::BTreeSet;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Timeout for confirmations and for sync.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// One running validator.
struct RunningValidator {
    node: Arc<Node>,
    network: Network,
    folder: DataFolder,
}

/// All validators, sharing one simulated clock.
pub(super) struct LocalAlliance {
    pub(super) clock: Arc<SimulatedClock>,
    running: Vec<RunningValidator>,
}

fn founding_error(what: impl ToString) -> UserError {
    ErrorCode::BadFounding.with("what", what)
}

fn random_key() -> Result<SecretKey> {
    Ok(SecretKey::from_seed(&node::random()?))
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
        let mut keys = Vec::new();
        let mut descriptors = Vec::new();
        let mut set = Vec::new();
        for (party, port) in operators.iter().zip(ports) {
            let vote = random_key()?;
            let own = random_key()?;
            let at = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
            let name = format!("validator-{}", descriptors.len() + 1);
            let descriptor =
                ValidatorDescriptor::new(name, *party, vote.public(), own.public(), vec![Address::from(at)]);
            descriptors.push(descriptor);
            set.push(Validator {
                key: vote.public(),
                party: *party,
                weight: 1,
            });
            keys.push((vote, own, at));
        }
        let set = ValidatorSet::new(set).map_err(founding_error)?;
        let created = clock.now();
        let nonce = node::random()?;
        let genesis = Genesis::new("Story", Profile::Alliance, GenesisClock::Simulated, created, nonce, set);
        let invitation = Invitation::new(genesis.map_err(founding_error)?, descriptors);
        let mut running = Vec::new();
        for (descriptor, (vote, own, at)) in invitation.seats.iter().zip(keys) {
            let folder = DataFolder::open(path.join(&descriptor.name))?;
            Node::prepare(&folder, &invitation.genesis)?;
            invitation.save(folder.path())?;
            let clock: Arc<dyn Clock> = Arc::<SimulatedClock>::clone(&clock);
            let options = Options {
                views: false,
                ..Options::new(Some(vote), clock)
            };
            let node = Arc::new(Node::open_with(&folder, options)?);
            let membership = NetworkConfig {
                key: own,
                listen: Some(at),
                validators: invitation.seats.clone(),
                party: None,
                device: None,
                workers: 1,
                limits: Limits::default(),
                proxy: None,
            };
            let network = Network::start(&node, membership)?;
            running.push(RunningValidator { node, network, folder });
        }
        Ok(Self { clock, running })
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.running.iter().map(|running| running.node.as_ref())
    }

    /// The validator to which records are submitted.
    pub(super) fn first_node(&self) -> Result<&Node> {
        self.nodes().next().ok_or_else(|| founding_error("no validator"))
    }

    /// Submits records and waits until they are confirmed; the height of the last.
    pub(super) fn submit_and_confirm(&self, records: Vec<Record>) -> Result<u64> {
        let node = self.first_node()?;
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
        self.first_node()?.backup(path)?;
        let clock: Arc<dyn Clock> = Arc::<SimulatedClock>::clone(&self.clock);
        let options = Options {
            views: false,
            ..Options::new(None, clock)
        };
        Ok(Node::open_with(&DataFolder::open(path)?, options)?)
    }

    /// Waits until all have the newest block.
    pub(super) fn wait_until_synced(&self) -> Result<()> {
        poll_until(|| {
            let heights = self.nodes().map(|node| node.head().map(|head| head.height));
            let heights: BTreeSet<Option<u64>> = heights.collect();
            Ok((heights.len() == 1).then_some(()))
        })
    }

    /// Stops all validators and returns their folders.
    pub(super) fn stop(self) -> Vec<PathBuf> {
        let stop = |running: RunningValidator| {
            running.network.stop();
            running.node.close();
            running.folder.path().to_path_buf()
        };
        self.running.into_iter().map(stop).collect()
    }
}
