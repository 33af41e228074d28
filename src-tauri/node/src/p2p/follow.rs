//! A light node's network I/O: runs sync rounds against the validators in turn and fetches evidence from them.

use super::poll::Poller;
use super::validators::ValidatorDirectory;
use crate::chain::evidence::with_openings;
use crate::error::{NodeError, Result};
use crate::light::evidence_cache::{is_valid_evidence, is_valid_state_proof};
use crate::runtime::Node;
use crate::runtime::light::server::MAX_PAGE_BYTES;
use crate::runtime::light::sync::{SyncRequest, UNREADABLE_PENALTY};
use crate::runtime::workers::ProofProvider;
use bytes::Bytes;
use ledger::light::page::PageRequest;
use ledger::{Anchor, Opening, PublicKey, Subject};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Weak};
use std::time::Instant;
use transport::{Path, RequestError, Transport};

impl Poller {
    /// Runs one sync round with the next validator. Returns false if it did not complete.
    pub fn sync_round(&mut self, node: &Node, waiting: bool) -> bool {
        let Some(peer) = self.next_validator() else {
            return false;
        };
        self.sync.set_validators(self.validators.node_keys());
        let mut access = node;
        // After a storage error the next round requests it again.
        let Ok(first) = self.sync.begin(&mut access, peer, waiting) else {
            return false;
        };
        let mut next = Some(first);
        while let Some(next_request) = next {
            let body = match next_request {
                SyncRequest::Headers(_) => {
                    self.transport
                        .request_blocking(peer, Path::Light, "", Bytes::from(next_request.to_bytes()))
                }
                SyncRequest::Page(request) => self.request_page(peer, request),
            };
            // The peer book has recorded the failure.
            let Ok(body) = body else {
                return false;
            };
            let now = u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX);
            let Ok(answered) = self.sync.on_response(&mut access, now, &body) else {
                return false;
            };
            if let Some((peer_height, own_height)) = self.sync.heads.take() {
                self.validators.note_height(peer, peer_height, own_height);
            }
            if let Some((code, points)) = answered.blame {
                self.transport.book().penalise(peer, code, points, Instant::now());
                return false;
            }
            next = answered.next;
        }
        *self.validators.last_sync_round.write() = Some(Instant::now());
        true
    }

    /// Requests a page sized to the peer's adaptive window.
    fn request_page(&mut self, peer: PublicKey, request: PageRequest) -> Result<Bytes, RequestError> {
        let max_bytes = u64::try_from(self.page_windows.size_for(&peer, MAX_PAGE_BYTES)).ok();
        let request = SyncRequest::Page(PageRequest {
            most: max_bytes,
            ..request
        });
        let body = self
            .transport
            .request_blocking(peer, Path::Follow, "reading=1", Bytes::from(request.to_bytes()));
        match &body {
            Ok(_) => self.page_windows.grow(&peer),
            Err(error) if error.is_slow() => self.page_windows.shrink(peer, MAX_PAGE_BYTES),
            Err(_) => {}
        }
        body
    }
}

/// Verifies a file about a subject against an anchor and a minimum height.
type ProofVerifier = fn(&[u8], &Subject, &Anchor, Option<u64>) -> bool;

/// Fetches evidence from validators.
pub struct ProofClient {
    node: Weak<Node>,
    transport: Arc<Transport>,
    validators: Arc<ValidatorDirectory>,
    rotation: AtomicUsize,
}

impl ProofClient {
    /// Creates a client for these validators.
    pub const fn new(node: Weak<Node>, net: Arc<Transport>, validators: Arc<ValidatorDirectory>) -> Self {
        Self {
            node,
            transport: net,
            validators,
            rotation: AtomicUsize::new(0),
        }
    }

    /// Returns the first valid file that a validator supplies.
    fn fetch(&self, what: &str, subject: &Subject, verify: ProofVerifier) -> Result<Vec<u8>> {
        let node = self.node.upgrade().ok_or(NodeError::Stopped)?;
        let first = self.rotation.fetch_add(1, Ordering::Relaxed);
        let validators = self.validators.other_node_keys();
        let mut answered = false;
        let mut withheld = false;
        for at in 0..validators.len() {
            let Some(peer) = validators.get((first + at) % validators.len()) else {
                break;
            };
            let query = format!("{what}={subject}");
            let bytes = match self
                .transport
                .request_blocking(*peer, Path::Evidence, &query, Bytes::new())
            {
                Ok(bytes) => bytes,
                Err(error) if error.is_slow() => {
                    // Our own link may be slow, which affects all validators; a timeout on a large file does not show
                    // that the peer is offline.
                    self.transport.book().mark_seen(peer, Instant::now());
                    return Err(NodeError::Unreachable);
                }
                Err(error) => {
                    answered |= error.is_application_refusal() && !error.is_transient();
                    withheld |= error.code() == "node.withheld";
                    continue;
                }
            };
            answered = true;
            let known = node.head().map(|head| head.height);
            if verify(&bytes, subject, &node.anchor(), known) {
                return Ok(bytes.to_vec());
            }
            // A peer that merely lags is not penalised.
            let (code, points) = if verify(&bytes, subject, &node.anchor(), None) {
                ("light.old-evidence", 0)
            } else {
                ("light.bad-evidence", UNREADABLE_PENALTY)
            };
            self.transport.book().penalise(*peer, code, points, Instant::now());
        }
        Err(match answered {
            true if withheld => NodeError::Withheld(subject.to_string()),
            true => NodeError::Unknown(subject.to_string()),
            false => NodeError::Unreachable,
        })
    }
}

impl ProofProvider for ProofClient {
    fn evidence(&self, subject: &Subject, openings: Vec<Opening>) -> Result<Vec<u8>> {
        with_openings(&self.fetch("subject", subject, is_valid_evidence)?, openings)
    }

    fn state_proof(&self, subject: &Subject) -> Result<Vec<u8>> {
        self.fetch("standing", subject, is_valid_state_proof)
    }
}
