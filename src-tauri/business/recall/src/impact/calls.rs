//! The calls of `impact`.

use super::types::RecallImpact;
use base::error::Result;
use goods::supply_chain::recalls::recall_types::RecallScope;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What a recall would reach; nothing is signed.
    fn recall_impact(
        workspace: &Workspace,
        /// The faulty goods.
        scope: RecallScope,
    ) -> Result<RecallImpact> {
        super::impact(workspace, &scope)
    }
);
