//! The calls of `local`.

use super::drafts;
use super::proxy::{self, ProxySetting};
use super::saved_views::{self, SavedView};
use super::trusted_networks::{self, PinnedNetwork};
use crate::attachments::attach;
use crate::call::Host;
use crate::calls;
use crate::firm_data::time_zone;
use crate::open_ledger::Workspace;
use crate::query::list_types::Table;
use base::error::Result;
use base::replies::{Done, Draft};
use serde_json::Value;

calls!(
    /// The saved views of a table.
    fn saved_views(
        workspace: &Workspace,
        /// Which table.
        table: Table,
    ) -> Result<Vec<SavedView>> {
        saved_views::all(workspace, table)
    }

    /// Saves a view and returns all of its table.
    fn save_view(
        workspace: &Workspace,
        /// The view.
        view: Box<SavedView>,
    ) -> Result<Vec<SavedView>> {
        saved_views::save(workspace, *view)
    }

    /// Deletes a view and returns the others of its table.
    fn delete_view(
        workspace: &Workspace,
        /// Which table.
        table: Table,
        /// The name of the view.
        name: String,
    ) -> Result<Vec<SavedView>> {
        saved_views::delete(workspace, table, &name)
    }

    /// Save a draft; also used for autosave.
    fn save_draft(
        workspace: &Workspace,
        /// None creates a new draft.
        id: Option<String>,
        /// The form's contents.
        form: Value,
        /// Which form.
        kind: String,
    ) -> Result<Draft> {
        drafts::save(workspace, id, kind, form)
    }

    /// All drafts, newest first.
    fn drafts(workspace: &Workspace) -> Result<Vec<Draft>> {
        drafts::unsigned(workspace)
    }

    /// Discard a draft.
    fn discard_draft(
        workspace: &Workspace,
        /// The draft's id.
        id: String,
    ) -> Result<Done> {
        attach::discard_draft(workspace, &id)
    }

    /// Pin a network for Verify.
    fn pin_network(
        host: &dyn Host,
        /// Anchor file, base64.
        anchor: String,
    ) -> Result<Vec<PinnedNetwork>> {
        trusted_networks::pin(&host.trust_store(), &anchor)
    }

    /// Unpin a network.
    fn unpin_network(
        host: &dyn Host,
        /// Network, hex.
        network: String,
    ) -> Result<Vec<PinnedNetwork>> {
        trusted_networks::unpin(&host.trust_store(), &network)
    }

    /// List the pinned networks.
    fn pinned(host: &dyn Host) -> Result<Vec<PinnedNetwork>> {
        trusted_networks::list(&host.trust_store())
    }

    /// Change the time zone in which days count on all of the firm's computers.
    fn change_time_zone(
        workspace: &Workspace,
        /// Its IANA name, such as `Asia/Shanghai`.
        zone: String,
    ) -> Result<Done> {
        time_zone::choose(workspace, &zone)?;
        Ok(Done {})
    }

    /// Read the proxy setting.
    fn proxy(workspace: &Workspace) -> Result<ProxySetting> {
        proxy::setting(&workspace.local_store)
    }
);
