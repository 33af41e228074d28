//! Generates long chains for benchmarks. Blocks are built and stored as by a validator and signed with the benchmark's
//! keys, but without waiting for the disk.

use crate::DataFolder;
use crate::chain::Chain;
use crate::chain::execute::Candidate;
use crate::error::NodeError;
use crate::runtime::Node;
use crate::types::Outcome;
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::{CommitCertificate, Genesis, Record, SecretKey, Time};
use std::path::PathBuf;
use systems::RuleSet;

/// A chain under construction.
pub struct ChainFixture {
    folder: PathBuf,
    chain: Chain,
    rules: RuleSet,
}

impl ChainFixture {
    /// Creates the chain in a folder without a ledger.
    ///
    /// # Errors
    /// If a ledger exists or the write fails.
    pub fn create(folder: &DataFolder, genesis: &Genesis) -> Result<Self, NodeError> {
        Node::prepare(folder, genesis)?;
        let chain = Chain::open(folder.path(), None)?;
        chain.store.connection.pragma_update(None, "synchronous", "OFF")?;
        Ok(Self {
            folder: folder.path().to_path_buf(),
            rules: chain.next_rules(),
            chain,
        })
    }

    /// Builds the following blocks under this rule set; before the first block, any set may be chosen.
    pub const fn set_rules(&mut self, rules: RuleSet) {
        self.rules = rules;
    }

    /// Height of the newest block.
    #[must_use]
    pub fn height(&self) -> u64 {
        self.chain.height()
    }

    /// Appends a block, signed by those of `keys` that are in the validator set.
    ///
    /// # Errors
    /// On storage errors, or if a record is refused; the error names the violation.
    pub fn append_block(&mut self, time: Time, records: Vec<Record>, keys: &[SecretKey]) -> Result<(), NodeError> {
        let candidates: Vec<Candidate> = records.into_iter().map(Candidate::parse).collect();
        let (outcomes, prepared) = self.chain.build(self.rules, time, &candidates, true)?;
        if let Some(Outcome::Refused(violation)) = outcomes.iter().find(|one| matches!(one, Outcome::Refused(_))) {
            return Err(NodeError::Unknown(violation.to_string()));
        }
        let prepared = prepared.ok_or_else(|| NodeError::Unknown("no block".to_owned()))?;
        let height = prepared.header.height;
        let block = prepared.header.id();
        let precommit = precommit_bytes(self.chain.network(), height, 0, &block);
        let known = |key: &&SecretKey| self.chain.validators().get(&key.public()).is_some();
        let mut signatures: Vec<CommitSignature> = keys
            .iter()
            .filter(known)
            .map(|key| CommitSignature {
                key: key.public(),
                signature: key.sign(&precommit),
            })
            .collect();
        signatures.sort_by_key(|one| one.key);
        let certificate = CommitCertificate {
            block,
            height,
            round: 0,
            signatures,
        };
        self.chain.commit(prepared, Some(&certificate))?;
        self.chain.recent_changes.clear();
        Ok(())
    }

    /// Flushes everything to disk.
    pub fn finish(mut self) -> Result<(), NodeError> {
        self.chain.flush()?;
        drop(self.chain);
        crate::checkpoint(&self.folder.join(crate::store::LEDGER_FILE))
    }
}
