//! The ledger state and transitions of a guarantee.

use crate::Payload;
use crate::credit::records::{GuaranteeCalled, GuaranteePayment, GuaranteeStep};
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::Due;
use crate::shared::money::Bps;
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The stage of a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum GuaranteeStage {
    /// The beneficiary has not answered.
    Offered,
    /// It was declined or withdrawn before acceptance.
    Declined,
    /// It is in force.
    Standing,
    /// The beneficiary has released it.
    Released,
}

/// A guarantee: `guarantee:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeState {
    /// The calls, one per clause.
    pub calls: Vec<GuaranteeCall>,
    /// The maximum total, as a share of the contract's value.
    pub cap: Bps,
    /// The contract; it subscribes to the guarantee while that is in force.
    pub contract: Subject,
    /// The beneficiary.
    pub creditor: Party,
    /// The party whose debts are guaranteed.
    pub debtor: Party,
    /// The contract and its sides.
    pub links: Vec<Subject>,
    pub stage: GuaranteeStage,
    /// Last moment to call it.
    pub until: Time,
}

/// The total called on one clause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuaranteeCall {
    /// Index of the clause, from 0.
    pub clause: u8,
    /// What the beneficiary has received from the guarantor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paid: Option<Bps>,
    /// The newest record that called.
    pub record: Hash,
    /// What the guarantor has received from the debtor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovered: Option<Bps>,
    /// Of the contract's value, in all.
    pub share: Bps,
    /// The level up to which the clause's amount is covered: called, or met before the call.
    pub upto: Bps,
}

impl GuaranteeCall {
    /// What was called and not received from the guarantor, whether or not the debtor has met it.
    #[must_use]
    pub fn unpaid(&self) -> Bps {
        Bps(self.share.0.saturating_sub(self.paid.unwrap_or_default().0))
    }

    /// The part of that which is still due. Another guarantor's payment lowers it only by lowering the claim.
    #[must_use]
    pub fn open(&self, due: Due) -> Bps {
        let by_debtor = due.met.0.saturating_sub(due.guaranteed.0);
        let met = by_debtor.saturating_add(self.paid.unwrap_or_default().0);
        Bps(self.upto.0.saturating_sub(met)).min(due.share).min(self.unpaid())
    }

    /// What the debtor owes the guarantor.
    #[must_use]
    pub fn recourse(&self) -> Bps {
        let paid = self.paid.unwrap_or_default();
        Bps(paid.0.saturating_sub(self.recovered.unwrap_or_default().0))
    }
}

impl GuaranteeState {
    /// The firm that signs a step of payment.
    #[must_use]
    pub fn author_of(&self, subject: &Subject, step: GuaranteeStep) -> Option<Party> {
        match step {
            GuaranteeStep::Paid | GuaranteeStep::Recovered => subject.owner(),
            GuaranteeStep::Received => Some(self.creditor),
            GuaranteeStep::Repaid => Some(self.debtor),
        }
    }

    /// `change` adds the payment's share, or subtracts it for a void.
    fn count_payment(&mut self, payment: &GuaranteePayment, change: fn(u32, u32) -> u32) {
        let Some(call) = self.calls.iter_mut().find(|call| call.clause == payment.clause) else {
            return;
        };
        let total = match payment.step {
            GuaranteeStep::Received => &mut call.paid,
            GuaranteeStep::Recovered => &mut call.recovered,
            GuaranteeStep::Paid | GuaranteeStep::Repaid => return,
        };
        let next = change(total.unwrap_or_default().0, payment.share.0);
        *total = (next > 0).then_some(Bps(next));
    }

    /// The part of the cap not yet called.
    pub(in crate::credit) fn remaining_cap(&self) -> Bps {
        let called: u32 = self.calls.iter().map(|call| call.share.0).sum();
        Bps(self.cap.0.saturating_sub(called))
    }

    /// The level up to which a clause's amount is called or met; only the excess can be called.
    pub(in crate::credit) fn covered_up_to(&self, clause: u8, met: Bps) -> Bps {
        let call = self.calls.iter().find(|call| call.clause == clause);
        call.map_or(met, |call| call.upto.max(met))
    }

    fn apply_call(&mut self, record: Hash, called: &GuaranteeCalled) {
        let clause = called.clause;
        let share = called.share;
        let upto = Bps(self.covered_up_to(clause, called.met).0.saturating_add(share.0));
        let before = self.calls.iter().position(|call| call.clause == clause);
        let before = before.map(|place| self.calls.remove(place));
        self.calls.push(GuaranteeCall {
            clause,
            paid: before.as_ref().and_then(|call| call.paid),
            record,
            recovered: before.as_ref().and_then(|call| call.recovered),
            share: Bps(before.map_or(0, |call| call.share.0).saturating_add(share.0)),
            upto,
        });
    }
}

impl SubjectState for GuaranteeState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let Payload::GuaranteeOffered(record) = payload else {
            return None;
        };
        let mut links = vec![record.contract.clone()];
        insert_link(&mut links, Subject::party(&record.creditor));
        insert_link(&mut links, Subject::party(&record.debtor));
        (type_of(subject) == "guarantee").then(|| Self {
            calls: Vec::new(),
            cap: record.cap,
            contract: record.contract.clone(),
            creditor: record.creditor,
            debtor: record.debtor,
            links,
            stage: GuaranteeStage::Offered,
            until: record.until,
        })
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::GuaranteeAccepted(_) => next.stage = GuaranteeStage::Standing,
            Payload::GuaranteeCalled(record) => next.apply_call(meta.id, record),
            Payload::GuaranteeReleased(_) if self.stage == GuaranteeStage::Offered => {
                next.stage = GuaranteeStage::Declined;
            }
            Payload::GuaranteeReleased(_) => next.stage = GuaranteeStage::Released,
            Payload::GuaranteePayment(payment) => next.count_payment(payment, u32::saturating_add),
            Payload::CreditVoided(void) => {
                if let Payload::GuaranteePayment(payment) = &*void.original {
                    next.count_payment(payment, u32::saturating_sub);
                }
            }
            _ => {}
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    /// Only a guarantee in force propagates, or third parties could fill the contract's history with offers.
    fn subscribers(&self) -> &[Subject] {
        match self.stage {
            GuaranteeStage::Standing => std::slice::from_ref(&self.contract),
            _ => &[],
        }
    }
}
