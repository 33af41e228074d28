//! Signs the addresses of the files in a bucket's folder.

use super::types::{StorageProvider, StorageSetting};
use super::{bucket, errors};
use base::error::{ErrorCode, Result, UserError};
use ledger::Time;
use node::transport::{WebResponse, WebUrl};
use node::{Clock as _, SystemClock};
use rusty_s3::{Bucket, Credentials, S3Action as _};
use std::time::Duration;

/// How long a signature of ours holds, and so how far our clock may be behind.
const VALIDITY: Duration = Duration::from_secs(15 * 60);
/// The most that Signature Version 4 allows.
pub const LONGEST_VALIDITY: Duration = Duration::from_secs(7 * 24 * 60 * 60);

/// What a signed address allows.
#[derive(Clone, Copy)]
pub enum Action {
    Get,
    /// An upload with this content type.
    Put(&'static str),
    Delete,
}

/// A folder of a bucket, with the key to it. Paths are relative to the folder.
pub struct BucketAccess {
    bucket: Bucket,
    credentials: Credentials,
    /// The folder with a closing slash, or empty.
    pub(super) prefix: String,
    /// The setting to correct if the bucket's address is wrong.
    pub(super) address_field: &'static str,
}

pub(super) fn web_url(text: &str) -> Result<WebUrl> {
    WebUrl::parse(text).ok_or_else(|| ErrorCode::StorageEndpoint.at("endpoint"))
}

impl BucketAccess {
    pub(super) fn new(setting: &StorageSetting, secret: &str) -> Result<Self> {
        Ok(Self {
            bucket: bucket::locate(setting)?,
            credentials: Credentials::new(setting.access_key.as_str(), secret),
            prefix: match setting.folder.as_str() {
                "" => String::new(),
                folder => format!("{folder}/"),
            },
            address_field: match setting.provider {
                StorageProvider::Oss | StorageProvider::Cos | StorageProvider::Aws => "region",
                StorageProvider::R2 | StorageProvider::Other => "endpoint",
            },
        })
    }

    /// The bucket's address, unsigned.
    pub(super) fn url(&self) -> &str {
        self.bucket.base_url().as_str()
    }

    /// The folder's address, unsigned and without a closing slash.
    pub fn location(&self) -> String {
        format!("{}{}", self.url(), self.prefix)
            .trim_end_matches('/')
            .to_owned()
    }

    /// An address for a request of ours, which never leaves this computer.
    pub fn sign_now(&self, action: Action, path: &str) -> Result<WebUrl> {
        self.sign(action, path, SystemClock.now(), VALIDITY)
    }

    /// An address for somebody else, which holds from that time for [`LONGEST_VALIDITY`].
    pub fn sign_from(&self, action: Action, path: &str, from: Time) -> Result<WebUrl> {
        self.sign(action, path, from, LONGEST_VALIDITY)
    }

    fn sign(&self, action: Action, path: &str, from: Time, validity: Duration) -> Result<WebUrl> {
        let key = format!("{}{path}", self.prefix);
        let credentials = Some(&self.credentials);
        let from = from.to_string().parse().map_err(UserError::bad_reply)?;
        let url = match action {
            Action::Get => self
                .bucket
                .get_object(credentials, &key)
                .sign_with_time(validity, &from),
            Action::Delete => self
                .bucket
                .delete_object(credentials, &key)
                .sign_with_time(validity, &from),
            Action::Put(content_type) => {
                let mut put = self.bucket.put_object(credentials, &key);
                put.headers_mut().insert("content-type", content_type);
                put.sign_with_time(validity, &from)
            }
        };
        web_url(url.as_str())
    }

    /// Why the bucket has refused a signed request.
    pub fn refusal(&self, response: &WebResponse) -> UserError {
        errors::refusal(self.url(), self.address_field, response)
    }
}
