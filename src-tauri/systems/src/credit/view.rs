//! Builds the UI views of credit files, inquiries, guarantees, invoice financing and loans, as of a time.

use super::records::{CreditAnswered, CreditInquired, Purpose};
pub use super::state::{FinanceStage, GuaranteeStage, InquiryStage, LoanStage};
use super::state::{FinanceState, GuaranteeCall};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::PartyRef;
use crate::shared::money::Bps;
use crate::shared::record_body::own_subject;
use crate::shared::row::Row;
use crate::shared::state_parts::{subject_number, subject_of, subject_owner};
use crate::{Payload, State};
use crate::{RowStatus, ShownStatus};
use ledger::{DAY_MILLIS, Subject, Time};
use serde::Serialize;
use ts_rs::TS;

/// Adverse information is shown for at most five years (Credit Reporting Regulation of China, in force 15 March 2013,
/// Article 16). Inquiries and refusals may be adverse.
const MAX_DISPLAY_AGE: i64 = 5 * 365 * DAY_MILLIS;

/// A party's credit file, without its score.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CreditFileView {
    pub subject: Subject,
    /// The party that it describes.
    pub party: String,
    /// The number of its invoices that both sides confirm as paid.
    pub settled: u64,
    /// The time of its first binding order.
    pub since: Option<String>,
    /// The inquiries of the last five years, oldest first.
    pub inquiries: Vec<InquiryView>,
}

/// An inquiry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct InquiryView {
    pub subject: Subject,
    /// The inquirer's own number.
    pub number: String,
    /// The inquirer.
    pub by: String,
    /// The party whose report is requested.
    pub about: String,
    /// The purpose of the inquiry.
    pub purpose: Purpose,
    /// Its stage.
    pub stage: InquiryStage,
    /// When it was asked.
    pub asked: String,
    /// Last moment to answer.
    pub until: String,
    /// Whether it expired unanswered.
    pub over: bool,
    /// When it was answered.
    pub answered: Option<String>,
    /// The record with the sealed report.
    pub report: Option<String>,
    /// Height as of which the report was made.
    pub as_of: Option<u64>,
}

/// A guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct GuaranteeView {
    pub subject: Subject,
    /// Own number of the guarantor.
    pub number: String,
    /// The guarantor.
    pub guarantor: String,
    /// The party whose debts are guaranteed.
    pub debtor: String,
    /// The beneficiary.
    pub creditor: String,
    /// The contract.
    pub contract: Subject,
    /// Its stage.
    pub stage: GuaranteeStage,
    /// Last moment to accept or call it.
    pub until: String,
    /// That moment has passed.
    pub over: bool,
    /// Of the contract's value, at most.
    pub cap: Bps,
    /// The amount that can still be called.
    pub left: Bps,
    /// The calls, one per clause.
    pub calls: Vec<CallView>,
}

/// The total called on one clause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CallView {
    /// The newest record that called.
    pub record: String,
    /// Index of the clause in the contract, from 0.
    pub clause: u8,
    /// Of the contract's value, in all.
    pub share: Bps,
    /// The level up to which the clause's amount is covered: called, or met before the call.
    pub upto: Bps,
    /// The amount still to be paid: neither released nor confirmed as met by the creditor.
    pub open: Bps,
}

/// A request to finance an invoice, or the resulting loan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FinanceView {
    pub subject: Subject,
    /// Own number of the seller.
    pub number: String,
    /// The borrower.
    pub seller: String,
    /// The invoice.
    pub invoice: Subject,
    /// The invoice's payer.
    pub payer: Option<PartyRef>,
    /// The invoice's due date, by which the loan must also be repaid.
    pub due: Option<String>,
    /// The buyer has signed a receipt of goods for its order.
    pub received: bool,
    /// Whether the payee has confirmed full payment; while the invoice is pledged, the payee is the lender.
    pub paid: bool,
    /// Its stage.
    pub stage: FinanceStage,
    /// While offers are requested: the code of the rule that now prevents financing the invoice.
    pub obstacle: Option<String>,
    /// The lenders asked.
    pub lenders: Vec<String>,
    /// Those that have declined.
    pub declined: Vec<String>,
    /// Their newest offers; only the accepted one after acceptance.
    pub offers: Vec<FinanceOfferView>,
    /// Started days of arrears.
    pub arrears: i64,
}

/// A lender's offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FinanceOfferView {
    /// RecordId.
    pub record: String,
    /// The lender.
    pub lender: String,
    /// How much of the invoice is advanced.
    pub advance: Bps,
    /// The fee, as a share of the invoice.
    pub fee: Bps,
    /// Last moment to take it.
    pub until: String,
    /// That moment has passed.
    pub over: bool,
}

/// A loan, without its amounts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct LoanView {
    pub subject: Subject,
    /// Own number of the proposer.
    pub number: String,
    /// The side that proposed it.
    pub proposer: String,
    /// The lender.
    pub lender: PartyRef,
    /// The borrower.
    pub borrower: PartyRef,
    /// Its stage.
    pub stage: LoanStage,
    /// Last moment to accept it; null for a one-sided loan.
    pub until: Option<String>,
    /// It expired unanswered.
    pub over: bool,
    /// Days after a due date before a default can be declared.
    pub grace_days: u16,
    /// Whether the borrower has confirmed the payout, or has no need to.
    pub acknowledged: bool,
    /// The borrower reports more than the lender has confirmed.
    pub unconfirmed: bool,
    /// The borrower contests a default.
    pub contested: bool,
}

/// The view of a loan.
#[must_use]
pub fn loan_view(subject: &Subject, entry: &Entry, now: Time) -> Option<LoanView> {
    let State::Loan(loan) = entry.state.as_ref() else {
        return None;
    };
    Some(LoanView {
        subject: subject.clone(),
        number: subject_number(subject),
        proposer: subject_owner(subject),
        lender: loan.lender.clone(),
        borrower: loan.borrower.clone(),
        stage: loan.stage,
        until: loan.until.map(|until| until.to_string()),
        over: loan.stage == LoanStage::Proposed && Some(now) > loan.until,
        grace_days: loan.grace_days,
        acknowledged: loan.acknowledged || loan.is_one_sided(),
        unconfirmed: loan.is_outstanding() && loan.reported > loan.repaid,
        contested: loan.contested,
    })
}

/// The view of a credit file from its state and its records, oldest first.
#[must_use]
pub fn credit_file_view(
    subject: &Subject,
    entry: &Entry,
    history: &[CommittedRecord<'_>],
    now: Time,
) -> Option<CreditFileView> {
    let State::Credit(file) = entry.state.as_ref() else {
        return None;
    };
    let first = now.plus_millis(-MAX_DISPLAY_AGE);
    Some(CreditFileView {
        subject: subject.clone(),
        party: subject_owner(subject),
        settled: file.settled,
        since: file.since.map(|since| since.to_string()),
        inquiries: inquiry_views(history.iter().filter(|history| history.time >= first), now),
    })
}

/// The view of an inquiry from its records, oldest first.
#[must_use]
pub fn inquiry_view(history: &[CommittedRecord<'_>], now: Time) -> Option<InquiryView> {
    inquiry_views(history.iter(), now).into_iter().next()
}

fn inquiry_views<'a>(history: impl Iterator<Item = &'a CommittedRecord<'a>>, now: Time) -> Vec<InquiryView> {
    let mut found = Vec::new();
    for history in history {
        match history.payload {
            Payload::CreditInquired(record) => found.extend(new_inquiry_view(history, record, now)),
            Payload::CreditAnswered(record) => {
                matching_views(&mut found, &record.inquiry).for_each(|view| apply_answer(view, history, record));
            }
            Payload::CreditRead(record) => {
                matching_views(&mut found, &record.inquiry).for_each(|view| view.stage = view.stage.after_receipt());
            }
            _ => {}
        }
    }
    found
}

fn matching_views<'a>(found: &'a mut [InquiryView], inquiry: &Subject) -> impl Iterator<Item = &'a mut InquiryView> {
    found.iter_mut().filter(|view| view.subject == *inquiry)
}

fn new_inquiry_view(history: &CommittedRecord<'_>, record: &CreditInquired, now: Time) -> Option<InquiryView> {
    let by = history.record.party();
    Some(InquiryView {
        subject: own_subject("inquiry", by, &record.number).ok()?.clone(),
        number: record.number.clone(),
        by: by.to_string(),
        about: record.about.to_string(),
        purpose: record.purpose,
        stage: InquiryStage::Asked,
        asked: history.time.to_string(),
        until: record.until.to_string(),
        over: now > record.until,
        answered: None,
        report: None,
        as_of: None,
    })
}

fn apply_answer(view: &mut InquiryView, history: &CommittedRecord<'_>, record: &CreditAnswered) {
    view.stage = InquiryStage::answered(record);
    view.over = false;
    view.answered = Some(history.time.to_string());
    view.as_of = record.as_of;
    view.report = record.consent.then(|| history.record.id().to_string());
}

/// The view of a guarantee from its state and its contract's.
#[must_use]
pub fn guarantee_view(subject: &Subject, entry: &Entry, now: Time, lookup: &Lookup<'_>) -> Option<GuaranteeView> {
    let State::Guarantee(guarantee) = entry.state.as_ref() else {
        return None;
    };
    let contract = lookup(&guarantee.contract);
    let contract = contract.as_deref().and_then(State::contract);
    let in_force = guarantee.stage == GuaranteeStage::Standing;
    // An amount called stays due while a further claim can be disputed.
    let open = |call: &GuaranteeCall| {
        let due = contract.as_ref()?.due(call.clause, now)?;
        Some(call.open(due))
    };
    let over = now > guarantee.until;
    let calls = guarantee.calls.iter().map(|call| CallView {
        record: call.record.to_string(),
        clause: call.clause,
        share: call.share,
        upto: call.upto,
        open: open(call).filter(|_| in_force).unwrap_or_default(),
    });
    Some(GuaranteeView {
        subject: subject.clone(),
        number: subject_number(subject),
        guarantor: subject_owner(subject),
        debtor: guarantee.debtor.to_string(),
        creditor: guarantee.creditor.to_string(),
        contract: guarantee.contract.clone(),
        stage: guarantee.stage,
        until: guarantee.until.to_string(),
        over,
        cap: guarantee.cap,
        left: if in_force && !over {
            guarantee.remaining_cap()
        } else {
            Bps(0)
        },
        calls: calls.collect(),
    })
}

/// The view of a financing from its state, its invoice's and its order's.
#[must_use]
pub fn finance_view(subject: &Subject, entry: &Entry, now: Time, lookup: &Lookup<'_>) -> Option<FinanceView> {
    let State::Finance(finance) = entry.state.as_ref() else {
        return None;
    };
    let invoice = lookup(&finance.invoice);
    let invoice = invoice.as_deref().and_then(State::invoice);
    let order = invoice.and_then(|invoice| lookup(invoice.order?));
    let order = order.as_deref().and_then(State::order);
    let obstacle = invoice.and_then(|invoice| invoice.financing_obstacle(now));
    let obstacle = obstacle.filter(|_| finance.stage == FinanceStage::Asked);
    let paid = invoice.is_some_and(|invoice| invoice.settled);
    let due = invoice.map(|invoice| invoice.due);
    let late = due.filter(|_| finance.stage == FinanceStage::Drawn);
    Some(FinanceView {
        subject: subject.clone(),
        number: subject_number(subject),
        seller: subject_owner(subject),
        invoice: finance.invoice.clone(),
        payer: invoice.map(|invoice| invoice.payer.clone()),
        due: due.map(|due| due.to_string()),
        received: order.is_some_and(|order| order.received),
        paid,
        stage: finance.stage,
        obstacle: obstacle.map(str::to_owned),
        lenders: finance.lenders.iter().map(ToString::to_string).collect(),
        declined: finance.declined.iter().map(ToString::to_string).collect(),
        offers: offer_views(finance, now),
        arrears: late.map_or(0, |due| started_days(due, now)),
    })
}

fn offer_views(finance: &FinanceState, now: Time) -> Vec<FinanceOfferView> {
    let view = finance.offers.iter().map(|offer| FinanceOfferView {
        record: offer.record.to_string(),
        lender: offer.lender.to_string(),
        advance: offer.advance,
        fee: offer.fee,
        until: offer.until.to_string(),
        over: now > offer.until,
    });
    view.collect()
}

/// The number of started days since a time.
fn started_days(since: Time, now: Time) -> i64 {
    let past = now.millis().saturating_sub(since.millis());
    past.max(0).saturating_add(DAY_MILLIS - 1) / DAY_MILLIS
}

/// Fills in the table row of a credit subject: counterparty, stage and deadline.
pub(crate) fn fill_row(row: &mut Row, state: &State, lookup: &Lookup<'_>) {
    let (about, stage, due) = match state {
        State::Inquiry(inquiry) => (
            inquiry.links.first().cloned(),
            ShownStatus::from(inquiry.stage),
            Some(inquiry.until),
        ),
        State::Guarantee(guarantee) => {
            let debtor = Subject::party(&guarantee.debtor);
            (Some(debtor), guarantee.stage.into(), Some(guarantee.until))
        }
        State::Finance(finance) => {
            let invoice = lookup(&finance.invoice);
            let invoice = invoice.as_deref().and_then(State::invoice);
            let payer = invoice.map(|invoice| subject_of(invoice.payer));
            let stage = match finance.stage {
                FinanceStage::Asked if finance.declined.len() == finance.lenders.len() => RowStatus::Declined.into(),
                stage => stage.into(),
            };
            (payer, stage, invoice.map(|invoice| invoice.due))
        }
        State::Loan(loan) => {
            let due = match loan.stage {
                LoanStage::Proposed => loan.until,
                LoanStage::Agreed | LoanStage::Running | LoanStage::Defaulted => loan.next_due(),
                LoanStage::Repaid | LoanStage::Settled | LoanStage::Cancelled => None,
            };
            row.set_counterparty(loan.links.clone(), lookup);
            row.set_status(loan.stage);
            row.due = due.map(|due| due.to_string());
            return;
        }
        _ => {
            row.name = row.owner.clone();
            return;
        }
    };
    row.set_counterparty(about, lookup);
    row.status = stage;
    row.due = due.map(|due| due.to_string());
}
