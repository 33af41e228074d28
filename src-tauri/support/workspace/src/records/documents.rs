//! Decrypts the documents that are attached to records.

use crate::backup::former_keys;
use crate::keys::DECRYPTION_KEY;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use ledger::Hash;
use ledger::sealing::{RecipientSecret, SealError};
use node::AttachmentIndex;
use std::sync::Arc;

/// Our document decryption key.
pub(crate) fn decryption_key(workspace: &Workspace) -> Result<RecipientSecret> {
    let keys = workspace.keys();
    let keys = keys.as_ref().ok_or(ErrorCode::Locked)?;
    keys.recipient_secret(DECRYPTION_KEY)
        .ok_or_else(|| UserError::new(ErrorCode::DocumentsNoOwnKey))
}

pub fn attachment_index(workspace: &Workspace) -> Result<&Arc<AttachmentIndex>> {
    workspace
        .attachments()
        .ok_or_else(|| UserError::new(ErrorCode::DocumentsOneSided))
}

/// Decrypts a locally stored document that is encrypted to us, or whose content key we were sent.
pub fn decrypt(workspace: &Workspace, hash: &Hash, name: &str) -> Result<zeroize::Zeroizing<Vec<u8>>> {
    let failed = |code: ErrorCode| UserError::new(code).with("value", name);
    let attachments = attachment_index(workspace)?;
    let sealed = attachments.documents().get(hash)?;
    let sealed = sealed.ok_or_else(|| failed(ErrorCode::DocumentsNotHere))?;
    let secret = decryption_key(workspace)?;
    let mut opened = ledger::sealing::open(&sealed, &secret);
    if matches!(opened, Err(SealError::NotForThisKey))
        && let Some(key) = attachments.content_key(hash, &secret)?
    {
        opened = ledger::sealing::open_with_content_key(&sealed, &key);
    }
    let has_closed_files = former_keys::closed_count(&workspace.local_store)? > 0;
    opened.map_err(|error| match error {
        SealError::NotForThisKey if has_closed_files => failed(ErrorCode::DocumentsFormerKey),
        SealError::NotForThisKey => failed(ErrorCode::DocumentsOtherKey),
        _ => failed(ErrorCode::DocumentsDamaged),
    })
}
