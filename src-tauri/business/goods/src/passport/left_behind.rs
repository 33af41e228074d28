//! Replaces the page of a lot that stayed in an old ledger with a notice once a recall affects it (decision 0084).
//!
//! A firm that migrates to an alliance may leave labelled lots behind. Their labels still lead to the old pages, which
//! this ledger cannot prove. The notice is a plain page with the lot's name and its open recalls.

use super::former_pages::{self, Page, Pages, Recalls};
use super::published::{self, Entry};
use crate::labels;
use crate::labels::address::{Address, LabelData};
use crate::site_files::SiteFiles;
use crate::supply_chain::links;
use base::convert::{escape_html, in_language};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use ledger::Subject;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path};
use systems::shared::goods::LocalText;
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::query::{names, recalls};

/// The local store's namespace for the recalls on each notice that this computer has written, by the lot's old subject.
const NOTICES: &str = "passport-notices";

/// The open recalls of goods and their origins. Only those of the goods themselves come with their texts.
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

/// The page of a lot of `old_ledger`; `None` if the firm had no web address. `here` gives the subject that its goods
/// have after a migration.
pub fn page_of(
    old_ledger: &Workspace,
    lot: &Subject,
    here: impl Fn(&Subject) -> Result<Subject>,
) -> Result<Option<Page>> {
    let entry = published::entry(old_ledger, lot)?;
    let base_url = entry.as_ref().map(|entry| entry.base_url.clone());
    let Some(base_url) = base_url.or(labels::address::base_url(old_ledger)?) else {
        return Ok(None);
    };
    let product = links::product_of(old_ledger, lot)?.unwrap_or_else(|| lot.clone());
    let name = names::row(old_ledger, &product)?.name;
    let goods = [product, lot.clone()];
    let mut origins = nearest_origins(old_ledger, lot, usize::MAX)?;
    origins.retain(|origin| !goods.contains(origin));
    let old_recalls = open_recalls(old_ledger, &goods, &origins)?;
    // Only the firm's own goods migrate, so only they can be recalled under a new subject.
    origins.retain(|origin| origin.owner() == lot.owner());
    // Without an entry nothing says that the page lacks a recall, so it counts as showing them all.
    let is_shown = |recall: &&String| entry.as_ref().is_none_or(|entry| entry.recalls.contains(*recall));
    let shown = old_recalls.keys().filter(is_shown).cloned().collect();
    let address = Address::of(old_ledger, lot)?;
    Ok(Some(Page {
        directories: address.all_directories(old_ledger)?,
        number: address.number,
        goods: goods.iter().map(&here).collect::<Result<_>>()?,
        origins: origins.iter().map(&here).collect::<Result<_>>()?,
        name,
        base_url,
        old_recalls,
        shown,
    }))
}

fn recalls_of(workspace: &Workspace, page: &Page) -> Result<Recalls> {
    let mut open = open_recalls(workspace, &page.goods, &page.origins)?;
    open.extend(page.old_recalls.clone());
    Ok(open)
}

/// A page with a recall of the old ledger keeps its address. A passport of this ledger must not take that address over,
/// because it would not show the recall.
fn keeps_address(page: &Page) -> bool {
    !page.old_recalls.is_empty()
}

/// A page as it should be on the static site.
struct SitePage<'a> {
    lot: &'a str,
    page: &'a Page,
    directories: Vec<&'a String>,
    open: Recalls,
    /// Whether it lacks a recall or its end, as far as this computer knows.
    is_outdated: bool,
    /// Whether a notice is written in its place. A page that has become a notice stays one.
    needs_notice: bool,
}

/// The former pages as they should be on the site. An address is left out if a passport of this ledger has taken it
/// over, or if one of the `new` passports is about to.
fn site_pages<'a>(workspace: &Workspace, pages: &'a Pages, new: &[(Subject, Entry)]) -> Result<Vec<SitePage<'a>>> {
    if pages.is_empty() {
        return Ok(Vec::new());
    }
    let entries = published::all(workspace)?;
    let mut taken = BTreeMap::new();
    let mut found = Vec::new();
    for (_, entry) in entries.iter().chain(new) {
        taken.extend(entry.directories.iter().map(|path| (path.as_str(), &entry.base_url)));
    }
    for (lot, page) in pages {
        let is_taken = |path: &String| taken.get(path.as_str()) == Some(&&page.base_url);
        let mut directories: Vec<&String> = page.directories.iter().collect();
        directories.retain(|path| keeps_address(page) || !is_taken(path));
        if directories.is_empty() {
            continue;
        }
        let open = recalls_of(workspace, page)?;
        let written = workspace.local_store.get_as::<BTreeSet<String>>(NOTICES, lot)?;
        let is_outdated = match &written {
            Some(shown) => open.keys().ne(shown),
            // Still the old passport, unless one of this ledger has overwritten it and so hidden its recall.
            None => open.keys().ne(&page.shown) || directories.iter().copied().any(is_taken),
        };
        found.push(SitePage {
            lot,
            page,
            directories,
            open,
            is_outdated,
            needs_notice: is_outdated || written.is_some(),
        });
    }
    Ok(found)
}

/// For each page that lacks a recall or its end, its base URL and the nearest goods of this ledger, from which the user
/// can publish.
pub(super) fn outdated(workspace: &Workspace) -> Result<Vec<(String, Subject)>> {
    let pages = match former_pages::load(workspace) {
        // A key without a mandate for goods cannot read the pages. Publishing and a recall's review report that.
        Err(error) if error.code == ErrorCode::DetailsNotHere => return Ok(Vec::new()),
        pages => pages?,
    };
    let mut found = Vec::new();
    for SitePage { page, is_outdated, .. } in site_pages(workspace, &pages, &[])? {
        if !is_outdated {
            continue;
        }
        for goods in page.goods.iter().chain(&page.origins) {
            if workspace.node.entry(goods)?.is_some() {
                found.push((page.base_url.clone(), goods.clone()));
                break;
            }
        }
    }
    Ok(found)
}

/// Adds the notices of a site before its `new` passports, and returns what to [`remember`] once it is written.
pub(super) fn add_notices(
    workspace: &Workspace,
    files: &mut SiteFiles,
    base_url: &str,
    new: &[(Subject, Entry)],
) -> Result<Vec<(String, Value)>> {
    let pages = former_pages::load(workspace)?;
    let mut written = Vec::new();
    for due in site_pages(workspace, &pages, new)? {
        if due.page.base_url == base_url && due.needs_notice {
            let html = notice(due.page, &due.open, "passport.notice-ended");
            for directory in due.directories {
                require_relative(directory)?;
                files.add(&format!("{directory}/index.html"), &html)?;
            }
            written.push((due.lot.to_owned(), json!(Vec::from_iter(due.open.keys()))));
        }
    }
    Ok(written)
}

/// Refuses a path that leads outside the site. The directory's name comes from another computer.
fn require_relative(directory: &str) -> Result<()> {
    let mut parts = Path::new(directory).components().peekable();
    if parts.peek().is_some() && parts.all(|part| matches!(part, Component::Normal(_))) {
        Ok(())
    } else {
        Err(ErrorCode::FileNameReserved.with("path", directory))
    }
}

/// Notes that notices were written.
pub fn remember(workspace: &Workspace, notices: Vec<(String, Value)>) -> Result<()> {
    Ok(workspace.local_store.put_all(NOTICES, notices.into_iter())?)
}

/// The notice with which `passport serve` answers a label, which may also lead to a passport of this ledger.
pub(crate) fn served(workspace: &Workspace, label: &LabelData, has_passport: bool) -> Result<Option<String>> {
    if !workspace.is_alliance() {
        return Ok(None);
    }
    let pages = former_pages::load(workspace)?;
    let mut found = None;
    let mut open = Recalls::new();
    for page in pages.values() {
        if label.names_lot(&page.number, &page.directories) && (!has_passport || keeps_address(page)) {
            open.extend(recalls_of(workspace, page)?);
            found = Some(page);
        }
    }
    Ok(found.map(|page| notice(page, &open, "passport.notice-earlier")))
}

/// The notice of a former page. It holds no evidence, so it never calls a label genuine or free of recalls. `otherwise`
/// is the message key of its heading if no recall is open.
fn notice(page: &Page, open: &Recalls, otherwise: &str) -> String {
    let state = if open.is_empty() {
        otherwise
    } else {
        "passport.notice-recalled"
    };
    let texts: Vec<&LocalText> = [&page.name].into_iter().chain(open.values().flatten()).collect();
    notice_html(state, &page.number, &texts)
}

/// A page in all languages, headed by the message `state`.
pub(super) fn notice_html(state: &str, number: &str, texts: &[&LocalText]) -> String {
    let sections = [Language::En, Language::Zh, Language::De].map(|language| {
        let texts: Vec<String> = texts
            .iter()
            .map(|text| escape_html(in_language(text, language)))
            .collect();
        let heading = escape_html(&translate(language, state, &[("lot", number)]));
        format!(
            "<section lang=\"{}\"><h2>{heading}</h2><p>{}</section>",
            language.tag(),
            texts.join("<p>")
        )
    });
    format!(
        "<!doctype html><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{}</title><body style=\"font-family:sans-serif;max-width:40em;margin:auto;padding:1em\">{}",
        escape_html(number),
        sections.join("<hr>")
    )
}
