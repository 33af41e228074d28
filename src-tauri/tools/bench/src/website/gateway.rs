//! Passes requests on to an S3 server, and records or stalls the writes. Outside the bucket's path it is a provider's
//! website endpoint, which SeaweedFS lacks: it serves `index.html` for a folder.

use super::Result;
use crate::network::bench_error;
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

pub(super) const BUCKET: &str = "pages";

type Reply = (StatusCode, HeaderMap, Bytes);

#[derive(Default)]
struct Writes {
    keys: Vec<String>,
    /// How many more may pass; `None` for all.
    allowed: Option<usize>,
    is_stalled: bool,
}

struct Upstream {
    url: String,
    client: reqwest::Client,
    writes: Mutex<Writes>,
    requests: AtomicUsize,
}

/// The endpoint and the public address of a bucket.
pub struct Gateway {
    /// Its address.
    pub url: String,
    upstream: Arc<Upstream>,
    runtime: tokio::runtime::Runtime,
}

impl Gateway {
    pub(super) fn start(s3_port: u16) -> Result<Self> {
        // Building a client needs the crypto provider, even without TLS.
        node::transport::install_crypto_provider();
        let client = reqwest::Client::builder().no_proxy().tls_certs_only([]);
        let upstream = Arc::new(Upstream {
            url: format!("http://127.0.0.1:{s3_port}"),
            client: client.timeout(Duration::from_secs(60)).build().map_err(bench_error)?,
            writes: Mutex::default(),
            requests: AtomicUsize::new(0),
        });
        let runtime = tokio::runtime::Runtime::new().map_err(bench_error)?;
        let listener = runtime
            .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
            .map_err(bench_error)?;
        let url = format!("http://{}", listener.local_addr().map_err(bench_error)?);
        let router: axum::Router = axum::Router::new()
            .fallback(answer)
            .layer(DefaultBodyLimit::disable())
            .with_state(Arc::clone(&upstream));
        runtime.spawn(async move { axum::serve(listener, router).await });
        Ok(Self { url, upstream, runtime })
    }

    /// Whether anybody can read this text in the file.
    pub fn shows(&self, key: &str, text: &str) -> bool {
        let reply = self.runtime.block_on(self.upstream.read(&format!("/{key}")));
        matches!(reply, Ok(Some((_, _, body))) if String::from_utf8_lossy(&body).contains(text))
    }

    /// The keys that were uploaded or deleted since the last call.
    pub fn take_writes(&self) -> Vec<String> {
        std::mem::take(&mut self.upstream.writes().keys)
    }

    /// How many requests have come since the last call.
    pub fn take_requests(&self) -> usize {
        self.upstream.requests.swap(0, Ordering::Relaxed)
    }

    /// Lets only so many more writes pass, or all. The others are never answered.
    pub fn limit_writes(&self, allowed: Option<usize>) {
        let mut writes = self.upstream.writes();
        writes.allowed = allowed;
        writes.is_stalled = false;
    }

    /// Whether a write has exceeded the limit.
    pub fn is_stalled(&self) -> bool {
        self.upstream.writes().is_stalled
    }

    pub(super) fn put_unsigned(&self, url: &str, text: &'static str) -> bool {
        let reply = self.runtime.block_on(send(self.upstream.client.put(url).body(text)));
        reply.is_ok_and(|(status, ..)| status.is_success())
    }
}

impl Upstream {
    fn writes(&self) -> MutexGuard<'_, Writes> {
        self.writes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn admit_write(&self, key: &str) -> bool {
        let mut writes = self.writes();
        if writes.allowed == Some(0) {
            writes.is_stalled = true;
            return false;
        }
        writes.allowed = writes.allowed.map(|allowed| allowed - 1);
        writes.keys.push(key.trim_start_matches('/').to_owned());
        true
    }

    async fn read(&self, path: &str) -> reqwest::Result<Option<Reply>> {
        let (status, headers, body) = send(self.client.get(format!("{}/{BUCKET}{path}", self.url))).await?;
        // SeaweedFS answers for a folder with an empty file.
        let is_missing = status == StatusCode::NOT_FOUND || (status.is_success() && body.is_empty());
        Ok((!is_missing).then_some((status, headers, body)))
    }

    async fn serve_website(&self, uri: &Uri) -> reqwest::Result<Response> {
        let path = uri.path();
        let index = format!("{}/index.html", path.trim_end_matches('/'));
        let file = if path.ends_with('/') { index.as_str() } else { path };
        if let Some(reply) = self.read(file).await? {
            return Ok(reply.into_response());
        }
        if path.ends_with('/') || self.read(&index).await?.is_none() {
            return Ok(StatusCode::NOT_FOUND.into_response());
        }
        let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
        Ok((StatusCode::FOUND, [(header::LOCATION, format!("{path}/{query}"))]).into_response())
    }
}

async fn send(request: reqwest::RequestBuilder) -> reqwest::Result<Reply> {
    let response = request.send().await?;
    let status = response.status();
    let mut headers = response.headers().clone();
    headers.remove(header::TRANSFER_ENCODING);
    Ok((status, headers, response.bytes().await?))
}

async fn answer(
    State(upstream): State<Arc<Upstream>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    upstream.requests.fetch_add(1, Ordering::Relaxed);
    let response = match uri.path().trim_start_matches('/').strip_prefix(BUCKET) {
        Some(key) => {
            if !method.is_safe() && !upstream.admit_write(key) {
                std::future::pending::<()>().await;
            }
            // The signature covers `Host`, which therefore stays.
            let request = upstream.client.request(method, format!("{}{uri}", upstream.url));
            send(request.headers(headers).body(body))
                .await
                .map(IntoResponse::into_response)
        }
        None => upstream.serve_website(&uri).await,
    };
    response.unwrap_or_else(|_| StatusCode::BAD_GATEWAY.into_response())
}
