//! Accepts TLS connections and serves their HTTP requests within the configured limits.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use ledger::{Hash, PublicKey};
use parking_lot::Mutex;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;
use tracing::debug;

use super::min_throughput::{MinThroughput, Progress, ThroughputGuard};
use super::peers::PeerBook;
use super::rate::{MAX_CLIENTS, Overflow, RateKey, RateLimiter};
use super::reply::{PeerService, Screening};
use super::request::respond;
use super::slots::{ConnectionSlot, ConnectionSlots};
use super::tls::{HandshakeFault, authenticated_key};
use super::wire::{Limits, Path, Role};

/// The pause after a failed `accept`.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);
/// Maximum headers per request: ours have six, and a proxy may add some.
const MAX_HEADERS: usize = 32;
/// Maximum bytes of a request's head and of the read buffer.
const MAX_HEAD_BYTES: usize = 64 * 1024;
/// How long a surplus connection has to read its refusal.
const SURPLUS_TIMEOUT: Duration = Duration::from_secs(2);

/// Concurrent handlers of requests with a stamp, besides the others.
pub const PAID_HANDLERS: usize = 2;

/// The state shared by all inbound connections.
pub struct ServerState {
    pub network: Hash,
    pub limits: Limits,
    pub service: Arc<dyn PeerService>,
    pub book: Arc<PeerBook>,
    pub slots: Arc<ConnectionSlots>,
    pub rates: Mutex<RateLimiter<RateKey, Path>>,
    pub handler_permits: HandlerPermits,
    /// The remaining memory budget for request bodies, in KiB.
    pub request_budget: Arc<Semaphore>,
    /// The remaining memory budget for buffered responses, in KiB.
    pub response_budget: Arc<Semaphore>,
    pub faults: Mutex<BTreeMap<&'static str, u64>>,
}

/// Limits concurrent handlers. Unknown peers may use half, and together with members three quarters, so that some are
/// always free for validators. Requests with a stamp have handlers of their own.
pub struct HandlerPermits {
    paid: Arc<Semaphore>,
    all: Arc<Semaphore>,
    not_validators: Arc<Semaphore>,
    unknown_peers: Arc<Semaphore>,
}

impl HandlerPermits {
    fn new(handlers: usize) -> Self {
        let of = |share: usize| Arc::new(Semaphore::new(share.max(1)));
        Self {
            paid: of(PAID_HANDLERS),
            all: of(handlers),
            not_validators: of(handlers * 3 / 4),
            unknown_peers: of(handlers / 2),
        }
    }

    /// The semaphores that a peer of this role must acquire, in order.
    pub fn semaphores_for(&self, role: Role, screening: Screening) -> Vec<Arc<Semaphore>> {
        if screening == Screening::Paid {
            return vec![Arc::clone(&self.paid)];
        }
        let queues = [&self.unknown_peers, &self.not_validators, &self.all];
        let first = match role {
            Role::Unknown => 0,
            Role::Member => 1,
            Role::Validator => 2,
        };
        queues.into_iter().skip(first).map(Arc::clone).collect()
    }
}

impl ServerState {
    pub fn new(network: Hash, limits: Limits, handlers: Arc<dyn PeerService>, book: Arc<PeerBook>) -> Self {
        Self {
            network,
            handler_permits: HandlerPermits::new(limits.max_handlers),
            request_budget: Arc::new(Semaphore::new(limits.max_buffered_bytes / 1024)),
            response_budget: Arc::new(Semaphore::new(limits.max_buffered_bytes / 1024)),
            limits,
            service: handlers,
            book,
            slots: Arc::default(),
            rates: Mutex::new(RateLimiter::new(MAX_CLIENTS, Overflow::Evict)),
            faults: Mutex::default(),
        }
    }

    pub fn min_throughput(&self) -> MinThroughput {
        MinThroughput {
            bytes_per_second: self.limits.min_bytes_per_second,
            grace: self.limits.grace,
        }
    }

    /// Counts a fault that cannot be attributed to a key.
    pub fn count_fault(&self, code: &'static str) {
        debug!(code, "dropped a connection");
        let mut faults = self.faults.lock();
        *faults.entry(code).or_default() += 1;
    }
}

/// An authenticated inbound connection.
pub struct Connection {
    pub shared: Arc<ServerState>,
    pub peer: PublicKey,
    pub address: IpAddr,
    pub slot: ConnectionSlot,
    /// The key has too many connections, so this one's first request is refused.
    pub surplus: bool,
    pub progress: Arc<Progress>,
}

/// The accept loop; spawns a task per connection.
pub async fn accept_loop(listener: TcpListener, acceptor: TlsAcceptor, shared: Arc<ServerState>) {
    loop {
        let (stream, address) = match listener.accept().await {
            Ok((stream, address)) => (stream, address.ip()),
            Err(error) => {
                debug!(%error, "failed to accept a connection");
                // The connection was reset while queued, or the process is out of file handles until others close.
                tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
                continue;
            }
        };
        let Some(slot) = shared.slots.acquire(address, &shared.limits) else {
            debug!(%address, "no free connection slot");
            continue;
        };
        let acceptor = acceptor.clone();
        let shared = Arc::clone(&shared);
        tokio::spawn(async move {
            // Nagle's algorithm would delay every vote; failing to disable it only costs latency.
            let _slower = stream.set_nodelay(true);
            serve_connection(stream, address, slot, acceptor, shared).await;
        });
    }
}

async fn serve_connection(
    stream: TcpStream,
    address: IpAddr,
    slot: ConnectionSlot,
    acceptor: TlsAcceptor,
    shared: Arc<ServerState>,
) {
    let handshake = tokio::select! {
        handshake = tokio::time::timeout(shared.limits.handshake_timeout, acceptor.accept(stream)) => handshake,
        () = slot.evicted() => return,
    };
    let stream = match handshake {
        Ok(Ok(stream)) => stream,
        Ok(Err(error)) => return shared.count_fault(HandshakeFault::classify(&error).code()),
        Err(_) => return shared.count_fault(HandshakeFault::Slow.code()),
    };
    let Ok(peer) = authenticated_key(stream.get_ref().1.peer_certificates()) else {
        return shared.count_fault(HandshakeFault::Key.code());
    };
    let role = shared.service.role(&peer);
    debug!(%peer, %address, ?role, "peer connected");
    let surplus = !slot.authenticate(peer, role, &shared.limits);
    let connection = Connection {
        peer,
        address,
        slot,
        surplus,
        progress: Arc::default(),
        shared,
    };
    serve_http(stream, Arc::new(connection)).await;
}

/// Serves requests on a connection until either side closes it.
async fn serve_http(stream: TlsStream<TcpStream>, connection: Arc<Connection>) {
    let shared = &connection.shared;
    let guarded = ThroughputGuard::new(stream, shared.min_throughput(), Arc::clone(&connection.progress));
    let service = service_fn(|request| {
        let connection = Arc::clone(&connection);
        async move { Ok::<_, Infallible>(respond(connection, request).await) }
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(shared.limits.header_timeout)
        .max_headers(MAX_HEADERS)
        .max_buf_size(MAX_HEAD_BYTES);
    let serving = http.serve_connection(TokioIo::new(guarded), service);
    let ended = tokio::select! {
        ended = serving => ended,
        () = connection.slot.evicted() => return,
        () = tokio::time::sleep(SURPLUS_TIMEOUT), if connection.surplus => return,
    };
    let Err(error) = ended else { return };
    if connection.progress.timed_out() {
        shared.count_fault("net.slow-reader");
    } else if error.is_timeout() {
        if connection.progress.has_request_started() {
            shared.count_fault("net.slow-head");
        }
    } else if error.is_parse() {
        shared.count_fault("net.no-http");
    }
}
