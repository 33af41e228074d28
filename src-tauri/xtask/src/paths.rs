//! Paths in the repository, and file operations whose errors name the file.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use serde_json::Value;

use crate::Result;

/// A path relative to the repository root.
pub fn repo(relative: impl AsRef<Path>) -> PathBuf {
    let xtask = Path::new(env!("CARGO_MANIFEST_DIR"));
    xtask.ancestors().nth(2).unwrap_or(xtask).join(relative)
}

/// Whether a program is in `PATH`.
pub fn is_installed(program: &str) -> bool {
    let path = env::var_os("PATH").unwrap_or_default();
    env::split_paths(&path).any(|dir| dir.join(program).is_file())
}

/// Turns an I/O error into a message that names the file.
pub fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

/// Reads a text file, relative to the repository root.
pub fn read(file: impl AsRef<Path>) -> Result<String> {
    fs::read_to_string(repo(&file)).map_err(io_error(file.as_ref()))
}

/// Reads a JSON file, relative to the repository root.
pub fn read_json(file: &str) -> Result<Value> {
    serde_json::from_str(&read(file)?).map_err(|error| format!("{file}: {error}"))
}

/// A string member that a JSON object must have.
pub fn json_string(object: &Value, member: &str) -> Result<String> {
    let text = object[member].as_str().map(str::to_owned);
    text.ok_or_else(|| format!("no \"{member}\" in {object}"))
}

/// Writes a file and creates its directory. An unchanged file keeps its timestamp, so cargo does not rebuild it.
pub fn write(path: &Path, bytes: &[u8]) -> Result {
    if fs::read(path).is_ok_and(|existing| existing == bytes) {
        return Ok(());
    }
    let parent = path.parent().map_or(Ok(()), fs::create_dir_all);
    parent.and_then(|()| fs::write(path, bytes)).map_err(io_error(path))
}

/// All files below `dir`, leaving out entries whose names `exclude` accepts. A missing directory is empty.
pub fn walk(dir: &Path, exclude: fn(&str) -> bool) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        match entry.path() {
            _ if exclude(&entry.file_name().to_string_lossy()) => {}
            path if path.is_dir() => files.extend(walk(&path, exclude)),
            path => files.push(path),
        }
    }
    files
}
