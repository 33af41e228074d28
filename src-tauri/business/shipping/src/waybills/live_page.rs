//! Keeps the status report of a shipment on the firm's website, at an address that only its customer is given.

use super::render::model::Waybill;
use super::{issuer, query};
use base::error::{ErrorCode, Result};
use goods::passport::online::queue::Queue;
use goods::passport::online::types::PageState;
use goods::passport::online::uploads::{Page, PageKind};
use goods::passport::types::PassportChange;
use goods::passport::website::{self, Website};
use goods::site_files::SiteFiles;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::Payload;
use systems::shared::annotation::Annotation;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::read_model::Derivation;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review::sign_changes;

const KIND: PageKind = PageKind::Shipment;

/// The sealed details that hold a shipment's link; `None` once the link is ended.
#[derive(Serialize, Deserialize)]
pub(super) struct Linked {
    link: Option<Link>,
}

#[derive(Serialize, Deserialize)]
struct Link {
    /// 128 random bits.
    token: String,
    language: String,
}

impl Details for Linked {
    const NAME: &'static str = "tracking_link";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    /// Of two concurrent changes, the later wins whole: a shipment has one link.
    const MERGE: Merge = Merge::Latest;
}

impl Link {
    fn read(workspace: &Workspace, shipment: &Subject) -> Result<Option<Self>> {
        Ok(details::read::<Linked>(workspace, shipment)?.and_then(|linked| linked.link))
    }

    fn path(&self) -> String {
        format!("t/{}.html", self.token)
    }

    /// Changes with everything that the page shows but its time.
    fn version(&self, workspace: &Workspace, waybill: &Waybill) -> Result<Hash> {
        let cards = issuer(workspace, &self.language)?.cards(std::slice::from_ref(waybill));
        Ok(Hash::of(
            json!([self.token, waybill.consignee.name, cards])
                .to_string()
                .as_bytes(),
        ))
    }

    /// Whether the uploaded page still shows the present status.
    fn state(&self, pending: &PendingView<'_>, website: &Website, shipment: &Subject) -> Result<PageState> {
        KIND.uploaded_state(pending.workspace, website, shipment, &|shown: Hash| {
            let current = self.version(pending.workspace, &query::read(pending, shipment)?)?;
            Ok((shown != current).then_some(PassportChange::Content))
        })
    }
}

/// Where a customer follows a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TrackingLink {
    /// Whoever has it can read the page.
    pub url: String,
    /// Whether the website has the present status.
    pub state: PageState,
}

/// None without a link, or without a connected website.
pub(super) fn read(workspace: &Workspace, shipment: &Subject) -> Result<Option<TrackingLink>> {
    let (Some(website), Some(link)) = (website::connected(workspace)?, Link::read(workspace, shipment)?) else {
        return Ok(None);
    };
    Ok(Some(TrackingLink {
        url: format!("{}/{}", website.base_url.trim_end_matches('/'), link.path()),
        state: link.state(&workspace.pending(), &website, shipment)?,
    }))
}

/// Gives a shipment a link, or its page another language. Without a language the link ends for good.
pub(super) fn set(workspace: &Workspace, shipment: &Subject, language: Option<String>) -> Result<()> {
    shipment_view(&workspace.pending(), shipment)?;
    let mut link = None;
    if let Some(language) = language {
        website::connected(workspace)?.ok_or(ErrorCode::TrackingLinkNoWebsite)?;
        issuer(workspace, &language)?;
        // A change of language keeps the address that the customer has.
        let token = match Link::read(workspace, shipment)? {
            Some(known) => known.token,
            None => Hash(node::random()?).to_string()[..32].to_owned(),
        };
        link = Some(Link { token, language });
    }
    sign_changes(workspace, vec![details::change(workspace, shipment, &Linked { link })?]).map(drop)
}

/// Where the page lies on the website; `None` if none is uploaded.
fn uploaded_path(workspace: &Workspace, shipment: &Subject) -> Result<Option<String>> {
    Ok(KIND
        .upload(workspace, shipment)?
        .and_then(|upload| upload.erasable_path))
}

/// Queues the page for deletion if its link has ended or changed, and for upload if it is out of date.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    let website = derivation.batch.get("website", || website::connected(workspace))?;
    let Some(website) = &*website else { return Ok(()) };
    let link = Link::read(workspace, subject)?;
    let uploaded = uploaded_path(workspace, subject)?;
    if uploaded.is_some() && uploaded != link.as_ref().map(Link::path) {
        return KIND.enqueue(derivation, Some(Queue::Deletions));
    }
    let Some(link) = link else { return Ok(()) };
    let state = link.state(derivation.pending, website, subject)?;
    KIND.enqueue(derivation, Queue::of(state, || Ok(false))?)
}

/// The current page of a shipment. The page of an ended link is deleted before that of a new link is written.
pub fn page(pending: &PendingView<'_>, shipment: &Subject) -> Result<Page> {
    let workspace = pending.workspace;
    let uploaded = uploaded_path(workspace, shipment)?;
    let link = Link::read(workspace, shipment)?;
    // A page without files asks for the deletion of what is uploaded.
    let Some(link) = link.filter(|link| uploaded.as_ref().is_none_or(|path| *path == link.path())) else {
        return Ok(Page {
            files: Vec::new(),
            version: None,
            erasable_path: uploaded,
        });
    };
    let waybill = query::read(pending, shipment)?;
    let issuer = issuer(workspace, &link.language)?;
    let html = issuer.write_status_page(&waybill.consignee.name, std::slice::from_ref(&waybill));
    let mut files = SiteFiles::for_storage();
    files.add(&link.path(), &html)?;
    Ok(Page {
        files: files.into_files(),
        version: Some(json!(link.version(workspace, &waybill)?)),
        erasable_path: Some(link.path()),
    })
}
