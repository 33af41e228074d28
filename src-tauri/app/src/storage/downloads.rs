//! Saves the files that the window hands over in the user's download folder, and lets it open only those.

use base::convert::decode_base64;
use base::error::{ErrorCode, Result, UserError};
use base::{files, platform};
use parking_lot::Mutex;
use serde::Serialize;
use std::fs::File;
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

/// An attachment from a partner may be a program or a script, which opening would run.
const DOCUMENT_EXTENSIONS: [&str; 9] = ["csv", "docx", "jpeg", "jpg", "pdf", "png", "txt", "xlsx", "zip"];

/// Where a file was saved.
#[derive(Debug, Serialize)]
pub struct SavedFile {
    path: String,
    can_open: bool,
}

/// The files saved since the program started.
#[derive(Default)]
pub struct Downloads(Mutex<Vec<PathBuf>>);

impl Downloads {
    /// Saves base64 content in the download folder, or else the home folder. If the name is taken, a number is added.
    ///
    /// # Errors
    /// There is no such folder, or the file cannot be written. No part of it is left.
    pub fn save(&self, name: &str, content: &str) -> Result<SavedFile> {
        let folder = platform::personal_folder().ok_or_else(|| ErrorCode::FileNotFound.with("path", "~/Downloads"))?;
        let path = save_in(&folder, name, &decode_base64(content, "content")?)?;
        Ok(self.remember(path))
    }

    fn remember(&self, path: PathBuf) -> SavedFile {
        let saved = SavedFile {
            path: path.display().to_string(),
            can_open: is_document(&path),
        };
        self.0.lock().push(path);
        saved
    }

    /// The file to show in its folder, or else to open.
    ///
    /// # Errors
    /// It was not saved here, is to be opened but is no document, or is gone.
    pub fn find(&self, path: &str, in_folder: bool) -> Result<PathBuf> {
        let saved = self
            .0
            .lock()
            .iter()
            .find(|saved| saved.to_string_lossy() == path)
            .cloned();
        let allowed = saved.filter(|saved| in_folder || is_document(saved));
        let file = allowed.ok_or_else(|| ErrorCode::FileForbidden.with("path", path))?;
        file.metadata().map_err(|error| UserError::file(&file, &error))?;
        Ok(file)
    }
}

fn is_document(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    DOCUMENT_EXTENSIONS
        .iter()
        .any(|known| extension.eq_ignore_ascii_case(known))
}

fn save_in(folder: &Path, name: &str, bytes: &[u8]) -> Result<PathBuf> {
    let mut number = 1;
    loop {
        let path = platform::numbered_path(folder, name, number);
        match write_new(&path, bytes) {
            Ok(()) => return Ok(path),
            Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
            Err(error) => return Err(UserError::file(&path, &error)),
        }
    }
}

/// The file gets its name once it is whole. Until then its `.part` file keeps other windows from taking the name.
fn write_new(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let require_unused = || {
        if platform::is_taken(path) {
            Err(io::Error::from(ErrorKind::AlreadyExists))
        } else {
            Ok(())
        }
    };
    require_unused()?;
    let partial = path.with_added_extension("part");
    let mut file = File::create_new(&partial)?;
    let written = file.write_all(bytes).and_then(|()| node::fs::sync(&file));
    drop(file);
    written
        .and_then(|()| require_unused())
        .and_then(|()| node::fs::rename(&partial, path))
        .inspect_err(|_| files::remove_partial(&partial))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use test_support::TempFolder;

    #[test]
    fn files_of_one_name_saved_at_once_are_all_kept() {
        let folder = TempFolder::new("downloads");
        let save = |content: u8| save_in(&folder.0, "CEB303.xml", &[content]).unwrap();
        let paths = std::thread::scope(|scope| {
            let threads = [0, 1, 2, 3].map(|content| scope.spawn(move || save(content)));
            threads.map(|thread| thread.join().unwrap())
        });
        assert_eq!(paths.map(|path| fs::read(path).unwrap()), [[0], [1], [2], [3]]);
        assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 4);
    }

    #[test]
    fn only_saved_files_are_shown_and_only_documents_opened() {
        let folder = TempFolder::new("downloads");
        let downloads = Downloads::default();
        let write = |name: &str| save_in(&folder.0, name, b"").unwrap();
        let refusal = |path: &str, in_folder: bool| downloads.find(path, in_folder).err().map(|error| error.code);

        let invoice = downloads.remember(write("发票.PDF"));
        assert!(invoice.can_open);
        assert_eq!(refusal(&invoice.path, false), None);
        fs::remove_file(&invoice.path).unwrap();
        assert_eq!(refusal(&invoice.path, true).unwrap(), ErrorCode::FileNotFound.as_str());

        let program = downloads.remember(write("invoice.pdf.exe"));
        assert!(!program.can_open);
        assert_eq!(
            refusal(&program.path, false).unwrap(),
            ErrorCode::FileForbidden.as_str()
        );
        assert_eq!(refusal(&program.path, true), None);

        let other = write("other.pdf").display().to_string();
        assert_eq!(refusal(&other, true).unwrap(), ErrorCode::FileForbidden.as_str());
    }

    #[test]
    fn failure_is_reported_and_no_name_leaves_the_folder() {
        let folder = TempFolder::new("downloads");
        let error = save_in(&folder.join("missing"), "a.pdf", b"").unwrap_err();
        assert_eq!(serde_json::json!(error)["code"], "file-not-found");
        for name in ["INV/2026/7.pdf", "../a.pdf", "..", ""] {
            let path = save_in(&folder.0, name, b"").unwrap();
            assert!(path.is_file() && path.parent() == Some(folder.0.as_path()), "{name}");
        }
    }
}
