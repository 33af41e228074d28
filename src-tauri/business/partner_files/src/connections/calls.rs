//! The calls that invite, connect and disconnect partners, and show how far letters have got.

use super::types::{LetterDelivery, LinkPreview, PartnerConnection, PartnerConnections};
use super::{exchange, invitations, outbox, status, storage};
use base::error::Result;
use goods::passport::storage::types::StorageSetting;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The connections with partners. Nothing is sent.
    fn partner_connections(workspace: &Workspace) -> Result<PartnerConnections> {
        status::list(workspace)
    }

    /// Test S3-compatible storage with a letter each way and, if it passes, keep the letters of those we invite there.
    fn partner_storage(
        workspace: &Workspace,
        /// Its settings. `base_url` is needed only if the bucket's own address is not public.
        setting: StorageSetting,
        /// The access key's secret; by default the one saved for that key.
        #[ts(optional)]
        secret: Option<String>,
    ) -> Result<PartnerConnections> {
        storage::connect(workspace, &setting, secret.as_deref())?;
        status::list(workspace)
    }

    /// Make the link by which a partner connects. It replaces an earlier link.
    fn partner_invite(
        workspace: &Workspace,
        /// The partner's subject.
        partner: Subject,
    ) -> Result<PartnerConnection> {
        invitations::invite(workspace, &partner)
    }

    /// Read the invitation behind a link, and say what accepting it would do.
    fn partner_link_preview(
        workspace: &Workspace,
        /// The link, alone or within a message.
        link: String,
        /// Our partner that the inviter is; none: the one of its name, or a new one.
        #[ts(optional)]
        partner: Option<Subject>,
    ) -> Result<LinkPreview> {
        invitations::preview(workspace, &link, partner)
    }

    /// Accept a link. Letters flow once the inviter has confirmed us.
    fn partner_accept(
        workspace: &Workspace,
        /// The link, alone or within a message.
        link: String,
        /// As in `partner-link-preview`.
        #[ts(optional)]
        partner: Option<Subject>,
        /// Go on despite the preview's `conflict`.
        #[ts(optional)]
        replace: Option<bool>,
    ) -> Result<PartnerConnection> {
        invitations::accept(workspace, &link, partner, replace)
    }

    /// Confirm the firm that has accepted our link, and begin to exchange letters with it.
    fn partner_confirm(
        workspace: &Workspace,
        /// The partner's subject.
        partner: Subject,
        /// The code that the partner sees. It must then be ours.
        #[ts(optional)]
        code: Option<String>,
        /// Go on despite the connection's `conflict`.
        #[ts(optional)]
        replace: Option<bool>,
    ) -> Result<PartnerConnection> {
        invitations::confirm(workspace, &partner, code.as_deref(), replace)
    }

    /// Collect and send letters now. A connection that fails has a `problem`, and holds up no other.
    fn partner_sync(
        workspace: &Workspace,
        /// Only with this partner.
        #[ts(optional)]
        partner: Option<Subject>,
    ) -> Result<PartnerConnections> {
        exchange::sync_now(workspace, partner.as_ref())?;
        status::list(workspace)
    }

    /// End a connection or withdraw a link, and tell the partner. Both firms keep their records.
    fn partner_disconnect(
        workspace: &Workspace,
        /// The partner's subject.
        partner: Subject,
    ) -> Result<PartnerConnections> {
        invitations::disconnect(workspace, &partner)?;
        status::list(workspace)
    }

    /// Send a connected partner what does not go by itself, such as a shipment to its forwarder. Its changes then follow.
    fn partner_send(
        workspace: &Workspace,
        /// An order, an invoice or a shipment.
        about: Subject,
        /// The partner's subject.
        partner: Subject,
    ) -> Result<Vec<LetterDelivery>> {
        outbox::share(workspace, &about, &partner)?;
        status::deliveries(workspace, about.as_str())
    }

    /// Whether a document has arrived at the connected partners that get it.
    fn partner_deliveries(
        workspace: &Workspace,
        /// An order, an invoice, a shipment, or the id of a recall.
        about: String,
    ) -> Result<Vec<LetterDelivery>> {
        status::deliveries(workspace, &about)
    }
);
