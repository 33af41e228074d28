//! The file in the storage that keeps a replaced computer or another ledger from overwriting pages, and tells a restored
//! ledger that the website is newer.

use base::error::{ErrorCode, Result, UserError};
use goods::passport::online::search;
use goods::passport::storage::client::Storage;
use goods::passport::website::{Website, firm_name};
use goods::supply_chain::former_labels::FormerNames;
use ledger::{Hash, Subject};
use membership::alliance::validators::current_validators;
use serde::{Deserialize, Serialize};
use serde_json::json;
use workspace::backup::successor;
use workspace::open_ledger::Workspace;
use workspace::records::details;

const PATH: &str = "sealroad-site.json";

/// Who uploaded last, and from which head.
#[derive(PartialEq, Serialize, Deserialize)]
struct Marker {
    firm: String,
    term: i64,
    height: u64,
    /// Of that block, if the uploader has it: a restored ledger reaches the same height with other records.
    records_root: Option<Hash>,
}

fn records_root(workspace: &Workspace, height: u64) -> Result<Option<Hash>> {
    if workspace.node.is_light()? {
        return Ok(None);
    }
    Ok(workspace.node.block(height)?.map(|block| block.header.records_root))
}

impl Marker {
    fn ours(workspace: &Workspace, website: &Website) -> Result<Self> {
        let height = workspace.height();
        Ok(Self {
            firm: firm_name(workspace),
            term: website.term,
            height,
            records_root: records_root(workspace, height)?,
        })
    }

    /// Why we must not replace the marker that is in the storage.
    fn obstacle(&self, workspace: &Workspace, stored: &Self) -> Result<Option<ErrorCode>> {
        if stored.firm != self.firm {
            let former: FormerNames =
                details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default();
            return Ok((!former.0.contains(&stored.firm)).then_some(ErrorCode::WebsiteOtherLedger));
        }
        if stored.term > self.term {
            return Ok(Some(ErrorCode::WebsiteNotUploader));
        }
        if !self.is_behind(workspace, stored)? {
            return Ok(None);
        }
        Ok(if current_validators(&workspace.node)?.validators().len() > 1 {
            Some(ErrorCode::WebsiteNotSynced)
        } else {
            // A restored ledger is halted until a person goes on with it. Until then it may be a trial.
            workspace.node.halt_reason().map(|_| ErrorCode::WebsiteNewer)
        })
    }

    /// Whether the stored marker names a block of this ledger that we lack.
    fn is_behind(&self, workspace: &Workspace, stored: &Self) -> Result<bool> {
        if stored.firm != self.firm || stored.height > self.height {
            return Ok(stored.firm == self.firm);
        }
        let roots = records_root(workspace, stored.height)?.zip(stored.records_root);
        Ok(roots.is_some_and(|(ours, theirs)| ours != theirs))
    }
}

/// Of the reasons not to upload, only a missing synchronisation passes by itself.
pub(super) fn refusal(code: ErrorCode) -> UserError {
    UserError {
        retry: matches!(code, ErrorCode::WebsiteNotSynced),
        ..code.into()
    }
}

/// Moves the marker to our head, or says why nothing may be uploaded.
pub(super) fn advance(
    workspace: &Workspace,
    website: &Website,
    storage: &Storage,
    is_stopped: &dyn Fn() -> bool,
) -> Result<()> {
    let ours = Marker::ours(workspace, website)?;
    if let Some(bytes) = storage.get(PATH, is_stopped)? {
        let stored: Marker = serde_json::from_slice(&bytes).map_err(|_| ErrorCode::WebsiteOtherLedger)?;
        if stored == ours {
            return Ok(());
        }
        if let Some(code) = ours.obstacle(workspace, &stored)? {
            return Err(refusal(code));
        }
        // Empty blocks all have the same root, so the comparison can miss a restore.
        let may_lack_blocks = stored.term < ours.term && successor::took_over(workspace)? > Some(stored.term);
        if may_lack_blocks || ours.is_behind(workspace, &stored)? {
            search::begin(workspace)?;
        }
    }
    storage.put(PATH, &json!(ours).to_string(), is_stopped)
}

pub(super) fn exists(storage: &Storage, is_stopped: &dyn Fn() -> bool) -> Result<bool> {
    Ok(storage.get(PATH, is_stopped)?.is_some())
}

/// Replaces the marker, whatever it says.
pub(super) fn overwrite(workspace: &Workspace, website: &Website, storage: &Storage) -> Result<()> {
    let ours = Marker::ours(workspace, website)?;
    storage.put(PATH, &json!(ours).to_string(), &|| false)
}
