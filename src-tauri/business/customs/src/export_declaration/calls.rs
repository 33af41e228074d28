//! The calls of `export_declaration`.

use super::review;
use super::types::{DeclarationDraft, DeclarationFormat, DeclarationInput, DeclarationReview};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// A shipment's export declaration to China's customs, with the input so far.
    fn declaration_draft(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// What the user has entered.
        input: Option<Box<DeclarationInput>>,
    ) -> Result<DeclarationDraft> {
        super::draft(workspace, &shipment, &input.unwrap_or_default())
    }

    /// Remember the input and review that declaration, or the amendment of our open one.
    fn declaration_review(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// What the user has entered.
        input: Option<Box<DeclarationInput>>,
    ) -> Result<DeclarationReview> {
        review::review(workspace, &shipment, &input.unwrap_or_default())
    }

    /// The draft form of an export declaration, as PDF or as a sheet.
    fn declaration_file(
        workspace: &Workspace,
        /// A filing, or a shipment.
        subject: Subject,
        /// For a shipment: what the user has entered. It is remembered.
        input: Option<Box<DeclarationInput>>,
        /// The file format.
        format: DeclarationFormat,
    ) -> Result<GeneratedFile> {
        review::file(workspace, &subject, input.as_deref(), format)
    }
);
