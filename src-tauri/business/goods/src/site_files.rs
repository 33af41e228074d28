//! Writes the files of a static site into a folder or a ZIP archive, or collects them for an upload to storage.

use base::error::{ErrorCode, Result, UserError};
use base::files::write_file;
use base::platform::portable_name;
use base::replies::GeneratedFile;
use chrono::{Datelike as _, Timelike as _};
use ledger::Time;
use serde_json::Value;
use std::collections::BTreeSet;
use std::io::{Cursor, Write as _};
use std::path::{Path, PathBuf};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// Files below this size are neither compressed nor synced, as there may be 100,000 of them.
const SMALL_BYTES: usize = 1024;

enum Target {
    Folder(PathBuf),
    Archive(Box<ZipWriter<Cursor<Vec<u8>>>>),
    Storage(Vec<SiteFile>),
}

/// A file for the storage.
pub struct SiteFile {
    pub path: String,
    pub content: String,
    pub role: FileRole,
}

#[derive(PartialEq, Eq)]
pub enum FileRole {
    /// It shows the state of the ledger.
    Content,
    /// Its path fixes its content, so it is uploaded once.
    Constant,
    /// Pages open without it, and it replaces only a file that contains `mark`.
    Optional { mark: String },
}

/// The data in a page's script element with this id; null if it is no such page.
pub fn embedded_data(html: &[u8], id: &str) -> Value {
    let html = String::from_utf8_lossy(html);
    let start = format!("id=\"{id}\">");
    let mut elements = html.split(&start).skip(1);
    let data = elements.find_map(|rest| serde_json::from_str::<Value>(rest.split_once("</script>")?.0).ok());
    data.unwrap_or_default()
}

/// A site that is being written.
pub struct SiteFiles {
    target: Target,
    paths: BTreeSet<String>,
    /// The date of the archive's files, which they keep when unpacked. It must advance with each archive, or hosts
    /// would tell browsers that a cached page is current.
    modified: zip::DateTime,
}

fn archive_error(error: impl ToString) -> UserError {
    ErrorCode::ProgramFault.with("what", error)
}

/// In UTC, so that a later archive has a later date wherever it is made.
fn archive_time(time: Time) -> Option<zip::DateTime> {
    let utc = chrono::DateTime::from_timestamp_millis(time.millis())?;
    let parts = [utc.month(), utc.day(), utc.hour(), utc.minute(), utc.second()];
    let [month, day, hour, minute, second] = parts.map(|part| u8::try_from(part).ok());
    let year = u16::try_from(utc.year()).ok()?;
    zip::DateTime::from_date_and_time(year, month?, day?, hour?, minute?, second?).ok()
}

impl SiteFiles {
    /// Writes into the folder, or without one into a ZIP archive.
    pub fn new(folder: Option<PathBuf>, now: Time) -> Self {
        let archive = || Target::Archive(Box::new(ZipWriter::new(Cursor::new(Vec::new()))));
        Self {
            target: folder.map_or_else(archive, Target::Folder),
            paths: BTreeSet::new(),
            modified: archive_time(now).unwrap_or_default(),
        }
    }

    /// Collects the files for [`Self::into_files`].
    pub fn for_storage() -> Self {
        Self {
            target: Target::Storage(Vec::new()),
            paths: BTreeSet::new(),
            modified: zip::DateTime::default(),
        }
    }

    /// `None` if it is an archive, or for the storage.
    pub fn folder(&self) -> Option<&Path> {
        match &self.target {
            Target::Folder(folder) => Some(folder),
            Target::Archive(_) | Target::Storage(_) => None,
        }
    }

    /// What the folder holds at a path; `None` if nothing, or if this is no folder.
    pub(super) fn existing(&self, path: &str) -> Result<Option<Vec<u8>>> {
        let Some(folder) = self.folder() else { return Ok(None) };
        let file = folder.join(path);
        if !file.is_file() {
            return Ok(None);
        }
        let content = std::fs::read(&file).map_err(|error| UserError::file(&file, &error).at("out"))?;
        Ok(Some(content))
    }

    /// Adds a file, unless it was added before. `path` is relative and made of safe names.
    pub fn add(&mut self, path: &str, content: &str) -> Result<()> {
        self.add_as(FileRole::Content, path, content)
    }

    /// Like [`Self::add`], with the role that the file has in an upload.
    pub fn add_as(&mut self, role: FileRole, path: &str, content: &str) -> Result<()> {
        if !self.paths.insert(path.to_owned()) {
            return Ok(());
        }
        let is_small = content.len() < SMALL_BYTES;
        match &mut self.target {
            Target::Folder(folder) => {
                let file = folder.join(path);
                // The address on the label fixes the name, so it cannot be changed.
                if cfg!(windows) && path.split('/').any(|name| portable_name(name) != name) {
                    return Err(ErrorCode::FileNameReserved.at("out").with("path", file.display()));
                }
                let failed = |error: std::io::Error| UserError::file(&file, &error).at("out");
                std::fs::create_dir_all(file.parent().unwrap_or(folder.as_path())).map_err(failed)?;
                if is_small {
                    std::fs::write(&file, content).map_err(failed)
                } else {
                    write_file(&file, content.as_bytes())
                }
            }
            Target::Storage(files) => {
                files.push(SiteFile {
                    path: path.to_owned(),
                    content: content.to_owned(),
                    role,
                });
                Ok(())
            }
            Target::Archive(archive) => {
                let method = if is_small {
                    CompressionMethod::Stored
                } else {
                    CompressionMethod::Deflated
                };
                let options = SimpleFileOptions::default()
                    .compression_method(method)
                    .last_modified_time(self.modified);
                archive.start_file(path, options).map_err(archive_error)?;
                archive.write_all(content.as_bytes()).map_err(archive_error)
            }
        }
    }

    /// Like [`Self::add`], but keeps an existing file that does not contain `mark`: it is the user's own.
    pub fn add_unless_foreign(&mut self, path: &str, content: &str, mark: &str) -> Result<()> {
        if let Target::Folder(folder) = &self.target
            && std::fs::read(folder.join(path)).is_ok_and(|old| !String::from_utf8_lossy(&old).contains(mark))
        {
            return Ok(());
        }
        self.add_as(FileRole::Optional { mark: mark.to_owned() }, path, content)
    }

    /// The files that were collected for the storage.
    pub fn into_files(self) -> Vec<SiteFile> {
        match self.target {
            Target::Storage(files) => files,
            Target::Folder(_) | Target::Archive(_) => Vec::new(),
        }
    }

    /// The number of files, and the archive if it is one.
    pub fn finish(self, archive_name: &str) -> Result<(usize, Option<GeneratedFile>)> {
        let archive = match self.target {
            Target::Folder(_) | Target::Storage(_) => None,
            Target::Archive(archive) => Some(archive.finish().map_err(archive_error)?.into_inner()),
        };
        let file = archive.map(|bytes| GeneratedFile::inline(archive_name.to_owned(), &bytes));
        Ok((self.paths.len(), file))
    }
}
