//! Writes, reads and deletes the site's files in a bucket. A signed address never leaves this file.

use super::keys::{Lookup, content_type};
use super::public_site::PublicSite;
use super::types::{StorageProvider, StorageSetting};
use super::{MAX_FILE_BYTES, bucket, connection, errors};
use base::error::{ErrorCode, Result};
use node::transport::{RequestError, WebClient, WebResponse, WebUrl};
use rusty_s3::{Bucket, Credentials, S3Action as _};
use std::time::Duration;
use workspace::open_ledger::Workspace;

/// How long a signature holds, and so how far our clock may be behind.
const VALIDITY: Duration = Duration::from_secs(15 * 60);
/// A cached page would hide a recall, and one that a CDN has rewritten could not be compared.
const CACHE_CONTROL: &str = "no-cache, no-transform";

/// A connection to the storage. Several threads may use it at once. Paths are relative to the site.
pub struct Storage {
    /// Where its files are read by the public.
    pub site: PublicSite,
    pub(super) lookup: Lookup,
    bucket: Bucket,
    credentials: Credentials,
    /// The folder with a closing slash, or empty.
    prefix: String,
    /// The setting to correct if the bucket's address is wrong.
    address_field: &'static str,
    client: WebClient,
}

fn web_url(text: &str) -> Result<WebUrl> {
    WebUrl::parse(text).ok_or_else(|| ErrorCode::StorageEndpoint.at("endpoint"))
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
        let bucket = bucket::locate(setting)?;
        let url = bucket.base_url().as_str();
        let client = WebClient::new(web_url(url)?, MAX_FILE_BYTES, site.proxy.as_ref())
            .map_err(|error| errors::unanswered(url, &error))?;
        Ok(Self {
            site,
            lookup,
            bucket,
            credentials: Credentials::new(setting.access_key.as_str(), secret),
            prefix: match setting.folder.as_str() {
                "" => String::new(),
                folder => format!("{folder}/"),
            },
            address_field: match setting.provider {
                StorageProvider::Oss | StorageProvider::Aws => "region",
                StorageProvider::R2 | StorageProvider::Other => "endpoint",
            },
            client,
        })
    }

    /// Writes a file so that it opens at the address on its label.
    pub fn put(&self, path: &str, content: &str, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
        let headers = [("cache-control", CACHE_CONTROL), ("content-type", content_type(path))]
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
        for key in self.keys(path) {
            let mut action = self.bucket.put_object(Some(&self.credentials), &key);
            action.headers_mut().insert("content-type", content_type(path));
            let url = web_url(action.sign(VALIDITY).as_str())?;
            let response = self.answer(self.client.put(&url, &headers, content.to_owned(), is_cancelled))?;
            self.require_success(&response)?;
        }
        Ok(())
    }

    /// Deletes what [`Self::put`] writes, if it is there.
    pub fn delete(&self, path: &str, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
        for key in self.keys(path) {
            let action = self.bucket.delete_object(Some(&self.credentials), &key);
            let url = web_url(action.sign(VALIDITY).as_str())?;
            let response = self.answer(self.client.delete(&url, is_cancelled))?;
            if errors::s3_code(&response.body) != Some("NoSuchKey") {
                self.require_success(&response)?;
            }
        }
        Ok(())
    }

    /// A file as the bucket holds it, past any cache.
    pub fn get(&self, path: &str, is_cancelled: &dyn Fn() -> bool) -> Result<Option<Vec<u8>>> {
        let key = format!("{}{path}", self.prefix);
        let action = self.bucket.get_object(Some(&self.credentials), &key);
        let url = web_url(action.sign(VALIDITY).as_str())?;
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
            .with_parameter("prefix", &self.prefix)
            .with_parameter("max-keys", "1");
        let response = self.answer(self.client.send(&url, &[], None, &|| false))?;
        errors::busy(self.url(), response.status).map_or(Ok(response), Err)
    }

    /// The bucket's address, unsigned.
    pub(super) fn url(&self) -> &str {
        self.bucket.base_url().as_str()
    }

    fn keys(&self, path: &str) -> Vec<String> {
        let keys = self.lookup.keys(path);
        keys.iter().map(|key| format!("{}{key}", self.prefix)).collect()
    }

    fn answer(&self, sent: Result<WebResponse, RequestError>) -> Result<WebResponse> {
        sent.map_err(|error| errors::unanswered(self.url(), &error).at(self.address_field))
    }

    fn require_success(&self, response: &WebResponse) -> Result<()> {
        match response.status {
            200..=299 => Ok(()),
            _ => Err(errors::refusal(self.url(), self.address_field, response)),
        }
    }
}
