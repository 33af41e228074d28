//! Record bodies of the credit system: inquiries, guarantees, invoice financing and loans.

mod guarantee_payment;
mod loan;

pub use guarantee_payment::{GuaranteePayment, GuaranteeStep};
pub use loan::{LoanInstalment, LoanProposed, LoanStep, LoanUpdated, MAX_LOAN_INSTALMENTS};

use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::money::Bps;
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::{check, money};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum number of lenders in one request.
const MAX_LENDERS: usize = 8;

/// The subject of a party's credit file.
#[must_use]
#[expect(clippy::expect_used, reason = "a key has a fixed length")]
pub fn credit_file(party: &Party) -> Subject {
    Subject::owned("credit", party, "self").expect("a key fits in a subject")
}

/// The purpose that an inquiry must state (Credit Reporting Regulation of China, 2013, Article 18; Regulation (EU)
/// 2016/679, Article 5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// Before an order or a contract.
    Trade,
    /// Before a loan on an invoice.
    Finance,
    /// Before a guarantee.
    Guarantee,
}

/// `credit.inquired.1`: a firm asks another for its credit report. Subject `inquiry:<us>:<number>`. It is written to
/// the other's credit file and creates that if needed, so a firm that has not traded yet can be asked too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CreditInquired {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The party whose report is requested.
    #[ts(type = "string")]
    pub about: Party,
    /// The purpose of the inquiry.
    pub purpose: Purpose,
    /// Last moment to answer.
    #[ts(type = "string")]
    pub until: Time,
}

impl RecordBody for CreditInquired {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require(self.about != *author, "credit.own-report", "about")?;
        access.creates(own_subject("inquiry", author, &self.number)?);
        access.upserts(own_subject("credit", &self.about, "self")?);
        access.reads(&Subject::party(&self.about));
        Ok(())
    }
}

/// `credit.answered.1`: the party asked consents and answers, or refuses. Private: `report`, with consent, disclosed to
/// the inquirer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CreditAnswered {
    /// The inquiry.
    #[ts(type = "string")]
    pub inquiry: Subject,
    /// Whether we consent.
    pub consent: bool,
    /// Height as of which the report was made, so that the inquirer can recompute it; only with consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub as_of: Option<u64>,
    /// True if the private field `proof` proves a minimum score in place of the report; only without consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "crate::rule_set::deserialize_later_member")]
    #[ts(optional)]
    pub proved: Option<bool>,
}

impl RecordBody for CreditAnswered {
    fn validate(&self) -> Result<()> {
        require(
            self.proved.is_none_or(|proved| proved && !self.consent),
            "credit.report",
            "proved",
        )?;
        check_inquiry(&self.inquiry)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.inquiry);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.inquiry.owner().map(PartyRef::Party).into_iter().collect()
    }
}

fn check_inquiry(subject: &Subject) -> Result<()> {
    check::subject(subject, &["inquiry"], "inquiry")
}

/// `credit.read.1`: the inquirer's receipt for the answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CreditRead {
    /// The inquiry.
    #[ts(type = "string")]
    pub inquiry: Subject,
}

/// `credit.guarantee-offered.1`: the author offers to guarantee the debts of one side of a contract. Subject
/// `guarantee:<us>:<number>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeOffered {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The side whose debts are guaranteed.
    #[ts(type = "string")]
    pub debtor: Party,
    /// The other side: the beneficiary.
    #[ts(type = "string")]
    pub creditor: Party,
    /// The maximum total, as a share of the contract's value.
    pub cap: Bps,
    /// Last moment to call it.
    #[ts(type = "string")]
    pub until: Time,
}

impl RecordBody for GuaranteeOffered {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check_contract(&self.contract)?;
        money::check_share(self.cap, 1, 10_000, "cap")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("guarantee", author, &self.number)?);
        access.reads(&self.contract);
        access.reads(&Subject::party(&self.debtor));
        access.reads(&Subject::party(&self.creditor));
        Ok(())
    }
}

/// `credit.guarantee-accepted.1`: the beneficiary accepts a guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeAccepted {
    /// The guarantee.
    #[ts(type = "string")]
    pub guarantee: Subject,
    /// Its contract, which subscribes to the guarantee from now on.
    #[ts(type = "string")]
    pub contract: Subject,
}

impl RecordBody for GuaranteeAccepted {
    fn validate(&self) -> Result<()> {
        check_guarantee(&self.guarantee)?;
        check_contract(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.guarantee);
        access.writes_commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `credit.guarantee-called.1`: a claim of the contract is due, undisputed and not met: the guarantor owes it.
/// Private: `contract_value`, disclosed to guarantor and debtor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeCalled {
    /// The guarantee.
    #[ts(type = "string")]
    pub guarantee: Subject,
    /// Index of the clause in the contract, from 0.
    pub clause: u8,
    /// The amount of the clause already met; the call is in addition to it.
    pub met: Bps,
    /// Share of the contract's value: at most the amount due and not yet called, and within the remaining cap.
    pub share: Bps,
}

impl RecordBody for GuaranteeCalled {
    fn validate(&self) -> Result<()> {
        check_guarantee(&self.guarantee)?;
        money::check_share(self.met, 0, 10_000, "met")?;
        money::check_share(self.share, 1, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.guarantee);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        guarantee_payment::guarantee_readers(&self.guarantee, true, lookup)
    }
}

/// `credit.guarantee-released.1`: the beneficiary confirms that nothing more is owed under it. Before acceptance, this
/// record declines the offer or, from the guarantor, withdraws it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeReleased {
    /// The guarantee.
    #[ts(type = "string")]
    pub guarantee: Subject,
}

/// `credit.finance-asked.1`: a seller requests an advance on an invoice before it is due. Subject
/// `finance:<us>:<number>`. Private: `amount`, disclosed to the lenders. It opens the commitment to the invoice's own
/// `amount`, which the buyer has acknowledged, so no other figure can be shown to them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceRequested {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The invoice, which the buyer has acknowledged.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// The lenders asked: neither the buyer nor the author; sorted, 1–8.
    #[ts(type = "Array<string>")]
    pub lenders: Vec<Party>,
}

impl RecordBody for FinanceRequested {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check_invoice(&self.invoice)?;
        check::list(&self.lenders, 1, MAX_LENDERS, "lenders")?;
        check::sorted(&self.lenders, "lenders")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require(!self.lenders.contains(author), "credit.lender", "lenders")?;
        access.creates(own_subject("finance", author, &self.number)?);
        access.reads(&self.invoice);
        let lenders = self.lenders.iter().map(Subject::party);
        lenders.for_each(|lender| access.reads(&lender));
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.lenders.iter().copied().map(PartyRef::Party).collect()
    }
}

/// `credit.finance-offered.1`: a lender's offer; a later one replaces it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceOffered {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
    /// How much of the invoice is advanced.
    pub advance: Bps,
    /// The total fee, as a share of the invoice. The remainder goes to the seller once the buyer has paid.
    pub fee: Bps,
    /// Witnessed time until which it can be taken.
    #[ts(type = "string")]
    pub until: Time,
}

impl RecordBody for FinanceOffered {
    fn validate(&self) -> Result<()> {
        check_finance(&self.finance)?;
        money::check_share(self.advance, 1, 10_000, "advance")?;
        // The buyer's payment must cover both advance and fee.
        money::check_share(self.fee, 0, 10_000 - self.advance.0, "fee")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        // Commuting, so that an offer blocks neither other lenders nor the seller's acceptance of another offer.
        access.writes_commuting(&self.finance);
        Ok(())
    }
}

/// `credit.finance-declined.1`: a lender declines a request for good. This withdraws its offer and ends its reading of
/// the invoice. Private: `note`, disclosed to the seller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceDeclined {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
}

impl RecordBody for FinanceDeclined {
    fn validate(&self) -> Result<()> {
        check_finance(&self.finance)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.finance);
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.finance.owner().map(PartyRef::Party).into_iter().collect()
    }
}

/// `credit.finance-accepted.1`: the seller takes an offer: the invoice is pledged to this lender and to no other, and is paid to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceAccepted {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
    /// Its invoice.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// The record of the offer.
    #[ts(type = "string")]
    pub offer: Hash,
    /// The lender that made the offer.
    #[ts(type = "string")]
    pub lender: Party,
}

impl RecordBody for FinanceAccepted {
    fn validate(&self) -> Result<()> {
        check_finance(&self.finance)?;
        check_invoice(&self.invoice)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.finance);
        // Exclusive, so that only the first of two pledges of an invoice is committed, wherever they were signed.
        access.writes_exclusive(&self.invoice);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `credit.finance-drawn.1`: the advance is paid to the seller. After the lender reports sending it, the seller cannot
/// withdraw the pledge; after the seller confirms receipt, the seller owes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceDrawn {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
    /// The time of payment.
    pub at: EventTime,
}

/// `credit.finance-repaid.1`: the seller has repaid the lender, and the pledge ends. Payment by the buyer ends it
/// automatically.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceRepaid {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
    /// The time of repayment.
    pub at: EventTime,
}

/// `credit.finance-ended.1`: the financing is cancelled and the invoice released, by the seller before the lender has
/// paid, or by the lender before the seller has confirmed receipt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FinanceEnded {
    /// The request.
    #[ts(type = "string")]
    pub finance: Subject,
}

fn check_guarantee(subject: &Subject) -> Result<()> {
    check::subject(subject, &["guarantee"], "guarantee")
}

fn check_finance(subject: &Subject) -> Result<()> {
    check::subject(subject, &["finance"], "finance")
}

fn check_contract(subject: &Subject) -> Result<()> {
    check::subject(subject, &["contract"], "contract")
}

fn check_invoice(subject: &Subject) -> Result<()> {
    check::subject(subject, &["invoice"], "invoice")
}

/// Implements `RecordBody` for records that advance one subject exclusively, optionally with a time, and propagate to
/// its subscribers.
macro_rules! exclusive_bodies {
    ($($kind:ident($subject:ident, $check:ident $(, $at:ident)?)),+ $(,)?) => {
        $(impl RecordBody for $kind {
            fn validate(&self) -> Result<()> {
                $(check::event_time(&self.$at, "at")?;)?
                $check(&self.$subject)
            }

            fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
                access.writes_exclusive(&self.$subject);
                Ok(())
            }

            $(fn event_time(&self) -> Option<&EventTime> {
                Some(&self.$at)
            })?

            fn propagates(&self) -> bool {
                true
            }
        })+
    };
}

exclusive_bodies! {
    CreditRead(inquiry, check_inquiry),
    GuaranteeReleased(guarantee, check_guarantee),
    FinanceDrawn(finance, check_finance, at),
    FinanceRepaid(finance, check_finance, at),
    FinanceEnded(finance, check_finance),
}
