//! Takes a data folder back to a backup from before an update, and sets the newer data aside.
//!
//! `votes.db` stays in place unless the [`Plan`] says otherwise. The backup is staged in a folder whose name tells how
//! far the exchange has come; running the rollback again finishes an interrupted one.

use super::rollback_plan::{Plan, height, plan};
use crate::cipher;
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, LOG_SUFFIXES, ROLLBACK_DIRS, remove_database, rename_durably};
use crate::folder_encryption::revert_folder;
use crate::folder_format::FolderFormat;
use crate::fs;
use crate::key_note::KeyNote;
use crate::keystore::Keystore;
use crate::membership::{INVITATION_FILE, VALIDATOR_FILE};
use crate::snapshot::{DATABASES, OTHER_DATA, Snapshot, sync_folder};
use crate::store::local_store::LocalStore;
use crate::store::{VOTES_FILE, VoteStore};
use ledger::Hash;
use serde::Serialize;
use std::path::{Path, PathBuf};

/// The backup while it is copied; nothing else has changed yet.
const DRAFT_DIR: &str = "rollback.part";
/// Receives the newer data.
const ASIDE_DIR: &str = "rollback.aside";
/// Derived data, which an earlier version may not read and rebuilds.
const DERIVED_DATABASES: [&str; 2] = ["views.db", "readers.db"];
/// The sample company, which is made anew on request.
const SAMPLE_DIR: &str = "sample";

/// The outcome of a rollback.
#[derive(Debug, Serialize)]
pub struct Rollback {
    /// The version that wrote the data now in place; `None` up to 0.1.0.
    pub version: Option<String>,
    /// The folder with the data that was replaced; `None` if the data was kept. Rolling back to it undoes this rollback.
    pub aside: Option<PathBuf>,
    /// The height of the ledger now in place, if it can be read.
    pub height: Option<u64>,
    /// The height of the ledger set aside.
    pub aside_height: Option<u64>,
    /// Whether the ledger is a network's, from which later blocks are fetched again.
    pub shared: bool,
    /// Whether the keys set aside differ from those now in place.
    pub keys_differ: bool,
}

/// Replaces the data with the snapshot at `to`, by default the newest that an earlier version wrote. If that lacks
/// records which only this ledger has, the data is kept for the earlier version instead, unless `discard` is set.
///
/// # Errors
/// If the folder is in use, there is no such snapshot, it was altered, the disk is full, or such records can be neither
/// kept nor discarded; the data is then unchanged.
pub fn roll_back(path: &Path, to: Option<&Path>, discard: bool) -> Result<Rollback> {
    if !path.is_dir() {
        return Err(NodeError::NoSnapshot(path.to_path_buf()));
    }
    let _lock = DataFolder::open_for_restore(path)?;
    if !ROLLBACK_DIRS.iter().any(|name| path.join(name).exists()) {
        let snapshot = choose(path, to)?;
        // A ledger that cannot be read would seem to lose no record.
        if cipher::is_locked(path) || cipher::is_locked(&snapshot.path) {
            return Err(NodeError::Locked);
        }
        let staged = match plan(path, &snapshot.path, discard)? {
            Plan::Keep(earlier) => return keep_data(path, earlier),
            Plan::Replace => stage(path, &snapshot),
            Plan::ReplaceWithVotes { network, floor } => {
                stage(path, &snapshot).and_then(|()| stage_votes(path, &network, floor))
            }
        };
        if staged.is_err() {
            for name in [DRAFT_DIR, ASIDE_DIR] {
                let _left_over = fs::remove_folder(&path.join(name));
            }
        }
        staged?;
        rename_durably(&path.join(DRAFT_DIR), &path.join(ROLLBACK_DIRS[0]))?;
    }
    let aside = exchange(path)?;
    tracing::info!(aside = %aside.display(), "rolled back");
    let keys = |folder: &Path| std::fs::read(folder.join("keys.sealed")).ok();
    Ok(Rollback {
        version: FolderFormat::read(path).map(|format| format.version),
        height: height(path),
        aside_height: height(&aside),
        shared: path.join(INVITATION_FILE).exists(),
        keys_differ: keys(path) != keys(&aside),
        aside: Some(aside),
    })
}

/// Hands the data to the earlier version as it is. Naming that version makes the next update back it up again.
fn keep_data(folder: &Path, earlier: FolderFormat) -> Result<Rollback> {
    for name in DERIVED_DATABASES {
        remove_database(folder, name)?;
    }
    earlier.write(folder)?;
    Ok(Rollback {
        version: Some(earlier.version),
        aside: None,
        height: height(folder),
        aside_height: None,
        shared: folder.join(INVITATION_FILE).exists(),
        keys_differ: false,
    })
}

fn choose(folder: &Path, to: Option<&Path>) -> Result<Snapshot> {
    let current = FolderFormat::read(folder);
    let is_earlier = |snapshot: &Snapshot| {
        let format = FolderFormat::read(&snapshot.path);
        current.as_ref().is_some_and(|now| now.is_newer_than(format.as_ref()))
    };
    let found = match to {
        Some(path) => Snapshot::open(path),
        None => Snapshot::list(folder).into_iter().find(is_earlier),
    };
    found.ok_or_else(|| NodeError::NoSnapshot(to.unwrap_or(folder).to_path_buf()))
}

fn stage(folder: &Path, snapshot: &Snapshot) -> Result<()> {
    let draft = folder.join(DRAFT_DIR);
    let aside = folder.join(ASIDE_DIR);
    snapshot.copy_to(&draft)?;
    if let Some(note) = KeyNote::read(&snapshot.path) {
        note.write(&draft)?;
        revert_to_own_key(&draft, &note)?;
    }
    // Peers send again what a restored desktop has lost, and a vote key no longer counts as unused.
    if draft.join(INVITATION_FILE).exists() || draft.join(VALIDATOR_FILE).exists() {
        crate::store::restores::note_restored(&draft, None)?;
    }
    std::fs::create_dir_all(&aside).map_err(NodeError::io_at("make", &aside))?;
    Snapshot::describe(folder, &aside)
}

/// A snapshot gets the later storage keys of its folder, which neither its key file nor its release knows.
fn revert_to_own_key(draft: &Path, note: &KeyNote) -> Result<()> {
    let own = Keystore::public_storage_key(draft).filter(|_| FolderFormat::reads_encrypted(draft));
    let Some(own) = own else {
        return revert_folder(draft, None);
    };
    if !note.former.iter().any(|former| former.key == own) {
        return Ok(());
    }
    revert_folder(draft, Some(&cipher::unlocked(&own)?))?;
    LocalStore::open_in(draft)?.write_key_note()
}

fn stage_votes(folder: &Path, network: &Hash, floor: u64) -> Result<()> {
    let draft = folder.join(DRAFT_DIR);
    drop(VoteStore::create(&draft, network, floor)?);
    sync_folder(&draft)
}

fn with_logs(name: &'static str) -> [String; 3] {
    ["", LOG_SUFFIXES[0], LOG_SUFFIXES[1]].map(|log| format!("{name}{log}"))
}

fn replaced_names(with_votes: bool) -> impl Iterator<Item = String> {
    let databases = DATABASES.into_iter().chain(DERIVED_DATABASES);
    let databases = databases.chain(with_votes.then_some(VOTES_FILE)).flat_map(with_logs);
    databases.chain(OTHER_DATA.into_iter().chain([SAMPLE_DIR]).map(str::to_owned))
}

/// Moves the present data out and the staged data in, from whatever step was reached. Returns where the former is.
fn exchange(folder: &Path) -> Result<PathBuf> {
    let [moving_out, moving_in] = ROLLBACK_DIRS.map(|name| folder.join(name));
    let receiving = folder.join(ASIDE_DIR);
    if moving_out.exists() {
        move_data(folder, &receiving, moving_out.join(VOTES_FILE).exists())?;
        rename_durably(&moving_out, &moving_in)?;
    }
    move_data(&moving_in, folder, true)?;
    let numbered = |number: u32| folder.join(format!("set-aside-{number}"));
    let names = std::fs::read_dir(folder).map_err(NodeError::io_at("read", folder))?;
    let number = |entry: std::fs::DirEntry| {
        entry
            .file_name()
            .to_str()?
            .strip_prefix("set-aside-")?
            .parse::<u32>()
            .ok()
    };
    let mut last = names.flatten().filter_map(number).max().unwrap_or(0);
    if receiving.exists() {
        last = last.saturating_add(1);
        rename_durably(&receiving, &numbered(last))?;
    }
    fs::remove_folder(&moving_in).map_err(NodeError::io_at("remove", &moving_in))?;
    sync_folder(folder)?;
    Ok(numbered(last))
}

fn move_data(from: &Path, to: &Path, with_votes: bool) -> Result<()> {
    for name in replaced_names(with_votes).filter(|name| from.join(name).exists()) {
        rename_durably(&from.join(&name), &to.join(&name))?;
    }
    sync_folder(from)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::folder_format::{FORMAT_FILE, FORMATS, prepare};
    use crate::store::Store;
    use crate::store::mailbox::MailboxStore;
    use rusqlite::Connection;

    struct Folder(PathBuf);

    impl Folder {
        /// A folder of release 0.1.0 whose files hold `old`.
        fn new() -> Self {
            let name = format!("sealroad-rollback-{}", hex::encode(crate::random::<8>().unwrap()));
            let folder = Self(std::env::temp_dir().join(name));
            std::fs::create_dir_all(folder.0.join("documents/ab")).unwrap();
            folder.fill("old");
            folder
        }

        fn fill(&self, text: &str) {
            for name in FILES.into_iter().chain(["votes.db"]) {
                std::fs::write(self.0.join(name), text).unwrap();
            }
        }

        fn texts(&self, within: &str) -> [String; 3] {
            FILES.map(|name| std::fs::read_to_string(self.0.join(within).join(name)).unwrap())
        }

        fn update_to(&self, version: &str) {
            let mut program = FolderFormat::current();
            version.clone_into(&mut program.version);
            prepare(&self.0, &program).unwrap();
            self.fill(version);
        }
    }

    impl Drop for Folder {
        fn drop(&mut self) {
            std::fs::remove_dir_all(&self.0).unwrap();
        }
    }

    const FILES: [&str; 3] = ["ledger.db", "keys.sealed", "documents/ab/cd"];

    #[test]
    fn keeps_three_backups_and_goes_back_one_version_at_a_time() {
        let folder = Folder::new();
        for version in ["1.0.0", "1.9.0", "1.9.0", "1.10.0", "2.0.0-rc.1", "1.10.0", "2.0.0"] {
            folder.update_to(version);
        }
        let versions: Vec<_> = Snapshot::list(&folder.0).iter().filter_map(Snapshot::version).collect();
        assert_eq!(versions, ["2.0.0-rc.1", "1.10.0", "1.9.0"]);
        for version in versions {
            assert_eq!(roll_back(&folder.0, None, false).unwrap().version, Some(version));
        }
        assert_eq!(folder.texts(""), ["1.9.0"; 3]);
        assert!(matches!(
            roll_back(&folder.0, None, false),
            Err(NodeError::NoSnapshot(_))
        ));
        assert_eq!(std::fs::read_to_string(folder.0.join("votes.db")).unwrap(), "2.0.0");
        roll_back(&folder.0, Some(&folder.0.join("set-aside-1")), false).unwrap();
        assert_eq!(folder.texts(""), ["2.0.0"; 3]);
    }

    #[test]
    fn later_format_is_refused_and_can_be_rolled_back() {
        let folder = Folder::new();
        drop(DataFolder::open(&folder.0).unwrap());
        let mut later = FolderFormat::current();
        later.formats.insert("files".to_owned(), 99);
        prepare(&folder.0, &later).unwrap();
        assert_eq!(DataFolder::open(&folder.0).unwrap_err().code(), "node.folder-too-new");
        roll_back(&folder.0, None, false).unwrap();
        DataFolder::open(&folder.0).unwrap();
    }

    #[test]
    fn failed_backup_refuses_the_folder_and_an_unfinished_one_is_replaced() {
        let folder = Folder::new();
        std::fs::write(folder.0.join("backups"), "in the way").unwrap();
        assert_eq!(DataFolder::open(&folder.0).unwrap_err().code(), "node.no-update-backup");
        assert!(!folder.0.join(FORMAT_FILE).exists());
        std::fs::remove_file(folder.0.join("backups")).unwrap();
        std::fs::create_dir_all(folder.0.join("backups/before-update.part")).unwrap();
        std::fs::write(folder.0.join("backups/before-update.part/ledger.db"), "o").unwrap();
        DataFolder::open(&folder.0).unwrap();
        assert_eq!(folder.texts("backups/before-update-1.sealroad-backup"), ["old"; 3]);
        assert_eq!(std::fs::read_dir(folder.0.join("backups")).unwrap().count(), 1);
    }

    #[test]
    fn backup_holds_what_a_crash_left_in_the_log() {
        let running = Folder::new();
        let crashed = Folder::new();
        let schema = ["CREATE TABLE blocks(height); INSERT INTO blocks VALUES(5)"];
        let _open = crate::store::open_database(&running.0.join("db"), "test", 1, &schema).unwrap();
        for log in ["", "-wal"] {
            let to = crashed.0.join(format!("ledger.db{log}"));
            std::fs::copy(running.0.join(format!("db{log}")), to).unwrap();
        }
        crashed.update_to("1.0.0");
        let backup = &Snapshot::list(&crashed.0)[0].path;
        assert!(!backup.join("ledger.db-wal").exists());
        assert_eq!(height(backup), Some(5));
    }

    #[test]
    fn altered_backup_changes_nothing() {
        let folder = Folder::new();
        folder.update_to("1.0.0");
        let backup = Snapshot::list(&folder.0).remove(0).path;
        let refusal = || roll_back(&folder.0, None, false).unwrap_err().code();
        std::fs::write(backup.join(FILES[2]), "odd").unwrap();
        assert_eq!(refusal(), "node.snapshot-altered");
        std::fs::remove_file(backup.join(FILES[2])).unwrap();
        assert_eq!(refusal(), "node.snapshot-altered");
        let list = std::fs::read_to_string(backup.join("snapshot.json")).unwrap();
        for path in ["votes.db", "documents/../votes.db"] {
            std::fs::write(backup.join("snapshot.json"), list.replace(FILES[2], path)).unwrap();
            assert_eq!(refusal(), "node.no-snapshot");
        }
        assert_eq!(folder.texts(""), ["1.0.0"; 3]);
        DataFolder::open(&folder.0).unwrap();
    }

    #[test]
    fn rollback_interrupted_after_any_rename_is_finished() {
        let [out, into] = ROLLBACK_DIRS;
        let present = ["ledger.db", FORMAT_FILE, "keys.sealed", "documents"];
        let mut renames = vec![(DRAFT_DIR.to_owned(), out.to_owned())];
        renames.extend(present.map(|name| (name.to_owned(), format!("{ASIDE_DIR}/{name}"))));
        renames.push((out.to_owned(), into.to_owned()));
        renames.extend(["ledger.db", "keys.sealed", "documents"].map(|name| (format!("{into}/{name}"), name.into())));
        renames.push((ASIDE_DIR.to_owned(), "set-aside-1".to_owned()));
        for done in 0..=renames.len() {
            let folder = Folder::new();
            folder.update_to("1.0.0");
            stage(&folder.0, &choose(&folder.0, None).unwrap()).unwrap();
            for (from, to) in &renames[..done] {
                std::fs::rename(folder.0.join(from), folder.0.join(to)).unwrap();
            }
            if done > 0 {
                let error = DataFolder::open(&folder.0).unwrap_err();
                assert_eq!(error.code(), "node.rollback-unfinished");
            }
            roll_back(&folder.0, None, false).unwrap();
            assert_eq!(folder.texts(""), ["old"; 3], "{done}");
            assert_eq!(folder.texts("set-aside-1"), ["1.0.0"; 3], "{done}");
        }
    }

    /// A solo ledger of version 1.0.0 with one block, which version 1.1.0 has extended by two.
    fn extended_ledger(format_step: i64) -> (Folder, PathBuf) {
        let folder = Folder::new();
        let path = folder.0.join("solo");
        std::fs::create_dir_all(&path).unwrap();
        let mut program = FolderFormat::current();
        "1.0.0".clone_into(&mut program.version);
        program.write(&path).unwrap();
        let run = |sql: &str| {
            Connection::open(path.join("ledger.db"))
                .unwrap()
                .execute_batch(sql)
                .unwrap()
        };
        run("CREATE TABLE blocks(height, id, count, certificate); INSERT INTO blocks VALUES(1, x'01', 1, x'00')");
        "1.1.0".clone_into(&mut program.version);
        *program.formats.get_mut("files").unwrap() += format_step;
        prepare(&path, &program).unwrap();
        run("INSERT INTO blocks VALUES(2, x'02', 3, x'00'), (3, x'03', 4, x'00')");
        drop(VoteStore::create(&path, &Hash::of(b""), 3).unwrap());
        (folder, path)
    }

    fn signed(folder: &Path) -> u64 {
        let votes = VoteStore::open(folder, &Hash::of(b"")).unwrap();
        votes.highest_height().unwrap()
    }

    #[test]
    fn later_records_stay_if_the_earlier_version_reads_them() {
        let (_folder, path) = extended_ledger(0);
        std::fs::write(path.join("views.db"), "later").unwrap();
        let done = roll_back(&path, None, false).unwrap();
        assert_eq!((done.aside, done.height, signed(&path)), (None, Some(3), 3));
        assert_eq!(FolderFormat::read(&path).unwrap().version, "1.0.0");
        assert!(!path.join("views.db").exists());
    }

    #[test]
    fn later_records_are_given_up_only_on_request_and_never_in_a_network() {
        let (_folder, path) = extended_ledger(1);
        let refusal = |discard: bool| roll_back(&path, None, discard).unwrap_err();
        assert_eq!(refusal(false).values()["records"], "7");
        std::fs::write(path.join(INVITATION_FILE), "").unwrap();
        assert_eq!(refusal(true).code(), "node.rollback-forks-network");
        std::fs::remove_file(path.join(INVITATION_FILE)).unwrap();
        assert_eq!((height(&path), signed(&path)), (Some(3), 3));

        // The votes alone tell that something was signed.
        std::fs::write(path.join("ledger.db"), "damaged").unwrap();
        assert_eq!(refusal(false).code(), "node.rollback-loses-records");
        let aside = roll_back(&path, None, true).unwrap().aside.unwrap();
        assert_eq!((height(&path), signed(&path), signed(&aside)), (Some(1), 1, 3));
    }

    #[test]
    fn interrupted_rollback_replaces_ledger_and_votes_together() {
        let [out, into] = ROLLBACK_DIRS;
        let present = ["ledger.db", VOTES_FILE, FORMAT_FILE];
        let mut renames = vec![(DRAFT_DIR.to_owned(), out.to_owned())];
        renames.extend(present.map(|name| (name.to_owned(), format!("{ASIDE_DIR}/{name}"))));
        renames.push((out.to_owned(), into.to_owned()));
        renames.extend(present.map(|name| (format!("{into}/{name}"), name.to_owned())));
        for done in 1..=renames.len() {
            let (_folder, path) = extended_ledger(1);
            stage(&path, &choose(&path, None).unwrap()).unwrap();
            stage_votes(&path, &Hash::of(b""), 1).unwrap();
            for (from, to) in &renames[..done] {
                std::fs::rename(path.join(from), path.join(to)).unwrap();
            }
            let aside = roll_back(&path, None, false).unwrap().aside.unwrap();
            assert_eq!(
                (height(&path), signed(&path), signed(&aside)),
                (Some(1), 1, 3),
                "{done}"
            );
        }
    }

    /// A new migration fails here until `FORMATS` is raised with it.
    #[test]
    fn formats_are_those_of_the_databases() {
        let folder = Folder::new();
        let data = DataFolder::open(folder.0.join("new")).unwrap();
        let ledger = Store::open(data.path()).unwrap();
        ledger.require_rule_set(systems::RuleSet::NEWEST).unwrap();
        drop((ledger, crate::LocalStore::open(&data).unwrap()));
        drop(MailboxStore::open(data.path()).unwrap());
        drop(VoteStore::create(data.path(), &Hash::of(b""), 0).unwrap());
        let databases = FORMATS.into_iter().filter(|(name, _)| DATABASES.contains(name));
        for (name, format) in databases.chain([("votes.db", 2)]) {
            let file = Connection::open(data.path().join(name)).unwrap();
            let found: i64 = file.pragma_query_value(None, "user_version", |row| row.get(0)).unwrap();
            assert_eq!(found, format, "{name}");
        }
        assert!(Snapshot::list(data.path()).is_empty());
    }
}
