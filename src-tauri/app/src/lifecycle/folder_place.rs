//! Notices a data folder that is synchronised or on a network drive, where its databases can be damaged.

use std::path::{Component, Path, Prefix};
use std::sync::OnceLock;
use workspace::open_ledger::Workspace;

/// How the names of the files begin that a client keeps at the top of its folder, whatever that is called.
const MARKERS: &[&str] = &[
    // OneDrive and SharePoint.
    ".849c9593-d756-4e56-8d6e-42412f2a707b",
    // Not `.dropbox`, which is in the home folder too.
    ".dropbox.cache",
    // Google Drive.
    ".tmp.drive",
    ".shortcut-targets-by-id",
    // Syncthing.
    ".stfolder",
    ".synologyworkingdirectory",
];

/// The usual names of such folders. An account may follow, as in `OneDrive - Firm`.
const NAMES: &[&str] = &[
    "baidusyncdisk",
    "cloudstorage",
    "dropbox",
    "google drive",
    "iclouddrive",
    "magentacloud",
    "mobile documents",
    "nextcloud",
    "nutstore",
    "onedrive",
    "owncloud",
    "seafile",
    "wps cloud files",
    "wpsdrive",
    "我的坚果云",
    "百度网盘同步空间",
];

/// Linux's types of file systems that lie on another computer.
const REMOTE_TYPES: &[&str] = &[
    "cifs",
    "smb3",
    "nfs",
    "nfs4",
    "fuse.sshfs",
    "fuse.rclone",
    "fuse.gvfsd-fuse",
];

fn lower_case_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn is_marker(name: &str) -> bool {
    // Nextcloud, ownCloud and the services built on them.
    let is_journal = (name.starts_with(".sync_") || name.starts_with("._sync_")) && name.ends_with(".db");
    is_journal || MARKERS.iter().any(|marker| name.starts_with(*marker))
}

fn is_synchronised_root(folder: &Path) -> bool {
    let name = lower_case_name(folder);
    let mut endings = NAMES.iter().filter_map(|known| name.strip_prefix(*known));
    // A folder that cannot be listed is judged by its name.
    let mut entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    endings.any(|ending| ending.is_empty() || ending.starts_with(' '))
        || entries.any(|entry| is_marker(&lower_case_name(&entry.path())))
}

/// Whether the innermost mount that holds the folder is remote. `mounts` has the lines of `/proc/self/mounts`.
fn is_on_remote_mount(folder: &Path, mounts: &str) -> bool {
    let holding = mounts.lines().filter_map(|line| {
        let mut fields = line.split(' ');
        let point = fields.nth(1)?.replace(r"\040", " ");
        let kind = fields.next()?;
        folder.starts_with(&point).then_some((point.len(), kind))
    });
    holding
        .max_by_key(|(length, _)| *length)
        .is_some_and(|(_, kind)| REMOTE_TYPES.contains(&kind))
}

fn is_on_network_drive(folder: &Path) -> bool {
    match folder.components().next() {
        Some(Component::Prefix(prefix)) => matches!(prefix.kind(), Prefix::UNC(..) | Prefix::VerbatimUNC(..)),
        _ => std::fs::read_to_string("/proc/self/mounts").is_ok_and(|mounts| is_on_remote_mount(folder, &mounts)),
    }
}

fn is_at_risk(folder: &Path) -> bool {
    // Resolves links and mapped drive letters. Some virtual drives cannot.
    let resolved = folder.canonicalize().unwrap_or_else(|_| folder.to_path_buf());
    is_on_network_drive(&resolved) || resolved.ancestors().any(is_synchronised_root)
}

#[derive(Default)]
struct IsAtRisk(OnceLock<bool>);

/// The path of the data folder, if it was in such a place when the ledger was opened.
pub(super) fn synchronised_folder(workspace: &Workspace) -> Option<String> {
    let known = workspace.extension::<IsAtRisk>();
    let is_found = *known.0.get_or_init(|| is_at_risk(&workspace.path));
    is_found.then(|| workspace.path.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use test_support::TempFolder;

    #[test]
    fn a_synchronised_folder_is_known_by_its_name_or_its_marker() {
        let top = TempFolder::new("folder");
        for (name, entry, expected) in [
            ("OneDrive - Rhine Home", "x", true),
            ("我的坚果云", "x", true),
            ("Ablage", ".849C9593-D756-4E56-8D6E-42412F2A707B", true),
            ("Wolke", ".sync_0a1b2c.db", true),
            ("home", ".dropbox", false),
            ("Dropboxes", "x", false),
        ] {
            let root = top.0.join(name);
            let data = root.join("Work").join("Sealroad");
            std::fs::create_dir_all(&data).unwrap();
            std::fs::write(root.join(entry), "").unwrap();
            assert_eq!(is_at_risk(&data), expected, "{name}");
        }
    }

    #[test]
    fn the_innermost_mount_decides() {
        let mounts = "sda / ext4 rw\n//nas/a /mnt/our\\040nas cifs rw\nsdb /mnt/our\\040nas/usb ext4 rw\n";
        let folders = ["/srv/data", "/mnt/our nas/data", "/mnt/our nas/usb/data"];
        let found = folders.map(|folder| is_on_remote_mount(Path::new(folder), mounts));
        assert_eq!(found, [false, true, false]);
    }
}
