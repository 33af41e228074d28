//! Uploads or deletes some pages of one queue: saves the intent, sends the files, and saves what was read back.

use super::transfer;
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use goods::passport::online::passports;
use goods::passport::online::queue::{FilesLeft, Queue};
use goods::passport::online::uploads::{Page, PageKind};
use goods::passport::storage::client::Storage;
use goods::passport::website::Website;
use goods::site_files::{FileRole, SiteFile};
use ledger::Subject;
use parcels::page::online as parcel_pages;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

/// The files that are sent before a recall can overtake.
pub(super) const FILES_PER_STEP: usize = 64;
/// The files of a page's serial numbers that are sent before other queues get their turn.
const CONSTANT_FILES_PER_BATCH: usize = 1_024;
/// After this long a batch takes no further page, which bounds its memory and the wait of a recall.
const MAX_RENDER_TIME: Duration = Duration::from_millis(500);

/// The pages that were tried, each with its error if it has failed.
pub(super) type Outcomes = BTreeMap<Subject, Option<UserError>>;

pub(super) struct Batch<'a> {
    pub workspace: &'a Workspace,
    pub website: &'a Website,
    pub is_stopped: &'a dyn Fn() -> bool,
    pub queue: Queue,
    pub kind: PageKind,
}

impl Batch<'_> {
    /// Renders the pages of the first of these subjects.
    pub(super) fn render(&self, subjects: Vec<Subject>, outcomes: &mut Outcomes) -> Vec<(Subject, Page)> {
        let started = Instant::now();
        let pending = self.workspace.pending();
        let mut pages = Vec::new();
        for subject in subjects {
            let page = match self.kind {
                PageKind::Passport => passports::page(self.workspace, self.website, &subject),
                PageKind::ParcelLot => parcel_pages::lot_page(self.workspace, &subject),
                PageKind::Parcel => parcel_pages::page(&pending, self.website, &subject),
                PageKind::Shipment => shipping::waybills::live_page::page(&pending, &subject),
            };
            outcomes.insert(subject.clone(), page.as_ref().err().cloned());
            pages.extend(page.ok().map(|page| (subject, page)));
            if started.elapsed() > MAX_RENDER_TIME {
                break;
            }
        }
        pages
    }

    pub(super) fn delete(&self, storage: &Storage, pages: &[(Subject, Page)], outcomes: &mut Outcomes) -> Result<()> {
        if pages.is_empty() {
            return Ok(());
        }
        let mark = match self.kind {
            PageKind::Shipment => shipping::waybills::render::status_page::MARK,
            PageKind::Parcel | PageKind::ParcelLot | PageKind::Passport => parcel_pages::DATA_ID,
        };
        let results = transfer::in_parallel(pages, self.is_stopped, |(_, page), cancel| match &page.erasable_path {
            Some(path) => transfer::delete(storage, path, mark, cancel),
            None => Ok(Ok(())),
        })?;
        let mut deleted = Vec::new();
        for ((subject, _), result) in pages.iter().zip(results) {
            deleted.extend(result.is_ok().then(|| subject.clone()));
            outcomes.insert(subject.clone(), result.err());
        }
        self.kind.forget(self.workspace, &deleted)
    }

    /// Gives up when `is_overtaken` says so. The pages then stay in their queue.
    pub(super) fn upload(
        &self,
        storage: &Storage,
        pages: &[(Subject, Page)],
        outcomes: &mut Outcomes,
        is_overtaken: &mut dyn FnMut() -> Result<bool>,
    ) -> Result<()> {
        let mut uploads = Vec::new();
        let mut files = Vec::new();
        let mut completeness = Vec::new();
        for (subject, page) in pages {
            let mut intent = self.kind.intent(self.workspace, self.website, subject)?;
            intent.erasable_path.clone_from(&page.erasable_path);
            uploads.push((subject.clone(), intent));
            let (due, is_complete) = self.due_files(page)?;
            files.extend(due.into_iter().map(|file| (subject, file)).enumerate());
            completeness.push(is_complete);
        }
        // No page waits for the many files of another.
        files.order_by_key(|(position, _)| *position);
        let files: Vec<(&Subject, &SiteFile)> = files.into_iter().map(|(_, file)| file).collect();
        self.kind.save(self.workspace, &uploads)?;
        for (step, some) in files.chunks(FILES_PER_STEP).enumerate() {
            if step > 0 && ((self.is_stopped)() || is_overtaken()?) {
                return Ok(());
            }
            let left = saturating_u32((files.len() - step * FILES_PER_STEP) as u64);
            self.workspace.extension::<FilesLeft>().0.store(left, Ordering::Relaxed);
            self.send(storage, some, outcomes)?;
        }
        for (((subject, upload), (_, page)), is_complete) in uploads.iter_mut().zip(pages).zip(completeness) {
            let is_shown = (is_complete || self.queue == Queue::Recalls) && !has_failed(outcomes, subject);
            let Some(version) = page.version.as_ref().filter(|_| is_shown) else {
                continue;
            };
            if self.kind == PageKind::Passport {
                passports::remember(self.workspace, self.website, subject, version)?;
            }
            upload.version = Some(version.clone());
            upload.is_complete = is_complete;
        }
        self.kind.save(self.workspace, &uploads)
    }

    /// The files to send now, and whether they complete the page.
    fn due_files<'p>(&self, page: &'p Page) -> Result<(Vec<&'p SiteFile>, bool)> {
        let mut due = Vec::new();
        let mut is_complete = true;
        let mut constant_files = 0;
        // The page itself is written last, and must not wait for the files of its units.
        for file in page.files.iter().rev() {
            let is_constant = file.role == FileRole::Constant;
            if is_constant && (!is_complete || transfer::was_sent(self.workspace, self.website, file)?) {
                continue;
            }
            constant_files += usize::from(is_constant);
            if is_constant && (self.queue == Queue::Recalls || constant_files > CONSTANT_FILES_PER_BATCH) {
                is_complete = false;
            } else {
                due.push(file)
            }
        }
        Ok((due, is_complete))
    }

    fn send(&self, storage: &Storage, files: &[(&Subject, &SiteFile)], outcomes: &mut Outcomes) -> Result<()> {
        let mut files = files.to_vec();
        files.retain(|(subject, _)| !has_failed(outcomes, subject));
        let results = transfer::in_parallel(&files, self.is_stopped, |(_, file), cancel| {
            transfer::send(storage, file, cancel)
        })?;
        let mut constant = Vec::new();
        for ((subject, file), result) in files.into_iter().zip(results) {
            if let Err(error) = result {
                outcomes.insert(subject.clone(), Some(error));
            } else if file.role == FileRole::Constant {
                constant.push(file);
            }
        }
        transfer::note_sent(self.workspace, self.website, constant.into_iter())
    }
}

fn has_failed(outcomes: &Outcomes, subject: &Subject) -> bool {
    outcomes.get(subject).is_some_and(Option::is_some)
}
