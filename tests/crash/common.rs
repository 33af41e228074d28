//! Fixtures shared by the crash tests and their child process: the genesis and a record generator.

use bench::traffic::Traffic;
use ledger::{Clock as GenesisClock, Genesis, Hash, Party, Profile, Record, SecretKey, Time, Validator, ValidatorSet};
use node::{Clock, DataFolder, Node, NodeError, Outcome, Receipt, SystemClock};
use std::path::Path;
use std::sync::Arc;

/// The vote key of every test ledger.
pub fn vote_key() -> SecretKey {
    SecretKey::from_seed(&[7; 32])
}

/// The genesis of every test ledger, created at `start`.
pub fn genesis(clock: GenesisClock, start: Time) -> Genesis {
    let party = Party::of(SecretKey::from_seed(&[8; 32]).public());
    let set = ValidatorSet::new(vec![Validator {
        key: vote_key().public(),
        party,
        weight: 1,
    }])
    .unwrap();
    Genesis::new("Crash", Profile::Solo, clock, start, [9; 16], set).unwrap()
}

/// Unlocks the storage key of every test ledger for this process.
pub fn storage_key() -> node::StorageKey {
    node::StorageKey::from_seed([6; 32].into()).unwrap()
}

/// Has the databases of a folder written and read encrypted, as a firm's are.
pub fn mark_encrypted(path: &Path) {
    std::fs::create_dir_all(path).unwrap();
    let note = serde_json::json!({ "key": storage_key().public, "kits": {} });
    std::fs::write(path.join("storage.json"), note.to_string()).unwrap();
}

/// Creates an encrypted ledger in a folder and closes it.
pub fn create_ledger(path: &Path) -> Hash {
    mark_encrypted(path);
    let folder = DataFolder::open(path).unwrap();
    let genesis = genesis(GenesisClock::System, SystemClock.now());
    Node::create(&folder, &genesis, vote_key(), Arc::new(SystemClock))
        .unwrap()
        .stop();
    genesis.network()
}

/// An open node together with the lock on its data folder.
pub struct OpenLedger {
    pub node: Node,
    _folder: DataFolder,
}

/// Opens a ledger with its vote key and the system clock.
pub fn open(path: &Path) -> Result<OpenLedger, NodeError> {
    let folder = DataFolder::open(path)?;
    let node = Node::open(&folder, Some(vote_key()), Arc::new(SystemClock))?;
    Ok(OpenLedger { node, _folder: folder })
}

/// Generates records in submission order: two setup batches, then shipments.
pub struct LoadGenerator {
    traffic: Traffic,
    shipments: usize,
}

impl LoadGenerator {
    /// Each seed yields different firms and therefore different records.
    pub fn new(network: Hash, start: Time, seed: u64) -> Self {
        Self {
            traffic: Traffic::new(network, start, seed).unwrap(),
            shipments: 0,
        }
    }

    pub fn setup_batches(&mut self) -> [Vec<Record>; 2] {
        self.traffic.setup_records().unwrap()
    }

    /// The records of the next `count` shipments.
    pub fn next_shipments(&mut self, count: usize) -> Vec<Record> {
        let first = self.shipments;
        self.shipments += count;
        (first..self.shipments)
            .flat_map(|number| self.traffic.shipment_records(number).unwrap())
            .collect()
    }
}

/// Returns the ids of the receipts; panics unless all are confirmed.
pub fn confirmed_ids(receipts: &[Receipt]) -> Vec<Hash> {
    let confirm = |receipt: &Receipt| match &receipt.outcome {
        Outcome::Confirmed { .. } => receipt.id,
        other => panic!("record {} was not confirmed: {other:?}", receipt.id),
    };
    receipts.iter().map(confirm).collect()
}
