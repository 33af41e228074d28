//! Works through the queues of the website, one batch at a time and recalls first.

use super::batch::{Batch, FILES_PER_STEP, Outcomes};
use super::existing::StoredPages;
use super::retries::Retries;
use super::{marker, transfer};
use base::error::{ErrorCode, Result};
use goods::passport::left_behind;
use goods::passport::online::passports;
use goods::passport::online::queue::{FilesLeft, Queue};
use goods::passport::online::search::Search;
use goods::passport::online::uploads::PageKind;
use goods::passport::storage::client::Storage;
use goods::passport::website::{self, Failure, Website};
use goods::site_files::SiteFiles;
use ledger::Subject;
use membership::alliance::validators::is_synced;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use systems::SubjectType;
use workspace::open_ledger::Workspace;

/// The kinds of pages that carry recalls.
const RECALL_KINDS: [PageKind; 2] = [PageKind::ParcelLot, PageKind::Passport];
/// These follow the recalls in turns, so that a long one blocks no other.
const OTHER_QUEUES: [(Queue, PageKind); 6] = [
    (Queue::Changes, PageKind::ParcelLot),
    (Queue::Changes, PageKind::Passport),
    (Queue::Deletions, PageKind::Parcel),
    (Queue::Changes, PageKind::Parcel),
    (Queue::Deletions, PageKind::Shipment),
    (Queue::Changes, PageKind::Shipment),
];
/// A light node that has not synchronised for this long may lack a recall.
const MAX_SYNC_AGE: Duration = Duration::from_secs(30);
/// Pages of goods in a batch. Each has several large files.
const GOODS_PER_BATCH: usize = 8;
/// Goods whose pages are looked for in one batch.
const GOODS_PER_SEARCH: u32 = 32;

/// What lasts for one term of this computer. Its lock keeps two batches from running at once; no query takes it.
#[derive(Default)]
struct Session {
    term: i64,
    retries: Retries,
    /// Whether the storage was found as we left it.
    is_verified: bool,
    /// The next of [`OTHER_QUEUES`].
    turn: usize,
    /// Kept between batches for its connections, and dropped with an error or the last batch.
    storage: Option<Arc<Storage>>,
}

pub(super) struct Uploader<'a> {
    pub workspace: &'a Workspace,
    pub is_stopped: &'a dyn Fn() -> bool,
    /// Whether the queues of this type of subject may be read, which derives all stale ones.
    pub may_read: &'a dyn Fn(SubjectType) -> Result<bool>,
    /// Failed pages are tried again if their pause had ended by then.
    pub retries_until: Instant,
}

/// The website, if this computer uploads to it.
fn our_website(workspace: &Workspace) -> Result<Website> {
    let mut website = website::connected(workspace)?.ok_or(ErrorCode::WebsiteNotConnected)?;
    if !website.is_uploaded_here(workspace)? {
        return Err(ErrorCode::WebsiteNotUploader.into());
    }
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    website::follow_takeover(workspace, &mut website)?;
    Ok(website)
}

fn open_storage(workspace: &Workspace) -> Result<Storage> {
    Storage::open(workspace)?.ok_or_else(|| ErrorCode::WebsiteNotConnected.into())
}

fn require_synced(workspace: &Workspace) -> Result<()> {
    if !workspace.is_alliance() {
        return Ok(());
    }
    let last_round = workspace.network().and_then(node::Network::last_sync_round);
    let is_current = if workspace.node.is_light()? {
        last_round.is_some_and(|ended| ended.elapsed() < MAX_SYNC_AGE)
    } else {
        is_synced(workspace)?
    };
    if is_current {
        Ok(())
    } else {
        Err(marker::refusal(ErrorCode::WebsiteNotSynced))
    }
}

/// Queues what this computer has written for a manual upload to the same address.
pub(super) fn adopt_manual_pages(workspace: &Workspace, website: &Website) -> Result<()> {
    passports::choose_written(workspace, website)?;
    parcels::page::online::choose_written_lots(workspace, website)
}

/// Uploads all that waits, trying each page once. A failed upload is left in the website's status.
pub(super) fn upload_now(workspace: &Workspace, all: bool, overwrite: bool) -> Result<()> {
    let shared = workspace.extension::<Mutex<Session>>();
    let mut session = shared.lock();
    let mut website = our_website(workspace)?;
    adopt_manual_pages(workspace, &website)?;
    if all || overwrite {
        website::renew(workspace, &mut website)?;
    }
    // Even empty queues mean nothing before that.
    if let Err(error) = require_synced(workspace) {
        return website::set_failure(workspace, Some(&Failure { error, subject: None }));
    }
    if overwrite {
        marker::overwrite(workspace, &website, &open_storage(workspace)?)?;
    }
    *session = Session::default();
    drop(session);
    let uploader = Uploader {
        workspace,
        is_stopped: &|| false,
        may_read: &|_| Ok(true),
        retries_until: Instant::now(),
    };
    while uploader.step()? == Step::Worked {}
    workspace.listeners.emit_session_changed();
    Ok(())
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Worked,
    /// Nothing is due.
    Idle,
    /// No page can be uploaded now.
    Failed,
}

impl Uploader<'_> {
    /// Uploads the most urgent batch, and notes in the website's status what has failed.
    pub(super) fn step(&self) -> Result<Step> {
        let workspace = self.workspace;
        let shared = workspace.extension::<Mutex<Session>>();
        let mut session = shared.lock();
        let website = our_website(workspace)?;
        if session.term != website.term {
            *session = Session {
                term: website.term,
                ..Session::default()
            };
        }
        let (step, failure) = match self.next_batch(&website, &mut session) {
            Ok(step) => (step, session.retries.first_failure()),
            Err(error) => (Step::Failed, Some(Failure { error, subject: None })),
        };
        workspace.extension::<FilesLeft>().0.store(0, Ordering::Relaxed);
        if step != Step::Worked {
            session.storage = None;
        }
        if !(self.is_stopped)() {
            website::set_failure(workspace, failure.as_ref())?;
        }
        Ok(step)
    }

    fn due(&self, retries: &mut Retries, queue: Queue, kind: PageKind) -> Result<Vec<Subject>> {
        let count = if kind == PageKind::Parcel {
            FILES_PER_STEP
        } else {
            GOODS_PER_BATCH
        };
        retries.due(self.workspace, queue, kind, count, self.retries_until)
    }

    fn is_recall_due(&self, retries: &mut Retries) -> Result<bool> {
        for kind in RECALL_KINDS {
            if !self.due(retries, Queue::Recalls, kind)?.is_empty() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn next_batch(&self, website: &Website, session: &mut Session) -> Result<Step> {
        if !session.is_verified {
            self.verify_storage(website, session)?;
            return Ok(Step::Worked);
        }
        for kind in RECALL_KINDS {
            if self.upload_from(website, session, Queue::Recalls, kind)? {
                return Ok(Step::Worked);
            }
        }
        if self.search(website, session, Search::Recalled)? {
            return Ok(Step::Worked);
        }
        let shared = transfer::split_errors(self.upload_shared_files(website, session))?;
        for _ in OTHER_QUEUES {
            let (queue, kind) = OTHER_QUEUES[session.turn];
            session.turn = (session.turn + 1) % OTHER_QUEUES.len();
            // Only a parcel's page is blank without the shared files.
            let has_files = shared.is_ok() || queue == Queue::Deletions;
            let is_ready = match kind {
                PageKind::Parcel => has_files && (self.may_read)(SubjectType::Order)?,
                PageKind::Shipment => (self.may_read)(SubjectType::Shipment)?,
                PageKind::Passport | PageKind::ParcelLot => true,
            };
            if is_ready && self.upload_from(website, session, queue, kind)? {
                return Ok(Step::Worked);
            }
        }
        if self.search(website, session, Search::Others)? {
            return Ok(Step::Worked);
        }
        shared.map(|()| Step::Idle)
    }

    /// Returns false if no goods wait to be looked for.
    fn search(&self, website: &Website, session: &mut Session, search: Search) -> Result<bool> {
        let (goods, _) = search.waiting(self.workspace, GOODS_PER_SEARCH)?;
        if goods.is_empty() {
            return Ok(false);
        }
        require_synced(self.workspace)?;
        let storage = self.claim_storage(website, session)?;
        self.stored_pages(&storage).search(website, &goods)?;
        Ok(true)
    }

    const fn stored_pages<'a>(&'a self, storage: &'a Storage) -> StoredPages<'a> {
        StoredPages {
            workspace: self.workspace,
            storage,
            is_stopped: self.is_stopped,
        }
    }

    /// Finds a revoked key, a newer website or an emptied bucket even while no page waits.
    fn verify_storage(&self, website: &Website, session: &mut Session) -> Result<()> {
        let workspace = self.workspace;
        require_synced(workspace)?;
        let was_used = website.edition != website.term || transfer::has_sent_in_term(workspace, website)?;
        if was_used && !marker::exists(&open_storage(workspace)?, self.is_stopped)? {
            return website::renew(workspace, &mut our_website(workspace)?);
        }
        self.claim_storage(website, session)?;
        session.is_verified = true;
        Ok(())
    }

    /// The storage, once its marker allows what was rendered so far.
    fn claim_storage(&self, website: &Website, session: &mut Session) -> Result<Arc<Storage>> {
        let storage = match session.storage.take() {
            Some(storage) => storage,
            None => Arc::new(open_storage(self.workspace)?),
        };
        marker::advance(self.workspace, website, &storage, self.is_stopped)?;
        session.storage = Some(Arc::clone(&storage));
        Ok(storage)
    }

    /// Returns false if nothing in the queue is due.
    fn upload_from(&self, website: &Website, session: &mut Session, queue: Queue, kind: PageKind) -> Result<bool> {
        let subjects = self.due(&mut session.retries, queue, kind)?;
        if subjects.is_empty() {
            return Ok(false);
        }
        require_synced(self.workspace)?;
        let batch = Batch {
            workspace: self.workspace,
            website,
            is_stopped: self.is_stopped,
            queue,
            kind,
        };
        let mut outcomes = Outcomes::new();
        let pages = batch.render(subjects, &mut outcomes).into_iter();
        let (current, erased): (Vec<_>, Vec<_>) = pages.partition(|(_, page)| page.version.is_some());
        let storage = self.claim_storage(website, session)?;
        batch.delete(&storage, &erased, &mut outcomes)?;
        let current = self.stored_pages(&storage).replaceable(kind, current)?;
        let mut is_overtaken =
            || -> Result<bool> { Ok(queue != Queue::Recalls && self.is_recall_due(&mut session.retries)?) };
        batch.upload(&storage, &current, &mut outcomes, &mut is_overtaken)?;
        // If a whole batch of parcels fails, thousands more would follow.
        let is_general = outcomes.len() == FILES_PER_STEP && outcomes.values().all(Option::is_some);
        let general_error = outcomes.values().flatten().next().filter(|_| is_general).cloned();
        for (subject, error) in outcomes {
            session.retries.note(queue, kind, subject, error);
        }
        general_error.map_or(Ok(true), Err)
    }

    /// Uploads what has changed of the files that belong to no page.
    fn upload_shared_files(&self, website: &Website, session: &mut Session) -> Result<()> {
        let workspace = self.workspace;
        let mut files = SiteFiles::for_storage();
        let notices = passports::add_shared_files(workspace, &mut files, website)?;
        parcels::page::online::add_shared_files(workspace, &mut files)?;
        let mut changed = Vec::new();
        for file in files.into_files() {
            if !transfer::was_sent(workspace, website, &file)? {
                changed.push(file);
            }
        }
        if changed.is_empty() {
            return Ok(());
        }
        require_synced(workspace)?;
        let storage = self.claim_storage(website, session)?;
        transfer::forget_sent(workspace, &changed)?;
        transfer::in_parallel(&changed, self.is_stopped, |file, cancel| {
            transfer::send(&storage, file, cancel)?
        })?;
        left_behind::remember(workspace, notices)?;
        transfer::note_sent(workspace, website, changed.iter())
    }
}
