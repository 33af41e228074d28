//! The calls of `events`.

use super::page;
use super::types::EpcPage;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The EPCIS events of goods or a container, and what is in it now.
    fn epc(
        workspace: &Workspace,
        /// The subject of a lot or item, or an EPC URI or GS1 Digital Link.
        id: String,
        /// The first of the 200 events of a reply, from 0 for the newest.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<EpcPage> {
        page::page(workspace, &id, offset.unwrap_or(0))
    }
);
