//! Remembers which version of each page was read back from the website, and tells a page's state from that.
//!
//! With connected storage each page has an `Upload`, and on a site that is uploaded by hand a `Check`. A *version* is
//! JSON that describes what a page shows; each kind of page has its own form and compares it with the ledger.

use super::types::PageState;
use crate::labels::address::base_url;
use crate::passport::types::PassportChange;
use crate::passport::website::Website;
use crate::site_files::SiteFile;
use base::error::{Result, UserError};
use ledger::Subject;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use workspace::open_ledger::Workspace;

/// The namespaces of the [`Upload`]s, by subject.
pub(super) const PASSPORTS: &str = "website-passports";
pub(super) const PARCELS: &str = "website-parcels";
pub(super) const SHIPMENTS: &str = "website-shipments";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PageKind {
    Passport,
    /// What the pages of all parcels of a lot share.
    ParcelLot,
    Parcel,
    /// The status of a shipment, for a customer without Sealroad.
    Shipment,
}

/// A page as it should be on the website.
pub struct Page {
    pub files: Vec<SiteFile>,
    /// What the files show; `None` if the page is to be deleted.
    pub version: Option<Value>,
    /// The file of a page that can be erased.
    pub erasable_path: Option<String>,
}

/// What is known of a page on the connected website. It is first saved before any of its files is sent.
#[derive(Serialize, Deserialize)]
pub struct Upload {
    website: String,
    /// The website's edition at the upload. A page of another edition must be uploaded again.
    edition: i64,
    /// What was last read back.
    pub version: Option<Value>,
    /// False while files are missing, or may be of another version.
    pub is_complete: bool,
    pub erasable_path: Option<String>,
}

/// What a check has found at a page's public address.
#[derive(Serialize, Deserialize)]
struct Check {
    base_url: String,
    /// `None` if the page was not there.
    version: Option<Value>,
}

/// Tells what has changed since a version of a page.
pub type ChangeSince<'a, V> = &'a dyn Fn(V) -> Result<Option<PassportChange>>;

fn state_of<V: DeserializeOwned>(version: Value, change: ChangeSince<'_, V>) -> Result<PageState> {
    let version = base::json::from_value(version).map_err(UserError::bad_reply)?;
    Ok(match change(version)? {
        None => PageState::Online,
        Some(PassportChange::Content) => PageState::Outdated,
        Some(PassportChange::Recall) => PageState::LacksRecall,
    })
}

impl PageKind {
    fn namespace(self) -> &'static str {
        match self {
            Self::Passport => PASSPORTS,
            Self::ParcelLot | Self::Parcel => PARCELS,
            Self::Shipment => SHIPMENTS,
        }
    }

    /// Whether its own files show recalls. A parcel's page loads them from the part of its lot.
    pub const fn carries_recalls(self) -> bool {
        matches!(self, Self::Passport | Self::ParcelLot)
    }

    fn checks_namespace(self) -> String {
        format!("{}-checked", self.namespace())
    }

    pub fn upload(self, workspace: &Workspace, subject: &Subject) -> Result<Option<Upload>> {
        Ok(workspace.local_store.get_as(self.namespace(), subject.as_str())?)
    }

    /// The incomplete upload to save before a page's files are sent, so that an interrupted upload is not forgotten.
    pub fn intent(self, workspace: &Workspace, website: &Website, subject: &Subject) -> Result<Upload> {
        let id = website.id(workspace);
        let known = self.upload(workspace, subject)?.filter(|known| known.website == id);
        Ok(Upload {
            website: id,
            edition: website.edition,
            version: known.and_then(|known| known.version),
            is_complete: false,
            erasable_path: None,
        })
    }

    pub fn save(self, workspace: &Workspace, uploads: &[(Subject, Upload)]) -> Result<()> {
        let entries = uploads
            .iter()
            .map(|(subject, upload)| (subject.to_string(), json!(upload)));
        Ok(workspace.local_store.put_all(self.namespace(), entries)?)
    }

    /// Notes that pages were deleted.
    pub fn forget(self, workspace: &Workspace, subjects: &[Subject]) -> Result<()> {
        let keys = subjects.iter().map(Subject::to_string);
        Ok(workspace.local_store.delete_all(self.namespace(), keys)?)
    }

    /// The state of a page that belongs on the connected website.
    pub fn uploaded_state<V: DeserializeOwned>(
        self,
        workspace: &Workspace,
        website: &Website,
        subject: &Subject,
        change: ChangeSince<'_, V>,
    ) -> Result<PageState> {
        let upload = self.upload(workspace, subject)?;
        let Some(upload) = upload.filter(|upload| upload.website == website.id(workspace)) else {
            return Ok(PageState::Waiting);
        };
        let Some(version) = upload.version else {
            return Ok(PageState::Waiting);
        };
        let state = state_of(version, change)?;
        // An interrupted upload or another edition makes the page at least outdated; a missing recall still outranks
        // that.
        Ok(if upload.is_complete && upload.edition == website.edition {
            state
        } else {
            state.max(PageState::Outdated)
        })
    }

    pub fn save_check(
        self,
        workspace: &Workspace,
        subject: &Subject,
        base_url: &str,
        version: Option<Value>,
    ) -> Result<()> {
        let check = Check {
            base_url: base_url.to_owned(),
            version,
        };
        Ok(workspace
            .local_store
            .put(&self.checks_namespace(), subject.as_str(), &json!(check))?)
    }

    /// The state of a page that is uploaded by hand or served. `is_written` says whether this computer wrote its files.
    pub fn checked_state<V: DeserializeOwned>(
        self,
        workspace: &Workspace,
        subject: &Subject,
        is_written: bool,
        change: ChangeSince<'_, V>,
    ) -> Result<PageState> {
        let check = workspace
            .local_store
            .get_as::<Check>(&self.checks_namespace(), subject.as_str())?;
        if let Some(check) = check
            && base_url(workspace)?.as_ref() == Some(&check.base_url)
        {
            return check
                .version
                .map_or(Ok(PageState::NotPublished), |version| state_of(version, change));
        }
        Ok(if is_written {
            PageState::Unchecked
        } else {
            PageState::NotPublished
        })
    }

    /// Drops the checks of pages that were written anew.
    pub fn forget_checks(self, workspace: &Workspace, subjects: impl Iterator<Item = String>) -> Result<()> {
        Ok(workspace.local_store.delete_all(&self.checks_namespace(), subjects)?)
    }
}
