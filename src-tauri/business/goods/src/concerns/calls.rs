//! The calls of `concerns`.

use super::types::Concerns;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What stands against goods: found, clear, or unknown to us.
    fn concerns(
        workspace: &Workspace,
        /// A product, lot, item, listing, order, shipment, filing, invoice or request for finance.
        subject: Subject,
    ) -> Result<Concerns> {
        super::for_page(workspace, &subject)
    }
);
