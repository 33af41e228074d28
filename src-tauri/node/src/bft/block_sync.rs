//! Fetches missed blocks from peers and serves blocks to them.

use super::message::{self, PeerMessage};
use super::{BftAction, BftNode, Now, Recipient};
use crate::chain::execute::Candidate;
use crate::chain::{Chain, MAX_BLOCK_BYTES};
use crate::error::{NodeError, Result};
use crate::store::{LEDGER_FILE, Store};
use consensus::WalEntry;
use ledger::{CommitCertificate, Hash, Header, PublicKey, Record, ValidatorSet, merkle};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use systems::RuleSet;
use tracing::info;

/// Without a response in this time, the next peer is asked.
const REQUEST_TIMEOUT_MILLIS: u64 = 1_000;
/// Interval at which our height is announced, for peers stuck at a height that is no longer being decided.
const ANNOUNCE_INTERVAL_MILLIS: u64 = 2_000;
/// Maximum blocks per response.
const MAX_BLOCKS_PER_RESPONSE: u64 = 64;
/// Maximum peers whose heights are tracked.
const MAX_PEERS: usize = 256;
/// A validator that is further behind only imports blocks.
const MAX_VOTING_LAG: u64 = 4;
/// It takes part again if no block comes for this long, so that false reports of heights cannot silence it.
const CATCH_UP_TIMEOUT_MILLIS: u64 = 5_000;
/// Blocks between progress lines in the log.
const SYNC_LOG_INTERVAL: u64 = 1_000;

/// The peers' reported heights and the outstanding block request.
#[derive(Debug, Default)]
pub struct BlockSync {
    heights: BTreeMap<PublicKey, u64>,
    /// The highest block requested, and when.
    in_flight: Option<(u64, u64)>,
    last_announced: u64,
    /// Until this time no height is started, because the others have long decided it.
    pub(super) catching_up_until: u64,
}

impl BlockSync {
    /// Notes that a node reports at least this height. The report is unverified; blocks come with certificates.
    pub fn note_height(&mut self, from: PublicKey, height: u64) {
        if self.heights.len() < MAX_PEERS || self.heights.contains_key(&from) {
            let known = self.heights.entry(from).or_default();
            *known = height.max(*known);
        }
    }

    /// Notes that a height was decided whose records we lack, and assumes that peers have them.
    pub fn note_decided(&mut self, height: u64) {
        for known in self.heights.values_mut() {
            *known = height.max(*known);
        }
    }

    /// The number of nodes that have reported a height.
    pub fn reporting_peers(&self) -> usize {
        self.heights.len()
    }

    /// The highest height reported by an honest node, if at most `byzantine` nodes are faulty.
    pub fn highest_honest_height(&self, byzantine: usize) -> u64 {
        let mut heights: Vec<u64> = self.heights.values().copied().collect();
        heights.sort_unstable_by(|one, other| other.cmp(one));
        heights.get(byzantine).or(heights.last()).copied().unwrap_or(0)
    }

    /// The height that an honest node has certainly reported; 0 while too few have reported.
    pub fn honest_height(&self, byzantine: usize) -> u64 {
        if self.heights.len() > byzantine {
            self.highest_honest_height(byzantine)
        } else {
            0
        }
    }

    /// Drops the reported height of a peer that served a bad block.
    fn forget_peer(&mut self, from: &PublicKey) {
        self.heights.remove(from);
    }

    /// Completes the request once its last block has arrived, so that the next can be sent at once, and notes whether
    /// we are still far behind.
    fn on_block_arrived(&mut self, height: u64, byzantine: usize, now: u64) {
        let is_far_behind = self.honest_height(byzantine) > height + MAX_VOTING_LAG;
        self.catching_up_until = if is_far_behind {
            now + CATCH_UP_TIMEOUT_MILLIS
        } else {
            0
        };
        if self.in_flight.is_some_and(|(up_to, _)| height >= up_to) {
            self.in_flight = None;
        }
    }

    /// Returns the height announcements and block requests that are due.
    pub fn poll(&mut self, height: u64, now: u64) -> Vec<(Recipient, PeerMessage)> {
        let mut messages = Vec::new();
        if now >= self.last_announced + ANNOUNCE_INTERVAL_MILLIS || self.last_announced == 0 {
            self.last_announced = now.max(1);
            messages.push((Recipient::All, PeerMessage::Height(height)));
        }
        self.in_flight = self.in_flight.filter(|(_, at)| now < at + REQUEST_TIMEOUT_MILLIS);
        let waiting = self.in_flight.is_some();
        let peers_ahead: Vec<(PublicKey, u64)> = self
            .heights
            .iter()
            .filter(|(_, peer_height)| **peer_height > height)
            .map(|(peer, peer_height)| (*peer, *peer_height))
            .collect();
        if waiting || peers_ahead.is_empty() {
            return messages;
        }
        // Rotate through the peers, so that an unresponsive one cannot stall the sync.
        let turn = usize::try_from(now / REQUEST_TIMEOUT_MILLIS).unwrap_or(0) % peers_ahead.len();
        if let Some((peer, peer_height)) = peers_ahead.get(turn).copied() {
            self.in_flight = Some((peer_height.min(height + MAX_BLOCKS_PER_RESPONSE), now));
            messages.push((Recipient::One(peer), PeerMessage::GetBlocks(height + 1)));
        }
        messages
    }

    /// When the next request or announcement is due.
    pub fn next_poll_at(&self) -> Option<u64> {
        let timeout_at = self.in_flight.map(|(_, at)| at + REQUEST_TIMEOUT_MILLIS);
        Some(timeout_at.map_or(self.last_announced + ANNOUNCE_INTERVAL_MILLIS, |at| {
            at.min(self.last_announced + ANNOUNCE_INTERVAL_MILLIS)
        }))
    }
}

/// The heights that other validators report, for progress display; unverified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerHeights {
    /// How many validators have reported a height.
    pub reporting: usize,
    /// The highest height reported by an honest validator, if at most a third are Byzantine.
    pub highest: u64,
}

/// Encodes a decided block without parsing its records. It is checked first, because its recipient would take damage
/// for forgery and ban us.
fn encode_decided_block(store: &Store, first_set: &ValidatorSet, height: u64) -> Result<Option<Vec<u8>>> {
    let (Some(block), Some(row)) = (store.certified_header(height)?, store.read_block_row(height)?) else {
        return Ok(None);
    };
    let mut encoded = message::encode_block_start(&block.header, &block.commit);
    let mut leaves = Vec::new();
    if row.count > 0 {
        store.for_each_line(row.first, row.count, |_, line| {
            encoded.push(b'\n');
            encoded.extend_from_slice(line);
            leaves.push(merkle::leaf(line));
        })?;
    }
    let later_set = store.validators_at(height)?;
    let set = later_set.as_ref().unwrap_or(first_set);
    if merkle::root(&leaves) != block.header.records_root || block.commit.verify(&block.header, set).is_err() {
        return Err(NodeError::damaged(LEDGER_FILE, format!("block {height}")));
    }
    Ok(Some(encoded))
}

/// Encodes the decided blocks of these heights as messages, as many as fit in one response and up to a damaged one.
pub fn encode_decided_blocks(store: &Store, heights: Range<u64>) -> Result<Vec<Vec<u8>>> {
    let genesis = store
        .genesis()?
        .ok_or_else(|| NodeError::damaged(LEDGER_FILE, "the genesis is missing"))?;
    let mut bytes = 0;
    let mut messages = Vec::new();
    let end = heights.end.min(heights.start.saturating_add(MAX_BLOCKS_PER_RESPONSE));
    for height in heights.start..end {
        // A full block would be read and hashed only to find that it does not fit.
        if bytes > MAX_BLOCK_BYTES / 2 {
            break;
        }
        let encoded = match encode_decided_block(store, genesis.validators(), height) {
            Ok(Some(encoded)) => encoded,
            Err(error) if messages.is_empty() => return Err(error),
            Ok(None) | Err(_) => break,
        };
        bytes += encoded.len();
        if bytes > MAX_BLOCK_BYTES && !messages.is_empty() {
            break;
        }
        messages.push(encoded);
    }
    Ok(messages)
}

impl BftNode {
    /// The heights reported by the other validators.
    pub fn peer_heights(&self, chain: &Chain) -> PeerHeights {
        let others = chain.validators().validators().len().saturating_sub(1);
        PeerHeights {
            reporting: self.block_sync.reporting_peers(),
            highest: self.block_sync.highest_honest_height(others / 3),
        }
    }

    /// Whether this validator is importing blocks far below the others' height.
    pub const fn is_catching_up(&self, now: Now) -> bool {
        now.millis < self.block_sync.catching_up_until
    }

    /// Requests missing blocks, and repeats our approval with each height announcement for peers that were offline.
    pub(super) fn poll_block_sync(&mut self, chain: &Chain, now: Now) {
        for (to, message) in self.block_sync.poll(chain.height(), now.millis) {
            if matches!(message, PeerMessage::Height(_))
                && let Some(approval) = self.approvals.announcement(chain)
            {
                self.queue_message(to, approval);
            }
            if !(self.outdated && matches!(message, PeerMessage::GetBlocks(_))) {
                self.queue_message(to, message);
            }
        }
    }

    /// Commits a block decided by others, if it is the next one and valid.
    pub(super) fn import_block(
        &mut self,
        chain: &mut Chain,
        now: Now,
        from: PublicKey,
        header: &Header,
        certificate: &CommitCertificate,
        candidates: &[Arc<Candidate>],
    ) -> Result<()> {
        if header.height != chain.height() + 1 {
            return Ok(());
        }
        if certificate.verify(header, chain.validators()).is_err() {
            self.block_sync.forget_peer(&from);
            self.actions.push(BftAction::Blame(from, "block.forged-certificate"));
            return Ok(());
        }
        if RuleSet::from_hash(&header.rules).is_none() {
            self.outdated = true;
            return Ok(());
        }
        match chain.validate_block(header, candidates)? {
            Ok(prepared) => {
                let records = Arc::clone(&prepared.records);
                self.detect_stale_vote_log(header, certificate);
                self.note_seen(header.height)?;
                chain.commit(prepared, Some(certificate))?;
                let others = chain.validators().validators().len().saturating_sub(1);
                self.block_sync
                    .on_block_arrived(header.height, (others / 3).max(1), now.millis);
                if header.height.is_multiple_of(SYNC_LOG_INTERVAL) {
                    info!(
                        height = header.height,
                        peer_height = self.peer_heights(chain).highest,
                        "syncing blocks"
                    );
                }
                self.block_limit.on_decided(header.height, certificate.round);
                self.on_committed(chain, now, &records, Some(candidates));
                Ok(())
            }
            Err(invalid) => {
                // Either a quorum certified an invalid block or its records were altered in transit; it cannot be
                // committed.
                self.block_sync.forget_peer(&from);
                self.log_invalid_block(invalid.0);
                self.actions.push(BftAction::Blame(from, "block.altered"));
                Ok(())
            }
        }
    }

    /// Logs a height we may not have voted at before its block is committed, so that a restart does not take the vote
    /// log for stale. A log that really is stale stays so until enough peers have reported their height.
    pub(super) fn note_seen(&mut self, height: u64) -> Result<()> {
        if self.saved_height < height && !self.recovering {
            self.votes.note_seen(height)?;
            self.saved_height = height;
        }
        Ok(())
    }

    /// Answers a request for blocks that came as a message rather than on its own route.
    pub(super) fn serve_blocks(&mut self, chain: &Chain, to: PublicKey, from: u64) -> Result<()> {
        for encoded in encode_decided_blocks(&chain.store, from..u64::MAX)? {
            let block = PeerMessage::parse(&encoded).map_err(|error| NodeError::damaged(LEDGER_FILE, error))?;
            self.queue_message(Recipient::One(to), block);
        }
        Ok(())
    }

    /// Serves mempool records that a peer needs to validate a block. Decided records are served with their block
    /// instead.
    pub(super) fn serve_records(&mut self, to: PublicKey, leaves: &[Hash]) {
        let found = leaves.iter().filter_map(|leaf| self.mempool.get(leaf));
        let found: Vec<Record> = found.map(|waiting| waiting.candidate.record.clone()).collect();
        for group in message::into_batches(found) {
            self.queue_message(Recipient::One(to), PeerMessage::Records(group));
        }
    }

    /// After a restart, reloads the blocks that were validated before it, so that a decision for one of them can be
    /// committed.
    pub(super) fn restore_bodies(&mut self, chain: &mut Chain, log: &[WalEntry]) -> Result<()> {
        for logged in log {
            let WalEntry::Validated { header, good: true, .. } = logged else {
                continue;
            };
            let block = header.id();
            let records = match chain.staged_records(header)? {
                Some(records) => records,
                None => {
                    let Some(body) = self.votes.body(&block)? else { continue };
                    message::parse_records(&body).map_err(|error| NodeError::damaged("votes.db", error))?
                }
            };
            let candidates: Vec<Arc<Candidate>> = records
                .into_iter()
                .map(|record| Arc::new(Candidate::parse(record)))
                .collect();
            // We validated it before; validating it again yields the state to commit.
            if let Ok(prepared) = chain.validate_block(header, &candidates)? {
                self.bodies.insert_valid(prepared);
            }
        }
        Ok(())
    }
}
