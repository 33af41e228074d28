//! The calls of `direct_exchange`.

use super::types::{DirectExchangeOverview, ExchangePages};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

/// Changes something on the direct exchange page and returns the new page.
pub fn update_direct_exchange(
    workspace: &Workspace,
    pages: Option<ExchangePages>,
    change: impl FnOnce(&Workspace) -> Result<()>,
) -> Result<DirectExchangeOverview> {
    change(workspace)?;
    super::exchange_page(workspace, pages)
}

calls!(
    /// The direct exchange page: contacts, pending records and conflicts.
    fn desks(
        workspace: &Workspace,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        super::exchange_page(workspace, pages)
    }

    /// Start listening for peers on this port (0: any free one), or stop.
    fn desk_listen(
        workspace: &Workspace,
        /// The port; none: outbound connections only.
        port: Option<u16>,
        /// The `host:port` at which others reach that port, such as a router's; it goes on our card.
        #[ts(optional)]
        address: Option<String>,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        update_direct_exchange(workspace, pages, |workspace| {
            super::listen(workspace, port, address.as_deref())
        })
    }

    /// Add another firm's desktop as a contact.
    fn desk_meet(
        workspace: &Workspace,
        /// Its contact card, in the form in which `DirectExchangeOverview` shows ours.
        card: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        update_direct_exchange(workspace, pages, |workspace| super::add_contact(workspace, &card))
    }

    /// Remove a contact.
    fn desk_forget(
        workspace: &Workspace,
        /// did:key of its node.
        node: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        update_direct_exchange(workspace, pages, |workspace| super::remove_contact(workspace, &node))
    }

    /// Resolve a conflict between our record and a peer's.
    fn desk_choose(
        workspace: &Workspace,
        /// RecordId of the peer's record.
        rival: String,
        /// True accepts the peer's record and rejects ours. False retains ours, and the validators confirm whichever
        /// reaches them first.
        theirs: bool,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    ) -> Result<DirectExchangeOverview> {
        update_direct_exchange(workspace, pages, |workspace| {
            super::resolve_conflict(workspace, &rival, theirs)
        })
    }
);
