//! Reports and resets local entries that no longer have their shape.

use crate::lists::types::LocalSettings;
use base::error::{ErrorCode, Result};
use import::feeds;
use membership::{direct_exchange, sealed};
use shipping::waybills::sscc;
use workspace::hooks::home_entries::{home_entry, mark_unreadable};
use workspace::hooks::home_types::Home;
use workspace::local::contacts::{CONTACTS_NAMESPACE, ContactCard};
use workspace::local::drafts::{self, StoredDraft};
use workspace::local::saved_views;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::Table;
use workspace::reads::malformed_keys;

/// The number of drafts and contact cards that their lists leave out.
fn count_skipped(workspace: &Workspace) -> Result<usize> {
    let store = &workspace.local_store;
    Ok(malformed_keys::<StoredDraft>(store, drafts::NAMESPACE)?.len()
        + malformed_keys::<ContactCard>(store, CONTACTS_NAMESPACE)?.len())
}

/// Says what lists and the mailbox have passed over.
pub(crate) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let entry = |code: &'static str, total: usize| {
        (total > 0).then(|| home_entry(code, None, None, &[("total", total.to_string())]))
    };
    home.watch.extend(entry("entries-damaged", count_skipped(workspace)?));
    home.now
        .extend(entry("mail-damaged", node::damaged_mail_count(&workspace.local_store)?));
    home.now
        .extend(entry("erasures-damaged", sealed::damaged_erasures(workspace)?.len()));
    for record in workspace
        .attachments()
        .into_iter()
        .flat_map(|index| index.damaged_records())
    {
        if workspace.node.known_record(&record)?.is_some() {
            mark_unreadable(None, home);
        }
    }
    Ok(())
}

fn discard_skipped(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    store.delete_all(
        drafts::NAMESPACE,
        malformed_keys::<StoredDraft>(store, drafts::NAMESPACE)?.into_iter(),
    )?;
    for node in malformed_keys::<ContactCard>(store, CONTACTS_NAMESPACE)? {
        direct_exchange::remove_contact(workspace, &node)?;
    }
    Ok(())
}

/// Deletes those of these settings that are damaged.
pub(crate) fn reset(workspace: &Workspace, settings: LocalSettings, table: Option<Table>) -> Result<()> {
    match settings {
        LocalSettings::Entries => discard_skipped(workspace),
        LocalSettings::Mail => Ok(node::discard_damaged_mail(&workspace.local_store)?),
        LocalSettings::Erasures => sealed::discard_damaged_erasures(workspace),
        LocalSettings::Feeds => feeds::reset_damaged(workspace),
        LocalSettings::Sscc => sscc::reset_damaged(workspace),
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
