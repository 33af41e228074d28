//! What the application needs of each operating system: its folders, valid file names and enough stack.

use crate::error::{ErrorCode, Result, UserError};
use std::path::{Path, PathBuf};

/// File systems allow 255 bytes, and a number or `.part` may be added.
const MAX_NAME_BYTES: usize = 200;
/// A longer ending is no extension, and is cut like the rest.
const MAX_EXTENSION_BYTES: usize = 16;
/// The stack of a main thread on Linux and macOS. Windows gives it 1 MiB.
const STACK_BYTES: usize = 8 << 20;

fn path_variable(name: &str) -> Option<PathBuf> {
    let value = std::env::var_os(name).filter(|value| !value.is_empty());
    value.map(PathBuf::from)
}

/// The default data folder: `Sealroad` under `XDG_DATA_HOME` or `~/.local/share` on Linux and under
/// `~/Library/Application Support` on macOS; `Sealroad Data` under `LOCALAPPDATA` on Windows.
///
/// # Errors
/// The user has no home folder.
pub fn default_folder() -> Result<PathBuf> {
    let folder = if cfg!(windows) {
        // `dirs` asks Windows and ignores the variables, under which existing ledgers were created.
        let roaming = path_variable("APPDATA").or_else(dirs::data_dir);
        windows_folder(path_variable("LOCALAPPDATA").or_else(dirs::data_local_dir), roaming)
    } else {
        dirs::data_dir().map(|base| base.join("Sealroad"))
    };
    folder.ok_or_else(|| UserError::new(ErrorCode::NoHome))
}

/// The roaming profile may be a network share, on which SQLite's log is unsafe, and is copied between computers with
/// the vote key. It is used only if 0.1.0 has put data there. `Sealroad` in the local profile is the installer's.
pub fn windows_folder(local: Option<PathBuf>, roaming: Option<PathBuf>) -> Option<PathBuf> {
    let has_data = |folder: &PathBuf| {
        ["ledger.db", "keys.sealed"]
            .iter()
            .any(|name| folder.join(name).exists())
    };
    let local = local.map(|base| base.join("Sealroad Data"));
    let roaming = roaming.map(|base| base.join("Sealroad"));
    [local.clone(), roaming].into_iter().flatten().find(has_data).or(local)
}

/// The user's download folder, if there is one.
pub fn download_folder() -> Option<PathBuf> {
    let usual = dirs::home_dir().map(|home| home.join("Downloads"));
    let candidates = [path_variable("XDG_DOWNLOAD_DIR"), dirs::download_dir(), usual];
    candidates
        .into_iter()
        .flatten()
        .find(|path| path.is_absolute() && path.is_dir())
}

/// The download folder, or else the home folder.
pub fn personal_folder() -> Option<PathBuf> {
    download_folder().or_else(|| dirs::home_dir().filter(|home| home.is_absolute()))
}

/// A path in the folder for a file of about this name that replaces no other.
pub fn unused_path(folder: &Path, name: &str) -> PathBuf {
    let mut number = 1;
    while is_taken(&numbered_path(folder, name, number)) {
        number += 1;
    }
    numbered_path(folder, name, number)
}

/// The path of the first, second or a later file of a name: `list.csv`, `list (2).csv`.
pub fn numbered_path(folder: &Path, name: &str, number: u64) -> PathBuf {
    let name = portable_name(name);
    let (stem, extension) = split_extension(&name);
    match number {
        1 => folder.join(&name),
        _ => folder.join(format!("{stem} ({number}){extension}")),
    }
}

/// Unlike `exists`, this also counts a link that leads nowhere.
pub fn is_taken(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// The nearest name that every system stores as it is. The protocol's rule for the names of attachments is frozen, and
/// lets device names and 200 characters of any length pass.
pub fn portable_name(name: &str) -> String {
    let (stem, extension) = split_extension(name);
    let end = stem.floor_char_boundary(MAX_NAME_BYTES - extension.len());
    let name = node::sanitize_file_name(&format!("{}{extension}", &stem[..end]));
    if is_device(&name) { format!("_{name}") } else { name }
}

fn split_extension(name: &str) -> (&str, &str) {
    let dot = name.rfind('.');
    let dot = dot.filter(|dot| *dot > 0 && name.len() - dot <= MAX_EXTENSION_BYTES);
    name.split_at(dot.unwrap_or(name.len()))
}

/// Whether Windows takes the name for a device, whatever its extension.
fn is_device(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or(name).trim_end().to_ascii_uppercase();
    let port = stem.strip_prefix("COM").or_else(|| stem.strip_prefix("LPT"));
    port.is_some_and(|digit| digit.chars().count() == 1 && "0123456789¹²³".contains(digit))
        || ["CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$"].contains(&stem.as_str())
}

/// Runs work of the main thread with as much stack on Windows as it has elsewhere.
///
/// # Errors
/// If the thread cannot be started.
pub fn with_large_stack<T: Send>(work: impl FnOnce() -> T + Send) -> Result<T> {
    if !cfg!(windows) {
        return Ok(work());
    }
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
        let thread = thread.spawn_scoped(scope, work);
        let ended = thread.map_err(|error| ErrorCode::NoThread.with("what", error))?.join();
        Ok(ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}

/// A name that every file system takes.
pub fn file_name(kind: &str, number: &str, extension: &str) -> String {
    format!("{kind}-{}.{extension}", plain_name(number, "-._"))
}

/// Replaces all but letters, digits and these marks.
pub fn plain_name(name: &str, marks: &str) -> String {
    let plain = |one: char| {
        if one.is_alphanumeric() || marks.contains(one) {
            one
        } else {
            '-'
        }
    };
    name.chars().map(plain).collect()
}
