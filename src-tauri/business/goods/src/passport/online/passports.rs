//! Decides which passports belong on the website and what state they have, and collects their files.
//!
//! A website is either *connected* (the application uploads to its storage) or uploaded by hand. For the first, a
//! page's state follows from what was uploaded, and for the second from the last check of its public address.

use super::queue::Queue;
use super::types::PageState;
use super::uploads::{Page, PageKind};
use crate::labels::address::{Address, base_url};
use crate::passport::published::{self, Entry};
use crate::passport::storage::public_site::PublicSite;
use crate::passport::types::PassportChange;
use crate::passport::website::{self, Website};
use crate::passport::{journey, left_behind, lost_recalls, moved, page_goods, settle, site};
use crate::site_files::{SiteFiles, embedded_data};
use crate::supply_chain::goods::our_goods;
use crate::supply_chain::lot_identity::{is_void, void_predecessors};
use crate::supply_chain::serial_numbers::is_labelled;
use base::error::Result;
use ledger::Subject;
use serde_json::{Value, json};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;

/// The namespace of the goods that are published whether or not they have labels.
pub(super) const CHOSEN: &str = "website-chosen";
const KIND: PageKind = PageKind::Passport;

/// Publishes the passport of our goods, given by subject or number, and returns the goods that have the page.
pub fn choose(workspace: &Workspace, goods: &str) -> Result<Subject> {
    let goods = page_goods(workspace, our_goods(workspace, goods)?)?;
    moved::require_here(workspace, &goods)?;
    workspace.local_store.put(CHOSEN, goods.as_str(), &json!(true))?;
    Ok(goods)
}

/// The goods whose passports this computer has written for a base URL.
pub fn written(workspace: &Workspace, base_url: &str) -> Result<Vec<Subject>> {
    let all = published::all(workspace)?.into_iter();
    Ok(all
        .filter(|(_, entry)| entry.base_url == base_url)
        .map(|(goods, _)| goods)
        .collect())
}

/// Hands the passports that were written here for a manual upload to the computer that uploads.
pub fn choose_written(workspace: &Workspace, website: &Website) -> Result<()> {
    let mut new = Vec::new();
    for goods in written(workspace, &website.base_url)? {
        if KIND.upload(workspace, &goods)?.is_none() && workspace.local_store.get(CHOSEN, goods.as_str())?.is_none() {
            new.push((goods.to_string(), json!(true)));
        }
    }
    Ok(workspace.local_store.put_all(CHOSEN, new.into_iter())?)
}

/// Whether the passport of goods belongs on the website. Our goods need one if they, or a lot that they replace, were
/// uploaded, chosen or labelled. Void goods only keep a page that was uploaded, and migrated goods get none.
fn is_wanted(pending: &PendingView<'_>, goods: &Subject) -> Result<bool> {
    let workspace = pending.workspace;
    if goods.owner() != Some(workspace.party()) || moved::answering_alliance(workspace, goods)?.is_some() {
        return Ok(false);
    }
    if is_void(pending, goods)? {
        return Ok(KIND.upload(workspace, goods)?.is_some());
    }
    for subject in void_predecessors(pending, goods)?.iter().chain([goods]) {
        if KIND.upload(workspace, subject)?.is_some()
            || workspace.local_store.get(CHOSEN, subject.as_str())?.is_some()
            || is_labelled(workspace, subject)?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

fn uploaded_state(workspace: &Workspace, website: &Website, goods: &Subject) -> Result<PageState> {
    KIND.uploaded_state(workspace, website, goods, &|entry: Entry| {
        let has_moved = journey::has_moved_since(workspace, goods, entry.height)?;
        Ok(entry
            .change(workspace, goods)?
            .or(has_moved.then_some(PassportChange::Content)))
    })
}

/// The state of the page to which a new label of a product, lot or item leads.
pub fn state(workspace: &Workspace, goods: &Subject) -> Result<PageState> {
    let goods = page_goods(workspace, goods.clone())?;
    if let Some(website) = website::on_labels(workspace)? {
        return if is_wanted(&workspace.pending(), &goods)? {
            uploaded_state(workspace, &website, &goods)
        } else {
            Ok(PageState::NotPublished)
        };
    }
    let written_for = published::entry(workspace, &goods)?.map(|entry| entry.base_url);
    let is_written = written_for.is_some() && written_for == base_url(workspace)?;
    KIND.checked_state(workspace, &goods, is_written, &|entry: Entry| {
        entry.change(workspace, &goods)
    })
}

/// Whether a recall affects the goods, their inputs or their items.
pub fn is_recalled(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    let items = published::items(workspace, goods)?;
    Ok(!published::open_recalls(workspace, goods, &items)?.is_empty())
}

/// Queues the passport of the derived goods for upload, and lists it under the goods whose recalls it would show.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    if let Some(website) = website::connected(workspace)?
        && is_wanted(derivation.pending, subject)?
    {
        let state = uploaded_state(workspace, &website, subject)?;
        KIND.enqueue(derivation, Queue::of(state, || is_recalled(workspace, subject))?)?;
    // Without a page or a label, a recall has no passport to reach.
    } else if !published::is_published(workspace, subject)? && !is_labelled(workspace, subject)? {
        return Ok(());
    }
    if is_void(derivation.pending, subject)? {
        Ok(())
    } else {
        KIND.relate_origins(derivation)
    }
}

/// The files at which the storage may hold the passport of goods.
pub fn paths(workspace: &Workspace, goods: &Subject) -> Result<Vec<String>> {
    Address::of(workspace, goods)?.page_paths(workspace)
}

/// The current passport of goods. For a replaced lot it is an empty page, which the uploader treats as deleted.
pub fn page(workspace: &Workspace, website: &Website, goods: &Subject) -> Result<Page> {
    // The lot that replaces another takes over its addresses.
    let successor = page_goods(workspace, goods.clone())?;
    if successor != *goods {
        workspace.local_store.put(CHOSEN, successor.as_str(), &json!(true))?;
        return Ok(Page {
            files: Vec::new(),
            version: None,
            erasable_path: None,
        });
    }
    settle(workspace, goods)?;
    let address = Address::of(workspace, goods)?;
    let pages = [(goods.clone(), Entry::new(workspace, &address, &website.base_url)?)];
    let [(_, entry)] = &pages;
    let mut files = SiteFiles::for_storage();
    left_behind::add_notices(workspace, &mut files, &website.base_url, &pages)?;
    site::add_passport(workspace, &mut files, &address, entry)?;
    Ok(Page {
        files: files.into_files(),
        version: Some(json!(entry)),
        erasable_path: None,
    })
}

/// Notes an uploaded version among the published passports, unless that would hide one on another website.
pub fn remember(workspace: &Workspace, website: &Website, goods: &Subject, version: &Value) -> Result<()> {
    if published::entry(workspace, goods)?.is_none_or(|known| known.base_url == website.base_url) {
        workspace.local_store.put(published::ENTRIES, goods.as_str(), version)?;
    }
    Ok(())
}

/// Adds the files that belong to no passport. Returns what to pass to [`left_behind::remember`] once they are uploaded.
pub fn add_shared_files(
    workspace: &Workspace,
    files: &mut SiteFiles,
    website: &Website,
) -> Result<Vec<(String, Value)>> {
    site::add_shared_files(workspace, files, &website.base_url)?;
    left_behind::add_notices(workspace, files, &website.base_url, &[])
}

/// Reads a passport from its public address, and notes which version is there.
pub fn check(workspace: &Workspace, base_url: &str, site: &PublicSite, goods: &Subject) -> Result<()> {
    let goods = page_goods(workspace, goods.clone())?;
    if goods.owner() != Some(workspace.party()) {
        return Ok(());
    }
    let path = format!("{}/index.html", Address::of(workspace, &goods)?.directory());
    let html = site.read(&path, &|| false)?.unwrap_or_default();
    lost_recalls::note(workspace, &goods, &html)?;
    let shown = Entry::shown_by(workspace, &goods, &embedded_data(&html, "passport-data"))?;
    KIND.save_check(workspace, &goods, base_url, shown.map(|entry| json!(entry)))
}
