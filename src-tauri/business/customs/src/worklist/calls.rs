//! The calls of `worklist`.

use super::types::{OfficerCase, OpenedDeclarations, RemovedDeclarations, WorklistPage, WorklistQuery};
use super::{model, tables};
use crate::cases::numbers;
use crate::risk::types::RiskModelSummary;
use base::error::Result;
use base::replies::{Done, GeneratedFile};
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListFormat;

calls!(
    /// An authority's open cases by risk, or its closed ones.
    fn worklist(
        workspace: &Workspace,
        /// Which cases.
        query: WorklistQuery,
        /// How many, at most 2,000.
        limit: u32,
        /// The first case, from 0.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<WorklistPage> {
        super::page(workspace, &query, offset.unwrap_or(0), limit)
    }

    /// All of them as a file.
    fn worklist_export(
        workspace: &Workspace,
        /// Which cases.
        query: WorklistQuery,
        /// The type of file.
        format: ListFormat,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::export(workspace, &query, format, &language)
    }

    /// One of them; null if it is not ours to decide.
    fn officer_case(
        workspace: &Workspace,
        /// A filing, or the key of a declaration from a table.
        id: String,
    ) -> Result<Option<OfficerCase>> {
        super::case(workspace, &id)
    }

    /// Add a table of declarations to the worklist.
    fn declarations_open(
        workspace: &Workspace,
        /// The file's name.
        name: String,
        /// Its content.
        file: String,
    ) -> Result<OpenedDeclarations> {
        tables::open(workspace, &name, &file)
    }

    /// Remove a table's undecided declarations.
    fn declarations_remove(
        workspace: &Workspace,
        /// The file's name.
        name: String,
    ) -> Result<RemovedDeclarations> {
        tables::remove(workspace, &name)
    }

    /// Note the decision on a declaration from a table.
    fn declaration_decide(
        workspace: &Workspace,
        /// Its key.
        id: String,
        /// The outcome.
        decision: systems::customs::records::Decision,
        /// Whether it was found to be wrong.
        at_fault: bool,
        /// The officer's note.
        note: String,
    ) -> Result<Done> {
        tables::decide(workspace, &id, decision, at_fault, &note)
    }

    /// The MRN of a filing.
    fn filing_mrn(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
    ) -> Result<Option<String>> {
        numbers::filing_mrn(workspace, &filing)
    }

    /// Record an MRN.
    fn mrn_save(
        workspace: &Workspace,
        /// A filing, or the key of a declaration from a table.
        id: String,
        /// The number; empty to remove it.
        mrn: String,
    ) -> Result<Done> {
        super::save_mrn(workspace, &id, &mrn)
    }

    /// The risk model in use, or null.
    fn risk_model(workspace: &Workspace) -> Result<Option<RiskModelSummary>> {
        model::summary(workspace)
    }

    /// Train a risk model and use it.
    fn risk_train(
        workspace: &Workspace,
        /// A labelled table or a model's file; null for our closed cases.
        file: Option<String>,
        /// The header of the labels; null to find it.
        label: Option<String>,
    ) -> Result<RiskModelSummary> {
        model::train(workspace, file.as_deref(), label)
    }

    /// Stop using the risk model.
    fn risk_model_remove(workspace: &Workspace) -> Result<Done> {
        model::remove(workspace)
    }
);
