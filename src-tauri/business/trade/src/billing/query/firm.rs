//! Relates a firm to the subjects under which its account is kept.

use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::query::parties;

/// The party or partner that a subject is.
pub fn firm_of(subject: &Subject) -> Result<PartyRef> {
    match (subject.subject_type(), subject.owner()) {
        (SubjectType::Party, Some(party)) => Ok(PartyRef::Party(party)),
        (SubjectType::Partner, _) => Ok(PartyRef::Partner(subject.clone())),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", subject)),
    }
}

pub use parties::aliases as subjects_of_firm;
