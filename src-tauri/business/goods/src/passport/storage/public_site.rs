//! Reads the website as a buyer's phone does: without a secret, from the addresses on the labels.

use super::{MAX_FILE_BYTES, errors, keys};
use base::error::{ErrorCode, Result, UserError};
use node::transport::{Proxy, RequestError, WebClient, WebResponse, WebUrl};
use parking_lot::Mutex;
use std::sync::Arc;
use workspace::local::proxy;
use workspace::open_ledger::Workspace;

const MAX_REDIRECTS: usize = 5;

/// A website, whoever uploads to it.
pub struct PublicSite {
    /// Without a closing slash.
    pub base_url: String,
    pub(super) proxy: Option<Proxy>,
    /// One for each origin, since a domain may redirect to its `www`.
    clients: Mutex<Vec<(WebUrl, Arc<WebClient>)>>,
}

/// Whether a browser would display an answer as a page, and not save it or show its source.
fn is_displayed(response: &WebResponse) -> bool {
    let header = |name: &str| response.header(name).map(str::to_ascii_lowercase);
    header("Content-Type").is_none_or(|kind| kind.starts_with("text/html"))
        && header("Content-Disposition").is_none_or(|disposition| !disposition.starts_with("attachment"))
}

/// Where a redirect leads, if a reader may follow it. A site on the web must not send us to this computer's own ports.
fn redirect_target(url: &WebUrl, response: &WebResponse) -> Option<WebUrl> {
    let location = response.header("Location")?;
    url.follow(location)
        .or_else(|| WebUrl::parse(location).filter(|target| url.is_loopback() || !target.is_loopback()))
}

fn parse_url(text: &str) -> Result<WebUrl> {
    WebUrl::parse(text).ok_or_else(|| ErrorCode::StorageHttps.at("base_url"))
}

impl PublicSite {
    /// Sends nothing yet.
    pub fn new(workspace: &Workspace, base_url: &str) -> Result<Self> {
        parse_url(base_url)?;
        let guard = workspace.keys();
        let keystore = guard.as_ref().ok_or(ErrorCode::Locked)?;
        Ok(Self {
            base_url: base_url.to_owned(),
            proxy: proxy::load(&workspace.local_store, keystore)?,
            clients: Mutex::default(),
        })
    }

    /// What a reader gets of the site's file `path`; `None` if the host does not have it.
    pub fn read(&self, path: &str, is_cancelled: &dyn Fn() -> bool) -> Result<Option<Vec<u8>>> {
        let response = self.visit(keys::printed_address(path), is_cancelled)?;
        let is_page = path.ends_with(".html") && !response.body.is_empty();
        match response.status {
            200 if is_page && !is_displayed(&response) => {
                Err(ErrorCode::StorageDownload.at("base_url").with("url", &self.base_url))
            }
            200 => Ok(Some(response.body)),
            // Object stores answer 403 for a file that they do not have.
            403 | 404 | 410 => Ok(None),
            status => Err(self.not_public(status)),
        }
    }

    /// Whether a reader gets exactly this content.
    pub fn shows(&self, path: &str, content: &str, is_cancelled: &dyn Fn() -> bool) -> Result<bool> {
        Ok(self
            .read(path, is_cancelled)?
            .is_some_and(|body| body == content.as_bytes()))
    }

    pub(super) fn not_public(&self, status: u16) -> UserError {
        ErrorCode::StorageNotPublic
            .at("base_url")
            .with("url", &self.base_url)
            .with("status", status)
    }

    /// Opens an address below the base URL and follows its redirects.
    pub(super) fn visit(&self, address: &str, is_cancelled: &dyn Fn() -> bool) -> Result<WebResponse> {
        let mut url = parse_url(&format!("{}/{address}", self.base_url))?;
        let mut response = self.get(&url, is_cancelled)?;
        for _ in 0..MAX_REDIRECTS {
            match redirect_target(&url, &response) {
                Some(target) if (300..400).contains(&response.status) => url = target,
                _ => break,
            }
            response = self.get(&url, is_cancelled)?;
        }
        match errors::busy(&self.base_url, response.status) {
            Some(error) => Err(error.at("base_url")),
            None => Ok(response),
        }
    }

    /// Does not ask caches for a fresh copy, since a phone does not either.
    pub(super) fn get(&self, url: &WebUrl, is_cancelled: &dyn Fn() -> bool) -> Result<WebResponse> {
        self.client(url)
            .and_then(|client| client.send(url, &[], None, is_cancelled))
            .map_err(|error| errors::unanswered(&self.base_url, &error).at("base_url"))
    }

    fn client(&self, url: &WebUrl) -> Result<Arc<WebClient>, RequestError> {
        let mut clients = self.clients.lock();
        if let Some((_, client)) = clients.iter().find(|(origin, _)| origin.has_origin_of(url)) {
            return Ok(Arc::clone(client));
        }
        let client = Arc::new(WebClient::new(url.clone(), MAX_FILE_BYTES, self.proxy.as_ref())?);
        clients.truncate(MAX_REDIRECTS);
        clients.push((url.clone(), Arc::clone(&client)));
        Ok(client)
    }
}
