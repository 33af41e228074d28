//! The calls of `exchange`.

use super::types::{PartnerFileChoices, PartnerFileReport, Posting, SupplierInvoiceInput, SupplierInvoicePage};
use base::convert::decode_base64;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// Verify the file of a firm on another ledger, and say what it would change.
    fn partner_file_preview(
        workspace: &Workspace,
        /// Evidence for our firm, or a PDF that holds it; base64.
        file: String,
        /// What the user has decided so far.
        #[ts(optional)]
        choices: Option<PartnerFileChoices>,
    ) -> Result<PartnerFileReport> {
        super::preview(workspace, decode_base64(&file, "file")?, &choices.unwrap_or_default())
    }

    /// Make our own records of such a file; signs at once.
    fn partner_file_import(
        workspace: &Workspace,
        /// Its name, for the history of imports.
        name: String,
        /// Its content, base64.
        file: String,
        /// A new sender needs `code` or `anchor`.
        #[ts(optional)]
        choices: Option<PartnerFileChoices>,
    ) -> Result<PartnerFileReport> {
        super::take(
            workspace,
            &name,
            decode_base64(&file, "file")?,
            &choices.unwrap_or_default(),
        )
    }

    /// The invoices that came in suppliers' files or that we entered, the newest first.
    fn supplier_invoices(
        workspace: &Workspace,
        /// Only those of this purchase, in the order of its file.
        #[ts(optional, type = "string")]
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
        super::payables::page(workspace, order.as_ref(), (unpaid, &text), (offset, limit))
    }

    /// Mark such an invoice as paid or unpaid, for our firm only; signs at once.
    fn supplier_invoice_mark(
        workspace: &Workspace,
        /// Its purchase.
        #[ts(type = "string")]
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// Whether we have paid what is open.
        paid: bool,
    ) -> Result<SignResult> {
        super::payables::mark(workspace, &order, &number, paid)
    }

    /// Enter, correct or remove the invoice of a supplier without a key; signs at once.
    fn supplier_invoice_save(
        workspace: &Workspace,
        /// Its purchase.
        #[ts(type = "string")]
        order: ledger::Subject,
        /// Absent to remove the one that `replaces` names.
        #[ts(optional)]
        invoice: Option<SupplierInvoiceInput>,
        /// The number of an entered invoice. If that is marked as paid, so is its replacement.
        #[ts(optional)]
        replaces: Option<String>,
        /// Accept a number that another purchase from this supplier has.
        #[ts(optional)]
        allow_repeat: Option<bool>,
    ) -> Result<SignResult> {
        super::payables::save(
            workspace,
            &order,
            invoice,
            replaces.as_deref(),
            allow_repeat == Some(true),
        )
    }

    /// Add a payment, credit note or refund to an entered invoice; signs at once.
    fn supplier_posting_add(
        workspace: &Workspace,
        /// Its purchase.
        #[ts(type = "string")]
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// What to add.
        posting: Posting,
        /// Accept it after a refusal with a code `supplier-posting.*`: it repeats another, overpays or is very early.
        #[ts(optional)]
        confirmed: Option<bool>,
    ) -> Result<SignResult> {
        super::postings::add(workspace, &order, &number, posting, confirmed == Some(true))
    }

    /// Remove a payment, credit note or refund from an entered invoice; signs at once.
    fn supplier_posting_remove(
        workspace: &Workspace,
        /// Its purchase.
        #[ts(type = "string")]
        order: ledger::Subject,
        /// The supplier's number.
        number: String,
        /// Its key in the invoice's `postings`.
        id: String,
    ) -> Result<SignResult> {
        super::postings::remove(workspace, &order, &number, &id)
    }

    /// The code by which partners confirm that a file is from our firm.
    fn sender_code(workspace: &Workspace) -> Result<String> {
        Ok(super::file::sender_code(&workspace.node.network(), &workspace.party()))
    }
);
