//! Publishes passports as a static site: a page for each product or lot, and small files for its units.
//!
//! A static host runs no code, so every address on a label needs a file. A *forwarder* is a tiny page that redirects to
//! the passport. A unit is either an item, with its own evidence, or a serial number in a series, which the page may
//! have to prove against the Merkle root of the series' list.

use super::did_web::did_document;
use super::page::{PageData, public_evidence};
use super::published::{self, Entry};
use super::{certificate_files, moved, render};
use crate::data_sheets;
use crate::labels::address::{Address, is_plain_segment};
use crate::site_files::{FileRole, SiteFiles};
use crate::supply_chain::serial_numbers::list::SerialList;
use crate::supply_chain::{former_labels, links, serial_numbers};
use base::error::{ErrorCode, Result};
use serde_json::json;
use std::collections::BTreeSet;
use systems::supply_chain::records::serial_id;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// Maximum serial numbers of a lot that get a forwarding file each.
const MAX_FORWARDED: u64 = 100_000;
/// Maximum items of a lot, each of which needs its own evidence.
const MAX_ITEMS: usize = 5_000;
/// Ids in each file of a list: a whole subtree.
const IDS_PER_FILE: usize = 256;

/// Forwards `LOT/21/SERIAL` to `LOT/?s=SERIAL`. In a GS1 Digital Link, `01` precedes the GTIN, `10` the lot and `21`
/// the serial number.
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

/// Adds the passport of goods, its files and the forwarders from its former addresses. Returns whether every serial
/// number's address has a file; if not, the host's error page must forward the rest.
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
    files.add(&format!("{directory}/index.html"), &render(workspace, &data)?)?;
    for old in entry.directories.iter().filter(|old| **old != directory) {
        files.add(&format!("{old}/index.html"), &directory_forwarder(old, &directory))?;
    }
    Ok(is_complete)
}

/// Adds the files that prove the units of a lot, and a forwarder at each serial number's address. Returns false if
/// there are too many serial numbers for forwarders.
fn add_units(
    workspace: &Workspace,
    files: &mut SiteFiles,
    address: &Address,
    entry: &Entry,
    data: &mut PageData,
) -> Result<bool> {
    let lot = &address.goods;
    let directory = address.directory();
    let series = serial_numbers::series(workspace, lot)?;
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
    let former = former_labels::series(workspace, lot)?;
    // Only a GS1 address has the serial number in its path. Ours has it in the query, which needs no file.
    let is_forwarded = !gs1_directories.is_empty() && count <= MAX_FORWARDED;
    let mut forwarded = BTreeSet::new();
    for one in &series {
        if let Some(root) = &one.series.root {
            data.has_list_files = true;
            // A list that only a former passphrase opens must not keep a recall from being published.
            if former.contains(one) && serial_numbers::list(workspace, lot, root)?.is_none() {
                continue;
            }
            let list = match serial_numbers::require_list(workspace, lot, root) {
                Err(error) if error.code == ErrorCode::DocumentsFormerKey && !entry.recalls.is_empty() => continue,
                list => list?,
            };
            add_list(files, &format!("{directory}/lists/{root}"), &list)?;
        }
        if is_forwarded {
            forwarded.extend(serial_numbers::numbers(workspace, lot, &one.series)?);
        }
    }
    for item in &items {
        let Some((_, serial)) = links::unit_of(workspace, item)? else {
            continue;
        };
        let path = format!("{directory}/items/{}.json", serial_id(lot, &serial));
        // While a recall is unconfirmed, the item's existing file stays and the page's notice applies to it.
        if data.notices.is_empty() {
            files.add(&path, &public_evidence(workspace, item)?.0)?;
        }
        data.has_item_files = true;
        forwarded.insert(serial);
    }
    forwarded.retain(|serial| is_plain_segment(serial));
    if !forwarded.is_empty() {
        for printed in &gs1_directories {
            add_serial_forwarders(files, printed, &directory, &forwarded)?;
        }
    }
    Ok(is_forwarded || gs1_directories.is_empty())
}

/// Forwards the serial numbers under the `printed` address of a lot, whose page is in `directory`.
fn add_serial_forwarders(
    files: &mut SiteFiles,
    printed: &str,
    directory: &str,
    serials: &BTreeSet<String>,
) -> Result<()> {
    let listing = format!("{printed}/21");
    for serial in serials {
        let path = format!("{listing}/{serial}/index.html");
        files.add_as(FileRole::Constant, &path, SERIAL_FORWARDER)?;
    }
    // Otherwise a host might list the directory, and so give away random serial numbers.
    let forwarder = directory_forwarder(&listing, directory);
    files.add(&format!("{listing}/index.html"), &forwarder)
}

/// Splits a list of serial ids into files. Each has a run of ids and the Merkle path of the first, from which the page
/// derives the paths of the others.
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

/// The path of a base URL, such as `/p` of `https://lamps.example/p`.
pub(super) fn path_of(base_url: &str) -> Option<String> {
    base_url.splitn(4, '/').nth(3).map(|path| format!("/{path}"))
}

/// Adds the DID document and the page for unknown labels. A website's own error page is kept.
pub(super) fn add_shared_files(workspace: &Workspace, files: &mut SiteFiles, base_url: &str) -> Result<()> {
    add_did_document(workspace, files, base_url)?;
    files.add_unless_foreign("404.html", &render(workspace, &PageData::default())?, "passport-data")
}
