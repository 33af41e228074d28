//! A client that sends single requests to one of a test's own peers.

use bytes::Bytes;
use ledger::{DeviceCertificate, Hash, PublicKey, SecretKey};
use node::ValidatorDescriptor;
use node::transport::{Limits, Path, PeerRequest, PeerService, Reply, RequestError, Role, Transport, TransportConfig};
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Instant;

/// An HTTPS client of one peer.
pub struct PeerClient {
    transport: Transport,
    peer: PublicKey,
}

struct RefuseAll;

impl PeerService for RefuseAll {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _: PublicKey, _: PeerRequest) -> Reply {
        Reply::refused(404, "net.not-served", "")
    }
}

/// Starts a transport; if it listens, then on loopback.
pub fn start_transport(
    key: SecretKey,
    network: Hash,
    listens: bool,
    limits: Limits,
    answers: Arc<dyn PeerService>,
) -> Transport {
    let config = TransportConfig {
        key: Arc::new(key),
        network,
        listen: listens.then(|| (Ipv4Addr::LOCALHOST, 0).into()),
        workers: 1,
        limits,
    };
    Transport::start(config, answers).unwrap()
}

/// A key that nobody knows.
pub fn random_key() -> SecretKey {
    SecretKey::from_seed(&node::random().unwrap())
}

impl PeerClient {
    /// Connects with a new node key and no certificate.
    pub fn connect(network: Hash, descriptor: &ValidatorDescriptor) -> Self {
        Self::with_key(random_key(), network, descriptor)
    }

    /// Connects with a new node key, and presents the certificate that `certify` issues for it.
    pub fn as_device(descriptor: &ValidatorDescriptor, certify: impl FnOnce(PublicKey) -> DeviceCertificate) -> Self {
        let key = random_key();
        let certificate = certify(key.public());
        let client = Self::with_key(key, certificate.network, descriptor);
        client.transport.set_credentials(&certificate.to_bytes());
        client
    }

    /// Connects with this node key.
    pub fn with_key(key: SecretKey, network: Hash, descriptor: &ValidatorDescriptor) -> Self {
        let transport = start_transport(key, network, false, Limits::default(), Arc::new(RefuseAll));
        let peer = descriptor.node;
        let addresses = &descriptor.addresses;
        transport.book().invite(peer, addresses, Instant::now()).unwrap();
        Self { transport, peer }
    }

    /// Sends one request and waits for the response.
    pub fn request(&self, path: Path, query: &str, body: Bytes) -> Result<Bytes, RequestError> {
        self.transport.request_blocking(self.peer, path, query, body)
    }
}
