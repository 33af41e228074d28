//! A transport that only sends requests, without a ledger behind it.

use crate::error::Result;
use ledger::{Hash, PublicKey, SecretKey};
use std::sync::Arc;
use transport::{Limits, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};

/// A service that refuses all requests, as there is no ledger to serve.
struct RefuseAll;

impl PeerService for RefuseAll {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _: PublicKey, _: PeerRequest) -> Reply {
        Reply::refused(503, "net.stopped", "this node serves nothing")
    }
}

/// Starts it with this node key.
pub fn start(key: SecretKey, network: Hash) -> Result<Transport> {
    let config = TransportConfig {
        key: Arc::new(key),
        network,
        listen: None,
        workers: 1,
        limits: Limits::default(),
    };
    Ok(Transport::start(config, Arc::new(RefuseAll))?)
}
