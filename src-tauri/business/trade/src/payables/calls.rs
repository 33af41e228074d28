//! The calls of `payables`.

use super::history::{PayableEvent, history};
use super::settlement::settlement;
use super::types::{PayableBook, PayableFilter, PayablePage, Posting, SupplierInvoiceInput, SupplierInvoicePage};
use base::convert::check_limit;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SignResult;

const MAX_PAGE_ROWS: u32 = 500;

calls!(
    /// Suppliers' invoices, whichever way they came, the newest first.
    fn payables(
        workspace: &Workspace,
        /// Only those of this party or partner.
        #[ts(optional)]
        supplier: Option<ledger::Subject>,
        /// Only those that are not settled, the earliest due first.
        unpaid: bool,
        /// Part of the invoice's or a purchase's number, or of the supplier's name.
        text: String,
        /// First row, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
    ) -> Result<PayablePage> {
        let filter = PayableFilter {
            supplier: supplier.as_ref(),
            unpaid,
            text: &text,
            without_members: false,
        };
        super::page(workspace, filter, offset, check_limit(limit, MAX_PAGE_ROWS)?)
    }

    /// Who has entered, corrected or removed a supplier's invoices and our payments, the newest first.
    fn payable_history(
        workspace: &Workspace,
        /// As for `payable-book`.
        subject: ledger::Subject,
        /// Only the invoice with this number.
        #[ts(optional)]
        number: Option<String>,
    ) -> Result<Vec<PayableEvent>> {
        history(workspace, &subject, number.as_deref())
    }

    /// What we owe and have paid on a subject; null if it has no supplier, or this computer reads no prices.
    fn payable_book(
        workspace: &Workspace,
        /// Our purchase, a member's invoice to us, or a supplier for what belongs to no purchase.
        subject: ledger::Subject,
    ) -> Result<Option<PayableBook>> {
        let mut book = super::book(workspace, &subject)?;
        if let Some(book) = &mut book {
            book.settlement = if_on_this_device(settlement(workspace, &subject, &book.invoices))?.flatten();
        }
        Ok(book)
    }

    /// Confirm that what two computers have entered on an item is right as it is shown; signs at once.
    fn supplier_lines_confirm(
        workspace: &Workspace,
        /// The `id` of the invoice or advance.
        item: String,
    ) -> Result<SignResult> {
        super::entering::confirm(workspace, &item)
    }

    /// The invoices that came in suppliers' files or that we entered, the newest first.
    fn supplier_invoices(
        workspace: &Workspace,
        /// Only those of this purchase, the oldest first.
        #[ts(optional)]
        order: Option<ledger::Subject>,
        /// Only those to pay, the earliest due first.
        unpaid: bool,
        /// Part of the invoice's or the purchase's number, or of the supplier's name.
        text: String,
        /// First row, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
    ) -> Result<SupplierInvoicePage> {
        let filter = PayableFilter {
            supplier: None,
            unpaid,
            text: &text,
            without_members: true,
        };
        super::postings::page(
            workspace,
            order.as_ref(),
            filter,
            offset,
            check_limit(limit, MAX_PAGE_ROWS)?,
        )
    }

    /// Mark such an invoice as paid or unpaid, for our firm only; signs at once.
    fn supplier_invoice_mark(
        workspace: &Workspace,
        /// Its purchase, or else its `subject` in `payables`.
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// Whether we have paid what is open.
        paid: bool,
    ) -> Result<SignResult> {
        super::entering::mark(workspace, &order, &number, paid)
    }

    /// Enter, correct or remove the invoice of a supplier without a key; signs at once.
    fn supplier_invoice_save(
        workspace: &Workspace,
        /// Its purchase, or else its `subject` in `payables`.
        order: ledger::Subject,
        /// As printed: its total is before the deposit, and `INV-2-R2` replaces `INV-2`. Absent to remove the one that
        /// `replaces` names.
        #[ts(optional)]
        invoice: Option<SupplierInvoiceInput>,
        /// The number of an entered invoice. If that is marked as paid, so is its replacement.
        #[ts(optional)]
        replaces: Option<String>,
        /// Accept a number that another purchase from this supplier has.
        #[ts(optional)]
        allow_repeat: Option<bool>,
    ) -> Result<SignResult> {
        super::entering::save(
            workspace,
            &order,
            invoice,
            replaces.as_deref(),
            allow_repeat == Some(true),
        )
    }

    /// Correct an entered invoice that belongs to another purchase or supplier; signs at once.
    fn supplier_invoice_move(
        workspace: &Workspace,
        /// Its present `subject` in `payables`.
        order: ledger::Subject,
        /// Its present number.
        number: String,
        /// The right purchase, or else the supplier.
        to: ledger::Subject,
        /// The invoice as it is to be.
        invoice: SupplierInvoiceInput,
    ) -> Result<SignResult> {
        super::reassigning::reassign(workspace, &order, &number, &to, invoice)
    }

    /// Add a payment, credit note or refund to a supplier's invoice; signs at once.
    fn supplier_posting_add(
        workspace: &Workspace,
        /// Its purchase, or else its `subject` in `payables`.
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// What to add.
        posting: Posting,
        /// Accept it after a refusal with a code `supplier-posting.*`: it repeats another, overpays or is very early.
        #[ts(optional)]
        confirmed: Option<bool>,
        /// The `id` of a credit note that it corrects.
        #[ts(optional)]
        replaces: Option<String>,
    ) -> Result<SignResult> {
        super::postings::add(
            workspace,
            &order,
            &number,
            posting,
            confirmed == Some(true),
            replaces.as_deref(),
        )
    }

    /// Remove a payment, credit note or refund from a supplier's invoice; signs at once.
    fn supplier_posting_remove(
        workspace: &Workspace,
        /// Its purchase, or else its `subject` in `payables`.
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// Its key in the invoice's `postings`.
        id: String,
    ) -> Result<SignResult> {
        super::postings::remove(workspace, &order, &number, &id)
    }
);
