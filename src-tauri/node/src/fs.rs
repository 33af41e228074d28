//! The file operations that behave differently on Linux, macOS and Windows (decision 0069).
//!
//! Windows syncs only files that are open for writing, and neither renames nor deletes a file that SQLite, a virus
//! scanner or a spreadsheet program has open.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::Duration;

/// Windows' `ERROR_ACCESS_DENIED`, which is also its answer to replacing an open file.
const ACCESS_DENIED: i32 = 5;
/// `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`.
const IN_USE: [i32; 2] = [32, 33];
/// The pauses between attempts double from this one, and add up to five seconds.
const FIRST_PAUSE: Duration = Duration::from_millis(10);
const RETRIES: u32 = 9;

/// Options for writing a file that only its owner may read. On Windows it inherits the rights of its folder.
#[must_use]
pub fn private() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

/// Creates a folder that only its owner may read.
///
/// # Errors
/// If it exists or cannot be created.
pub fn create_private_folder(path: &Path) -> io::Result<()> {
    let builder = &mut fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    builder.create(path)
}

/// Lets only its owner use a file or folder, where the file system has modes: those of USB sticks have none.
pub fn restrict_to_owner(path: &Path) {
    #[cfg(unix)]
    {
        let mode = std::os::unix::fs::PermissionsExt::from_mode(if path.is_dir() { 0o700 } else { 0o600 });
        let _unsupported = fs::set_permissions(path, mode);
    }
    #[cfg(not(unix))]
    let _inherits_rights = path;
}

/// Whether Windows refused because the file is open elsewhere.
#[must_use]
pub fn is_in_use(error: &io::Error) -> bool {
    cfg!(windows) && error.raw_os_error().is_some_and(|code| IN_USE.contains(&code))
}

fn may_pass(error: &io::Error) -> bool {
    // A deleted file keeps its folder from being empty until its last handle is closed.
    let is_pending = error.raw_os_error() == Some(ACCESS_DENIED) || error.kind() == ErrorKind::DirectoryNotEmpty;
    is_in_use(error) || (cfg!(windows) && is_pending)
}

/// Waits for a virus scanner, or a call that still reads a closed ledger, to let go of a file.
fn retry(may_pass: fn(&io::Error) -> bool, mut operation: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    for attempt in 0..RETRIES {
        match operation() {
            Err(error) if may_pass(&error) => std::thread::sleep(FIRST_PAUSE * (1 << attempt)),
            result => return result,
        }
    }
    operation()
}

/// Renames a file or folder, replacing a file at `to`.
///
/// # Errors
/// If the system refuses; see [`is_in_use`].
pub fn rename(from: &Path, to: &Path) -> io::Result<()> {
    retry(may_pass, || fs::rename(from, to)).map_err(|error| {
        // Only opening tells a file that is in use from one that is forbidden.
        let mut options = OpenOptions::new();
        options.write(true);
        // `DELETE`, which replacing needs. A program may share a file for writing and still forbid that.
        #[cfg(windows)]
        std::os::windows::fs::OpenOptionsExt::access_mode(&mut options, 0x0001_0000);
        let opened = may_pass(&error).then(|| options.open(to));
        opened.and_then(Result::err).filter(is_in_use).unwrap_or(error)
    })
}

/// Removes a file, if there is one.
///
/// # Errors
/// If the system refuses.
pub fn remove_file(path: &Path) -> io::Result<()> {
    ignore_absence(retry(may_pass, || fs::remove_file(path)))
}

/// Removes a folder and its content, if there is one.
///
/// # Errors
/// If the system refuses.
pub fn remove_folder(path: &Path) -> io::Result<()> {
    ignore_absence(retry(may_pass, || fs::remove_dir_all(path)))
}

fn ignore_absence(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        other => other,
    }
}

/// Puts a file that is open for writing on disk.
///
/// # Errors
/// If the disk fails.
pub fn sync(file: &File) -> io::Result<()> {
    let synced = file.sync_all();
    // Network shares lack `F_FULLFSYNC`; SQLite falls back in the same way.
    #[cfg(target_os = "macos")]
    let synced = synced.or_else(|_| rustix::fs::fsync(file).map_err(io::Error::from));
    synced
}

/// Marks a file as another firm's, as browsers and mail programs do, so that Office opens it protected.
///
/// # Errors
/// If the file system has no place for the mark, as FAT has not.
pub fn mark_as_downloaded(path: &Path) -> io::Result<()> {
    #[cfg(target_os = "macos")]
    rustix::fs::setxattr(
        path,
        "com.apple.quarantine",
        b"0081;00000000;Sealroad;",
        rustix::fs::XattrFlags::empty(),
    )?;
    if cfg!(windows) {
        let mut stream = path.as_os_str().to_owned();
        stream.push(":Zone.Identifier");
        // Zone 3 is the internet.
        std::fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")?;
    }
    Ok(())
}

/// Puts a closed file on disk.
///
/// # Errors
/// If it cannot be opened for writing, or the disk fails.
pub fn sync_file(path: &Path) -> io::Result<()> {
    sync(&OpenOptions::new().write(true).open(path)?)
}

/// Puts the names in a folder on disk, where its file system can.
///
/// # Errors
/// If the disk fails.
pub fn sync_folder(path: &Path) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.read(true);
    // `FILE_FLAG_BACKUP_SEMANTICS` opens a folder.
    #[cfg(windows)]
    std::os::windows::fs::OpenOptionsExt::custom_flags(options.write(true), 0x0200_0000);
    let Ok(folder) = options.open(path) else { return Ok(()) };
    match sync(&folder) {
        // File systems that cannot sync a folder say so in many ways on Windows.
        Err(error) if cfg!(windows) || matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => {
            Ok(())
        }
        other => other,
    }
}

/// Copies a file and puts the copy on disk. It is [`private`], and writable even if the original is not.
///
/// # Errors
/// If either cannot be opened, or the disk fails.
pub fn copy(from: &Path, to: &Path) -> io::Result<()> {
    let mut source = File::open(from)?;
    let mut target = private().create(true).truncate(true).open(to)?;
    io::copy(&mut source, &mut target)?;
    sync(&target)
}

/// [Copies](copy) the content of a folder into another, without the entries of these names.
///
/// # Errors
/// As [`copy`].
pub fn copy_folder(from: &Path, to: &Path, except: &[&str]) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let name = entry?.file_name();
        let source = from.join(&name);
        let target = to.join(&name);
        match source.is_dir() {
            _ if except.iter().any(|other| name == *other) => {}
            true => copy_folder(&source, &target, except)?,
            false => copy(&source, &target)?,
        }
    }
    sync_folder(to)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_passing_errors_are_retried() {
        let attempts_until = |kind: ErrorKind| {
            let mut attempts = 0;
            let result = retry(
                |error| error.kind() == ErrorKind::ResourceBusy,
                || {
                    attempts += 1;
                    if attempts < 3 { Err(kind.into()) } else { Ok(()) }
                },
            );
            (result.is_ok(), attempts)
        };
        assert_eq!(attempts_until(ErrorKind::ResourceBusy), (true, 3));
        assert_eq!(attempts_until(ErrorKind::StorageFull), (false, 1));
    }

    #[test]
    fn folders_are_copied_in_depth_and_copies_are_writable() {
        let folder = std::env::temp_dir().join(format!("sealroad 副本 {}", std::process::id()));
        let from = folder.join("from");
        let to = folder.join("to");
        fs::create_dir_all(from.join("documents/ab")).unwrap();
        fs::write(from.join("lock"), "").unwrap();
        let original = from.join("documents/ab/file");
        fs::write(&original, "content").unwrap();
        let mut permissions = original.metadata().unwrap().permissions();
        permissions.set_readonly(true);
        fs::set_permissions(&original, permissions).unwrap();

        copy_folder(&from, &to, &["lock"]).unwrap();
        let copied = to.join("documents/ab/file");
        assert_eq!(fs::read(&copied).unwrap(), b"content");
        assert!(!copied.metadata().unwrap().permissions().readonly() && !to.join("lock").exists());
        sync_file(&copied).unwrap();
        remove_folder(&folder).unwrap();
        assert!(!folder.exists() && remove_folder(&folder).is_ok() && remove_file(&copied).is_ok());
    }
}
