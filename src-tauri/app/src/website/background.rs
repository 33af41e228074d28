//! The thread that uploads whenever something has changed.

use super::retries::MAX_RECALL_PAUSE;
use super::uploader::{Step, Uploader, adopt_manual_pages};
use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use goods::passport::storage::{connection, next_pause};
use goods::passport::{folder_pages, website};
use node::JournalPosition;
use std::sync::mpsc::{RecvTimeoutError, TryRecvError};
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::read_model;

const TICK_INTERVAL: Duration = Duration::from_millis(500);
/// How often the queues are read without news, for retries and for changes that bring no block.
const IDLE_INTERVAL: Duration = Duration::from_secs(5);
/// How often the screens are refreshed during a long upload.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(3);

pub(crate) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("website", move |shutdown| {
        let is_stopped = || shutdown.try_recv() != Err(TryRecvError::Empty);
        let mut watcher = Watcher::default();
        let mut has_failed = false;
        let mut has_read_folder = false;
        while shutdown.recv_timeout(TICK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            if !std::mem::replace(&mut has_read_folder, true) {
                warn_on_error("read the site's folder", folder_pages::adopt_after_restore(&workspace));
            }
            let outcome = watcher.tick(&workspace, &is_stopped);
            // A lasting failure is logged once.
            if !std::mem::replace(&mut has_failed, outcome.is_err()) {
                warn_on_error("update the website", outcome);
            }
        }
    })
}

/// What the last run has seen.
#[derive(Default)]
struct Watcher {
    term: i64,
    height: u64,
    position: Option<JournalPosition>,
    ended_at: Option<Instant>,
    /// Zero unless it has failed.
    pause: Duration,
}

impl Watcher {
    fn tick(&mut self, workspace: &Arc<Workspace>, is_stopped: &dyn Fn() -> bool) -> Result<()> {
        // In this order, since connecting chooses the computer before it saves the secret.
        let has_secret = connection::setting(workspace)?.is_some();
        let mut is_uploader = false;
        if let Some(website) = website::connected(workspace)? {
            is_uploader = website.is_uploaded_here(workspace)?;
            if website.term != self.term {
                adopt_manual_pages(workspace, &website)?;
                *self = Self {
                    term: website.term,
                    ..Self::default()
                };
            }
        }
        if has_secret && !is_uploader {
            return connection::forget(workspace);
        }
        if !is_uploader || workspace.is_locked() || !self.is_due(workspace)? {
            return Ok(());
        }
        let outcome = run(workspace, is_stopped);
        self.ended_at = Some(Instant::now());
        self.pause = match outcome {
            Ok(Step::Worked | Step::Idle) => Duration::ZERO,
            Ok(Step::Failed) | Err(_) => next_pause(self.pause, MAX_RECALL_PAUSE),
        };
        outcome.map(drop)
    }

    fn is_due(&mut self, workspace: &Workspace) -> Result<bool> {
        let waited = self.ended_at.map_or(Duration::MAX, |ended| ended.elapsed());
        let height = workspace.height();
        let has_new_block = std::mem::replace(&mut self.height, height) != height;
        if !self.pause.is_zero() {
            // The block may hold a recall.
            return Ok(has_new_block || waited >= self.pause);
        }
        let known = self.position.unwrap_or(JournalPosition::UNKNOWN);
        let (position, written) = workspace.local_store.written_since(known)?;
        let has_news = has_new_block || written.is_none_or(|inputs| !inputs.is_empty());
        self.position = Some(position);
        Ok(has_news || waited >= IDLE_INTERVAL)
    }
}

/// Uploads batches until none is due or possible.
fn run(workspace: &Arc<Workspace>, is_stopped: &dyn Fn() -> bool) -> Result<Step> {
    // Thousands of stale orders are left to the read model's own thread, so that this one stays free for recalls.
    let may_read = |subject_type: SubjectType| -> Result<bool> {
        Ok(read_model::long_backlog(workspace, &[subject_type])?.is_none())
    };
    let mut unreported_since: Option<Instant> = None;
    loop {
        let uploader = Uploader {
            workspace,
            is_stopped,
            may_read: &may_read,
            retries_until: Instant::now(),
        };
        let step = uploader.step()?;
        let is_last = step != Step::Worked || is_stopped();
        if unreported_since
            .take_if(|since| is_last || since.elapsed() >= PROGRESS_INTERVAL)
            .is_some()
        {
            workspace.listeners.emit_session_changed();
        }
        if is_last {
            return Ok(step);
        }
        unreported_since.get_or_insert_with(Instant::now);
    }
}
