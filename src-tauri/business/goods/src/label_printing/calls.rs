//! The calls of `label_printing`.

use super::types::{LabelDrawing, LabelFile, LabelRequest};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Make a file of product labels.
    fn labels(
        workspace: &Workspace,
        /// Which, and how.
        request: LabelRequest,
    ) -> Result<LabelFile> {
        super::print(workspace, &request)
    }

    /// Draw the first of them; it signs nothing.
    fn label_preview(
        workspace: &Workspace,
        /// Which, and how.
        request: LabelRequest,
        /// A serial number to show instead of the first.
        #[ts(optional)]
        sample: Option<String>,
    ) -> Result<LabelDrawing> {
        super::preview(workspace, &request, sample.as_deref())
    }
);
