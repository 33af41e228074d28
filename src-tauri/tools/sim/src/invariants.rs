//! The safety invariants checked after every simulation step. Validators are not trusted: `ledger` re-verifies
//! certificates, roots and signatures against the validator sets that the workload knows.

use ledger::commit::precommit_bytes;
use ledger::{
    CommitCertificate, DoubleVote, Hash, Header, PublicKey, Record, Subject, Time, ValidatorSet, VoteKind, merkle,
    verify_zip215,
};
use node::sans_io::{DecidedBlock, Message};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantViolation {
    /// `fork`, `certificate`, `block`, `record-twice`, `record-bad`, `time`, `backwards`, `signed-twice`, `offence`, `blame`, `stopped`, `liveness`;
    /// of light nodes `light-fork`, `light-backwards`, `light-moved`, `light-stopped`, `light-records`, `light-leak`.
    pub rule: &'static str,
    /// Details of the violation.
    pub what: String,
}

/// The result of an invariant check.
pub type InvariantResult = Result<(), InvariantViolation>;

/// Builds a violation of `rule`.
pub fn invariant_violation(rule: &'static str, what: impl Into<String>) -> InvariantViolation {
    InvariantViolation {
        rule,
        what: what.into(),
    }
}

/// A slot in which a key may sign once: key, height, round and vote kind, or `None` for the proposal.
type SigningSlot = (PublicKey, u64, u32, Option<VoteKind>);

/// Tracks the canonical chain and everything that honest validators signed.
pub struct Invariants {
    network: Hash,
    chain: Vec<Block>,
    records: BTreeMap<Hash, u64>,
    /// The positions of each subject's records, in order: height, index and record id.
    subjects: BTreeMap<Subject, Vec<(u64, u32, Hash)>>,
    /// Height of the newest block that has records.
    last_nonempty_height: u64,
    /// Blocks that light nodes trust before any honest validator has stored them.
    claims: BTreeMap<u64, Hash>,
    signed: BTreeMap<SigningSlot, Vec<u8>>,
    /// Keys of the Byzantine validators.
    byzantine: BTreeSet<PublicKey>,
    /// Double votes that honest validators reported.
    pub offences: BTreeSet<Vec<u8>>,
}

struct Block {
    id: Hash,
    next_validators: Hash,
}

impl Invariants {
    /// Starts with an empty chain.
    pub fn new(network: Hash, byzantine: BTreeSet<PublicKey>) -> Self {
        Self {
            network,
            chain: Vec::new(),
            records: BTreeMap::new(),
            subjects: BTreeMap::new(),
            last_nonempty_height: 0,
            claims: BTreeMap::new(),
            signed: BTreeMap::new(),
            byzantine,
            offences: BTreeSet::new(),
        }
    }

    /// Greatest height that an honest validator has stored.
    pub fn height(&self) -> u64 {
        self.chain.len() as u64
    }

    /// Number of committed records.
    pub fn record_count(&self) -> usize {
        self.records.len()
    }

    /// Checks a block that an honest validator stored; its time must not exceed `latest`. Returns its record ids if the
    /// height is new.
    pub fn check_block(
        &mut self,
        decided: &DecidedBlock,
        sets: &BTreeMap<Hash, ValidatorSet>,
        latest: Time,
    ) -> Result<Vec<Hash>, InvariantViolation> {
        let DecidedBlock {
            header,
            certificate,
            records,
        } = decided;
        let id = header.id();
        let height = header.height;
        let index = usize::try_from(height).unwrap_or(0).wrapping_sub(1);
        if let Some(known) = self.chain.get(index) {
            self.check_certificate(header, certificate, sets, index)?;
            return if known.id == id {
                Ok(Vec::new())
            } else {
                Err(invariant_violation(
                    "fork",
                    format!("{id} and {} at height {height}", known.id),
                ))
            };
        }
        if index != self.chain.len() {
            return Err(invariant_violation(
                "block",
                format!("height {height} after {}", self.chain.len()),
            ));
        }
        let previous = self.chain.last().map_or(self.network, |block| block.id);
        if header.previous != previous || header.network != self.network {
            return Err(invariant_violation(
                "fork",
                format!("block {height} rests on {}", header.previous),
            ));
        }
        self.check_certificate(header, certificate, sets, index)?;
        if header.time > latest {
            return Err(invariant_violation(
                "time",
                format!("block {height} is of {}, it is at most {latest}", header.time),
            ));
        }
        let leaves: Vec<Hash> = records.iter().map(Record::leaf).collect();
        if merkle::root(&leaves) != header.records_root || leaves.len() as u64 != header.records_count {
            return Err(invariant_violation(
                "block",
                format!("block {height} has other records than its header names"),
            ));
        }
        for (index, record) in (0..).zip(records) {
            self.check_record(record, height)?;
            for subject in record.subjects() {
                let positions = self.subjects.entry(subject.clone()).or_default();
                positions.push((height, index, record.id()));
            }
            self.last_nonempty_height = height;
        }
        if self.claims.remove(&height).is_some_and(|claimed| claimed != id) {
            return Err(invariant_violation(
                "light-fork",
                format!("a light node trusts another block {height} than {id}"),
            ));
        }
        self.chain.push(Block {
            id,
            next_validators: header.next_validators,
        });
        Ok(records.iter().map(Record::id).collect())
    }

    /// Height of the newest block that has records.
    pub const fn last_nonempty_height(&self) -> u64 {
        self.last_nonempty_height
    }

    /// The positions of a subject's records, in order: height, index and record id.
    pub fn positions(&self, subject: &Subject) -> &[(u64, u32, Hash)] {
        self.subjects.get(subject).map_or(&[], Vec::as_slice)
    }

    /// Checks a block that a light node trusts against the chain.
    pub fn check_light_head(&mut self, height: u64, block: Hash) -> InvariantResult {
        let index = usize::try_from(height).unwrap_or(0).wrapping_sub(1);
        let known = match self.chain.get(index) {
            Some(known) => known.id,
            None => *self.claims.entry(height).or_insert(block),
        };
        if known == block {
            Ok(())
        } else {
            Err(invariant_violation(
                "light-fork",
                format!("a light node trusts {block} at height {height}, not {known}"),
            ))
        }
    }

    fn check_certificate(
        &self,
        header: &Header,
        certificate: &CommitCertificate,
        sets: &BTreeMap<Hash, ValidatorSet>,
        index: usize,
    ) -> InvariantResult {
        let before = index.checked_sub(1).and_then(|index| self.chain.get(index));
        let height = header.height;
        if before.is_some_and(|before| before.next_validators != header.validators) {
            return Err(invariant_violation(
                "certificate",
                format!("block {height} has another set than was announced"),
            ));
        }
        let set = sets.get(&header.validators);
        let set = set
            .ok_or_else(|| invariant_violation("certificate", format!("nobody voted for the set of block {height}")))?;
        let verdict = certificate.verify(header, set);
        verdict.map_err(|error| invariant_violation("certificate", format!("block {height}: {error}")))?;
        // Count the weight independently, so that the quorum check in `ledger` is tested too.
        let message = precommit_bytes(&self.network, height, certificate.round, &header.id());
        let signed = certificate.signatures.iter();
        let signed = signed.filter(|one| verify_zip215(&one.key, &message, &one.signature));
        let signers: BTreeSet<PublicKey> = signed.map(|one| one.key).collect();
        let weight = |counts: &dyn Fn(&PublicKey) -> bool| -> u64 {
            let counted = set.validators().iter().filter(|one| counts(&one.key));
            counted.map(|one| one.weight).sum()
        };
        let all = weight(&|_| true);
        let signed_weight = weight(&|key| signers.contains(key));
        if signed_weight * 3 > all * 2 {
            return Ok(());
        }
        Err(invariant_violation(
            "certificate",
            format!("block {height} is signed by {signed_weight} of {all}"),
        ))
    }

    fn check_record(&mut self, record: &Record, height: u64) -> InvariantResult {
        let id = record.id();
        if record.verify_signature().is_err() || record.network() != self.network {
            return Err(invariant_violation(
                "record-bad",
                format!("{id} in block {height} is not signed for this network"),
            ));
        }
        match self.records.insert(id, height) {
            Some(before) => Err(invariant_violation(
                "record-twice",
                format!("{id} in blocks {before} and {height}"),
            )),
            None => Ok(()),
        }
    }

    /// Checks that an honest validator's message does not conflict with one it signed for the same slot.
    pub fn check_signed_once(&mut self, own: &PublicKey, message: &Message) -> InvariantResult {
        let (slot, bytes) = match message {
            Message::Vote(vote) if vote.key == *own => {
                let slot = (vote.key, vote.height, vote.round, Some(vote.kind));
                (slot, vote.signed_bytes(&self.network))
            }
            Message::Proposal(proposed) if proposed.proposal.key == *own => {
                let proposal = &proposed.proposal;
                (
                    (proposal.key, proposal.height, proposal.round, None),
                    proposal.signed_bytes(&self.network),
                )
            }
            _ => return Ok(()),
        };
        let known = self.signed.entry(slot).or_insert_with(|| bytes.clone());
        if *known == bytes {
            return Ok(());
        }
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        Err(invariant_violation(
            "signed-twice",
            format!("{} and {}", text(known), text(&bytes)),
        ))
    }

    /// Checks a double-vote proof that an honest validator reported.
    pub fn check_offence(&mut self, proof: &DoubleVote) -> InvariantResult {
        if let Err(error) = proof.verify(&self.network) {
            return Err(invariant_violation("offence", format!("no proof: {error}")));
        }
        if !self.byzantine.contains(proof.key()) {
            return Err(invariant_violation("offence", format!("{} is honest", proof.key())));
        }
        self.offences.insert(proof.to_bytes());
        Ok(())
    }
}
