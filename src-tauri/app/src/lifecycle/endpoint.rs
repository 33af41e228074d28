//! The loopback HTTP endpoint of `sealroad serve`, of a validator, and of a window that allows scripts.
//!
//! Requests need the token, which is new at each start. The `Host` check blocks DNS rebinding (a foreign name that
//! resolves to 127.0.0.1), so such a page never learns the token.

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use node::DataFolder;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::Runtime;
use tokio::sync::Semaphore;

/// The header that carries the token.
pub const TOKEN_HEADER: &str = "x-sealroad-token";

/// Maximum concurrent connections; a browser needs about seven.
const MAX_CONNECTIONS: usize = 128;
/// Timeout for the headers of the next request. The connection is then closed, and a browser opens another.
const HEADER_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout for a request body; 96 MiB over loopback take about a second.
pub(super) const BODY_TIMEOUT: Duration = Duration::from_secs(60);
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

/// A running endpoint. Dropping it withdraws its address, closes its connections and waits for the running calls.
pub struct Endpoint {
    /// Runs the endpoint, and whatever its owner adds.
    pub runtime: Runtime,
    /// `http://127.0.0.1:PORT`.
    pub url: String,
    /// What every call must present.
    pub token: Arc<str>,
    pub(super) folder: Arc<DataFolder>,
}

impl Endpoint {
    /// Writes address and token to the data folder, where commands find them.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn publish(&self) -> Result<()> {
        self.folder.publish_address(&self.url, &self.token)?;
        tracing::info!(url = self.url.as_str(), "serving on loopback");
        Ok(())
    }
}

impl Drop for Endpoint {
    fn drop(&mut self) {
        let withdrawn = self.folder.publish_address("", "");
        warn_on_error("withdraw the address", withdrawn.map_err(UserError::from));
    }
}

/// Serves `router` on a loopback port, behind the checks of `Host` and `Origin`, and returns its URL.
///
/// # Errors
/// If the port is taken.
pub fn listen(runtime: &Runtime, port: u16, router: Router) -> Result<String> {
    let failed = |error| port_error(port, &error);
    let listener = runtime.block_on(tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)));
    let listener = listener.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    let guard = middleware::from_fn_with_state(address, guard_host_and_origin);
    runtime.spawn(accept_connections(listener, router.layer(guard)));
    Ok(format!("http://{address}"))
}

/// The error for a port that cannot be used.
#[must_use]
pub fn port_error(port: u16, error: &std::io::Error) -> UserError {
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

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;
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
