//! The record body of a guarantor's payment and of its repayment by the debtor.

use super::{check_contract, check_guarantee};
use crate::State;
use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::money::Bps;
use crate::shared::record_body::RecordBody;
use crate::shared::{check, money};
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Who states which payment under a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum GuaranteeStep {
    /// The guarantor reports that it has paid the beneficiary.
    Paid,
    /// The beneficiary confirms the guarantor's payment.
    Received,
    /// The debtor reports that it has repaid the guarantor.
    Repaid,
    /// The guarantor confirms the debtor's repayment.
    Recovered,
}

impl GuaranteeStep {
    /// Whether the payee signs it. Only such a step changes what is owed.
    #[must_use]
    pub const fn is_confirmation(self) -> bool {
        matches!(self, Self::Received | Self::Recovered)
    }

    /// Whether it is about the guarantor's claim on the debtor.
    #[must_use]
    pub const fn is_recourse(self) -> bool {
        matches!(self, Self::Repaid | Self::Recovered)
    }
}

/// `credit.guarantee-payment.1`: a payment of a called guarantee, or of the guarantor's recourse. Private: `amount`,
/// `contract_value`, `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GuaranteePayment {
    /// The guarantee.
    #[ts(type = "string")]
    pub guarantee: Subject,
    /// Its contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Index of the called clause, from 0.
    pub clause: u8,
    /// Who states what.
    #[serde(rename = "payment")]
    pub step: GuaranteeStep,
    /// This payment as a share of the contract's value; 0 if it is less than a basis point.
    pub share: Bps,
    /// Only with `received`: the contract already has this amount as met, and the record only says who paid.
    pub already_met: bool,
    /// The time of payment.
    pub at: EventTime,
}

impl RecordBody for GuaranteePayment {
    fn validate(&self) -> Result<()> {
        check_guarantee(&self.guarantee)?;
        check_contract(&self.contract)?;
        check::event_time(&self.at, "at")?;
        let fits_step = !self.already_met || self.step == GuaranteeStep::Received;
        require(fits_step, "shared.body", "already_met")?;
        money::check_share(self.share, 0, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        if self.step.is_confirmation() {
            // Exclusive, so that only one of two clerks confirms the same payment.
            access.writes_exclusive(&self.guarantee);
            // A released guarantee has no subscriber.
            access.writes_commuting(&self.contract);
        } else {
            // The payee may confirm before the report has reached it.
            access.writes_commuting(&self.guarantee);
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        self.step.is_confirmation()
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        guarantee_readers(&self.guarantee, !self.step.is_recourse(), lookup)
    }
}

/// The guarantor and the debtor, and the beneficiary if it is concerned.
pub(super) fn guarantee_readers(guarantee: &Subject, with_creditor: bool, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    let mut readers = Vec::from_iter(guarantee.owner());
    if let Some(State::Guarantee(state)) = lookup(guarantee).as_deref() {
        readers.push(state.debtor);
        readers.extend(with_creditor.then_some(state.creditor));
    }
    readers.into_iter().map(PartyRef::Party).collect()
}
