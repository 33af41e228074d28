//! Writes the pages as files for any web host, and remembers them, so that a day's run writes only what has changed.
//! A *part* is the file of a shop or lot, which many pages share. A *version* sums up what a file shows, and a file is
//! out of date when its remembered version differs from the present one.

use super::derive::{OUTDATED_LOT, OUTDATED_PAGE};
use super::gaps::GapFinder;
use super::online::{DATA_ID, lot_path};
use super::types::{ParcelSite, ParcelSiteStatus};
use super::{DIRECTORY, SCRIPT, content, is_token, path};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use goods::labels::address::{base_url, require_base_url};
use goods::passport::copy::{CopyVersion, PassportCopy};
use goods::passport::folder_pages::PageGuard;
use goods::passport::online::uploads::PageKind;
use goods::passport::site::add_did_document;
use goods::passport::types::PassportChange;
use goods::passport::{lost_recalls, website};
use goods::site_files::{FileRole, SiteFiles};
use goods::supply_chain::lot_identity::carton_number;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use trade::consumers;
use trade::consumers::types::ConsumerOrder;
use workspace::backup::list_folder;
use workspace::destination::resolve_destination;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// The local store's namespace for the [`Target`].
const SITE: &str = "parcel-site";
/// The namespace for what was written to the target: a hash for each order, a version for each lot, and the shops'
/// parts.
pub(super) const WRITTEN: &str = "parcel-pages";
const SHOPS: &str = "shops";
/// The key that holds the time of the last restore from backup after which the folder was read.
const READ_AFTER_RESTORE: &str = "restored";

/// Where pages are written: a folder, or else an archive, for the website at `base_url`.
#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct Target {
    pub(super) base_url: String,
    folder: Option<String>,
}

/// Where this computer writes pages; `None` if it does not.
pub(super) fn target(workspace: &Workspace) -> Result<Option<Target>> {
    Ok(workspace.local_store.get_as(SITE, &workspace.party().to_string())?)
}

/// Whether this computer writes pages that somebody must upload.
pub(super) fn is_manual(workspace: &Workspace) -> Result<bool> {
    match target(workspace)? {
        Some(target) => Ok(!website::is_connected(workspace, &target.base_url)?),
        None => Ok(false),
    }
}

pub(super) fn status(workspace: &Workspace) -> Result<ParcelSiteStatus> {
    let target = target(workspace)?;
    Ok(ParcelSiteStatus {
        base_url: base_url(workspace)?,
        is_served: goods::passport::printed::is_served(workspace)?,
        folder: target.and_then(|target| target.folder),
    })
}

/// Forgets the target and all that was written there, so that the next run writes every page.
pub(super) fn forget(workspace: &Workspace) -> Result<()> {
    workspace.local_store.clear(SITE)?;
    Ok(workspace.local_store.clear(WRITTEN)?)
}

/// The version of a page with this data. It omits the time of writing, which would make every page differ.
pub(super) fn version(order: &ConsumerOrder, data: &Value) -> Value {
    let text =
        json!([order.shipment, data["parcel"], data["lots"], data["shop"]]).to_string() + &order.page_aliases.concat();
    json!(Hash::of(text.as_bytes()))
}

pub(super) fn current_version(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Value> {
    let parcel = content::parcel(pending, order)?;
    let lots = content::lots(pending, order)?;
    Ok(version(order, &content::data(pending.workspace, order, &parcel, &lots)))
}

/// What the part of a lot shows.
#[derive(Serialize, Deserialize)]
pub(super) struct LotVersion {
    #[serde(flatten)]
    passport: CopyVersion,
    /// A hash of its notices, since our recall of a supplier's lot is not on the ledger. Earlier releases stored none.
    #[serde(default)]
    notices: Option<Hash>,
}

impl LotVersion {
    pub(super) fn new(passport: CopyVersion, notices: &Value) -> Self {
        Self {
            passport,
            notices: Some(Hash::of(notices.to_string().as_bytes())),
        }
    }

    /// A version that matches no real one, so that the lot stays out of date.
    fn outdated(workspace: &Workspace, lot: &Subject) -> Result<Self> {
        Ok(Self::new(CopyVersion::settle(workspace, lot)?, &Value::Null))
    }

    /// How the lot has changed since this version was written, if it has.
    pub(super) fn change(&self, workspace: &Workspace, lot: &Subject) -> Result<Option<PassportChange>> {
        let notices = Value::Object(content::notices(workspace, lot)?).to_string();
        if self.notices.is_some_and(|shown| shown != Hash::of(notices.as_bytes())) {
            return Ok(Some(PassportChange::Recall));
        }
        self.passport.change(workspace, lot)
    }
}

/// Whether a parcel has no page yet, or its page says something else.
pub(super) fn is_outdated(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    match pending.workspace.local_store.get(WRITTEN, order.order.as_str())? {
        Some(written) => Ok(written != current_version(pending, order)?),
        // An order gets its first page once it is shipped.
        None => Ok(order.shipment.is_some() && is_token(&order.sale.page_token)),
    }
}

fn shop_parts(workspace: &Workspace) -> Result<Map<String, Value>> {
    let shops = consumers::shops(workspace)?;
    shops
        .iter()
        .map(|(partner, shop)| Ok((content::part_name(partner), content::shop_part(workspace, shop)?)))
        .collect()
}

pub(super) fn have_shops_changed(workspace: &Workspace) -> Result<bool> {
    Ok(workspace.local_store.get(WRITTEN, SHOPS)? != Some(Value::Object(shop_parts(workspace)?)))
}

/// A part is a script, which unlike JSON also loads when a page is opened from the folder.
fn add_part(files: &mut SiteFiles, name: &str, part: &Value) -> Result<()> {
    // A host may declare any encoding for scripts, but a byte order mark overrules it.
    files.add(&part_path(name), &format!("\u{feff}sealroadParts[\"{name}\"]={part}"))
}

pub(super) fn part_path(name: &str) -> String {
    format!("{DIRECTORY}/{name}.js")
}

/// The part in a script; null if it holds none.
pub(super) fn parse_part(script: &[u8]) -> Value {
    let json = script.splitn(2, |byte| *byte == b'=').nth(1).unwrap_or_default();
    serde_json::from_slice(json).unwrap_or_default()
}

/// Adds an index page. Without one, a host might list the directory and give away the address of every page.
pub(super) fn add_index(files: &mut SiteFiles) -> Result<()> {
    let role = FileRole::Optional {
        mark: DATA_ID.to_owned(),
    };
    files.add_as(role, &format!("{DIRECTORY}/index.html"), &content::html(&json!(null)))
}

pub(super) fn add_script(files: &mut SiteFiles) -> Result<()> {
    files.add(
        &format!("{DIRECTORY}/{SCRIPT}"),
        &format!("\u{feff}{}", content::script()?),
    )
}

/// Adds the parts of all shops, and returns them by name.
pub(super) fn add_shops(workspace: &Workspace, files: &mut SiteFiles) -> Result<Map<String, Value>> {
    let shops = shop_parts(workspace)?;
    shops.iter().try_for_each(|(name, part)| add_part(files, name, part))?;
    Ok(shops)
}

/// Adds the page of a parcel, and returns its version and the lots whose parts it needs.
pub(super) fn add_page(
    pending: &PendingView<'_>,
    files: &mut SiteFiles,
    order: &ConsumerOrder,
) -> Result<(Value, BTreeSet<Subject>)> {
    let parcel = content::parcel(pending, order)?;
    let lots = content::lots(pending, order)?;
    let data = content::data(pending.workspace, order, &parcel, &lots);
    for alias in order.page_aliases.iter().filter(|alias| is_token(alias)) {
        files.add(&path(alias), &content::redirect(&order.sale.page_token))?;
    }
    files.add(&path(&order.sale.page_token), &content::html(&data))?;
    Ok((version(order, &data), lots))
}

/// Adds the part of a lot and its passport.
pub(super) fn add_lot(workspace: &Workspace, files: &mut SiteFiles, lot: &Subject) -> Result<LotVersion> {
    let version = CopyVersion::settle(workspace, lot)?;
    let name = content::part_name(lot);
    let passport = PassportCopy::of(workspace, lot)?;
    let part = content::lot_part(workspace, lot, passport.as_ref())?;
    add_part(files, &name, &part)?;
    if let Some(passport) = passport {
        files.add(&format!("{DIRECTORY}/passport-{name}.html"), &passport.render()?)?;
    }
    Ok(LotVersion::new(version, &part["notices"]))
}

/// Starts the output with the files that all pages need. If the target is new or was emptied, all pages are written
/// again.
fn begin(workspace: &Workspace, wanted: &Target, all: bool) -> Result<SiteFiles> {
    let folder = wanted
        .folder
        .as_deref()
        .map(|out| resolve_destination(workspace, Some(out)));
    let folder = folder.transpose().map_err(|error| error.at("out"))?;
    let is_emptied = folder
        .as_ref()
        .is_some_and(|folder| !folder.join(DIRECTORY).join(SCRIPT).exists());
    let mut files = SiteFiles::new(folder, workspace.clock.now());
    add_index(&mut files)?;
    if all || is_emptied || target(workspace)?.as_ref() != Some(wanted) {
        forget(workspace)?;
        workspace
            .local_store
            .put(SITE, &workspace.party().to_string(), &json!(wanted))?;
    }
    add_script(&mut files)?;
    add_did_document(workspace, &mut files, &wanted.base_url)?;
    Ok(files)
}

/// The lots whose files in the folder differ from what this computer remembers writing. The folder is read once after
/// each restore from backup.
fn forgotten_lots(workspace: &Workspace, files: &SiteFiles) -> Result<Vec<Subject>> {
    let Some(folder) = files.folder().map(|folder| folder.join(DIRECTORY)) else {
        return Ok(Vec::new());
    };
    let restored = workspace.local_store.restored_at()?;
    if workspace.local_store.get_as::<Time>(WRITTEN, READ_AFTER_RESTORE)? == restored {
        return Ok(Vec::new());
    }
    let mut lots = Vec::new();
    for (name, _) in list_folder(&folder)?
        .into_iter()
        .filter(|(name, _)| name.ends_with(".js"))
    {
        let path = folder.join(name);
        let script = std::fs::read(&path).map_err(|error| UserError::file(&path, &error))?;
        let remembered = |lot: &Subject| Ok(workspace.local_store.get(WRITTEN, lot.as_str())?);
        lots.extend(lost_recalls::goods_of_other_version(workspace, &script, remembered)?);
    }
    Ok(lots)
}

/// Writes the pages that are missing or out of date, or `all`, into a folder or else an archive.
pub(super) fn write(workspace: &Workspace, out: Option<&str>, all: bool) -> Result<ParcelSite> {
    let folder = out.map(str::trim).filter(|out| !out.is_empty()).map(str::to_owned);
    let wanted = Target {
        base_url: require_base_url(workspace, None)?,
        folder,
    };
    let mut files = begin(workspace, &wanted, all)?;
    let mut lots = BTreeSet::from_iter(OUTDATED_LOT.subjects(workspace, "any")?);
    lots.extend(forgotten_lots(workspace, &files)?);
    let outdated = OUTDATED_PAGE.subjects(workspace, "any")?;
    let pending = workspace.pending();
    let mut gaps = GapFinder::default();
    let mut written = Vec::new();
    for subject in outdated {
        let Some(order) = consumers::read(&pending, &subject)? else {
            continue;
        };
        let (version, own_lots) = add_page(&pending, &mut files, &order)?;
        written.push((subject.to_string(), version));
        lots.extend(own_lots);
        gaps.add(&order);
    }
    let pages = saturating_u32(written.len() as u64);
    let mut guard = PageGuard::new(workspace, &wanted.base_url)?;
    let mut kept = Vec::new();
    for lot in &lots {
        if guard.allows(&files, lot, &[lot_path(lot)])? {
            let version = add_lot(workspace, &mut files, lot)?;
            written.push((lot.to_string(), json!(version)));
        } else {
            // The published file shows a recall that this computer has lost, so it is kept. The lot stays out of date,
            // and is written once the recall is entered again.
            written.push((lot.to_string(), json!(LotVersion::outdated(workspace, lot)?)));
            kept.push(carton_number(&pending, lot)?);
        }
    }
    let shops = add_shops(workspace, &mut files)?;
    written.push((SHOPS.to_owned(), shops.into()));
    let restored = workspace.local_store.restored_at()?;
    written.extend(restored.map(|time| (READ_AFTER_RESTORE.to_owned(), json!(time))));
    let gaps = gaps.finish(workspace)?;
    let (_, archive) = files.finish("parcel-pages.zip")?;
    PageKind::Parcel.forget_checks(workspace, written.iter().map(|(key, _)| key.clone()))?;
    workspace.local_store.put_all(WRITTEN, written.into_iter())?;
    Ok(ParcelSite {
        base_url: wanted.base_url,
        pages,
        lots: saturating_u32((lots.len() - kept.len()) as u64),
        kept: (!kept.is_empty()).then_some(kept),
        is_unchecked: guard.is_unchecked.then_some(true),
        gaps,
        archive,
    })
}
