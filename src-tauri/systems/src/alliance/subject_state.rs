//! Implements `SubjectState` for members, validators and the validator set. The first record about each creates it.

use super::state::{MemberState, MemberStatus, ValidatorState, ValidatorsState};
use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::subject_state::SubjectState;
use ledger::Subject;

macro_rules! impl_subject_state {
    ($state:ty, $first:pat, $($more:tt)*) => {
        impl SubjectState for $state {
            fn create(subject: &Subject, said: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
                let founds = type_of(subject) == "alliance" && matches!(payload, $first);
                founds.then(|| Self::default().next_state(said, payload, at))
            }

            fn apply(&self, _subject: &Subject, said: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
                self.next_state(said, payload, at)
            }

            fn links(&self) -> &[Subject] {
                &self.links
            }

            $($more)*
        }
    };
}

impl_subject_state!(
    MemberState,
    Payload::MemberVoted(_),
    fn is_authority(&self) -> bool {
        self.standing == MemberStatus::Authority
    }
);
impl_subject_state!(ValidatorsState, Payload::ValidatorsProposed(_),);
impl_subject_state!(ValidatorState, Payload::DoubleVoted(_),);
