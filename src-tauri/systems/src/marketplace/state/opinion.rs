//! The state of one firm's opinion of a seller or a listing.

use crate::Payload;
use crate::marketplace::records::OpinionStance;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::goods::LocalText;
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};

/// `opinion:…`: its author's newest record. Its author and the seller read it; others get the attested tally, which
/// names no order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpinionState {
    /// The seller's party, or its listing.
    pub about: Subject,
    /// That subject, and the seller's party.
    pub links: Vec<Subject>,
    /// What is stated.
    pub stance: OpinionStance,
    pub text: Option<LocalText>,
    /// Witnessed time.
    pub time: Time,
}

impl SubjectState for OpinionState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::OpinionStated(record) if type_of(subject) == "opinion" => {
                let mut links = vec![record.about.clone()];
                insert_link(&mut links, Subject::party(&record.about.owner()?));
                Some(Self {
                    about: record.about.clone(),
                    links,
                    stance: record.stance,
                    text: record.text.clone(),
                    time: at.time,
                })
            }
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        Self::create(subject, meta, payload, at).unwrap_or_else(|| self.clone())
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
