//! The calls of `batch`.

use super::numbers::NumberOptions;
use super::types::{
    FurtherParcels, NumberedParcels, ParcelNumberEntry, ParcelPart, ShippedParcels, ShopConfirmations, UnshippedParcels,
};
use base::convert::decode_base64;
use base::error::Result;
use ledger::Subject;
use trade::consumers::{self, types::ShopLine};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Which consumers' orders the stock covers, and what is short.
    fn parcels_ship_preview(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// As if a lot were recorded for what is short.
        #[ts(optional)]
        make_lots: Option<bool>,
    ) -> Result<ShippedParcels> {
        super::ship::preview(workspace, &orders, make_lots.unwrap_or(false))
    }

    /// Pack and sign a parcel for each paid, unshipped order, from the oldest lots. It takes no goods that have expired,
    /// may be recalled or have left with their lot unknown. It leaves out an order until `parcel-refund-assign` has said
    /// what its refund was for, and one with dangerous goods that its shop's `dangerous_goods` does not name.
    fn parcels_ship(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// Record a lot for what is short.
        #[ts(optional)]
        make_lots: Option<bool>,
    ) -> Result<ShippedParcels> {
        super::ship::ship(workspace, &orders, make_lots.unwrap_or(false))
    }

    /// Void parcels that have not left, which puts their goods back into stock.
    fn parcels_unship(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// Also those that are declared to customs.
        #[ts(optional)]
        force: Option<bool>,
    ) -> Result<UnshippedParcels> {
        super::unship::unship(workspace, &orders, force.unwrap_or(false))
    }

    /// An order's lines without what was split off or sent again.
    fn parcel_goods(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<Vec<ShopLine>> {
        Ok(consumers::require(&workspace.pending(), &order)?.unreplaced_lines())
    }

    /// Enter further parcels, which wait to be shipped.
    fn parcels_further(
        workspace: &Workspace,
        /// The orders and their goods.
        parts: Vec<ParcelPart>,
        /// Send shipped goods again, instead of splitting off unshipped ones.
        is_replacement: bool,
    ) -> Result<FurtherParcels> {
        super::further::add(workspace, &parts, is_replacement)
    }

    /// Put parts back into the orders that they were split off.
    fn parcels_rejoin(
        workspace: &Workspace,
        /// The parts' orders.
        orders: Vec<Subject>,
    ) -> Result<FurtherParcels> {
        super::further::rejoin(workspace, &orders)
    }

    /// Save and sign tracking numbers, before or after shipping.
    fn parcels_numbers(
        workspace: &Workspace,
        /// Typed or scanned numbers.
        #[ts(optional)]
        entries: Option<Vec<ParcelNumberEntry>>,
        /// A sheet of order and tracking numbers, base64.
        #[ts(optional)]
        content: Option<String>,
        /// The carrier of entries that name none.
        #[ts(optional)]
        carrier: Option<String>,
        /// A shop's code, name or partner, if several use the same order numbers.
        #[ts(optional)]
        shop: Option<String>,
        /// Replace an order's number, and take a number from the order that has it.
        #[ts(optional)]
        replace: Option<bool>,
        /// The user has seen the order's own number, so it needs `replace` only if it has statuses.
        #[ts(optional)]
        is_edit: Option<bool>,
        /// The replaced number was of the same parcel, so its status stays until the new number has one.
        #[ts(optional)]
        keep_statuses: Option<bool>,
        /// Orders to one recipient that get the same number are in one box.
        #[ts(optional)]
        share_box: Option<bool>,
    ) -> Result<NumberedParcels> {
        let sheet = content.map(|content| decode_base64(&content, "content")).transpose()?;
        let options = NumberOptions {
            carrier,
            shop,
            replace: replace.unwrap_or(false),
            is_edit: is_edit.unwrap_or(false),
            keep_statuses: keep_statuses.unwrap_or(false),
            share_box: share_box.unwrap_or(false),
        };
        super::numbers::save(workspace, entries.unwrap_or_default(), sheet.as_deref(), &options)
    }

    /// For each shop, the file that marks its orders as shipped.
    fn parcels_confirmation(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// The carrier of parcels for which neither they nor their shop name one.
        #[ts(optional)]
        carrier: Option<String>,
        /// Add the links of published pages where the format allows; by default true.
        #[ts(optional)]
        links: Option<bool>,
    ) -> Result<ShopConfirmations> {
        super::confirmation::write(workspace, &orders, carrier.as_deref(), links.unwrap_or(true))
    }
);
