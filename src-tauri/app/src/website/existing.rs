//! Reads what the storage holds of goods: before their pages are replaced, and where the ledger may not remember them.

use super::transfer;
use base::error::Result;
use goods::passport::lost_recalls;
use goods::passport::online::uploads::{Page, PageKind};
use goods::passport::online::{passports, search};
use goods::passport::storage::client::Storage;
use goods::passport::website::Website;
use goods::site_files::FileRole;
use ledger::Subject;
use parcels::page::online as parcel_pages;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// Bounds the memory of the files that are read at once.
const FILES_PER_READ: usize = 64;

pub(super) struct StoredPages<'a> {
    pub workspace: &'a Workspace,
    pub storage: &'a Storage,
    pub is_stopped: &'a dyn Fn() -> bool,
}

/// A file that the page of goods may have.
struct Place<'a> {
    goods: &'a Subject,
    kind: PageKind,
    path: String,
}

impl StoredPages<'_> {
    /// Notes the lost recalls in the files that exist, and passes each to `found`.
    fn read(&self, places: &[Place<'_>], mut found: impl FnMut(&Place<'_>, &[u8]) -> Result<()>) -> Result<()> {
        let storage = self.storage;
        for some in places.chunks(FILES_PER_READ) {
            let contents =
                transfer::in_parallel(some, self.is_stopped, |place, cancel| storage.get(&place.path, cancel))?;
            for (place, content) in some.iter().zip(contents) {
                if let Some(content) = content {
                    lost_recalls::note(self.workspace, place.goods, &content)?;
                    found(place, &content)?;
                }
            }
        }
        Ok(())
    }

    /// Leaves out the pages that would remove a recall which the ledger lacks.
    pub(super) fn replaceable(&self, kind: PageKind, pages: Vec<(Subject, Page)>) -> Result<Vec<(Subject, Page)>> {
        if !kind.carries_recalls() {
            return Ok(pages);
        }
        let mut places = Vec::new();
        for (goods, page) in &pages {
            let paths = page.files.iter().filter(|file| file.role == FileRole::Content);
            places.extend(paths.map(|file| Place {
                goods,
                kind,
                path: file.path.clone(),
            }));
        }
        self.read(&places, |_, _| Ok(()))?;
        let mut replaceable = Vec::new();
        for (goods, page) in pages {
            if !lost_recalls::is_kept(self.workspace, &goods)? {
                replaceable.push((goods, page));
            }
        }
        Ok(replaceable)
    }

    /// Looks for the pages of goods at every address that follows from the ledger, and queues those that it finds.
    pub(super) fn search(&self, website: &Website, all_goods: &[Subject]) -> Result<()> {
        let workspace = self.workspace;
        let mut places = Vec::new();
        let mut searched = Vec::new();
        for goods in all_goods {
            // First, so that a recall in between asks for another search.
            let Some((_, reason)) = search::reason(workspace, website, goods)? else {
                continue;
            };
            searched.push((goods.clone(), reason));
            let passports = passports::paths(workspace, goods)?.into_iter();
            let part = goods
                .is_a(SubjectType::Lot)
                .then(|| (PageKind::ParcelLot, parcel_pages::lot_path(goods)));
            let is_trusted = search::newer_at(workspace, goods)?.is_none();
            for (kind, path) in passports.map(|path| (PageKind::Passport, path)).chain(part) {
                if !is_trusted || kind.upload(workspace, goods)?.is_none() {
                    places.push(Place { goods, kind, path });
                }
            }
        }
        self.read(&places, |place, content| {
            search::adopt(workspace, website, place.kind, place.goods, content)
        })?;
        search::finish(workspace, searched)
    }
}
