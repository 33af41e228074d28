//! Reports and resets local entries that no longer have their shape.

use crate::api::{LocalSettings, Table};
use crate::core::contacts::{CONTACTS_NAMESPACE, ContactCard};
use crate::core::drafts::{self, StoredDraft};
use crate::core::reads::malformed_keys;
use crate::core::saved_views;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};

/// The number of drafts and contact cards that their lists leave out.
pub(super) fn count_skipped(workspace: &Workspace) -> Result<usize> {
    let store = &workspace.local_store;
    Ok(malformed_keys::<StoredDraft>(store, drafts::NAMESPACE)?.len()
        + malformed_keys::<ContactCard>(store, CONTACTS_NAMESPACE)?.len())
}

fn discard_skipped(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    store.delete_all(
        drafts::NAMESPACE,
        malformed_keys::<StoredDraft>(store, drafts::NAMESPACE)?.into_iter(),
    )?;
    for node in malformed_keys::<ContactCard>(store, CONTACTS_NAMESPACE)? {
        super::direct_exchange::remove_contact(workspace, &node)?;
    }
    Ok(())
}

/// Deletes those of these settings that are damaged.
pub(crate) fn reset(workspace: &Workspace, settings: LocalSettings, table: Option<Table>) -> Result<()> {
    match settings {
        LocalSettings::Entries => discard_skipped(workspace),
        LocalSettings::Feeds => super::feeds::reset_damaged(workspace),
        LocalSettings::Sscc => super::waybills::sscc::reset_damaged(workspace),
        LocalSettings::SavedViews => {
            let missing = || {
                ErrorCode::UnknownChoice
                    .at("table")
                    .with("value", "null")
                    .with("expected", "orders, invoices, …")
            };
            saved_views::reset_damaged(workspace, table.ok_or_else(missing)?)
        }
    }
}
