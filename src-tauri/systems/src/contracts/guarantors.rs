//! Counts a guarantor's confirmed payment towards the clause that it was called for.

use super::records::ClauseAmount;
use super::state::{ContractState, Term};
use crate::credit::records::{GuaranteePayment, GuaranteeStep};
use crate::shared::money::Bps;

impl Term {
    /// The part of `met` that no guarantor has paid.
    #[must_use]
    pub fn met_by_debtor(&self) -> Bps {
        Bps(self.met.0.saturating_sub(self.guaranteed.unwrap_or_default().0))
    }

    /// Whether a fixed obligation is met. Only a guarantor can meet a part of one.
    pub(super) fn is_discharged(&self) -> bool {
        match self.clause.owes {
            ClauseAmount::Once { share } if self.guaranteed.is_some() => self.met >= share,
            _ => self.met > Bps(0),
        }
    }
}

impl ContractState {
    /// `change` adds the payment's share, or subtracts it for a void.
    pub(super) fn count_guarantee_payment(&mut self, payment: &GuaranteePayment, change: fn(u32, u32) -> u32) {
        let term = self.terms.get_mut(usize::from(payment.clause));
        let Some(term) = term.filter(|_| payment.step == GuaranteeStep::Received) else {
            return;
        };
        term.guaranteed = Some(Bps(change(term.guaranteed.unwrap_or_default().0, payment.share.0)));
        if !payment.already_met {
            term.met = Bps(change(term.met.0, payment.share.0));
        }
    }
}
