//! A blocking client for a web service that is no peer, such as a carrier's tracking API. Its certificate is checked
//! against the system's roots.

use std::net::IpAddr;
use std::time::Duration;

use reqwest::{Method, Url};
use tokio::runtime::Runtime;
use tokio::time::{Instant, timeout_at};

use super::client::{RequestError, classify_error};
use super::proxy::Proxy;
use super::windows_proxy::WindowsProxy;

/// How long the other side may be silent.
const SILENCE: Duration = Duration::from_secs(60);
/// The slowest line on which a request gets through, in bytes a second. Without it, a server could hold one for ever.
const SLOWEST_LINE: u64 = 8_000;
/// Time limit for connecting.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);
/// How often a waiting request asks whether it is still wanted.
const CANCEL_INTERVAL: Duration = Duration::from_millis(100);

/// A URL to which credentials may be sent: HTTPS, or HTTP on loopback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebUrl(Url);

impl WebUrl {
    /// Parses a URL. One that holds a user name, a password or a fragment is refused.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let parsed = Self(Url::parse(text).ok()?);
        let url = &parsed.0;
        let is_private = url.scheme() == "https" || (url.scheme() == "http" && parsed.is_loopback());
        let is_bare = url.username().is_empty() && url.password().is_none() && url.fragment().is_none();
        (is_private && is_bare).then_some(parsed)
    }

    /// Appends a path segment, unless the path ends with it.
    #[must_use]
    pub fn ending_with(mut self, segment: &str) -> Self {
        let path = self.0.path().trim_end_matches('/').to_owned();
        let ending = format!("/{segment}");
        let base = path.strip_suffix(&ending).unwrap_or(&path);
        self.0.set_path(&format!("{base}{ending}"));
        self
    }

    /// Appends a query parameter.
    #[must_use]
    pub fn with_parameter(mut self, name: &str, value: &str) -> Self {
        self.0.query_pairs_mut().append_pair(name, value);
        self
    }

    /// Resolves a link; none if it leads to another origin.
    #[must_use]
    pub fn follow(&self, link: &str) -> Option<Self> {
        Self::parse(self.0.join(link).ok()?.as_str()).filter(|target| self.has_origin_of(target))
    }

    /// Whether scheme, host and port are the same.
    #[must_use]
    pub fn has_origin_of(&self, other: &Self) -> bool {
        self.0.origin() == other.0.origin()
    }

    /// The URL as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }

    /// Whether it names this computer.
    #[must_use]
    pub fn is_loopback(&self) -> bool {
        let host = self.0.host_str().unwrap_or_default().trim_matches(['[', ']']);
        host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
    }
}

/// A response of any status.
#[derive(Clone, Debug)]
pub struct WebResponse {
    /// The HTTP status.
    pub status: u16,
    pub body: Vec<u8>,
    headers: reqwest::header::HeaderMap,
}

impl WebResponse {
    /// The value of a header.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }
}

/// Sends requests to one origin. Redirects are not followed, so credentials reach no other host.
pub struct WebClient {
    origin: WebUrl,
    max_bytes: usize,
    silence: Duration,
    agent: reqwest::Client,
    /// Taken on drop.
    runtime: Option<Runtime>,
}

pub(crate) fn broken(error: impl std::fmt::Display) -> RequestError {
    RequestError::Broken {
        what: error.to_string(),
    }
}

/// Prepares a client for a URL. Without a `proxy` it uses the system's, if there is one.
pub(crate) fn client_builder(url: &WebUrl, proxy: Option<&Proxy>) -> Result<reqwest::ClientBuilder, RequestError> {
    super::install_crypto_provider();
    let mut builder = reqwest::Client::builder().connect_timeout(CONNECT_TIMEOUT);
    if url.0.scheme() == "http" {
        builder = builder.tls_certs_only([]);
    }
    if url.is_loopback() {
        builder = builder.no_proxy();
    } else if let Some(proxy) = proxy {
        builder = builder.proxy(proxy.to_reqwest().map_err(broken)?);
    } else if let Some(proxy) = WindowsProxy::current() {
        builder = builder.proxy(proxy);
    }
    Ok(builder)
}

pub(crate) fn run_until_cancelled<T>(
    runtime: &Runtime,
    request: impl Future<Output = Result<T, RequestError>>,
    is_cancelled: &dyn Fn() -> bool,
) -> Result<T, RequestError> {
    runtime.block_on(async {
        let mut request = std::pin::pin!(request);
        while !is_cancelled() {
            if let Ok(outcome) = tokio::time::timeout(CANCEL_INTERVAL, request.as_mut()).await {
                return outcome;
            }
        }
        Err(broken("cancelled"))
    })
}

fn time_on_slowest_line(bytes: usize) -> Duration {
    Duration::from_millis(bytes as u64 * 1000 / SLOWEST_LINE)
}

async fn before<T>(deadline: Instant, step: impl Future<Output = T>) -> Result<T, RequestError> {
    timeout_at(deadline, step).await.map_err(|_| RequestError::TooSlow)
}

impl WebClient {
    /// A client for the origin of `url` that reads bodies of up to `max_bytes`. Without a `proxy` it uses
    /// the system's, if there is one.
    ///
    /// # Errors
    /// If the system's certificates cannot be loaded.
    pub fn new(url: WebUrl, max_bytes: usize, proxy: Option<&Proxy>) -> Result<Self, RequestError> {
        let builder = client_builder(&url, proxy)?
            .redirect(reqwest::redirect::Policy::none())
            .user_agent(concat!("Sealroad/", env!("CARGO_PKG_VERSION")));
        let agent = builder.build().map_err(broken)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        Ok(Self {
            origin: url,
            max_bytes,
            silence: SILENCE,
            agent,
            runtime: Some(runtime.map_err(broken)?),
        })
    }

    /// Sends a `GET`, or a `POST` if there is a `body`, and gives up as soon as `is_cancelled`.
    ///
    /// # Errors
    /// If the URL is of another origin, no whole response arrives in time, or it is too large.
    pub fn send(
        &self,
        url: &WebUrl,
        headers: &[(String, String)],
        body: Option<String>,
        is_cancelled: &dyn Fn() -> bool,
    ) -> Result<WebResponse, RequestError> {
        let method = if body.is_some() { Method::POST } else { Method::GET };
        self.request(method, url, headers, body, is_cancelled)
    }

    /// Sends a `PUT`.
    ///
    /// # Errors
    /// As [`Self::send`].
    pub fn put(
        &self,
        url: &WebUrl,
        headers: &[(String, String)],
        body: String,
        is_cancelled: &dyn Fn() -> bool,
    ) -> Result<WebResponse, RequestError> {
        self.request(Method::PUT, url, headers, Some(body), is_cancelled)
    }

    /// Sends a `DELETE`.
    ///
    /// # Errors
    /// As [`Self::send`].
    pub fn delete(&self, url: &WebUrl, is_cancelled: &dyn Fn() -> bool) -> Result<WebResponse, RequestError> {
        self.request(Method::DELETE, url, &[], None, is_cancelled)
    }

    fn request(
        &self,
        method: Method,
        url: &WebUrl,
        headers: &[(String, String)],
        body: Option<String>,
        is_cancelled: &dyn Fn() -> bool,
    ) -> Result<WebResponse, RequestError> {
        if !self.origin.has_origin_of(url) {
            return Err(broken("another origin"));
        }
        let runtime = self.runtime.as_ref().ok_or_else(|| broken("closed"))?;
        run_until_cancelled(
            runtime,
            self.exchange(method, url.0.clone(), headers, body),
            is_cancelled,
        )
    }

    async fn exchange(
        &self,
        method: Method,
        url: Url,
        headers: &[(String, String)],
        body: Option<String>,
    ) -> Result<WebResponse, RequestError> {
        let started = Instant::now();
        let sent = body.as_ref().map_or(0, String::len);
        let deadline = |received: usize| started + self.silence + time_on_slowest_line(sent + received);
        let mut request = self.agent.request(method, url);
        if let Some(body) = body {
            request = request.body(body);
        }
        for (name, value) in headers {
            request = request.header(name.as_str(), value.as_str());
        }
        let failed = |error: reqwest::Error| classify_error(&error.without_url());
        let mut response = before(deadline(0), request.send()).await?.map_err(failed)?;
        if response
            .content_length()
            .is_some_and(|length| length > self.max_bytes as u64)
        {
            return Err(RequestError::TooLarge);
        }
        let mut body = Vec::new();
        let next_by = |received: usize| deadline(received).min(Instant::now() + self.silence);
        while let Some(part) = before(next_by(body.len()), response.chunk()).await?.map_err(failed)? {
            if body.len() + part.len() > self.max_bytes {
                return Err(RequestError::TooLarge);
            }
            body.extend_from_slice(&part);
        }
        Ok(WebResponse {
            status: response.status().as_u16(),
            body,
            headers: response.headers().clone(),
        })
    }
}

impl Drop for WebClient {
    fn drop(&mut self) {
        // A DNS look-up that hangs must not be waited for.
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read as _, Write as _};

    /// Answers one request with a body of so many parts, each followed by a pause, and claims that there are ten.
    fn fetch_in_parts(parts: usize, silence: Duration) -> Result<WebResponse, RequestError> {
        const PART: [u8; 8_000] = [b'x'; 8_000];
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let url = WebUrl::parse(&format!("http://{}/", listener.local_addr().unwrap())).unwrap();
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            assert!(stream.read(&mut [0; 4_096]).unwrap() > 0);
            write!(stream, "HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n", 10 * PART.len()).unwrap();
            for _ in 0..parts {
                stream.write_all(&PART).unwrap();
                std::thread::sleep(silence / 5);
            }
            let _closed = stream.read(&mut [0]);
        });
        let mut client = WebClient::new(url.clone(), 1 << 20, None).unwrap();
        client.silence = silence;
        client.send(&url, &[], None, &|| false)
    }

    #[test]
    fn a_request_ends_by_silence_and_not_by_its_length() {
        let whole = fetch_in_parts(10, Duration::from_secs(3)).unwrap();
        assert_eq!(whole.body.len(), 80_000);
        let stalled = fetch_in_parts(1, Duration::from_millis(200));
        assert!(matches!(stalled, Err(RequestError::TooSlow)), "{stalled:?}");
    }

    #[test]
    fn a_web_url_is_https_or_on_loopback() {
        for (text, expected) in [
            ("https://api.example/tnt/v3/", "https://api.example/tnt/v3/events"),
            ("https://api.example/events?a=1", "https://api.example/events?a=1"),
            ("http://127.0.0.1:8080", "http://127.0.0.1:8080/events"),
            ("http://[::1]/events/", "http://[::1]/events"),
        ] {
            assert_eq!(WebUrl::parse(text).unwrap().ending_with("events").as_str(), expected);
        }
        for text in [
            "api.example",
            "http://api.example",
            "http://localhost.example",
            "ftp://127.0.0.1",
            "https://me:secret@api.example",
        ] {
            assert_eq!(WebUrl::parse(text), None, "{text}");
        }
    }
}
