//! A Byzantine peer for tests: it holds a validator's node key, forwards each request to an honest validator and
//! tampers with the response.

use crate::testnet::{Testnet, node_key, vote_key};
use bytes::Bytes;
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::light::Certified;
use ledger::light::page::{HeadersRequest, HeadersResponse, Page};
use ledger::{CommitCertificate, Hash, Header, PublicKey, SecretKey};
use node::ValidatorDescriptor;
use node::sans_io::{ReaderPage, ReadingNotices};
use node::transport::{Address, BanStatus, Limits, Path, PeerRequest, PeerService, Reply, Role, Transport};
use sealroad_tests::peer_client::{PeerClient, start_transport};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A light node's counters for one peer.
#[derive(Debug)]
pub struct PeerStats {
    pub refused: BTreeMap<String, u64>,
    pub failed: BTreeMap<String, u64>,
    pub points: u32,
    pub status: BanStatus,
}

impl PeerStats {
    /// How often this code was counted, as a refusal or a failure.
    pub fn count(&self, code: &str) -> u64 {
        let of = |counts: &BTreeMap<String, u64>| counts.get(code).copied().unwrap_or(0);
        of(&self.refused) + of(&self.failed)
    }
}

/// Maps a request and its honest response to a forged one; `None` passes the honest response through.
pub type Tamper = Box<dyn Fn(&PeerRequest, &Bytes) -> Option<Reply> + Send + Sync>;

struct TamperingProxy {
    upstream: PeerClient,
    tamper: Tamper,
    tamper_count: Arc<AtomicU64>,
}

impl PeerService for TamperingProxy {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Member
    }

    fn handle(&self, _: PublicKey, ask: PeerRequest) -> Reply {
        let honest = match self.upstream.request(ask.path, &ask.query, ask.body.clone()) {
            Ok(answer) => answer,
            Err(error) => return Reply::refused(503, error.code(), ""),
        };
        match (self.tamper)(&ask, &honest) {
            None => Reply::whole(honest),
            Some(tamper) => {
                self.tamper_count.fetch_add(1, Ordering::SeqCst);
                tamper
            }
        }
    }
}

/// A Byzantine peer, by default listening in place of the first validator.
pub struct ByzantinePeer {
    start_transport: Transport,
    pub descriptor: ValidatorDescriptor,
    tamper_count: Arc<AtomicU64>,
}

impl ByzantinePeer {
    pub fn start(testnet: &Testnet, tamper: Tamper) -> Self {
        Self::with_upstream(testnet, testnet.buyer_client(1), tamper)
    }

    /// Starts a peer that tampers with the responses of `honest`.
    pub fn with_upstream(testnet: &Testnet, honest: PeerClient, tamper: Tamper) -> Self {
        Self::as_validator(testnet, 0, honest, tamper)
    }

    /// Like `with_upstream`, in place of the validator at index `at`.
    pub fn as_validator(testnet: &Testnet, at: usize, honest: PeerClient, tamper: Tamper) -> Self {
        let tamper_count = Arc::new(AtomicU64::new(0));
        let proxy = TamperingProxy {
            upstream: honest,
            tamper,
            tamper_count: Arc::clone(&tamper_count),
        };
        // Raise its own limits beyond anything that a client accepts.
        let mut limits = Limits::default();
        for row in &mut limits.routes {
            row.max_reply = 1 << 30;
            row.per_minute = 100_000;
            row.burst = 10_000;
        }
        let net = start_transport(node_key(at), testnet.genesis.network(), true, limits, Arc::new(proxy));
        let mut descriptor = testnet.descriptors[at].clone();
        descriptor.addresses = vec![Address::from(net.address().unwrap())];
        Self {
            start_transport: net,
            descriptor,
            tamper_count,
        }
    }

    /// How many responses it has forged.
    pub fn tamper_count(&self) -> u64 {
        self.tamper_count.load(Ordering::SeqCst)
    }
}

impl Drop for ByzantinePeer {
    fn drop(&mut self) {
        self.start_transport.stop();
    }
}

/// Tampers with header responses.
pub fn tamper_headers(tamper: impl Fn(&HeadersRequest, &mut HeadersResponse) + Send + Sync + 'static) -> Tamper {
    Box::new(move |ask, honest| {
        if ask.path != Path::Light {
            return None;
        }
        let request = serde_json::from_slice(&ask.body).unwrap();
        let mut response = serde_json::from_slice(honest).unwrap();
        tamper(&request, &mut response);
        Some(Reply::whole(serde_json::to_vec(&response).unwrap()))
    })
}

/// Tampers with parsed pages; the closure returns whether it changed anything.
pub fn tamper_pages(tamper: impl Fn(&mut Page) -> bool + Send + Sync + 'static) -> Tamper {
    tamper_reader_pages(move |served| tamper(&mut served.page))
}

/// Like `tamper_pages`, with the notices of what is withheld.
pub fn tamper_reader_pages(tamper: impl Fn(&mut ReaderPage) -> bool + Send + Sync + 'static) -> Tamper {
    Box::new(move |ask, honest| {
        if ask.path != Path::Follow {
            return None;
        }
        let page = Page::parse(honest).unwrap();
        let reading = ReadingNotices::parse(honest).unwrap();
        let mut served = ReaderPage { page, reading };
        tamper(&mut served).then(|| Reply::whole(served.to_bytes().unwrap()))
    })
}

/// Tampers with the JSON of pages; the closure returns whether it changed anything.
pub fn tamper_page_json(tamper: impl Fn(&mut serde_json::Value) -> bool + Send + Sync + 'static) -> Tamper {
    Box::new(move |ask, honest| {
        if ask.path != Path::Follow {
            return None;
        }
        let mut page = serde_json::from_slice(honest).unwrap();
        tamper(&mut page).then(|| Reply::whole(serde_json::to_vec(&page).unwrap()))
    })
}

/// Builds a certificate of a header, signed by these keys.
pub fn sign_certificate(header: &Header, keys: &[SecretKey]) -> CommitCertificate {
    let block = header.id();
    let message = precommit_bytes(&header.network, header.height, 0, &block);
    let sign = |key: &SecretKey| CommitSignature {
        key: key.public(),
        signature: key.sign(&message),
    };
    let mut signatures: Vec<CommitSignature> = keys.iter().map(sign).collect();
    signatures.sort_by_key(|one| one.key);
    CommitCertificate {
        block,
        height: header.height,
        round: 0,
        signatures,
    }
}

/// Certifies a header with these validators' keys, regardless of its validity.
pub fn certify_header(header: Header, validators: &[usize]) -> Certified {
    let keys: Vec<SecretKey> = validators.iter().map(|at| vote_key(*at)).collect();
    Certified {
        commit: sign_certificate(&header, &keys),
        header,
    }
}

/// Fabricates a successor of this header.
pub fn fake_successor(header: &Header) -> Header {
    Header {
        height: header.height + 1,
        history_root: Hash::of(b"a history of its own"),
        index_root: Hash::of(b"an index of its own"),
        previous: header.id(),
        records_count: 1,
        records_root: Hash::of(b"records of its own"),
        time: header.time.plus_millis(1),
        ..header.clone()
    }
}
