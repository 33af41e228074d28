//! The ledger state and transitions of a credit inquiry.

use crate::Payload;
use crate::credit::records::CreditAnswered;
use crate::shared::context::{BlockContext, RecordMeta, owned_by, type_of};
use crate::shared::record_body::own_subject;
use crate::shared::subject_state::SubjectState;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The stage of an inquiry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum InquiryStage {
    /// It is unanswered.
    Asked,
    /// A sealed report was given.
    Consented,
    /// The report was refused.
    Refused,
    /// The inquirer has read the report.
    Read,
    /// A minimum score was proved, without consent to a report.
    Proved,
    /// The inquirer has read the proof.
    ProofRead,
}

impl InquiryStage {
    /// The stage after an answer.
    pub(in crate::credit) const fn answered(answer: &CreditAnswered) -> Self {
        match (answer.consent, answer.proved) {
            (true, _) => Self::Consented,
            (false, Some(_)) => Self::Proved,
            (false, None) => Self::Refused,
        }
    }

    /// The stage after the inquirer's receipt. [`Self::Read`] implies consent to the report, which a proof does not give.
    pub(in crate::credit) const fn after_receipt(self) -> Self {
        match self {
            Self::Proved => Self::ProofRead,
            _ => Self::Read,
        }
    }
}

/// An inquiry: `inquiry:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InquiryState {
    /// The credit file of the party asked; it subscribes to the inquiry.
    pub file: Subject,
    /// The party asked.
    pub links: Vec<Subject>,
    pub stage: InquiryStage,
    /// Last moment to answer.
    pub until: Time,
}

impl InquiryState {
    /// Whether the inquiry is addressed to this party.
    pub(in crate::credit) fn is_addressed_to(&self, party: &Party) -> bool {
        owned_by(&self.file, party)
    }
}

impl SubjectState for InquiryState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let Payload::CreditInquired(record) = payload else {
            return None;
        };
        let file = own_subject("credit", &record.about, "self").ok()?;
        (type_of(subject) == "inquiry").then(|| Self {
            file,
            links: vec![Subject::party(&record.about)],
            stage: InquiryStage::Asked,
            until: record.until,
        })
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.stage = match payload {
            Payload::CreditAnswered(record) => InquiryStage::answered(record),
            Payload::CreditRead(_) => self.stage.after_receipt(),
            _ => self.stage,
        };
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        std::slice::from_ref(&self.file)
    }
}
