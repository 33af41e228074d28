//! A loan in its borrower's credit file.
//!
//! Two firms can lend to each other at no cost, so a loan that is repaid leaves no mark and makes no partner. Only a
//! default counts. It is a broken promise if the borrower had confirmed the payout and had not reported the missing
//! payment; otherwise it is one side's word against the other's.

use super::deal::{DealMark, Mark};
use crate::credit::records::{LoanStep, LoanUpdated};
use crate::shared::context::CommittedRecord;
use crate::shared::money::Bps;
use ledger::{Hash, Party, Time};
use serde::{Deserialize, Serialize};

/// What the steps of one loan say about its borrower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LoanHistory {
    acknowledged: bool,
    reported: Bps,
    closed: bool,
    default: Option<DeclaredDefault>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DeclaredDefault {
    lender: Party,
    time: Time,
    /// Decided when it is declared, so that nothing the borrower signs later raises its score.
    disputed: bool,
    /// The declaration, and the contest if there is one.
    records: Vec<Hash>,
}

impl LoanHistory {
    pub(super) fn apply(&mut self, committed: &CommittedRecord<'_>, record: &LoanUpdated) {
        let (id, share) = (committed.record.id(), record.share.unwrap_or_default());
        match record.step {
            LoanStep::Received => self.acknowledged = true,
            LoanStep::RepaymentReported => (self.acknowledged, self.reported) = (true, share),
            LoanStep::RepaymentConfirmed => self.closed = share == Bps::WHOLE,
            LoanStep::Settled => self.closed = true,
            LoanStep::Defaulted => {
                self.default = Some(DeclaredDefault {
                    lender: *committed.record.party(),
                    time: committed.time,
                    disputed: !self.acknowledged || self.reported >= share,
                    records: vec![id],
                });
            }
            LoanStep::Contested => {
                if let Some(default) = &mut self.default {
                    default.records.push(id);
                }
            }
            LoanStep::DefaultWithdrawn => self.default = None,
            LoanStep::Accepted | LoanStep::PaidOut | LoanStep::Cancelled => {}
        }
    }

    /// The record that contests its default.
    pub(super) fn contest(&self) -> Option<Hash> {
        self.default.as_ref()?.records.get(1).copied()
    }

    /// The mark of its default. A debt that the borrower admits does not age until the loan is closed.
    pub(super) fn mark(&self, now: Time) -> Option<DealMark> {
        let default = self.default.as_ref()?;
        Some(DealMark {
            mark: if default.disputed {
                Mark::Disputed
            } else {
                Mark::Defaulted
            },
            counterparty: default.lender,
            time: if self.closed || default.disputed {
                default.time
            } else {
                now
            },
            shared_by: 1,
            records: default.records.clone(),
        })
    }
}
