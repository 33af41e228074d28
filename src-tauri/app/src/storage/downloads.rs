//! Saves the files that the window hands over in the user's download folder.

use base::convert::decode_base64;
use base::error::{ErrorCode, Result, UserError};
use base::{files, platform};
use std::fs::File;
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

/// Saves base64 content in the download folder, or else the home folder, and returns the path. If the name is taken, a
/// number is added.
///
/// # Errors
/// There is no such folder, or the file cannot be written. No part of it is left.
pub fn save(name: &str, content: &str) -> Result<PathBuf> {
    let folder = platform::personal_folder().ok_or_else(|| ErrorCode::FileNotFound.with("path", "~/Downloads"))?;
    save_in(&folder, name, &decode_base64(content, "content")?)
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
    let require_unused = || match platform::is_taken(path) {
        true => Err(io::Error::from(ErrorKind::AlreadyExists)),
        false => Ok(()),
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
    use crate::testing::TestFolder;
    use std::fs;

    #[test]
    fn files_of_one_name_saved_at_once_are_all_kept() {
        let folder = TestFolder::new();
        fs::create_dir_all(&folder.0).unwrap();
        let save = |content: u8| save_in(&folder.0, "CEB303.xml", &[content]).unwrap();
        let paths = std::thread::scope(|scope| {
            let threads = [0, 1, 2, 3].map(|content| scope.spawn(move || save(content)));
            threads.map(|thread| thread.join().unwrap())
        });
        assert_eq!(paths.map(|path| fs::read(path).unwrap()), [[0], [1], [2], [3]]);
        assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 4);
    }

    #[test]
    fn failure_is_reported_and_no_name_leaves_the_folder() {
        let folder = TestFolder::new();
        let error = save_in(&folder.0, "a.pdf", b"").unwrap_err();
        assert_eq!(serde_json::json!(error)["code"], "file-not-found");
        fs::create_dir_all(&folder.0).unwrap();
        for name in ["INV/2026/7.pdf", "../a.pdf", "..", ""] {
            let path = save_in(&folder.0, name, b"").unwrap();
            assert!(path.is_file() && path.parent() == Some(folder.0.as_path()), "{name}");
        }
    }
}
