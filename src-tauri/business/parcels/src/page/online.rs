//! Decides which parcel pages belong on the website and what state they have, and collects their files. What the pages
//! of one lot's parcels share, its passport and recall notices, is a separate file: the lot's *part*.
//! With a connected `Website`, pages are uploaded automatically. Without one, they are *written* as files for a person
//! to upload, and their state is known from reading the public site. Erasing a consumer deletes the page, unless it is
//! *kept*.

use super::site::LotVersion;
use super::{DIRECTORY, SCRIPT, content, is_token, path, site};
use crate::after_sale::erasure::KEPT;
use base::error::Result;
use goods::passport::copy::CopyVersion;
use goods::passport::lost_recalls;
use goods::passport::online::queue::Queue;
use goods::passport::online::types::PageState;
use goods::passport::online::uploads::{Page, PageKind};
use goods::passport::storage::public_site::PublicSite;
use goods::passport::types::PassportChange;
use goods::passport::website::{self, Website};
use goods::site_files::{SiteFiles, embedded_data};
use ledger::Subject;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use trade::consumers::derive::{derived_order, is_consumer_order};
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;

/// The id of a page's data, by which a file is known as a parcel's page.
pub const DATA_ID: &str = "parcel-data";

/// Where an order's page belongs on the website; `None` if its consumer is erased and the page was not kept.
fn wanted_path(workspace: &Workspace, order: Option<&ConsumerOrder>) -> Result<Option<String>> {
    let Some(order) = order else { return Ok(None) };
    let token = &order.sale.page_token;
    let has_page = order.consumer.is_some() || workspace.local_store.get(KEPT, order.order.as_str())?.is_some();
    Ok((has_page && is_token(token)).then(|| path(token)))
}

fn uploaded_path(workspace: &Workspace, order: &Subject) -> Result<Option<String>> {
    Ok(PageKind::Parcel
        .upload(workspace, order)?
        .and_then(|upload| upload.erasable_path))
}

fn is_written(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    Ok(workspace.local_store.get(site::WRITTEN, subject.as_str())?.is_some())
}

/// The orders whose pages this computer has written for a manual upload.
pub fn written(workspace: &Workspace) -> Result<Vec<Subject>> {
    written_of_type(workspace, SubjectType::Order)
}

fn written_of_type(workspace: &Workspace, subject_type: SubjectType) -> Result<Vec<Subject>> {
    let keys = workspace.local_store.newest_keys(site::WRITTEN, u32::MAX)?;
    let subjects = keys.iter().filter_map(|key| key.parse::<Subject>().ok());
    Ok(subjects.filter(|subject| subject.is_a(subject_type)).collect())
}

/// Queues the parts of those lots that have never been uploaded.
fn choose_lots(workspace: &Workspace, website: &Website, lots: impl IntoIterator<Item = Subject>) -> Result<()> {
    let mut intents = Vec::new();
    for lot in lots {
        if PageKind::ParcelLot.upload(workspace, &lot)?.is_none() {
            let intent = PageKind::ParcelLot.intent(workspace, website, &lot)?;
            intents.push((lot, intent));
        }
    }
    PageKind::ParcelLot.save(workspace, &intents)
}

/// Queues the lots of the pages that were uploaded by hand, so that their recalls need not wait for any parcel.
pub fn choose_written_lots(workspace: &Workspace, website: &Website) -> Result<()> {
    if site::target(workspace)?.is_none_or(|target| target.base_url != website.base_url) {
        return Ok(());
    }
    choose_lots(workspace, website, written_of_type(workspace, SubjectType::Lot)?)
}

/// The state of the order's own file, whatever that of its lots' parts.
fn state_without_lots(
    pending: &PendingView<'_>,
    website: Option<&Website>,
    order: &ConsumerOrder,
) -> Result<PageState> {
    let workspace = pending.workspace;
    let subject = &order.order;
    let change = |shown: Value| -> Result<Option<PassportChange>> {
        let current = site::current_version(pending, order)?;
        Ok((shown != current).then_some(PassportChange::Content))
    };
    let wanted = wanted_path(workspace, Some(order))?;
    let uploaded = uploaded_path(workspace, subject)?;
    // An order that is ready to ship gets a page too, since its slip may be printed just before shipping.
    let gets_page = uploaded.is_some() || order.shipment.is_some() || order.stage == ParcelStage::ToShip;
    match website {
        // The page is still online and must be deleted.
        Some(_) if wanted.is_none() && uploaded.is_some() => Ok(PageState::Outdated),
        Some(_) if wanted.is_none() || !gets_page => Ok(PageState::NotPublished),
        // It was never uploaded, or under another address.
        Some(_) if wanted != uploaded => Ok(PageState::Waiting),
        Some(website) => PageKind::Parcel.uploaded_state(workspace, website, subject, &change),
        None => PageKind::Parcel.checked_state(workspace, subject, is_written(workspace, subject)?, &change),
    }
}

/// The state of a lot's part.
pub fn lot_state(workspace: &Workspace, website: Option<&Website>, lot: &Subject) -> Result<PageState> {
    let change = |shown: LotVersion| shown.change(workspace, lot);
    match website {
        Some(website) => PageKind::ParcelLot.uploaded_state(workspace, website, lot, &change),
        None => PageKind::ParcelLot.checked_state(workspace, lot, is_written(workspace, lot)?, &change),
    }
}

/// The state of the page to which an order's packing slip leads.
pub fn state(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<PageState> {
    let website = website::on_labels(pending.workspace)?;
    let mut state = state_without_lots(pending, website.as_ref(), order)?;
    // States are ordered from best to worst. A page that is online, current or not, is only as good as its worst part.
    if state <= PageState::Outdated {
        for lot in content::lots(pending, order)? {
            state = state.max(lot_state(pending.workspace, website.as_ref(), &lot)?);
        }
    }
    Ok(state)
}

/// Queues an order's page for upload or deletion, if a website is connected.
pub(super) fn derive_order(derivation: &Derivation<'_>) -> Result<()> {
    let Some(website) = website::connected(derivation.workspace)? else {
        return Ok(());
    };
    let uploaded = uploaded_path(derivation.workspace, derivation.subject)?;
    if uploaded.is_none() && !is_consumer_order(derivation) {
        return Ok(());
    }
    let order = derived_order(derivation)?;
    let wanted = wanted_path(derivation.workspace, order.as_ref())?;
    // A page that is erased or has changed its address is deleted. Otherwise uploads begin with shipping.
    if uploaded.is_some() && uploaded != wanted {
        PageKind::Parcel.enqueue(derivation, Some(Queue::Deletions))?;
    } else if let Some(order) = order
        && wanted.is_some()
        && (order.shipment.is_some() || uploaded.is_some())
    {
        let state = state_without_lots(derivation.pending, Some(&website), &order)?;
        PageKind::Parcel.enqueue(derivation, Queue::of(state, || Ok(false))?)?;
    }
    Ok(())
}

/// Queues a lot's changed part, if the website has one. A lot with no part, uploaded or written, is not watched.
pub(super) fn derive_lot(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    if PageKind::ParcelLot.upload(workspace, subject)?.is_some()
        && let Some(website) = website::connected(workspace)?
    {
        let state = lot_state(workspace, Some(&website), subject)?;
        let is_recalled = || content::notices(workspace, subject).map(|notices| !notices.is_empty());
        PageKind::ParcelLot.enqueue(derivation, Queue::of(state, is_recalled)?)?;
    } else if !is_written(workspace, subject)? {
        return Ok(());
    }
    PageKind::ParcelLot.relate_origins(derivation)
}

/// The current files of an order's page, whose lots are queued too. There are none if the uploaded page must be
/// deleted.
pub fn page(pending: &PendingView<'_>, website: &Website, subject: &Subject) -> Result<Page> {
    let workspace = pending.workspace;
    let uploaded = uploaded_path(workspace, subject)?;
    let order = consumers::read(pending, subject)?;
    let wanted = wanted_path(workspace, order.as_ref())?;
    // A page at a former address is deleted before the new one is uploaded.
    let is_kept = wanted.is_some() && (uploaded.is_none() || uploaded == wanted);
    let Some(order) = order.filter(|_| is_kept) else {
        return Ok(Page {
            files: Vec::new(),
            version: None,
            erasable_path: uploaded,
        });
    };
    let mut files = SiteFiles::for_storage();
    let (version, lots) = site::add_page(pending, &mut files, &order)?;
    choose_lots(workspace, website, lots)?;
    Ok(Page {
        files: files.into_files(),
        version: Some(version),
        erasable_path: wanted,
    })
}

/// The path of a lot's part on the website.
pub fn lot_path(lot: &Subject) -> String {
    site::part_path(&content::part_name(lot))
}

/// The current files of a lot's part.
pub fn lot_page(workspace: &Workspace, lot: &Subject) -> Result<Page> {
    let mut files = SiteFiles::for_storage();
    let version = site::add_lot(workspace, &mut files, lot)?;
    Ok(Page {
        files: files.into_files(),
        version: Some(json!(version)),
        erasable_path: None,
    })
}

/// Adds the files that all pages need, if the firm has a shop.
pub fn add_shared_files(workspace: &Workspace, files: &mut SiteFiles) -> Result<()> {
    if site::add_shops(workspace, files)?.is_empty() {
        return Ok(());
    }
    site::add_index(files)?;
    site::add_script(files)
}

/// Reads pages from their public addresses, and notes which versions are there.
pub fn check(pending: &PendingView<'_>, base_url: &str, public: &PublicSite, orders: &[ConsumerOrder]) -> Result<()> {
    let workspace = pending.workspace;
    let read = |path: &str| public.read(path, &|| false).map(Option::unwrap_or_default);
    let has_script = !orders.is_empty() && !read(&format!("{DIRECTORY}/{SCRIPT}"))?.is_empty();
    let mut checked_lots = BTreeSet::new();
    for order in orders {
        let data = embedded_data(&read(&path(&order.sale.page_token))?, DATA_ID);
        let is_there = has_script && data["parcel"].is_object();
        let version = is_there.then(|| site::version(order, &data));
        PageKind::Parcel.save_check(workspace, &order.order, base_url, version)?;
        for lot in content::lots(pending, order)? {
            if !is_there || !checked_lots.insert(lot.clone()) {
                continue;
            }
            // A served page holds its parts.
            match data["parts"].get(content::part_name(&lot)) {
                Some(part) => save_lot_check(workspace, base_url, &lot, part)?,
                None => check_lot(workspace, base_url, public, &lot)?,
            }
        }
    }
    Ok(())
}

/// Checks a lot's part on the website, if this computer has written it.
pub fn check_written_lot(workspace: &Workspace, base_url: &str, public: &PublicSite, lot: &Subject) -> Result<()> {
    if is_written(workspace, lot)? {
        check_lot(workspace, base_url, public, lot)
    } else {
        Ok(())
    }
}

fn check_lot(workspace: &Workspace, base_url: &str, public: &PublicSite, lot: &Subject) -> Result<()> {
    let script = public.read(&lot_path(lot), &|| false)?.unwrap_or_default();
    lost_recalls::note(workspace, lot, &script)?;
    save_lot_check(workspace, base_url, lot, &site::parse_part(&script))
}

fn save_lot_check(workspace: &Workspace, base_url: &str, lot: &Subject, part: &Value) -> Result<()> {
    let passport = CopyVersion::shown_by(workspace, lot, &part["passport"])?;
    let version = passport.map(|passport| json!(LotVersion::new(passport, &part["notices"])));
    PageKind::ParcelLot.save_check(workspace, lot, base_url, version)
}
