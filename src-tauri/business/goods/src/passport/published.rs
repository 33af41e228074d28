//! Remembers which passports this computer has written to a static site, and tells when they are out of date.
//!
//! Each page has an `Entry` with the block height of its evidence and the recalls that it shows. It is out of date if
//! the open recalls differ, or if a record that it would show lies above that height.

use super::types::{PassportChange, PublishedPassport};
use super::website;
use super::{journey, left_behind, lost_recalls, moved, notices, own_product};
use crate::data_sheets::supplied_serials;
use crate::labels::address::Address;
use crate::supply_chain::lot_identity::{is_void, void_predecessors};
use base::error::Result;
use ledger::disclosure::Disclosure;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::projection::{AttestedFacts, NoticeKind};
use systems::{HasSubjectType, KindId, State, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::query::{names, recalls};
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;

/// The local store's namespace for the entries, by subject.
pub(super) const ENTRIES: &str = "passport-pages";
/// The local store's namespace for the folder that was written last.
const FOLDER: &str = "passport-folder";

/// Marks a recall that a page has as a notice, so that the page is renewed once the recall is confirmed.
const AS_NOTICE: &str = "notice ";

/// The goods whose pages are out of date, by the code of their entry on Home.
const OUTDATED: Role = Role::new("outdated-passport", &[SubjectType::Product, SubjectType::Lot]);

/// The kinds that change what a passport shows, apart from recalls.
const SHOWN_KINDS: &[KindId] = &[
    KindId::ProductAmended,
    KindId::Inspected,
    KindId::LotMade,
    KindId::GoodsCorrected,
    KindId::SupplyChainVoided,
    KindId::Published,
    KindId::SeriesMade,
    KindId::Certified,
    KindId::CertificateRevoked,
];

/// The last publication of a product or lot.
#[derive(Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) base_url: String,
    /// Every directory that it has had, since labels with those addresses may exist.
    pub(super) directories: BTreeSet<String>,
    time: Time,
    /// 0 if the page holds evidence of an old ledger, or of blocks that a restore has lost.
    pub(super) height: u64,
    /// Of the goods, their inputs and their items.
    pub(super) recalls: BTreeSet<String>,
    items: usize,
}

/// Marks every page as holding evidence of an old ledger.
pub fn mark_all_outdated(store: &node::LocalStore) -> Result<()> {
    let pages = store.list_as::<Entry>(ENTRIES)?.into_iter();
    let outdated = pages.map(|(goods, page, _)| (goods, serde_json::json!(Entry { height: 0, ..page })));
    Ok(store.put_all(ENTRIES, outdated)?)
}

/// The items of a lot.
pub(super) fn items(workspace: &Workspace, goods: &Subject) -> Result<Vec<Subject>> {
    let mut derived = match workspace.confirmed_state(goods)?.as_deref() {
        Some(State::Lot(lot)) if lot.items > 0 => workspace.node.derived_from(goods)?,
        _ => Vec::new(),
    };
    derived.retain(|one| one.is_a(SubjectType::Item));
    Ok(derived)
}

/// Identifies the open recalls that the page of goods must show. A page is current while this set stays the same.
pub(super) fn open_recalls(workspace: &Workspace, goods: &Subject, items: &[Subject]) -> Result<BTreeSet<String>> {
    let mut all = recalls::collect_recalls(workspace, std::slice::from_ref(goods))?;
    for item in items {
        all.extend(recalls::direct_recalls(workspace, item)?);
    }
    let unconfirmed = notices::unconfirmed(workspace, goods)?;
    let as_notices = unconfirmed.iter().map(|record| format!("{AS_NOTICE}{record}"));
    Ok(all.iter().map(recalls::identity).chain(as_notices).collect())
}

impl Entry {
    /// The entry for a page whose evidence is about to be fetched. Whatever happens in between counts as a change.
    pub(super) fn new(workspace: &Workspace, address: &Address, base_url: &str) -> Result<Self> {
        let goods = &address.goods;
        let directories = address.all_directories(workspace)?;
        let items = items(workspace, goods)?;
        Ok(Self {
            base_url: base_url.to_owned(),
            directories,
            time: workspace.clock.now(),
            height: workspace.height(),
            recalls: open_recalls(workspace, goods, &items)?,
            items: items.len(),
        })
    }

    /// The entry of a page that was read from the web, by its data; `None` if that is no passport of these goods.
    pub(super) fn shown_by(workspace: &Workspace, goods: &Subject, data: &Value) -> Result<Option<Self>> {
        let Ok(file) = Disclosure::parse(data["evidence"].as_str().unwrap_or_default().as_bytes()) else {
            return Ok(None);
        };
        let facts = AttestedFacts::of(&file.statement).ok();
        let Some(facts) = facts.filter(|facts| facts.goods.iter().any(|one| one.subject == *goods)) else {
            return Ok(None);
        };
        let mut entry = Self::new(workspace, &Address::of(workspace, goods)?, "")?;
        let is_of_this_chain =
            file.head.network == workspace.node.network() && !lost_recalls::is_lost(workspace, &file.head)?;
        entry.height = if is_of_this_chain { file.head.height } else { 0 };
        // `new` has assumed that the page shows every open recall. The rest corrects that by what it really holds.
        entry.recalls.retain(|recall| !recall.starts_with(AS_NOTICE));
        for notice in data["notices"].as_array().into_iter().flatten() {
            if let Some(text) = notice.as_str()
                && let Ok(record) = ledger::Record::parse(text.as_bytes())
            {
                entry.recalls.insert(format!("{AS_NOTICE}{}", record.id()));
            }
        }
        // The recalls of withheld inputs have no records here, and can only be counted.
        let stated = facts.notices.iter().filter(|notice| notice.kind == NoticeKind::Recall);
        // The recalls of withheld inputs have no records here, and can only be counted. If the page has too few, the
        // empty set makes `change` report a missing recall.
        if stated.count() < recalls::collect_recalls(workspace, std::slice::from_ref(goods))?.len() {
            entry.recalls.clear();
            return Ok(Some(entry));
        }
        let mut shown = nearest_origins(workspace, goods, usize::MAX)?;
        shown.extend(items(workspace, goods)?);
        for subject in shown.iter().chain([goods]) {
            let records = searches::of_kinds(workspace, subject, &[KindId::Recalled, KindId::RecallEnded])?;
            for stored in records.iter().filter(|stored| stored.height > entry.height) {
                // The page is older than this record. A marker that matches no recall makes `change` report that.
                entry.recalls.insert(format!("before {}", stored.record.id()));
            }
        }
        Ok(Some(entry))
    }

    /// What the page lacks, if anything. A recall or its end takes precedence over other changes. The content is out of
    /// date if items were added, the evidence is of another chain (height 0), or something shown has changed.
    pub(super) fn change(&self, workspace: &Workspace, goods: &Subject) -> Result<Option<PassportChange>> {
        let items = items(workspace, goods)?;
        if open_recalls(workspace, goods, &items)? != self.recalls {
            return Ok(Some(PassportChange::Recall));
        }
        let mut has_changed = items.len() != self.items
            || self.height == 0
            || if_on_this_device(supplied_serials::are_corrected(workspace, goods))? == Some(true)
            || journey::is_corrected_since(workspace, goods, self.height)?;
        for subject in [Some(goods.clone()), own_product(workspace, goods)?].iter().flatten() {
            let entry = workspace.node.entry(subject)?;
            if entry.is_some_and(|entry| entry.changed > self.height) {
                has_changed |= self.predates_any(workspace, subject, SHOWN_KINDS)?;
            }
        }
        // The page also shows the origins of the inputs, and that they were corrected.
        for input in nearest_origins(workspace, goods, usize::MAX)? {
            if !has_changed && input.is_a(SubjectType::Lot) {
                has_changed = self.predates_any(workspace, &input, &[KindId::GoodsCorrected])?;
            }
        }
        Ok(has_changed.then_some(PassportChange::Content))
    }

    /// Whether the subject has a record of these kinds that is newer than the page.
    fn predates_any(&self, workspace: &Workspace, subject: &Subject, kinds: &[KindId]) -> Result<bool> {
        let records = searches::of_kinds(workspace, subject, kinds)?;
        Ok(records.iter().any(|stored| stored.height > self.height))
    }

    pub(super) fn view(&self, workspace: &Workspace, goods: &Subject) -> Result<PublishedPassport> {
        Ok(PublishedPassport {
            url: Address::of(workspace, goods)?.url(&self.base_url, None),
            time: self.time.to_string(),
            outdated: self.change(workspace, goods)?,
        })
    }
}

pub(super) fn entry(workspace: &Workspace, goods: &Subject) -> Result<Option<Entry>> {
    Ok(workspace.local_store.get_as(ENTRIES, goods.as_str())?)
}

/// Whether this computer has published the passport of goods.
pub fn is_published(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    Ok(entry(workspace, goods)?.is_some())
}

/// Our entries. The sample's firms share one store.
pub(super) fn all(workspace: &Workspace) -> Result<Vec<(Subject, Entry)>> {
    let stored = workspace.local_store.list_as::<Entry>(ENTRIES)?.into_iter();
    let parsed = stored.filter_map(|(key, entry, _)| Some((key.parse::<Subject>().ok()?, entry)));
    Ok(parsed
        .filter(|(goods, _)| goods.owner() == Some(workspace.party()))
        .collect())
}

/// Notes that pages were written, into a folder or else an archive.
pub(super) fn remember(workspace: &Workspace, pages: &[(Subject, Entry)], folder: Option<&str>) -> Result<()> {
    let entries = pages.iter().map(|(goods, entry)| (goods.to_string(), json!(entry)));
    workspace.local_store.put_all(ENTRIES, entries)?;
    // The address of a replaced lot forwards to its successor's page, so it needs no entry of its own.
    for (goods, page) in pages {
        for old in void_predecessors(&workspace.pending(), goods)? {
            if entry(workspace, &old)?.is_some_and(|known| known.base_url == page.base_url) {
                workspace.local_store.delete(ENTRIES, old.as_str())?;
            }
        }
    }
    Ok(workspace.local_store.put(FOLDER, "last", &json!(folder))?)
}

/// Takes over the page that migrated goods had on their old ledger, as one that is out of date. If they have a page
/// here already, that is out of date if `has_changed`.
pub fn take_over(
    workspace: &Workspace,
    goods: &Subject,
    old_ledger: &Workspace,
    old: &Subject,
    has_changed: bool,
) -> Result<()> {
    let page = match entry(workspace, goods)? {
        Some(here) => has_changed.then_some(here),
        None => entry(old_ledger, old)?,
    };
    let Some(page) = page else { return Ok(()) };
    let folder = last_folder(workspace)?.or(last_folder(old_ledger)?);
    remember(
        workspace,
        &[(goods.clone(), Entry { height: 0, ..page })],
        folder.as_deref(),
    )
}

pub(super) fn last_folder(workspace: &Workspace) -> Result<Option<String>> {
    let stored = workspace.local_store.get(FOLDER, "last")?;
    Ok(stored.and_then(|stored| stored.as_str().map(str::to_owned)))
}

/// The base URLs, apart from this one, under which a page lacks a recall or its end.
pub(super) fn other_outdated_sites(workspace: &Workspace, base_url: &str) -> Result<Vec<String>> {
    let mut sites: BTreeSet<String> = left_behind::outdated(workspace)?
        .into_iter()
        .map(|(site, _)| site)
        .collect();
    for (goods, entry) in all(workspace)? {
        if entry.base_url != base_url && matches!(entry.change(workspace, &goods)?, Some(PassportChange::Recall)) {
            sites.insert(entry.base_url);
        }
    }
    sites.remove(base_url);
    Ok(Vec::from_iter(sites))
}

/// The entry of a page that is uploaded by hand; `None` if its site has connected storage.
fn manual_entry(workspace: &Workspace, goods: &Subject) -> Result<Option<Entry>> {
    match entry(workspace, goods)? {
        Some(page) if website::is_connected(workspace, &page.base_url)? => Ok(None),
        page => Ok(page),
    }
}

/// What the page of goods lacks. If they replace a lot whose page does not forward to theirs yet, that page is judged.
fn change_of(pending: &PendingView<'_>, goods: &Subject) -> Result<Option<PassportChange>> {
    let workspace = pending.workspace;
    for old in void_predecessors(pending, goods)? {
        if let Some(page) = manual_entry(workspace, &old)?
            && !is_void(pending, goods)?
        {
            return Entry { height: 0, ..page }.change(workspace, goods);
        }
    }
    manual_entry(workspace, goods)?.map_or(Ok(None), |page| page.change(workspace, goods))
}

/// Lists a product or lot of ours if its published page is out of date.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    // Home does not ask for a page that must not be written: one of migrated goods, or one with a lost recall.
    if let Some(change) = change_of(derivation.pending, subject)?
        && moved::answering_alliance(workspace, subject)?.is_none()
        && !lost_recalls::is_kept(workspace, subject)?
    {
        let code = match change {
            PassportChange::Recall => "passport-recall",
            PassportChange::Content => "passport-outdated",
        };
        derivation.relate(OUTDATED, code);
    }
    Ok(())
}

/// Adds an entry for the pages that lack a recall or its end, and one for the others that are out of date.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if let Some(url) = super::folder_pages::unread_website(workspace)? {
        home.now
            .insert(0, home_entry("website-unread", None, None, &[("url", url)]));
    }
    let mut former = left_behind::outdated(workspace)?;
    // Connected storage gets the notices of former pages without the user.
    if let Some(website) = website::connected(workspace)? {
        former.retain(|(base_url, _)| *base_url != website.base_url);
    }
    for (code, former, column) in [
        ("passport-recall", former, &mut home.now),
        ("passport-outdated", Vec::new(), &mut home.watch),
    ] {
        let page = OUTDATED.page(workspace, code, 0, 1)?;
        let first = page.rows.first().map(|related| &related.subject);
        if let Some(first) = first.or_else(|| former.first().map(|(_, goods)| goods)) {
            let count = [("count", (page.total as usize + former.len()).to_string())];
            column.insert(0, home_entry(code, Some(names::row(workspace, first)?), None, &count));
        }
    }
    Ok(())
}
