//! The calls of `mailbox`.

use super::messages;
use super::types::MailboxPage;
use base::error::Result;
use base::replies::Done;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// How the validators' mailboxes serve this computer.
    fn mailbox(workspace: &Workspace) -> Result<MailboxPage> {
        super::page(workspace)
    }

    /// On a validator: set how much each firm may store.
    fn mailbox_quota(
        workspace: &Workspace,
        /// The quota in MiB.
        mib: u32,
    ) -> Result<MailboxPage> {
        super::set_quota(workspace, mib)
    }

    /// Send a sealed message about an order or a shipment to another of its parties.
    fn message_send(
        workspace: &Workspace,
        /// The order or shipment.
        subject: Subject,
        /// did:key of the recipient.
        to: String,
        /// 1–4,000 characters.
        text: String,
    ) -> Result<Done> {
        messages::send(workspace, &subject, &to, &text)
    }

    /// Mark messages as read on this computer.
    fn messages_read(
        workspace: &Workspace,
        /// Their ids.
        ids: Vec<String>,
    ) -> Result<Done> {
        messages::mark_read(workspace, &ids)
    }
);
