//! The calls of `lending`.

use super::query::{self, guarantee, schedule};
use super::types::{
    FinanceBalance, FinanceChecks, GuaranteePaymentInput, GuaranteeSheet, LendingAssessment, LendingBook, LoanInput,
    LoanSchedule, LoanSheet, LoanStepInput, LoanTerms,
};
use super::{guarantees, sharing};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use systems::credit::records::FinanceRequested;
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListFormat;
use workspace::signing::plan::Plan;
use workspace::signing::types::{Correcting, Review, SignResult};

calls!(
    /// The schedule that an amount and terms give.
    fn loan_preview(
        _host: &dyn Host,
        /// The principal.
        amount: systems::shared::money::Money,
        /// Interest and repayment.
        terms: LoanTerms,
    ) -> Result<LoanSchedule> {
        schedule::build(amount, terms)
    }

    /// Reviews a request for a loan, an offer, or a loan with a partner without a key.
    fn loan_review(
        workspace: &Workspace,
        /// The loan.
        input: Box<LoanInput>,
    ) -> Result<Review> {
        super::review_loan(workspace, *input)
    }

    /// Reviews a step of a loan.
    fn loan_step_review(
        workspace: &Workspace,
        /// The step.
        input: LoanStepInput,
        /// The step that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        let plan = Plan::replacing(workspace, corrects.as_ref())?;
        let step = super::step_change(plan.after(), &input)?;
        plan.review_with(vec![step])
    }

    /// A loan's schedule and balance, and our next steps.
    fn loan(
        workspace: &Workspace,
        /// The loan.
        subject: Subject,
    ) -> Result<LoanSheet> {
        Ok(query::loan::read(&workspace.pending(), &subject)?.sheet)
    }

    /// A guarantee's calls in money, with their payments and the guarantor's recourse.
    fn guarantee(
        workspace: &Workspace,
        /// The guarantee.
        subject: Subject,
    ) -> Result<GuaranteeSheet> {
        Ok(guarantee::read(&workspace.pending(), &subject)?.sheet)
    }

    /// Reviews the report or confirmation of a payment under a guarantee.
    fn guarantee_payment_review(
        workspace: &Workspace,
        /// The payment.
        input: GuaranteePaymentInput,
        /// The payment that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        let plan = Plan::replacing(workspace, corrects.as_ref())?;
        let payment = guarantees::payment_change(plan.after(), &input)?;
        plan.review_with(vec![payment])
    }

    /// Reviews a request for finance together with grants of the invoice's shipments and of our filings to its
    /// lenders. They expire 30 days after the invoice is due.
    fn finance_request_review(
        workspace: &Workspace,
        /// The request.
        request: FinanceRequested,
        /// If given, the lenders may also read our credit score until then.
        #[ts(optional, type = "string")]
        score_until: Option<ledger::Time>,
    ) -> Result<Review> {
        sharing::review_request(workspace, &request, score_until)
    }

    /// Reviews the grants of shipments and filings that the lenders of an open request or financing lack.
    fn finance_share_review(
        workspace: &Workspace,
        /// The request.
        finance: Subject,
    ) -> Result<Review> {
        sharing::review_grants(workspace, &finance)
    }

    /// Who has signed what about the invoice of a request for finance, and what is not shared with its lenders.
    fn finance_checks(
        workspace: &Workspace,
        /// The request.
        subject: Subject,
    ) -> Result<FinanceChecks> {
        query::checks::read(workspace, &subject)
    }

    /// What seller and lender owe each other. Null before the advance is paid out, or if the invoice's amount is not
    /// known here.
    fn finance_balance(
        workspace: &Workspace,
        /// The request.
        subject: Subject,
    ) -> Result<Option<FinanceBalance>> {
        query::balance::read(&workspace.pending(), &subject)
    }

    /// Payment history, exposure and limits behind a request to us.
    fn lending_assessment(
        workspace: &Workspace,
        /// A request for finance, or a loan.
        subject: Subject,
    ) -> Result<LendingAssessment> {
        query::assess(workspace, &subject)
    }

    /// Our open financings, loans and guarantees, with exposure and ageing.
    fn lending_book(workspace: &Workspace) -> Result<LendingBook> {
        query::book_page(workspace)
    }

    /// The positions of the book, or the schedule of a loan, as a file.
    fn lending_export(
        workspace: &Workspace,
        /// The loan whose schedule is wanted; without one, the book.
        #[ts(optional)]
        loan: Option<Subject>,
        /// The type of the file.
        format: ListFormat,
        /// The language of its headers.
        language: String,
    ) -> Result<GeneratedFile> {
        super::export(workspace, loan.as_ref(), format, &language)
    }

    /// Sets or removes our limit for a firm in one currency.
    fn lending_limit_save(
        workspace: &Workspace,
        /// The firm.
        firm: systems::shared::goods::PartyRef,
        /// ISO 4217 code.
        currency: String,
        /// In minor units; null removes the limit.
        amount: Option<i64>,
    ) -> Result<SignResult> {
        super::save_limit(workspace, &firm, currency, amount)
    }
);
