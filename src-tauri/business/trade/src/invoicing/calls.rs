//! The calls of invoices, payments and accounts.

use super::review;
use crate::accounts::customer::{AccountPages, customer_account, supplier_account};
use crate::accounts::supplier_payment::{self, PaymentPlan};
use crate::billing::bank_accounts::review_account;
use crate::billing::query::order::billing_page;
use crate::billing::set_off::types::SetOff;
use crate::billing::types::{
    AccountSide, BankAccount, BillingDraft, BillingInput, BillingPage, CustomerAccount, OwnBankAccount, PaymentInput,
};
use crate::billing::{payment_changes, query, set_off};
use crate::dispatches::goods_issue::types::GoodsIssue;
use crate::payables::types::PlacedLine;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::plan::Plan;
use workspace::signing::types::{Correcting, Review};

calls!(
    /// The deposits, invoices and bank account of an order, shipment or invoice.
    fn billing(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
    ) -> Result<BillingPage> {
        billing_page(workspace, &subject)
    }

    /// Calculate an invoice or credit note, proposing what the input leaves out.
    fn billing_draft(
        workspace: &Workspace,
        /// What was entered.
        input: Box<BillingInput>,
        /// The invoice or credit note that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<BillingDraft> {
        review::draft(workspace, &input, corrects.as_ref())
    }

    /// Prepare an invoice or credit note for signing.
    fn billing_review(
        workspace: &Workspace,
        /// What was entered.
        input: Box<BillingInput>,
        /// The invoice or credit note that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
        /// Of an invoice without an order: whether its goods have left. Required if we keep them in stock.
        #[ts(optional)]
        goods: Option<GoodsIssue>,
    ) -> Result<Review> {
        review::review(workspace, &input, corrects.as_ref(), goods.as_ref())
    }

    /// Prepare a deposit, payment or refund for signing.
    fn payment_review(
        workspace: &Workspace,
        /// What was entered.
        input: PaymentInput,
        /// The record that this replaces; of a supplier, the id of the refund.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        if input.side == Some(AccountSide::Supplier) {
            return supplier_payment::review_refund(workspace, &input, corrects.as_ref());
        }
        let plan = Plan::replacing(workspace, corrects.as_ref())?;
        let changes = payment_changes(plan.after(), &input)?;
        plan.review_with(changes)
    }

    /// The parts of a payment to a supplier, of its refund or of a reallocation.
    fn supplier_payment(
        workspace: &Workspace,
        /// Its id.
        payment: String,
    ) -> Result<Vec<PlacedLine>> {
        supplier_payment::parts(workspace, &payment)
    }

    /// Prepare taking back all parts of a payment to a supplier, of its refund or of a reallocation.
    fn supplier_payment_void(
        workspace: &Workspace,
        /// Its id.
        payment: String,
    ) -> Result<Review> {
        let corrects = Correcting {
            record: payment,
            reason: None,
        };
        PaymentPlan::begin(workspace, Some(&corrects))?.review()
    }

    /// The penalties and awards that the seller owes under a contract, and what is set off of them.
    fn set_offs(
        workspace: &Workspace,
        /// The contract, its order or an invoice.
        subject: Subject,
    ) -> Result<Vec<SetOff>> {
        set_off::list(workspace, &subject)
    }

    /// Review setting a penalty off against an invoice, or confirming that the other side has.
    fn set_off_review(
        workspace: &Workspace,
        /// The invoice; or the contract or order, for its oldest open invoice.
        subject: Subject,
        /// The contract.
        contract: Subject,
        /// Index of the clause, from 0.
        clause: u8,
    ) -> Result<Review> {
        set_off::review(workspace, &subject, &contract, clause)
    }

    /// A customer's orders and invoices, what it owes and how it has paid.
    fn customer_account(
        workspace: &Workspace,
        /// Its party or partner.
        subject: Subject,
        /// With `supplier`: only our purchases, debts and payments. The `record` of a payment is then its id.
        #[ts(optional)]
        side: Option<AccountSide>,
        /// Rows of each list, 1–500; all without it.
        #[ts(optional)]
        limit: Option<u32>,
        /// First order, from 0.
        #[ts(optional)]
        orders_offset: Option<u32>,
        /// First invoice, from 0.
        #[ts(optional)]
        invoices_offset: Option<u32>,
        /// First payment, from 0.
        #[ts(optional)]
        payments_offset: Option<u32>,
    ) -> Result<CustomerAccount> {
        let pages = AccountPages {
            limit,
            orders_offset: orders_offset.unwrap_or_default(),
            invoices_offset: invoices_offset.unwrap_or_default(),
            payments_offset: payments_offset.unwrap_or_default(),
        };
        match side.unwrap_or_default() {
            AccountSide::Customer => customer_account(workspace, &subject, pages),
            AccountSide::Supplier => supplier_account(workspace, &subject, pages),
        }
    }

    /// Our bank accounts.
    fn bank_accounts(workspace: &Workspace) -> Result<Vec<OwnBankAccount>> {
        query::bank_accounts(workspace)
    }

    /// Prepare the record that adds a bank account, withdraws one, or both.
    fn bank_account_review(
        workspace: &Workspace,
        /// The new account.
        #[ts(optional)]
        account: Option<BankAccount>,
        /// The id of the account to withdraw.
        #[ts(optional)]
        withdraws: Option<String>,
    ) -> Result<Review> {
        review_account(workspace, account.as_ref(), withdraws.as_deref())
    }
);
