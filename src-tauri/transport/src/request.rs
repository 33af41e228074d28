//! Serves one request: checks it against the route table, reads the body within limits and runs the handler on a
//! blocking thread.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::{Bytes, BytesMut};
use hyper::body::{Body as _, Incoming};
use hyper::header::{self, HeaderMap, HeaderValue};
use hyper::{Request, Response, StatusCode};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::timeout_at;

use super::outgoing::{BodySource, ResponseBody};
use super::peers::BanStatus;
use super::rate::{Quota, RateKey};
use super::reply::{PeerRequest, Reply, ReplyBody, Screening};
use super::server::Connection;
use super::wire::{
    CREDENTIALS_HEADER, MAX_QUERY_BYTES, NETWORK_HEADER, Path, Refusal, Role, Route, VERSION, VERSION_HEADER,
};

/// Bytes reserved at a time for a body of unknown length.
const RESERVE_STEP_BYTES: usize = 64 * 1024;
/// Response chunks buffered until the peer reads them.
const MAX_BUFFERED_CHUNKS: usize = 2;

/// A refused request.
struct RefusedRequest {
    refusal: Refusal,
    /// The delay after which a retry may succeed.
    wait: Option<Duration>,
    /// Part of the request is unread, so the connection cannot be reused.
    unread: bool,
}

impl From<Refusal> for RefusedRequest {
    fn from(refusal: Refusal) -> Self {
        Self {
            refusal,
            wait: None,
            unread: false,
        }
    }
}

impl RefusedRequest {
    fn with_retry_after(refusal: Refusal, wait: Duration) -> Self {
        Self {
            wait: Some(wait),
            ..refusal.into()
        }
    }

    const fn with_unread_body(mut self, unread: bool) -> Self {
        self.unread = unread;
        self
    }
}

/// A response that is ready to send.
struct ReadyResponse {
    status: u16,
    source: BodySource,
    fault: Option<(&'static str, u32)>,
}

/// Serves a request; always produces a response.
pub async fn respond(connection: Arc<Connection>, request: Request<Incoming>) -> Response<ResponseBody> {
    let start = Instant::now();
    connection.progress.on_request();
    connection.slot.set_busy(true);
    let ready = serve(&connection, request, start).await;
    let now = Instant::now();
    let until = (start + connection.shared.limits.longest_timeout()).max(now + connection.shared.limits.grace);
    connection.progress.on_response(now, until);
    match ready {
        Ok((ready, route)) => {
            match ready.fault {
                Some((code, points)) => connection.shared.book.penalise(connection.peer, code, points, now),
                None => connection.shared.book.mark_seen(&connection.peer, now),
            }
            let outgoing = ResponseBody::new(&connection, ready.source, route.max_reply, start + route.timeout);
            let mut response = Response::new(outgoing);
            *response.status_mut() = StatusCode::from_u16(ready.status).unwrap_or(StatusCode::OK);
            response
        }
        Err(refused) => refusal_response(&connection, &refused, now),
    }
}

/// Builds a refusal response with its code.
fn refusal_response(connection: &Arc<Connection>, refused: &RefusedRequest, now: Instant) -> Response<ResponseBody> {
    let RefusedRequest { refusal, wait, unread } = *refused;
    connection.shared.book.on_refused_request(connection.peer, refusal, now);
    let body = serde_json::json!({ "refused": refusal.code(), "what": "" }).to_string();
    let within = connection.shared.limits.grace;
    let size = body.len();
    let source = BodySource::Whole(Some(body.into()), None);
    let mut response = Response::new(ResponseBody::new(connection, source, size, now + within));
    *response.status_mut() = StatusCode::from_u16(refusal.status()).unwrap_or(StatusCode::BAD_REQUEST);
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    if unread || connection.surplus {
        headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    if let Some(wait) = wait {
        // Rounded up, so that a retry after it succeeds.
        headers.insert(header::RETRY_AFTER, HeaderValue::from(wait.as_secs() + 1));
    }
    response
}

async fn serve(
    connection: &Arc<Connection>,
    request: Request<Incoming>,
    start: Instant,
) -> Result<(ReadyResponse, &Route), RefusedRequest> {
    let unread = !request.body().is_end_stream();
    let admitted = admit(connection, &request, start);
    let (route, role, screening) = admitted.map_err(|refused| refused.with_unread_body(unread))?;
    connection.shared.book.on_inbound_request(&connection.peer);
    let (parts, body) = request.into_parts();
    let buffer = read_body(connection, body, route, start).await;
    let (body, held) = buffer.map_err(|refused| refused.with_unread_body(true))?;
    let credentials = parts.headers.get(CREDENTIALS_HEADER).map(HeaderValue::as_bytes);
    let peer_request = PeerRequest {
        credentials: Bytes::copy_from_slice(credentials.unwrap_or_default()),
        path: route.path,
        query: parts.uri.query().unwrap_or_default().to_owned(),
        body,
    };
    if route.path == Path::Peers {
        let peers = connection.shared.book.peers_response(start);
        let ready = ReadyResponse {
            status: 200,
            source: BodySource::Whole(Some(peers), None),
            fault: None,
        };
        return Ok((ready, route));
    }
    let until = start + route.timeout;
    let mut worked = run_handler(connection, peer_request, (role, screening), held, until).await?;
    if let BodySource::Whole(Some(bytes), held) = &mut worked.source {
        if bytes.len() > route.max_reply {
            return Err(Refusal::ReplyTooLarge.into());
        }
        *held = Some(reserve_memory(&connection.shared.response_budget, bytes.len())?);
    }
    Ok((worked, route))
}

/// Runs all checks that do not need the body.
fn admit<'a>(
    connection: &'a Connection,
    request: &Request<Incoming>,
    now: Instant,
) -> Result<(&'a Route, Role, Screening), RefusedRequest> {
    let shared = &connection.shared;
    if connection.surplus {
        return Err(Refusal::TooManyConnections.into());
    }
    match shared.book.ban_status(&connection.peer, now) {
        BanStatus::Allowed => {}
        BanStatus::Throttled(wait) => return Err(RefusedRequest::with_retry_after(Refusal::Throttled, wait)),
        BanStatus::Banned(wait) => return Err(RefusedRequest::with_retry_after(Refusal::Banned, wait)),
    }
    let headers = request.headers();
    if single_header(headers, NETWORK_HEADER) != Some(shared.network.to_string().as_bytes()) {
        return Err(Refusal::WrongNetwork.into());
    }
    if single_header(headers, VERSION_HEADER) != Some(VERSION.as_bytes()) {
        return Err(Refusal::WrongVersion.into());
    }
    let route = shared
        .limits
        .route_for_url(request.uri().path())
        .ok_or(Refusal::UnknownPath)?;
    if *request.method() != route.method {
        return Err(Refusal::WrongMethod.into());
    }
    if request.uri().query().is_some_and(|query| query.len() > MAX_QUERY_BYTES) {
        return Err(Refusal::QueryTooLong.into());
    }
    let role = shared.service.role(&connection.peer);
    if role < route.min_role {
        return Err(Refusal::NotAllowed.into());
    }
    let query = request.uri().query().unwrap_or_default();
    let length = request.body().size_hint().exact();
    let screening = shared.service.screen(route.path, query, length);
    if screening == Screening::Unpaid {
        return Err(Refusal::Stamp.into());
    }
    let rate_key = RateKey::for_peer(connection.peer, role, connection.address);
    let mut rates = shared.rates.lock();
    rates
        .try_acquire(rate_key, route.path, Quota::of(route), now)
        .map_err(|wait| RefusedRequest::with_retry_after(Refusal::Rate, wait))?;
    Ok((route, role, screening))
}

/// The value of a header that occurs exactly once.
fn single_header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a [u8]> {
    let mut values = headers.get_all(name).iter();
    let first = values.next();
    let second = values.next();
    first.filter(|_| second.is_none()).map(HeaderValue::as_bytes)
}

/// Reserves `bytes` from a memory budget shared by all peers.
fn reserve_memory(all: &Arc<Semaphore>, bytes: usize) -> Result<OwnedSemaphorePermit, RefusedRequest> {
    let kib = u32::try_from(bytes.div_ceil(1024)).map_err(|_| Refusal::TooLarge)?;
    Arc::clone(all)
        .try_acquire_many_owned(kib)
        .map_err(|_| Refusal::Busy.into())
}

/// Reads the body; returns it with its memory reservation.
async fn read_body(
    connection: &Connection,
    mut body: Incoming,
    route: &Route,
    start: Instant,
) -> Result<(Bytes, OwnedSemaphorePermit), RefusedRequest> {
    let declared = body
        .size_hint()
        .exact()
        .map(|bytes| usize::try_from(bytes).unwrap_or(usize::MAX));
    if declared.is_some_and(|bytes| bytes > route.max_request) {
        return Err(Refusal::TooLarge.into());
    }
    let mut reserved = declared.unwrap_or(RESERVE_STEP_BYTES.min(route.max_request));
    let mut held = reserve_memory(&connection.shared.request_budget, reserved)?;
    let mut buffer = BytesMut::with_capacity(reserved);
    let pace = connection.shared.min_throughput();
    loop {
        let deadline = pace.deadline(start, buffer.len() as u64).min(start + route.timeout);
        let next = timeout_at(
            deadline.into(),
            poll_fn(|context| Pin::new(&mut body).poll_frame(context)),
        );
        let frame = match next.await.map_err(|_| Refusal::TooSlow)? {
            None => break,
            Some(frame) => frame.map_err(|_| Refusal::Truncated)?,
        };
        // Trailers are ignored.
        let Ok(bytes) = frame.into_data() else { continue };
        let size = buffer.len() + bytes.len();
        if size > route.max_request {
            return Err(Refusal::TooLarge.into());
        }
        if size > reserved {
            let more = RESERVE_STEP_BYTES.max(size - reserved);
            held.merge(reserve_memory(&connection.shared.request_budget, more)?);
            reserved += more;
        }
        buffer.extend_from_slice(&bytes);
    }
    Ok((buffer.freeze(), held))
}

/// Acquires a permit of `semaphore` before `until`.
async fn acquire_permit(semaphore: Arc<Semaphore>, until: Instant) -> Result<OwnedSemaphorePermit, RefusedRequest> {
    match timeout_at(until.into(), semaphore.acquire_owned()).await {
        Ok(Ok(permit)) => Ok(permit),
        Ok(Err(_)) | Err(_) => Err(Refusal::Busy.into()),
    }
}

/// Runs the handler on a blocking thread, which finishes even if the client disconnects.
async fn run_handler(
    connection: &Arc<Connection>,
    peer_request: PeerRequest,
    (role, screening): (Role, Screening),
    held: OwnedSemaphorePermit,
    until: Instant,
) -> Result<ReadyResponse, RefusedRequest> {
    let mut permits = Vec::new();
    for queue in connection.shared.handler_permits.semaphores_for(role, screening) {
        permits.push(acquire_permit(queue, until).await?);
    }
    let (response_sender, ready) = oneshot::channel();
    let service = Arc::clone(&connection.shared.service);
    let peer = connection.peer;
    // The task is not awaited; a panic shows as a dropped sender.
    drop(tokio::task::spawn_blocking(move || {
        let _until_done = (held, permits);
        let Reply { status, body, fault } = service.handle(peer, peer_request);
        let mut stream = None;
        let source = match body {
            ReplyBody::Whole(bytes) => BodySource::Whole(Some(bytes), None),
            ReplyBody::Streamed(parts) => {
                let (sender, receiver) = mpsc::channel(MAX_BUFFERED_CHUNKS);
                stream = Some((parts, sender));
                BodySource::Streamed(receiver)
            }
        };
        let ready = ReadyResponse { status, source, fault };
        if response_sender.send(ready).is_ok()
            && let Some((parts, sender)) = stream
        {
            let all = parts.map(Some).chain(std::iter::once(None));
            for part in all {
                if sender.blocking_send(part).is_err() {
                    break;
                }
            }
        }
    }));
    match timeout_at(until.into(), ready).await {
        Ok(Ok(ready)) => Ok(ready),
        Ok(Err(_)) => Err(Refusal::Fault.into()),
        Err(_) => Err(Refusal::Busy.into()),
    }
}
