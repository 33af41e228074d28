//! Sends files to the storage on several connections, reads them back, and remembers those that rarely change.

use base::error::{ErrorCode, Result};
use goods::passport::storage::client::Storage;
use goods::passport::website::Website;
use goods::site_files::{FileRole, SiteFile};
use ledger::Hash;
use serde_json::{Value, json};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, sync_channel};
use std::time::Duration;
use workspace::open_ledger::Workspace;

const CONNECTIONS: usize = 8;
const STOP_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The namespace of the [`fingerprint`]s of sent files, by path.
const SENT: &str = "website-files";

/// Runs `work` on each item, and returns the results in their order. Its second argument tells it to give up.
pub(super) fn in_parallel<I: Sync, T: Send>(
    items: &[I],
    is_stopped: &dyn Fn() -> bool,
    work: impl Fn(&I, &dyn Fn() -> bool) -> Result<T> + Sync,
) -> Result<Vec<T>> {
    let is_cancelled = AtomicBool::new(false);
    let work_on = |share: &[I]| -> Result<Vec<T>> {
        let cancel = || is_cancelled.load(Ordering::Relaxed);
        share.iter().map(|item| work(item, &cancel)).collect()
    };
    std::thread::scope(|scope| {
        let (running, all_ended) = sync_channel::<()>(0);
        let mut workers = Vec::new();
        for share in items.chunks(items.len().div_ceil(CONNECTIONS).max(1)) {
            let running = running.clone();
            let worker = std::thread::Builder::new().spawn_scoped(scope, move || {
                let _running = running;
                work_on(share)
            });
            workers.push(worker.map_err(|error| ErrorCode::NoThread.with("what", error))?);
        }
        drop(running);
        while all_ended.recv_timeout(STOP_POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            is_cancelled.store(is_stopped(), Ordering::Relaxed);
        }
        let mut results = Vec::new();
        for worker in workers {
            results.extend(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
        }
        Ok(results)
    })
}

/// Whether the storage has a file there that lacks our mark.
fn is_foreign(storage: &Storage, path: &str, mark: &str, cancel: &dyn Fn() -> bool) -> Result<bool> {
    let stored = storage.get(path, cancel)?;
    Ok(stored.is_some_and(|bytes| !String::from_utf8_lossy(&bytes).contains(mark)))
}

fn put_and_read(storage: &Storage, file: &SiteFile, cancel: &dyn Fn() -> bool) -> Result<()> {
    if let FileRole::Optional { mark } = &file.role {
        return if is_foreign(storage, &file.path, mark, cancel)? {
            Ok(())
        } else {
            storage.put(&file.path, &file.content, cancel)
        };
    }
    storage.put(&file.path, &file.content, cancel)?;
    if storage.site.shows(&file.path, &file.content, cancel)? {
        Ok(())
    } else {
        Err(ErrorCode::WebsiteNotShown.into())
    }
}

/// Uploads a file and reads it back. The outer error concerns the connection, the inner one this file.
pub(super) fn send(storage: &Storage, file: &SiteFile, cancel: &dyn Fn() -> bool) -> Result<Result<()>> {
    split_errors(put_and_read(storage, file, cancel))
}

/// Deletes the page of a parcel or shipment, unless somebody has replaced it with a file of their own. Errors are as for [`send`].
pub(super) fn delete(storage: &Storage, path: &str, mark: &str, cancel: &dyn Fn() -> bool) -> Result<Result<()>> {
    if is_foreign(storage, path, mark, cancel)? {
        return Ok(Ok(()));
    }
    split_errors(storage.delete(path, cancel))
}

/// Makes an error of the connection the outer one.
pub(super) fn split_errors(outcome: Result<()>) -> Result<Result<()>> {
    match outcome {
        Err(error) if error.retry => Err(error),
        outcome => Ok(outcome),
    }
}

/// It includes the term, since another computer may have replaced the file in between.
fn fingerprint(website: &Website, file: &SiteFile) -> Value {
    json!([website.term, Hash::of(file.content.as_bytes())])
}

pub(super) fn was_sent(workspace: &Workspace, website: &Website, file: &SiteFile) -> Result<bool> {
    Ok(workspace.local_store.get(SENT, &file.path)? == Some(fingerprint(website, file)))
}

/// Whether this computer has uploaded anything in the website's current term.
pub(super) fn has_sent_in_term(workspace: &Workspace, website: &Website) -> Result<bool> {
    // Every term begins with the shared files.
    let sent = workspace.local_store.get(SENT, "did.json")?;
    Ok(sent.is_some_and(|fingerprint| fingerprint[0] == website.term))
}

pub(super) fn note_sent<'a>(
    workspace: &Workspace,
    website: &Website,
    files: impl Iterator<Item = &'a SiteFile>,
) -> Result<()> {
    let entries = files.map(|file| (file.path.clone(), fingerprint(website, file)));
    Ok(workspace.local_store.put_all(SENT, entries)?)
}

/// Call it before files are replaced, since after a crash either version may be there.
pub(super) fn forget_sent(workspace: &Workspace, files: &[SiteFile]) -> Result<()> {
    Ok(workspace
        .local_store
        .delete_all(SENT, files.iter().map(|file| file.path.clone()))?)
}
