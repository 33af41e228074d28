//! Publishes passports as a static site: a page for each product or lot, and small files for its units.

use super::did_web::did_document;
use super::folder_pages::{self, PageGuard};
use super::online::uploads::PageKind;
use super::online::{passports, website};
use super::page::{PageData, public_evidence};
use super::published::{self, Entry};
use super::site_files::{FileRole, SiteFiles};
use super::types::{PassportSite, PassportSiteRequest};
use super::{await_records, certificate_files, left_behind, moved, notices, our_goods, page_goods, render, settle};
use crate::labels::address::{Address, is_plain_segment};
use crate::serials::list::SerialList;
use crate::{data_sheets, labels, serials};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde_json::json;
use std::collections::BTreeSet;
use systems::supply_chain::records::serial_id;
use systems::{HasSubjectType, SubjectType};
use workspace::destination::resolve_destination;
use workspace::open_ledger::Workspace;
use workspace::reads::if_here;
use workspace::signing::review::sign_changes;

/// Maximum serial numbers of a lot that get a forwarding file each.
const MAX_FORWARDED: u64 = 100_000;
/// Maximum items of a lot, each of which needs its own evidence.
const MAX_ITEMS: usize = 5_000;
/// Ids in each file of a list: a whole subtree.
const IDS_PER_FILE: usize = 256;

/// Forwards `LOT/21/SERIAL` to `LOT/?s=SERIAL`.
const SERIAL_FORWARDER: &str = r#"<!doctype html><meta charset="utf-8"><script>
var m=/^(.*\/01\/\d{14}\/10\/[^/]+)\/21\/([^/]+)/.exec(location.pathname);
if(m)location.replace(location.origin+m[1]+"/?s="+m[2])</script>"#;

/// Forwards from one directory of the site to another, with the query.
fn directory_forwarder(from: &str, to: &str) -> String {
    format!(
        "<!doctype html><meta charset=\"utf-8\"><script>var p=location.pathname;\n\
         location.replace(location.origin+p.slice(0,p.lastIndexOf(\"/{from}\"))+\"/{to}/\"+location.search)</script>"
    )
}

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
        wanted = with_notices(workspace, wanted)?.ok_or(error)?;
    }
    // A colleague's base URL may not have arrived, which must not hold up a recall.
    if if_here(labels::address::base_url(workspace))? == Some(None) && !wanted.is_empty() {
        let change = labels::address::base_url_change(workspace, &base_url)?;
        sign_changes(workspace, Vec::from_iter(change))?;
    }
    let mut pages = Vec::new();
    let mut urls = Vec::new();
    let mut needs_error_page = false;
    let mut guard = PageGuard::new(workspace, &base_url)?;
    let mut kept = Vec::new();
    for goods in wanted {
        settle(workspace, &goods)?;
        let address = Address::of(workspace, &goods)?;
        check_case(workspace, &address, &base_url)?;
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
        needs_error_page |= !add_passport(workspace, &mut files, &Address::of(workspace, goods)?, entry)?;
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

/// The goods whose pages can carry a notice, if there are any. They do not wait for the other pages.
fn with_notices(workspace: &Workspace, wanted: Vec<Subject>) -> Result<Option<Vec<Subject>>> {
    let mut recalled = Vec::new();
    for goods in wanted {
        if !notices::unconfirmed(workspace, &goods)?.is_empty() {
            recalled.push(goods);
        }
    }
    Ok(Some(recalled).filter(|recalled| !recalled.is_empty()))
}

fn wanted_goods(workspace: &Workspace, request: &PassportSiteRequest, base_url: &str) -> Result<Vec<Subject>> {
    let with_outdated = request.outdated == Some(true);
    let mut wanted = Vec::new();
    let mut elsewhere = Vec::new();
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
        if !wanted.contains(&goods) && (goods != written || entry.change(workspace, &goods)?.is_some()) {
            match moved::answering_alliance(workspace, &goods)? {
                Some(_) => elsewhere.push(goods),
                None => wanted.push(goods),
            }
        }
    }
    // An update that can write nothing must not look like a success.
    if let Some(goods) = elsewhere.first().filter(|_| wanted.is_empty()) {
        moved::require_here(workspace, goods)?;
    }
    Ok(wanted)
}

/// Windows and macOS would write two lots whose numbers differ only in case into one directory.
fn check_case(workspace: &Workspace, address: &Address, base_url: &str) -> Result<()> {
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

/// Returns whether every serial number's address has a file.
pub(super) fn add_passport(
    workspace: &Workspace,
    files: &mut SiteFiles,
    address: &Address,
    entry: &Entry,
) -> Result<bool> {
    let goods = &address.goods;
    let directory = address.directory();
    let mut data = PageData::of(workspace, goods)?;
    data.base_url = Some(entry.base_url.clone());
    data.url = Some(address.url(&entry.base_url, None));
    let is_complete = !goods.is_a(SubjectType::Lot) || add_units(workspace, files, address, entry, &mut data)?;
    for (number, file) in data_sheets::publication::unit_files(workspace, goods)? {
        files.add(&format!("{directory}/sheets/{number}.json"), &file)?;
    }
    certificate_files::add_to_site(workspace, files, goods)?;
    // Last, so that a page that is being served never lacks its files.
    files.add(&format!("{directory}/index.html"), &render(&data)?)?;
    for old in entry.directories.iter().filter(|old| **old != directory) {
        files.add(&format!("{old}/index.html"), &directory_forwarder(old, &directory))?;
    }
    Ok(is_complete)
}

/// Adds what proves the units of a lot, and the forwarders of their addresses unless they are too many.
fn add_units(
    workspace: &Workspace,
    files: &mut SiteFiles,
    address: &Address,
    entry: &Entry,
    data: &mut PageData,
) -> Result<bool> {
    let lot = &address.goods;
    let directory = address.directory();
    let series = serials::query::series(workspace, lot)?;
    let items = published::items(workspace, lot)?;
    if items.len() > MAX_ITEMS {
        return Err(ErrorCode::PassportItems.at("subject").with("expected", MAX_ITEMS));
    }
    let count: u64 = series.iter().map(|one| u64::from(one.series.count)).sum();
    let gs1_directories: Vec<&String> = entry
        .directories
        .iter()
        .filter(|path| path.starts_with("01/"))
        .collect();
    let former = labels::former::series(workspace, lot)?;
    let is_forwarded = !gs1_directories.is_empty() && count <= MAX_FORWARDED;
    let mut forwarded = BTreeSet::new();
    for one in &series {
        if let Some(root) = &one.series.root {
            data.has_list_files = true;
            // A list that only a former passphrase opens must not keep a recall from being published.
            if former.contains(one) && serials::query::list(workspace, lot, root)?.is_none() {
                continue;
            }
            let list = match serials::query::require_list(workspace, lot, root) {
                Err(error) if error.code == ErrorCode::DocumentsFormerKey && !entry.recalls.is_empty() => continue,
                list => list?,
            };
            add_list(files, &format!("{directory}/lists/{root}"), &list)?;
        }
        if is_forwarded {
            forwarded.extend(serials::query::numbers(workspace, lot, &one.series)?);
        }
    }
    for item in &items {
        let Some((_, serial)) = serials::query::unit_of(workspace, item)? else {
            continue;
        };
        let path = format!("{directory}/items/{}.json", serial_id(lot, &serial));
        // A notice applies to the item's last file.
        if data.notices.is_empty() {
            files.add(&path, &public_evidence(workspace, item)?.0)?;
        }
        data.has_item_files = true;
        forwarded.insert(serial);
    }
    forwarded.retain(|serial| is_plain_segment(serial));
    for printed in gs1_directories.iter().filter(|_| !forwarded.is_empty()) {
        for serial in &forwarded {
            files.add_as(
                FileRole::Constant,
                &format!("{printed}/21/{serial}/index.html"),
                SERIAL_FORWARDER,
            )?;
        }
        // Otherwise a host might list the directory, and so give away random serial numbers.
        let listing = format!("{printed}/21");
        files.add(
            &format!("{listing}/index.html"),
            &directory_forwarder(&listing, &directory),
        )?;
    }
    Ok(is_forwarded || gs1_directories.is_empty())
}

/// Each file has a run of ids and the path of the first, from which the page derives the path of any of them.
fn add_list(files: &mut SiteFiles, directory: &str, list: &SerialList) -> Result<()> {
    let mut firsts = Vec::new();
    for (number, ids) in list.ids().chunks(IDS_PER_FILE).enumerate() {
        let leaf = list.prove_leaf(number * IDS_PER_FILE);
        firsts.push(leaf.id);
        let part = json!({ "ids": ids, "index": leaf.index, "path": leaf.path });
        files.add_as(
            FileRole::Constant,
            &format!("{directory}/{number}.json"),
            &part.to_string(),
        )?;
    }
    files.add_as(
        FileRole::Constant,
        &format!("{directory}/index.json"),
        &json!(firsts).to_string(),
    )
}

/// Adds the DID document, with which a page confirms its source.
pub fn add_did_document(workspace: &Workspace, files: &mut SiteFiles, base_url: &str) -> Result<()> {
    let document = format!("{:#}\n", did_document(workspace, base_url)?);
    // An old ledger replaces only its own document: the alliance's has the keys that are in use.
    let mark = if moved::is_old_ledger(workspace)? {
        format!("\"{}\"", workspace.party())
    } else {
        "urn:sealroad:".to_owned()
    };
    files.add_unless_foreign("did.json", &document, &mark)?;
    if path_of(base_url).is_none() {
        files.add_unless_foreign(".well-known/did.json", &document, &mark)?;
    }
    Ok(())
}

fn path_of(base_url: &str) -> Option<String> {
    base_url.splitn(4, '/').nth(3).map(|path| format!("/{path}"))
}

/// Adds the DID document and the page for unknown labels. A website's own error page is kept.
pub(super) fn add_shared_files(workspace: &Workspace, files: &mut SiteFiles, base_url: &str) -> Result<()> {
    add_did_document(workspace, files, base_url)?;
    files.add_unless_foreign("404.html", &render(&PageData::default())?, "passport-data")
}

/// Only our directories get them, so that the rest of a website keeps its error page.
fn add_apache_settings(files: &mut SiteFiles, base_url: &str) -> Result<()> {
    let settings = format!("ErrorDocument 404 {}/404.html\n", path_of(base_url).unwrap_or_default());
    for directory in ["01", "l", "p"] {
        files.add_unless_foreign(&format!("{directory}/.htaccess"), &settings, "/404.html")?;
    }
    Ok(())
}
