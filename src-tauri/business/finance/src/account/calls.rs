//! The calls of `account`.

use super::types::{AccountBalances, CashReceiptDraft, CashReceiptInput, SalesQuery, SalesReport};
use super::{balances, receipt, render, sales, statement};
use base::convert::{check_limit, parse_language};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use trade::billing::types::AccountSide;
use trade::papers::types::PaperFormat;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListFormat;
use workspace::signing::types::{Correcting, Review};

calls!(
    /// Allocate money from a customer or to a supplier, proposing what the input leaves out.
    fn receipt_draft(
        workspace: &Workspace,
        /// What was entered.
        input: Box<CashReceiptInput>,
        /// Any part of the receipt that this replaces; of a supplier, the id of the payment.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<CashReceiptDraft> {
        receipt::draft(workspace, *input, corrects.as_ref())
    }

    /// Prepare money from a customer or to a supplier for signing.
    fn receipt_review(
        workspace: &Workspace,
        /// What was entered.
        input: Box<CashReceiptInput>,
        /// Any part of the receipt that this replaces; of a supplier, the id of the payment.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        receipt::review(workspace, *input, corrects.as_ref())
    }

    /// A customer's or supplier's statement of account as a file.
    fn statement_export(
        workspace: &Workspace,
        /// Its party or partner.
        customer: Subject,
        /// By default `customer`.
        #[ts(optional)]
        side: Option<AccountSide>,
        /// The first day; by default the start of the last day's year.
        #[ts(optional)]
        from: Option<String>,
        /// The last day; by default today.
        #[ts(optional)]
        to: Option<String>,
        /// The type of the file.
        format: PaperFormat,
        /// Its language.
        language: String,
    ) -> Result<GeneratedFile> {
        let statement = statement::read(
            workspace,
            side.unwrap_or_default(),
            &customer,
            from.as_deref(),
            to.as_deref(),
        )?;
        render::statement_file(workspace, &statement, format, parse_language(&language)?)
    }

    /// What each customer owes us, or what we owe each supplier, by age.
    fn account_balances(
        workspace: &Workspace,
        /// Whose accounts.
        side: AccountSide,
        /// First row, from 0.
        #[ts(optional)]
        offset: Option<u32>,
        /// Rows, 1–500; by default 50.
        #[ts(optional)]
        limit: Option<u32>,
    ) -> Result<AccountBalances> {
        let limit = check_limit(limit.unwrap_or(50), 500)?;
        balances::list(workspace, side, offset.unwrap_or_default(), limit)
    }

    /// All rows of `account-balances` with their totals, as a file.
    fn account_balances_export(
        workspace: &Workspace,
        /// Whose accounts.
        side: AccountSide,
        /// The type of the file.
        format: ListFormat,
        /// The language of its headers.
        language: String,
    ) -> Result<GeneratedFile> {
        balances::export(workspace, side, format, parse_language(&language)?)
    }

    /// Net sales by month, and by customer or product.
    fn sales_report(
        workspace: &Workspace,
        /// The period and the rows.
        query: SalesQuery,
        /// ISO 4217 code; by default the most used.
        #[ts(optional)]
        currency: Option<String>,
        /// First row, from 0.
        #[ts(optional)]
        offset: Option<u32>,
        /// Rows, 1–500; by default 50.
        #[ts(optional)]
        limit: Option<u32>,
    ) -> Result<SalesReport> {
        let page = (offset.unwrap_or_default(), check_limit(limit.unwrap_or(50), 500)?);
        sales::report(workspace, &query, currency, page)
    }

    /// All rows of the sales report in all currencies, as a file.
    fn sales_export(
        workspace: &Workspace,
        /// The period and the rows.
        query: SalesQuery,
        /// The type of the file.
        format: ListFormat,
        /// The language of its headers.
        language: String,
    ) -> Result<GeneratedFile> {
        sales::export(workspace, &query, format, parse_language(&language)?)
    }
);
