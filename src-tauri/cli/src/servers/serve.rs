//! `sealroad serve`: serves the user interface to a browser on the loopback address.
//!
//! Requests need the one-time token that is printed at start. The `Host` check blocks DNS rebinding (a foreign name
//! that resolves to 127.0.0.1), so such a page never learns the token.

use super::monitoring;
use crate::output::errln;
use crate::{CliContext, print_json};
use app::{App, ErrorCode, Options, Result, UserError};
use axum::Router;
use axum::body::to_bytes;
use axum::extract::State;
use axum::http::{HeaderValue, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::sse::{Event, Sse};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use base::assets;
use futures_core::Stream;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use serde_json::{Value, json};
use std::convert::Infallible;
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use tokio::sync::{Semaphore, broadcast};

/// The header that carries the token.
pub(crate) const TOKEN_HEADER: &str = "x-sealroad-token";
/// Maximum request size: a 64 MiB file as base64, plus overhead.
const MAX_REQUEST_BYTES: usize = 96 * 1024 * 1024;

/// Maximum concurrent connections; a browser needs about seven.
const MAX_CONNECTIONS: usize = 128;
/// Timeout for the headers of the next request. The connection is then closed, and a browser opens another.
const HEADER_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout for a request body; 96 MiB over loopback take about a second.
pub(crate) const BODY_TIMEOUT: Duration = Duration::from_secs(60);
/// Back-off after a failed `accept`.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

/// The content security policy. It matches `tauri.conf.json`, except that calls go to this origin instead of `ipc:` and
/// framing is forbidden.
const CSP_DIRECTIVES: &str = "default-src 'self'; connect-src 'self'; img-src 'self' data: blob:; font-src 'self' data:; \
    style-src 'self' 'unsafe-inline'; object-src 'none'; frame-src 'none'; base-uri 'none'; form-action 'none'; \
    frame-ancestors 'none'";
/// The verifier page declares its own stricter policy with its script's hash; this adds only what a page cannot declare
/// itself.
const VERIFIER_POLICY: &str = "frame-ancestors 'none'";
/// The standalone verifier page for third parties.
const VERIFIER_PAGE: &str = "verify.html";
/// The icon that browsers request by default.
const FAVICON: &str = "favicon.ico";

#[derive(Clone)]
pub(crate) struct ServerState {
    pub(crate) app: Arc<App>,
    token: Arc<str>,
    events: broadcast::Sender<Value>,
}

/// Serves until terminated.
pub(crate) fn serve(context: &CliContext, port: u16) -> Result<u8> {
    crate::client::recreate_lost_ledger(context)?;
    let app = Arc::new(App::open_repairable(Options {
        data: Some(context.folder()?),
    })?);
    crate::client::unlock_if_known(context, &app)?;
    serve_app(app, port, None, |_, url, token| {
        Ok(json!({ "url": url, "token": token }))
    })
}

/// Builds the line printed once the server is ready, from its address and token.
type ReadyLine = fn(&App, &str, &str) -> Result<Value>;

/// Serves `app` on the loopback address until terminated.
pub(crate) fn serve_app(app: Arc<App>, port: u16, metrics_port: Option<u16>, ready: ReadyLine) -> Result<u8> {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .map_err(|error| ErrorCode::NoThread.with("what", error))?;
    let ended = runtime.block_on(run(Arc::clone(&app), port, metrics_port, ready));
    // Let running calls finish before closing the ledger, which joins its own threads.
    drop(runtime);
    app.back_up_on_closing();
    drop(app);
    ended
}

async fn run(app: Arc<App>, port: u16, metrics_port: Option<u16>, ready: ReadyLine) -> Result<u8> {
    let (listener, address) = bind_loopback(port).await?;
    let token: Arc<str> = hex::encode(node::random::<32>()?).into();
    let (events, _) = broadcast::channel(256);
    let sender = events.clone();
    app.subscribe(Box::new(move |event| {
        // Having no subscriber is fine.
        let _ignored = sender.send(event);
    }));
    let url = format!("http://127.0.0.1:{}", address.port());
    let terminated = termination_signal().map_err(|error| port_error(port, &error))?;
    let mut line = ready(&app, &url, &token)?;
    if let Some(port) = metrics_port {
        let (listener, address) = bind_loopback(port).await?;
        let guard = middleware::from_fn_with_state(address, guard_host_and_origin);
        tokio::spawn(accept_connections(
            listener,
            monitoring::router(Arc::clone(&app)).layer(guard),
        ));
        line["metrics"] = format!("http://{address}").into();
    }
    app.folder().publish_address(&url, &token)?;
    let state = ServerState {
        app,
        token: Arc::clone(&token),
        events,
    };
    let router = Router::new()
        .route("/call", post(handle_call))
        .route("/events", get(stream_events))
        .merge(super::serve_epcis::routes())
        .fallback(get(serve_asset))
        .layer(middleware::from_fn_with_state(address, guard_host_and_origin))
        .with_state(state);
    tracing::info!(%address, "serving on loopback");
    print_json(&line)?;
    // A validator's standard error usually goes to a log, which more people may read than its data folder.
    if line.get("token").is_some() || std::io::IsTerminal::is_terminal(&std::io::stderr()) {
        errln!("{url}/?token={token}");
    }
    // Running calls finish on blocking threads, which the runtime waits for; event streams are dropped.
    tokio::select! {
        () = accept_connections(listener, router) => {}
        () = terminated => {}
        // Without a handler the signal would end the process by itself.
        _ = tokio::signal::ctrl_c() => {}
    }
    Ok(0)
}

async fn bind_loopback(port: u16) -> Result<(tokio::net::TcpListener, SocketAddr)> {
    let bound = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
    let bound = bound.and_then(|listener| listener.local_addr().map(|address| (listener, address)));
    bound.map_err(|error| port_error(port, &error))
}

pub(crate) fn port_error(port: u16, error: &std::io::Error) -> UserError {
    ErrorCode::NoPort.with("port", port).with("what", error)
}

/// Accepts connections forever, serving each in its own task.
async fn accept_connections(listener: tokio::net::TcpListener, router: Router) {
    let slots = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    while let Ok(slot) = Arc::clone(&slots).acquire_owned().await {
        let stream = match listener.accept().await {
            Ok((stream, _)) => stream,
            Err(_) => {
                // The client disconnected, or we are out of file descriptors until other connections close.
                tokio::time::sleep(ACCEPT_BACKOFF).await;
                continue;
            }
        };
        let service = TowerToHyperService::new(router.clone());
        tokio::spawn(async move {
            let connection = http1::Builder::new()
                .timer(TokioTimer::new())
                .header_read_timeout(HEADER_TIMEOUT)
                .serve_connection(TokioIo::new(stream), service);
            // Timeouts and protocol errors just close the connection.
            let _ended = connection.await;
            drop(slot);
        });
    }
}

/// Resolves on SIGTERM. The handler is installed before the address is printed.
#[cfg(unix)]
pub(crate) fn termination_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut signal = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    Ok(async move {
        signal.recv().await;
    })
}

/// Resolves on Ctrl-Break, when the console is closed, and when Windows shuts down.
#[cfg(windows)]
pub(crate) fn termination_signal() -> std::io::Result<impl Future<Output = ()>> {
    use tokio::signal::windows::{ctrl_break, ctrl_close, ctrl_shutdown};
    let mut interrupted = ctrl_break()?;
    let mut closed = ctrl_close()?;
    let mut shut_down = ctrl_shutdown()?;
    Ok(async move {
        tokio::select! {
            _ = interrupted.recv() => {}
            _ = closed.recv() => {}
            _ = shut_down.recv() => {}
        }
    })
}

/// Rejects requests whose `Host` or `Origin` is not our loopback address, and adds the security headers.
async fn guard_host_and_origin(
    State(address): State<SocketAddr>,
    request: axum::extract::Request,
    next: Next,
) -> Response {
    let names = [
        format!("127.0.0.1:{}", address.port()),
        format!("localhost:{}", address.port()),
    ];
    // Exactly one (RFC 9112, 3.2).
    let mut hosts = request.headers().get_all(header::HOST).iter();
    let host = hosts.next().and_then(|host| host.to_str().ok());
    let second = hosts.next();
    if second.is_some() || !host.is_some_and(|host| names.iter().any(|name| name == host)) {
        return (StatusCode::FORBIDDEN, "wrong host").into_response();
    }
    // Browsers send `Origin` with cross-site writes.
    let ours = |origin: &str| names.iter().any(|name| origin.strip_prefix("http://") == Some(name));
    let origin = request.headers().get(header::ORIGIN);
    if origin.is_some_and(|origin| !origin.to_str().is_ok_and(ours)) {
        return (StatusCode::FORBIDDEN, "wrong origin").into_response();
    }
    let is_verifier = request.uri().path().trim_start_matches('/') == VERIFIER_PAGE;
    let mut response = next.run(request).await;
    let headers = response.headers_mut();
    let policy = if is_verifier { VERIFIER_POLICY } else { CSP_DIRECTIVES };
    headers.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy));
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    headers.insert(header::X_FRAME_OPTIONS, HeaderValue::from_static("DENY"));
    let ours = HeaderValue::from_static("same-origin");
    headers.insert("cross-origin-opener-policy", ours.clone());
    headers.insert("cross-origin-resource-policy", ours);
    // Replies are confidential, and pages may change with an update.
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Compares the token in constant time.
pub(crate) fn is_valid_token(state: &ServerState, presented: &str) -> bool {
    let presented = presented.as_bytes();
    let token = state.token.as_bytes();
    presented.len() == token.len() && presented.iter().zip(token).fold(0, |differs, (a, b)| differs | (a ^ b)) == 0
}

/// The response for a body that timed out or exceeds 96 MiB.
fn payload_too_large(error: &UserError) -> Response {
    (StatusCode::PAYLOAD_TOO_LARGE, axum::Json(json!(error))).into_response()
}

fn unauthorized_response() -> Response {
    (
        StatusCode::UNAUTHORIZED,
        axum::Json(json!(UserError::new(ErrorCode::WrongToken))),
    )
        .into_response()
}

/// Handles an API call. The token is checked before any of the body is read.
async fn handle_call(State(state): State<ServerState>, request: axum::extract::Request) -> Response {
    let presented = request
        .headers()
        .get(TOKEN_HEADER)
        .and_then(|value| value.to_str().ok());
    if !is_valid_token(&state, presented.unwrap_or_default()) {
        return unauthorized_response();
    }
    let body = match tokio::time::timeout(BODY_TIMEOUT, to_bytes(request.into_body(), MAX_REQUEST_BYTES)).await {
        Ok(Ok(body)) => body,
        Ok(Err(error)) => return payload_too_large(&ErrorCode::BadCall.with("what", error)),
        Err(late) => return payload_too_large(&ErrorCode::BadCall.with("what", late)),
    };
    let answered = tokio::task::spawn_blocking(move || {
        let request = serde_json::from_slice(&body).map_err(|error| json!(ErrorCode::BadCall.with("what", error)))?;
        state.app.call(request)
    });
    match answered.await {
        Ok(Ok(reply)) => axum::Json(reply).into_response(),
        Ok(Err(error)) => (StatusCode::UNPROCESSABLE_ENTITY, axum::Json(error)).into_response(),
        Err(stop) => {
            let error = ErrorCode::ProgramFault.with("what", stop);
            (StatusCode::INTERNAL_SERVER_ERROR, axum::Json(json!(error))).into_response()
        }
    }
}

/// Changes, as server-sent events. A browser cannot set a header here, so the token is in the query.
async fn stream_events(State(state): State<ServerState>, uri: Uri) -> Response {
    let presented = uri
        .query()
        .unwrap_or_default()
        .split('&')
        .find_map(|pair| pair.strip_prefix("token="));
    if !is_valid_token(&state, presented.unwrap_or_default()) {
        return unauthorized_response();
    }
    let mut events = state.events.subscribe();
    let (sender, receiver) = unbounded_channel();
    tokio::spawn(async move {
        loop {
            let event = match events.recv().await {
                Ok(event) => event,
                // A `session` event makes the client reload everything it missed.
                Err(broadcast::error::RecvError::Lagged(_)) => json!({ "event": "session" }),
                Err(broadcast::error::RecvError::Closed) => break,
            };
            if sender.send(event).is_err() {
                break;
            }
        }
    });
    Sse::new(EventStream(receiver))
        .keep_alive(axum::response::sse::KeepAlive::default())
        .into_response()
}

struct EventStream(UnboundedReceiver<Value>);

impl Stream for EventStream {
    type Item = Result<Event, Infallible>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0
            .poll_recv(context)
            .map(|event| event.map(|event| Ok(Event::default().data(event.to_string()))))
    }
}

/// Serves a UI asset; paths without a file extension get `index.html`.
async fn serve_asset(uri: Uri) -> Response {
    let path = uri.path().trim_start_matches('/');
    if path == FAVICON {
        let icon: &'static [u8] = include_bytes!("../../../../icons/icon.ico");
        return ([(header::CONTENT_TYPE, media_type(path))], icon).into_response();
    }
    let found = assets::ui_file(path).map(|file| (path, file));
    let asks_for_file = path.rsplit('/').next().is_some_and(|last| last.contains('.'));
    let found = found.or_else(|| {
        if asks_for_file {
            None
        } else {
            assets::ui_file("index.html").map(|file| ("index.html", file))
        }
    });
    match found {
        Some((name, file)) => ([(header::CONTENT_TYPE, media_type(name))], file).into_response(),
        None => (StatusCode::NOT_FOUND, "not built: npm run build in ui").into_response(),
    }
}

fn media_type(name: &str) -> &'static str {
    match name.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "json" | "map" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "wasm" => "application/wasm",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    fn parse_directives(policy: &str) -> BTreeMap<&str, &str> {
        let parts = policy.split(';').map(str::trim);
        parts.map(|part| part.split_once(' ').unwrap()).collect()
    }

    #[test]
    fn browser_csp_matches_window_csp() {
        let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tauri.conf.json")).unwrap();
        let window: Value = serde_json::from_str(&text).unwrap();
        let mut window = parse_directives(window.pointer("/app/security/csp").unwrap().as_str().unwrap());
        let mut ours = parse_directives(CSP_DIRECTIVES);
        assert!(window.remove("connect-src").unwrap().starts_with("ipc:"));
        assert_eq!(ours.remove("connect-src"), Some("'self'"));
        assert_eq!(ours.remove("frame-ancestors"), Some("'none'"));
        assert_eq!(ours, window);
    }
}
