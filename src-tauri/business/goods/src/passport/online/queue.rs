//! Lists in the read model which pages wait for an upload, and which goods each page shows.
//!
//! A page is listed under *targets*: one for its state, such as `state recall`, and the subject of each product or lot
//! whose recall it would show. The uploader reads the first kind, and a new recall finds its pages by the second.

use super::search::Search;
use super::types::{PageState, WebsiteStatus};
use super::uploads::PageKind;
use crate::passport::{lost_recalls, page_goods, website};
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU32, Ordering};
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::read_model::{Derivation, Role};

/// The read model's target under which current pages are listed.
const ONLINE: &str = "state online";
/// The target of the pages that stay unchanged, because they show a recall which the ledger lacks.
const KEPT: &str = "state kept";

/// Why a page waits for the uploader, the most urgent reason first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Queue {
    Recalls,
    Deletions,
    Changes,
}

impl Queue {
    fn target(self) -> &'static str {
        match self {
            Self::Recalls => "state recall",
            Self::Deletions => "state deletion",
            Self::Changes => "state change",
        }
    }

    /// Where a page in this state waits, if at all.
    pub fn of(state: PageState, is_recalled: impl FnOnce() -> Result<bool>) -> Result<Option<Self>> {
        Ok(match state {
            PageState::Online => None,
            PageState::LacksRecall => Some(Self::Recalls),
            // A page that was never uploaded is as urgent, if its goods are recalled.
            PageState::Waiting if is_recalled()? => Some(Self::Recalls),
            _ => Some(Self::Changes),
        })
    }
}

impl PageKind {
    /// Each kind has a role with its own subject types, so that a recall never waits until all orders are derived.
    fn role(self) -> Role {
        match self {
            Self::Passport => Role::new("website-passport", &[SubjectType::Product, SubjectType::Lot]),
            Self::ParcelLot => Role::new("website-parcel-lot", &[SubjectType::Lot]),
            Self::Parcel => Role::new("website-parcel", &[SubjectType::Order]),
            Self::Shipment => Role::new("website-shipment", &[SubjectType::Shipment]),
        }
    }

    /// Lists the page of the derived subject in a queue, or else as online. A page with a lost recall is neither.
    pub fn enqueue(self, derivation: &Derivation<'_>, queue: Option<Queue>) -> Result<()> {
        let is_kept = self.carries_recalls() && lost_recalls::is_kept(derivation.workspace, derivation.subject)?;
        let target = if is_kept {
            KEPT
        } else {
            queue.map_or(ONLINE, Queue::target)
        };
        derivation.relate(self.role(), target);
        Ok(())
    }

    /// The first pages of a queue, the most recently changed first.
    pub fn waiting(self, workspace: &Workspace, queue: Queue, limit: u32) -> Result<Vec<Subject>> {
        let page = self.role().page(workspace, queue.target(), 0, limit)?;
        Ok(page.rows.into_iter().map(|row| row.subject).collect())
    }

    /// Lists the page of the derived goods under all goods whose recall it would show.
    pub fn relate_origins(self, derivation: &Derivation<'_>) -> Result<()> {
        let origins = nearest_origins(derivation.workspace, derivation.subject, usize::MAX)?;
        for goods in origins.iter().chain([derivation.subject]) {
            derivation.relate(self.role(), goods.as_str());
        }
        Ok(())
    }

    /// The pages that show a recall of these goods.
    pub fn affected_by(self, workspace: &Workspace, recalled: &[Subject]) -> Result<BTreeSet<Subject>> {
        let mut shown = BTreeSet::new();
        for goods in recalled {
            shown.insert(match self {
                Self::Passport => page_goods(workspace, goods.clone())?,
                Self::ParcelLot | Self::Parcel | Self::Shipment => goods.clone(),
            });
        }
        let mut pages = BTreeSet::new();
        for goods in shown {
            pages.extend(self.role().subjects(workspace, goods.as_str())?);
        }
        Ok(pages)
    }
}

/// The files that remain of the running upload.
#[derive(Default)]
pub struct FilesLeft(pub AtomicU32);

pub fn status(workspace: &Workspace) -> Result<WebsiteStatus> {
    let Some(website) = website::connected(workspace)? else {
        return Ok(WebsiteStatus::default());
    };
    let mut status = WebsiteStatus {
        is_uploader: website.is_uploaded_here(workspace)?,
        base_url: Some(website.base_url),
        uploader_key: website.signing_key,
        files_left: workspace.extension::<FilesLeft>().0.load(Ordering::Relaxed),
        ..WebsiteStatus::default()
    };
    // A running upload must not hide work from the count. Searches are counted first, since they add pages to queues.
    for search in [Search::Others, Search::Recalled] {
        let (_, count) = search.waiting(workspace, 1)?;
        status.searching = Some(status.searching.unwrap_or_default() + count).filter(|count| *count > 0);
    }
    // Likewise parcels are counted before their lots, which join the queue when a parcel is uploaded.
    for kind in [
        PageKind::Shipment,
        PageKind::Parcel,
        PageKind::ParcelLot,
        PageKind::Passport,
    ] {
        for (target, count) in kind.role().targets(workspace, "state ")? {
            if target == ONLINE {
                status.online += count;
            } else if target == KEPT {
                *status.kept.get_or_insert_default() += count;
            } else {
                status.waiting += count;
            }
            if target == Queue::Recalls.target() {
                status.recalls_waiting += count;
            }
        }
    }
    if let Some(failure) = website::failure(workspace)? {
        status.error = Some(failure.error);
        status.error_subject = failure.subject;
    }
    Ok(status)
}
