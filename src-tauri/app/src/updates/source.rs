//! Where updates come from and whose key signs them. Only the distributor sets this, never a call or a data folder.

use base::error::{ErrorCode, Result};
use base::files::read_file;
use minisign_verify::{PublicKey, Signature};
use node::transport::WebUrl;
use serde::Deserialize;

/// The file beside the program that replaces the source of the build.
const SOURCE_FILE: &str = "sealroad-updates.json";

#[derive(Deserialize)]
struct SourceFile {
    url: String,
    key: String,
}

/// The URL of a manifest and the minisign key that must have signed it.
#[derive(Clone)]
pub struct UpdateSource {
    pub(super) url: WebUrl,
    key: PublicKey,
}

impl UpdateSource {
    /// Parses a URL, which must be HTTPS or on loopback, and a key in minisign's base64.
    ///
    /// # Errors
    /// Either is malformed.
    pub fn new(url: &str, key: &str) -> Result<Self> {
        let invalid = |field, value: &str| ErrorCode::UpdateSource.at(field).with("value", value);
        let parsed = WebUrl::parse(url).filter(|url| !url.as_str().contains('?') && !url.as_str().ends_with('/'));
        Ok(Self {
            url: parsed.ok_or_else(|| invalid("url", url))?,
            key: PublicKey::from_base64(key.trim()).map_err(|_| invalid("key", key))?,
        })
    }

    /// The source of this installation.
    ///
    /// # Errors
    /// There is none, or it is malformed.
    pub fn configured() -> Result<Self> {
        let beside = std::env::current_exe().map(|program| program.with_file_name(SOURCE_FILE));
        if let Some(path) = beside.ok().filter(|path| path.exists()) {
            let bytes = read_file(&path)?;
            let file: SourceFile = serde_json::from_slice(formats::text::without_bom(&bytes))
                .map_err(|error| ErrorCode::UpdateSource.at(SOURCE_FILE).with("value", error))?;
            return Self::new(&file.url, &file.key);
        }
        match option_env!("SEALROAD_UPDATE_URL").filter(|url| !url.is_empty()) {
            Some(url) => Self::new(url, option_env!("SEALROAD_UPDATE_KEY").unwrap_or_default()),
            None => Err(ErrorCode::UpdateNoSource.into()),
        }
    }

    /// The URL of the manifest's signature.
    pub(super) fn signature_url(&self) -> Result<WebUrl> {
        let name = self.url.as_str().rsplit('/').next().unwrap_or_default();
        self.url_beside(&format!("{name}.minisig"))
    }

    /// The URL of a file beside the manifest.
    pub(super) fn url_beside(&self, name: &str) -> Result<WebUrl> {
        let (folder, _) = self.url.as_str().rsplit_once('/').unwrap_or_default();
        let url = format!("{folder}/{name}");
        WebUrl::parse(&url).ok_or_else(|| ErrorCode::UpdateSource.at("url").with("value", url))
    }

    /// Checks the content of a `.minisig` file against these bytes.
    ///
    /// # Errors
    /// It is malformed, by another key, or for other bytes.
    pub fn verify(&self, bytes: &[u8], signature: &[u8]) -> Result<()> {
        Signature::decode(&String::from_utf8_lossy(signature))
            .and_then(|signature| self.key.verify(bytes, &signature, false))
            .map_err(|_| ErrorCode::UpdateSignature.into())
    }
}
