//! The calls of `pasted`.

use base::error::Result;
use goods::supply_chain::products::catalog;
use trade::orders::types::{LinesSource, PastedLines};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Read lines from pasted text or a file and match them with products.
    fn order_lines(
        workspace: &Workspace,
        /// The text or file.
        source: LinesSource,
    ) -> Result<PastedLines> {
        let products = catalog::products(workspace, source.seller)?;
        super::read_lines(&source, &products, Some(workspace))
    }
);
