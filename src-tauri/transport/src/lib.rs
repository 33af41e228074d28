//! Transport between nodes identified by key: HTTP/1.1 over TLS 1.3, with mutual authentication by self-signed
//! certificates of Ed25519 node keys and no other trust root. It is independent of records, consensus and storage.
//!
//! One table ([`ROUTES`]) defines each route's size limits, rate limit and required role. A peer that violates it is
//! refused with a code, then throttled, then banned; the [`PeerBook`] records why.

mod address;
mod client;
mod download;
mod frames;
mod links;
mod min_throughput;
mod open_files;
mod outgoing;
mod peers;
mod proxy;
mod rate;
mod reply;
mod request;
mod server;
mod slots;
mod tls;
mod wake;
mod web;
mod windows_proxy;
mod wire;

pub use address::{Address, AddressError};
pub use client::RequestError;
pub use download::download;
pub use frames::{FrameError, decode as decode_frames, encode as encode_frames};
pub use links::{Link, LinkCounts};
pub use peers::{BanStatus, MAX_ADDRESSES, PeerBook, PeerBookFull, PeerSource, PeerView, Presence};
pub use proxy::Proxy;
pub use rate::{Overflow, Quota, RateLimiter, subnet};
pub use reply::{PeerRequest, PeerService, Reply, ReplyBody, Screening};
pub use slots::SlotStats;
pub use web::{WebClient, WebResponse, WebUrl};
pub use windows_proxy::WindowsProxy;
pub use wire::{Limits, MAX_CHUNK_BYTES, MAX_DOCUMENT_BYTES, Path, ROUTES, Refusal, Role, Route};

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use bytes::Bytes;
use ledger::{Hash, PublicKey, SecretKey};
use parking_lot::Mutex;
use tokio::runtime::{Handle, Runtime};
use tokio::task::JoinHandle;
use tokio_rustls::TlsAcceptor;
use tracing::info;

use client::PeerClient;
use server::ServerState;
use tls::TlsIdentity;
use wake::SleepDetector;

/// Extra blocking threads for DNS look-ups and similar, besides the request handlers.
const EXTRA_BLOCKING_THREADS: usize = 8;
/// How long [`Transport::stop`] waits for running handlers.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);

/// The transport could not start or listen.
#[derive(Debug, thiserror::Error)]
#[error("{what}: {source}")]
pub struct SetupError {
    /// The attempted operation.
    pub what: String,
    /// The underlying error.
    pub source: std::io::Error,
}

impl SetupError {
    fn new(what: impl Into<String>) -> impl FnOnce(std::io::Error) -> Self {
        let what = what.into();
        move |source| Self { what, source }
    }
}

/// The configuration of a [`Transport`].
pub struct TransportConfig {
    /// Our node key; never a vote or party key.
    pub key: Arc<SecretKey>,
    /// The network id (hash of its genesis); peers of other networks are refused.
    pub network: Hash,
    /// The listen address; `None` for a client-only node. Port 0 picks any free port.
    pub listen: Option<SocketAddr>,
    /// The number of I/O threads, at least 1.
    pub workers: usize,
    /// The limits applied to requests and responses.
    pub limits: Limits,
}

/// The transport's status, for display.
#[derive(Clone, Debug)]
pub struct TransportStatus {
    /// All peers, by key.
    pub peers: Vec<PeerView>,
    /// Inbound connection statistics.
    pub slots: SlotStats,
    /// Counts, by code, of failures before a peer's key was known and of aborted transfers.
    pub faults: BTreeMap<&'static str, u64>,
}

/// This node's network endpoint: its runtime, client and server.
pub struct Transport {
    runtime: Mutex<Option<Runtime>>,
    threads: Handle,
    client: Arc<PeerClient>,
    shared: Arc<ServerState>,
    acceptor: TlsAcceptor,
    listening: Mutex<Option<Listener>>,
}

/// An open listening socket.
struct Listener {
    address: SocketAddr,
    accept_task: JoinHandle<()>,
}

impl Transport {
    /// Starts the transport, listening if an address is configured.
    ///
    /// # Errors
    /// If the address is in use, or threads or sockets cannot be created.
    pub fn start(config: TransportConfig, handler: Arc<dyn PeerService>) -> Result<Self, SetupError> {
        let book = Arc::new(PeerBook::new(config.key.public()));
        let listen = config.listen;
        let identity = TlsIdentity::new(config.key)
            .map_err(std::io::Error::other)
            .map_err(SetupError::new("node certificate"))?;
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(config.workers.max(1))
            .max_blocking_threads(config.limits.max_handlers + server::PAID_HANDLERS + EXTRA_BLOCKING_THREADS)
            .thread_name("net")
            .enable_all()
            .build()
            .map_err(SetupError::new("network threads"))?;
        let shared = ServerState::new(config.network, config.limits.clone(), handler, Arc::clone(&book));
        let shared = Arc::new(shared);
        let tls = identity.server_config().map_err(std::io::Error::other);
        let acceptor = TlsAcceptor::from(Arc::new(tls.map_err(SetupError::new("server certificate"))?));
        let client = Arc::new(PeerClient::new(identity, config.network, config.limits, book));
        runtime.spawn(watch_for_resume(Arc::clone(&client)));
        let net = Self {
            threads: runtime.handle().clone(),
            runtime: Mutex::new(Some(runtime)),
            client,
            shared,
            acceptor,
            listening: Mutex::default(),
        };
        net.listen(listen)?;
        Ok(net)
    }

    /// Moves the listener to `at`, or stops listening if it is `None`. Open connections are not affected.
    ///
    /// # Errors
    /// If the address is in use or no socket can be created; the node then listens nowhere.
    pub fn listen(&self, at: Option<SocketAddr>) -> Result<(), SetupError> {
        let mut listening = self.listening.lock();
        if let Some(before) = listening.take() {
            before.accept_task.abort();
        }
        let Some(at) = at else { return Ok(()) };
        let failed = || SetupError::new(format!("listen on {at}"));
        let listener = std::net::TcpListener::bind(at).map_err(failed())?;
        listener.set_nonblocking(true).map_err(failed())?;
        let address = listener.local_addr().map_err(failed())?;
        let _inside = self.threads.enter();
        let listener = tokio::net::TcpListener::from_std(listener).map_err(failed())?;
        let accept_task = server::accept_loop(listener, self.acceptor.clone(), Arc::clone(&self.shared));
        let accept_task = self.threads.spawn(accept_task);
        *listening = Some(Listener { address, accept_task });
        info!(%address, "listening for peers");
        Ok(())
    }

    /// The listen address.
    #[must_use]
    pub fn address(&self) -> Option<SocketAddr> {
        let listening = self.listening.lock();
        listening.as_ref().map(|listening| listening.address)
    }

    /// Sets the credentials, one line of ASCII, that accompany every later request.
    pub fn set_credentials(&self, credentials: &[u8]) {
        self.client.set_credentials(credentials);
    }

    /// Connects through this proxy from now on; with `None`, through the system's, if it has one.
    pub fn set_proxy(&self, proxy: Option<Proxy>) {
        self.client.set_proxy(proxy);
        self.book().wake();
    }

    /// The peer book.
    #[must_use]
    pub fn book(&self) -> &PeerBook {
        self.client.book()
    }

    /// The current status, for display.
    #[must_use]
    pub fn status(&self) -> TransportStatus {
        TransportStatus {
            peers: self.book().view(Instant::now()),
            slots: self.shared.slots.stats(),
            faults: self.shared.faults.lock().clone(),
        }
    }

    /// Sends a request to a peer in the peer book.
    ///
    /// # Errors
    /// If the request fails; see [`RequestError`].
    pub async fn request(&self, peer: PublicKey, path: Path, query: &str, body: Bytes) -> Result<Bytes, RequestError> {
        let client = Arc::clone(&self.client);
        let query = query.to_owned();
        let task = self
            .threads
            .spawn(async move { client.request(peer, path, &query, body).await });
        task.await.unwrap_or_else(|_| Err(stopped_error()))
    }

    /// The blocking form of [`Self::request`].
    ///
    /// # Errors
    /// If the request fails; see [`RequestError`].
    pub fn request_blocking(
        &self,
        peer: PublicKey,
        path: Path,
        query: &str,
        body: Bytes,
    ) -> Result<Bytes, RequestError> {
        let client = Arc::clone(&self.client);
        let query = query.to_owned();
        let (sender, answer) = std::sync::mpsc::sync_channel(1);
        drop(self.threads.spawn(async move {
            // The caller may have hung up.
            let _ignored = sender.send(client.request(peer, path, &query, body).await);
        }));
        answer.recv().unwrap_or_else(|_| Err(stopped_error()))
    }

    /// Opens a one-way message stream to a peer, which reads it with [`decode_frames`].
    #[must_use]
    pub fn open_link(&self, peer: PublicKey, path: Path) -> Link {
        Link::start(Arc::clone(&self.client), peer, path, &self.threads)
    }

    /// Closes all connections, links and threads, waiting briefly for running handlers. Call it from a thread that may
    /// block.
    pub fn stop(&self) {
        let runtime = self.runtime.lock().take();
        if let Some(runtime) = runtime {
            runtime.shutdown_timeout(SHUTDOWN_TIMEOUT);
        }
    }
}

impl Drop for Transport {
    fn drop(&mut self) {
        let runtime = self.runtime.get_mut().take();
        if let Some(runtime) = runtime {
            runtime.shutdown_background();
        }
    }
}

/// Installs ring as the process's default TLS crypto provider. Our own clients select it explicitly, but any other
/// `reqwest` client panics without a default, even for plain HTTP on loopback.
pub fn install_crypto_provider() {
    // A provider may be installed already.
    let _installed = rustls::crypto::ring::default_provider().install_default();
}

/// This machine's outbound IP address, or loopback if there is no network. Nothing is sent.
#[must_use]
pub fn own_address() -> IpAddr {
    let found = std::net::UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).and_then(|socket| {
        // Connecting a UDP socket to a documentation address (RFC 5737) reveals which local address would be used.
        socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9))?;
        socket.local_addr()
    });
    let usable = found.ok().map(|address| address.ip()).filter(|ip| !ip.is_unspecified());
    usable.unwrap_or(Ipv4Addr::LOCALHOST.into())
}

fn stopped_error() -> RequestError {
    RequestError::Unreachable {
        what: "the network has stopped".to_owned(),
    }
}

/// Drops connections and resets back-off after the machine resumes from sleep.
async fn watch_for_resume(client: Arc<PeerClient>) {
    let mut detector = SleepDetector::new(Instant::now(), SystemTime::now());
    loop {
        tokio::time::sleep(wake::POLL_INTERVAL).await;
        if detector.poll(Instant::now(), SystemTime::now()) {
            info!("resumed from sleep; reconnecting");
            client.close_idle();
            client.book().wake();
        }
    }
}

#[cfg(test)]
mod tests;
