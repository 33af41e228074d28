//! The manifest of a release: its version, notes and installers.

use base::error::{ErrorCode, Result, UserError};
use ledger::Hash;
use semver::Version;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Keeps anything else that the distributor's key has signed from passing as a manifest.
const FORMAT: &str = "sealroad-update.1";
/// The largest manifest.
pub(super) const MAX_MANIFEST_BYTES: u64 = 64 << 10;
/// The largest installer.
const MAX_INSTALLER_BYTES: u64 = 1 << 30;
const MAX_NAME_BYTES: usize = 128;

/// A release. Unknown members are ignored, so that later versions can add some.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    format: String,
    /// A semantic version.
    pub version: String,
    /// What has changed, as plain text by language.
    #[serde(default)]
    pub notes: BTreeMap<String, String>,
    /// The installers by platform, such as `windows-x86_64`.
    pub files: BTreeMap<String, Installer>,
}

/// A file beside the manifest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Installer {
    /// Its name, without a path.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
    /// Its SHA-256.
    pub sha256: Hash,
}

fn invalid(field: &str, value: impl ToString) -> UserError {
    let value: String = value.to_string().chars().take(200).collect();
    ErrorCode::UpdateManifest.at(field).with("value", value)
}

/// Whether a name means the same in a URL and in a folder, and leaves neither.
fn is_plain_name(name: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-+".contains(&byte);
    name.len() <= MAX_NAME_BYTES && name.bytes().all(is_plain) && !name.split('.').any(str::is_empty)
}

impl Manifest {
    /// Parses and validates a manifest, without regard to its signature.
    ///
    /// # Errors
    /// It is malformed or exceeds a limit.
    pub fn parse(bytes: &[u8]) -> Result<Self> {
        if bytes.len() as u64 > MAX_MANIFEST_BYTES {
            return Err(invalid("bytes", bytes.len()));
        }
        let manifest: Self = serde_json::from_slice(bytes).map_err(|error| invalid("JSON", error))?;
        if manifest.format != FORMAT {
            return Err(invalid("format", &manifest.format));
        }
        manifest.semantic_version()?;
        for installer in manifest.files.values() {
            if !is_plain_name(&installer.name) {
                return Err(invalid("name", &installer.name));
            }
            if !(1..=MAX_INSTALLER_BYTES).contains(&installer.size) {
                return Err(invalid("size", installer.size));
            }
        }
        Ok(manifest)
    }

    pub(super) fn semantic_version(&self) -> Result<Version> {
        Version::parse(&self.version).map_err(|_| invalid("version", &self.version))
    }

    /// The manifest of these installers, each with its platform, as bytes to sign.
    ///
    /// # Errors
    /// A file cannot be read, or the program would refuse the manifest.
    pub fn compose(version: &str, notes: BTreeMap<String, String>, files: &[(String, PathBuf)]) -> Result<Vec<u8>> {
        let mut manifest = Self {
            format: FORMAT.to_owned(),
            version: version.to_owned(),
            notes,
            files: BTreeMap::new(),
        };
        for (platform, path) in files {
            let is_known = matches!(platform.split_once('-'), Some(("linux" | "macos" | "windows", _)));
            if !is_known || manifest.files.insert(platform.clone(), Installer::of(path)?).is_some() {
                return Err(invalid("platform", platform));
            }
        }
        let bytes = serde_json::to_vec_pretty(&manifest).map_err(UserError::bad_reply)?;
        Self::parse(&bytes).map(|_| bytes)
    }
}

impl Installer {
    fn of(path: &Path) -> Result<Self> {
        let data = std::fs::metadata(path).map_err(|error| UserError::file(path, &error))?;
        Ok(Self {
            name: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
            size: data.len(),
            sha256: node::hash_file(path)?,
        })
    }

    /// Whether the file at `path` is this installer.
    pub(super) fn is_at(&self, path: &Path) -> bool {
        Self::of(path).is_ok_and(|found| (found.size, found.sha256) == (self.size, self.sha256))
    }
}
