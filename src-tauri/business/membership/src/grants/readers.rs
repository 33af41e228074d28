//! Lists who reads a subject, by the rule that the validators apply.

use super::types::{ReaderLine, SubjectReaders};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::access::Reading;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;

pub(super) fn of_subject(workspace: &Workspace, subject: &Subject) -> Result<SubjectReaders> {
    if workspace.pending().entry(subject)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
    }
    let mut readers = workspace.node.readers_of(subject)?;
    readers.retain(|(party, _)| *party != workspace.party());
    readers.sort_by_key(|(_, reason)| *reason);
    let mut firms = Vec::new();
    for (party, reason) in readers {
        firms.push(ReaderLine {
            party: party.to_string(),
            name: names::display_name(workspace, &PartyRef::Party(party))?,
            reason,
        });
    }
    Ok(SubjectReaders {
        anybody: workspace.is_alliance() && workspace.node.may_read(None, subject)? == Reading::Whole,
        firms,
    })
}
