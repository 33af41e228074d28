//! The request and response types of the transport, and the trait that handles requests.

use bytes::Bytes;
use ledger::PublicKey;

use super::wire::{Path, Role};

/// Maximum characters of a refusal's message.
const MAX_MESSAGE_CHARS: usize = 200;

/// Handles peers' requests. Each call runs on its own thread and may block, except `role` and `screen`, which are
/// called before the body is read.
pub trait PeerService: Send + Sync + 'static {
    /// The peer's role.
    fn role(&self, peer: &PublicKey) -> Role;
    /// Checks a request's stamp, if its route charges one. `length` is that of the body, if it is declared.
    fn screen(&self, _path: Path, _query: &str, _length: Option<u64>) -> Screening {
        Screening::Free
    }
    /// Handles a request that is within its route's limits.
    fn handle(&self, from: PublicKey, request: PeerRequest) -> Reply;
}

/// Whether a request has paid what its route charges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screening {
    /// The route charges nothing.
    Free,
    /// It has paid, and does not queue behind requests that have not.
    Paid,
    /// It is refused before it takes memory, a thread or a place in the rate limiter.
    Unpaid,
}

/// A request that is within its route's limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerRequest {
    /// The route.
    pub path: Path,
    /// The raw query string.
    pub query: String,
    pub body: Bytes,
    /// The credentials that the peer presented, unverified; empty if there are none.
    pub credentials: Bytes,
}

/// A response to a peer.
#[derive(Debug)]
pub struct Reply {
    /// HTTP status; below 300 is a success, anything else a refusal.
    pub status: u16,
    pub body: ReplyBody,
    /// The requester's misbehaviour, if any: code and penalty points.
    pub fault: Option<(&'static str, u32)>,
}

/// A response body.
pub enum ReplyBody {
    /// A complete body.
    Whole(Bytes),
    /// Chunks produced on a thread as the peer reads them.
    Streamed(Box<dyn Iterator<Item = Bytes> + Send>),
}

impl std::fmt::Debug for ReplyBody {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Whole(bytes) => write!(f, "{} bytes", bytes.len()),
            Self::Streamed(_) => f.write_str("parts"),
        }
    }
}

impl Reply {
    /// A response with a complete body.
    #[must_use]
    pub fn whole(body: impl Into<Bytes>) -> Self {
        Self::new(200, ReplyBody::Whole(body.into()))
    }

    /// A streamed response.
    #[must_use]
    pub fn streamed(parts: impl Iterator<Item = Bytes> + Send + 'static) -> Self {
        Self::new(200, ReplyBody::Streamed(Box::new(parts)))
    }

    /// A refusal with a code, as JSON `{"refused":code,"what":what}`.
    #[must_use]
    pub fn refused(status: u16, code: &str, what: &str) -> Self {
        let what: String = what.chars().take(MAX_MESSAGE_CHARS).collect();
        let body = serde_json::json!({ "refused": code, "what": what });
        Self::new(status, ReplyBody::Whole(body.to_string().into()))
    }

    /// Penalises the requester for a request that no honest peer sends.
    #[must_use]
    pub const fn with_penalty(mut self, code: &'static str, points: u32) -> Self {
        self.fault = Some((code, points));
        self
    }

    const fn new(status: u16, body: ReplyBody) -> Self {
        Self {
            status,
            body,
            fault: None,
        }
    }
}
