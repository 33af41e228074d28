//! The calls of `supply_chain`.

use super::catalog::{self, CatalogProduct};
use super::corrections::details::{self, LotDetails};
use super::counts::{self, StockEntryLine};
use super::movements::{self, StockMovements, StockOnHand};
use super::production::{self, LotMaterial};
use base::convert::parse_subject;
use base::error::Result;
use base::replies::GeneratedFile;
use systems::supply_chain::records::AdjustmentReason;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Correcting, Review};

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

    /// Review the correction of a lot. Another product or unit replaces it, with what was packed or made from it.
    fn review_lot_correction(
        workspace: &Workspace,
        /// One of our lots.
        lot: String,
        /// What is true of it.
        details: Box<LotDetails>,
        /// Why it was wrong.
        #[ts(optional)]
        reason: Option<String>,
    ) -> Result<Review> {
        details::review(workspace, &parse_subject(&lot)?, *details, reason)
    }

    /// Review a stock count, or scrap.
    fn review_stock_entry(
        workspace: &Workspace,
        /// Which of the two.
        reason: AdjustmentReason,
        /// What was counted or scrapped, of 1 to 200 stocks.
        lines: Vec<StockEntryLine>,
        /// A remark that only our firm reads.
        #[ts(optional)]
        note: Option<String>,
        /// The record that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        counts::review(workspace, reason, &lines, note.as_deref(), corrects.as_ref())
    }

    /// What is on hand, in all and for 20 stocks.
    fn stock_on_hand(
        workspace: &Workspace,
        /// A product or lot.
        subject: String,
        /// A part of the lot number.
        #[ts(optional)]
        search: Option<String>,
        /// Stocks to skip.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<StockOnHand> {
        let (search, offset) = (search.unwrap_or_default(), offset.unwrap_or_default());
        movements::on_hand(workspace, &parse_subject(&subject)?, &search, offset)
    }

    /// 20 movements of stock with their balances, newest first.
    fn stock_movements(
        workspace: &Workspace,
        /// A product or lot.
        subject: String,
        /// Movements to skip.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<StockMovements> {
        movements::page(workspace, &parse_subject(&subject)?, offset.unwrap_or_default())
    }

    /// All movements of stock as a spreadsheet.
    fn stock_export(
        workspace: &Workspace,
        /// A product or lot.
        subject: String,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        movements::export(workspace, &parse_subject(&subject)?, &language)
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
