//! Writes the files of a static site into a folder or a ZIP archive.

use base::error::{ErrorCode, Result, UserError};
use base::files::write_file;
use base::platform::portable_name;
use base::replies::GeneratedFile;
use chrono::{Datelike as _, Timelike as _};
use ledger::Time;
use std::collections::BTreeSet;
use std::io::{Cursor, Write as _};
use std::path::PathBuf;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// Files below this size are neither compressed nor synced, as there may be 100,000 of them.
const SMALL_BYTES: usize = 1024;

enum Target {
    Folder(PathBuf),
    Archive(Box<ZipWriter<Cursor<Vec<u8>>>>),
}

/// A site that is being written.
pub struct SiteFiles {
    target: Target,
    paths: BTreeSet<String>,
    /// Unpacked files keep this date. Unless it moves on, hosts tell browsers that their cached page is current.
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
    /// Without a folder, an archive.
    pub fn new(folder: Option<PathBuf>, now: Time) -> Self {
        let archive = || Target::Archive(Box::new(ZipWriter::new(Cursor::new(Vec::new()))));
        Self {
            target: folder.map_or_else(archive, Target::Folder),
            paths: BTreeSet::new(),
            modified: archive_time(now).unwrap_or_default(),
        }
    }

    /// Adds a file, unless it was added before. `path` is relative and made of safe names.
    pub fn add(&mut self, path: &str, content: &str) -> Result<()> {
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
                match is_small {
                    true => std::fs::write(&file, content).map_err(failed),
                    false => write_file(&file, content.as_bytes()),
                }
            }
            Target::Archive(archive) => {
                let method = match is_small {
                    true => CompressionMethod::Stored,
                    false => CompressionMethod::Deflated,
                };
                let options = SimpleFileOptions::default()
                    .compression_method(method)
                    .last_modified_time(self.modified);
                archive.start_file(path, options).map_err(archive_error)?;
                archive.write_all(content.as_bytes()).map_err(archive_error)
            }
        }
    }

    /// Like [`Self::add`], but keeps a file in the folder that does not contain `mark`: it is the user's own.
    pub fn add_unless_foreign(&mut self, path: &str, content: &str, mark: &str) -> Result<()> {
        if let Target::Folder(folder) = &self.target
            && std::fs::read(folder.join(path)).is_ok_and(|old| !String::from_utf8_lossy(&old).contains(mark))
        {
            return Ok(());
        }
        self.add(path, content)
    }

    /// The number of files, and the archive if it is one.
    pub fn finish(self, archive_name: &str) -> Result<(usize, Option<GeneratedFile>)> {
        let archive = match self.target {
            Target::Folder(_) => None,
            Target::Archive(archive) => Some(archive.finish().map_err(archive_error)?.into_inner()),
        };
        let file = archive.map(|bytes| GeneratedFile::inline(archive_name.to_owned(), &bytes));
        Ok((self.paths.len(), file))
    }
}
