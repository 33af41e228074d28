//! Replaces the page of a lot that stayed in an old ledger with a notice once a recall affects it (decision 0084).

use super::published;
use super::site_files::SiteFiles;
use crate::core::convert::{escape_html, in_language};
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::i18n::{Language, translate};
use crate::query::label_address::{self, Address};
use crate::query::origins::nearest_origins;
use crate::query::{names, recalls, serials};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::LocalText;

/// The local store's namespace for the pages, by the lot's old subject.
const PAGES: &str = "passport-pages-left-behind";

/// The reason and instruction of each open recall, by its identity.
type Recalls = BTreeMap<String, Vec<LocalText>>;

/// The page of a labelled lot that was not migrated.
#[derive(Serialize, Deserialize)]
pub(super) struct Page {
    number: String,
    name: LocalText,
    base_url: String,
    directories: BTreeSet<String>,
    /// The subjects that the lot and its product would have here.
    goods: Vec<Subject>,
    /// Likewise of all that it was made from.
    origins: Vec<Subject>,
    old_recalls: Recalls,
    /// The recalls that the site shows.
    shown: BTreeSet<String>,
    is_replaced: bool,
}

fn open_recalls(ledger: &Workspace, goods: &[Subject], origins: &[Subject]) -> Result<Recalls> {
    let mut all = Recalls::new();
    for subject in goods.iter().chain(origins) {
        for recall in recalls::direct_recalls(ledger, subject)? {
            let texts = all.entry(recalls::identity(&recall)).or_default();
            // The recall of a material may name its supplier.
            if goods.contains(subject) {
                *texts = vec![recall.reason, recall.instruction];
            }
        }
    }
    Ok(all)
}

/// Notes the page of a lot of `old_ledger`. `here` gives the subject that its goods have after a migration.
pub(crate) fn take_over(
    workspace: &Workspace,
    old_ledger: &Workspace,
    lot: &Subject,
    here: impl Fn(&Subject) -> Result<Subject>,
) -> Result<()> {
    let entry = published::entry(old_ledger, lot)?;
    let base_url = entry.as_ref().map(|entry| entry.base_url.clone());
    let Some(base_url) = base_url.or(label_address::base_url(old_ledger)?) else {
        return Ok(());
    };
    let product = serials::product_of(old_ledger, lot)?.unwrap_or_else(|| lot.clone());
    let (name, goods) = (names::row(old_ledger, &product)?.name, [product, lot.clone()]);
    let mut origins = nearest_origins(old_ledger, lot, usize::MAX)?;
    origins.retain(|origin| !goods.contains(origin));
    let old_recalls = open_recalls(old_ledger, &goods, &origins)?;
    origins.retain(|origin| origin.owner() == lot.owner());
    let is_shown = |recall: &&String| entry.as_ref().is_none_or(|entry| entry.recalls.contains(*recall));
    let (shown, is_replaced) = match workspace.local_store.get_as::<Page>(PAGES, lot.as_str())? {
        Some(known) if known.is_replaced => (known.shown, true),
        _ => (old_recalls.keys().filter(is_shown).cloned().collect(), false),
    };
    let address = Address::of(old_ledger, lot)?;
    let page = Page {
        directories: address.all_directories(old_ledger)?,
        number: address.number,
        goods: goods.iter().map(&here).collect::<Result<_>>()?,
        origins: origins.iter().map(&here).collect::<Result<_>>()?,
        name,
        base_url,
        old_recalls,
        shown,
        is_replaced,
    };
    remember(workspace, vec![(lot.to_string(), page)])
}

/// Stores pages, by the old subjects of their lots.
pub(super) fn remember(workspace: &Workspace, pages: Vec<(String, Page)>) -> Result<()> {
    let entries = pages.into_iter().map(|(lot, page)| (lot, json!(page)));
    Ok(workspace.local_store.put_all(PAGES, entries)?)
}

/// The pages with their open recalls, without the addresses that a passport of this ledger has taken over.
fn all(workspace: &Workspace) -> Result<Vec<(String, Page, Recalls)>> {
    let (mut taken, mut pages) = (BTreeMap::new(), Vec::new());
    for (_, entry) in published::all(workspace)? {
        taken.extend(
            entry
                .directories
                .iter()
                .map(|path| (path.clone(), entry.base_url.clone())),
        );
    }
    for (lot, mut page, _) in workspace.local_store.list_as::<Page>(PAGES)? {
        page.directories.retain(|path| taken.get(path) != Some(&page.base_url));
        if !page.directories.is_empty() {
            let mut open = open_recalls(workspace, &page.goods, &page.origins)?;
            open.extend(page.old_recalls.clone());
            pages.push((lot, page, open));
        }
    }
    Ok(pages)
}

/// For each page that lacks a recall or its end, the nearest goods of this ledger, from which the user can publish.
pub(super) fn outdated(workspace: &Workspace) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for (_, page, open) in all(workspace)? {
        if open.keys().eq(&page.shown) {
            continue;
        }
        for goods in page.goods.into_iter().chain(page.origins) {
            if workspace.node.entry(&goods)?.is_some() {
                found.push(goods);
                break;
            }
        }
    }
    Ok(found)
}

/// Adds the notices of a site, and returns the pages to [`remember`] once it is written.
pub(super) fn add_notices(workspace: &Workspace, files: &mut SiteFiles, base_url: &str) -> Result<Vec<(String, Page)>> {
    let mut written = Vec::new();
    for (lot, mut page, open) in all(workspace)? {
        if page.base_url == base_url && (page.is_replaced || open.keys().ne(&page.shown)) {
            let html = notice(&page, &open);
            for directory in &page.directories {
                files.add(&format!("{directory}/index.html"), &html)?;
            }
            (page.shown, page.is_replaced) = (open.into_keys().collect(), true);
            written.push((lot, page));
        }
    }
    Ok(written)
}

/// It holds no evidence, so it never calls a label genuine or free of recalls.
fn notice(page: &Page, open: &Recalls) -> String {
    let state = if open.is_empty() {
        "passport.notice-ended"
    } else {
        "passport.notice-recalled"
    };
    let sections = [Language::En, Language::Zh, Language::De].map(|language| {
        let texts = [&page.name].into_iter().chain(open.values().flatten());
        let texts: Vec<String> = texts.map(|text| escape_html(in_language(text, language))).collect();
        let heading = escape_html(&translate(language, state, &[("lot", &page.number)]));
        format!(
            "<section lang=\"{}\"><h2>{heading}</h2><p>{}</section>",
            language.tag(),
            texts.join("<p>")
        )
    });
    format!(
        "<!doctype html><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{}</title><body style=\"font-family:sans-serif;max-width:40em;margin:auto;padding:1em\">{}",
        escape_html(&page.number),
        sections.join("<hr>")
    )
}
