//! Paths in the repository, and file operations whose errors name the file.

use std::{
    env,
    ffi::OsStr,
    fs, io,
    path::{Path, PathBuf},
};

use serde_json::Value;

use crate::Result;

/// A path relative to the repository root.
pub fn repo(relative: impl AsRef<Path>) -> PathBuf {
    let xtask = Path::new(env!("CARGO_MANIFEST_DIR"));
    let path = xtask.ancestors().nth(3).unwrap_or(xtask).join(relative);
    // With this system's separator only: some Windows tools do not accept `/`.
    path.components().collect()
}

/// The file of xtask itself.
pub fn this_program() -> PathBuf {
    env::current_exe().unwrap_or_else(|_| "xtask".into())
}

/// Whether a program is in `PATH`.
pub fn is_installed(program: &str) -> bool {
    find_program(program).is_some()
}

/// Looks a program up in `PATH`. On Windows its file ends in one of `PATHEXT`: `npm` is `npm.cmd`.
pub fn find_program(program: &str) -> Option<PathBuf> {
    let endings = if cfg!(windows) {
        env::var("PATHEXT").unwrap_or_else(|_| ".EXE;.CMD".to_owned())
    } else {
        String::new()
    };
    find_in(&env::var_os("PATH")?, program, &endings)
}

fn find_in(path: &OsStr, program: &str, endings: &str) -> Option<PathBuf> {
    let candidates = |dir: PathBuf| {
        endings
            .split(';')
            .map(move |ending| dir.join(format!("{program}{ending}")))
    };
    env::split_paths(path).flat_map(candidates).find(|file| file.is_file())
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

/// Copies a file and creates the target's directory.
pub fn copy(from: &Path, to: &Path) -> Result {
    to.parent().map_or(Ok(()), fs::create_dir_all).map_err(io_error(to))?;
    fs::copy(from, to).map(drop).map_err(io_error(from))
}

/// Creates a directory, or empties it.
pub fn empty_dir(dir: &Path) -> Result {
    if dir.exists() {
        fs::remove_dir_all(dir).map_err(io_error(dir))?;
    }
    fs::create_dir_all(dir).map_err(io_error(dir))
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

#[cfg(test)]
mod tests {
    use super::*;

    /// Node.js for Windows installs a shell script `npm` beside `npm.cmd`.
    #[test]
    fn a_program_is_found_by_its_ending() {
        let dir = repo(format!("target/tmp/xtask-path-{}", std::process::id()));
        for name in ["npm", "npm.CMD"] {
            write(&dir.join(name), b"").unwrap();
        }
        assert_eq!(find_in(dir.as_os_str(), "npm", ".EXE;.CMD"), Some(dir.join("npm.CMD")));
        assert_eq!(find_in(dir.as_os_str(), "npm", ""), Some(dir.join("npm")));
        assert_eq!(find_in(dir.as_os_str(), "npm", ".EXE"), None);
        fs::remove_dir_all(dir).unwrap();
    }
}
