//! Tells whether a backup would be lost together with the data.

use std::io;
use std::path::Path;

#[cfg(unix)]
fn drive_of(path: &Path) -> io::Result<u64> {
    use std::os::unix::fs::MetadataExt as _;
    Ok(path.metadata()?.dev())
}

/// The drive letter or network share, after following links.
#[cfg(not(unix))]
fn drive_of(path: &Path) -> io::Result<Option<std::ffi::OsString>> {
    let resolved = path.canonicalize()?;
    Ok(resolved.iter().next().map(std::ffi::OsStr::to_os_string))
}

/// None if the system cannot tell, as for some virtual drives.
pub(super) fn is_same(one: &Path, other: &Path) -> Option<bool> {
    Some(drive_of(one).ok()? == drive_of(other).ok()?)
}
