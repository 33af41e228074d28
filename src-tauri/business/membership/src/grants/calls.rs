//! The calls of `grants`.

use super::types::GrantsPage;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The grants that our firm gave and received.
    fn grants(workspace: &Workspace) -> Result<GrantsPage> {
        super::grants_page(workspace)
    }
);
