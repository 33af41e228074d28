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
fn windows_folder(local: Option<PathBuf>, roaming: Option<PathBuf>) -> Option<PathBuf> {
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
pub(crate) fn download_folder() -> Option<PathBuf> {
    let usual = dirs::home_dir().map(|home| home.join("Downloads"));
    let candidates = [path_variable("XDG_DOWNLOAD_DIR"), dirs::download_dir(), usual];
    candidates
        .into_iter()
        .flatten()
        .find(|path| path.is_absolute() && path.is_dir())
}

/// A path in the folder for a file of about this name that replaces no other.
pub(crate) fn unused_path(folder: &Path, name: &str) -> PathBuf {
    let mut number = 1;
    while is_taken(&numbered_path(folder, name, number)) {
        number += 1;
    }
    numbered_path(folder, name, number)
}

/// The path of the first, second or a later file of a name: `list.csv`, `list (2).csv`.
pub(super) fn numbered_path(folder: &Path, name: &str, number: u64) -> PathBuf {
    let name = portable_name(name);
    let (stem, extension) = split_extension(&name);
    match number {
        1 => folder.join(&name),
        _ => folder.join(format!("{stem} ({number}){extension}")),
    }
}

/// Unlike `exists`, this also counts a link that leads nowhere.
pub(super) fn is_taken(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// The nearest name that every system stores as it is. The protocol's rule for the names of attachments is frozen, and
/// lets device names and 200 characters of any length pass.
pub(crate) fn portable_name(name: &str) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::TestFolder;

    #[test]
    fn names_are_valid_on_every_system() {
        for (name, portable) in [
            ("装箱单 2026.pdf", "装箱单 2026.pdf"),
            ("CON", "_CON"),
            ("nul.tar.gz", "_nul.tar.gz"),
            ("Aux .pdf", "_Aux .pdf"),
            ("com1.xlsx", "_com1.xlsx"),
            ("LPT².txt", "_LPT².txt"),
            ("COM10.pdf", "COM10.pdf"),
            ("contract.pdf", "contract.pdf"),
            ("INV/2026:7.pdf", "INV_2026_7.pdf"),
            ("prn. ", "_prn"),
        ] {
            assert_eq!(portable_name(name), portable);
            assert_eq!(portable_name(portable), portable);
        }
    }

    #[test]
    fn long_name_keeps_its_extension_and_replaces_no_file() {
        let folder = TestFolder::new();
        std::fs::create_dir_all(&folder.0).unwrap();
        let name = format!("{}.pdf", "单".repeat(196));
        for ending in ["单.pdf", "单 (2).pdf"] {
            let path = unused_path(&folder.0, &name);
            assert!(path.to_str().unwrap().ends_with(ending), "{path:?}");
            std::fs::write(path, "").unwrap();
        }
    }

    #[test]
    fn thousandth_file_of_a_name_replaces_no_file() {
        let folder = TestFolder::new();
        std::fs::create_dir_all(&folder.0).unwrap();
        for name in (2..1000)
            .map(|n| format!("list ({n}).csv"))
            .chain(["list.csv".to_owned()])
        {
            std::fs::write(folder.0.join(name), "").unwrap();
        }
        assert_eq!(unused_path(&folder.0, "list.csv"), folder.0.join("list (1000).csv"));
    }

    #[test]
    fn windows_uses_the_roaming_profile_only_for_data_that_is_there() {
        let profile = TestFolder::new();
        let chosen = || windows_folder(Some(profile.0.join("Local")), Some(profile.0.join("Roaming"))).unwrap();
        let (local, roaming) = (
            profile.0.join("Local/Sealroad Data"),
            profile.0.join("Roaming/Sealroad"),
        );
        std::fs::create_dir_all(&roaming).unwrap();
        assert_eq!(chosen(), local);
        for folder in [roaming, local] {
            std::fs::create_dir_all(&folder).unwrap();
            std::fs::write(folder.join("ledger.db"), "").unwrap();
            assert_eq!(chosen(), folder);
        }
    }
}
