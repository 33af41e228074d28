//! `sealroad passport serve`: the public listener for passports and parcels' pages. It has no route to the calls.

mod ledger_link;
mod limits;

use crate::servers::serve::termination_signal;
use crate::{CliContext, print_json};
use app::lifecycle::endpoint::port_error;
use app::{ErrorCode, Result};
use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use goods::sightings::{PassportReply, PassportRequest, PassportVisit};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use ledger_link::LedgerLink;
use limits::Limits;
use serde_json::json;
use std::convert::Infallible;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio::sync::{Mutex, Semaphore};

const MAX_CONNECTIONS: usize = 512;
/// Requests that may wait for the ledger.
const MAX_WAITING: usize = 64;
/// The request line and headers.
const MAX_HEAD_BYTES: usize = 16 * 1024;
const MAX_TARGET_BYTES: usize = 2_048;
const MAX_BODY_BYTES: usize = 512;
/// For the headers, and again for the body.
const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// A connection serves one request; this also ends one whose reply is not read.
const CONNECTION_TIMEOUT: Duration = Duration::from_secs(60);
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);
/// Parts of the user agents of crawlers and link previews, in lower case.
const ROBOTS: &str = "bot/ bot- bot; bot) telegrambot slackbot crawl spider preview externalhit whatsapp/ slurp +http";

/// Arguments of `sealroad passport serve`.
#[derive(Debug, clap::Args)]
pub(crate) struct ServeArgs {
    /// Port; 0 for any.
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// Address to listen on. The server speaks plain HTTP, so put an HTTPS proxy in front of it.
    #[arg(long, value_name = "ADDRESS", default_value_t = Ipv4Addr::LOCALHOST.into())]
    listen: IpAddr,
    /// Address of a proxy on another machine, whose X-Forwarded-For names the client as that of a local one does.
    #[arg(long, value_name = "ADDRESS")]
    proxy: Vec<IpAddr>,
}

struct Server {
    ledger: Arc<LedgerLink>,
    proxies: Vec<IpAddr>,
    limits: Mutex<Limits>,
    waiting: Arc<Semaphore>,
}

/// Serves until terminated.
pub(crate) fn run(context: &CliContext, args: &ServeArgs) -> Result<u8> {
    let folder = context.folder()?;
    if !folder.join("ledger.db").exists() {
        return Err(ErrorCode::FirstRun.into());
    }
    let passphrase = crate::passphrase::supplied(context)?;
    if passphrase.is_none() {
        context.eprint("terminal.passport-server-locked", &[]);
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|error| ErrorCode::NoThread.with("what", error))?;
    let ledger = LedgerLink::start(folder, passphrase, context.language)?;
    let server = Server {
        ledger: Arc::clone(&ledger),
        proxies: args.proxy.clone(),
        limits: Mutex::new(Limits::new()),
        waiting: Arc::new(Semaphore::new(MAX_WAITING)),
    };
    let ended = runtime.block_on(listen(Arc::new(server), args));
    runtime.shutdown_background();
    ledger.close();
    ended
}

async fn listen(server: Arc<Server>, args: &ServeArgs) -> Result<u8> {
    let failed = |error: std::io::Error| port_error(args.port, &error);
    let listener = TcpListener::bind((args.listen, args.port)).await.map_err(failed)?;
    let terminated = termination_signal().map_err(failed)?;
    print_json(&json!({ "url": format!("http://{}", listener.local_addr().map_err(failed)?) }))?;
    tokio::select! {
        () = accept_connections(listener, server) => {}
        () = terminated => {}
        _ = tokio::signal::ctrl_c() => {}
    }
    Ok(0)
}

async fn accept_connections(listener: TcpListener, server: Arc<Server>) {
    let slots = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    while let Ok(slot) = Arc::clone(&slots).acquire_owned().await {
        let Ok((stream, peer)) = listener.accept().await else {
            tokio::time::sleep(ACCEPT_BACKOFF).await;
            continue;
        };
        let server = Arc::clone(&server);
        let service = service_fn(move |request: Request<hyper::body::Incoming>| {
            let server = Arc::clone(&server);
            async move {
                let response = server.respond(peer.ip(), request.map(Body::new)).await;
                Ok::<_, Infallible>(with_security_headers(response))
            }
        });
        tokio::spawn(async move {
            let connection = http1::Builder::new()
                .timer(TokioTimer::new())
                .header_read_timeout(READ_TIMEOUT)
                .max_buf_size(MAX_HEAD_BYTES)
                .keep_alive(false)
                .serve_connection(TokioIo::new(stream), service);
            // Timeouts and protocol errors just close the connection.
            let _ended = tokio::time::timeout(CONNECTION_TIMEOUT, connection).await;
            drop(slot);
        });
    }
}

fn text_of<'a>(headers: &'a HeaderMap, name: &str) -> &'a str {
    let last = headers.get_all(name).iter().next_back();
    last.and_then(|value| value.to_str().ok()).unwrap_or_default()
}

/// Whether nobody is looking at the page: a crawler, a link preview or a browser that loads ahead.
fn is_robot(headers: &HeaderMap) -> bool {
    let agent = text_of(headers, "user-agent").to_ascii_lowercase();
    let is_prefetch = ["sec-purpose", "purpose"]
        .iter()
        .any(|name| headers.contains_key(*name));
    is_prefetch || ROBOTS.split(' ').any(|part| agent.contains(part))
}

fn refusal(status: StatusCode) -> Response {
    (status, status.to_string()).into_response()
}

/// A refusal that a shopper may meet, in all three languages.
fn try_later(status: StatusCode, wait: Duration) -> Response {
    let languages = [app::Language::En, app::Language::Zh, app::Language::De];
    let lines = languages.map(|language| base::i18n::translate(language, "sightings.try-later", &[]));
    let page = format!(
        "<!doctype html><meta name=viewport content=\"width=device-width\"><title>{}</title><p>{}",
        status.as_u16(),
        lines.join("<p>")
    );
    let retry = [(header::RETRY_AFTER, (wait.as_secs() + 1).to_string())];
    (status, retry, axum::response::Html(page)).into_response()
}

fn with_security_headers(mut response: Response) -> Response {
    for (name, value) in [
        // The page declares the rest of its policy itself.
        ("content-security-policy", "frame-ancestors 'none'"),
        ("x-content-type-options", "nosniff"),
        ("referrer-policy", "no-referrer"),
        // A stored page could hide a recall.
        ("cache-control", "no-store"),
    ] {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

impl Server {
    /// The address to count a request against. Only the last forwarded one is the proxy's own word.
    fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let peer = peer.to_canonical();
        let forwarded = text_of(headers, "x-forwarded-for").rsplit(',').next();
        let forwarded = forwarded.filter(|_| peer.is_loopback() || self.proxies.contains(&peer));
        forwarded.and_then(|text| text.trim().parse().ok()).unwrap_or(peer)
    }

    async fn admit(&self, client: IpAddr, is_code: bool) -> Result<(), Duration> {
        self.limits.lock().await.admit(client, is_code, Instant::now())
    }

    async fn respond(&self, peer: IpAddr, request: Request) -> Response {
        let (head, body) = request.into_parts();
        let path = head.uri.path();
        let query = head.uri.query().unwrap_or_default();
        let visit = match head.method {
            Method::POST => PassportVisit::Code,
            Method::GET if !is_robot(&head.headers) => PassportVisit::Person,
            Method::GET | Method::HEAD => PassportVisit::Robot,
            _ => {
                let allowed = [(header::ALLOW, "GET, HEAD, POST")];
                return (allowed, refusal(StatusCode::METHOD_NOT_ALLOWED)).into_response();
            }
        };
        if path.len() + query.len() > MAX_TARGET_BYTES {
            return refusal(StatusCode::URI_TOO_LONG);
        }
        let length = text_of(&head.headers, "content-length").parse::<u64>();
        if length.is_ok_and(|length| length > MAX_BODY_BYTES as u64) {
            return refusal(StatusCode::PAYLOAD_TOO_LARGE);
        }
        let is_code = visit == PassportVisit::Code;
        if let Err(wait) = self.admit(self.client(peer, &head.headers), is_code).await {
            return try_later(StatusCode::TOO_MANY_REQUESTS, wait);
        }
        let body = match tokio::time::timeout(READ_TIMEOUT, to_bytes(body, MAX_BODY_BYTES)).await {
            Ok(Ok(body)) if is_code => String::from_utf8_lossy(&body).into_owned(),
            Ok(Ok(_)) => String::new(),
            Ok(Err(_)) => return refusal(StatusCode::PAYLOAD_TOO_LARGE),
            Err(_) => return refusal(StatusCode::REQUEST_TIMEOUT),
        };
        let path = path.to_owned();
        let query = query.to_owned();
        let request = PassportRequest {
            path,
            query,
            body,
            visit,
        };
        match self.ask(request).await {
            Some(PassportReply::Page(page)) => axum::response::Html(page).into_response(),
            Some(PassportReply::Unknown(page)) => (StatusCode::NOT_FOUND, axum::response::Html(page)).into_response(),
            Some(PassportReply::Json(value)) => {
                let anywhere = [(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")];
                (anywhere, axum::Json(value)).into_response()
            }
            Some(PassportReply::Script(script)) => {
                ([(header::CONTENT_TYPE, "text/javascript; charset=utf-8")], script).into_response()
            }
            Some(PassportReply::Refused) => refusal(StatusCode::UNPROCESSABLE_ENTITY),
            Some(PassportReply::Noted) => StatusCode::NO_CONTENT.into_response(),
            Some(PassportReply::NotFound) => refusal(StatusCode::NOT_FOUND),
            Some(PassportReply::Unavailable) | None => try_later(StatusCode::SERVICE_UNAVAILABLE, READ_TIMEOUT),
        }
    }

    async fn ask(&self, request: PassportRequest) -> Option<PassportReply> {
        let slot = Arc::clone(&self.waiting).try_acquire_owned().ok()?;
        let ledger = Arc::clone(&self.ledger);
        let asked = tokio::task::spawn_blocking(move || {
            let _slot = slot;
            ledger.ask(&request)
        });
        asked.await.ok()?
    }
}
