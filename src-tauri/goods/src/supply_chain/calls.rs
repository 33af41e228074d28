//! The calls of `supply_chain`.

use super::catalog::{self, CatalogProduct};
use super::production::{self, LotMaterial};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// Review a lot with the materials that it was made from, and its files.
    fn review_lot(
        workspace: &Workspace,
        /// The lot.
        lot: Box<systems::supply_chain::records::LotMade>,
        /// Empty if it was bought or harvested.
        materials: Vec<LotMaterial>,
        /// Why the masses of materials and lot differ.
        #[ts(optional)]
        difference: Option<String>,
        /// Ids of attached files, at most 8.
        attached: Vec<String>,
    ) -> Result<Review> {
        production::review_lot(workspace, &lot, &materials, difference, attached)
    }

    /// The products that lines can name.
    fn order_products(
        workspace: &Workspace,
        /// The firm whose products come first; none: ours.
        #[ts(optional, type = "string")]
        seller: Option<ledger::Party>,
    ) -> Result<Vec<CatalogProduct>> {
        catalog::products(workspace, seller)
    }
);
