//! The HTTPS client for peer requests. Responses are untrusted and subject to the same route limits as requests.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::{Bytes, BytesMut};
use hyper::header::{HeaderValue, RETRY_AFTER};
use ledger::{Hash, PublicKey};
use parking_lot::Mutex;
use serde::Deserialize;
use tokio::time::timeout_at;

use super::address::Address;
use super::min_throughput::MinThroughput;
use super::peers::{BanStatus, PeerBook, RequestFailure};
use super::proxy::Proxy;
use super::tls::{HandshakeFault, TlsIdentity};
use super::windows_proxy::WindowsProxy;
use super::wire::{CREDENTIALS_HEADER, Limits, NETWORK_HEADER, Path, Refusal, Route, VERSION, VERSION_HEADER};

/// Maximum peers with pooled connections.
const MAX_POOLED_PEERS: usize = 128;
/// Maximum idle connections per peer.
const MAX_IDLE_PER_PEER: usize = 4;
/// Maximum size of a refusal body, in bytes.
const MAX_REFUSAL_BYTES: usize = 4096;
/// Maximum length of a refusal's code or message.
const MAX_REFUSAL_CHARS: usize = 200;

/// Why a request failed, grouped by what the caller can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RequestError {
    /// The peer is offline or has no known address: retry later or try another peer.
    #[error("unreachable: {what}")]
    Unreachable {
        /// The underlying error.
        what: String,
    },
    /// The peer refused the request; the code shows whether a retry may help.
    #[error("refused: {code} {what}")]
    Refused {
        /// HTTP status; 0 if it was refused locally.
        status: u16,
        /// The peer's code.
        code: String,
        /// The peer's message.
        what: String,
        /// The peer's `Retry-After` delay.
        wait: Duration,
    },
    /// The request exceeded the route's time limit: try another peer.
    #[error("too slow")]
    TooSlow,
    /// The request or response exceeds the route's size limit.
    #[error("larger than agreed")]
    TooLarge,
    /// Another key answered at all of the peer's addresses: they are wrong, or there is a man in the middle.
    #[error("another key answered")]
    WrongKey,
    /// The connection broke or the response was malformed.
    #[error("broken off: {what}")]
    Broken {
        /// The underlying error.
        what: String,
    },
}

impl RequestError {
    /// The stable code, used as the translation key.
    #[must_use]
    pub fn code(&self) -> &str {
        match self {
            Self::Unreachable { .. } => "net.unreachable",
            Self::Refused { code, .. } => code,
            Self::TooSlow => "net.slow-peer",
            Self::TooLarge => "net.too-large",
            Self::WrongKey => "net.wrong-key",
            Self::Broken { .. } => "net.broken-off",
        }
    }

    /// Whether the same request may succeed later.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::TooSlow | Self::WrongKey | Self::Broken { .. } => true,
            Self::TooLarge => false,
            Self::Refused { status, code, .. } => {
                Refusal::from_code(code).map_or(matches!(status, 429 | 503), Refusal::is_transient)
            }
        }
    }

    /// Whether the link may be too slow, so that a smaller request could succeed.
    #[must_use]
    pub fn is_slow(&self) -> bool {
        match self {
            Self::TooSlow | Self::Broken { .. } => true,
            Self::Refused { code, .. } => {
                matches!(Refusal::from_code(code), Some(Refusal::TooSlow | Refusal::Truncated))
            }
            Self::Unreachable { .. } | Self::TooLarge | Self::WrongKey => false,
        }
    }

    /// The peer's penalty points. A wrong key costs none, as the responder is not the peer.
    const fn penalty(&self) -> u32 {
        match self {
            Self::Unreachable { .. } | Self::Refused { .. } | Self::WrongKey => 0,
            Self::TooSlow | Self::Broken { .. } => 2,
            Self::TooLarge => 10,
        }
    }

    /// Whether the peer's application refused the request, so that the transport itself works.
    #[must_use]
    pub fn is_application_refusal(&self) -> bool {
        matches!(self, Self::Refused { code, .. } if !code.starts_with("net."))
    }

    fn refused_locally(refusal: Refusal, wait: Duration) -> Self {
        Self::Refused {
            status: 0,
            code: refusal.code().to_owned(),
            what: String::new(),
            wait,
        }
    }
}

/// The JSON body of a refusal.
#[derive(Default, Deserialize)]
struct RefusalBody {
    refused: String,
    #[serde(default)]
    what: String,
}

/// HTTP clients by peer and loopback flag; loopback connections bypass proxies.
type HttpClients = BTreeMap<(PublicKey, bool), (Instant, reqwest::Client)>;

/// Sends requests to peers over pooled connections.
pub struct PeerClient {
    identity: TlsIdentity,
    network: String,
    limits: Limits,
    book: Arc<PeerBook>,
    agents: Mutex<HttpClients>,
    credentials: Mutex<Option<HeaderValue>>,
    proxy: Mutex<Option<Proxy>>,
}

impl PeerClient {
    pub fn new(identity: TlsIdentity, network: Hash, limits: Limits, book: Arc<PeerBook>) -> Self {
        Self {
            identity,
            network: network.to_string(),
            limits,
            book,
            agents: Mutex::default(),
            credentials: Mutex::default(),
            proxy: Mutex::default(),
        }
    }

    pub fn set_proxy(&self, proxy: Option<Proxy>) {
        *self.proxy.lock() = proxy;
        self.close_idle();
    }

    pub fn set_credentials(&self, credentials: &[u8]) {
        *self.credentials.lock() = HeaderValue::from_bytes(credentials).ok();
    }

    pub const fn limits(&self) -> &Limits {
        &self.limits
    }

    pub const fn book(&self) -> &Arc<PeerBook> {
        &self.book
    }

    /// Closes idle connections, which may be dead after the machine slept.
    pub fn close_idle(&self) {
        self.agents.lock().clear();
    }

    /// Sends a request, trying each of the peer's addresses until one answers. Runs on the transport's threads.
    pub async fn request(&self, peer: PublicKey, path: Path, query: &str, body: Bytes) -> Result<Bytes, RequestError> {
        let route = self.limits.route(path);
        if body.len() > route.max_request {
            return Err(RequestError::TooLarge);
        }
        if let BanStatus::Banned(wait) = self.book.ban_status(&peer, Instant::now()) {
            return Err(RequestError::refused_locally(Refusal::Banned, wait));
        }
        let mut failed = RequestError::Unreachable {
            what: "no address".to_owned(),
        };
        for address in self.book.addresses(&peer) {
            match self.request_at(peer, &address, route, query, body.clone()).await {
                Ok(answer) => {
                    self.book.on_success(&peer, &address, Instant::now());
                    return Ok(answer);
                }
                Err(error) if error.is_application_refusal() => {
                    self.book.on_success(&peer, &address, Instant::now());
                    return Err(error);
                }
                Err(error) => failed = error,
            }
            if !matches!(failed, RequestError::Unreachable { .. } | RequestError::WrongKey) {
                break;
            }
        }
        let at_least = match &failed {
            RequestError::Refused { wait, .. } => *wait,
            _ => Duration::ZERO,
        };
        let failure = RequestFailure {
            code: failed.code(),
            points: failed.penalty(),
            retry_after: at_least,
            unreachable: matches!(failed, RequestError::Unreachable { .. } | RequestError::WrongKey),
            // Without randomness the back-off has no jitter, which is harmless.
            jitter: getrandom::u64().unwrap_or(0),
        };
        self.book.on_failure(peer, &failure, Instant::now());
        if matches!(failed, RequestError::Refused { status: 1.., .. }) && failed.is_transient() {
            // A transient refusal shows that the peer is online; a permanent one does not show that it serves this
            // route.
            self.book.mark_seen(&peer, Instant::now());
        }
        Err(failed)
    }

    /// The pooled HTTP client for a peer.
    fn http_client(&self, peer: PublicKey, is_local: bool) -> Result<reqwest::Client, RequestError> {
        let now = Instant::now();
        let mut agents = self.agents.lock();
        if let Some((used, agent)) = agents.get_mut(&(peer, is_local)) {
            *used = now;
            return Ok(agent.clone());
        }
        let broken = |error: &dyn std::error::Error| RequestError::Broken {
            what: error.to_string(),
        };
        let pinned = self.identity.client_config(peer).map_err(|error| broken(&error))?;
        let mut builder = reqwest::Client::builder()
            .tls_backend_preconfigured(pinned)
            .https_only(true)
            .http1_only()
            .redirect(reqwest::redirect::Policy::none())
            .referer(false)
            .tcp_nodelay(true)
            .connect_timeout(self.limits.handshake_timeout)
            .pool_max_idle_per_host(MAX_IDLE_PER_PEER)
            // Shorter than the server's idle timeout, since a request sent on a closing connection is lost.
            .pool_idle_timeout(self.limits.header_timeout / 2);
        if is_local {
            builder = builder.no_proxy();
        } else if let Some(proxy) = &*self.proxy.lock() {
            builder = builder.proxy(proxy.to_reqwest().map_err(|error| broken(&error))?);
        } else if let Some(proxy) = WindowsProxy::current() {
            builder = builder.proxy(proxy);
        }
        let agent = builder.build().map_err(|error| broken(&error))?;
        if agents.len() >= MAX_POOLED_PEERS {
            let oldest = agents.iter().min_by_key(|(_, (used, _))| *used).map(|(key, _)| *key);
            if let Some(oldest) = oldest {
                agents.remove(&oldest);
            }
        }
        agents.insert((peer, is_local), (now, agent.clone()));
        Ok(agent)
    }

    async fn request_at(
        &self,
        peer: PublicKey,
        address: &Address,
        route: &Route,
        query: &str,
        body: Bytes,
    ) -> Result<Bytes, RequestError> {
        let agent = self.http_client(peer, address.is_local())?;
        let mark = if query.is_empty() { "" } else { "?" };
        let url = format!("https://{address}{}{mark}{query}", route.url);
        let mut request = agent
            .request(route.method.clone(), url)
            .header(NETWORK_HEADER, &self.network)
            .header(VERSION_HEADER, VERSION)
            .timeout(route.timeout);
        let credentials = self.credentials.lock().clone();
        if let Some(credentials) = credentials {
            request = request.header(CREDENTIALS_HEADER, credentials);
        }
        if !body.is_empty() {
            request = request.body(body);
        }
        let response = request.send().await.map_err(|error| classify_error(&error))?;
        let status = response.status().as_u16();
        if response.status().is_success() {
            return self.read_body(response, route.max_reply).await;
        }
        let wait = response
            .headers()
            .get(RETRY_AFTER)
            .and_then(|value| value.to_str().ok());
        let wait = wait
            .and_then(|seconds| seconds.parse().ok())
            .map_or(Duration::ZERO, Duration::from_secs);
        let refusal = self.read_body(response, MAX_REFUSAL_BYTES).await.unwrap_or_default();
        let refusal: RefusalBody = serde_json::from_slice(&refusal).unwrap_or_default();
        let short = |text: &str| -> String { text.chars().take(MAX_REFUSAL_CHARS).collect() };
        let code = if refusal.refused.is_empty() {
            "net.refused".to_owned()
        } else {
            short(&refusal.refused)
        };
        Err(RequestError::Refused {
            status,
            code,
            what: short(&refusal.what),
            wait,
        })
    }

    /// Reads a response body of at most `max_bytes`, enforcing the minimum throughput.
    async fn read_body(&self, mut response: reqwest::Response, max_bytes: usize) -> Result<Bytes, RequestError> {
        let declared = response
            .content_length()
            .map(|bytes| usize::try_from(bytes).unwrap_or(usize::MAX));
        if declared.is_some_and(|bytes| bytes > max_bytes) {
            return Err(RequestError::TooLarge);
        }
        let pace = MinThroughput {
            bytes_per_second: self.limits.min_bytes_per_second,
            grace: self.limits.grace,
        };
        let start = Instant::now();
        let mut buffer = BytesMut::with_capacity(declared.unwrap_or(0));
        loop {
            let deadline = pace.deadline(start, buffer.len() as u64);
            let next = timeout_at(deadline.into(), response.chunk()).await;
            match next
                .map_err(|_| RequestError::TooSlow)?
                .map_err(|error| classify_error(&error))?
            {
                None => return Ok(buffer.freeze()),
                Some(part) if buffer.len() + part.len() > max_bytes => return Err(RequestError::TooLarge),
                Some(part) => buffer.extend_from_slice(&part),
            }
        }
    }
}

/// Classifies a connection error.
pub(crate) fn classify_error(error: &reqwest::Error) -> RequestError {
    let mut what = error.to_string();
    let mut source = std::error::Error::source(error);
    while let Some(cause) = source {
        what = cause.to_string();
        source = cause.source();
    }
    match HandshakeFault::from_source_chain(error) {
        Some(HandshakeFault::Key) => RequestError::WrongKey,
        Some(fault @ HandshakeFault::RefusedUs) => RequestError::Refused {
            status: 0,
            code: fault.code().to_owned(),
            what,
            wait: Duration::ZERO,
        },
        _ if error.is_connect() => RequestError::Unreachable { what },
        _ if error.is_timeout() => RequestError::TooSlow,
        _ => RequestError::Broken { what },
    }
}
