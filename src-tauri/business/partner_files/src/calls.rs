//! The calls that preview and import a partner's file.

use super::types::{PartnerFileChoices, PartnerFileReport};
use base::convert::decode_base64;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// Verify the file of a firm on another ledger, and say what it would change.
    fn partner_file_preview(
        workspace: &Workspace,
        /// Evidence for our firm, or a PDF that holds it; base64.
        file: String,
        /// What the user has decided so far.
        #[ts(optional)]
        choices: Option<PartnerFileChoices>,
    ) -> Result<PartnerFileReport> {
        super::preview(workspace, decode_base64(&file, "file")?, &choices.unwrap_or_default())
    }

    /// Make our own records of such a file; signs at once.
    fn partner_file_import(
        workspace: &Workspace,
        /// Its name, for the history of imports.
        name: String,
        /// Its content, base64.
        file: String,
        /// A new sender needs `code` or `anchor`.
        #[ts(optional)]
        choices: Option<PartnerFileChoices>,
    ) -> Result<PartnerFileReport> {
        let report = super::import_bytes(
            workspace,
            &name,
            decode_base64(&file, "file")?,
            &choices.unwrap_or_default(),
        )?;
        super::follow_up(workspace);
        Ok(report)
    }

    /// Review the answer to Home's `bought-return`: a shipment's bought-in lots that have the numbers of our own.
    fn review_bought_return(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// True if they are our goods that came back, false if they were bought.
        returned: bool,
    ) -> Result<Review> {
        super::bought_returns::review(workspace, &shipment, returned)
    }

    /// The code by which partners confirm that a file is from our firm.
    fn sender_code(workspace: &Workspace) -> Result<String> {
        Ok(super::file::sender_code(&workspace.node.network(), &workspace.party()))
    }
);
