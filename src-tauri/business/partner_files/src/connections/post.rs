//! Reads and writes files at public and presigned addresses, which is all that either side does with the storage.

use super::mailbag::MAX_SEALED_BYTES;
use base::error::{ErrorCode, Result, UserError};
use goods::passport::storage::access::Action;
use goods::passport::storage::client::CACHE_CONTROL;
use goods::passport::storage::errors::{busy, s3_code, unanswered};
use node::transport::{Proxy, RequestError, WebClient, WebResponse, WebUrl};
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use workspace::local::proxy;
use workspace::open_ledger::Workspace;

/// No browser shows a file of this type, so a partner's upload cannot become a page on the inviter's domain.
const BINARY_TYPE: &str = "application/octet-stream";
pub(super) const PUT_BINARY: Action = Action::Put(BINARY_TYPE);
const TOO_MANY_REQUESTS: u16 = 429;
/// Cloudflare R2 takes one write a second to a file.
const RATE_LIMIT_PAUSE: Duration = Duration::from_millis(1_100);
const MAX_REPEATS: usize = 2;

/// One HTTP client for each storage, kept because building a client reads the system's certificates.
#[derive(Default)]
struct Clients(Mutex<Vec<KnownClient>>);

struct KnownClient {
    origin: WebUrl,
    proxy: Option<Proxy>,
    client: Arc<WebClient>,
}

/// Where a file is, and how a refusal there is explained.
pub(super) struct Address<'a> {
    pub url: WebUrl,
    pub refusal: Box<dyn Fn(&WebResponse) -> UserError + 'a>,
}

impl Address<'_> {
    /// The address without its path and signature, as errors name it.
    fn origin(&self) -> String {
        let root = self.url.follow("/");
        root.map(|root| root.as_str().to_owned()).unwrap_or_default()
    }
}

pub(super) enum Fetched {
    /// It still has the tag that was given.
    Unchanged,
    /// There is none, or one that is too large to be a partner's.
    Missing,
    File {
        bytes: Vec<u8>,
        etag: Option<String>,
    },
}

pub(super) struct Post<'a> {
    pub workspace: &'a Workspace,
    pub is_stopped: &'a dyn Fn() -> bool,
}

impl<'a> Post<'a> {
    /// For a call, whose requests end only by their time limit.
    pub fn for_call(workspace: &'a Workspace) -> Self {
        Self {
            workspace,
            is_stopped: &|| false,
        }
    }

    fn client(&self, address: &Address<'_>) -> Result<Arc<WebClient>> {
        let keys = self.workspace.keys();
        let proxy = proxy::load(&self.workspace.local_store, keys.as_ref().ok_or(ErrorCode::Locked)?)?;
        drop(keys);
        let clients = self.workspace.extension::<Clients>();
        let mut clients = clients.0.lock();
        clients.retain(|known| known.proxy == proxy);
        if let Some(known) = clients.iter().find(|known| known.origin.has_origin_of(&address.url)) {
            return Ok(Arc::clone(&known.client));
        }
        let client = WebClient::new(address.url.clone(), MAX_SEALED_BYTES, proxy.as_ref());
        let client = Arc::new(client.map_err(|error| unanswered(&address.origin(), &error))?);
        clients.push(KnownClient {
            origin: address.url.clone(),
            proxy,
            client: Arc::clone(&client),
        });
        Ok(client)
    }

    /// `None` if the answer is too large.
    fn send(
        &self,
        address: &Address<'_>,
        request: impl Fn(&WebClient) -> Result<WebResponse, RequestError>,
    ) -> Result<Option<WebResponse>> {
        let client = self.client(address)?;
        let mut sent = request(&client);
        for _ in 0..MAX_REPEATS {
            match &sent {
                // The storage may have closed the connection since the last request.
                Err(RequestError::Broken { .. }) => {}
                Ok(response) if response.status == TOO_MANY_REQUESTS => std::thread::sleep(RATE_LIMIT_PAUSE),
                _ => break,
            }
            sent = request(&client);
        }
        match sent {
            Ok(response) => busy(&address.origin(), response.status).map_or(Ok(Some(response)), Err),
            Err(RequestError::TooLarge) => Ok(None),
            Err(error) => Err(unanswered(&address.origin(), &error)),
        }
    }

    pub fn fetch(&self, address: &Address<'_>, etag: Option<&str>) -> Result<Fetched> {
        let headers = Vec::from_iter(etag.map(|etag| ("if-none-match".to_owned(), etag.to_owned())));
        let sent = self.send(address, |client| {
            client.send(&address.url, &headers, None, self.is_stopped)
        })?;
        let Some(response) = sent else {
            return Ok(Fetched::Missing);
        };
        match (response.status, s3_code(&response.body)) {
            (304, _) => Ok(Fetched::Unchanged),
            (200, _) => Ok(Fetched::File {
                etag: response.header("ETag").map(str::to_owned),
                bytes: response.body,
            }),
            // S3 denies a missing file to whoever may not list the bucket.
            (403 | 404, None | Some("NoSuchKey" | "AccessDenied")) => Ok(Fetched::Missing),
            _ => Err((address.refusal)(&response)),
        }
    }

    /// The file's content, if there is one.
    pub fn read(&self, address: &Address<'_>) -> Result<Option<Vec<u8>>> {
        Ok(match self.fetch(address, None)? {
            Fetched::File { bytes, .. } => Some(bytes),
            Fetched::Unchanged | Fetched::Missing => None,
        })
    }

    pub fn write(&self, address: &Address<'_>, content: &str) -> Result<()> {
        let headers = [("cache-control", CACHE_CONTROL), ("content-type", BINARY_TYPE)]
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
        let put = |client: &WebClient| client.put(&address.url, &headers, content.to_owned(), self.is_stopped);
        match self.send(address, put)? {
            Some(response) if response.status >= 300 => Err((address.refusal)(&response)),
            _ => Ok(()),
        }
    }

    pub fn delete(&self, address: &Address<'_>) -> Result<()> {
        match self.send(address, |client| client.delete(&address.url, self.is_stopped))? {
            Some(response) if response.status >= 300 && response.status != 404 => Err((address.refusal)(&response)),
            _ => Ok(()),
        }
    }
}
