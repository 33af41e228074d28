//! The calls about products, lots and stock.

use crate::corrections::details::{self, LotDetails};
use crate::supply_chain::inventory::movements::{self, StockMovements, StockOnHand};
use crate::supply_chain::inventory::stock_entry::{self, StockEntryLine, parse_stock_day};
use crate::supply_chain::inventory::stock_list::{self, Selection, StockList};
use crate::supply_chain::late_entries::overturned;
use crate::supply_chain::production::last_lot::{self, LastLot};
use crate::supply_chain::production::{self, LotMaterial};
use crate::supply_chain::products::catalog::{self, CatalogProduct};
use crate::supply_chain::stock_books::loss::{self, LostCargo};
use crate::supply_chain::stocks::Stock;
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use systems::supply_chain::records::AdjustmentReason;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::signing::types::{Correcting, Review};

calls!(
    /// The place and materials of the last lot of a product that we have made; null if there is none.
    fn last_lot(
        workspace: &Workspace,
        /// The product.
        product: Subject,
    ) -> Result<Option<LastLot>> {
        last_lot::of_product(workspace, &product)
    }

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
        /// Its expiry date.
        #[ts(optional)]
        expires: Option<String>,
    ) -> Result<Review> {
        production::review_lot(workspace, &lot, &materials, difference, attached, expires.as_deref())
    }

    /// Review a processing with the expiry dates of its outputs.
    fn review_processing(
        workspace: &Workspace,
        /// The processing.
        processing: Box<systems::supply_chain::records::Processed>,
        /// By the number of an output.
        expires: std::collections::BTreeMap<String, String>,
        /// The record that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        production::review_processing(workspace, *processing, &expires, corrects.as_ref())
    }

    /// Review the correction of a lot. Another product or unit replaces it, with what was packed or made from it.
    fn review_lot_correction(
        workspace: &Workspace,
        /// One of our lots.
        lot: Subject,
        /// What is true of it.
        details: Box<LotDetails>,
        /// Why it was wrong.
        #[ts(optional)]
        reason: Option<String>,
    ) -> Result<Review> {
        details::review(workspace, &lot, *details, reason)
    }

    /// Review a stock count, or scrap.
    fn review_stock_entry(
        workspace: &Workspace,
        /// Which of the two.
        reason: AdjustmentReason,
        /// What was counted or scrapped, of 1 to 200 stocks.
        lines: Vec<StockEntryLine>,
        /// A past day, with whose end a count is compared. Without it, now; of a replacement, the day of its original.
        #[ts(optional)]
        day: Option<String>,
        /// A remark that only our firm reads.
        #[ts(optional)]
        note: Option<String>,
        /// The record that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        let day = parse_stock_day(workspace, day.as_deref())?;
        stock_entry::review(workspace, reason, &lines, day, note.as_deref(), corrects.as_ref())
    }

    /// Review settling a count that later paperwork has overturned: `count-overturned` or `count-doubled` on Home.
    fn review_count_settlement(
        workspace: &Workspace,
        /// The subject of that entry.
        lot: Subject,
        /// Its value of this name.
        #[ts(optional)]
        received_in: Option<Subject>,
        /// True if the count included that paperwork; false if the books are right.
        count_holds: bool,
    ) -> Result<Review> {
        overturned::review(workspace, &Stock::new(&lot, received_in.as_ref()), count_holds)
    }

    /// Review settling the lots whose origin contradicts their product: `origins-differ` on Home. At most 500 records.
    fn review_lot_origins(
        workspace: &Workspace,
        /// True to give the lots the origins of their products; false to keep their own.
        product_holds: bool,
    ) -> Result<Review> {
        crate::corrections::origin_conflicts::review(workspace, product_holds)
    }

    /// Review stating that the whole cargo of a shipment is lost, or that it is found. Its other parties read this too.
    fn review_cargo_loss(
        workspace: &Workspace,
        /// A shipment that is packed and not delivered. A parcel is lost by its status.
        shipment: Subject,
        /// When it was lost; needed unless it is found.
        #[ts(optional)]
        day: Option<String>,
        /// What has happened.
        #[ts(optional)]
        reason: Option<String>,
        /// Takes the loss back.
        #[ts(optional)]
        found: Option<bool>,
    ) -> Result<Review> {
        let day = match found {
            Some(true) => None,
            _ => Some(parse_day(&day.unwrap_or_default(), "day")?),
        };
        loss::review(workspace, &shipment, day, &reason.unwrap_or_default())
    }

    /// The loss of a shipment's cargo; null unless it is lost.
    fn cargo_loss(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<Option<LostCargo>> {
        loss::read(workspace, &shipment)
    }

    /// The stock of 20 products by lot.
    fn stock_list(
        workspace: &Workspace,
        /// At the end of this day; without it, now.
        #[ts(optional)]
        day: Option<String>,
        /// Only this product or lot.
        #[ts(optional)]
        subject: Option<Subject>,
        /// Also the lots of that product of which nothing is left.
        #[ts(optional)]
        with_spent: Option<bool>,
        /// Products to skip.
        #[ts(optional)]
        offset: Option<u32>,
        /// A part of the number or name of the products.
        #[ts(optional)]
        search: Option<String>,
    ) -> Result<StockList> {
        let selection = Selection {
            day: parse_stock_day(workspace, day.as_deref())?,
            goods: subject,
            with_spent: with_spent.unwrap_or_default(),
            search: search.unwrap_or_default().trim().to_lowercase(),
        };
        stock_list::page(workspace, &selection, offset.unwrap_or_default())
    }

    /// What is on hand, in all and for 20 stocks.
    fn stock_on_hand(
        workspace: &Workspace,
        /// A product or lot.
        subject: Subject,
        /// A part of the lot number.
        #[ts(optional)]
        search: Option<String>,
        /// Stocks to skip.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<StockOnHand> {
        let search = search.unwrap_or_default();
        movements::on_hand(workspace, &subject, &search, offset.unwrap_or_default())
    }

    /// 20 movements of stock with their balances, newest first.
    fn stock_movements(
        workspace: &Workspace,
        /// A product or lot.
        subject: Subject,
        /// Movements to skip.
        #[ts(optional)]
        offset: Option<u32>,
    ) -> Result<StockMovements> {
        movements::page(workspace, &subject, offset.unwrap_or_default())
    }

    /// All movements of stock as a spreadsheet.
    fn stock_export(
        workspace: &Workspace,
        /// A product or lot.
        subject: Subject,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        movements::export(workspace, &subject, &language)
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
