//! Request and reply types of the website's storage.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Who runs the storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum StorageProvider {
    /// Aliyun OSS.
    Oss,
    /// Tencent COS.
    Cos,
    /// Cloudflare R2.
    R2,
    /// Amazon S3.
    Aws,
    /// Any S3-compatible service.
    #[default]
    Other,
}

/// Where pages are uploaded. A member that the provider does not need is ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct StorageSetting {
    /// The preset.
    pub provider: StorageProvider,
    /// The region's id, such as `eu-central-1`: needed for `oss`, `cos` and `aws`, optional for `other`.
    pub region: String,
    /// For `other` the address of the S3 API; for `r2` that or the account id.
    pub endpoint: String,
    /// The bucket's name.
    pub bucket: String,
    /// The folder in the bucket; empty for its top.
    pub folder: String,
    /// The access key's id.
    pub access_key: String,
    /// The public address of that folder; empty for that of the labels.
    pub base_url: String,
}

/// The storage that this computer is connected to.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct StorageStatus {
    /// Its settings, without the secret; null if there is none.
    pub setting: Option<StorageSetting>,
    /// The address on the firm's labels.
    pub base_url: Option<String>,
}

/// A test that has passed.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct StorageTest {
    /// The public address under which the test page was read.
    pub url: String,
    /// Whether the host answers an unknown label with our `404.html`, which the first upload of a passport brings.
    pub has_error_page: bool,
}
