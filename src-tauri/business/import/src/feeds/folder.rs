//! Imports each new or changed status file or partner's file of the watched folder. It never changes the folder.
//!
//! Nobody attends these imports. A file that raises *questions* waits for the user, and is read again once an answer
//! may exist. With `confirmed_only`, rows wait until the user has confirmed how they are read.

use super::types::{FeedFile, FeedRun};
use super::{CONFIRMED_ONLY_KEY, NAMESPACE, apply, is_confirmed_only, load, new_run, require_keys, store};
use crate::files::readings::store::confirmed_count;
use crate::files::readings::usage;
use crate::files::statuses::parcel_status::SheetParcels;
use crate::files::watched;
use base::error::{ErrorCode, Result, UserError};
use base::files::read_file;
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use partner_files::types::PartnerFileOutcome;
use serde::{Deserialize, Serialize};
use shipping::tracking::types::StatusReport;
use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, SystemTime};
use workspace::local::import_history;
use workspace::local::import_history::{ANSWERS_NAMESPACE, IMPORTED_NAMESPACE, RUNS_NAMESPACE};
use workspace::open_ledger::Workspace;
use workspace::reads::discard_if_damaged;

const FOLDER_KEY: &str = "folder";
const FILES_KEY: &str = "files";
const ENDINGS: [&str; 8] = ["xlsx", "xlsm", "xls", "ods", "csv", "tsv", "json", "pdf"];
/// Maximum status files in the folder.
const MAX_FILES: usize = 5_000;
/// Files on the page beside those that failed, which are all listed.
const MAX_LISTED: usize = 20;
/// A file is read once it has not changed for this long, since it may still be being written.
const SETTLE_TIME: Duration = Duration::from_secs(2);

/// The time of a file's last change, and its size.
type Stamp = (SystemTime, u64);

/// What was last seen in a folder.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Seen {
    folder: String,
    failed: Option<UserError>,
    files: BTreeMap<String, SeenFile>,
    /// The number of remembered answers, imported files and imports. When one changes, questions may be answered.
    #[serde(default)]
    answered: [u32; 3],
    /// Likewise the number of confirmed readings, if rows wait for them.
    #[serde(default)]
    confirmed: Option<usize>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct SeenFile {
    /// None if it must be tried again although it has not changed.
    stamp: Option<Stamp>,
    run: FeedRun,
    #[serde(default)]
    questions: u32,
}

/// `None` if no folder is watched. What was seen in another folder does not count.
fn seen(workspace: &Workspace) -> Result<Option<Seen>> {
    let Some(folder) = load::<Option<String>>(workspace, NAMESPACE, FOLDER_KEY)? else {
        return Ok(None);
    };
    let seen: Seen = load(workspace, NAMESPACE, FILES_KEY)?;
    Ok(Some(if seen.folder == folder {
        seen
    } else {
        Seen {
            folder,
            ..Seen::default()
        }
    }))
}

/// The folder, why it cannot be listed, and its files.
pub(super) fn status(workspace: &Workspace) -> Result<(Option<String>, Option<UserError>, Vec<FeedFile>)> {
    let Some(seen) = seen(workspace)? else {
        return Ok((None, None, Vec::new()));
    };
    let files = seen.files.into_iter().map(|(name, file)| FeedFile {
        name,
        run: file.run,
        questions: file.questions,
    });
    let mut files: Vec<FeedFile> = files.collect();
    let needs_user = |file: &FeedFile| file.run.failed.is_some() || file.questions > 0;
    // Most PDFs hold no data.
    files.retain(|file| !is_pdf(&file.name) || needs_user(file) || file.run.new + file.run.repeats > 0);
    files.order_by(|a, b| (needs_user(b), &b.run.at).cmp(&(needs_user(a), &a.run.at)));
    let failed = files.partition_point(needs_user);
    files.truncate(failed + MAX_LISTED);
    Ok((Some(seen.folder), seen.failed, files))
}

/// Chooses the folder, or none to stop.
pub(crate) fn choose(workspace: &Workspace, folder: Option<&str>) -> Result<()> {
    require_keys(workspace)?;
    let folder = folder.map(str::trim).filter(|folder| !folder.is_empty());
    match folder.map(Path::new) {
        Some(path) if path.is_absolute() => drop(list(path).map_err(|error| error.at("folder"))?),
        Some(path) => return Err(ErrorCode::KeysPathRelative.at("folder").with("value", path.display())),
        None => workspace.local_store.delete(NAMESPACE, FILES_KEY)?,
    }
    store(workspace, FOLDER_KEY, &folder)
}

/// A status file with open questions, for the preview in which the user answers them.
pub(crate) fn file_in_question(workspace: &Workspace, name: &str) -> Result<GeneratedFile> {
    require_keys(workspace)?;
    let seen = seen(workspace)?.filter(|seen| seen.files.get(name).is_some_and(|file| file.questions > 0));
    let seen = seen.ok_or_else(|| ErrorCode::FileNotFound.with("path", name))?;
    Ok(GeneratedFile::inline(
        name.to_owned(),
        &read_file(&Path::new(&seen.folder).join(name))?,
    ))
}

fn stamp(path: &Path) -> Option<Stamp> {
    let metadata = std::fs::metadata(path).ok().filter(std::fs::Metadata::is_file)?;
    let modified = metadata.modified().unwrap_or(SystemTime::UNIX_EPOCH);
    Some((modified.max(SystemTime::UNIX_EPOCH), metadata.len()))
}

/// The status files by name, without hidden ones and the lock files of spreadsheet programs.
fn list(folder: &Path) -> Result<BTreeMap<String, Stamp>> {
    let failed = |error: std::io::Error| match error.kind() {
        std::io::ErrorKind::NotFound => ErrorCode::FolderMissing.with("path", folder.display()),
        _ => UserError::file(folder, &error),
    };
    let mut files = BTreeMap::new();
    let mut pdfs = 0;
    for entry in std::fs::read_dir(folder).map_err(failed)? {
        let name = entry.map_err(failed)?.file_name().to_string_lossy().into_owned();
        let ending = name.rsplit_once('.').map(|(_, ending)| ending.to_lowercase());
        if !name.starts_with(['.', '~']) && ending.is_some_and(|ending| ENDINGS.contains(&ending.as_str())) {
            pdfs += usize::from(is_pdf(&name));
            files.extend(stamp(&folder.join(&name)).map(|stamp| (name, stamp)));
        }
        if files.len() > MAX_FILES + pdfs {
            return Err(ErrorCode::FeedsFolderFull.with("expected", MAX_FILES));
        }
    }
    Ok(files)
}

/// Imports the files that are new or have changed, oldest first. With `retries`, also those that could not be read:
/// the user may have chosen their columns since.
pub(super) fn scan(workspace: &Workspace, retries: bool, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
    let Some(before) = seen(workspace)? else { return Ok(()) };
    let folder = Path::new(&before.folder);
    let mut seen = before.clone();
    let confirmed_only = is_confirmed_only(workspace)?;
    let listed = list(folder);
    seen.failed = listed.as_ref().err().cloned();
    let mut changed: Vec<(String, Stamp)> = Vec::new();
    // What is known of a drive that is not connected is kept.
    if let Ok(listed) = listed {
        seen.files
            .retain(|name, file| listed.contains_key(name) && !(retries && file.run.failed.is_some()));
        let local = &workspace.local_store;
        seen.answered = [
            local.count(ANSWERS_NAMESPACE)?,
            local.count(IMPORTED_NAMESPACE)?,
            local.count(RUNS_NAMESPACE)?,
        ];
        seen.confirmed = confirmed_only.then(|| confirmed_count(local)).transpose()?;
        // Forgetting a file makes it new, so it is read again below.
        if retries || seen.answered != before.answered || seen.confirmed != before.confirmed {
            seen.files.retain(|_, file| file.questions == 0);
        }
        let is_known = |name: &String, stamp| seen.files.get(name).is_some_and(|file| file.stamp == Some(stamp));
        changed.extend(listed.into_iter().filter(|(name, stamp)| !is_known(name, *stamp)));
    }
    changed.order_by_key(|(_, stamp)| *stamp);
    let is_settled = |(modified, _): &Stamp| modified.elapsed().is_ok_and(|age| age >= SETTLE_TIME);
    if !changed.iter().all(|(_, stamp)| is_settled(stamp)) {
        std::thread::sleep(SETTLE_TIME);
    }
    for (name, listed) in changed {
        let is_watched = load::<Option<String>>(workspace, NAMESPACE, FOLDER_KEY)?.as_ref() == Some(&seen.folder);
        if is_cancelled() || !is_watched {
            break;
        }
        let path = folder.join(&name);
        // A file that has changed since it was listed is still being written, and waits for the next scan.
        if stamp(&path) == Some(listed) {
            let file = import(workspace, &path, &name, listed, confirmed_only);
            seen.files.insert(name, file);
        }
    }
    if seen == before {
        Ok(())
    } else {
        store(workspace, FILES_KEY, &seen)
    }
}

/// Imports one file. A failure is final only if the content is at fault. Any other failure is retried, since the file
/// may be open in a program, or the disk full.
fn import(workspace: &Workspace, path: &Path, name: &str, stamp: Stamp, confirmed_only: bool) -> SeenFile {
    let mut run = new_run(workspace);
    let mut questions = 0;
    let content = match read_file(path) {
        Ok(bytes) if partner_files::file::is_partner_file(&bytes) => {
            return import_partner_file(workspace, name, bytes, stamp, confirmed_only);
        }
        content => content,
    };
    // A PDF is imported only as a partner's file. Any other PDF, however large, is passed over without an error.
    let has_read_error = content.as_ref().is_err_and(|error| error.code != ErrorCode::FileLarge);
    if is_pdf(name) && !has_read_error {
        return SeenFile {
            stamp: Some(stamp),
            run,
            questions,
        };
    }
    let (failed, is_final) = match content.map(|bytes| watched::read_file(workspace, name, &bytes, confirmed_only)) {
        Ok(Ok((events, parcels, open, used))) => {
            let applied = usage::noting(workspace, name, &used, || {
                apply(workspace, name, &events, &mut run)?;
                apply_parcels(workspace, name, &parcels, &mut run)
            });
            let has_refused_parcels = matches!(applied, Ok(false));
            questions = open.max(u32::from(has_refused_parcels));
            (applied.err(), false)
        }
        Ok(Err(error)) => (Some(error), true),
        Err(error) => {
            let is_final = error.code == ErrorCode::FileLarge;
            (Some(error), is_final)
        }
    };
    SeenFile {
        stamp: (failed.is_none() || is_final).then_some(stamp),
        run: FeedRun { failed, ..run },
        questions,
    }
}

fn is_pdf(name: &str) -> bool {
    name.to_lowercase().ends_with(".pdf")
}

fn import_partner_file(
    workspace: &Workspace,
    name: &str,
    bytes: Vec<u8>,
    stamp: Stamp,
    confirmed_only: bool,
) -> SeenFile {
    let mut run = new_run(workspace);
    let mut questions = 0;
    match partner_files::take_unattended(workspace, name, bytes, confirmed_only) {
        Ok(Some(report)) => {
            for entry in &report.entries {
                match entry.outcome {
                    PartnerFileOutcome::Same => run.repeats += 1,
                    _ => run.new += 1,
                }
            }
            run.problems = u32::from(!report.warnings.is_empty());
        }
        // The user must review it.
        Ok(None) => questions = 1,
        // Our own documents may be kept in the same folder.
        Err(error) if error.code == ErrorCode::PartnerFileSameLedger => {}
        Err(error) => run.failed = Some(error),
    }
    // A storage failure may pass, and missing details may still reach this device.
    let is_final = run
        .failed
        .as_ref()
        .is_none_or(|error| !error.is_storage_failure() && error.code != ErrorCode::DetailsNotHere);
    SeenFile {
        stamp: is_final.then_some(stamp),
        run,
        questions,
    }
}

/// Returns whether all were accepted.
fn apply_parcels(workspace: &Workspace, name: &str, parcels: &SheetParcels, run: &mut FeedRun) -> Result<bool> {
    if parcels.is_empty() {
        return Ok(true);
    }
    let mut counts = StatusReport::default();
    let sign = |workspace: &Workspace| parcels.take_in(workspace, name, true, &mut counts);
    let intake = import_history::record(workspace, name, "events", None, sign)?;
    run.new += counts.new;
    run.repeats += counts.repeats;
    Ok(intake.refused.is_empty())
}

/// Deletes the choice of the folder and its list of files, where damaged.
pub(super) fn reset_damaged(workspace: &Workspace) -> Result<()> {
    let local = &workspace.local_store;
    discard_if_damaged::<Option<String>>(local, NAMESPACE, FOLDER_KEY)?;
    discard_if_damaged::<bool>(local, NAMESPACE, CONFIRMED_ONLY_KEY)?;
    discard_if_damaged::<Seen>(local, NAMESPACE, FILES_KEY)
}
