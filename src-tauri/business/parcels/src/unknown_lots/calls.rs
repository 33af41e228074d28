//! The calls that list goods which were shipped with their lot unknown, and settle them.

use super::types::{NamedLot, UnknownLotAnswer, UnknownLots, UnknownLotsSettled};
use base::convert::parse_language;
use base::error::Result;
use base::replies::GeneratedFile;
use goods::supply_chain::inventory::stock_entry::parse_stock_day;
use goods::supply_chain::inventory::{stock_list, without_lot};
use ledger::Subject;
use systems::shared::goods::Quantity;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What was shipped with its lot unknown, and the lots that can be named.
    fn unknown_lots(
        workspace: &Workspace,
        /// Only this product, and what was packed with it.
        #[ts(optional)]
        product: Option<Subject>,
    ) -> Result<UnknownLots> {
        super::list::list(workspace, product)
    }

    /// How much of a product has left with its lot unknown, and is still included in the stock of its lots.
    fn unknown_lots_total(
        workspace: &Workspace,
        /// The product.
        product: Subject,
        /// At the end of this day; without it, now.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<Quantity> {
        without_lot::total(workspace, &product, parse_stock_day(workspace, day.as_deref())?)
    }

    /// All stock by lot and by product, with what has left with its lot unknown, as a spreadsheet.
    fn stock_list_export(
        workspace: &Workspace,
        /// At the end of this day; without it, now.
        #[ts(optional)]
        day: Option<String>,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        let day = parse_stock_day(workspace, day.as_deref())?;
        stock_list::export(workspace, day, parse_language(&language)?)
    }

    /// Name the lots of such goods, or say that they did not leave or are deducted already.
    fn unknown_lots_settle(
        workspace: &Workspace,
        /// Shipments and orders, as `unknown-lots` lists them.
        subjects: Vec<Subject>,
        /// What is known of them.
        answer: UnknownLotAnswer,
        /// Several of one product are used up in this order. A product without any keeps the lots of the pick list.
        #[ts(optional)]
        lots: Option<Vec<NamedLot>>,
        /// Of goods sent elsewhere, only these products.
        #[ts(optional)]
        products: Option<Vec<Subject>>,
    ) -> Result<UnknownLotsSettled> {
        super::settle::settle(
            workspace,
            &subjects,
            answer,
            &lots.unwrap_or_default(),
            products.as_deref(),
        )
    }
);
