//! Fetches blocks from validators during a repair, while no ledger is open.

use crate::bft::message::{DecidedBlock, MAX_MESSAGE_BYTES, PeerMessage};
use crate::error::{NodeError, Result};
use crate::membership::Invitation;
use crate::p2p::client_only;
use bytes::Bytes;
use ledger::{CommitCertificate, Header, PublicKey, SecretKey};
use serde::Deserialize;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use transport::{Path, RequestError, Transport, decode_frames};

/// Penalty for an invalid block; its source is not used again.
const FORGERY_PENALTY: u32 = 100;
/// Maximum wait before retrying a rate-limited request.
const MAX_RETRY_WAIT: Duration = Duration::from_secs(5);
/// Maximum attempts per request.
const MAX_ATTEMPTS: usize = 3;

/// An unverified block and its source.
pub struct FetchedBlock {
    pub from: PublicKey,
    pub decided: DecidedBlock,
}

/// A client for the validators of an invitation.
pub struct BlockSources {
    transport: Transport,
    /// The peers that have not misbehaved.
    peers: Vec<PublicKey>,
    /// The index of the peer to ask first: the last one that supplied a block.
    preferred: usize,
    /// Fetched blocks that were not consumed yet.
    ready: BTreeMap<u64, FetchedBlock>,
    newest: u64,
    /// Whether a validator has refused us its blocks.
    refused: Cell<bool>,
}

#[derive(Deserialize)]
struct HeadResponse {
    commit: CommitCertificate,
    header: Header,
}

impl BlockSources {
    /// Connects and requests all validators' heights. Without our node key, which may be locked, a throwaway key is
    /// used; that gets blocks only under rule set 1.
    pub fn start(invitation: &Invitation, key: Option<SecretKey>) -> Result<Self> {
        let key = match key {
            Some(key) => key,
            None => SecretKey::from_seed(&crate::random()?),
        };
        let own = key.public();
        let net = client_only::start(key, invitation.genesis.network())?;
        let mut peers = BTreeSet::new();
        for validator in invitation.seats.iter().filter(|validator| validator.node != own) {
            net.book()
                .invite(validator.node, &validator.addresses, Instant::now())
                .map_err(|error| NodeError::Unknown(error.to_string()))?;
            peers.insert(validator.node);
        }
        let mut sources = Self {
            transport: net,
            peers: peers.into_iter().collect(),
            preferred: 0,
            ready: BTreeMap::new(),
            newest: 0,
            refused: Cell::new(false),
        };
        sources.newest = sources
            .peers
            .iter()
            .filter_map(|peer| sources.request_height(*peer))
            .max()
            .unwrap_or(0);
        Ok(sources)
    }

    /// The highest height that a validator reported; unverified.
    pub const fn newest_height(&self) -> u64 {
        self.newest
    }

    /// Whether a validator has blocks but does not give them to this key.
    pub fn were_refused(&self) -> bool {
        self.refused.get()
    }

    fn request_height(&self, peer: PublicKey) -> Option<u64> {
        let body = self.request(peer, Path::Head, "")?;
        let newest: HeadResponse = serde_json::from_slice(&body).ok()?;
        (newest.commit.height == newest.header.height).then_some(newest.header.height)
    }

    fn request(&self, peer: PublicKey, path: Path, query: &str) -> Option<Bytes> {
        for _ in 0..MAX_ATTEMPTS {
            match self.transport.request_blocking(peer, path, query, Bytes::new()) {
                Ok(body) => return Some(body),
                Err(error) if error.code().starts_with("reading.") => {
                    self.refused.set(true);
                    return None;
                }
                Err(RequestError::Refused { wait, .. }) if !wait.is_zero() => {
                    std::thread::sleep(wait.min(MAX_RETRY_WAIT))
                }
                Err(_) => return None,
            }
        }
        None
    }

    /// The block at this height from the first peer that supplies one.
    pub fn fetch_block(&mut self, height: u64) -> Option<FetchedBlock> {
        if let Some(fetched) = self.ready.remove(&height) {
            return Some(fetched);
        }
        self.ready.clear();
        let mut at = self.preferred;
        for _ in 0..self.peers.len() {
            at %= self.peers.len();
            let peer = *self.peers.get(at)?;
            self.fetch_batch(peer, height);
            if let Some(fetched) = self.ready.remove(&height) {
                self.preferred = at;
                return Some(fetched);
            }
            at += 1;
        }
        None
    }

    /// Fetches one batch of blocks starting at `from`.
    fn fetch_batch(&mut self, peer: PublicKey, from: u64) {
        let Some(body) = self.request(peer, Path::Blocks, &format!("from={from}")) else {
            return;
        };
        let blame = || {
            self.transport
                .book()
                .penalise(peer, "block.unreadable", FORGERY_PENALTY, Instant::now());
        };
        let Ok(frames) = decode_frames(&body, MAX_MESSAGE_BYTES) else {
            return blame();
        };
        for frame in frames {
            let Ok(PeerMessage::Block(decided)) = PeerMessage::parse(&frame) else {
                return blame();
            };
            let fetched = FetchedBlock {
                from: peer,
                decided: *decided,
            };
            self.ready.insert(fetched.decided.header.height, fetched);
        }
    }

    /// Penalises a peer for an invalid block and stops using it.
    pub fn distrust(&mut self, peer: PublicKey, what: &'static str) {
        self.transport
            .book()
            .penalise(peer, what, FORGERY_PENALTY, Instant::now());
        self.peers.retain(|one| *one != peer);
        self.ready.retain(|_, fetched| fetched.from != peer);
    }
}

impl Drop for BlockSources {
    fn drop(&mut self) {
        self.transport.stop();
    }
}
