//! Types of loans, of the lender's book and of the assessment of a request. Amounts are in minor units, and days are
//! written `2027-03-01`.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::credit::records::{GuaranteeStep, LoanStep};
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Bps, Money};
use systems::{ShownStatus, SubjectType};
use ts_rs::TS;

/// How a loan's principal is spread over its instalments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RepaymentMethod {
    /// All of it at maturity.
    Bullet,
    /// In equal parts, so that the instalments fall.
    EqualPrincipal,
    /// So that the instalments are equal.
    Annuity,
}

/// What a loan's schedule follows from, beside its amount: the private field `loan_terms`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LoanTerms {
    /// Interest per year, by the day count 30E/360; a whole month always has 30 days.
    pub rate: Bps,
    /// How the principal is repaid.
    pub method: RepaymentMethod,
    /// The day of the payout, from which interest runs.
    pub start: String,
    /// The day of the last instalment.
    pub maturity: String,
    /// Months between instalments, at most 12; 0 for a single payment at maturity.
    pub interval_months: u8,
}

/// A loan to ask for, offer or record.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LoanInput {
    /// The other side.
    pub other: PartyRef,
    /// Whether we are the lender.
    pub lends: bool,
    /// The principal.
    pub amount: Money,
    /// Interest and repayment.
    pub terms: LoanTerms,
    /// Days after a due date before a default can be declared.
    pub grace_days: u16,
    /// Our number; by default the next one.
    pub number: Option<String>,
    /// A note for the other side.
    pub note: Option<String>,
    /// A proposal that this one answers with other terms, and that is declined with it.
    pub replaces: Option<Subject>,
}

/// A step of a loan.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LoanStepInput {
    /// The loan.
    pub loan: Subject,
    /// The step.
    pub step: LoanStep,
    /// The amount of a repayment or of a settlement's last payment. A negative one takes back our own report, or a
    /// repayment of a one-sided loan.
    pub amount: Option<i64>,
    /// The day of a payment; by default today.
    pub day: Option<String>,
    /// A note for the other side.
    pub note: Option<String>,
}

/// An instalment in money.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct LoanLine {
    /// The due day.
    pub day: String,
    /// Principal.
    pub principal: i64,
    /// Interest.
    pub interest: i64,
    /// How much of both is paid.
    pub paid: i64,
    /// Days from the due day to its full payment, or to today; 0 if not late.
    pub days_late: u32,
}

/// A loan's schedule.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LoanSchedule {
    /// The principal.
    pub amount: Money,
    /// The terms.
    pub terms: LoanTerms,
    /// The instalments.
    pub lines: Vec<LoanLine>,
    /// Principal and interest together.
    pub total: i64,
}

/// A loan in money.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct LoanSheet {
    /// Null if the terms have not reached this device, or do not match the instalments on the ledger.
    pub schedule: Option<LoanSchedule>,
    /// Repayments that the lender has confirmed.
    pub paid: i64,
    /// Repayments that only the borrower has reported.
    pub reported: i64,
    /// Principal and interest still to pay.
    pub open: i64,
    /// The principal in that.
    pub principal_open: i64,
    /// What is past its due day.
    pub overdue: i64,
    /// Days since the oldest such due day.
    pub days_late: u32,
    /// The steps that we can take now.
    pub steps: Vec<LoanStep>,
    /// The steps that are ours to take, but not now.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<BlockedLoanStep>>", optional)]
    pub blocked: Vec<BlockedLoanStep>,
}

/// A step of a loan that a rule refuses now.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BlockedLoanStep {
    /// The step.
    pub step: LoanStep,
    /// The rule's code.
    pub refused: String,
}

/// What seller and lender owe each other under a financing. An amount that is not known here is null.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FinanceBalance {
    /// ISO 4217 code.
    pub currency: String,
    /// The amount of the invoice.
    pub invoiced: i64,
    /// The advance.
    pub advance: i64,
    /// The fee.
    pub fee: i64,
    /// What the lender has confirmed of the buyer's payments. A waived rest is not among them.
    pub received: Option<i64>,
    /// What the seller has repaid: all that it owed when the lender confirmed repayment.
    pub repaid: Option<i64>,
    /// Received and repaid, less advance and fee. If it is negative, the seller owes it.
    pub to_seller: Option<i64>,
}

/// A reason to look at a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LendingAlert {
    /// A payment is overdue.
    Arrears,
    /// The exposure to its borrower or debtor is above our limit.
    Limit,
    /// The buyer returns goods of the order.
    Return,
    /// The invoice, a claim under the contract or a default is disputed.
    Dispute,
    /// The goods are recalled, or lots of their product are and the shipped lots are unknown.
    Recall,
    /// Another concern stands against the goods.
    Goods,
    /// The guarantee is called and not paid.
    Called,
    /// We have paid under the guarantee, and the debtor has not repaid us.
    Recourse,
}

/// A firm in the book.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingFirm {
    /// The firm.
    pub id: PartyRef,
    /// Its name.
    pub name: LocalText,
}

/// An open financing, loan or guarantee of ours.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingPosition {
    /// Subject.
    pub subject: Subject,
    /// `finance`, `loan` or `guarantee`.
    pub r#type: SubjectType,
    /// Its number.
    pub number: String,
    /// Its status, as in its table.
    #[ts(as = "String")]
    pub status: ShownStatus,
    /// The firm that owes us, or that we guarantee for.
    pub borrower: LendingFirm,
    /// The buyer who pays a financed invoice.
    pub debtor: Option<LendingFirm>,
    /// What we have at risk: principal, advance, or what can be called, was called or is to be recovered.
    /// Null if the amount is not known here.
    pub outstanding: Option<Money>,
    /// Of a financing whose advance is paid out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub balance: Option<FinanceBalance>,
    /// Whether it is a loan or an advance that is agreed and not yet paid out.
    pub awaits_payout: bool,
    /// The next due day; for a guarantee its last day.
    pub due: Option<String>,
    /// Days in arrears.
    pub days_late: u32,
    /// Its alerts.
    pub alerts: Vec<LendingAlert>,
}

/// A financing, loan or guarantee that we have offered. It is no exposure until it is accepted.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingOffer {
    /// Subject.
    pub subject: Subject,
    /// `finance`, `loan` or `guarantee`.
    pub r#type: SubjectType,
    /// Its number.
    pub number: String,
    /// The firm that would owe us, or that we would guarantee for.
    pub borrower: LendingFirm,
    /// The advance, principal or cap. Null if the amount is not known here.
    pub amount: Option<Money>,
    /// The last moment to accept it.
    pub until: String,
}

/// What we have at risk with one firm in one currency.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingExposure {
    /// The firm.
    pub firm: LendingFirm,
    /// ISO 4217 code.
    pub currency: String,
    /// In all.
    pub total: i64,
    /// The part that it owes as the buyer of financed invoices.
    pub as_debtor: i64,
    /// Our limit.
    pub limit: Option<i64>,
}

impl LendingExposure {
    /// Whether it is above the limit with `more` added.
    #[must_use]
    pub fn exceeds_with(&self, more: i64) -> bool {
        self.limit.is_some_and(|limit| self.total.saturating_add(more) > limit)
    }
}

/// The book in one currency, by days in arrears.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingAgeing {
    /// ISO 4217 code.
    pub currency: String,
    /// In all.
    pub total: i64,
    /// The part that is agreed and not yet paid out.
    pub awaiting_payout: i64,
    /// The other positions that are 0, 1–30, 31–60, 61–90 and more days in arrears.
    pub buckets: Vec<i64>,
}

/// Everything that we have lent or guaranteed and that is open.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LendingBook {
    /// Set if this device cannot read our limits, so that no exposure shows one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lacks_limits: Option<bool>,
    /// The numbers of the positions with a correction that is asked for and not made yet, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub under_correction: Option<Vec<String>>,
    /// The longest in arrears first, then by due day.
    pub positions: Vec<LendingPosition>,
    /// Our offers that await an answer, the first to lapse first.
    pub offers: Vec<LendingOffer>,
    /// For each firm and currency with a position or a limit.
    pub exposures: Vec<LendingExposure>,
    /// For each currency.
    pub ageing: Vec<LendingAgeing>,
}

/// How a firm has paid our invoices, financings and instalments.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct PaymentRecord {
    /// Paid by the due day.
    pub on_time: u32,
    /// Paid later.
    pub late: u32,
    /// Past the due day and not paid.
    pub overdue: u32,
    /// The longest delay, in days.
    pub worst_days: u32,
}

/// What we know ourselves of the borrower or the debtor of a request.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AssessedFirm {
    /// The firm.
    pub firm: LendingFirm,
    /// Whether it is the buyer of the invoice rather than the borrower.
    pub is_debtor: bool,
    /// The numbers of its positions with a correction that is asked for and not made yet, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub under_correction: Option<Vec<String>>,
    /// Set if its exposures leave out a position whose amount is not known here.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lacks_amounts: Option<bool>,
    /// Its payments to us.
    pub payments: PaymentRecord,
    /// Our exposure to it, also in the request's currency if we have none in that.
    pub exposures: Vec<LendingExposure>,
    /// Our newest inquiry that it answered with its report or with a proof of a minimum score.
    pub inquiry: Option<Subject>,
}

/// The facts on which a lender decides. Scores come from the call `credit`.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct LendingAssessment {
    /// Set if this device cannot read our limits, so that no exposure shows one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lacks_limits: Option<bool>,
    /// The borrower, then the debtor; none if we are not the lender.
    pub firms: Vec<AssessedFirm>,
    /// While it is undecided: the amount of the invoice or loan.
    pub asked: Option<Money>,
    /// Returns, disputes and recalls that concern the invoice.
    pub alerts: Vec<LendingAlert>,
}

/// What the records say about the invoice of a request for finance.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FinanceChecks {
    /// Its acceptance, the receipt of its goods and its pledge; or only that it is unknown.
    pub checks: Vec<InvoiceCheck>,
    /// For the seller what any of its lenders may not read, and for a lender what it may not.
    pub unshared: Vec<UnsharedSubject>,
}

/// One check of an invoice.
#[derive(Clone, Debug, Serialize, TS)]
pub struct InvoiceCheck {
    /// Its result.
    pub finding: InvoiceFinding,
    /// Whether a lender can rely on it. A receipt passes only without a concern, and if a hold would be known.
    pub passed: bool,
    /// The firm that signed the record behind it.
    pub by: Option<LocalText>,
    /// When the ledger recorded that.
    pub at: Option<String>,
}

/// The result of a check of an invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum InvoiceFinding {
    /// The invoice is not held here, or is no longer served to us.
    InvoiceUnknown,
    /// The buyer has signed that it owes it.
    Accepted,
    /// It has not.
    NotAccepted,
    /// The buyer has signed for all goods of its orders.
    Received,
    /// It has signed a receipt, but goods are missing, rejected or returned.
    PartlyReceived,
    /// It has signed none.
    NotReceived,
    /// An order is not held here.
    ReceiptUnknown,
    /// This ledger has no pledge of it.
    NotPledged,
    /// It is pledged under this request.
    PledgedHere,
    /// It is pledged under another.
    PledgedElsewhere,
}

/// A shipment, or a filing of the seller, for which a lender has no grant in force.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnsharedSubject {
    /// Subject.
    pub subject: Subject,
    /// `shipment` or `filing`.
    pub r#type: SubjectType,
    /// Its number.
    pub number: String,
    /// The lender.
    pub lender: LendingFirm,
    /// Whether we are a party to it.
    pub can_grant: bool,
}

/// A guarantee's calls in money.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GuaranteeSheet {
    /// The contract's value by the order's prices, or as the guarantor entered it with its offer.
    pub own_value: Option<Money>,
    /// One for each called clause.
    pub calls: Vec<CalledClause>,
}

/// What was called on one clause, and paid.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CalledClause {
    /// Index of the clause, from 0.
    pub clause: u8,
    /// The contract's value as the beneficiary stated it, or else our own.
    pub value: Option<Money>,
    /// What the guarantor owes the beneficiary.
    pub claim: GuaranteeDebt,
    /// Whether that is owed no more. A payment that was made before can still be recorded.
    pub is_closed: bool,
    /// Whether such a payment would only say who met the claim.
    pub already_met: bool,
    /// What the debtor owes the guarantor; only these two see it.
    pub recourse: Option<GuaranteeDebt>,
}

/// A debt under a guarantee.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GuaranteeDebt {
    /// What the payee has yet to confirm, as a share of the contract's value.
    pub share: Bps,
    /// The same in money; null if the amount is not known here.
    pub open: Option<Money>,
    /// The part of that which the payer has reported, if any.
    pub reported: Option<Money>,
    /// What the payee has confirmed, if anything.
    pub confirmed: Option<Money>,
    /// Whether a payment's amount cannot be read here, so that it was calculated from its share or left out.
    pub is_estimate: bool,
    /// The step that we can take.
    pub step: Option<GuaranteeStep>,
}

impl GuaranteeDebt {
    /// The share decides only where the amount is not known here.
    pub(crate) fn is_open(&self) -> bool {
        self.open.as_ref().map_or(self.share > Bps(0), |open| open.amount > 0)
    }

    /// What is open and not reported.
    pub(super) fn unreported(&self) -> Option<Money> {
        let mut rest = self.open.clone()?;
        rest.amount -= self.reported.as_ref().map_or(0, |reported| reported.amount);
        Some(rest)
    }

    /// Whether the payer has more to pay. Once it has reported everything, it is the payee's turn to confirm.
    pub(super) fn awaits_payer(&self) -> bool {
        self.is_open() && self.unreported().is_none_or(|rest| rest.amount > 0)
    }
}

/// A payment under a guarantee, to report or confirm.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct GuaranteePaymentInput {
    /// The guarantee.
    pub guarantee: Subject,
    /// Index of the called clause, from 0.
    pub clause: u8,
    /// The step.
    pub step: GuaranteeStep,
    /// The amount of this payment.
    pub amount: Money,
    /// The day of payment; by default today.
    pub day: Option<String>,
    /// A note for the other firms.
    pub note: Option<String>,
}
