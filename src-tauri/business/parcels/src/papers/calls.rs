//! The calls of `papers`.

use super::types::{ParcelPaper, ParcelPapers};
use base::convert::parse_language;
use base::error::Result;
use ledger::Subject;
use shipping::waybills::types::LabelStock;
use workspace::calls;
use workspace::local::settings;
use workspace::open_ledger::Workspace;

calls!(
    /// Make the pick list, the packing slips and the postal customs forms of consumers' orders.
    fn parcels_print(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// Without it: pick list, slips, and CN22 or CN23.
        #[ts(optional)]
        papers: Option<Vec<ParcelPaper>>,
        /// The paper of the slips: a page of A4 each, the default, or a thermal label.
        #[ts(optional)]
        stock: Option<LabelStock>,
        /// Of the pick list and the messages; without it, the user's.
        #[ts(optional)]
        language: Option<String>,
    ) -> Result<ParcelPapers> {
        let language = match language {
            Some(tag) => parse_language(&tag)?,
            None => settings::language(&workspace.local_store)?,
        };
        let papers = papers.unwrap_or_else(|| vec![ParcelPaper::PickList, ParcelPaper::Slips, ParcelPaper::Customs]);
        super::print(workspace, &orders, &papers, stock.unwrap_or_default(), language)
    }

    /// Note that the papers of parcels are saved or not needed, which takes them off Home.
    fn parcels_print_saved(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
    ) -> Result<()> {
        crate::unprinted::settle(workspace, &orders)
    }
);
