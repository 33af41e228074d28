//! Announces a block's records before it is built, so that all validators execute it in parallel with the proposer.
//!
//! A preproposal is not binding. A validator that pre-executed a different block, or none, validates the proposal as
//! usual.

use super::message::{PeerMessage, Preproposal};
use super::{BftNode, Now, Recipient};
use crate::chain::execute::Candidate;
use crate::chain::{Chain, MAX_BLOCK_BYTES, PreparedBlock};
use crate::error::Result;
use consensus::Input;
use ledger::{Hash, PublicKey, Time};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A block that we have announced and will build next.
struct AnnouncedBlock {
    round: u32,
    time: Time,
    candidates: Vec<Arc<Candidate>>,
}

/// The preproposals at the current height.
#[derive(Default)]
pub struct Preproposals {
    own: Option<AnnouncedBlock>,
    received: Option<Preproposal>,
    /// Validators that have sent one; each gets one per height, since it costs as much as a block.
    senders: BTreeSet<PublicKey>,
    /// The result of pre-executing the received preproposal.
    pre_executed: Option<PreparedBlock>,
}

impl Preproposals {
    /// Whether a block is to be built as soon as its announcement has been sent.
    pub const fn is_building(&self) -> bool {
        self.own.is_some()
    }

    /// Takes the block with this id, if it was pre-executed.
    pub fn take(&mut self, block: &Hash) -> Option<PreparedBlock> {
        self.pre_executed.take_if(|prepared| prepared.header.id() == *block)
    }

    /// Stops waiting for a preproposal's records once a block of its height has been executed.
    pub fn on_executed(&mut self, height: u64) {
        self.received.take_if(|received| received.height == height);
    }

    /// Resets after `height` is committed, retaining a preproposal for a later height.
    pub fn on_committed(&mut self, height: u64) {
        let received = self.received.take().filter(|received| received.height > height);
        *self = Self {
            received,
            ..Self::default()
        };
    }
}

impl BftNode {
    /// Announces our next block's records. It is built after the message is sent: see [`BftNode::build_announced`].
    pub(super) fn send_preproposal(&mut self, chain: &Chain, now: Now, round: u32, candidates: Vec<Arc<Candidate>>) {
        let preproposal = Preproposal {
            height: chain.height() + 1,
            time: now.time,
            leaves: candidates.iter().map(|one| one.record.leaf()).collect(),
        };
        self.block_limit.note_preproposal(preproposal.height, self.key);
        self.queue_message(Recipient::All, PeerMessage::Preproposal(preproposal));
        self.preproposals.own = Some(AnnouncedBlock {
            round,
            time: now.time,
            candidates,
        });
    }

    /// Builds the block announced while handling the previous event.
    pub(super) fn build_announced(&mut self, chain: &mut Chain, now: Now) -> Result<()> {
        let Some(own) = self.preproposals.own.take() else {
            return Ok(());
        };
        match self.build_block(chain, chain.next_rules(), own.time, &own.candidates)? {
            Some(header) => {
                let round = own.round;
                self.step(chain, now, Input::Built { round, header })
            }
            None => Ok(()),
        }
    }

    /// Handles another validator's preproposal.
    pub(super) fn on_preproposal(&mut self, chain: &Chain, from: PublicKey, preproposal: Preproposal) {
        // A sender that committed the newest block just before us is one height ahead.
        let next = chain.height() + 1;
        if !(next..=next + 1).contains(&preproposal.height) {
            return;
        }
        self.block_limit.note_preproposal(preproposal.height, from);
        if self.preproposals.senders.insert(from) {
            self.preproposals.received = Some(preproposal);
        }
    }

    /// Pre-executes the received preproposal, once all its records are available.
    pub(super) fn pre_execute(&mut self, chain: &mut Chain) -> Result<()> {
        let next = chain.height() + 1;
        // The newest records are the likeliest to be on their way.
        let is_ready = |received: &mut Preproposal| {
            received.height == next
                && received
                    .leaves
                    .iter()
                    .rev()
                    .all(|leaf| self.mempool.get(leaf).is_some())
        };
        let Some(received) = self.preproposals.received.take_if(is_ready) else {
            return Ok(());
        };
        let found = received.leaves.iter().map(|leaf| self.mempool.get(leaf));
        let found: Option<Vec<Arc<Candidate>>> = found.map(|one| Some(Arc::clone(&one?.candidate))).collect();
        let Some(candidates) = found else { return Ok(()) };
        let bytes: usize = candidates.iter().map(|one| one.record.bytes().len()).sum();
        if bytes <= MAX_BLOCK_BYTES && chain.head.is_none_or(|head| received.time > head.time) {
            (_, self.preproposals.pre_executed) = chain.build(chain.next_rules(), received.time, &candidates, true)?;
        }
        Ok(())
    }
}
