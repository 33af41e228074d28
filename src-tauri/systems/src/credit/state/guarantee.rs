//! The ledger state and transitions of a guarantee.

use crate::Payload;
use crate::credit::records::GuaranteeCalled;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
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
    /// Its stage.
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
    /// The newest record that called.
    pub record: Hash,
    /// Of the contract's value, in all.
    pub share: Bps,
    /// The level up to which the clause's amount is covered: called, or met before the call.
    pub upto: Bps,
}

impl GuaranteeState {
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
        let (clause, share) = (called.clause, called.share);
        let upto = Bps(self.covered_up_to(clause, called.met).0.saturating_add(share.0));
        let before = self.calls.iter().position(|call| call.clause == clause);
        let before = before.map_or(Bps(0), |place| self.calls.remove(place).share);
        self.calls.push(GuaranteeCall {
            clause,
            record,
            share: Bps(before.0.saturating_add(share.0)),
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
