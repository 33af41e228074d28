//! Finds, downloads and verifies a newer version of the program. Nothing that is stored is trusted: the signature is
//! checked whenever the manifest is read, and the installer's hash before it is handed on.

mod manifest;
pub(crate) mod source;
pub mod types;

pub use manifest::Manifest;
pub use source::UpdateSource;

use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::files::write_file;
use manifest::{Installer, MAX_MANIFEST_BYTES};
use node::transport::{self, Proxy, RequestError, WebUrl};
use semver::Version;
use std::cmp::Ordering;
use std::io::Write;
use std::path::{Path, PathBuf};
use types::UpdateOffer;

/// The running version.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");
/// The folder of downloads in a data folder.
pub const UPDATE_FOLDER: &str = "updates";
const MANIFEST_FILE: &str = "update.json";
const SIGNATURE_FILE: &str = "update.json.minisig";
/// Holds the installer of one release, and nothing else.
const INSTALLER_FOLDER: &str = "installer";
const MAX_SIGNATURE_BYTES: u64 = 16 << 10;

/// This program's key in the manifest's `files`.
#[must_use]
pub fn platform() -> String {
    format!("{}-{}", std::env::consts::OS, std::env::consts::ARCH)
}

/// A newer release with an installer for this platform.
struct Release {
    manifest: Manifest,
    installer: Installer,
}

/// Updates from one source.
pub struct Updater<'a> {
    source: &'a UpdateSource,
    folder: PathBuf,
    /// The proxy to use instead of the system's.
    pub proxy: Option<Proxy>,
    /// Ends a request as soon as it returns true.
    pub is_cancelled: &'a dyn Fn() -> bool,
}

impl<'a> Updater<'a> {
    /// An updater that keeps its files in a data folder, which need not be open.
    #[must_use]
    pub fn new(source: &'a UpdateSource, data: &Path) -> Self {
        Self {
            source,
            folder: data.join(UPDATE_FOLDER),
            proxy: None,
            is_cancelled: &|| false,
        }
    }

    /// The source's URL.
    #[must_use]
    pub fn url(&self) -> &str {
        self.source.url.as_str()
    }

    /// Asks the source for its manifest. Returns nothing if it names the running version.
    ///
    /// # Errors
    /// The source does not answer, or its manifest is unsigned, malformed, older, or lacks this platform.
    pub fn check(&self) -> Result<Option<UpdateOffer>> {
        let mut bytes = Vec::new();
        let mut signature = Vec::new();
        self.fetch(&self.source.url, MAX_MANIFEST_BYTES, &mut bytes)?;
        self.fetch(&self.source.signature_url()?, MAX_SIGNATURE_BYTES, &mut signature)?;
        let Some(release) = self.read_release(&bytes, &signature)? else {
            // What was downloaded is installed by now, or withdrawn.
            let _absent = node::fs::remove_file(&self.folder.join(MANIFEST_FILE));
            let _absent = node::fs::remove_folder(&self.folder.join(INSTALLER_FOLDER));
            return Ok(None);
        };
        std::fs::create_dir_all(&self.folder).map_err(|error| UserError::file(&self.folder, &error))?;
        if !release.installer.is_at(&self.path_of(&release)) {
            let _absent = node::fs::remove_folder(&self.folder.join(INSTALLER_FOLDER));
        }
        write_file(&self.folder.join(MANIFEST_FILE), &bytes)?;
        write_file(&self.folder.join(SIGNATURE_FILE), &signature)?;
        Ok(self.offer())
    }

    /// What the last check found, without asking the source.
    #[must_use]
    pub fn offer(&self) -> Option<UpdateOffer> {
        let release = self.stored_release().ok()?;
        let path = self.path_of(&release);
        Some(UpdateOffer {
            version: release.manifest.version,
            notes: release.manifest.notes,
            size: saturating_u32(release.installer.size),
            file: path.exists().then(|| path.display().to_string()),
        })
    }

    /// Downloads the installer that the last check found. It gets its name only once it is whole and verified.
    ///
    /// # Errors
    /// No newer version is known, the transfer fails, or the file is not the one that the manifest names.
    pub fn download(&self) -> Result<PathBuf> {
        let release = self.stored_release()?;
        if let Ok(path) = self.verified_installer() {
            return Ok(path);
        }
        let path = self.path_of(&release);
        let draft = self.folder.join("download.part");
        let saved = self.fetch_installer(&release.installer, &draft).and_then(|()| {
            let moved = std::fs::create_dir_all(self.folder.join(INSTALLER_FOLDER));
            let moved = moved.and_then(|()| node::fs::rename(&draft, &path));
            moved.map_err(|error| UserError::file(&path, &error))
        });
        let _absent = node::fs::remove_file(&draft);
        saved.map(|()| path)
    }

    /// The path of the downloaded installer, after checking it again. An altered one is deleted.
    ///
    /// # Errors
    /// No newer version is known, or its installer is missing or altered.
    pub fn verified_installer(&self) -> Result<PathBuf> {
        let release = self.stored_release()?;
        let path = self.path_of(&release);
        if release.installer.is_at(&path) {
            return Ok(path);
        }
        let _absent = node::fs::remove_file(&path);
        Err(ErrorCode::UpdateAltered.with("name", release.installer.name))
    }

    fn path_of(&self, release: &Release) -> PathBuf {
        self.folder.join(INSTALLER_FOLDER).join(&release.installer.name)
    }

    fn stored_release(&self) -> Result<Release> {
        let read = |name: &str| std::fs::read(self.folder.join(name)).unwrap_or_default();
        let release = self.read_release(&read(MANIFEST_FILE), &read(SIGNATURE_FILE));
        let none = || ErrorCode::UpdateNotNewer.with("version", VERSION);
        release.ok().flatten().ok_or_else(none)
    }

    fn read_release(&self, bytes: &[u8], signature: &[u8]) -> Result<Option<Release>> {
        self.source.verify(bytes, signature)?;
        let manifest = Manifest::parse(bytes)?;
        let running = Version::parse(VERSION).map_err(UserError::bad_reply)?;
        let refusal = |code: ErrorCode| code.with("value", &manifest.version).with("version", VERSION);
        let installer = match manifest.semantic_version()?.cmp_precedence(&running) {
            Ordering::Less => return Err(refusal(ErrorCode::UpdateOlder)),
            Ordering::Equal => return Ok(None),
            Ordering::Greater => manifest.files.get(&platform()).cloned(),
        };
        let installer = installer.ok_or_else(|| refusal(ErrorCode::UpdateNoInstaller).with("platform", platform()))?;
        Ok(Some(Release { manifest, installer }))
    }

    fn fetch_installer(&self, installer: &Installer, to: &Path) -> Result<()> {
        let failed = |error: std::io::Error| UserError::file(to, &error);
        let mut file = std::fs::File::create(to).map_err(failed)?;
        self.fetch(&self.source.url_beside(&installer.name)?, installer.size, &mut file)?;
        node::fs::sync(&file).map_err(failed)?;
        if installer.is_at(to) {
            Ok(())
        } else {
            Err(ErrorCode::UpdateAltered.with("name", &installer.name))
        }
    }

    fn fetch(&self, url: &WebUrl, max_bytes: u64, sink: &mut dyn Write) -> Result<()> {
        transport::download(url, self.proxy.as_ref(), max_bytes, sink, self.is_cancelled).map_err(|error| {
            let error = match error {
                RequestError::TooLarge => ErrorCode::UpdateTooLarge.with("expected", max_bytes),
                RequestError::Refused { what, .. }
                | RequestError::Unreachable { what }
                | RequestError::Broken { what } => ErrorCode::UpdateUnreachable.with("what", what),
                other => ErrorCode::UpdateUnreachable.with("what", other),
            };
            error.with("url", url.as_str())
        })
    }
}
