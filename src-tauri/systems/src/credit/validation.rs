//! Stateless validation, access sets and private-field readers of the credit records.

use super::records::{
    CreditAnswered, CreditInquired, CreditRead, FinanceAccepted, FinanceDrawn, FinanceEnded, FinanceOffered,
    FinanceRepaid, FinanceRequested, GuaranteeAccepted, GuaranteeCalled, GuaranteeOffered, GuaranteeReleased,
};
use crate::shared::check;
use crate::shared::context::{AccessSet, Lookup, Violation, require};
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::money;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};

/// Maximum number of lenders in one request.
const MAX_LENDERS: usize = 8;

fn inquiry(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["inquiry"], "inquiry")
}

fn guarantee(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["guarantee"], "guarantee")
}

fn finance(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["finance"], "finance")
}

fn contract(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["contract"], "contract")
}

fn invoice(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["invoice"], "invoice")
}

/// Implements `RecordBody` for records that advance one subject exclusively, optionally with a time, and propagate to
/// its subscribers.
macro_rules! decides {
    ($($kind:ident($subject:ident $(, $at:ident)?)),+ $(,)?) => {
        $(impl RecordBody for $kind {
            fn validate(&self) -> Result<(), Violation> {
                $(check::event_time(&self.$at, "at")?;)?
                $subject(&self.$subject)
            }

            fn declare_access(&self, _author: &Party, touches: &mut AccessSet) -> Result<(), Violation> {
                touches.exclusive(&self.$subject);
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

decides! {
    CreditRead(inquiry),
    GuaranteeReleased(guarantee),
    FinanceDrawn(finance, at),
    FinanceRepaid(finance, at),
    FinanceEnded(finance),
}

impl RecordBody for CreditInquired {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require(self.about != *author, "credit.own-report", "about")?;
        access.creates(own_subject("inquiry", author, &self.number)?);
        access.upserts(own_subject("credit", &self.about, "self")?);
        access.reads(&Subject::party(&self.about));
        Ok(())
    }
}

impl RecordBody for CreditAnswered {
    fn validate(&self) -> Result<(), Violation> {
        inquiry(&self.inquiry)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.inquiry);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.inquiry.owner().map(PartyRef::Party).into_iter().collect()
    }
}

impl RecordBody for GuaranteeOffered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        contract(&self.contract)?;
        money::check_share(self.cap, 1, 10_000, "cap")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("guarantee", author, &self.number)?);
        access.reads(&self.contract);
        access.reads(&Subject::party(&self.debtor));
        access.reads(&Subject::party(&self.creditor));
        Ok(())
    }
}

impl RecordBody for GuaranteeAccepted {
    fn validate(&self) -> Result<(), Violation> {
        guarantee(&self.guarantee)?;
        contract(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.guarantee);
        access.commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for GuaranteeCalled {
    fn validate(&self) -> Result<(), Violation> {
        guarantee(&self.guarantee)?;
        money::check_share(self.met, 0, 10_000, "met")?;
        money::check_share(self.share, 1, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.guarantee);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for FinanceRequested {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        invoice(&self.invoice)?;
        check::list(&self.lenders, 1, MAX_LENDERS, "lenders")?;
        check::sorted(&self.lenders, "lenders")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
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

impl RecordBody for FinanceOffered {
    fn validate(&self) -> Result<(), Violation> {
        finance(&self.finance)?;
        money::check_share(self.advance, 1, 10_000, "advance")?;
        // The buyer's payment must cover both advance and fee.
        money::check_share(self.fee, 0, 10_000 - self.advance.0, "fee")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting, so that an offer blocks neither other lenders nor the seller's acceptance of another offer.
        access.commuting(&self.finance);
        Ok(())
    }
}

impl RecordBody for FinanceAccepted {
    fn validate(&self) -> Result<(), Violation> {
        finance(&self.finance)?;
        invoice(&self.invoice)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.finance);
        // Exclusive, so that only the first of two pledges of an invoice is committed, wherever they were signed.
        access.exclusive(&self.invoice);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}
