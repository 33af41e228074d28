//! Generates a chain of four validators and serves it over HTTPS, for the benchmarks of light nodes.

use super::network::{bench_error, node_key, vote_key};
use super::traffic::{FIRM_COUNT, RECORDS_PER_SHIPMENT, Traffic};
use app::UserError;
use ledger::{Clock as GenesisClock, Genesis, Party, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::transport::{Address, Limits};
use node::{ChainFixture, Clock, DataFolder, Network, NetworkConfig, Node, Options, SystemClock, ValidatorDescriptor};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use systems::RuleSet;

/// Validators of the chain.
pub const VALIDATOR_COUNT: usize = 4;
/// The index of the firm whose records a light node fetches.
pub const READER: usize = 0;
/// The index of a firm that takes part in no shipment.
pub const BYSTANDER: usize = 8;
/// Block interval. A million blocks span less than the seven days within which records must be confirmed.
const BLOCK_INTERVAL_MILLIS: i64 = 500;
/// Shipments per block.
const SHIPMENTS_PER_BLOCK: usize = 40;

/// A chain under construction.
pub struct ChainBuilder {
    folder: DataFolder,
    fixture: ChainFixture,
    genesis: Genesis,
    keys: Vec<SecretKey>,
    pub traffic: Traffic,
}

impl ChainBuilder {
    /// Begins a chain with its firms and their products, so long ago that `blocks` blocks end a minute before now.
    pub fn new(path: &Path, blocks: u64, rules: RuleSet) -> Result<Self, UserError> {
        let folder = DataFolder::open(path.join("validator"))?;
        let span = i64::try_from(blocks).unwrap_or(i64::MAX / BLOCK_INTERVAL_MILLIS) * BLOCK_INTERVAL_MILLIS;
        let start = SystemClock.now().plus_millis(-span - 60_000);
        let keys: Vec<SecretKey> = (0..VALIDATOR_COUNT).map(vote_key).collect();
        // Parties do not depend on the network id, so they can be derived before the genesis.
        let parties = Traffic::new(ledger::Hash::of(b""), start, 1)?.operators(VALIDATOR_COUNT);
        let validator = |(key, party): (&SecretKey, Party)| Validator {
            key: key.public(),
            party,
            weight: 1,
        };
        let set = ValidatorSet::new(keys.iter().zip(parties).map(validator).collect()).map_err(bench_error)?;
        let genesis = Genesis::new(
            "Bench",
            Profile::Alliance,
            GenesisClock::System,
            start,
            node::random()?,
            set,
        );
        let genesis = genesis.map_err(bench_error)?;
        let mut builder = Self {
            fixture: ChainFixture::create(&folder, &genesis)?,
            traffic: Traffic::new(genesis.network(), start, 1)?,
            folder,
            genesis,
            keys,
        };
        builder.fixture.set_rules(rules);
        for records in builder.traffic.alliance_setup_records(VALIDATOR_COUNT)? {
            builder.append(records)?;
        }
        Ok(builder)
    }

    pub fn height(&self) -> u64 {
        self.fixture.height()
    }

    pub fn append(&mut self, records: Vec<Record>) -> Result<(), UserError> {
        let height = i64::try_from(self.height()).unwrap_or(0) + 1;
        let time = self.genesis.created().plus_millis(height * BLOCK_INTERVAL_MILLIS);
        Ok(self.fixture.append_block(time, records, &self.keys)?)
    }

    /// Appends shipments, until each of these firms has signed at least `records` records. Returns them all.
    pub fn append_shipments(&mut self, firms: &[usize], records: usize) -> Result<Vec<Record>, UserError> {
        let rounds = 0..records.div_ceil(RECORDS_PER_SHIPMENT);
        let numbers = rounds.flat_map(|round| firms.iter().map(move |firm| round * FIRM_COUNT + firm));
        let mut all = Vec::new();
        for numbers in numbers.collect::<Vec<_>>().chunks(SHIPMENTS_PER_BLOCK) {
            let mut block = Vec::new();
            for number in numbers {
                block.extend(self.traffic.shipment_records(*number)?);
            }
            all.extend_from_slice(&block);
            self.append(block)?;
        }
        Ok(all)
    }

    /// Serves the chain as its first validator.
    pub fn serve(self) -> Result<ServedChain, UserError> {
        self.fixture.finish()?;
        let options = Options {
            views: false,
            follow_only: true,
            ..Options::new(None, Arc::new(SystemClock))
        };
        let node = Arc::new(Node::open_with(&self.folder, options)?);
        let any_port = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
        let membership = NetworkConfig {
            key: node_key(0),
            listen: Some(any_port),
            validators: vec![descriptor(self.traffic.operators(1)[0], any_port)],
            party: None,
            device: None,
            proxy: None,
            workers: 1,
            limits: Limits::default(),
        };
        let network = Network::start(&node, membership)?;
        let address = network.address();
        Ok(ServedChain {
            genesis: self.genesis,
            address: address.ok_or_else(|| bench_error("the node is not listening"))?,
            node,
            network,
            traffic: self.traffic,
        })
    }
}

fn descriptor(party: Party, address: SocketAddr) -> ValidatorDescriptor {
    let vote = vote_key(0).public();
    let node = node_key(0).public();
    ValidatorDescriptor::new("V0".to_owned(), party, vote, node, vec![Address::from(address)])
}

/// A generated chain and the node that serves it.
pub struct ServedChain {
    pub genesis: Genesis,
    pub address: SocketAddr,
    pub node: Arc<Node>,
    network: Network,
    traffic: Traffic,
}

impl ServedChain {
    pub fn height(&self) -> u64 {
        self.node.head().map_or(0, |head| head.height)
    }

    /// The party of a firm.
    pub fn party(&self, firm: usize) -> Party {
        self.traffic.operators(FIRM_COUNT)[firm]
    }

    /// Connects a light node through this address, as a device of a firm.
    pub fn connect(&self, light: &Arc<Node>, address: SocketAddr, firm: usize) -> Result<Network, UserError> {
        let key = SecretKey::from_seed(&node::random()?);
        let membership = NetworkConfig {
            device: Some(self.traffic.certificate(firm, key.public())),
            key,
            listen: None,
            validators: vec![descriptor(self.party(0), address)],
            party: Some(self.party(firm)),
            proxy: None,
            workers: 1,
            limits: Limits::default(),
        };
        Ok(Network::start(light, membership)?)
    }

    pub fn stop(&self) {
        self.network.stop();
        self.node.close();
    }
}
