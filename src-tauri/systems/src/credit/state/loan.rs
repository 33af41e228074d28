//! The ledger state and transitions of a loan, and which side may take which step.

use crate::Payload;
use crate::credit::records::{LoanInstalment, LoanStep, credit_file};
use crate::shared::context::{BlockContext, RecordMeta, owned_by, type_of};
use crate::shared::goods::PartyRef;
use crate::shared::money::Bps;
use crate::shared::overwritten::{self, Figures, Overwritten};
use crate::shared::state_parts::{insert_link, is_party, subject_of};
use crate::shared::subject_state::SubjectState;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The stage of a loan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LoanStage {
    /// The other side has not answered.
    Proposed,
    /// It is agreed and not paid out.
    Agreed,
    /// It is paid out.
    Running,
    /// The lender has declared a default.
    Defaulted,
    /// The lender has confirmed all instalments.
    Repaid,
    /// The lender has waived the rest.
    Settled,
    /// It was declined, withdrawn or called off.
    Cancelled,
}

/// A loan: `loan:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LoanState {
    /// The borrower has confirmed the payout, or reported a repayment.
    pub acknowledged: bool,
    pub borrower: PartyRef,
    /// The borrower contests the default.
    pub contested: bool,
    /// A default was declared and not withdrawn. It stays open to contest after the loan is closed.
    pub defaulted: bool,
    /// Days after a due date before a default can be declared.
    pub grace_days: u16,
    /// The schedule.
    pub instalments: Vec<LoanInstalment>,
    pub lender: PartyRef,
    /// Both sides.
    pub links: Vec<Subject>,
    /// The share of the schedule that the lender has confirmed.
    pub repaid: Bps,
    /// The share that the borrower has reported.
    pub reported: Bps,
    pub stage: LoanStage,
    /// The borrower's credit file, once both sides have signed.
    pub tells: Vec<Subject>,
    /// Last moment to accept it; none for a one-sided loan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

impl LoanState {
    /// Whether one side is a partner without a key.
    #[must_use]
    pub const fn is_one_sided(&self) -> bool {
        self.until.is_none()
    }

    /// Whether it is paid out and not closed.
    #[must_use]
    pub const fn is_outstanding(&self) -> bool {
        matches!(self.stage, LoanStage::Running | LoanStage::Defaulted)
    }

    /// The due date of the first instalment that is not confirmed in full.
    #[must_use]
    pub fn next_due(&self) -> Option<Time> {
        let mut total = 0;
        let open = self.instalments.iter().find(|instalment| {
            total += instalment.share.0;
            total > self.repaid.0
        });
        open.map(|instalment| instalment.due)
    }

    /// The share of the schedule whose grace period has ended.
    #[must_use]
    pub fn share_past_grace(&self, now: Time) -> Bps {
        let grace = i64::from(self.grace_days) * DAY_MILLIS;
        let past = self.instalments.iter().filter(|one| one.due.plus_millis(grace) < now);
        Bps(past.map(|instalment| instalment.share.0).sum())
    }

    /// Whether the stage lets a party take a step on the loan `subject`, deadlines aside.
    #[must_use]
    pub fn allows(&self, subject: &Subject, party: &Party, step: LoanStep) -> bool {
        use LoanStage::{Agreed, Proposed, Repaid, Running};
        let is_owner = owned_by(subject, party);
        let stage = self.stage;
        let keeps_alone = self.is_one_sided() && is_owner;
        let lends = is_party(&self.lender, party) || keeps_alone;
        let borrows = is_party(&self.borrower, party) && !self.is_one_sided();
        match step {
            LoanStep::Accepted => stage == Proposed && (lends || borrows) && !is_owner,
            LoanStep::PaidOut => lends && stage == Agreed,
            LoanStep::Received => borrows && !self.acknowledged && (stage == Agreed || self.is_outstanding()),
            LoanStep::RepaymentReported => borrows && self.is_outstanding(),
            // A firm that keeps a loan alone can take back a mistaken last repayment.
            LoanStep::RepaymentConfirmed => lends && (self.is_outstanding() || (keeps_alone && stage == Repaid)),
            LoanStep::Defaulted => is_party(&self.lender, party) && stage == Running,
            LoanStep::Contested => borrows && self.defaulted && !self.contested,
            LoanStep::DefaultWithdrawn => lends && self.defaulted,
            LoanStep::Settled => lends && self.is_outstanding(),
            LoanStep::Cancelled => match stage {
                Proposed | Agreed => lends || borrows,
                Running => lends && !self.acknowledged && self.repaid == Bps(0),
                _ => false,
            },
        }
    }

    /// What a step that can be voided overwrites.
    pub(crate) fn figures(&self) -> Figures {
        Figures::from([
            ("acknowledged", self.acknowledged.into()),
            ("repaid", self.repaid.0),
            ("reported", self.reported.0),
            ("stage", self.stage as u32),
        ])
    }

    /// The loan without a step. Whether it is in default is never the void's to say.
    pub(in crate::credit) fn set_back(&self, figures: &Overwritten) -> Self {
        use LoanStage::{Agreed, Defaulted, Proposed, Repaid, Running};
        let before = |name| overwritten::before(figures, name);
        let mut stages = [Proposed, Agreed, Running, Defaulted, Repaid].into_iter();
        let stage = match stages.find(|stage| Some(*stage as u32) == before("stage")) {
            Some(Running | Defaulted) if self.defaulted => Defaulted,
            Some(Defaulted) => Running,
            stated => stated.unwrap_or(self.stage),
        };
        Self {
            acknowledged: before("acknowledged").map_or(self.acknowledged, |flag| flag == 1),
            repaid: before("repaid").map_or(self.repaid, Bps),
            reported: before("reported").map_or(self.reported, Bps),
            stage,
            ..self.clone()
        }
    }

    fn take_step(&mut self, step: LoanStep, share: Bps) {
        match step {
            LoanStep::Accepted => {
                self.stage = LoanStage::Agreed;
                self.tells = Vec::from_iter(subject_of(&self.borrower).owner().as_ref().map(credit_file));
            }
            LoanStep::PaidOut => self.stage = LoanStage::Running,
            LoanStep::Received => {
                self.acknowledged = true;
                if self.stage == LoanStage::Agreed {
                    self.stage = LoanStage::Running;
                }
            }
            LoanStep::RepaymentReported => (self.acknowledged, self.reported) = (true, share),
            LoanStep::RepaymentConfirmed => {
                self.repaid = share;
                self.stage = match self.stage {
                    _ if share == Bps::WHOLE => LoanStage::Repaid,
                    LoanStage::Repaid => LoanStage::Running,
                    stage => stage,
                };
            }
            LoanStep::Defaulted => (self.stage, self.defaulted) = (LoanStage::Defaulted, true),
            LoanStep::Contested => self.contested = true,
            LoanStep::DefaultWithdrawn => {
                (self.defaulted, self.contested) = (false, false);
                if self.stage == LoanStage::Defaulted {
                    self.stage = LoanStage::Running;
                }
            }
            LoanStep::Settled => self.stage = LoanStage::Settled,
            LoanStep::Cancelled => self.stage = LoanStage::Cancelled,
        }
    }
}

impl SubjectState for LoanState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let Payload::LoanProposed(record) = payload else {
            return None;
        };
        let mut links = vec![subject_of(&record.lender)];
        insert_link(&mut links, subject_of(&record.borrower));
        (type_of(subject) == "loan").then(|| Self {
            acknowledged: false,
            borrower: record.borrower.clone(),
            contested: false,
            defaulted: false,
            grace_days: record.grace_days,
            instalments: record.instalments.clone(),
            lender: record.lender.clone(),
            links,
            repaid: Bps(0),
            reported: Bps(0),
            stage: if record.is_one_sided() {
                LoanStage::Agreed
            } else {
                LoanStage::Proposed
            },
            tells: Vec::new(),
            until: record.until,
        })
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = payload
            .void()
            .map_or_else(|| self.clone(), |void| self.set_back(&void.overwritten));
        if let Payload::LoanUpdated(record) = payload {
            next.take_step(record.step, record.share.unwrap_or_default());
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }
}
