//! Writes a backup each day into a folder that the user has chosen, and deletes old ones there.

use super::background::BackgroundTask;
use super::backup::list_folder;
use super::logging::{run_logged, warn_on_error};
use super::workspace::Workspace;
use crate::api::DailyBackup;
use crate::error::{ErrorCode, Result, UserError};
use ledger::Time;
use parking_lot::Mutex;
use serde_json::json;
use std::path::Path;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;

const NAMESPACE: &str = "settings";
const KEY: &str = "daily-backup";
const EXTENSION: &str = ".sealroad-backup";
/// Daily backups that are kept.
const KEPT: usize = 14;
/// How often the thread looks whether today's backup exists. A terminal command ends before the first look.
const CHECK_INTERVAL: Duration = Duration::from_secs(120);

/// Held while a backup is written or its folder changes.
#[derive(Default)]
struct BackupLock(Mutex<()>);

/// The chosen folder and the outcome of the last attempt.
pub(crate) fn status(workspace: &Workspace) -> Result<DailyBackup> {
    let stored = workspace.local_store.get(NAMESPACE, KEY)?;
    Ok(stored
        .and_then(|value| serde_json::from_value(value).ok())
        .unwrap_or_default())
}

fn save(workspace: &Workspace, status: DailyBackup) -> Result<DailyBackup> {
    workspace.local_store.put(NAMESPACE, KEY, &json!(status))?;
    workspace.listeners.emit_session_changed();
    Ok(status)
}

/// Chooses the folder, or none to stop. It counts only once today's backup is in it.
pub(crate) fn choose(workspace: &Workspace, folder: Option<&str>) -> Result<DailyBackup> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    let Some(folder) = folder.map(str::trim).filter(|folder| !folder.is_empty()) else {
        return save(workspace, DailyBackup::default());
    };
    let path = Path::new(folder);
    if !path.is_absolute() {
        return Err(ErrorCode::KeysPathRelative.at("folder").with("value", folder));
    }
    std::fs::create_dir_all(path).map_err(|error| UserError::file(path, &error))?;
    let now = workspace.clock.now();
    write_for_day(workspace, path, now)?;
    let chosen = DailyBackup {
        folder: Some(folder.to_owned()),
        written: Some(now.to_string()),
        failed: None,
    };
    save(workspace, chosen)
}

/// Writes the backup of the day of `now` unless it exists, and records the outcome.
pub(crate) fn run_if_due(workspace: &Workspace, now: Time) -> Result<()> {
    let lock = workspace.extension::<BackupLock>();
    let _guard = lock.0.lock();
    let mut status = status(workspace)?;
    let Some(folder) = status.folder.clone() else {
        return Ok(());
    };
    match write_for_day(workspace, Path::new(&folder), now) {
        Ok(false) if status.failed.is_none() => return Ok(()),
        Ok(false) => status.failed = None,
        Ok(true) => (status.written, status.failed) = (Some(now.to_string()), None),
        Err(error) => status.failed = Some(error),
    }
    save(workspace, status).map(drop)
}

/// Returns whether it wrote one. A missing folder is not created: it may be on a drive that is not connected.
fn write_for_day(workspace: &Workspace, folder: &Path, now: Time) -> Result<bool> {
    // Several firms and computers may share the folder.
    let place = format!(
        "{} {} {}",
        workspace.node.network(),
        workspace.party(),
        workspace.path.display()
    );
    let prefix = format!("sealroad-{:.8}-", ledger::Hash::of(place.as_bytes()).to_string());
    let name = format!("{prefix}{:.10}{EXTENSION}", now.to_string());
    let names = list_folder(folder)?.into_iter().map(|(name, _)| name);
    let is_ours =
        |other: &String| other.starts_with(&prefix) && other.ends_with(EXTENSION) && other.len() == name.len();
    let mut earlier: Vec<String> = names.filter(is_ours).collect();
    if earlier.contains(&name) {
        return Ok(false);
    }
    run_logged("daily backup", || Ok(workspace.node.backup(&folder.join(&name))?))?;
    earlier.sort();
    for old in earlier.iter().rev().skip(KEPT - 1).map(|old| folder.join(old)) {
        node::fs::remove_folder(&old).map_err(|error| UserError::file(&old, &error))?;
    }
    Ok(true)
}

/// Starts the thread.
pub(crate) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("backup", move |shutdown| {
        while shutdown.recv_timeout(CHECK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            warn_on_error("record the daily backup", run_if_due(&workspace, workspace.clock.now()));
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, product_payload, sign};

    #[test]
    fn keeps_one_backup_a_day_for_two_weeks_and_reports_a_missing_folder() {
        let (data, target, restored) = (TestFolder::new(), TestFolder::new(), TestFolder::new());
        let app = app_with_firm(&data);
        let workspace = app.workspace().unwrap();
        let choose = |folder: &Path| json!({ "call": "set-daily-backup", "folder": folder });
        assert_eq!(
            call_error_code(&app, choose(Path::new("backups"))),
            ErrorCode::KeysPathRelative.as_str()
        );
        let written = call_ok(&app, choose(&target.0))["written"].take();
        assert!(written.is_string());
        assert_eq!(call_ok(&app, json!({ "call": "about" }))["last_backup"], written);
        std::fs::create_dir(target.0.join("ledger-by-hand.sealroad-backup")).unwrap();
        sign(&app, product_payload("P1"));
        let day = |number: i64| workspace.clock.now().plus_millis(number * 86_400_000);
        for number in (1..=15).chain([15]) {
            run_if_due(&workspace, day(number)).unwrap();
        }
        let mut names: Vec<String> = list_folder(&target.0).unwrap().into_iter().map(|one| one.0).collect();
        names.sort();
        assert_eq!(
            (names.len(), names[0].as_str()),
            (KEPT + 1, "ledger-by-hand.sealroad-backup")
        );
        assert!(names[1].contains(&day(2).to_string()[..10]), "{names:?}");
        let other = restored.open();
        call_ok(
            &other,
            json!({ "call": "restore", "folder": target.0.join(&names[KEPT]) }),
        );
        other.workspace().unwrap().node.wait_for_views();
        assert_eq!(list_table(&other, "products", "all")["total"], 1);

        std::fs::remove_dir_all(&target.0).unwrap();
        run_if_due(&workspace, day(16)).unwrap();
        assert!(status(&workspace).unwrap().failed.is_some() && !target.0.exists());
        std::fs::create_dir(&target.0).unwrap();
        run_if_due(&workspace, day(16)).unwrap();
        assert!(status(&workspace).unwrap().failed.is_none());
    }
}
