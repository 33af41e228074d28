//! Writes the requested passports into a folder or an archive, and remembers that they are published.
//!
//! The user uploads the result by hand. Recalls take precedence throughout: what would stop an ordinary page must not
//! keep a warning from consumers.

use super::folder_pages::{self, PageGuard};
use super::online::passports;
use super::online::uploads::PageKind;
use super::published::{self, Entry};
use super::site::{add_passport, add_shared_files, path_of};
use super::types::{PassportSite, PassportSiteRequest};
use super::website;
use super::{await_records, left_behind, moved, notices, page_goods, settle};
use crate::labels;
use crate::labels::address::Address;
use crate::site_files::SiteFiles;
use crate::supply_chain::goods::our_goods;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeSet;
use workspace::destination::resolve_destination;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::signing::review::sign_changes;

/// Writes the requested passports. Other pages in the folder stay.
pub(crate) fn publish(workspace: &Workspace, request: &PassportSiteRequest) -> Result<PassportSite> {
    let base_url = labels::address::require_base_url(workspace, request.base_url.as_deref())?;
    let out = request.out.as_deref().map(str::trim).filter(|out| !out.is_empty());
    let folder = out.map(|out| resolve_destination(workspace, Some(out)).map_err(|error| error.at("out")));
    let mut files = SiteFiles::new(folder.transpose()?, workspace.clock.now());
    let confirmed = await_records(workspace, &[]);
    if let Some(folder) = files.folder() {
        folder_pages::adopt(workspace, folder, &base_url)?;
    }
    let mut wanted = wanted_goods(workspace, request, &base_url)?;
    if let Err(error) = confirmed {
        // A recall must not wait for the validators: its pages go out with a notice, and the other pages stay behind.
        wanted = with_unconfirmed_recalls(workspace, wanted)?;
        if wanted.is_empty() {
            return Err(error);
        }
    }
    save_first_base_url(workspace, &base_url, &wanted)?;
    let mut pages = Vec::new();
    let mut urls = Vec::new();
    let mut needs_error_page = false;
    let mut guard = PageGuard::new(workspace, &base_url)?;
    let mut kept = Vec::new();
    for goods in wanted {
        settle(workspace, &goods)?;
        let address = Address::of(workspace, &goods)?;
        refuse_case_collision(workspace, &address, &base_url)?;
        // The existing page shows a recall that a restore has lost, so it stays and is reported.
        if !guard.allows_passport(&files, &address)? {
            kept.push(address.printed);
            continue;
        }
        let entry = Entry::new(workspace, &address, &base_url)?;
        urls.push(address.url(&base_url, None));
        pages.push((goods, entry));
    }
    let notices = left_behind::add_notices(workspace, &mut files, &base_url, &pages)?;
    for (goods, entry) in &pages {
        let has_all_forwarders = add_passport(workspace, &mut files, &Address::of(workspace, goods)?, entry)?;
        needs_error_page |= !has_all_forwarders;
    }
    add_shared_files(workspace, &mut files, &base_url)?;
    add_apache_settings(&mut files, &base_url)?;
    let (count, archive) = files.finish("passports.zip")?;
    published::remember(workspace, &pages, out)?;
    PageKind::Passport.forget_checks(workspace, pages.iter().map(|(goods, _)| goods.to_string()))?;
    if let Some(website) = website::connected(workspace)? {
        passports::choose_written(workspace, &website)?;
    }
    left_behind::remember(workspace, notices)?;
    let other_sites = published::other_outdated_sites(workspace, &base_url)?;
    Ok(PassportSite {
        urls,
        files: saturating_u32(count as u64),
        needs_error_page,
        other_sites: (!other_sites.is_empty()).then_some(other_sites),
        kept: (!kept.is_empty()).then_some(kept),
        is_unchecked: guard.is_unchecked.then_some(true),
        archive,
    })
}

/// The first publication saves the base URL. One that a colleague has saved may not have arrived here, which must not
/// hold up a recall.
fn save_first_base_url(workspace: &Workspace, base_url: &str, wanted: &[Subject]) -> Result<()> {
    let has_no_base_url = if_on_this_device(labels::address::base_url(workspace))? == Some(None);
    if has_no_base_url && !wanted.is_empty() {
        let change = labels::address::base_url_change(workspace, base_url)?;
        sign_changes(workspace, Vec::from_iter(change))?;
    }
    Ok(())
}

fn with_unconfirmed_recalls(workspace: &Workspace, wanted: Vec<Subject>) -> Result<Vec<Subject>> {
    let mut recalled = Vec::new();
    for goods in wanted {
        if !notices::unconfirmed(workspace, &goods)?.is_empty() {
            recalled.push(goods);
        }
    }
    Ok(recalled)
}

/// The goods that the request names and, if it asks for them, those whose pages on this site are out of date.
fn wanted_goods(workspace: &Workspace, request: &PassportSiteRequest, base_url: &str) -> Result<Vec<Subject>> {
    let with_outdated = request.outdated.unwrap_or(false);
    let mut wanted = Vec::new();
    let mut migrated = Vec::new();
    // Only an update of outdated pages may leave out the subject. Otherwise the empty text is refused.
    if request.subject.is_some() || !with_outdated {
        let goods = our_goods(workspace, request.subject.as_deref().unwrap_or_default())?;
        wanted.push(page_goods(workspace, goods)?);
    }
    for (written, entry) in published::all(workspace)? {
        if !with_outdated || entry.base_url != base_url {
            continue;
        }
        let goods = page_goods(workspace, written.clone())?;
        // Such a page stays as it is, and must not hold up the recall of another.
        if super::lacks_suppliers_recall(workspace, &goods)? {
            continue;
        }
        // A page is due if its lot was replaced, or if it lacks something. Migrated goods get theirs from the alliance.
        if !wanted.contains(&goods) && (goods != written || entry.change(workspace, &goods)?.is_some()) {
            match moved::answering_alliance(workspace, &goods)? {
                Some(_) => migrated.push(goods),
                None => wanted.push(goods),
            }
        }
    }
    // An update that can write nothing must not look like a success.
    if wanted.is_empty()
        && let Some(goods) = migrated.first()
    {
        moved::require_here(workspace, goods)?;
    }
    Ok(wanted)
}

/// Windows and macOS would write two lots whose numbers differ only in case into one directory.
fn refuse_case_collision(workspace: &Workspace, address: &Address, base_url: &str) -> Result<()> {
    let directory = address.directory();
    let collides = |taken: &BTreeSet<String>| taken.iter().any(|other| other.eq_ignore_ascii_case(&directory));
    for (other, entry) in published::all(workspace)? {
        if collides(&entry.directories)
            && entry.base_url == base_url
            && page_goods(workspace, other.clone())? != address.goods
        {
            // It may have given up the GTIN since it was published.
            let other = Address::of(workspace, &other)?;
            if collides(&other.all_directories(workspace)?) {
                return Err(ErrorCode::PassportSameAddress
                    .at("subject")
                    .with("value", other.printed));
            }
        }
    }
    Ok(())
}

/// Sends unknown labels to our error page. Only the directories of labels (GS1 addresses, lots and products) get the
/// setting, so that the rest of a website keeps its own error page.
fn add_apache_settings(files: &mut SiteFiles, base_url: &str) -> Result<()> {
    let settings = format!("ErrorDocument 404 {}/404.html\n", path_of(base_url).unwrap_or_default());
    for directory in ["01", "l", "p"] {
        files.add_unless_foreign(&format!("{directory}/.htaccess"), &settings, "/404.html")?;
    }
    Ok(())
}
