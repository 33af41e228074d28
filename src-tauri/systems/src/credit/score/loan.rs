//! A loan in its borrower's credit file.
//!
//! Two firms can lend to each other at no cost, so a loan that is repaid leaves no mark and makes no partner. Only a
//! default counts, as one broken promise. Nothing that the borrower states or leaves unstated changes its weight, since
//! every defaulter would do the same; a contest is shown beside it.

use super::deal::{DealMark, Mark};
use crate::credit::records::{LoanStep, LoanUpdated};
use crate::shared::context::CommittedRecord;
use ledger::{Hash, Party, Time};
use serde::{Deserialize, Serialize};

/// What the steps of one loan say about its borrower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LoanHistory {
    /// The newest contest. It outlasts a withdrawal, so that a lender cannot shed it by declaring the default anew.
    contest: Option<Hash>,
    default: Option<DeclaredDefault>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DeclaredDefault {
    lender: Party,
    record: Hash,
    time: Time,
}

impl LoanHistory {
    pub(super) fn apply(&mut self, committed: &CommittedRecord<'_>, record: &LoanUpdated) {
        match record.step {
            LoanStep::Defaulted => {
                self.default = Some(DeclaredDefault {
                    lender: *committed.record.party(),
                    record: committed.record.id(),
                    time: committed.time,
                });
            }
            LoanStep::Contested => self.contest = Some(committed.record.id()),
            LoanStep::DefaultWithdrawn => self.default = None,
            _ => {}
        }
    }

    /// The record that contests a default.
    pub(super) const fn contest(&self) -> Option<Hash> {
        self.contest
    }

    /// The mark of its default. It rests on the lender's word, so it ages even while the loan is open.
    pub(super) fn mark(&self) -> Option<DealMark> {
        let default = self.default.as_ref()?;
        Some(DealMark {
            mark: Mark::Defaulted,
            counterparty: default.lender,
            time: default.time,
            shared_by: 1,
            records: vec![default.record],
        })
    }
}
