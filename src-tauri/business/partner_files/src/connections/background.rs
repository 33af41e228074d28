//! The thread that exchanges *letters*, the encrypted files about one document each, with connected partners. A *round*
//! collects and sends one partner's letters. It runs when that partner's poll is due, or sooner if new blocks have
//! produced a letter. A *thorough* round checks every open document, not only those known to have changed.

use super::channel::{self, Channel};
use super::exchange::Round;
use super::post::Post;
use super::{documents, outbox};
use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::Subject;
use membership::parties::mandates::require_root;
use recall::cases::by_file::{self, AddressedRecall};
use std::sync::mpsc::{RecvTimeoutError, TryRecvError};
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;
use workspace::read_model;

const TICK_INTERVAL: Duration = Duration::from_secs(2);
/// A change goes once the ledger has been quiet for a tick, so that an import makes one letter of a document. It waits
/// no longer than this.
const LONGEST_WAIT: Duration = Duration::from_secs(20);
/// How often all open documents are described, for changes that the read model does not tie to them.
const THOROUGH_INTERVAL: Duration = Duration::from_secs(10 * 60);

pub fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("letters", move |shutdown| {
        let is_stopped = || shutdown.try_recv() != Err(TryRecvError::Empty);
        let mut watcher = Watcher::default();
        let mut has_failed = false;
        while shutdown.recv_timeout(TICK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            let outcome = watcher.tick(&workspace, &is_stopped);
            // A lasting failure is logged once.
            let is_repeated = has_failed;
            has_failed = outcome.is_err();
            if !is_repeated {
                warn_on_error("carry letters", outcome);
            }
        }
    })
}

/// What the earlier ticks have seen.
#[derive(Default)]
struct Watcher {
    height: Option<u64>,
    /// Since when the ledger has blocks that were not looked at.
    changed_since: Option<Instant>,
    /// When, and at which height, all open documents were last described.
    thorough: Option<(Instant, u64)>,
    recalls: Vec<AddressedRecall>,
}

impl Watcher {
    /// Whether to look for changes in this tick: there are new blocks, and the ledger is quiet or [`LONGEST_WAIT`] is
    /// over.
    fn take_news(&mut self, height: u64) -> bool {
        let is_quiet = self.height.replace(height) == Some(height);
        if !is_quiet {
            self.changed_since.get_or_insert_with(Instant::now);
        }
        let is_ripe = |since: &mut Instant| is_quiet || since.elapsed() >= LONGEST_WAIT;
        self.changed_since.take_if(is_ripe).is_some()
    }

    fn take_thorough_turn(&mut self, height: u64) -> bool {
        let is_due = |(at, known): (Instant, u64)| known != height && at.elapsed() >= THOROUGH_INTERVAL;
        let is_due = self.thorough.is_none_or(is_due);
        if is_due {
            self.thorough = Some((Instant::now(), height));
        }
        is_due
    }

    fn tick(&mut self, workspace: &Arc<Workspace>, is_stopped: &dyn Fn() -> bool) -> Result<()> {
        let partners = channel::partners(workspace)?;
        // Only the main computer carries letters, since two computers would each enter a new shipment.
        if partners.is_empty() || require_root(workspace).is_err() {
            return Ok(());
        }
        // Closing the ledger waits for this thread, so it must not be the one that works off a long read model backlog.
        let types = documents::CONCERNS.types;
        if self.height != Some(workspace.height()) && read_model::long_backlog(workspace, types)?.is_some() {
            return Ok(());
        }
        let is_thorough = self.take_thorough_turn(workspace.height());
        let has_news = self.take_news(workspace.height()) || is_thorough;
        let mut outcome = Ok(());
        if has_news {
            crate::follow_up(workspace);
            outcome = by_file::addressed(workspace).map(|recalls| self.recalls = recalls);
        }
        let round = Round {
            post: Post { workspace, is_stopped },
            recalls: &self.recalls,
            is_thorough,
            is_asked: false,
        };
        for partner in partners.iter().take_while(|_| !is_stopped()) {
            outcome = outcome.and(visit(&round, partner, has_news));
        }
        outcome
    }
}

/// Runs a round if it is time for one, or if news have made a letter.
fn visit(round: &Round<'_>, partner: &Subject, has_news: bool) -> Result<()> {
    let workspace = round.post.workspace;
    let turn = channel::turn_of(workspace, partner);
    let mut next_poll = turn.lock();
    let is_time = next_poll.is_none_or(|due| due <= Instant::now());
    if !is_time && !has_news {
        return Ok(());
    }
    let Some(mut channel) = Channel::load(workspace, partner)? else {
        return Ok(());
    };
    // Before the poll is due, the storage is contacted only if writing letters has changed something or failed.
    if !is_time {
        let last_active = channel.active;
        let is_idle = round.write_letters(&mut channel).is_ok() && outbox::writable(workspace, &channel)?.is_empty();
        if is_idle && channel.active == last_active {
            return channel.save(workspace);
        }
    }
    *next_poll = Some(round.run(&mut channel)?);
    Ok(())
}
