//! What people see of credit files, inquiries, guarantees and loans on invoices, as of a time.

use super::records::{Answered, Inquired, Purpose};
use super::state::{Call, FinanceState, word};
pub use super::state::{FinanceStage, GuaranteeStage, InquiryStage};
use crate::shared::context::{Entry, Lookup, Told};
use crate::shared::goods::Who;
use crate::shared::money::Bps;
use crate::shared::standing::{number, owner, subject_of};
use crate::shared::statement::own;
use crate::view::Row;
use crate::{Payload, State};
use ledger::{Subject, Time};
use serde::Serialize;
use ts_rs::TS;

const DAY: i64 = 24 * 60 * 60 * 1000;
/// What may speak against somebody is shown for five years at most (Credit Reporting Regulation of China, in force 15 March 2013, Article 16); to
/// be asked after, or to refuse, may.
const SHOWN: i64 = 5 * 365 * DAY;

/// A party's credit file, without what it is worth.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CreditFileView {
    /// Subject.
    pub subject: String,
    /// Whose.
    pub party: String,
    /// Invoices of its trades that were paid, as both sides say.
    #[ts(type = "number")]
    pub settled: u64,
    /// Since when it trades here.
    pub since: Option<String>,
    /// Who asked after it in the last five years, oldest first.
    pub inquiries: Vec<InquiryView>,
}

/// An inquiry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct InquiryView {
    /// Subject.
    pub subject: String,
    /// Own number of who asked.
    pub number: String,
    /// Who asked.
    pub by: String,
    /// After whom.
    pub about: String,
    /// What for.
    pub purpose: Purpose,
    /// How far it is.
    pub stage: InquiryStage,
    /// When it was asked.
    pub asked: String,
    /// Last moment to answer.
    pub until: String,
    /// Nobody has answered in time.
    pub over: bool,
    /// When it was answered.
    pub answered: Option<String>,
    /// The record with the sealed report.
    pub report: Option<String>,
    /// Height as of which the report was made.
    #[ts(type = "number | null")]
    pub as_of: Option<u64>,
}

/// A guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct GuaranteeView {
    /// Subject.
    pub subject: String,
    /// Own number of the guarantor.
    pub number: String,
    /// Who stands in …
    pub guarantor: String,
    /// … for whom …
    pub debtor: String,
    /// … towards whom.
    pub creditor: String,
    /// Under which contract.
    pub contract: String,
    /// How far it is.
    pub stage: GuaranteeStage,
    /// Last moment to accept or call it.
    pub until: String,
    /// That moment has passed.
    pub over: bool,
    /// Of the contract's value, at most.
    pub cap: Bps,
    /// What can still be called.
    pub left: Bps,
    /// What was called, clause by clause.
    pub calls: Vec<CallView>,
}

/// What a guarantor owes, or owed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CallView {
    /// The newest record that called.
    pub record: String,
    /// Place of the clause in the contract, from 0.
    pub clause: u8,
    /// Of the contract's value, in all.
    pub share: Bps,
    /// How far what the clause has come to is called, with what was met of it before.
    pub upto: Bps,
    /// So much is still to be paid: the creditor has neither released the guarantee nor said that it is met.
    pub open: Bps,
}

/// A request for money on an invoice, or the loan it has become.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FinanceView {
    /// Subject.
    pub subject: String,
    /// Own number of the seller.
    pub number: String,
    /// Who borrows.
    pub seller: String,
    /// The invoice.
    pub invoice: String,
    /// Who owes it.
    pub payer: Option<Who>,
    /// When the buyer has to pay it, and the money has to be back.
    pub due: Option<String>,
    /// The buyer has signed a receipt of goods for its order.
    pub received: bool,
    /// Nothing is left to pay of the invoice, says who is paid: while it is pledged, the lender.
    pub paid: bool,
    /// How far it is.
    pub stage: FinanceStage,
    /// While lenders are asked: code of the rule by which nothing can be lent on the invoice now.
    pub obstacle: Option<String>,
    /// Who are asked.
    pub lenders: Vec<String>,
    /// Their newest offers; once one is taken, that one.
    pub offers: Vec<FinanceOfferView>,
    /// Started days for which money has been missing.
    #[ts(type = "number")]
    pub arrears: i64,
}

/// A lender's offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FinanceOfferView {
    /// RecordId.
    pub record: String,
    /// Who offers.
    pub lender: String,
    /// How much of the invoice is advanced.
    pub advance: Bps,
    /// What it costs, of the invoice.
    pub fee: Bps,
    /// Last moment to take it.
    pub until: String,
    /// That moment has passed.
    pub over: bool,
}

/// The view of a credit file from its state and its records, oldest first.
#[must_use]
pub fn credit_file(subject: &Subject, entry: &Entry, told: &[Told<'_>], now: Time) -> Option<CreditFileView> {
    let State::Credit(file) = entry.state.as_ref() else {
        return None;
    };
    let first = now.plus_millis(-SHOWN);
    Some(CreditFileView {
        subject: subject.to_string(),
        party: owner(subject),
        settled: file.settled,
        since: file.since.map(|since| since.to_string()),
        inquiries: inquiries(told.iter().filter(|told| told.time >= first), now),
    })
}

/// The view of an inquiry from its records, oldest first.
#[must_use]
pub fn inquiry(told: &[Told<'_>], now: Time) -> Option<InquiryView> {
    inquiries(told.iter(), now).into_iter().next()
}

fn inquiries<'a>(told: impl Iterator<Item = &'a Told<'a>>, now: Time) -> Vec<InquiryView> {
    let mut found = Vec::new();
    for told in told {
        match told.payload {
            Payload::CreditInquired(record) => found.extend(asked(told, record, now)),
            Payload::CreditAnswered(record) => {
                named(&mut found, &record.inquiry).for_each(|view| answered(view, told, record));
            }
            Payload::CreditRead(record) => {
                named(&mut found, &record.inquiry).for_each(|view| view.stage = InquiryStage::Read);
            }
            _ => {}
        }
    }
    found
}

fn named<'a>(found: &'a mut [InquiryView], inquiry: &Subject) -> impl Iterator<Item = &'a mut InquiryView> {
    found.iter_mut().filter(|view| view.subject == inquiry.as_str())
}

fn asked(told: &Told<'_>, record: &Inquired, now: Time) -> Option<InquiryView> {
    let by = told.record.party();
    Some(InquiryView {
        subject: own("inquiry", by, &record.number).ok()?.to_string(),
        number: record.number.clone(),
        by: by.to_string(),
        about: record.about.to_string(),
        purpose: record.purpose,
        stage: InquiryStage::Asked,
        asked: told.time.to_string(),
        until: record.until.to_string(),
        over: now > record.until,
        answered: None,
        report: None,
        as_of: None,
    })
}

fn answered(view: &mut InquiryView, told: &Told<'_>, record: &Answered) {
    view.stage = match record.consent {
        true => InquiryStage::Consented,
        false => InquiryStage::Refused,
    };
    view.over = false;
    view.answered = Some(told.time.to_string());
    view.as_of = record.as_of;
    view.report = record.consent.then(|| told.record.id().to_string());
}

/// The view of a guarantee from its state and its contract's.
#[must_use]
pub fn guarantee(subject: &Subject, entry: &Entry, now: Time, lookup: &Lookup<'_>) -> Option<GuaranteeView> {
    let State::Guarantee(guarantee) = entry.state.as_ref() else {
        return None;
    };
    let contract = lookup(&guarantee.contract);
    let contract = contract.as_deref().and_then(State::contract);
    let standing = guarantee.stage == GuaranteeStage::Standing;
    // What was called stays due while more is claimed and can be disputed.
    let open = |call: &Call| {
        let due = contract.as_ref()?.due(call.clause, now)?;
        Some(Bps(call.upto.0.saturating_sub(due.met.0).min(due.share.0)))
    };
    let over = now > guarantee.until;
    let calls = guarantee.calls.iter().map(|call| CallView {
        record: call.record.to_string(),
        clause: call.clause,
        share: call.share,
        upto: call.upto,
        open: open(call).filter(|_| standing).unwrap_or_default(),
    });
    Some(GuaranteeView {
        subject: subject.to_string(),
        number: number(subject),
        guarantor: owner(subject),
        debtor: guarantee.debtor.to_string(),
        creditor: guarantee.creditor.to_string(),
        contract: guarantee.contract.to_string(),
        stage: guarantee.stage,
        until: guarantee.until.to_string(),
        over,
        cap: guarantee.cap,
        left: if standing && !over { guarantee.left() } else { Bps(0) },
        calls: calls.collect(),
    })
}

/// The view of a request for money from its state, its invoice's and its order's.
#[must_use]
pub fn finance(subject: &Subject, entry: &Entry, now: Time, lookup: &Lookup<'_>) -> Option<FinanceView> {
    let State::Finance(finance) = entry.state.as_ref() else {
        return None;
    };
    let invoice = lookup(&finance.invoice);
    let invoice = invoice.as_deref().and_then(State::invoice);
    let order = invoice.and_then(|invoice| lookup(invoice.order));
    let order = order.as_deref().and_then(State::order);
    let obstacle = invoice.and_then(|invoice| invoice.obstacle(now));
    let obstacle = obstacle.filter(|_| finance.stage == FinanceStage::Asked);
    let paid = invoice.is_some_and(|invoice| invoice.settled);
    let due = invoice.map(|invoice| invoice.due);
    let late = due.filter(|_| finance.stage == FinanceStage::Drawn);
    Some(FinanceView {
        subject: subject.to_string(),
        number: number(subject),
        seller: owner(subject),
        invoice: finance.invoice.to_string(),
        payer: invoice.map(|invoice| invoice.payer.clone()),
        due: due.map(|due| due.to_string()),
        received: order.is_some_and(|order| order.received),
        paid,
        stage: finance.stage,
        obstacle: obstacle.map(str::to_owned),
        lenders: finance.lenders.iter().map(ToString::to_string).collect(),
        offers: offers(finance, now),
        arrears: late.map_or(0, |due| started_days(due, now)),
    })
}

fn offers(finance: &FinanceState, now: Time) -> Vec<FinanceOfferView> {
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

/// Days that have begun since a moment.
fn started_days(since: Time, now: Time) -> i64 {
    let past = now.millis().saturating_sub(since.millis());
    past.max(0).saturating_add(DAY - 1) / DAY
}

/// The line of a table: how far it is, and until when.
pub(crate) fn row(row: &mut Row, state: &State, lookup: &Lookup<'_>) {
    let (about, stage, due) = match state {
        State::Inquiry(inquiry) => (inquiry.links.first().cloned(), word(inquiry.stage), Some(inquiry.until)),
        State::Guarantee(guarantee) => {
            let debtor = Subject::party(&guarantee.debtor);
            (Some(debtor), word(guarantee.stage), Some(guarantee.until))
        }
        State::Finance(finance) => {
            let invoice = lookup(&finance.invoice);
            let invoice = invoice.as_deref().and_then(State::invoice);
            let payer = invoice.map(|invoice| subject_of(invoice.payer));
            (payer, word(finance.stage), invoice.map(|invoice| invoice.due))
        }
        _ => {
            row.name = row.owner.clone();
            return;
        }
    };
    row.between(about, lookup);
    row.status = stage;
    row.due = due.map(|due| due.to_string());
}
