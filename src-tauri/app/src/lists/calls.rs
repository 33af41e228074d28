//! The calls of `lists`.

use super::types::{RowChange, RowEdits, RowFigures};
use super::{MAX_PAGE_ROWS, edit, figures, payables};
use base::convert::parse_language;
use base::error::{ErrorCode, Result};
use base::replies::GeneratedFile;
use ledger::Subject;
use systems::marketplace::view::OfferFilter;
use trade::payables::types::PayableFilter;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::{ListFormat, ListPeriod, ListQuery, Rows, Table};

calls!(
    /// One page of a table.
    fn list(
        workspace: &Workspace,
        /// Which table.
        table: Table,
        /// Text filter; empty for all rows.
        text: String,
        /// Only subjects created by this party (did:key).
        #[ts(optional)]
        by: Option<String>,
        /// Goods as we hold them: those delivered to us pass `by`, and another firm's lot has our quantity or none.
        #[ts(optional)]
        our_stock: Option<bool>,
        /// Filter for listings.
        #[ts(optional)]
        offers: Option<OfferFilter>,
        /// Filter chip: `all`, `active` (neither archived nor cancelled), `pending`, `recalled`, `single-sourced` for goods, `late` /
        /// `exception` / `discrepancy` / `open` / `departing` / `in-transit` / `arriving` / `in-house` / `held` / `carrier-held` /
        /// `rolled` / `back-in-terminal` / `eta-slipped` / `last-free-day` / `demurrage` / `empty-to-return` for shipments,
        /// `expired` for certificates, `unpaid` for invoices, `business` / `consumer` / `unpaid` / `to-ship` / `shipped` for orders,
        /// `sales` / `purchases` / `unshipped` / `due-to-ship` (within 7 days) / `unreceived` / `uninvoiced` for business orders,
        /// else a status; any other word is an error. `working-departing`, `working-in-transit`, `working-arriving` and `working-in-house` go by a
        /// shipment's containers, as the board does. `working-exception` leaves out the delays that are over.
        chip: String,
        /// Column to sort by (a field of `Row` or of `TradeFacts`; for shipments also `working_status`). Of the figures:
        /// `outstanding`, `uninvoiced`, `stock`, `receivable`, `overdue`, `payable`, `rating`, a listing's `price` and an
        /// order's `delivery_by`.
        sort: String,
        /// Largest first.
        descending: bool,
        /// First row, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
        /// Only the rows of these days.
        #[ts(optional)]
        period: Option<ListPeriod>,
        /// Filters by conveyance, party, number and subject.
        #[ts(optional)]
        filter: Option<Box<systems::view::RowFilter>>,
        /// Add each row's date, amounts and references.
        #[ts(optional)]
        trade: Option<bool>,
        /// For lots: join the deliveries of one lot on this page into one row, with the supplier as `other` and no `trade`.
        #[ts(optional)]
        whole_lots: Option<bool>,
    ) -> Result<Rows> {
        let query = ListQuery {
            table,
            text,
            by,
            our_stock,
            offers,
            chip,
            sort,
            descending,
            period,
            filter,
        };
        if whole_lots == Some(true) && table == Table::Lots {
            return super::whole_lots(workspace, &query, offset, limit);
        }
        super::page(workspace, &query, offset, limit, trade == Some(true))
    }

    /// The main figures of some rows, in their order.
    fn list_figures(
        workspace: &Workspace,
        /// `orders`, `products`, `parties` or `listings`; the rows of other tables have none.
        table: Table,
        /// At most 500.
        subjects: Vec<Subject>,
    ) -> Result<Vec<RowFigures>> {
        if subjects.len() > MAX_PAGE_ROWS as usize {
            return Err(ErrorCode::ListFilterTooLong.with("most", MAX_PAGE_ROWS));
        }
        figures::read(workspace, table, &subjects)
    }

    /// Previews one change for several products or partners, and opens its review.
    fn edit_rows(
        workspace: &Workspace,
        /// At most 1,000.
        subjects: Vec<Subject>,
        /// The change.
        change: RowChange,
    ) -> Result<RowEdits> {
        edit::review(workspace, &subjects, &change)
    }

    /// All rows of a table as a file.
    fn export_list(
        workspace: &Workspace,
        /// Which rows, in which order.
        query: ListQuery,
        /// The type of file.
        format: ListFormat,
        /// The language of its headers: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::export(workspace, &query, format, &language)
    }

    /// Suppliers' invoices from all sources as a file, with a total for each currency.
    fn payables_export(
        workspace: &Workspace,
        /// The party or partner of one supplier; by default all.
        #[ts(optional)]
        supplier: Option<Subject>,
        /// Only those that are not settled, the earliest due first.
        unpaid: bool,
        /// Part of a number or of the supplier's name; empty for all.
        text: String,
        /// The type of file.
        format: ListFormat,
        /// The language of its headers: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        let filter = PayableFilter {
            supplier: supplier.as_ref(),
            unpaid,
            text: &text,
            ..PayableFilter::default()
        };
        payables::export(workspace, filter, format, parse_language(&language)?)
    }
);
