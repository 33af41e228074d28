//! Imports the status of shipments unattended, from a watched folder and from carriers' endpoints. Nothing is read or
//! asked until the user sets one up.
//!
//! A *reading* is how a source's words or columns are interpreted. With `confirmed-only`, rows wait until the user has
//! confirmed their reading.

pub mod calls;
mod credentials;
mod endpoints;
mod folder;
mod numbers;
mod pace;
mod poll;
mod request;
mod sent;
mod spellings;
pub mod types;
mod voyages;

use crate::files::readings::store::unconfirmed;
use base::background::BackgroundTask;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use formats::table::join_names;
use node::Clock;
use parking_lot::Mutex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;
use shipping::journey::types::StatusEvent;
use shipping::tracking;
use shipping::tracking::types::StatusLine;
use std::collections::BTreeSet;
use std::sync::Weak;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, TryRecvError};
use std::time::Duration;
use types::{FeedRun, FeedsPage};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::local::import_history;
use workspace::open_ledger::Workspace;

const NAMESPACE: &str = "feeds";
const CONFIRMED_ONLY_KEY: &str = "confirmed-only";
/// How often the thread looks for new files and due polls. A terminal command ends before the first look.
const CHECK_INTERVAL: Duration = Duration::from_secs(30);

const PRESETS: &str = include_str!("../../../../../assets/import/carriers.json");

/// What the feeds of an open ledger keep in memory.
#[derive(Default)]
pub struct Feeds {
    /// Locked during a round.
    pub sessions: Mutex<Sessions>,
    is_closed: AtomicBool,
}

/// Each endpoint's session, which ends when its settings or secrets change.
#[derive(Default)]
pub struct Sessions(Vec<(endpoints::Endpoint, request::Session)>);

/// One look at the endpoints.
#[derive(Clone, Copy)]
pub struct Round<'a> {
    pub workspace: &'a Workspace,
    pub clock: &'a dyn Clock,
    /// Also poll those that are not due.
    pub is_by_user: bool,
    pub is_cancelled: &'a dyn Fn() -> bool,
}

impl Sessions {
    /// Asks each endpoint as much as is due and its pace allows.
    pub fn poll(&mut self, round: Round<'_>) -> Result<()> {
        let mut earlier = std::mem::take(&mut self.0);
        for endpoint in endpoints::saved(round.workspace)? {
            let kept = earlier.iter().position(|(known, _)| *known == endpoint);
            let mut session = kept.map(|at| earlier.swap_remove(at).1).unwrap_or_default();
            poll::run_if_due(round, &endpoint, &mut session)?;
            self.0.push((endpoint, session));
        }
        Ok(())
    }
}

fn load<T: DeserializeOwned + Default>(workspace: &Workspace, namespace: &str, key: &str) -> Result<T> {
    Ok(workspace.local_store.get_as(namespace, key)?.unwrap_or_default())
}

fn store(workspace: &Workspace, key: &str, value: &impl Serialize) -> Result<()> {
    workspace.local_store.put(NAMESPACE, key, &json!(value))?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

fn is_confirmed_only(workspace: &Workspace) -> Result<bool> {
    load(workspace, NAMESPACE, CONFIRMED_ONLY_KEY)
}

fn set_confirmed_only(workspace: &Workspace, enabled: bool) -> Result<()> {
    require_keys(workspace)?;
    store(workspace, CONFIRMED_ONLY_KEY, &enabled)
}

/// Hands events to the status pipeline, and adds the outcome to `run`.
fn apply(workspace: &Workspace, source: &str, events: &[StatusEvent], run: &mut FeedRun) -> Result<Vec<StatusLine>> {
    if events.is_empty() {
        return Ok(Vec::new());
    }
    let sign = |workspace: &Workspace| tracking::apply(workspace, source, events, false);
    let report = import_history::record(workspace, source, "events", None, sign)?;
    run.new += report.new;
    run.repeats += report.repeats;
    run.problems += report.conflicts + report.unmatched;
    Ok(report.lines)
}

fn new_run(workspace: &Workspace) -> FeedRun {
    FeedRun {
        at: workspace.clock.now().to_string(),
        ..FeedRun::default()
    }
}

/// Only the owner of the keys may have records signed unattended.
fn require_keys(workspace: &Workspace) -> Result<()> {
    if workspace.is_sample() {
        return Err(ErrorCode::FeedsSample.into());
    }
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    Ok(())
}

/// The sources, and what last came of each.
pub(crate) fn page(workspace: &Workspace) -> Result<FeedsPage> {
    let (folder, folder_failed, files) = folder::status(workspace)?;
    Ok(FeedsPage {
        folder,
        folder_failed,
        files,
        confirmed_only: is_confirmed_only(workspace)?,
        new_readings: saturating_u32(unconfirmed(&workspace.local_store)?.len() as u64),
        endpoints: endpoints::lines(workspace)?,
        presets: serde_json::from_str(PRESETS).map_err(UserError::bad_reply)?,
    })
}

/// Reads the folder and polls every endpoint now.
pub(crate) fn check(workspace: &Workspace) -> Result<FeedsPage> {
    require_keys(workspace)?;
    let feeds = workspace.extension::<Feeds>();
    run_round(workspace, true, &|| feeds.is_closed.load(Ordering::Relaxed))?;
    page(workspace)
}

/// Reads the folder, and polls the endpoints that are due, or `all`.
pub fn run_round(workspace: &Workspace, all: bool, is_cancelled: &dyn Fn() -> bool) -> Result<()> {
    let feeds = workspace.extension::<Feeds>();
    // The thread must not wait for a round that the user started, or it could not be stopped.
    let sessions = if all {
        Some(feeds.sessions.lock())
    } else {
        feeds.sessions.try_lock()
    };
    let Some(mut sessions) = sessions else {
        return Ok(());
    };
    folder::scan(workspace, all, is_cancelled)?;
    sessions.poll(Round {
        workspace,
        clock: &*workspace.clock,
        is_by_user: all,
        is_cancelled,
    })
}

/// Tells Home which sources have failed, have open questions, or have readings to confirm.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let page = page(workspace)?;
    if let Some(file) = page.files.iter().find(|file| file.questions > 0) {
        home.now.push(home_entry(
            "feeds-questions",
            None,
            None,
            &[("file", file.name.clone())],
        ));
    }
    if page.new_readings > 0 {
        let readings = unconfirmed(&workspace.local_store)?.into_values();
        let sources: BTreeSet<String> = readings.map(|reading| reading.file).collect();
        let values = [
            ("n", page.new_readings.to_string()),
            ("sources", join_names(sources.into_iter())),
        ];
        home.now.push(home_entry("feeds-readings", None, None, &values));
    }
    let mut names = Vec::from_iter(page.folder_failed.and(page.folder));
    let files = page.files.into_iter().filter(|file| file.run.failed.is_some());
    names.extend(files.map(|file| file.name).take(3));
    for endpoint in page.endpoints {
        if endpoint.last.is_some_and(|run| run.failed.is_some()) {
            names.push(endpoint.setting.name);
        }
    }
    if !names.is_empty() {
        let entry = home_entry("feeds-failed", None, None, &[("sources", names.join(", "))]);
        home.now.push(entry);
    }
    Ok(())
}

/// Starts the thread.
pub fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("feeds", move |shutdown| {
        while shutdown.recv_timeout(CHECK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            if !workspace.is_locked() {
                warn_on_error("resume undoing an import", crate::undo::resume(&workspace));
                let is_stopped = || shutdown.try_recv() != Err(TryRecvError::Empty);
                warn_on_error("check the status feeds", run_round(&workspace, false, &is_stopped));
            }
        }
        // This ends a check that the user began, too.
        if let Some(workspace) = workspace.upgrade() {
            workspace.extension::<Feeds>().is_closed.store(true, Ordering::Relaxed);
        }
    })
}

/// Deletes the settings that are damaged, so that they can be entered again.
pub fn reset_damaged(workspace: &Workspace) -> Result<()> {
    folder::reset_damaged(workspace)?;
    endpoints::reset_damaged(workspace)
}
