//! Finds whether the penalty of a contract clause has been paid.
//!
//! An *award* is a penalty that is beyond dispute: an arbitrator awarded it, the two sides settled on it, or a
//! guarantee was called for it, which the rules allow only once it is due.

use super::verdict::SupportingRecords;
use super::{Deal, DealEventKind};
use ledger::{DAY_MILLIS, Time};

/// How long after an award the debtor has to pay, and the creditor to confirm it.
const PAYMENT_PERIOD: i64 = 30 * DAY_MILLIS;

/// How the penalty of a clause stands.
pub(super) enum Penalty {
    /// All that was claimed or awarded is paid or waived.
    Met,
    /// Something is claimed and not paid, but it is no award.
    Claimed,
    /// An award is unpaid and within its payment period.
    Open(SupportingRecords),
    /// An award is unpaid after its payment period, or a guarantor had to pay it and is not repaid.
    Overdue(SupportingRecords),
}

/// The events of one clause. Amounts are basis points of the contract's value.
#[derive(Default)]
struct ClauseAccount {
    claimed: u32,
    awarded: Option<u32>,
    /// The level that calls on guarantors have reached.
    called: u32,
    /// What the creditor has confirmed, from whomever.
    met: u32,
    paid_by_guarantors: u32,
    repaid_to_guarantors: u32,
    /// The records that made the unpaid amount an award.
    proof: SupportingRecords,
    guarantor_proof: SupportingRecords,
}

impl ClauseAccount {
    fn has_unpaid_award(&self) -> bool {
        self.met < self.awarded.unwrap_or(self.called)
    }
}

impl Deal {
    /// How the penalty of a clause stands at a witnessed time.
    pub(super) fn penalty(&self, clause: u8, now: Time) -> Penalty {
        let mut account = self.clause_account(clause);
        let is_late = account
            .proof
            .time
            .is_some_and(|since| now > since.plus_millis(PAYMENT_PERIOD));
        if is_late || account.paid_by_guarantors > account.repaid_to_guarantors {
            account.proof.merge(account.guarantor_proof);
            // It stays overdue until it is paid, so the mark does not age.
            account.proof.time = Some(now);
            Penalty::Overdue(account.proof)
        } else if account.has_unpaid_award() {
            Penalty::Open(account.proof)
        } else if account.met < account.awarded.unwrap_or(account.claimed) {
            Penalty::Claimed
        } else {
            Penalty::Met
        }
    }

    fn clause_account(&self, clause: u8) -> ClauseAccount {
        let events = self
            .said
            .iter()
            .filter(|(_, event)| self.clause_of(&event.word) == Some(clause));
        let mut events: Vec<_> = events.collect();
        // Within one block a payment comes last, so that it covers what that block claims.
        events.sort_by_key(|(_, event)| (event.time, matches!(event.word, DealEventKind::Met { .. })));
        let mut account = ClauseAccount::default();
        for (record, event) in events {
            match event.word {
                DealEventKind::Claimed { share, .. } => account.claimed = share,
                DealEventKind::Agreed { share, .. } => {
                    account.awarded = Some(share);
                    account.proof.add(record, event);
                }
                DealEventKind::Called { up_to, .. } => {
                    account.called = account.called.max(up_to);
                    account.proof.add(record, event);
                }
                DealEventKind::Met { .. } => {
                    account.met = account.awarded.unwrap_or(account.claimed).max(account.called);
                }
                DealEventKind::GuarantorPaid { share, already_met, .. } => {
                    account.paid_by_guarantors = account.paid_by_guarantors.saturating_add(share);
                    account.guarantor_proof.add(record, event);
                    if !already_met {
                        account.met = account.met.saturating_add(share);
                    }
                }
                DealEventKind::GuarantorRepaid { share, .. } => {
                    account.repaid_to_guarantors = account.repaid_to_guarantors.saturating_add(share);
                }
                _ => {}
            }
            if !account.has_unpaid_award() {
                account.proof = SupportingRecords::default();
            }
        }
        account
    }

    /// The contract clause that an event is about.
    pub(super) fn clause_of(&self, event: &DealEventKind) -> Option<u8> {
        match event {
            DealEventKind::Claimed { clause, .. }
            | DealEventKind::Met { clause }
            | DealEventKind::Called { clause, .. }
            | DealEventKind::GuarantorPaid { clause, .. }
            | DealEventKind::GuarantorRepaid { clause, .. } => Some(*clause),
            DealEventKind::Disputed { claim } | DealEventKind::Agreed { claim, .. } => match self.said.get(claim)?.word
            {
                DealEventKind::Claimed { clause, .. } => Some(clause),
                _ => None,
            },
            _ => None,
        }
    }
}
