//! Stores which website the firm has connected, which computer uploads to it, and what stops that computer.
//!
//! Only one of the firm's computers uploads at a time, so that an older page cannot overwrite a newer one.

use crate::labels::address::base_url;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::entitlement::PRICES_SCOPE;
use workspace::backup::successor;
use workspace::device::may_read;
use workspace::open_ledger::Workspace;

pub(super) const NAMESPACE: &str = "website";
const CONNECTED: &str = "connected";
const FAILURE: &str = "failure";
/// The namespace of this computer's id, which is not shared.
const COMPUTER: &str = "website-computer";

/// The connected website.
#[derive(Clone, Serialize, Deserialize)]
pub struct Website {
    pub base_url: String,
    /// A hash of its place in the storage.
    location: Hash,
    /// The computer that uploads.
    computer: Hash,
    pub(super) signing_key: Option<String>,
    /// Grows whenever a computer is chosen. A computer stops once the storage names a later term.
    pub term: i64,
    /// Changes when all pages must be uploaded again.
    pub edition: i64,
}

impl Website {
    pub fn is_uploaded_here(&self, workspace: &Workspace) -> Result<bool> {
        Ok(workspace.local_store.get_as::<Hash>(COMPUTER, "id")? == Some(self.computer))
    }

    /// Identifies the address, the storage and the ledger together. An upload under another id does not count as
    /// online.
    pub(super) fn id(&self, workspace: &Workspace) -> String {
        let identity = json!([self.base_url, self.location, firm_name(workspace)]).to_string();
        Hash::of(identity.as_bytes()).to_string().chars().take(16).collect()
    }
}

pub fn connected(workspace: &Workspace) -> Result<Option<Website>> {
    Ok(workspace.local_store.get_as(NAMESPACE, CONNECTED)?)
}

/// The connected website, if new labels and slips lead to it.
pub fn on_labels(workspace: &Workspace) -> Result<Option<Website>> {
    let Some(website) = connected(workspace)? else {
        return Ok(None);
    };
    let is_on_labels = base_url(workspace)?.is_none_or(|url| url == website.base_url);
    Ok(is_on_labels.then_some(website))
}

/// Whether the pages under a base URL are uploaded automatically.
pub fn is_connected(workspace: &Workspace, base_url: &str) -> Result<bool> {
    Ok(connected(workspace)?.is_some_and(|website| website.base_url == base_url))
}

fn computer_id(workspace: &Workspace) -> Result<Hash> {
    if let Some(id) = workspace.local_store.get_as(COMPUTER, "id")? {
        return Ok(id);
    }
    let id = Hash(node::random()?);
    workspace.local_store.put(COMPUTER, "id", &json!(id))?;
    Ok(id)
}

/// The present time, but always above the known term, even if this computer's clock is behind.
fn next_term(workspace: &Workspace, known: Option<&Website>) -> i64 {
    let earliest = known.map_or(0, |known| known.term.saturating_add(1));
    workspace.clock.now().millis().max(earliest)
}

/// Makes this the computer that uploads. `location` tells one place in a storage from another.
pub fn choose(workspace: &Workspace, base_url: &str, location: &str) -> Result<()> {
    // A computer that cannot read orders would leave parcel pages without their recalls, and not know it.
    if !may_read(workspace, PRICES_SCOPE)? || !may_read(workspace, "supply-chain")? {
        return Err(ErrorCode::WebsiteRole.into());
    }
    let known = connected(workspace)?;
    let term = next_term(workspace, known.as_ref());
    let signing_key = workspace.public_key(&workspace.identity().key);
    let website = Website {
        base_url: base_url.to_owned(),
        location: Hash::of(location.as_bytes()),
        computer: computer_id(workspace)?,
        signing_key: signing_key.map(|key| key.to_string()),
        term,
        edition: known.map_or(term, |known| known.edition),
    };
    workspace.local_store.put(NAMESPACE, CONNECTED, &json!(website))?;
    set_failure(workspace, None)
}

/// Begins a new term after a user has made this restored computer the successor of another. Both have the same computer
/// id, so only the later term stops the old one from uploading.
pub fn follow_takeover(workspace: &Workspace, website: &mut Website) -> Result<()> {
    if let Some(time) = successor::took_over(workspace)?.filter(|time| *time > website.term) {
        website.term = time;
        workspace.local_store.put(NAMESPACE, CONNECTED, &json!(website))?;
    }
    Ok(())
}

/// Makes all pages wait for another upload.
pub fn renew(workspace: &Workspace, website: &mut Website) -> Result<()> {
    website.term = next_term(workspace, Some(&*website));
    website.edition = website.term;
    Ok(workspace.local_store.put(NAMESPACE, CONNECTED, &json!(website))?)
}

/// Ends the uploads, whichever computer makes them. The pages stay.
pub fn release(workspace: &Workspace) -> Result<()> {
    Ok(workspace.local_store.clear(NAMESPACE)?)
}

/// Why the last upload has failed.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    pub error: UserError,
    /// `None` if it concerns all pages.
    pub subject: Option<Subject>,
}

pub(super) fn failure(workspace: &Workspace) -> Result<Option<Failure>> {
    Ok(workspace.local_store.get_as(NAMESPACE, FAILURE)?)
}

pub fn set_failure(workspace: &Workspace, new: Option<&Failure>) -> Result<()> {
    if failure(workspace)?.as_ref() == new {
        return Ok(());
    }
    match new {
        Some(new) => workspace.local_store.put(NAMESPACE, FAILURE, &json!(new))?,
        None => workspace.local_store.delete(NAMESPACE, FAILURE)?,
    }
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// The name by which a passport looks for its firm and network in the `did:web` document.
pub fn firm_name(workspace: &Workspace) -> String {
    format!("urn:sealroad:{}:{}", workspace.node.network(), workspace.party())
}
