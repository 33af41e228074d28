//! The route table, with each route's size, rate, time and role limits, and the refusal codes for violating them.

use std::time::Duration;

use hyper::Method;

/// The protocol version of paths and bodies, sent in [`VERSION_HEADER`].
pub const VERSION: &str = "1";
/// The header with the network id (64 hexadecimal digits); requests for another network are refused.
pub const NETWORK_HEADER: &str = "sealroad-network";
/// The header that carries [`VERSION`].
pub const VERSION_HEADER: &str = "sealroad-version";
/// The header with the credentials of the sender, which the transport does not interpret.
pub const CREDENTIALS_HEADER: &str = "sealroad-device";
/// Maximum length of a query string, in bytes.
pub const MAX_QUERY_BYTES: usize = 2048;

/// Maximum size of a sealed document, in bytes.
pub const MAX_DOCUMENT_BYTES: u64 = 64 << 20;
/// Maximum size of one document chunk, in bytes.
pub const MAX_CHUNK_BYTES: u64 = 1 << 20;

const KIB: usize = 1024;
const MIB: usize = 1024 * KIB;
/// 4,096 records of 1 KiB plus their length prefixes.
const MAX_BATCH_BYTES: usize = 4 * MIB + 64 * KIB;

/// The largest block with its header and certificate, plus as much again for smaller messages in the same batch.
const MAX_BLOCK_BYTES: usize = 2 * ledger::limits::BLOCK_BYTES;

/// The endpoints of the peer protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Path {
    /// Submits or relays records.
    Records,
    /// Which of these records the peer wants.
    RecordsWanted,
    /// The confirmation status of records.
    RecordStatus,
    /// Messages between validators.
    Consensus,
    /// The newest header and its certificate.
    Head,
    /// Full blocks.
    Blocks,
    /// Headers and proofs for a light node.
    Light,
    /// Changes since a height.
    Follow,
    /// An evidence file.
    Evidence,
    /// Documents by hash, in chunks.
    Documents,
    /// The addresses of other peers.
    Peers,
    /// Direct exchange of records between two parties.
    Exchange,
    /// Leaves and collects sealed mail.
    Mailbox,
    /// A statement computed and signed by a validator.
    Attest,
    /// Applications for membership.
    Apply,
}

/// A peer's role, which determines the routes it may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// Any peer with a key.
    Unknown,
    /// A member of the network.
    Member,
    /// A validator of the network.
    Validator,
}

/// The limits of one path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    pub path: Path,
    pub method: Method,
    /// Its URL path.
    pub url: &'static str,
    /// Maximum request body, in bytes.
    pub max_request: usize,
    /// Maximum response body, in bytes.
    pub max_reply: usize,
    /// Requests per peer and minute.
    pub per_minute: u32,
    /// Requests that an idle peer may send at once.
    pub burst: u32,
    /// Time limit for the whole request, including reading the response.
    pub timeout: Duration,
    /// The minimum role required.
    pub min_role: Role,
}

#[rustfmt::skip]
const fn route(
    path: Path, method: Method, url: &'static str, (request, reply): (usize, usize), (per_minute, burst): (u32, u32),
    seconds: u64, min_role: Role,
) -> Route {
    Route { path, method, url, max_request: request, max_reply: reply, per_minute, burst, timeout: Duration::from_secs(seconds), min_role }
}

/// The default routes, in the order of [`Path`].
#[rustfmt::skip]
pub const ROUTES: [Route; 15] = [
    //                                                              Columns: path, method, URL, maximum (request, reply) bytes, requests (per minute, burst), timeout in seconds,
    // minimum role.
    route(Path::Records,       Method::POST, "/v1/records",          (MAX_BATCH_BYTES,     MIB),      (1200, 60),  30, Role::Member),
    route(Path::RecordsWanted, Method::POST, "/v1/records/wanted",   (256 * KIB, MAX_BATCH_BYTES),    (1200, 60),  30, Role::Validator),
    route(Path::RecordStatus,  Method::POST, "/v1/records/status",   (64 * KIB,  MIB),      (600,  30),  10, Role::Member),
    route(Path::Consensus,     Method::POST, "/v1/consensus",        (MAX_BLOCK_BYTES,     KIB),      (12000, 400), 20, Role::Validator),
    route(Path::Head,          Method::GET,  "/v1/head",             (0,         64 * KIB), (600,  30),  10, Role::Unknown),
    route(Path::Blocks,        Method::GET,  "/v1/blocks",           (0,         16 * MIB), (1200, 60),  60, Role::Member),
    route(Path::Light,         Method::POST, "/v1/light",            (KIB,       4 * MIB),  (1800, 60),  20, Role::Unknown),
    route(Path::Follow,        Method::POST, "/v1/follow",           (128 * KIB, 4 * MIB),  (1200, 600), 60, Role::Member),
    route(Path::Evidence,      Method::GET,  "/v1/evidence",         (0,         16 * MIB), (180,  10),  60, Role::Unknown),
    route(Path::Documents,     Method::GET,  "/v1/documents",        (0,         MIB),      (600,  30),  60, Role::Member),
    route(Path::Peers,         Method::GET,  "/v1/peers",            (0,         64 * KIB), (30,   10),  10, Role::Unknown),
    route(Path::Exchange,      Method::POST, "/v1/exchange",         (MAX_BATCH_BYTES,     MAX_BATCH_BYTES),    (240,  30),  20, Role::Member),
    route(Path::Mailbox,       Method::POST, "/v1/mailbox",          (2 * MIB,   2 * MIB),  (1200, 120), 60, Role::Member),
    route(Path::Attest,        Method::POST, "/v1/attest",           (64 * KIB,  4 * MIB),  (600,  60),  60, Role::Member),
    route(Path::Apply,         Method::POST, "/v1/apply",            (16 * KIB,  MIB),      (120,  20),  10, Role::Member),
];

/// The limits that a node applies to its peers. The default is for production; tests use smaller ones.
#[derive(Clone, Debug)]
pub struct Limits {
    /// The limits of each path, in the order of [`Path`].
    pub routes: [Route; 15],
    /// Timeout for connecting and for the handshake.
    pub handshake_timeout: Duration,
    /// Timeout for receiving the next request's headers; also the idle timeout of a connection.
    pub header_timeout: Duration,
    /// Minimum transfer rate of a body, in bytes per second, averaged from its start.
    pub min_bytes_per_second: u32,
    /// The period before the minimum rate applies.
    pub grace: Duration,
    /// Maximum inbound connections. A further one evicts another, but never a validator's. If half of the slots are
    /// unauthenticated, one of those goes. Otherwise the order is: unknown peers before members, idle before busy, the
    /// address and key with most connections, then the least recently active.
    ///
    /// Keys cost nothing and validators accept every key, so holding slots with fresh keys must not lock others out. A
    /// new connection's request is served before it is due for eviction.
    pub connections: usize,
    /// Maximum connections per network address; a further one evicts one of its own by the same policy.
    pub connections_per_address: usize,
    /// Maximum connections per key; a further one evicts its longest-idle connection.
    pub connections_per_key: usize,
    /// Maximum concurrent request handlers, one thread each.
    pub max_handlers: usize,
    /// Maximum concurrent direct exchanges with contacts, one thread each; slow contacts delay others only beyond this
    /// number.
    pub max_exchanges: usize,
    /// Memory budget for all peers' request bodies, in bytes; buffered responses get the same again.
    pub max_buffered_bytes: usize,
    /// Maximum queued messages per link.
    pub link_messages: usize,
    /// Maximum queued bytes per link.
    pub link_bytes: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            routes: ROUTES,
            handshake_timeout: Duration::from_secs(8),
            header_timeout: Duration::from_secs(20),
            min_bytes_per_second: 8 * 1024,
            grace: Duration::from_secs(5),
            connections: 512,
            connections_per_address: 128,
            connections_per_key: 16,
            max_handlers: 16,
            max_exchanges: 16,
            max_buffered_bytes: 256 * MIB,
            link_messages: 8192,
            link_bytes: 32 * MIB,
        }
    }
}

impl Limits {
    /// The limits of a path.
    #[must_use]
    pub const fn route(&self, path: Path) -> &Route {
        &self.routes[path as usize]
    }

    /// The longest timeout of any route.
    #[must_use]
    pub fn longest_timeout(&self) -> Duration {
        self.routes.iter().map(|route| route.timeout).max().unwrap_or_default()
    }

    /// The route with this URL path.
    #[must_use]
    pub fn route_for_url(&self, url: &str) -> Option<&Route> {
        self.routes.iter().find(|route| route.url == url)
    }
}

/// Why the transport refused a request or withheld its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Refusal {
    /// No such path.
    UnknownPath,
    /// The path has another method.
    WrongMethod,
    /// The request is for another network.
    WrongNetwork,
    /// The request is for another protocol version.
    WrongVersion,
    /// Not for this peer's role.
    NotAllowed,
    /// The peer violated limits too often and is temporarily banned.
    Banned,
    /// The peer violated limits and is throttled.
    Throttled,
    /// The route charges a stamp, and the request has none that counts.
    Stamp,
    /// The route's rate limit is exceeded.
    Rate,
    /// The body exceeds the route's size limit.
    TooLarge,
    /// The query is longer than [`MAX_QUERY_BYTES`].
    QueryTooLong,
    /// The body arrived too slowly, or not within the route's timeout.
    TooSlow,
    /// The body was truncated.
    Truncated,
    /// The key has too many connections.
    TooManyConnections,
    /// This node is overloaded.
    Busy,
    /// Our response exceeds the route's size limit.
    ReplyTooLarge,
    /// An internal error on this node.
    Fault,
}

impl Refusal {
    /// All variants.
    pub const ALL: [Self; 17] = [
        Self::UnknownPath,
        Self::WrongMethod,
        Self::WrongNetwork,
        Self::WrongVersion,
        Self::NotAllowed,
        Self::Banned,
        Self::Throttled,
        Self::Stamp,
        Self::Rate,
        Self::TooLarge,
        Self::QueryTooLong,
        Self::TooSlow,
        Self::Truncated,
        Self::TooManyConnections,
        Self::Busy,
        Self::ReplyTooLarge,
        Self::Fault,
    ];

    /// The stable code, the HTTP status (RFC 9110, RFC 6585) and the peer's penalty points.
    const fn properties(self) -> (&'static str, u16, u32) {
        match self {
            Self::UnknownPath => ("net.unknown-path", 404, 1),
            Self::WrongMethod => ("net.wrong-method", 405, 1),
            Self::WrongNetwork => ("net.wrong-network", 421, 5),
            Self::WrongVersion => ("net.wrong-version", 421, 1),
            Self::NotAllowed => ("net.not-allowed", 403, 2),
            Self::Banned => ("net.dropped", 403, 0),
            Self::Throttled => ("net.slowed", 429, 1),
            Self::Stamp => ("net.stamp", 402, 1),
            Self::Rate => ("net.rate", 429, 2),
            Self::TooLarge => ("net.too-large", 413, 10),
            Self::QueryTooLong => ("net.query-too-long", 414, 5),
            Self::TooSlow => ("net.too-slow", 408, 5),
            Self::Truncated => ("net.broken-off", 400, 1),
            Self::TooManyConnections => ("net.too-many-connections", 429, 2),
            Self::Busy => ("net.busy", 503, 0),
            Self::ReplyTooLarge => ("net.reply-too-large", 500, 0),
            Self::Fault => ("net.fault", 500, 0),
        }
    }

    /// The stable code, used as the translation key.
    #[must_use]
    pub const fn code(self) -> &'static str {
        self.properties().0
    }

    /// HTTP status.
    #[must_use]
    pub const fn status(self) -> u16 {
        self.properties().1
    }

    /// The peer's penalty points; 0 if it is not the peer's fault.
    #[must_use]
    pub const fn penalty(self) -> u32 {
        self.properties().2
    }

    /// Whether the same request may succeed later.
    #[must_use]
    pub const fn is_transient(self) -> bool {
        matches!(
            self,
            Self::Banned
                | Self::Throttled
                | Self::Stamp
                | Self::Rate
                | Self::TooSlow
                | Self::Truncated
                | Self::TooManyConnections
                | Self::Busy
                | Self::Fault
        )
    }

    /// The refusal with this code.
    #[must_use]
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|refusal| refusal.code() == code)
    }
}

#[cfg(test)]
#[path = "wire_tests.rs"]
mod tests;
