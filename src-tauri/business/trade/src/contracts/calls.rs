//! The calls that draft and replay contracts, and that list and dismiss the entries of our credit file.

use super::types::{ContestableEntry, ContractReplay};
use base::error::Result;
use ledger::Subject;
use systems::contracts::records::Clause;
use systems::contracts::templates::Template;
use systems::shared::goods::LocalText;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Clause templates for a contract on an order.
    fn contract_templates(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<Vec<Template>> {
        super::clauses::clause_templates(workspace, &order)
    }

    /// Render a clause of a contract on an order as text.
    fn contract_clause(
        workspace: &Workspace,
        /// The order.
        order: Subject,
        /// The clause.
        clause: Clause,
    ) -> Result<LocalText> {
        super::clauses::clause_text(workspace, &order, &clause)
    }

    /// Replay a contract from its records alone.
    fn contract_replay(
        workspace: &Workspace,
        /// The contract.
        contract: Subject,
        /// As of this height; none: the newest.
        height: Option<u32>,
    ) -> Result<ContractReplay> {
        super::replay::replay(workspace, &contract, height)
    }

    /// The entries of our credit file that count against us and can be contested.
    fn credit_entries(workspace: &Workspace) -> Result<Vec<ContestableEntry>> {
        super::disputes::contestable_entries(workspace)
    }

    /// Dismiss the task that tells of an order's late delivery or payment. The entry still counts, and can be contested.
    fn credit_entry_dismiss(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<()> {
        super::delays::dismiss(workspace, &order)
    }
);
