//! Writes, reads and deletes the site's files in a bucket.

use super::access::{Action, BucketAccess, web_url};
use super::keys::{Lookup, content_type};
use super::public_site::PublicSite;
use super::types::StorageSetting;
use super::{MAX_FILE_BYTES, connection, errors};
use base::error::{ErrorCode, Result};
use node::transport::{RequestError, WebClient, WebResponse};
use workspace::open_ledger::Workspace;

/// A cached page would hide a recall, and a page that a CDN has rewritten could not be compared with the upload.
pub const CACHE_CONTROL: &str = "no-cache, no-transform";

/// A connection to the storage. Several threads may use it at once. Paths are relative to the site.
pub struct Storage {
    /// Where its files are read by the public.
    pub site: PublicSite,
    pub(super) lookup: Lookup,
    access: BucketAccess,
    client: WebClient,
}

impl Storage {
    /// The storage that this computer is connected to. Sends nothing yet.
    pub fn open(workspace: &Workspace) -> Result<Option<Self>> {
        let Some(saved) = connection::saved(workspace)? else {
            return Ok(None);
        };
        Self::new(workspace, &saved.setting, &saved.secret(workspace)?, saved.lookup).map(Some)
    }

    pub(super) fn new(workspace: &Workspace, setting: &StorageSetting, secret: &str, lookup: Lookup) -> Result<Self> {
        let site = PublicSite::new(workspace, &setting.base_url)?;
        let access = BucketAccess::new(setting, secret)?;
        let url = access.url();
        let client = WebClient::new(web_url(url)?, MAX_FILE_BYTES, site.proxy.as_ref())
            .map_err(|error| errors::unanswered(url, &error))?;
        Ok(Self {
            site,
            lookup,
            access,
            client,
        })
    }

    /// Writes a file so that it opens at the address on its label.
    pub fn put(&self, path: &str, content: &str, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
        let headers = [("cache-control", CACHE_CONTROL), ("content-type", content_type(path))]
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
        for key in self.lookup.keys(path) {
            let url = self.access.sign_now(Action::Put(content_type(path)), key)?;
            let response = self.answer(self.client.put(&url, &headers, content.to_owned(), is_cancelled))?;
            self.require_success(&response)?;
        }
        Ok(())
    }

    /// Deletes what [`Self::put`] writes, if it is there.
    pub fn delete(&self, path: &str, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
        for key in self.lookup.keys(path) {
            let url = self.access.sign_now(Action::Delete, key)?;
            let response = self.answer(self.client.delete(&url, is_cancelled))?;
            if errors::s3_code(&response.body) != Some("NoSuchKey") {
                self.require_success(&response)?;
            }
        }
        Ok(())
    }

    /// A file as the bucket holds it, past any cache.
    pub fn get(&self, path: &str, is_cancelled: &dyn Fn() -> bool) -> Result<Option<Vec<u8>>> {
        let url = self.access.sign_now(Action::Get, path)?;
        let response = self.answer(self.client.send(&url, &[], None, is_cancelled))?;
        match self.require_success(&response) {
            Ok(()) => Ok(Some(response.body)),
            Err(_) if errors::s3_code(&response.body) == Some("NoSuchKey") => Ok(None),
            // S3 denies a missing file to a key that may not list. The public address tells whether that is the reason.
            Err(error) if error.code == ErrorCode::StorageDenied => self.site.read(path, is_cancelled),
            Err(error) => Err(error),
        }
    }

    /// What the bucket answers to a stranger who asks for a list of our folder.
    pub(super) fn list_anonymously(&self) -> Result<WebResponse> {
        let url = web_url(self.url())?
            .with_parameter("prefix", &self.access.prefix)
            .with_parameter("max-keys", "1");
        let response = self.answer(self.client.send(&url, &[], None, &|| false))?;
        errors::busy(self.url(), response.status).map_or(Ok(response), Err)
    }

    /// The bucket's address, unsigned.
    pub(super) fn url(&self) -> &str {
        self.access.url()
    }

    fn answer(&self, sent: Result<WebResponse, RequestError>) -> Result<WebResponse> {
        sent.map_err(|error| errors::unanswered(self.url(), &error).at(self.access.address_field))
    }

    fn require_success(&self, response: &WebResponse) -> Result<()> {
        match response.status {
            200..=299 => Ok(()),
            _ => Err(self.access.refusal(response)),
        }
    }
}
