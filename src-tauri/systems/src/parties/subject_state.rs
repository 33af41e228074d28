//! Implements `SubjectState` for parties and partners.

use super::state::{PartnerState, PartyState, next_partner_state, next_party_state};
use crate::Payload;
use crate::shared::amendment::Version;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::subject_state::SubjectState;
use ledger::{Party, Subject};

impl SubjectState for PartyState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Registered(record) if type_of(subject) == "party" => {
                Some(Self::from_registration(&record.profile, meta, at))
            }
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        next_party_state(self, payload, at)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

impl SubjectState for PartnerState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::PartnerNamed(record) if type_of(subject) == "partner" => Some(Self::from_profile(&record.profile)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        next_partner_state(self, meta, payload)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn linked_party(&self) -> Option<Party> {
        self.linked
    }
}
