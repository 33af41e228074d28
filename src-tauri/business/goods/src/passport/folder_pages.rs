//! Reads the pages that a site's folder holds already. After a restore this computer may not remember them, or they may
//! be newer than its ledger.
//!
//! To *adopt* a page is to remember it as published, so that it is renewed when its goods are recalled. A *lost recall*
//! is one that a page shows and the restored ledger lacks; such a page is not overwritten.

use super::lost_recalls::{self, PublishedEvidence};
use super::published::{self, Entry};
use super::storage::public_site::PublicSite;
use super::website;
use crate::labels::address::{Address, base_url};
use crate::site_files::{SiteFiles, embedded_data};
use base::error::{Result, UserError};
use ledger::{Subject, Time};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;
use workspace::backup::{list_folder, restores};
use workspace::open_ledger::Workspace;

/// The local store's namespace that says, for each folder or site, after which restore all its pages were last read.
const READ: &str = "passport-folder-read";
/// The directories of single units, which hold no passport. `21` is GS1's application identifier of a serial number.
const UNIT_DIRECTORIES: [&str; 3] = ["21", "lists", "items"];

/// Adds `directory` and its subdirectories to `found`, as far as they hold a page.
fn add_page_directories(folder: &Path, directory: &str, found: &mut Vec<String>) -> Result<()> {
    // Below `10`, GS1's identifier of a lot, each name is a lot number, even if it is `21` or `items`.
    let holds_lots = directory.ends_with("/10");
    for (name, data) in list_folder(&folder.join(directory))? {
        if name == "index.html" {
            found.push(directory.to_owned());
        } else if data.is_dir() && (holds_lots || !UNIT_DIRECTORIES.contains(&name.as_str())) {
            add_page_directories(folder, &format!("{directory}/{name}"), found)?;
        }
    }
    Ok(())
}

/// Notes the lost recalls in the files of the items of a page.
fn read_items(workspace: &Workspace, goods: &Subject, directory: &Path) -> Result<()> {
    let items = directory.join("items");
    if items.is_dir() {
        for (name, _) in list_folder(&items)? {
            let path = items.join(name);
            let content = std::fs::read(&path).map_err(|error| UserError::file(&path, &error))?;
            lost_recalls::note(workspace, goods, &content)?;
        }
    }
    Ok(())
}

/// Remembers a page of goods that the ledger has, so that it follows their recalls.
fn adopt_page(workspace: &Workspace, directory: &Path, base_url: &str) -> Result<()> {
    let path = directory.join("index.html");
    let content = std::fs::read(&path).map_err(|error| UserError::file(&path, &error))?;
    let Some(shown) = PublishedEvidence::read(workspace, &content) else {
        return Ok(());
    };
    let goods = &shown.file.statement.about;
    if goods.owner() != Some(workspace.party()) || workspace.confirmed_state(goods)?.is_none() {
        return Ok(());
    }
    lost_recalls::note(workspace, goods, &content)?;
    read_items(workspace, goods, directory)?;
    let known = published::entry(workspace, goods)?;
    let remembered = |_: &Subject| Ok(known.as_ref().map(|entry| json!(entry)));
    let is_other = lost_recalls::goods_of_other_version(workspace, &content, remembered)?.is_some();
    let data = embedded_data(&content, "passport-data");
    // Adopt a version that we do not remember, if it was written for this site. Goods have only one entry, so one for
    // another site must not be overwritten.
    if is_other
        && known.is_none_or(|known| known.base_url == base_url)
        && data["base_url"] == base_url
        && let Some(mut entry) = Entry::shown_by(workspace, goods, &data)?
    {
        base_url.clone_into(&mut entry.base_url);
        workspace
            .local_store
            .put(published::ENTRIES, goods.as_str(), &json!(entry))?;
    }
    Ok(())
}

/// Reads the pages that this computer does not remember, and once after each restore all of them.
pub(super) fn adopt(workspace: &Workspace, folder: &Path, base_url: &str) -> Result<()> {
    let key = folder.display().to_string();
    let restored = workspace.local_store.restored_at()?;
    let is_read = workspace.local_store.get_as::<Time>(READ, &key)? == restored;
    let entries = published::all(workspace)?;
    let mut remembered = BTreeSet::new();
    if is_read {
        remembered.extend(entries.into_iter().flat_map(|(_, entry)| entry.directories));
    }
    let mut directories = Vec::new();
    // The roots of label addresses: `01` for goods with a GTIN, and `l` and `p` for lots and products without one.
    for top in ["01", "l", "p"].into_iter().filter(|top| folder.join(top).is_dir()) {
        add_page_directories(folder, top, &mut directories)?;
    }
    for directory in directories.iter().filter(|directory| !remembered.contains(*directory)) {
        adopt_page(workspace, &folder.join(directory), base_url)?;
    }
    if !is_read && let Some(restored) = restored {
        workspace.local_store.put(READ, &key, &json!(restored))?;
    }
    Ok(())
}

/// After a restore, reads the folder that was written last, so that its recalls are named before anybody publishes.
pub fn adopt_after_restore(workspace: &Workspace) -> Result<()> {
    let restored = workspace.local_store.restored_at()?;
    if let (Some(folder), Some(base_url)) = (published::last_folder(workspace)?, base_url(workspace)?)
        && workspace.local_store.get_as::<Time>(READ, &folder)? != restored
        && Path::new(&folder).is_dir()
    {
        adopt(workspace, Path::new(&folder), &base_url)?;
    }
    Ok(())
}

/// The address of a site that is uploaded by hand, if a restore has left no folder that shows its recalls.
pub(super) fn unread_website(workspace: &Workspace) -> Result<Option<String>> {
    if restores::lost_periods(workspace)?.is_empty() || website::connected(workspace)?.is_some() {
        return Ok(None);
    }
    let has_folder = published::last_folder(workspace)?.is_some_and(|folder| Path::new(&folder).is_dir());
    let Some(base_url) = base_url(workspace)?.filter(|_| !has_folder) else {
        return Ok(None);
    };
    let store = &workspace.local_store;
    // Due once after each restore, and only if any page is remembered, since a website cannot be listed.
    let is_due = store.get_as::<Time>(READ, &base_url)? != store.restored_at()? && store.count(published::ENTRIES)? > 0;
    Ok(is_due.then_some(base_url))
}

/// After a restore, reads the remembered passports from a site that is uploaded by hand, and notes the recalls in them
/// that the ledger lacks.
pub fn read_website(workspace: &Workspace) -> Result<()> {
    let Some(base_url) = unread_website(workspace)? else {
        return Ok(());
    };
    let site = PublicSite::new(workspace, &base_url)?;
    for (goods, entry) in published::all(workspace)? {
        if entry.base_url == base_url
            && let Some(directory) = entry.directories.first()
            && let Some(content) = site.read(&format!("{directory}/index.html"), &|| false)?
        {
            lost_recalls::note(workspace, &goods, &content)?;
        }
    }
    let store = &workspace.local_store;
    match store.restored_at()? {
        Some(restored) => Ok(store.put(READ, &base_url, &json!(restored))?),
        None => Ok(store.delete(READ, &base_url)?),
    }
}

/// Reads each page before it is replaced, so that a recall which only the page still has is not overwritten.
pub struct PageGuard<'a> {
    workspace: &'a Workspace,
    /// The site on the web. It supplies the pages if the folder was lost with the former computer, or if an archive is
    /// written.
    public: Option<PublicSite>,
    /// Whether that site did not answer.
    pub is_unchecked: bool,
}

impl<'a> PageGuard<'a> {
    /// It asks the web only on a ledger that has lost blocks.
    pub fn new(workspace: &'a Workspace, base_url: &str) -> Result<Self> {
        let asks_web = !restores::lost_periods(workspace)?.is_empty();
        let public = asks_web.then(|| PublicSite::new(workspace, base_url).ok());
        Ok(Self {
            workspace,
            is_unchecked: matches!(public, Some(None)),
            public: public.flatten(),
        })
    }

    /// Whether these files of goods may be replaced.
    pub fn allows(&mut self, files: &SiteFiles, goods: &Subject, paths: &[String]) -> Result<bool> {
        for path in paths {
            if let Some(content) = files.existing(path)?.or_else(|| self.read_public(path)) {
                lost_recalls::note(self.workspace, goods, &content)?;
            }
        }
        Ok(!lost_recalls::is_kept(self.workspace, goods)?)
    }

    /// Like [`Self::allows`], for the passport of goods at all its addresses.
    pub(super) fn allows_passport(&mut self, files: &SiteFiles, address: &Address) -> Result<bool> {
        if let Some(folder) = files.folder() {
            read_items(self.workspace, &address.goods, &folder.join(address.directory()))?;
        }
        self.allows(files, &address.goods, &address.page_paths(self.workspace)?)
    }

    /// After one failure it asks no more, so that an unreachable site costs one wait.
    fn read_public(&mut self, path: &str) -> Option<Vec<u8>> {
        let read = self.public.as_ref()?.read(path, &|| false);
        if read.is_err() {
            self.public = None;
            self.is_unchecked = true;
        }
        read.ok().flatten()
    }
}
