//! The calls of `badges`.

use super::types::BadgeReport;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What certificates and inspections say, who signed them, and whether an operator vouches for the signer.
    fn badges(
        workspace: &Workspace,
        /// A product, lot, item, certificate or listing.
        subject: Subject,
    ) -> Result<BadgeReport> {
        super::report(workspace, &subject)
    }
);
