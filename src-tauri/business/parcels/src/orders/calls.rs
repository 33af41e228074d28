//! The calls of `orders`.

use super::types::{ParcelEdit, ParcelFilter, ParcelMark, ParcelRows, ParcelSheet, ParcelsMarked, ShopEntry};
use super::{edit, list, refunds};
use base::convert::parse_language;
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use trade::consumers;
use trade::consumers::types::Shop;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;
use workspace::signing::review::sign_changes;

calls!(
    /// One page of consumers' orders.
    fn parcels_list(
        workspace: &Workspace,
        /// Which orders.
        filter: ParcelFilter,
        /// First row, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
    ) -> Result<ParcelRows> {
        list::page(workspace, &filter, offset, limit)
    }

    /// The subjects of all consumers' orders that pass a filter.
    fn parcels_select(
        workspace: &Workspace,
        /// Which orders.
        filter: ParcelFilter,
    ) -> Result<Vec<Subject>> {
        list::select(workspace, &filter)
    }

    /// The amounts and countries of consumers' orders as a file, without personal data.
    fn parcels_export(
        workspace: &Workspace,
        /// Which orders.
        filter: ParcelFilter,
        /// The type of file.
        format: ListFormat,
        /// The language of its headers: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        let language = parse_language(&language)?;
        sheet_file(workspace, &list::sheet(workspace, &filter, language)?, format, language)
    }

    /// A consumer's order.
    fn parcel(
        workspace: &Workspace,
        /// Its subject.
        order: Subject,
    ) -> Result<ParcelSheet> {
        edit::sheet(workspace, &order)
    }

    /// Corrects the address or the lines of a consumer's order, and signs at once.
    fn parcel_edit(
        workspace: &Workspace,
        /// Its subject.
        order: Subject,
        /// What changes.
        changes: ParcelEdit,
    ) -> Result<ParcelSheet> {
        edit::edit(workspace, &order, changes)
    }

    /// Says which pieces of an unshipped order were refunded, and signs at once. They are neither shipped nor declared.
    fn parcel_refund_assign(
        workspace: &Workspace,
        /// Its subject.
        order: Subject,
        /// That of the question. If the order has changed since, nothing is saved.
        version: String,
        /// The index of a line and its refunded pieces. Empty if all goods are still to be shipped.
        lines: Vec<(u32, u32)>,
    ) -> Result<ParcelSheet> {
        refunds::assign(workspace, &order, &version, &lines)?;
        edit::sheet(workspace, &order)
    }

    /// Marks consumers' orders as paid, cancelled or shipped elsewhere, or takes that back, and signs at once.
    fn parcels_mark(
        workspace: &Workspace,
        /// Their subjects.
        orders: Vec<Subject>,
        /// What is said of them.
        mark: ParcelMark,
    ) -> Result<ParcelsMarked> {
        edit::mark(workspace, orders, mark)
    }

    /// Our web shops.
    fn shops(workspace: &Workspace) -> Result<Vec<ShopEntry>> {
        let shops = consumers::shops(workspace)?.into_iter();
        Ok(shops.map(|(partner, shop)| ShopEntry { partner, shop }).collect())
    }

    /// Replaces a shop's settings, and signs at once.
    fn shop_save(
        workspace: &Workspace,
        /// Its code says which; an empty one adds a shop.
        shop: Shop,
    ) -> Result<ShopEntry> {
        let mut shop = shop;
        if shop.code.is_empty() {
            shop.code = consumers::free_code(workspace, &shop.name)?;
        }
        let (partner, changes) = consumers::save_shop(workspace, &shop)?;
        sign_changes(workspace, changes)?;
        Ok(ShopEntry { partner, shop })
    }
);
